package room_test

import (
	"bytes"
	"math"
	"strings"
	"testing"

	"partita/engine/base/texts"
	"partita/engine/kafka/assignor"
	"partita/engine/kafka/protocol"
	"partita/engine/room"
	"partita/engine/room/full"
)

// joinRequest returns a valid JoinGroup request for the group "billing", with the longest possible timeouts.
func joinRequest(topics ...string) *protocol.JoinGroup {
	subscription := assignor.Subscription{Topics: topics, Generation: -1}
	return &protocol.JoinGroup{Group: "billing", ProtocolType: "consumer", SessionTimeoutMs: 1_800_000, RebalanceTimeoutMs: math.MaxInt32,
		Protocols: []protocol.JoinProtocol{{Name: "range", Metadata: subscription.Append(nil, assignor.ProtocolVersion)}}}
}

// join sends a JoinGroup request twice, as KIP-394 demands, and returns the member id.
func (g *guest) join(cmd *protocol.JoinGroup) string {
	g.h.t.Helper()
	reply := g.request(cmd)
	if reply == nil || reply.Code != protocol.MemberIDRequired {
		g.h.t.Fatalf("got reply %+v to the first JoinGroup, want MEMBER_ID_REQUIRED", reply)
	}
	cmd.Member = reply.Body.(*protocol.JoinGroupReply).Member
	g.request(cmd)
	return cmd.Member
}

func (h *hall) generation() int32 {
	g, _ := h.r.World().Engine().Group("billing")
	return g.Generation
}

func (h *hall) groupID() protocol.GroupID {
	g, _ := h.r.World().Engine().Group("billing")
	return g.ID
}

// TestATabCannotStallTheGroup lets a participant's tab ask for endless timeouts and then misbehave. An honest seat
// must get all partitions within the room's timeouts.
func TestATabCannotStallTheGroup(t *testing.T) {
	for name, attack := range map[string]func(eve *guest) (everySecond func()){
		"sends heartbeats and never rejoins": func(eve *guest) func() {
			member := eve.join(joinRequest("orders"))
			generation := eve.h.generation()
			eve.request(&protocol.SyncGroup{Group: "billing", Member: member, Generation: generation})
			return func() { eve.request(&protocol.Heartbeat{Group: "billing", Member: member, Generation: generation}) }
		},
		"joins with large subscriptions": func(eve *guest) func() {
			subscription := assignor.Subscription{UserData: make([]byte, 130_000), Generation: -1}
			for _, name := range []string{"a", "b", "c", "d", "e", "f", "g", "h", "i"} {
				cmd := joinRequest()
				cmd.Instance, cmd.Protocols[0].Metadata = name, subscription.Append(nil, assignor.ProtocolVersion)
				eve.h.guest(name, "").request(cmd)
			}
			eve.h.run(4000)
			for _, m := range eve.h.r.World().Engine().Subscriptions(eve.h.groupID()) {
				if len(m.Metadata) > 1000 {
					t.Errorf("the group keeps a subscription of %d bytes", len(m.Metadata))
				}
			}
			return func() {}
		},
		"falls silent as a static member": func(eve *guest) func() {
			cmd := joinRequest("orders")
			cmd.Instance = "desk"
			eve.request(cmd)
			return func() {}
		},
		"never revokes its partitions (KIP-848)": func(eve *guest) func() {
			beat := &protocol.ConsumerGroupHeartbeat{Group: "billing", Member: "eve", RebalanceTimeoutMs: math.MaxInt32, Subscribed: true, Topics: []string{"orders"}, Owns: true}
			epoch := eve.request(beat).Body.(*protocol.ConsumerGroupHeartbeatReply).Epoch
			return func() {
				eve.request(&protocol.ConsumerGroupHeartbeat{Group: "billing", Member: "eve", Epoch: epoch, RebalanceTimeoutMs: -1})
			}
		},
	} {
		h := newHall(t)
		everySecond := attack(h.guest("eve", ""))
		ann := h.seatVisitor(student, "a", "Ann")
		for range 65 {
			everySecond()
			h.run(1000)
		}
		if !ann.showsPlainText("You own 6 of 6") {
			t.Errorf("a tab %s: after a minute the members are %s, want Ann alone with all partitions", name, h.names())
		}
	}
}

