package stage

import (
	"slices"

	"partita/engine/base/lists"
	"partita/engine/base/texts"
	"partita/engine/explain/frame"
	"partita/engine/kafka/protocol"
	"partita/engine/sim/rebalance"
)

// scene is what the rows and the windows show: the present, or a step of a replay.
type scene struct {
	topics      string
	rows        []row
	windows     []window
	coordinator string // its state
}

func (s *scene) hasRecords() bool {
	return lists.Has(s.rows, func(r row) bool { return r.end > 0 })
}

func (s *scene) hasClient() bool {
	return lists.Has(s.windows, func(w window) bool { return w.reader.Kind == rebalance.Client })
}

// row is one partition.
type row struct {
	id, label      string
	key            rebalance.Key
	log            *frame.Log
	polled         bool                 // the row is from a real cluster, where only commits are known
	history        *rebalance.Partition // nil if the group has never had the partition
	runs           []rebalance.Run
	committed, end protocol.Offset
	reader         *rebalance.Reader   // nil: nobody
	handover       *rebalance.Handover // where a new reader began, in the rebalance that the picture explains
}

// window is one consumer.
type window struct {
	reader  *rebalance.Reader
	status  string
	stopped bool
	reads   bool
	who     *rebalance.Consumer // nil in a replay
}

// goneShownMs is how long a consumer that has gone keeps its window, unless the receipt is about it. It does so
// only in a group with at most fewConsumers, where it takes nobody's room.
const goneShownMs, fewConsumers = 20_000, 4

// baseScene returns the rows of the topics that the group reads, without their state.
func (l *layout) baseScene() (s scene) {
	f := l.Frame
	ids := make([]protocol.TopicID, len(f.Topics)) // 0: the group does not read the topic
	known := 0
	for _, t := range l.history.Topics {
		if i := slices.IndexFunc(f.Topics, func(o frame.Topic) bool { return o.Name == t.Name && o.InView }); i >= 0 {
			ids[i], known = t.ID, known+1
		}
	}
	for i := range f.Logs {
		log := &f.Logs[i]
		if known > 0 && ids[log.Topic] == 0 || known == 0 && log.Topic != f.Logs[0].Topic {
			continue
		}
		topic, key := f.Topics[log.Topic].Name, rebalance.Key{Topic: ids[log.Topic], Partition: protocol.Partition(log.Partition)}
		r := row{id: topic + "-" + number(log.Partition), label: number(log.Partition), key: key, log: log, polled: l.Polled, history: l.history.Partition(key), committed: -1, end: protocol.Offset(log.HW)}
		if known > 1 {
			r.label = r.id
		}
		if at := slices.IndexFunc(f.Marks, func(m frame.Mark) bool { return int(m.Log) == i && int(m.Group) == l.index }); at >= 0 {
			r.committed = protocol.Offset(f.Marks[at].Committed)
		}
		if log.Partition == 0 && s.topics != "" {
			s.topics += ", "
		}
		if log.Partition == 0 {
			s.topics += topic
		}
		s.rows = append(s.rows, r)
	}
	return s
}

// addHandovers marks where new readers had begun by a time.
func (l *layout) addHandovers(s *scene, by protocol.Time) {
	for i := 0; l.record != nil && i < len(l.record.Handovers); i++ {
		x := &l.record.Handovers[i]
		if x.From == nil || x.To == nil || x.Offset < 0 || x.Resumed > by || !x.Moved() && x.Again+x.Missed == 0 {
			continue
		}
		if at := slices.IndexFunc(s.rows, func(r row) bool { return r.key == x.Key }); at >= 0 && s.rows[at].reader == x.To {
			s.rows[at].handover = x
		}
	}
}

// newWindow returns the window of a reader, and the partitions that it reads.
func (s *scene) newWindow(reader *rebalance.Reader) (w window, keys []rebalance.Key) {
	w = window{reader: reader}
	for i := range s.rows {
		if s.rows[i].reader == reader {
			keys, w.reads = append(keys, s.rows[i].key), true
		}
	}
	return w, keys
}

func (l *layout) sceneNow() scene {
	s := l.baseScene()
	for i := range s.rows {
		if r := &s.rows[i]; r.history != nil {
			r.runs, r.reader = r.history.Runs(nil), r.history.Span().Reader
		}
	}
	l.addHandovers(&s, l.now)
	for i := range l.history.Consumers {
		who := &l.history.Consumers[i]
		named := l.record != nil && lists.Has(l.record.Causes, func(c rebalance.Cause) bool { return c.Reader == who.Reader })
		if who.Members > 0 || named || who.State == rebalance.Frozen || l.now-who.Since < goneShownMs && len(l.history.Consumers) <= fewConsumers {
			w, keys := s.newWindow(who.Reader)
			w.who, w.stopped = who, who.Members == 0 || who.State != rebalance.Running && who.State != rebalance.Busy
			w.status = l.statusNow(who, keys)
			s.windows = append(s.windows, w)
		}
	}
	s.coordinator = l.coordinatorNow()
	return s
}

