package browser

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/gorilla/websocket"

	"partita/engine/kafka/protocol"
	"partita/engine/room"
	"partita/engine/room/codec"
)

// floodWithSeats connects n tabs without cookies, as a script would. Each tab joins the group of the class.
func (s *server) floodWithSeats(n int) {
	s.t.Helper()
	for i := range n {
		conn, _, err := websocket.DefaultDialer.Dial("ws"+strings.TrimPrefix(s.url, "http")+"/room/main/socket", nil)
		if err != nil {
			s.t.Fatal(err)
		}
		s.t.Cleanup(func() { conn.Close() })
		join := &protocol.ConsumerGroupHeartbeat{Group: "billing", Member: fmt.Sprint("script-", i), RebalanceTimeoutMs: 60_000, Subscribed: true, Topics: []string{"orders"}, Owns: true}
		conn.WriteMessage(websocket.BinaryMessage, room.AppendHello(nil, room.Hello{Role: room.RoleTab, Key: fmt.Sprintf("%16d", i), Name: fmt.Sprint("A long strange name", i)}))
		go func() { // Join again regularly, so that the session does not time out on a slow machine.
			again := time.NewTicker(3 * time.Second)
			defer again.Stop()
			for conn.WriteMessage(websocket.BinaryMessage, codec.AppendCommand([]byte{room.ToCommand, 1, 0, 0, 0, 0, 0, 0, 0, 0}, join)) == nil {
				<-again.C
			}
		}()
	}
}

// TestExtraDoorOfAClass checks the presenter's buttons that close the room and remove newcomers, and their effect on
// the projector and the participants' tabs. It also checks "Look here" on the projector.
func TestExtraDoorOfAClass(t *testing.T) {
	t.Parallel()
	s := serveClass(t)
	remote := visit(t, s).on(phone).present(s.link)
	wall := visit(t, s).open("/room/main#projector-join")
	zoe := visit(t, s).on(phone).open("/room/main/seat?name=Zoe")
	zoe.untilText("You own 6 of 6 partitions.")

	remote.click(".people button", "Zoe")
	remote.click("button", "Look here")
	wall.until("the projector marks her window", `document.querySelector(".projector .pointed")?.dataset.id === "window Zoe"`)
	zoe.untilText("The presenter points at your consumer.")
	remote.click("button", "Everybody looks at this. Stop")

	s.floodWithSeats(70)
	wall.until("the names leave room for the partitions", `/^\+\d+$/.test(document.querySelector("[data-id^='name more']")?.textContent) &&
		document.querySelectorAll(".picture :is([data-id^='name owner'], [data-id^=unread])").length === 6`)
	remote.click("button", "Close the door")
	wall.untilText("The door is closed")
	late := visit(t, s).on(phone).open("/room/main/seat?name=Late")
	late.untilText("The presenter has closed the door.")
	remote.untilText("Closed, 1 waiting")

	s.script("main", "class remove 1h") // the button removes only those of the last minute, and the test can be slower
	zoe.untilText("Please wait at the door.")
	wall.until("nobody is left", `!document.querySelector(".picture [data-id^='name more']")`)
	remote.click("button", "Open the door")
	late.untilText("You own 3 of 6 partitions.")
	zoe.untilText("You own 3 of 6 partitions.")

}
