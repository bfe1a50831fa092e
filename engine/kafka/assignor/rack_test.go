package assignor

import (
	"math/rand/v2"
	"reflect"
	"slices"
	"strconv"
	"testing"
)

// TestStickyFollowsRacks checks that each member gets only partitions of its own rack, and that another rebalance
// changes nothing. All racks have the same number of members and partitions, and the initial claims are random.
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
		rebalance(10) // In this first round, the cooperative assignor only revokes moving partitions.
		if settled := rebalance(11); !reflect.DeepEqual(settled, rebalance(12)) {
			t.Fatalf("%s: another rebalance changed the stable assignment %v", a.Name(), settled)
		}
		for _, m := range members {
			owned := m.Subscription.Owned[0].Partitions
			if len(owned) != int(topic.Partitions)/len(members) || slices.ContainsFunc(owned, func(p int32) bool { return topic.Racks[p][0] != m.Subscription.Rack }) {
				t.Fatalf("%s assigned partitions %v to a member in rack %s, want an equal share from that rack; the partitions' racks are %v", a.Name(), owned, m.Subscription.Rack, topic.Racks)
			}
		}
	}
}
