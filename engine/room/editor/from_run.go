package editor

import (
	"slices"
	"strconv"
	"strings"

	"partita/engine/base/lists"
	"partita/engine/base/texts"
	"partita/engine/console"
	"partita/engine/explain/frame"
	"partita/engine/kafka/protocol"
	"partita/engine/room"
	"partita/engine/script"
	"partita/engine/sim"
)

// This file turns a run into the steps of a figure.

// action is a line of a run, and the time until the next line.
type action struct {
	line  string
	gapMs protocol.Time
}

// maxActions is the number of a run's last actions that become steps. Earlier actions prepare the scene.
const maxActions = 12

// The longest waits of a figure, in ms: in the scene, after Kafka has reacted, and after a line with a slow effect.
const sceneMs, afterMs, slowMs = 8000, 3000, 12_000

// A scene can grow in steps of sceneStepMs, up to maxSceneMs.
const sceneStepMs, maxSceneMs = 1000, 15_000

// minReactionMs is the shortest reaction of Kafka that needs a line of its own. "settle owners" always takes a moment.
const minReactionMs = 500

// FromRun returns the figure of a run, which is the output of "show script" or of a live room's question "actions". Each
// action becomes a step with Partita's own caption. The idle time goes, and so does each setting that changes no picture.
func FromRun(run string) (string, error) {
	if room.IsRecording(run) {
		return "", texts.Refusal(texts.Say("A recording cannot become a figure. Use “Make a figure” in the live room itself."))
	}
	return strings.Join(dropUnusedSettings(keepHarm(run).lines), "\n") + "\n", nil
}

// keepHarm makes the figure with the shortest scene that has the run's kinds of harm. Whether a failure repeats or loses
// records depends on its moment.
func keepHarm(run string) *maker {
	want, m := harmOfRun(run), makeFigure(run, sceneMs)
	for ms := sceneMs + sceneStepMs; harmOf(m.World).kinds() != want && ms <= maxSceneMs; ms += sceneStepMs {
		if other := makeFigure(run, protocol.Time(ms)); harmOf(other.World).kinds() == want {
			m = other
		}
	}
	return m
}

// makeFigure writes the steps of a run, after a scene that waits at most the given time after each line.
func makeFigure(run string, sceneMs protocol.Time) *maker {
	m := &maker{Runner: console.NewRunner(1), sceneMs: sceneMs}
	actions := m.readActions(run)
	first := firstStep(actions)
	for _, a := range actions[:first] {
		if m.do(a.line) && a.gapMs > 0 {
			m.wait(a)
		}
	}
	m.lines = append(m.lines, "# caption:")
	for i := first; i < len(actions); i++ {
		if !m.do(actions[i].line) {
			continue
		}
		if i+1 == len(actions) || !belongsToNext(actions[i], actions[i+1]) {
			m.finishStep(actions[i], i+1 == len(actions))
		}
	}
	return m
}

// maker runs the lines of a figure while it writes them.
type maker struct {
	*script.Runner
	lines   []string
	sceneMs protocol.Time
}

// readActions keeps the comments with a meaning, and returns the commands.
func (m *maker) readActions(run string) (actions []action) {
	for _, line := range script.SplitLines(run, len(run)+1, m.Console) {
		ms, waits := sim.WaitOf(line)
		switch {
		case waits && len(actions) > 0:
			last := &actions[len(actions)-1]
			last.gapMs = last.gapMs.Plus(ms)
		case script.HeaderOf(line).View != "":
			m.lines = append(m.lines, line)
		case script.IsCommand(line) && !waits:
			actions = append(actions, action{line: line})
		}
	}
	return actions
}

// firstStep returns the index of the first action that the reader watches. The scene has at least a topic, and all
// lines that came without a pause.
func firstStep(actions []action) int {
	first := 1 + slices.IndexFunc(actions, func(a action) bool { return strings.HasPrefix(a.line, "topic create") })
	for first > 0 && first < len(actions) && actions[first-1].gapMs == 0 {
		first++
	}
	return max(first, len(actions)-maxActions)
}

// belongsToNext reports whether an action has no step of its own.
func belongsToNext(a, next action) bool {
	isSend := func(a action) bool { return strings.HasPrefix(a.line, "send ") }
	return a.gapMs == 0 || strings.HasPrefix(a.line, "picture") || isSend(a) && isSend(next) && a.gapMs < afterMs
}

// do runs a line, and keeps it unless it fails. A simulated consumer plays each tab and each real client.
func (m *maker) do(line string) bool {
	l, _ := script.Parse(line)
	if len(l.Words) > 2 && l.Words[0] == "seat" {
		l.Words[0], l.Words[1] = "consumer", strings.Replace(l.Words[1], "close", "leave", 1)
		line = l.String()
	}
	if len(l.Words) > 3 && l.Words[0] == "group" && l.Words[1] == "add" {
		if c := m.World.Consumer(l.Words[3]); c != nil && c.State() != sim.Running {
			line = "consumer restart " + texts.Quote(c.Name)
		} else if _, exists := m.World.Engine().Group(l.Words[2]); !exists { // the room's actions do not say what it reads
			l.Settings = []script.Setting{{Name: "group", Value: l.Words[2]}, {Name: "topics", Value: room.TabsTopic}}
			l.Words = []string{"consumer", "add", l.Words[3]}
			line = l.String() + " " + script.RoomConsumer
		}
	}
	_, err := m.Run(line)
	if err == nil {
		m.lines = append(m.lines, line)
	}
	return err == nil
}

