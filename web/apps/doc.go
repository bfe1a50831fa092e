// Package apps recognizes the applications that use a cluster, and describes each application as one picture. It
// knows Kafka Streams, Kafka Connect, and consumers with retry topics or dead letters.
//
// A broker does not know applications. It sees topics, groups, client ids and the opaque bytes that the members of
// a group exchange. A Tracker infers the applications from a series of such observations (Cluster). A Recorder
// observes a live room, and package poller observes a real cluster. Real applications only reach servers, so the
// WebAssembly engine does not contain this package.
//
// # What is known
//
// The assignment of a Kafka Streams group names the input topics and the owner of every task (decode.go). The
// classic protocol does not name the sub-topology that writes a topic or owns a store, and no protocol names the
// output topics. A live room sees which topics the application writes. If several sub-topologies can be the writer of
// a topic, the picture links the topic to none of them (streams_writers.go).
//
// # Limits
//
// Clients write the names, subscriptions and assignments, and no broker validates them. The limits in observation.go
// bound the work and the memory for any input. An application that exceeds a limit is drawn in part, and says so.
package apps
