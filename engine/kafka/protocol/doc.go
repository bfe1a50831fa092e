// Package protocol defines the interface between a cluster and its clients and pages: commands, replies with
// Kafka's error codes, and events. It does not import the cluster, so code that imports only this package cannot
// access the cluster's internals.
//
// # One description of each message
//
// Each message is defined only by its struct. A command is a struct with an about method (command_properties.go). A reply body
// is a struct whose name ends in Reply. From these structs, "make generate" writes the Handler (dispatch.go), the
// sizes (sizes.go) and the codec (package codec).
//
// If a message is sent to another process, its comment ends with one of two directives. The number is Kafka's
// protocol key. A command without a key of its own has a number from 255 downward:
//
//   - "//wire:8 tabs": consumers in tabs send this command, or get this reply. Saved runs can contain the command
//     too.
//   - "//wire:19 runs": only saved runs contain this command. No tab can send it.
//
// A field that is never encoded has the tag `wire:"-"`. Changing any other field of such a message changes a
// version in package codec, so old tabs and old runs are rejected instead of misread.
package protocol
