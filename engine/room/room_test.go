package room_test

import (
	"encoding/binary"
	"slices"
	"strconv"
	"strings"
	"testing"

	"partita/engine/base/texts"
	"partita/engine/explain/frame"
	"partita/engine/kafka/assignor"
	"partita/engine/kafka/protocol"
	"partita/engine/room"
	"partita/engine/room/codec"
	"partita/engine/room/full"
	"partita/engine/room/recording"
)

// hall is a test fixture: a live room and its seats, connected without latency and driven by a fake clock.
type hall struct {
	record recording.Run
	t      testing.TB
	r      *room.Room
	now    protocol.Time
	seats  []*chair
}

type chair struct {
	seat    *room.Seat
	session room.Session
	frozen  bool
	gone    bool
	cut     bool   // if true, all packets are dropped without an error
	pages   int    // number of ToPage packets so far
	page    string // the last ToPage packet
	dead    int    // number of connections that the seat declared dead

	largest int // size of the largest packet from the room, in bytes
}

const mainScript = "topic create orders partitions=6\n"

func newHall(t testing.TB) *hall {
	t.Helper()
	h := &hall{t: t, now: 1_000_000}
	r, err := room.New(room.Config{Features: full.Features(), Code: "main", Live: true, Recorder: &h.record, Seed: 1, Start: 1_000_000, Script: mainScript,
		Broker: []protocol.ConfigEntry{{Name: "group.initial.rebalance.delay.ms", Value: "0"},
			{Name: "group.consumer.session.timeout.ms", Value: "10000"}, {Name: "group.consumer.heartbeat.interval.ms", Value: "500"}}})
	if err != nil {
		t.Fatal(err)
	}
	h.r = r
	return h
}

func (h *hall) takeSeat(settings string) *chair {
	h.t.Helper()
	timeouts := "session.timeout.ms=10s\nheartbeat.interval.ms=3000\n"
	if strings.Contains(settings, "group.protocol") || strings.Contains(settings, "share=true") {
		timeouts = "" // With group.protocol=consumer and in a share group, the coordinator sets the timeouts.
	}
	seat, err := room.NewSeat("room=main\ngroup.id=billing\ntopics=orders\n" + timeouts + settings)
	if err != nil {
		h.t.Fatal(err)
	}
	c := &chair{seat: seat, session: h.r.Open(room.Visitor{Host: "127.0.0.1"})}
	h.seats = append(h.seats, c)
	if err := seat.Order(h.now, "online"); err != nil {
		h.t.Fatal(err)
	}
	return c
}

// run advances the room and its seats by ms milliseconds, in steps of 50 ms.
func (h *hall) run(ms int64) {
	h.t.Helper()
	for end := h.now + protocol.Time(ms); h.now < end; {
		h.now += 50
		h.r.Advance(h.now, 0)
		for _, c := range h.seats {
			h.exchange(c)
		}
		if err := h.r.World().Engine().Check(); err != nil {
			h.t.Fatal(err)
		}
	}
}

func (h *hall) exchange(c *chair) {
	if c.gone || c.frozen {
		return
	}
	c.seat.Tick(h.now)
	c.seat.Draw(h.now)
	for packet := c.seat.Output(); packet != nil; packet = c.seat.Output() {
		if packet[0] == room.ToPage {
			c.pages++
			c.page = string(packet)
		} else if packet[0] == room.ToSocket {
			c.dead++
		} else if c.cut {
			continue
		} else if err := h.r.Receive(h.now, c.session, packet); err != nil {
			h.t.Fatal(err)
		}
	}
	if c.cut {
		return
	}
	h.r.DrainOutbox(c.session, func(packet []byte) {
		c.largest = max(c.largest, len(packet))
		if reply, err := codec.DecodeReply(slices.Clone(packet[1:])); packet[0] == room.FromReply && err == nil && reply.Code == protocol.PolicyViolation && reply.Reason == "" {
			h.t.Error("the room has refused the commit of an honest seat")
		}
		if err := c.seat.Receive(h.now, append([]byte(nil), packet...)); err != nil {
			h.t.Fatal(err)
		}
	})
}

// owned returns the number of partitions of each member of the group "billing", in join order.
func (h *hall) owned() []int {
	e := h.r.World().Engine()
	g, _ := e.Group("billing")
	var counts []int
	for _, m := range e.Members(g.ID, nil) {
		a, err := assignor.ParseAssignment(m.Assignment)
		if err != nil {
			h.t.Fatal(err)
		}
		n := 0
		for _, tp := range a.Partitions {
			n += len(tp.Partitions)
		}
		counts = append(counts, n)
	}
	return counts
}

