package browser

import (
	"testing"

	"github.com/chromedp/chromedp/kb"
)

// rebalances returns a script in which a third member joins a group of two, with the given assignment strategy.
func rebalances(strategy string) string {
	settings := " group=billing topics=orders process=100ms session.timeout.ms=6s heartbeat.interval.ms=1s auto.offset.reset=earliest partition.assignment.strategy=" + strategy
	return "clear\nlink latency=100ms\ntopic create orders partitions=6\nproducer add p1 topic=orders rate=3/s keys=truck-10..truck-15\n" +
		"consumer add c1" + settings + "\nconsumer add c2" + settings + "\nadvance 20s\nconsumer add c3" + settings + "\nadvance 15s\npause"
}

// ribbonCountsJS is a JavaScript expression that examines the table of assignments by generation (the ribbon). For
// each column, it counts the hatched cells, which are paused partitions. It also counts the cells with a ring,
// which are moved partitions.
const ribbonCountsJS = `(() => {
	const rows = [...document.querySelectorAll(".ribbon tbody tr")];
	const columns = rows[0].querySelectorAll("td").length;
	const count = (selector) => Array.from({length: columns}, (_, i) => rows.filter((r) => r.querySelectorAll("td")[i].matches(selector)).length);
	return { hatched: count(":has(.pause)"), ringed: count(".moved"), columns };
})()`

type ribbonCounts struct {
	Hatched, Ringed []int
	Columns         int
}

// TestRibbon checks the ribbon, the table of assignments by generation. An eager rebalance must mark every
// partition as paused. A cooperative rebalance takes two generations and must mark only the moved partitions. A
// column header must seek to the time of its generation.
func TestRibbon(t *testing.T) {
	t.Parallel()
	b := playground(t)
	b.drawer("rebalances")
	b.until("the table is there", `partitaTest.find("partita-ribbon table")`)

	b.play(rebalances("roundrobin"))
	b.until("the newest generation is a column", `document.querySelectorAll(".ribbon thead th").length === partitaTest.frame.groups[0].eras.length && partitaTest.frame.groups[0].members.length === 3`)
	var eager ribbonCounts
	b.eval(&eager, ribbonCountsJS)
	last := eager.Columns - 1
	if eager.Hatched[last] != 6 || eager.Ringed[last] == 0 {
		t.Errorf("eager rebalance: got %+v, want 6 hatched cells and at least 1 ringed cell in the last column", eager)
	}

	b.play(rebalances("cooperative-sticky"))
	b.until("the columns follow", `document.querySelectorAll(".ribbon thead th").length === partitaTest.frame.groups[0].eras.length && partitaTest.frame.groups[0].protocol === "cooperative-sticky"`)
	var cooperative ribbonCounts
	b.eval(&cooperative, ribbonCountsJS)
	last = cooperative.Columns - 1
	if cooperative.Hatched[last] != 2 || cooperative.Ringed[last] != 2 || cooperative.Hatched[last-1] != 0 {
		t.Errorf("cooperative rebalance: got %+v, want 2 hatched and 2 ringed cells in the last column and no hatched cell in the column before", cooperative)
	}
	b.checkNoOverlap("with the ribbon")

	t.Log("by keyboard: the head of a column leads to its instant")
	b.eval(nil, `globalThis.era = partitaTest.frame.groups[0].eras[0]`)
	b.tabTo("Go to ")
	b.typeKeys(kb.Enter)
	b.until("it is that instant", `partitaTest.frame.time === era.at && partitaTest.frame.paused`)
	b.until("later generations are still there, pale", `document.querySelectorAll(".ribbon thead .ahead").length > 0`)

	t.Log("Escape closes it, and the focus is on the button that leads to it")
	b.typeKeys(kb.Escape)
	b.until("it is gone", `!document.querySelector("partita-ribbon") && document.activeElement.matches(".of-run button")`)
}

// TestSwimlane checks the sequence diagram of the requests between the members and their coordinator. Selecting an
// arrow with the mouse or the keyboard must seek to its time. The diagram must also fit on a phone.
func TestSwimlane(t *testing.T) {
	t.Parallel()
	b := playground(t)
	b.play(rebalances("range") + "\nconsumer leave c3\nadvance 2s")
	b.drawer("coordinator")
	b.until("the lanes are there", `document.querySelectorAll("partita-lane .lane-names li").length === 4`)
	b.until("somebody left, and others joined again", `["leave", "join", "sync", "heartbeat"].every((what) => document.querySelector(".arrow." + what + ":not(.reply)"))`)
	b.until("answers are other arrows", `document.querySelectorAll(".arrow.reply").length > 3`)
	b.checkNoOverlap("with the swimlane")

	t.Log("by keyboard")
	b.focusByKeyboard(".arrow[tabindex='0']", "")
	b.typeKeys(kb.ArrowLeft + kb.ArrowLeft + kb.ArrowLeft)
	b.until("an arrow has the focus and says what it is", `document.activeElement.matches(".arrow") && /c[123]/.test(document.activeElement.getAttribute("aria-label"))`)
	b.eval(nil, `globalThis.at = Number(document.activeElement.dataset.key.split(" ")[2])`)
	b.typeKeys(kb.Enter)
	b.until("it is that instant", `partitaTest.frame.time === at && partitaTest.frame.paused`)
	b.until("what came later is still there, pale", `document.querySelectorAll(".arrow.ahead").length > 0`)

	t.Log("with the pointer")
	b.eval(nil, `(() => { const arrow = document.querySelector(".arrow.join:not(.reply) circle"); globalThis.at = Number(arrow.parentElement.dataset.key.split(" ")[2]); })()`)
	b.click(".arrow.join:not(.reply) circle", "")
	b.until("it is that instant", `partitaTest.frame.time === at`)

	t.Log("and on a phone")
	b.do(phone.resize)
	b.untilDrawn()
	b.fits()
	b.checkNoOverlap("the swimlane on a phone")
}
