package stage

import (
	"slices"
	"strings"

	"partita/engine/base/lists"
	"partita/engine/base/texts"
	"partita/engine/explain/frame"
	"partita/engine/kafka/protocol"
	"partita/engine/sim/rebalance"
)

// window is one consumer of a scene.
type window struct {
	reader  *rebalance.Reader
	rows    []*row   // the partitions that it reads
	status  []string // wordings of what it does, the longest first
	stopped bool
	faulty  bool
	at      Rect                // its place, once that is known
	who     *rebalance.Consumer // nil in a replay, and for a consumer that takes part in no rebalance
	member  *frame.Member       // nil in a replay, and for a consumer that has gone
}

func (w *window) reads() bool { return len(w.rows) > 0 }

// isSilent reports whether a member's heartbeats are overdue, and nothing else is known. Its session has not timed out.
func (w *window) isSilent() bool {
	return w.who != nil && w.who.State == rebalance.Running && w.who.Members > 0 && w.member != nil &&
		w.member.Kind != frame.MemberSim && w.member.State == frame.MemberCrashed
}

// isRunning reports whether a window's consumer is a member whose process runs.
func (w *window) isRunning() bool {
	return !w.stopped && w.who != nil && w.who.State == rebalance.Running
}

// goneShownMs is how long a consumer that has gone keeps its window, unless the receipt is about it. It does so
// only in a group with at most fewConsumers, where it takes nobody's room.
const goneShownMs, fewConsumers = 20_000, 4

// newWindow returns the window of a reader. Its status names the partitions that it reads.
func (s *scene) newWindow(reader *rebalance.Reader) window {
	w := window{reader: reader}
	var keys []rebalance.Key
	for i := range s.rows {
		if r := &s.rows[i]; r.reader == reader {
			keys, w.rows = append(keys, r.key), append(w.rows, r)
		}
	}
	if w.reads() {
		w.status = append([]string{texts.Say("reads {0}", s.history.Partitions(keys, 0))}, readsBriefly(w.rows)...)
	}
	return w
}

// readsBriefly returns short wordings for the partitions that a consumer reads.
func readsBriefly(rows []*row) []string {
	const maxListed = 6
	count := texts.Say("reads {0}", texts.Count(int64(len(rows)), "{0} partition", "{0} partitions"))
	if len(rows) > maxListed {
		return []string{count}
	}
	labels := make([]string, len(rows))
	for i, r := range rows {
		labels[i] = r.label
	}
	return []string{texts.Say("reads {0}", strings.Join(labels, ", ")), count}
}

// addWindows adds the consumers that the history knows, and then the other members of the frame.
func (s *scene) addWindows(now protocol.Time) {
	members := make(map[string]*frame.Member, len(s.group.Members)) // by name; a member of the present comes first
	for i := range s.group.Members {
		if m := &s.group.Members[i]; members[m.Name] == nil || members[m.Name].State >= frame.MemberCrashed {
			members[m.Name] = m
		}
	}
	for i := range s.history.Consumers {
		who := &s.history.Consumers[i]
		named := s.record != nil && lists.Has(s.record.Causes, func(c rebalance.Cause) bool { return c.Reader == who.Reader })
		recent := now-who.Since < goneShownMs && len(s.history.Consumers) <= fewConsumers
		if m := members[who.Name]; who.Members > 0 || named || recent || who.State == rebalance.Frozen || m != nil {
			w := s.newWindow(who.Reader)
			w.who, w.member = who, m
			s.setStatus(&w, now)
			s.windows = append(s.windows, w)
		}
		delete(members, who.Name)
	}
	for i := range s.group.Members {
		if m := &s.group.Members[i]; members[m.Name] == m {
			s.windows = append(s.windows, s.outsideWindow(m))
		}
	}
	sortWindows(s.windows)
}

// sortWindows orders windows by name. The range assignor does so too, so the wires of the first assignment do not
// cross. A window never moves because of a rebalance.
func sortWindows(windows []window) {
	lists.SortBy(len(windows), func(i, j int) bool { return windows[i].reader.Name < windows[j].reader.Name },
		func(i, j int) { windows[i], windows[j] = windows[j], windows[i] })
}

