package cluster

import (
	"maps"
	"math/rand/v2"
	"reflect"
	"slices"
	"testing"

	"partita/engine/base/regex"
	"partita/engine/kafka/assignor"
	"partita/engine/kafka/batch"
	"partita/engine/kafka/protocol"
	"partita/engine/kafka/wire"
)

// reload clears all consumer and share groups and loads them again from their records.
func reload(t *testing.T, e *Engine) {
	t.Helper()
	for _, g := range e.groups.byID {
		if g != nil && g.kind != protocol.GroupClassic {
			g.members, g.byName, g.byInstance, g.votes, g.generation = nil, map[string]*member{}, map[string]*member{}, nil, 0
			g.setKind(protocol.GroupClassic)
		}
	}
	e.timers.heap = slices.DeleteFunc(e.timers.heap, func(t timer) bool { return t.kind == timerSession || t.kind == timerDue })
	for i := len(e.timers.heap)/2 - 1; i >= 0; i-- { // restore the heap order by sorting
		slices.SortFunc(e.timers.heap, func(a, b timer) int {
			if a.before(&b) {
				return -1
			}
			return 1
		})
	}
	var stored []byte
	var r batch.Record
	for _, p := range e.topics.byID[e.groups.topic].partitions {
		for all := p.Batches(); all.Next(&stored); {
			for it := batch.Records(stored); it.Next(&r); {
				e.loadModern(r.Key, r.Value)
			}
		}
	}
	for _, g := range e.groups.byID {
		if g != nil && g.kind != protocol.GroupClassic {
			e.finishLoadModern(g)
		}
	}
	reloadShares(e)
}

// reloadShares replaces the state of all share-partitions with the stored state.
func reloadShares(e *Engine) {
	if e.shares.topic == 0 {
		return
	}
	for _, p := range e.shareStateTopic().partitions {
		stored := loadShares(p)
		for _, key := range stored.keys {
			k := wire.Reader{Rest: []byte(key)}
			if g, sp := e.groupNamed(k.Text()), stored.state[key]; sp != nil {
				sp.at = placeOf(readTopicID(&k), protocol.Partition(k.Int32()))
				if i, there := g.findShare(sp.at); there {
					g.shares[i] = sp
				} else {
					g.shares = slices.Insert(g.shares, i, sp)
				}
			}
		}
	}
}

type loadedGroup struct {
	Kind       protocol.GroupKind
	State      protocol.GroupState
	Generation int32
	Assignment int32
	AssignedAt protocol.Time
	Owner      map[place]protocol.MemberID
	Members    map[string]loadedMember
}

type loadedMember struct {
	ID         protocol.MemberID
	Target     memberTarget
	Instance   string
	Assignment []assignor.TopicPartitions
	Session    int32
	Names      int
}

func (g *group) loaded() loadedGroup {
	out := loadedGroup{g.kind, g.state, g.generation, g.assignmentEpoch, g.assignedAt, maps.Clone(g.owner), map[string]loadedMember{}}
	for _, m := range g.members {
		a, _ := assignor.ParseAssignment(m.assignment)
		l := loadedMember{ID: m.id, Target: m.memberTarget, Instance: m.instance, Assignment: a.Partitions, Names: len(m.protocols)}
		l.Target.due = 0
		for _, list := range []*[]place{&l.Target.assigned, &l.Target.revoking, &l.Target.target} {
			if len(*list) == 0 {
				*list = nil
			}
		}
		if len(l.Target.topics) == 0 {
			l.Target.topics = nil
		}
		if !m.modern {
			l.Session = m.sessionTimeoutMs
		}
		out.Members[m.name] = l
	}
	return out
}

// TestConsumerGroupsAreReadBack reloads a consumer group from its records at random points of a random run. It
// checks that the loaded state equals the previous state, and continues the run with the loaded state.
func TestConsumerGroupsAreReadBack(t *testing.T) {
	reloads := 0
	for seed := range uint64(12) {
		w := &peers{t: t, seen: map[protocol.Kind]int{}, r: rand.New(rand.NewPCG(seed, 848)), e: New(Config{Regex: regex.Matcher, Seed: seed})}
		w.every = func() {
			g := w.e.groupNamed("g")
			if g == nil || g.kind != protocol.GroupConsumer || len(g.members) == 0 || w.r.IntN(20) > 0 {
				return
			}
			reloads++
			want := g.loaded()
			reload(t, w.e)
			w.e.Advance()
			if got := w.e.groupNamed("g").loaded(); !reflect.DeepEqual(got, want) {
				t.Fatalf("seed %d: the reloaded group differs; got\n%+v\nwant\n%+v", seed, got, want)
			}
			for _, p := range w.list { // sessions are not stored in the records, so set them again
				if m := g.member(p.id); m != nil {
					m.session = p.session
				}
			}
		}
		w.run(seed)
	}
	if reloads < 50 {
		t.Errorf("got only %d reloads in all runs, want at least 50", reloads)
	}
}

func TestShareStateIsReadBack(t *testing.T) {
	l := shareLab(t, 6)
	a := l.sharer("a", "orders")
	a.fetch(100)
	a.ack(protocol.AckAccept, 0, 2)
	a.ack(protocol.AckAccept, 5, 6)
	a.ack(protocol.AckRelease, 7, 7)
	a.ack(protocol.AckReject, 8, 8)
	l.wantShares("3: A1 A1 +1 +1 .1 x1 A1 A1 A1")
	reload(t, l.e)
	l.wantShares("3: .0 .0 +1 +1 .1 x1")
	if g, _ := l.e.Group("s"); g.MemberCount != 1 || g.Generation != 3 {
		t.Errorf("got the group %+v, want 1 member and epoch 3", g)
	}
	l.check()
}
