//go:build mutants

package swarm

import (
	"testing"

	"partita/engine"
)

// TestMutants enables each planted bug in turn, and checks that one of the first 1000 seeds finds it.
func TestMutants(t *testing.T) {
	for n := 1; n <= engine.Bugs; n++ {
		engine.Plant(n)
		found := false
		for seed := uint64(1); seed <= 1000 && !found; seed++ {
			r := Run(seed, Options{})
			if r.Err == nil {
				continue
			}
			engine.Plant(0)
			right := Run(seed, Options{})
			engine.Plant(n)
			if right.Err == nil { // the seed passes without the bug, so the bug caused the failure
				t.Logf("bug %d: seed %d: %.120v", n, seed, r.Err)
				found = true
			}
		}
		if !found {
			t.Errorf("no seed finds bug %d of testdata/bugs.txt: add a fault or a check to the swarm that exposes it", n)
		}
	}
	engine.Plant(0)
}