// setStatus says what a consumer of the history does, unless it simply reads.
func (s *scene) setStatus(w *window, now protocol.Time) {
	who, m, state := w.who, w.member, stateText(w.who.State)
	if w.isSilent() {
		state = stateText(rebalance.Silent)
	}
	w.stopped = who.Members == 0 || state != ""
	switch last, given := s.history.Last(), s.history.Owned(who); {
	case who.State == rebalance.Zombified:
		w.status, w.faulty = []string{texts.Say("zombie: runs, but is no member"), state}, true
	case who.State == rebalance.Closing:
		w.status = []string{texts.Say("closes when its JoinGroup is answered"), state}
	case state != "" && m != nil && m.Session.Total > 0:
		left := texts.Span(max(1000, int64(m.Session.Left)/1000*1000))
		w.status = []string{texts.Say("{0}: session ends in {1}", state, left), texts.Say("{0}, {1} left", state, left), state}
	case m != nil && m.Problem != "":
		w.status, w.faulty = []string{m.Problem, state, texts.Say("has a problem")}, true
	case state != "":
		w.status = []string{texts.Say("{0}, {1} ago", state, texts.Span(max(1000, int64(now-who.Since)/1000*1000))), state}
	case who.State == rebalance.Busy:
		w.status = []string{texts.Say("does not poll")}
	case w.reads():
	case len(given) > 0:
		w.status = []string{texts.Say("will read {0}", s.history.Partitions(given, 0)), texts.Say("starts")}
	case m != nil && m.Awaited.Total > 0:
		w.status = []string{texts.Say("late")}
	case last != nil && !last.Done:
		w.status = []string{texts.Say("waits for partitions"), texts.Say("waits")}
	case who.Members == 0 && m != nil:
		w.status = []string{m.Status, texts.Say("stopped")}
	default:
		w.status = []string{texts.Say("idle: it has no partition"), texts.Say("idle")}
	}
}

// outsideWindow returns the window of a member of a share group, of a consumer that uses assign(), or of one that has
// not joined yet.
func (s *scene) outsideWindow(m *frame.Member) window {
	kinds := [...]rebalance.Kind{frame.MemberSim: rebalance.Simulated, frame.MemberTab: rebalance.Tab, frame.MemberForeign: rebalance.Client}
	w := window{reader: &rebalance.Reader{Name: m.Name, Kind: kinds[m.Kind], Color: m.Color}, member: m, stopped: m.State >= frame.MemberFrozen}
	for i := 0; i < len(s.rows) && !w.stopped; i++ {
		r := &s.rows[i]
		if lists.Has(m.Chips, func(c frame.Chip) bool { return c.Topic == r.log.Topic && c.Partition == r.log.Partition }) {
			if w.rows = append(w.rows, r); r.reader == nil {
				r.reader = w.reader
			}
		}
	}
	switch {
	case m.Problem != "":
		w.status, w.faulty = []string{m.Problem, texts.Say("has a problem")}, true
	case m.State == frame.MemberFrozen:
		w.status = []string{m.Status, texts.Say("frozen")}
	case w.stopped:
		w.status = []string{m.Status, texts.Say("stopped")}
	case !w.reads():
		w.status = []string{m.Status, texts.Say("waits")}
	case len(w.rows) == 1 && w.rows[0].label != w.rows[0].id:
		w.status = []string{texts.Say("reads {0}", texts.Say("partition {0}", w.rows[0].label))}
		fallthrough
	default:
		w.status = append(w.status, readsBriefly(w.rows)...)
	}
	return w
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
	case rebalance.Closing:
		return texts.Say("closing")
	case rebalance.Zombified:
		return texts.Say("zombie")
	}
	return ""
}

// memberOf returns the frame's entry for a consumer's newest member, or nil.
func (s *scene) memberOf(who *rebalance.Consumer) *frame.Member {
	if who == nil {
		return nil
	}
	id := s.history.MemberID(who)
	if i := slices.IndexFunc(s.group.Members, func(m frame.Member) bool { return id != "" && m.ID == id }); i >= 0 {
		return &s.group.Members[i]
	}
	return nil
}

func (s *scene) coordinatorNow() string {
	switch g, r := s.group, s.history.Last(); {
	case s.index < 0:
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
	if s.Joined+s.More >= s.Members {
		return texts.Say("all have joined")
	}
	return texts.Say("waits: {0} of {1} have joined", number(s.Joined+s.More), number(s.Members))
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
			case s.Kind == rebalance.StepWoke || s.Kind == rebalance.StepStale || s.Kind == rebalance.StepRefused:
				status, stopped = stateText(rebalance.Zombified), true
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
	case s.Kind == rebalance.StepStopped || s.Kind == rebalance.StepResumed || s.Kind == rebalance.StepWoke || s.Kind == rebalance.StepStale:
		return texts.Say("has noticed nothing")
	case s.Kind == rebalance.StepRefused:
		return texts.Say("does not know this member")
	case !r.Rebalanced:
		return texts.Say("does not rebalance")
	case s.Kind == rebalance.StepLeave || s.Kind == rebalance.StepRemoved:
		return texts.Say("begins a rebalance")
	case s.Kind == rebalance.StepGeneration:
		return texts.Say("waits for the leader's plan")
	case r.Protocol == rebalance.Incremental && r.Rebalanced:
		return texts.Say("moves partitions")
	}
	return texts.Say("has handed out the plan")
}
