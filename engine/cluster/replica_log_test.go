package cluster

import (
	"testing"

	"partita/engine/kafka/protocol"
)

// TestOwnLogEnd checks that ListOffsets with the debugging replica id returns the log end offset of any replica. A
// consumer gets only the high watermark, and only from the leader.
func TestOwnLogEnd(t *testing.T) {
	c := startCluster(t, 3, 5)
	id := c.topic("orders", 1, 3)
	c.wait(1500)
	c.produce(101, id, -1, "a", "b")
	c.wait(600)
	c.must(&protocol.CutLink{To: 103})
	later := int64(c.now)
	c.produce(101, id, 1, "c", "d", "e")
	c.wait(100)
	ask := func(broker int32, as protocol.Asker, timestamp int64) protocol.Reply {
		return c.bodies[c.at(broker, &protocol.ListOffsets{Topic: id, Timestamp: timestamp, As: as})]
	}
	for _, want := range []struct {
		broker int32
		as     protocol.Asker
		code   protocol.Code
		offset protocol.Offset
	}{
		{101, protocol.AConsumer, protocol.None, 2}, {101, protocol.AReplica, protocol.None, 5}, {101, protocol.DebuggingReplica, protocol.None, 5},
		{102, protocol.AConsumer, protocol.NotLeaderOrFollower, -1}, {102, protocol.AReplica, protocol.NotLeaderOrFollower, -1}, {102, protocol.DebuggingReplica, protocol.None, 5},
		{103, protocol.DebuggingReplica, protocol.None, 2},
	} {
		if r := ask(want.broker, want.as, protocol.TimestampLatest); r.Code != want.code || r.Code == protocol.None && r.Offset != want.offset {
			t.Errorf("ListOffsets at broker %d as asker %d returned %v, %d, want %v, %d", want.broker, want.as, r.Code, r.Offset, want.code, want.offset)
		}
	}
	if r := ask(103, protocol.DebuggingReplica, later); r.Offset != -1 {
		t.Errorf("the replica that is cut off found the timestamp at offset %d, want -1", r.Offset)
	}
	if r := ask(102, protocol.DebuggingReplica, later); r.Offset != 2 {
		t.Errorf("the follower found the timestamp at offset %d, want 2", r.Offset)
	}

	held := func(broker int32) protocol.HeldReplica {
		for _, r := range c.bodies[c.at(broker, &protocol.DescribeLogDirs{})].Body.(*protocol.DescribeLogDirsReply).Dirs[0].Replicas {
			if r.Topic == id {
				return r
			}
		}
		t.Fatalf("broker %d has no replica", broker)
		return protocol.HeldReplica{}
	}
	all, less := held(101), held(103)
	if all.Bytes != c.view(id).Bytes || held(102).Bytes != all.Bytes || less.Bytes <= 0 || less.Bytes >= all.Bytes {
		t.Errorf("the leader has %d of %d bytes and the cut-off replica has %d, want all bytes at 101 and 102 and a part at 103", all.Bytes, c.view(id).Bytes, less.Bytes)
	}
}
