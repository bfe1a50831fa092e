package client_test

import (
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"testing"

	"partita/engine/client"
	"partita/engine/kafka/assignor"
	"partita/engine/kafka/batch"
	"partita/engine/kafka/protocol"
)

// coordinator is a fake cluster for one consumer. Its replies are scripted, so a test can inject any error.
type coordinator struct {
	t       *testing.T
	c       *client.Consumer
	now     protocol.Time
	saw     []string         // type name of each request, in the order sent
	sent    []client.Request // all requests, in the order sent
	facts   []client.Fact
	epoch   int32                                                // leader epoch of committed offsets, for newMultiBrokerCoordinator
	answers map[string]func(cmd protocol.Command) protocol.Reply // handlers by request type; nil: no reply
}

func newCoordinator(t *testing.T, pairs ...string) *coordinator {
	k := &coordinator{t: t, c: client.NewConsumer(settings(pairs...))}
	assignment := assignor.Assignment{Partitions: []assignor.TopicPartitions{{Topic: "orders", Partitions: []int32{0}}}}
	generation := int32(0)
	k.answers = map[string]func(protocol.Command) protocol.Reply{
		"Metadata":             with(&protocol.MetadataReply{Topics: []protocol.TopicMetadata{{Name: "orders", Topic: 1, Partitions: []protocol.PartitionMetadata{{Leader: 101}}}}}),
		"FindCoordinator":      with(&protocol.FindCoordinatorReply{Broker: 101}),
		"OffsetForLeaderEpoch": found(0, 1<<40),
		"JoinGroup": func(protocol.Command) protocol.Reply {
			generation++
			return protocol.Reply{Body: &protocol.JoinGroupReply{Member: "m", Generation: generation, Protocol: "range", Leader: "other"}}
		},
		"SyncGroup":   with(&protocol.SyncGroupReply{Assignment: assignment.Append(nil, 3)}),
		"Heartbeat":   with(nil),
		"LeaveGroup":  with(&protocol.LeaveGroupReply{}),
		"OffsetFetch": with(&protocol.OffsetFetchReply{Offsets: []protocol.FetchedOffset{{Topic: "orders", Offset: 0}}}),
		"ListOffsets": found(-1, 0),
		"OffsetCommit": func(cmd protocol.Command) protocol.Reply {
			return protocol.Reply{Body: &protocol.OffsetCommitReply{Codes: make([]protocol.Code, len(cmd.(*protocol.OffsetCommit).Offsets))}}
		},
	}
	return k
}

func with(body protocol.Body) func(protocol.Command) protocol.Reply {
	return func(protocol.Command) protocol.Reply { return protocol.Reply{Body: body} }
}

// found returns a handler that answers ListOffsets or OffsetForLeaderEpoch for one partition.
func found(epoch int32, offset protocol.Offset) func(protocol.Command) protocol.Reply {
	return with(&protocol.FoundOffsetsReply{Parts: []protocol.FoundOffset{{Epoch: epoch, Offset: offset}}})
}

// replyOnce answers the next request of a type with r, and then restores the previous handler.
func (k *coordinator) replyOnce(kind string, r protocol.Reply) {
	usual := k.answers[kind]
	k.answers[kind] = func(protocol.Command) protocol.Reply {
		k.answers[kind] = usual
		return r
	}
}

// fetch answers the next Fetch request with the given records.
func (k *coordinator) fetch(records []byte) {
	k.replyOnce("Fetch", protocol.Reply{Body: &protocol.FetchReply{Parts: []protocol.FetchedPart{{Topic: 1, Records: records, HighWatermark: 1000}}}})
}

// run runs the consumer and answers its requests until the given time.
func (k *coordinator) run(to protocol.Time) {
	for steps := 0; ; steps++ {
		if steps > 100_000 {
			k.t.Fatalf("the consumer is in a busy loop: simulated time does not advance past %d", k.now)
		}
		requests := append([]client.Request(nil), k.c.Requests()...)
		k.c.Sent()
		for _, r := range requests {
			kind := fmt.Sprintf("%T", r.Command)[len("*protocol."):]
			k.saw, k.sent = append(k.saw, kind), append(k.sent, r)
			if answer := k.answers[kind]; answer != nil {
				reply := answer(r.Command)
				reply.Token = r.Token
				k.c.Reply(k.now, &reply)
			}
		}
		k.facts = append(k.facts, k.c.Facts()...)
		k.c.ClearFacts()
		at, ok := k.c.Deadline()
		switch {
		case len(k.c.Requests()) > 0:
		case !ok || at > to:
			k.now = to
			return
		default:
			k.now = max(k.now, at)
			k.c.Tick(k.now)
		}
	}
}

