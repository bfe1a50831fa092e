package browser

import (
	"fmt"
	"strings"
	"testing"

	"github.com/chromedp/chromedp/kb"
)

// rebalances returns a script in which a third member joins a group of two, with the given assignment strategy.
func rebalances(strategy string) string {
	settings := " group=billing topics=orders process=100ms session.timeout.ms=6s heartbeat.interval.ms=1s auto.offset.reset=earliest partition.assignment.strategy=" + strategy
	return "clear\nlink latency=100ms\ntopic create orders partitions=6\nproducer add p1 topic=orders rate=3/s keys=truck-10..truck-15\n" +
		"consumer add c1" + settings + "\nconsumer add c2" + settings + "\nadvance 20s\nconsumer add c3" + settings + "\nadvance 15s\npause"
}

// showRebalances adds the ribbon to the playground's picture. The headline then is the receipt of the last rebalance.
func (b *tab) showRebalances() {
	b.t.Helper()
	b.click(".show > summary", "")
	b.click(".show [title='picture show=ribbon']", "")
	b.typeKeys(kb.Escape)
	b.check("the picture is there", `document.querySelector("partita-stage .is-reads")`)
}

// inspectMember opens the details of the first running consumer.
func (b *tab) inspectMember() {
	b.t.Helper()
	b.click("button.on-color[data-id^=menu]", "")
	b.click(".menu button", "About")
}

// receiptIs returns a JavaScript expression that is true if the headline matches a regular expression.
func receiptIs(pattern string) string {
	return fmt.Sprintf(`new RegExp(%s).test(document.querySelector(".receipt")?.innerText)`, quote(pattern))
}

// takeoversAreDrawn is a JavaScript expression that compares the picture with the headline. In each partition that the
// headline names, the box at the named offset must have the colour of the taker's window, and the box before it
// another colour.
const takeoversAreDrawn = `(() => {
	const fill = (selector) => { const e = document.querySelector("partita-stage " + selector); return e && getComputedStyle(e).fill; };
	const took = [...document.querySelector(".receipt p").innerText.matchAll(/(\w+) took partition (\d) from offset (\d+)/g)];
	return took.length === 2 && took.every(([, name, partition, offset]) => {
		const box = (o) => fill('[data-id$="orders-' + partition + ' 0"] [data-id="' + o + '"] rect');
		const color = fill('[data-id="bar ' + name + '"] rect');
		return color && box(offset) === color && box(offset - 1) && box(offset - 1) !== color;
	});
})()`

// TestCloseATab gives the demo of the README: one click opens a room that is alive, a real tab joins and is closed,
// and the page says and shows who took over. The replay can be shared, and its link outlives the room.
func TestCloseATab(t *testing.T) {
	t.Parallel()
	s := serve(t)
	v := visit(t, s)
	room := v.on(laptop).withMotion().open("/")
	room.click("header a", "Live room")
	room.until("three consumers read", receiptIs("3 consumers share 6 partitions")+` && partitaTest.owners().join() === "Heron,Heron,Lynx,Lynx,Otter,Otter" && document.querySelectorAll(".is-processed").length > 60`)

	room.click("button", "Close Lynx")
	room.until("the receipt names the offsets", receiptIs(`^Lynx closed\. Heron took partition 2 from offset \d+\. Otter took partition 3 [^]*no record was processed twice`))

	seat := room.followNewTab("seat", func() { room.click(".group-actions > a", "Open a tab as a consumer") })
	seat.untilText("You read partitions")
	name := seat.seatName()
	room.bringToFront()
	room.until("the tab has joined", receiptIs("^"+name+` joined\. `+name+" took partitions"))
	room.until("it has processed records", `[...document.querySelectorAll(".picture .is-processed")].filter((e) =>
		e.classList[1] === document.querySelector('[data-id="bar `+name+`"]').classList[1]).length > 3`)
	seat.close()
	room.until("the others take over from the tab", receiptIs("^"+name+` closed\. .* from offset[^]*no record was processed twice`))

	room.click("button", "Replay it slowly")
	room.until("the replay plays by itself", `document.querySelector(".dots .passed")`)
	room.click(".dots button", "Step 1 of")
	room.check("the replay begins with the cause, and has paused", receiptIs("^"+name+" left the group")+` && partitaTest.find(".player button", "Play")`)
	room.typeKeys(kb.ArrowRight)
	room.check("the others hear of it", receiptIs("learned of the rebalance"))
	room.audit("in a replay")
	room.eval(nil, `navigator.clipboard.writeText = async (text) => { globalThis.copied = text; }`)
	room.click(".more > summary", "")
	room.click(".menu button", "Copy a link")
	room.untilText("is in the clipboard")
	var link string
	room.eval(&link, `copied`)
	room.close()
	s.stop()
	s.restart()
	later := v.open(link[len(s.url):])
	later.until("the link shows the same replay", receiptIs("^"+name+" left the group"))
	later.click("button", "Next step")
	later.until("with its records", receiptIs("learned of the rebalance")+` && document.querySelectorAll(".is-processed").length > 60`)
}

