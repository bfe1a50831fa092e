package room_test

import (
	"slices"
	"strings"
	"testing"

	"partita/engine/group"
	"partita/engine/kafka/assignor"
	"partita/engine/kafka/protocol"
	"partita/engine/room"
	"partita/engine/room/full"
	"partita/engine/script"
)

var protocols = []string{"eager", "cooperative", "consumer"}

// newLiveRoom returns a room as a server makes it for a class.
func newLiveRoom(t *testing.T) *audit {
	t.Helper()
	h := &hall{t: t, now: 1_000_000}
	config := room.Config{Features: full.Features(), Code: "main", Seed: 1, Start: h.now, Recorder: &h.record, Script: script.ParticipantsRules}
	config.Cluster.Brokers, config.Broker = 3, []protocol.ConfigEntry{{Name: "authorizer.class.name", Value: "org.apache.kafka.metadata.authorizer.StandardAuthorizer"}}
	var err error
	if h.r, err = room.NewLive(config); err != nil {
		t.Fatal(err)
	}
	return newAudit(h)
}

// startedRoom returns a room in its opening state with a protocol, and with a participant's tab for each name.
func startedRoom(t *testing.T, protocol string, tabs ...string) *audit {
	t.Helper()
	a := newLiveRoom(t)
	a.must("room start", "group protocol billing "+protocol)
	for _, name := range tabs {
		a.seatVisitor(student, name, name)
		a.must("seat set " + name + " process=200ms")
	}
	a.run(8000)
	return a
}

// wantReaders checks that billing is stable, that its members are the named ones, and that they share the partitions.
func (a *audit) wantReaders(names string) {
	a.t.Helper()
	var got []string
	for _, m := range a.members() {
		got = append(got, m.ClientID)
	}
	slices.Sort(got)
	g, _ := a.r.World().Engine().Group("billing")
	if strings.Join(got, " ") != names || g.State != protocol.GroupStable || slices.Max(a.owned())-slices.Min(a.owned()) > 1 {
		a.t.Fatalf("billing is %v with the members %v, want it stable and balanced with %s", g.State, got, names)
	}
}

func isClassic(m group.MemberView) bool { return !m.Modern }

func (a *audit) wantProtocol(name string) {
	a.t.Helper()
	g, _ := a.r.World().Engine().Group("billing")
	got := map[string]string{"range": "eager", "cooperative-sticky": "cooperative"}[g.Protocol]
	if g.Kind == protocol.GroupConsumer && !slices.ContainsFunc(a.members(), isClassic) {
		got = "consumer"
	}
	if got != name {
		a.t.Fatalf("billing has the protocol %q, want %s", got, name)
	}
}

func (a *audit) wantRepeats(some bool) {
	a.t.Helper()
	if _, again := a.truth(); again > 0 != some {
		a.t.Errorf("%d records were processed again, want some: %v", again, some)
	}
}

func TestRoomOpensAlive(t *testing.T) {
	a := newLiveRoom(t)
	acls := len(a.r.World().Engine().ACLs())
	a.must("room open")
	a.wantReaders("Heron Lynx Otter")
	a.wantProtocol("eager")
	times, _ := a.truth()
	for p := range protocol.Partition(room.TabsPartitions) {
		if times[place{p, 9}] != 1 {
			t.Errorf("partition %d has fewer than ten processed records at once", p)
		}
	}
	if w := a.r.World(); w.Now() != a.now || len(w.Engine().ACLs()) != acls {
		t.Errorf("the room is at %d with %d ACLs, want %d and %d", w.Now(), len(w.Engine().ACLs()), a.now, acls)
	}

	t.Log("Start again removes what came since, and a tab joins again")
	a.seatVisitor(student, "a", "Ann")
	a.must("group add billing", "group add audit", "group protocol billing consumer", "topic create other", "member freeze billing Ann")
	a.run(3000)
	a.must("room start")
	a.run(4000)
	a.wantReaders("Ann Heron Lynx Otter")
	a.wantProtocol("eager")
	a.must("group add billing", "group add audit")
	a.run(6000)
	a.wantReaders("Ann Heron Lynx Otter Wren")
	a.must("expect group audit members=1")
	a.wantSameInReplay()
	if a.runAs(student, "room start") == "" {
		t.Error("a participant could start the room again")
	}
}

