package main

import (
	"go/ast"
	"go/types"
	"maps"
	"path/filepath"
	"slices"
	"strings"
	"testing"
)

// upward lists the exceptions to the layering of files, each with its reason. Normally a file calls only files in
// lower layers of its package, so the package can be read from the bottom up. From the bottom, the layers of
// engine are timers, partition, replica, coordinator, group. The layers of engine/sim are names, chronicle,
// ledger, consumer, link.
var upward = map[string]map[string]string{
	"engine": {
		"broker_fault.go clock.go":             "a broker that goes on after a pause fires the timers that were due meanwhile",
		"coordinator_write.go group_join.go":   "what follows when a group's record is replicated, or is not",
		"coordinator_write.go group_static.go": "likewise, for a static member that came back",
		"coordinator_write.go group_sync.go":   "likewise, for an assignment",
		"group_reconcile.go share_group.go":    "a share group deals its partitions out by a rule of its own",
		"kernel.go quota_meter.go":             "a reply with records counts for the quota of who gets it",
		"partition.go news.go":                 "who waits to read hears of what is appended",
		"partition.go producer_id.go":          "the first producer id in a log starts the timer that forgets them",
		"partition.go replica_lead.go":         "followers that wait hear of what is appended",
		"quota_mute.go request.go":             "what came from a muted session is handled when it may speak again",
		"replica_fetch.go news.go":             "who reads from a follower hears of what it has fetched",
		"replica_fetch.go replica_lead.go":     "a follower's fetch tells the leader how far it has got",
		"share_partition.go share_fetch.go":    "records that nobody holds any more go to who waits for some",
		"share_state.go retention.go":          "states that a snapshot has made superfluous are deleted like other records",
	},
	"engine/sim": {
		"consumer.go link.go":        "what an application does to its consumer goes on through the link, like what a broker answers",
		"full.go world.go":           "records that are deleted for want of memory are events like others",
		"goal.go chronicle.go":       "that a goal is reached is written down",
		"ledger.go consumer.go":      "what a group missed depends on where its consumers are",
		"ledger.go misread.go":       "likewise, on what was read in another way",
		"link.go world.go":           "brokers are told at once who is at the end of a link",
		"monitor_note.go monitor.go": "a promise that is broken is kept with the others",
		"producer.go link.go":        "see consumer.go",
		"timeline.go milestone.go":   "a timeline begins with a milestone",
		"timeline.go world.go":       "to go to an instant is to do all again up to there",
	},
}

// TestFloors checks that the calls between files form no cycle, in engine and in engine/sim. It ignores the calls
// listed in the variable upward.
func TestFloors(t *testing.T) {
	for _, s := range engineSources(t) {
		reasons, held := upward[s.name]
		if !held {
			continue
		}
		calls := s.calls()
		for arrow, why := range reasons {
			from, to, _ := strings.Cut(arrow, " ")
			if len(calls[from][to]) == 0 {
				t.Errorf("%s: %s no longer calls %s. Remove the entry %q from upward in cmd/check/floors_test.go", s.name, from, to, why)
			}
			delete(calls[from], to)
		}
		if circle := findCycle(calls); circle != nil {
			what := circle[0]
			for i, file := range circle[1:] {
				what += " calls " + calls[circle[i]][file] + " of " + file + ", which"
			}
			t.Errorf("%s: call cycle between files: %s. Move a function to another file, or add the call with a reason to upward in cmd/check/floors_test.go", s.name, strings.TrimSuffix(what, ", which"))
		}
		for arrow, why := range reasons {
			from, to, _ := strings.Cut(arrow, " ")
			if !reaches(calls, to, from) {
				t.Errorf("%s: the call from %s to %s is no longer part of a cycle. Remove the entry %q from upward in cmd/check/floors_test.go", s.name, from, to, why)
			}
		}
	}
}

// calls returns the call graph between files. If file a uses a function of file b, calls[a][b] is that function's
// name.
func (s *source) calls() map[string]map[string]string {
	file := func(n ast.Node) string { return filepath.Base(s.set.Position(n.Pos()).Filename) }
	home := map[types.Object]string{}
	for name, object := range s.info.Defs {
		if f, ok := object.(*types.Func); ok && !isInterfaceMethod(f) { // skip interface methods, which have no body
			home[object] = file(name)
		}
	}
	calls := map[string]map[string]string{}
	for name, object := range s.info.Uses {
		if from, to := file(name), home[object]; to != "" && to != from {
			if calls[from] == nil {
				calls[from] = map[string]string{}
			}
			calls[from][to] = max(calls[from][to], object.Name())
		}
	}
	return calls
}

func isInterfaceMethod(f *types.Func) bool {
	receiver := f.Signature().Recv()
	return receiver != nil && types.IsInterface(receiver.Type())
}

// findCycle returns a cycle in the call graph as a list of files that starts and ends with the same file. It
// returns nil if the graph has no cycle.
func findCycle(calls map[string]map[string]string) []string {
	done := map[string]bool{}
	var path []string
	var walk func(file string) []string
	walk = func(file string) []string {
		if at := slices.Index(path, file); at >= 0 {
			return append(path[at:], file)
		}
		if done[file] {
			return nil
		}
		path = append(path, file)
		for _, next := range slices.Sorted(maps.Keys(calls[file])) {
			if circle := walk(next); circle != nil {
				return circle
			}
		}
		path = path[:len(path)-1]
		done[file] = true
		return nil
	}
	for _, file := range slices.Sorted(maps.Keys(calls)) {
		if circle := walk(file); circle != nil {
			return circle
		}
	}
	return nil
}

// reaches reports whether the file "from" calls the file "to", directly or through other files.
func reaches(calls map[string]map[string]string, from, to string) bool {
	seen, next := map[string]bool{from: true}, []string{from}
	for len(next) > 0 {
		file := next[0]
		next = next[1:]
		if file == to {
			return true
		}
		for other := range calls[file] {
			if !seen[other] {
				seen[other] = true
				next = append(next, other)
			}
		}
	}
	return false
}

// TestCircles checks that findCycle finds a cycle through several files, and returns nil for a graph without
// cycles.
func TestCircles(t *testing.T) {
	calls := map[string]map[string]string{"a": {"b": "f", "d": "g"}, "b": {"c": "h"}, "c": {}, "d": {"c": "h"}}
	if circle := findCycle(calls); circle != nil {
		t.Errorf("graph without a cycle: got the cycle %v, want nil", circle)
	}
	calls["c"]["a"] = "i"
	if circle := findCycle(calls); !slices.Equal(circle, []string{"a", "b", "c", "a"}) {
		t.Errorf("got the cycle %v, want [a b c a]", circle)
	}
}
