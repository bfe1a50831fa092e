package browser

import (
	"testing"
)

// TestServerRestarts checks that the room page and the seat page report a lost connection, and reconnect when the
// server is back.
func TestServerRestarts(t *testing.T) {
	t.Parallel()
	s := serve(t)
	v := visit(t, s)
	stage, seat := v.open("/room/main"), v.open(longSeat)
	s.untilShares(6)
	stage.expectOutage()
	seat.expectOutage()

	// Open the console while the server is up, because its code is loaded on first use.
	stage.console()
	s.stop()
	seat.untilText("The room cannot be reached.")
	seat.until("a banner says that it tries again", `partitaTest.find("[role=status]")?.innerText.includes("Reconnecting")`)
	stage.until("the room's page says so too", `partitaTest.find("[role=status]")?.innerText.includes("Reconnecting")`)
	stage.line("show groups")
	stage.check("a line is refused with the reason", `partitaTest.find(".console .wrong", "no connection")`)

	for _, b := range []*tab{stage, seat} {
		b.audit("while the room is away")
	}

	s.restart()
	s.untilShares(6)
	seat.untilText("You own 6 of 6 partitions.")
	stage.until("the room's page shows the tab, and no banner", `!partitaTest.find("[role=status]", "Reconnecting") && `+shares(6))
	s.script("main", "send orders hello key=k")
	seat.untilProcessed(1)
}

// TestExtraClassGoesOn checks a consumer tab that uses the KIP-848 protocol. The tab must rejoin and continue to read
// after the command "class restart" and after a server restart.
func TestExtraClassGoesOn(t *testing.T) {
	t.Parallel()
	s := serve(t)
	seat := visit(t, s).open(longSeat)
	seat.expectOutage()
	s.untilShares(6)
	s.script("main", "group protocol billing consumer", "send orders before key=k")
	seat.untilProcessed(1)

	presenter := visit(t, s).open("/room/main")
	presenter.expectOutage()
	presenter.line("class restart")
	s.untilShares(6)
	s.script("main", "send orders after key=k") // This record gets the same offset as the first record.
	seat.untilProcessed(2)
	presenter.check("the console does not report a lost connection", "!"+says("connection was lost"))

	s.stop()
	s.restart()
	s.script("main", "send orders last key=k")
	seat.untilProcessed(3)
	seat.untilText("You own 6 of 6 partitions.")
}

// expectOutage allows the errors that a page logs while its server is down.
func (b *tab) expectOutage() {
	b.watch.expect("WebSocket connection to")
	b.watch.expect("ERR_CONNECTION_REFUSED")
}

// TestExtraRoomBeginsAgain restarts a server that has a configured key. The room runs its start script again, a seat
// reconnects with its name, and the presenter keeps her role.
func TestExtraRoomBeginsAgain(t *testing.T) {
	t.Parallel()
	s := serveAs(&server{t: t, reach: school, key: "a key that somebody chose", scripts: map[string]string{"": "topic create orders partitions=4"}})
	her := visit(t, s).present(s.link)
	his := visit(t, s).on(phone).open("/room/main/seat?name=Hana")
	his.untilText("You own 4 of 4 partitions.")
	her.expectOutage()
	his.expectOutage()
	s.stop()
	his.untilText("The room cannot be reached.")
	her.untilText("Reconnecting")
	s.restart()
	his.untilText("You own 4 of 4 partitions.")
	his.checkText("You are Hana.")
	her.until("she is connected again", "!"+says("Reconnecting"))
	her.play("topic create hers")
}
