package room

import (
	"slices"

	"partita/engine/base/texts"
	"partita/engine/explain/frame"
	"partita/engine/kafka/protocol"
	"partita/engine/script"
	"partita/engine/sim/timeline"
)

// opening is the progress of a room's initial script. A long script continues to run while the room is already
// shown. It can be interrupted between two lines, and in the middle of an "advance" line.
type opening struct {
	lines   []string
	next    int
	leaping bool          // true while an "advance" line is partly done
	to      protocol.Time // the target time of that "advance" line
	halted  bool          // true while a user has paused the script
	tells   bool          // true until a frame has carried all its notes
	notes   []frame.Note  // the event sentences of the script so far
}

// OpeningProgress returns how many lines of the opening script have run, and the total. done is true after the
// last line.
func (r *Room) OpeningProgress() (line, lines int, done bool) {
	return r.opening.next, len(r.opening.lines), r.opening.next == len(r.opening.lines)
}

// OpeningError returns the error of the opening script, with its line number, or nil if no line has failed so far.
func (r *Room) OpeningError() error { return r.failed }

// runOpening continues the opening script for about budget units of work. A budget of 0 means no limit.
func (r *Room) runOpening(budget int) error {
	o := &r.opening
	for left := int64(budget); o.next < len(o.lines); o.next++ {
		if budget > 0 && left <= 0 || r.overBudget != "" {
			return nil
		}
		r.beginScriptLine(o.next + 1)
		before := r.world.Worked()
		if line := o.lines[o.next]; budget > 0 && !o.leaping {
			o.to, o.leaping = r.runner.ParseAdvance(line)
		}
		if o.leaping {
			if r.world.Advance(o.to, int(left)) < o.to {
				return r.overspent()
			}
			o.leaping = false
		} else if _, err := r.runLine(o.lines[o.next]); err != nil && r.overBudget != "" {
			return nil // The line was interrupted, and runs again after Play.
		} else if err != nil {
			return lineError(r.line, err)
		}
		left -= 1 + r.world.Worked() - before
		r.planLine()
	}
	// A replay pauses at its end, because the recording has no further client input.
	if r.config.run != nil || !r.config.Live && slices.Contains(o.lines, script.PausedMark) {
		clock{r}.Pause()
	} else {
		r.builder.ForgetSent() // The reader of a figure has not sent the script's records, which may still be on their way.
		r.builder.IgnoresSent = true
	}
	if run := r.config.run; run != nil && run.lowered {
		r.world.History.Announce(texts.Say("This run was saved with higher limits than a page has, so the replay can differ. partita run has flags that raise them."))
	}
	if b := r.world.Budget; b != nil && b.Pause != nil {
		b.Work = unlimitedWork
	} else if b != nil && (len(r.story.steps) > 0 || r.config.LastMs > 0) {
		b.Work *= 2 // The lines run a second time while the reader watches.
	}
	var err error
	if t := timeline.Of(r.world); t != nil {
		t.SetUndoLimit()
		err = r.endPlan()
	}
	o.lines, o.next = nil, 0
	return err
}

func lineError(number int, err error) error {
	return texts.Refusal(texts.Say("line {0} of the script: {1}", itoa(int32(number)), texts.ErrorPhrase(err)))
}

// maxOpeningNotes is the number of event sentences that the page lists. The list is cut back to it at twice the length.
const maxOpeningNotes = 300

// keepNotes appends consecutive notes to those of the script. They replace notes of the same or a later number, which exist
// if the script has gone back in time.
func (o *opening) keepNotes(notes ...frame.Note) {
	for len(notes) > 0 && len(o.notes) > 0 && o.notes[len(o.notes)-1].Seq >= notes[0].Seq {
		o.notes = o.notes[:len(o.notes)-1]
	}
	if o.notes = append(o.notes, notes...); len(o.notes) > 2*maxOpeningNotes {
		o.notes = o.notes[len(o.notes)-maxOpeningNotes:]
	}
}

// tellNotes puts all notes of the opening script into a frame, up to the first frame after the script. A page
// collects the notes from frames, and an ordinary frame has only the newest.
func (o *opening) tellNotes(f *frame.Frame) {
	if !o.tells {
		return
	}
	o.keepNotes(f.Notes...)
	if f.Notes = o.notes; o.lines == nil {
		o.tells, o.notes = false, nil
	}
}

// runLine first runs the simulation work that is already due, and then runs a script line.
func (r *Room) runLine(line string) (output string, err error) {
	r.runDueWork()
	return r.runner.Run(line)
}

// advanceOpening does the job of Advance while the room's initial script is still running.
func (r *Room) advanceOpening(now protocol.Time, budget int) (more bool) {
	r.clock = max(r.clock, now)
	if r.opening.halted || r.failed != nil {
		return false
	}
	r.failed = r.runOpening(budget)
	r.changed = true
	return r.failed == nil
}
