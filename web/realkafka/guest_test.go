package realkafka

import (
	"bytes"
	"fmt"
	"math"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/twmb/franz-go/pkg/kmsg"

	"partita/engine/kafka/assignor"
	"partita/engine/kafka/protocol"
	"partita/engine/room"
	"partita/engine/room/codec"
	"partita/web/test/testkit"
)

// The tests in this file attack the cluster through seats.

// newGuestCluster returns a demo in a cluster with a second topic, which tabs must not discover.
func newGuestCluster(t *testing.T) (*testCluster, *Room) {
	c := newCluster(t, "topic create places partitions=2\ntopic create secret partitions=3")
	return c, c.open()
}

// guest is a tab that sends arbitrary commands.
type guest struct {
	*testkit.Viewer
	t     *testing.T
	heard []byte // all replies so far
}

func sit(t *testing.T, r *Room) *guest {
	g := &guest{Viewer: testkit.Enter(t, r, room.RoleTab, "eve"), t: t}
	g.Next(room.FromWelcome)
	return g
}

func commandPacket(cmd protocol.Command) []byte {
	return codec.AppendCommand(append([]byte{room.ToCommand}, make([]byte, 9)...), cmd)
}

func (g *guest) ask(cmd protocol.Command) protocol.Reply {
	g.t.Helper()
	g.SendToRoom(commandPacket(cmd))
	packet := g.Next(room.FromReply)
	g.heard = append(g.heard, packet...)
	reply, err := codec.DecodeReply(packet)
	if err != nil {
		g.t.Fatal(err)
	}
	return reply
}

// askAtOnce sends all commands before it waits for their replies.
func (g *guest) askAtOnce(commands []protocol.Command) {
	for _, cmd := range commands {
		g.SendToRoom(commandPacket(cmd))
	}
	for range commands {
		g.Next(room.FromReply)
	}
}

func joinCommand(member string, s assignor.Subscription) *protocol.JoinGroup {
	return &protocol.JoinGroup{Group: "demo", Member: member, SessionTimeoutMs: 10_000, RebalanceTimeoutMs: 60_000,
		Protocols: []protocol.JoinProtocol{{Name: "range", Metadata: s.Append(nil, assignor.ProtocolVersion)}}}
}

// join repeats the JoinGroup request c until the tab is a member of the classic group.
func (g *guest) join(c *protocol.JoinGroup) (joined *protocol.JoinGroupReply) {
	g.t.Helper()
	testkit.Until(g.t, "the guest has joined", func() bool {
		reply := g.ask(c)
		if joined, _ = reply.Body.(*protocol.JoinGroupReply); joined != nil {
			c.Member = joined.Member
		}
		return reply.Code == protocol.None
	})
	return joined
}

