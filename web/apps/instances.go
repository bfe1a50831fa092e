package apps

import (
	"cmp"
	"slices"
	"strings"

	"partita/engine/base/texts"
)

// maxInstances is the maximum number of running instances in a picture.
const maxInstances = 24

// instanceTracker follows the processes of a Kafka Streams application or a Connect cluster, and the tasks that they run.
type instanceTracker struct {
	processes []*process        // sorted by name
	owners    map[Task]*process // the process that runs each task; never a silent process
	hasState  bool              // tasks can have state to restore, as in Kafka Streams
	stable    bool              // the group is not rebalancing
	settled   []*process        // the running processes when the group was last stable
	handovers []*handover       // oldest first
	threads   map[string]thread // by member id; a classic group reports no assignment during a rebalance
	delayEnds int64             // when Kafka Connect assigns the tasks of a lost worker, in Unix ms; 0 in Kafka Streams
}

// process is an instance of Kafka Streams or a worker of Kafka Connect.
type process struct {
	key, name string
	host      string // empty if the name begins with the host
	threads   []thread
}

// thread is a member of the group, with its tasks.
type thread struct {
	Member
	name             string
	key, processName string // the key is the same for all threads of a process
}

// work describes the tasks of one kind of application to its crew.
type work interface {
	// chip returns the label of a task. The label shows the task's lag if the task has an input.
	chip(t Task) Chip
	// progress returns the sum of a task's committed offsets, and reports whether records wait for the task.
	progress(t Task) (committed int64, waiting bool)
	// stateSize returns the number of offsets in a task's changelogs, or -1 if that number is not known. The second
	// result is false for a task without a known changelog.
	stateSize(t Task) (offsets int64, stateful bool)
}

// update replaces the crew's threads with the current members of a group. The function read returns the thread of
// a member, and reports whether it could decode the member's assignment. update returns the number of members whose
// assignment is not known although the group is stable.
func (c *instanceTracker) update(g *Group, now int64, read func(m *Member) (thread, bool)) (undecoded int) {
	before := c.threads
	c.threads, c.processes, c.owners, c.stable = map[string]thread{}, nil, map[Task]*process{}, g.Stable
	budget := maxTasks
	for i := range g.Members {
		t, ok := read(&g.Members[i])
		old, known := before[t.ID]
		if !ok && known {
			t.Active, t.Standby, t.key, t.processName = old.Active, old.Standby, old.key, old.processName
		} else if !ok && g.Stable {
			undecoded++
		}
		// A restarted process has the client ids of its old members. These stay silent until they send a heartbeat.
		if old.SilentSince != 0 && old.Expires == t.Expires {
			t.SilentSince = old.SilentSince
		}
		t.Active = t.Active[:min(len(t.Active), budget)]
		t.Standby = t.Standby[:min(len(t.Standby), budget-len(t.Active))]
		budget -= len(t.Active) + len(t.Standby)
		t.Subscription, t.Assignment, t.Partitions = nil, nil, nil
		c.threads[t.ID] = t
		c.addThread(t)
	}
	c.processes = slices.DeleteFunc(c.processes, func(p *process) bool { return c.hasStopped(p) })
	c.nameProcesses()
	for _, p := range c.processes {
		p.threads = slices.DeleteFunc(p.threads, func(t thread) bool { return t.SilentSince != 0 && c.isHandedOver(t.ID) })
		slices.SortFunc(p.threads, func(a, b thread) int { return cmp.Or(compareNames(a.name, b.name), compareNames(a.ID, b.ID)) })
		for _, task := range p.active() {
			c.owners[task] = p
		}
	}
	c.beginHandovers(now)
	return undecoded
}

func (c *instanceTracker) addThread(t thread) {
	i := slices.IndexFunc(c.processes, func(p *process) bool { return p.key == t.key })
	if i < 0 {
		p := &process{key: t.key, name: texts.Short(texts.Name(t.processName))}
		if !strings.HasPrefix(p.name, t.Host) {
			p.host = t.Host
		}
		i, c.processes = len(c.processes), append(c.processes, p)
	}
	c.processes[i].threads = append(c.processes[i].threads, t)
}

// nameProcesses sorts the processes, and numbers the processes that have the same name.
func (c *instanceTracker) nameProcesses() {
	slices.SortFunc(c.processes, func(a, b *process) int { return cmp.Or(compareNames(a.name, b.name), compareNames(a.key, b.key)) })
	seen := map[string]int{}
	for _, p := range c.processes {
		if seen[p.name]++; seen[p.name] > 1 {
			p.name += " (" + itoa(seen[p.name]) + ")"
		}
	}
}

// hasStopped reports whether every thread of a process is silent or has left the group.
func (c *instanceTracker) hasStopped(p *process) bool {
	return !slices.ContainsFunc(p.threads, func(t thread) bool {
		now, isMember := c.threads[t.ID]
		return isMember && now.SilentSince == 0
	})
}

// isRun reports whether a process runs a task. In an ordinary rebalance, a task has no owner only for a moment, so it
// counts as running.
func (c *instanceTracker) isRun(t Task) bool {
	awaitsOwner := slices.ContainsFunc(c.handovers, func(h *handover) bool { return h.moves[t] != nil && h.moves[t].to == nil })
	return c.owners[t] != nil || !c.stable && len(c.processes) > 0 && !awaitsOwner
}

// active returns the active tasks of all threads of the process, sorted.
func (p *process) active() (list []Task) {
	for i := range p.threads {
		list = append(list, p.threads[i].Active...)
	}
	return sortTasks(list)
}

// standbys returns the processes that have a standby of each task.
func standbys(processes []*process) map[Task][]*process {
	all := map[Task][]*process{}
	for _, p := range processes {
		for i := range p.threads {
			for _, task := range p.threads[i].Standby {
				all[task] = append(all[task], p)
			}
		}
	}
	return all
}

