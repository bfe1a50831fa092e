package watch

import (
	"cmp"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"partita/engine/diagnosis/troubletest"
	"partita/engine/protocol"
	"partita/engine/room"
	"partita/engine/sim"
	"partita/engine/trouble"
	"partita/web/remote"
	"partita/web/watch/watchtest"
)

// TestTroubleLasts checks that each problem is reported for as long as it lasts, with its start time and the
// affected brokers, partitions or groups.
func TestTroubleLasts(t *testing.T) {
	t.Parallel()
	moving := map[protocol.TopicPartition]remote.Reassignment{{Topic: "orders"}: {Adding: []int32{2}}}
	for want, change := range map[string]func(p *snapshot, g *group){
		"": nil,
		"Nobody can write to or read orders-1: there is no partition leader. " +
			"Producers with acks=all cannot write to orders-0: 1 replica in sync, and min.insync.replicas is 2. Broker 2 is down.": func(p *snapshot, _ *group) {
			// With a second topic, the texts name the topic of each partition.
			p.topics = append(p.topics, remote.Topic{Name: "places"})
			p.brokers, p.least = p.brokers[:1], map[string]int{"orders": 2}
			p.topics[0].Partitions[0].InSync, p.topics[0].Partitions[1].InSync, p.topics[0].Partitions[1].Leader = []int32{1}, nil, -1
		},
		"Nobody can write to or read partition 1: the partition leader, broker 2, does not answer.": func(p *snapshot, _ *group) { p.silent = []int32{2} },
		"Broker 2 is too far behind in partition 0: it is out of the ISR.":                          func(p *snapshot, _ *group) { p.topics[0].Partitions[0].InSync = []int32{1} },
		"billing cannot finish its rebalance: it waits for one or more of a, b.": func(p *snapshot, _ *group) {
			p.stuck = []pendingRebalance{{group: "billing", since: time.Unix(1_000_001, 0), waits: []string{"a", "b"}}}
		},
		"Nobody can write to or read __consumer_offsets-0: there is no partition leader. Nobody can commit or join in billing: there is no group coordinator.": func(p *snapshot, _ *group) {
			p.known = []string{"billing"}
			p.topics = append([]remote.Topic{{Name: protocol.OffsetsTopic, Internal: true, Partitions: []remote.Partition{{Leader: -1, Replicas: []int32{1}}}}}, p.topics...)
		},
		"Broker 2 is slow: each answer takes more than half a second.":                                  func(p *snapshot, _ *group) { p.slow = []int32{2} },
		"No controller answers: no partition gets another leader, and no topic can be made or changed.": func(p *snapshot, _ *group) { p.headless = true },
		"A disk of broker 2 has failed or is full: its replicas of partition 0 are offline.": func(p *snapshot, _ *group) {
			p.topics[0].Partitions[0].InSync, p.topics[0].Partitions[0].Offline = []int32{1}, []int32{2}
		},
		"Disks of brokers 1, 2 have failed or are full: their replicas of partitions 0, 1 are offline.": func(p *snapshot, _ *group) {
			for i := range 2 {
				part := &p.topics[0].Partitions[i]
				part.InSync, part.Offline = []int32{part.Leader}, []int32{3 - part.Leader}
			}
		},
		// A replica that a reassignment is adding must not be reported as out of sync.
		"A reassignment moves partition 0: broker 2 copies the records.": func(p *snapshot, _ *group) {
			p.moving, p.topics[0].Partitions[0].InSync = moving, []int32{1}
		},
		"The cluster does not answer. This is how it was.": func(p *snapshot, _ *group) {
			p.trouble, p.tried = "no route", p.at
			p.at = time.Unix(1_000_001, 0)
		},
	} {
		was := sampleSnapshot(0, nil)
		was.computeTroubles(nil)
		for _, after := range []time.Duration{time.Second, 2 * time.Second, 46 * time.Second} {
			next := sampleSnapshot(after, change)
			if next.computeTroubles(was); next.trouble != "" {
				next.prependUnreachable()
			}
			was = next
		}
		var told []string
		f := was.frame("orders", 8)
		was.addTroubles(f)
		for _, wrong := range f.Troubles {
			if told = append(told, sim.Plain(wrong.Text)); f.Time-wrong.Since != 45_000 || wrong.Longer || wrong.Advice == "" {
				t.Errorf("%q has lasted %d ms, want 45000 ms, Longer false and a non-empty Ends: %+v", told, f.Time-wrong.Since, wrong)
			}
		}
		if text := strings.Join(told, " "); text != want || len(told) > 0 && sim.Plain(f.Headline.Text) != told[0] {
			t.Errorf("got problems %q, want %q; got headline %q, want the first problem", text, want, sim.Plain(f.Headline.Text))
		}
		over := sampleSnapshot(50*time.Second, nil)
		if over.computeTroubles(was); over.since != [kinds]onset{} {
			t.Errorf("%q: the problem has ended, but its start time is still set", want)
		}
	}
}

