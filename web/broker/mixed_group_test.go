//go:build clients

package broker

import (
	"context"
	"slices"
	"testing"

	"github.com/twmb/franz-go/pkg/kgo"

	"partita/engine/kafka/protocol"
	"partita/engine/sim"
)

// TestGroupOfOthers checks that each non-Go client can share a group with a tab and franz-go, and that the group
// recovers when the client is killed.
func TestGroupOfOthers(t *testing.T) {
	for name := range clients {
		t.Run(name, func(t *testing.T) {
			groupOfMany(t, name, func(p *testServer) (end func()) { return startWorker(t, nil, p.program(name, "many", "group")...).kill })
		})
	}
}

// TestExactlyOnceOfLibrdkafka checks exactly-once processing with a librdkafka worker that is killed at each step
// of a transaction.
func TestExactlyOnceOfLibrdkafka(t *testing.T) {
	p := start(t)
	p.exactlyOnce(func() *worker { return startWorker(t, nil, p.program(newest, "in", "etl")...) },
		"begun", "committed", "written", "offsets", "written", "committed")
}

// generation returns the generation of group g and its sorted member ids.
func (p *testServer) generation() (generation int32, ids []string) {
	p.main().Look(func(w *sim.World) {
		g, _ := w.Engine().Group("g")
		generation = g.Generation
		for _, m := range w.Engine().Members(g.ID, nil) {
			ids = append(ids, m.Name)
		}
	})
	slices.Sort(ids)
	return generation, ids
}

// TestStaticMember checks that a static member that is killed and restarted within its session timeout gets its
// partitions back. It gets a new member id, and the generation does not change.
func TestStaticMember(t *testing.T) {
	p := start(t)
	p.topic("static partitions=4")
	p.reader("franz-go", "static")
	p.waitForOwners("static", 4, 1)
	first := startWorker(t, nil, p.program(newest, "static", "static")...)
	first.waitForLine("assigned")
	p.waitForOwners("static", 4, 2)
	generation, ids := p.generation()
	first.kill()
	second := startWorker(t, nil, p.program(newest, "static", "static")...)
	second.waitForLine("assigned")
	p.waitForOwners("static", 4, 2)
	again, others := p.generation()
	if again != generation || slices.Equal(ids, others) {
		t.Errorf("before the restart: generation %d with members %v; after it: generation %d with %v; want the same generation and a new member id", generation, ids, again, others)
	}
	// A new process with the same group.instance.id permanently fences the running process.
	third := startWorker(t, nil, p.program("librdkafka", "static", "static")...)
	third.waitForLine("assigned")
	second.waitForLine("record fenced")
	if again, _ := p.generation(); again != generation {
		t.Errorf("got generation %d after the member was replaced, want %d", again, generation)
	}
}

// TestNewestNextGroup checks that librdkafka and franz-go can share a group that uses the KIP-848 protocol.
func TestNewestNextGroup(t *testing.T) {
	p := start(t)
	p.topic("next partitions=6")
	c := p.franz(kgo.ClientID("franz-go"), kgo.ServerSideBalancer(), kgo.ConsumeTopics("next"), kgo.ConsumerGroup("g"))
	ctx, stop := context.WithCancel(within(t))
	defer stop()
	go func() {
		for ctx.Err() == nil {
			c.PollFetches(ctx)
		}
	}()
	w := startWorker(t, nil, p.program(newest, "next", "next")...)
	w.waitForLine("assigned")
	if names := p.waitForOwners("next", 6, 2); !slices.Equal(names, []string{"franz-go", newest}) {
		t.Errorf("got members %v, want franz-go and librdkafka-2", names)
	}
	p.main().Look(func(world *sim.World) {
		if g, _ := world.Engine().Group("g"); g.Kind != protocol.GroupConsumer {
			t.Errorf("the group has the type %v, want a KIP-848 consumer group", g.Kind)
		}
	})
	p.kcat("one\ntwo\nthree\nfour\nfive\nsix\n", "-P", "-t", "next", "-X", "sticky.partitioning.linger.ms=0")
	w.kill()
	p.waitForOwners("next", 6, 1)
	w = startWorker(t, nil, p.program(newest, "next", "next")...)
	w.waitForLine("assigned")
	p.waitForOwners("next", 6, 2)
	w.in.Close() // closing stdin makes the client leave the group
	w.waitForLine("done")
	p.waitForOwners("next", 6, 1)
}
