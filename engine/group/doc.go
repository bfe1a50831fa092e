// Package group is the group coordinator: classic, consumer and share groups, and their committed offsets.
//
// It knows no brokers. It reaches them through the interface Cluster (cluster.go), and shares a kernel.Kernel with them
// for the clock, timers, events and replies. The cluster calls it in three ways: with a request, with a timer
// (timers.go), or with a change such as a new partition leader (coordinator.go). The tests use a fake cluster.
//
// One Coordinator serves all brokers. Each group is stored in one partition of __consumer_offsets, and the leader of
// that partition counts as its coordinator. The cluster sets Request.Unserved if a request has reached another broker.
//
// # Kinds of groups
//
// The first word of a file name shows its kind: classic, consumer (KIP-848) or share (KIP-932).
// The code calls the last two "modern". They have the same rules for members (membership.go) and for assignments
// (reconcile.go). A group can change its kind, and a consumer group can have classic members. So all kinds use the
// same two types, group and member.
//
// A classic group has these states. Its members compute the assignment.
//
//	      first JoinGroup                  all have joined                     the group leader's
//	Empty ───────────────▶ PreparingRebalance ───────────▶ CompletingRebalance ─────────────────▶ Stable
//	  ▲                      │   ▲                                │            SyncGroup is stored   │
//	  └── no member is left ─┘   └─ a member joins, leaves, times out or changes its subscription ───┘
//
// A consumer group has these states. The coordinator computes the assignment, and no member waits for the group.
//
//	      first heartbeat            new target assignment               every member has its target
//	Empty ───────────────▶ Assigning ─────────────────────▶ Reconciling ───────────────────────────▶ Stable
//	  ▲                      │   ▲                                │                                    │
//	  └── no member is left ─┘   └──── new group epoch: members, subscriptions or topics have changed ─┘
//
// A share group is Empty or Stable.
//
// # A tour: a join and a commit
//
// Each name below is a function, followed by its file.
//
// A classic join enters at JoinGroup (classic_join.go). joinNew (classic_join.go) adds the member, rebalance
// (classic_rebalance.go) makes the other members rejoin, and nextGeneration (classic_rebalance.go) replies when all
// have joined. Each member then sends SyncGroup, and the group leader's request contains all assignments.
// storeAssignments (classic_sync.go) passes them to storeGroup (writes.go). When the record is replicated, the cluster
// calls FinishWrite (writes.go), and finishAssignments (classic_sync.go) sends the assignments to the members.
//
// A join of KIP-848 enters at ConsumerGroupHeartbeat (consumer_heartbeat.go). memberFor (membership.go) adds the
// member. advanceGroup (reconcile.go) increases the group epoch and computes the target assignment. reconcile
// (reconcile.go) gives the member those partitions of its target that are free. flushAndUpdateState (membership.go)
// appends the records of these changes. The cluster holds the reply until they are replicated; see WaitsForWrites
// (writes.go).
//
// A commit enters at OffsetCommit (offsets.go). checkCommit (offsets.go) validates the member, writeOffsets (records.go)
// appends the offsets, and commit (offsets_committed.go) keeps them in memory. When they are replicated,
// publishReplicatedOffsets (offsets_committed.go) makes them visible to OffsetFetch.
//
// # Two ways to the state
//
// A request handler changes the state and writes a record of the change. The next coordinator rebuilds the state from
// the records: see loadGroups (load.go) and loadShares (share_load.go). Kafka does the same for classic groups. For
// offsets and modern groups, Kafka changes the state only by replaying records. That design would need more code here,
// and a handler would still have to change the state that no record holds: sessions, waiting requests, timers and
// locks. TestConsumerGroupsAreReadBack and TestShareStateIsReadBack compare both ways.
//
// # What is simpler than in Kafka
//
//   - Clients see only the replicated state of groups. But the removal of a group, a member or a committed offset is
//     visible at once.
//   - ConsumerGroupDescribe and ShareGroupDescribe find a group once it is replicated, but
//     return its current members, replicated or not.
//   - A failed write of a share group is not rolled back in memory. The client gets CoordinatorNotAvailable, and
//     the state is written when the partition has a leader again.
//   - Dead letters of a share group are retried after 1, 2, 4, 8 and 16 s, without jitter.
//   - A member of a classic group can offer at most 16 assignors.
package group
