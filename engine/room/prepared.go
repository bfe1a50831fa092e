package room

import (
	"strings"

	"partita/engine/protocol"
)

// WrongLine is the error for a line that fails in the script of a prepared room.
type WrongLine struct {
	Line int    // line number, starting at 1
	Why  string // the reason, as a sentence without a final period
}

// Error returns the line number and the reason.
func (w *WrongLine) Error() string { return "line " + itoa(int32(w.Line)) + ": " + w.Why }

// NewPrepared is like NewLive, but runs a script before the room opens. It creates TabsTopic only if the script
// does not. If a line fails, the error is a *WrongLine for the first such line.
func NewPrepared(config Config, lines string) (*Room, error) {
	r, err := newLive(config, func(r *Room, now protocol.Time) error {
		r.Advance(now, 0)
		if !makesTopic(lines) {
			r.Script(now, tabsTopic(&config))
		}
		for _, result := range r.Script(now, lines) {
			if result.Error != "" {
				return &WrongLine{result.Line, result.Error}
			}
		}
		return nil
	})
	if err == nil {
		r.builder.ShowWelcome()
	}
	return r, err
}

// makesTopic reports whether a script creates TabsTopic.
func makesTopic(script string) bool {
	for line := range strings.SplitSeq(script, "\n") {
		if words := strings.Fields(line); len(words) > 2 && words[0] == "topic" && words[1] == "create" && words[2] == TabsTopic {
			return true
		}
	}
	return false
}
