package topology

import (
	"slices"

	"partita/engine/base/lists"
	"partita/engine/kafka/protocol"
)

// Assign computes a target assignment for each member, in the order of the members (StickyTaskAssignor). Each
// task of a subtopology with a changelog gets the given number of standby tasks, as far as enough processes exist.
// The layout must be ready.
//
// An active task stays with its member until that member has its fair share. Otherwise the task goes to a member
// that has its state, and otherwise to the process with the fewest tasks for each thread. Kafka breaks ties by the
// hash of random ids. Here the member that joined first wins.
func (t *Topology) Assign(l *Layout, members []*Member, standbys int) []Assignment {
	if len(members) == 0 {
		return nil
	}
	var all []*placement
	stateful := 0
	for s, n := range l.Tasks {
		for p := range protocol.Partition(n) {
			task := &placement{task: TaskOf(s, p)}
			if len(t.Subtopologies[s].Changelogs) > 0 {
				task.standbys = standbys
				stateful++
			}
			all = append(all, task)
		}
	}
	a := &assignor{activeShare: share{len(all), len(members)}, totalShare: share{len(all) + stateful*standbys, len(members)}}
	a.addMembers(t, members, all)

	// The sticky passes go through the tasks partition by partition, so that a member with too many tasks loses
	// some of each subtopology.
	byPartition := append(all[:0:0], all...)
	lists.SortBy(len(all), func(i, j int) bool {
		x, y := byPartition[i].task, byPartition[j].task
		return x.Partition() < y.Partition() || x.Partition() == y.Partition() && x < y
	}, func(i, j int) { byPartition[i], byPartition[j] = byPartition[j], byPartition[i] })
	a.assignActive(all, byPartition)
	a.assignStandbys(all, byPartition)

	targets := make([]Assignment, len(members))
	for i, th := range a.threads {
		targets[i] = Assignment{Union(th.active), Union(th.standby)}
	}
	return targets
}

type assignor struct {
	threads                 []*thread
	processes               []*process
	activeShare, totalShare share
}

// share divides a number of tasks among the members that do not have their fair share yet.
type share struct{ tasks, members int }

// limit returns the number of tasks at which a member has its fair share.
func (s *share) limit() int {
	if s.members == 0 {
		return 0
	}
	return (s.tasks + s.members - 1) / s.members
}

// count takes a member out of the division if its new number of tasks is its fair share.
func (s *share) count(tasks int) {
	if tasks == s.limit() {
		s.tasks, s.members = s.tasks-tasks, s.members-1
	}
}

type process struct {
	threads []*thread
	tasks   int
}

// hasLessLoad reports whether p has fewer tasks for each thread than q.
func (p *process) hasLessLoad(q *process) bool {
	return p.tasks*len(q.threads) < q.tasks*len(p.threads)
}

// thread is a member with the tasks that it has been given so far.
type thread struct {
	process         *process
	active, standby []Task
}

func (th *thread) tasks() int { return len(th.active) + len(th.standby) }

// placement is a task with its previous and its new places.
type placement struct {
	task       Task
	standbys   int         // the number of standby tasks that are still to be placed
	previous   *thread     // the member that has the active task now, or nil
	candidates []candidate // the members that have state of the task, best first
	processes  []*process  // the processes that have been given the task, in either role
}

// candidate is a member that has a standby task, or that reports state on its disk.
type candidate struct {
	thread  *thread
	standby bool
	offset  protocol.Offset
	joined  int // the member's position in the group
}

func (c *candidate) isBetter(d *candidate) bool {
	switch {
	case c.standby != d.standby:
		return c.standby
	case c.offset != d.offset:
		return c.offset > d.offset
	}
	return c.joined < d.joined
}

