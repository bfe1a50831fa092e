//go:build !race

package broker

import (
	"encoding/binary"
	"io"
	"testing"

	"github.com/twmb/franz-go/pkg/kmsg"

	"partita/web/live/host"
)

// This file is not built with the race detector, because sync.Pool then drops items at random.

// serialTB wraps a *testing.T so that the helper function start cannot mark the test as parallel.
type serialTB struct{ testing.TB }

// epochAt is the byte offset of the session epoch in a version 11 Fetch request with a client id of three letters.
const epochAt = 4 + 8 + 5 + 21

// smallRequests returns two functions that each send a common request and read its response. produce writes one
// record, and fetch reads one record in a fetch session.
func smallRequests(t testing.TB) (p *testServer, produce, fetch func()) {
	p = start(serialTB{t})
	c := p.dial()
	response := make([]byte, 64<<10)
	exchange := func(request []byte) []byte {
		if _, err := c.Write(request); err != nil {
			t.Fatal(err)
		}
		if _, err := io.ReadFull(c, response[:4]); err != nil {
			t.Fatal(err)
		}
		n := binary.BigEndian.Uint32(response)
		if _, err := io.ReadFull(c, response[:n]); err != nil {
			t.Fatal(err)
		}
		return response[:n]
	}
	sent := bytesOf(produceOf(1), 1)
	produce = func() { exchange(sent) }
	produce()

	q := kmsg.NewPtrFetchRequest()
	q.Version, q.MinBytes, q.MaxWaitMillis, q.SessionEpoch = 11, 1, 1000, 0
	part := kmsg.NewFetchRequestTopicPartition()
	part.PartitionMaxBytes = 1
	q.Topics = []kmsg.FetchRequestTopic{{Topic: host.TabsTopic, Partitions: []kmsg.FetchRequestTopicPartition{part}}}
	a := kmsg.NewPtrFetchResponse()
	a.Version = q.Version
	if err := a.ReadFrom(exchange(bytesOf(q, 1))[4:]); err != nil || a.ErrorCode != 0 || a.SessionID == 0 {
		t.Fatal(err, a)
	}
	q.SessionID, q.SessionEpoch = a.SessionID, 1
	again := bytesOf(q, 1)
	fetch = func() {
		binary.BigEndian.PutUint32(again[epochAt:], uint32(q.SessionEpoch))
		q.SessionEpoch++
		if got := exchange(again); len(got) < 60 {
			t.Fatalf("the Fetch response is too short to contain a record: %x", got)
		}
	}
	return p, produce, fetch
}

// TestSmallRequestsAllocateNothing checks that the server answers small Produce and Fetch requests from reused
// memory. The log's growth costs less than one allocation per request, which AllocsPerRun rounds down to 0.
func TestSmallRequestsAllocateNothing(t *testing.T) {
	_, produce, fetch := smallRequests(t)
	if n := testing.AllocsPerRun(2000, produce); n > 0 {
		t.Errorf("a Produce makes %v allocations, want 0; find them with go test -bench ProduceRequest -memprofile mem.out ./web/broker", n)
	}
	if n := testing.AllocsPerRun(2000, fetch); n > 0 {
		t.Errorf("a Fetch makes %v allocations, want 0; find them with go test -bench FetchRequest -memprofile mem.out ./web/broker", n)
	}
}

func BenchmarkProduceRequest(b *testing.B) {
	_, produce, _ := smallRequests(b)
	b.ReportAllocs()
	for b.Loop() {
		produce()
	}
}

func BenchmarkFetchRequest(b *testing.B) {
	_, _, fetch := smallRequests(b)
	b.ReportAllocs()
	for b.Loop() {
		fetch()
	}
}
