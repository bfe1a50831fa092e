// Package assignor divides partitions among the members of a group. It implements the assignors of Kafka's clients
// for classic groups, and those of the group coordinator for consumer groups (KIP-848). It also encodes and
// decodes the subscriptions and assignments that members exchange.
package assignor

import (
	"slices"
	"strings"

	"partita/engine/base/lists"
)

// Assignor is one of Kafka's client-side assignors. The leader of a classic group runs it on the subscriptions of
// all members.
type Assignor uint8

// The assignors of the Java client.
const (
	Range Assignor = iota
	RoundRobin
	Sticky
	CooperativeSticky
)

var assignorNames = [...]string{"range", "roundrobin", "sticky", "cooperative-sticky"}

// Named returns the assignor with the given name, as used in JoinGroup and in partition.assignment.strategy, and
// reports whether it exists.
func Named(name string) (Assignor, bool) {
	i := slices.Index(assignorNames[:], name)
	return Assignor(max(i, 0)), i >= 0
}

// Name returns the assignor's name in JoinGroup.
func (a Assignor) Name() string { return assignorNames[a] }

// Cooperative reports whether members keep their partitions during a rebalance and revoke only the partitions that
// move (KIP-429).
func (a Assignor) Cooperative() bool { return a == CooperativeSticky }

// UserData returns the user data that a member adds to its subscription for this assignor. A nil result means
// null. The parameter owned is the member's last assignment. The parameter generation is the generation of that
// assignment, or -1 if the member has no assignment.
func (a Assignor) UserData(owned []TopicPartitions, generation int32) []byte {
	switch {
	case a == Sticky && generation >= 0:
		return AppendStickyUserData(nil, owned, generation)
	case a == CooperativeSticky:
		g := uint32(generation) // CooperativeStickyAssignorUserData version 0
		return []byte{byte(g >> 24), byte(g >> 16), byte(g >> 8), byte(g)}
	}
	return nil
}

// Member is the assignor's input for one group member.
type Member struct {
	ID           string
	Instance     string // group instance id; empty for a dynamic member
	Subscription Subscription
}

// Topic is the assignor's input for one existing topic. Topics without subscribers are allowed.
type Topic struct {
	Name       string
	Partitions int32
	Racks      [][]string // racks of each partition's replicas; nil if unknown
}

// MemberPartitions holds the partitions assigned to one member, sorted by topic and partition.
type MemberPartitions struct {
	Member     string
	Partitions []TopicPartitions
}

// Assign divides the partitions of all subscribed topics among the members. The result contains every member and
// is sorted by member id. It does not depend on the order of the arguments, and Assign does not modify them.
//
// The cooperative sticky assignor leaves a partition unassigned if another member must first revoke it. The next
// rebalance then assigns that partition.
func (a Assignor) Assign(members []Member, topics []Topic) []MemberPartitions {
	pl := newPlan(members, topics)
	switch a {
	case Range:
		pl.assignRange()
	case RoundRobin:
		pl.assignRoundRobin()
	default:
		pl.assignSticky(a)
	}
	return pl.result()
}

// noOwner is the owner of an unassigned partition.
const noOwner int32 = -1

// plan is an assignment under construction. It sorts members, topics and partitions and refers to them by index,
// so the result does not depend on the order of the input.
type plan struct {
	members []Member  // sorted in Kafka's order: see compareMembers
	topics  []Topic   // existing topics with subscribers, sorted by name
	subs    [][]int32 // member indexes of each topic's subscribers, ascending
	start   []int32   // topic t has the partitions owner[start[t]:start[t+1]]
	owner   []int32   // member index for each partition, or noOwner
}

