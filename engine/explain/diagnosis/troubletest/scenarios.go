package troubletest

import (
	"slices"

	"partita/engine/explain/frame"
)

// Rows holds the test scenarios, one for each problem.
var Rows = []Row{
	{Name: "nobody-reads-yet", Begin: `topic create orders partitions=3
producer add p1 topic=orders rate=6/s keys=truck-10..truck-15
consumer add c1 group=billing topics=orders session.timeout.ms=10s
consumer add c2 group=billing topics=orders session.timeout.ms=10s
advance 12s
consumer crash c1`, Says: "c1 has crashed.", Follows: "Nobody in billing reads partitions 0, 1.", Remedy: "Skip the wait", Outlook: "Then the others take over.", Lasts: 6,
		FixScript: "advance 8s", Never: "each member", Stage: hasMember(frame.MemberCrashed)},
	{Name: "frozen", Begin: `topic create orders partitions=2
producer add p1 topic=orders rate=6/s keys=truck-10..truck-15
consumer add c1 group=billing topics=orders group.protocol=consumer
consumer add c2 group=billing topics=orders group.protocol=consumer
advance 15s
consumer freeze c1
advance 2s`, Says: "c1 is frozen.", Follows: "Nobody in billing reads partition 0.", Remedy: "Let c1 go on", Outlook: "Then the others take over.", Lasts: 30,
		FixScript: "advance 20s", Never: "each member", Stage: hasMember(frame.MemberFrozen)},
	{Name: "nobody-left", Begin: `topic create orders partitions=2
producer add p1 topic=orders rate=6/s keys=truck-10..truck-15
consumer add c1 group=billing topics=orders session.timeout.ms=6s
advance 8s
consumer crash c1
advance 7s`, Says: "c1 has crashed.", Follows: "Nobody reads for billing, and its lag is ", Remedy: "Start c1 again", Outlook: "No other member takes over.", Lasts: 60,
		FixScript: "consumer restart c1\nadvance 8s", Never: "each member", Live: `topic create orders partitions=2
group reset billing orders-0 0
group reset billing orders-1 0
producer add p1 topic=orders rate=6/s keys=truck-10..truck-15
consumer add c1 group=billing topics=orders session.timeout.ms=6s
consumer add c2 group=billing topics=orders session.timeout.ms=6s
await
consumer crash c1
consumer crash c2`, Stage: hasMember(frame.MemberGone)},
	{Name: "rebalance-waits", Begin: `topic create orders partitions=4
producer add p1 topic=orders rate=6/s keys=truck-10..truck-19
consumer add c1 group=billing topics=orders
consumer add c2 group=billing topics=orders process=3s max.poll.records=20
advance 15s
consumer add c3 group=billing topics=orders
advance 9s`, Says: "billing cannot finish its rebalance: it waits for c2.", Follows: "Until then nobody in billing reads.", Outlook: "It goes on when c2 polls, or without it in 4 min", Lasts: 20,
		FixScript: "consumer leave c2\nconsumer set c2 process=0\nadvance 70s", Never: "each member", Live: `topic create orders partitions=2
consumer add c1 group=billing topics=orders
consumer add c2 group=billing topics=orders session.timeout.ms=5m
await
consumer crash c2
consumer add c3 group=billing topics=orders`, Stage: hasMember(frame.MemberJoining)},
	{Name: "cooperative-waits", Begin: `topic create orders partitions=4
producer add p1 topic=orders rate=6/s keys=truck-10..truck-19
consumer add c1 group=billing topics=orders partition.assignment.strategy=cooperative-sticky
consumer add c2 group=billing topics=orders partition.assignment.strategy=cooperative-sticky process=3s max.poll.records=20
advance 15s
consumer add c3 group=billing topics=orders partition.assignment.strategy=cooperative-sticky
advance 9s`, Says: "billing cannot finish its rebalance: it waits for c2.", Outlook: "It goes on when c2 polls", Lasts: 20,
		FixScript: "consumer set c2 process=0\nadvance 90s", Never: "nobody in billing reads", Stage: hasMember(frame.MemberJoining)},
	{Name: "processed-twice", Over: true, Begin: `topic create orders partitions=2
producer add p1 topic=orders rate=4/s keys=truck-10..truck-15
consumer add c1 group=billing topics=orders auto.commit.interval.ms=5s session.timeout.ms=6s process=50ms
consumer add c2 group=billing topics=orders auto.commit.interval.ms=5s session.timeout.ms=6s process=50ms
advance 14s
consumer crash c1
advance 9s`, Says: "c2 processes 8 records of partition 0 again.", Lasts: 3,
		FixScript: "advance 60s", Stage: hasRange(frame.RangeRepeated)},
	{Name: "written-twice", Over: true, Begin: `topic create orders partitions=1
producer add p1 topic=orders rate=2/s keys=truck-10..truck-15 enable.idempotence=false
consumer add c1 group=billing topics=orders
advance 8s
link drop p1 Produce direction=in
advance 33s`, Says: "p1 wrote 1 record to partition 0 twice.", Lasts: 1,
		FixScript: "advance 60s", Stage: hasRange(frame.RangeDuplicated)},
	{Name: "never-processed", Over: true, Begin: `topic create orders partitions=1
producer add p1 topic=orders rate=4/s keys=truck-10..truck-15
consumer add c1 group=billing topics=orders commit=before process=400ms max.poll.records=8 session.timeout.ms=6s
advance 10s
consumer crash c1
consumer restart c1
advance 6s`, Says: "billing missed", Lasts: 3,
		FixScript: "advance 60s", Stage: hasRange(frame.RangeMissed)},
	{Name: "lost-in-an-election", Over: true, Begin: `cluster brokers=3 latency=2ms
topic create orders partitions=1 replication=3
producer add p1 topic=orders rate=4/s keys=truck-10..truck-15 acks=1 max.in.flight.requests.per.connection=1
consumer add c1 group=billing topics=orders
advance 10s
link cut 101 102
link cut 101 103
advance 2s
broker crash 101
advance 11s`, Says: "Lost: 8 records of partition 0 that had been acknowledged.", Lasts: 3,
		FixScript: "link heal\nbroker start 101\nadvance 60s", Stage: hasRange(frame.RangeLost)},
	{Name: "deleted-unread", Begin: `cluster log.retention.check.interval.ms=2000
topic create orders partitions=1 retention.ms=10s segment.ms=2s
producer add p1 topic=orders rate=2/s keys=truck-10..truck-15
consumer add c1 group=billing topics=orders
advance 6s
consumer add a1 group=audit topics=orders process=4s max.poll.records=1 auto.offset.reset=earliest
advance 40s`, Says: "audit is losing records", Follows: "Retention or an admin has deleted ", Outlook: "keeps a record for 10 s", Remedy: "Keep records for a day", Lasts: 3,
		FixScript: "consumer set a1 process=0\nadvance 2m", Stage: hasRange(frame.RangeUnread)},
	{Name: "writes-refused", Begin: `cluster brokers=3
topic create orders partitions=2 replication=3 min.insync.replicas=2
producer add p1 topic=orders rate=4/s acks=all keys=truck-10..truck-15
consumer add c1 group=billing topics=orders
advance 8s
broker stop 102
broker stop 103
advance 2s`, Says: "Brokers 102, 103 are down.", Follows: "Producers with acks=all cannot write to partitions 0, 1: 1 replica in sync, and min.insync.replicas is 2.",
		Remedy: "Start brokers 102, 103", Lasts: 60,
		FixScript: "broker start 102\nbroker start 103\nadvance 10s", Never: "joined", Live: `topic create orders partitions=2 replication=3 min.insync.replicas=2
broker stop 102
broker stop 103`, Stage: hasReplica(frame.ReplicaOffline)},
	{Name: "no-leader", Begin: `cluster brokers=3 broker.session.timeout.ms=5s
topic create orders
advance 1s
broker crash 101
advance 8s`, Says: "Broker 101 is down.", Follows: "Nobody can write to or read partition 0: the partition leader is missing.",
		Remedy: "Start broker 101", Outlook: "No other broker has a replica.", Lasts: 60,
		FixScript: "broker start 101\nadvance 8s", Never: "now leads", Live: `topic create orders replicas=103
broker stop 103`, Stage: hasLeaderless},
	{Name: "broker-down", Begin: `cluster brokers=3
topic create orders partitions=2 replication=3
producer add p1 topic=orders rate=4/s acks=all keys=truck-10..truck-15
advance 5s
broker crash 103
advance 12s`, Says: "Broker 103 is down.", Follows: "Fewer replicas of partitions 0, 1 are in sync.", Remedy: "Start broker 103", Lasts: 60,
		FixScript: "broker start 103\nadvance 10s", Never: "is back", Live: `topic create orders partitions=2 replication=3
broker stop 103`, Stage: hasReplica(frame.ReplicaOffline)},
	{Name: "one-key", Begin: `topic create orders partitions=3
producer add p1 topic=orders rate=12/s keys=truck-15,truck-15,truck-15,truck-15,truck-11
consumer add c1 group=billing topics=orders process=150ms
consumer add c2 group=billing topics=orders process=150ms
consumer add c3 group=billing topics=orders process=150ms
advance 25s`, Says: "The key truck-15 brings more records than c1 can process.", Follows: "billing falls behind in partition 0",
		Remedy: "Process faster", Outlook: "One key has only one consumer.", Lasts: 30,
		FixScript: "producer pause p1\nconsumer set c1 process=0\nconsumer set c2 process=0\nconsumer set c3 process=0\nadvance 5m", Never: "joined", Stage: hasHighLag},
	{Name: "idle", Begin: `topic create orders partitions=2
producer add p1 topic=orders rate=4/s keys=truck-10..truck-15
consumer add c1 group=billing topics=orders
consumer add c2 group=billing topics=orders
consumer add c3 group=billing topics=orders
advance 10s`, Says: "c3 has nothing to read: 2 partitions, 3 members.", Remedy: "Add a partition", Outlook: "only one consumer", Lasts: 60,
		FixScript: "topic partitions orders 3\nadvance 6m", Never: "each member", Stage: hasMember(frame.MemberIdle)},
	{Name: "stopped-polling", Begin: `topic create orders partitions=1
producer add p1 topic=orders rate=1/s
consumer add c1 group=billing topics=orders process=20s max.poll.records=10
advance 70s`, Says: "c1 has not polled for long: it still works on the records of its last poll.", Outlook: "It must poll within", Lasts: 20,
		FixScript: "consumer set c1 process=0\nproducer pause p1\nadvance 30s", Never: "caught up", Stage: hasHighLag},
	{Name: "fails-at-a-record", Begin: `topic create orders partitions=2
consumer add c1 group=billing topics=orders commit=after auto.offset.reset=earliest fail.key=truck-12
producer add p1 topic=orders rate=2/s keys=truck-10..truck-13
advance 12s`, Says: "billing is stuck at offset 3 of orders-0: c1 fails there.", Follows: "cannot get past that record", Remedy: "Put the record aside", Lasts: 30,
		FixScript: "consumer set c1 fail.key=\nadvance 20s", Never: "caught up", Stage: hasRange(frame.RangeFailed)},
	{Name: "replica-being-built", Begin: `cluster brokers=3 latency=150ms replica.fetch.max.bytes=1
topic create orders replicas=101:102
producer add p1 topic=orders rate=10/s keys=truck-10..truck-15 acks=all
consumer add c1 group=billing topics=orders
advance 10s
reassign orders-0 101,103
advance 6s`, Says: "A reassignment moves partition 0: broker 103 copies the records.", Outlook: "Until then the old ones stay.", Lasts: 10,
		FixScript: "advance 5m", Live: `topic create orders replicas=102:101
link cut 103 102
reassign orders-0 102,103`, Stage: hasReplica(frame.ReplicaAdded)},
	{Name: "broker-slow", Begin: `cluster brokers=3
topic create orders partitions=2 replication=3
producer add p1 topic=orders rate=4/s acks=all keys=truck-10..truck-15
consumer add c1 group=billing topics=orders
advance 10s
broker slow 102 2s
advance 1s`, Says: "Broker 102 is slow: each answer takes more than half a second.", Follows: "All writes and reads wait in partition 1.", Remedy: "Speed up broker 102", Lasts: 30,
		FixScript: "broker slow 102 0\nadvance 10s", Stage: func(f *frame.Frame) bool {
			return slices.ContainsFunc(f.Brokers, func(b frame.Broker) bool { return b.SlowMs > 0 })
		}},
	{Name: "network-cut", Begin: `cluster brokers=3
topic create orders partitions=3 replication=3
producer add p1 topic=orders rate=6/s keys=truck-10..truck-15 acks=all
consumer add c1 group=billing topics=orders
advance 15s
link cut 102
advance 1s`, Says: "Broker 102 is cut off from the other brokers.", Remedy: "Repair the network", Lasts: 60,
		FixScript: "link heal\nadvance 60s", Never: "is back", Stage: func(f *frame.Frame) bool {
			return slices.ContainsFunc(f.Brokers, func(b frame.Broker) bool { return b.Cut })
		}},
	{Name: "out-of-sync", Begin: `cluster brokers=3 replica.lag.time.max.ms=300
topic create orders replicas=101:102:103
producer add p1 topic=orders rate=10/s keys=truck-10..truck-15 acks=all
consumer add c1 group=billing topics=orders
advance 10s
broker slow 103 450ms
advance 40s`, Says: "Broker 103 is too far behind in partition 0: it is out of the ISR.", Remedy: "Speed up broker 103", Outlook: "in sync again when it has every record.", Lasts: 60,
		FixScript: "broker slow 103 0\nadvance 30s", Never: "is back", Stage: hasReplica(frame.ReplicaCatchesUp)},
}
