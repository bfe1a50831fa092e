package sim

import (
	"partita/engine/kafka/batch"
	"partita/engine/kafka/protocol"
	"partita/engine/sim/rebalance"
)

// noteReport updates the group's record counts after a tab has reported that it processed or dropped records.
func (w *World) noteReport(r *Reading) bool {
	taken := w.removeUnreported(r)
	for i := range taken {
		s := &taken[i].Offsets
		l, a := w.accountOf(taken[i].group, s)
		if a == nil {
			continue
		}
		b := Violation{Client: w.tabName(r.Reader), Group: l.group, Topic: s.Topic, Partition: s.Partition, Setting: at(permittedBy[:], int64(r.Commit))}
		if g, _ := w.engine.Group(l.group); g.Kind == protocol.GroupShare {
			b.Setting = ShareLimit
		}
		if r.Kind == TabDropped {
			b.Verdict = Lost
			w.judgeMissed(l, a, s.First, s.End, b)
		} else {
			w.noteTabRun(l, a, s, b, r.Kind == TabProcessed)
		}
	}
	w.limitUnreported() // limit the ranges again: a report on the middle of a range splits it in two
	return len(taken) > 0
}

// noteTabRun counts a range of records that a tab has processed. The parameter prompt is false if the report was
// delayed. It is then unknown whether other consumers processed their records before or after these.
func (w *World) noteTabRun(l *ledger, a *account, s *Offsets, b Violation, prompt bool) {
	first := min(max(s.First, a.base), s.End)
	w.outside.uncertain.Forgotten += a.markUnknown(s.First, first)
	var again, behind offsetRanges
	for o := first; o < min(s.End, a.end); o++ {
		if a.count(o) > 0 {
			again = again.add(o, o+1)
		} else if b.Setting != ShareLimit { // a share group guarantees no order
			behind = behind.add(o, o+1)
		}
	}
	late, known := w.overtakenAmong(a, s, behind)
	if !known || !prompt {
		for _, one := range behind {
			w.outside.uncertain.Unreported += a.markUnknown(one.first, one.end)
		}
		late = nil
	}
	var scattered offsetRanges
	if prompt && b.Setting != ShareLimit {
		scattered = w.trackKeys(l, a, *s).minus(late)
	}
	for _, one := range (offsetRanges{{s.First, s.End}}).minus(again) {
		w.healMissed(l, a, &b, one.first, one.end)
	}
	beyond := s.End > a.end
	for o := first; o < s.End; o++ {
		a.add(o)
	}
	l.history.Processed(w.source(), b.Client, rebalance.Key{Topic: s.Topic, Partition: s.Partition}, s.First, s.End)
	w.reportScattered(l, scattered, b)
	l.counts.Duplicates += again.count()
	l.counts.KeyDisorder += late.count()
	if len(again) > 0 {
		repeat := b
		repeat.Verdict, repeat.Offset = Duplicated, again[0].first
		w.blameRepeat(a, &repeat)
		w.reportEachViolation(again, repeat)
	}
	if b.Verdict, b.Setting = Disordered, a.back; len(late) > 0 && a.back == "" {
		b.Setting = w.EvictedBy(b.Client)
	}
	w.reportEachViolation(late, b)
	if beyond {
		a.back = ""
	}
}

// overtakenAmong returns the late offsets in list. An offset is late if a later record of the same key was already
// processed. overtakenAmong reads at most 1 MiB of the log. The result known is false if that was not enough, or
// if the records could not be read.
func (w *World) overtakenAmong(a *account, s *Offsets, list offsetRanges) (late offsetRanges, known bool) {
	if len(list) == 0 {
		return nil, true
	}
	newest := map[string]protocol.Offset{} // offset of the last processed record of each key
	var keys []string
	var offsets []protocol.Offset
	next, left := list[0].first, 1<<20
	if v, _ := w.engine.Partition(s.Topic, s.Partition); next < v.LogStart {
		return nil, false
	}
	for next < a.end {
		bytes := w.engine.Peek(s.Topic, s.Partition, next, 1)
		h, err := batch.Parse(bytes)
		if err != nil || h.Codec() != batch.None || left <= 0 {
			return nil, false
		}
		var r batch.Record
		for it := batch.Records(bytes[:h.Size()]); it.Next(&r); {
			switch o := protocol.Offset(h.BaseOffset) + protocol.Offset(r.OffsetDelta); {
			case r.Key == nil:
			case a.count(o) > 0:
				newest[string(r.Key)] = o
			case o >= list[0].first && o < list[len(list)-1].end:
				keys, offsets = append(keys, string(r.Key)), append(offsets, o)
			}
		}
		next, left = protocol.Offset(h.NextOffset()), left-h.Size()
	}
	for i, o := range offsets {
		if newest[keys[i]] > o {
			late = late.add(o, o+1)
		}
	}
	return late, true
}

// judgeMissed counts the missed records in [first, end). A record is missed if the group has committed past it,
// and no consumer has processed it or can still process it. b.Verdict selects Lost or Skipped. No record is
// counted twice.
func (w *World) judgeMissed(l *ledger, a *account, first, end protocol.Offset, b Violation) {
	list := w.withoutHidden(a.withoutCounted(w.unprocessed(l.group, b.Topic, b.Partition, a, first, end)), b.Topic, b.Partition)
	if len(list) == 0 {
		return
	}
	if w.notePassedOver(a, list, &b); b.Verdict == Lost && w.isStartOfReplacement(b.Topic, list) {
		b.Setting = TopicRecreated
	}
	if l.countMissed(a, list, b.Verdict); b.Verdict == Lost {
		v, _ := w.engine.Partition(b.Topic, b.Partition)
		deleted := b
		deleted.Setting = Retention
		w.reportEachViolation(list.within(0, v.LogStart), deleted)
		list = list.without(0, v.LogStart)
	}
	w.reportEachViolation(list, b)
}
