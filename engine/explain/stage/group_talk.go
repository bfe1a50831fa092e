package stage

import (
	"cmp"
	"strings"

	"partita/engine/base/lists"
	"partita/engine/base/texts"
	"partita/engine/explain/frame"
	"partita/engine/kafka/protocol"
	"partita/engine/sim/rebalance"
)

// This file leads a speaker through the manual's demo with Back and Next alone: close a consumer, replay that
// rebalance, crash a consumer, compare the protocols, and start again.
//
// A talk has no state of its own. Its place follows from the consumers that are closed or crashed, and from the scene.
// So it survives a reload, and no way through the pictures repeats an event.

// The stops of a talk, as indexes into frame.Talk.Stops.
const (
	stopReading = iota
	stopClosed
	stopReplay
	stopCrashed
	stopCompared
	stopBusy
)

// maxTalkWaitMs is how long a talk waits for a rebalance in which nothing happens. It exceeds Kafka's default session
// timeout. A session can last much longer, and a rebalance never ends if a real client does not read its partitions.
const maxTalkWaitMs = 60_000

// talk holds what has happened in a talk so far.
type talk struct {
	*layout
	present         *scene
	closed, crashed talkEvent
}

// talkEvent is the close or the crash of a talk.
type talkEvent struct {
	reader *rebalance.Reader // nil: the event has not happened
	record *rebalance.Record // nil if the history has dropped it
}

func (e talkEvent) happened() bool { return e.reader != nil }

// addTalk fills Stage.Talk, after the picture of a view is laid out.
func (l *layout) addTalk(v View) {
	if !l.Frame.Live || l.Polled || l.NoControls || l.isShare() || l.View != SceneTopic {
		return
	}
	t := talk{layout: l, present: l.scene}
	if l.Rebalance > 0 {
		t.present = l.newScene(l.index)
		t.present.showPresent(l.Frame)
	}
	t.closed = findTalkEvent(l.history, rebalance.Left, rebalance.Closed)
	t.crashed = findTalkEvent(l.history, rebalance.Crash, rebalance.Crashed)
	switch choice, _ := v.CompareChoice(); {
	case l.Steps > 0:
		l.Talk = t.inReplay()
	case l.Rebalance > 0:
		l.Talk = t.inComparison(choice)
	default:
		l.Talk = t.inPresent()
	}
	l.Talk.Stops = t.stops()
}

// findTalkEvent returns the newest event of a kind whose consumer is still in the state that the event caused.
func findTalkEvent(h *rebalance.History, kind rebalance.CauseKind, state rebalance.State) talkEvent {
	for i := len(h.Records) - 1; i >= 0; i-- {
		r := &h.Records[i]
		for _, c := range r.Causes {
			if c.Kind != kind || c.Reader == nil || isAudience(c.Reader, r) {
				continue
			}
			if who := h.Consumer(c.Reader.Name); who == nil || who.State == state {
				return talkEvent{reader: c.Reader, record: r}
			}
		}
	}
	for _, who := range h.Consumers {
		if who.Kind == rebalance.Simulated && who.State == state {
			return talkEvent{reader: who.Reader}
		}
	}
	return talkEvent{}
}

// isAudience reports whether a reader's event is no part of the talk. A talk acts on tabs only if no simulated consumer
// reads; see victim.
func isAudience(reader *rebalance.Reader, r *rebalance.Record) bool {
	if reader.Kind == rebalance.Simulated {
		return false
	}
	return len(r.Steps) == 0 || lists.Has(r.Steps[0].Rows, func(row rebalance.Row) bool {
		return row.Reader != nil && row.Reader.Kind == rebalance.Simulated
	})
}

func (t *talk) inPresent() (step frame.Talk) {
	switch {
	case t.crashed.happened():
		step.Stop = stopCrashed
		step.Next = t.compareOrRestart()
		if r := t.closed.record; r != nil {
			step.Back = showAction("", replayScene(r.Number, len(r.Steps))) // the layout limits the number to the last step
		}
	case t.closed.record != nil:
		step.Stop = stopClosed
		replay := showAction(texts.Say("replay it slowly"), replayScene(t.closed.record.Number, 1))
		if t.closed.record != t.history.Last() { // The headline is about another event.
			replay.Label = texts.Say("replay the close of {0}", t.closed.reader.Name)
		}
		step.Next = t.after(t.closed.record, asNext(replay))
		if _, migrating := t.history.Migration(); migrating {
			step.Next = t.whenStable(step.Next)
		}
	case t.closed.happened():
		step.Stop = stopClosed
		step.Next = t.crashOrCompare()
	default:
		step.Next = t.whenStable(t.opening())
	}
	if story, ok := t.story(); ok {
		step.Next = story
	}
	return step
}

