package browser

import (
	"strings"
	"testing"

	"github.com/chromedp/chromedp/kb"
)

// wellAgain is a JavaScript expression that is true when an on-call exercise is over and the page shows the result
// and the cluster.
const wellAgain = `document.querySelector("partita-night dl") && document.querySelector("partita-stage").getBoundingClientRect().height > 100`

// TestExtraNight plays a night (an on-call exercise) alone. The user repairs the service in the console, and the
// cluster stays hidden until the service recovers. The link to the result must let another visitor replay the
// repair.
func TestExtraNight(t *testing.T) {
	t.Parallel()
	s := serve(t)
	b := visit(t, s).on(laptop).open("/learn/late-receipts")
	b.until("the first figures of the console", `document.querySelector("partita-console .table")`)
	b.until("the cluster is covered", `!document.querySelector("partita-stage").checkVisibility({ visibilityProperty: true })`)
	b.audit("somebody is on call")
	b.fill("partita-console input", "", "kafka-topics --list\r")
	b.fill("partita-console input", "", "producer set company-15 keys=item-1..item-99\r")
	b.repeatUntil("the night is over", wellAgain, func() {
		b.eval(nil, `partitaTest.find(".deck button", "Wait")?.click()`) // the night can end by itself at any moment
		b.untilDrawn()
		b.until("the judge is done", `!document.querySelector(".deck button:disabled")`)
	})
	b.audit("a night is over")
	b.until("looking is not trying", `document.querySelector("partita-night dl").textContent.includes("1thing tried")`)
	b.eval(nil, `navigator.clipboard.writeText = async (text) => { globalThis.copied = text; }`)
	b.click("partita-night button", "Copy the result")
	b.until("the result is copied", "globalThis.copied")
	var result string
	b.eval(&result, "copied")
	_, path, _ := strings.Cut(result, s.url)
	b.click(".deck button", "What else would have helped?")
	// The test does not wait for the results, because the trials of this busy night take many seconds.
	b.until("the author's trap is among the trials", `document.querySelector(".helps .tried")?.textContent.includes("Two more consumers")`)
	b.click(".deck button", "Show the repair")
	b.until("the view closes, and the own repair happens again", `!document.querySelector(".helps") && partitaTest.find(".deck button", "Show the repair")`)
	b.checkAnswered("late-receipts")

	other := visit(t, s).open(path)
	other.untilText("A colleague repaired this")
	other.repeatUntil("all hints are open", `partitaTest.find(".deck button", "Show me")`, func() { other.click(".deck button", "A hint") })
	other.click(".deck button", "Show me")
	other.until("the cluster opens", wellAgain)
	other.click(".deck button", "How your colleague did it")
	other.until("it happens again", `document.querySelector(".cause").textContent.includes("colleague")`)
	other.until("and helps", `document.querySelectorAll(".deck button").length > 1`)
	other.checkAnswered()
}

// TestNightSurvivesAccidents checks that clear, Escape, undo, a link and a reload leave a night as it is.
func TestNightSurvivesAccidents(t *testing.T) {
	t.Parallel()
	b := visit(t, serve(t)).open("/learn/nobody-can-order")
	b.untilText("Leader: none")
	b.fill("partita-console input", "", "broker disk-free 101\r")
	b.untilText("Wait 5 minutes")
	b.fill("partita-console input", "", "clear\r")
	b.until("the console is empty", `!document.querySelector("partita-console .sent")`)
	b.eval(nil, `location.hash = "#script=clear"`)
	b.typeKeys(kb.Escape)
	b.fill("partita-console input", "", "undo\r")
	b.untilText("On call, time only moves forward")

	b.reload()
	b.untilText("Your night continues")
	b.untilText("Wait 5 minutes")
	b.fill("partita-console input", "", "broker start 101\r")
	b.check("the broker starts, because its disk is still free", "!"+says("No space left"))
	b.click(".deck button", "Wait 5 minutes")
	b.until("the cluster opens", wellAgain)
	b.untilText("The same repair at work")
	b.reload()
	b.untilText("Leader: none")
	b.check("a reload begins a new night", "!"+says("Your night continues"))
}

// TestExtraNightTogether plays a night (an on-call exercise) in a live room. The projector shows the presenter's
// commands and their output, and the phones ask where to look first. All screens must show the recovery of the
// service.
func TestExtraNightTogether(t *testing.T) {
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

	zoe := visit(t, s).on(phone).open("/room/main/seat?name=Zoe")
	zoe.untilText("What would you look at first?")
	zoe.audit("a night on a phone")
	remote := visit(t, s).on(phone).open("/room/main")
	remote.click("button", "A hint")
	wall.untilText("says who leads the partition")

	// One press must not end the night, and Escape in the console must not leave the projector view.
	remote.click("button", "End the night")
	remote.untilText("Press again to end the night")
	wall.fill("partita-class partita-console input", "", kb.Escape)
	wall.check("the projector view stays", `location.hash === "#projector"`)

	wall.fill("partita-class partita-console input", "", "broker start 101\r")
	wall.untilText("No space left on device")
	wall.fill("partita-class partita-console input", "", "broker disk-free 101\r")
	wall.fill("partita-class partita-console input", "", "broker start 101\r")
	remote.click("button", "Wait 5 minutes")
	zoe.untilText("Orders come in again")
	wall.untilText("Repaired after")
	remote.untilText("Repaired after")
	wall.click("button", "Show the repair")
	wall.click("button", "Finish")
	zoe.until("the seat is back", `document.querySelector(".seat-bar")`)
}
