package assignor

import (
	"slices"

	"partita/engine/base/lists"
	"partita/engine/kafka/wire"
)

// This file implements the sticky assignors: each member keeps its partitions as far as balance allows. The
// algorithm is our own and deterministic. It has the same guarantees as Kafka's AbstractStickyAssignor, but can
// break ties differently. It has three steps:
//
//   - A member with a valid claim keeps the partition.
//   - Each free partition goes to the subscriber with the fewest partitions. Topics with the fewest subscribers
//     are assigned first.
//   - The most loaded member passes partitions to the least loaded subscriber of their topics. This stops when no
//     partition can move from a member with n partitions to a member with n-2 or fewer.
//
// If all subscriptions are equal, this moves as few partitions as possible. Balance has priority over racks, and
// racks have priority over stickiness: see alignRacks.

// claimVoid marks a partition that several members claim in the same generation.
const claimVoid int32 = -2

// subscribers is a set of members. Topics that have exactly the same subscribers share one such set. The set
// caches the search for the member with the fewest partitions.
type subscribers struct {
	members []int32
	floor   int32 // lower bound for the partition count of every member
	next    int   // Members before this index have more than floor partitions.
}

// leastLoaded returns the member with the fewest partitions. Members with equal counts take turns.
func (s *subscribers) leastLoaded(load []int32) int32 {
	for {
		for ; s.next < len(s.members); s.next++ {
			if m := s.members[s.next]; load[m] <= s.floor {
				return m
			}
		}
		s.next, s.floor = 0, load[s.members[0]]
		for _, m := range s.members {
			s.floor = min(s.floor, load[m])
		}
	}
}

// stickyPlan is the state of a sticky assignment. Partitions are numbered consecutively across all topics.
type stickyPlan struct {
	*plan
	claim   []int32 // each partition's current owner, noOwner or claimVoid
	classOf []int32 // for each partition, its set of subscribers as an index into classes
	classes []subscribers
	within  [][]int32 // for each member, its sets of subscribers as indexes into classes
	held    [][]int32 // each member's partitions; the last ones are moved first
	load    []int32   // each member's number of partitions
}

func (pl *plan) assignSticky(a Assignor) {
	s := &stickyPlan{plan: pl}
	s.claim = s.claims(a)
	s.classify()
	s.applyClaims()
	s.assignFreePartitions()
	s.balance()
	s.alignRacks()
	if a.Cooperative() {
		s.withhold()
	}
}

// ownedBy returns the partitions that a member claims, and the generation of the claim. The eager sticky assignor
// reads both from the user data. The cooperative assignor reads them from the subscription, but before version 2
// the generation is in the user data.
func (a Assignor) ownedBy(s *Subscription) ([]TopicPartitions, int32) {
	if a == Sticky {
		owned, generation, _ := ParseStickyUserData(s.UserData)
		return owned, generation
	}
	if s.Generation < 0 && len(s.UserData) >= 4 {
		r := wire.Reader{Rest: s.UserData}
		return s.Owned, r.Int32()
	}
	return s.Owned, s.Generation
}

// claims returns the current owner of each partition. If several members claim a partition, the highest generation
// wins, and a tie results in claimVoid.
func (s *stickyPlan) claims(a Assignor) []int32 {
	claim := unassignedOwners(len(s.owner))
	since := make([]int32, len(s.owner))
	for i := range s.members {
		owned, generation := a.ownedBy(&s.members[i].Subscription)
		for _, tp := range owned {
			t, ok := s.topicNamed(tp.Topic)
			for _, p := range tp.Partitions {
				if !ok || p < 0 || p >= s.topics[t].Partitions {
					continue // The topic or partition no longer exists.
				}
				switch id := s.start[t] + p; {
				case claim[id] == noOwner || generation > since[id]:
					claim[id], since[id] = int32(i), generation
				case generation == since[id] && claim[id] != int32(i):
					claim[id] = claimVoid
				}
			}
		}
	}
	return claim
}

