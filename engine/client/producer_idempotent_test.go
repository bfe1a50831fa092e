package client_test

import (
	"slices"
	"strconv"
	"strings"
	"testing"

	"partita/engine/client"
	"partita/engine/kafka/batch"
	"partita/engine/kafka/protocol"
)

func idempotentConfig() client.ProducerConfig {
	cfg := client.DefaultProducerConfig()
	cfg.LingerMs = 0
	return cfg
}

// sendOneByOne sends n numbered records, 1 ms apart and each in its own batch.
func (b *bench) sendOneByOne(from, n int, at protocol.Time) {
	for i := range n {
		b.send(at+protocol.Time(i), "", strconv.Itoa(from+i))
		b.run(at + protocol.Time(i))
	}
}

// runBetween runs the producer from one time to another in steps of 10 ms.
func (b *bench) runBetween(from, to protocol.Time) {
	for at := from; at <= to; at += 10 {
		b.run(at)
	}
}

func numbers(n int) (list []string) {
	for i := range n {
		list = append(list, strconv.Itoa(i))
	}
	return list
}

func (b *bench) checkLog(want []string) {
	b.t.Helper()
	if _, values := b.log(0); !slices.Equal(values, want) {
		b.t.Errorf("the log has %v, want %v; view %+v", values, want, b.p.View())
	}
}

func TestIdempotenceWritesOnceAndInOrder(t *testing.T) {
	for _, c := range []struct {
		name           string
		request, reply bool
	}{{"requests are lost", true, false}, {"replies are lost", false, true}} {
		cfg := idempotentConfig()
		cfg.RequestTimeoutMs = 3_000
		b := newBench(t, cfg, 1)
		n := 0
		b.lose = func(cmd protocol.Command) (bool, bool) {
			if _, ok := cmd.(*protocol.Produce); !ok {
				return false, false
			}
			n++
			bad := n == 2 || n == 4 || n == 7
			return bad && c.request, bad && c.reply
		}
		b.sendOneByOne(0, 10, 0)
		b.runBetween(10, 30_000)
		b.checkLog(numbers(10))
		if v := b.p.View(); v.Acked != 10 || v.State != client.Ready || v.ProducerID < 0 || v.Epoch != 0 {
			t.Errorf("%s: got %+v, want 10 acknowledged records, state Ready, a producer id and epoch 0", c.name, v)
		}
	}
}

// TestNoIdempotenceGetsItWrong checks that without idempotence, lost requests and replies cause duplicates or
// reordering.
func TestNoIdempotenceGetsItWrong(t *testing.T) {
	cfg := idempotentConfig()
	cfg.EnableIdempotence = false
	b := newBench(t, cfg, 1)
	n := 0
	b.lose = func(cmd protocol.Command) (bool, bool) {
		if _, ok := cmd.(*protocol.Produce); ok {
			n++
		}
		return n == 2, n == 4
	}
	b.sendOneByOne(0, 5, 0)
	b.runBetween(10, 70_000)
	if _, values := b.log(0); slices.Equal(values, numbers(5)) || len(values) < 5 {
		t.Errorf("the log has %v, want at least five records, with duplicates or out of order", values)
	}
}

func TestAGapRaisesTheEpoch(t *testing.T) {
	cfg := idempotentConfig()
	cfg.RequestTimeoutMs, cfg.DeliveryTimeoutMs = 1_000, 3_000
	b := newBench(t, cfg, 1)
	var down bool
	b.lose = func(cmd protocol.Command) (bool, bool) { _, ok := cmd.(*protocol.Produce); return ok && down, false }
	b.sendOneByOne(0, 3, 0)
	down = true
	b.sendOneByOne(90, 2, 10)
	b.runBetween(20, 5_000)
	down = false
	if v := b.p.View(); v.Failed != 2 {
		t.Errorf("got the producer %+v, want 2 failed records", v)
	}
	b.sendOneByOne(3, 3, 5_010)
	b.runBetween(5_020, 8_000)
	b.checkLog(numbers(6))
	if v := b.p.View(); v.Epoch != 1 || v.Acked != 6 {
		t.Errorf("got the producer %+v, want epoch 1 and 6 acknowledged records", v)
	}
}

func TestRecordsWaitForTheProducerID(t *testing.T) {
	b := newBench(t, idempotentConfig(), 1)
	n := 0
	b.lose = func(cmd protocol.Command) (bool, bool) {
		_, ok := cmd.(*protocol.InitProducerID)
		if ok {
			n++
		}
		return ok && n < 3, false
	}
	b.sendOneByOne(0, 3, 0)
	if b.produced != 0 {
		t.Error("the producer sent records before it had a producer id")
	}
	b.runBetween(10, 62_000)
	b.checkLog(numbers(3))
}

