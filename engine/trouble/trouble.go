// Package trouble says what is wrong in a world now, for as long as it lasts. What just happened is
// news and gets old; a partition that nobody reads does not. Pages, the JSON of a room and its
// figures all ask here, so they say the same.
package trouble

import (
	"slices"
	"strconv"

	"partita/engine"
	"partita/engine/protocol"
	"partita/engine/sim"
)

// Kind is what is wrong.
type Kind uint8

// The kinds, the gravest first: that is the order in which they are told.
const (
	Unreachable  Kind = iota // a real cluster: how it is now, nobody knows
	Leaderless               // nobody can write or read a partition
	Uncontrolled             // a real cluster without a controller: nobody can be made a leader
	UnderMinISR              // writes with acks=all are refused: too few replicas in sync for min.insync.replicas
	Unread                   // nobody in a group reads a partition that is the group's
	Waiting                  // a group's rebalance waits for a member
	Stuck                    // a member does not poll
	Down                     // a broker is, and its replicas are missing
	Cut                      // brokers do not reach each other
	Slow                     // a broker takes long for each answer
	Late                     // a broker that runs is out of sync
	Behind                   // a group's lag only grows
	Idle                     // a member has nothing to read
	Moving                   // a reassignment does not end
)

var names = [...]string{"unreachable", "leaderless", "uncontrolled", "refused", "unread", "waiting", "stuck", "down", "cut", "slow", "late", "behind", "idle", "moving"}

// Kinds lists what String may say.
func Kinds() []string { return names[:] }

// String is the kind as programs read it: "leaderless".
func (k Kind) String() string { return names[k] }

// Tone is how its sentence is said.
func (k Kind) Tone() sim.Tone {
	switch {
	case k <= Waiting:
		return sim.ToneBad
	case k == Moving:
		return sim.TonePlain
	}
	return sim.ToneWarn
}

// Trouble is one thing that is wrong now.
type Trouble struct {
	Kind  Kind
	Since protocol.Time // when it began, as far as the world remembers
	Text  string        // a phrase: who suffers, and why; it stays the same for as long as that is so
	Ends  string        // a phrase: what would end it, and when that comes by itself
	Why   string        // what to ask package why to be told more: "group billing"

	Longer bool // than since then: it was so when one began to look
	// For are the members that a group waits for, and Until when it goes on without them.
	For   []protocol.MemberID
	Until protocol.Time
}

// patienceMs is how long a group may wait before that is trouble: members learn of a rebalance by
// their heartbeats, every 3 s by default (heartbeat.interval.ms).
const patienceMs = 5000

// Finder looks for trouble. It keeps what it needs for that from one time to the next.
type Finder struct {
	w       *sim.World
	found   []Trouble
	members []engine.MemberView
	brokers []engine.BrokerView
	parts   []part
	several bool // topics that people made, so that partitions are told with their topic's name
}

// Of lists what is wrong in a world, the gravest first.
func Of(w *sim.World) []Trouble { return new(Finder).Find(w) }

// Find is Of; what it gives is lent until the next time.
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
	f.cluster()
	w.Engine().Groups(func(g engine.GroupView) bool {
		f.group(&g)
		return true
	})
	Sort(f.found)
	return f.found
}

// Count says how many there are of each kind.
func Count(list []Trouble) []int {
	counts := make([]int, len(names))
	for i := range list {
		counts[list[i].Kind]++
	}
	return counts
}

// Sort puts the gravest first.
func Sort(list []Trouble) {
	slices.SortStableFunc(list, func(a, b Trouble) int { return int(a.Kind) - int(b.Kind) })
}

func (f *Finder) add(t Trouble) { f.found = append(f.found, t) }

// since is when the newest thing of a kind happened; when that is forgotten, as far back as anything
// is remembered.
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

// left is how long it is until then.
func (f *Finder) left(until protocol.Time) string {
	return sim.Span(max(0, int64(until-f.w.Now())))
}

// namesMost is how many names a sentence has; more are counted.
const namesMost = 3

func (f *Finder) places(list []protocol.TopicPartition) string { return Places(list, f.several) }

// Places names partitions: "partitions 0, 2", or "orders-0, places-1" where there are several topics.
func Places(list []protocol.TopicPartition, several bool) string {
	if len(list) > namesMost {
		return sim.Count(int64(len(list)), "partition")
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

// People names members: "c1, c2".
func People(list []string) string {
	if len(list) > namesMost {
		return sim.Count(int64(len(list)), "member")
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

// Waits is a phrase that says for whom a group's rebalance waits, and how long at most; empty for nobody.
func Waits(list []Trouble, group string) string {
	for i := range list {
		if t := &list[i]; t.Kind == Waiting && t.Why == "group "+group {
			return sim.Say("{0} {1}", t.Text, t.Ends)
		}
	}
	return ""
}