func TestUsedRoomGetsNoClients(t *testing.T) {
	for name, use := range map[string]func(a *audit){
		"a record":   func(a *audit) { a.must("send orders tea"); a.run(1000) },
		"a topic":    func(a *audit) { a.must("topic create other") },
		"a tab":      func(a *audit) { a.seatVisitor(student, "a", "Ann") },
		"a consumer": func(a *audit) { a.must("group add billing") },
		"a class":    func(a *audit) { a.r.HasClass = true },
		"a client":   func(a *audit) { a.r.CloseWire(a.now, a.connect("kcat")) },
	} {
		a := newLiveRoom(t)
		if use(a); a.shows("room open") != "" || a.r.World().Producer("shop") != nil {
			t.Errorf("a room with %s was started", name)
		}
	}
}

func TestStartKeepsTheDataOfRealClients(t *testing.T) {
	a := newLiveRoom(t)
	kcat := a.connect("kcat")
	if wrong := a.runAs(teacher, "room start"); !strings.Contains(wrong, "is connected") {
		t.Errorf("with a connected client, got the error %q", wrong)
	}
	a.r.CloseWire(a.now, kcat)
	a.must("room start")
	app := a.connect("app")
	a.r.Submit(a.now, 0, app, 1, &protocol.CreateTopic{Name: "mine", Partitions: 1})
	a.r.CloseWire(a.now, app)
	if wrong := a.runAs(teacher, "room start"); !strings.Contains(wrong, "has written") {
		t.Errorf("with a client's topic, got the error %q", wrong)
	}
}

// TestEverySwitchOfProtocol goes through all six changes, with dynamic and static members of both kinds.
func TestEverySwitchOfProtocol(t *testing.T) {
	for _, lines := range []string{"", "consumer set Lynx group.instance.id=Lynx;seat set Ann group.instance.id=Ann"} {
		a := startedRoom(t, "eager", "Ann", "Bo")
		if lines != "" {
			a.must(strings.Split(lines, ";")...)
			a.run(5000)
		}
		for _, to := range []string{"cooperative", "consumer", "eager", "consumer", "cooperative", "eager"} {
			t.Log(lines, to)
			a.must("group protocol billing " + to)
			a.run(9000)
			a.wantReaders("Ann Bo Heron Lynx Otter")
			a.wantProtocol(to)
		}
		if got := a.r.World().Consumer("Heron").Config().SessionTimeoutMs; got != 10_000 {
			t.Errorf("session.timeout.ms is %d after the switches, want 10000", got)
		}
		a.wantSameInReplay()
	}
}

// TestSwitchLeavesNobodyBehind switches a group whose members offer only range, and cannot all close.
func TestSwitchLeavesNobodyBehind(t *testing.T) {
	for _, to := range protocols[1:] {
		a := startedRoom(t, "eager", "Ann")
		a.must("group add billing")
		for _, name := range []string{"Heron", "Lynx", "Otter", "Wren"} {
			a.must("consumer set " + name + " partition.assignment.strategy=range group.instance.id=" + strings.TrimPrefix(name, "Wren"))
		}
		a.run(8000)
		a.must("consumer freeze Heron", "consumer crash Lynx", "group protocol billing "+to)
		a.run(8000)
		a.wantReaders("Ann Heron Otter Wren")
		a.wantProtocol(to)
	}
}

func TestRealClientCannotFollow(t *testing.T) {
	a := startedRoom(t, "eager")
	a.wire("kcat", "partition.assignment.strategy=range,roundrobin")
	a.run(5000)
	if wrong := a.runAs(teacher, "group protocol billing cooperative"); !strings.Contains(wrong, "kcat has no assignor") {
		t.Errorf("got the error %q, want a refusal that names kcat", wrong)
	}
	if said := a.shows("group protocol billing consumer"); !strings.Contains(said, "kcat keeps its own protocol") {
		t.Errorf("got the output %q, want a notice that names kcat", said)
	}
	a.run(8000)
	a.wantReaders("Heron Lynx Otter kcat")
}

