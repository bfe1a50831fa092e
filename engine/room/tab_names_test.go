package room_test

import (
	"testing"

	"partita/engine/script"
)

// TestFriendlyNames checks that tabs without a name get unique names, and that users who ask at the same time get
// different suggestions.
func TestFriendlyNames(t *testing.T) {
	h := newHall(t)
	suggested := map[string]bool{}
	for range 30 {
		suggested[h.r.SuggestName()] = true
	}
	if len(suggested) != 30 || suggested[""] {
		t.Errorf("got %d distinct suggestions, want 30: %v", len(suggested), suggested)
	}
	seats := map[string]bool{}
	for range 70 {
		c := h.takeSeat("")
		h.run(50)
		name, _ := h.r.Tab(c.session)
		seats[name] = true
	}
	if len(seats) != 70 || !seats["Otter"] || !seats["Otter 2"] || seats[""] {
		t.Errorf("got %d distinct seat names, want 70, including Otter and Otter 2: %v", len(seats), seats)
	}
	if name := h.r.SuggestName(); seats[name] {
		t.Errorf("the suggested name %s is already taken", name)
	}
	if got := script.FreeName("Kim", func(name string) bool { return name == "Kim" || name == "Kim 2" }); got != "Kim 3" {
		t.Errorf("got name %s for a third Kim, want Kim 3", got)
	}
}
