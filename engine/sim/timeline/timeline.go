// Package timeline records the run of a world, so that the user can go to any time, undo a line, or try another future.
package timeline

import (
	"math"
	"strconv"

	"partita/engine/base/texts"
	"partita/engine/kafka/protocol"
	"partita/engine/sim"
	"partita/engine/sim/history"
)

// Timeline records a simulation so that the user can seek to any time, forward or back. It stores each script line
// that changed the world, with the line's position. At some positions it also stores a snapshot, called a
// checkpoint. After a seek backwards, the later lines are replayed when their time comes. If the user changes the
// past, the old future is kept as a separate branch.
//
// Positions are counted in simulation steps, because a script line can run between two steps of the same
// millisecond.
type Timeline struct {
	world *sim.World
	run   func(line string) // replays a script line
	save  func() any        // captures the caller's own state with each checkpoint; may be nil
	load  func(any)

	limit          int64 // memory limit for all checkpoints, in bytes
	branches       []branch
	branch         int          // index of the current branch
	done           int          // number of lines of the current branch that have run
	given          int          // number of initial lines that cannot be undone
	checkpoints    []checkpoint // in the order of creation; the first is the start of the timeline
	footprint      footprint    // memory use of the checkpoints
	lastWork       int64        // World.Worked when the last checkpoint was taken or restored
	lastCheckpoint protocol.Time
	begun          int // how often the timeline has discarded its past
	replaying      bool
	step           history.Step // the last call of Step
	stepEnd        place        // where that call has ended
	// A higher limit for the number of script lines, set by ScheduleLine. It replaces maxEntries if it is larger.
	maximum int
	outside bool // an external client has taken part, so the world cannot go back
}

// place is a position on the timeline: the numbers of steps and script lines done so far, and the time.
type place struct {
	steps   int64
	entries int
	at      protocol.Time
}

type entry struct {
	steps int64 // number of steps done before this line
	at    protocol.Time
	line  string
}

// branch is one alternative history of the world.
type branch struct {
	parent  int   // index of the branch that this one forked from; -1 for the first
	fork    place // the position of the fork
	entries []entry
	end     place // the furthest position that the world has reached on this branch
}

// checkpoint is a snapshot of the world at one position.
type checkpoint struct {
	place
	branch  int
	state   *sim.Snapshot
	saved   any
	worked  int64  // the value of World.Worked at this position
	moments uint64 // the value of history.Log.Moments at this position
}

// Limits of a timeline.
const (
	checkpointWork = 8192 // minimum units of work between two checkpoints
	checkpointMs   = 500  // minimum time between two checkpoints, for very busy worlds
	// The minimum work between two checkpoints also grows with the world's size: by this much for each memory
	// block.
	blockWork      = 4
	maxCheckpoints = 512
	maxEntries     = 20_000 // maximum script lines; beyond that, the past is discarded
)

// New starts recording a world. The callback run replays one script line. The callbacks save and load capture and restore the
// caller's own state together with the world; both may be nil. The parameter limit is the memory for snapshots, in bytes. The
// timeline drops snapshots to stay near it, but a world with large logs can use three times as much.
func New(w *sim.World, limit int64, run func(line string), save func() any, load func(any)) *Timeline {
	t := &Timeline{world: w, limit: limit, run: run, save: save, load: load}
	w.Recorder = t
	t.begin(nil)
	return t
}

// Begin makes the current time the start of the timeline. Seeking to an earlier time is no longer possible, and
// the recorded future is discarded. The script lines that have already run are kept, so that the simulation can be
// reproduced.
func (t *Timeline) Begin() {
	t.begin(t.branches[t.branch].entries[:t.done:t.done])
}

// begin discards all branches and snapshots, and keeps only the given script lines.
func (t *Timeline) begin(done []entry) {
	t.branches, t.branch, t.done, t.checkpoints = []branch{{parent: -1, entries: done}}, 0, len(done), nil
	t.given, t.footprint, t.stepEnd = len(done), footprint{}, place{entries: -1}
	t.step, t.world.History.Step = history.Step{}, nil
	t.begun++
	t.addCheckpoint()
	t.branches[0].end = t.place()
}

