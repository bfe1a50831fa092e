package script

import (
	"partita/engine/base/texts"
	"partita/engine/console/tools"
)

// CheckLive returns the error that a line would get in any live room: a wrong syntax, an unknown command, or a
// command that needs its own clock. It does not run the line, so it finds no wrong names.
func CheckLive(line string) error {
	if tools.IsLine(line) {
		return nil
	}
	l, err := Parse(line)
	if err != nil || len(l.Words) == 0 {
		return err
	}
	verbsOnce.Do(loadVerbs)
	r := &Runner{World: newWorld(1), Live: true}
	r.checkClock(r.find(&l))
	return r.err
}

// checkClock fails the line if the room is live and the command needs a clock of its own. v can be nil.
func (r *Runner) checkClock(v *verb) {
	if v != nil && v.time && r.Live {
		r.fail(texts.Say("This room follows the wall clock. {0} works only in a run with its own clock, such as the playground.", v.words))
	}
}
