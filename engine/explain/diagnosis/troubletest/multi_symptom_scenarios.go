package troubletest

// Storm holds twelve test scenarios. In each, one cause has several symptoms that suggest different remedies. A
// scenario describes only the state directly after its Begin script, with a network latency of 10 ms.
var Storm = []Row{
	{Name: "open-transaction", Begin: `topic create orders partitions=1
producer add p1 topic=orders rate=0 transactional.id=t1
producer add p2 topic=orders rate=3/s keys=truck-10..truck-15
consumer add c1 group=billing topics=orders isolation.level=read_committed
advance 4s
producer begin p1
producer send p1 "one" key=truck-12
advance 10s`,
		Says: "Producer p1 has not ended its transaction.", Follows: "billing uses read_committed, so it cannot read the last ",
		Outlook: "times out in", Remedy: "Commit the transaction"},
	{Name: "long-batch", Begin: `topic create orders partitions=3
producer add p1 topic=orders rate=6/s keys=truck-10..truck-15
consumer add c1 group=billing topics=orders process=2s max.poll.records=10 max.poll.interval.ms=8s
consumer add c2 group=billing topics=orders
advance 24s`,
		Says: "c1 takes 16 s for a batch, but max.poll.interval.ms allows 8 s.", Follows: "So it drops out of billing",
		Remedy: "Set max.poll.records to 2"},
	{Name: "wrong-broker-back", Begin: `cluster brokers=3
topic create orders partitions=3 replication=3
producer add p1 topic=orders rate=6/s keys=truck-10..truck-15
consumer add c1 group=billing topics=orders
advance 8s
broker crash 102
broker crash 103
broker crash 101
advance 5s
broker start 102
advance 12s`,
		Says: "Brokers 101, 103 are down.", Follows: "Nobody can write to or read partitions 0, 1, 2",
		Outlook: "may lead", Remedy: "Start broker 103"},
	{Name: "slow-consumer", Begin: `topic create orders partitions=2 retention.ms=10s segment.ms=3s
producer add p1 topic=orders rate=4/s keys=truck-10..truck-15
consumer add c1 group=billing topics=orders process=1500ms max.poll.records=1
advance 45s`,
		Says: "billing falls behind in partitions 0, 1", Follows: "and grows",
		Remedy: "Add a consumer and speed up"},
	{Name: "one-replica-left", Begin: `cluster brokers=3
topic create orders partitions=2 replication=3 min.insync.replicas=2
producer add p1 topic=orders rate=3/s keys=truck-10..truck-15 acks=all
consumer add c1 group=billing topics=orders
advance 6s
broker crash 102
broker crash 103
advance 40s`,
		Says: "Brokers 102, 103 are down.", Follows: "The last 2 records are not readable yet",
		Remedy: "Start brokers 102, 103"},
	{Name: "consumer-cut-off", Begin: `topic create orders partitions=4
producer add p1 topic=orders rate=4/s keys=truck-*
consumer add c1 group=billing topics=orders session.timeout.ms=6000 process=300ms
consumer add c2 group=billing topics=orders session.timeout.ms=6000 process=300ms
advance 8s
link cut c2
advance 9s`,
		Says: "c2 is cut off from the cluster.", Follows: "billing goes on without it",
		Remedy: "Repair the network"},
	{Name: "slow-follower", Begin: `cluster brokers=3
topic create orders partitions=3 replication=3
producer add p1 topic=orders rate=4/s keys=truck-*
consumer add c1 group=billing topics=orders
advance 6s
broker slow 103 4s
advance 9s`,
		Says: "Broker 103 is slow", Follows: "Writes with acks=all wait in partitions 0, 1",
		Remedy: "Speed up broker 103"},
	{Name: "poison-pill", Begin: `topic create orders partitions=3
producer add p1 topic=orders rate=3/s keys=truck-10..truck-15
consumer add c1 group=billing topics=orders fail.key=truck-12 on.error=retry
consumer add c2 group=billing topics=orders
advance 25s`,
		Says: "billing is stuck at offset 11 of orders-1: c1 fails there.", Follows: "cannot get past that record",
		Remedy: "Put the record aside"},
	{Name: "group-crashed", Begin: `topic create orders partitions=3
producer add p1 topic=orders rate=5/s keys=truck-10..truck-15
consumer add c1 group=billing topics=orders
consumer add c2 group=billing topics=orders
consumer add a1 group=audit topics=orders
advance 6s
consumer crash c1
consumer crash c2
advance 60s`,
		Says: "c1, c2 have crashed.", Follows: "Nobody reads for billing, and its lag is 3",
		Outlook: "No other member takes over.", Remedy: "Start c1, c2 again"},
	{Name: "both-replicas-down", Begin: `cluster brokers=3
topic create orders partitions=3 replication=2
producer add p1 topic=orders rate=3/s keys=truck-*
consumer add c1 group=billing topics=orders
advance 6s
broker crash 102
broker crash 103
advance 15s`,
		Says: "Brokers 102, 103 are down.", Follows: "Nobody can write to or read partition 1",
		Outlook: "may lead", Remedy: "Start broker 103"},
	{Name: "out-again-and-again", Begin: `topic create orders partitions=3
producer add p1 topic=orders rate=5/s keys=truck-10..truck-15
consumer add c1 group=billing topics=orders process=1s max.poll.records=20 max.poll.interval.ms=10s
consumer add c2 group=billing topics=orders
advance 70s`,
		Says: "c1 takes 13 s for a batch, but max.poll.interval.ms allows 10 s.", Follows: "records again",
		Remedy: "Set max.poll.records to 5"},
	{Name: "zombie-producer", Begin: `topic create orders partitions=1
producer add p1 topic=orders rate=0 transactional.id=t1
consumer add c1 group=billing topics=orders
advance 2s
producer begin p1
producer send p1 "one" key=truck-12
producer freeze p1
producer add p2 topic=orders rate=0 transactional.id=t1
advance 2s
producer begin p2
producer send p2 "two" key=truck-12
producer commit p2
producer thaw p1
advance 1s
advance 4s`,
		Says: "Producer p1 is fenced: p2 has taken over its transactional.id, t1.", Follows: "The brokers refuse every record of p1.",
		Remedy: "Give producer p1 its own id"},
}