// story returns the next step of a story that the speaker has begun in a menu. It comes before the talk's own step.
// While simulated consumers read, what the audience does to its own tabs is no such story.
func (t *talk) story() (frame.Action, bool) {
	hasSimulated := lists.Has(t.present.windows, func(w window) bool { return w.reads() && w.reader.Kind == rebalance.Simulated })
	isOwn := func(w *window) bool {
		isFrozenByLine := w.member != nil && (w.member.State == frame.MemberFrozen || w.member.State == frame.MemberGone)
		return !hasSimulated || w.reader.Kind == rebalance.Simulated || isFrozenByLine
	}
	awaited := t.history.Awaited()
	if wait := t.whenStable(frame.Action{}); wait.Label != "" && awaited != nil && awaited.State == rebalance.Frozen && awaited.Kind == rebalance.Simulated {
		return wait, true
	}
	a, ok := t.storyInProgress(t.present, isOwn)
	return asNext(a), ok
}

func (t *talk) inReplay() frame.Talk {
	step := frame.Talk{Stop: stopReplay, Next: backToNow()}
	isOwn := t.record == t.closed.record
	if t.Step > 1 {
		step.Back = showAction("", replayScene(t.Rebalance, int(t.Step)-1))
	} else if !isOwn || !t.crashed.happened() { // after the crash, the present is a later picture
		step.Back = showAction("", SceneTopic)
	}
	_, hasStory := t.story()
	if t.Step < t.Steps {
		step.Next = showAction(texts.Say("Next step"), replayScene(t.Rebalance, int(t.Step)+1))
	} else if isOwn && !t.crashed.happened() && !hasStory {
		step.Next = t.crashOrCompare()
	}
	return step
}

func (t *talk) inComparison(choice CompareChoice) frame.Talk {
	other := choice
	if !choice.Busy {
		other.Busy = true
		return frame.Talk{Stop: stopCompared, Back: showAction("", SceneTopic), Next: asNext(showAction(texts.Say("compare with a busy member"), other.scene()))}
	}
	other.Busy = false
	step := frame.Talk{Stop: stopBusy, Back: showAction("", other.scene()), Next: backToNow()}
	if t.record == t.compared() {
		step.Next = t.restart()
	}
	return step
}

// opening returns the action that closes a consumer, or else the action that the group needs before that.
func (t *talk) opening() frame.Action {
	s := t.present
	victim := t.victim(s)
	switch {
	case len(t.Frame.Producers) == 0 && len(s.windows) == 0 && !t.KeepsCluster:
		return asNext(run(texts.Say("start three consumers"), "", "room start"))
	case len(t.Frame.Producers) == 0 && len(s.rows) > 0 && !s.hasRecords():
		return asNext(run(texts.Say("keep records coming"), "", t.producerLine(s)))
	case victim != nil:
		return asNext(run(texts.Say("close {0}", victim.reader.Name), "", line("close", victim.reader)))
	case t.index >= 0 && len(s.rows) > 1:
		return asNext(run(texts.Say("add a consumer"), "", "group add", texts.Quote(t.Group)))
	}
	return t.restart()
}

// crashOrCompare returns what follows the replay. The last reader does not crash, because nobody would take over.
func (t *talk) crashOrCompare() frame.Action {
	victim := t.victim(t.present)
	if victim == nil {
		return t.whenStable(t.compareOrRestart())
	}
	a := run(texts.Say("crash {0}", victim.reader.Name), "", line("crash", victim.reader))
	a.Next = SceneTopic
	return t.whenStable(asNext(a))
}

