package browser

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"partita/engine/room/capture"
	"partita/engine/room/full"
	"partita/web/site/page"
)

// describeShapes is a JavaScript function. It returns one line for each visible part of the shapes below a root: its
// element, its place, its colours and its text. Dots in flight are left out, because they move between two stills.
const describeShapes = `(root, dx, dy) => [...root.querySelectorAll("rect, path, text")].flatMap((e) => {
	const style = e.ownerDocument.defaultView.getComputedStyle(e), box = e.getBoundingClientRect();
	if (style.visibility !== "visible" || e.closest("clipPath") || e.parentNode.querySelector(":scope > circle") || box.width + box.height === 0 || e.localName === "text" && !e.textContent.trim()) return [];
	const pen = document.createElement("canvas").getContext("2d", { willReadFrequently: true });
	const rgb = (paint) => { if (!/^(rgb|color)/.test(paint)) return paint.slice(0, 4); pen.fillStyle = paint; pen.fillRect(0, 0, 1, 1); return pen.getImageData(0, 0, 1, 1).data.join() };
	return { Name: e.localName, Look: [rgb(style.fill), rgb(style.stroke), style.strokeWidth, style.fontWeight].join(" "), Text: e.textContent.trim(),
		X: box.x + box.width / 2 - dx, Y: box.y + box.height / 2 - dy, W: box.width };
})`

type part struct {
	Name, Look, Text string
	X, Y, W          float64
}

// matches allows for the rounding of positions, and for texts that each painter has shortened or broken in its own way.
func (p part) matches(q part) bool {
	near := func(a, b, by float64) bool { return max(a-b, b-a) <= by }
	hasMoreWords := func(a, b string) bool { return strings.HasPrefix(a, b+" ") || strings.HasSuffix(a, " "+b) }
	if p.Name == "text" && (strings.Contains(p.Text+q.Text, "…") || hasMoreWords(p.Text, q.Text) || hasMoreWords(q.Text, p.Text)) {
		return q.Name == p.Name && p.Look == q.Look && near(p.Y, q.Y, 3)
	}
	slack := 2.0
	if p.Name == "text" {
		slack += p.W / 5
	}
	return p.Name == q.Name && p.Look == q.Look && p.Text == q.Text && near(p.X, q.X, slack) && near(p.Y, q.Y, 3) && near(p.W, q.W, slack)
}

// TestExtraFileEqualsTheStage compares the two painters in each view: the SVG file that Go writes, and the stage of a
// paused figure. Each shape on the stage must be in the file at the same place and in the same colours, and no other.
func TestExtraFileEqualsTheStage(t *testing.T) {
	t.Parallel()
	v := visit(t, serve(t)).on(screen{1000, 1400}).withMotion()
	for _, view := range []string{"topic", "brokers"} {
		script := "# view: " + view + "\ncluster brokers=2\n" + sharingScript(3, 2) + "\nconsumer crash c2\nadvance 1s"
		drawn, _ := page.DrawScript("en", script, capture.Options{}, false)
		stills, _ := capture.Script(script, capture.Options{Features: full.Features()})
		size := stills.Stills[0].Stage
		b := v.open(figure("", script+"\npause"))
		b.eval(nil, fmt.Sprintf(`(() => {
			const place = document.querySelector(".place");
			place.style.width = "%dpx"; place.style.height = "%dpx";
			const host = document.body.appendChild(document.createElement("div")), root = host.attachShadow({ mode: "open" }), sheet = new CSSStyleSheet();
			host.style.cssText = "position: fixed; left: 0; top: 700px";
			const text = %s, css = /<style>(.*)<\/style>/s;
			sheet.replaceSync(css.exec(text)[1]);
			root.adoptedStyleSheets = [sheet];
			root.innerHTML = text.replace(css, "");
			globalThis.file = root.querySelector("svg");
			file.pauseAnimations();
			file.setCurrentTime(0.249); // the end of the first still
		})()`, size.Width, size.Height, quote(drawn.File)))
		b.untilDrawn()
		b.until("the shapes have stopped gliding", `document.getAnimations().every((a) => a.playState !== "running")`)
		b.compareWithFile(view)
		b.leave()
	}
}

// compareWithFile compares the stage with the SVG element in the global variable file.
func (b *tab) compareWithFile(view string) {
	b.t.Helper()
	var got struct {
		Stage, File []part
		Sentence    string
	}
	b.eval(&got, `(() => {
		const describe = `+describeShapes+`, picture = document.querySelector("svg.picture"), at = picture.getBoundingClientRect();
		return { Stage: describe(picture, at.x, at.y), File: describe(file.querySelector(".moving"), 16, 700), Sentence: document.querySelector(".news p").textContent.trim() };
	})()`)
	// The stage begins below the file's title and sentence, so find the distance at which most parts agree.
	missing, top := got.Stage, 0.0
	for y := 8.0; y < 120; y++ {
		left := slices.DeleteFunc(slices.Clone(got.Stage), func(p part) bool { p.Y += y; return slices.ContainsFunc(got.File, p.matches) })
		if len(left) < len(missing) {
			missing, top = left, y
		}
	}
	sentence := ""
	extra := slices.DeleteFunc(slices.Clone(got.File), func(q part) bool {
		if q.Y < top {
			sentence += q.Text + " "
		}
		return q.Y < top || slices.ContainsFunc(got.Stage, func(p part) bool { p.Y += top; return p.matches(q) })
	})
	if len(got.Stage) < 8 || len(missing)+len(extra) > 0 || got.Sentence == "" || !strings.HasPrefix(sentence, got.Sentence) {
		b.t.Errorf("in the view %s the stage has %d parts and says %q. The file says %q, lacks %v, and adds %v", view, len(got.Stage), got.Sentence, sentence, missing, extra)
	}
}
