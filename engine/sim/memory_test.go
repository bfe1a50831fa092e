package sim

import (
	"testing"

	"partita/engine/client"
	"partita/engine/kafka/protocol"
)

// busy returns a world with a producer that always has requests in flight.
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

// TestBufferComesBack checks that acknowledged records release their part of buffer.memory, even if the producer
// is never idle.
func TestBufferComesBack(t *testing.T) {
	w, p := busy(t, Config{}, func(c *client.ProducerConfig) { c.BufferMemory = 300_000 })
	w.Advance(60_000, 0)
	if p.Failed() > 0 || p.Sent() < 100_000 {
		t.Errorf("of %d records, %d failed; want no failure and at least 100,000 records sent", p.Sent()+p.Failed(), p.Failed())
	}
}

// TestProducerWaitsForMemory checks that a producer that is faster than the cluster stays within Config.Buffer,
// and creates no records while the world is out of memory.
func TestProducerWaitsForMemory(t *testing.T) {
	const maximum = 1 << 20
	w, p := busy(t, Config{Buffer: maximum}, func(c *client.ProducerConfig) { c.BatchSize = 1 })
	for range 100 {
		w.Advance(w.Now()+100, 0)
		if got := p.machine.Size(); got > maximum*5/4 {
			t.Fatalf("after %d ms the producer uses %d bytes, want at most 1.25 times its limit of %d", w.Now(), got, maximum)
		}
	}
	w.SetFull(true)
	made := p.made
	w.Advance(w.Now()+1000, 0)
	if p.made != made {
		t.Errorf("the producer created %d records while the world was full, want 0", p.made-made)
	}
	w.SetFull(false)
	w.Advance(w.Now()+30_000, 0)
	if p.made == made {
		t.Error("the producer did not resume after memory became available")
	}
}
