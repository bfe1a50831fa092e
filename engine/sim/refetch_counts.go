package sim

import (
	"partita/engine/kafka/batch"
	"partita/engine/kafka/protocol"
)

// This file counts the records that brokers send to a group more than once. A broker sees that for every kind of
// client, so a test can assert it for a real application.

// VisitDelivered calls visit for each range of offsets that a Fetch or ShareFetch reply delivers.
func VisitDelivered(reply *protocol.Reply, visit func(Offsets)) {
	switch body := reply.Body.(type) {
	case *protocol.FetchReply:
		for i := range body.Parts {
			p := &body.Parts[i]
			s, last := Offsets{Topic: p.Topic, Partition: p.Partition, First: p.From}, p.Records
			if len(p.More) > 0 {
				last = p.More[len(p.More)-1]
			}
			for len(last) > 0 {
				h, err := batch.Parse(last)
				if err != nil {
					break
				}
				s.End, last = protocol.Offset(h.NextOffset()), last[h.Size():]
			}
			if s.End > s.First {
				visit(s)
			}
		}
	case *protocol.ShareFetchReply:
		for i := range body.Parts {
			for _, a := range body.Parts[i].Acquired {
				visit(Offsets{Topic: body.Parts[i].Topic, Partition: body.Parts[i].Partition, First: a.First, End: a.Last + 1})
			}
		}
	}
}

// noteConsumerFetch counts the records that a broker sends to a simulated consumer.
func (w *World) noteConsumerFetch(c *Consumer, reply *protocol.Reply) {
	if _, fetched := reply.Body.(*protocol.FetchReply); fetched && c.ledger != nil {
		VisitDelivered(reply, func(s Offsets) { w.countFetched(c.ledger, c.ledger.account(s.Topic, s.Partition), &s) })
	}
}

// accountOf returns a group's record counts (its ledger) and their entry for one partition. It returns nil if the
// group has no ledger.
func (w *World) accountOf(group string, s *Offsets) (*ledger, *account) {
	l := w.ledgerNamed(group)
	if l == nil {
		return nil, nil
	}
	a := l.account(s.Topic, s.Partition)
	w.updateLedgerBytes(l)
	return l, a
}

// countFetched records that a broker has sent a range of offsets to a group. It returns the records that the group
// has fetched before. Share groups use the broker's delivery count instead; see noteAcquired.
func (w *World) countFetched(l *ledger, a *account, s *Offsets) (again offsetRanges) {
	if n := len(a.sent); n > 0 && a.sent[n-1].end == s.First {
		a.sent[n-1].end = s.End
		return nil
	}
	again = w.withoutHidden(a.sent.within(s.First, s.End), s.Topic, s.Partition)
	l.counts.Refetched += again.count()
	a.sent = a.sent.with(s.First, s.End)
	a.sent = a.sent[max(0, len(a.sent)-maxOffsetRanges):]
	return again
}

// noteAcquired handles records that a share group has delivered. If the member is a Kafka client, it marks their
// fate as unknown.
func (w *World) noteAcquired(ev *protocol.Event) {
	again, l := int64(0), w.ledgerAt(ev.Group)
	if ev.Aux > 1 && l != nil {
		again = int64(ev.End - ev.Offset)
		l.counts.Refetched += again
	}
	if m := w.findMember(ev.Member); m == nil || m.session < WireBase {
		return
	}
	if _, a := w.accountOf(w.GroupName(ev.Group), &Offsets{Topic: ev.Topic, Partition: ev.Partition}); a != nil {
		w.outside.uncertain.Fetched += a.markUnknown(ev.Offset, ev.End)
	}
	w.outside.uncertain.Resent += again
}
