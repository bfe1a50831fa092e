package browser

import (
	"fmt"
	"strings"
	"testing"

	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"
)

// nextKeyTo is JavaScript that returns the next key to press on the way to an element. It returns "" if the
// element has the focus. The key is usually Tab or Shift+Tab. It is an arrow key inside a tab list, or inside a
// group that is a single tab stop.
const nextKeyTo = `(() => {
	const to = partitaTest.find(%s, %s), at = document.activeElement;
	if (!to) return "nothing is called so";
	if (at === to) return "";
	const after = at === document.body || Boolean(at.compareDocumentPosition(to) & Node.DOCUMENT_POSITION_FOLLOWING);
	if (at.closest("[data-stop]")?.contains(to)) return after ? "ArrowDown" : "ArrowUp";
	if (at.closest("[role=tablist]")?.contains(to)) return after ? "ArrowRight" : "ArrowLeft";
	return after ? "Tab" : "Shift+Tab";
})()`

// focusByKeyboard moves the focus to an element with the keyboard only, and checks that the focus is visible
// there.
func (b *tab) focusByKeyboard(selector, name string) {
	b.t.Helper()
	keys := map[string]string{"Tab": kb.Tab, "ArrowDown": kb.ArrowDown, "ArrowUp": kb.ArrowUp, "ArrowRight": kb.ArrowRight, "ArrowLeft": kb.ArrowLeft}
	var way string
	for range 200 {
		b.eval(&way, fmt.Sprintf(nextKeyTo, quote(selector), quote(name)))
		if way == "" {
			b.untilDrawn()
			b.checkFocusVisible()
			return
		}
		if way == "Shift+Tab" {
			b.do(chromedp.KeyEvent(kb.Tab, chromedp.KeyModifiers(chromedp.ModifierShift)))
		} else if keys[way] != "" {
			b.do(chromedp.KeyEvent(keys[way])) // the focus moves at once, so only the last key waits for the signal
		} else {
			break
		}
	}
	b.t.Fatalf("tab %s: the keyboard cannot reach %s named %q; last step: %s", b.name, selector, name, way)
}

// tabTo presses Tab until the accessible name of the focused element contains name. Then it checks that the focus
// is visible.
func (b *tab) tabTo(name string) {
	b.t.Helper()
	for range 150 {
		b.typeKeys(kb.Tab)
		var at string
		b.eval(&at, `document.activeElement === document.body ? "" : partitaTest.name(document.activeElement)`)
		if strings.Contains(at, name) {
			b.checkFocusVisible()
			return
		}
	}
	b.t.Fatalf("tab %s: 150 presses of Tab did not reach %q", b.name, name)
}

// checkFocusVisible checks that the focused element is on the screen and has a focus indicator.
func (b *tab) checkFocusVisible() {
	b.t.Helper()
	b.check("the focus can be seen", `(() => {
		const e = document.activeElement, box = e.getBoundingClientRect();
		const marked = (look) => look.outlineStyle !== "none" && parseFloat(look.outlineWidth) > 0 || look.boxShadow !== "none";
		return partitaTest.shown(e) && box.bottom > 0 && box.top < innerHeight && box.right > 0 && box.left < innerWidth
			&& (marked(getComputedStyle(e)) || e.parentElement.matches("form") && marked(getComputedStyle(e.parentElement))
				|| e.matches(".arrow") && !/, 0\)$/.test(getComputedStyle(e.querySelector(".hit")).stroke)); // a shape has no outline
	})()`)
}

