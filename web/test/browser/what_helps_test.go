package browser

import (
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/chromedp/chromedp/kb"

	"partita/engine/script"
)

// longBatch is a script after which c1 needs 25 s for a batch, although max.poll.interval.ms allows only 10 s.
const longBatch = `pause
topic create orders partitions=3
producer add p1 topic=orders rate=3/s keys=truck-10..truck-19
advance 22s
consumer add c1 group=billing topics=orders process=250ms max.poll.interval.ms=10s commit=after auto.offset.reset=earliest
advance 38s`

// triedAll is a JavaScript expression that is true when the view "What helps?" shows the results of all trials.
const triedAll = `document.querySelector(".helps tr.idle") && !document.querySelector(".helps .running") && document.querySelector(".helps path.curve")`

// changes returns the lines that have changed the page's run so far, from the script that its menu saves.
func (b *tab) changes() (lines []string) {
	b.t.Helper()
	b.click(menuButton, "")
	for line := range strings.Lines(string(b.savedFile("#site-menu button", "Script"))) {
		if !regexp.MustCompile(`^(advance|pause|play|#)`).MatchString(line) {
			lines = append(lines, strings.TrimSpace(line))
		}
	}
	return lines
}

// TestWhatHelps tries remedies in a private run, applies the best remedy, and takes it back.
func TestWhatHelps(t *testing.T) {
	t.Parallel()
	b := playgroundWith(t, longBatch)
	before := b.changes()
	b.check("the only red button asks what helps", `[...document.querySelectorAll("partita-app .primary")].map((b) => b.innerText).join() === "What helps?"`)
	b.click(".headline button", "What helps?")
	b.until("all remedies are tried", triedAll)
	b.check("only remedies that work have a button", `[...document.querySelectorAll(".helps tbody tr")].every((row) => row.matches(".works") === Boolean(row.querySelector("button")))`)
	b.audit("the results of the trials")

	b.fill(".helps input", "", "consumer set c9 threads=4\r")
	b.until("a wrong line is refused", `partitaTest.find(".helps [role=alert]", "c9")`)
	b.fill(".helps input", "", "producer set p1 rate=4/s\r")
	b.until("the own line does not help", triedAll+` && [...document.querySelectorAll(".helps tbody tr:not(.works)")].some((row) => row.textContent.includes("rate=4/s"))`)

	// Both clicks of a double click can arrive before the page renders again.
	var best string
	b.eval(&best, `(() => {
		const button = document.querySelector(".helps .primary"), lines = button.closest("tr").querySelector("pre").textContent;
		button.focus();
		button.click();
		button.click();
		return lines;
	})()`)
	b.untilDrawn()
	b.check("the clock runs, and Undo has the focus", `!partitaTest.isPaused() && document.activeElement.innerText === "Undo"`)
	b.click("button.play", "Pause") // Undo is offered only for a while
	if got, want := b.changes(), slices.Concat(before, strings.Split(best, "\n")); !slices.Equal(got, want) {
		t.Errorf("the run has the lines %q, want the remedy once and nothing of the trials: %q", got, want)
	}
	b.click(".headline button", "Undo")
	if got := b.changes(); !slices.Equal(got, before) {
		t.Errorf("the run has the lines %q after Undo, want %q", got, before)
	}
}

// TestExtraWhatHelpsInARoom checks that a participant sees the results in Korean, and only the presenter can apply them.
func TestExtraWhatHelpsInARoom(t *testing.T) {
	t.Parallel()
	s := serveAs(&server{t: t, reach: school, scripts: map[string]string{"": `topic create orders partitions=2
producer add p1 topic=orders rate=2/s
consumer add c1 group=billing topics=orders
link cut p1`}})
	participant := visit(t, s).on(phone).open("/room/main?lang=ko")
	participant.click(".headline .help", "")
	participant.until("the results say from when they are", triedAll+` && /\d\d:\d\d:\d\d/.test(document.querySelector(".headline small").innerText)`)
	participant.until("a participant has no button and no line", `document.querySelector(".helps .works") && !document.querySelector(".helps :is(button, input)")`)
	participant.checkKorean("the results of the trials")
	participant.typeKeys(kb.Escape)
	participant.until("Escape closes the view", `!document.querySelector(".helps")`)

	presenter := visit(t, s).present(s.link)
	presenter.click(".headline button", "What helps?")
	presenter.until("all remedies are tried", triedAll)
	presenter.click(".helps .primary", "Do it")
	presenter.until("the trouble has ended, and a live room has no Undo", `!document.querySelector(".helps, .headline .help, .headline.grave")`)
}

// TestExtraWhatHelpsOutlastsWhy checks that a trouble does not end unseen while the user reads its explanation.
func TestExtraWhatHelpsOutlastsWhy(t *testing.T) {
	t.Parallel()
	b := playgroundWith(t, script.Opening+"\nconsumer crash Heron\nspeed 0.25\nplay")
	b.until("the crash is a trouble", `partitaTest.find(".headline button", "What helps?") && !partitaTest.isPaused()`)
	b.click(".headline button", "Why?")
	b.until("the clock waits for the reader", `document.querySelector("partita-why") && partitaTest.isPaused()`)
	b.click(".headline button", "What helps?")
	b.until("all remedies are tried", triedAll)
	b.typeKeys(kb.Escape)
	b.click(".drawer header button", "")
	b.until("the clock runs again", `!partitaTest.isPaused()`)
}
