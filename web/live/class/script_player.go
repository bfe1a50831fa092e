package class

import (
	"strconv"
	"strings"

	"partita/engine/kafka/protocol"
	"partita/engine/room"
	"partita/engine/room/full"
	"partita/engine/script"
	"partita/engine/sim"
)

// The maximum real time for playing one script line, in milliseconds. A line that covers more simulated time is
// played faster. The constant slowlyMs applies to a slow replay.
const (
	seenMs   = 8_000
	slowlyMs = 30_000
)

// speeds lists the playback speeds, in thousandths of real time.
var speeds = [...]int64{500, 1000, 2000, 5000, 10_000, 50_000, 100_000}

// seed is the seed that a lesson's page uses, so that the class sees the same world.
const seed = 1

// stage holds the simulation of a question. It plays script lines at a speed that users can follow.
type stage struct {
	room  *room.Room
	lines []string
	until protocol.Time // world time at which the next line runs
	ms    int64         // maximum real time for one script line, in milliseconds
	now   protocol.Time
}

// newStage runs the given script lines and returns a paused stage. If the parameter patience is not 0, it limits
// the work of this call. The remaining lines then run later, when the room is advanced.
func newStage(now protocol.Time, lines []string, patience int) (*stage, error) {
	r, err := room.New(room.Config{Features: full.Features(), Code: "class", Seed: seed, Start: now, Patience: patience, Script: strings.Join(lines, "\n") + "\npause\nfork forget"})
	if err != nil {
		return nil, err
	}
	return &stage{room: r, now: now}, nil
}

// play starts playing the given script lines. A line that advances the time is animated. The parameter ms limits
// the real time of each animation.
func (s *stage) play(lines []string, ms int64) {
	s.lines, s.ms = lines, ms
	s.runLines()
}

// isPlaying reports whether a script line is still playing or waits to be played.
func (s *stage) isPlaying() bool { return len(s.lines) > 0 || s.room.World().Now() < s.until }

// runLines runs the pending script lines until it reaches a line that advances the time. It starts the animation
// of that line.
func (s *stage) runLines() {
	for len(s.lines) > 0 {
		line := s.lines[0]
		s.lines = s.lines[1:]
		to, leaps := (&script.Runner{World: s.room.World()}).ParseAdvance(line)
		if !leaps || to == s.room.World().Now() {
			s.room.Script(s.now, line)
			continue
		}
		ms := int64(to - s.room.World().Now())
		pace := paceOf(ms, s.ms)
		if s.ms == seenMs {
			pace = max(pace, 1000)
		}
		s.until = to
		s.room.Script(s.now, "fork forget\nspeed "+strconv.FormatFloat(float64(pace)/1000, 'f', -1, 64)+"\nplay for "+strconv.FormatInt(ms, 10)+"ms")
		return
	}
}

// paceOf returns the slowest playback speed that is fast enough. The first argument is the simulated time to play,
// and the second is the available real time, both in ms. If no speed is fast enough, it returns the fastest.
func paceOf(ms, limit int64) int64 {
	pace := speeds[len(speeds)-1]
	for i := len(speeds) - 1; i >= 0 && ms*1000/speeds[i] <= limit; i-- {
		pace = speeds[i]
	}
	return pace
}

// advance plays the simulation up to the given time, within the work budget. It reports whether more work is
// pending.
func (s *stage) advance(now protocol.Time, budget int) (more bool) {
	s.now = max(s.now, now)
	if !s.isPlaying() {
		return false
	}
	if s.room.Advance(s.now, budget) {
		return true
	}
	if s.room.World().Now() >= s.until {
		s.runLines()
	}
	return false
}

// finish runs the rest of the current line and all pending lines at once, without animation.
func (s *stage) finish() {
	if left := s.until - s.room.World().Now(); left > 0 {
		s.room.Script(s.now, "pause\nadvance "+strconv.FormatInt(int64(left), 10)+"ms")
	}
	if len(s.lines) > 0 {
		s.room.Script(s.now, strings.Join(s.lines, "\n"))
		s.lines = nil
	}
	// Discard the history, so that users cannot rewind. The script's records are then also no longer marked as
	// sent by a user.
	s.room.Script(s.now, "fork forget")
}

// rightAnswer returns the number (from 1) of the first answer whose conditions all hold, or 0 if no answer
// matches.
func (s *stage) rightAnswer(answers [][]string) int {
	for i, conditions := range answers {
		holds := true
		for _, result := range s.room.Script(s.now, strings.Join(conditions, "\n")) {
			holds = holds && result.Error == ""
		}
		if holds {
			return i + 1
		}
	}
	return 0
}

// Room returns the room that all users see while the class is running.
func (c *Class) Room() *room.Room { return c.stage.room }

// Deadline returns the time at which Advance must be called next, on the caller's clock. It returns false if
// nothing is playing.
func (c *Class) Deadline() (protocol.Time, bool) {
	switch {
	case c.phase == Call && c.night.Since < 0:
		return c.stage.now, c.stage.room.OpeningError() == nil
	case c.phase == Call && c.night.attempt != nil:
		return c.stage.now, true
	case c.phase != Call && !c.stage.isPlaying():
		return 0, false
	}
	return c.stage.room.Deadline()
}

// World returns the world of the current question, for reading only.
func (c *Class) World() *sim.World { return c.stage.room.World() }
