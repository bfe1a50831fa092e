package cluster

import (
	"strconv"

	"partita/engine/kafka/commitlog"
	"partita/engine/kafka/protocol"
)

// Invariant is the name of a condition that the engine's state always satisfies.
type Invariant string

// Invariants that Check verifies.
const (
	TimersInOrder      Invariant = "timers-in-order"           // Timers fire in the order of their times, and none is overdue.
	LogBounds          Invariant = "log-bounds"                // Log start offset, last stable offset, high watermark and log end offset are in this order.
	OffsetsContiguous  Invariant = commitlog.OffsetsContiguous // The offsets of a log go up one by one; only compaction leaves gaps.
	LogIndex           Invariant = commitlog.LogIndex          // What a log's index says of its record batches is what their headers say.
	MembersKnown       Invariant = "members-known"             // Every member of a group is found by its member id, a static one by its instance id.
	MembersWait        Invariant = "members-wait"              // JoinGroup and SyncGroup wait only in the phase of a rebalance that they belong to, or until the return of a static member is stored.
	SessionsWatched    Invariant = "sessions-watched"          // Every member that does not wait for a reply has a timer that looks at its session.
	GroupLed           Invariant = "group-led"                 // The group leader is a member of the group.
	GroupStates        Invariant = "group-states"              // An Empty group has no members; a Stable one has a protocol that all of them offer.
	CommitWithinLog    Invariant = "commit-within-log"         // A committed offset does not lie beyond the log end offset, unless an unclean election or a power failure took records.
	OneOwner           Invariant = "one-owner"                 // In one generation a partition has at most one owner.
	SequencesKnown     Invariant = commitlog.SequencesKnown    // A partition knows its producers by id, and the batches of each in the order of their offsets.
	OpenTransactions   Invariant = commitlog.OpenTransactions  // A partition lists each producer's open transaction by its first offset: there the last stable offset stops.
	AbortedIndex       Invariant = commitlog.AbortedIndex      // The aborted index names transactions by their markers, each after the first record it takes back.
	TransactionsEnd    Invariant = "transactions-end"          // A transaction that is open or being ended has a timer that will end it.
	TransactionsStored Invariant = "transactions-stored"       // A transaction coordinator knows what the records of its partition say.
	PendingOffsets     Invariant = "pending-offsets"           // An offset that was committed in a transaction waits only while that transaction is open.
)

// Broken is the error for a violated invariant. It says where and how the invariant is violated.
type Broken struct {
	Invariant Invariant
	Where     string // the affected object, such as a topic partition or a group
	What      string
}

// Error returns a line like "one-owner: group billing: orders-1 in generation 3".
func (b *Broken) Error() string { return string(b.Invariant) + ": " + b.Where + ": " + b.What }

func broken(rule Invariant, where, what string) error { return &Broken{rule, where, what} }

func itoa(o protocol.Offset) string { return strconv.FormatInt(int64(o), 10) }

func (p *partition) broken(rule Invariant, what string) error {
	return broken(rule, protocol.TopicPartition{Topic: p.topic.name, Partition: p.index}.String(), what)
}