// replyLate answers the most recent request of a type, which was left unanswered before.
func (k *coordinator) replyLate(kind string, r protocol.Reply) {
	for i := len(k.saw) - 1; i >= 0; i-- {
		if k.saw[i] == kind {
			r.Token = k.sent[i].Token
			break
		}
	}
	k.c.Reply(k.now, &r)
}

// withholdReplies leaves requests of a type unanswered until the returned function is called.
func (k *coordinator) withholdReplies(kind string) (end func()) {
	usual := k.answers[kind]
	k.answers[kind] = nil
	return func() { k.answers[kind] = usual }
}

func (k *coordinator) seen(kind string) (n int) {
	for _, s := range k.saw {
		if s == kind {
			n++
		}
	}
	return n
}

func (k *coordinator) fact(kind client.FactKind, code protocol.Code) bool {
	for i := range k.facts {
		if k.facts[i].Kind == kind && k.facts[i].Code == code {
			return true
		}
	}
	return false
}

func (k *coordinator) state() client.ConsumerState {
	var v client.ConsumerView
	k.c.View(&v)
	return v.State
}

func TestCommitErrors(t *testing.T) {
	for _, c := range []struct {
		code          protocol.Code
		commits       int // expected number of OffsetCommit requests in 3 s
		failed, again bool
		state         client.ConsumerState
	}{
		{protocol.None, 1, false, false, client.Stable},
		{protocol.CoordinatorLoadInProgress, 2, false, false, client.Stable},
		{protocol.NotCoordinator, 2, false, false, client.Stable},
		{protocol.RequestTimedOut, 2, false, false, client.Stable},
		{protocol.UnknownTopicOrPartition, 2, false, false, client.Stable},
		{protocol.RebalanceInProgress, 1, true, true, client.Stable},
		{protocol.IllegalGeneration, 1, true, true, client.Stable},
		{protocol.UnknownMemberID, 1, true, true, client.Stable},
		{protocol.OffsetMetadataTooLarge, 1, true, false, client.Stable},
		{protocol.FencedInstanceID, 1, true, false, client.Fenced},
	} {
		t.Run(c.code.String(), func(t *testing.T) {
			k := newCoordinator(t, "commit=none")
			k.run(1_000)
			joins := k.seen("JoinGroup")
			if err := k.c.Commit(k.now); err != nil {
				t.Fatal(err)
			}
			k.replyOnce("OffsetCommit", protocol.Reply{Body: &protocol.OffsetCommitReply{Codes: []protocol.Code{c.code}}})
			k.run(4_000)
			if n := k.seen("OffsetCommit"); n != c.commits {
				t.Errorf("got %d OffsetCommit requests, want %d", n, c.commits)
			}
			if k.fact(client.FactCommitFailed, c.code) != c.failed || k.fact(client.FactCommitted, protocol.None) == c.failed {
				t.Errorf("the facts report the wrong outcome of the commit: %+v", k.facts)
			}
			if again := k.seen("JoinGroup") > joins; again != c.again || k.state() != c.state {
				t.Errorf("wrong reaction to the commit error: got rejoined=%v and state %d", again, k.state())
			}
		})
	}
}

