package browser

import (
	"testing"

	"partita/engine/explain/diagnosis/troubletest"
)

// TestTroubles checks each cluster problem in troubletest.Rows on a laptop and on a phone. The headline must name
// the problem, the outlook must be fully visible, and no texts may overlap.
func TestTroubles(t *testing.T) {
	t.Parallel()
	b := visit(t, serve(t)).open("/?lang=en")
	b.untilMoving()
	for _, row := range selectCases(troubletest.Rows...) {
		b.do(laptop.resize)
		b.play("clear\n" + row.Begin + "\npause")
		for _, size := range []screen{laptop, phone} {
			b.picture(t, "trouble-"+row.Name, size, "light")
			b.until("the headline says it", `document.querySelector(".headline p").innerText.startsWith(`+quote(row.Says)+`)`)
			var found []string
			if b.eval(&found, `partitaTest.overlaps(document.querySelector("partita-stage"))`); len(found) > 0 {
				t.Errorf("%s: these texts overlap: %q", row.Name, found)
			}
			if row.Outlook == "" {
				continue
			}
			var seen bool
			b.eval(&seen, `(() => {
				const small = document.querySelector(".headline small"), text = document.createRange();
				text.setStart(small, 0);
				text.setEndBefore(small.querySelector("i"));
				return small.innerText.includes(`+quote(row.Outlook)+`) && text.getBoundingClientRect().bottom <= small.getBoundingClientRect().bottom + 1;
			})()`)
			if !seen {
				t.Errorf("%s: at a width of %d px, the outlook is missing or cut off", row.Name, size.width)
			}
		}
	}
}

// TestBannerLeavesTheHeadline checks that the error banner for a script line does not cover the headline, which
// reports problems in the cluster.
func TestBannerLeavesTheHeadline(t *testing.T) {
	t.Parallel()
	b := playground(t)
	b.eval(nil, `document.querySelector("partita-app").warn("line 3 of the script: No command is called nothing")`)
	for _, size := range []screen{laptop, phone} {
		b.do(size.resize)
		b.untilDrawn()
		b.until("both can be read", `(() => {
			const [banner, headline] = [".banner", ".headline"].map((e) => document.querySelector(e)?.getBoundingClientRect());
			return banner && headline.bottom <= banner.top && banner.bottom <= innerHeight;
		})()`)
	}
}
