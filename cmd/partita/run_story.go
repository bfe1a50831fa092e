package main

import (
	"context"
	"fmt"
	"regexp"
	"strings"

	"partita/engine/base/texts"
	"partita/engine/room"
	"partita/engine/room/full"
	"partita/engine/room/recording"
)

// storyWork is the work of a replay between two checks for Ctrl-C, in the units of room.Room.Advance.
const storyWork = 100_000

// openingTime matches the end of a recording's header if the playground has saved the run at a chosen moment.
var openingTime = regexp.MustCompile(`\A(.*\n.*) at=\d+`)

// tellStory replays the recording of a live room to its end, and prints one line for each event.
func (j *job) tellStory(ctx context.Context, file, text string) error {
	r, err := room.New(room.Config{
		Features: full.Features(), Patience: storyWork, Limits: j.limits,
		Script: openingTime.ReplaceAllString(text, "$1"), // Going back to that moment would repeat events.
		OnNote: func(at int64, phrase string) {
			line, hasTime := strings.CutPrefix(texts.Plain(phrase), recording.Later)
			if !hasTime {
				line = texts.TimeOfDay(at) + " " + line
			}
			fmt.Fprintln(j.out, line)
		},
	})
	for err == nil {
		if _, _, done := r.OpeningProgress(); done {
			return nil
		}
		r.Advance(0, storyWork)
		if err = r.OpeningError(); err == nil {
			err = ctx.Err()
		}
	}
	return fmt.Errorf("%s: %w", file, err)
}
