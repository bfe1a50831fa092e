package host

import (
	"strconv"
	"testing"

	"partita/engine/protocol"
	"partita/engine/room"
)

// deafClient is a Kafka client that ignores its replies.
type deafClient struct{}

func (deafClient) Reply(*protocol.Reply) {}
func (deafClient) Disturbed(bool)        {}
func (deafClient) End(error)             {}

// TestClientIDsAreForgotten lets one connection change its client id thousands of times in one turn. The room must
// remember only a bounded number of these clients.
func TestClientIDsAreForgotten(t *testing.T) {
	rooms, _ := open(t)
	h := visit(t, rooms, "main")
	s, err := h.Join(deafClient{}, room.Visitor{Host: schoolAddress, Standing: room.Participant})
	if err != nil {
		t.Fatal(err)
	}
	h.At(s, func(d Desk) {
		for i := range 3 * absentMost {
			d.Submit(protocol.FirstBroker, 1, &protocol.Authenticate{Principal: "User:eve", ClientID: strconv.Itoa(i)})
		}
		if n := len(h.clients); n > absentMost+2 {
			t.Errorf("the room remembers %d clients, want about absentMost", n)
		}
	})
}
