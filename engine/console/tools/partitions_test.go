package tools_test

import "testing"

func TestLeaderElection(t *testing.T) {
	const (
		elect = "kafka-leader-election --election-type "
		// Both partitions keep their leaders, but prefer broker 103.
		reordered = "reassign orders-0 103,101,102\nreassign orders-1 103,102,101\nadvance 1s"
		// Only broker 102 has all records of rides-0, and it is down.
		leaderless = `kafka-topics --create --topic rides --replica-assignment 102:103
			advance 1s
			broker stop 103
			advance 1s
			broker stop 102
			broker start 103
			advance 5s`
	)
	runCases(t, threeBrokers, []toolCase{
		// With --topic and --partition, the ElectLeaders request names only that partition (KIP-460).
		{name: "one partition", given: reordered, run: elect + "preferred --topic orders --partition 1",
			want: "Successfully completed leader election (PREFERRED) for partitions orders-1", then: "expect leader orders-0 101\nexpect leader orders-1 103"},
		{name: "all partitions", given: reordered, run: elect + "PREFERRED --all-topic-partitions",
			want: "Successfully completed leader election (PREFERRED) for partitions orders-0, orders-1", then: "expect leader orders-0 103\nexpect leader orders-1 103"},
		{name: "not needed", run: elect + "preferred --topic orders --partition 0", want: "Valid replica already elected for partitions orders-0"},
		{name: "needed nowhere", run: elect + "preferred --all-topic-partitions"},
		{name: "the preferred replica is down", given: "broker stop 102\nadvance 1s", run: elect + "preferred --topic orders --partition 1",
			err: "Error completing leader election (PREFERRED) for partition: orders-1", then: "expect leader orders-1 103"},
		{name: "unclean", given: leaderless, run: elect + "unclean --topic rides --partition 0",
			want: "Successfully completed leader election (UNCLEAN) for partitions rides-0", then: "expect leader rides-0 103"},
		{name: "unclean keeps a leader", given: reordered, run: elect + "unclean --topic orders --partition 0",
			want: "Valid replica already elected for partitions orders-0", then: "expect leader orders-0 101"},
		{name: "a missing partition", run: elect + "preferred --topic orders --partition 2", err: "orders-2"},
		{name: "a topic without a partition", run: elect + "preferred --topic orders", err: "partition"},
		{name: "no partitions", run: elect + "preferred", err: "One and only one of the following options is required"},
	})
}

func TestReassign(t *testing.T) {
	const (
		tool = "kafka-reassign-partitions "
		// The move of rides-0 cannot end while broker 103 is down.
		stuck     = "broker stop 103\nadvance 1s\nreassign rides-0 101,103\nadvance 1s"
		unchanged = "advance 1s\nexpect replicas rides-0 101,102"
	)
	plan := func(partition, replicas string) string {
		return ` --reassignment-json-file '{"version":1,"partitions":[{"topic":"rides","partition":` + partition + `,"replicas":[` + replicas + `]}]}'`
	}
	started := func(partition, replicas string) string {
		return `Current partition replica assignment
			{"version":1,"partitions":[{"topic":"rides","partition":` + partition + `,"replicas":[` + replicas + `],"log_dirs":[*]}]}
			Save this to use as the --reassignment-json-file option during rollback
			Successfully started partition reassignment for rides-` + partition
	}
	runCases(t, threeBrokers+"\nkafka-topics --create --topic rides --replica-assignment 101:102,102:101\nadvance 1s", []toolCase{
		{name: "execute", run: tool + "--execute" + plan("0", "103,102"), want: started("0", "101,102"),
			then: "advance 5s\nexpect replicas rides-0 103,102\nexpect leader rides-0 103\nexpect replicas rides-1 102,101"},
		{name: "execute during another move", given: stuck, run: tool + "--execute" + plan("1", "101"),
			err: "Cannot execute because there is an existing partition assignment", then: "advance 1s\nexpect replicas rides-1 102,101"},
		{name: "additional", given: stuck, run: tool + "--execute --additional" + plan("1", "101"), want: started("1", "102,101"),
			then: "advance 1s\nexpect replicas rides-1 101"},
		{name: "an unknown broker", run: tool + "--execute" + plan("0", "101,109") + " > /dev/null", err: "109", then: unchanged},
		{name: "a replica twice", run: tool + "--execute" + plan("0", "101,101") + " > /dev/null", err: "101", then: unchanged},
		{name: "no replicas", run: tool + "--execute" + plan("0", ""), err: "replica", then: unchanged},
		{name: "list nothing", run: tool + "--list", want: "No partition reassignments found."},
		{name: "list", given: stuck, run: tool + "--list", want: "Current partition reassignments:\nrides-0: replicas: 101,103,102. adding: 103. removing: 102."},
		{name: "verify too early", given: stuck, run: tool + "--verify --preserve-throttles" + plan("0", "101,103"),
			want: "Status of partition reassignment:\nReassignment of partition rides-0 is still in progress."},
		{name: "verify", given: stuck + "\nbroker start 103\nadvance 5s", run: tool + "--verify --preserve-throttles" + plan("0", "101,103"),
			want: "Status of partition reassignment:\nReassignment of partition rides-0 is completed."},
		{name: "verify another plan", run: tool + "--verify --preserve-throttles" + plan("0", "101,103"),
			want: "Status of partition reassignment:\nThere is no active reassignment of partition rides-0, but replica set is 101,102 rather than 101,103."},
		{name: "cancel", given: stuck, run: tool + "--cancel --preserve-throttles" + plan("0", "101,103"),
			want: "Successfully cancelled partition reassignment for: rides-0\nNone of the specified partition moves are active.", then: "expect replicas rides-0 101,102"},
		{name: "generate for too few brokers", run: tool + `--generate --broker-list 103 --topics-to-move-json-file '{"version":1,"topics":[{"topic":"rides"}]}'`,
			err: "replication factor"},
	})
}

