// Package testkit helps tests that use real time and real ports. It has a wait for a condition, reserved ports, and
// two clients of a room: a viewer, and a tab that is a consumer.
package testkit

import (
	"testing"
	"time"
)

// WaitTimeout limits every wait.
const WaitTimeout = 60 * time.Second

// Until calls the condition function every 20 ms until it returns true. After the timeout (WaitTimeout), it
// fails the test with the given description.
func Until(t testing.TB, what string, so func() bool) {
	t.Helper()
	tick := time.NewTicker(20 * time.Millisecond)
	defer tick.Stop()
	for late := time.After(WaitTimeout); !so(); {
		select {
		case <-tick.C:
		case <-late:
			t.Fatalf("timed out waiting for this condition: %s", what)
		}
	}
}
