package room

import (
	"slices"
	"strings"

	"partita/engine/base/texts"
	"partita/engine/explain/frame"
	"partita/engine/kafka/protocol"
	"partita/engine/script"
	"partita/engine/sim/history"
)

// story is the part of a script from its first "# caption:" on. These lines play while the reader watches, and
// "advance" takes its time. Any other line waits until the caption has stood long enough to be read.
type story struct {
	lines   []string // the lines that are left
	number  int      // the number of the first of them in the script
	to      protocol.Time
	caption string        // empty: the frame has its own headline
	unread  protocol.Time // the caller's time for which the caption must still stand
	playing bool
	err     error // why the story has ended early
}

// maxReadingMs is the longest time for which a caption holds up the lines of a story.
const maxReadingMs = 4000

// storyTickMs is the longest time between two calls of Advance while a story plays.
const storyTickMs = 50

// cutStory moves the lines from the first caption on out of the opening script.
func (r *Room) cutStory() {
	lines := r.opening.lines
	if i := slices.IndexFunc(lines, script.IsCaption); i >= 0 && !r.config.Live {
		r.opening.lines, r.story = lines[:i], story{lines: lines[i:], number: i + 1, playing: true}
		r.nextStoryLine()
	}
}

// Story reports whether lines of the script are still to play, and why they have ended early.
func (r *Room) Story() (playing bool, err error) { return r.story.playing, r.story.err }

// storyWaits reports whether the clock stands until a caption is read.
func (r *Room) storyWaits() bool {
	s := &r.story
	return s.playing && s.unread > 0 && r.world.Now() >= s.to && len(s.lines) > 0 && isCommand(s.lines[0]) != script.IsCaption(s.lines[0]) &&
		!strings.HasPrefix(s.lines[0], "advance ") && !strings.HasPrefix(s.lines[0], "speed ")
}

// advanceStory does the job of Advance while a story plays. The result does not depend on how often it is called.
func (r *Room) advanceStory(now protocol.Time, budget int) (more bool) {
	s := &r.story
	r.clock = max(r.clock, now-maxStepMs)
	for s.playing && !r.paused && !more {
		left, was := now-r.clock, r.world.Now()
		spent := min(left, s.unread)
		if was < s.to {
			to := min(s.to, was.Plus(left*protocol.Time(r.speed)/1000))
			reached := r.world.Advance(to, budget)
			spent, more = protocol.Time((int64(reached-was)*1000+r.speed-1)/max(1, r.speed)), reached < to
		} else if !r.storyWaits() {
			r.nextStoryLine()
			continue
		}
		if spent <= 0 {
			break
		}
		r.clock, s.unread, r.changed = r.clock.Plus(spent), max(0, s.unread-spent), true
	}
	return more
}

func (r *Room) nextStoryLine() {
	s := &r.story
	if s.playing, r.changed = len(s.lines) > 0, true; !s.playing {
		return
	}
	line := s.lines[0]
	r.beginScriptLine(s.number)
	if caption, ok := script.Caption(line); ok {
		s.caption, s.unread = caption, protocol.Time(min(texts.ReadingMs(caption), maxReadingMs))
	} else if to, ok := r.runner.ParseAdvance(line); ok {
		s.to = to
	} else if _, err := r.runLine(line); err != nil {
		*s = story{err: lineError(s.number, err)}
		s.caption = texts.ErrorPhrase(s.err)
		return
	}
	s.lines, s.number = s.lines[1:], s.number+1
}

// endStory ends a story when the reader changes the run, because its lines and captions may no longer be true. From
// then on, a record that is sent by hand is the reader's own.
func (r *Room) endStory(line string) {
	if word, _, _ := strings.Cut(line, " "); !r.runner.Looked() && word != "play" && word != "pause" && word != "speed" && word != "picture" {
		if r.story.playing {
			r.speed = 1000
		}
		r.story, r.builder.IgnoresSent = story{}, false
	}
}

func (r *Room) showCaption(f *frame.Frame) {
	if s := &r.story; s.caption != "" {
		if f.Headline = (frame.Headline{Seq: int64(s.number), Text: s.caption}); s.err != nil {
			f.Headline.Tone = history.ToneBad
		}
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
