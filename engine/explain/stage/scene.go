package stage

import (
	"cmp"
	"slices"

	"partita/engine/base/lists"
	"partita/engine/base/texts"
	"partita/engine/explain/frame"
	"partita/engine/kafka/protocol"
	"partita/engine/sim/rebalance"
)

// scene is what one group does with its partitions: in the present, or at a step of a replay.
type scene struct {
	index   int                // of the group in the frame; -1: the cluster has no group
	group   *frame.Group       // never nil
	history *rebalance.History // never nil
	record  *rebalance.Record  // the rebalance that the picture explains; nil: none

	topics      string // the names of the rows' topics
	rows        []row
	windows     []window
	coordinator string // its state
	frame       Rect   // the place of its windows, once that is known
	guessed     bool   // the group has read no topic in view, so the rows are those of the first topic
	past        bool   // the scene is a step of a replay
	polled      bool   // see Source.Polled
}

// row is one partition, as one group sees it.
type row struct {
	id, label      string
	scene          *scene
	key            rebalance.Key
	logIndex       int
	log            *frame.Log
	markIndex      int
	mark           *frame.Mark          // nil if the group has neither an owner nor a committed offset here
	history        *rebalance.Partition // nil if the partition has never been in a rebalance of the group
	runs           []processed          // in the order of processing
	committed, end int64
	reader         *rebalance.Reader   // nil: nobody
	handover       *rebalance.Handover // where a new reader began, in the rebalance that the picture explains
	repeats        []rebalance.Run     // the records that this rebalance repeats
	zombie         *rebalance.Zombie   // a consumer that processed records of this row without owning it; nil: none
}

// processed is a range of offsets that one consumer has processed, or that a real client has fetched.
type processed struct {
	first, end int64
	color      uint8
}

// newScene returns the scene of a group of the frame, without rows and windows.
func (l *layout) newScene(index int) *scene {
	s := &scene{index: index, group: &frame.Group{}, history: &rebalance.History{}, polled: l.Polled}
	if index >= 0 {
		s.group = &l.Frame.Groups[index]
		s.history = cmp.Or(l.History(s.group.Name), s.history)
	}
	if r := s.history.Last(); r != nil && !isOpening(r) {
		s.record = r
	}
	return s
}

// isOpening reports whether a finished record only gave several members their first partitions. It needs no receipt.
func isOpening(r *rebalance.Record) bool {
	return r.Done && len(r.Causes) > 1 && !lists.Has(r.Handovers, func(x rebalance.Handover) bool { return x.From != nil })
}

func (s *scene) hasRecords() bool {
	return lists.Has(s.rows, func(r row) bool { return r.end > 0 })
}

func (s *scene) hasClient() bool {
	return lists.Has(s.windows, func(w window) bool { return w.reader.Kind == rebalance.Client })
}

func (s *scene) isShare() bool { return s.group.Kind == frame.KindShare }

// rowOf returns the row of a log of the frame, or nil if the group does not read its topic.
func (s *scene) rowOf(log int) *row {
	if i, found := lists.Search(len(s.rows), func(i int) int { return s.rows[i].logIndex - log }); found {
		return &s.rows[i]
	}
	return nil
}

// newRow returns the row of a log that no group has read.
func (s *scene) newRow(f *frame.Frame, index int) row {
	log := &f.Logs[index]
	topic := &f.Topics[log.Topic]
	return row{id: topic.Name + "-" + number(log.Partition), label: number(log.Partition), scene: s, logIndex: index, log: log, markIndex: -1,
		key: rebalance.Key{Topic: topic.ID, Partition: protocol.Partition(log.Partition)}, committed: -1, end: log.LEO}
}

// addRows adds the rows of the topics that the group reads, without their state.
func (s *scene) addRows(f *frame.Frame) {
	reads, ids := make([]bool, len(f.Topics)), make([]protocol.TopicID, len(f.Topics))
	for _, t := range s.history.Topics {
		if i := slices.IndexFunc(f.Topics, func(o frame.Topic) bool { return o.Name == t.Name && o.InView }); i >= 0 {
			reads[i], ids[i] = true, t.ID
		}
	}
	for i := range f.Marks {
		if m := &f.Marks[i]; int(m.Group) == s.index {
			reads[f.Logs[m.Log].Topic] = true
		}
	}
	if s.guessed = !slices.Contains(reads, true); s.guessed && len(f.Logs) > 0 {
		reads[f.Logs[0].Topic] = true
	}
	for i := range f.Logs {
		if log := &f.Logs[i]; reads[log.Topic] {
			r := s.newRow(f, i)
			r.key.Topic = cmp.Or(ids[log.Topic], r.key.Topic)
			r.history = s.history.Partition(r.key)
			s.rows = append(s.rows, r)
		}
	}
	s.nameRows(f)
	for i := range f.Marks {
		if m := &f.Marks[i]; int(m.Group) == s.index {
			r := s.rowOf(int(m.Log))
			r.markIndex, r.mark, r.committed = i, m, m.Committed
		}
	}
}

