package room

import (
	"slices"
	"strings"

	"partita/engine/base/lists"
	"partita/engine/kafka/protocol"
	"partita/engine/sim"
)

// WrongLine is the error that NewPrepared returns when a line of its script fails.
type WrongLine struct {
	Line int    // line number, starting at 1
	Why  string // the reason, as a sentence without a final period
}

// Error returns the line number and the reason.
func (w *WrongLine) Error() string { return "line " + itoa(int32(w.Line)) + ": " + w.Why }

// NewPrepared is like NewLive, but runs a script before the room opens. It creates TabsTopic only if the script
// needs it. If a line fails, the error is a *WrongLine for the first such line.
func NewPrepared(config Config, lines string) (*Room, error) {
	r, err := newLive(config, func(r *Room, now protocol.Time) error {
		r.Advance(now, 0)
		if !config.Bare && needsTabsTopic(lines) {
			r.Script(now, tabsTopic(&config))
		}
		// The server measures a room's memory only after the room has opened.
		r.world.Budget = sim.NewBudget(config.Limits)
		defer func() { r.world.Budget = nil }()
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

// needsTabsTopic reports whether the room must create TabsTopic before a script runs. That is the case if the
// script creates no topic, or uses TabsTopic without creating it.
func needsTabsTopic(script string) bool {
	createsTopics, usesIt := false, false
	for line := range strings.SplitSeq(script, "\n") {
		words := strings.FieldsFunc(line, func(c rune) bool { return c <= ' ' || strings.ContainsRune(`=,:"`, c) })
		if len(words) == 0 || words[0][0] == '#' {
			continue
		}
		creates := len(words) > 2 && words[0] == "topic" && words[1] == "create" || words[0] == "kafka-topics" && slices.Contains(words, "--create")
		names := lists.Has(words, func(word string) bool {
			return word == TabsTopic || strings.TrimRight(word, "0123456789") == TabsTopic+"-"
		})
		if creates && names && !usesIt {
			return false
		}
		createsTopics, usesIt = createsTopics || creates, usesIt || names
	}
	return usesIt || !createsTopics
}
