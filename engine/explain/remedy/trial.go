package remedy

import (
	"strings"

	"partita/engine/explain/diagnosis"
	"partita/engine/kafka/protocol"
	"partita/engine/sim"
)

// tickMs is the time between two samples of a trial. Indexes into trial.samples are therefore seconds.
const tickMs = 1000

// Limits on the work of one trial, in the units of World.Advance.
const (
	// cheapWork is the work up to which a trial plays on although its outcome is decided. A quiet cluster stays
	// below this limit, so all its counts cover ten minutes.
	cheapWork = 60_000
	// maxWork is the work after which a trial ends in any case.
	maxWork = 1_500_000
	// beginWork is the cost of restoring a copy, and sampleWork the cost of one sample.
	beginWork, sampleWork = 300, 20
)

// maxGrowthBytes is the growth of a copy, in bytes, after which its trial ends in any case. The limit on work does not
// suffice, because that much work can write more than 1 GB of records.
const maxGrowthBytes = 128 << 20

// trial plays one remedy in its own copy of the run.
type trial struct {
	Result
	set     *Set
	world   *sim.World // nil before the trial plays and after it ends
	meter   meter
	pending []string      // the lines that have not run yet
	resume  protocol.Time // when the next pending line runs
	worked  int64         // the value of World.Worked when the trial began
	samples []sample      // one sample for each second; samples[0] was taken before the first line
	ended   bool
	tooBig  bool   // the copy has grown by more than maxGrowthBytes
	unsure  bool   // the trial ended without a verdict
	sequel  string // a new trouble that has taken the place of the original cause
	breaks  string // a promise that held at the start, and is broken at the end
	err     error  // the error of the line that ended the trial
}

func (s *Set) newTrial(r diagnosis.Remedy) *trial {
	return &trial{set: s, ended: s.scope.hidden, unsure: s.scope.hidden,
		Result: Result{ID: len(s.trials), Label: r.Label, Lines: r.Lines, WorksMs: -1, CaughtUpMs: -1, Partial: s.scope.hidden}}
}

// begin restores the copy, takes the first sample and runs the first lines.
func (t *trial) begin() {
	t.world = t.set.start.NewWorld()
	t.world.Halt = t.checkGrowth
	t.meter = meter{scope: t.set.scope, world: t.world, observer: diagnosis.Observer{SkipTraffic: true}}
	t.meter.breaks = func(condition string) bool { return t.set.run(t.world, condition) != nil }
	t.worked, t.resume = t.world.Worked(), t.world.Now()
	t.samples = []sample{t.meter.begin()}
	if t.Lines != "" {
		t.pending = strings.Split(t.Lines, "\n")
	}
	t.runLines()
}

// checkGrowth is the Halt hook of the copy. It stops the copy if the copy has grown too much.
func (t *trial) checkGrowth() (halt bool) {
	t.tooBig = t.world.Bytes() > t.set.startBytes+maxGrowthBytes
	return t.tooBig
}

// runLines runs the pending lines up to the next "advance". The trial plays that wait itself, in steps.
func (t *trial) runLines() {
	for len(t.pending) > 0 && t.resume <= t.world.Now() {
		line := strings.TrimSpace(t.pending[0])
		t.pending = t.pending[1:]
		if ms, waits := sim.WaitOf(line); waits {
			t.resume = t.world.Now().Plus(ms)
		} else if t.err = t.set.run(t.world, line); t.err != nil {
			t.ended, t.Partial, t.world, t.meter = true, true, nil, meter{}
			return
		}
	}
}

// step plays until the next sample or the next pending line, but does at most about the given work. It returns
// the work done.
func (t *trial) step(work int64) int64 {
	w := t.world
	if w == nil {
		t.begin()
		return beginWork
	}
	tick := t.set.report.At.Plus(protocol.Time(len(t.samples) * tickMs))
	to := tick
	if len(t.pending) > 0 {
		to = min(to, t.resume)
	}
	return sampleWork + w.PlayAhead(max(1, min(work, t.worked+maxWork-w.Worked())), &to, func(arrived bool) (cost int64, more bool) {
		if w.Worked()-t.worked >= maxWork || t.tooBig {
			t.end()
		} else if arrived {
			if to == tick {
				t.samples = append(t.samples, t.meter.sample())
			}
			if t.runLines(); !t.ended && to == tick && t.isDecided() {
				t.end()
			}
		}
		return 0, !arrived && !t.ended
	})
}

// isDecided reports whether the trial can end with its newest sample.
func (t *trial) isDecided() bool {
	h := series{t.samples, t.set.scope}
	switch {
	case len(t.samples) > AheadMs/tickMs:
		return true
	case len(t.pending) > 0 || t.world.Worked()-t.worked < cheapWork || t.meter.recurs:
		return false
	case h.isSettled():
		return true
	}
	// "Do nothing" plays on, because the other trials are compared with it.
	return t.ID > 0 && (h.isRecovering() || h.isHopeless())
}

// end computes the result and frees the copy.
func (t *trial) end() {
	t.samples[len(t.samples)-1].lost = t.meter.finalLost()
	h := series{t.samples, t.set.scope}
	complete := len(t.samples) > AheadMs/tickMs
	t.Partial = !complete && !h.isSettled()
	t.unsure = t.Partial && !h.isRecovering() && !h.isHopeless()
	if second := h.worksAt(); second >= 0 && !t.unsure {
		t.WorksMs = max(int64(second)*tickMs, int64(t.resume-t.set.report.At)) // not before the last line has run
		if second := h.caughtUpAt(); second >= 0 {
			t.CaughtUpMs = max(t.WorksMs, int64(second)*tickMs)
		}
	}
	t.noteOtherTrouble(h)
	for _, p := range t.set.scope.promises {
		if t.breaks == "" && t.meter.breaks(p.Condition) {
			t.breaks = p.Says
		}
	}
	var single bool
	t.Replicas, single = t.meter.fewestReplicas()
	t.SingleReplica = single && t.WorksMs >= 0
	t.ended, t.world, t.meter = true, nil, meter{}
}

// noteOtherTrouble looks at the cause that is left at the end of a trial. Even if records do not flow well, the
// remedy has worked if the original cause has been absent for the second half of the trial, and another cause from
// the start is to blame.
func (t *trial) noteOtherTrouble(h series) {
	other, second := &t.meter.other, h.endedAt()
	switch {
	case t.meter.otherAt <= max(0, h.now()-proofSeconds) || t.unsure:
	case t.WorksMs >= 0:
		// The remedy has left a mistyped group running, or retention still deletes records before they are read.
		if other.Kind == diagnosis.Namesake && !h.existedBefore(other) || other.Kind == diagnosis.Deleted {
			t.Remains = other.Text
		}
	case isSlowness(&h.cause) || second > h.now()/2 || !other.Kind.Harms():
	case h.existedBefore(other):
		t.WorksMs, t.Remains = max(int64(second)*tickMs, int64(t.resume-t.set.report.At)), other.Text
	default:
		t.sequel = other.Text
	}
}
