package tools_test

import "testing"

func TestTopicsChange(t *testing.T) {
	const create, alter = "kafka-topics --create --topic ", "kafka-topics --alter --topic "
	runCases(t, threeBrokers, []toolCase{
		{name: "create", run: create + "rides --partitions 4 --replication-factor 3", want: "Created topic rides.", then: "expect topic rides partitions=4"},
		{name: "create with an assignment", run: create + "rides --replica-assignment 103:101,102:103", want: "Created topic rides.",
			then: "expect replicas rides-0 103,101\nexpect leader rides-1 102"},
		{name: "create twice", run: create + "orders", err: "Topic 'orders' already exists."},
		{name: "create if not exists", run: create + "orders --partitions 9 --if-not-exists", then: "expect topic orders partitions=2"},
		{name: "more replicas than brokers", run: create + "rides --replication-factor 4", err: "only 3 broker(s) are registered"},
		{name: "no partitions", run: create + "rides --partitions 0", err: "The partitions must be greater than 0"},
		{name: "a replica twice", run: create + "rides --replica-assignment 101:101", err: "101", then: "fails show topic rides"},
		{name: "an unknown setting", run: create + "rides --config nope=1", err: "Unknown topic config name: nope", then: "fails show topic rides"},
		{name: "add a partition", run: alter + "orders --partitions 3", then: "expect topic orders partitions=3"},
		{name: "as many partitions", run: alter + "orders --partitions 2", err: "already has 2 partition"},
		{name: "fewer partitions", run: alter + "orders --partitions 1", err: "1 would not be an increase", then: "expect topic orders partitions=2"},
		{name: "delete by pattern", given: "topic create orders2\ntopic create rides", run: "kafka-topics --delete --topic 'ord.*'",
			then: "fails show topic orders\nfails show topic orders2\nshow topic rides"},
		{name: "delete a missing topic", run: "kafka-topics --delete --topic rides", err: "Topic 'rides' does not exist as expected"},
		{name: "delete if exists", run: "kafka-topics --delete --topic rides --if-exists"},
		{name: "two actions", run: "kafka-topics --list --delete --topic orders", err: "exactly one action", then: "show topic orders"},
	})
}

func TestTopicsList(t *testing.T) {
	runCases(t, fiveRecords+"\ntopic create alerts\ngroup reset g orders-0 1", []toolCase{
		{name: "sorted", run: "kafka-topics --list", want: "__consumer_offsets\nalerts\norders"},
		{name: "without internal topics", run: "kafka-topics --list --exclude-internal", want: "alerts\norders"},
		{name: "a pattern", run: "kafka-topics --list --topic 'o.*'", want: "orders"},
		{name: "a pattern must match the whole name", run: "kafka-topics --list --topic order"},
	})
}

// TestTopicsDescribe checks the filters by the rules of Kafka's TopicCommand.PartitionDescription.
func TestTopicsDescribe(t *testing.T) {
	const (
		describe = "kafka-topics --describe --topic orders "
		oneDown  = "broker stop 103\nadvance 1s"
		twoDown  = oneDown + "\nbroker stop 102\nadvance 1s"
		allDown  = "kafka-topics --create --topic rides --replica-assignment 101,103\nadvance 1s\n" + oneDown
		adding   = "kafka-topics --create --topic rides --replica-assignment 101:102\nadvance 1s\n" + oneDown + "\nreassign rides-0 101,102,103\nadvance 1s"

		twoInSync = `Topic: orders Partition: 0 Leader: 101 Replicas: 101,102,103 Isr: 101,102 Elr: LastKnownElr:
			Topic: orders Partition: 1 Leader: 102 Replicas: 102,103,101 Isr: 102,101 Elr: LastKnownElr:`
		oneInSync = `Topic: orders Partition: 0 Leader: 101 Replicas: 101,102,103 Isr: 101 Elr: 102 LastKnownElr:
			Topic: orders Partition: 1 Leader: 101 Replicas: 102,103,101 Isr: 101 Elr: 102 LastKnownElr:`
		leaderless = "Topic: rides Partition: 1 Leader: none Replicas: 103 Isr: Elr: 103 LastKnownElr: *"
		header     = "Topic: orders TopicId: * PartitionCount: 2 ReplicationFactor: 3 Configs: min.insync.replicas=2\n"
	)
	runCases(t, threeBrokers, []toolCase{
		{name: "no filter", given: oneDown, run: describe, want: header + twoInSync},
		{name: "only overrides", run: describe + "--topics-with-overrides", want: header},
		{name: "a missing topic", run: "kafka-topics --describe --topic rides", err: "Topic 'rides' does not exist as expected"},

		{name: "under-replicated with a full ISR", run: describe + "--under-replicated-partitions"},
		{name: "under-replicated", given: oneDown, run: describe + "--under-replicated-partitions", want: twoInSync},
		// A replica that a reassignment adds does not count in the replication factor (KIP-352).
		{name: "under-replicated while a replica is added", given: adding, run: "kafka-topics --describe --topic rides --under-replicated-partitions"},
		{name: "a replica is added", given: adding, run: "kafka-topics --describe --topic rides",
			want: `Topic: rides TopicId: * PartitionCount: 1 ReplicationFactor: 2 Configs: min.insync.replicas=1
				Topic: rides Partition: 0 Leader: 101 Replicas: 101,102,103 Isr: 101,102 Adding Replicas: 103 Removing Replicas: Elr: LastKnownElr:`},

		// A partition with exactly min.insync.replicas in its ISR still accepts acks=all (KIP-351, KIP-427).
		{name: "under min ISR at the minimum", given: oneDown, run: describe + "--under-min-isr-partitions"},
		{name: "under min ISR", given: twoDown, run: describe + "--under-min-isr-partitions", want: oneInSync},
		{name: "at min ISR above the minimum", run: describe + "--at-min-isr-partitions"},
		{name: "at min ISR", given: oneDown, run: describe + "--at-min-isr-partitions", want: twoInSync},
		{name: "at min ISR below the minimum", given: twoDown, run: describe + "--at-min-isr-partitions"},

		{name: "unavailable", given: allDown, run: "kafka-topics --describe --unavailable-partitions", want: leaderless},
	})
}

