package browser

import (
	"testing"
	"time"

	"github.com/chromedp/chromedp/kb"
)

// TestSilentEngineIsEnded lets a line keep the engine busy for ever. The page must end the engine, say why, and go on
// from the user's script. TestLimitMemory in cmd/bundle checks the engine's other limit.
func TestSilentEngineIsEnded(t *testing.T) {
	t.Parallel()
	b := playground(t)
	b.line("topic create kept partitions=2")
	b.fill(".console input", "A line of script", "true; for i in {1..2000}; do advance 24h; seek 0s; done"+kb.Enter)
	b.untilIn(time.Minute, "the page says why", `document.querySelector(".banner.bad")?.textContent.includes("did not answer for 20 s")`)
	b.click(".banner button", "Show the script")
	b.until("the script is shown", `document.querySelector("dialog.mend textarea")?.value.includes("topic create kept partitions=2")`)
	b.click("dialog.mend button.primary", "")
	b.until("the run goes on", `!document.querySelector(".banner.bad") && partitaTest.frame.topics.some((t) => t.name === "kept")`)
}