// TestReloadAStaticTab checks that a static tab is the same member after a reload, so that the group does not rebalance.
func TestReloadAStaticTab(t *testing.T) {
	t.Parallel()
	room := visit(t, serve(t)).on(laptop).open("/room/main#start")
	room.until("three consumers read", receiptIs("3 consumers share 6 partitions"))
	seat := room.followNewTab("seat", func() { room.click(".group-actions > a", "Open a tab as a consumer") })
	seat.untilText("You read partition")
	name := seat.seatName()
	room.bringToFront()
	room.click("button[data-id='menu "+name+"']", "")
	room.click(".menu button", "Make "+name+" static")
	room.until("the tab is static", receiptIs("^"+name+` restarted as a static member\.[^]*next restart needs no rebalance`))
	seat.bringToFront()
	seat.reload()
	seat.untilText("without a rebalance")
	room.bringToFront()
	room.until("the room says the same", receiptIs("^"+name+` restarted\.\s+It has its partitions again, without a rebalance`))
}

// TestExtraReceiptMatchesThePicture closes a consumer in a paused run. The picture must show the takeovers that the receipt
// names, and a click on the pause must replay the rebalance.
func TestExtraReceiptMatchesThePicture(t *testing.T) {
	t.Parallel()
	b := visit(t, serve(t)).on(laptop).open(runLink("en", rebalances("range")+"\nconsumer leave c2\nadvance 6s"))
	b.showRebalances()
	b.check("the picture shows the takeovers", takeoversAreDrawn)
	b.check("the ribbon shows the pause", `document.querySelectorAll(".picture .is-noReader").length >= 6`)
	b.checkTextLayout("with the ribbon")
	b.audit("with the ribbon")
	b.click("button[data-id='replay 3']", "")
	b.check("the rebalance is replayed", receiptIs("^c2 left the group"))
	b.audit("a replay")
	b.click(".group-actions .more > summary", "")
	b.click(".menu button", "Save as a picture")
	if file := b.savedZip(".zip")["rebalance.svg"]; !strings.Contains(file, "LeaveGroup") || !strings.Contains(file, `class="moving"`) {
		t.Errorf("the picture of the replay does not move through its requests: %.400s", file)
	}
	b.saveFor("slides")
	b.check("each step has a slide, and the first says what happened", `document.querySelectorAll(".slide").length > 4 && /^c2 /.test(document.querySelector(".slide b").textContent)`)
}

// TestExtraReplayEndsWithItsCluster checks that a page does not jump to a new cluster's rebalance with the same number.
func TestExtraReplayEndsWithItsCluster(t *testing.T) {
	t.Parallel()
	story := rebalances("range") + "\nconsumer leave c2\nadvance 6s"
	b := visit(t, serve(t)).on(laptop).open(runLink("en", story))
	b.showRebalances()
	b.click("button[data-id='replay 3']", "")
	b.check("the rebalance is replayed", `document.querySelector(".picture .is-step")`)
	b.line(story)
	b.until("the picture shows the present", `document.querySelector(".picture .is-reads")`)
}

// TestExtraRebalanceInKorean checks a rebalance with Why, and a consumer's menu on a phone.
func TestExtraRebalanceInKorean(t *testing.T) {
	t.Parallel()
	b := visit(t, serve(t)).open(runLink("ko", rebalances("cooperative-sticky")))
	b.showRebalances()
	b.check("only the moved partitions paused", `document.querySelectorAll(".picture .is-noReader").length === 2 + 1 /* the legend's */`)
	b.click(".receipt .why", "")
	b.check("Why tells the steps", `partitaTest.find(".why-panel", "orders-5")`)
	b.checkKorean("with Why")
	b.typeKeys(kb.Escape)
	b.resize(phone)
	b.click("button[data-id='menu owner orders-0']", "")
	b.check("a consumer has its menu", `document.querySelectorAll(".control .menu button").length >= 6`)
	b.checkKorean("in the menu")
	b.audit("with a menu on a phone")
	b.typeKeys(kb.Escape)
	b.check("the focus is back", `!document.querySelector(".control .menu") && document.activeElement.dataset.id === "menu owner orders-0"`)
	b.checkTextLayout("on a phone")
}
