package apps

import (
	"cmp"
	"maps"
	"slices"

	"partita/engine/base/texts"
)

const (
	maxHandovers = 3 // the number of stopped instances that a picture shows
	// A finished handover stays in the headline for recentMs, and in the picture for keptMs.
	recentMs, keptMs = 120_000, 600_000
)

// handover follows the tasks of a process that has stopped, until other processes run them.
type handover struct {
	process *process
	moves   map[Task]*move
	spare   map[Task][]*process // the standbys before the process stopped
	// The times at which the process stopped, the coordinator removed its members, all tasks had a new owner, and all
	// tasks had committed again. Each is Unix ms, or 0 until then. In a real cluster the first two are the same,
	// because heartbeats are not visible.
	stopped, removed, assigned, resumed int64
}

// move is the way of one task to another process.
type move struct {
	to         *process // nil until the task has a new owner
	toName     string
	hadStandby bool
	stateful   bool
	size       int64 // see work.stateSize
	committed  int64 // the task's progress when it got its new owner
	resumed    bool
	isDue      bool // the task's process has stopped, and the move is only foreseen
}

// beginHandovers begins a handover for each process that has stopped. It drops the old handovers, and the handover of a
// process that was only paused.
func (c *instanceTracker) beginHandovers(now int64) {
	c.handovers = slices.DeleteFunc(c.handovers, func(h *handover) bool {
		return !c.hasStopped(h.process) || h.resumed != 0 && now-h.resumed > keptMs
	})
	for _, p := range c.settled {
		if len(p.active()) > 0 && c.hasStopped(p) && !c.isHandedOver(p.threads[0].ID) {
			c.handovers = append(c.handovers[max(0, len(c.handovers)+1-maxHandovers):], c.newHandover(p, now))
		}
	}
	c.settled = slices.DeleteFunc(c.settled, c.hasStopped)
	if c.stable {
		c.settled = slices.Clone(c.processes)
	}
}

// advanceHandovers notes the new owners of the tasks of all handovers. The function exists reports whether the
// application still has a task.
func (c *instanceTracker) advanceHandovers(now int64, w work, exists func(t Task) bool) {
	for _, h := range c.handovers {
		maps.DeleteFunc(h.moves, func(task Task, _ *move) bool { return !exists(task) })
		h.advance(c, now, w)
	}
}

// isHandedOver reports whether a member belongs to a process that is known to have stopped.
func (c *instanceTracker) isHandedOver(member string) bool {
	return slices.ContainsFunc(c.handovers, func(h *handover) bool {
		return slices.ContainsFunc(h.process.threads, func(t thread) bool { return t.ID == member })
	})
}

func (c *instanceTracker) newHandover(p *process, now int64) *handover {
	h := &handover{process: p, moves: map[Task]*move{}, spare: standbys(c.settled), stopped: now}
	for i := range p.threads {
		h.stopped = min(h.stopped, cmp.Or(c.threads[p.threads[i].ID].SilentSince, now))
	}
	for _, task := range p.active() {
		h.moves[task] = &move{}
	}
	return h
}

// expires returns when the coordinator will have removed all members of the process, or 0 if it has done so.
func (h *handover) expires(c *instanceTracker) (at int64) {
	for i := range h.process.threads {
		at = max(at, c.threads[h.process.threads[i].ID].Expires)
	}
	return at
}

func (h *handover) advance(c *instanceTracker, now int64, w work) {
	if h.resumed != 0 || h.expires(c) != 0 {
		return
	}
	assigned, resumed := true, true
	for task, m := range h.moves {
		committed, waiting := w.progress(task)
		if to := c.owners[task]; to != nil && m.to == nil {
			m.to, m.toName, m.committed = to, to.name, committed
			m.hadStandby = slices.ContainsFunc(h.spare[task], func(p *process) bool { return p.key == to.key })
			m.size, m.stateful = w.stateSize(task)
		}
		m.resumed = m.resumed || m.to != nil && (committed != m.committed || !waiting)
		assigned, resumed = assigned && m.to != nil, resumed && m.resumed
	}
	h.removed = cmp.Or(h.removed, now)
	if assigned {
		h.assigned = cmp.Or(h.assigned, now)
	}
	if resumed {
		h.resumed = now
	}
}