// classify groups the topics that have the same subscribers into classes.
func (s *stickyPlan) classify() {
	s.within = make([][]int32, len(s.members))
	s.held = make([][]int32, len(s.members))
	s.load = make([]int32, len(s.members))
	for t, subs := range s.subs {
		c := lists.Index(len(s.classes), func(i int) bool { return slices.Equal(s.classes[i].members, subs) })
		if c < 0 {
			c = len(s.classes)
			s.classes = append(s.classes, subscribers{members: subs})
			for _, m := range subs {
				s.within[m] = append(s.within[m], int32(c))
			}
		}
		for range s.topics[t].Partitions {
			s.classOf = append(s.classOf, int32(c))
		}
	}
}

// addPartition makes member m the owner of partition id. The member must not own it already.
func (s *stickyPlan) addPartition(id, m int32) {
	s.owner[id] = m
	s.held[m] = append(s.held[m], id)
	s.load[m]++
}

// removePartition removes the i-th partition from member m and returns that partition.
func (s *stickyPlan) removePartition(m int32, i int) int32 {
	id := s.held[m][i]
	s.held[m] = lists.RemoveAt(s.held[m], i)
	s.load[m]--
	for _, n := range s.within[m] {
		c := &s.classes[n]
		if s.load[m] > c.floor {
			continue
		}
		at, _ := slices.BinarySearch(c.members, m)
		if s.load[m] == c.floor {
			at = min(at, c.next)
		}
		c.floor, c.next = s.load[m], at
	}
	return id
}

// applyClaims assigns each partition to the member with a valid claim, if that member still subscribes to the
// topic.
func (s *stickyPlan) applyClaims() {
	for t := range s.topics {
		for id := s.start[t]; id < s.start[t+1]; id++ {
			if m := s.claim[id]; m >= 0 && s.subscribed(m, t) {
				s.addPartition(id, m)
			}
		}
	}
}

// assignFreePartitions assigns each partition without an owner to the least loaded subscriber.
func (s *stickyPlan) assignFreePartitions() {
	order := make([]int, len(s.topics))
	for t := range order {
		order[t] = t
	}
	lists.SortBy(len(order), func(i, j int) bool {
		t, u := order[i], order[j]
		if d := len(s.subs[t]) - len(s.subs[u]); d != 0 {
			return d < 0
		}
		return t < u
	}, func(i, j int) { order[i], order[j] = order[j], order[i] })
	for _, t := range order {
		for id := s.start[t]; id < s.start[t+1]; id++ {
			if s.owner[id] == noOwner {
				s.addPartition(id, s.classes[s.classOf[id]].leastLoaded(s.load))
			}
		}
	}
}

// balance moves partitions until no single move improves the balance. The loop terminates because each move
// reduces the sum of the squared loads.
func (s *stickyPlan) balance() {
	for moved := true; moved; {
		moved = false
		stuck := make([]bool, len(s.members))
		for {
			donor := noOwner
			for m := range s.load {
				if !stuck[m] && (donor == noOwner || s.load[m] > s.load[donor]) {
					donor = int32(m)
				}
			}
			if donor == noOwner {
				break
			}
			if s.donate(donor) {
				moved = true
			} else {
				stuck[donor] = true
			}
		}
	}
}

// donate moves one partition from donor to the least loaded eligible member, if that improves the balance. It
// prefers the donor's most recently added partition. It reports whether a partition moved.
func (s *stickyPlan) donate(donor int32) bool {
	held := s.held[donor]
	best, to, last := -1, noOwner, noOwner
	for i := len(held) - 1; i >= 0; i-- {
		c := s.classOf[held[i]]
		if c == last {
			continue
		}
		last = c
		m := s.classes[c].leastLoaded(s.load)
		if s.load[m] <= s.load[donor]-2 && (best < 0 || s.load[m] < s.load[to]) {
			best, to = i, m
		}
		if len(s.classes) == 1 {
			break
		}
	}
	if best < 0 {
		return false
	}
	s.addPartition(s.removePartition(donor, best), to)
	return true
}

// withhold leaves a partition unassigned if it must move away from its current owner. The owner then finds the
// partition missing in its assignment, revokes the partition and rejoins the group.
func (s *stickyPlan) withhold() {
	for id, claim := range s.claim {
		if claim != noOwner && claim != s.owner[id] {
			s.owner[id] = noOwner
		}
	}
}
