package assign

import (
	"math/rand/v2"
	"reflect"
	"slices"
	"strconv"
	"testing"
)

// TestStickyFollowsRacks gives each rack members and partitions in the same proportion, with random claims. Each
// member must end with partitions of its own rack, and one more rebalance must change nothing.
func TestStickyFollowsRacks(t *testing.T) {
	r := rand.New(rand.NewPCG(8, 81))
	for i := range 200 {
		a, racks := []Assignor{Sticky, CooperativeSticky}[i%2], 2+r.IntN(3)
		members, _ := randomGroup(r, a, racks*(1+r.IntN(3)), 1, 30, true)
		for m := range members {
			members[m].Subscription.Rack = strconv.Itoa(m % racks)
		}
		topic := Topic{Name: "t0", Partitions: int32(len(members) * (1 + r.IntN(3)))}
		for _, p := range r.Perm(int(topic.Partitions)) {
			topic.Racks = append(topic.Racks, []string{strconv.Itoa(p % racks)})
		}
		rebalance := func(generation int32) []MemberPartitions {
			result := a.Assign(members, []Topic{topic})
			for _, given := range result {
				s := &members[slices.IndexFunc(members, func(m Member) bool { return m.ID == given.Member })].Subscription
				s.Owned, s.Generation, s.UserData = given.Partitions, generation, a.UserData(given.Partitions, generation)
			}
			return result
		}
		rebalance(10) // the cooperative assignor revokes first
		if settled := rebalance(11); !reflect.DeepEqual(settled, rebalance(12)) {
			t.Fatalf("%s changes a settled assignment: %v", a.Name(), settled)
		}
		for _, m := range members {
			owned := m.Subscription.Owned[0].Partitions
			if len(owned) != int(topic.Partitions)/len(members) || slices.ContainsFunc(owned, func(p int32) bool { return topic.Racks[p][0] != m.Subscription.Rack }) {
				t.Fatalf("%s gives %v to a member in rack %s; the partitions are in %v", a.Name(), owned, m.Subscription.Rack, topic.Racks)
			}
		}
	}
}
