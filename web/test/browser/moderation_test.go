package browser

import (
	"strings"
	"testing"

	"partita/web"
)

// TestOrderInTheRoom checks that a presenter can rename, mute and remove a participant with the buttons in the
// member's drawer. The participant's seat page and room page must show which presenter did it.
func TestOrderInTheRoom(t *testing.T) {
	t.Parallel()
	s := &server{t: t, reach: web.Reach{Hosts: []string{"kafka.school.example"}}}
	s.start("127.0.0.1:0")
	t.Cleanup(func() { s.stop() })
	her := visit(t, s).open(strings.TrimPrefix(s.link, s.url))
	her.until("the link's secret is in the form", `document.querySelector("[name=key]")?.value`)
	her.fill("input", "name", "Weber")
	her.click("button", "Present")
	her.untilMoving()

	he := visit(t, s).on(phone)
	seat := he.open("/room/main/seat?name=Donkey")
	seat.untilText("You own 6 of 6 partitions.")
	page := he.open("/room/main?view=records")
	page.untilMoving()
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
	her.picture(t, "order-drawer", screen{1280, 720}, "light")
	page.bringToFront()
	page.click("button", "Send a record")
	page.untilText("Weber (presenter) does not let you send records now. Any presenter can allow it again")
	page.picture(t, "order-muted", phone, "dark")

	her.bringToFront()
	her.click(".drawer button", "Remove")
	seat.bringToFront()
	seat.untilText("Weber (presenter) took you out of the group. Press Start again to come back.")
	seat.picture(t, "order-removed", phone, "light")
	seat.click("button", "Start again")
	seat.untilText("You own 6 of 6 partitions.")
}
