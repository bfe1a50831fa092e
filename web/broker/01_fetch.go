package broker

import (
	"github.com/twmb/franz-go/pkg/kmsg"

	"partita/engine/cluster"
	"partita/engine/kafka/protocol"
	"partita/web/live/host"
)

// Fetch is served in versions 4 to 18. Versions 0 to 3 needed message formats 0 and 1, which Kafka 4 no longer
// writes (KIP-724).
//   - v5 adds the log start offset.
//   - v7 adds fetch sessions (KIP-227).
//   - v9 adds the client's leader epoch.
//   - v10 allows zstd.
//   - v11 adds the client's rack and the preferred read replica (KIP-392).
//   - v12 uses the flexible encoding and adds the current leader (KIP-951).
//   - v13 uses topic ids instead of names.
//   - v15 moves the replica id, v17 adds a follower's directory, and v18 its high watermark. Clients do not use
//     these fields.
//
// Diverging epochs and snapshots are not supported, because only followers need them, and followers run inside the
// engine.
func init() { on(1, 4, 18, fetch) }

func fetch(c *call, q *kmsg.FetchRequest, a *kmsg.FetchResponse) {
	s, full, code := c.server.sessions.begin(c.broker, q)
	if s == nil {
		a.ErrorCode = code
		return
	}
	defer c.server.sessions.end(s)
	a.SessionID, c.fetched = s.id, len(s.parts)
	replies := c.applyAll(1, func(d host.Commands, _ int) protocol.Command { return c.fetchCommand(d.Engine(), q, s) })
	c.fetching.more = c.fetching.more[:0]
	body, ok := replies[0].Body.(*protocol.FetchReply)
	if !ok || len(body.Parts) != len(s.parts) {
		a.ErrorCode = int16(replies[0].Code)
		return
	}
	for i := range s.parts {
		p := &s.parts[i]
		out := c.fetchPartitionResponse(p, &body.Parts[i])
		if !full && p.wasReported && out.ErrorCode == 0 && len(out.RecordBatches) == 0 && p.high == out.HighWatermark && p.logStart == out.LogStartOffset {
			continue
		}
		if isFromReplica(q) {
			// Reject a client that claims to be a follower. Real followers run inside the engine and do not use
			// this listener.
			out = kmsg.NewFetchResponseTopicPartition()
			out.Partition, out.ErrorCode, out.HighWatermark = p.partition, int16(protocol.NotLeaderOrFollower), -1
			body.Parts[i].More = nil
		}
		p.wasReported, p.high, p.logStart = out.ErrorCode == 0, out.HighWatermark, out.LogStartOffset
		if n := len(a.Topics); n == 0 || a.Topics[n-1].Topic != p.topic || a.Topics[n-1].TopicID != p.uuid {
			a.Topics = resizeKeeping(a.Topics, n+1)
			t := &a.Topics[n]
			t.Topic, t.TopicID, t.Partitions = p.topic, p.uuid, t.Partitions[:0]
		}
		t := &a.Topics[len(a.Topics)-1]
		t.Partitions = append(t.Partitions, out)
		c.fetching.more = append(c.fetching.more, body.Parts[i].More)
	}
	s.rotate(body)
}

// isFromReplica reports whether a Fetch request claims to come from a broker.
func isFromReplica(q *kmsg.FetchRequest) bool {
	if q.Version >= 15 {
		return q.ReplicaState.ID >= 0
	}
	return q.ReplicaID >= 0
}

// fetchCommand converts a Fetch request to an engine command.
func (c *call) fetchCommand(e *cluster.Engine, q *kmsg.FetchRequest, s *fetchSession) protocol.Command {
	w := &c.fetching
	cmd := &w.command
	*cmd = protocol.Fetch{Parts: resizeKeeping(cmd.Parts, len(s.parts)), Into: &w.reply, MinBytes: q.MinBytes, MaxBytes: min(q.MaxBytes, maxFetchBytes),
		MaxWaitMs: q.MaxWaitMillis, Committed: q.IsolationLevel == 1, Rack: q.Rack, On: true}
	cmd.MinBytes = min(cmd.MinBytes, cmd.MaxBytes)
	for i := range s.parts {
		p := &s.parts[i]
		if c.version >= 13 {
			p.id = topicOf(c.cluster, p.uuid)
		} else {
			view, _ := e.Topic(p.topic)
			p.id = view.ID
		}
		cmd.Parts[i] = protocol.FetchPart{Topic: p.id, Partition: protocol.Partition(p.partition), Offset: protocol.Offset(p.offset),
			MaxBytes: p.maxBytes, CheckEpoch: p.epoch >= 0, LeaderEpoch: p.epoch}
	}
	return cmd
}

// fetching holds the buffers that a connection reuses for its Fetch requests. An abandoned fetch can keep using
// these buffers in the engine for a while. That is safe, because its connection has ended and sends no more
// requests.
type fetching struct {
	command protocol.Fetch
	reply   protocol.FetchReply
	more    [][][]byte // further batches to write after each partition's records
}

// releaseRecords drops the references to fetched records, so that deleted records do not stay in memory until the
// next fetch.
func (w *fetching) releaseRecords() {
	w.reply.RemoveRecords()
	clear(w.more)
}

// fetchPartitionResponse builds the Fetch response for one partition.
func (c *call) fetchPartitionResponse(p *fetchPart, got *protocol.FetchedPart) kmsg.FetchResponseTopicPartition {
	a := kmsg.NewFetchResponseTopicPartition()
	a.Partition, a.ErrorCode = p.partition, int16(got.Code)
	a.HighWatermark, a.LastStableOffset, a.LogStartOffset = int64(got.HighWatermark), int64(got.LastStableOffset), int64(got.LogStartOffset)
	a.PreferredReadReplica = -1
	if got.Code != protocol.None {
		a.HighWatermark, a.LastStableOffset, a.LogStartOffset = -1, -1, -1
		if got.Code == protocol.UnknownTopicOrPartition && c.version >= 13 {
			a.ErrorCode = int16(protocol.UnknownTopicID)
		}
		if got.Code == protocol.NotLeaderOrFollower && got.Leader != 0 {
			a.CurrentLeader.LeaderID, a.CurrentLeader.LeaderEpoch = got.Leader, got.LeaderEpoch
		}
		return a
	}
	if got.Preferred != 0 {
		a.PreferredReadReplica = got.Preferred
	}
	for _, t := range got.Aborted {
		a.AbortedTransactions = append(a.AbortedTransactions, kmsg.FetchResponseTopicPartitionAbortedTransaction{
			ProducerID: t.ProducerID, FirstOffset: int64(t.First)})
	}
	a.RecordBatches = got.Records
	if a.RecordBatches == nil {
		a.RecordBatches = []byte{} // some clients treat null as an error
	}
	return a
}
