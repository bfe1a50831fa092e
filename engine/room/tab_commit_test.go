package room_test

import (
	"encoding/binary"
	"strconv"
	"strings"
	"testing"

	"partita/engine/kafka/assignor"
	"partita/engine/kafka/protocol"
	"partita/engine/room"
	"partita/engine/sim/rebalance"
)

// committer is a participant's tab that shares the group with the seat Anna. Each partition has 3 records.
type committer struct {
	*guest
	member       string
	own, foreign protocol.Partition
}

func newCommitter(t *testing.T) *committer {
	h := newHall(t)
	for p := range 6 {
		h.script(strings.Repeat("send orders x partition="+strconv.Itoa(p)+"\n", 3))
	}
	eve, join := &committer{guest: h.guest("eve", "")}, joinRequest("orders")
	eve.member = eve.join(join)
	h.takeSeat("name=Anna\nauto.offset.reset=earliest")
	h.run(1000)
	eve.request(join)
	reply := eve.request(&protocol.SyncGroup{Group: "billing", Member: eve.member, Generation: h.generation()})
	assigned, _ := assignor.ParseAssignment(reply.Body.(*protocol.SyncGroupReply).Assignment)
	eve.own = protocol.Partition(assigned.Partitions[0].Partitions[0])
	eve.foreign = (eve.own + 3) % 6
	h.run(6000)
	return eve
}

func (c *committer) fetch(p protocol.Partition) {
	topic, _ := c.h.r.World().Engine().Topic("orders")
	c.request(&protocol.Fetch{MaxBytes: 1 << 20, Parts: []protocol.FetchPart{{Topic: topic.ID, Partition: p, MaxBytes: 1 << 20}}})
}

func (c *committer) commit(generation int32, o protocol.CommitOffset) protocol.Code {
	o.Topic = "orders"
	return c.request(&protocol.OffsetCommit{Group: "billing", Member: c.member, Generation: generation, Offsets: []protocol.CommitOffset{o}}).Code
}

func TestATabCommitsOnlyWhatItWasSent(t *testing.T) {
	eve := newCommitter(t)
	h := eve.h
	if code := eve.commit(h.generation(), protocol.CommitOffset{Partition: eve.own, Offset: 3}); code != protocol.PolicyViolation {
		t.Errorf("a commit before any fetch: got %v, want POLICY_VIOLATION", code)
	}
	eve.fetch(eve.own)
	eve.fetch(eve.foreign)
	for _, c := range []struct {
		name       string
		generation int32
		offset     protocol.CommitOffset
		want       protocol.Code
	}{
		{"Anna's partition", h.generation(), protocol.CommitOffset{Partition: eve.foreign}, protocol.PolicyViolation},
		{"more than it was sent", h.generation(), protocol.CommitOffset{Partition: eve.own, Offset: 4}, protocol.PolicyViolation},
		{"a negative offset", h.generation(), protocol.CommitOffset{Partition: eve.own, Offset: -1}, protocol.PolicyViolation},
		{"a future leader epoch", h.generation(), protocol.CommitOffset{Partition: eve.own, Offset: 3, LeaderEpoch: 99}, protocol.PolicyViolation},
		{"Anna's partition, in an old generation", h.generation() - 1, protocol.CommitOffset{Partition: eve.foreign}, protocol.IllegalGeneration},
		{"its own partition, in an old generation", h.generation() - 1, protocol.CommitOffset{Partition: eve.own, Offset: 3}, protocol.IllegalGeneration},
		{"what it was sent", h.generation(), protocol.CommitOffset{Partition: eve.own, Offset: 3}, protocol.None},
	} {
		if code := eve.commit(c.generation, c.offset); code != c.want {
			t.Errorf("a tab commits %s: got %v, want %v", c.name, code, c.want)
		}
	}
	h.run(11_000)
	if code := eve.commit(h.generation(), protocol.CommitOffset{Partition: eve.own, Offset: 3}); code != protocol.UnknownMemberID {
		t.Errorf("a commit after the session timeout: got %v, want UNKNOWN_MEMBER_ID", code)
	}
}

// TestAnyCommitCanBeShared lets a real client commit a huge offset. The link of the next rebalance must still open.
func TestAnyCommitCanBeShared(t *testing.T) {
	h := newHall(t)
	h.r.Submit(h.now, 0, h.r.OpenWire(), 1, &protocol.OffsetCommit{Group: "billing", Generation: -1,
		Offsets: []protocol.CommitOffset{{Topic: "orders", Offset: 1 << 62}, {Topic: "orders", Partition: 1, Offset: -7}}})
	h.script("consumer add c1 group=billing topics=orders")
	h.r.Advance(h.now+3000, 0)
	if text, err := h.r.Ask("share 1 billing"); err != nil || rebalance.ParseShared(text) == nil {
		t.Errorf("got the error %v or a damaged text:\n%s", err, text)
	}
}

// TestShownRebalanceStays lets a seat freeze and resume many times while a viewer replays the first rebalance.
func TestShownRebalanceStays(t *testing.T) {
	const view = "\n1200 480 replay:1:1 billing"
	for standing, want := range map[room.Standing]int32{room.Presenter: 1, room.Participant: 0} {
		h := newHall(t)
		pupil := h.takeSeat("name=Eve")
		h.run(3000)
		viewer := h.r.Open(room.Visitor{Standing: standing})
		h.r.Receive(h.now, viewer, room.AppendHello(nil, room.Hello{Role: room.RoleViewer}))
		h.r.Receive(h.now, viewer, append([]byte{room.ToPull, 24, 0}, view...))
		for range 20 {
			for _, order := range []string{"freeze", "thaw"} {
				if err := pupil.seat.Order(h.now, order); err != nil {
					t.Fatal(err)
				}
				h.run(200)
			}
		}
		if got := h.r.Picture(24, view).Stage.Rebalance; got != want {
			t.Errorf("a viewer with the standing %d sees the rebalance %d, want %d", standing, got, want)
		}
		if n := len(h.r.World().Ledger.GroupHistory("billing").Records); n > 9 {
			t.Errorf("the history keeps %d records, want at most 9", n)
		}
	}
}

// TestClosingCommitsOnlyOwnPartitions lets a tab report records of another member's partition, and close.
func TestClosingCommitsOnlyOwnPartitions(t *testing.T) {
	eve := newCommitter(t)
	h := eve.h
	h.seats[0].frozen = true
	h.script("send orders x partition=" + strconv.Itoa(int(eve.foreign)))
	h.run(500)
	topic, _ := h.r.World().Engine().Topic("orders")
	const commitsAtClose = 1 << 4
	report := append([]byte{room.ToReport}, make([]byte, 23)...)
	report[9], report[23] = commitsAtClose, 2
	for _, p := range []protocol.Partition{eve.own, eve.foreign} {
		eve.fetch(p)
		part, _ := h.r.World().Engine().Partition(topic.ID, p)
		report, _ = binary.Append(report, binary.LittleEndian, []uint32{uint32(topic.ID), uint32(p), 0, 0, uint32(part.HighWatermark)})
	}
	h.send(eve.session, report...)
	h.r.Close(h.now, eve.session, true)
	own, _ := h.r.World().Engine().Committed(h.groupID(), "orders", eve.own)
	foreign, _ := h.r.World().Engine().Committed(h.groupID(), "orders", eve.foreign)
	if own.Offset != 3 || foreign.Offset == 4 {
		t.Errorf("the commits are %d for its own partition and %d for Anna's, want 3 and less than 4", own.Offset, foreign.Offset)
	}
}
