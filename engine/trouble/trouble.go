// Package trouble reports the current problems of a world, such as a partition that no consumer reads. Unlike an
// event, a problem is reported for as long as it lasts. The pages, and a room's JSON and metrics, all use this
// package, so they agree with each other.
package trouble

import (
	"slices"
	"strconv"

	"partita/engine"
	"partita/engine/protocol"
	"partita/engine/sim"
)

// Kind is the type of a problem.
type Kind uint8

// The kinds of problem, most severe first. Problems are reported in this order.
const (
	Unreachable  Kind = iota // a real cluster cannot be reached, so its state is unknown
	Leaderless               // a partition has no working leader
	Uncontrolled             // a real cluster has no controller, so it cannot elect leaders
	UnderMinISR              // acks=all is rejected: the ISR is below min.insync.replicas
	Unread                   // no member reads one of a group's partitions
	Waiting                  // a group's rebalance waits for a member
	Stuck                    // a member does not poll, or keeps failing on one record
	Down                     // a broker is down, and its replicas are unavailable
	Cut                      // some brokers cannot reach each other
	Slow                     // a broker responds slowly
	Late                     // a running broker is out of sync
	Behind                   // a group's lag keeps growing
	Idle                     // a member has nothing to read
	Moving                   // a reassignment is taking a long time
)

var names = [...]string{"unreachable", "leaderless", "uncontrolled", "refused", "unread", "waiting", "stuck", "down", "cut", "slow", "late", "behind", "idle", "moving"}

// Kinds returns the names of all kinds, as String returns them.
func Kinds() []string { return names[:] }

// String returns the machine-readable name of the kind, such as "leaderless".
func (k Kind) String() string { return names[k] }

// Tone returns the severity with which the problem's message is shown.
func (k Kind) Tone() sim.Tone {
	switch {
	case k <= Waiting:
		return sim.ToneBad
	case k == Moving:
		return sim.TonePlain
	}
	return sim.ToneWarn
}

// Trouble describes one current problem.
type Trouble struct {
	Kind  Kind
	Since protocol.Time // when the problem began, according to the recorded history
	// A phrase that says what is affected and why. It does not change while the problem lasts.
	Text string
	// A phrase that says how to fix the problem, or when it will end by itself.
	Ends string
	Why  string // a question for package why, such as "group billing"

	// If true, the problem began before Since: it already existed when monitoring started.
	Longer bool
	// For lists the members that a group is waiting for. Until is the time when the group continues without them.
	For   []protocol.MemberID
	Until protocol.Time
}

// patienceMs is how long a group can wait before the wait counts as a problem. Members detect a rebalance through
// their heartbeats, which are 3 s apart by default (heartbeat.interval.ms).
const patienceMs = 5000

// Finder finds the problems of a world. It reuses its buffers between calls.
type Finder struct {
	w       *sim.World
	found   []Trouble
	members []engine.MemberView
	brokers []engine.BrokerView
	parts   []part
	// True if several non-internal topics exist. Messages then include the topic in partition names.
	several bool
}

// Of returns the current problems of a world, most severe first.
func Of(w *sim.World) []Trouble { return new(Finder).Find(w) }

// Find returns the current problems of a world, most severe first. The slice is valid only until the next call.
func (f *Finder) Find(w *sim.World) []Trouble {
	f.w, f.found = w, f.found[:0]
	topics := 0
	w.Engine().Topics(func(t engine.TopicView) bool {
		if !t.Internal {
			topics++
		}
		return topics < 2
	})
	f.several = topics > 1
	f.checkCluster()
	w.Engine().Groups(func(g engine.GroupView) bool {
		f.checkGroup(&g)
		return true
	})
	Sort(f.found)
	return f.found
}

// Count returns the number of problems of each kind, indexed by Kind.
func Count(list []Trouble) []int {
	counts := make([]int, len(names))
	for i := range list {
		counts[list[i].Kind]++
	}
	return counts
}

// Sort sorts problems by severity, most severe first.
func Sort(list []Trouble) {
	slices.SortStableFunc(list, func(a, b Trouble) int { return int(a.Kind) - int(b.Kind) })
}

func (f *Finder) add(t Trouble) { f.found = append(f.found, t) }

// since returns the time of the newest cluster event that matches the predicate. If the history has no such event,
// it returns the time of the oldest entry.
func (f *Finder) since(is func(h *sim.Happening) bool) protocol.Time {
	list := f.w.Happenings()
	for i := len(list) - 1; i >= 0; i-- {
		if list[i].What == sim.ByCluster && is(&list[i]) {
			return list[i].Event.At
		}
	}
	if len(list) > 0 {
		return list[0].Event.At
	}
	return f.w.Now()
}

// timeLeft formats the time that remains until a deadline.
func (f *Finder) timeLeft(until protocol.Time) string {
	return sim.Span(max(0, int64(until-f.w.Now())))
}

// namesMost is the maximum number of names listed in a message. A longer list is replaced by a count.
const namesMost = 3

func (f *Finder) places(list []protocol.TopicPartition) string { return Places(list, f.several) }

// Places formats a list of partitions, such as "partitions 0, 2". If several is true, it includes the topics:
// "orders-0, places-1".
func Places(list []protocol.TopicPartition, several bool) string {
	if len(list) > namesMost {
		return sim.Count(int64(len(list)), "{0} partition", "{0} partitions")
	}
	text := ""
	for i, tp := range list {
		if i > 0 {
			text += ", "
		}
		if several {
			text += tp.String()
		} else {
			text += itoa(int64(tp.Partition))
		}
	}
	switch {
	case several:
		return text
	case len(list) == 1:
		return sim.Say("partition {0}", text)
	}
	return sim.Say("partitions {0}", text)
}

// MemberList formats a list of member names, such as "c1, c2". A long list is replaced by a count.
func MemberList(list []string) string {
	if len(list) > namesMost {
		return sim.Count(int64(len(list)), "{0} member", "{0} members")
	}
	text := ""
	for i, name := range list {
		if i > 0 {
			text += ", "
		}
		text += name
	}
	return text
}

func itoa(n int64) string { return strconv.FormatInt(n, 10) }

// Waits returns a phrase that says which members a group's rebalance is waiting for, and for how long at most. It
// returns "" if the group is not waiting.
func Waits(list []Trouble, group string) string {
	for i := range list {
		if t := &list[i]; t.Kind == Waiting && t.Why == "group "+group {
			return sim.Say("{0} {1}", t.Text, t.Ends)
		}
	}
	return ""
}