// draw returns the stopped process as an instance. The map spare holds the current standbys.
func (h *handover) draw(c *instanceTracker, o *observation, spare map[Task][]*process, w work) Instance {
	in := Instance{Name: h.process.name, Host: texts.Name(h.process.host), State: Stopped, Status: texts.Say("stopped {0} ago", span(o.At-h.stopped))}
	var list moveList
	for _, task := range sortTasks(slices.Collect(maps.Keys(h.moves))) {
		m := *h.moves[task]
		if m.resumed = h.resumed != 0; m.to == nil {
			m = foreseeMove(task, c.processes, spare[task], w)
			m.isDue = true
		}
		list.add(plainChip(w, task), m)
	}
	in.Moves = list.describe(c.hasState)
	if in.Title = texts.Say("Its tasks have stood still for {0}", span(o.At-h.stopped)); h.resumed != 0 {
		in.Title = texts.Say("Its tasks ran again after {0}", span(h.resumed-h.stopped))
	}
	if o.Watched {
		in.Status, in.Title = texts.Say("left the group {0} ago", span(o.At-h.stopped)), texts.Say("Its tasks since it left the group")
		in.Steps = []Step{{Name: texts.Say("session timeout"), Text: "?"}}
	}
	if h.removed != h.stopped { // the timeout began with the last heartbeat, which can precede the stop
		in.Steps = append(in.Steps, newStep(texts.Say("rest of the session timeout"), h.stopped, h.removed, h.expires(c), o.At))
	}
	in.Steps = append(in.Steps, newStep(texts.Say("rebalance"), h.removed, h.assigned, c.delayEnds, o.At))
	if c.hasState {
		in.Steps = append(in.Steps, newStep(texts.Say("until the first commit"), h.assigned, h.resumed, 0, o.At))
	}
	return in
}

// newStep returns a phase of a handover. The times are Unix ms: began and ended are 0 until they happen, and due is
// the expected end, or 0 if that is not known.
func newStep(name string, began, ended, due, now int64) Step {
	if began == 0 {
		return Step{Name: name}
	}
	step := Step{Name: name, Ms: cmp.Or(ended, now) - began, Now: ended == 0}
	if step.Text = span(step.Ms); step.Now && due > now {
		step.LeftMs, step.Text = due-now, texts.Say("{0} out of {1}", step.Text, span(due-began))
	}
	return step
}

// offerHeadlines offers the headlines about the handovers. The parameter delay explains why tasks stay without an
// owner after a rebalance; it may be empty.
func (c *instanceTracker) offerHeadlines(d *drawing, o *observation, delay string) {
	for _, h := range c.handovers {
		name, tasks := h.process.name, texts.Count(int64(len(h.moves)), "{0} task", "{0} tasks")
		stopped := texts.Say("{0} has stopped, so nothing runs its {1}.", name, tasks)
		switch {
		case h.removed == 0:
			d.alarm = sentence{stopped, joinSentences(texts.Say("The group notices in {0}, when the session times out.", span(h.expires(c)-o.At)),
				texts.Say("Partita knows earlier, because it sees closed connections and missed heartbeats."))}
		case h.assigned == 0:
			d.alarm = sentence{stopped, cmp.Or(delay, texts.Say("The group is rebalancing."))}
		case h.resumed == 0:
			d.alarm = sentence{texts.Say("{0} has stopped, and {1} took over its {2}.", name, h.heirs(), tasks),
				texts.Say("A task first restores its state, if it has any. Not all tasks have committed yet.")}
		case o.At-h.resumed < recentMs && len(h.moves) > 0:
			d.news = sentence{texts.Say("{0} stopped, and its {1} ran again on {2} after {3}.", name, tasks, h.heirs(), span(h.resumed-h.stopped)), ""}
			if o.Watched {
				d.news = sentence{texts.Say("{0} left the group, and its {1} ran again on {2} about {3} later.", name, tasks, h.heirs(), span(h.resumed-h.stopped)),
					texts.Say("This time does not include the session timeout, because a real cluster does not show heartbeats.")}
			}
		}
	}
	if len(c.processes) == 0 {
		d.alarm = sentence{texts.Say("No instance of {0} runs.", d.Name), texts.Say("Its records wait until an instance starts.")}
	}
	if d.alarm.text != "" {
		d.State = Stopped
	}
}

// heirs lists the processes that took over a task.
func (h *handover) heirs() string {
	var names []string
	for _, m := range h.moves {
		names = append(names, m.toName)
	}
	slices.SortFunc(names, compareNames)
	return listNames(slices.Compact(names))
}
