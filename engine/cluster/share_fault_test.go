package cluster

import (
	"testing"

	"partita/engine/kafka/protocol"
)

// faultyShares is a cluster of five brokers in which member "a" of share group "s" reads one partition.
// The partition's two replicas are on brokers that have no replica of the share state.
type faultyShares struct {
	*testCluster
	state, data *partition
	epochs      map[int32]int32 // next session epoch, by broker
}

// startFaultyShares starts the cluster and writes six records, which the member then acquires.
func startFaultyShares(t *testing.T) *faultyShares {
	c := &faultyShares{epochs: map[int32]int32{}, testCluster: startCluster(t, 5, 10, "share.coordinator.state.topic.num.partitions=1",
		"share.coordinator.state.topic.replication.factor=2", "offsets.topic.num.partitions=1", "group.share.session.timeout.ms=600000",
		"group.share.record.lock.duration.ms=600000", "unclean.leader.election.enable=true")}
	c.state = c.e.shareStateTopic().partitions[0]
	var others []int32
	for id := protocol.FirstBroker; len(others) < 2; id++ {
		if c.state.rep.at(id) == nil {
			others = append(others, id)
		}
	}
	id := c.must(&protocol.CreateTopic{Name: "orders", Partitions: -1, ReplicationFactor: -1, Replicas: [][]int32{others}}).Body.(*protocol.CreateTopicReply).Topic
	c.data = c.e.partitionAt(id, 0)
	c.at(0, &protocol.AlterGroupConfig{Group: "s", Entries: []protocol.ConfigEntry{{Name: "share.auto.offset.reset", Value: "earliest"}}})
	for range 3 { // the first heartbeat creates the group coordinator's topic
		c.wait(1000)
		c.at(0, &protocol.ShareGroupHeartbeat{Group: "s", Member: "a", Topics: []string{"orders"}})
		c.produce(0, id, 1, "a", "b")
	}
	c.wait(1000)
	if got := c.answer(c.fetch(c.data.leader(), 0), 100); len(got.Acquired) != 1 || got.Acquired[0].Last != 5 {
		t.Fatalf("the first fetch returned %+v, want one acquired range up to offset 5", got)
	}
	return c
}

// fetch sends a ShareFetch that waits for at most waitMs.
func (c *faultyShares) fetch(broker, waitMs int32, acks ...protocol.ShareAck) protocol.Token {
	c.epochs[broker]++
	return c.at(broker, &protocol.ShareFetch{Group: "s", Member: "a", SessionEpoch: c.epochs[broker] - 1, MaxWaitMs: waitMs, MinBytes: 1, MaxBytes: 1000,
		MaxRecords: 10, Parts: []protocol.SharePart{{Topic: c.data.topic.id, Acks: acks}}})
}

// answer waits for ms and returns the partition's result from the reply to a fetch.
func (c *faultyShares) answer(fetch protocol.Token, ms protocol.Time) (part protocol.SharedPart) {
	c.t.Helper()
	c.wait(ms)
	c.wantCode(fetch, protocol.None)
	if parts := c.bodies[fetch].Body.(*protocol.ShareFetchReply).Parts; len(parts) > 0 {
		return parts[0]
	}
	return part
}

func (c *faultyShares) share() *sharePartition { return c.e.groupNamed("s").shares[0] }

func followerOf(p *partition) int32 { return p.rep.main.lead.followers[0].broker }

func accept(first, last protocol.Offset) protocol.ShareAck {
	return protocol.ShareAck{First: first, Last: last, Types: []protocol.AckType{protocol.AckAccept}}
}

// TestAcknowledgementNeedsTwoReplicas checks that an acknowledgement fails if only the share coordinator's own
// replica has stored it. A power failure of that one broker would lose the write.
func TestAcknowledgementNeedsTwoReplicas(t *testing.T) {
	c := startFaultyShares(t)
	c.at(0, &protocol.StopBroker{Broker: followerOf(c.state)})
	c.wait(5000)
	if got := c.answer(c.fetch(c.data.leader(), 0, accept(0, 5)), shareWriteMs); got.AckCode != protocol.CoordinatorNotAvailable {
		t.Errorf("the acknowledgement returned %v, want CoordinatorNotAvailable", got.AckCode)
	}
}

