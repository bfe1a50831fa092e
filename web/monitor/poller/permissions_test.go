package poller

import (
	"strings"
	"testing"

	"partita/engine/base/texts"
	"partita/engine/explain/frame"
	"partita/engine/room"
	"partita/web/monitor/poller/pollertest"
)

// TestMissingRights checks that the room reports missing permissions, and does not show hidden groups as absent.
// It also checks that the ACLs listed in web/site/docs/your-cluster.md are enough to see the groups.
func TestMissingRights(t *testing.T) {
	t.Parallel()
	w := newPairFor(t, Config{}, map[string]string{"main": "m", "main/ann": "a"}, `topic delete orders
topic create places partitions=2 replication=3
topic create secret partitions=2
acl allow ANONYMOUS Read topic:places
acl allow ANONYMOUS Read group:billing
consumer add c1 group=billing topics=places
acl allow main/ann Describe topic:places`)
	v := pollertest.Enter(t, w.outside, room.RoleViewer, room.Owner, "")
	sees := func(what string, so func(f *frame.Frame) bool) {
		t.Helper()
		pollertest.Until(t, what, func() (ok bool) {
			v.Pull("")
			w.outside.Picture(24, func(f *frame.Frame) { ok = so(f) })
			return ok
		})
	}
	sees("one topic, and nobody knows who reads it", func(f *frame.Frame) bool {
		return len(f.Topics) == 1 && f.Logs[0].Leader > 0 && strings.HasPrefix(texts.Plain(f.Headline.Text), "Cannot tell: ") &&
			strings.Contains(texts.Plain(f.Trouble), "groups")
	})
	if unseen := texts.Plain(w.outside.Hour().Unseen); !strings.Contains(unseen, "groups") {
		t.Errorf("got Hour.Unseen %q, want it to mention the hidden groups", unseen)
	}
	var counts overview
	var lags lagList
	askAndDecode(t, v, "overview", &counts)
	askAndDecode(t, v, "lags", &lags)
	if !counts.Partly || !lags.Partly {
		t.Errorf("got %+v and %+v, want both to be marked as incomplete", counts, lags)
	}
	w.run(t, "acl allow main/ann Describe cluster\nacl allow main/ann Describe group:*\nacl allow main/ann Describe topic:*")
	sees("its reader", func(f *frame.Frame) bool {
		return len(f.Groups) == 1 && len(f.Groups[0].Members) == 1 && len(f.Groups[0].Members[0].Chips) == 2 && f.Trouble == ""
	})
}