// TestBackAgain checks that a broker that has just restarted is not reported as having a failed disk. Its replicas
// are marked offline only because the broker was down at the last full metadata request.
func TestBackAgain(t *testing.T) {
	t.Parallel()
	p := sampleSnapshot(0, func(p *snapshot, _ *group) { p.topics[0].Partitions[0].Offline = []int32{2} })
	if c := p.findProblems(); len(c.diskless.Parts) != 1 {
		t.Error("an offline replica on a live broker was not reported as a failed disk")
	}
	p.lived = []int32{1}
	if c := p.findProblems(); len(c.diskless.Parts) != 0 {
		t.Errorf("got a failed disk for %v, want none for a broker that has just restarted", c.diskless.Parts)
	}
}

// TestWhoIsWaitedFor checks that, in a classic group, only members from before the rebalance are reported as
// blocking it.
func TestWhoIsWaitedFor(t *testing.T) {
	t.Parallel()
	l := &listing{}
	new(hour).recordGroupChanges(l, &sampleSnapshot(0, nil).groups["billing"].Group, time.Time{})
	_ = sampleSnapshot(0, func(_ *snapshot, g *group) {
		g.State, g.Members = "PreparingRebalance", append(g.Members[1:], g.Members[0])
		g.Members[1].ID, g.Members[1].Client = "c-1", "c"
		l.findBlockingMembers(&g.Group)
	})
	if len(l.waits) != 1 || l.waits[0] != "b" {
		t.Errorf("got blocking members %q, want only \"b\"", l.waits)
	}
}

// TestLagOfOneMoment checks that records written after a group's offsets were fetched do not count as lag.
func TestLagOfOneMoment(t *testing.T) {
	t.Parallel()
	at := protocol.TopicPartition{Topic: "orders"}
	p := sampleSnapshot(0, func(p *snapshot, g *group) {
		p.places[at] = &logState{high: 100, stands: []offsetSample{{p.at.Add(-2 * time.Second), 40}, {p.at, 100}}}
		p.reads = map[string][]string{"billing": {"orders"}}
		g.asked, g.committed = p.at.Add(-time.Second), map[protocol.TopicPartition]int64{at: 38}
	})
	if f := p.frame("orders", 8); f.Marks[0].Lag != 2 {
		t.Errorf("got lag %d, want 2", f.Marks[0].Lag)
	}
	p.places[at] = &logState{start: remote.Unknown, stable: remote.Unknown, high: remote.Unknown}
	if f := p.frame("orders", 8); f.Marks[0].Lag != remote.Unknown || f.Logs[0].LEO != remote.Unknown || f.Groups[0].Lag != remote.Unknown {
		t.Errorf("got log %+v, want remote.Unknown for its end offset and for the lags", f.Logs[0])
	}
}