func TestBatchesThatAreTooLargeAreSplit(t *testing.T) {
	for _, idempotent := range []bool{true, false} {
		cfg := idempotentConfig()
		cfg.EnableIdempotence, cfg.LingerMs, cfg.BatchSize = idempotent, 5, 100_000
		if !idempotent {
			cfg.MaxInFlight = 1 // Otherwise the parts of a split batch could be reordered.
		}
		b := newBench(t, cfg, 1)
		b.e.Apply(0, 1, 1, &protocol.AlterConfig{Topic: "orders", Entries: []protocol.ConfigEntry{{Name: "max.message.bytes", Value: "300"}}})
		b.e.Advance()
		for i := range 100 {
			b.send(0, "", strconv.Itoa(i))
		}
		b.run(0)
		b.run(5)
		b.runBetween(10, 100)
		b.checkLog(numbers(100))
		if v := b.p.View(); v.Acked != 100 || v.Epoch > 0 {
			t.Errorf("idempotent=%v: got %+v, want 100 acknowledged records and no epoch bump", idempotent, v)
		}
		one := strings.Repeat("x", 400)
		b.send(200, "", one)
		b.runBetween(200, 300)
		if v := b.p.View(); v.Failed != 1 {
			t.Errorf("got %+v, want one failed record: a single oversized record cannot be split", v)
		}
	}
}

func TestProducerFollowsTheLeader(t *testing.T) {
	cfg := idempotentConfig()
	cfg.MaxInFlight = 2
	p := client.NewProducer(cfg, 1)
	leader, epoch := int32(101), int32(1)
	var log []string
	now := protocol.Time(0)
	var waiting []client.Request
	answer := func(hold bool) {
		for len(p.Requests()) > 0 {
			requests := append([]client.Request(nil), p.Requests()...)
			p.Sent()
			for _, r := range requests {
				reply := protocol.Reply{Token: r.Token}
				switch c := r.Command.(type) {
				case *protocol.Metadata:
					reply.Body = &protocol.MetadataReply{Topics: []protocol.TopicMetadata{{Name: "orders", Topic: 1, Partitions: []protocol.PartitionMetadata{{Leader: leader, LeaderEpoch: epoch}}}}}
				case *protocol.InitProducerID:
					reply.Body = &protocol.InitProducerIDReply{ProducerID: 7}
				case *protocol.Produce:
					h, _ := batch.Parse(c.Batch)
					log = append(log, strconv.Itoa(int(r.Broker))+":"+strconv.Itoa(int(h.BaseSequence)))
					if r.Broker != leader {
						reply.Code = protocol.NotLeaderOrFollower
					}
					if hold {
						waiting = append(waiting, r)
						continue
					}
				}
				p.Reply(now, &reply)
			}
		}
	}
	send := func() {
		if err := p.Send(now, "orders", 0, nil, []byte("v"), nil); err != nil {
			t.Fatal(err)
		}
		p.Tick(now)
	}
	send()
	answer(false)
	leader, epoch = 102, 2
	for range 3 {
		send()
		answer(true)
	}
	if want := "101:0 101:1 101:2"; strings.Join(log, " ") != want || len(waiting) != 2 {
		t.Fatalf("got requests (broker:sequence) %v with %d in flight, want %s with 2 in flight (max.in.flight)", log, len(waiting), want)
	}
	for _, r := range waiting {
		p.Reply(now, &protocol.Reply{Token: r.Token, Code: protocol.NotLeaderOrFollower})
	}
	for now = 1; now < 2_000; now++ {
		if at, ok := p.Deadline(); ok && at <= now {
			p.Tick(now)
		}
		answer(false)
	}
	log = slices.DeleteFunc(log, func(s string) bool { return s[:3] != "102" })
	if want := "102:1 102:2 102:3"; strings.Join(log, " ") != want || !p.Idle() {
		t.Errorf("requests (broker:sequence) to the new leader: got %v, want %s", log, want)
	}
}

func TestIdempotenceSettings(t *testing.T) {
	for _, c := range []struct{ settings, want string }{
		{"acks=1", ""}, {"retries=0", ""}, {"enable.idempotence=false acks=1 max.in.flight.requests.per.connection=9", ""},
		{"enable.idempotence=true acks=1", "Must set acks to all in order to use the idempotent producer. Otherwise we cannot guarantee idempotence."},
		{"enable.idempotence=true retries=0", "Must set retries to non-zero when using the idempotent producer."},
		{"max.in.flight.requests.per.connection=6", "Must set max.in.flight.requests.per.connection to at most 5 to use the idempotent producer."},
		{"transactional.id=t acks=1", "Cannot set a transactional.id without also enabling idempotence."},
		{"transactional.id=t", ""}, {"compression.type=none", ""},
	} {
		cfg := client.DefaultProducerConfig()
		for _, pair := range strings.Fields(c.settings) {
			name, value, _ := strings.Cut(pair, "=")
			if err := cfg.Set(name, value); err != nil {
				t.Fatal(err)
			}
		}
		got := ""
		if err := cfg.Check(); err != nil {
			got = err.Error()
		}
		if got != c.want {
			t.Errorf("%s: got error %q, want %q", c.settings, got, c.want)
		}
	}
	cfg := client.DefaultProducerConfig()
	if err := cfg.Set("compression.type", "gzip"); err == nil || !strings.Contains(err.Error(), "not modelled") {
		t.Errorf("compression.type=gzip: got %v, want a \"not modelled\" error", err)
	}
	if err := cfg.Set("compression.type", "zip"); err == nil || err.Error() != "Invalid value zip for configuration compression.type: String must be one of: none, gzip, snappy, lz4, zstd" {
		t.Errorf("compression.type=zip: got %v, want Kafka's error for an invalid value", err)
	}
}
