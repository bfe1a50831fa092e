package realkafka

import (
	"strings"
	"testing"
	"time"

	"github.com/twmb/franz-go/pkg/kadm"

	"partita/engine/base/texts"
	"partita/engine/explain/frame"
	"partita/engine/explain/stage"
)

// seenState is a group at one poll: its state, its members as "client-id:partitions", and the offset committed in
// orders-1.
type seenState struct {
	state, members string
	committed      int64
}

// pollStates returns a room that has polled the given states, one second apart.
func pollStates(kind frame.GroupKind, states ...seenState) *Room {
	r := &Room{config: Config{Topic: "orders", Group: "billing"}}
	for i, s := range states {
		g := &group{name: "billing", kind: kind, state: s.state, assignor: "range"}
		for member := range strings.FieldsSeq(s.members) {
			id, owns, _ := strings.Cut(member, ":")
			m := groupMember{id: id, clientID: id[:1]}
			for _, digit := range owns {
				m.assigned.Add("orders", digit-'0')
			}
			g.members = append(g.members, m)
		}
		r.publish(&snapshot{at: time.Unix(1_800_000_000+int64(i), 0), group: g, partitions: []partition{
			{end: 10, committed: unknown},
			{PartitionDetail: kadm.PartitionDetail{Partition: 1}, end: 12, committed: s.committed},
		}})
	}
	return r
}

func groupView(r *Room) *frame.Stage {
	return &r.draw(stage.View{Width: 1224, Height: 480, Scene: stage.SceneTopic}).Stage
}

// TestReceiptOfARealCluster checks that a receipt says what the polls have seen, and no more.
func TestReceiptOfARealCluster(t *testing.T) {
	t.Parallel()
	start := seenState{"Stable", "a-1:0 b-1:1", 5}
	for _, c := range []struct {
		kind   frame.GroupKind
		states []seenState
		title  string
	}{
		{"Classic", []seenState{start, {"PreparingRebalance", "a-1", 8}}, "b went away. The group rebalances."},
		{"Classic", []seenState{start, {"PreparingRebalance", "a-1", 8}, {"Stable", "a-1:01", 8}}, "b went away. a took partition 1 from offset 8."},
		// Either member may have committed 8.
		{"Classic", []seenState{start, {"Stable", "a-1:01", 8}}, "b went away. a took partition 1."},
		{"Classic", []seenState{start, {"PreparingRebalance", "a-1 b-1", 5}, {"Stable", "a-1:1 b-1:0", 5}},
			"The coordinator began a rebalance. b took partition 0. a took partition 1 from offset 5."},
		{"Classic", []seenState{start, {"Stable", "a-1:0 b-2:1", 5}}, "b restarted. No partition moved."},
		{"Classic", []seenState{start, {"Empty", "", 5}}, "b and a went away. Nobody reads now."},
		{"Classic", []seenState{start, {"Stable", "a-1:0 b-1:19 c-1", 5}}, "c joined. c stays idle."},
		{"Consumer", []seenState{{"Stable", "a-1:01", 5}, {"Reconciling", "a-1:01 c-1", 6}, {"Reconciling", "a-1:0 c-1", 7}, {"Stable", "a-1:0 c-1:1", 7}},
			"c joined. c took partition 1 from offset 7."},
	} {
		s := groupView(pollStates(c.kind, c.states...))
		if title := texts.Plain(s.Title); title != c.title || !strings.Contains(s.Detail, "sees no requests") || len(s.Actions) != 1 || s.Actions[0].Kind != frame.ActionTab || len(s.Switch)+len(s.Why) > 0 {
			t.Errorf("%v: got %q, %q and the buttons %v; want %q, the limits of polls, and only the button for a tab", c.states, title, texts.Plain(s.Detail), s.Actions, c.title)
		}
	}
	if title := texts.Plain(groupView(pollStates("Classic", start, start)).Title); title != "2 consumers share 2 partitions." {
		t.Errorf("got %q for a group in which nothing has happened", title)
	}
}

// TestCommitsColourRecords checks that a record gets a member's colour only if that member must have committed it.
func TestCommitsColourRecords(t *testing.T) {
	t.Parallel()
	p := pollStates("Classic", seenState{"Stable", "a-1:0 b-1:1", 2}, seenState{"Stable", "a-1:0 b-1:1", 4}, seenState{"Stable", "a-1:01", 6}, seenState{"Stable", "a-1:01", 9})
	got := ""
	for _, s := range groupView(p).Shapes {
		if strings.Contains(s.Layer, "orders-1") && (s.Form == frame.FormBox || s.Form == frame.FormRecord) {
			got += map[frame.Look]string{frame.LookEarlier: "?", frame.LookWaiting: ".", frame.LookProcessed: " ab"[s.Color : s.Color+1]}[s.Look]
		}
	}
	if want := "??bb??aaa..."; got != want {
		t.Errorf("got the records %q, want %q", got, want)
	}
	if notes := p.buildFrame(8).Notes; len(notes) != 1 || texts.Plain(notes[0].Text) != "b went away. a took partition 1." {
		t.Errorf("got the notes %v, want one for the rebalance", notes)
	}
}
