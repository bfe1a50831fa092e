package room

import (
	"partita/engine/protocol"
	"partita/engine/script"
	"partita/engine/sim"
)

// opening is the script that a room begins with. One that takes long goes on while the room
// is looked at already: an advance in pieces, and between any two lines.
type opening struct {
	lines   []string
	next    int
	leaping bool          // on with an advance
	to      protocol.Time // of that
	halted  bool          // somebody has paused it
}

// Opening reports how far a script is that takes long, in lines; done is true after the last.
func (r *Room) Opening() (line, lines int, done bool) {
	return r.opening.next, len(r.opening.lines), r.opening.next == len(r.opening.lines)
}

// Failed says which line of the opening script was wrong, nil if none was so far.
func (r *Room) Failed() error { return r.failed }

// open goes on with the opening script, for about budget pieces of work; 0 is all of it.
func (r *Room) open(budget int) error {
	o := &r.opening
	for left := int64(budget); o.next < len(o.lines); o.next++ {
		if budget > 0 && left <= 0 {
			return nil
		}
		before := r.world.Worked()
		if line := o.lines[o.next]; budget > 0 && !o.leaping {
			o.to, o.leaping = r.runner.Leap(line)
		}
		if o.leaping {
			if r.world.Advance(o.to, int(left)) < o.to {
				return nil
			}
			o.leaping = false
		} else if _, err := r.run(o.lines[o.next]); err != nil {
			return sim.Refusal(sim.Say("line {0} of the script: {1}", itoa(int32(o.next+1)), script.Told(err)))
		}
		left -= 1 + r.world.Worked() - before
	}
	o.lines, o.next = nil, 0
	if t := r.world.Tape(); t != nil {
		t.Given()
	}
	if r.config.run != nil {
		clock{r}.Pause() // nobody is there to go on with it
	}
	return nil
}

// run runs a line after all that is due by then.
func (r *Room) run(line string) (output string, err error) {
	r.due()
	return r.runner.Run(line)
}

// unfold is Advance while the opening script is not done.
func (r *Room) unfold(now protocol.Time, budget int) (more bool) {
	r.clock = max(r.clock, now)
	if r.opening.halted || r.failed != nil {
		return false
	}
	r.failed = r.open(budget)
	r.changed = true
	return r.failed == nil
}
