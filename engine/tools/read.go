package tools

import (
	"slices"

	"partita/engine/batch"
	"partita/engine/lists"
	"partita/engine/protocol"
	"partita/engine/sim"
)

// Limits in bytes: the size of one fetch, and the total size of a partition's records after decompression.
const (
	fetchMost    = 1 << 20
	unpackedMost = 32 << 20
)

// readPartition fetches a partition starting at offset from, and calls visit for each record that a consumer would
// receive. It stops when visit returns false or no more records are available.
func (c *admin) readPartition(at protocol.TopicPartition, from protocol.Offset, committed bool, visit func(o protocol.Offset, h *batch.Header, rec *batch.Record) bool) {
	t := c.topic(at.Topic)
	reader := reader{r: c.r, from: from, visit: visit}
	for c.r.err == nil {
		reply := c.request(t.Partitions[at.Partition].Leader, &protocol.Fetch{MaxBytes: fetchMost, Committed: committed,
			Parts: []protocol.FetchPart{{Topic: t.Topic, Partition: at.Partition, Offset: reader.from, MaxBytes: fetchMost}}})
		body, ok := reply.Body.(*protocol.FetchReply)
		if !ok {
			c.failOnCode("", reply.Code, reply.Reason)
			return
		}
		part := &body.Parts[0]
		if c.failOnCode("", part.Code, "") || len(part.Records) == 0 || !reader.visitRecords(part) {
			return
		}
	}
}

// reader iterates over fetched records. It skips transaction markers and aborted transactions.
type reader struct {
	r       *runner
	size    int // bytes read so far, after decompression
	from    protocol.Offset
	visit   func(o protocol.Offset, h *batch.Header, rec *batch.Record) bool
	skipped []int64 // ids of the producers whose current transaction is aborted
}

// visitRecords calls visit for each visible record in a fetch response. It returns false if visit returned false,
// a batch is invalid, or the size limit is exceeded.
func (r *reader) visitRecords(part *protocol.FetchedPart) bool {
	for bytes := part.Records; len(bytes) > 0; {
		h, err := batch.Parse(bytes)
		if err != nil {
			return false
		}
		if !r.shouldSkip(&h, part.Aborted) {
			one := bytes[:h.Size()]
			if h.Codec() != batch.None {
				one = r.r.Model.Open(one)
			}
			if r.size += len(one); r.size > unpackedMost {
				r.r.fail(sim.Say("these records take more than 32 MB: ask for fewer with --max-messages"))
				return false
			}
			var rec batch.Record
			for it := batch.Records(one); it.Next(&rec); {
				o := protocol.Offset(h.BaseOffset) + protocol.Offset(rec.OffsetDelta)
				if o >= r.from && !r.visit(o, &h, &rec) {
					return false
				}
			}
		}
		r.from, bytes = protocol.Offset(h.NextOffset()), bytes[h.Size():]
	}
	return true
}

// shouldSkip reports whether a batch is a transaction marker or belongs to an aborted transaction. Only fetches
// with read_committed return the list of aborted transactions.
func (r *reader) shouldSkip(h *batch.Header, aborted []protocol.AbortedTxn) bool {
	for _, a := range aborted {
		if a.ProducerID == h.ProducerID && int64(a.First) == h.BaseOffset && !slices.Contains(r.skipped, a.ProducerID) {
			r.skipped = append(r.skipped, a.ProducerID)
		}
	}
	i := slices.Index(r.skipped, h.ProducerID)
	if h.IsControl() {
		if i >= 0 {
			r.skipped = lists.RemoveAt(r.skipped, i)
		}
		return true
	}
	return i >= 0 && h.IsTransactional()
}

// readInGroup prints a topic's records as if the tool were the only member of a group, and then commits its
// position. It starts at the committed offsets. Partitions without a valid committed offset start at from
// (earliest or latest).
func (r *runner) readInGroup(group, topic, from string, committed bool, s *outputFormat) {
	c := r.admin()
	if r.err != nil {
		return
	}
	t, g := c.topic(topic), c.findGroup(group)
	switch {
	case g == nil:
		return
	case t.Code != protocol.None:
		r.failNoTopic(topic)
		return
	case len(g.Members) > 0:
		r.fail(sim.Say("group {0} has members, and would give this one a part of the partitions. Let it join with {1}", clip(group), "consumer add c9 group="+group+" topics="+topic))
		return
	}
	before := c.committed(group)
	var commit []protocol.CommitOffset
	for p := range t.Partitions {
		at := protocol.TopicPartition{Topic: topic, Partition: protocol.Partition(p)}
		if t.Partitions[p].Leader < 0 || r.err != nil {
			continue
		}
		next := protocol.Offset(-1)
		if old := committedAt(before, &at); old != nil && old.Offset >= c.offset(at, protocol.TimestampEarliest) {
			next = old.Offset
		} else {
			next = c.startOffset(at, from)
		}
		if s.count < s.most && !r.cut {
			c.readPartition(at, next, committed, func(o protocol.Offset, h *batch.Header, rec *batch.Record) bool {
				s.count++
				next = o + 1
				r.say(s.line(topic, at.Partition, o, h, rec))
				return s.count < s.most && !r.cut
			})
		}
		commit = append(commit, protocol.CommitOffset{Topic: topic, Partition: at.Partition, Offset: next, LeaderEpoch: -1})
	}
	if r.err == nil && len(commit) > 0 {
		r.changed = true
		reply := c.askGroup(group, &protocol.OffsetCommit{Group: group, Generation: -1, Offsets: commit})
		c.failOnCode("", reply.Code, reply.Reason)
	}
}
