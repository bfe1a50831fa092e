package browser

import "testing"

// TestNightTogether plays a night (an on-call exercise) in a live room. The projector shows the presenter's
// commands and their output, and the phones ask where to look first. All screens must show the recovery of the
// service.
func TestNightTogether(t *testing.T) {
	t.Parallel()
	s := serve(t)
	wall := visit(t, s).open("/room/main#projector")
	wall.click("button", "Ask the class a question")
	wall.click("dialog.choose label", "Nobody can order")
	wall.click("dialog.choose button", "Begin with 1 question")
	wall.untilText("Tom, shop:")
	wall.untilText("OfflinePartitionsCount")
	wall.untilText("Leader: none")
	wall.audit("a night on the wall")
	wall.picture(t, "night-wall", screen{1920, 1080}, "light")
	wall.picture(t, "night-wall", screen{1280, 720}, "dark")

	zoe := visit(t, s).on(phone).open("/room/main/seat?name=Zoe")
	zoe.untilText("What would you look at first?")
	zoe.audit("a night on a phone")
	zoe.picture(t, "night-seat", phone, "light")
	remote := visit(t, s).on(phone).open("/room/main")
	remote.click("button", "A hint")
	wall.untilText("says who leads the partition")
	remote.picture(t, "night-remote", phone, "light")

	// One press must not end the night, and Escape in the console must not leave the projector view.
	remote.click("button", "End the night")
	remote.untilText("Press again to end the night")
	wall.eval(nil, `document.querySelector("partita-class partita-console input").dispatchEvent(new KeyboardEvent("keydown", { key: "Escape", bubbles: true }))`)
	wall.until("the projector view stays", `location.hash === "#projector"`)

	wall.fill("partita-class partita-console input", "", "broker start 101\r")
	wall.untilText("No space left on device")
	wall.fill("partita-class partita-console input", "", "broker disk-free 101\r")
	wall.fill("partita-class partita-console input", "", "broker start 101\r")
	remote.click("button", "Wait 5 minutes")
	zoe.untilText("Orders come in again")
	wall.untilText("Repaired after")
	wall.picture(t, "night-wall-done", screen{1920, 1080}, "light")
	remote.untilText("Repaired after")
	wall.click("button", "Show the repair")
	wall.click("button", "Finish")
	zoe.until("the seat is back", `document.querySelector(".seat-bar")`)
}