func (h *hall) wantOwned(want ...int) {
	h.t.Helper()
	got := h.owned()
	if len(got) != len(want) {
		h.t.Fatalf("got %v partitions per member, want %v", got, want)
	}
	for i := range want {
		if got[i] != want[i] {
			h.t.Fatalf("got %v partitions per member, want %v", got, want)
		}
	}
}

func TestTabsShareAGroup(t *testing.T) {
	h := newHall(t)
	a, b, c := h.takeSeat(""), h.takeSeat(""), h.takeSeat("")
	h.run(15_000)
	h.wantOwned(2, 2, 2)

	t.Log("a closed tab leaves at once")
	c.gone = true
	h.r.Close(h.now, c.session, true)
	h.run(5_000)
	h.wantOwned(3, 3)

	t.Log("a frozen tab keeps its partitions until its session times out")
	b.frozen = true
	h.run(5_000)
	h.wantOwned(3, 3)
	h.run(10_000)
	h.wantOwned(6)
	if text := h.notes(); !strings.Contains(text, "session") {
		t.Errorf("no note in the frame mentions the session timeout:\n%s", text)
	}

	t.Log("thawed, it joins again")
	b.frozen = false
	h.run(10_000)
	h.wantOwned(3, 3)
	if a.pages == 0 {
		t.Error("the seat sent no ToPage packet, want at least one")
	}
}

func TestLostSocketIsNotALeave(t *testing.T) {
	h := newHall(t)
	h.takeSeat("")
	b := h.takeSeat("")
	h.run(15_000)
	b.gone = true
	h.r.Close(h.now, b.session, false)
	h.run(4_000)
	h.wantOwned(3, 3)
	h.run(12_000)
	h.wantOwned(6)
}

func TestTabsProcessEveryRecordOnceInOrder(t *testing.T) {
	h := newHall(t)
	a, b := h.takeSeat(""), h.takeSeat("")
	h.run(15_000)
	h.script("producer add p1 topic=orders rate=200/s keys=truck-1..truck-20")
	h.run(10_000)
	h.script("producer remove p1")
	h.run(5_000)
	seen := map[string]int{}
	for _, c := range []*chair{a, b} {
		for _, line := range strings.Split(string(c.seat.AppendHistory(nil)), "\n")[1:] {
			if f := strings.Split(line, ","); len(f) == 6 {
				seen[f[2]+"-"+f[3]]++
			}
		}
	}
	total := 0
	id, _ := h.r.World().Engine().Topic("orders")
	for p := range protocol.Partition(6) {
		view, _ := h.r.World().Engine().Partition(id.ID, p)
		total += int(view.LogEnd)
	}
	if total < 1500 || len(seen) != total {
		t.Errorf("%d records were written and %d distinct records processed, want equal counts of at least 1500", total, len(seen))
	}
}

func (h *hall) script(lines string) {
	h.t.Helper()
	for _, result := range h.r.Script(h.now, lines) {
		if result.Error != "" {
			h.t.Fatalf("line %s failed: %s", result.Text, result.Error)
		}
	}
}

// notes returns an encoded frame as a string, so that a test can search it for event sentences (notes).
func (h *hall) notes() string {
	return string(h.r.Frame(nil, 24, ""))
}

func TestPacketsThatBreakTheProtocol(t *testing.T) {
	h := newHall(t)
	hello := []byte{room.ToHello, room.Version, room.RoleViewer, 0}
	for name, packets := range map[string][][]byte{
		"empty":            {{}},
		"no hello":         {{room.ToPull, 1, 0}},
		"wrong version":    {{room.ToHello, 99, 0, 0}},
		"wrong role":       {{room.ToHello, room.Version, 9, 0}},
		"short hello":      {{room.ToHello}},
		"twice":            {hello, hello},
		"unknown type":     {hello, {200}},
		"short pull":       {hello, {room.ToPull, 1}},
		"short script":     {hello, {room.ToScript, 1}},
		"viewer's command": {hello, {room.ToCommand, 1, 2, 3, 4, 5, 6, 7, 8, 9}},
		"garbage command":  {room.AppendHello(nil, room.Hello{Role: room.RoleTab}), {room.ToCommand, 1, 2, 3, 4, 5, 6, 7, 8, 255, 255}},
		"too long":         {hello, make([]byte, room.MaxPacket+1)},
	} {
		s := h.r.Open(room.Visitor{Host: "test"})
		var err error
		for _, p := range packets {
			if err = h.r.Receive(h.now, s, p); err != nil {
				break
			}
		}
		if err == nil {
			t.Errorf("%s: the packets were accepted, want an error", name)
		}
		h.r.Close(h.now, s, false)
	}
}

