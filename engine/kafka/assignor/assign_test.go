package assignor

import (
	"math/rand/v2"
	"reflect"
	"slices"
	"strconv"
	"testing"
)

// randomGroup returns random members and topics. The members claim partitions from an earlier rebalance; some
// claims are stale, conflict, or name partitions that do not exist.
func randomGroup(r *rand.Rand, a Assignor, members, topics, partitions int, uniform bool) ([]Member, []Topic) {
	var ts []Topic
	for i := range topics {
		t := Topic{Name: "t" + strconv.Itoa(i), Partitions: int32(1 + r.IntN(partitions))}
		for range t.Partitions {
			t.Racks = append(t.Racks, []string{string(rune('a' + r.IntN(3)))})
		}
		ts = append(ts, t)
	}
	var ms []Member
	for i := range members {
		m := Member{ID: "m" + strconv.Itoa(r.IntN(1000)) + "-" + strconv.Itoa(i)}
		if r.IntN(3) == 0 {
			m.Instance = "i" + strconv.Itoa(i)
		}
		s := &m.Subscription
		s.Rack = string(rune('a' + r.IntN(4)))
		s.Generation = int32(r.IntN(3) - 1)
		for _, t := range ts {
			if uniform || r.IntN(2) == 0 {
				s.Topics = append(s.Topics, t.Name)
			}
			owned := TopicPartitions{Topic: t.Name}
			for p := range t.Partitions + 2 {
				if r.IntN(members) == 0 || i == 0 && r.IntN(3) == 0 {
					owned.Partitions = append(owned.Partitions, p)
				}
			}
			s.Owned = append(s.Owned, owned)
		}
		if a == Sticky {
			s.UserData = AppendStickyUserData(nil, s.Owned, s.Generation)
		}
		ms = append(ms, m)
	}
	return ms, ts
}

// TestAssignorsIgnoreOrder checks that each assignor returns the same result when its input is shuffled.
func TestAssignorsIgnoreOrder(t *testing.T) {
	r := rand.New(rand.NewPCG(1, 2))
	for a := range Assignor(len(assignorNames)) {
		for range 100 {
			members, topics := randomGroup(r, a, 1+r.IntN(8), 1+r.IntN(5), 8, r.IntN(2) == 0)
			want := a.Assign(members, topics)
			if !slices.IsSortedFunc(want, func(x, y MemberPartitions) int {
				if x.Member < y.Member {
					return -1
				}
				return 1
			}) {
				t.Fatalf("%s: the result is not sorted by member id: %v", a.Name(), want)
			}
			r.Shuffle(len(members), func(i, j int) { members[i], members[j] = members[j], members[i] })
			r.Shuffle(len(topics), func(i, j int) { topics[i], topics[j] = topics[j], topics[i] })
			for i := range members {
				s := &members[i].Subscription
				r.Shuffle(len(s.Topics), func(i, j int) { s.Topics[i], s.Topics[j] = s.Topics[j], s.Topics[i] })
				r.Shuffle(len(s.Owned), func(i, j int) { s.Owned[i], s.Owned[j] = s.Owned[j], s.Owned[i] })
				if len(s.Topics) > 0 {
					s.Topics = append(s.Topics, s.Topics[0], "no-such-topic")
				}
				if a == Sticky {
					s.UserData = AppendStickyUserData(nil, s.Owned, s.Generation)
				}
			}
			before := slices.Clone(members)
			if got := a.Assign(members, topics); !reflect.DeepEqual(got, want) {
				t.Fatalf("%s: the result depends on the input order: first %v\nafter shuffling %v", a.Name(), want, got)
			}
			if !reflect.DeepEqual(before, members) {
				t.Fatalf("%s: Assign modified its arguments", a.Name())
			}
		}
	}
}

// TestStickyRandom checks the sticky assignor on random groups. Every partition must go to one subscriber, and no
// single move may improve the balance. With equal subscriptions, as few partitions as possible must move.
func TestStickyRandom(t *testing.T) {
	r := rand.New(rand.NewPCG(3, 4))
	for i := range 400 {
		uniform := i%2 == 0
		members, topics := randomGroup(r, Sticky, 1+r.IntN(12), 1+r.IntN(6), 10, uniform)
		racks := i%4 >= 2
		for t := 0; t < len(topics) && !racks; t++ {
			topics[t].Racks = nil
		}
		s := &stickyPlan{plan: newPlan(members, topics)}
		claim := s.claims(Sticky)
		s.assignSticky(Sticky)
		load, owned, kept := make([]int, len(members)), make([]int, len(members)), 0
		for topic := range s.topics {
			for p, m := range s.owners(topic) {
				if m == noOwner || !s.subscribed(m, topic) {
					t.Fatalf("partition %s-%d is assigned to member %d, want a subscriber of the topic", s.topics[topic].Name, p, m)
				}
				load[m]++
				if c := claim[int(s.start[topic])+p]; c >= 0 {
					owned[c]++
					if c == m {
						kept++
					}
				}
			}
		}
		for topic := range s.topics {
			for _, from := range s.owners(topic) {
				for _, to := range s.subs[topic] {
					if load[to] <= load[from]-2 {
						t.Fatalf("unbalanced: a partition of %s could move from a member with %d partitions to a member with %d", s.topics[topic].Name, load[from], load[to])
					}
				}
			}
		}
		if !uniform || racks { // Rack alignment has priority over stickiness.
			continue
		}
		quota, extra := len(s.owner)/len(members), len(s.owner)%len(members)
		want := 0
		for _, n := range owned {
			want += min(n, quota)
			if n > quota && extra > 0 {
				want++
				extra--
			}
		}
		if kept != want {
			t.Fatalf("got %d partitions that stay with their owner, want %d", kept, want)
		}
	}
}