// compared returns the rebalance whose comparison ends the talk, or nil if it is too early for that. It prefers the
// close: after a crash, all protocols wait for the same session timeout, and so hardly differ.
func (t *talk) compared() *rebalance.Record {
	r := cmp.Or(t.closed.record, t.crashed.record)
	if r == nil || !t.canCompare(r) || !t.crashed.happened() && t.victim(t.present) != nil {
		return nil
	}
	return r
}

func (t *talk) compareOrRestart() frame.Action {
	r := t.compared()
	if r == nil {
		return t.whenStable(t.restart())
	}
	compare := showAction(texts.Say("compare the protocols"), CompareChoice{Record: r.Number}.scene())
	return t.after(t.crashed.record, asNext(compare))
}

// restart returns the action that begins the talk again. If the cluster must stay, the stopped consumers start again.
func (t *talk) restart() frame.Action {
	var lines []string
	for _, e := range [...]talkEvent{t.crashed, t.closed} {
		switch {
		case !e.happened():
		case t.canCommand(&window{reader: e.reader, who: &rebalance.Consumer{}}):
			lines = append(lines, line("restart", e.reader))
		default:
			lines = append(lines, "group add "+texts.Quote(t.Group)) // the new consumer gets the name that is free again
		}
	}
	a := run(texts.Say("start again"), "", "room start")
	if t.KeepsCluster && len(lines) > 0 {
		a.Value = strings.Join(lines, "\n")
	}
	a.Next = SceneTopic
	return asNext(a)
}

// whenStable returns an action if the group does not rebalance. So two events never overlap.
func (t *talk) whenStable(a frame.Action) frame.Action { return t.after(t.history.Last(), a) }

// after returns an action if a rebalance has ended. Until then it returns an action that only says what it waits for.
func (t *talk) after(r *rebalance.Record, a frame.Action) frame.Action {
	isOpen := r != nil && !r.Done && t.now-lastChange(r) <= maxTalkWaitMs
	if awaited := t.history.Awaited(); isOpen && awaited != nil {
		return showAction(texts.Say("Waits for {0}'s session timeout", awaited.Name), "")
	}
	if isOpen || lists.Has(t.group.Members, isAboutToRebalance) {
		return showAction(texts.Say("Waits for the rebalance to end"), "")
	}
	return a
}

// isAboutToRebalance reports whether a simulated consumer closes or starts, and the coordinator does not know it yet.
func isAboutToRebalance(m frame.Member) bool {
	return m.Closing || m.ID == "" && m.State == frame.MemberJoining
}

func lastChange(r *rebalance.Record) protocol.Time {
	if len(r.Steps) == 0 {
		return r.Began
	}
	return r.Steps[len(r.Steps)-1].At
}

// stops returns the stops of the talk. A stop has a scene if its picture can be shown now.
func (t *talk) stops() []frame.Action {
	stops := []frame.Action{
		stopReading:  showAction(texts.Say("The group reads"), ""),
		stopClosed:   showAction(texts.Say("A consumer closes"), ""),
		stopReplay:   showAction(texts.Say("Replay it slowly"), ""),
		stopCrashed:  showAction(texts.Say("A consumer crashes"), ""),
		stopCompared: showAction(texts.Say("Compare the protocols"), ""),
		stopBusy:     showAction(texts.Say("Compare with a busy member"), ""),
	}
	switch {
	case t.crashed.happened():
		stops[stopCrashed].Value = SceneTopic
	case t.closed.happened():
		stops[stopClosed].Value = SceneTopic
	default:
		stops[stopReading].Value = SceneTopic
	}
	if r := t.closed.record; r != nil && r.Done {
		stops[stopReplay].Value = replayScene(r.Number, 1)
	}
	if r := t.compared(); r != nil && r.Done {
		stops[stopCompared].Value = CompareChoice{Record: r.Number}.scene()
		stops[stopBusy].Value = CompareChoice{Record: r.Number, Busy: true}.scene()
	}
	return stops
}

func showAction(label, scene string) frame.Action {
	return frame.Action{Kind: frame.ActionShow, Label: label, Value: scene}
}

// asNext returns an action with the label of the button Next.
func asNext(a frame.Action) frame.Action {
	a.Label = texts.Say("Next: {0}", a.Label)
	return a
}

func backToNow() frame.Action { return asNext(showAction(texts.Say("back to now"), SceneTopic)) }