func TestJoinAndSyncErrors(t *testing.T) {
	for _, c := range []struct {
		kind  string
		code  protocol.Code
		after protocol.Time // time by which the consumer has joined despite the error; 0: never
		state client.ConsumerState
	}{
		{"JoinGroup", protocol.CoordinatorLoadInProgress, 200, client.Stable},
		{"JoinGroup", protocol.NotCoordinator, 200, client.Stable},
		{"JoinGroup", protocol.UnknownMemberID, 1, client.Stable},
		{"JoinGroup", protocol.RebalanceInProgress, 1, client.Stable},
		{"JoinGroup", protocol.NetworkException, 200, client.Stable},
		{"JoinGroup", protocol.GroupMaxSizeReached, 0, client.Failed},
		{"JoinGroup", protocol.InvalidSessionTimeout, 0, client.Failed},
		{"JoinGroup", protocol.FencedInstanceID, 0, client.Fenced},
		{"SyncGroup", protocol.RebalanceInProgress, 1, client.Stable},
		{"SyncGroup", protocol.IllegalGeneration, 1, client.Stable},
		{"SyncGroup", protocol.UnknownMemberID, 1, client.Stable},
		{"SyncGroup", protocol.CoordinatorNotAvailable, 200, client.Stable},
		{"SyncGroup", protocol.InconsistentGroupProtocol, 0, client.Failed},
	} {
		k := newCoordinator(t)
		k.replyOnce(c.kind, protocol.Reply{Code: c.code})
		k.run(max(c.after, 1_000))
		if k.state() != c.state || k.fact(client.FactFatal, c.code) != (c.after == 0) {
			t.Errorf("wrong reaction to %s error %v: got state %d, facts %+v", c.kind, c.code, k.state(), k.facts)
		}
	}
}

func TestHeartbeatErrors(t *testing.T) {
	for _, c := range []struct {
		code  protocol.Code
		joins int
		state client.ConsumerState
		lost  bool
	}{
		{protocol.None, 1, client.Stable, false},
		{protocol.NotCoordinator, 1, client.Stable, false},
		{protocol.RebalanceInProgress, 2, client.Stable, false},
		{protocol.IllegalGeneration, 2, client.Stable, true},
		{protocol.UnknownMemberID, 2, client.Stable, true},
		{protocol.FencedInstanceID, 1, client.Fenced, true},
	} {
		k := newCoordinator(t)
		k.run(2_000)
		k.replyOnce("Heartbeat", protocol.Reply{Code: c.code})
		k.run(5_000)
		member := ""
		for _, r := range k.sent {
			if join, ok := r.Command.(*protocol.JoinGroup); ok {
				member = join.Member
			}
		}
		if keeps := c.code != protocol.UnknownMemberID; c.joins > 1 && (member == "m") != keeps {
			t.Errorf("%v: the consumer rejoined with member id %q, want a cleared id only after UNKNOWN_MEMBER_ID", c.code, member)
		}
		if n := k.seen("JoinGroup"); n != c.joins || k.state() != c.state || k.fact(client.FactLost, protocol.None) != c.lost {
			t.Errorf("wrong reaction to heartbeat error %v: got %d joins, state %d, facts %+v", c.code, n, k.state(), k.facts)
		}
	}
}

func TestPositionAndFetchErrors(t *testing.T) {
	for _, c := range []struct {
		name, kind string
		reply      protocol.Reply
		again      string // type of the request that the error must trigger
		fatal      protocol.Code
	}{
		{"offsets unstable", "OffsetFetch", protocol.Reply{Body: &protocol.OffsetFetchReply{Offsets: []protocol.FetchedOffset{{Topic: "orders", Code: protocol.UnstableOffsetCommit}}}}, "OffsetFetch", 0},
		{"offsets loading", "OffsetFetch", protocol.Reply{Code: protocol.CoordinatorLoadInProgress}, "OffsetFetch", 0},
		{"offsets forbidden", "OffsetFetch", protocol.Reply{Code: protocol.GroupAuthorizationFailed}, "", protocol.GroupAuthorizationFailed},
		{"fetch disconnected", "Fetch", protocol.Reply{Code: protocol.NetworkException}, "Metadata", 0},
		{"fetch without a leader", "Fetch", fetchCode(protocol.NotLeaderOrFollower), "Metadata", 0},
		{"fetch out of range", "Fetch", fetchCode(protocol.OffsetOutOfRange), "ListOffsets", 0},
		{"fetch forbidden", "Fetch", fetchCode(protocol.TopicAuthorizationFailed), "", protocol.TopicAuthorizationFailed},
	} {
		t.Run(c.name, func(t *testing.T) {
			k := newCoordinator(t, "metadata.max.age.ms=100000")
			k.replyOnce(c.kind, c.reply)
			k.run(0)
			before := 0
			switch c.again { // The consumer sends these two requests once at startup anyway.
			case "OffsetFetch", "Metadata":
				before = 1
			}
			k.run(1_000)
			if c.again != "" && k.seen(c.again) <= before {
				t.Errorf("the error did not trigger the expected request: got requests %v", k.saw)
			}
			if c.fatal != 0 && (k.state() != client.Failed || !k.fact(client.FactFatal, c.fatal)) {
				t.Errorf("got state %d and facts %+v, want Failed with a fatal error", k.state(), k.facts)
			}
		})
	}
}