func TestConfigs(t *testing.T) {
	const (
		topic  = "kafka-configs --entity-type topics --entity-name orders "
		change = topic + "--alter --add-config "
		done   = "Completed updating config for topic orders."
		// sendBoth sends a batch below 100 bytes and a batch above.
		sendBoth = "advance 1s\nsend orders a\nadvance 1s\nsend orders 0123456789012345678901234567890123456789\nadvance 1s\n"
		header   = "Dynamic configs for topic orders are:\n"
		minISR   = "min.insync.replicas=2 sensitive=false synonyms={DYNAMIC_TOPIC_CONFIG:min.insync.replicas=2, DYNAMIC_DEFAULT_BROKER_CONFIG:min.insync.replicas=1, DEFAULT_CONFIG:min.insync.replicas=1}\n"
	)
	runCases(t, threeBrokers, []toolCase{
		{name: "add", run: change + "max.message.bytes=100", want: done, then: sendBoth + "expect topic orders records=1"},
		{name: "an added setting keeps the others", given: change + "retention.ms=5000", run: topic + "--describe",
			want: header + minISR + "retention.ms=5000 sensitive=false synonyms={DYNAMIC_TOPIC_CONFIG:retention.ms=5000}"},
		{name: "a list in brackets", given: change + "'cleanup.policy=[compact,delete]'", run: topic + "--describe | grep -o 'cleanup.policy=[a-z,]* sensitive'",
			want: "cleanup.policy=compact,delete sensitive"},
		{name: "delete", given: topic + "--alter --delete-config min.insync.replicas", run: topic + "--describe", want: header},
		{name: "all includes defaults", run: topic + "--describe --all | grep ' retention.ms='", want: "retention.ms=604800000 sensitive=false synonyms={}"},
		{name: "an unknown setting", run: change + "nope=1", err: "Unknown topic config name: nope"},
		{name: "no number", run: change + "retention.ms=soon", err: "Not a number of type LONG"},
		{name: "below the range", run: change + "min.insync.replicas=0", err: "Value must be at least 1"},
		{name: "one bad setting rejects all", run: change + "max.message.bytes=100,nope=1", err: "nope", then: sendBoth + "expect topic orders records=2"},
		{name: "nothing to change", run: topic + "--alter", err: "At least one of --add-config"},
		{name: "a missing topic", run: "kafka-configs --topic rides --alter --add-config retention.ms=1", err: "topic", then: "fails show topic rides"},
		{name: "the default of all brokers", run: "kafka-configs --entity-type brokers --entity-default --alter --add-config message.max.bytes=100",
			want: "Completed updating default config for brokers in the cluster.", then: sendBoth + "expect topic orders records=1"},
		{name: "a static broker setting", run: "kafka-configs --broker 101 --alter --add-config auto.create.topics.enable=false", err: "Cannot update these configs dynamically"},
		{name: "a group", run: "kafka-configs --group g --alter --add-config consumer.session.timeout.ms=50000", want: "Completed updating config for group g."},
	})
}
