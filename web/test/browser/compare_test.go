package browser

import (
	"fmt"
	"strings"
	"testing"

	"github.com/chromedp/chromedp/kb"
)

// TestCompare shows two runs side by side. It controls the comparison from the settings, the dialog and the console.
func TestCompare(t *testing.T) {
	t.Parallel()
	const stopped = `[...document.querySelectorAll("svg.picture")].map((e) => e.querySelector(".is-stopped") !== null).join() === `
	b := playground(t)
	b.drawer("settings")
	b.click("#setting-acks-about button", "Compare with 0")
	b.check("both runs are in sight", `partitaTest.find(".versus code", "acks=0") && !document.querySelector(".drawer")`)
	b.play("other consumer crash Heron")
	b.check("only the other Heron has crashed", stopped+`"false,true"`)
	b.click(".versus button", "End the comparison")
	b.check("one stage is left", stopped+`"false"`)

	t.Log("a comparison that is ready to watch takes nobody's run away")
	b.play("topic create mine")
	b.click(menuButton, "")
	b.click("#site-menu button", "Compare two runs")
	b.fill("dialog[open] input", "Setting", "nonsense=1 acks"+kb.Enter)
	b.checkText("Words must come before settings")
	b.click("dialog[open] [data-pair=protocol]", "")
	b.click(".versus button", "End the comparison")
	b.click(".headline button", "Back to your run")
	b.check("the run before it is there", `partitaTest.find("button.topic", "mine")`)
}

// comparedValue returns a JavaScript expression for a number above one of the two runs: "here" or "there". The
// numbers are counted from 0, and a duration is returned in seconds.
func comparedValue(n int, run string) string {
	return fmt.Sprintf(`[...document.querySelectorAll(".versus.%s dd")[%d].textContent.matchAll(/([\d.]+)( min)?/g)]
		.reduce((sum, [, n, isMinutes]) => sum + n * (isMinutes ? 60 : 1), 0)`, run, n)
}

// TestExtraComparisonsKeepTheirPromise checks that each predefined comparison shows the difference that its description
// promises.
func TestExtraComparisonsKeepTheirPromise(t *testing.T) {
	t.Parallel()
	const lost, twice, unread = 0, 1, 3
	b := playground(t)
	for _, pair := range []struct{ id, shows string }{
		{"protocol", comparedValue(unread, "here") + " > 2 * " + comparedValue(unread, "there")},
		{"acks", comparedValue(lost, "here") + " > 0 && " + comparedValue(lost, "there") + " === 0"},
		{"commit", comparedValue(lost, "here") + " > 0 && " + comparedValue(lost, "there") + " === 0 && " + comparedValue(twice, "there") + " > 0"},
		{"session", comparedValue(unread, "there") + " > 2 * " + comparedValue(unread, "here")},
	} {
		b.click(menuButton, "")
		b.click("#site-menu button", "Compare two runs")
		b.click("dialog[open] [data-pair="+pair.id+"]", "")
		b.play("pause\nadvance 40s")
		b.check(pair.id+" shows what it promises", pair.shows)
	}
}

// TestExtraCompareProtocols closes a consumer and compares the protocols, on a server and in a room of static files.
// Package compare tests the results.
func TestExtraCompareProtocols(t *testing.T) {
	t.Parallel()
	for path, s := range map[string]*server{"/room/main#start": serve(t), "/room.html#start": plainFiles(t)} {
		b := visit(t, s).on(laptop).open(path)
		b.click(".group-actions button.primary", "Close")
		b.until("the rebalance is over, so that the buttons stay", receiptIs("from offset"))
		b.click(".group-actions button", "Compare the protocols")
		b.untilCompared("Lynx closed: the pause is shortest with Eager and Cooperative.")
		b.chooseCondition("Busy member", "Otter, for 8 s")
		b.untilCompared("Lynx closed: the sum of all pauses is least with KIP-848.")
		b.chooseCondition("Members", "6")
		b.untilCompared("Lynx closed: the pause is shortest with KIP-848.")
		b.check("the list has kept the focus", `document.activeElement.value === "6"`)
		b.audit("a comparison of the protocols")
		b.click(".group-actions button", "Save as a picture")
		if file := string(b.savedPicture(".svg")); !strings.Contains(file, "Cooperative") || !strings.Contains(file, `url("#no-reader")`) || !strings.Contains(file, "nine simulated runs") {
			t.Errorf("the picture of the comparison lacks a protocol, its pauses or its method: %.400s", file)
		}
		b.click(".save-picture header form button", "")
		b.click(".group-actions button", "Back to now")
		b.check("the receipt is back", receiptIs("from offset"))
		b.leave()
	}
}

// chooseCondition chooses a value in a list below a comparison.
func (b *tab) chooseCondition(label, value string) {
	b.t.Helper()
	b.check("the list "+label+" has the value "+value, `(() => {
		const list = [...document.querySelectorAll(".conditions label")].find((l) => l.firstChild.innerText === `+quote(label)+`).control;
		list.focus();
		list.value = `+quote(value)+`;
		return list.selectedIndex >= 0 && list.dispatchEvent(new Event("change"));
	})()`)
}

// untilCompared waits until all runs of a comparison are played, and its headline has a text.
func (b *tab) untilCompared(text string) {
	b.t.Helper()
	b.until("the protocols are compared: "+text, `document.querySelectorAll(".picture [data-id^=run][data-id$=event]").length === 3 &&
		document.querySelector(".receipt p").innerText.includes(`+quote(text)+`)`)
}
