package stage

import (
	"slices"
	"strings"

	"partita/engine/base/lists"
	"partita/engine/base/texts"
	"partita/engine/client"
	"partita/engine/explain/frame"
	"partita/engine/sim/rebalance"
)

// This file chooses the buttons and the menus. Each story is a script line, so the console can tell it too.

// The settings that "Be slow" and its reverse set.
var slowProcess, quickProcess = "process=" + number(client.SlowProcessMs/1000) + "s", "process=" + number(client.QuickProcessMs) + "ms"

// maxAdded is the largest number of consumers that one button adds.
const maxAdded = 12

func run(label, hint string, words ...string) frame.Action {
	return frame.Action{Kind: frame.ActionRun, Label: label, Hint: hint, Value: strings.Join(words, " ")}
}

// line returns the script line that applies a verb to a simulated consumer or a tab.
func line(verb string, r *rebalance.Reader) string {
	if r.Kind == rebalance.Tab {
		return "seat " + verb + " " + texts.Quote(r.Name)
	}
	return "consumer " + strings.Replace(verb, "close", "leave", 1) + " " + texts.Quote(r.Name)
}

// canCommand reports whether script lines reach a window's consumer. A tab must still be open.
func (l *layout) canCommand(w *window) bool {
	switch {
	case l.Polled || w.who == nil || w.reader.Kind == rebalance.Client:
		return false
	case w.reader.Kind == rebalance.Tab:
		return l.HasTab != nil && l.HasTab(w.reader.Name)
	}
	return l.HasConsumer != nil && l.HasConsumer(w.reader.Name)
}

func (l *layout) closeAction(w *window) (a frame.Action, ok bool) {
	return run(texts.Say("Close {0}", w.reader.Name), texts.Say("It commits its work, and tells the coordinator that it leaves."), line("close", w.reader)), l.canCommand(w) && w.isRunning()
}

func crashAction(w *window) frame.Action {
	return run(texts.Say("Crash {0}", w.reader.Name), texts.Say("Its process ends at once. It commits nothing, and tells nobody."), line("crash", w.reader))
}

// reviveAction returns the action that makes a stopped or slow consumer run again.
func (l *layout) reviveAction(s *scene, w *window) (a frame.Action, ok bool) {
	if w.who == nil || l.Polled {
		return a, false
	}
	name := w.reader.Name
	if i := slices.IndexFunc(s.group.Members, func(m frame.Member) bool { return m.Name == name && m.State == frame.MemberFrozen }); i >= 0 || w.who.State == rebalance.Frozen {
		if w.reader.Kind == rebalance.Simulated {
			return run(texts.Say("Let {0} go on", name), "", line("thaw", w.reader)), l.canCommand(w)
		}
		return run(texts.Say("Let {0} go on", name), "", "member thaw", texts.Quote(s.group.Name), texts.Quote(name)), true
	}
	switch w.who.State {
	case rebalance.Busy:
		return run(texts.Say("Let {0} go on", name), "", line("poll", w.reader)), l.canCommand(w)
	case rebalance.Slow:
		return run(texts.Say("Make {0} quick again", name), "", line("set", w.reader), quickProcess+"\n"+line("restart", w.reader)), l.canCommand(w)
	}
	return run(texts.Say("Start {0} again", name), "", line("restart", w.reader)), l.canCommand(w) && w.stopped
}

// consumerActions returns the menu of a consumer.
func (l *layout) consumerActions(s *scene, w *window) (list []frame.Action) {
	name, member := w.reader.Name, s.memberOf(w.who)
	revive, stopped := l.reviveAction(s, w)
	if stopped {
		list = append(list, revive)
	}
	if closing, ok := l.closeAction(w); ok {
		list = append(list, closing, crashAction(w))
	}
	if freeze := run(texts.Say("Freeze {0}", name), texts.Say("Its process stands still, as in a long garbage collection. It can go on later."), line("freeze", w.reader)); !stopped && w.isRunning() && member != nil && !l.Polled {
		if w.reader.Kind != rebalance.Simulated {
			freeze.Value = "member freeze " + texts.Quote(s.group.Name) + " " + texts.Quote(member.ID)
		}
		list = append(list, freeze)
	}
	if l.canCommand(w) && w.isRunning() {
		if len(l.Frame.Producers) > 0 && w.reads() {
			list = append(list, zombieAction(w))
		}
		list = append(list, run(texts.Say("Make {0} slow", name), texts.Say("A record takes 40 s. Heartbeats go on, but the next poll comes too late."), line("set", w.reader), slowProcess),
			restartAction(w))
		if w.who.Static {
			list = append(list, run(texts.Say("Make {0} dynamic", name), texts.Say("After a restart it is a new member again."), line("set", w.reader), "group.instance.id="))
		} else {
			list = append(list, staticAction(w))
		}
	}
	if w.member != nil {
		list = append(list, frame.Action{Kind: frame.ActionInspect, Label: texts.Say("About {0}", name), Value: aboutMember(s.group, w.member)})
	}
	return list
}

// victim returns the consumer that the buttons below the picture close or crash: a reader in the middle, so that
// its partitions go both ways. It prefers a simulated consumer to a person's tab. It returns nil for the last reader.
func (l *layout) victim(s *scene) *window {
	var readers []*window
	count := 0
	for i := range s.windows {
		if w := &s.windows[i]; w.reads() {
			if count++; w.isRunning() && l.canCommand(w) {
				readers = append(readers, w)
			}
		}
	}
	if simulated := lists.RemoveFunc(slices.Clone(readers), func(w *window) bool { return w.reader.Kind != rebalance.Simulated }); len(simulated) > 0 {
		readers = simulated
	}
	if len(readers) == 0 || count < 2 {
		return nil
	}
	return readers[len(readers)/2]
}

