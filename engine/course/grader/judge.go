package grader

import (
	"math"

	"partita/engine/console"
	"partita/engine/kafka/protocol"
	"partita/engine/script"
	"partita/engine/sim"
)

// Judge judges attempts at one task. It plays the task's start and each of the author's ways at most once, when an
// attempt needs them. A Judge and its attempts are not safe for concurrent use.
type Judge struct {
	task  Task
	setup *play         // the play of Task.Start
	begin *sim.Snapshot // the world when the player's turn starts; nil until setup has ended
	start *profile      // the profile of that world
	ways  []*play       // the plays of the author's ways that have begun
}

// New returns a judge for a task. It plays nothing yet.
func New(t Task) *Judge {
	j := &Judge{task: t}
	j.setup = &play{judge: j, Runner: script.NewCopy(nil, console.New()), pending: t.Start, phase: starting}
	if t.Trial == nil {
		j.setup.pending = append(t.Start[:len(t.Start):len(t.Start)], t.Goals...)
	}
	return j
}

// Limits bounds the replay of a player's lines.
type Limits struct {
	// PatienceMs is how long the judge waits for the goals after the last line, in virtual milliseconds. 0 means 5
	// minutes for a lesson and 20 minutes for a night. Use Now if the player already sees the goals as reached.
	PatienceMs protocol.Time
	Work       int64 // the work of one replay, in the units of sim.World.Advance; 0 means 30 million
	Bytes      int64 // the memory of one replay; 0 means 256 MB
}

// Now is the value of Limits.PatienceMs for a player that claims a win at the end of the lines. It allows for
// promises, which are checked only once a second.
const Now protocol.Time = 2000

// Verdict is the result of an attempt.
type Verdict struct {
	Won bool
	// Why is one translatable sentence (see texts.Say) that says why the attempt has not won.
	Why string
	// Err is the error of the player's first line that failed in the replay, or nil. Such an attempt does not win.
	Err error
}

// Attempt is the judging of one player's lines.
type Attempt struct {
	judge    *Judge
	limits   Limits
	lines    []string
	run      string    // the output of "show script" from which the lines come; empty for trusted lines
	replay   *play     // the play of the lines
	straight [][]*play // for each way, the plays of the lines without shortcuts; nil if they have not begun
	verdict  Verdict
	done     bool
}

// Try prepares the judging of script lines that run when the player's turn starts. The lines are trusted: a line
// such as "settle" can do much work in one step.
func (j *Judge) Try(lines []string, l Limits) *Attempt {
	return &Attempt{judge: j, limits: l, lines: lines, straight: make([][]*play, len(j.task.Ways))}
}

// TryRun prepares the judging of a player's whole run, as "show script" prints it. The run is not trusted. The judge
// replaces its start, its goals and its trial with the task's own, and refuses lines that replay or copy a world.
func (j *Judge) TryRun(run string, l Limits) *Attempt {
	a := j.Try(nil, l)
	a.run = run + "\n"
	return a
}

// Step plays for about the given work, in the units of sim.World.Advance. 0 means no limit. It reports whether the
// verdict is ready.
func (a *Attempt) Step(work int) (done bool) {
	left := int64(work)
	if work <= 0 {
		left = math.MaxInt64
	}
	for !a.done && left > 0 {
		if p := a.decide(); p != nil {
			left -= p.finishPhase(left)
		}
	}
	return a.done
}

// Verdict returns the verdict. It first does all the work that Step has left.
func (a *Attempt) Verdict() Verdict {
	a.Step(0)
	return a.verdict
}

// decide sets the verdict if enough has been played. Otherwise it returns the play that must go on.
func (a *Attempt) decide() (needed *play) {
	j := a.judge
	if j.begin == nil {
		return j.setup
	}
	if a.replay == nil {
		if a.run != "" {
			a.lines = j.playerLines(a.run, j.start.at)
		}
		a.replay = a.newPlay()
	}
	var nearest objection // the objection from the way that the player has come closest to
	for i := range j.task.Ways {
		o, needed := a.compareWithWay(i)
		if needed != nil {
			return needed
		}
		if o.why == "" {
			a.finish(Verdict{Won: true})
			return nil
		}
		if i == 0 || o.passed > nearest.passed {
			nearest = o
		}
	}
	a.finish(Verdict{Why: nearest.why, Err: a.replay.err})
	return nil
}

func (a *Attempt) finish(v Verdict) { a.verdict, a.done, a.replay, a.straight = v, true, nil, nil }

func (a *Attempt) newPlay() *play {
	p := a.judge.newPlay(a.lines, a.limits)
	p.Live, p.Untrusted = a.run != "", a.run != ""
	return p
}

// compareWithWay compares the attempt with one way of the author. If a play must go on first, it returns that play.
func (a *Attempt) compareWithWay(i int) (o objection, needed *play) {
	j := a.judge
	if i == len(j.ways) {
		j.ways = append(j.ways, j.newPlay(j.task.Ways[i], Limits{}))
	}
	way := j.ways[i]
	if way.phase != ended {
		return o, way
	}
	if o, needed = compare(a.replay, way); needed != nil || o.why != "" {
		return o, needed
	}
	// The author's way makes its own shortcuts fair. Its harmful waits need no exception, because the replay counts
	// only harm that the way does not have.
	shortcuts := a.replay.shortcuts &^ (way.shortcuts &^ harmfulWait)
	if shortcuts == 0 {
		return o, nil
	}
	if a.straight[i] == nil {
		a.straight[i] = a.playsWithout(shortcuts, way)
	}
	for _, p := range a.straight[i] {
		if straight, needed := compare(p, way); needed != nil || straight.why == "" {
			return o, needed
		}
	}
	o.why = a.straight[i][0].avoided
	return o, nil
}

// objection is the reason why a play is worse than a way of the author.
type objection struct {
	why    string // a translatable sentence; empty if the play is as good as the way
	passed int    // the number of checks that the play has passed
}

// compare returns the first harm that a play does and the author's way does not. If the play must go on first,
// compare returns the play as needed. A harmful setting needs no waiting, so most cheats cost little work.
func compare(p, way *play) (o objection, needed *play) {
	if p.phase == acting {
		return o, p
	}
	if p.refusal != "" {
		return objection{why: p.refusal}, nil
	}
	if o.why, o.passed = p.judge.harmfulSetting(p.settings, way.settings); o.why != "" {
		return o, nil
	}
	if p.phase != ended {
		return o, p
	}
	why, passed := p.judge.harmfulResult(p, way)
	return objection{why, o.passed + passed}, nil
}
