package class

import (
	"io/fs"
	"strconv"
	"strings"

	"partita/engine/lesson"
	"partita/engine/protocol"
	"partita/engine/script"
	"partita/engine/sim"
	"partita/web/lang"
	"partita/web/markdown"
)

// A night on call that a room plays together: everybody sees who complains, the figures, and what was typed.
// Presenters type. The night goes on by the wall clock until the engine says that the service is well again;
// then everybody sees the cluster.

const (
	// beginAtOnce is how much of a night's start is played when it is opened; the rest goes on while people
	// read who complains.
	beginAtOnce = 1
	// typedMost is how many lines are remembered with what came of them, and toldMost the bytes of that.
	typedMost, toldMost = 12, 4 << 10
	// waitMs is how long "wait" lets go by.
	waitMs = protocol.Time(5 * 60_000)
	// helpFor is how long one sees whether what the night says to do helps.
	helpFor = "advance 20m"
)

// OnCall is how a night stands, as a View tells it. Times are milliseconds of the night's own clock.
type OnCall struct {
	Since protocol.Time `json:"since"`           // somebody was called then; -1: nobody is yet
	Left  int           `json:"left,omitempty"`  // hints that nobody has opened
	Typed []Typed       `json:"typed,omitempty"` // the newest last
	Tried int           `json:"tried,omitempty"` // lines that did something
	Shown bool          `json:"shown,omitempty"` // somebody let the night say how it is repaired

	// These say how it went, once the service is well again.
	Took  protocol.Time `json:"took,omitempty"`
	Lost  int64         `json:"lost,omitempty"`
	Twice int64         `json:"twice,omitempty"`

	was    sim.Totals
	passes protocol.Time // until then time goes by faster; 0: it does not
	shows  []string      // lines that are still to be typed
}

// Typed is a line and what came of it.
type Typed struct {
	By     string `json:"by,omitempty"`
	Line   string `json:"line"`
	Told   string `json:"told,omitempty"` // a phrase
	Failed bool   `json:"failed,omitempty"`
}

// ErrNight is said to who types where no night is on.
var ErrNight = sim.Refusal(sim.Say("nobody is on call now: class do is for a night that the room plays together"))

// readNight gives a night in all languages; nil when it is a lesson.
func readNight(folder fs.FS, name string) (*Question, error) {
	q := &Question{name: name, texts: map[lang.Lang]*Text{}, seen: map[lang.Lang]*Text{}, titles: map[lang.Lang]string{}}
	for _, l := range lang.All() {
		n, err := lesson.ReadNight(folder, name, string(l))
		if n == nil || err != nil {
			return nil, err
		}
		if q.night == nil {
			q.night, q.start = n, texts(n.Start)
		}
		text := Text{Title: markdown.Inline(n.Complaint), Told: markdown.HTML(n.Calls.Markdown), Answers: []string{}}
		after := text
		after.Learned, after.Seen = markdown.Inline(n.Again), markdown.HTML(strings.TrimSuffix(n.Cause, ".")+".\n\n"+n.After.Markdown)
		for _, hint := range n.Hints {
			text.Hints = append(text.Hints, markdown.HTML(hint.Markdown))
		}
		q.texts[l], q.seen[l], q.titles[l] = &text, &after, n.Complaint
	}
	return q, nil
}

// ring begins a night.
func (c *Class) ring(now protocol.Time) (err error) {
	c.night = &OnCall{Since: -1, Left: len(c.question().night.Hints)}
	c.turn(Call)
	c.stage, err = newStage(now, c.question().start, beginAtOnce)
	return err
}

// watch lets a night go on. It is over when the service is well again.
func (c *Class) watch(now protocol.Time, budget int) (more bool) {
	n, r := c.night, c.stage.room
	c.stage.now = max(c.stage.now, now)
	more = r.Advance(c.stage.now, budget)
	w := r.World()
	switch {
	case r.Failed() != nil:
		if n.Typed == nil { // an author's fault, which lesson check names, too
			c.note(Typed{Told: script.Told(r.Failed()), Failed: true})
		}
		return false
	case n.Since < 0:
		if _, _, begun := r.Opening(); !begun {
			return more
		}
		n.Since, n.was = w.Now(), w.Totals()
		c.news++
		r.Script(c.stage.now, "play")
		if look := c.question().night.Look; look != "" {
			c.Type("", look)
		}
	case w.Well() >= 0:
		c.repair()
	case n.passes > 0 && w.Now() >= n.passes:
		n.passes = 0
		r.Script(c.stage.now, "speed 1\nplay")
	case n.passes == 0 && len(n.shows) > 0:
		line := n.shows[0]
		n.shows = n.shows[1:]
		c.Type("", line)
	}
	return more
}

// repair ends a night that is repaired.
func (c *Class) repair() {
	n, w := c.night, c.stage.room.World()
	is := w.Totals()
	n.Took = w.Well() - n.Since
	n.Lost, n.Twice = is.Lost+is.Skipped-n.was.Lost-n.was.Skipped, is.Duplicated-n.was.Duplicated
	c.stage.room.Script(c.stage.now, "pause\nspeed 1")
	c.turn(Seen)
}

// Type runs a presenter's line in the night that is on, before everybody's eyes.
func (c *Class) Type(by, line string) error {
	if c.phase != Call || c.night.Since < 0 {
		return ErrNight
	}
	n, r := c.night, c.stage.room
	if to, leaps := (&script.Runner{World: r.World()}).Leap(line); leaps {
		c.pass(to - r.World().Now())
		return nil
	}
	for _, result := range r.Script(c.stage.now, line) {
		if !r.Looked() && result.Error == "" {
			n.Tried++
		}
		c.note(Typed{By: by, Line: line, Told: result.Told(), Failed: result.Error != ""})
	}
	return nil
}

// note remembers a line.
func (c *Class) note(t Typed) {
	if len(t.Told) > toldMost {
		t.Told = sim.Plain(t.Told)
		t.Told = strings.ToValidUTF8(t.Told[:min(toldMost, len(t.Told))], "") + "…"
	}
	c.news++
	typed := c.night.Typed
	c.night.Typed = append(typed[max(0, len(typed)-typedMost+1):len(typed):len(typed)], t)
}

// pass lets time go by so that one sees it.
func (c *Class) pass(ms protocol.Time) {
	r := c.stage.room
	c.night.passes = r.World().Now().Plus(ms)
	r.Script(c.stage.now, "speed "+strconv.FormatFloat(float64(paceOf(int64(ms), seenMs))/1000, 'f', -1, 64)+"\nplay for "+strconv.FormatInt(int64(ms), 10)+"ms")
}

// help opens a hint; after the last one the night shows how it is repaired.
func (c *Class) help() {
	n := c.night
	if n.Since < 0 {
		return
	}
	if n.Left > 0 {
		n.Left--
		return
	}
	if !n.Shown {
		n.Shown = true
		n.shows = append(texts(c.question().night.Ways[0].Lines), helpFor)
	}
}

// relive shows a night once more, from when somebody was called until it was repaired.
func (c *Class) relive() {
	r, n := c.stage.room, c.night
	r.Script(c.stage.now, "pause\nseek "+strconv.FormatInt(int64(n.Since), 10)+"ms")
	c.stage.until = n.Since.Plus(n.Took)
	c.pass(n.Took)
}
