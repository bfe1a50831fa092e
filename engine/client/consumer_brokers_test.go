package client_test

import (
	"fmt"
	"slices"
	"testing"

	"partita/engine/client"
	"partita/engine/kafka/assignor"
	"partita/engine/kafka/protocol"
)

// newMultiBrokerCoordinator returns a fake cluster whose partitions have different leaders. Partition i has the
// leader leaders[i] and the leader epoch epochs[i].
func newMultiBrokerCoordinator(t *testing.T, leaders, epochs []int32, pairs ...string) *coordinator {
	k := newCoordinator(t, pairs...)
	k.epoch = 1
	var indices []int32
	for i := range leaders {
		indices = append(indices, int32(i))
	}
	k.answers["Metadata"] = func(protocol.Command) protocol.Reply {
		parts := make([]protocol.PartitionMetadata, len(leaders))
		for i := range parts {
			parts[i] = protocol.PartitionMetadata{Leader: leaders[i], LeaderEpoch: epochs[i]}
		}
		return protocol.Reply{Body: &protocol.MetadataReply{Topics: []protocol.TopicMetadata{{Name: "orders", Topic: 1, Partitions: parts}}}}
	}
	assignment := assignor.Assignment{Partitions: []assignor.TopicPartitions{{Topic: "orders", Partitions: indices}}}
	k.answers["SyncGroup"] = with(&protocol.SyncGroupReply{Assignment: assignment.Append(nil, 3)})
	k.answers["OffsetFetch"] = func(cmd protocol.Command) protocol.Reply {
		body := &protocol.OffsetFetchReply{}
		for _, tp := range cmd.(*protocol.OffsetFetch).Partitions {
			body.Offsets = append(body.Offsets, protocol.FetchedOffset{Topic: tp.Topic, Partition: tp.Partition, Offset: 10, LeaderEpoch: k.epoch})
		}
		return protocol.Reply{Body: body}
	}
	return k
}

// destinations returns the broker that each request of a kind was sent to. For fetches it appends the partitions.
func (k *coordinator) destinations(kind string) (list []string) {
	for i, s := range k.saw {
		if s != kind {
			continue
		}
		text := fmt.Sprint(k.sent[i].Broker)
		if f, ok := k.sent[i].Command.(*protocol.Fetch); ok {
			var parts []int
			for _, p := range f.Parts {
				parts = append(parts, int(p.Partition))
			}
			slices.Sort(parts)
			text += fmt.Sprint(parts)
		}
		list = append(list, text)
	}
	return list
}

func (k *coordinator) expect(kind string, want ...string) {
	k.t.Helper()
	if got := k.destinations(kind); !slices.Equal(got, want) {
		k.t.Errorf("%s requests went to brokers %v, want %v", kind, got, want)
	}
}

func TestOneFetchForEachLeader(t *testing.T) {
	k := newMultiBrokerCoordinator(t, []int32{101, 102, 101, 103}, []int32{1, 1, 1, 1})
	k.answers["FindCoordinator"] = with(&protocol.FindCoordinatorReply{Broker: 103})
	k.epoch = -1
	k.run(100)
	got := k.destinations("Fetch")
	slices.Sort(got)
	if fmt.Sprint(got) != "[101[0 2] 102[1] 103[3]]" {
		t.Errorf("got fetches %v, want one per leader: [101[0 2] 102[1] 103[3]]", got)
	}
	k.expect("Metadata", "0")
	k.expect("FindCoordinator", "0")
	k.expect("JoinGroup", "103")
	k.expect("OffsetFetch", "103")
	if n := k.seen("OffsetForLeaderEpoch"); n != 0 {
		t.Errorf("got %d OffsetForLeaderEpoch requests, want 0: the committed offsets have no leader epoch", n)
	}
}

func TestANewLeaderIsFoundAndThePositionValidated(t *testing.T) {
	leaders, epochs := []int32{101}, []int32{1}
	k := newMultiBrokerCoordinator(t, leaders, epochs)
	k.replyOnce("Fetch", fetchCode(protocol.NotLeaderOrFollower))
	k.run(1)
	leaders[0], epochs[0] = 102, 2
	k.run(2_000)
	k.expect("Fetch", "101[0]", "102[0]")
	k.expect("OffsetForLeaderEpoch", "101", "102")
	last := k.sent[slices.Index(k.saw, "OffsetForLeaderEpoch")].Command.(*protocol.OffsetForLeaderEpoch)
	if last.Parts[0].Epoch != 1 || last.Parts[0].Current != 1 {
		t.Errorf("got the request %+v, want leader epoch 1 and current epoch 1", last)
	}
	fetch := k.sent[len(k.saw)-1-slices.Index(reversed(k.saw), "Fetch")].Command.(*protocol.Fetch)
	if p := fetch.Parts[0]; !p.CheckEpoch || p.LeaderEpoch != 2 {
		t.Errorf("got the fetch of %+v, want a check of leader epoch 2", p)
	}
}

func reversed(s []string) []string {
	s = slices.Clone(s)
	slices.Reverse(s)
	return s
}

func TestALeaderHintSavesTheRoundOfMetadata(t *testing.T) {
	k := newMultiBrokerCoordinator(t, []int32{101}, []int32{1})
	k.replyOnce("Fetch", protocol.Reply{Body: &protocol.FetchReply{Parts: []protocol.FetchedPart{{Topic: 1, Code: protocol.NotLeaderOrFollower, Leader: 102, LeaderEpoch: 2}}}})
	k.run(1)
	k.expect("Fetch", "101[0]", "102[0]")
}