// TestTheRoomAssignsForAParticipant checks that a participant's tab, as the group leader, can neither withhold
// partitions nor subscribe to other topics.
func TestTheRoomAssignsForAParticipant(t *testing.T) {
	h := newHall(t)
	h.runAs(teacher, "topic create exams partitions=2")
	eve, cmd := h.guest("eve", ""), joinRequest("exams")
	member := eve.join(cmd)
	ann := h.seatVisitor(student, "a", "Ann")
	eve.request(cmd)
	reply := eve.request(&protocol.SyncGroup{Group: "billing", Member: member, Generation: h.generation()})
	h.run(3000)
	if !ann.showsPlainText("You own 3 of 6") {
		t.Error("the group leader assigned nothing, and Ann did not get her 3 partitions")
	}
	if got := reply.Body.(*protocol.SyncGroupReply).Assignment; !bytes.Contains(got, []byte("orders")) || bytes.Contains(got, []byte("exams")) {
		t.Errorf("got assignment %q for a subscription to exams, want only partitions of orders", got)
	}
}

// TestATabCreatesNothing checks that no command of a participant's tab creates a topic or a group, or locks other
// seats out of their group.
func TestATabCreatesNothing(t *testing.T) {
	h := newHall(t)
	otherGroup, otherAssignor, otherType := joinRequest("orders"), joinRequest("orders"), joinRequest("orders")
	otherGroup.Group, otherGroup.Instance = "mine", "desk"
	otherAssignor.Protocols[0].Name, otherAssignor.Instance = "roundrobin", "desk"
	otherType.ProtocolType, otherType.Instance = "connect", "desk"
	eve := h.guest("eve", "")
	for _, cmd := range []protocol.Command{
		&protocol.Metadata{Names: []string{"a", "b", "c"}, Create: true},
		&protocol.FindCoordinator{Key: "t", Transactional: true},
		otherGroup, otherAssignor, otherType,
		&protocol.ConsumerGroupHeartbeat{Group: "mine", Member: "eve", RebalanceTimeoutMs: 1000, Subscribed: true, Topics: []string{"orders"}, Owns: true},
		&protocol.ShareGroupHeartbeat{Group: "billing", Member: "eve", Topics: []string{"orders"}},
		&protocol.OffsetCommit{Group: "mine", Member: "eve", Generation: -1, Offsets: []protocol.CommitOffset{{Topic: "orders"}}},
	} {
		eve.request(cmd)
		h.run(500)
		e := h.r.World().Engine()
		_, topic := e.Topic("a")
		_, transactions := e.Topic("__transaction_state")
		_, group := e.Group("mine")
		if topic || transactions || group || h.names() != "" {
			t.Fatalf("the room accepted %+v from a participant. Refuse it in restrict (engine/room/tab_rules.go)", cmd)
		}
	}
	if !h.seatVisitor(student, "a", "Ann").showsPlainText("You own 6 of 6") {
		t.Error("an honest seat got no partitions afterwards")
	}
}

// TestOneTabHasFewMembers checks that a participant's tab cannot fill the group with members.
func TestOneTabHasFewMembers(t *testing.T) {
	h := newHall(t)
	eve := h.guest("eve", "")
	for range 50 {
		eve.join(joinRequest("orders"))
	}
	if n := len(h.members()); n > 3 {
		t.Errorf("one tab has %d members, want at most 3", n)
	}
}

