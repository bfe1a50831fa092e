package browser

import (
	"fmt"
	"testing"
)

// hasTitle returns a JavaScript expression that is true when the document has the given title.
func hasTitle(title string) string { return `document.title === ` + quote(title) }

// TestExtraSeatTellsTheTruth checks that a seat accepts a name in any writing system. It also checks that each tab's
// title shows how many partitions the tab owns, even while the tab is in the background.
func TestExtraSeatTellsTheTruth(t *testing.T) {
	t.Parallel()
	s := serve(t)
	room := visit(t, s).open("/room/main")
	t.Log("nobody has a seat: the room says so in full, and invites")
	room.untilText("A browser tab can be such a consumer")

	seat := room.visitor.open("/room/main/seat?name=")
	seat.untilText("What is your name?")
	seat.check("the form suggests a name", `document.querySelector(".naming input").value`)
	seat.audit("the form for the name")
	seat.fill(".naming input", "", "李雷")
	seat.click("button", "Join")
	seat.untilText("You own 6 of 6 partitions.")
	if name := seat.seatName(); name != "李雷" {
		t.Errorf("got seat name %q, want 李雷", name)
	}
	seat.until("its title is right", hasTitle("李雷 (6) · room main"))

	t.Log("another one comes and goes before it")
	other := room.visitor.open(longSeat + "&name=Chlo%C3%A9")
	other.bringToFront()
	other.until("half is Chloé's", hasTitle("Chloé (3) · room main"))
	seat.until("the title behind is right", hasTitle("李雷 (3) · room main"))
	other.close()
	seat.until("the title behind is right again", hasTitle("李雷 (6) · room main"))

	t.Log("the room opens beside the seat, which stays in its group")
	seat.bringToFront()
	seat.click(".seat-bar .more", "")
	watching := seat.followNewTab("watching", func() { seat.click("a", "Watch the room") })
	watching.untilText("李雷")
	s.untilShares(6)

	t.Log("frozen, it says so")
	seat.bringToFront()
	seat.click("button", "Freeze")
	seat.until("the title says it", hasTitle("李雷 (frozen) · room main"))
}

// TestExtraRoomOnAProjector checks that the projector view shows thirty members, and a QR code that phones can follow.
func TestExtraRoomOnAProjector(t *testing.T) {
	t.Parallel()
	s := serve(t)
	lines := []string{"topic partitions orders 24", "producer add p1 topic=orders rate=20/s keys=truck-10..truck-99"}
	for i := range 30 {
		lines = append(lines, fmt.Sprintf("consumer add member-%d group=billing topics=orders heartbeat.interval.ms=500", i))
	}
	s.script("main", lines...)
	room := visit(t, s).on(screen{1920, 1080}).open("/room/main")
	room.eval(nil, `document.activeElement.blur()`)
	room.typeKeys("p")
	room.until("every partition has its owner, and six members have none", `document.querySelectorAll(".projector [data-id^=cell].is-bar").length === 24 &&
		[...document.querySelectorAll(".projector [data-id^=kind]")].filter((e) => e.textContent === "idle").length === 6`)
	room.click(".projector a", "QR code")
	room.until("no code leads to an address that phones cannot reach", `!document.querySelector(".join .qr") && document.querySelector(".join").innerText.includes("--addr")`)
	room.eval(nil, `document.querySelector("partita-app").setAttribute("others", "http://192.0.2.7:8080")`)
	room.until("the code leads where others find the server", `document.querySelector(".join .qr")?.href === "http://192.0.2.7:8080/room/main/seat?name=" &&
		document.querySelector(".join .qr path").getAttribute("d").length > 1000 && document.querySelector(".join dl")`)
	room.audit("with the way into it")
	room.click(".projector a", "Hide the code")
	s.script("main", "consumer crash member-0")
	room.untilText("member-0 crashed.\nNobody reads partition")
	room.click("a", "Back to the room")
	room.until("the room is back", `!document.querySelector(".projector") && document.querySelector(".headline").checkVisibility({ visibilityProperty: true })`)
}

// TestExtraPageOlderThanItsServer checks that an open page offers a reload when one of its scripts no longer exists, as
// happens after a server upgrade.
func TestExtraPageOlderThanItsServer(t *testing.T) {
	t.Parallel()
	b := playground(t)
	b.watch.expect("the server responded with a status of 404")
	b.watch.expect("part-of-yesterday.js answered 404")
	b.eval(nil, `void import("/asset/part-of-yesterday.js")`)
	b.untilText("The server has been updated since")
	b.click("[role=alert] button", "Reload")
	b.check("it is a new page", `!document.querySelector("[role=alert]")`)
}

// TestExtraTabMenu makes a tab a static member and moves it to a second group, in a room in its opening state.
func TestExtraTabMenu(t *testing.T) {
	t.Parallel()
	s := serve(t)
	s.script("main", "room open")
	wren := visit(t, s).on(screen{640, 400}).open("/room/main/seat")
	wren.untilText("You joined the group. You took over partition 5 from Otter, at offset")
	wren.click(".seat-bar .more", "")
	wren.audit("with its menu")
	wren.click("#seat-menu button", "Keep its name (static member)")
	wren.until("it is static", `!document.querySelector("#seat-menu").textContent.includes("Keep its name")`)
	wren.click(".seat-bar .more", "")
	wren.click("#seat-menu button", "Join this group")
	wren.untilText("You own 6 of 6 partitions.")
	s.script("main", "expect group audit members=1")
}
