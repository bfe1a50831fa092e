package room_test

import (
	"testing"

	"partita/engine/kafka/protocol"
	"partita/engine/room"
)

// TestSeatKeepsItsQuestion checks that a tab keeps showing the lesson's current question across a short reconnect,
// so that the participant's work is not lost. If the lesson ended during the disconnect, the tab must clear the
// question.
func TestSeatKeepsItsQuestion(t *testing.T) {
	seat, err := room.NewSeat("room=main\ngroup.id=billing\ntopics=orders")
	if err != nil {
		t.Fatal(err)
	}
	told := []string{}
	at := func(now protocol.Time, packets ...string) {
		t.Helper()
		for _, packet := range packets {
			if err := seat.Receive(now, []byte(packet)); err != nil {
				t.Fatal(err)
			}
		}
		seat.Tick(now)
		for packet := seat.Output(); packet != nil; packet = seat.Output() {
			if packet[0] == room.ToAsked {
				told = append(told, string(packet[1:]))
			}
		}
	}
	welcome, asked := string(append([]byte{room.FromWelcome}, make([]byte, 13)...)), string(rune(room.FromClass))
	at(1000, welcome, asked+"{1}")
	at(5000, welcome)
	at(5200, asked+"{2}")
	at(9000)
	if len(told) != 2 || told[1] != "{2}" {
		t.Fatalf("the page received the questions %q, want {1} and {2}", told)
	}
	at(20_000, welcome)
	at(21_000)
	if len(told) != 2 {
		t.Error("the seat cleared the question before the room had time to resend it")
	}
	if at(23_000); len(told) != 3 || told[2] != "" {
		t.Errorf("after the lesson ended, the page received %q, want an empty third message", told)
	}
}