// TestExtraOwnersAreOneStop checks that each list on the stage is a single tab stop: the topic with its producers, the
// partitions, and the members of each group. Arrow keys must reach the items within a list.
func TestExtraOwnersAreOneStop(t *testing.T) {
	t.Parallel()
	b := playgroundWith(t, crowd(1, 4, 3)+"\nproducer add p3 topic=orders\nconsumer add solo group=audit topics=orders\nadvance 8s")
	b.typeKeys(kb.Tab)
	b.check("the first stop is a link past the navigation", `document.activeElement.innerText === "Skip to the content"`)
	b.checkFocusVisible()
	at := func(selector, name string) {
		t.Helper()
		b.check("the focus is on "+name, fmt.Sprintf(`document.activeElement === partitaTest.find(%s, %s)`, quote(selector), quote(name)))
		b.checkFocusVisible()
	}
	var stops []string
	b.eval(&stops, `[...document.querySelectorAll("partita-stage button")].filter((e) => e.tabIndex === 0).map((e) => partitaTest.name(e))`)
	if len(stops) != 4 {
		t.Errorf("got the tab stops %q, want 4: partitions, topic, and two groups", stops)
	}

	t.Log("arrows lead through a list, and on to the next one")
	b.tabTo("The stage. Arrow keys walk over the records")
	b.typeKeys(kb.Tab)
	at("button.log", "Partition 0")
	b.typeKeys(kb.End)
	at("button.log", "Partition 3")
	b.typeKeys(kb.Tab)
	at(".producer", "p1")
	b.typeKeys(kb.ArrowRight + kb.ArrowRight + kb.ArrowLeft + kb.End)
	at("button.topic", "orders")
	b.typeKeys(kb.ArrowDown)
	at("button.group", "billing")
	b.typeKeys(kb.ArrowDown)
	at(".member", "c1")

	t.Log("Tab leaves the group, and leads back to the owner that one was at")
	b.eval(nil, `globalThis.left = document.activeElement`)
	b.typeKeys(kb.Tab)
	at("button.group", "audit")
	b.typeWith(chromedp.ModifierShift, kb.Tab)
	b.check("it is on that owner", `document.activeElement === left`)
	b.typeKeys(kb.Enter)
	b.check("Enter selects it", `left.getAttribute("aria-pressed") === "true" && document.querySelector(".drawer .choices-row")`)

	t.Log("Enter on the button that closes a member keeps the focus on the stage")
	b.typeKeys(kb.Escape)
	b.focusByKeyboard("[data-id='close c2']", "")
	b.typeKeys(kb.Enter)
	b.eval(nil, `document.querySelector("button.play").click()`) // this does not move the focus
	b.until("the button is gone", `!partitaTest.find("[data-id='close c2']")`)
	b.check("the group has the focus", `document.activeElement.closest("partita-stage .list")`)

	t.Log("members that find no place stand in what tells of their group")
	b.play("clear\n" + crowd(1, 12, 50))
	b.focusByKeyboard("button.group", "+")
	b.typeKeys(kb.Enter)
	b.check("all 50 are there", `document.querySelectorAll(".drawer .related button").length === 50`)
	b.focusByKeyboard(".drawer .related button", "c3")
	b.typeKeys(kb.Enter)
	b.check("it is told of", `document.querySelector(".drawer .name").innerText === "c3"`)

	t.Log("when a member is gone, Tab stops at its group")
	b.play("clear\ntopic create orders partitions=2\nconsumer add c1 group=billing topics=orders\nadvance 8s")
	b.check("the group is the stop", `document.querySelector("button.group").tabIndex === 0 && document.querySelectorAll(".member").length === 1`)
}

// person is a tab that is operated with either the mouse or only the keyboard.
type person struct {
	*tab
	byKeys bool
}

// press activates a button with the mouse or the keyboard.
func (p person) press(selector, name string) {
	p.t.Helper()
	if !p.byKeys {
		p.click(selector, name)
		return
	}
	p.until(name+" is there", fmt.Sprintf(`partitaTest.find(%s, %s)`, quote(selector), quote(name)))
	p.focusByKeyboard(selector, name)
	p.typeKeys(kb.Enter)
}

// put replaces the text of an input field, or chooses an option of a <select>. It reports whether the field is a
// <select>.
func (p person) put(selector, name, text string) (list bool) {
	p.t.Helper()
	p.until(selector+" can take "+text, fmt.Sprintf(`(() => {
		const field = partitaTest.find(%s, %s);
		return field && (!field.options || [...field.options].some((o) => o.text === %s));
	})()`, quote(selector), quote(name), quote(text)))
	p.eval(&list, fmt.Sprintf(`partitaTest.find(%s, %s).matches("select")`, quote(selector), quote(name)))
	switch {
	case p.byKeys:
		p.focusByKeyboard(selector, name)
		if !list {
			p.typeWith(chromedp.ModifierCtrl, "a")
		}
	case list: // only focus it: a click would open the browser's native popup
		p.focus(selector)
	default:
		p.fill(selector, name, "")
	}
	p.typeKeys(text)
	return list
}
