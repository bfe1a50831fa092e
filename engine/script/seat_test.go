package script

import (
	"testing"

	"partita/engine/sim"
)

func init() { EnableSeatVerbs() }

// TestSeatsAreOfRooms checks that the seat verbs fail with a clear error outside a live room.
func TestSeatsAreOfRooms(t *testing.T) {
	r := NewStandalone(1, NewTestConsole(), sim.Limits{})
	for _, line := range []string{"seat remove Hana", "seat mute all", "seat limit 3"} {
		if _, err := r.Run(line); err == nil || err.Error() != "Only a live room has seats." {
			t.Errorf("%s: got error %v, want \"only a live room has seats\"", line, err)
		}
	}
}
