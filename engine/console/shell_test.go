package console

import (
	"strings"
	"testing"

	"partita/engine/base/texts"
	"partita/engine/script"
)

// TestShellRunIsReplayed checks that "show script" repeats a run without the variables and files that it used.
func TestShellRunIsReplayed(t *testing.T) {
	r := NewRunner(1)
	runAll(t, r, "T=orders; for t in $T clicks; do topic create $t partitions=3; done",
		"echo -e 'a:it'\\''s\\nb:$T' > records; kafka-console-producer --topic $T --reader-property parse.key=true \\\n --reader-property key.separator=: < records",
		"sleep 1 && send $T 'a;' key=\"k 1\" && send $T '|'; advance 1s",
		"kafka-consumer-groups --reset-offsets --group g --topic $T --to-latest --export --dry-run > plan.csv",
		"kafka-consumer-groups --reset-offsets --group g --from-file plan.csv --execute | wc -l")
	if got := runAll(t, r, "kcat -C -t $T -K = | sort"); got != "=|\na=it's\nb=$T\nk 1=a;" {
		t.Errorf("the topic has the records %q", got)
	}
	again, text := NewRunner(1), runAll(t, r, "show script")
	runAll(t, again, script.SplitLines(text, 99, New())...)
	if got, want := runAll(t, again, "digest"), runAll(t, r, "digest"); got != want {
		t.Errorf("this script has the digest %s, want %s:\n%s", got, want, text)
	}
}

// TestEachProducerHasItsOwnPartition checks that the lines typed into one producer stay in one partition, even
// between the lines of other producers, and that different producers choose different partitions.
func TestEachProducerHasItsOwnPartition(t *testing.T) {
	r := NewRunner(1)
	runAll(t, r, "topic create typed partitions=8", "topic create piped partitions=8")
	runAll(t, r, "terminal 1 kafka-console-producer --topic typed")
	for range 8 {
		runAll(t, r, "terminal 1 >it's $typed", "echo x | kafka-console-producer --topic piped", "advance 1s")
	}
	used := func(topic string) string { return runAll(t, r, "kcat -C -t "+topic+" -f '%p %s\\n' | sort | uniq -c") }
	if got := used("typed"); !strings.HasPrefix(got, "      8 ") || !strings.HasSuffix(got, " it's $typed") {
		t.Errorf("the typed lines are in these partitions, want all in one:\n%s", got)
	}
	if got := used("piped"); strings.Count(got, "\n") < 2 {
		t.Errorf("eight producers wrote to these partitions, want at least three:\n%s", got)
	}
}

// TestShellKeepsRights checks that the shell's syntax does not get a participant past rights and limits.
func TestShellKeepsRights(t *testing.T) {
	r := NewRunner(1)
	runAll(t, r, "topic create orders")
	r.Participant, r.Live = true, true
	for line, want := range map[string]string{
		"kafka-topics --delete --topic orders": "Only presenters",
		"topic delete orders;":                 "Only presenters",
		"other clear;":                         "wall clock",
		"kafka-get-offsets --topic " + strings.Repeat("a", 32_000) + " --partitions " + strings.Repeat(",", 32_000): "at most 2 kB",
		"sleep 5": "wall clock",
		"kafka-console-producer --topic orders --timeout 100000 --command-property delivery.timeout.ms=900000 <<< x": "cannot make a producer wait",
		"kafka-console-producer --topic orders --retry-backoff-ms 0 <<< x":                                           "cannot make a producer wait",
		"kafka-console-producer --topic orders <<EOF\n" + strings.Repeat("x\n", 101) + "EOF":                         "at most 100 records",

		"echo a; topic delete orders":                  "one command at a time",
		"A=topic; $A delete orders":                    "one command at a time",
		"kafka-topics --delete --topic $(echo orders)": "one command at a time",
	} {
		if _, err := r.Run(line); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: got the error %v, want one that contains %q", line, err, want)
		}
	}
}

