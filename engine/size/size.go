// Package size is the one table of how much memory things take. Whatever counts memory goes by it: the
// budget of a live room, the snapshots of a timeline, and the limits of a server.
//
// A thing is counted in one of three ways:
//
//   - A row of this table, if the thing has parts in several lists and maps. The row includes its
//     places there, but not its names and other bytes, whose lengths the caller adds.
//   - List or Of, if the thing is a plain element of a list. The compiler knows that size.
//   - protocol.SizeOfCommand and protocol.SizeOfBody for messages. These are generated.
//
// The rows are estimates for a 64-bit machine. The tests of this package make many of each thing, and
// compare the count with Go's heap; a new row needs a case there. TestTimelineBytesMatchTheHeap in
// package room does the same for the snapshots of a world.
package size

import "unsafe"

// A cluster, in bytes.
const (
	Topic     = 400
	Partition = 240
	Replica   = 430 // only in a cluster of several brokers
	Piece     = 192 // a piece of a log segment, without its records
	Sequence  = 180 // a producer id in one partition, with its last batches

	Group  = 750
	Member = 620
	Owned  = 50  // a partition in a member's assignment and target; snapshots share these lists
	Owner  = 25  // a partition in its group's index of owners
	Share  = 100 // a share-partition
	Txn    = 300 // a transactional id

	Entry   = 120 // a small thing among many: a session, a rule, a quota
	Waiting = 64  // the place of a command that waits, without the command
)

// A world around a cluster, in bytes.
const (
	World     = 4000 // a snapshot of an empty world, with what its timeline's owner keeps beside it
	Consumer  = 2500 // a simulated consumer, without its partitions
	Assigned  = 850  // a partition of a simulated consumer, with its metadata and its part of a fetch
	Producer  = 1200 // a simulated producer, without its batches
	Batch     = 512  // a batch in a producer, without its records
	Happening = 300  // an entry of the chronicle, with its texts
	Block     = 64   // the note that a timeline keeps for each array that its snapshots share
	Command   = 256  // a command that a recording remembers, to name it by its number later
)

// A server, in bytes.
const (
	Connection = 36 << 10 // an open connection of a Kafka client or a page: buffers and the stacks of its goroutines
)

// Of returns the size of one T in bytes, without the memory that it refers to.
func Of[T any]() int64 {
	var v T
	return int64(unsafe.Sizeof(v))
}

// List returns the size of a list's elements in bytes, without the memory that they refer to. It goes
// by the length and not by the capacity, so that a copy weighs as much as its original.
func List[T any](list []T) int64 { return int64(len(list)) * Of[T]() }

// Texts returns the size of a list of texts in bytes, with their letters.
func Texts(list []string) int64 {
	bytes := List(list)
	for _, s := range list {
		bytes += int64(len(s))
	}
	return bytes
}
