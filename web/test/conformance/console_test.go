package conformance

import (
	"regexp"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"partita/engine/kafka/protocol"
	"partita/web/live/host"
)

// This file checks that a room's console prints the same output for a command as Kafka's own tool does for that
// room. It covers a healthy cluster and several failure states.

// moment is a state of the room and the commands to compare in that state. In a command, # is replaced by a
// different letter for each tool, so that each tool changes its own topic or group.
type moment struct {
	name  string
	lines string // the script lines that create the state
	until string // an "expect" script line that passes once the state is reached
	ask   []string
}

var moments = []moment{
	{"at rest", `topic create orders partitions=3 replicas=101:102:103,102:103:101,103:101:102
topic create pay partitions=1 replicas=103:101:102 retention.ms=60000 min.insync.replicas=2
topic create dots.here partitions=2 replication=1
group config crew share.auto.offset.reset=earliest
group config later share.auto.offset.reset=earliest
send orders "one" key=k partition=1
send orders "two" partition=1
send orders "three" key=k partition=0
consumer add c1 group=billing topics=orders auto.offset.reset=earliest session.timeout.ms=5m max.poll.interval.ms=10m
consumer add c2 group=billing topics=orders,pay auto.offset.reset=earliest session.timeout.ms=5m max.poll.interval.ms=10m
consumer add m1 group=modern topics=orders group.protocol=consumer auto.offset.reset=earliest
consumer add m2 group=modern topics=orders group.protocol=consumer group.instance.id=two auto.offset.reset=earliest
share add s1 group=crew topics=orders
producer add p1 topic=pay rate=0 transactional.id=t1 transaction.timeout.ms=15m
producer add p2 topic=pay rate=0 transactional.id=t2 transaction.timeout.ms=15m`, "expect lag billing 0", []string{
		"kafka-topics --list",
		"kafka-topics --list --exclude-internal --topic or.*,p.*",
		"kafka-topics --describe --topic orders",
		"kafka-topics --describe --exclude-internal --topics-with-overrides",
		"kafka-topics --describe --topic nothere",
		"kafka-topics --create --topic pay",
		"kafka-topics --create --topic new.# --partitions 2 --replication-factor 2 --config retention.ms=5000",
		"kafka-topics --create --topic toomany --replication-factor 9",
		"kafka-topics --create --topic wrong --config nope=1",
		"kafka-topics --alter --topic orders --partitions 2",
		"kafka-topics --delete --topic nothere",
		"kafka-configs --describe --entity-type topics --entity-name pay",
		"kafka-configs --describe --all --entity-type topics --entity-name pay",
		"kafka-configs --describe --entity-type brokers --entity-name 101",
		"kafka-configs --describe --topic nothere",
		"kafka-configs --describe --entity-type groups --entity-name crew",
		"kafka-configs --describe --entity-type groups",
		"kafka-configs --alter --entity-type topics --entity-name pay --add-config nope=1",
		"kafka-configs --alter --entity-type topics --entity-name pay --delete-config segment.ms",
		"kafka-configs --alter --entity-type topics --entity-name pay --delete-config no.such.thing",
		"kafka-configs --describe --all --entity-type groups --entity-name crew",
		"kafka-configs --alter --entity-type topics --entity-name pay --add-config retention.ms=60000",
		"kafka-consumer-groups --list",
		"kafka-consumer-groups --list --state --type",
		"kafka-consumer-groups --describe --group billing",
		"kafka-consumer-groups --describe --group billing --verbose",
		"kafka-consumer-groups --describe --group billing --state",
		"kafka-consumer-groups --describe --group billing --members --verbose",
		"kafka-consumer-groups --describe --group modern",
		"kafka-consumer-groups --describe --group modern --state --verbose",
		"kafka-consumer-groups --describe --group modern --members --verbose",
		"kafka-consumer-groups --describe --group nobody",
		"kafka-consumer-groups --describe --group billing --members --state",
		"kafka-consumer-groups --reset-offsets --group billing --topic orders --to-earliest --execute",
		"kafka-consumer-groups --reset-offsets --group new-# --topic orders --to-offset 1 --execute",
		"kafka-consumer-groups --reset-offsets --group newer --topic orders:1 --by-duration PT1H --dry-run",
		"kafka-consumer-groups --delete-offsets --group billing --topic orders",
		"kafka-consumer-groups --delete --group billing",
		"kafka-consumer-groups --delete --group nobody",
		"kafka-groups --list",
		"kafka-groups --list --group-type share",
		"kafka-share-groups --list --state",
		"kafka-share-groups --describe --group crew",
		"kafka-share-groups --describe --group crew --members --verbose",
		"kafka-share-groups --describe --group crew --state",
		"kafka-transactions list",
		"kafka-transactions describe --transactional-id t2",
		"kafka-transactions describe --transactional-id nobody",
		"kafka-transactions find-hanging --broker-id 102",
		"kafka-leader-election --election-type preferred --topic orders --partition 0",
		"kafka-console-consumer --topic orders --partition 1 --from-beginning --max-messages 2 --formatter-property print.key=true --formatter-property print.offset=true",
	}},
	{"a rebalance, and an open transaction", `producer begin p1
producer send p1 "open" key=k
consumer freeze c1
consumer add c3 group=billing topics=orders session.timeout.ms=5m max.poll.interval.ms=10m`, "expect group billing state=PreparingRebalance members=3", []string{
		"kafka-consumer-groups --describe --group billing",
		"kafka-consumer-groups --describe --group billing --members",
		"kafka-consumer-groups --describe --group billing --state",
		"kafka-transactions list",
		"kafka-transactions describe --transactional-id t1",
		"kafka-transactions describe-producers --topic pay --partition 0",
		"kafka-transactions describe-producers --topic pay --partition 0 --broker-id 101",
		"kafka-transactions find-hanging --topic pay --max-transaction-timeout 0",
		"kafka-transactions abort --topic pay --partition 0 --start-offset 7",
	}},
	{"an empty group", `consumer thaw c1
consumer leave c1
consumer leave c2
consumer leave c3`, "expect group billing state=Empty", []string{
		"kafka-consumer-groups --describe --group billing --members",
		"kafka-consumer-groups --describe --group billing --state",
	}},
	{"followers cut off", `link cut 101 102
link cut 101 103
producer add p3 topic=orders rate=0 acks=1
producer send p3 "not replicated" partition=0`, "expect partition orders-0 end=2 hw=1", []string{
		"kafka-consumer-groups --describe --group billing",
		"kafka-consumer-groups --reset-offsets --group billing --topic orders --to-latest --dry-run",
	}},
	{"a broker down", `link heal 101 102
link heal 101 103
broker stop 103`, "expect broker 103 state=down fenced=true", []string{
		"kafka-topics --describe --topic orders",
		"kafka-topics --describe --exclude-internal --under-replicated-partitions",
		"kafka-topics --describe --exclude-internal --at-min-isr-partitions",
		"kafka-topics --describe --exclude-internal --under-min-isr-partitions",
		"kafka-topics --describe --exclude-internal --unavailable-partitions",
		"kafka-metadata-quorum describe --status",
		"kafka-metadata-quorum describe --replication",
		"kafka-consumer-groups --describe --group billing --state",
	}},
}