// TestStories plays each story under each protocol, for a simulated consumer and for a tab.
func TestStories(t *testing.T) {
	for _, p := range protocols {
		for _, kind := range [][3]string{{"consumer", "Lynx", "Ann Heron Otter"}, {"seat", "Ann", "Heron Lynx Otter"}} {
			t.Run(p+" "+kind[0], func(t *testing.T) {
				a, all, others := startedRoom(t, p, "Ann"), "Ann Heron Lynx Otter", kind[2]
				words := strings.NewReplacer("consumer close", "consumer leave", "seat freeze", "member freeze billing", "seat thaw", "member thaw billing", "Ann clean", "Ann")
				play := func(verb, rest string, ms int64, readers string) {
					t.Helper()
					a.must(words.Replace(kind[0] + " " + verb + " " + kind[1] + rest))
					a.run(ms)
					a.wantReaders(readers)
				}
				play("close", "", 4000, others)
				play("restart", "", 6000, all)
				play("set", " group.instance.id=one", 8000, all)
				generation := a.generation()
				if play("restart", " clean", 4000, all); a.generation() != generation {
					t.Error("the restart of a static member caused a rebalance")
				}
				play("set", " group.instance.id=", 16_000, all)
				play("crash", "", 13_000, others)
				play("restart", "", 6000, all)
				play("freeze", "", 13_000, others)
				play("thaw", "", 8000, all)
				play("set", " process=40s", 35_000, others)
				play("set", " process=200ms", 25_000, all)
				a.wantSameInReplay()
			})
		}
	}
}

// TestClosedTabCommits closes a tab with and without time for its last requests. Nothing is processed again. A crash
// at the same moment shows that the tab had records to commit.
func TestClosedTabCommits(t *testing.T) {
	for _, p := range protocols {
		for _, how := range []string{"close", "ended early", "crash"} {
			t.Run(p+" "+how, func(t *testing.T) {
				a := newLiveRoom(t)
				a.must("group protocol billing "+p, "producer add shop topic=orders rate=6/s keys=truck-*")
				a.seatVisitor(student, "a", "Ann")
				bo := a.seatVisitor(student, "b", "Bo")
				a.run(9000)
				if how != "ended early" {
					bo.seat.Order(a.now, how)
				}
				a.exchange(bo)
				bo.gone = true
				a.r.Close(a.now, bo.session, true)
				a.run(4000)
				a.wantReaders("Ann")
				a.wantRepeats(how == "crash")
				a.must("expect lost billing 0")
				a.wantSameInReplay()
			})
		}
	}
}

func TestClosedTabWithoutAutoCommit(t *testing.T) {
	a := newLiveRoom(t)
	a.must("producer add shop topic=orders rate=6/s keys=truck-*")
	ann := a.sit("Ann", "commit=none")
	a.run(9000)
	a.closeTab(ann)
	a.must("expect committed billing orders-0 0", "expect committed billing orders-1 0")
}

// TestTabCannotClaimPartitions lets a participant's tab join a cooperative group as the owner of all partitions.
func TestTabCannotClaimPartitions(t *testing.T) {
	a := startedRoom(t, "cooperative")
	all := assignor.Subscription{Topics: []string{"orders"}, Generation: 1 << 30,
		Owned: []assignor.TopicPartitions{{Topic: "orders", Partitions: []int32{0, 1, 2, 3, 4, 5}}}}
	join := joinRequest()
	join.Protocols = []protocol.JoinProtocol{{Name: "cooperative-sticky", Metadata: all.Append(nil, assignor.ProtocolVersion)}}
	id := a.guest("Mallory", "").join(join)
	for _, m := range a.r.World().Engine().Subscriptions(a.groupID()) {
		if s, _ := assignor.ParseSubscription(m.Metadata); m.Member == id && (len(s.Owned) > 0 || s.Generation > a.generation()) {
			t.Errorf("the group leader gets the claim %+v", s)
		}
	}
	if len(a.members()) != 4 {
		t.Error("the tab did not join")
	}
}
