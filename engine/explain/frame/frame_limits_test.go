package frame_test

import (
	"strconv"
	"strings"
	"testing"

	"partita/engine/base/texts"
	"partita/engine/explain/frame"
	"partita/engine/kafka/assignor"
	"partita/engine/kafka/protocol"
	"partita/engine/sim"
)

// crowd creates groups and members as external clients would. It calls the function name for their names. For each
// group it also creates an empty group that only has a committed offset.
func crowd(t testing.TB, w *sim.World, groups, members int, name func(i int) string) {
	t.Helper()
	if code := w.Call(&protocol.CreateTopic{Name: "orders", Partitions: 6, ReplicationFactor: 1}, nil); code != protocol.None {
		t.Fatal(code)
	}
	w.Submit(protocol.WireSessions, 1, &protocol.FindCoordinator{Key: "any"})
	w.Advance(w.Now()+1000, 0)
	for g := range groups {
		group := name(g)
		for m := range members {
			w.Submit(protocol.WireSessions+protocol.Session(m), 2, &protocol.JoinGroup{Group: group, ClientID: name(m), Host: "/x", SessionTimeoutMs: 300_000, RebalanceTimeoutMs: 300_000,
				ProtocolType: "consumer", Protocols: []protocol.JoinProtocol{{Name: name(0)}}, Version: 3})
		}
		w.Submit(protocol.WireSessions, 2, &protocol.OffsetCommit{Group: "only " + group, Generation: -1, Offsets: []protocol.CommitOffset{{Topic: "orders", Partition: 1, Offset: 0}}})
	}
	w.Advance(w.Now()+10_000, 0)
}

func long(i int) string {
	return strings.Repeat("name ", 6000) + string(rune('a'+i%26)) + strings.Repeat("é", i/26)
}

func build(w *sim.World) (f frame.Frame, size int) {
	frame.NewBuilder(w).Build(&f, frame.Viewport{Cells: 200})
	return f, len(frame.AppendFrame(nil, &f))
}

// TestLongNames checks that 600 groups with names of 30,000 characters give a small frame. Shortened names must
// stay distinct, and the frame must say how many groups were left out.
func TestLongNames(t *testing.T) {
	w := sim.New(sim.Config{})
	crowd(t, w, 300, 1, long)
	f, size := build(w)
	t.Logf("%d bytes", size)
	if size > 200<<10 {
		t.Errorf("the frame has %d bytes, want at most 200 KiB", size)
	}
	seen := map[string]bool{}
	for i := range f.Groups {
		g := &f.Groups[i]
		if seen[g.Name] || len(g.Name) > texts.MaxNameBytes || len(g.Members) != 1 {
			t.Errorf("got %d members in group %.20s…%s (duplicate name: %v), want 1 member and a short, unique name", len(g.Members), g.Name, g.Name[len(g.Name)-12:], seen[g.Name])
		}
		if i%16 == 0 && w.ResolveName(g.Name) != long(i) {
			t.Errorf("ResolveName(%.20s…) does not return the group's full name", g.Name)
		}
		seen[g.Name] = true
	}
	if !strings.Contains(texts.Plain(f.Trouble), "568 more groups") {
		t.Errorf("got Trouble %q, want it to mention 568 more groups", f.Trouble)
	}
}

// TestCrowd checks that the frame of a group with a thousand members keeps the owners of the partitions in view.
func TestCrowd(t *testing.T) {
	w := sim.New(sim.Config{})
	crowd(t, w, 1, 1000, func(i int) string { return "client-" + strings.Repeat("x", 230) + string(rune('0'+i)) })
	g, _ := w.Engine().Group("client-" + strings.Repeat("x", 230) + "0")
	list := w.Engine().Members(g.ID, nil)
	assigned := make([]protocol.MemberAssignment, len(list))
	for i := range list {
		var a assignor.Assignment
		if i >= len(list)-6 { // Assign the partitions to the last six members.
			a.Partitions = []assignor.TopicPartitions{{Topic: "orders", Partitions: []int32{int32(i - len(list) + 6)}}}
		}
		assigned[i] = protocol.MemberAssignment{Member: list[i].Name, Bytes: a.Append(nil, 3)}
	}
	w.Submit(protocol.WireSessions, 3, &protocol.SyncGroup{Group: g.Name, Member: list[0].Name, Generation: g.Generation, Assignments: assigned})
	w.Advance(w.Now()+1000, 0)
	f, size := build(w)
	t.Logf("%d members, %d bytes", len(list), size)
	if len(list) != 1000 || len(f.Groups[0].Members) != 500 || size > 400<<10 || !strings.Contains(texts.Plain(f.Groups[0].Detail), "500 more members") {
		t.Errorf("got %d of %d members in %d bytes with detail %q, want 500 of 1000 in at most 400 KiB and \"500 more members\"", len(f.Groups[0].Members), len(list), size, f.Groups[0].Detail)
	}
	owned := 0
	for _, m := range f.Marks {
		if m.Group != 0 {
			continue
		}
		if m.Member < 0 {
			t.Errorf("partition %d has no owner in the frame", f.Logs[m.Log].Partition)
			continue
		}
		if c := f.Groups[0].Members[m.Member].Chips; len(c) != 1 || c[0].Partition != f.Logs[m.Log].Partition {
			t.Errorf("the owner of partition %d has chips %+v, want only that partition", f.Logs[m.Log].Partition, c)
		}
		owned++
	}
	if owned != 6 {
		t.Errorf("got %d partitions with an owner, want 6", owned)
	}
}

