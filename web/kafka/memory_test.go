package kafka

import (
	"encoding/binary"
	"slices"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/twmb/franz-go/pkg/kmsg"

	"partita/engine/batch"
	"partita/web/host"
)

// TestMemory checks that a large request waits until memory is released, and that a small request never waits.
func TestMemory(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		m := newMemory(1 << 20)
		c := m.acquire(1<<20, func() {}, nil)
		m.acquire(smallMost, nil, nil)
		waited := false
		go func() { m.acquire(smallMost+1, nil, nil); waited = true }()
		time.Sleep(time.Hour)
		if synctest.Wait(); waited {
			t.Error("acquire returned although the budget was used up")
		}
		m.release(c)
		if synctest.Wait(); !waited {
			t.Error("acquire still blocks after the memory was released")
		}
	})
}

// TestLargerThanBudget checks that a request larger than the whole budget waits only until all other requests have
// released their memory.
func TestLargerThanBudget(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		m := newMemory(1 << 20)
		other := m.acquire(smallMost+1, func() {}, nil)
		came := false
		go func() { m.release(m.acquire(requestMost, func() {}, nil)); came = true }()
		if synctest.Wait(); came {
			t.Error("the oversized request acquired memory while another request held some")
		}
		m.release(other)
		if synctest.Wait(); !came || m.left != 1<<20 {
			t.Errorf("oversized request finished: %v, free bytes: %d; want true and 1 MiB", came, m.left)
		}
	})
}

// TestStalledClaims checks that clients that send large requests too slowly keep their memory until another
// request needs it. Then they are evicted, but a client that sends fast enough is not.
func TestStalledClaims(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		m := newMemory(4 << 20)
		var gone sync.Map
		claims := func(name string, pace int) {
			stopped := make(chan struct{})
			c := m.acquire(1<<20, func() { gone.Store(name, true); close(stopped) }, nil)
			go func() {
				defer m.release(c)
				for {
					select {
					case <-stopped:
						return
					case <-t.Context().Done():
						return
					case <-time.After(time.Second / 8):
						c.bytesReceived.Add(int64(pace / 8))
					}
				}
			}()
		}
		claims("silent", 0)
		claims("slow", paceLeast/2)
		claims("fair", paceLeast*2)
		claims("silent too", 0)
		time.Sleep(time.Minute / 2)
		if synctest.Wait(); len(keysOf(&gone)) > 0 {
			t.Errorf("%v were evicted although no request waits for memory", keysOf(&gone))
		}
		start := time.Now()
		m.acquire(3<<20, nil, nil)
		if synctest.Wait(); !slices.Equal(keysOf(&gone), []string{"silent", "silent too", "slow"}) {
			t.Errorf("%v were evicted, want the two silent clients and the slow client", keysOf(&gone))
		}
		if took := time.Since(start); took > 0 {
			t.Errorf("acquire waited %v, want stalled clients to be evicted at once", took)
		}
	})
	synctest.Test(t, func(t *testing.T) { // a new claim is not evicted before evictAfter has passed
		m := newMemory(1 << 20)
		var c *claim
		c = m.acquire(1<<20, func() { m.release(c) }, nil)
		start := time.Now()
		m.acquire(1<<20, nil, nil)
		if took := time.Since(start); took != evictAfter {
			t.Errorf("acquire waited %v, want exactly evictAfter", took)
		}
	})
}

// keysOf returns the sorted keys of m.
func keysOf(m *sync.Map) (list []string) {
	m.Range(func(name, _ any) bool { list = append(list, name.(string)); return true })
	slices.Sort(list)
	return list
}

// TestHeldClaims checks that fully received requests keep their memory until another request needs it. Then the
// oldest are evicted, and only as many as necessary.
func TestHeldClaims(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		m := newMemory(4 << 20)
		var gone sync.Map
		for _, name := range []string{"first", "second", "third", "fourth"} {
			var c *claim
			c = m.acquire(1<<20, func() { gone.Store(name, true); m.release(c) }, nil)
			m.markArrived(c)
			time.Sleep(time.Minute)
		}
		if synctest.Wait(); len(keysOf(&gone)) > 0 {
			t.Errorf("%v were evicted although no request waits for memory", keysOf(&gone))
		}
		m.acquire(3<<19, nil, nil)
		if synctest.Wait(); !slices.Equal(keysOf(&gone), []string{"first", "second"}) {
			t.Errorf("%v were evicted, want first and second", keysOf(&gone))
		}
	})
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
			s, _ := pipes(t)
			s.memory = newMemory(3_500_000)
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
			for full, limit := false, time.After(testMost); !full; {
				select {
				case <-time.After(time.Millisecond):
				case <-limit:
					t.Fatal("timed out: the waiting requests never used up the memory budget")
				}
				s.memory.mu.Lock()
				full = s.memory.left < 1e6
				s.memory.mu.Unlock()
			}
			good, _ := pipe(t, s)
			if a := roundTrip(good, largeProduce(1e6), kmsg.NewPtrProduceResponse()); a.Topics[0].Partitions[0].ErrorCode != 0 {
				t.Errorf("%+v", a)
			}
		})
	}
}

// TestStalledClients checks that a large Produce succeeds even if other clients have claimed the whole memory
// budget and then send nothing.
func TestStalledClients(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s, _ := pipes(t)
		s.memory = newMemory(2 << 20)
		var ends []chan struct{}
		for range 2 {
			r, ended := pipe(t, s)
			r.Write(append(binary.BigEndian.AppendUint32(nil, 1<<20), 0, 0, 0, 9))
			ends = append(ends, ended)
		}
		good, _ := pipe(t, s)
		a := kmsg.NewPtrProduceResponse()
		if a = roundTrip(good, largeProduce(100<<10), a); a.Topics[0].Partitions[0].ErrorCode != 0 {
			t.Errorf("%+v", a)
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