func TestScriptPacketAnswersEachLine(t *testing.T) {
	h := newHall(t)
	s := h.r.Open(room.Visitor{Host: "test"})
	h.send(s, room.ToHello, room.Version, room.RoleViewer, 0)
	h.send(s, append([]byte{room.ToScript, 7, 0, 0, 0}, "topic create <script>\ntopic create fine\nnonsense"...)...)
	var results []byte
	h.r.DrainOutbox(s, func(p []byte) {
		if p[0] == room.FromResult {
			results = append(results, p...)
		}
	})
	text := string(results)
	if !strings.Contains(text, "INVALID_TOPIC_EXCEPTION") || !strings.Contains(text, "nonsense") || results[1] != 7 {
		t.Errorf("got results %q, want request number 7 and an error for each of the two wrong lines", text)
	}
	if _, ok := h.r.World().Engine().Topic("fine"); !ok {
		t.Error("the line after a failed one did not run")
	}
}

func (h *hall) send(s room.Session, packet ...byte) {
	h.t.Helper()
	if err := h.r.Receive(h.now, s, packet); err != nil {
		h.t.Fatal(err)
	}
}

func TestFrameIsSharedUntilTheWorldChanges(t *testing.T) {
	h := newHall(t)
	first := h.r.Frame(nil, 25, "")
	if string(h.r.Frame(nil, 24, "")) != string(first) {
		t.Error("viewports of 24 and 25 cells got different frames, want the same cached frame")
	}
	if first[0] != room.FromFrame || binary.LittleEndian.Uint32(first[1:]) != frame.FrameVersion {
		t.Errorf("the frame packet begins with %v, want FromFrame and FrameVersion", first[:5])
	}
	h.script("send orders hello key=truck-7")
	h.run(1000)
	if string(h.r.Frame(nil, 24, "")) == string(first) {
		t.Error("the frame did not change after a record was sent")
	}
}

func TestPlaygroundClock(t *testing.T) {
	r, err := room.New(room.Config{Features: full.Features(), Seed: 1, Script: "topic create orders partitions=1"})
	if err != nil {
		t.Fatal(err)
	}
	step := func(to protocol.Time) protocol.Time {
		r.Advance(to, 0)
		return r.World().Now()
	}
	line := func(text string) string {
		results := r.Script(0, text)
		return results[0].Error
	}
	if got := step(100); got != 100 {
		t.Errorf("at speed 1: got time %d, want 100", got)
	}
	if got := step(60_000); got != 600 {
		t.Errorf("after a long gap between calls: got time %d, want 600 (one step of at most 500 ms)", got)
	}
	line("speed 10")
	if got := step(60_100); got != 1600 {
		t.Errorf("at speed 10: got time %d, want 1600", got)
	}
	line("pause")
	if got := step(60_200); got != 1600 {
		t.Errorf("while paused: got time %d, want 1600", got)
	}
	line("play")
	line("speed 0.01")
	for at := protocol.Time(60_201); at <= 60_300; at++ {
		step(at)
	}
	if got := r.World().Now(); got != 1601 && got != 1602 {
		t.Errorf("at speed 0.01: got time %d, want 1601 or 1602", got)
	}
	if line("speed 1000") == "" {
		t.Error("speed 1000 was accepted, want an error")
	}
}

func FuzzReceive(f *testing.F) {
	f.Add(room.AppendHello(nil, room.Hello{Role: room.RoleTab, Name: "a"}), []byte{room.ToPull, 24, 0, 'x'})
	f.Add(room.AppendHello(nil, room.Hello{Role: room.RoleTab}), []byte{room.ToCommand, 1, 0, 0, 0, 0, 0, 0, 0, 1, 2, 3})
	f.Add([]byte{room.ToHello, room.Version, room.RoleViewer, 0}, append([]byte{room.ToScript, 1, 0, 0, 0}, "consumer add c1 topics=orders group=g"...))
	f.Add([]byte{}, []byte{room.ToBye})
	f.Fuzz(func(t *testing.T, first, second []byte) {
		r, err := room.New(room.Config{Features: full.Features(), Live: true, Start: 1, Script: mainScript})
		if err != nil {
			t.Fatal(err)
		}
		s := r.Open(room.Visitor{Host: "fuzz"})
		for _, p := range [][]byte{first, second} {
			if r.Receive(2, s, p) != nil {
				break
			}
		}
		r.Advance(1000, 10_000)
		r.Frame(nil, 24, "")
		r.DrainOutbox(s, func([]byte) {})
		r.Close(1001, s, true)
		if err := r.World().Engine().Check(); err != nil {
			t.Fatal(err)
		}
	})
}