// Of returns the timeline of a world, or nil if the world is not recorded.
func Of(w *sim.World) *Timeline {
	t, _ := w.Recorder.(*Timeline)
	return t
}

// Replaying reports whether a recorded line is running. The timeline can be nil.
func (t *Timeline) Replaying() bool { return t != nil && t.replaying }

// Done returns the number of recorded lines that have run.
func (t *Timeline) Done() int { return t.done }

// Start returns the earliest time that the world can go back to.
func (t *Timeline) Start() protocol.Time { return t.checkpoints[0].at }

func (t *Timeline) place() place {
	return place{t.world.Steps(), t.done, t.world.Now()}
}

// notAfter reports whether p is at or before q.
func (p *place) notAfter(q *place) bool { return p.steps <= q.steps && p.entries <= q.entries }

// NextLine returns the time of the next recorded script line. It returns false unless that line must run before the
// next simulation step.
func (t *Timeline) NextLine() (protocol.Time, bool) {
	entries := t.branches[t.branch].entries
	if t.done == len(entries) {
		return 0, false
	}
	e := &entries[t.done]
	if due, ok := t.world.NextDue(); e.steps == afterAll && ok && due <= e.at || e.steps != afterAll && e.steps > t.world.Steps() {
		return 0, false
	}
	return max(e.at, t.world.Now()), true
}

// BeforeStep runs the next recorded line if it is due, and reports whether it did. Otherwise it takes a snapshot if enough
// work and time have passed. A snapshot's cost grows with its number of blocks, so a large world takes fewer snapshots.
func (t *Timeline) BeforeStep() (replayed bool) {
	if _, ok := t.NextLine(); !ok {
		if t.world.Worked()-t.lastWork >= max(checkpointWork, blockWork*t.footprint.newest) && t.world.Now()-t.lastCheckpoint >= checkpointMs {
			t.addCheckpoint()
		}
		return false
	}
	t.replaying = true
	e := &t.branches[t.branch].entries[t.done]
	if e.steps == afterAll {
		e.steps = t.world.Steps()
	}
	t.run(e.line)
	t.replaying = false
	t.done++
	t.world.History.Moments++
	return true
}

// NoteExternal records that an external client has taken part, unless the timeline replays that client's request.
func (t *Timeline) NoteExternal() { t.outside = t.outside || !t.replaying }

// RecordLine records a script line that has just changed the world. If the timeline has a recorded future, the
// line starts a new branch, and that future stays on the old branch.
func (t *Timeline) RecordLine(line string) {
	if t == nil || t.replaying {
		return
	}
	t.DropFuture()
	b := &t.branches[t.branch]
	b.entries = append(b.entries, entry{t.world.Steps(), t.world.Now(), line})
	t.done++
	t.world.History.Moments++
	b.end = t.place()
	if len(b.entries) > max(maxEntries, t.maximum) {
		t.begin(nil)
	}
}

// afterAll is a special value of entry.steps that marks a line from ScheduleLine. Such a line runs after all
// simulation steps that are due at or before the line's time.
const afterAll = math.MaxInt64

// ScheduleLine adds a script line that will run at the given time, after the lines added before. Call it only on a
// new timeline.
func (t *Timeline) ScheduleLine(at protocol.Time, line string) {
	b := &t.branches[0]
	b.entries = append(b.entries, entry{afterAll, at, line})
	t.maximum = len(b.entries) + maxEntries
}

// updateBranchEnd moves the end of the current branch forward to the world's position.
func (t *Timeline) updateBranchEnd() {
	here, end := t.place(), &t.branches[t.branch].end
	if end.notAfter(&here) {
		here.at = max(here.at, end.at)
		*end = here
	}
}

// Seek moves the world to the given time. Afterwards, exactly the actions that are due by that time have run. Seek
// fails for a time before the start of the timeline, and cannot go back after an external client has taken part.
// The parameter budget limits the work, as in World.Advance.
func (t *Timeline) Seek(to protocol.Time, budget int) error {
	w := t.world
	if to < w.Now() {
		if err := t.mayGoBack(); err != nil {
			return err
		}
		if to < t.checkpoints[0].at {
			return texts.Refusal(texts.Say("The timeline starts at {0} ms.", strconv.FormatInt(int64(t.checkpoints[0].at), 10)))
		}
	}
	here, best := t.place(), t.latestCheckpoint(func(m *checkpoint) bool { return m.at <= to })
	if to < w.Now() || !t.outside && !best.notAfter(&here) {
		t.rewind(best)
	}
	if got := w.Advance(to, budget); got < to {
		return texts.Refusal(texts.Say("Too much happens before that moment. Time stopped at {0} ms.", strconv.FormatInt(int64(got), 10)))
	}
	return nil
}