// TestAssignmentOfNonsense checks that a frame omits unknown and repeated partitions. Kafka does not stop a group
// leader from putting them in an assignment.
func TestAssignmentOfNonsense(t *testing.T) {
	w := sim.New(sim.Config{})
	crowd(t, w, 1, 1, long)
	g, _ := w.Engine().Group(long(0))
	leader := w.Engine().Members(g.ID, nil)[0].Name
	parts := []int32{-1, 6, 1 << 30}
	for i := range int32(20_000) {
		parts = append(parts, i%3, i)
	}
	a := assignor.Assignment{Partitions: []assignor.TopicPartitions{{Topic: "orders", Partitions: parts}, {Topic: "no such topic", Partitions: parts}}}
	w.Submit(protocol.WireSessions, 3, &protocol.SyncGroup{Group: g.Name, Member: leader, Generation: g.Generation, Assignments: []protocol.MemberAssignment{{Member: leader, Bytes: a.Append(nil, 3)}}})
	w.Advance(w.Now()+1000, 0)
	f, size := build(w)
	if chips := f.Groups[0].Members[0].Chips; len(chips) != 6 || size > 64<<10 {
		t.Errorf("got %d partitions in a frame of %d bytes, want 6 partitions and at most 64 KiB", len(chips), size)
	}
}

// TestLargestFrame checks that a frame with the maximum of everything is not larger than MaxFrameBytes.
func TestLargestFrame(t *testing.T) {
	n := 0
	text := func(maximum int) string { // Each call returns a different string.
		n++
		return strconv.Itoa(n) + strings.Repeat("x", maximum)
	}
	f := frame.Frame{Room: text(40), Logs: make([]frame.Log, 64), Groups: make([]frame.Group, 32), Flights: make([]frame.Flight, 500)}
	for range 200 {
		f.Topics = append(f.Topics, frame.Topic{Name: text(245)})
	}
	for i := range f.Logs {
		f.Logs[i] = frame.Log{Cells: make([]frame.Cell, 64), Ranges: make([]frame.Range, 5000), Replicas: make([]frame.Replica, 9)}
		for g := range f.Groups {
			f.Marks = append(f.Marks, frame.Mark{Log: uint16(i), Group: uint16(g), Member: 299})
		}
	}
	for g := range f.Groups {
		group := &f.Groups[g]
		group.Name, group.Protocol = text(30_000), text(30_000)
		for range 300 {
			group.Members = append(group.Members, frame.Member{Name: text(500), ID: text(500), Instance: text(500), Host: text(50), Status: text(300), Settings: text(3000), Chips: make([]frame.Chip, 1000)})
		}
	}
	for range 50 {
		f.Producers = append(f.Producers, frame.Producer{Name: text(500), Lines: []string{text(5000), text(5000)}, TransactionalID: text(30_000)})
	}
	for range frame.MaxNotes {
		f.Notes = append(f.Notes, frame.Note{Text: text(30_000)})
		f.Ledger.Alarms = append(f.Ledger.Alarms, frame.Alarm{Client: text(30_000), Group: text(30_000), Partition: text(255), Setting: text(500)})
	}
	f.Fit(568)
	f.SanitizeNames()
	size := len(frame.AppendFrame(nil, &f))
	t.Logf("%d bytes", size)
	if size > frame.MaxFrameBytes {
		t.Errorf("the largest frame has %d bytes, want at most %d. Lower a limit in engine/explain/frame/frame_limits.go", size, frame.MaxFrameBytes)
	}
}
