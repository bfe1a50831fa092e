// Package protocol is all that clients and pages know of a cluster: commands, the replies to them
// with Kafka's error codes, and the events that tell what happens. It knows nothing of the cluster
// itself, so neither can who only imports this.
//
// # One description of each message
//
// A message is described by its struct and nowhere else. A command is a struct with a method about
// (about.go). The body of a reply is a struct whose name ends in Reply. From the structs "make generate"
// writes the Handler (dispatch.go), the sizes (sizes.go) and the codec (package codec).
//
// A message that leaves the process ends its comment with one of two lines, in which the number is
// Kafka's protocol key:
//
//   - "//wire:8 tabs": consumers in tabs send this command, or get this reply. Saved runs can contain
//     the command too.
//   - "//wire:19 runs": only saved runs contain this command. No tab can send it.
//
// A field that never leaves the process has the tag `wire:"-"`. A change to any other field of such a
// message changes a version in package codec, so old tabs and old runs are refused, not misread.
package protocol
