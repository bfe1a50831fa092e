package script

import (
	"strings"

	"partita/engine/base/texts"
	"partita/engine/sim"
)

// CheckLive returns the error that a script command would get in any live room: a wrong syntax, an unknown command, or a
// command that needs its own clock. It does not run the line, so it finds no wrong names.
func CheckLive(line string) error {
	l, err := Parse(line)
	if err != nil || len(l.Words) == 0 {
		return err
	}
	verbsOnce.Do(loadVerbs)
	r := &Runner{World: newWorld(1, nil, sim.Limits{}), Live: true}
	r.checkClock(r.find(&l))
	return r.err
}

// checkClock fails the line if the room is live and the command needs a clock of its own. v can be nil.
func (r *Runner) checkClock(v *verb) {
	if v != nil && v.time && r.Live {
		r.Fail(texts.Say("This room follows the wall clock. {0} works only in a run with its own clock, such as the playground.", v.words))
	}
}

// IsUnrecorded reports whether a line is a command that no saved run contains, such as "undo" or "show topics".
func IsUnrecorded(line string) bool {
	l, err := Parse(strings.TrimPrefix(line, "fails ")) // A tool that has failed in part is recorded with this word.
	return err == nil && l.isUnrecorded()
}

func (l *Line) isUnrecorded() bool {
	return len(l.Words) > 0 && strings.Contains(unrecordedNouns, " "+l.Words[0]+" ")
}
