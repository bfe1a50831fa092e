package tools_test

import "testing"

func TestConsoleConsumer(t *testing.T) {
	const (
		consume = "kafka-console-consumer --topic orders "
		first   = consume + "--partition 0 --offset "
	)
	total := func(n string) string { return "\nProcessed a total of " + n + " messages" }
	runCases(t, fiveRecords, []toolCase{
		{name: "from the beginning", run: consume + "--from-beginning --max-messages 5", want: "a\nb\nc\nd\ne" + total("5")},
		{name: "from the end by default", run: consume + "--timeout-ms 9000", want: total("0")},
		{name: "from an offset", run: first + "3 --max-messages 1", want: "d" + total("1")},
		{name: "from the log start offset", given: "records delete orders-0 2", run: first + "earliest --max-messages 1", want: "c" + total("1")},
		{name: "keys", run: first + "1 --max-messages 2 --formatter-property print.key=true --formatter-property key.separator=:", want: "k2:b\nnull:c" + total("2")},
		{name: "metadata", run: first + "1 --max-messages 1 --formatter-property print.offset=true --formatter-property print.partition=true " +
			"--formatter-property print.timestamp=true",
			want: "CreateTime:1767258001000 Partition:0 Offset:1 b" + total("1")},
		{name: "a group commits only printed records", run: consume + "--group g --from-beginning --max-messages 2", want: "a\nb" + total("2"),
			then: "expect committed g orders-0 2"},
		{name: "a commit wins over from-beginning", given: "group reset g orders-0 4", run: consume + "--group g --from-beginning --max-messages 1", want: "e" + total("1")},
		{name: "an offset needs a partition", run: consume + "--offset 1", err: "The partition is required when offset is specified."},
		{name: "an offset and from-beginning", run: first + "1 --from-beginning", err: "Options from-beginning and offset cannot be specified together."},
		{name: "a group and a partition", run: consume + "--group g --partition 0", err: "Options group and partition cannot be specified together."},
	})
	const last = first + "4 --timeout-ms 1000 "
	runCases(t, openTransaction, []toolCase{
		{name: "read_uncommitted by default", run: last, want: "e\nf" + total("2")},
		{name: "an open transaction", run: last + "--isolation-level read_committed", want: "e" + total("1")},
		{name: "a committed transaction", given: "producer commit p1\nadvance 1s", run: last + "--isolation-level read_committed", want: "e\nf" + total("2")},
		{name: "an aborted transaction", given: "producer abort p1\nadvance 1s", run: last + "--isolation-level read_committed", want: "e" + total("1")},
	})
}

// TestConsoleProducer checks the records in the log. The tool starts a simulated producer, which needs time to send.
func TestConsoleProducer(t *testing.T) {
	const (
		produce = " | kafka-console-producer --topic orders "
		keyed   = produce + "--reader-property parse.key=true --reader-property key.separator=: "
		later   = "advance 2s\n"
		oneLeft = "broker stop 102\nbroker stop 103\nadvance 1s"
	)
	writes := func(name, line, keyAndValue string) toolCase {
		return toolCase{name: name, given: line + "\n" + later, want: keyAndValue + "\nProcessed a total of 1 messages",
			run: "kafka-console-consumer --topic orders --from-beginning --timeout-ms 9000 --formatter-property print.key=true"}
	}
	runCases(t, threeBrokers, []toolCase{
		{name: "a record for each line", run: "seq 3" + produce, then: later + "expect topic orders records=3"},
		writes("no key by default", "echo k:v"+produce, "null k:v"),
		writes("the first separator ends the key", "echo k:v:w"+keyed, "k v:w"),
		writes("ignore.error", "echo v"+keyed+"--reader-property ignore.error=true", "null v"),
		writes("null.marker", "echo k:-"+keyed+"--reader-property null.marker=-", "k null"),
		{name: "a line without a separator ends the tool", run: `echo -e 'k:1\nv\nk:3'` + keyed, err: "No key separator found on line number 2",
			then: later + "expect topic orders records=1"},
		// The murmur2 hash of "foobar" is even, and the hash of "abc" is odd (Kafka: UtilsTest.testMurmur2).
		{name: "the key selects the partition", run: `echo -e 'foobar:v\nabc:v'` + keyed, then: later + "expect key orders foobar 0\nexpect key orders abc 1"},
		{name: "acks=all by default", given: oneLeft, run: "echo abc:v" + keyed, want: "ERROR Error when sending message to topic orders: REQUEST_TIMED_OUT",
			then: later + "expect partition orders-1 end=0"},
		{name: "acks=1 ignores min.insync.replicas", given: oneLeft, run: "echo abc:v" + keyed + "--request-required-acks 1",
			then: later + "expect partition orders-1 end=1 hw=0"},
		{name: "invalid acks", run: "echo v" + produce + "--request-required-acks 2", err: "String must be one of: all, -1, 0, 1"},
	})
}
