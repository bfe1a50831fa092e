package room

import (
	"strconv"
	"testing"

	"partita/engine/kafka/protocol"
	"partita/engine/room/codec"
)

// BenchmarkMassExpiry lets the sessions of many tabs expire at once. The time per member must not grow with the
// number of members, because a live room is locked during this work.
func BenchmarkMassExpiry(b *testing.B) {
	for _, tabs := range []int{400, 1600} {
		b.Run(strconv.Itoa(tabs), func(b *testing.B) {
			for range b.N {
				b.StopTimer()
				r := newCrowdedRoom(b, tabs)
				b.StartTimer()
				r.Advance(r.world.Now()+11_000, 0)
			}
			b.ReportMetric(float64(b.Elapsed().Nanoseconds())/float64(b.N*tabs), "ns/member")
		})
	}
}

// TestExpiredTabsAreForgotten checks that the room keeps nothing of closed tabs after their members have expired.
func TestExpiredTabsAreForgotten(t *testing.T) {
	r := newCrowdedRoom(t, 10)
	for len(r.sessions) > 3 {
		r.Close(1e6, r.sessions[0].id, false)
	}
	if len(r.tabs) != 10 {
		t.Errorf("the room has %d tabs while their members exist, want 10", len(r.tabs))
	}
	r.Advance(1e6+11_000, 0)
	if left := len(r.owners) + len(r.idleTabs) + len(r.formerTabs); len(r.tabs) != 3 || left > 0 {
		t.Errorf("the room has %d tabs and %d index entries, want only the 3 open tabs", len(r.tabs), left)
	}
}

// newCrowdedRoom returns a live room in which each tab has one member in TabsGroup.
func newCrowdedRoom(t testing.TB, tabs int) *Room {
	r, err := NewLive(Config{Start: 1e6})
	if err != nil {
		t.Fatal(err)
	}
	for i := range tabs {
		s := r.Open(Visitor{})
		join := &protocol.ConsumerGroupHeartbeat{Group: TabsGroup, Member: strconv.Itoa(i), RebalanceTimeoutMs: 60_000, Subscribed: true, Topics: []string{TabsTopic}, Owns: true}
		r.Receive(1e6, s, AppendHello(nil, Hello{Role: RoleTab, Name: "n" + strconv.Itoa(i)}))
		r.Receive(1e6, s, codec.AppendCommand([]byte{ToCommand, 1, 0, 0, 0, 0, 0, 0, 0, 0}, join))
	}
	if g, _ := r.world.Engine().Group(TabsGroup); int(g.MemberCount) != tabs {
		t.Fatalf("the group has %d members, want %d", g.MemberCount, tabs)
	}
	return r
}
