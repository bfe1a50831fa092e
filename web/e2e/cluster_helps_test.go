package e2e

import "testing"

// TestWhatHelpsInACluster checks that the page of a real cluster shows the results of a twin, and that its buttons
// only copy commands.
func TestWhatHelpsInACluster(t *testing.T) {
	t.Parallel()
	s := serveKafka(t, 3)
	s.script("main", "topic create payments replicas=101:103,102:103,103:101 min.insync.replicas=2", "broker stop 103")
	b := visit(t, clusterOf(t, s)).on(laptop).open("/room/cluster#topic=payments")
	b.until("all writes are refused", `document.querySelector(".headline")?.innerText.includes("cannot write to payments-0, payments-1, payments-2")`)
	b.click(".headline button", "What helps?")
	b.untilIn(trialsPatience, "all remedies are tried", triedAll)
	for _, text := range []string{"Your cluster was not touched.", "works once the start has finished", "why broker 103 is down", "the same diagnosis"} {
		b.untilText(text)
	}
	b.until("each remedy that works can be copied", `[...document.querySelectorAll(".helps tr.works")].map((row) => row.querySelector("button").innerText).join() === "Copy,Copy,Copy"`)
	b.audit("the results of a twin")
	b.picture(t, "helps-twin", phone, "dark")
	b.picture(t, "helps-twin", laptop, "light")
}