// ignoredOutput lists the intended differences between the console and Kafka's tools, each with its reason. Text
// that matches a pattern is removed from both outputs before they are compared.
var ignoredOutput = []struct {
	of  *regexp.Regexp
	why string
}{
	{regexp.MustCompile(`(?m)^Error while executing config command with args .*\n([\w.$]+: )+`), "it repeats the command"},
	{regexp.MustCompile(`(?m)^(java|org)\.[\w.$]+: .*|^\s+at .*|^\s*\.\.\. \d+ more|^Caused by: .*`), "stack traces help nobody who cannot read the code"},
	{regexp.MustCompile(`(?m)^\[(main|kafka-admin-client-thread .*?)\] ERROR .*|^New offset .* Value will be set to \d+$`), "what a tool logs depends on its settings; the console says what matters"},
	{regexp.MustCompile(`(java|org\.apache\.kafka)[\w.$]*(Exception|Error): `), "names of Java's classes do not help either"},
	{regexp.MustCompile(`(?s)\nOption +Description.*`), "after a wrong option Kafka's tools print all there are; here that is --help"},
	{regexp.MustCompile(` Enable debug logging for additional detail\.`), "there is no such log"},
	{regexp.MustCompile(` \(No (group|topic) is called .*\)`), "the console adds what there is instead"},
	{regexp.MustCompile(` \(For more brokers, .*\)`), "the console adds how to get more brokers"},
	{regexp.MustCompile(`(?m)^Note: these settings have no effect here: .*`), "the console says what it does not obey"},
	{regexp.MustCompile(`(?m)^ClusterId: .*`), "the console is in the cluster that it speaks of"},
	{regexp.MustCompile(`(?m)^GROUP +TOPIC +PARTITION +NEW-OFFSET *\n*\z`), "a table without rows says nothing"},
	{regexp.MustCompile(`(?m)^The consumer rebalance protocol \(KIP-848\) is production-ready!.*`), "advice about the Java consumer"},
	{regexp.MustCompile(` In version 5\.0, this command will require .*`), "a warning about a release that is not there yet"},
}

