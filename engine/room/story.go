package room

import (
	"partita/engine/base/texts"
	"partita/engine/explain/frame"
	"partita/engine/kafka/protocol"
	"partita/engine/script"
	"partita/engine/sim/timeline"
)

// This file plays a story (see script.Step). All its lines have run once before the reader sees it (story_plan.go).
// So playing, and going back, only move the world along its timeline.

// story is a list of steps, and the reader's place in it.
type story struct {
	plan
	shown  int           // the step that plays or stands, from 1; 0: the start
	moves  bool          // the lines of that step play
	spent  protocol.Time // the caller's time since that step began to play, or to stand
	holds  bool          // the story pauses at the next still
	isOff  bool          // the world shows the result of a line, on a branch of its own
	isLeft bool          // the world is no longer where the story has put it
	here   timeline.Mark // where the story has put the world
}

// Times of a story, in ms of the caller's time.
const (
	minMotionMs, maxMotionMs = 1000, 4000 // the lines of a step, unless the script sets a speed
	maxPlainMs               = 12_000     // the same in a story without captions, whose reader follows the headline meanwhile
	fadeMs                   = 250        // a step in which no time passes
	glanceMs                 = 1000       // a still, besides the time to read its caption
	startMs                  = 500        // the scene before the first step
	storyTickMs              = 50         // the longest time between two calls of Advance
)

// isPlayed reports whether the story decides how the world's time passes.
func (s *story) isPlayed() bool { return len(s.steps) > 0 && !s.isLeft }

func (s *story) isAtEnd() bool { return s.shown == len(s.steps) && !s.moves }

// markOf returns the position of a step's still, or of the start for step 0.
func (s *story) markOf(step int) timeline.Mark {
	if step == 0 {
		return s.start
	}
	return s.steps[step-1].end
}

// lengthMs returns the caller's time for which the present step plays or stands.
func (s *story) lengthMs() protocol.Time {
	if s.shown == 0 && s.hasCaptions {
		return startMs
	}
	if s.shown == 0 {
		return 0
	}
	step := &s.steps[s.shown-1]
	span := step.end.Time() - s.markOf(s.shown-1).Time()
	switch {
	case !s.moves && step.caption == "":
		return 0
	case !s.moves:
		return protocol.Time(glanceMs + texts.ReadingMs(step.caption))
	case span == 0:
		return fadeMs
	case step.speed > 0:
		return max(1, span*1000/protocol.Time(step.speed))
	case !s.hasCaptions:
		return min(max(span, minMotionMs), maxPlainMs)
	}
	return min(max(span, minMotionMs), maxMotionMs)
}

// advanceStory does the job of Advance while a story plays. The result does not depend on how often it is called.
func (r *Room) advanceStory(now protocol.Time, budget int) (more bool) {
	s := &r.story
	r.clock = max(r.clock, now-maxStepMs)
	for s.isPlayed() && !r.paused {
		length := s.lengthMs()
		spent := min(length, s.spent.Plus(max(0, now-r.clock)))
		if s.moves && !r.playStep(spent, length, budget) {
			return true
		}
		r.clock, s.spent = r.clock.Plus(spent-s.spent), spent
		switch {
		case spent < length:
			return false
		case s.moves:
			r.stopAt(s.shown, s.holds)
		case s.isAtEnd():
			r.leaveStory()
		default:
			r.beginStep(s.shown + 1)
		}
	}
	return false
}

// playStep moves the world to a moment of the present step, and reports whether the budget was enough.
func (r *Room) playStep(spent, length protocol.Time, budget int) bool {
	s, t := &r.story, timeline.Of(r.world)
	if s.isOff {
		s.isOff = storyControl{r}.goTo(s.markOf(s.shown-1)) != nil
	}
	from, to := s.markOf(s.shown-1).Time(), s.markOf(s.shown)
	const whole = 1 << 20 // a product of two long times could overflow
	done := t.PlayTo(to, from.Plus((to.Time()-from)*(spent*whole/length)/whole), budget)
	s.here, r.changed = t.Mark(), true
	return done
}

