package watch

import (
	"context"
	"fmt"
	"runtime"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/twmb/franz-go/pkg/kgo"

	"partita/engine/diagnosis"
	"partita/engine/protocol"
	"partita/engine/room"
	"partita/engine/sim"
	"partita/engine/table"
	"partita/web/remote"
	"partita/web/watch/watchtest"
)

// newPayments returns a cluster whose topic payments needs broker 103 in each partition. The topic has received three
// records a second for ten minutes.
func newPayments(t *testing.T, sessionMs string) *pair {
	w := newPairFor(t, Config{}, nil, "topic create payments replicas=101:103,102:103,103:101 min.insync.replicas=2",
		protocol.ConfigEntry{Name: "broker.session.timeout.ms", Value: sessionMs}, protocol.ConfigEntry{Name: "broker.heartbeat.interval.ms", Value: "500"})
	client, err := kgo.NewClient(kgo.SeedBrokers(w.addr), kgo.RecordPartitioner(kgo.ManualPartitioner()))
	if err != nil {
		t.Fatal(err)
	}
	defer client.Close()
	var records []*kgo.Record
	for i := 1800; i > 0; i-- {
		records = append(records, &kgo.Record{Topic: "payments", Partition: int32(i % 3), Value: []byte("secret"), Timestamp: time.Now().Add(-time.Duration(i) * time.Second / 3)})
	}
	if err := client.ProduceSync(t.Context(), records...).FirstErr(); err != nil {
		t.Fatal(err)
	}
	return w
}

// lookUntil returns the first status whose first cause is of the given kind and has the given effect.
func (w *pair) lookUntil(t *testing.T, kind, effect diagnosis.Kind) (status Status) {
	watchtest.Until(t, "the cause is "+kind.String(), func() bool {
		status = lookAnew(t, w.outside.cluster, nil).status()
		return len(status.Causes) == 1 && status.Causes[0].Kind == kind && status.Causes[0].Has(effect)
	})
	return status
}

func ask(v *watchtest.Viewer, question string) (answer string, failed bool) {
	v.Ask(room.ToAsk, question)
	packet := v.Next(room.FromAnswer)
	return sim.Plain(string(packet[5:])), packet[4] == 1
}

// TestWhatHelpsWithADeadBroker asks as the page does. It then runs a printed command at the cluster, and checks that
// the command has the promised effect.
func TestWhatHelpsWithADeadBroker(t *testing.T) {
	t.Parallel()
	w := newPayments(t, "2000")
	w.run(t, "broker crash 103")
	v, answer := watchtest.Enter(t, w.outside, room.RoleViewer, room.Owner, ""), ""
	watchtest.Until(t, "the room has a twin of the refused writes", func() bool {
		v.Pull("payments")
		causes := w.outside.Status(t.Context()).Causes
		if len(causes) != 1 || causes[0].Kind != diagnosis.Down || causes[0].Effects[0].Kind != diagnosis.Refused {
			return false
		}
		_, failed := ask(v, "helps begin")
		return !failed
	})
	if id, failed := ask(v, "helps try broker stop 101"); failed {
		t.Fatal(id)
	}
	watchtest.Until(t, "all trials have ended", func() bool {
		answer, _ = ask(v, "helps more")
		return strings.HasPrefix(answer, "h\x1f1\x1f") // see room.HelpsAnswer
	})
	command := "kafka-configs --bootstrap-server " + w.addr + " --alter --entity-type topics --entity-name payments --add-config min.insync.replicas=1"
	// The room hides the records, so it must also hide the size of the logs.
	for _, want := range []string{"works once the start has finished", "works once the records are copied", "3 records a second", "Your line", command} {
		if !strings.Contains(answer, want) || strings.Contains(answer, "secret") {
			t.Errorf("want %q and no record in the answer: %s", want, answer)
		}
	}
	w.lookUntil(t, diagnosis.Down, diagnosis.Refused) // the trials have changed nothing
	w.run(t, command)
	watchtest.Until(t, "payments accepts writes", func() bool {
		causes := lookAnew(t, w.outside.cluster, nil).report.Causes
		return len(causes) == 1 && !causes[0].Has(diagnosis.Refused)
	})
	ask(v, "helps end")
	if _, failed := ask(v, "helps more"); !failed {
		t.Error(`the twin is still there after "helps end"`)
	}
}

// TestWhatHelpsWithAFrozenBroker checks the twin of a broker that the controller has not fenced yet.
func TestWhatHelpsWithAFrozenBroker(t *testing.T) {
	t.Parallel()
	w := newPayments(t, "90000")
	w.run(t, "broker pause 103")
	status := w.lookUntil(t, diagnosis.Silent, diagnosis.Leaderless)
	text := watchtest.WhatHelps(status.TwinOf(t.Context(), w.outside.cluster, &status.Causes[0]))
	if !strings.Contains(text, "+ Restart broker 103") || !strings.Contains(text, "- Do nothing") || strings.Contains(text, "go on") {
		t.Errorf("want a restart that works, and no remedy that only a simulation has, got:\n%s", text)
	}
}

// TestWorkshopIsBounded checks that trials never run in parallel, and that a room keeps a limited number of twins.
func TestWorkshopIsBounded(t *testing.T) {
	t.Parallel()
	w := newPair(t, Config{}, "topic create places replicas=101:103\nbroker stop 103")
	first := watchtest.Enter(t, w.outside, room.RoleViewer, room.Owner, "")
	for i := range twinsMost + 1 {
		v := first
		if i > 0 {
			v = watchtest.Enter(t, w.outside, room.RoleViewer, room.Owner, "")
		}
		watchtest.Until(t, fmt.Sprint("viewer ", i, " has a twin"), func() bool {
			v.Pull("places")
			_, failed := ask(v, "helps begin")
			return !failed
		})
	}
	if answer, failed := ask(first, "helps more"); !failed {
		t.Errorf("the oldest twin is still there: %s", answer)
	}
	var all sync.WaitGroup
	var working atomic.Int32
	for range 20 {
		all.Go(func() {
			_, _ = w.outside.workshop.work(context.Background(), func() (string, error) {
				defer working.Add(-1)
				if n := working.Add(1); n > 1 {
					t.Errorf("%d sessions work at the same time", n)
				}
				runtime.Gosched()
				return "", nil
			})
		})
	}
	all.Wait()
}

// TestPacesFollowCommits checks that a member gets the commits of its own partitions only.
func TestPacesFollowCommits(t *testing.T) {
	t.Parallel()
	own, other := protocol.TopicPartition{Topic: "orders"}, protocol.TopicPartition{Topic: "orders", Partition: 1}
	g := &remote.Group{Group: &table.Group{Members: []table.Member{{ID: "a", Now: []protocol.TopicPartition{own}}}}}
	var s surveyor
	for _, offset := range []int64{100, 100, 130, 10, 15} { // an admin resets the offset to 10
		next := &survey{groups: map[string]*surveyedGroup{"billing": {described: g, commits: remote.Commits{Offsets: map[protocol.TopicPartition]int64{own: offset, other: 7 * offset}}}}}
		s.paces, s.last = nextPaces(s.paces, s.last, next), next
	}
	if commits := s.paces["a"].Commits; len(commits) != 2 || commits[1].Total != 35 {
		t.Errorf("got the commits %+v, want two with 35 records in total", commits)
	}
}
