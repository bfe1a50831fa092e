// Package engine is a Kafka-style cluster as a pure state machine: commands in,
// events and replies out. It has no clock, no goroutine, no I/O and no randomness
// but its own seed, so the same commands at the same virtual times give the same
// events, byte for byte, natively and in WebAssembly.
//
// # The caller's duties
//
// An Engine is not safe for concurrent use: whoever owns it serialises the calls.
// After one or more calls of Apply or Tick the owner handles Ready, in this order:
//
//  1. send the replies to the sessions that they name;
//  2. publish the events to viewers;
//  3. call Advance, after which nothing lent by Ready may be used any more,
//     except the record bytes of a fetch reply, which alias immutable log segments.
//
// Time is only a number that the owner passes in. It must not decrease. When
// nothing else happens, the owner calls Tick at the time that Deadline gives.
//
// # Determinism
//
// The seed is in Config; timers fire in (deadline, id) order; no map is ranged over
// except through sorted keys; every sort is a total order; there are no floats.
//
// # Brokers
//
// Config.Brokers makes a cluster of up to MaxBrokers; ids count up from FirstBroker.
// ApplyTo gives a command to one of them, Apply to whichever is right. Followers fetch
// from leaders, and the controller decides, over links with a latency, which CutLink
// breaks; so what brokers know may be old. There is one copy of the bytes: see
// replication.
//
// # A tour: four requests
//
// Read along in the files; each name is a function there. Commands, replies, codes and events are
// those of package protocol.
//
// A produce with acks=all comes in at ApplyTo (engine.go), which is the broker that was asked.
// take (request.go) looks at access rules, quotas and whether there is memory, handle
// (request.go) at whether it is for a coordinator, which it is not, and hands it to the method
// that is called like the command, Produce (produce.go). produce (produce.go) refuses what must
// not come, and Append (commitlog/append.go) puts the batch at the end of the leader's log: logs are a package of their
// own. awaitProduce (produce_wait.go) keeps the reply. Followers' fetches travel in
// fetchGoesOn (replica_fetch.go). The next one of each says how far it has got: followed and
// advance (replica_lead.go) move the high watermark, watermarkMoved (news.go) tells everybody who
// waits for it, and completeProduces (produce_wait.go) sends the reply.
//
// A join is for the group's coordinator: About (protocol/about.go) says so of each command, and
// handle (request.go) refuses it elsewhere. joinNew
// (group_join.go) adds the member, rebalance (group_rebalance.go) calls the others back, and
// nextGeneration (group_rebalance.go) answers them all when they are there. Each then asks for its
// partitions; the group leader's request brings them for all: assign (group_sync.go) stores
// them, land (coordinator_write.go) waits until that is replicated, and assigned (group_sync.go)
// hands them out.
//
// A commit is for the coordinator, too, who is the leader of the group's partition of
// __consumer_offsets: answersFor (coordinator.go) compares. commitOffsets (offsets.go) asks checkCommit
// (offsets.go) whether the member may, and writeOffsets (group_records.go) writes the offsets into that
// partition. Who asks how far the group is gets them from there.
//
// A transaction begins with initTxn (txn_init.go). addPartitions (txn_add.go) notes where it
// writes, and admit (produce.go) which records are its own. prepareEnd (txn_end.go) decides, and
// writeTxn (txn_log.go) stores that. Once it is replicated, goOn (txn_markers.go) sends a marker
// to each partition, where writeMarker (txn_markers.go) appends it. settleTxns (txn.go) then moves the
// last stable offset, and wakeFetches (fetch.go) answers who reads committed records only.
//
// # Floors
//
// The files stand on floors: what one calls lies below it, so that the package can be read from the
// ground up: kernel, timers, broker, partition, replica, topic, then produce and fetch, then coordinator,
// groups and transactions, and clock, request and engine on top. A few calls run upward, because
// something happened below that others wait for; TestFloors in cmd/check has a reason for each.
//
// # Two ways to a coordinator's state
//
// Whoever handles a request changes the coordinator's state and writes a record of it. The next
// coordinator makes the state from the records: loadGroups (group_load.go), loadTransactions
// (txn_log.go), loadShares (share_load.go). Kafka does the same for classic groups and for
// transactions; the state of the other groups, and offsets, change there only as records are
// replayed. That would be more code here, not less. A handler would build the new state beside the
// old one, write it and read it back, and would still change by itself what no record holds:
// sessions, requests that wait, timers, member ids that nobody has used yet, rebalances under way,
// locks of share groups, markers on their way.
//
// Tests read the state back and compare: TestConsumerGroupsAreReadBack in the midst of random runs,
// TestRandomTransactions after them, TestShareStateIsReadBack. Check does so with the last record of
// each transactional id, and CheckAtRest with that of each committed offset.
//
// # Why groups are not a package
//
// Groups, offsets and shares are a third of this package. They use 112 names of the rest, which uses
// 104 of theirs: a coordinator's state is written to partitions and read back from them, moves with
// their leaders, is copied with their snapshots, weighed with their memory and compared with their
// logs by Check. An interface between the two would be as long as a file of either, and nobody could
// read a join without it. What needs no cluster has packages of its own: protocol, assign, setting,
// message, pattern, batch, commitlog, size. Within this one the files' first words are the parts: group,
// offsets, share, txn, replica.
//
// # What is simpler than in Kafka
//
//   - The quorum of controllers: brokers that are down or paused do not count as voters, so
//     a majority of those that run elects (see checkController).
//   - A topic's deletion and changed settings (AlterConfig, AlterBrokerConfig) are known to
//     every broker at once. Creation, leaders, ISRs, reassignments and which brokers live
//     travel with the metadata log.
//   - Retention and the log cleaner work on the partition leader's log, and followers go
//     along: there is one copy of the bytes. So a broker's own settings hold for the
//     partitions that it leads, and server.properties is the same for all (see localize).
//   - Requests of coordinators to partition leaders need a link, and take its latency only
//     for transaction markers.
//   - What others see of groups is what is replicated (see land); but groups, members and
//     committed offsets that are removed are gone for them at once.
//   - ConsumerGroupDescribe and ShareGroupDescribe name a group once it is replicated, but
//     tell its members as the coordinator has them now.
//   - What could not be written of a share group is not taken back in memory: the client is
//     told CoordinatorNotAvailable, and the state is written when there is a leader again.
//   - The coordinator matches a regular expression during the heartbeat. Kafka does it in the
//     background, and at most every 10 s.
//   - Dead letters of a share group are tried again after 1, 2, 4, 8 and 16 s, without jitter.
//   - The state of a transaction is stored however small max.message.bytes is.
//   - Producer ids are given one by one, not in blocks of 1000.
//   - Nothing compresses. Compressed batches are opened only with Config.Open, without it
//     the log cleaner keeps them as they are.
//   - A request takes no processor: request_percentage counts 0.1 ms for each.
//   - Quotas never cost a record. A batch that is larger than the window of a fetch quota is sent, and
//     a throttled ShareFetch acquires nothing (see meterFetch and admitShareFetch).
//   - Settings that the engine does not obey are refused, but for those about files alone
//     (see package setting), which are accepted.
//
// # Example
//
//	e := engine.New(engine.Config{Seed: 1})
//	e.Apply(0, session, 1, &protocol.CreateTopic{Name: "orders", Partitions: 3})
//	for _, reply := range e.Ready().Replies {
//		// reply.Token is 1; reply.Code is protocol.None
//	}
//	e.Advance()
package engine
