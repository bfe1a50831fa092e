// Package realkafka connects Partita to a real Kafka cluster, for two purposes: the rebalance demo (Room), and a
// script that rebuilds the cluster in the playground (Import).
//
// # The demo
//
// The demo has one topic and one consumer group. Open creates the topic and checks that nobody else uses the topic or
// the group (setup.go). Then three goroutines run until the room stops:
//
//   - the producer writes records into the topic (producer.go);
//   - the tail keeps the newest records of each partition (tail.go);
//   - the poller asks for the group's members and for the offsets (poll.go). All viewers share its snapshot.
//
// A browser tab is a member of the group. It runs the engine's consumer, as in a simulated room, and a seat turns each
// of its commands into a request (seat.go). A library's consumer cannot do that, because it would keep sending
// heartbeats for a frozen tab.
//
// All lasting state is in Kafka, so several servers can run the same demo.
//
// # Trust
//
// The operator has chosen the cluster, so its brokers are trusted. Tabs and the other members of the group are not.
// Each connection has a list of allowed requests (allowlist.go). No visitor gets the key, the value or the headers of a
// record that lacks Partita's header (records.go).
//
// # Limits
//
// A poll sees states, not the events between them. So the picture has no positions and no heartbeats, and cannot say
// why a member left.
package realkafka