// TestSeatsWriteTheirOwnRequests fills the text fields of a guest's commands with a marker, and the sizes and
// timeouts with huge numbers. None of them may reach the cluster.
func TestSeatsWriteTheirOwnRequests(t *testing.T) {
	t.Parallel()
	const evil, huge = "EVIL", math.MaxInt32
	c, r := newGuestCluster(t)
	g, long := sit(t, r), strings.Repeat(evil, 5000)
	claim := assignor.Subscription{Topics: []string{"places", evil}, UserData: []byte(long), Rack: evil, Owned: []assignor.TopicPartitions{{Topic: evil, Partitions: []int32{0}}}}
	join := joinCommand("", claim)
	join.Instance, join.ClientID, join.Host, join.ProtocolType, join.SessionTimeoutMs, join.RebalanceTimeoutMs = evil, evil, evil, evil, huge, huge
	me := g.join(join)
	for _, cmd := range []protocol.Command{
		&protocol.SyncGroup{Group: "demo", Member: me.Member, Instance: evil, Generation: me.Generation, ProtocolType: evil, Protocol: evil,
			Assignments: []protocol.MemberAssignment{{Member: me.Member, Bytes: []byte(long)}, {Member: evil}}},
		&protocol.Heartbeat{Group: "demo", Member: me.Member, Instance: evil, Generation: me.Generation},
		&protocol.OffsetCommit{Group: "demo", Member: me.Member, Instance: evil, Generation: me.Generation, Offsets: []protocol.CommitOffset{{Topic: "places", LeaderEpoch: huge, Metadata: long}}},
		&protocol.Metadata{Names: []string{evil}, Create: true},
		&protocol.Fetch{MinBytes: huge, MaxBytes: huge, MaxWaitMs: huge, Rack: evil, Parts: []protocol.FetchPart{{Topic: 1, MaxBytes: huge}}},
		&protocol.LeaveGroup{Group: "demo", Members: []protocol.LeavingMember{{Member: me.Member, Instance: evil, Reason: long}}},
		&protocol.ConsumerGroupHeartbeat{Group: "demo", Member: evil, Instance: evil, Rack: evil, RebalanceTimeoutMs: huge, Subscribed: true, Topics: []string{"places", evil},
			Owns: true, Owned: []protocol.OwnedTopic{{Topic: 1, Partitions: slices.Repeat([]protocol.Partition{huge}, 5000)}}},
	} {
		if code := g.ask(cmd).Code; code != protocol.None {
			t.Errorf("%T: got %v, want the seat to write a valid request", cmd, code)
		}
	}
	for _, q := range c.sent() {
		within := true
		switch q := q.Request.(type) {
		case *kmsg.JoinGroupRequest:
			within = q.SessionTimeoutMillis <= 10_000 && q.RebalanceTimeoutMillis <= 60_000
		case *kmsg.ConsumerGroupHeartbeatRequest:
			within = q.RebalanceTimeoutMillis <= 60_000
		case *kmsg.OffsetCommitRequest:
			within = q.Topics[0].Partitions[0].LeaderEpoch != huge
		case *kmsg.FetchRequest:
			within = q.MaxWaitMillis <= 500 && q.MinBytes <= 1 && q.MaxBytes <= 1<<20 && q.Topics[0].Partitions[0].PartitionMaxBytes <= 1<<20
		}
		if q.isOfTab() && (!within || len(q.bytes) > 1000) || bytes.Contains(q.bytes, []byte(evil)) {
			t.Errorf("a guest's text or limit reached the cluster: %.300s", fmt.Sprintf("%T %+[1]v", q.Request))
		}
	}
}

// TestSeatsRefuseWithoutAsking checks that a tab's forbidden commands cause no request to the cluster.
func TestSeatsRefuseWithoutAsking(t *testing.T) {
	t.Parallel()
	c, r := newGuestCluster(t)
	ann, eve := sit(t, r), sit(t, r)
	other := ann.join(joinCommand("", assignor.Subscription{}))
	for _, cmd := range []protocol.Command{
		&protocol.Metadata{Names: slices.Repeat([]string{"places"}, 10_000)},
		&protocol.Fetch{Parts: slices.Repeat([]protocol.FetchPart{{Topic: 1}}, 1000)},
		&protocol.ListOffsets{Parts: []protocol.AskedPart{{Topic: 1, Partition: 2}}},
		&protocol.OffsetFetch{Group: "demo"}, // Kafka would return the offsets of all topics
		&protocol.OffsetCommit{Group: "demo", Generation: -1, Offsets: []protocol.CommitOffset{{Topic: "places"}}},
		&protocol.Heartbeat{Group: "demo", Member: other.Member, Generation: other.Generation},
		&protocol.LeaveGroup{Group: "demo", Members: []protocol.LeavingMember{{Member: other.Member}}},
		&protocol.ConsumerGroupHeartbeat{Group: "demo", Member: other.Member, Epoch: -1},
		&protocol.ConsumerGroupHeartbeat{Group: "demo", Subscribed: true, Assignor: "evil"},
		&protocol.JoinGroup{Group: "demo", Protocols: []protocol.JoinProtocol{{Name: "evil"}}},
		&protocol.FindCoordinator{Key: "billing"},
		&protocol.DescribeGroups{Groups: []string{"demo"}},
	} {
		if eve.ask(cmd).Code == protocol.None {
			t.Errorf("%T succeeded, want an error", cmd)
		}
	}
	for _, q := range c.sent() {
		if q.clientID != "eve"+tabSuffix && q.isOfTab() {
			t.Errorf("the second tab, %s, caused a %T", q.clientID, q.Request)
		}
	}
	for _, cmd := range []protocol.Command{
		&protocol.Metadata{Names: slices.Repeat([]string{"places"}, 150_000)},
		joinCommand("", assignor.Subscription{UserData: make([]byte, 1<<20)}),
	} {
		id, _ := r.Open(&testkit.Viewer{}, room.Visitor{Standing: room.Participant})
		_ = r.Receive(id, room.AppendHello(nil, room.Hello{Role: room.RoleTab}))
		testkit.Until(t, "a huge command ends its session", func() bool {
			err := r.Receive(id, commandPacket(cmd))
			return err != nil && strings.Contains(err.Error(), "too large")
		})
	}
}

