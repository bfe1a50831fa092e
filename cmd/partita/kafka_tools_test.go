package main

import (
	"errors"
	"io"
	"strings"
	"syscall"
	"testing"
)

// TestAnyTool runs Partita's versions of Kafka's tools over the network. Package conformance compares their output
// with that of the original tools.
func TestAnyTool(t *testing.T) {
	t.Parallel()
	server := startKafkaServer(t)
	for _, c := range []struct{ input, line, want string }{
		{"", "kafka-topics --create --topic jobs --partitions 1", "Created topic jobs."},
		{"k:a\nk:b\n", "kafka-console-producer --topic jobs --compression-codec --reader-property parse.key=true --reader-property key.separator=:", ""},
		{"", "kcat -C -t jobs -e -K =", "k=a\nk=b\n"},
		{"", "kafka-console-consumer --topic jobs --group g --from-beginning --max-messages 1", "a\n"},
		{"", "kafka-console-consumer --topic jobs --group g --max-messages 1", "b\n"},
		{"", "kafka-log-dirs --describe --topic-list jobs", `{"partition":"jobs-0","size":`},
		{"", "kafka-features describe", "4.4-IV2"},
		{"", "kafka-metadata-quorum describe --status", "LeaderId:               101"},
		{"", "kafka-acls --remove --allow-principal User:ann --topic jobs", "!Add --force"},
		{"", "kafka-reassign-partitions --execute --throttle 5", "!does not support --throttle on a real cluster"},
		{"", "kafka-configs --describe --user ann", "!does not support --user on a real cluster"},
		{"", "kafka-cluster list-endpoints", "unfenced"},
		{"", "kafka-broker-api-versions", "Fetch(1): 4 to "},
		{"", "kafka-producer-perf-test --topic jobs --num-records 20 --record-size 10 --throughput -1", "20 records sent, "},
		{"", "kafka-consumer-perf-test --topic jobs --group g --num-records 20 --timeout 60000", " 20, "},
		{"", "kafka-dump-log --files jobs-0/00000000000000000000.log", "!no such file"},
		{"", "kafka-console-producer --topic jobs --command-property linger.ms=100", "!does not support linger.ms on a real cluster"},
		{"", "kafka-topics --list jobs", "!does not expect jobs"},
		{"", "kafka-nothing", "!No tool is called kafka-nothing"},
	} {
		var out strings.Builder
		p := program{in: strings.NewReader(c.input), out: &out, errors: io.Discard}
		args := append(strings.Fields("tool "+c.line), "--bootstrap-server", server)
		if strings.HasPrefix(c.line, "kcat") {
			args[len(args)-2] = "-b"
		}
		want, fails := strings.CutPrefix(c.want, "!")
		err := p.run(t.Context(), args...)
		if err != nil {
			out.WriteString(err.Error())
		}
		if fails != (err != nil) || !strings.Contains(out.String(), want) {
			t.Errorf("%s: got %q and the error %v, want %q", c.line, &out, err, c.want)
		}
	}
}

// TestShareConsumerAcknowledgesWrittenRecords simulates a full disk after the first of two records is printed. It
// checks that the share group delivers only the second record again.
func TestShareConsumerAcknowledgesWrittenRecords(t *testing.T) {
	t.Parallel()
	server := startKafkaServer(t)
	run := func(out io.Writer, line string) error {
		p := program{out: out, errors: io.Discard}
		return p.run(t.Context(), strings.Fields("tool --bootstrap-server "+server+" "+line)...)
	}
	mustRun(t, server, "a\nb\n", "produce", "orders", "--partition", "0")
	if err := run(io.Discard, "kafka-configs --alter --group s --add-config share.auto.offset.reset=earliest"); err != nil {
		t.Fatal(err)
	}
	const consumer = "kafka-console-share-consumer --topic orders --group s --max-messages "
	if err := run(&limitedOutput{room: 3, full: func() error { return syscall.ENOSPC }}, consumer+"2"); !errors.Is(err, syscall.ENOSPC) {
		t.Errorf("got the error %v, want ENOSPC", err)
	}
	var second strings.Builder
	if err := run(&second, consumer+"1"); err != nil || second.String() != "b\n" {
		t.Errorf("the second member got %q and the error %v, want only the record b", &second, err)
	}
}