func newPlan(members []Member, topics []Topic) *plan {
	pl := &plan{members: append(members[:0:0], members...), topics: append(topics[:0:0], topics...)}
	ms, ts := pl.members, pl.topics
	lists.SortBy(len(ms), func(i, j int) bool { return compareMembers(&ms[i], &ms[j]) < 0 }, func(i, j int) { ms[i], ms[j] = ms[j], ms[i] })
	lists.SortBy(len(ts), func(i, j int) bool { return ts[i].Name < ts[j].Name }, func(i, j int) { ts[i], ts[j] = ts[j], ts[i] })
	subs := make([][]int32, len(pl.topics))
	for i := range pl.members {
		m := int32(i)
		for _, name := range pl.members[i].Subscription.Topics {
			t, ok := pl.topicNamed(name)
			// A subscription can list a topic twice.
			if ok && (len(subs[t]) == 0 || subs[t][len(subs[t])-1] != m) {
				subs[t] = append(subs[t], m)
			}
		}
	}
	n := 0
	for t := range pl.topics {
		if len(subs[t]) > 0 && pl.topics[t].Partitions > 0 {
			pl.topics[n], subs[n] = pl.topics[t], subs[t]
			n++
		}
	}
	pl.topics, pl.subs = pl.topics[:n], subs[:n]
	total := int32(0)
	for t := range pl.topics {
		pl.start = append(pl.start, total)
		total += pl.topics[t].Partitions
	}
	pl.start = append(pl.start, total)
	pl.owner = unassignedOwners(int(total))
	return pl
}

// compareMembers orders static members first, by instance id, then dynamic members by member id, as
// AbstractPartitionAssignor.MemberInfo does. So a restarted static member gets its old partitions again, although
// its member id is new.
func compareMembers(a, b *Member) int {
	switch {
	case a.Instance == "" && b.Instance != "":
		return 1
	case a.Instance != "" && b.Instance == "":
		return -1
	case a.Instance != b.Instance:
		return strings.Compare(a.Instance, b.Instance)
	}
	return strings.Compare(a.ID, b.ID)
}

func (pl *plan) topicNamed(name string) (int, bool) {
	return lists.Search(len(pl.topics), func(i int) int { return strings.Compare(pl.topics[i].Name, name) })
}

// unassignedOwners returns a list of n owners, all set to noOwner.
func unassignedOwners(n int) []int32 {
	list := make([]int32, n)
	for i := range list {
		list[i] = noOwner
	}
	return list
}

// owners returns the owner of each partition of topic t, as a subslice of pl.owner.
func (pl *plan) owners(t int) []int32 { return pl.owner[pl.start[t]:pl.start[t+1]] }

func (pl *plan) subscribed(m int32, t int) bool {
	_, ok := slices.BinarySearch(pl.subs[t], m)
	return ok
}

// assignRoundRobin assigns the partitions to the members in turn. It skips members that do not subscribe to the
// partition's topic.
func (pl *plan) assignRoundRobin() {
	next := 0
	for t, subs := range pl.subs {
		owners := pl.owners(t)
		for p := range owners {
			i, _ := slices.BinarySearch(subs, int32(next))
			owners[p] = subs[i%len(subs)]
			next = (int(owners[p]) + 1) % len(pl.members)
		}
	}
}

// result returns the partitions of each member, sorted by member id.
func (pl *plan) result() []MemberPartitions {
	out := make([]MemberPartitions, len(pl.members))
	for m := range out {
		out[m].Member = pl.members[m].ID
	}
	for t := range pl.topics {
		for p, m := range pl.owners(t) {
			if m == noOwner {
				continue
			}
			list := &out[m].Partitions
			if n := len(*list); n == 0 || (*list)[n-1].Topic != pl.topics[t].Name {
				*list = append(*list, TopicPartitions{Topic: pl.topics[t].Name})
			}
			last := &(*list)[len(*list)-1]
			last.Partitions = append(last.Partitions, int32(p))
		}
	}
	lists.SortBy(len(out), func(i, j int) bool { return out[i].Member < out[j].Member }, func(i, j int) { out[i], out[j] = out[j], out[i] })
	return out
}
