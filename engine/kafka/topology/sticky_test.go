package topology

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strconv"
	"testing"

	"partita/engine/kafka/protocol"
)

// layoutOf returns a ready topology with one subtopology for each task count. Only the first subtopology has state.
func layoutOf(t testing.TB, tasks ...int32) (*Topology, *Layout) {
	var given protocol.Topology
	counts := map[string]int32{"changelog": tasks[0]}
	for i, n := range tasks {
		id := strconv.Itoa(i)
		given.Subtopologies, counts[id] = append(given.Subtopologies, protocol.Subtopology{ID: id, Sources: []string{id}}), n
	}
	given.Subtopologies[0].Changelogs = []protocol.InternalTopic{{Name: "changelog"}}
	topology, _ := NewTopology(given)
	layout, invalid := topology.Plan(func(topic string) int32 { return counts[topic] })
	if !layout.IsReady() {
		t.Fatalf("the layout is not ready: %s %+v", invalid, layout)
	}
	return topology, layout
}

func TestStateDecidesWhereATaskGoes(t *testing.T) {
	topology, layout := layoutOf(t, 1)
	reports := func(offset protocol.Offset) []protocol.TaskOffset {
		return []protocol.TaskOffset{{Subtopology: "0", Offset: offset}}
	}
	for _, test := range []struct {
		name    string
		members []*Member
		want    string
	}{
		{"the owner keeps the task", []*Member{{Process: "a", Assigned: Assignment{Standby: Tasks{0}}}, {Process: "b", Assigned: Assignment{Active: Tasks{0}}}}, "[{[] []} {[0] []}]"},
		{"a standby beats state on disk", []*Member{{Process: "a", Offsets: reports(99)}, {Process: "b", Assigned: Assignment{Standby: Tasks{0}}}}, "[{[] []} {[0] []}]"},
		{"more state wins", []*Member{{Process: "a", Offsets: reports(5)}, {Process: "b", Offsets: reports(9)}}, "[{[] []} {[0] []}]"},
		{"the first member wins a tie", []*Member{{Process: "a"}, {Process: "b"}}, "[{[0] []} {[] []}]"},
	} {
		if got := fmt.Sprint(topology.Assign(layout, test.members, 0)); got != test.want {
			t.Errorf("%s: got %s, want %s", test.name, got, test.want)
		}
	}
}

// TestRandomAssignments adds and removes members at random. Each task must be active once and have its standbys in
// other processes. No member may have more than its share of the active tasks that it had before.
func TestRandomAssignments(t *testing.T) {
	for seed := range uint64(100) {
		r := rand.New(rand.NewPCG(seed, 0))
		stateful, stateless, standbys := 1+r.IntN(12), 1+r.IntN(12), r.IntN(3)
		topology, layout := layoutOf(t, int32(stateful), int32(stateless))
		var members []*Member
		for range 12 {
			if len(members) > 1 && r.IntN(3) == 0 {
				at := r.IntN(len(members))
				members = slices.Delete(members, at, at+1)
			} else {
				members = append(members, &Member{Process: strconv.Itoa(r.IntN(4))})
			}
			var active, standby Tasks
			inProcess := map[string]Tasks{}
			for i, target := range topology.Assign(layout, members, standbys) {
				m := members[i]
				kept, _ := target.Active.split(m.Assigned.Active.Has)
				if share := (stateful + stateless + len(members) - 1) / len(members); len(kept) > share {
					t.Fatalf("seed %d: a member keeps %d tasks, want at most %d", seed, len(kept), share)
				}
				active, standby = append(active, target.Active...), append(standby, target.Standby...)
				m.Assigned, inProcess[m.Process] = target, slices.Concat(inProcess[m.Process], target.Active, target.Standby)
			}
			if want := stateful * min(standbys, len(inProcess)-1); len(active) != stateful+stateless || len(Union(active)) != len(active) || len(standby) != want {
				t.Fatalf("seed %d: got the active tasks %x and %d standbys, want each task once and %d standbys", seed, active, len(standby), want)
			}
			for process, tasks := range inProcess {
				if len(Union(tasks)) != len(tasks) {
					t.Fatalf("seed %d: process %s has a task twice: %x", seed, process, tasks)
				}
			}
		}
	}
}

// BenchmarkLargestAssignment measures the most tasks that a guest can ask for, in a group of 200 processes.
func BenchmarkLargestAssignment(b *testing.B) {
	topology, layout := layoutOf(b, MaxTasks)
	var members []*Member
	for i := range 200 {
		members = append(members, &Member{Process: strconv.Itoa(i)})
	}
	for b.Loop() {
		topology.Assign(layout, members, 2)
	}
}