// TestSeatsCannotGuessTopics checks that a guest gets the same replies for a hidden topic and a missing topic.
func TestSeatsCannotGuessTopics(t *testing.T) {
	t.Parallel()
	c, r := newGuestCluster(t)
	guess := func(name string) string {
		g := sit(t, r)
		defer g.Leave()
		me := g.join(joinCommand("", assignor.Subscription{Topics: []string{name}}))
		g.heard = nil
		g.ask(&protocol.SyncGroup{Group: "demo", Member: me.Member, Generation: me.Generation})
		g.ask(&protocol.Metadata{Names: []string{name}})
		g.ask(&protocol.OffsetFetch{Group: "demo", Partitions: []protocol.TopicPartition{{Topic: name}}})
		g.ask(&protocol.OffsetCommit{Group: "demo", Member: me.Member, Generation: me.Generation, Offsets: []protocol.CommitOffset{{Topic: name}}})
		g.ask(&protocol.ConsumerGroupHeartbeat{Group: "demo", RebalanceTimeoutMs: 1, Subscribed: true, Matching: true, Regex: name[:1] + ".*", Owns: true})
		heard := strings.ReplaceAll(string(g.heard), name, "")
		reply := g.ask(&protocol.ConsumerGroupHeartbeat{Group: "demo", RebalanceTimeoutMs: 1, Subscribed: true, Topics: []string{"places", name}, Owns: true})
		joined, ok := reply.Body.(*protocol.ConsumerGroupHeartbeatReply)
		if !ok || reply.Code != protocol.None {
			t.Fatalf("joining with %s: got %v", name, reply.Code)
		}
		g.ask(&protocol.ConsumerGroupHeartbeat{Group: "demo", Member: joined.Member, Epoch: -1, RebalanceTimeoutMs: -1})
		return heard
	}
	if hidden, missing := guess("secret"), guess("nosuch"); hidden != missing {
		t.Errorf("the replies differ.\nFor a hidden topic:  %q\nFor a missing topic: %q", hidden, missing)
	}
	for _, q := range c.sent() {
		if q.isOfTab() && bytes.Contains(q.bytes, []byte("secret")) {
			t.Errorf("a guest's guess reached the cluster in a %T", q.Request)
		}
	}
}

// TestGuestAsGroupLeader makes a guest the leader of a group that also contains an application. It checks that the
// guest does not learn the application's topics, and cannot take its partitions away.
func TestGuestAsGroupLeader(t *testing.T) {
	t.Parallel()
	c, r := newGuestCluster(t)
	g, join := sit(t, r), joinCommand("", assignor.Subscription{Topics: []string{"places"}})
	g.join(join)
	c.run("consumer add app group=demo topics=secret")
	testkit.Until(t, "the application has all partitions of its topic", func() bool {
		me := g.join(join)
		if me.Leader != me.Member {
			t.Fatal("the guest is not the group leader, so the test checks nothing")
		}
		g.ask(&protocol.SyncGroup{Group: "demo", Member: me.Member, Generation: me.Generation})
		return slices.ContainsFunc(c.sent(kmsg.SyncGroup), func(q request) bool {
			return slices.ContainsFunc(q.Request.(*kmsg.SyncGroupRequest).GroupAssignment, func(given kmsg.SyncGroupRequestGroupAssignment) bool {
				a, _ := assignor.ParseAssignment(given.MemberAssignment)
				return strings.HasPrefix(given.MemberID, "app") && fmt.Sprint(a.Partitions) == "[{secret [0 1 2]}]"
			})
		})
	})
	if bytes.Contains(g.heard, []byte("secret")) {
		t.Errorf("the replies name the application's topic: %q", g.heard)
	}
}