func (t *Timeline) mayGoBack() error {
	if t.outside {
		return texts.Refusal(texts.Say("Time cannot go back, because a client from outside is connected to this cluster."))
	}
	return nil
}

// latestCheckpoint returns the latest snapshot on the current branch that the callback fit accepts. If fit accepts
// none, it returns the snapshot at the start of the timeline.
func (t *Timeline) latestCheckpoint(fit func(*checkpoint) bool) *checkpoint {
	best := &t.checkpoints[0]
	for i := range t.checkpoints {
		m := &t.checkpoints[i]
		if t.isOnBranch(m) && best.notAfter(&m.place) && fit(m) {
			best = m
		}
	}
	return best
}

// rewind restores the world from a snapshot. The snapshot can be earlier or later than the current time.
func (t *Timeline) rewind(m *checkpoint) {
	t.updateBranchEnd()
	t.world.Restore(m.state)
	t.done, t.stepEnd.entries = m.entries, -1 // no place equals the last step's end now
	t.lastWork, t.lastCheckpoint = t.world.Worked(), t.world.Now()
	if t.load != nil {
		t.load(m.saved)
	}
}

// isOnBranch reports whether a snapshot belongs to the history of the current branch. A snapshot of another branch
// counts too, if it was taken before the two branches diverged.
func (t *Timeline) isOnBranch(m *checkpoint) bool {
	a, b := m.branch, t.branch
	for a != b {
		last := max(a, b) // a branch has a higher index than its parent
		if !m.notAfter(&t.branches[last].fork) {
			return false
		}
		if a == last {
			a = t.branches[a].parent
		} else {
			b = t.branches[b].parent
		}
	}
	return true
}

// Branch describes one alternative history of the world, for display.
type Branch struct {
	Fork, End protocol.Time // when the branch forked, and the furthest time reached on it
	Lines     int           // number of script lines after the fork
	Line      string        // the first script line after the fork
	Here      bool          // this is the current branch
}

// Branches returns all branches of the timeline, oldest first.
func (t *Timeline) Branches() []Branch {
	t.updateBranchEnd()
	list := make([]Branch, len(t.branches))
	for i := range t.branches {
		b := &t.branches[i]
		list[i] = Branch{Fork: b.fork.at, End: b.end.at, Lines: len(b.entries) - b.fork.entries, Here: i == t.branch}
		if list[i].Lines > 0 {
			list[i].Line = b.entries[b.fork.entries].line
		}
	}
	return list
}

// Branched reports whether the current branch forked from an earlier branch at exactly the current time. t can be nil.
func (t *Timeline) Branched() bool {
	return t != nil && t.branch > 0 && t.branches[t.branch].fork.at == t.world.Now()
}

// Go switches to the branch with the given index in Branches. It keeps the current time, or goes to the branch's
// end if that is earlier.
func (t *Timeline) Go(branch, budget int) error {
	if branch < 0 || branch >= len(t.branches) {
		return texts.Refusal(texts.Say("That fork does not exist. Use: fork list"))
	}
	if err := t.mayGoBack(); err != nil {
		return err
	}
	t.updateBranchEnd()
	to := min(t.world.Now(), t.branches[branch].end.at)
	t.branch = branch
	t.rewind(t.latestCheckpoint(func(m *checkpoint) bool { return m.at <= to }))
	return t.Seek(to, budget)
}

// Edits calls visit for each script line of a branch in order, including lines that have not run yet. A negative
// branch means the current branch. It reports whether the branch exists.
func (t *Timeline) Edits(branch int, visit func(at protocol.Time, line string)) bool {
	if branch < 0 {
		branch = t.branch
	}
	if branch >= len(t.branches) {
		return false
	}
	for _, e := range t.branches[branch].entries {
		visit(e.at, e.line)
	}
	return true
}
