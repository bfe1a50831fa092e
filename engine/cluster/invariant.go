package cluster

import (
	"strconv"

	"partita/engine/kafka/commitlog"
	"partita/engine/kafka/protocol"
)

// Invariant is the name of a condition that the engine's state always satisfies.
type Invariant string

// Invariants that Check verifies. The variable Invariants explains each of them.
const (
	TimersInOrder      Invariant = "timers-in-order"
	LogBounds          Invariant = "log-bounds"
	OffsetsContiguous  Invariant = commitlog.OffsetsContiguous
	LogIndex           Invariant = commitlog.LogIndex
	MembersKnown       Invariant = "members-known"
	MembersWait        Invariant = "members-wait"
	SessionsWatched    Invariant = "sessions-watched"
	GroupLed           Invariant = "group-led"
	GroupStates        Invariant = "group-states"
	CommitWithinLog    Invariant = "commit-within-log"
	OneOwner           Invariant = "one-owner"
	SequencesKnown     Invariant = commitlog.SequencesKnown
	OpenTransactions   Invariant = commitlog.OpenTransactions
	AbortedIndex       Invariant = commitlog.AbortedIndex
	TransactionsEnd    Invariant = "transactions-end"
	TransactionsStored Invariant = "transactions-stored"
	PendingOffsets     Invariant = "pending-offsets"
)

// Invariants lists every invariant with a one-sentence explanation for users.
var Invariants = []struct {
	Name Invariant
	Says string
}{
	{TimersInOrder, "Timers fire in the order of their times, and none is overdue."},
	{LogBounds, "Log start offset, last stable offset, high watermark and log end offset are in this order."},
	{OffsetsContiguous, "The offsets of a log go up one by one; only compaction leaves gaps."},
	{LogIndex, "What a log's index says of its record batches is what their headers say."},
	{MembersKnown, "Every member of a group is found by its member id, a static one by its instance id."},
	{MembersWait, "JoinGroup and SyncGroup wait only in the phase of a rebalance that they belong to, or until the return of a static member is stored."},
	{SessionsWatched, "Every member that does not wait for a reply has a timer that looks at its session."},
	{GroupLed, "The group leader is a member of the group."},
	{GroupStates, "An Empty group has no members; a Stable one has a protocol that all of them offer."},
	{CommitWithinLog, "A committed offset does not lie beyond the log end offset, unless an unclean election or a power failure took records."},
	{CommitInLog, "At rest, the newest record of a committed offset in __consumer_offsets is what the group has."},
	{OneOwner, "In one generation a partition has at most one owner."},
	{OneOwnerAcrossEpochs, "A partition of a consumer group is with one member, from when it is assigned until its revocation is confirmed."},
	{EpochsAscend, "A member's epoch is not beyond that of the target assignment, nor that beyond the group epoch."},
	{ShareLocked, "A record that a share group has given out belongs to one member, and a timer watches its lock."},
	{ShareDeliveries, "A record is not given out more often than group.share.delivery.count.limit or the highest share.delivery.count.limit of a group allows."},
	{ShareDeadLetters, "A record that a share group has given up on is archived, or somebody writes its dead letter."},
	{ShareStart, "The share-partition start offset stands before the first record that is not done with, and lies within the log."},
	{RevocationWatched, "A member that has to give up partitions has a timer that takes it out if it does not."},
	{ISRWithinReplicas, "The ISR and the eligible leader replicas are parts of the assignment with nothing in common, and the partition leader is in the ISR."},
	{ISRHasCommitted, "Every in-sync replica has all records below the high watermark, the same as the partition leader."},
	{EligibleCommitted, "Every eligible leader replica has all records below the high watermark, unless it lost power."},
	{LeaderEpochsAscend, "Leader epochs only go up, in the controller and in each replica's log."},
	{ReplicaBounds, "A replica's log start offset, high watermark and log end offset are in this order."},
	{OneLog, "A replica's log is the partition leader's up to where it ends or, after a change of leader, diverges."},
	{SequencesKnown, "A partition knows its producers by id, and the batches of each in the order of their offsets."},
	{OpenTransactions, "A partition lists each producer's open transaction by its first offset: there the last stable offset stops."},
	{AbortedIndex, "The aborted index names transactions by their markers, each after the first record it takes back."},
	{MemoryCounted, "What the cluster takes of memory is counted again wherever it has changed."},
	{TransactionsEnd, "A transaction that is open or being ended has a timer that will end it."},
	{TransactionsStored, "A transaction coordinator knows what the records of its partition say."},
	{PendingOffsets, "An offset that was committed in a transaction waits only while that transaction is open."},
}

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
