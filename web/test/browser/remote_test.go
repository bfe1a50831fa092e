package browser

import (
	"strings"
	"testing"
)

// TestExtraRemote checks the presenter's remote control on a phone. The presenter points at a member, puts the room on
// hold and picks a participant. Then she freezes, unfreezes and removes a participant's consumer, and restarts the
// room.
func TestExtraRemote(t *testing.T) {
	t.Parallel()
	s := serveClass(t)
	remote := visit(t, s).on(phone).present(s.link)
	remote.until("it is a remote", `document.querySelector("partita-class.remote footer .primary")`)
	remote.untilText("Nobody has taken a seat yet.")

	guest := visit(t, s).open("/room/main")
	zoe := visit(t, s).on(phone).open("/room/main/seat?name=Zoe")
	zoe.until("the seat is taken", `document.querySelector(".seat-bar")`)
	remote.until("she is in the list", `partitaTest.find(".people button", "Zoe")`)
	remote.audit("the remote of a room")
	remote.click(".people button", "Zoe")

	remote.click("button", "Look here")
	guest.until("the guest sees whom the presenter means", `document.querySelector(".drawer .name")?.textContent === "Zoe"`)
	remote.click("button", "Everybody looks at this. Stop")
	guest.until("that is over", `!document.querySelector(".drawer .name")`)

	remote.click("button", "Hold everything")
	guest.untilText("Look at the presenter.")
	zoe.untilText("Look at the presenter.")
	remote.click("button", "Go on")
	guest.until("the room is back", `!document.querySelector("partita-class")`)

	remote.click("button", "Somebody at random")
	zoe.untilText("It's your turn!")
	guest.untilText("is asked.")
	remote.click("button", "Go on")
	zoe.until("the seat is back", `document.querySelector(".seat-bar")`)

	remote.click(".people .choices-row button", "Freeze")
	zoe.until("it says who froze it", `/^The presenter froze your consumer \d+ s ago\./.test(document.querySelector(".lead")?.innerText) && !document.querySelector(".seat-bar button")`)
	zoe.audit("a seat that a presenter has frozen")
	remote.click(".people .choices-row button", "go on")
	zoe.untilText("You own 6 of 6 partitions.")

	remote.click(".people .choices-row button", "Remove")
	zoe.untilText("took you out of the group")
	zoe.click(".seat-bar button", "Start again")
	zoe.untilText("You own 6 of 6 partitions.")

	remote.click("button", "Start the room again")
	remote.click("button", "Really?")
	zoe.until("she is in the new room", `document.querySelector(".say").textContent.includes("You joined the group.") && document.querySelectorAll(".partitions li").length === 6`)
	remote.click("button", "Show the room")
	remote.until("the room has its own page, too", `!document.querySelector("partita-class") && document.querySelector("partita-stage .is-reads")`)
	remote.click(".of-run button", "Remote")
	remote.until("there is a way back", `document.querySelector("partita-class.remote footer .primary")`)
}

// TestExtraOrderInTheRoom checks that a presenter can rename, mute and remove a participant with the buttons in the
// member's drawer. The participant's seat page and room page must show which presenter did it.
func TestExtraOrderInTheRoom(t *testing.T) {
	t.Parallel()
	s := serveClass(t)
	her := visit(t, s).open(strings.TrimPrefix(s.link, s.url))
	her.fill("input", "name", "Weber")
	her.click("button", "Present")

	he := visit(t, s).on(phone)
	seat := he.open("/room/main/seat?name=Donkey")
	seat.untilText("You own 6 of 6 partitions.")
	page := he.open("/room/main")
	page.until("he finds nothing to keep order with", `partitaTest.find("button", "Send a record") && !partitaTest.find("button", "Mute")`)

	her.bringToFront()
	her.inspectMember()
	her.fill(".drawer input", "name", "Tom")
	her.click(".drawer button", "Rename")
	seat.bringToFront()
	seat.untilText("Weber (presenter) calls you Tom now.")
	seat.until("his tab has the name", hasTitle("Tom (6) · room main"))

	her.bringToFront()
	her.untilText("Tom")
	her.inspectMember()
	her.click(".drawer button", "Mute")
	her.until("she can undo it", `partitaTest.find(".drawer button", "Unmute")`)
	her.audit("whom she muted")
	page.bringToFront()
	page.click("button", "Send a record")
	page.click("partita-forms button", "Send the record")
	page.untilText("Weber (presenter) does not let you send records now. Any presenter can allow it again")

	her.bringToFront()
	her.click(".drawer button", "Remove")
	seat.bringToFront()
	seat.untilText("Weber (presenter) took you out of the group. Press Start again to come back.")
	seat.click("button", "Start again")
	seat.untilText("You own 6 of 6 partitions.")
}