// TestCooperativeRandom checks repeated cooperative rebalances of random groups. No member may get a partition
// that another member still owns, and all partitions must be assigned within four rounds.
func TestCooperativeRandom(t *testing.T) {
	const a = CooperativeSticky
	r := rand.New(rand.NewPCG(5, 6))
	for range 300 {
		members, topics := randomGroup(r, a, 1+r.IntN(10), 1+r.IntN(6), 10, r.IntN(2) == 0)
		for round := 1; ; round++ {
			s := &stickyPlan{plan: newPlan(members, topics)}
			claim := s.claims(a)
			s.assignSticky(a)
			for id, m := range s.owner {
				if c := claim[id]; m != noOwner && c != noOwner && c != m {
					t.Fatalf("round %d: partition %d is assigned to member %d while member %d still owns it", round, id, m, c)
				}
			}
			if !slices.Contains(s.owner, noOwner) {
				break
			}
			if round == 4 {
				t.Fatal("some partitions are still unassigned after four rounds")
			}
			for _, given := range a.Assign(members, topics) {
				i := slices.IndexFunc(members, func(m Member) bool { return m.ID == given.Member })
				members[i].Subscription.Owned, members[i].Subscription.Generation = given.Partitions, int32(10+round)
			}
		}
	}
}

func TestAssignorUserData(t *testing.T) {
	owned := []TopicPartitions{{"t", []int32{1}}}
	if b := Sticky.UserData(owned, -1); b != nil {
		t.Errorf("sticky user data before the first assignment: got %x, want nil", b)
	}
	if back, generation, err := ParseStickyUserData(Sticky.UserData(owned, 3)); err != nil || generation != 3 || !reflect.DeepEqual(back, owned) {
		t.Errorf("parsed sticky user data: got %v, generation %d, error %v; want t-1 and generation 3", back, generation, err)
	}
	if b := CooperativeSticky.UserData(owned, 258); !slices.Equal(b, []byte{0, 0, 1, 2}) {
		t.Errorf("cooperative-sticky user data: got %x, want 00000102", b)
	}
	if b := Range.UserData(owned, 3); b != nil {
		t.Errorf("range user data: got %x, want nil", b)
	}
	if _, ok := Named("uniform"); ok {
		t.Error("Named found \"uniform\", which is not a client-side assignor")
	}
	// With subscription version 1, a member sends its generation in the user data (KIP-429).
	old := Subscription{Owned: owned, Generation: -1, UserData: []byte{0, 0, 0, 7}}
	if _, generation := CooperativeSticky.ownedBy(&old); generation != 7 {
		t.Errorf("generation from the user data: got %d, want 7", generation)
	}
}

// stickyGroup returns a group of n members and ten topics with n partitions each. A tenth of the members have just
// joined; the other members own the partitions evenly.
func stickyGroup(n int, uniform bool) ([]Member, []Topic) {
	const topics = 10
	members := make([]Member, n)
	var ts []Topic
	for t := range topics {
		ts = append(ts, Topic{Name: "topic-" + strconv.Itoa(t), Partitions: int32(n)})
	}
	for i := range members {
		members[i].ID = "member-" + strconv.Itoa(i)
		s := &members[i].Subscription
		for t := range topics {
			if uniform || (i+t)%3 > 0 {
				s.Topics = append(s.Topics, ts[t].Name)
			}
		}
		old := n - n/10
		if i >= old {
			continue
		}
		var owned []TopicPartitions
		for t := range topics {
			o := TopicPartitions{Topic: ts[t].Name}
			for p := i; p < n; p += old {
				o.Partitions = append(o.Partitions, int32(p))
			}
			owned = append(owned, o)
		}
		s.UserData = AppendStickyUserData(nil, owned, 4)
	}
	return members, ts
}

func BenchmarkAssignSticky(b *testing.B) {
	for _, n := range []int{10, 100, 1000} {
		for _, uniform := range []bool{true, false} {
			name := strconv.Itoa(n) + "/equal"
			if !uniform {
				name = strconv.Itoa(n) + "/mixed"
			}
			b.Run(name, func(b *testing.B) {
				members, topics := stickyGroup(n, uniform)
				b.ReportAllocs()
				for b.Loop() {
					Sticky.Assign(members, topics)
				}
			})
		}
	}
}
