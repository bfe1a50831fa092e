package assignor

import (
	"slices"

	"partita/engine/base/lists"
)

// This file implements the range assignor. Each subscriber gets one contiguous range of each topic, and the first
// subscribers get the remainder. If members and replicas have racks, each member first gets partitions in its own
// rack, as long as the assignment stays balanced. Topics with the same partition count and subscribers stay
// co-partitioned (KIP-881, RangeAssignor.java).

// rangeTopic tracks the progress of the range assignment for one topic.
type rangeTopic struct {
	pl      *plan
	t       int
	minimum int32   // minimum number of partitions per subscriber
	extra   int32   // number of subscribers that can still get one extra partition
	given   []int32 // number of partitions assigned to each subscriber so far
}

func (pl *plan) assignRange() {
	states := make([]rangeTopic, len(pl.topics))
	aware := false
	for t := range states {
		n := int32(len(pl.subs[t]))
		states[t] = rangeTopic{pl, t, pl.topics[t].Partitions / n, pl.topics[t].Partitions % n, make([]int32, n)}
		aware = aware || states[t].needsRacks()
	}
	done := make([]bool, len(states))
	for t := range states {
		if !aware || done[t] {
			continue
		}
		var equal []*rangeTopic // topics with the same partition count and subscribers as t
		for u := t; u < len(states); u++ {
			if pl.topics[u].Partitions == pl.topics[t].Partitions && slices.Equal(pl.subs[u], pl.subs[t]) {
				equal = append(equal, &states[u])
				done[u] = true
			}
		}
		if len(equal) > 1 {
			assignCoPartitioned(equal)
		} else if states[t].needsRacks() {
			states[t].assign(true)
		}
	}
	for t := range states {
		states[t].assign(false)
	}
}

func (r *rangeTopic) needsRacks() bool {
	return r.pl.racksMatter(r.pl.subs[r.t], r.pl.topics[r.t].Racks)
}

// onRack reports whether partition p has a replica in the rack of the i-th subscriber. A subscriber without a rack
// matches every partition.
func (r *rangeTopic) onRack(i, p int) bool {
	rack := r.pl.members[r.pl.subs[r.t][i]].Subscription.Rack
	racks := r.pl.topics[r.t].Racks
	return rack == "" || p < len(racks) && slices.Contains(racks[p], rack)
}

// room returns how many more partitions the i-th subscriber can get.
func (r *rangeTopic) room(i int) int32 { return r.minimum + min(r.extra, 1) - r.given[i] }

// addAssigned records that the i-th subscriber got n more partitions.
func (r *rangeTopic) addAssigned(i int, n int32) {
	r.given[i] += n
	if n > 0 && r.given[i] > r.minimum {
		r.extra--
	}
}

// assign gives each subscriber in turn the first free partitions, until the subscriber has its share. If onRack is
// true, it uses only partitions with a replica in the subscriber's rack.
func (r *rangeTopic) assign(onRack bool) {
	owners := r.pl.owners(r.t)
	first := 0 // All partitions before this index are assigned.
	for i, m := range r.pl.subs[r.t] {
		room, n := r.room(i), int32(0)
		for p := first; p < len(owners) && n < room; p++ {
			if owners[p] == noOwner && (!onRack || r.onRack(i, p)) {
				owners[p] = m
				n++
			}
		}
		r.addAssigned(i, n)
		for first < len(owners) && owners[first] != noOwner {
			first++
		}
	}
}

// assignCoPartitioned assigns the same partition number of all topics to one member. It picks the first subscriber
// that can take one more partition of every topic. The subscriber's rack must also have a replica of each of these
// partitions.
func assignCoPartitioned(topics []*rangeTopic) {
	subs := topics[0].pl.subs[topics[0].t]
	for p := range topics[0].pl.owners(topics[0].t) {
		for i, m := range subs {
			if lists.Any(len(topics), func(t int) bool { return topics[t].room(i) <= 0 || !topics[t].onRack(i, p) }) {
				continue
			}
			for _, r := range topics {
				r.pl.owners(r.t)[p] = m
				r.addAssigned(i, 1)
			}
			break
		}
	}
}
