package limit

import (
	"strconv"
	"sync"
	"testing"
	"testing/synctest"
	"time"
)

// flood keeps n requests of the given cost in the queue. The callback guest returns the sender of request number k
// on connection i. The returned function stops the flood and returns the number of requests that were served.
func flood(q *Queue, n, bytes int, cost time.Duration, guest func(i, k int) Guest) (stop func() int) {
	var all sync.WaitGroup
	done, served := make(chan struct{}), make([]int, n)
	for i := range n {
		all.Go(func() {
			for ; ; served[i]++ {
				turn := q.Enter(guest(i, served[i]), bytes)
				select {
				case <-done:
					turn.Leave()
					return
				case <-time.After(cost):
					turn.Leave()
				}
			}
		})
	}
	return func() (total int) {
		close(done)
		all.Wait()
		for _, n := range served {
			total += n
		}
		return total
	}
}

// TestModestGuestWaitsOneTurn checks that a guest with cheap requests waits only briefly behind 200 expensive
// requests, whatever their sender. In a first-come, first-served queue, the guest would wait for all 200.
func TestModestGuestWaitsOneTurn(t *testing.T) {
	const cost = 10 * time.Millisecond
	for name, attacker := range map[string]func(i, k int) Guest{
		"another address":         func(i, k int) Guest { return participant("elsewhere", strconv.Itoa(i*1000+k)) },
		"many addresses":          func(i, _ int) Guest { return participant(strconv.Itoa(i), "") },
		"one browser next door":   func(int, int) Guest { return participant("school", "eve") },
		"many browsers next door": func(i, _ int) Guest { return participant("school", strconv.Itoa(i)) },
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				q := NewQueue(1)
				defer flood(q, 200, 0, cost, attacker)()
				time.Sleep(500 * cost)
				var waited time.Duration
				for range 100 {
					began := time.Now()
					turn := q.Enter(participant("school", "ann"), 0)
					waited += time.Since(began)
					time.Sleep(10 * time.Microsecond)
					turn.Leave()
					time.Sleep(33 * time.Millisecond)
				}
				if waited > 100*5*cost {
					t.Errorf("the modest guest waited %v on average, want a few turns of %v", waited/100, cost)
				}
			})
		})
	}
}

// TestNewCookiesDoNotHelp checks that a small request overtakes large requests, even if each large request uses a
// new browser id.
func TestNewCookiesDoNotHelp(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		const cost = 10 * time.Millisecond
		q := NewQueue(1)
		defer flood(q, 200, 512<<10, cost, func(i, k int) Guest { return participant("school", strconv.Itoa(i*1000+k)) })()
		time.Sleep(500 * cost)
		began := time.Now()
		q.Enter(participant("school", "ann"), 3).Leave()
		if waited := time.Since(began); waited > 2*cost {
			t.Errorf("a request of 3 bytes waited %v, want at most two turns of %v", waited, cost)
		}
	})
}

// TestAddressesShareEqually checks that an address with many cheap requests and an address with few expensive
// requests get the same time, so that neither starves.
func TestAddressesShareEqually(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		q := NewQueue(1)
		stopCheap := flood(q, 50, 0, time.Millisecond, func(i, _ int) Guest { return participant("school", strconv.Itoa(i)) })
		stopExpensive := flood(q, 2, 0, 20*time.Millisecond, func(int, int) Guest { return participant("home", "") })
		time.Sleep(4 * time.Second)
		if cheap, expensive := stopCheap(), 20*stopExpensive(); cheap < 1800 || expensive < 1800 {
			t.Errorf("the addresses got %d ms and %d ms of 4 s, want about half each", cheap, expensive)
		}
	})
}

// BenchmarkTurn measures the door's cost for one packet while no other guest waits.
func BenchmarkTurn(b *testing.B) {
	q, g := NewQueue(1), participant("school", "ann")
	for b.Loop() {
		q.Enter(g, 3).Leave()
	}
}
