package script

// Opening is the script that sets up the playground for a new visitor. It has a topic with three active partitions,
// one producer, and one group whose two members share the work.
//
//   - Latency is high, so that records are visible in transit.
//   - Timeouts are short, so that visitors need not wait for them.
//   - Heartbeats are frequent, so that a partition moves to a new member before the diagnosis calls the move slow.
//   - A record takes half a second, so that a consumer is often seen at work. One consumer alone still keeps up.
//   - Commits are frequent, so that the committed offset stays among the few records that a row shows.
//   - A poll returns at most ten records, so that a consumer with a backlog still polls within max.poll.interval.ms.
//   - The last line advances the clock past the first rebalances, until each row is full of records.
const Opening = `cluster brokers=3 latency=200ms group.consumer.session.timeout.ms=8s group.consumer.heartbeat.interval.ms=1s
link latency=400ms
topic create orders partitions=3 replication=3 min.insync.replicas=2
producer add shop topic=orders rate=1.5/s keys=` + Customers + ` values=` + Goods + ` acks=all metadata.max.age.ms=5s
consumer add Heron ` + openingConsumer + `
consumer add Lynx ` + openingConsumer + `
advance 26s`

const openingConsumer = "group=billing topics=orders group.protocol=consumer process=500ms auto.commit.interval.ms=2s max.poll.interval.ms=20s max.poll.records=10 auto.offset.reset=earliest"
