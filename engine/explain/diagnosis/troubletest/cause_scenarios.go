package troubletest

// The scripts of healthy clusters. The scenarios in Causes start from these clusters.
const (
	two = `topic create orders partitions=4
producer add p1 topic=orders rate=8/s keys=truck-*
consumer add c1 group=billing topics=orders auto.offset.reset=earliest
consumer add c2 group=billing topics=orders auto.offset.reset=earliest
advance 12s
`
	written = `topic create orders partitions=3
producer add p1 topic=orders rate=4/s keys=truck-*
advance 15s
`
	three = `cluster brokers=3
topic create orders replicas=101:102:103,102:103:101,103:101:102 min.insync.replicas=2
producer add p1 topic=orders rate=6/s keys=truck-*
consumer add c1 group=billing topics=orders auto.offset.reset=earliest
advance 12s
`
)

// Causes holds test scenarios for the causes and remedies that the tables Rows and Storm do not cover. Each
// scenario describes only the state directly after its Begin script.
var Causes = []Row{
	{Name: "broker-crashed", Begin: three + `broker crash 102
advance 2s`,
		Says: "Broker 102 is down.", Follows: "the partition leader does not answer",
		Outlook: "The controller will elect", Remedy: "Start broker 102"},
	{Name: "offsets-topic-missing", Begin: `cluster offsets.topic.replication.factor=3
topic create orders
consumer add c1 group=billing topics=orders
advance 5s`,
		Says: "__consumer_offsets cannot be created", Follows: "No group can start",
		Outlook: "Clients retry", Remedy: "Add 2 brokers"},
	{Name: "brokers-frozen", Begin: three + `broker pause 102
broker pause 103
advance 15s`,
		Says: "Brokers 102, 103 are frozen.", Follows: "cannot write",
		Remedy: "Let brokers 102, 103 go on"},
	{Name: "broker-frozen", Begin: three + `broker pause 102
advance 15s`,
		Says: "Broker 102 is frozen.", Follows: "Fewer replicas",
		Remedy: "Let broker 102 go on"},
	{Name: "brokers-slow", Begin: three + `broker slow 102 1s
broker slow 103 1s
advance 5s`,
		Says: "Brokers 102, 103 are slow", Follows: "All writes and reads wait",
		Remedy: "Speed up brokers 102, 103"},
	{Name: "disk-full", Begin: three + `broker disk-full 102
advance 15s`,
		Says: "Broker 102 is down: its disk is full.", Follows: "Fewer replicas",
		Outlook: "cannot start", Remedy: "Make room on broker 102"},
	{Name: "producer-cut-off", Begin: three + `link cut p1 102
advance 5s`,
		Says: "p1 is cut off from broker 102.", Follows: "Records for broker 102 wait in p1",
		Remedy: "Repair the network"},
	{Name: "coordinator-cut-off", Begin: `cluster brokers=3
topic create orders replicas=101
consumer add c1 group=billing topics=orders
advance 10s
link cut c1 102
advance 5s`,
		Says: "c1 is cut off from broker 102.", Follows: "Its heartbeats and commits do not reach the group coordinator.",
		Remedy: "Repair the network"},
	{Name: "lossy-network", Begin: two + `link drop c1 10%
advance 1s`,
		Says:   "The network of c1 loses or delays packets.",
		Remedy: "Repair the network"},
	{Name: "hung", Begin: two + `consumer stop c1
advance 10s`,
		Says: "c1 has stopped polling.", Follows: "Nobody in billing reads partitions 0, 1.",
		Outlook: "The others take over in 4 min", Remedy: "Let c1 poll again"},
	{Name: "all-hung", Begin: two + `consumer stop c1
consumer stop c2
advance 10s`,
		Says: "c1, c2 have stopped polling.", Follows: "Nobody in billing reads 4 partitions.",
		Outlook: "No other member takes over.", Remedy: "Let c1, c2 poll again"},
	{Name: "all-frozen", Begin: two + `consumer freeze c1
consumer freeze c2
advance 60s`,
		Says: "c1, c2 are frozen.", Follows: "Nobody reads for billing",
		Outlook: "No other member takes over.", Remedy: "Let c1, c2 go on"},
	{Name: "joins-behind-a-crash", Begin: two + `consumer crash c1
consumer add c3 group=billing topics=orders
advance 8s`,
		Says: "c1 has crashed.", Follows: "Nobody in billing reads: its rebalance waits for c1.",
		Outlook: "The session ends in", Remedy: "Skip the wait"},
	{Name: "restarted", Begin: two + `consumer restart c1
advance 8s`,
		Says: "The old process of c1 ended without leaving the group.", Follows: "its rebalance waits for c1",
		Outlook: "The old session ends in", Remedy: "Skip the wait"},
	{Name: "deployed", Begin: two + `consumer set c1 deploy.every=30s
advance 40s`,
		Says: "The old process of c1 ended without leaving the group.", Follows: "its rebalance waits for c1",
		Outlook: "The old session ends in", Remedy: "Make the members static"},
	{Name: "crashing-record", Begin: two + `consumer set c1 fail.key=bad on.error=crash
consumer set c2 fail.key=bad on.error=crash
advance 15s
send orders broken key=bad
advance 2m`,
		Says: "The record at offset ", Follows: "Each member that takes over the partition crashes there too.",
		Remedy: "Put the record aside"},
	{Name: "one-record-too-slow", Begin: `topic create orders
consumer add c1 group=billing topics=orders process=15s max.poll.records=1 max.poll.interval.ms=10s
advance 5s
send orders one
advance 2s`,
		Says: "c1 takes 15 s for a batch", Follows: "So it will drop out of billing in",
		Remedy: "Raise max.poll.interval.ms"},
	{Name: "too-few-consumers", Begin: `topic create orders partitions=6
producer add p1 topic=orders rate=20/s keys=truck-*
consumer add c1 group=billing topics=orders process=150ms max.poll.records=20
consumer add c2 group=billing topics=orders process=150ms max.poll.records=20
advance 60s`,
		Says: "billing falls behind in ", Follows: "and grows",
		Remedy: "Add 4 consumers"},
	{Name: "too-few-partitions", Begin: `topic create orders
producer add p1 topic=orders rate=8/s keys=truck-1..truck-60
consumer add c1 group=billing topics=orders process=150ms max.poll.records=20
consumer add c2 group=billing topics=orders process=150ms max.poll.records=20
advance 60s`,
		Says: "billing falls behind in partition 0", Follows: "and grows",
		Remedy: "Process faster"},
	{Name: "consumer-quota", Begin: two + `quota c1 consumer_byte_rate=100
advance 60s`,
		Says: "c1 is over its quota: consumer_byte_rate is 100.", Follows: "billing falls behind in partitions 0, 1",
		Remedy: "Remove the quota"},
	{Name: "producer-quota", Begin: two + `quota p1 producer_byte_rate=100
advance 20s`,
		Says: "p1 is over its quota: producer_byte_rate is 100.", Follows: "The brokers delay its requests.",
		Remedy: "Remove the quota"},
	{Name: "abandoned-transaction", Begin: two + `consumer set c1 isolation.level=read_committed
producer add sink topic=orders rate=0 transactional.id=sink-1 transaction.timeout.ms=15m
advance 10s
producer begin sink
producer send sink half partition=0
advance 1s
producer crash sink
advance 20s`,
		Says: "The transaction sink-1 is still open.", Follows: "billing uses read_committed",
		Outlook: "times out in 14 min", Remedy: "Abort the transaction"},
	{Name: "retention-passes", Begin: `cluster log.retention.check.interval.ms=2000
topic create orders retention.ms=20s segment.ms=5s
producer add p1 topic=orders rate=4/s
consumer add c1 group=billing topics=orders auto.offset.reset=earliest
advance 15s
consumer crash c1
advance 60s`,
		Says: "c1 has crashed.", Follows: "Retention or an admin has deleted ",
		Outlook: "No other member takes over.", Remedy: "Start c1 again"},
	{Name: "reset-to-latest", Begin: two + `consumer leave c1
consumer leave c2
advance 30s
kafka-consumer-groups --group billing --topic orders --reset-offsets --to-latest --execute
consumer restart c1
advance 60s`,
		Says: "billing has skipped ", Follows: "They are still in the log",
		Remedy: "Reset the offsets"},
	{Name: "starts-at-latest", Begin: written + `producer pause p1
promise "No order is lost" ledger lost=0
consumer add c1 group=billing topics=orders
advance 20s`,
		Says: "billing has skipped 60 records", Follows: "They are still in the log",
		Outlook: "auto.offset.reset=latest", Remedy: "Reset the offsets"},
	{Name: "share-group-starts-at-latest", Begin: written + `promise "No order is lost" ledger lost=0
share add s1 group=crew topics=orders
advance 20s`,
		Says: "crew has skipped ", Outlook: "share.auto.offset.reset=latest", Remedy: "Reset the offsets"},
	{Name: "group-left", Begin: two + `consumer leave c1
consumer leave c2
advance 20s`,
		Says: "billing has no members.", Follows: "Nobody reads for billing", Remedy: "Start c1, c2 again"},
	{Name: "share-group-left", Begin: written + `group config crew share.auto.offset.reset=earliest
share add s1 group=crew topics=orders
advance 15s
consumer remove s1
advance 20s`,
		Says: "crew has no members.", Follows: "Nobody reads for crew", Remedy: "Add a consumer"},
	{Name: "mistyped-group", Begin: two + `consumer remove c1
consumer remove c2
consumer add c3 group=biling topics=orders auto.offset.reset=earliest
advance 30s`,
		Says: "billing has no members.", Outlook: "The group biling has almost the same name", Remedy: "Move c3 to billing"},
	{Name: "mistyped-topic", Begin: written + `consumer add c1 group=billing topics=order
advance 10s`,
		Says: "billing reads order, but no producer has ever written", Follows: "The topic orders has almost the same name", Remedy: "Subscribe to orders"},
	{Name: "mistyped-missing-topic", Begin: "cluster auto.create.topics.enable=false\n" + written + `consumer add c1 group=billing topics=ordres group.protocol=consumer
advance 10s`,
		Says: "billing subscribes to ordres, but that topic does not exist.", Follows: "The topic orders has almost the same name", Remedy: "Subscribe to orders"},
	{Name: "producer-mistypes", Begin: two + `topic create Orders
producer set p1 topic=Orders
advance 40s`,
		Says: "billing reads orders, but that topic gets no records any more.", Remedy: "Write to orders, and read the rest of Orders"},
	{Name: "slow-member", Begin: two + `consumer set c2 process=1s max.poll.records=5
advance 60s`,
		Says: "c2 is slow: it takes 1000 ms for a record, and c1 takes ", Follows: "billing falls behind in partitions 2, 3", Remedy: "Replace c2 with a copy of c1"},
	{Name: "share-group-loses-records", Begin: `cluster log.retention.check.interval.ms=5s
topic create orders retention.ms=20s segment.ms=5s
producer add p1 topic=orders rate=6/s
share add s1 group=crew topics=orders process=500ms max.poll.records=2
advance 2m`,
		Says: "crew is losing records", Follows: "Retention or an admin has deleted ", Remedy: "Keep records for a day"},
	{Name: "topic-comes-back", Begin: two + `topic delete orders
advance 20s`,
		Says: "The topic orders was deleted, and the cluster has created it again.", Follows: "It has 1 partition instead of 4.",
		Outlook: "auto.create.topics.enable", Remedy: "Add partitions"},
	{Name: "deployed-again-and-again", Begin: two + `consumer set c2 deploy.every=20s
advance 106s`,
		Says: "3 old processes of c2 ended", Follows: "its rebalance waits for c2.", Outlook: "The last of them is removed", Remedy: "Make the members static"},
	{Name: "topic-hidden", Begin: `cluster authorizer.class.name=StandardAuthorizer allow.everyone.if.no.acl.found=true super.users=User:admin
topic create orders
acl allow ANONYMOUS All topic:orders
consumer add c1 group=billing topics=orders
user c1 alice
advance 10s`,
		Says: "c1 has nothing to read: the ACLs hide topic orders from User:alice.", Remedy: "Grant Read, and start c1 again"},
	{Name: "no-topic", Begin: `cluster auto.create.topics.enable=false
consumer add c1 group=billing topics=ordres
advance 10s`,
		Says:   "c1 has nothing to read: topic ordres does not exist.",
		Remedy: "Create the topic"},
	{Name: "no-topic-fits", Begin: `consumer add c1 group=billing topics=rides.*
advance 10s`,
		Says: "c1 has nothing to read: no subscribed topic was found."},
	{Name: "share-consumer-cut-off", Begin: `topic create jobs
share add s1 group=crew topics=jobs
advance 10s
link cut s1
advance 1s`,
		Says: "s1 is cut off from the cluster.", Follows: "Nobody in crew reads partition 0.",
		Remedy: "Repair the network"},
	{Name: "consumer-denied", Begin: `cluster authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer super.users=User:admin
topic create orders
consumer add c1 group=billing topics=orders
advance 10s`,
		Says: "An error has stopped c1: ", Follows: "Nobody reads for billing",
		Remedy: "Grant Read, and start c1 again"},
	{Name: "producer-denied", Begin: `cluster authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer super.users=User:admin
topic create orders
producer add p1 topic=orders rate=2/s enable.idempotence=false
advance 10s`,
		Says: "p1 cannot write: TOPIC_AUTHORIZATION_FAILED.", Follows: "The brokers refuse every record of p1.",
	},
}