// drawInstances adds the stopped and the running processes to a picture. It sorts them by name, so that a card keeps its
// place when its process stops. The function outlook introduces the moves that would follow if a process crashed; its
// argument is the session timeout in ms, or 0 if that is not known.
func (c *instanceTracker) drawInstances(d *drawing, o *observation, w work, outlook func(sessionMs int64) string) {
	moved, spare := map[Task]bool{}, standbys(c.processes)
	for _, h := range slices.Backward(c.handovers) {
		d.Instances = append(d.Instances, h.draw(c, o, spare, w))
		for task, m := range h.moves {
			moved[task] = moved[task] || m.to != nil && c.owners[task] != nil && c.owners[task].key == m.to.key
		}
	}
	d.clipped = d.clipped || len(c.processes) > maxInstances
	for _, p := range c.processes[:min(len(c.processes), maxInstances)] {
		in := Instance{Name: p.name, Host: texts.Name(p.host), State: Fine, Status: texts.Say("alive")}
		if !c.stable {
			in.Status = texts.Say("rebalancing")
		}
		if others := slices.DeleteFunc(slices.Clone(c.processes), func(other *process) bool { return other == p }); len(others) == 0 {
			in.Title = texts.Say("If it crashes, all tasks stop: no other instance runs")
		} else if tasks := p.active(); tasks != nil {
			var list moveList
			for _, task := range tasks {
				list.add(plainChip(w, task), foreseeMove(task, others, spare[task], w))
			}
			in.Title, in.Moves = outlook(p.threads[0].SessionMs), list.describe(c.hasState)
		}
		for i := range p.threads {
			in.Threads = append(in.Threads, drawThread(&p.threads[i], w, moved))
		}
		d.Instances = append(d.Instances, in)
	}
	slices.SortStableFunc(d.Instances, func(a, b Instance) int { return compareNames(a.Name, b.Name) })
}

func drawThread(t *thread, w work, moved map[Task]bool) Thread {
	drawn := Thread{Name: t.name}
	for _, task := range t.Active {
		chip := w.chip(task)
		chip.Moved = moved[task]
		drawn.Active = append(drawn.Active, chip)
	}
	for _, task := range t.Standby {
		drawn.Standby = append(drawn.Standby, plainChip(w, task))
	}
	return drawn
}

// plainChip returns the label of a task without its lag.
func plainChip(w work, t Task) Chip {
	chip := w.chip(t)
	return Chip{Name: chip.Name, Hue: chip.Hue, State: Fine, Lag: unknown}
}

// foreseeMove returns the process that will get a task, of which some processes hold a standby. Both assignors of Kafka
// Streams give a task to an instance with its standby (HighAvailabilityTaskAssignor, StickyTaskAssignor). They place
// the other tasks by load, so the place of such a task is certain only if a single instance is left.
func foreseeMove(task Task, others, holders []*process, w work) move {
	m := move{toName: texts.Say("any other instance"), hadStandby: len(holders) > 0}
	m.size, m.stateful = w.stateSize(task)
	switch {
	case len(others) == 0:
		return move{}
	case len(holders) == 1:
		m.toName = holders[0].name
	case len(holders) > 1:
		m.toName = texts.Say("{0} or {1}", holders[0].name, listNames(processNames(holders[1:])))
	case len(others) == 1:
		m.toName = others[0].name
	}
	return m
}

func processNames(list []*process) (names []string) {
	for _, p := range list {
		names = append(names, p.name)
	}
	return names
}

// moveList groups tasks by their destination and by the way in which they get their state.
type moveList []movedTasks

type movedTasks struct {
	move
	chips []Chip
}

func (l *moveList) add(chip Chip, m move) {
	for i := range *l {
		if same := &(*l)[i]; same.toName == m.toName && same.isDue == m.isDue && same.hadStandby == m.hadStandby && (m.hadStandby || same.stateful == m.stateful) {
			if same.chips = append(same.chips, chip); m.size == unknown || same.size == unknown {
				same.size = unknown
			} else {
				same.size += m.size
			}
			return
		}
	}
	*l = append(*l, movedTasks{m, []Chip{chip}})
}

// describe returns a sentence for each group of tasks. See crew.hasState for the parameter.
func (l moveList) describe(hasState bool) (moves []Move) {
	for _, m := range l {
		one := Move{Tasks: m.chips, Costs: true}
		switch {
		case m.toName == "":
			one.Text = texts.Say("no instance can take them over")
		case !hasState, !m.hadStandby && !m.stateful && m.size == unknown:
			one.Text, one.Costs = texts.Say("to {0}", m.toName), false
		case m.hadStandby && m.to != nil:
			one.Text, one.Costs = texts.Say("to {0}, which had a standby", m.toName), false
		case m.hadStandby:
			one.Text, one.Costs = texts.Say("to {0}, which has a standby", m.toName), false
		case !m.stateful:
			one.Text, one.Costs = texts.Say("to {0}, nothing to restore", m.toName), false
		case m.resumed && m.size == unknown:
			one.Text = texts.Say("to {0}, restored from the changelog", m.toName)
		case m.resumed:
			one.Text = texts.Say("to {0}, restored up to {1} records", m.toName, grouped(m.size))
		case m.size == unknown:
			one.Text = texts.Say("to {0}, restoring from the changelog", m.toName)
		default:
			one.Text = texts.Say("to {0}, restoring up to {1} records", m.toName, grouped(m.size))
		}
		if m.isDue && m.toName != "" {
			one.Text = texts.Say("will move {0}", one.Text)
		}
		moves = append(moves, one)
	}
	return moves
}
