package kafka

import (
	"github.com/twmb/franz-go/pkg/kmsg"

	"partita/engine"
	"partita/engine/protocol"
	"partita/web/host"
)

// Fetch: 4 to 18; versions 0 to 3 needed message formats 0 and 1, which Kafka 4 no longer
// writes (KIP-724). 5 has the log start offset, 7 fetch sessions (KIP-227), 9 the
// client's leader epoch, 10 allows zstd, 11 the client's rack and the preferred replica
// (KIP-392), 12 is flexible and has the current leader (KIP-951), 13 topic ids instead of
// names, 15 moves the replica id, which clients do not have, 17 names its directory, and 18 its high watermark.
//
// Diverging epochs and snapshots are for replicas, which are inside the engine.
func init() { on(1, 4, 18, fetch) }

func fetch(c *call, q *kmsg.FetchRequest, a *kmsg.FetchResponse) {
	s, full, code := c.server.sessions.begin(c.broker, q)
	if s == nil {
		a.ErrorCode = code
		return
	}
	defer c.server.sessions.end(s)
	a.SessionID = s.id
	replies := c.applyAll(1, func(d host.Desk, _ int) protocol.Command { return c.fetchCommand(d.Engine(), q, s) })
	c.fetching.more = c.fetching.more[:0]
	body, ok := replies[0].Body.(*protocol.FetchReply)
	if !ok || len(body.Parts) != len(s.parts) {
		a.ErrorCode = int16(replies[0].Code)
		return
	}
	for i := range s.parts {
		p := &s.parts[i]
		out := c.fetched(p, &body.Parts[i])
		if !full && p.told && out.ErrorCode == 0 && len(out.RecordBatches) == 0 && p.high == out.HighWatermark && p.logStart == out.LogStartOffset {
			continue
		}
		if replica(q) {
			// Followers are inside the engine: nobody who fetches from here is one.
			out = kmsg.NewFetchResponseTopicPartition()
			out.Partition, out.ErrorCode, out.HighWatermark = p.partition, int16(protocol.NotLeaderOrFollower), -1
			body.Parts[i].More = nil
		}
		p.told, p.high, p.logStart = out.ErrorCode == 0, out.HighWatermark, out.LogStartOffset
		if n := len(a.Topics); n == 0 || a.Topics[n-1].Topic != p.topic || a.Topics[n-1].TopicID != p.uuid {
			a.Topics = sized(a.Topics, n+1)
			t := &a.Topics[n]
			t.Topic, t.TopicID, t.Partitions = p.topic, p.uuid, t.Partitions[:0]
		}
		t := &a.Topics[len(a.Topics)-1]
		t.Partitions = append(t.Partitions, out)
		c.fetching.more = append(c.fetching.more, body.Parts[i].More)
	}
	s.rotate(body)
}

// replica tells whether who fetches says that it is a broker.
func replica(q *kmsg.FetchRequest) bool {
	if q.Version >= 15 {
		return q.ReplicaState.ID >= 0
	}
	return q.ReplicaID >= 0
}

// fetchCommand is the request in the engine's words.
func (c *call) fetchCommand(e *engine.Engine, q *kmsg.FetchRequest, s *fetchSession) protocol.Command {
	w := &c.fetching
	cmd := &w.command
	*cmd = protocol.Fetch{Parts: sized(cmd.Parts, len(s.parts)), Into: &w.reply, MinBytes: q.MinBytes, MaxBytes: min(q.MaxBytes, fetchMost),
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

// fetching is what answers to Fetch requests of a connection are made with. A fetch that
// was given up may wait in the engine for some time, but then the connection has ended.
type fetching struct {
	command protocol.Fetch
	reply   protocol.FetchReply
	more    [][][]byte // behind the records of each partition of the response
}

// forget lets go of records: they may be deleted long before the next fetch.
func (w *fetching) forget() {
	w.reply.RemoveRecords()
	clear(w.more)
}

// fetched is the response for one partition.
func (c *call) fetched(p *fetchPart, got *protocol.FetchedPart) kmsg.FetchResponseTopicPartition {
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
		a.RecordBatches = []byte{} // some clients take null for a mistake
	}
	return a
}
