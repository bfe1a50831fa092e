package script_test

import (
	"strings"
	"testing"
)

const incident = `topic create orders
producer add shop topic=orders rate=2/s keys=truck-1,truck-2
consumer add b1 group=billing topics=orders fail.key=truck-1 auto.offset.reset=earliest
advance 20s
promise "No order is lost" ledger lost=0
oncall on`

func TestOnCallKeepsTheIncident(t *testing.T) {
	for line, want := range map[string]string{
		"what helps":                   "yourself",
		"why group billing":            "yourself",
		"consumer set b1 fail.key=":    "describe the incident",
		"consumer set b1 fail.every=2": "describe the incident",
		"consumer add b2 group=billing topics=orders fail.key=truck-2": "describe the incident",
		"consumer add b2 group=billing topics=orders fail.key=truck-1": "",
		"consumer set b1 max.poll.records=5":                           "",
	} {
		r := newRunner()
		run(t, r, incident)
		if _, err := r.Run(line); (err == nil) != (want == "") || err != nil && !strings.Contains(err.Error(), want) {
			t.Errorf("%s: got the error %v, want one with %q", line, err, want)
		}
	}
}

func TestDiscardedRecordsBreakAPromise(t *testing.T) {
	for lines, want := range map[string]string{
		"topic delete orders": "broken",
		"topic create bin\nconsumer set b1 on.error.topic=bin":                                          "broken",
		"topic create bin\nconsumer add r1 group=repair topics=bin\nconsumer set b1 on.error.topic=bin": "kept",
	} {
		r := newRunner()
		run(t, r, incident+"\n"+lines+"\nadvance 20s")
		if got, _ := r.Run("show goals"); !strings.Contains(got, want) {
			t.Errorf("want the promise to be %s after %q:\n%s", want, lines, got)
		}
	}
}