// TestLostAcknowledgementIsNotConfirmed checks that an acknowledgement fails if its write is lost in a coordinator
// crash. It must fail even if the next coordinator's log grows past the offset of the lost write while the
// ShareFetch still waits for records.
func TestLostAcknowledgementIsNotConfirmed(t *testing.T) {
	c := startFaultyShares(t)
	coordinator := c.state.leader()
	c.at(0, &protocol.CutLink{From: coordinator, To: followerOf(c.state)})
	fetch := c.fetch(c.data.leader(), 40_000, accept(0, 5))
	c.at(0, &protocol.CrashBroker{Broker: coordinator})
	c.at(0, &protocol.HealLink{})
	c.wait(20_000)
	c.at(0, &protocol.StartBroker{Broker: coordinator})
	if got := c.answer(fetch, 20_000); got.AckCode != protocol.CoordinatorNotAvailable {
		t.Errorf("the lost acknowledgement returned %v, want CoordinatorNotAvailable", got.AckCode)
	}
}

// TestOnlyReplicatedSnapshotsReplaceOlderState checks that older share state is deleted only when a newer snapshot
// is replicated. Until then, the next coordinator may lack that snapshot.
func TestOnlyReplicatedSnapshotsReplaceOlderState(t *testing.T) {
	c := startFaultyShares(t)
	replicated := c.share().snapshotAt
	c.answer(c.fetch(c.data.leader(), 0, accept(0, 1)), 100)
	c.share().updates = shareUpdatesPerSnapshot
	c.fetch(c.data.leader(), 0, accept(2, 3))
	if c.share().snapshotAt < c.state.highWatermark() || c.state.Start != replicated {
		t.Errorf("the log starts at %d, with snapshots at %d and %d and high watermark %d; want it to start at the first snapshot while the second is unreplicated", c.state.Start, replicated, c.share().snapshotAt, c.state.highWatermark())
	}
}

// TestShareStateFollowsATruncatedLog checks the stored share state after an unclean election. New records then
// reuse the offsets of acknowledged records, and must not count as acknowledged.
func TestShareStateFollowsATruncatedLog(t *testing.T) {
	c := startFaultyShares(t)
	leader, follower := c.data.leader(), followerOf(c.data)
	c.at(0, &protocol.StopBroker{Broker: follower})
	c.wait(5000)
	c.produce(0, c.data.topic.id, 1, "c", "d")
	c.answer(c.fetch(leader, 0, accept(0, 5)), 100)
	c.answer(c.fetch(leader, 0, accept(6, 7)), 100)
	c.at(0, &protocol.CrashBroker{Broker: leader})
	c.at(0, &protocol.StartBroker{Broker: follower})
	c.wait(20_000)
	c.answer(c.fetch(follower, 0), 100)
	c.produce(0, c.data.topic.id, 1, "e", "f")
	c.answer(c.fetch(follower, 0), 100)
	c.answer(c.fetch(follower, 0, accept(6, 6)), 100)
	if reload(t, c.e); c.share().start != 7 {
		t.Errorf("the stored start offset is %d, want 7", c.share().start)
	}
}

// TestFormerLeaderLeavesLocksAlone lets a member acquire records again from a new leader. It checks that closing
// the share session at the former leader does not release these records.
func TestFormerLeaderLeavesLocksAlone(t *testing.T) {
	c := startFaultyShares(t)
	former, next := c.data.leader(), followerOf(c.data)
	c.at(0, &protocol.CutLink{From: former})
	c.at(0, &protocol.CutLink{To: former})
	c.wait(20_000)
	if got := c.answer(c.fetch(next, 0), 100); len(got.Acquired) != 1 {
		t.Fatalf("the new leader returned %+v, want one acquired range", got)
	}
	if got := c.answer(c.fetch(former, 0, accept(0, 1)), 100); got.AckCode != protocol.NotLeaderOrFollower || got.Code != protocol.NotLeaderOrFollower {
		t.Errorf("the former leader returned %+v, want NotLeaderOrFollower for the fetch and the acknowledgement", got)
	}
	c.at(former, &protocol.ShareAcknowledge{Group: "s", Member: "a", SessionEpoch: -1})
	if got := c.answer(c.fetch(next, 0, accept(2, 5)), 100); got.AckCode != protocol.None {
		t.Errorf("the acknowledgement at the new leader returned %v, want no error", got.AckCode)
	}
}

// TestSnapshotKeepsDeliveryCounts checks that a snapshot keeps the earlier deliveries of a record that is
// currently acquired for the third time.
func TestSnapshotKeepsDeliveryCounts(t *testing.T) {
	l := shareLab(t, 1)
	a := l.sharer("a", "orders")
	for range 2 {
		a.fetch(10)
		a.ack(protocol.AckRelease, 0, 1)
	}
	a.fetch(10)
	l.e.groupNamed("s").shares[0].updates = shareUpdatesPerSnapshot
	a.ack(protocol.AckAccept, 1, 1)
	reload(t, l.e)
	l.wantShares("0: .2 +3")
}
