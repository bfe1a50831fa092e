package browser

import (
	"strings"
	"testing"
)

// TestServerRestarts checks that the room page and the seat page report a lost connection, and reconnect when the
// server is back.
func TestServerRestarts(t *testing.T) {
	t.Parallel()
	s := serve(t)
	v := visit(t, s)
	stage, seat := v.open("/room/main"), v.open(quick)
	stage.untilMoving()
	s.untilShares(6)
	for _, b := range []*tab{stage, seat} {
		b.watch.expect("WebSocket connection to")
	}

	// Open the console while the server is up, because its code is loaded on first use.
	stage.console()
	s.stop()
	seat.untilText("The room cannot be reached.")
	seat.until("a banner says that it tries again", `partitaTest.find("[role=status]")?.innerText.includes("Reconnecting")`)
	stage.until("the room's page says so too", `partitaTest.find("[role=status]")?.innerText.includes("Reconnecting")`)
	// The code for completions is loaded on first use, which fails while the server is down.
	stage.watch.expect("ERR_CONNECTION_REFUSED")
	stage.click(".console input", "A line of script")
	stage.typeKeys("show groups\r")
	stage.until("a line is refused with the reason", `partitaTest.find(".console .wrong", "no connection")`)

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

// TestClassGoesOn checks a consumer tab that uses the KIP-848 protocol. The tab must rejoin and continue to read
// after the command "class restart" and after a server restart.
func TestClassGoesOn(t *testing.T) {
	t.Parallel()
	s := serve(t)
	seat := visit(t, s).open(quick)
	seat.watch.expect("WebSocket connection to")
	seat.watch.expect("ERR_CONNECTION_REFUSED")
	s.untilShares(6)
	s.script("main", "group protocol billing consumer", "send orders before key=k")
	seat.untilProcessed(1)

	presenter := visit(t, s).open("/room/main")
	presenter.watch.expect("WebSocket connection to")
	presenter.watch.expect("ERR_CONNECTION_REFUSED")
	presenter.untilMoving()
	presenter.line("class restart")
	s.untilShares(6)
	s.script("main", "send orders after key=k") // This record gets the same offset as the first record.
	seat.untilProcessed(2)
	var console string
	if presenter.eval(&console, `document.querySelector(".console").innerText`); strings.Contains(console, "connection was lost") {
		t.Errorf("the console reports the room's restart as a lost connection: %s", console)
	}

	s.stop()
	s.restart()
	s.script("main", "send orders last key=k")
	seat.untilProcessed(3)
	seat.untilText("You own 6 of 6 partitions.")
}