func TestGetOffsets(t *testing.T) {
	const tool = "kafka-get-offsets --topic orders "
	runCases(t, fiveRecords, []toolCase{
		{name: "latest by default", run: tool, want: "orders:0:5\norders:1:0"},
		{name: "partitions of every topic", run: "kafka-get-offsets --partitions 1 --exclude-internal-topics", want: "orders:1:0"},
		{name: "two kinds of filters", run: tool + "--topic-partitions orders:0", err: "cannot be used with --topic"},
		{name: "earliest", given: "records delete orders-0 2", run: tool + "--time earliest", want: "orders:0:2\norders:1:0"},
		{name: "earliest as a number", given: "records delete orders-0 2", run: tool + "--time -2", want: "orders:0:2\norders:1:0"},
		// A partition without a matching record is omitted.
		{name: "the highest timestamp", run: tool + "--time max-timestamp", want: "orders:0:4"},
		{name: "the time of a record", run: tool + "--time 1767258002000", want: "orders:0:2"},
		{name: "just after a record", run: tool + "--time 1767258002001", want: "orders:0:3"},
		{name: "after the last record", run: tool + "--time 1767258004001"},
		{name: "some partitions", run: tool + "--partitions 1", want: "orders:1:0"},
		{name: "a range excludes its end", run: "kafka-get-offsets --topic-partitions orders:0-1", want: "orders:0:5"},
		{name: "an open range", run: "kafka-get-offsets --topic-partitions 'ord.*:1-'", want: "orders:1:0"},
		{name: "no match", run: "kafka-get-offsets --topic rides", err: "Could not match any topic-partitions with the specified filters"},
		{name: "a malformed time", run: tool + "--time soon", err: "soon"},
	})
}

func TestDeleteRecords(t *testing.T) {
	before := func(offset string) string {
		return `kafka-delete-records --offset-json-file '{"version":1,"partitions":[{"topic":"orders","partition":0,"offset":` + offset + `}]}'`
	}
	const header = "Executing records delete operation\nRecords delete operation completed:\n"
	runCases(t, fiveRecords, []toolCase{
		{name: "some", run: before("2"), want: header + "partition: orders-0 low_watermark: 2", then: "expect partition orders-0 start=2 end=5"},
		{name: "up to the high watermark", run: before("5"), want: header + "partition: orders-0 low_watermark: 5"},
		{name: "-1 is the high watermark", run: before("-1"), want: header + "partition: orders-0 low_watermark: 5"},
		{name: "the log start never moves back", given: before("3"), run: before("1"), want: header + "partition: orders-0 low_watermark: 3"},
		// Kafka's tool prints the error of a partition, but does not fail.
		{name: "beyond the high watermark", run: before("6"), then: "expect partition orders-0 start=0",
			want: header + "partition: orders-0 error: The requested offset is not within the range of offsets maintained by the server."},
		{name: "a compacted topic", given: "topic config orders cleanup.policy=compact", run: before("2"), want: header + "partition: orders-0 error: POLICY_VIOLATION",
			then: "expect partition orders-0 start=0"},
	})
}