// TestSeatsReadTheRoomsTopics checks that the tabs switch topics when their topic is replaced, and after the
// script line "seat topics".
func TestSeatsReadTheRoomsTopics(t *testing.T) {
	h := newHall(t)
	ann := h.seatVisitor(student, "a", "Ann")
	for _, step := range []struct{ lines, want string }{
		{"topic create exams partitions=2", "You own 6 of 6"},
		{"topic delete orders\ntopic create trucks partitions=4", "You own 4 of 4"},
		{"topic create orders partitions=5", "You own 5 of 5"},
		{"seat topics exams,orders", "You own 7 of 7"},
	} {
		h.r.Script(h.now, step.lines)
		if h.run(11_000); !ann.showsPlainText(step.want) {
			t.Errorf("after %q the seat does not say %q", step.lines, step.want)
		}
	}
	if wrong := h.runAs(teacher, "seat topics nothing"); !strings.Contains(wrong, "does not exist") {
		t.Errorf("got error %q for an unknown topic, want \"does not exist\"", wrong)
	}
	r, err := room.NewPrepared(room.Config{Features: full.Features(), Code: "main", Seed: 1, Start: h.now}, "# no orders\ntopic create trucks partitions=2\nproducer add p1 topic=trucks rate=5/s")
	if err != nil {
		t.Fatal(err)
	}
	h = &hall{t: t, r: r, now: h.now}
	ann = h.seatVisitor(student, "a", "Ann")
	if h.run(5000); !ann.showsPlainText("You own 2 of 2") || ann.showsPlainText("no records yet") {
		t.Error("in a room whose script creates only the topic trucks, a seat does not read trucks")
	}
}

// TestIntrudersAreNamed lets a Kafka user remove or replace a tab's member. The headline and the tabs must name
// that user, although a rebalance follows.
func TestIntrudersAreNamed(t *testing.T) {
	for settings, attack := range map[string]func(member string) protocol.Command{
		"": func(member string) protocol.Command {
			return &protocol.LeaveGroup{Group: "billing", Members: []protocol.LeavingMember{{Member: member}}}
		},
		"group.protocol=consumer": func(member string) protocol.Command {
			return &protocol.ConsumerGroupHeartbeat{Group: "billing", Member: member, Epoch: -1, RebalanceTimeoutMs: -1}
		},
		"group.instance.id=desk": func(string) protocol.Command {
			cmd := joinRequest("orders")
			cmd.Instance = "desk"
			return cmd
		},
	} {
		h := newHall(t)
		ann := h.takeSeat("name=Ann\n" + settings)
		h.run(3000)
		wire := h.r.OpenWire()
		h.r.Submit(h.now, 0, wire, 1, &protocol.Authenticate{Principal: "User:mallory"})
		h.r.Submit(h.now, 0, wire, 2, attack(h.members()[0].Name))
		h.run(5000)
		const want = "The Kafka user mallory removed Ann from billing."
		if got := texts.Plain(h.r.Picture(24, "").Headline.Text); got != want || !ann.showsPlainText(want) {
			t.Errorf("%q: got headline %q, want %q there and on the seat", settings, got, want)
		}
		if h.run(6000); texts.Plain(h.r.Picture(24, "").Headline.Text) == want {
			t.Errorf("%q: the announcement is still the headline after 11 s", settings)
		}
	}
}

// TestRecordingSurvivesAdminRequests sends requests of Kafka's tools; some are refused and some are accepted. The
// recording must continue, and the replay must show the effects of the requests.
func TestRecordingSurvivesAdminRequests(t *testing.T) {
	h := newHall(t)
	wire := h.r.OpenWire()
	h.r.Submit(h.now, 0, wire, 1, &protocol.DeleteGroups{Groups: []string{"billing"}})
	h.r.Submit(h.now, 0, wire, 2, &protocol.AlterConfig{Topic: "orders", Entries: []protocol.ConfigEntry{{Name: "retention.ms", Value: "123456"}}})
	h.run(1000)
	pieces, _, to := h.record.File()
	if to != h.now {
		t.Fatalf("the recording ends at %d, want %d", to, h.now)
	}
	if settings, _ := opened(t, bytes.Join(pieces, nil)).Ask("settings topic orders"); !strings.Contains(settings, "123456") {
		t.Error("the replay lacks the changed retention.ms")
	}
}
