package host

import (
	"testing"
	"testing/synctest"
	"time"
)

// TestBusyRoomsGetTheirTurn checks that a room with a high load waits for rooms with a low load, but is not
// starved by them.
func TestBusyRoomsGetTheirTurn(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		turns := newTurns(1)
		served := make(chan time.Duration, 1)
		began := time.Now()
		turns.acquire(0)
		go func() {
			turns.acquire(100 * time.Millisecond)
			served <- time.Since(began)
			turns.release()
		}()
		for range 3 { // three rooms with no load keep the queue full
			go func() {
				for time.Since(began) < time.Second {
					turns.acquire(0)
					time.Sleep(5 * time.Millisecond)
					turns.release()
				}
			}()
		}
		synctest.Wait()
		turns.release()
		if after := <-served; after < 90*time.Millisecond || after > 150*time.Millisecond {
			t.Errorf("the room with a load of 100 ms got its turn after %v, want 90 to 150 ms", after)
		}
		time.Sleep(2 * time.Second) // let the other goroutines finish
	})
}
