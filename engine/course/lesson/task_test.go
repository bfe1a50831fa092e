package lesson

import (
	"strings"
	"testing"
	"testing/fstest"
)

// TestCheatsAreTold checks that Check names a cheat that wins. The solution below drops every record, so a learner
// who skips the backlog does no more harm.
func TestCheatsAreTold(t *testing.T) {
	const text = "---\nquestion: Q\nlearned: L\nminutes: 1\nfixed: speed\n---\nIntro\n```partita start\ntopic create orders\n" +
		"consumer add c1 group=billing topics=orders fail.every=1 commit=after\nadvance 5s\nsend orders a\nsend orders b\n```\nAsk\n" +
		"```partita ask\nadvance 1s\n? Yes.\nexpect lag billing 2\n? No.\nexpect lag billing 0\n```\nTask\n" +
		"```partita goal\ngoal \"Nothing waits\" lag billing 0\n```\n```partita solution\nconsumer set c1 on.error=skip\n```\n"
	got := proved(t, fstest.MapFS{"x.md": {Data: []byte(text)}})
	for _, want := range []string{"x.md:25: this task is also won by skipping the records that wait (consumer leave c1;", "no consumer has a setting called speed"} {
		if !strings.Contains(got, want) {
			t.Errorf("got the problems %s\nwant: %s", got, want)
		}
	}
	if strings.Contains(got, "deleting the topics") {
		t.Errorf("a cheat that loses is reported: %s", got)
	}
}
