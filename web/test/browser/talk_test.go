package browser

import (
	"fmt"
	"testing"

	"github.com/chromedp/chromedp/kb"
)

// nextIs returns a JavaScript expression that is true if the player's button Next has a text, and can be pressed.
func nextIs(label string) string {
	return fmt.Sprintf(`document.querySelector(".player .next[aria-disabled=false]")?.innerText === %s`, quote(label))
}

// clickNext waits until the button Next has a text, and presses a clicker's key.
func (b *tab) clickNext(label string) {
	b.t.Helper()
	b.until("the button says "+label, nextIs(label))
	b.typeKeys(kb.PageDown)
}

// talkFits is a JavaScript expression that is true if the projector's buttons are whole, and stand in one row.
const talkFits = `(() => {
	const bar = document.querySelector(".talk");
	const buttons = [...bar.querySelectorAll("button, a, summary")].filter((e) => !e.closest(".menu, .dots"));
	return bar.offsetHeight < 4 * parseFloat(getComputedStyle(document.documentElement).fontSize) && buttons.every((e) =>
		e.getBoundingClientRect().right <= innerWidth && e.scrollWidth <= e.clientWidth && e.scrollHeight <= e.clientHeight);
})()`

// TestTalkByClicker gives the manual's demo with the key PageDown alone.
func TestTalkByClicker(t *testing.T) {
	t.Parallel()
	b := visit(t, serve(t)).on(laptop).withMotion().open("/room/main#projector")
	b.clickNext("Next: start three consumers")
	b.clickNext("Next: close Lynx")
	b.clickNext("Next: replay it slowly")
	b.check("the replay waits for Next", receiptIs("^Lynx left the group")+` && partitaTest.find(".player button", "Play")`)
	var steps int
	b.eval(&steps, `document.querySelectorAll(".dots button").length`)
	for range steps - 1 {
		b.clickNext("Next step")
	}
	b.clickNext("Next: crash Otter")
	b.until("the crash has had its effect", receiptIs(`^Otter crashed\.\s+Heron took`))
	b.audit("in a talk")
	b.clickNext("Next: compare the protocols")
	b.until("the protocols are compared", `document.querySelector('[data-id="run 2 event"]')`)
	b.clickNext("Next: compare with a busy member")
	b.until("a member is busy", `document.querySelector(".picture .is-busy")`)
	b.clickNext("Next: start again")
	b.until("the talk is at its start", nextIs("Next: close Lynx")+" && "+receiptIs("^3 consumers"))
	b.check("the audience sees no loopback address", `!/127\.0\.0\.1|localhost/.test(document.body.innerText)`)
}

// TestExtraTalkPausesAndEscapes checks a double press, a held picture, and the order in which Escape closes things.
func TestExtraTalkPausesAndEscapes(t *testing.T) {
	t.Parallel()
	s := serve(t)
	b := visit(t, s).on(laptop).open("/room/main#projector")
	b.until("the room is empty", nextIs("Next: start three consumers"))
	b.eval(nil, `const next = document.querySelector(".player .next");
		new MutationObserver((_, observer) => { // the second press comes as soon as the button has its next text
			if (!next.innerText.includes("close")) return;
			observer.disconnect();
			globalThis.refusedSecondPress = next.ariaDisabled === "true";
			next.click();
		}).observe(next, { subtree: true, characterData: true, childList: true });
		next.click();`)
	b.until("the next line is offered", nextIs("Next: close Lynx"))
	b.check("a double press has run one line", `refusedSecondPress`)

	b.typeKeys("b")
	b.checkText("Paused. The room goes on.")
	s.script("main", "consumer leave Lynx")
	s.untilShares(3, 3)
	b.check("the picture is held, and has no stories", receiptIs("^3 consumers")+` && !document.querySelector(".control, .talk .more, .talk .choice")`)
	b.clickNext("Next: back to now")
	b.until("the present is back", nextIs("Next: replay it slowly")+" && "+receiptIs("^Lynx closed"))

	b.click(".receipt .why", "")
	b.typeKeys(kb.Escape)
	b.check("Escape closes Why", `!document.querySelector(".drawer") && document.querySelector(".projector")`)
	b.click("button.on-color[data-id^=menu]", "")
	b.typeKeys(kb.Escape)
	b.check("Escape closes a consumer's menu", `!document.querySelector(".control .menu") && document.querySelector(".projector")`)
	b.clickNext("Next: replay it slowly")
	b.click(".talk .more > summary", "")
	b.typeKeys(kb.Escape)
	b.check("Escape closes the menu", `!document.querySelector(".more[open]") && document.querySelector(".is-step")`)
	b.typeKeys(kb.Escape)
	b.check("Escape closes the replay", `!document.querySelector(".is-step") && document.querySelector(".projector")`)
	b.typeKeys(kb.Escape)
	b.until("Escape leaves the projector view", `!document.querySelector(".projector, .player")`)
}

// TestExtraTalkFits checks the buttons on the usual projectors, with and without the QR code.
func TestExtraTalkFits(t *testing.T) {
	t.Parallel()
	s := serve(t)
	s.script("main", "room start")
	b := visit(t, s).open("/room/main")
	for _, page := range []string{"?lang=ko#projector-join", "?lang=en#projector-join", "?lang=ko#projector", "?lang=en#projector"} {
		b.goTo("/room/main" + page)
		for _, size := range []screen{{1024, 768}, laptop, {1920, 1080}} {
			b.resize(size)
			b.until(fmt.Sprint("the buttons fit, and show the protocol: ", page, size), `document.querySelector(".talk .choice[aria-pressed=true]") && `+talkFits)
		}
	}
}

// TestExtraTalkOfAGuest checks that a participant's clicker can show a replay, and runs no line.
func TestExtraTalkOfAGuest(t *testing.T) {
	t.Parallel()
	s := serveClass(t)
	s.script("main", "room start")
	b := visit(t, s).on(laptop).open("/room/main#projector-members")
	b.untilText("Waits for a presenter")
	b.typeKeys(kb.PageDown)
	s.script("main", "consumer leave Lynx")
	b.clickNext("Next: replay it slowly")
	b.click(".dots button:last-child", "")
	b.clickNext("Next: back to now")
	b.check("Otter goes on", receiptIs("^Lynx closed"))
}
