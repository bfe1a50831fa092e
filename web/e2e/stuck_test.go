package e2e

import (
	"testing"
	"time"

	"github.com/chromedp/chromedp/kb"
)

// TestEngineFailsAndScriptIsKept lets a line keep the engine busy for ever, and another line fill its memory. The
// page must end the engine, say why, and go on from the user's script.
func TestEngineFailsAndScriptIsKept(t *testing.T) {
	t.Parallel()
	for why, line := range map[string]string{
		"did not answer for 20 s":  "for i in {1..2000}; do advance 24h; seek 0s; done",
		"more than 1 GB of memory": `producer add big topic=kept rate=100000/s value=$(printf x%.0s {1..1000}); advance 1m`,
	} {
		b := playground(t)
		b.line("topic create kept partitions=2")
		b.fill(".console input", "A line of script", "true; "+line+kb.Enter)
		b.untilIn(time.Minute, "the page says: "+why, `document.querySelector(".banner.bad")?.textContent.includes(`+quote(why)+`)`)
		b.click(".banner button", "Show the script")
		b.until("the script is shown", `document.querySelector("dialog.mend textarea")?.value.includes("topic create kept partitions=2")`)
		b.click("dialog.mend button.primary", "")
		b.until("the run goes on", `!document.querySelector(".banner.bad") && partitaTest.frame.topics.some((t) => t.name === "kept")`)
	}
}
