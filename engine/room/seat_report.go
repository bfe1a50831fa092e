package room

import (
	"slices"

	"partita/engine/client"
	"partita/engine/kafka/protocol"
	"partita/engine/sim/ledger"
	"partita/engine/sim/rebalance"
)

// runsKept is the number of processed offset ranges that a seat keeps, to report them again after a reconnect. If
// the lost reports had more ranges, the room detects the gap and counts those records as unknown.
const runsKept = 256

// reporter holds the state of a seat's ToReport packets, which say what the consumer did with its records.
type reporter struct {
	page     uint64
	runs     []ledger.Offsets // the most recently processed offset ranges
	total    uint64           // number of records processed
	reported uint64           // number of records reported on this connection
	replies  uint32           // number of FromReply packets on this connection
	due      bool             // true if records have arrived since the last report
	last     report           // the last report sent, to detect changes of its fields flags and holds
	holds    []ledger.Offsets // reused buffer for report.holds
}

// connect resets the reporter for a new connection. Reports on the old connection may have been lost, so all
// stored offset ranges are sent again.
func (p *reporter) connect(session uint32, now protocol.Time) {
	if p.page == 0 {
		p.page = uint64(now)<<20 | uint64(session)&(1<<20-1) | 1<<63
	}
	p.reported, p.replies, p.due, p.last.flags = 0, 0, true, reportAgain
}

// countReply counts a reply from the room. If the reply has records, the seat must send a new report, because the
// consumer may discard the records at once.
func (p *reporter) countReply(reply *protocol.Reply) {
	p.replies++
	ledger.VisitDelivered(reply, func(ledger.Offsets) { p.due = true })
}

func (p *reporter) addProcessed(f *client.Fact) {
	p.total += uint64(f.End - f.Offset)
	if n := len(p.runs) - 1; n >= 0 {
		if last := &p.runs[n]; last.Topic == f.ID && last.Partition == f.Partition && last.End == f.Offset && f.End-last.First < 1<<31 {
			last.End = f.End
			return
		}
	}
	p.runs = append(p.runs, ledger.Offsets{Topic: f.ID, Partition: f.Partition, First: f.Offset, End: f.End})
}

// sendReport sends ToReport packets if anything has changed. It must run after handleFacts and before
// sendRequests, so that the room knows which records were processed when a commit arrives.
func (s *Seat) sendReport() {
	p := &s.reporter
	if !s.online || s.pause.by != "" && !s.pause.own {
		return
	}
	next := report{page: p.page, commit: uint8(s.config.App.Commit), state: s.processState(), replies: p.replies, before: p.total, holds: p.holds[:0]}
	if len(s.pause.replies) > 0 { // The room must not think that the consumer has dropped the records in these replies.
		next.replies = min(next.replies, s.pause.heard)
	}
	if s.config.GroupID == TabsGroup {
		next.flags = reportTabs
	}
	if s.consumer != nil && s.consumer.CommitsAtClose() {
		next.flags |= reportCommits
	}
	if s.consumer == nil || !s.consumer.IsReading() {
		next.flags |= reportIdle
	} else {
		s.consumer.VisitFetched(next.addHold)
	}
	if p.holds = next.holds; !p.due && p.reported == p.total && next.flags == p.last.flags && next.state == p.last.state && slices.Equal(next.holds, p.last.holds) {
		return
	}
	from := len(p.runs)
	for ; from > 0 && next.before > p.reported; from-- {
		next.before -= uint64(p.runs[from-1].End - p.runs[from-1].First)
	}
	for runs := p.runs[from:]; ; runs = runs[maxReportedRanges:] {
		part := next
		part.flags |= p.last.flags & reportAgain
		if part.runs = runs; len(runs) > maxReportedRanges {
			part.flags, part.runs, part.holds = part.flags|reportMore, runs[:maxReportedRanges], nil
		}
		s.out.bytes = part.append(s.out.bytes)
		s.out.end()
		if len(runs) <= maxReportedRanges {
			break
		}
		for _, run := range part.runs {
			next.before += uint64(run.End - run.First)
		}
	}
	p.reported, p.due, p.holds, p.last = p.total, false, p.last.holds, next
	if len(p.runs) > 2*runsKept {
		p.runs = slices.Delete(p.runs, 0, len(p.runs)-runsKept)
	}
}

// processState returns the condition of the consumer's process, which no broker can see.
func (s *Seat) processState() rebalance.State {
	switch {
	case s.crashed:
		return rebalance.Crashed
	case s.consumer == nil || s.consumer.Ended():
		return rebalance.Closed
	case s.pause.own:
		return rebalance.Frozen
	case s.consumer.IsClosing():
		return rebalance.Closing
	case s.overslept:
		return rebalance.Slow
	case !s.polling:
		return rebalance.Busy
	}
	return rebalance.Running
}

// addHold adds to the report an offset that the consumer may still process. Consecutive calls are usually for the
// same partition; addHold then keeps only the lowest offset.
func (p *report) addHold(id protocol.TopicID, index protocol.Partition, from protocol.Offset) {
	if n := len(p.holds) - 1; n >= 0 && p.holds[n].Topic == id && p.holds[n].Partition == index {
		p.holds[n].First = min(p.holds[n].First, from)
		return
	}
	p.holds = append(p.holds, ledger.Offsets{Topic: id, Partition: index, First: from})
}