// nextStory returns the action that follows the newest rebalance best.
func (l *layout) nextStory(s *scene) (a frame.Action, ok bool) {
	victim, cause := l.victim(s), l.record.Causes[0].Kind
	if cause == rebalance.Left && victim != nil && l.record.Causes[0].TimeoutMs == 0 {
		a = crashAction(victim)
		a.Label = texts.Say("Now crash {0}", victim.reader.Name)
		return a, true
	}
	for i := range s.windows {
		if a, ok = l.reviveAction(s, &s.windows[i]); ok {
			return a, true
		}
	}
	if victim == nil {
		return a, false
	}
	return l.closeAction(victim)
}

// canCompare reports whether the room can play the event of a rebalance under the three protocols.
func (l *layout) canCompare(r *rebalance.Record) bool {
	return l.Comparison != nil && len(r.Readers) > 1 && r.MemberCause() != nil
}

// addActions chooses the buttons below the picture of the present.
func (l *layout) addActions(s *scene) {
	group := texts.Quote(l.Group)
	var joins []frame.Action
	if l.HasTab != nil {
		joins = append(joins, frame.Action{Kind: frame.ActionTab, Label: texts.Say("Open a tab as a consumer"), Hint: texts.Say("A new browser tab joins the group. Close that tab to see a rebalance.")})
	}
	if !l.Polled && l.index >= 0 && !s.isShare() {
		joins = append(joins, run(texts.Say("Add a consumer"), texts.Say("A simulated consumer joins the group."), "group add", group))
	}
	start := run(texts.Say("Start again"), texts.Say("A new cluster, with one producer and three consumers."), "room start")
	unused := l.Frame.Live && !l.Polled && len(l.Frame.Producers) == 0 && len(s.windows) == 0
	switch victim := l.victim(s); {
	case l.record != nil && len(l.record.Steps) > 0:
		story, inStory := l.storyInProgress(s, func(*window) bool { return true })
		if inStory {
			l.Actions = append(l.Actions, story)
		}
		l.Actions = append(l.Actions, frame.Action{Kind: frame.ActionShow, Label: texts.Say("Replay it slowly"), Value: replayScene(l.record.Number, 1)})
		if l.canCompare(l.record) {
			l.Actions = append(l.Actions, frame.Action{Kind: frame.ActionShow, Label: texts.Say("Compare the protocols"), Value: CompareChoice{Record: l.record.Number}.scene()})
		}
		if next, ok := l.nextStory(s); ok && !inStory {
			l.Actions = append(l.Actions, next)
		}
		// The first way to join stays among the buttons, where it was before the rebalance.
		l.Actions = append(l.Actions, joins[:min(1, len(joins))]...)
		l.More = slices.Clone(joins[min(1, len(joins)):])
	case unused:
		start.Label = texts.Say("Start with three consumers")
		l.Actions = append([]frame.Action{start}, joins...)
	case victim != nil:
		closing, _ := l.closeAction(victim)
		l.Actions = append([]frame.Action{closing}, joins...)
	default:
		l.Actions = joins
	}
	if l.Polled || l.index < 0 || s.isShare() {
		return
	}
	l.addStories(s)
	l.offerRecords(s)
	if l.Frame.Live && !unused {
		l.More = append(l.More, start)
	}
	l.addProtocols()
}

// producerLine returns the script line that adds a producer for the first topic of a scene.
func (l *layout) producerLine(s *scene) string {
	topic := texts.Quote("topic=" + l.Frame.Topics[s.rows[0].log.Topic].Name)
	return "producer add shop " + topic + " rate=" + number(len(s.rows)) + "/s keys=user-* values=tea,pie,egg metadata.max.age.ms=3s"
}

// offerRecords offers a producer if a live room has none. It is the next step if consumers wait for their first record.
func (l *layout) offerRecords(s *scene) {
	if !l.Frame.Live || len(l.Frame.Producers) > 0 || len(s.rows) == 0 {
		return
	}
	a := run(texts.Say("Keep records coming"), "", l.producerLine(s))
	if len(s.windows) > 0 && !s.hasRecords() {
		l.Actions = lists.InsertAt(l.Actions, 0, a)
	} else {
		l.More = append(l.More, a)
	}
}

// addProtocols fills the switch of the rebalance protocol.
func (l *layout) addProtocols() {
	present := rebalance.Eager
	if r := l.history.Last(); r != nil {
		present = r.Protocol
	}
	if l.NextProtocol != nil {
		if next, ok := l.NextProtocol(l.Group); ok {
			present = next
		}
	}
	for i, word := range protocolWords {
		p := rebalance.Protocol(i)
		a := run(p.Name(), join(p.Meaning(), rebalance.ShortCutText()), "group protocol", texts.Quote(l.Group), word)
		a.Chosen = p == present
		l.Switch = append(l.Switch, a)
	}
	l.SwitchLabel = texts.Say("Protocol")
}

func (l *layout) addReplayActions() {
	l.More = []frame.Action{{Kind: frame.ActionShare, Label: texts.Say("Copy a link to this replay"), Value: "share " + number(l.record.Number) + " " + l.Group,
		Hint: texts.Say("The link holds the whole replay, so it works after the room has ended.")}, saveAction()}
}

func saveAction() frame.Action {
	return frame.Action{Kind: frame.ActionSave, Label: texts.Say("Save as a picture")}
}