func fetchCode(code protocol.Code) protocol.Reply {
	return protocol.Reply{Body: &protocol.FetchReply{Parts: []protocol.FetchedPart{{Topic: 1, Code: code}}}}
}

// numbered returns a batch of n records that starts at offset base.
func numbered(base int64, n int) []byte {
	var b batch.Builder
	b.Reset(nil)
	for range n {
		b.Add(0, nil, []byte("v"), nil)
	}
	bytes := b.Finish()
	batch.Stamp(bytes, base, 3)
	return bytes
}

func TestRecordsOfEveryKindOfBatch(t *testing.T) {
	control := numbered(5, 1)
	batch.PutUint16(control[21:], uint16(batch.Control))
	compressed := numbered(6, 3)
	batch.PutUint16(compressed[21:], uint16(batch.Gzip))
	thinned := numbered(20, 2) // simulates a compacted batch: two of six records are left
	batch.PutUint32(thinned[23:], 5)
	var all []byte
	for _, b := range [][]byte{numbered(0, 2), numbered(2, 3), control, compressed, thinned} {
		all = append(all, b...)
	}
	k := newCoordinator(t, "max.poll.records=2", "commit=after")
	k.replyOnce("OffsetFetch", protocol.Reply{Body: &protocol.OffsetFetchReply{Offsets: []protocol.FetchedOffset{{Topic: "orders", Offset: 1}}}})
	k.fetch(all)
	k.run(1_000)
	var got []protocol.Offset
	for i := range k.facts {
		if k.facts[i].Kind == client.FactProcessed {
			got = append(got, k.facts[i].Offset)
		}
	}
	if want := "[1 2 3 4 6 7 8 20 21]"; fmt.Sprint(got) != want {
		t.Errorf("got processed offsets %v, want %s", got, want)
	}
	var v client.ConsumerView
	k.c.View(&v)
	if p := v.Partitions[0]; p.Position != 26 || p.Processed != 26 || p.Committed != 26 || p.HighWatermark != 1000 {
		t.Errorf("got the partition %+v, want position, processed and committed offset 26, and high watermark 1000", p)
	}
}

func TestCorruptRecordsAreFatal(t *testing.T) {
	torn := numbered(0, 3)
	for i := range 8 {
		torn[len(torn)-1-i] = 0xff
	}
	for _, bytes := range [][]byte{torn, {1, 2, 3}, numbered(0, 1)[:70], make([]byte, 100)} {
		k := newCoordinator(t)
		k.fetch(bytes)
		k.run(1_000)
		if k.state() != client.Failed || !k.fact(client.FactFatal, protocol.CorruptMessage) {
			t.Errorf("after %d corrupt bytes: got state %d, want Failed with CORRUPT_MESSAGE", len(bytes), k.state())
		}
	}
}

func TestAutoCommitThatFailsIsTriedAgainSoon(t *testing.T) {
	k := newCoordinator(t)
	k.replyOnce("OffsetCommit", protocol.Reply{Code: protocol.NotCoordinator})
	k.run(5_500)
	if n := k.seen("OffsetCommit"); n != 2 {
		t.Errorf("got %d commits, want 2: the auto commit at 5000 ms and its retry", n)
	}
}

func TestAnswersFromBeforeARebalanceCountForNothing(t *testing.T) {
	k := newCoordinator(t)
	end := k.withholdReplies("OffsetFetch")
	k.run(2_000)
	k.replyOnce("Heartbeat", protocol.Reply{Code: protocol.RebalanceInProgress})
	restart := k.withholdReplies("SyncGroup")
	k.run(3_500)
	restart()
	if k.seen("JoinGroup") != 2 {
		t.Fatalf("got requests %v, want two JoinGroup requests", k.saw)
	}
	k.replyLate("SyncGroup", k.answers["SyncGroup"](nil))
	k.saw[slices.Index(k.saw, "OffsetFetch")] = "the first OffsetFetch"
	k.replyLate("the first OffsetFetch", protocol.Reply{Body: &protocol.OffsetFetchReply{Offsets: []protocol.FetchedOffset{{Topic: "orders", Offset: 7}}}})
	end()
	k.run(40_000)
	var v client.ConsumerView
	if k.c.View(&v); v.Partitions[0].Position != 0 {
		t.Errorf("got position %d, want 0: an OffsetFetch reply from before the rebalance is stale and must be ignored", v.Partitions[0].Position)
	}
}

