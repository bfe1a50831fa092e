package simtest

import (
	"strconv"
	"strings"

	"partita/engine/script"
)

// header begins the first line of a seed's script. The seed follows.
const header = "# swarm seed "

// Replay runs the script of a seed (Result.Script) with the checks of the swarm, so the script fails where the seed
// fails. Lines can be added and removed, to find the few that cause the failure.
type Replay struct{ run *run }

// NewReplay returns a Replay if the text begins with the first line of a seed's script, and otherwise nil. The seed
// selects the world's random choices, the clients' latency, and the guarantees that are checked.
func NewReplay(text string) *Replay {
	first, _, _ := strings.Cut(text, "\n")
	number, ok := strings.CutPrefix(strings.TrimSpace(first), header)
	seed, err := strconv.ParseUint(number, 10, 64)
	if !ok || err != nil {
		return nil
	}
	return &Replay{newRun(seed, Options{})}
}

// Runner returns the runner that holds the replay's world.
func (p *Replay) Runner() *script.Runner { return &p.run.runner }

// Run runs one line, and returns its output. The error is the line's own error or a violated guarantee. Three
// commands do more than in other scripts: "advance" checks the invariants while time passes, "settle" also checks
// the cluster at rest, and the line after "fails" is allowed to succeed, because a repair can change its outcome.
func (p *Replay) Run(line string) (printed string, err error) {
	r := p.run
	defer catchPanic(&err)
	if to, ok := r.runner.ParseAdvance(line); ok {
		return "", r.advance(int64(to - r.world.Now()))
	}
	if line == "settle" {
		return "", r.rest()
	}
	line, mayFail := strings.CutPrefix(line, "fails ")
	if printed, err = r.runLine(line, mayFail); err == nil {
		err = r.check()
	}
	return printed, err
}