// statusNow says what a consumer does. It reads the given partitions.
func (l *layout) statusNow(who *rebalance.Consumer, keys []rebalance.Key) string {
	if state := stateText(who.State); state != "" {
		if m := l.memberOf(who); m != nil && m.Session.Total > 0 {
			return texts.Say("{0}: session ends in {1}", state, texts.Span(int64(m.Session.Left)))
		}
		return texts.Say("{0}, {1} ago", state, texts.Span(max(1, int64(l.now-who.Since))))
	}
	switch r := l.history.Last(); {
	case who.State == rebalance.Busy:
		return texts.Say("does not poll")
	case len(keys) > 0:
		return texts.Say("reads {0}", l.history.Partitions(keys, 0))
	case r != nil && !r.Done:
		return texts.Say("waits for partitions")
	}
	return texts.Say("idle: it has no partition")
}

// stateText returns the state of a consumer that does not run, or "".
func stateText(s rebalance.State) string {
	switch s {
	case rebalance.Frozen:
		return texts.Say("frozen")
	case rebalance.Crashed:
		return texts.Say("crashed")
	case rebalance.Closed:
		return texts.Say("closed")
	case rebalance.Slow:
		return texts.Say("too slow")
	case rebalance.Gone:
		return texts.Say("gone")
	case rebalance.Silent:
		return texts.Say("silent")
	}
	return ""
}

// memberOf returns the frame's entry for a consumer's newest member, or nil.
func (l *layout) memberOf(who *rebalance.Consumer) *frame.Member {
	id := l.history.MemberID(who)
	if i := slices.IndexFunc(l.group.Members, func(m frame.Member) bool { return id != "" && m.ID == id }); i >= 0 {
		return &l.group.Members[i]
	}
	return nil
}

func (l *layout) coordinatorNow() string {
	switch g, r := l.group, l.history.Last(); {
	case l.index < 0:
		return texts.Say("no group yet")
	case g.State == "PreparingRebalance" && r != nil && len(r.Steps) > 0 && r.Steps[len(r.Steps)-1].Members > 0:
		return joinedText(&r.Steps[len(r.Steps)-1])
	case g.Generation < 0:
		return g.State
	case g.Kind == frame.KindClassic:
		return texts.Say("{0}, generation {1}", g.State, number(g.Generation))
	default:
		return texts.Say("{0}, epoch {1}", g.State, number(g.Generation))
	}
}

func joinedText(s *rebalance.Step) string {
	return texts.Say("waits: {0} of {1} have joined", number(s.Joined+s.More), number(s.Members))
}

// sceneAt returns the scene after the last of the given moments.
func (l *layout) sceneAt(moments []rebalance.Moment) scene {
	s, last := l.baseScene(), moments[len(moments)-1].Last()
	s.rows = lists.RemoveFunc(s.rows, func(r row) bool {
		return !lists.Has(last.Rows, func(then rebalance.Row) bool { return then.Key == r.key }) && len(last.Rows) > 0
	})
	for i := range s.rows {
		r := &s.rows[i]
		if at := slices.IndexFunc(last.Rows, func(then rebalance.Row) bool { return then.Key == r.key }); at >= 0 && r.history != nil {
			then := &last.Rows[at]
			r.runs, r.reader, r.committed, r.end = r.history.Runs(then), then.Reader, then.Committed, then.End
		}
	}
	l.addHandovers(&s, last.At)
	for _, reader := range l.record.Readers {
		w, keys := s.newWindow(reader)
		if w.status, w.stopped = statusAt(moments, reader); len(keys) > 0 {
			w.status = texts.Say("reads {0}", l.history.Partitions(keys, 0))
		}
		s.windows = append(s.windows, w)
	}
	s.coordinator = coordinatorAt(moments, l.record)
	return s
}

// statusAt says what a consumer that reads no partition does after the given moments.
func statusAt(moments []rebalance.Moment, reader *rebalance.Reader) (status string, stopped bool) {
	status = texts.Say("has no partition")
	for _, m := range moments {
		for i := range m.Steps {
			switch s := &m.Steps[i]; {
			case s.Reader != reader || s.Kind == rebalance.StepGeneration || s.Kind == rebalance.StepRemoved && stopped:
			case s.Kind == rebalance.StepStopped || s.Kind == rebalance.StepLeave || s.Kind == rebalance.StepRemoved:
				status, stopped = stateText(s.State), true
			case s.Kind == rebalance.StepJoin || s.Kind == rebalance.StepReplace || s.Kind == rebalance.StepSync:
				status, stopped = texts.Say("has joined, and waits"), false
			case s.Kind == rebalance.StepAssigned && s.KeyCount > 0:
				status = texts.Say("has its part of the plan")
			default:
				status, stopped = texts.Say("has no partition"), false
			}
		}
	}
	return status, stopped
}

// coordinatorAt says what the coordinator does after the given moments.
func coordinatorAt(moments []rebalance.Moment, r *rebalance.Record) string {
	switch s := moments[len(moments)-1].Last(); {
	case s.Members > 0:
		return joinedText(s)
	case s.Kind == rebalance.StepStopped || s.Kind == rebalance.StepResumed:
		return texts.Say("has noticed nothing")
	case s.Kind == rebalance.StepLeave || s.Kind == rebalance.StepRemoved:
		return texts.Say("begins a rebalance")
	case s.Kind == rebalance.StepGeneration:
		return texts.Say("waits for the leader's plan")
	case r.Protocol == rebalance.Incremental && r.Rebalanced:
		return texts.Say("moves partitions")
	}
	return texts.Say("has handed out the plan")
}
