package cluster

import (
	"slices"
	"testing"

	"partita/engine/kafka/assignor"
	"partita/engine/kafka/protocol"
)

const week = protocol.Time(7 * 24 * 3600 * 1000)

func commitOne(t *testing.T, e *Engine, at protocol.Time, c protocol.OffsetCommit, o protocol.Offset) {
	t.Helper()
	c.Offsets = []protocol.CommitOffset{{Topic: "orders", Offset: o, LeaderEpoch: -1}}
	if r := request(t, e, at, &c); r.Code != protocol.None {
		t.Fatal(r.Code)
	}
}

func eventsOfKind(e *Engine, kind protocol.Kind) (found []protocol.Event) {
	for _, ev := range e.Ready().Events {
		if ev.Kind == kind {
			found = append(found, ev)
		}
	}
	return found
}

// TestOffsetsExpire checks that the offset of a consumer without group membership expires a week after its last
// commit, and that the group is then deleted.
func TestOffsetsExpire(t *testing.T) {
	e, _ := newTopic(t, 1)
	commitOne(t, e, 0, protocol.OffsetCommit{Group: "g", Generation: -1}, 5)
	commitOne(t, e, 1_000_000, protocol.OffsetCommit{Group: "g", Generation: -1}, 6)
	e.Tick(week + 999_999)
	if len(eventsOfKind(e, protocol.KindOffsetExpired)) != 0 {
		t.Fatal("the offset expired less than a week after the last commit")
	}
	e.Tick(week + 1_000_000 + 600_000) // includes the next retention check
	gone := eventsOfKind(e, protocol.KindOffsetExpired)
	if len(gone) != 1 || gone[0].Offset != 6 || gone[0].Topic != e.topics.byName["orders"] {
		t.Fatalf("got expiry events %+v, want one for offset 6 of orders", gone)
	}
	if len(eventsOfKind(e, protocol.KindGroupDeleted)) != 1 || e.groupNamed("g") != nil {
		t.Error("the group was not deleted after its last offset expired")
	}
	p := e.topics.byID[e.groups.topic].partitions[protocol.CoordinatorPartition("g", 50)]
	all := readAllBatches(t, p)
	for _, b := range all[len(all)-2:] {
		for _, r := range b.records {
			if r.Value != nil {
				t.Error("a record in the last two batches has a value, want only tombstones")
			}
		}
	}
	if err := e.Check(); err != nil {
		t.Error(err)
	}
}

// TestOffsetsOfMembersStay checks that an offset does not expire while a member subscribes to its topic. For an
// empty group, the retention period starts when the group became empty.
func TestOffsetsOfMembersStay(t *testing.T) {
	l := newLab(t, protocol.ConfigEntry{Name: "offsets.retention.minutes", Value: "60"})
	join := joining("", "")
	join.Protocols[0].Metadata, join.SessionTimeoutMs = (&assignor.Subscription{Topics: []string{"orders"}}).Append(nil, 1), 1_800_000
	l.do(join)
	l.wait(3000)
	l.now += 3000
	l.e.Tick(l.now)
	names := l.sync()
	l.drainReady()
	commitOne(t, l.e, l.now, protocol.OffsetCommit{Group: "g", Member: names[0], Generation: 1}, 3)
	for range 9 { // three hours of heartbeats
		l.now += 20 * 60_000
		request(t, l.e, l.now, &protocol.Heartbeat{Group: "g", Member: names[0], Generation: 1})
	}
	if got := l.e.groupNamed("g").fetchedOffset("orders", 0, false).Offset; got != 3 {
		t.Fatalf("got committed offset %d while a member subscribes, want 3", got)
	}
	r := request(t, l.e, l.now, &protocol.OffsetDelete{Group: "g", Partitions: []protocol.TopicPartition{{Topic: "orders", Partition: 0}, {Topic: "none", Partition: 0}}})
	if codes := r.Body.(*protocol.CodesReply).Codes; r.Code != protocol.None || !slices.Equal(codes, []protocol.Code{protocol.GroupSubscribedToTopic, protocol.UnknownTopicOrPartition}) {
		t.Errorf("OffsetDelete returned %v %v, want no group error, then GroupSubscribedToTopic and UnknownTopicOrPartition", r.Code, codes)
	}
	request(t, l.e, l.now, &protocol.LeaveGroup{Group: "g", Members: []protocol.LeavingMember{{Member: names[0]}}})
	empty := l.now
	l.e.Tick(empty + 59*60_000)
	if l.e.groupNamed("g").fetchedOffset("orders", 0, false).Offset != 3 {
		t.Fatal("the offset expired before the group had been empty for the retention period")
	}
	l.e.Tick(empty + 71*60_000)
	if l.e.groupNamed("g") != nil {
		t.Error("the group still exists after it was empty for longer than the retention period")
	}
}

func TestOffsetDelete(t *testing.T) {
	e, _ := newTopic(t, 2)
	if r := request(t, e, 0, &protocol.OffsetDelete{Group: "g"}); r.Code != protocol.GroupIDNotFound {
		t.Errorf("OffsetDelete for an unknown group returned %v, want GroupIDNotFound", r.Code)
	}
	commitOne(t, e, 0, protocol.OffsetCommit{Group: "g", Generation: -1}, 5)
	r := request(t, e, 0, &protocol.OffsetDelete{Group: "g", Partitions: []protocol.TopicPartition{{Topic: "orders", Partition: 0}, {Topic: "orders", Partition: 1}}})
	if codes := r.Body.(*protocol.CodesReply).Codes; !slices.Equal(codes, []protocol.Code{protocol.None, protocol.None}) {
		t.Errorf("got the codes %v, want two without an error", codes)
	}
	if got := e.groupNamed("g").fetchedOffset("orders", 0, false).Offset; got != -1 {
		t.Errorf("got committed offset %d after OffsetDelete, want -1", got)
	}
}
