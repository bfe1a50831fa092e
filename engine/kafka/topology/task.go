// Package topology has the rules of streams groups (KIP-1071) that need no cluster. It derives tasks and internal
// topics from a topology, assigns the tasks to members, and moves each member towards its target assignment.
//
// No function modifies a list that it was given or has returned, so snapshots of the engine can share all lists.
package topology

import (
	"cmp"

	"partita/engine/base/lists"
	"partita/engine/kafka/protocol"
)

// Task identifies a task. It packs the index of a subtopology and a partition into one number, so tasks sort by
// subtopology and then by partition.
type Task uint64

// TaskOf returns the task for a partition of the subtopology with the given index.
func TaskOf(subtopology int, p protocol.Partition) Task {
	return Task(subtopology)<<32 | Task(uint32(p))
}

// Subtopology returns the index of the task's subtopology in Topology.Subtopologies.
func (t Task) Subtopology() int { return int(t >> 32) }

// Partition returns the partition that the task reads from each input topic.
func (t Task) Partition() protocol.Partition { return protocol.Partition(uint32(t)) }

// Tasks is a sorted list of tasks without duplicates.
type Tasks []Task

// Has reports whether the list contains a task.
func (ts Tasks) Has(t Task) bool {
	_, found := ts.find(t)
	return found
}

func (ts Tasks) find(t Task) (int, bool) {
	return lists.Search(len(ts), func(i int) int { return cmp.Compare(ts[i], t) })
}

// split returns the tasks that pass the test, and the other tasks.
func (ts Tasks) split(test func(Task) bool) (passed, failed Tasks) {
	for _, t := range ts {
		if test(t) {
			passed = append(passed, t)
		} else {
			failed = append(failed, t)
		}
	}
	return passed, failed
}

func (ts Tasks) overlaps(other Tasks) bool {
	return lists.Any(len(ts), func(i int) bool { return other.Has(ts[i]) })
}

func (ts Tasks) isSubsetOf(other Tasks) bool {
	return !lists.Any(len(ts), func(i int) bool { return !other.Has(ts[i]) })
}

// Union returns the tasks of all given lists. The given lists do not have to be sorted.
func Union(parts ...[]Task) Tasks {
	var all Tasks
	for _, part := range parts {
		all = append(all, part...)
	}
	lists.SortBy(len(all), func(i, j int) bool { return all[i] < all[j] }, func(i, j int) { all[i], all[j] = all[j], all[i] })
	n := 0
	for i, t := range all {
		if i == 0 || t != all[n-1] {
			all[n] = t
			n++
		}
	}
	return all[:n:n]
}

// Assignment is a set of active and standby tasks. It has no warm-up tasks, because Kafka 4.4 assigns none
// (AssignmentRefiner returns the target assignment unchanged).
type Assignment struct{ Active, Standby Tasks }

// Len returns the number of active and standby tasks.
func (a Assignment) Len() int { return len(a.Active) + len(a.Standby) }

// IsSubsetOf reports whether b has every task of a, in the same role.
func (a Assignment) IsSubsetOf(b Assignment) bool {
	return a.Active.isSubsetOf(b.Active) && a.Standby.isSubsetOf(b.Standby)
}

// Equal reports whether a and b have the same tasks in the same roles.
func (a Assignment) Equal(b Assignment) bool { return a.Len() == b.Len() && a.IsSubsetOf(b) }

// Overlaps reports whether a and b have a common task in the same role.
func (a Assignment) Overlaps(b Assignment) bool {
	return a.Active.overlaps(b.Active) || a.Standby.overlaps(b.Standby)
}

// Parse converts tasks from the protocol's format. It omits the tasks of unknown subtopologies, and reports
// whether it knew all of them.
func (t *Topology) Parse(ids []protocol.TaskIDs) (tasks Tasks, known bool) {
	known = true
	for _, id := range ids {
		s, found := t.IndexOf(id.Subtopology)
		if !found {
			known = false
			continue
		}
		for _, p := range id.Partitions {
			tasks = append(tasks, TaskOf(s, p))
		}
	}
	return Union(tasks), known
}

// Format converts tasks to the protocol's format.
func (t *Topology) Format(tasks Tasks) (ids []protocol.TaskIDs) {
	for i, task := range tasks {
		if i == 0 || tasks[i-1].Subtopology() != task.Subtopology() {
			ids = append(ids, protocol.TaskIDs{Subtopology: t.Subtopologies[task.Subtopology()].ID})
		}
		last := &ids[len(ids)-1]
		last.Partitions = append(last.Partitions, task.Partition())
	}
	return ids
}

// FormatAssignment converts an assignment to the protocol's format.
func (t *Topology) FormatAssignment(a Assignment) protocol.TaskAssignment {
	return protocol.TaskAssignment{Active: t.Format(a.Active), Standby: t.Format(a.Standby)}
}