// reactionMs returns the time that "settle owners" would take now, or sim.SettleMs if it would fail.
func (m *maker) reactionMs() protocol.Time {
	w := m.World.Capture().NewWorld()
	if w.SettleOwners(m.Budget()/100) != "" {
		return sim.SettleMs
	}
	return w.Now() - m.World.Now()
}

// wait adds the lines for the time after an action. It keeps a time that is too short for Kafka to react, because that
// can be the point of the story.
func (m *maker) wait(a action) {
	limit := protocol.Time(slowMs)
	if !slices.Contains(m.lines, "# caption:") {
		limit = m.sceneMs
	} else if !lists.Has([]string{" set ", " config ", " stop ", " pause ", "link ", " slow "}, func(word string) bool { return strings.Contains(a.line, word) }) {
		limit = afterMs
	}
	switch reaction := m.reactionMs(); {
	case reaction > a.gapMs:
		limit = a.gapMs
	case reaction-minReactionMs > 2*m.arrivalMs():
		m.do("settle owners")
		a.gapMs = max(a.gapMs-reaction, afterMs) // the new owner shows its colour
	}
	isQuiet := len(m.World.Consumers()) == 0 && len(m.World.Producers()) == 0 && limit != slowMs
	if seconds := min(a.gapMs, limit) / 1000; seconds > 0 && !isQuiet {
		m.do("advance " + strconv.Itoa(int(seconds)) + "s")
	}
}

// arrivalMs returns the time that a caption would take now.
func (m *maker) arrivalMs() protocol.Time {
	w := m.World.Capture().NewWorld()
	w.Arrive(m.Budget() / 100)
	return w.Now() - m.World.Now()
}

// finishStep adds the wait and the caption after an action. A failure that Kafka notices only later gets two steps. The
// last action gets its result, also if the user has not waited for it.
func (m *maker) finishStep(a action, isLast bool) {
	reaction, began := m.reactionMs(), m.World.Now()
	if isLast && reaction < sim.SettleMs {
		a.gapMs = max(a.gapMs, reaction.Plus(afterMs))
	}
	if reaction <= a.gapMs && reaction > afterMs && (strings.Contains(a.line, " crash ") || strings.Contains(a.line, " freeze ")) {
		m.do("# caption:")
	}
	m.wait(a)
	m.do("# caption:")
	if seconds := m.secondsToHarm(began.Plus(a.gapMs)); seconds > 0 {
		m.do("advance " + strconv.Itoa(seconds) + "s")
		m.do("# caption:")
	}
}

// namingSettings say what a figure is about. They stay even if a picture is too small to show them.
var namingSettings = []string{"topic", "topics", "group", "partitions", "rate", "key", "keys", "value", "values"}

// dropUnusedSettings removes each setting without which all steps have the same pictures and captions.
func dropUnusedSettings(lines []string) []string {
	var names []string
	for _, text := range lines {
		l, _ := script.Parse(text)
		for _, s := range l.Settings {
			if !slices.Contains(names, s.Name) && !slices.Contains(namingSettings, s.Name) {
				names = append(names, s.Name)
			}
		}
	}
	if want := stillsOf(lines); want != "" && len(names) > 0 {
		return dropSome(lines, names, want)
	}
	return lines
}

// dropSome tries to remove all the named settings, and then each half of them. Each try plays the whole figure.
func dropSome(lines, names []string, want string) []string {
	if shorter := withoutSettings(lines, names); stillsOf(shorter) == want {
		return shorter
	}
	if half := len(names) / 2; half > 0 {
		return dropSome(dropSome(lines, names[:half], want), names[half:], want)
	}
	return lines
}

func withoutSettings(lines, names []string) (shorter []string) {
	for _, text := range lines {
		l, _ := script.Parse(text)
		count := len(l.Settings)
		l.Settings = lists.RemoveFunc(l.Settings, func(s script.Setting) bool { return slices.Contains(names, s.Name) })
		if len(l.Settings) < count {
			text = l.String()
		}
		if text != "cluster" && text != "link" {
			shorter = append(shorter, text)
		}
	}
	return shorter
}

// stillsOf returns a text that is equal for scripts with equal stills, or "" if a line fails.
func stillsOf(lines []string) string {
	var all []byte
	err := eachStill(strings.Join(lines, "\n"), func(_ int, f *frame.Frame) {
		all = frame.AppendFrame(all, &frame.Frame{Story: f.Story, Stage: frame.Stage{Shapes: f.Stage.Shapes}})
	})
	if err != nil {
		return ""
	}
	return string(all)
}
