package editor

import (
	"partita/engine/console"
	"partita/engine/group"
	"partita/engine/kafka/protocol"
	"partita/engine/sim"
)

// Repeated and lost records are usually the point of a figure. They can come long after the action that causes them.

// harm counts the records that a run has processed twice, and those that it has lost.
type harm struct{ repeated, lost int64 }

// maxHarmMs is the longest time after a step in which a figure looks for harm.
const maxHarmMs = 30_000

func harmOf(w *sim.World) harm {
	h := harm{lost: w.Ledger.LostWrites()}
	w.Engine().Groups(func(g group.View) bool {
		tally := w.Ledger.Tally(g.Name)
		h.repeated += tally.Duplicates
		h.lost += tally.Lost
		return true
	})
	return h
}

// kinds reduces each count to 0 or 1.
func (h harm) kinds() harm { return harm{min(h.repeated, 1), min(h.lost, 1)} }

// harmOfRun returns the kinds of harm of a run, as its user has seen it. Only pauses of many minutes are cut short.
func harmOfRun(run string) harm {
	const maxGapMs = 300_000
	m := maker{Runner: console.NewRunner(1)}
	for _, a := range m.readActions(run) {
		if m.do(a.line); a.gapMs > 0 {
			m.World.Advance(m.World.Now().Plus(min(a.gapMs, maxGapMs)), m.Budget()/100)
		}
	}
	return harmOf(m.World).kinds()
}

// secondsToHarm returns the seconds until the next repeats or losses have happened, or 0 if none begin before the end.
func (m *maker) secondsToHarm(end protocol.Time) (seconds int) {
	w := m.World.Capture().NewWorld()
	end, last := min(end, w.Now().Plus(maxHarmMs)), harmOf(w)
	for s := 1; w.Now() < end && s <= maxHarmMs/1000; s++ {
		w.Advance(w.Now().Plus(1000), m.Budget()/100)
		if now := harmOf(w); now != last {
			seconds, last = s, now
		} else if seconds > 0 {
			break
		}
	}
	return seconds
}
