package conformance

import (
	"fmt"
	"strings"
	"testing"
)

// TestToolRecords checks that kafka-console-producer, kafka-console-consumer and kafka-get-offsets print the same
// for Partita as for Apache Kafka. The records have keys and headers.
func TestToolRecords(t *testing.T) {
	t.Parallel()
	compareTool(t, "", "kafka-topics", "--create", "--topic", "console", "--partitions", "1")
	compareTool(t, "h:1\tk1\tone\nh:2\tk2\ttwo\nh:3\tk1\tthree\n", "kafka-console-producer", "--topic", "console",
		"--reader-property", "parse.key=true", "--reader-property", "parse.headers=true", "--compression-codec", "zstd")
	compareTool(t, "", "kafka-console-consumer", "--topic", "console", "--from-beginning", "--max-messages", "3",
		"--formatter-property", "print.key=true", "--formatter-property", "print.partition=true", "--formatter-property", "print.offset=true", "--formatter-property", "print.headers=true")
	compareTool(t, "", "kafka-get-offsets", "--topic", "console")
	compareTool(t, "", "kafka-get-offsets", "--topic", "console", "--time", "earliest")
}

// TestToolGroups checks that kafka-consumer-groups prints the same for Partita as for Apache Kafka when it
// describes groups, resets offsets and deletes groups.
func TestToolGroups(t *testing.T) {
	t.Parallel()
	compareTool(t, "", "kafka-topics", "--create", "--topic", "grouped", "--partitions", "2")
	compareTool(t, lines(10), "kafka-console-producer", "--topic", "grouped", "--reader-property", "parse.key=true")
	for _, protocol := range []string{"classic", "consumer"} {
		compareTool(t, "", "kafka-console-consumer", "--topic", "grouped", "--group", "tool-"+protocol, "--from-beginning", "--max-messages", "10", "--consumer-property", "group.protocol="+protocol)
		compareTool(t, "", "kafka-consumer-groups", "--describe", "--group", "tool-"+protocol, "--offsets", "--state")
	}
	compareTool(t, "", "kafka-consumer-groups", "--describe", "--group", "tool-classic")
	compareTool(t, "", "kafka-consumer-groups", "--describe", "--group", "tool-consumer", "--members", "--verbose")
	compareTool(t, "", "kafka-consumer-groups", "--reset-offsets", "--group", "tool-classic", "--topic", "grouped:0", "--shift-by", "-1", "--execute")
	compareTool(t, "", "kafka-consumer-groups", "--delete", "--group", "tool-classic", "--group", "nobody")
	compareTool(t, "", "kafka-consumer-groups", "--describe", "--group", "tool-classic")
}

// lines returns input for kafka-console-producer: n lines, each with a key and a value.
func lines(n int) string {
	var b strings.Builder
	for i := range n {
		fmt.Fprintf(&b, "k%d\tv%d\n", i, i)
	}
	return b.String()
}

// TestToolSettings checks that kafka-configs prints the same for Partita as for Apache Kafka when it describes and
// changes the settings of topics, groups and users.
func TestToolSettings(t *testing.T) {
	t.Parallel()
	compareTool(t, "", "kafka-topics", "--create", "--topic", "set", "--config", "retention.ms=1000000")
	compareTool(t, "", "kafka-configs", "--alter", "--entity-type", "topics", "--entity-name", "set", "--add-config", "segment.ms=60000,cleanup.policy=[delete,compact]", "--delete-config", "retention.ms")
	compareTool(t, "", "kafka-configs", "--describe", "--entity-type", "topics", "--entity-name", "set")
	compareTool(t, "", "kafka-configs", "--alter", "--entity-type", "topics", "--entity-name", "set", "--add-config", "segment.ms=soon")
	compareTool(t, "", "kafka-configs", "--alter", "--entity-type", "topics", "--entity-name", "set", "--add-config", "no.such.thing=1")
	compareTool(t, "", "kafka-configs", "--alter", "--entity-type", "topics", "--entity-name", "set", "--delete-config", "flush.ms,no.such.thing")
	compareTool(t, "", "kafka-configs", "--alter", "--entity-type", "groups", "--entity-name", "crew", "--add-config", "share.auto.offset.reset=earliest,consumer.session.timeout.ms=50000,share.session.timeout.ms=50000")
	compareTool(t, "", "kafka-configs", "--describe", "--entity-type", "groups", "--entity-name", "crew")
	compareTool(t, "", "kafka-configs", "--alter", "--entity-type", "users", "--entity-name", "alice", "--add-config", "producer_byte_rate=1000000")
	compareTool(t, "", "kafka-configs", "--describe", "--entity-type", "users", "--entity-name", "alice")
}

