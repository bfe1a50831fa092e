package rebalance

import (
	"slices"

	"partita/engine/base/size"
	"partita/engine/kafka/protocol"
)

// This file finds the records that a rebalance repeats. It uses the runs that colour the picture's boxes, so a
// sentence and the picture count the same records.

// maxRepeats is the number of ranges that Handover.Repeats lists. Handover.Again also counts any further ranges.
const maxRepeats = 16

// aftermathMs is the time after a rebalance in which a reader's repeats still count for it. Later, a reader repeats
// records only because of a seek.
const aftermathMs = 5000

// processedParts returns the parts of a range that were processed before, each with its reader. The newest come first,
// and parts can overlap.
func (p *Partition) processedParts(first, end protocol.Offset) (parts []Run) {
	if first >= p.processed {
		return nil
	}
	runs, oldest := p.Runs(nil), p.processed
	for _, run := range slices.Backward(runs) {
		oldest = min(oldest, run.First)
		if part := (Run{max(first, run.First), min(end, run.End), run.Reader}); part.First < part.End {
			parts = append(parts, part)
		}
	}
	if p.runCount > len(runs) && first < oldest { // The partition has forgotten its oldest runs.
		parts = append(parts, Run{first, min(end, oldest), runs[0].Reader})
	}
	return parts
}

// addRepeats adds ranges to the repeats of a hand-over. A record counts once, however often it is added.
func (r *Record) addRepeats(c Cluster, x *Handover, parts []Run) {
	for _, part := range parts {
		for part.First < part.End {
			fresh := x.firstUnlisted(part)
			if part.First = fresh.End; fresh.First >= fresh.End {
				break
			}
			x.Again += c.Records(x.Key, fresh.First, fresh.End)
			r.listRepeat(x, fresh)
		}
	}
}

// firstUnlisted returns the first part of a range that the repeats do not list. It is empty if they list all.
func (x *Handover) firstUnlisted(part Run) Run {
	for _, listed := range x.Repeats {
		switch {
		case listed.First > part.First:
			part.End = min(part.End, listed.First)
		case listed.End > part.First:
			part.First = listed.End
		}
	}
	return part
}

// listRepeat inserts a range that overlaps no listed one. It copies the list, because clones of a history share it.
func (r *Record) listRepeat(x *Handover, run Run) {
	at := 0
	for at < len(x.Repeats) && x.Repeats[at].First < run.First {
		at++
	}
	list := slices.Clone(x.Repeats)
	switch {
	case at > 0 && list[at-1].End == run.First && list[at-1].Reader == run.Reader:
		list[at-1].End = run.End
	case len(list) < maxRepeats:
		list = slices.Insert(list, at, run)
		r.stepBytes += size.Of[Run]()
	}
	x.Repeats = list
}

// noteRepeats is called before a run is added. The function start has foreseen most repeats. Others come from a former
// owner that is still at work, from a real client that fetches ahead, or from auto.offset.reset.
func (h *History) noteRepeats(c Cluster, k Key, p *Partition, run Run) {
	r := h.Last()
	if r == nil || r.hasRepeats && r.Done && p.record != r.Number {
		return
	}
	parts := p.processedParts(run.First, run.End)
	if len(parts) == 0 {
		return
	}
	r.hasRepeats = true
	if due := &p.due; run.Reader == due.Reader && due.First >= 0 && due.First <= run.First && run.First < due.End {
		due.First = run.End // These belong to the rebalance in which the reader began, which can be an earlier one.
		parts = p.processedParts(max(due.End, run.First), run.End)
	}
	if len(parts) == 0 || p.record != r.Number && r.Done {
		return
	}
	x := h.repeatsOf(r, k, p)
	if !r.Done || c.Now()-r.Ended < aftermathMs || run.Reader != p.last || x.Asked && x.Offset < 0 {
		r.addRepeats(c, x, parts)
	}
}

// repeatsOf returns the hand-over that counts a partition's repeats. If the rebalance has not touched the partition,
// its reader keeps it without a pause.
func (h *History) repeatsOf(r *Record, k Key, p *Partition) *Handover {
	isNew := p.record != r.Number
	x := h.handoverOf(r, k, p)
	if isNew {
		x.To = p.Span().Reader
	}
	return x
}

// Again returns the number of records that the rebalance makes the group process twice, or fetch again.
func (r *Record) Again() (records int64) {
	for i := range r.Handovers {
		records += r.Handovers[i].Again
	}
	return records
}

// repeaters returns the consumers that had processed the repeated records without a commit.
func (r *Record) repeaters() (readers []*Reader) {
	for i := range r.Handovers {
		for _, run := range r.Handovers[i].Repeats {
			if len(readers) < MaxReaders && !slices.Contains(readers, run.Reader) {
				readers = append(readers, run.Reader)
			}
		}
	}
	return readers
}