// TestInTrouble causes each problem that is possible in a live simulated room. It checks that the simulation and a
// room that watches it over the Kafka protocol report the same problem.
func TestInTrouble(t *testing.T) {
	t.Parallel()
	for _, row := range troubletest.Rows {
		if row.Live == "" {
			continue
		}
		t.Run(row.Name, func(t *testing.T) {
			t.Parallel()
			begin, act, _ := strings.Cut(row.Live, "await\n")
			w := newTwin(t, Config{}, "topic delete orders\n"+begin)
			v := watchtest.Enter(t, w.outside, room.RoleViewer, room.Owner, "")
			if act != "" {
				watchtest.Until(t, "the members have their partitions", func() bool {
					v.Pull("orders")
					return w.outside.hasStableGroup("billing", 2)
				})
				w.run(t, act)
			}
			says := cmp.Or(row.Outside, row.Says)
			// Health does not know the members from before the rebalance, so it cannot name the blocking members.
			once, _, _ := strings.Cut(says, ": it waits for")
			for _, place := range []struct {
				name, says string
				told       func() []trouble.Trouble
			}{
				{"the room", row.Says, func() (list []trouble.Trouble) {
					w.inside.Look(func(w *sim.World) { list = trouble.Of(w) })
					return list
				}},
				{"the headline outside", says, func() []trouble.Trouble {
					v.Pull("orders")
					w.outside.mu.Lock()
					defer w.outside.mu.Unlock()
					return []trouble.Trouble{{Text: w.outside.draw(view{"orders", 8}).Headline.Text}}
				}},
				{"who asks without looking", says, func() []trouble.Trouble {
					list, _ := w.outside.Troubles(t.Context())
					return list
				}},
				{"who asks once, at the command line", once, func() []trouble.Trouble {
					list, _, err := Health(t.Context(), w.outside.cluster)
					if err != nil {
						t.Error(err)
					}
					return list
				}},
			} {
				last := ""
				watchtest.Until(t, place.name+" says: "+place.says, func() bool {
					list := place.told()
					if len(list) > 0 && last != sim.Plain(list[0].Text) {
						last = sim.Plain(list[0].Text)
						t.Log(place.name, "says", last)
					}
					// Accept any position in the list: the simulation may list the root cause first.
					return slices.ContainsFunc(list, func(one trouble.Trouble) bool {
						return strings.HasPrefix(sim.Plain(one.Text), place.says)
					})
				})
			}
		})
	}
}

// hasStableGroup reports whether the group is not rebalancing and has the given number of members and of assigned
// partitions.
func (r *Room) hasStableGroup(group string, members int) bool {
	r.mu.Lock()
	defer r.mu.Unlock()
	g := r.picture.groups[group]
	return g != nil && !isRebalancing(g.State) && len(g.Members) == members && len(owners(&g.Group)) == members
}

// TestDescribeDrawer checks that the console accepts every command that the page's Describe drawer offers.
func TestDescribeDrawer(t *testing.T) {
	t.Parallel()
	page, err := os.ReadFile("../ui/drawers/describe.ts")
	if err != nil {
		t.Fatal(err)
	}
	w := newTwin(t, Config{}, "topic create places replicas=103\nbroker crash 103\nproducer add t1 topic=orders rate=0 transactional.id=t1")
	v := watchtest.Enter(t, w.outside, room.RoleViewer, room.Owner, "")
	offered := regexp.MustCompile(`"(kafka-[^"]+)"`).FindAllStringSubmatch(string(page), -1)
	if len(offered) < 4 {
		t.Fatalf("found commands %q in web/ui/drawers/describe.ts, want at least 4; if the file's format has changed, update the pattern in this test", offered)
	}
	for _, line := range offered {
		watchtest.Until(t, line[1], func() bool { // retry, because the command may first reach the crashed broker
			_, failed := runConsoleLine(v, line[1])
			return !failed
		})
	}
	watchtest.Until(t, "the partitions of a dead broker are reported", func() bool {
		got, _ := runConsoleLine(v, "kafka-topics --describe --unavailable-partitions")
		return strings.Contains(got, "Topic: places") && !strings.Contains(got, "\n")
	})
}
