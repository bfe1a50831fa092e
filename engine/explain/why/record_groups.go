package why

import (
	"slices"

	"partita/engine/base/lists"
	"partita/engine/base/texts"
	"partita/engine/explain/wait"
	"partita/engine/group"
	"partita/engine/kafka/protocol"
	"partita/engine/sim/history"
	"partita/engine/sim/ledger"
)

// explainGroups explains what each group has done with a record, and what the record still waits for.
func (q *query) explainGroups(p place, o protocol.Offset) {
	readers := q.groupsOf(p.Topic)
	names := slices.Clone(readers)
	q.e.Groups(func(g group.View) bool { // a group that has left without a commit can have processed the record
		if !slices.Contains(readers, g.Name) {
			names = append(names, g.Name)
		}
		return true
	})
	at := q.waits.Place(p.Topic, p.Partition)
	for i, name := range names {
		if q.explainProcessing(p, o, name) {
			q.putReasons(texts.Say("Why has {0} not committed it?", name), q.waits.Uncommitted(name, at, o))
		} else if i < len(readers) {
			q.explainNotRead(name, at, o)
		}
	}
	q.explainGroupless([]wait.Place{at}, "")
}

// explainProcessing explains whether a group has polled, processed and committed a record. It reports whether the group
// has got the record.
func (q *query) explainProcessing(p place, o protocol.Offset, group string) (hasGot bool) {
	g, _ := q.e.Group(group)
	committed, ok := q.e.Committed(g.ID, p.Topic, p.Partition)
	times := q.w.Ledger.Processed(group, p.id, p.Partition, o)
	list := q.polls(p, o, group)
	unsure := q.w.Ledger.Unsure(group, p.id, p.Partition, o)
	skipped := lists.Has(q.w.Ledger.MisprocessedRanges(group, p.id, p.Partition, o), func(s ledger.ProcessedRange) bool { return s.Skipped && s.First == o })
	if !ok && times == 0 && len(list) == 0 && !unsure && !skipped {
		return false
	}
	q.Heading(texts.Say("What did {0} do with it?", group))
	failed := q.failure(p, o, group)
	switch {
	case times == 0 && failed != nil && failed.Times > 0:
		q.explainFailure(failed, group)
	case times == 0 && failed != nil:
	case unsure && times > 0:
		q.Sentence(texts.Say("{0} processed it {1} or more times. A consumer got it and has not reported what it did with it.", group, itoa(times)))
	case unsure:
		q.Sentence(texts.Say("It is not known whether {0} processed it. A consumer got it and has not reported what it did with it.", group))
	case times > 1:
		q.Sentence(texts.Say("{0} processed it {1} times.", group, itoa(times)))
	case times == 1:
		q.Sentence(texts.Say("{0} processed it once.", group))
	case len(list) > 0:
		q.Sentence(texts.Say("{0} has polled it, and not processed it yet.", group))
	case skipped:
		q.Sentence(texts.Say("{0} has skipped it: the group went on at a later offset.", group))
	case ok && committed.Offset > o:
		q.Sentence(texts.Say("{0} has committed past it, and no consumer of ours has processed it.", group))
	default:
		q.Sentence(texts.Say("{0} has not read it yet.", group))
	}
	if failed != nil {
		q.explainDeadLetter(failed, group)
	}
	if ok {
		if committed.Offset > o {
			q.Formula(texts.Say("committed {0} > {1}: a restart does not read it again", itoa(committed.Offset), itoa(o)))
		} else {
			q.Formula(texts.Say("committed {0} ≤ {1}: a restart reads it again", itoa(committed.Offset), itoa(o)))
		}
	}
	q.FollowUp(texts.Say("{0} in {1}", group, p.String()), Question("place", group, p.String()))
	told := false
	for i := range q.w.Ledger.Violations() {
		if b := &q.w.Ledger.Violations()[i]; b.Group == group && b.Topic == p.id && b.Partition == p.Partition && b.Offset >= 0 && o >= b.Offset && o < b.Offset+protocol.Offset(b.Records) {
			if times > 0 && (b.Verdict == ledger.Lost || b.Verdict == ledger.Skipped) {
				// Skip this report, because the group has processed the record in the meantime.
				continue
			}
			q.explainViolation(b)
			told = true
		}
	}
	if !told && len(list) > 0 {
		q.chain(nil, list...)
	}
	return times > 0 || unsure || len(list) > 0 || failed != nil
}

// polls returns the polls in which a group received a record. If the group committed between two of these polls,
// the list also has the last such commit.
func (q *query) polls(p place, o protocol.Offset, group string) (list []link) {
	var committed *history.GroupStep
	steps := q.w.History.GroupSteps(group, p.id, p.Partition)
	for i := range steps {
		s := &steps[i]
		if s.Commit {
			committed = s
		} else if o >= s.Offset && o < s.End {
			if committed != nil && len(list) > 0 {
				list = append(list, link{at: committed.At, said: texts.Say("{0} commits {1} of {2}.", committed.Who, itoa(committed.Offset), p.String())})
			}
			list = append(list, link{at: s.At, said: texts.Say("{0} polls offsets {1} to {2} of {3}.", s.Who, itoa(s.Offset), itoa(s.End-1), p.String())})
			committed = nil
		}
	}
	if len(list) > 6 {
		list = append(list[:2], list[len(list)-4:]...)
	}
	return list
}
