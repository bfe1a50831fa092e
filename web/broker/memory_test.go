package broker

import (
	"encoding/binary"
	"testing"
	"testing/synctest"
	"time"

	"github.com/twmb/franz-go/pkg/kmsg"

	"partita/engine/kafka/batch"
	"partita/web/live/host"
)

// pipesWithRequestMemory returns a server with the given memory budget for requests, in bytes. Large requests can
// use three quarters of the budget.
func pipesWithRequestMemory(t *testing.T, bytes int64) *Server {
	limits := host.Usual
	limits.RequestMemory = bytes
	s, _ := pipesWith(t, limits, Config{})
	return s
}

// largeProduce returns a Produce request with one record of size bytes, to use the memory budget for large
// requests.
func largeProduce(size int) *kmsg.ProduceRequest {
	q := produceOf(1)
	var b batch.Builder
	b.Reset(nil)
	b.Add(1, nil, make([]byte, size), nil)
	q.Topics[0].Partitions[0].Records = b.Finish()
	return q
}

// TestWaitingRequests checks that requests that wait forever do not block another client's large Produce. The
// cases are large requests behind a long poll, and large JoinGroup requests in a rebalance.
func TestWaitingRequests(t *testing.T) {
	fetch := kmsg.NewPtrFetchRequest()
	fetch.Version, fetch.MinBytes, fetch.MaxWaitMillis, fetch.MaxBytes = 11, 1, 1<<31-1, 1<<20
	part := kmsg.NewFetchRequestTopicPartition()
	part.Partition, part.PartitionMaxBytes = 5, 1<<20
	fetch.Topics = []kmsg.FetchRequestTopic{{Topic: host.TabsTopic, Partitions: []kmsg.FetchRequestTopicPartition{part}}}
	join := kmsg.NewPtrJoinGroupRequest()
	join.Version, join.Group, join.ProtocolType, join.SessionTimeoutMillis, join.RebalanceTimeoutMillis = 1, "g", "consumer", 10_000, 1<<31-1
	join.Protocols = []kmsg.JoinGroupRequestProtocol{{Name: "range", Metadata: make([]byte, 1e6)}}
	for name, requests := range map[string][]kmsg.Request{
		"behind a fetch":   {fetch, largeProduce(1e6), largeProduce(1e6), largeProduce(1e6)},
		"in a rebalance":   {join},
		"behind that join": {join, largeProduce(1e6), largeProduce(1e6)},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				s := pipesWithRequestMemory(t, 4_700_000)
				for range 4 {
					r, _ := pipe(t, s)
					go func() {
						for _, q := range requests {
							if _, err := r.Write(bytesOf(q, 1)); err != nil {
								return
							}
						}
					}()
				}
				for full, limit := false, time.After(testTimeout); !full; {
					select {
					case <-time.After(time.Millisecond):
					case <-limit:
						t.Fatal("timed out: the waiting requests never used up the memory budget")
					}
					full = s.door.RequestBytes() > 3e6
				}
				good, _ := pipe(t, s)
				if a := roundTrip(good, largeProduce(1e6), kmsg.NewPtrProduceResponse()); a.Topics[0].Partitions[0].ErrorCode != 0 {
					t.Errorf("got the reply %+v to a large Produce request, want no error", a)
				}
			})
		})
	}
}

// TestStalledClients checks that a large Produce succeeds even if other clients have claimed the whole memory
// budget and then send nothing.
func TestStalledClients(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := pipesWithRequestMemory(t, 2_850_000)
		var ends []chan struct{}
		for range 2 {
			r, ended := pipe(t, s)
			r.Write(append(binary.BigEndian.AppendUint32(nil, 1<<20), 0, 0, 0, 9))
			ends = append(ends, ended)
		}
		good, _ := pipe(t, s)
		a := kmsg.NewPtrProduceResponse()
		if a = roundTrip(good, largeProduce(100<<10), a); a.Topics[0].Partitions[0].ErrorCode != 0 {
			t.Errorf("got the reply %+v to a Produce request of 100 KiB, want no error", a)
		}
		waitForEnd(t, "at least one that claims and stalls", firstOf(ends))
	})
}

// firstOf returns a channel that is closed when either of the two channels is closed.
func firstOf(two []chan struct{}) chan struct{} {
	any := make(chan struct{})
	go func() {
		select {
		case <-two[0]:
		case <-two[1]:
		}
		close(any)
	}()
	return any
}

// TestSmallRequestsCount checks that a waiting small request counts against the memory limit. The request must not
// keep the buffer of an earlier large request.
func TestSmallRequestsCount(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s, _ := pipes(t)
		r, _ := pipe(t, s)
		large := produceOf(1)
		large.Topics[0].Partitions[0].Records = make([]byte, 500_000) // invalid, so the log does not keep the buffer
		roundTrip(r, large, kmsg.NewPtrProduceResponse())
		fetch := kmsg.NewPtrFetchRequest()
		fetch.Version, fetch.MinBytes, fetch.MaxWaitMillis = 11, 1, 60_000
		fetch.Topics = []kmsg.FetchRequestTopic{{Topic: host.TabsTopic, Partitions: []kmsg.FetchRequestTopicPartition{kmsg.NewFetchRequestTopicPartition()}}}
		r.Write(bytesOf(fetch, 1))
		if synctest.Wait(); s.door.RequestBytes() == 0 || s.door.RequestBytes() > 4*minFrameBytes {
			t.Errorf("a waiting Fetch counts %d bytes, want more than 0 and at most %d", s.door.RequestBytes(), 4*minFrameBytes)
		}
	})
}
