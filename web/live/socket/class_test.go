package socket

import (
	"fmt"
	"os"
	"runtime"
	"testing"
	"testing/synctest"
	"time"

	"partita/engine/base/statetest"
	"partita/web/live/host"
)

// soak returns how long the soak test runs after its warm-up, in virtual time. It is PARTITA_SOAK if set, else one
// minute.
func soak(t *testing.T) time.Duration {
	text := os.Getenv("PARTITA_SOAK")
	if text == "" {
		return time.Minute
	}
	d, err := time.ParseDuration(text)
	if err != nil {
		t.Fatalf("PARTITA_SOAK must be a duration such as 30m or 1h: %v", err)
	}
	return d
}

// TestClassOf200 checks a room for memory and goroutine leaks. The room has up to 200 tabs as consumers, and tabs
// keep leaving and rejoining. Memory must not grow by more than a quarter, and the tabs' goroutines must end when
// all tabs have left.
func TestClassOf200(t *testing.T) {
	seats := int(statetest.Runs(200))
	long := soak(t)
	// The custody history reaches its limit after half an hour, and the recording (16 MB) after hours. A long soak
	// waits for the first. A short test allows for their growth, about 0.7 MB at this rate of records.
	settled, filling := 2*time.Minute, uint64(1_500_000)
	if long > 10*time.Minute {
		settled, filling = 40*time.Minute, 0
	}
	synctest.Test(t, func(t *testing.T) {
		s := start(t)
		main, _ := s.rooms.Find(host.MainCode)
		before := runtime.NumGoroutine()
		tabs := make([]*tab, seats)
		for i := range tabs {
			tabs[i] = s.takeSeat(fmt.Sprintf("pupil-%d", i))
		}
		if results, err := main.Script("topic config orders retention.ms=30000 segment.ms=10000\nproducer add p topic=orders rate=100/s"); err != nil || results[0].Error != "" {
			t.Fatal(err, results)
		}
		comeAndGo := func(d time.Duration) {
			for i := 0; d > 0; i, d = i+1, d-20*time.Second {
				one := &tabs[i%seats]
				(*one).close()
				*one = s.takeSeat(fmt.Sprintf("pupil-%d", i%seats))
				time.Sleep(20 * time.Second)
			}
			synctest.Wait()
		}
		// Reopen all tabs before measuring the memory. The tabs run in this process too, and each tab stores the
		// records that it has read.
		again := func() uint64 {
			for i, one := range tabs {
				one.close()
				tabs[i] = s.takeSeat(fmt.Sprintf("pupil-%d", i))
			}
			time.Sleep(20 * time.Second)
			synctest.Wait()
			return heap()
		}
		comeAndGo(settled)
		early, running := again(), runtime.NumGoroutine()
		comeAndGo(long)
		late := again()
		t.Logf("%.1f MB after %v, %.1f MB after %v more", float64(early)/1e6, settled, float64(late)/1e6, long)
		if limit := early + early/4 + filling; late > limit {
			t.Errorf("the heap grew from %d to %d bytes, want at most %d. Compare two heap profiles to find the leak", early, late, limit)
		}
		if now := runtime.NumGoroutine(); now != running {
			t.Errorf("got %d goroutines after the soak, want %d as before", now, running)
		}
		for _, one := range tabs {
			one.close()
		}
		time.Sleep(time.Minute)
		synctest.Wait()
		if now := runtime.NumGoroutine(); now > before {
			t.Errorf("got %d goroutines after all tabs left, want at most %d as before they joined", now, before)
		}
	})
}

// heap returns the allocated heap bytes after a garbage collection.
func heap() uint64 {
	// Collect twice, because a sync.Pool keeps unused objects through one collection. Pooled compressors would
	// distort the result: their number depends on scheduling, and each takes 0.8 MB.
	runtime.GC()
	runtime.GC()
	var m runtime.MemStats
	runtime.ReadMemStats(&m)
	return m.HeapAlloc
}