// TestToolDefaults checks that kafka-configs can change the default settings of all brokers. It does not run in
// parallel, because the change would appear in the topic settings that other tests compare.
func TestToolDefaults(t *testing.T) {
	compareTool(t, "", "kafka-configs", "--alter", "--entity-type", "brokers", "--entity-default", "--add-config", "log.retention.ms=1000000000")
	compareTool(t, "", "kafka-configs", "--describe", "--entity-type", "brokers", "--entity-default")
	compareTool(t, "", "kafka-configs", "--alter", "--entity-type", "brokers", "--entity-default", "--delete-config", "log.retention.ms")
}

// TestToolAccess checks that kafka-acls prints the same for Partita as for Apache Kafka when it adds, lists and
// removes ACLs.
func TestToolAccess(t *testing.T) {
	t.Parallel()
	rule := []string{"--allow-principal", "User:bob", "--operation", "Read", "--topic", "secret"}
	compareTool(t, "", "kafka-acls", append([]string{"--add"}, rule...)...)
	compareTool(t, "", "kafka-acls", "--list", "--topic", "secret")
	compareTool(t, "", "kafka-acls", append([]string{"--remove", "--force"}, rule...)...)
	compareTool(t, "", "kafka-acls", "--list", "--topic", "secret")
}

// TestToolTransactions checks that kafka-transactions prints the same for Partita as for Apache Kafka when it
// lists and describes transactions and producers.
func TestToolTransactions(t *testing.T) {
	t.Parallel()
	compareTool(t, "", "kafka-topics", "--create", "--topic", "txns")
	compareTool(t, "", "kafka-transactions", "list")
	compareTool(t, "", "kafka-transactions", "describe", "--transactional-id", "nobody")
	compareTool(t, "", "kafka-transactions", "describe-producers", "--topic", "txns", "--partition", "0")
	compareTool(t, "", "kafka-transactions", "find-hanging", "--topic", "txns")
}

// TestToolReplicas checks that kafka-leader-election and kafka-reassign-partitions print the same for Partita as
// for Apache Kafka. Each cluster has one broker.
func TestToolReplicas(t *testing.T) {
	t.Parallel()
	compareTool(t, "", "kafka-topics", "--create", "--topic", "placed", "--partitions", "2")
	compareTool(t, "", "kafka-leader-election", "--election-type", "PREFERRED", "--topic", "placed", "--partition", "0")
	compareTool(t, "", "kafka-leader-election", "--election-type", "UNCLEAN", "--topic", "placed", "--partition", "1")
	compareTool(t, "", "kafka-reassign-partitions", "--list")
}

// TestToolPerf checks that kafka-producer-perf-test and kafka-consumer-perf-test write and read all their records
// with Partita.
func TestToolPerf(t *testing.T) {
	t.Parallel()
	const count = 20_000
	at := partita(t)
	made := tool(t, at, "", "kafka-topics", "--create", "--topic", "perf", "--partitions", "3")
	produced := tool(t, at, "", "kafka-producer-perf-test", "--topic", "perf", "--num-records", fmt.Sprint(count), "--record-size", "100", "--throughput", "-1")
	consumed := tool(t, at, "", "kafka-consumer-perf-test", "--topic", "perf", "--num-records", fmt.Sprint(count), "--timeout", "30000")
	if made.status != 0 || produced.status != 0 || !strings.Contains(produced.out, fmt.Sprint(count, " records sent")) {
		t.Errorf("want the topic to be created and all records to be sent; kafka-topics: %+v, kafka-producer-perf-test: %+v", made, produced)
	}
	fields := strings.Split(consumed.out[strings.LastIndex(strings.TrimSpace(consumed.out), "\n")+1:], ",")
	if consumed.status != 0 || len(fields) < 5 || strings.TrimSpace(fields[4]) != fmt.Sprint(count) {
		t.Errorf("kafka-consumer-perf-test did not read all records: %+v, last line %q", consumed, fields)
	}
}
