package compare

import (
	"slices"

	"partita/engine/base/lists"
	"partita/engine/kafka/protocol"
	"partita/engine/sim/rebalance"
)

// outcome is the result of a run. Its times count from the event.
type outcome struct {
	rows       [][]rebalance.Span
	refused    bool  // the coordinator refused the restarted member
	rebalanced bool  // the coordinator began a rebalance, or raised the group epoch
	timeoutMs  int64 // when a timeout removed the subject; 0: none did
	endMs      int64 // the last change
	paused     int   // partitions that had no reader for some time
	returned   int   // paused partitions that went on with the member that had them
	longestMs  int64 // of one partition, in all
	sumMs      int64 // of all partitions
}

func (r *run) outcome() (o outcome) {
	o.refused = r.refused
	for number := r.before + 1; r.history().Record(number) != nil; number++ {
		record := r.history().Record(number)
		o.rebalanced = o.rebalanced || record.Rebalanced
		for _, c := range record.Causes {
			if c.Kind == rebalance.TooSlow {
				c.TimedOut = max(c.TimedOut, r.eventAt.Plus(pollIntervalMs))
			}
			o.timeoutMs = max(o.timeoutMs, int64(c.TimedOut-r.eventAt))
		}
	}
	for _, p := range r.partitions {
		row, unread := r.row(r.history().Topics[0].Partitions[p].Spans), int64(0)
		for i := 1; i < len(row); i++ {
			if row[i-1].Reader == nil {
				unread += int64(row[i].At - row[i-1].At)
			}
		}
		last := row[len(row)-1]
		o.rows, o.endMs = append(o.rows, row), max(o.endMs, int64(last.At))
		if o.longestMs, o.sumMs = max(o.longestMs, unread), o.sumMs+unread; unread > 0 {
			o.paused++
			if last.Reader == row[0].Reader {
				o.returned++
			}
		}
	}
	return o
}

// isShorter orders runs by their longest pause. A busy member makes that pause about the same in all runs, so the
// sum then decides.
func (o *outcome) isShorter(other *outcome) bool {
	const sameMs = 100
	if a, b := (o.longestMs+sameMs/2)/sameMs, (other.longestMs+sameMs/2)/sameMs; a != b {
		return a < b
	}
	return o.sumMs < other.sumMs
}

// firstReadMs returns when a member first reads a partition, or 0 if it gets none.
func (o *outcome) firstReadMs(member *rebalance.Reader) (ms int64) {
	for _, row := range o.rows {
		if i := slices.IndexFunc(row, func(s rebalance.Span) bool { return s.Reader == member }); i >= 0 && (ms == 0 || int64(row[i].At) < ms) {
			ms = int64(row[i].At)
		}
	}
	return ms
}

// row converts the spans of a partition from the event on. It counts two pauses that a broker cannot see: a member
// reads none of its partitions during a callback, and the subject reads nothing after it has ceased to poll.
func (r *run) row(spans []rebalance.Span) (row []rebalance.Span) {
	add := func(at protocol.Time, reader *rebalance.Reader, busy bool) {
		row = lists.RemoveFunc(row, func(s rebalance.Span) bool { return s.At == at-r.eventAt })
		if n := len(row); n == 0 || row[n-1].Reader != reader || row[n-1].Busy != busy {
			row = append(row, rebalance.Span{At: at - r.eventAt, Reader: reader, Busy: busy})
		}
	}
	for i, s := range spans {
		end := protocol.Time(maxRunMs)
		if i+1 < len(spans) {
			end = spans[i+1].At
		}
		if end < r.eventAt-busyLeadMs {
			continue
		}
		if s.Reader == nil || s.Busy && s.Reader.Name == r.consumers[r.subject] {
			add(s.At, nil, false)
			continue
		}
		reader := r.members[slices.Index(r.consumers, s.Reader.Name)]
		add(s.At, reader, s.Busy)
		for _, c := range r.callbacks {
			if c.consumer != s.Reader.Name || c.to <= max(s.At, r.eventAt) || c.from >= end {
				continue
			}
			add(max(c.from, s.At), nil, false)
			// The coordinator learns a few requests later that the callback has given the partition up.
			if c.to.Plus(10*latencyMs) < end {
				add(c.to, reader, false)
			}
		}
	}
	row[0].At = -maxRunMs // the picture leaves out how the group has started
	return row
}