func TestTruncationIsDetected(t *testing.T) {
	for _, c := range []struct {
		reset    string
		end      protocol.Offset
		epoch    int32
		position protocol.Offset
		state    client.ConsumerState
	}{
		{"earliest", 10, 1, 10, client.Stable},
		{"earliest", 7, 0, 7, client.Stable}, // The position moves back to where the logs diverge.
		{"none", 7, 0, 0, client.Failed},
		{"earliest", -1, -1, 0, client.Stable}, // unknown epoch: auto.offset.reset applies
	} {
		k := newMultiBrokerCoordinator(t, []int32{101}, []int32{5}, "auto.offset.reset="+c.reset)
		k.answers["OffsetForLeaderEpoch"] = found(c.epoch, c.end)
		k.run(1_000)
		if k.state() != c.state || k.fact(client.FactTruncated, protocol.None) != (c.end < 10) {
			t.Errorf("%+v: wrong state or truncation report: got state %d, facts %+v", c, k.state(), k.facts)
		}
		var v client.ConsumerView
		if k.c.View(&v); c.state == client.Stable && v.Partitions[0].Position != c.position {
			t.Errorf("%+v: got the wrong position %d", c, v.Partitions[0].Position)
		}
	}
}

func TestThePreferredReplicaIsFetchedFromForAWhile(t *testing.T) {
	k := newMultiBrokerCoordinator(t, []int32{101}, []int32{1}, "client.rack=b", "metadata.max.age.ms=3000")
	empty := func(preferred int32, code protocol.Code) protocol.Reply {
		return protocol.Reply{Body: &protocol.FetchReply{Parts: []protocol.FetchedPart{{Topic: 1, Preferred: preferred, Code: code}}}}
	}
	k.answers["Fetch"] = func(protocol.Command) protocol.Reply {
		if k.sent[len(k.sent)-1].Broker == 101 {
			return empty(102, protocol.None)
		}
		if k.now < 500 {
			return empty(0, protocol.None)
		}
		return empty(0, protocol.OffsetOutOfRange)
	}
	k.run(400)
	if to := k.destinations("Fetch"); to[0] != "101[0]" || to[1] != "102[0]" || to[len(to)-1] != "102[0]" || k.seen("ListOffsets") != 0 {
		t.Errorf("got fetches %v, want the first from leader 101 and the rest from replica 102, without an offset reset", to[:5])
	}
	if f := k.sent[slices.Index(k.saw, "Fetch")].Command.(*protocol.Fetch); f.Rack != "b" {
		t.Errorf("rack in the Fetch request: got %q, want \"b\"", f.Rack)
	}
	k.run(600) // After OFFSET_OUT_OF_RANGE from a follower, the leader is tried again.
	if to := k.destinations("Fetch"); slices.Index(to[1:], "101[0]") < 0 || k.seen("ListOffsets") != 0 {
		t.Errorf("got fetches %v, want a return to leader 101 without an offset reset", to[len(to)-9:])
	}
}

// TestPreferredReplicaExpires checks that a consumer asks the leader again after metadata.max.age.ms, even if the
// preferred read replica returns no error (KIP-392).
func TestPreferredReplicaExpires(t *testing.T) {
	k := newMultiBrokerCoordinator(t, []int32{101}, []int32{1}, "client.rack=b", "metadata.max.age.ms=300")
	k.answers["Fetch"] = with(&protocol.FetchReply{Parts: []protocol.FetchedPart{{Topic: 1}}})
	k.replyOnce("Fetch", protocol.Reply{Body: &protocol.FetchReply{Parts: []protocol.FetchedPart{{Topic: 1, Preferred: 102}}}})
	for _, step := range []struct {
		until protocol.Time
		want  string
	}{{290, "[101[0] 102[0]]"}, {400, "[101[0] 102[0] 101[0]]"}} {
		k.run(step.until)
		if got := fmt.Sprint(slices.Compact(k.destinations("Fetch"))); got != step.want {
			t.Errorf("until %d ms: fetches went to %s, want %s", step.until, got, step.want)
		}
	}
}

func TestTheCoordinatorMoves(t *testing.T) {
	for _, code := range []protocol.Code{protocol.NotCoordinator, protocol.CoordinatorNotAvailable, protocol.NetworkException} {
		k := newMultiBrokerCoordinator(t, []int32{101}, []int32{1})
		where := int32(102)
		k.answers["FindCoordinator"] = func(protocol.Command) protocol.Reply {
			return protocol.Reply{Body: &protocol.FindCoordinatorReply{Broker: where}}
		}
		k.run(2_000)
		where = 103
		k.replyOnce("Heartbeat", protocol.Reply{Code: code})
		k.run(9_000)
		k.expect("Heartbeat", "102", "103", "103")
		k.expect("JoinGroup", "102")
		k.expect("FindCoordinator", "0", "0")
		k.expect("OffsetCommit", "103")
	}
}

func TestASilentBrokersConnectionIsClosed(t *testing.T) {
	k := newMultiBrokerCoordinator(t, []int32{101, 102}, []int32{1, 1}, "request.timeout.ms=2000")
	k.answers["FindCoordinator"] = with(&protocol.FindCoordinatorReply{Broker: 101})
	k.answers["Fetch"] = nil // Fetch requests get no reply.
	k.run(4_900)
	if to := k.destinations("Fetch"); len(to) != 6 {
		t.Errorf("got fetches %v, want 6: three attempts for each of the two brokers", to)
	}
	if n := k.seen("Metadata"); n < 2 {
		t.Errorf("got %d Metadata requests, want at least 2: a lost connection must refresh the metadata", n)
	}
	if n := k.seen("JoinGroup"); n != 1 {
		t.Errorf("got %d JoinGroup requests, want 1: fetch timeouts must not close the coordinator connection", n)
	}
}
