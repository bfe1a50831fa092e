// Package size estimates how much memory objects use. All memory accounting relies on it: the budget of a live
// room, the snapshots of a timeline, and the limits of a server.
//
// An object is counted in one of three ways:
//
//   - With a constant of this package, if the object has parts in several slices and maps. The constant includes
//     the entries, but not names and other bytes, whose lengths the caller adds.
//   - With List or Of, if the object is a plain slice element. The compiler knows its size.
//   - With the generated protocol.SizeOfCommand and protocol.SizeOfBody, for messages.
//
// The constants are estimates for a 64-bit machine. The tests of this package create many of each object and
// compare the estimate with Go's heap; a new constant needs a test case. TestTimelineBytesMatchTheHeap in package
// room does the same for the snapshots of a world.
package size

import "unsafe"

// Estimated sizes of the objects in a cluster, in bytes.
const (
	Topic     = 400
	Partition = 240
	Replica   = 430 // a replica; counted only in a cluster with several brokers
	Piece     = 192 // a piece of a log segment, without its records
	Sequence  = 180 // a producer id in one partition, with its last batches

	Group  = 750
	Member = 620
	// One partition in a member's current and target assignment. Snapshots share these lists.
	Owned = 50
	Owner = 25  // one entry in a group's index of partition owners
	Share = 100 // the state of one partition in a share group
	Txn   = 300 // the state of one transactional id

	Entry   = 120 // a small entry, such as a session, an ACL or a quota
	Waiting = 64  // the queue entry of a delayed command, without the command itself
)

// Estimated sizes of the objects in a simulated world, in bytes.
const (
	World        = 4000 // the fixed part of each snapshot: an empty world, plus the timeline's own data for it
	Consumer     = 2500 // a simulated consumer, without its partitions
	Assigned     = 850  // a partition of a simulated consumer, with its metadata and its part of a fetch
	Producer     = 1200 // a simulated producer, without its batches
	Batch        = 512  // a batch in a producer, without its records
	HistoryEntry = 300  // an entry in the world's history, with its texts
	// The data with which a timeline tracks one array that several snapshots share.
	Block = 64
	// One command in a recording's cache. The recording later refers to the command by a number.
	Command = 256
)

// Estimated sizes of the objects in a server, in bytes.
const (
	Connection = 36 << 10 // a connection of a Kafka client or page, with buffers and goroutine stacks
)

// Of returns the size of one T in bytes, without the memory that it refers to.
func Of[T any]() int64 {
	var v T
	return int64(unsafe.Sizeof(v))
}

// List returns the size of a slice's elements in bytes, without the memory that they refer to. It uses the length,
// not the capacity, so that a copy has the same size as the original.
func List[T any](list []T) int64 { return int64(len(list)) * int64(unsafe.Sizeof(list[0])) }

// SimilarTexts estimates Texts in constant time. It assumes that all strings are about as long as the last string.
func SimilarTexts(list []string) int64 {
	if len(list) == 0 {
		return 0
	}
	return int64(len(list)) * Texts(list[len(list)-1:])
}

// Texts returns the size of a slice of strings in bytes, including their contents.
func Texts(list []string) int64 {
	bytes := List(list)
	for _, s := range list {
		bytes += int64(len(s))
	}
	return bytes
}
