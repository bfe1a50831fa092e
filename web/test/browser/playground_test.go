package browser

import (
	"fmt"
	"strings"
	"testing"

	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"
)

// TestPlaygroundMovesByItself checks that the playground moves, and needs nothing but files from its server. With
// reduced motion its data must still change, but nothing may be animated.
func TestPlaygroundMovesByItself(t *testing.T) {
	t.Parallel()
	b := visit(t, serve(t)).withMotion().open("/playground")
	const dots = `[...document.querySelectorAll("[data-id^=flight]")]`
	untilRecordsCome := func() {
		t.Helper()
		const newest = `Math.max(...[...document.querySelectorAll(".picture .record:not([data-id^=flight])")].map((e) => e.dataset.id))`
		b.eval(nil, `globalThis.before = `+newest)
		b.until("records are appended", newest+` > before`)
	}
	untilRecordsCome()
	b.until("a record flies", dots+`.some((e) => e.getAnimations().length > 0)`)
	for _, address := range b.watch.requestedURLs() {
		path := strings.TrimPrefix(address, b.visitor.server.url)
		if path != "/playground" && !strings.HasPrefix(path, "/static/") && !strings.HasPrefix(path, "data:") {
			t.Errorf("the playground requested %s, want only static files", address)
		}
	}

	b.prefer(motion, "reduce")
	b.reload()
	b.visitor.server.stop()
	untilRecordsCome()
	b.until("no record is seen on its way", dots+`.length > 0 && !`+dots+`.some((e) => partitaTest.shown(e))`)
	b.check("nothing is animated", `document.getAnimations().every((a) => a.playState !== "running" || a.effect.getComputedTiming().duration <= 1)`)
}

// TestPlaygroundConsumerCrashes adds a consumer and crashes it with the buttons. Undo takes a crash back.
func TestPlaygroundConsumerCrashes(t *testing.T) {
	t.Parallel()
	b := playground(t)
	b.add("Add a consumer")
	b.play("advance 8s")
	b.check("each member stands at a partition", shares(1, 1, 1))
	b.checkText("Otter joined billing: each member now has one partition.")

	crash := func() {
		b.click(".member", "Otter")
		b.click(".choices-row button", "Crash")
		b.checkText("crashed: its session runs out")
		b.click(".drawer > header button", "Close")
	}
	crash()
	b.typeWith(chromedp.ModifierCtrl, "z")
	b.check("Ctrl+Z has taken the crash back", `partitaTest.find(".member", "Otter") && !document.querySelector(".picture .is-stopped")`)
	crash()
	b.play("advance 15s")
	b.check("the others own everything", shares(1, 2))
	b.drawer("sentences")
	b.checkText("No heartbeat from Otter within its session timeout: the coordinator removes it from billing.")
}

// TestExtraRunOutlivesItsPage checks that a reloaded page continues its simulation. If the user opens the page again in
// the same tab, a button offers to continue the simulation.
func TestExtraRunOutlivesItsPage(t *testing.T) {
	t.Parallel()
	b := visit(t, serve(t)).open("/playground")
	b.line("consumer add mine group=own topics=orders\nadvance 5s")
	b.reload()
	b.check("it goes on by itself", `partitaTest.find("button.group", "own") && !document.querySelector(".banner")`)
	b.goTo("/playground")
	b.check("it is offered", `partitaTest.find(".headline button", "Back to your run")`)
	b.click(".headline button", "Back to your run")
	b.check("it goes on", `partitaTest.find("button.group", "own")`)
	b.goTo("/playground")
	b.check("it is offered again", `partitaTest.find(".headline button", "Back to your run")`)
	b.check("the console is open again", `document.querySelector(".console input")`)
	b.line("consumer add other group=new topics=orders")
	b.check("who does something else does not want it", `!partitaTest.find(".headline button", "Back to your run")`)
}

// TestExtraSilentEngineIsEnded lets a line keep the engine busy for ever. The page must end the engine, say why, and go on
// from the user's script. TestLimitMemory in cmd/bundle checks the engine's other limit.
func TestExtraSilentEngineIsEnded(t *testing.T) {
	t.Parallel()
	b := playground(t)
	b.line("topic create kept partitions=2")
	b.paste("true; for i in {1..2000}; do advance 24h; seek 0s; done")
	b.typeKeys(kb.Enter) // the page stays busy until it ends the engine
	b.check("the page says why", `document.querySelector(".banner.bad")?.textContent.includes("did not answer for 20 s")`)
	b.click(".banner button", "Show the script")
	b.check("the script is shown", `document.querySelector("dialog.mend textarea")?.value.includes("topic create kept partitions=2")`)
	b.click("dialog.mend button.primary", "")
	b.check("the run goes on", `!document.querySelector(".banner.bad") && partitaTest.find("button.topic", "kept")`)
}

// TestExtraLongNamesAndHiddenTopics checks a cluster with very long names, and with more partitions
// than the stage shows. The names must stay different, and the headline must stay above the stage.
func TestExtraLongNamesAndHiddenTopics(t *testing.T) {
	t.Parallel()
	const topic, thread = "shop-KSTREAM-AGGREGATE-STATE-STORE-0000000003-repartition", "shop-1a2b3c4d-0f6e-StreamThread-"
	b := playgroundWith(t, fmt.Sprintf(`clear
topic create archive partitions=63
topic create %[1]s partitions=3
producer add p topic=%[1]s rate=9/s keys=a1..a40
consumer add %[2]s1-consumer group=shop topics=%[1]s
consumer add %[2]s2-consumer group=shop topics=%[1]s
consumer add %[2]s3-consumer group=shop topics=%[1]s
advance 20s
consumer crash %[2]s3-consumer
advance 10s
pause`, topic, thread))
	const cards = `[...document.querySelectorAll("[data-id^=name]:is([data-id*=Thread], [data-id*=owner])")]`
	for _, size := range []screen{phone, editor} {
		b.resize(size)
		b.check("the hidden partitions are counted", `document.querySelector(".left-out option")?.textContent === "3 of 66 partitions"`)
		b.check("three owners have three whole names", `new Set(`+cards+`.map((b) => b.textContent)).size === 3`)
		b.check("the headline ends above the stage", `document.querySelector(".headline div").getBoundingClientRect().bottom <= document.querySelector("partita-stage").getBoundingClientRect().top + 4`)
		b.fits()
	}
	b.audit("a stage with hidden topics")
	b.focus(".left-out")
	b.typeKeys("archive")
	b.check("the chosen topic is shown", `document.querySelector(".left-out option")?.textContent === "63 of 66 partitions"`)
	b.play("topic delete archive")
	b.check("the other topic is back", `document.querySelectorAll("button.log").length === 3 && !document.querySelector(".left-out")`)
}
