//go:build mutants

package simtest

import (
	"strings"
	"testing"

	"partita/engine/cluster"
)

// firstLine leaves out the stack trace of a panic.
func firstLine(err error) string {
	line, _, _ := strings.Cut(err.Error(), "\n")
	return line
}

// TestMutants enables each planted bug in turn, and checks that one of the first 1000 seeds finds it. The script of
// that seed must fail in the same way.
func TestMutants(t *testing.T) {
	for n := 1; n <= cluster.Bugs; n++ {
		cluster.Plant(n)
		found := false
		for seed := uint64(1); seed <= 1000 && !found; seed++ {
			r := Run(seed, Options{})
			if r.Err == nil {
				continue
			}
			cluster.Plant(0)
			right := Run(seed, Options{})
			cluster.Plant(n)
			if right.Err == nil { // the seed passes without the bug, so the bug caused the failure
				t.Logf("bug %d: seed %d: %.120v", n, seed, r.Err)
				found = true
				if _, err := replay(Run(seed, Options{Keep: true}).Script); err == nil || firstLine(err) != firstLine(r.Err) {
					t.Errorf("bug %d: seed %d fails with %q, but its script ends with: %v", n, seed, firstLine(r.Err), err)
				}
			}
		}
		if !found {
			t.Errorf("no seed finds bug %d of testdata/bugs.txt: add a fault or a check to the swarm that exposes it", n)
		}
	}
	cluster.Plant(0)
}
