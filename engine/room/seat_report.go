package room

import (
	"slices"

	"partita/engine/batch"
	"partita/engine/client"
	"partita/engine/protocol"
	"partita/engine/sim"
)

// runsKept bounds the runs that a seat can repeat after it has lost its connection. If more reports were
// lost, the room notices the gap and counts the records as unknown.
const runsKept = 256

// reporter tells the room what the seat's consumer does with its records.
type reporter struct {
	page    uint64
	runs    []sim.Offsets // the newest processed records
	total   uint64        // records processed
	told    uint64        // records reported on this connection
	replies uint32        // FromReply packets on this connection
	due     bool          // records have arrived since the last report
	last    report        // its flags and holds are what the room knows
	holds   []sim.Offsets // a buffer
}

// connect begins a connection. Reports on the old connection may have been lost, so all runs are sent again.
func (p *reporter) connect(session uint32, now protocol.Time) {
	if p.page == 0 {
		p.page = uint64(now)<<20 | uint64(session)&(1<<20-1) | 1<<63
	}
	p.told, p.replies, p.due, p.last.flags = 0, 0, true, reportAgain
}

// received counts a reply. The consumer may discard the records of a reply at once, which it must report.
func (p *reporter) received(reply *protocol.Reply) {
	p.replies++
	delivered(reply, func(sim.Offsets) { p.due = true })
}

func (p *reporter) processed(f *client.Fact) {
	p.total += uint64(f.End - f.Offset)
	if n := len(p.runs) - 1; n >= 0 {
		if last := &p.runs[n]; last.Topic == f.ID && last.Partition == f.Partition && last.End == f.Offset && f.End-last.First < 1<<31 {
			last.End = f.End
			return
		}
	}
	p.runs = append(p.runs, sim.Offsets{Topic: f.ID, Partition: f.Partition, First: f.Offset, End: f.End})
}

// report tells the room what has changed. It must run after the consumer's facts were taken and before its
// requests are sent, so that the room knows what was processed when a commit arrives.
func (s *Seat) report() {
	p := &s.reporter
	if !s.online || s.pause.by != "" {
		return
	}
	next := report{page: p.page, commit: uint8(s.config.App.Commit), replies: p.replies, before: p.total, holds: p.holds[:0]}
	if s.config.GroupID == TabsGroup {
		next.flags = reportTabs
	}
	if s.consumer == nil || !s.consumer.Reads() {
		next.flags |= reportIdle
	} else {
		s.consumer.Holds(next.hold)
	}
	if p.holds = next.holds; !p.due && p.told == p.total && next.flags == p.last.flags && slices.Equal(next.holds, p.last.holds) {
		return
	}
	from := len(p.runs)
	for ; from > 0 && next.before > p.told; from-- {
		next.before -= uint64(p.runs[from-1].End - p.runs[from-1].First)
	}
	for runs := p.runs[from:]; ; runs = runs[runsMost:] {
		part := next
		part.flags |= p.last.flags & reportAgain
		if part.runs = runs; len(runs) > runsMost {
			part.flags, part.runs, part.holds = part.flags|reportMore, runs[:runsMost], nil
		}
		s.out.bytes = part.append(s.out.bytes)
		s.out.end()
		if len(runs) <= runsMost {
			break
		}
		for _, run := range part.runs {
			next.before += uint64(run.End - run.First)
		}
	}
	p.told, p.due, p.holds, p.last = p.total, false, p.last.holds, next
	if len(p.runs) > 2*runsKept {
		p.runs = slices.Delete(p.runs, 0, len(p.runs)-runsKept)
	}
}

// hold adds an offset that the consumer may still process. Offsets of one partition mostly come in a row.
func (p *report) hold(id protocol.TopicID, index protocol.Partition, from protocol.Offset) {
	if n := len(p.holds) - 1; n >= 0 && p.holds[n].Topic == id && p.holds[n].Partition == index {
		p.holds[n].First = min(p.holds[n].First, from)
		return
	}
	p.holds = append(p.holds, sim.Offsets{Topic: id, Partition: index, First: from})
}

// delivered calls visit for the offsets of the records that a reply gives to its client.
func delivered(reply *protocol.Reply, visit func(sim.Offsets)) {
	switch body := reply.Body.(type) {
	case *protocol.FetchReply:
		for i := range body.Parts {
			p := &body.Parts[i]
			s, last := sim.Offsets{Topic: p.Topic, Partition: p.Partition, First: p.From}, p.Records
			if len(p.More) > 0 {
				last = p.More[len(p.More)-1]
			}
			for h, err := batch.Parse(last); err == nil; h, err = batch.Parse(last) {
				s.End, last = protocol.Offset(h.NextOffset()), last[h.Size():]
			}
			if s.End > s.First {
				visit(s)
			}
		}
	case *protocol.ShareFetchReply:
		for i := range body.Parts {
			for _, a := range body.Parts[i].Acquired {
				visit(sim.Offsets{Topic: body.Parts[i].Topic, Partition: body.Parts[i].Partition, First: a.First, End: a.Last + 1})
			}
		}
	}
}