// anyOrder matches commands whose output lines have no fixed order. The order depends on a hash table or on which
// broker answers first.
var anyOrder = regexp.MustCompile(`--list|--entity-type groups$|--exclude-internal|--reset-offsets|--delete-offsets|transactions list|console-consumer`)

// txnDuration matches the duration of an open transaction. The duration is not compared, because the two tools run
// at different times.
var txnDuration = regexp.MustCompile(`(Ongoing +\d+ +\d+) +\d+`)

// normalizeOutput prepares a command's output for comparison. It removes intended differences, variable values and
// extra white space.
func normalizeOutput(command, text string) string {
	for _, u := range ignoredOutput {
		text = u.of.ReplaceAllString(text, "")
	}
	text = strings.NewReplacer("localhost:9092", "ADDRESS", "localhost:9093", "ADDRESS", "localhost:9094", "ADDRESS").Replace(text)
	var lines []string
	for line := range strings.Lines(volatileText[1].of.ReplaceAllString(text, volatileText[1].name)) {
		before, settings, ok := strings.Cut(line, "Configs: ")
		if ok { // sort the settings, because Kafka prints them in hash table order
			words := strings.Split(strings.TrimSpace(settings), ",")
			slices.Sort(words)
			line = before + "Configs: " + strings.Join(words, ",")
		}
		if line = strings.Join(strings.Fields(line), " "); line != "" {
			lines = append(lines, txnDuration.ReplaceAllString(line, "$1 TIME"))
		}
	}
	if anyOrder.MatchString(command) {
		slices.Sort(lines)
		return strings.Join(lines, "\n")
	}
	return strings.Join(lines, " ")
}

// TestConsole checks that the console and Kafka's own tools print the same output for the same commands.
func TestConsole(t *testing.T) {
	t.Parallel()
	p, err := startPartitaOf(3, protocol.ConfigEntry{Name: "broker.session.timeout.ms", Value: "600000"}, protocol.ConfigEntry{Name: "replica.lag.time.max.ms", Value: "600000"},
		protocol.ConfigEntry{Name: "offsets.topic.replication.factor", Value: "3"})
	if err != nil {
		t.Fatal(err)
	}
	h, err := p.rooms.Visit(host.MainCode)
	if err != nil {
		t.Fatal(err)
	}
	for _, m := range moments {
		results, err := h.Script(m.lines)
		if err != nil {
			t.Fatal(err)
		}
		for _, r := range results {
			if r.Error != "" {
				t.Fatalf("setting up the state %s: the line %s failed: %s", m.name, r.Text, r.Error)
			}
		}
		waitForExpectation(t, h, m.until)
		var wait sync.WaitGroup
		turns := make(chan bool, 2)
		for _, command := range m.ask {
			wait.Go(func() {
				turns <- true
				defer func() { <-turns }()
				compareConsole(t, p, h, m, command)
			})
		}
		wait.Wait()
	}
}

