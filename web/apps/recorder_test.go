package apps

import (
	"slices"
	"testing"

	"partita/engine/explain/diagnosis"
	"partita/engine/kafka/batch"
	"partita/engine/kafka/protocol"
	"partita/engine/room"
	"partita/engine/room/full"
)

// liveRoom is a room in virtual time, with a recorder and a tracker.
type liveRoom struct {
	*room.Room
	recorder Recorder
	tracker  Tracker
	now      protocol.Time
	joined   *protocol.JoinGroupReply
}

func newLiveRoom(t *testing.T, script string) *liveRoom {
	t.Helper()
	made, err := room.NewLive(room.Config{Features: full.Features(), Code: "main", Start: 1_000_000, Script: script})
	if err != nil {
		t.Fatal(err)
	}
	r := &liveRoom{Room: made, now: 1_000_000}
	r.OnAppended = func(ev *protocol.Event) { r.recorder.NoteAppend(r.World().Engine(), ev) }
	r.OnWire = func(reply *protocol.Reply) {
		if reply.Code != protocol.None {
			t.Errorf("a command failed with %v", reply.Code)
		}
		if joined, ok := reply.Body.(*protocol.JoinGroupReply); ok {
			r.joined = joined
		}
	}
	return r
}

func (r *liveRoom) connect(client string) room.Session {
	s := r.OpenWire()
	r.Submit(r.now, 0, s, 1, &protocol.Authenticate{Principal: "User:ANONYMOUS", ClientID: client})
	return s
}

// join makes a recorded member the only member of its group, and returns the member's connection.
func (r *liveRoom) join(g *Group, m *Member) room.Session {
	s := r.connect(m.Client)
	r.Submit(r.now, 0, s, 1, &protocol.JoinGroup{Group: g.Name, ClientID: m.Client, ProtocolType: g.ProtocolType, Version: 3, SessionTimeoutMs: 60_000,
		RebalanceTimeoutMs: 60_000, Protocols: []protocol.JoinProtocol{{Name: g.Protocol, Metadata: m.Subscription}}})
	r.observe(10_000)
	r.Submit(r.now, 0, s, 1, &protocol.SyncGroup{Group: g.Name, Member: r.joined.Member, Generation: r.joined.Generation,
		Assignments: []protocol.MemberAssignment{{Member: r.joined.Member, Bytes: m.Assignment}}})
	return s
}

// observe advances the room, and returns the picture of its first application, or nil.
func (r *liveRoom) observe(ms protocol.Time) *App {
	for end := r.now + ms; r.now < end; { // a live room does not follow a long jump of its clock at once
		r.now += 100
		r.Advance(r.now, 0)
	}
	if c := r.recorder.Observe(r.World(), &r.tracker); c != nil {
		if report := r.tracker.Update(c); report != nil {
			return report.Apps[0]
		}
	}
	return nil
}

// TestWorkerInRoom joins a room with the recorded bytes of a worker of Kafka Connect.
func TestWorkerInRoom(t *testing.T) {
	recording := readRecording(t, "connect")
	c := recording[slices.IndexFunc(recording, func(c *Cluster) bool { return c.group("connect-copy") != nil && c.Groups[0].Stable })]
	r := newLiveRoom(t, "topic create lines partitions=1")
	worker := r.join(&c.Groups[0], &c.Groups[0].Members[0])
	r.observe(1000)
	var records batch.Builder
	records.Reset(nil)
	for range 30 {
		records.Add(int64(r.now), nil, []byte("line"), nil)
	}
	lines, _ := r.World().Engine().Topic("lines")
	r.Submit(r.now, 0, r.connect("connector-producer-lines-0"), 0, &protocol.Produce{Topic: lines.ID, Acks: 1, Batch: records.Finish()})
	r.observe(1000)
	wantText(t, r.observe(30_000), "connect-cluster runs 2 connectors on 1 worker.", "lines -> lines: 0/s")
	if report := diagnosis.Of(r.World()); report.Verdict != diagnosis.Well {
		t.Errorf("a worker reads no topic, but the diagnosis reports %q", report.Causes[0].Text)
	}
	r.CloseWire(r.now, worker)
	wantText(t, r.observe(1000), "No instance of connect-cluster runs.", "rest of the session timeout: under 1 s out of ")
}

// TestSimulatedConsumersAreNoApplication checks that a script's dead letter topic does not cover the stage of a class.
func TestSimulatedConsumersAreNoApplication(t *testing.T) {
	r := newLiveRoom(t, "topic create orders-dlt\nconsumer add c1 group=billing topics=orders")
	if app := r.observe(10_000); app != nil {
		t.Errorf("got an application:\n%s", formatApp(app))
	}
}
