package browser

import (
	"fmt"
	"testing"

	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"
)

// TestWhyReadTwice checks that after a consumer crash the Why panel explains why a record was read twice. The
// chain of causes must lead back to the script line that crashed the consumer.
func TestWhyReadTwice(t *testing.T) {
	t.Parallel()
	b := playgroundWith(t, pausedOpening+"\nadvance 600ms\nconsumer crash Heron\nadvance 20s")
	b.drawer("ledger")
	b.check("the ledger names the setting that allows duplicates", `partitaTest.find(".alarms code", "enable.auto.commit=true")`)
	b.click(".alarms .ask", "Why?")
	b.checkText("Why was it read twice?")
	b.check("the setting that permits it stands there with its default", `partitaTest.find(".behind li.changed", "auto.commit.interval.ms=2000") && partitaTest.text(partitaTest.find(".behind li.changed", "auto.commit")).includes("default 5000")`)
	b.check("the chain begins with the line", `partitaTest.text(document.querySelector(".chain")).includes("consumer crash Heron")`)
	b.check("and ends with the verdict", `partitaTest.text(document.querySelector(".chain li:last-child")).includes("processes orders-")`)

	t.Log("the line is a place in time, and the answer stays")
	end := b.now()
	b.eval(nil, `partitaTest.find(".chain li", "consumer crash Heron").id = "crash"`)
	b.click("#crash button", "Go to")
	b.check("the clock is at the crash", `partitaTest.now() === 26600`)
	b.check("the chain is still there", `document.querySelector(".chain li[aria-current=step]") && partitaTest.find(".kept", "This was the answer at")`)
	b.click(".kept button", "Back to")
	b.check("time is where it was", fmt.Sprint(`!document.querySelector(".kept") && partitaTest.now() === `, end))

	t.Log("from there to the record, and further")
	b.click(".further button", "the record at offset")
	b.checkText("Why is it in partition")
	b.click(".further button", "billing in orders-")
	b.checkText("lag = high watermark")
	b.click(".why-panel button", "Back")
	b.checkText("Why is it in partition")
	b.resize(phone)
	b.fits()
}

// TestExtraWhyInARoom checks that the Why panel works in a live room. It must offer no buttons that jump to the past,
// because a live room cannot go back in time.
func TestExtraWhyInARoom(t *testing.T) {
	t.Parallel()
	s := serve(t)
	b := visit(t, s).open("/room/main")
	b.click("button.topic", "orders")
	b.click(".related button", "Broker 101")
	b.checkText("it is the active controller")
	b.typeKeys(kb.Escape)
	b.click("button.topic", "orders")
	b.check("the chain has times and no way to them", `document.querySelector(".why-panel .chain time") && !document.querySelector(".why-panel .chain button")`)
	b.checkText("it cannot go back to these moments")
}

// midAir is a script that pauses the run with batches in flight to the broker and to a consumer. The network
// latency is 400 ms.
const midAir = `clear
link latency=400ms
topic create orders partitions=2
producer add p1 topic=orders rate=6/s keys=truck-1..truck-6
consumer add c1 group=billing topics=orders process=1ms auto.offset.reset=earliest
advance 12s
pause`

// TestExtraWhyInFlight checks that a click on records in flight explains them.
func TestExtraWhyInFlight(t *testing.T) {
	t.Parallel()
	b := visit(t, serve(t)).withMotion().open(runLink("en", midAir))
	b.until("the dots stand still", `document.getAnimations().every((a) => a.playState !== "running")`)
	var at [2]float64
	b.eval(&at, `partitaTest.middle(document.querySelector(".picture [data-id^=flight]"))`)
	b.clickAt(at)
	b.check("it is a flight", `partitaTest.find(".why-panel .name", "records on their way, orders-")`)
	b.check("the panel has the numbers of its way", `/left at \d+ ms \+ 400 ms on the way = \d+ ms: \d+ ms from now/.test(document.querySelector(".why-panel").innerText)`)
}

// TestExtraWhyOffsetsByKeyboard checks that the W key moves through a log's watermarks and the groups' offsets, and
// that Enter explains each of them. The keyboard help must list the key.
func TestExtraWhyOffsetsByKeyboard(t *testing.T) {
	t.Parallel()
	b := playgroundWith(t, pausedGroupScript)
	b.typeKeys("?")
	b.check("the key map says how", `partitaTest.find("dialog[open] .keys div", "W Shift+W") && partitaTest.text(document.querySelector("dialog[open] .keys")).includes("high watermark")`)
	b.typeKeys(kb.Escape)
	b.tabTo("The stage. Arrow keys")
	for _, stop := range []struct{ tip, name, says string }{
		{"orders-0, log start offset ", "orders-0, log start offset ", "Why does the log start at"},
		{"orders-0, last stable offset ", "orders-0, last stable offset ", "last stable offset = min("},
		{"orders-0, high watermark ", "orders-0, high watermark ", "high watermark = min("},
		{"orders-0, log end offset ", "orders-0, log end offset ", "last offset "},
		{"billing in orders-0", "billing in orders-0", "lag = high watermark"},
	} {
		b.typeKeys("w")
		b.check("the tip says "+stop.tip, fmt.Sprintf(`document.querySelector(".tip").innerText.startsWith(%q)`, stop.tip))
		b.check("and so does the log", fmt.Sprintf(`document.querySelector("partita-transport").innerText.includes(%q) || [...document.querySelectorAll("[aria-live]")].some((e) => e.textContent.includes(%q))`, stop.tip, stop.tip))
		b.typeKeys(kb.Enter)
		b.check("it is explained", fmt.Sprintf(`partitaTest.find(".why-panel .name", %q) && document.querySelector(".why-panel").innerText.includes(%q)`, stop.name, stop.says))
	}
	b.typeWith(chromedp.ModifierShift, "W")
	b.check("Shift goes back", `document.querySelector(".tip").innerText.startsWith("orders-0, log end offset")`)
	b.typeKeys(kb.ArrowLeft)
	b.check("arrow keys go on among the records", `document.querySelector(".tip").innerText.startsWith("orders-0, offset ")`)

	t.Log("a mark in hand is explained too")
	b.typeKeys("m")
	b.check("a mark is in hand", `document.activeElement.matches(".grip")`)
	b.click(".drawer header button", "Close")
	b.focus("svg.picture")
	b.typeKeys("m")
	b.check("a mark is in hand", `document.activeElement.matches(".grip")`)
	b.typeKeys("w")
	b.check("it is explained", `partitaTest.find(".why-panel .name", "billing in orders-0")`)
}
