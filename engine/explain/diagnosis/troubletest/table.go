// Package troubletest holds a shared table of problem scenarios. Each row says how to cause a problem, what the
// page must show while it lasts, and how to fix it. The tests of simulated worlds, live rooms and the
// browser all use this table.
package troubletest

import (
	"slices"

	"partita/engine/explain/frame"
)

// Row is the test scenario for one problem.
type Row struct {
	Name      string // the scenario's name; also used in file names
	Begin     string // the script that causes the problem
	Says      string // the expected headline while the problem lasts
	Follows   string // part of the expected consequences
	Outlook   string // part of the expected outlook
	Remedy    string // the label of the cause's first remedy; empty: none
	Over      bool   // the damage is already done, so the diagnosis has no cause for the headline
	Lasts     int    // the minimum duration of the problem, in seconds
	FixScript string // a script after which the headline no longer shows the problem
	// Never is text that would contradict the headline. While the problem lasts, this text must not appear in the
	// page's event messages or on a member's card. If Never is empty, nothing is checked.
	Never string
	// Stage reports whether a frame shows the problem in the picture.
	Stage func(f *frame.Frame) bool
	// Live is a script that causes the same problem in a live room with three brokers, where time cannot be
	// skipped. It is empty if that would take too long.
	Live string
}

func hasRange(kind frame.RangeKind) func(f *frame.Frame) bool {
	return func(f *frame.Frame) bool {
		return slices.ContainsFunc(f.Logs, func(s frame.Log) bool {
			return slices.ContainsFunc(s.Ranges, func(r frame.Range) bool { return r.Kind == kind })
		})
	}
}

func hasMember(state frame.MemberState) func(f *frame.Frame) bool {
	return func(f *frame.Frame) bool {
		return slices.ContainsFunc(f.Groups, func(g frame.Group) bool {
			return slices.ContainsFunc(g.Members, func(m frame.Member) bool { return m.State == state })
		})
	}
}

func hasReplica(state frame.ReplicaState) func(f *frame.Frame) bool {
	return func(f *frame.Frame) bool {
		return slices.ContainsFunc(f.Logs, func(s frame.Log) bool {
			return slices.ContainsFunc(s.Replicas, func(r frame.Replica) bool { return r.State == state })
		})
	}
}

func hasLeaderless(f *frame.Frame) bool {
	return slices.ContainsFunc(f.Logs, func(s frame.Log) bool { return s.Leader < 0 })
}

// hasHighLag reports whether any group lags by more than 50 records in a partition.
func hasHighLag(f *frame.Frame) bool {
	return slices.ContainsFunc(f.Marks, func(m frame.Mark) bool { return m.Lag > 50 })
}