// waitForExpectation runs an "expect" script line repeatedly until it passes.
func waitForExpectation(t *testing.T, h *host.Host, expectation string) {
	t.Helper()
	tick := time.NewTicker(50 * time.Millisecond)
	defer tick.Stop()
	for end := time.Now().Add(testTimeout); ; <-tick.C {
		results, err := h.Script(expectation)
		if err != nil {
			t.Fatal(err)
		}
		if results[0].Error == "" {
			return
		}
		if time.Now().After(end) {
			t.Fatal(results[0].Error)
		}
	}
}

// compareConsole runs a command with Kafka's tool and in the console, and compares the
// outputs. On a busy machine a member's session can time out between two runs. So
// after a mismatch, compareConsole waits until the room is in the expected state again, and retries.
func compareConsole(t *testing.T, p *target, h *host.Host, m moment, command string) {
	own, theirs := strings.ReplaceAll(command, "#", "a"), strings.ReplaceAll(command, "#", "b")
	args := strings.Fields(theirs)
	name := strings.NewReplacer("new.a", "new.#", "new.b", "new.#", "new-a", "new-#", "new-b", "new-#")
	var want, got string
	for range 3 {
		real := tool(t, p, "", args[0], args[1:]...)
		results, err := h.Script(own)
		if err != nil {
			t.Error(err)
			return
		}
		want = name.Replace(normalizeOutput(command, real.errs+"\n"+real.out))
		got = name.Replace(normalizeOutput(command, results[0].Output+"\n"+results[0].Error))
		if got == want {
			return
		}
		waitForExpectation(t, h, m.until)
	}
	t.Errorf("%s: %s\n-- Kafka's tool:\n%s\n-- Partita's tool:\n%s", m.name, command, want, got)
}

// flagOf matches the flags in a tool's help text.
var flagOf = regexp.MustCompile(`(?m)^ *--([A-Za-z][\w.-]*)`)

// TestConsoleFlags checks that the console either accepts each flag of Kafka's tools or rejects it with a specific
// reason.
func TestConsoleFlags(t *testing.T) {
	t.Parallel()
	// Use a separate server: some flags create transactional ids, which other tests would list.
	p, err := startPartita()
	if err != nil {
		t.Fatal(err)
	}
	h, err := p.rooms.Visit(host.MainCode)
	if err != nil {
		t.Fatal(err)
	}
	for _, command := range []string{"kafka-topics", "kafka-configs", "kafka-consumer-groups", "kafka-share-groups", "kafka-groups", "kafka-console-producer", "kafka-console-consumer", "kafka-leader-election",
		"kafka-transactions list", "kafka-transactions describe", "kafka-transactions describe-producers", "kafka-transactions find-hanging", "kafka-transactions abort", "kafka-transactions forceTerminateTransaction"} {
		words := strings.Fields(command)
		told := tool(t, p, "", words[0], append(words[1:], "--help")...)
		flags := flagOf.FindAllStringSubmatch(told.out+told.errs, -1)
		if len(flags) == 0 {
			t.Errorf("found no flags in the help text of %s: %s%s", command, told.out, told.errs)
		}
		for _, flag := range flags {
			results, err := h.Script(command + " --" + flag[1] + " none")
			if err != nil {
				t.Fatal(err)
			}
			if strings.Contains(results[0].Error, "not a recognized option") && flag[1] != "version" {
				t.Errorf("%s: the console does not know a flag of Kafka's tool: %s; support the flag in package kafkatools, or reject it there with a reason", command, results[0].Error)
			}
		}
	}
}