// TestQuotedNamesAreData checks that a name which a Kafka client has chosen cannot add a command to a line.
func TestQuotedNamesAreData(t *testing.T) {
	r := NewRunner(1)
	runAll(t, r, "topic create orders", "A=1")
	for _, name := range []string{"a;", "|", "&&", "$A", "$A $(topic delete orders)", `\`} {
		l := script.Line{Words: []string{"send", "orders", name}}
		runAll(t, r, l.String(), "advance 1s")
		if got := runAll(t, r, "kcat -C -t orders -o -1"); got != name {
			t.Errorf("%s sent the value %q, want %q", l.String(), got, name)
		}
	}
}

// TestProducersAreLimited checks that producers which cannot finish do not pile up, and that finished ones do not count.
func TestProducersAreLimited(t *testing.T) {
	r := NewRunner(1)
	runAll(t, r, "topic create orders")
	r.Live = true // where the clock can advance, each producer ends before the next one starts
	const many = "for i in {1..10}; do echo $i | kafka-console-producer --topic orders; done"
	var err error
	for i := 0; i < 40 && err == nil; i++ {
		_, err = r.Run(many)
	}
	if err == nil || !strings.Contains(err.Error(), "Too many producers") {
		t.Errorf("400 producers at once: got the error %v, want a refusal", err)
	}
	r.Live = false
	runAll(t, r, "advance 5s", strings.Replace(many, "10", "400", 1))
}

// TestNamesForgeNothing checks that a group's name can add neither a line to a tool's output nor a key press to a
// command that users paste.
func TestNamesForgeNothing(t *testing.T) {
	r := NewRunner(1)
	runAll(t, r, "topic create orders", `kafka-consumer-groups --reset-offsets --group $'a\nb' --topic orders --to-latest --execute`)
	if got := runAll(t, r, "kafka-consumer-groups --list"); got != `a\nb` {
		t.Errorf("the list of groups is %q, want one line", got)
	}
	if got := texts.Quote("a\x15$(rm x)\x1b[201~"); got != `$'a\x15$(rm x)\x1b[201~'` {
		t.Errorf("Quote keeps control characters: %q", got)
	}
}

// TestToolsBoundTheirPatterns checks that a tool refuses selections whose cost is a product of their parts.
func TestToolsBoundTheirPatterns(t *testing.T) {
	r := NewRunner(1)
	runAll(t, r, "for i in {1..60}; do topic create "+strings.Repeat("a", 240)+"$i; done")
	r.MaxOutput = 1 << 20 // as on a server
	for _, line := range []string{
		"kafka-get-offsets --topic " + strings.Repeat("a", 32_000) + " --partitions " + strings.Repeat(",", 32_000),
		"kafka-topics --list --topic '(?:(?:a?){30}){30}'",
	} {
		if _, err := r.Run(line); err == nil || !strings.Contains(err.Error(), "too much work") {
			t.Errorf("%.60s: got the error %v, want a refusal", line, err)
		}
	}
}

// TestResetHasLimitedRows names many groups that do not exist, for a topic with many partitions.
func TestResetHasLimitedRows(t *testing.T) {
	r := NewRunner(1)
	runAll(t, r, "topic create wide partitions=3000")
	_, err := r.Run(`kafka-consumer-groups --reset-offsets --topic wide --to-earliest --dry-run $(for n in {1..20}; do echo --group g$n; done)`)
	if err == nil || !strings.Contains(err.Error(), "more than 50000 rows") {
		t.Errorf("got the error %v, want a refusal of so many rows", err)
	}
}

// TestTerminalsEnd runs lines that once hung, overflowed the stack, or left a program behind.
func TestTerminalsEnd(t *testing.T) {
	const consumer = "kafka-console-consumer --topic t --from-beginning "
	for _, c := range []struct{ lines, want string }{
		{`Y='docker "exec" k bash -c "$Y"'` + "\n" + `docker exec k bash -c "$Y"`, "at most 2000 commands"},
		{"docker exec k bash -c 'kafka-topics --list' | wc -l", "1"},
		{"link latency=400ms\nsend t hello\nterminal 1 " + consumer + "\nadvance 4s\nshow terminal 1", "hello"}, // it runs beside the brokers
		{strings.Repeat("fails terminal 1 ", 3) + "show topics", "terminal needs a number"},
		{"terminal 1 kafka-console-producer --topic t\nadvance 5s\nstep", "Nothing more will happen."},
		{"terminal 1 kafka-console-producer --topic t\nterminal 1 $ 5 for tea\nshow terminal 1", ">$ 5 for tea"},
		{"send t a\n" + consumer + "--max-messages 2\nundo\nsend t b\n" + consumer + "--group g --max-messages 1", "a\nProcessed a total of 1 messages"},
		{"terminal 1 " + consumer + "--group g\nconsumer restart consumer-1\nsend t a\nadvance 60s\nshow terminal 1", "--group g\na"},
		{"send t a\nterminal 1 " + consumer + "--group g --max-messages 2\nadvance 5s\nconsumer set consumer-1 max.poll.records=5\nsend t b\nsend t c\nadvance 9s\nshow terminal 1", "a\nb\nProcessed a total of 2 messages"},
	} {
		r, last := NewRunner(1), ""
		for line := range strings.SplitSeq("topic create t\n"+c.lines, "\n") {
			output, err := r.Run(line)
			if last = output; err != nil {
				last = err.Error()
			}
		}
		if !strings.Contains(last, c.want) {
			t.Errorf("the last line of\n%s\nprinted %q, want %q", c.lines, last, c.want)
		}
	}
}
