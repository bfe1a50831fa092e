package client

import (
	"partita/engine/kafka/protocol"
)

// A clone shares only immutable data with its original: commands in flight, fetched bytes, replies, and slices
// that are replaced instead of modified.

// copier clones the values behind pointers, each value only once. So pointers that are equal in the original are
// also equal in the clone.
type copier[T any] struct {
	known map[*T]*T
	made  []*T
}

func (s *copier[T]) of(p *T) *T {
	if p == nil {
		return nil
	}
	q := s.known[p]
	if q == nil {
		if s.known == nil {
			s.known = map[*T]*T{}
		}
		q = new(T)
		*q = *p
		s.known[p] = q
		s.made = append(s.made, q)
	}
	return q
}

func (s *copier[T]) list(l []*T) []*T {
	l = append(l[:0:0], l...)
	for i := range l {
		l[i] = s.of(l[i])
	}
	return l
}

// Clone returns an independent copy of the consumer in its current state.
func (c *Consumer) Clone() *Consumer {
	d := *c
	var parts copier[part]
	var commits copier[commit]
	d.requests, d.facts = cloneRequests(c.requests), append(c.facts[:0:0], c.facts...)
	if c.out != nil {
		d.out = c.out.Clone()
	}
	d.topics, d.conns = append(c.topics[:0:0], c.topics...), append(c.conns[:0:0], c.conns...)
	d.divided = append(c.divided[:0:0], c.divided...)
	d.parts, d.queue, d.commits = parts.list(c.parts), parts.list(c.queue), commits.list(c.commits)
	d.preparing, d.syncing = commits.of(c.preparing), commits.of(c.syncing)
	d.calls = append(c.calls[:0:0], c.calls...)
	for i := range d.calls {
		k := &d.calls[i]
		k.commit, k.parts = commits.of(k.commit), parts.list(k.parts)
	}
	d.hand = append(c.hand[:0:0], c.hand...)
	for i := range d.hand {
		d.hand[i].part = parts.of(d.hand[i].part)
	}
	d.tasks, d.working = append(c.tasks[:0:0], c.tasks...), append(c.working[:0:0], c.working...)
	for i := range d.tasks {
		d.tasks[i].part = parts.of(d.tasks[i].part)
	}
	for i := range d.working {
		d.working[i].part = parts.of(d.working[i].part)
	}
	d.delivered, d.sessions = append(c.delivered[:0:0], c.delivered...), append(c.sessions[:0:0], c.sessions...)
	for i := range d.delivered {
		d.delivered[i].part = parts.of(d.delivered[i].part)
	}
	for i := range d.sessions {
		d.sessions[i].parts = parts.list(d.sessions[i].parts)
	}
	for _, p := range parts.made {
		p.unfinished = append(p.unfinished[:0:0], p.unfinished...)
		p.aborted.skipped, p.acks, p.shared = append(p.aborted.skipped[:0:0], p.aborted.skipped...), append(p.acks[:0:0], p.acks...), append(p.shared[:0:0], p.shared...)
	}
	return &d
}

// Clone returns an independent copy of the producer in its current state.
func (p *Producer) Clone() *Producer {
	d := *p
	var topics copier[producerTopic]
	var batches copier[producerBatch]
	d.parts, d.facts, d.spare = p.parts.Clone(), append(p.facts[:0:0], p.facts...), nil
	d.conns, d.rounds = append(p.conns[:0:0], p.conns...), append(p.rounds[:0:0], p.rounds...)
	d.offsets = append(p.offsets[:0:0], p.offsets...)
	d.topics, d.recent, d.sent = topics.list(p.topics), topics.of(p.recent), batches.list(p.sent)
	for _, t := range d.topics {
		t.busy = append(t.busy[:0:0], t.busy...)
		t.early, t.parts = append(t.early[:0:0], t.early...), append(t.parts[:0:0], t.parts...)
		for i := range t.parts {
			t.parts[i].queue = batches.list(t.parts[i].queue)
		}
	}
	for _, b := range batches.made {
		b.topic, b.build = topics.of(b.topic), b.build.Clone()
		b.bytes = cloneBytes(b.bytes)
		b.cmd.Batch = cloneBytes(b.cmd.Batch)
	}
	d.asked.cmd.Names = append(p.asked.cmd.Names[:0:0], p.asked.cmd.Names...)
	d.requests = cloneRequests(p.requests)
	return &d
}

func cloneRequests(l []Request) []Request {
	l = append(l[:0:0], l...)
	for i := range l {
		l[i].Command = cloneCommand(l[i].Command)
	}
	return l
}

// cloneCommand copies a Produce or Metadata command, because the producer reuses these structs after
// Producer.Sent. It returns other commands unchanged.
func cloneCommand(cmd protocol.Command) protocol.Command {
	switch c := cmd.(type) {
	case *protocol.Produce:
		copied := *c
		copied.Batch = cloneBytes(c.Batch)
		return &copied
	case *protocol.Metadata:
		return &protocol.Metadata{All: c.All, Names: append(c.Names[:0:0], c.Names...), Create: c.Create}
	}
	return cmd
}
