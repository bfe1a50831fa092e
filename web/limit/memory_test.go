package limit

import (
	"errors"
	"slices"
	"strconv"
	"testing"
	"testing/synctest"
	"time"
)

const mib = 1 << 20

// budget is a door with 4 MiB for requests, of which large requests can use 3 MiB.
type budget struct {
	*Door
	evicted names
}

func newBudget() *budget {
	return &budget{Door: newDoor(func(b *Budgets) { b.RequestMemory = 4 * mib })}
}

// hold opens an account that keeps the given number of bytes reserved until the account is evicted.
func (b *budget) hold(name string, bytes int) (a *Account) {
	a = b.OpenAccount(participant("attacker", name), func(error) { b.evicted.add(name); a.Close() })
	a.Claim(bytes, nil)
	return a
}

func (b *budget) wantEvicted(t *testing.T, want ...string) {
	t.Helper()
	got := b.evicted.drain()
	if slices.Sort(got); !slices.Equal(got, want) {
		t.Errorf("got the evicted connections %v, want %v", got, want)
	}
}

// TestEveryByteCounts checks that small requests count against the memory budget too. A quarter of the budget must
// be reserved for them, and a tiny request must never wait.
func TestEveryByteCounts(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		b, began := newBudget(), time.Now()
		b.hold("large", 2*mib)
		b.hold("medium", mib)
		for range mib / smallBytes {
			b.hold("small", smallBytes)
		}
		b.hold("tiny", 100)
		if got := b.RequestBytes(); got != 4*mib+100 || time.Since(began) > 0 {
			t.Errorf("got %d bytes after %v, want 4 MiB and 100 bytes without a wait", got, time.Since(began))
		}
		b.hold("one too many", smallBytes)
		if time.Since(began) != evictAfter {
			t.Errorf("a claim beyond the budget waited %v, want evictAfter", time.Since(began))
		}
		b.wantEvicted(t, "large")
	})
}

// TestStalledConnections checks that slow senders keep their memory until another request needs it. The door must
// then evict no more senders than necessary, and must keep a sender that is fast enough.
func TestStalledConnections(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		b := newBudget()
		fast, slow := b.hold("fast", mib), b.hold("slow", mib)
		b.hold("silent", mib)
		for range 80 {
			time.Sleep(time.Second / 8)
			fast.Received(mib / 4)
			slow.Received(mib / 16)
		}
		b.wantEvicted(t)
		began := time.Now()
		b.hold("first", mib)
		b.wantEvicted(t, "silent")
		b.hold("second", mib)
		b.wantEvicted(t, "slow")
		if time.Since(began) > 0 {
			t.Errorf("the claims waited %v, want stalled connections to be evicted at once", time.Since(began))
		}
	})
}

// TestReleaseWakesClaim checks that a claim is granted as soon as memory is released, even if the request is larger
// than the whole budget.
func TestReleaseWakesClaim(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		b, began := newBudget(), time.Now()
		first := b.hold("first", 100*mib)
		time.AfterFunc(time.Millisecond, func() { first.Release(100 * mib) })
		b.hold("second", 100*mib).Release(100 * mib)
		if time.Since(began) != time.Millisecond || b.RequestBytes() != 0 {
			t.Errorf("got a wait of %v and %d bytes left, want 1 ms and 0", time.Since(began), b.RequestBytes())
		}
	})
}

// TestModestGuestsGoFirst lets an attacker with one cookie queue hundreds of requests for memory. An honest guest
// must not wait longer than one eviction takes. The test covers an honest guest at another address, and one at the
// attacker's address.
func TestModestGuestsGoFirst(t *testing.T) {
	for _, honest := range []Guest{participant("home", "ann"), participant("school", "ann")} {
		synctest.Test(t, func(t *testing.T) {
			b, gone := newBudget(), make(chan struct{})
			for range 300 {
				var a *Account
				a = b.OpenAccount(participant("school", "eve"), func(error) { a.Close() })
				go a.Claim(mib/2, gone)
			}
			synctest.Wait()
			began := time.Now()
			if err := b.OpenAccount(honest, func(error) {}).Claim(mib, nil); err != nil || time.Since(began) > evictAfter {
				t.Errorf("%v got %v after %v, want memory within evictAfter", honest, err, time.Since(began))
			}
			close(gone)
		})
	}
}

// TestGrowingRequestsDoNotDeadlock checks requests that hold memory while they wait for more. The door must evict
// them, and must refuse a request that can never fit.
func TestGrowingRequestsDoNotDeadlock(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		b, results := newBudget(), make(chan error)
		var accounts []*Account
		for i := range 3 {
			accounts = append(accounts, b.OpenAccount(participant("school", strconv.Itoa(i)), func(error) {}))
			accounts[i].Claim(mib, nil)
		}
		for _, a := range accounts {
			go func() {
				err := a.Claim(mib, nil)
				a.Close()
				results <- err
			}()
		}
		if err := errors.Join(<-results, <-results, <-results); !errors.Is(err, ErrMemory) || b.RequestBytes() != 0 {
			t.Errorf("got %v and %d bytes left, want ErrMemory for a request and 0 bytes", err, b.RequestBytes())
		}
		if err := b.hold("greedy", 2*mib).Claim(2*mib, nil); !errors.Is(err, ErrMemory) {
			t.Errorf("a connection that needs the whole budget got %v, want ErrMemory", err)
		}
	})
}

func TestClaimAllocatesNothing(t *testing.T) {
	a := newBudget().hold("producer", 0)
	if n := testing.AllocsPerRun(100, func() { a.Claim(mib, nil); a.Received(mib); a.Release(mib) }); n != 0 {
		t.Errorf("got %v allocations for a request that fits, want 0", n)
	}
}

// BenchmarkClaim measures the door's cost for one Kafka request.
func BenchmarkClaim(b *testing.B) {
	for _, size := range []int{200, mib} {
		b.Run(strconv.Itoa(size), func(b *testing.B) {
			a := newBudget().hold("producer", 0)
			for b.Loop() {
				a.Claim(size, nil)
				a.Received(size)
				a.Release(size)
			}
		})
	}
}