// TestOneMemberPerTab checks that a tab has one member, however often and with whichever protocol it joins.
func TestOneMemberPerTab(t *testing.T) {
	t.Parallel()
	c, r := newGuestCluster(t)
	g := sit(t, r)
	classic := func(instance string) *protocol.JoinGroup {
		c := joinCommand("", assignor.Subscription{Topics: []string{"places"}})
		c.Instance = instance
		return c
	}
	modern := func(instance string) protocol.Command {
		return &protocol.ConsumerGroupHeartbeat{Group: "demo", Instance: instance, RebalanceTimeoutMs: 1, Subscribed: true, Topics: []string{"places"}, Owns: true}
	}
	for i, attack := range []func(){
		func() { g.join(classic("")); g.join(classic("")) },
		func() { g.askAtOnce([]protocol.Command{classic("a"), classic("b"), classic("c")}) },
		func() { g.askAtOnce([]protocol.Command{modern(""), modern(""), modern("")}) },
		func() { g.askAtOnce([]protocol.Command{modern("a"), modern("b")}); g.ask(modern("")) },
	} {
		attack()
		if members, _ := c.members(); len(members) != 1 {
			t.Fatalf("after attack %d, the group has %d members, want 1", i, len(members))
		}
	}
}

// TestGuestThatReconnects checks that the room keeps a bounded number of members for tabs that have disconnected.
func TestGuestThatReconnects(t *testing.T) {
	t.Parallel()
	_, r := newGuestCluster(t)
	r.mu.Lock()
	defer r.mu.Unlock()
	members := map[*member]bool{}
	for range 3 * maxTabs {
		members[r.tabOf("").member] = true
	}
	if len(members) != maxTabs {
		t.Errorf("the tabs have %d different members, want %d", len(members), maxTabs)
	}
}

// checkRate fails the test if more requests were sent than the rate and the burst allow. The parameter began is
// the start of the measured period. A slow machine only raises the allowed number.
func checkRate(t *testing.T, what string, sent int, began time.Time, perSecond, burst float64) {
	t.Helper()
	if maximum := int(burst + perSecond*time.Since(began).Seconds()); sent == 0 || sent > maximum {
		t.Errorf("%d %s reached the cluster, want 1 to %d", sent, what, maximum)
	}
}

// TestSeatsHaveARate floods the cluster with the commands of one tab. TestLimiter in package limit checks the rate
// of all tabs together.
func TestSeatsHaveARate(t *testing.T) {
	t.Parallel()
	c, r := newGuestCluster(t)
	g := sit(t, r)
	for range 20 {
		g.askAtOnce(slices.Repeat([]protocol.Command{&protocol.Metadata{All: true}, &protocol.FindCoordinator{Key: "demo"}}, maxInFlight/2))
	}
	if own := slices.IndexFunc(c.sent(), request.isOfTab); own >= 0 {
		t.Errorf("the seat sent a %T, want all seats to share the metadata and the coordinator", c.sent()[own].Request)
	}
	read := &protocol.OffsetForLeaderEpoch{Parts: []protocol.AskedPart{{Topic: 1, Current: -1}}}
	began := time.Now()
	g.askAtOnce(slices.Repeat([]protocol.Command{read}, 55))
	checkRate(t, "reads", len(c.sent(kmsg.OffsetForLeaderEpoch)), began, 20, 41)
	offsets := &protocol.OffsetFetch{Group: "demo", Partitions: []protocol.TopicPartition{{Topic: "places"}}}
	began = time.Now()
	g.askAtOnce(slices.Repeat([]protocol.Command{offsets}, 28))
	sent := slices.DeleteFunc(c.sent(kmsg.OffsetFetch), func(q request) bool { return !q.isOfTab() })
	checkRate(t, "group requests", len(sent), began, 10, 21)
}
