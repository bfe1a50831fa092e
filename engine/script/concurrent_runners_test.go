package script_test

import (
	"sync"
	"testing"

	"partita/engine/console"
)

// TestRunnersSideBySide runs several runners concurrently, as rooms do. With the race detector, it checks that
// their shared tables are initialized safely on first use.
func TestRunnersSideBySide(t *testing.T) {
	var all sync.WaitGroup
	for range 4 {
		all.Go(func() {
			r := newRunner()
			if _, list := console.Complete(r.World, "kafka-top"); len(list) != 1 {
				t.Errorf("completing kafka-top: got %v, want one candidate", list)
			}
			if _, err := r.Run("kafka-topics --list"); err != nil {
				t.Error(err)
			}
		})
	}
	all.Wait()
}
