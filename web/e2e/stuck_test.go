package e2e

import (
	"testing"
	"time"

	"github.com/chromedp/chromedp/kb"
)

// TestSilentEngineIsEnded lets a line keep the engine busy for ever.
func TestSilentEngineIsEnded(t *testing.T) {
	t.Parallel()
	playground(t).checkEngineFails("for i in {1..2000}; do advance 24h; seek 0s; done", "did not answer for 20 s")
}

// TestGreedyEngineIsEnded lets a line fill the engine's memory. Near the limit the garbage collector can make the engine
// silent, so either limit may end it. TestLimitMemory in cmd/bundle checks the limit itself.
func TestGreedyEngineIsEnded(t *testing.T) {
	t.Parallel()
	playground(t).checkEngineFails(`producer add big topic=kept rate=100000/s value={n}$(printf x%.0s {1..1000}); advance 1m`, "Your script is kept")
}

// checkEngineFails enters a line that stops the engine. The page must say why, and go on from the user's script.
func (b *tab) checkEngineFails(line, why string) {
	b.t.Helper()
	b.line("topic create kept partitions=2")
	b.fill(".console input", "A line of script", "true; "+line+kb.Enter)
	b.untilIn(time.Minute, "the page says: "+why, `document.querySelector(".banner.bad")?.textContent.includes(`+quote(why)+`)`)
	b.click(".banner button", "Show the script")
	b.until("the script is shown", `document.querySelector("dialog.mend textarea")?.value.includes("topic create kept partitions=2")`)
	b.click("dialog.mend button.primary", "")
	b.until("the run goes on", `!document.querySelector(".banner.bad") && partitaTest.frame.topics.some((t) => t.name === "kept")`)
}
