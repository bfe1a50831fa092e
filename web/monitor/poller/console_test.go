package poller

import (
	"strings"
	"testing"
	"time"

	"github.com/twmb/franz-go/pkg/kmsg"

	"partita/engine/room"
	"partita/web/limit"
	"partita/web/monitor/poller/pollertest"
)

// TestConsolesHaveARate checks that scripts and questions of all sessions share one rate.
func TestConsolesHaveARate(t *testing.T) {
	t.Parallel()
	const rate, burst = 100, 1
	r := newRecorded(t)
	r.consoleLimit = limit.NewLimiter(rate, burst, nil)
	began := time.Now()
	var viewers []*pollertest.Viewer
	for range 3 {
		v := pollertest.Enter(t, r.Room, room.RoleViewer, room.Owner, "")
		v.Ask(room.ToScript, strings.Repeat("kafka-groups --list\n", 3))
		viewers = append(viewers, v)
	}
	for _, v := range viewers {
		v.Next(room.FromResult)
	}
	checkRate(t, "requests of scripts", len(r.sent(kmsg.ListGroups)), began, rate, burst+1)

	r.consoleLimit = limit.NewLimiter(1, 1, nil)
	v := pollertest.Enter(t, r.Room, room.RoleViewer, room.Owner, "")
	began = time.Now()
	for range 500 {
		v.Ask(room.ToAsk, "why record places-0 0")
	}
	pollertest.Until(t, "the first question reaches the cluster", func() bool { return len(r.sent(kmsg.Fetch)) > 0 })
	checkRate(t, "fetches", len(r.sent(kmsg.Fetch)), began, 1, 2)
	if got, failed := runConsoleLine(v, "kafka-configs --describe --topic "+strings.Repeat("a", maxLineBytes)); !failed || !strings.Contains(got, "A line can have at most") {
		t.Errorf("a long line: got %.100q, want a refusal", got)
	}
}

// TestConsoleCannotGuessTopics checks that a viewer gets the same answers for a missing topic and for a topic that
// the server's Kafka user may not describe.
func TestConsoleCannotGuessTopics(t *testing.T) {
	t.Parallel()
	w := newPairFor(t, Config{}, map[string]string{"main": "m", "main/ann": "a"}, guestCluster+`
acl allow main/ann Describe topic:places
acl allow main/ann Describe cluster
acl allow main/ann Describe group:*`)
	w.shown.Keys = true
	v := pollertest.Enter(t, w.watch(t, Config{}), room.RoleViewer, room.Owner, "")
	for _, text := range []string{
		"kafka-topics --describe --topic #", "kafka-topics --list --topic #.*", "kafka-configs --describe --all --topic #", "kafka-get-offsets --topic #",
		"kafka-consumer-groups --reset-offsets --group g --topic # --to-latest --dry-run", "kafka-transactions describe-producers --topic # --partition 0",
		"?find #", "?complete kafka-topics --topic #", "?why record #-0 0",
	} {
		answer := func(name string) string {
			line, isQuestion := strings.CutPrefix(strings.ReplaceAll(text, "#", name), "?")
			kind, answerKind := room.ToScript, room.FromResult
			if isQuestion {
				kind, answerKind = room.ToAsk, room.FromAnswer
			}
			v.Ask(kind, line)
			return strings.ReplaceAll(string(v.Next(answerKind)), name, "#")
		}
		if hidden, missing := answer("secret"), answer("nosuch"); hidden != missing {
			t.Errorf("%s\nfor a hidden topic:  %q\nfor a missing topic: %q", text, hidden, missing)
		}
	}
}
