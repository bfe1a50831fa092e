package broker

import (
	"github.com/twmb/franz-go/pkg/kmsg"

	"partita/engine/cluster"
	"partita/engine/kafka/batch"
	"partita/engine/kafka/protocol"
	"partita/web/live/host"
)

// ListOffsets is served in versions 0 to 11.
//   - v0 returns a list of offsets, which has at most one entry here.
//   - v1 returns one offset with its timestamp.
//   - v2 adds the isolation level.
//   - v4 adds the leader epoch.
//   - v6 uses the flexible encoding.
//   - v7 can ask for the largest timestamp (-3, KIP-734).
//   - v8 can ask for the earliest local offset (-4), which is the log start offset here.
//   - v9 can ask for the latest tiered offset (-5), which never exists here.
//   - v10 adds a timeout.
//   - v11 can ask for the earliest offset that is pending upload (-6), which never exists here.
//
// A request with a replica id other than -1 sees the log up to its end. With replica id -2, any broker answers
// from its own replica.
func init() { on(2, 0, 11, listOffsets) }

// Special timestamps for tiered storage, which Partita does not implement.
const (
	timestampEarliestLocal = -4
	timestampLatestTiered  = -5
	timestampPendingUpload = -6
)

func listOffsets(c *call, q *kmsg.ListOffsetsRequest, a *kmsg.ListOffsetsResponse) {
	named := map[partKey]int{}
	for i := range q.Topics {
		for j := range q.Topics[i].Partitions {
			named[partKey{topic: q.Topics[i].Topic, partition: q.Topics[i].Partitions[j].Partition}]++
		}
	}
	for i := range q.Topics {
		t := &q.Topics[i]
		var topic protocol.TopicID
		replies := c.applyAll(len(t.Partitions), func(d host.Commands, j int) protocol.Command {
			view, _ := d.Engine().Topic(t.Topic)
			topic = view.ID
			if named[partKey{topic: t.Topic, partition: t.Partitions[j].Partition}] > 1 {
				return nil
			}
			return c.listOffset(topic, &t.Partitions[j], q)
		})
		out := kmsg.ListOffsetsResponseTopic{Topic: t.Topic}
		for j := range t.Partitions {
			p := c.listedOffset(topic, &t.Partitions[j], &replies[j])
			if named[partKey{topic: t.Topic, partition: p.Partition}] > 1 {
				p.ErrorCode = int16(protocol.InvalidRequest)
			}
			out.Partitions = append(out.Partitions, p)
		}
		a.Topics = append(a.Topics, out)
	}
}

func (c *call) listOffset(topic protocol.TopicID, p *kmsg.ListOffsetsRequestTopicPartition, q *kmsg.ListOffsetsRequest) protocol.Command {
	as := protocol.AConsumer
	switch {
	case q.ReplicaID == -2:
		as = protocol.DebuggingReplica
	case q.ReplicaID >= 0:
		as = protocol.AReplica
	}
	cmd := &protocol.ListOffsets{Topic: topic, Partition: protocol.Partition(p.Partition), Timestamp: p.Timestamp,
		Committed: q.IsolationLevel == 1, As: as, CheckEpoch: p.CurrentLeaderEpoch >= 0, LeaderEpoch: p.CurrentLeaderEpoch}
	switch {
	case p.Timestamp == timestampEarliestLocal && c.version >= 8, p.Timestamp == timestampLatestTiered && c.version >= 9, p.Timestamp == timestampPendingUpload && c.version >= 11:
		cmd.Timestamp = protocol.TimestampEarliest
	case p.Timestamp < protocol.TimestampMax || p.Timestamp == protocol.TimestampMax && c.version < 7:
		return nil
	}
	return cmd
}

func (c *call) listedOffset(topic protocol.TopicID, p *kmsg.ListOffsetsRequestTopicPartition, r *protocol.Reply) kmsg.ListOffsetsResponseTopicPartition {
	a := kmsg.NewListOffsetsResponseTopicPartition()
	a.Partition, a.Offset, a.Timestamp = p.Partition, -1, -1
	switch {
	case r.Token == 0:
		a.ErrorCode = int16(protocol.UnsupportedVersion)
		return a
	}
	a.ErrorCode = int16(r.Code)
	if p.Timestamp == timestampLatestTiered || p.Timestamp == timestampPendingUpload {
		return a // without tiered storage, these offsets do not exist
	}
	if r.Code == protocol.None {
		if r.Offset >= 0 && (p.Timestamp >= 0 || p.Timestamp == protocol.TimestampMax) {
			c.findInCompressedBatch(topic, p, r)
		}
		a.Offset, a.Timestamp = int64(r.Offset), int64(r.At)
		if c.version == 0 && p.MaxNumOffsets > 0 && r.Offset >= 0 {
			a.OldStyleOffsets = []int64{a.Offset}
		}
		if a.Offset >= 0 {
			c.withEngine(func(e *cluster.Engine) {
				view, _ := e.Partition(topic, protocol.Partition(p.Partition))
				a.LeaderEpoch = view.LeaderEpoch
			})
		}
	}
	return a
}

// findInCompressedBatch refines the reply r if the engine's search ended at a compressed batch. It finds the exact
// record that matches the timestamp. The engine cannot do this, because it knows only the largest timestamp of
// such a batch.
func (c *call) findInCompressedBatch(topic protocol.TopicID, p *kmsg.ListOffsetsRequestTopicPartition, r *protocol.Reply) {
	var found []byte
	c.withEngine(func(e *cluster.Engine) { found, _ = e.Read(topic, protocol.Partition(p.Partition), r.Offset, 1) })
	h, err := batch.Parse(found)
	if err != nil || h.Codec() == batch.None {
		return
	}
	minimum := p.Timestamp
	if minimum < 0 {
		minimum = h.MaxTimestamp
	}
	var rec batch.Record
	for it := batch.Records(Open(found)); it.Next(&rec); {
		offset := protocol.Offset(h.BaseOffset) + protocol.Offset(rec.OffsetDelta)
		if at := h.Timestamp(&rec); at >= minimum && offset >= r.Offset {
			r.Offset, r.At = offset, protocol.Time(at)
			return
		}
	}
}
