package browser

import (
	"slices"
	"strconv"
	"testing"

	"github.com/chromedp/chromedp"
)

// untilCaption waits until the editor's picture has a caption.
func (b *tab) untilCaption(text string) {
	b.t.Helper()
	b.until("the picture says "+text, editorReviewed+` && partitaTest.find("partita-figure .caption", `+quote(text)+`)`)
}

// pickFrom opens a menu below the editor's picture, and chooses an entry.
func (b *tab) pickFrom(menu, entry string) {
	b.t.Helper()
	b.click("partita-tools summary", menu)
	b.click("partita-tools .menu button", entry)
}

// TestFigureByClicks follows an author who never sees the script.
func TestFigureByClicks(t *testing.T) {
	t.Parallel()
	b := visit(t, serve(t)).on(laptop).open("/embed")
	b.click(".write button", "New figure")
	b.untilCaption("The topic orders has 2 partitions.")
	b.click("partita-tools button", "Send")
	b.untilCaption("A record with the key ann goes to partition 0.")
	b.click(".add-step", "")
	b.pickFrom("Add", "Add a consumer")
	b.untilCaption("Heron joined")
	b.click(".add-step", "")
	b.untilCaption("Watch")
	b.click(".control button", "Heron")
	b.click("#thing button", "Crash Heron")
	b.untilCaption("Heron has crashed")
	b.focus("#caption-3")
	b.paste("Lynx is gone.")
	b.untilCaption("Lynx is gone.")
	b.until("the caption has a warning", `partitaTest.find(".step.on .warning", "Lynx")`)
	b.audit("the steps")

	b.click(".step button", "Move step 3 up")
	b.until("the crash fails before Heron exists", `partitaTest.find(".step.on .error", "Heron")`)
	b.click(".write button", "Undo")
	b.untilCaption("Lynx is gone.")
	b.click(".step button", "Delete step 1")
	b.untilReviewed("# start\nconsumer add Heron")
	b.typeWith(chromedp.ModifierCtrl, "z")
	b.untilReviewed("send orders tea key=ann")

	b.click(".step button", "Show step 2")
	b.click(".step.on button", "Do it earlier")
	b.untilReviewed("settle owners\nconsumer add Heron")
	b.click(".write button", "Undo")
	b.untilReviewed("commit=after\nsettle owners")

	b.reload()
	b.untilCaption("A record with the key ann")
	b.check("the first picture has no consumer", `!partitaTest.find(".picture", "Heron")`)
	b.click("partita-player .next", "")
	b.until("the list follows the player", `partitaTest.find(".step.on", "Heron starts in the group billing")`)
	b.click(".step button", "Show step 3")
	b.untilCaption("Lynx is gone.")

	b.click(".control button", "Heron")
	b.fill("#thing input", "Name", "orders.2")
	b.click("#thing button", "Rename")
	b.untilReviewed("consumer crash orders.2")
	b.click(".control button", "orders")
	b.fill("#thing input", "Name", "..")
	b.click("#thing button", "Rename")
	b.until("a wrong action is refused", `partitaTest.find("partita-tools .error")`)
	b.untilReviewed("topic create orders ")
}

// BenchmarkSelectStep measures the time from a click on a step of the editor's first example until its caption is in
// the page, with the frame that paints it.
func BenchmarkSelectStep(b *testing.B) {
	page := visit(b, serve(b)).on(laptop).open("/embed")
	page.untilCaption("hash(ann) % 2")
	var times []float64
	for step := 0; b.Loop(); step++ {
		var ms float64
		page.eval(&ms, `new Promise((resolve) => {
			const card = document.querySelectorAll(".step")[`+strconv.Itoa([]int{4, 2, 3, 1}[step%4])+`], began = performance.now();
			const look = () => document.querySelector(".caption").textContent === card.querySelector("textarea").value
				? setTimeout(() => resolve(performance.now() - began)) : requestAnimationFrame(look);
			card.click();
			look();
		})`)
		times = append(times, ms)
	}
	slices.Sort(times)
	b.ReportMetric(times[len(times)/2], "ms-median")
	b.ReportMetric(times[len(times)-1], "ms-max")
	b.ReportMetric(0, "ns/op")
}
