package stage

import (
	"slices"
	"strings"

	"partita/engine/base/lists"
	"partita/engine/base/texts"
	"partita/engine/explain/frame"
	"partita/engine/sim/rebalance"
)

// This file has the stories of a group's menu. The history tells which story is under way, so the next button needs no
// state of its own.

// protocolWords has the name of each protocol in a script.
var protocolWords = [...]string{rebalance.Eager: "eager", rebalance.Cooperative: "cooperative", rebalance.Incremental: "consumer"}

// addStories adds the stories about the whole group to the menu.
func (l *layout) addStories(s *scene) {
	add := "group add " + texts.Quote(l.Group)
	if victim := l.victim(s); victim != nil {
		l.addMemberStories(victim, add)
	}
	running := len(lists.RemoveFunc(slices.Clone(s.windows), func(w window) bool { return w.stopped }))
	if n := len(s.rows) + 1 - running; n > 0 && n <= maxAdded && len(s.rows) > 0 {
		l.More = append(l.More, run(texts.Say("Add more members than partitions"), texts.Say("A partition has one reader in a group, so one member stays idle."),
			strings.TrimSpace(strings.Repeat(add+"\n", n))))
	}
	l.addMigrations(s)
	var closings []string
	for i := range s.windows {
		if closing, ok := l.closeAction(&s.windows[i]); ok && s.windows[i].reader.Kind == rebalance.Simulated {
			closings = append(closings, closing.Value)
		}
	}
	if n := len(closings); n > 0 && n < running && n <= maxAdded {
		l.More = append(l.More, run(texts.Say("Close the simulated consumers"), texts.Say("Only tabs and real clients stay in the group."), strings.Join(closings, "\n")))
	}
	const second = "shipping"
	if len(s.rows) > 0 && !lists.Has(l.Frame.Groups, func(g frame.Group) bool { return g.Name == second }) {
		a := run(texts.Say("Add a second group"), texts.Say("Each group reads all records, and has offsets of its own."), "group add", second)
		a.Next = SceneTopic + " " + second
		l.More = append(l.More, a)
	}
}

// addMemberStories adds the stories that happen to one member. The parameter add is the line that adds a member.
func (l *layout) addMemberStories(w *window, add string) {
	name := w.reader.Name
	if len(l.Frame.Producers) > 0 {
		l.More = append(l.More, zombieAction(w))
	}
	if !w.who.Static {
		l.More = append(l.More, staticAction(w))
	}
	l.More = append(l.More, run(texts.Say("Crash {0}, and add a member", name), texts.Say("A classic group must wait for the dead member. Under KIP-848, only its partitions wait."),
		line("crash", w.reader)+"\n"+add))
}

// zombieAction freezes a consumer while it holds records. A consumer without records would wake up harmlessly.
func zombieAction(w *window) frame.Action {
	a := run(texts.Say("Make {0} a zombie", w.reader.Name), texts.Say("It freezes with records in hand. Let it go on when its session has timed out."), line("freeze", w.reader))
	if w.reader.Kind == rebalance.Simulated {
		a.Value += " working"
	}
	return a
}

func staticAction(w *window) frame.Action {
	return run(texts.Say("Make {0} static", w.reader.Name), texts.Say("It keeps its name (group.instance.id), so a quick restart needs no rebalance."),
		line("set", w.reader), texts.Quote("group.instance.id="+strings.ReplaceAll(w.reader.Name, " ", "-")))
}

func restartAction(w *window) frame.Action {
	a := run(texts.Say("Restart {0}", w.reader.Name), texts.Say("It closes, and a new process starts at once."), line("restart", w.reader))
	if w.reader.Kind == rebalance.Simulated {
		a.Value += " clean"
	}
	return a
}

// addMigrations offers a rolling restart to each protocol that is newer than the group's.
func (l *layout) addMigrations(s *scene) {
	_, migrating := s.history.Migration()
	if migrating || s.history.Last() == nil || l.victim(s) == nil {
		return
	}
	for to := s.history.Last().Protocol + 1; to <= rebalance.Incremental; to++ {
		if a, ok := l.migrationStep(s, to); ok {
			a.Label, a.Hint = texts.Say("Migrate to {0}", to.Name()), texts.Say("A rolling restart, as in production: one member at a time.")
			l.More = append(l.More, a)
		}
	}
}

// migrationStep returns the action that restarts the next member with a protocol.
func (l *layout) migrationStep(s *scene, to rebalance.Protocol) (a frame.Action, ok bool) {
	left := lists.RemoveFunc(slices.Clone(s.windows), func(w window) bool { return !w.isRunning() || !l.canCommand(&w) || w.who.Protocol == to })
	if len(left) == 0 {
		return a, false
	}
	name := left[0].reader.Name
	a = run(texts.Say("Restart {0} with {1}", name, to.Name()), to.Meaning(), "group protocol", texts.Quote(s.group.Name), protocolWords[to])
	if len(left) > 1 { // The last step has no name, so that consumers that start later have the protocol too.
		a.Value += " " + texts.Quote(name)
	}
	return a, true
}

// storyInProgress returns the next step of a story that has several steps, if its previous step has ended. It looks
// only at the consumers that pass a test.
func (l *layout) storyInProgress(s *scene, counts func(w *window) bool) (a frame.Action, ok bool) {
	r := s.history.Last()
	if r == nil || l.Polled {
		return a, false
	}
	for i := 0; i < len(s.windows) && !ok; i++ {
		switch w := &s.windows[i]; {
		case w.who == nil || !counts(w):
		case w.who.State == rebalance.Frozen && r.Done, w.who.State == rebalance.Closed && w.who.Static && w.who.Members > 0:
			a, ok = l.reviveAction(s, w)
		case r.Done && r.Causes[0].Reader == w.reader && r.Causes[0].Change == rebalance.NowStatic && w.isRunning():
			a, ok = restartAction(w), l.canCommand(w)
		}
	}
	if to, migrating := s.history.Migration(); migrating && r.Done && !ok {
		return l.migrationStep(s, to)
	}
	return a, ok
}
