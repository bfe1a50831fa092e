package browser

import (
	"fmt"
	"os"
	"slices"
	"strings"
	"sync"
	"testing"
)

// Rule sets for axe-core: all of WCAG 2.2 at levels A and AA, and colour contrast only.
const (
	allRules = `{type: "tag", values: ["wcag2a", "wcag2aa", "wcag21a", "wcag21aa", "wcag22aa"]}`
	contrast = `{type: "rule", values: ["color-contrast"]}`
)

// audit runs axe-core in the page. It checks all rules in light mode, and without -short also the contrast
// in dark mode. The rules measure the layout, so they leave out a stage that is not paused.
func (b *tab) audit(when string) {
	b.t.Helper()
	b.auditFor(when, "light", allRules)
	if !testing.Short() {
		b.auditFor(when, "dark", contrast)
	}
}

// axeCore returns JavaScript that loads axe-core into a page.
var axeCore = sync.OnceValues(func() (string, error) {
	script, err := os.ReadFile("../../ui/node_modules/axe-core/axe.min.js")
	if err != nil {
		return "", fmt.Errorf("axe-core is not installed; go run ./cmd/bundle installs the packages of web/ui: %w", err)
	}
	return "void (() => {" + string(script) + "\n})()", nil
})

func (b *tab) auditFor(when, scheme, rules string) {
	b.t.Helper()
	if !b.is(`"axe" in globalThis`) {
		script, err := axeCore()
		if err != nil {
			b.t.Fatal(err)
		}
		b.eval(nil, script)
	}
	b.prefer(colorScheme, scheme)
	b.untilDrawn()
	var violations []struct {
		ID    string
		Help  string
		Nodes []struct{ HTML, FailureSummary string }
	}
	b.eval(&violations, `(async () => {
		const exclude = partitaTest.isPaused() ? [] : ["partita-stage"];
		const found = await axe.run({ exclude }, { runOnly: `+rules+`, resultTypes: ["violations"] });
		// What lies half under the bar at the bottom is tried again where one would scroll it to.
		const stays = async (node) => {
			const element = document.querySelector(node.target[0]);
			element.scrollIntoView({ block: "center", behavior: "instant" });
			const again = await axe.run(element, { runOnly: { type: "rule", values: ["target-size"] }, resultTypes: ["violations"] });
			return again.violations.length > 0;
		};
		for (const v of found.violations) {
			if (v.id !== "target-size") continue;
			const nodes = [];
			for (const node of v.nodes) if (await stays(node)) nodes.push(node);
			v.nodes = nodes;
			scrollTo(0, 0);
		}
		return found.violations.filter((v) => v.nodes.length > 0);
	})()`)
	for _, v := range violations {
		var places []string
		for _, n := range v.Nodes[:min(4, len(v.Nodes))] {
			places = append(places, fmt.Sprintf("%.300s\n  %s", n.HTML, strings.ReplaceAll(n.FailureSummary, "\n", "\n  ")))
		}
		b.t.Errorf("tab %s, %s, %s mode: accessibility rule %s is violated: %s (%d elements); fix these elements:\n%s", b.name, when, scheme, v.ID, v.Help, len(v.Nodes), strings.Join(places, "\n"))
	}
}

// TestAccessible audits each kind of page, on a desktop and on a phone. TestStates audits the playground.
func TestAccessible(t *testing.T) {
	t.Parallel()
	s := serve(t)
	for _, language := range []string{"en", "ko"} {
		b := visit(t, s).open("/about?lang=" + language) // a cookie keeps the language for the next pages
		b.watch.expect("the server responded with a status of 40")
		for i, p := range []struct{ path, prepare string }{
			{"/about", ""},
			{"/script", `[...document.querySelectorAll(".parts section")].slice(2).forEach((s) => s.remove())`},
			{"/differences", `[...document.querySelectorAll("details")].slice(0, 4).forEach((d) => (d.open = true))`},
			{"/room/main", ""},
			{"/room/main/seat?session.timeout.ms=soon", ""},
			{"/nowhere", ""},
			{"/docs/testing", ""},
		} {
			if testing.Short() && (i%2 == 0) == (language == "en") { // with -short, audit each page in one language only
				continue
			}
			b.goTo(p.path)
			b.eval(nil, "void (() => {"+p.prepare+"})()")
			b.check("the page is in the chosen language", `document.documentElement.lang === `+quote(language))
			if language == "ko" && slices.Contains([]string{"/about", "/room/main", "/nowhere"}, p.path) {
				b.checkKorean("at " + p.path)
			}
			b.resize(editor)
			b.auditFor(p.path+" on a desktop", "light", allRules)
			b.resize(phone)
			b.auditFor(p.path+" on a phone", "dark", allRules)
		}
		b.leave()
	}
}

// TestAccessibleSeat audits the page of a seat in each of its states, on a phone and in Korean.
func TestAccessibleSeat(t *testing.T) {
	t.Parallel()
	b := visit(t, serve(t)).on(phone).open(longSeat + "&lang=ko")
	b.untilText("맡고 있습니다")
	for _, step := range [][2]string{{"느리게", "빠르게"}, {"먹통 만들기", "먹통입니다"}, {"계속", "맡고 있습니다"}, {"강제 종료", "다시 시작"}} {
		b.click(".seat-bar button", step[0])
		b.checkText(step[1])
		b.checkKorean("after " + step[0])
		b.audit("after " + step[0])
	}
}