// TestAsk asks "why" about every event sentence (note) of a simulation. It checks that the frame and the world
// give each note the same number.
func TestAsk(t *testing.T) {
	r, err := room.New(room.Config{Features: full.Features(), Script: mainScript + "\nconsumer add c1 group=g topics=orders process=10ms\nadvance 10s\nconsumer crash c1\nadvance 60s\nseek 5s\nseek 70s"})
	if err != nil {
		t.Fatal(err)
	}
	id := r.Open(room.Visitor{Host: ""})
	if err := r.Receive(0, id, []byte{room.ToHello, room.Version, room.RoleViewer, 0}); err != nil {
		t.Fatal(err)
	}
	r.NextPacket(id) // discard the FromWelcome packet
	ask := func(question string) (failed bool, answer string) {
		t.Helper()
		if err := r.Receive(0, id, append([]byte{room.ToAsk, 7, 0, 0, 0}, question...)); err != nil {
			t.Fatal(err)
		}
		packet := r.NextPacket(id)
		if len(packet) < 6 || packet[0] != room.FromAnswer || packet[1] != 7 {
			t.Fatalf("got packet %q, want FromAnswer with request number 7", packet)
		}
		return packet[5] != 0, string(packet[6:])
	}
	notes := r.Picture(24, "").Notes
	if len(notes) < 5 {
		t.Fatalf("got %d notes, want at least 5", len(notes))
	}
	for _, n := range notes {
		failed, answer := ask("why note " + strconv.FormatInt(n.Seq, 10))
		if failed || !strings.Contains(answer, "\t"+n.Text+"\t") {
			t.Errorf("the answer about note %q failed or does not quote the note: %s", n.Text, answer)
		}
	}
	if failed, answer := ask("why nothing"); !failed || answer == "" {
		t.Errorf("why nothing: got %s, want a failure with a message", answer)
	}
	if failed, _ := ask("what"); !failed {
		t.Error("an unknown question was answered, want a failure")
	}
}

// TestAskAboutTabs checks that questions can refer to tabs by the names shown in frames. It also asks about the
// group after a frozen tab has timed out.
func TestAskAboutTabs(t *testing.T) {
	h := newHall(t)
	a := h.takeSeat("")
	h.takeSeat("")
	h.run(3000)
	h.script("send orders a key=k\nsend orders b")
	h.run(3000)
	for _, m := range h.r.Picture(24, "").Groups[0].Members {
		answer, err := h.r.Ask("why member billing " + m.Name)
		if err != nil || !strings.Contains(texts.Plain(answer), "6 / 2 = 3 each") || !strings.Contains(answer, "joins") {
			t.Errorf("why member %s: got error %v and answer %s, want an explanation of its join and its share of partitions", m.Name, err, answer)
		}
	}
	a.frozen = true
	h.run(15_000)
	answer, err := h.r.Ask("why group billing")
	if err != nil || !strings.Contains(answer, "within its session timeout") {
		t.Errorf("why group: got error %v and answer %s, want a mention of the session timeout", err, answer)
	}
	answer, err = h.r.Ask("settings topic orders")
	if err != nil || !strings.Contains(answer, "min.insync.replicas\t1\t1\t[1,...]\tk\t") {
		t.Errorf("settings topic: got error %v and answer %s, want a row for min.insync.replicas", err, answer)
	}
	if answer, err := h.r.Ask("complete kafka-topics --des"); err != nil || !strings.HasPrefix(answer, "--des\n--describe\t") {
		t.Errorf("complete: got error %v and answer %s, want --describe", err, answer)
	}
	if answer, err := h.r.Ask("means topic config orders retention.ms=1"); err != nil || !strings.Contains(texts.Plain(answer), "retention.ms=1\n\n\nretention.ms\tA segment") {
		t.Errorf("means: got error %v and answer %q, want Kafka's command, no problem, and the setting", err, answer)
	}
	if answer, err := h.r.Ask("same topic delete orders"); err != nil || !strings.HasSuffix(answer, "--delete --topic orders") {
		t.Errorf("same: got error %v and answer %s, want the kafka-topics command that deletes orders", err, answer)
	}
	if err := h.r.Receive(h.now, a.session, append([]byte{room.ToAsk, 1, 0, 0, 0}, strings.Repeat("x", 20_000)...)); err != nil {
		t.Errorf("a very long question ended the session with %v, want no error", err)
	}
}

// TestGoalsReachThePage checks that the frames of a live room show the users' goals (script command "goal") and
// their progress.
func TestGoalsReachThePage(t *testing.T) {
	h := newHall(t)
	h.script("goal \"Two tabs share the work\" group billing members=2 state=Stable idle=0")
	h.takeSeat("name=ann")
	h.run(3000)
	if g := h.r.Picture(24, "").Goals; len(g) != 1 || g[0].Reached != -1 || texts.Plain(g[0].Missing) != "members is 1, goal: 2" {
		t.Errorf("with one tab: got goals %+v, want one open goal that lacks a member", g)
	}
	h.takeSeat("name=bob")
	h.run(9000)
	if g := h.r.Picture(24, "").Goals; len(g) != 1 || g[0].Reached < 1_003_000 || g[0].Missing != "" {
		t.Errorf("with two tabs: got goals %+v, want one reached goal", g)
	}
}