// addMembers groups the members by process, and records the previous places of each task.
func (a *assignor) addMembers(t *Topology, members []*Member, all []*placement) {
	tasks := make(Tasks, len(all))
	for i := range all {
		tasks[i] = all[i].task
	}
	indexOf := map[string]int{}
	for i, m := range members {
		if _, known := indexOf[m.Process]; !known {
			indexOf[m.Process], a.processes = len(a.processes), append(a.processes, &process{})
		}
		th := &thread{process: a.processes[indexOf[m.Process]]}
		a.threads, th.process.threads = append(a.threads, th), append(th.process.threads, th)
		for _, task := range m.Assigned.Active {
			if at, found := tasks.find(task); found {
				all[at].previous = th
			}
		}
		for _, task := range m.Assigned.Standby {
			if at, found := tasks.find(task); found {
				all[at].candidates = append(all[at].candidates, candidate{thread: th, standby: true, joined: i})
			}
		}
		for _, o := range m.Offsets {
			s, known := t.IndexOf(o.Subtopology)
			if at, found := tasks.find(TaskOf(s, o.Partition)); known && found {
				all[at].addOffset(candidate{thread: th, offset: o.Offset, joined: i})
			}
		}
	}
	for _, p := range all {
		list := p.candidates
		lists.SortBy(len(list), func(i, j int) bool { return list[i].isBetter(&list[j]) }, func(i, j int) { list[i], list[j] = list[j], list[i] })
	}
}

// addOffset records a reported offset. If the member has the standby task, it is already the last candidate.
func (p *placement) addOffset(c candidate) {
	if n := len(p.candidates); n > 0 && p.candidates[n-1].thread == c.thread {
		p.candidates[n-1].offset = c.offset
		return
	}
	p.candidates = append(p.candidates, c)
}

func (p *placement) isIn(process *process) bool { return slices.Contains(p.processes, process) }

// bestCandidate returns the best candidate whose process does not have the task yet, or nil. A later candidate
// wins only if both its process and its thread have less load.
func (p *placement) bestCandidate() (best *thread) {
	for _, c := range p.candidates {
		if th := c.thread; !p.isIn(th.process) && (best == nil || th.process.hasLessLoad(best.process) && th.tasks() < best.tasks()) {
			best = th
		}
	}
	return best
}

// leastLoaded returns the thread with the fewest tasks in the least loaded process that does not have the task
// yet. It returns nil if every process has the task.
func (a *assignor) leastLoaded(p *placement) (best *thread) {
	var least *process
	for _, process := range a.processes {
		if (least == nil || process.hasLessLoad(least)) && !p.isIn(process) {
			least = process
		}
	}
	if least == nil {
		return nil
	}
	for _, th := range least.threads {
		if best == nil || th.tasks() < best.tasks() {
			best = th
		}
	}
	return best
}

// canTake reports whether a thread is below its share and its process does not have the task. The thread can be
// nil.
func (th *thread) canTake(p *placement, s *share) bool {
	return th != nil && th.tasks() < s.limit() && !p.isIn(th.process)
}

// place gives a task to a thread. The first place of a task is active, and all later places are standbys.
func (a *assignor) place(p *placement, th *thread) {
	if len(p.processes) == 0 {
		th.active = append(th.active, p.task)
		a.activeShare.count(th.tasks())
	} else {
		th.standby = append(th.standby, p.task)
		p.standbys--
	}
	a.totalShare.count(th.tasks())
	th.process.tasks++
	p.processes = append(p.processes, th.process)
}

func (a *assignor) assignActive(all, byPartition []*placement) {
	for _, p := range byPartition {
		if p.previous.canTake(p, &a.activeShare) {
			a.place(p, p.previous)
		}
	}
	for _, p := range byPartition {
		if len(p.processes) > 0 {
			continue
		}
		if th := p.bestCandidate(); th.canTake(p, &a.activeShare) {
			a.place(p, th)
		}
	}
	for _, p := range all {
		if len(p.processes) == 0 {
			a.place(p, a.leastLoaded(p))
		}
	}
}

// assignStandbys places the standby tasks. As in Kafka, it goes through the tasks in reverse order.
func (a *assignor) assignStandbys(all, byPartition []*placement) {
	for i := len(all) - 1; i >= 0; i-- {
		for p := byPartition[i]; p.standbys > 0; {
			th := p.previous
			if !th.canTake(p, &a.totalShare) {
				th = p.bestCandidate()
			}
			if !th.canTake(p, &a.totalShare) {
				break
			}
			a.place(p, th)
		}
	}
	for i := len(all) - 1; i >= 0; i-- {
		for p := all[i]; p.standbys > 0 && len(p.processes) < len(a.processes); {
			a.place(p, a.leastLoaded(p))
		}
	}
}
