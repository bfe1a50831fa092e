package room

import (
	"cmp"
	"slices"
	"strings"

	"partita/engine/base/lists"
	"partita/engine/base/texts"
	"partita/engine/explain/frame"
	"partita/engine/explain/stage"
	"partita/engine/kafka/protocol"
	"partita/engine/script"
	"partita/engine/sim/timeline"
)

// plan is what a room learns about a story while its lines run for the first time.
type plan struct {
	start       timeline.Mark
	steps       []step
	captions    []string        // of each step
	lines       []timeline.Mark // the position after each line
	space       stage.Space     // what the pictures of all steps need
	hasCaptions bool
	runsOn      bool // the script ends with "play", so the clock runs after the last step

	// These fields are needed only while the lines run.
	text   []string
	ahead  []script.Step // the steps whose lines have not all run
	view   string
	speed  int64   // the speed that the script has set, in thousandths; 0: none
	before summary // of the previous still
}

// step is a script.Step whose lines have run.
type step struct {
	script.Step
	end     timeline.Mark
	caption string // the author's caption, or Partita's sentence; empty without a caption
	speed   int64  // see plan.speed
}

// maxSteps limits a story, because each step costs two layouts, and a place in each frame.
const maxSteps = 200

// beginPlan prepares the story among some lines, which the caller then runs. The caller calls planLine after each line,
// and endPlan after the last one.
func (r *Room) beginPlan(lines []string, view string) error {
	t := timeline.Of(r.world)
	if t == nil {
		return nil
	}
	r.story = story{plan: plan{text: lines, ahead: script.StepsOf(lines), view: view, start: t.Mark()}, isLeft: true}
	if ahead := r.story.ahead; len(ahead) > maxSteps {
		return lineError(ahead[maxSteps].End, texts.Refusal(texts.Say("A story can have at most {0} steps.", itoa(maxSteps))))
	}
	r.builder.IgnoresSent = len(r.story.ahead) > 0
	r.story.space.IsBare = lists.Has(r.story.ahead, func(s script.Step) bool { return s.HasCaption })
	return nil
}

// planLine notes the result of the next line.
func (r *Room) planLine() {
	p, t := &r.story.plan, timeline.Of(r.world)
	if t == nil {
		return
	}
	p.lines = append(p.lines, t.Mark())
	done := len(p.lines)
	if len(p.ahead) == 0 {
		return
	}
	if strings.HasPrefix(strings.TrimSpace(p.text[done-1]), "speed ") {
		p.speed = r.speed
	}
	next := p.ahead[0]
	isPrepared := len(p.steps) == 0 && (done == next.First || done == next.First+1 && !script.IsStart(p.text[max(0, next.First-1)]))
	if isPrepared {
		p.start, p.before = t.Mark(), summarize(r.measureStill())
	}
	if done == next.End {
		f := r.measureStill()
		planned := step{Step: next, end: t.Mark(), caption: next.Caption, speed: p.speed}
		if next.HasCaption && next.Caption == "" {
			planned.caption = r.ownCaption(f, next)
		}
		p.steps, p.ahead, p.before = append(p.steps, planned), p.ahead[1:], summarize(f)
	}
}

// measureStill reserves the space that the present picture needs, and returns its frame.
func (r *Room) measureStill() *frame.Frame {
	const cells = 24
	f := &r.frame
	r.fillHeader(f)
	f.Paused, f.Speed = false, 1000
	r.builder.Build(f, frame.Viewport{Cells: cells, Tabs: r})
	headline := f.Headline
	r.story.space.Reserve(r.stageSource(), r.story.view)
	f.Headline = headline
	f.Headline.Text = cmp.Or(f.Stage.Title, headline.Text)
	return f
}

// stepOfLine returns the number of the step that has the line with an index, or 0.
func (p *plan) stepOfLine(index int) int {
	return 1 + slices.IndexFunc(p.steps, func(s step) bool { return s.First <= index && index < s.End })
}

// endPlan goes back to the start of the story. A paused run shows its first step instead. A story that has discarded its
// own past has no steps, and stays at its end.
func (r *Room) endPlan() error {
	s, t := &r.story, timeline.Of(r.world)
	if r.config.LastMs > 0 && len(r.opening.lines) > 0 {
		r.planLastPart()
	}
	if len(s.steps) == 0 || !t.Has(s.start) {
		s.plan, s.isLeft = plan{lines: s.lines}, false
		return nil
	}
	for _, step := range s.steps {
		s.captions, s.hasCaptions = append(s.captions, step.caption), s.hasCaptions || step.HasCaption
	}
	for _, line := range s.text {
		if script.IsCommand(line) {
			s.runsOn = strings.TrimSpace(line) == "play"
		}
	}
	s.text = nil
	isPaused, first := r.paused, 0
	if isPaused || s.start == s.markOf(1) {
		first = 1
	}
	err := storyControl{r}.GoToStep(first)
	r.stopAt(first, isPaused)
	return err
}

// planLastPart makes the last Config.LastMs of the run its only step, which plays in real time.
func (r *Room) planLastPart() {
	t := timeline.Of(r.world)
	last := step{end: t.Mark(), speed: 1000}
	from := max(t.Start(), r.world.Now()-protocol.Time(r.config.LastMs))
	r.story.plan, r.paused = plan{}, false
	if t.Seek(from, 0) == nil {
		r.story.plan = plan{start: t.Mark(), steps: []step{last}}
	}
}

// tellStory runs the lines of a page as a story that goes on from the present. A line that fails ends the story.
func (r *Room) tellStory(now protocol.Time, who *Visitor, s *Script) {
	r.Advance(now, maxWorkPerPacket)
	if err := r.beginPlan(s.lines, ""); err != nil {
		s.Results = []Result{{Line: 1, Error: err.Error(), phrase: texts.ErrorPhrase(err)}}
		return
	}
	r.paused, r.story.space.IsBare = true, false // a lesson keeps its legend
	s.next++                                     // The first line lets no time pass, so the run equals the run of the other lines.
	r.planLine()
	r.Run(now, who, s, func() bool {
		r.planLine()
		return lists.Has(s.Results, func(result Result) bool { return result.Error != "" })
	})
	if len(r.story.ahead) > 0 {
		r.story = story{}
		return
	}
	r.paused = false
	_ = r.endPlan() // only a room with tabs cannot go back, and its run then stays at the end
}
