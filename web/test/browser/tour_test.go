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
	return visitAsNewcomer(t, s).on(size).open(path)
}

// checkStep checks the rules that hold in each step of the tour: one red button, and the link to the article.
func (b *tab) checkStep(step string) {
	b.t.Helper()
	b.until(step+" has one red button and the link to the article", `partitaTest.find(".top a.begin") && document.querySelectorAll(".primary").length === 1`)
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
	b.fill(".actions input", "Your order", "pizza") // the cell has the same first letter and colour as pie
	// In a wide font such as DejaVu Sans, only the short label fits below the cell.
	b.until("the free cell has its label", `partitaTest.labels().some((box) => ["your pizza", "yours"].includes(box.text))`)
	// Collect the announcements, because each one replaces the previous one.
	b.eval(nil, `globalThis.heard = ""; new MutationObserver(() => (heard += document.querySelector("[role=log]").textContent))
		.observe(document.querySelector("[role=log]"), { subtree: true, childList: true, characterData: true })`)

	steps := []struct {
		button, headline string
		terms            []string
	}{
		{"", "New orders arrive on the right.", nil},
		{"Send your order", "pizza", []string{"record"}},
		{"Add a second reader", "Your second reader, Lynx, is idle", []string{"consumer", "partition"}},
		{"Add a partition", "Heron and Lynx share the work now", []string{"key"}},
		{"Add audit", "audit reads all orders again", []string{"group", "topic"}},
	}
	for i, step := range steps {
		if step.button != "" {
			person{b, true}.press(".actions .primary", step.button)
		}
		b.until("the headline says "+step.headline, `partitaTest.find(".headline p", `+quote(step.headline)+`)`)
		for _, term := range step.terms {
			b.until("the headline and the screen reader introduce "+term,
				fmt.Sprintf(`partitaTest.find(".headline small b", %s) && heard.includes(%[1]s)`, quote(term)))
		}
		text := b.text()
		for _, later := range steps[i+1:] {
			if j := slices.IndexFunc(later.terms, func(term string) bool { return strings.Contains(text, term) }); j >= 0 {
				t.Errorf("step %d uses the term %q before the tour introduces it. Use a plain word in web/ui/lang/tour.ts", i+1, later.terms[j])
			}
		}
		b.checkStep(step.headline)
	}
	person{b, true}.press(".actions .primary", "Begin the course")
	b.until("the course begins", `partitaTest.find(".steps", "Lesson 1 of 12")`)
}

// TestExtraTourOnAPhone walks through the Korean tour on a phone. It pauses the clock at each step to measure the page. The
// step's button must start the clock again.
func TestExtraTourOnAPhone(t *testing.T) {
	t.Parallel()
	b := firstView(t, serve(t), phone, "/?lang=ko")
	for _, button := range []string{"주문 보내기", "읽는 프로그램 추가", "파티션 추가", "audit 추가", "강좌 시작"} {
		b.until("the next step is "+button, `partitaTest.find(".actions .primary", `+quote(button)+`)`)
		b.click("button.play", "")
		b.checkStep(button)
		b.fits()
		b.checkNone(button+": these controls are smaller than 44 px", smallTargets)
		b.click(".actions .primary", button)
	}
	b.untilLessonPart("the question")
}

// TestExtraWholePlaygroundIsRemembered checks that only the click on "The whole playground" skips the first view on later
// visits, on a server and in a static export. A link to a run opens the whole playground without being remembered.
func TestExtraWholePlaygroundIsRemembered(t *testing.T) {
	t.Parallel()
	const first, whole = `partitaTest.find(".actions:not([inert]) button", "Send your order")`, `partitaTest.find(".member", "Lynx")`
	servers := []*server{serve(t)}
	if !testing.Short() {
		servers = append(servers, &server{url: serveExport(t).URL + "/some/where"})
	}
	for _, s := range servers {
		b := visitAsNewcomer(t, s).on(laptop).open("/?link#script=topic%20create%20payments")
		b.until("the link's run is in the whole playground", `partitaTest.find("button.topic", "payments") && partitaTest.find("header button", "Terminal")`)
		b.goTo("/")
		b.until("the first view is there", first)
		b.click("button:not([inert])", "The whole playground")
		b.until("the whole playground is there", whole)
		b.goTo("/")
		b.until("the choice is remembered", whole)
		b.click("header button", "More")
		b.click("dialog button", "Begin again with one consumer")
		b.until("the first view is back", first)
		b.leave()
	}
}