// beginStep lets the lines of a step play.
func (r *Room) beginStep(step int) {
	s := &r.story
	s.shown, s.moves, s.spent, r.changed = step, true, 0, true
	span := s.markOf(step).Time() - s.markOf(step-1).Time()
	r.speed = min(max(1, int64(span*1000/s.lengthMs())), 1<<30)
}

// stopAt notes that the world has reached the still of a step. The last still stays.
func (r *Room) stopAt(step int, pauses bool) {
	s := &r.story
	s.shown, s.moves, s.spent, s.holds = step, false, 0, false
	s.isOff, s.isLeft = false, false
	s.here = timeline.Of(r.world).Mark()
	r.paused, r.until, r.speed, r.changed = pauses || s.isAtEnd() && !s.runsOn, protocol.Forever, 1000, true
}

// leaveStory gives the world back to the room's usual clock. The steps stay, so that the reader can return.
func (r *Room) leaveStory() {
	if r.story.isPlayed() {
		r.story.isLeft, r.speed, r.changed = true, 1000, true
	}
}

// followUser is called after each line of a user. A line that moves or changes the world leaves the story, because
// its captions may no longer be true. From then on, a record that is sent by hand is the user's own.
func (r *Room) followUser() {
	s, t := &r.story, timeline.Of(r.world)
	if s.isPlayed() && t.Mark() != s.here {
		r.leaveStory()
	}
	if len(s.ahead) == 0 && len(s.steps) > 0 && !t.Has(s.start) {
		*s = story{}
	}
	r.builder.IgnoresSent = s.isPlayed() || len(s.ahead) > 0
}

// storyControl implements script.Story.
type storyControl struct{ r *Room }

func (c storyControl) GoToStep(step int) error {
	s := &c.r.story
	if len(s.steps) == 0 {
		return texts.Refusal(script.NoSteps)
	}
	if step > len(s.steps) {
		return texts.Refusal(texts.Say("The last step has the number {0}.", itoa(int32(len(s.steps)))))
	}
	err := c.goTo(s.markOf(step))
	if err == nil {
		c.r.stopAt(step, true)
	}
	return err
}

func (c storyControl) PlayStep() error {
	s := &c.r.story
	if !s.isPlayed() || s.moves || s.isAtEnd() {
		return c.GoToStep(s.shown)
	}
	c.r.beginStep(s.shown + 1)
	s.holds, c.r.paused = true, false
	return nil
}

func (c storyControl) GoToLine(line int) error {
	s, t := &c.r.story, timeline.Of(c.r.world)
	i := min(line, len(s.lines)) - 1
	if i < 0 || !t.Has(s.lines[i]) {
		return texts.Refusal(texts.Say("The timeline starts here."))
	}
	step := s.stepOfLine(i)
	if step > 0 && s.lines[i] == s.markOf(step) {
		return c.GoToStep(step)
	}
	err := c.goTo(s.lines[i])
	if err == nil {
		t.DropFuture()
		c.r.world.Arrive(c.r.runner.Budget())
		c.r.stopAt(step, true)
		s.isOff, s.moves = true, step > 0
	}
	return err
}

func (c storyControl) goTo(m timeline.Mark) error {
	c.r.builder.IgnoresSent = true
	err := timeline.Of(c.r.world).GoTo(m)
	c.r.builder.ForgetSent()
	return err
}

// showStory adds the story to a frame. In a story with captions, the caption is the only headline.
func (r *Room) showStory(f *frame.Frame) {
	s := &r.story
	f.Story = frame.Story{Captions: s.captions, Step: int32(s.shown), Moves: s.moves && s.isPlayed(), Left: s.isLeft}
	if s.isPlayed() && s.shown > 0 && !s.moves {
		f.Story.Caption = s.captions[s.shown-1]
	}
	if s.isPlayed() && s.hasCaptions {
		f.Headline = frame.Headline{Seq: int64(s.shown), Text: f.Story.Caption}
	}
}

// CatchUp lets ms of the caller's time pass at once. A page calls it to go on from the moment that its first picture
// has reached.
func (r *Room) CatchUp(ms protocol.Time) {
	for now := r.clock; ms > 0 && len(r.opening.lines) == 0; ms -= maxStepMs {
		r.clock = now - min(ms, maxStepMs)
		r.Advance(now, 0)
		r.clock = now
	}
}
