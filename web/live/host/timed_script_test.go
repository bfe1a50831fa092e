package host

import (
	"errors"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"partita/engine/kafka/protocol"
	"partita/engine/room"
)

func TestParseTimedRefuses(t *testing.T) {
	for text, want := range map[string]string{
		"advance 1s\nbroker crahs 101":          "line 2: broker crahs is not a command",
		"# a comment\n\nbroker crash":           "line 3: ",
		"advance soon":                          "line 1: advance needs",
		"settle":                                "line 1: This room follows the wall clock",
		"advance 1s\n    broker crash 101":      "line 1: The indented text",
		"broker stop 101\n    broker start 101": "line 1: The indented text",
	} {
		if _, err := ParseTimed(text); err == nil || !strings.HasPrefix(err.Error(), want) {
			t.Errorf("ParseTimed(%q) returned %v, want an error that begins with %q", text, err, want)
		}
	}
}

// idleClient is a Client that ignores every call.
type idleClient struct{}

func (idleClient) Reply(*protocol.Reply) {}
func (idleClient) Disturbed(bool)        {}
func (idleClient) End(error)             {}

// TestRunTimed checks that the time of a script begins with the first Kafka client, and that a failed line ends the
// script with an error.
func TestRunTimed(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		rooms, _ := open(t)
		h := visit(t, rooms, MainCode)
		lines, err := ParseTimed("advance 2s\ntopic create a\n# later\nadvance 1s\nadvance 2s\ntopic create b\nbroker crash 999\ntopic create c\n")
		if err != nil {
			t.Fatal(err)
		}
		ended := make(chan error, 1)
		go func() { ended <- h.RunTimed(t.Context(), lines) }()
		expect := func(after time.Duration, want string) {
			t.Helper()
			<-time.After(after)
			got := ""
			for _, name := range []string{"a", "b", "c"} {
				if results, _ := h.Script("show topic " + name); results[0].Error == "" {
					got += name
				}
			}
			if got != want {
				t.Errorf("the room has the topics %q, want %q", got, want)
			}
		}
		expect(time.Minute, "")
		for range 2 {
			if _, err := h.Join(idleClient{}, room.Visitor{}); err != nil {
				t.Fatal(err)
			}
		}
		expect(1900*time.Millisecond, "")
		expect(200*time.Millisecond, "a")
		expect(2800*time.Millisecond, "a")
		expect(200*time.Millisecond, "ab")
		if wrong, ok := errors.AsType[*room.WrongLine](<-ended); !ok || wrong.Line != 7 {
			t.Errorf("RunTimed returned %v, want an error for line 7", wrong)
		}
	})
}
