package tools_test

import (
	"regexp"
	"strings"
	"testing"

	"partita/engine/console"
	"partita/engine/script"
)

// newRunner returns a script runner with an empty simulated cluster and Kafka's tools.
func newRunner() *script.Runner { return console.NewRunner(1) }

// toolCase is one command line and its expected result, which is the result of Kafka's own tool.
type toolCase struct {
	name  string
	given string // script lines that run first
	run   string // the command line
	// want is the whole output. Empty lines and the width of spaces do not count, and * matches any part of a word.
	want string
	err  string // a part of the error message; empty if the command must succeed
	then string // script lines that must succeed afterwards, usually "expect" lines
}

// runCases runs each case on a new cluster, after the script lines of setup.
func runCases(t *testing.T, setup string, cases []toolCase) {
	for _, c := range cases {
		t.Run(c.name, func(t *testing.T) {
			r := newRunner()
			runLines(t, r, setup+"\n"+c.given)
			out, err := r.Run(c.run)
			if (err != nil) != (c.err != "") || err != nil && !strings.Contains(err.Error(), c.err) {
				t.Errorf("%s\ngot the error: %v\nwant: %q", c.run, err, c.err)
			}
			pattern := strings.ReplaceAll(regexp.QuoteMeta(normalize(c.want)), `\*`, `\S*`)
			if !regexp.MustCompile("^" + pattern + "$").MatchString(normalize(out)) {
				t.Errorf("%s\ngot:\n%swant:\n%s", c.run, normalize(out), normalize(c.want))
			}
			runLines(t, r, c.then)
		})
	}
}

func runLines(t *testing.T, r *script.Runner, lines string) {
	t.Helper()
	for line := range strings.Lines(lines) {
		line = strings.TrimSpace(line)
		if _, err := r.Run(line); err != nil {
			t.Fatalf("%s: %v", line, err)
		}
	}
}

// normalize removes empty lines, and leaves one space between the words of each line.
func normalize(text string) (result string) {
	for line := range strings.Lines(text) {
		if words := strings.Fields(line); len(words) > 0 {
			result += strings.Join(words, " ") + "\n"
		}
	}
	return result
}

// fiveRecords creates the topic orders. Its partition 0 gets the values a to e, one a second from 09:00:00 UTC on
// 1 January 2026. Its partition 1 stays empty.
const fiveRecords = `cluster date=2026-01-01T09:00 offsets.topic.num.partitions=1
	topic create orders partitions=2
	send orders a key=k1 partition=0
	advance 1s
	send orders b key=k2 partition=0
	advance 1s
	send orders c partition=0
	advance 1s
	send orders d partition=0
	advance 1s
	send orders e partition=0
	advance 1s`

// threeBrokers creates the topic orders, whose two partitions have different leaders and min.insync.replicas=2.
const threeBrokers = `cluster brokers=3 controllers=1 auto.leader.rebalance.enable=false
	kafka-topics --create --topic orders --replica-assignment 101:102:103,102:103:101 --config min.insync.replicas=2
	advance 1s`
