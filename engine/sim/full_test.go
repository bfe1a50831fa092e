package sim

import (
	"testing"

	"partita/engine/client"
	"partita/engine/protocol"
)

// busy is a world with a producer that always has something under way.
func busy(t *testing.T, cfg Config, set func(c *client.ProducerConfig)) (*World, *Producer) {
	t.Helper()
	cfg.LatencyMs = 50
	w := New(cfg)
	w.Call(&protocol.CreateTopic{Name: "orders", Partitions: 1, ReplicationFactor: 1}, nil)
	c := client.DefaultProducerConfig()
	c.ClientID = "p1"
	set(&c)
	p, err := w.AddProducer(c, Generator{Topic: "orders", Rate: 2_000_000, Value: "{n}"}, "")
	if err != nil {
		t.Fatal(err)
	}
	return w, p
}

// TestBufferComesBack: what acknowledged records took of buffer.memory is free again, also
// for a producer that never rests.
func TestBufferComesBack(t *testing.T) {
	w, p := busy(t, Config{}, func(c *client.ProducerConfig) { c.BufferMemory = 300_000 })
	w.Advance(60_000, 0)
	if p.Failed() > 0 || p.Sent() < 100_000 {
		t.Errorf("of %d records %d found the buffer full", p.Sent()+p.Failed(), p.Failed())
	}
}

// TestProducerWaitsForMemory: a producer that is faster than the cluster makes no more records
// than its share of the memory lets it, and none while there is no memory at all.
func TestProducerWaitsForMemory(t *testing.T) {
	const most = 1 << 20
	w, p := busy(t, Config{Buffer: most}, func(c *client.ProducerConfig) { c.BatchSize = 1 })
	for range 100 {
		w.Advance(w.Now()+100, 0)
		if got := p.machine.Size(); got > most*5/4 {
			t.Fatalf("after %d ms it holds %d bytes, with %d to take", w.Now(), got, most)
		}
	}
	w.SetFull(true)
	made := p.made
	w.Advance(w.Now()+1000, 0)
	if p.made != made {
		t.Errorf("%d records were made without memory", p.made-made)
	}
	w.SetFull(false)
	w.Advance(w.Now()+30_000, 0)
	if p.made == made {
		t.Error("none is made after there is memory again")
	}
}
