// Package rebalance keeps the history of one consumer group: which consumer read each partition at which time, which
// consumer processed which offsets, and one Record for each rebalance. Headline, ribbon, replay, Why and the HTTP API
// show this history, and decide nothing themselves.
//
// The history is built from what the brokers see, so it is the same for simulated consumers, tabs and real clients:
//
//   - A member stops reading a partition when it leaves, when its JoinGroup does not list the partition as owned
//     (KIP-429), or when its heartbeat confirms a revocation (KIP-848).
//   - A member whose session times out has stopped reading at its last heartbeat.
//   - A new owner starts reading when it asks for the committed offset (OffsetFetch), or else with its first record.
//
// Simulated consumers and tabs tell more: that they crashed or froze (History.Stop), and which records they processed
// (History.Processed). A real client only "goes silent". A Fetch request names no member, so the records that a real
// client fetches count for the owner of the partition.
//
// A real cluster gives less still: polls of its owners and committed offsets (polls.go).
//
// Share groups have no history, because their members do not own partitions.
//
// The files, in reading order: history.go (the data), members.go and requests.go (what changes it), partitions.go
// (readers and hand-overs), record.go and steps.go (a rebalance), repeats.go, zombies.go and migration.go (three of its
// subjects), causes.go, progress.go, receipt.go and replay.go (its sentences), share.go (links).
package rebalance