// nameRows lists the topics. With several topics, the label of a row has the name of its topic.
func (s *scene) nameRows(f *frame.Frame) {
	for i := range s.rows {
		r := &s.rows[i]
		if s.rows[0].log.Topic != s.rows[len(s.rows)-1].log.Topic {
			r.label = r.id
		}
		if name := f.Topics[r.log.Topic].Name; i == 0 {
			s.topics = name
		} else if r.log.Topic != s.rows[i-1].log.Topic {
			s.topics += ", " + name
		}
	}
}

func (r *row) setRuns(runs []rebalance.Run) {
	for _, run := range runs {
		r.runs = append(r.runs, processed{int64(run.First), int64(run.End), run.Reader.Color})
	}
}

// addHandovers marks where new readers had begun by a time.
func (s *scene) addHandovers(by protocol.Time) {
	for i := 0; s.record != nil && i < len(s.record.Handovers); i++ {
		x := &s.record.Handovers[i]
		at := slices.IndexFunc(s.rows, func(r row) bool { return r.key == x.Key })
		if at < 0 {
			continue
		}
		s.rows[at].repeats = x.Repeats
		for j := range s.record.Zombies {
			if z := &s.record.Zombies[j]; slices.Contains(z.Keys, x.Key) {
				s.rows[at].zombie = z
			}
		}
		if x.From != nil && x.To != nil && x.Offset >= 0 && x.Resumed <= by && (x.Moved() || x.Again+x.Missed > 0) && s.rows[at].reader == x.To {
			s.rows[at].handover = x
		}
	}
}

// showPresent fills a scene with the state of a frame.
func (s *scene) showPresent(f *frame.Frame) {
	s.addRows(f)
	for i := range s.rows {
		r := &s.rows[i]
		if r.history != nil {
			r.setRuns(r.history.Runs(nil))
			r.reader = r.history.Span().Reader
		}
		for _, run := range s.history.OutsideRuns {
			if run.Key == r.key {
				r.runs = append(r.runs, processed{int64(run.First), int64(run.End), s.history.ColorOf(run.Name)})
			}
		}
	}
	s.addHandovers(protocol.Time(f.Time))
	s.addWindows(protocol.Time(f.Time))
	s.coordinator = s.coordinatorNow()
}

// showMoment fills a scene with the state after the last of the given moments.
func (s *scene) showMoment(f *frame.Frame, moments []rebalance.Moment) {
	last := moments[len(moments)-1].Last()
	s.past = true
	s.addRows(f)
	s.rows = lists.RemoveFunc(s.rows, func(r row) bool {
		return !lists.Has(last.Rows, func(then rebalance.Row) bool { return then.Key == r.key }) && len(last.Rows) > 0
	})
	for i := range s.rows {
		r := &s.rows[i]
		r.mark = nil
		if at := slices.IndexFunc(last.Rows, func(then rebalance.Row) bool { return then.Key == r.key }); at >= 0 && r.history != nil {
			then := &last.Rows[at]
			r.setRuns(r.history.Runs(then))
			r.reader, r.committed, r.end = then.Reader, int64(then.Committed), int64(then.End)
		}
	}
	s.addHandovers(last.At)
	for _, reader := range s.record.Readers {
		w := s.newWindow(reader)
		if status, stopped := statusAt(moments, reader); len(w.rows) == 0 {
			w.status, w.stopped = []string{status}, stopped
		}
		s.windows = append(s.windows, w)
	}
	sortWindows(s.windows)
	s.coordinator = coordinatorAt(moments, s.record)
}

// firstReadOnce returns the first offset from the given one on that at most one run covers.
func (r *row) firstReadOnce(offset int64) int64 {
	for {
		last, second := offset, offset // the two highest ends of the runs that cover the offset
		for _, run := range r.runs {
			if run.first <= offset {
				last, second = max(last, run.end), max(second, min(last, run.end))
			}
		}
		if second == offset {
			return offset
		}
		offset = second
	}
}

// unreadText says why a row has no reader. A new owner needs a moment to learn of its partition.
func (r *row) unreadText() string {
	if r.history != nil && !r.scene.past {
		if owner := r.scene.history.NextReader(r.history); owner != nil {
			return texts.Say("goes to {0}", owner.Name)
		}
	}
	return texts.Say("nobody reads")
}

// progress returns the offset up to which the group has read a row, or -1.
func (r *row) progress() int64 {
	if n := len(r.runs); n > 0 && !r.scene.isShare() {
		return r.runs[n-1].end
	}
	return r.committed
}

// lag returns the number of records behind the committed offset.
func (r *row) lag() int64 {
	if r.mark != nil {
		return r.mark.Lag
	}
	return max(0, r.end-max(r.committed, r.log.LogStart))
}