func TestPartitionsAboutToBeRevokedReturnNothing(t *testing.T) {
	k := newCoordinator(t)
	k.run(2_000)
	k.withholdReplies("OffsetCommit")
	k.replyOnce("Heartbeat", protocol.Reply{Code: protocol.RebalanceInProgress})
	k.run(3_500)
	if k.seen("OffsetCommit") != 1 || k.seen("JoinGroup") != 1 {
		t.Fatalf("got requests %v, want one OffsetCommit and one JoinGroup", k.saw)
	}
	k.replyLate("Fetch", protocol.Reply{Body: &protocol.FetchReply{Parts: []protocol.FetchedPart{{Topic: 1, Records: numbered(0, 2)}}}})
	k.replyLate("OffsetCommit", protocol.Reply{Body: &protocol.OffsetCommitReply{Codes: make([]protocol.Code, 1)}})
	k.run(4_000)
	if k.fact(client.FactPolled, protocol.None) || !k.fact(client.FactRevoked, protocol.None) || k.seen("JoinGroup") != 2 {
		t.Errorf("got facts %+v, want a revocation and a rejoin without polled records", k.facts)
	}
}

func TestRecordsThatCannotBeCommittedFirstAreNotProcessed(t *testing.T) {
	k := newCoordinator(t, "commit=before")
	k.replyOnce("OffsetCommit", protocol.Reply{Code: protocol.RebalanceInProgress})
	k.fetch(numbered(0, 5))
	k.run(1_000)
	if k.fact(client.FactProcessed, protocol.None) || !k.fact(client.FactCommitFailed, protocol.RebalanceInProgress) {
		t.Errorf("got facts %+v, want a failed commit and no processed records", k.facts)
	}
	if k.seen("JoinGroup") != 2 {
		t.Errorf("got requests %v, want two JoinGroup requests", k.saw)
	}
}

// TestNonsenseFromTheOtherEnd checks that random invalid replies never cause a panic or a busy loop.
func TestNonsenseFromTheOtherEnd(t *testing.T) {
	chance := rand.New(rand.NewPCG(1, 2))
	bodies := []protocol.Body{nil, &protocol.MetadataReply{}, &protocol.FetchReply{Parts: make([]protocol.FetchedPart, 3)},
		&protocol.JoinGroupReply{Member: "m", Leader: "m", Protocol: "none", Members: []protocol.JoinMember{{Metadata: []byte{9}}}},
		&protocol.JoinGroupReply{Member: "m", Leader: "m", Protocol: "none"}, &protocol.SyncGroupReply{Assignment: []byte{0, 0, 0}},
		&protocol.OffsetCommitReply{}, &protocol.OffsetFetchReply{Offsets: make([]protocol.FetchedOffset, 2)}, &protocol.LeaveGroupReply{}}
	codes := []protocol.Code{protocol.None, protocol.None, protocol.NetworkException, protocol.UnknownMemberID, protocol.RebalanceInProgress, protocol.NotCoordinator, 1234}
	for range 1_000 {
		k := newCoordinator(t, "commit="+[]string{"auto", "after", "before"}[chance.IntN(3)])
		for _, kind := range slices.Sorted(maps.Keys(k.answers)) {
			usual := k.answers[kind]
			k.answers[kind] = func(cmd protocol.Command) protocol.Reply {
				if chance.IntN(3) > 0 {
					return usual(cmd)
				}
				return protocol.Reply{Code: codes[chance.IntN(len(codes))], Body: bodies[chance.IntN(len(bodies))], Offset: protocol.Offset(chance.IntN(9) - 2)}
			}
		}
		k.answers["Fetch"] = func(cmd protocol.Command) protocol.Reply {
			r := protocol.Reply{Code: codes[chance.IntN(len(codes))]}
			if chance.IntN(2) == 0 {
				r.Body = bodies[chance.IntN(len(bodies))]
			}
			return r
		}
		k.run(10_000)
		k.c.Close(k.now)
		k.run(80_000)
		if s := k.state(); s != client.Closed && s != client.Failed && s != client.Fenced {
			t.Fatalf("state after Close: got %d, want Closed, Failed or Fenced", s)
		}
	}
}
