package browser

import (
	"fmt"
	"slices"
	"strings"
	"testing"
)

// maxControls is the maximum number of controls in the first view.
const maxControls = 16

// firstView opens the page at / as a new visitor.
func firstView(t *testing.T, s *server, size screen, path string) *tab {
	t.Helper()
	return visit(t, s).on(size).open(path)
}

// checkStep checks the rules that hold in each step of the tour: one red button, and a stage that keeps its place.
func (b *tab) checkStep(step string) {
	b.t.Helper()
	b.until(step+" has one red button", `document.querySelectorAll(".primary").length === 1`)
	b.check(step+": the stage has not moved, and is high enough", `(() => {
		const { offsetTop, offsetHeight } = document.querySelector(".stages");
		return (globalThis.place ??= [offsetTop, offsetHeight].join()) === [offsetTop, offsetHeight].join() && offsetHeight >= 300;
	})()`)
}

// TestTour walks from the first view to the course with the keyboard. Each Kafka term must appear in the
// step that introduces it, and not earlier.
func TestTour(t *testing.T) {
	t.Parallel()
	b := firstView(t, serve(t), laptop, "/")
	var controls []string
	b.eval(&controls, `[...document.querySelectorAll("a, button, input, select, summary, [tabindex]")].filter((e) => e.checkVisibility() && !e.inert).map((e) => partitaTest.name(e))`)
	if len(controls) > maxControls {
		t.Errorf("the first view has %d controls, want at most %d. Move some to a later step or into the menu: %q", len(controls), maxControls, controls)
	}
	b.audit("the first view")
	b.check("the page says what it is, and all four doors are in the window", `partitaTest.find("h1", "A Kafka you can watch.") &&
		[...document.querySelectorAll(".doors a")].filter((a) => a.getBoundingClientRect().bottom <= innerHeight).length === 4`)
	b.fill(".order input", "Your name", "eve")
	b.fill(".order input", "Your order", "pizza")
	// Collect the announcements, because each one replaces the previous one.
	b.eval(nil, `globalThis.heard = ""; new MutationObserver(() => (heard += document.querySelector("[role=log]").textContent))
		.observe(document.querySelector("[role=log]"), { subtree: true, childList: true, characterData: true })`)

	steps := []struct {
		button, headline string
		terms            []string
	}{
		{"", "The shop adds each order to a list.", nil},
		{"Send your order", "pizza", []string{"record"}},
		{"Add a second reader", "Lynx is idle", []string{"consumer", "partition"}},
		{"Add a partition", "Heron and Lynx share the work now", []string{"key"}},
		{"Add audit", "Otter reads all orders again", []string{"group", "topic"}},
	}
	for i, step := range steps {
		if step.button != "" {
			person{b, true}.press(".order .primary", step.button)
		}
		b.until("the headline says "+step.headline, `partitaTest.find(".of-tour p", `+quote(step.headline)+`)`)
		for _, term := range step.terms {
			b.until("the headline and the screen reader introduce "+term,
				fmt.Sprintf(`partitaTest.find(".of-tour small b", %s) && heard.includes(%[1]s)`, quote(term)))
		}
		var text string
		b.eval(&text, `document.querySelector("partita-app").innerText`)
		for _, later := range steps[i+1:] {
			if j := slices.IndexFunc(later.terms, func(term string) bool { return strings.Contains(text, term) }); j >= 0 {
				t.Errorf("step %d uses the term %q before the tour introduces it. Use a plain word in web/ui/lang/tour.ts", i+1, later.terms[j])
			}
		}
		b.checkStep(step.headline)
	}
	person{b, true}.press(".order .primary", "Begin the course")
	b.until("the course begins", `partitaTest.find(".steps", "Lesson 1 of 12")`)
}

// TestExtraTourOnAPhone walks through the Korean tour on a phone. It pauses the clock at each step to measure the page. The
// step's button must start the clock again.
func TestExtraTourOnAPhone(t *testing.T) {
	t.Parallel()
	b := firstView(t, serve(t), phone, "/?lang=ko")
	for _, button := range []string{"주문 보내기", "읽는 프로그램 추가", "파티션 추가", "audit 추가", "강좌 시작"} {
		b.until("the next step is "+button, `partitaTest.find(".order .primary", `+quote(button)+`)`)
		b.click("button.play", "")
		b.checkStep(button)
		b.fits()
		b.checkNone(button+": these controls are smaller than 44 px", smallTargets)
		b.click(".order .primary", button)
	}
	b.untilLessonPart("the question")
}

// TestWaysToThePlayground checks the ways from the home page to the playground, on a server and in a static export:
// an older link to a run, the bar, and the menu's link to the terminal.
func TestWaysToThePlayground(t *testing.T) {
	t.Parallel()
	for _, s := range []*server{serve(t), {url: serveExport(t).URL + "/some/where"}} {
		b := firstView(t, s, laptop, "/?link#script=topic%20create%20payments")
		b.until("the link's run is in the playground", `partitaTest.find("button.topic", "payments") && partitaTest.find("header button", "Terminal")`)
		b.line("topic create mine")
		b.goTo("/")
		b.reload()
		b.check("the saved run does not replace the tour", `partitaTest.find(".order:not([inert]) button", "Send your order")`)
		b.click("header a", "Playground")
		b.until("the playground is there", `partitaTest.find("button.topic", "orders") && partitaTest.find("header button", "Share")`)
		b.click(".of-run button", "Terminal")
		b.check("the terminal is closed", `!document.querySelector("partita-terminals")`)
		b.goTo("/")
		b.chooseInMenu("Terminal")
		b.until("the terminal is open", consoleIsOpen)
		b.leave()
	}
}
