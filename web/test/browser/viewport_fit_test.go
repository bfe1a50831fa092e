package browser

import (
	"fmt"
	"testing"
)

// windows lists the window sizes in which the whole playground must be visible without scrolling: laptops, a
// laptop at 150 % zoom, and a phone.
var windows = []screen{{1280, 720}, {1160, 720}, {1024, 768}, {1366, 768}, {853, 480}, phone}

// oneView is a JavaScript expression that lists layout problems of the playground. It finds partitions,
// members, the headline and buttons that are outside the window or covered. It also finds texts that are cut off,
// too small or overlapping.
const oneView = `(() => {
	const bad = [];
	const see = (what, x, y, right, bottom, mine) => {
		if (x < 0 || y < 0 || right > innerWidth + 0.5 || bottom > innerHeight + 0.5) bad.push(what + " is beyond the window");
		for (const [px, py] of [[x + 5, y + 5], [right - 5, y + 5], [x + 5, bottom - 5], [right - 5, bottom - 5], [(x + right) / 2, (y + bottom) / 2]]) {
			const hit = document.elementFromPoint(px, py);
			if (!hit || !mine(hit)) return void bad.push(what + " is covered by " + (hit?.className || hit?.localName));
		}
	};
	const all = (selector, least) => {
		const found = [...document.querySelectorAll(selector)].filter((e) => e.checkVisibility());
		if (found.length < least) bad.push(found.length + " of " + selector);
		for (const e of found) {
			const b = e.getBoundingClientRect();
			see(selector + " " + e.innerText.replace(/\s+/g, " "), b.x, b.y, b.right, b.bottom, (hit) => e.contains(hit) || hit.contains(e));
			if (e.scrollWidth > e.clientWidth + 1 && getComputedStyle(e).overflowX !== "visible") bad.push(e.innerText + " is cut off");
		}
	};
	all("button.log", 3);
	all(".headline p", 1);
	all(".member", 2);
	all("button.group", innerWidth > 700 ? 1 : 0);
	all(".actions button", 2);
	all("partita-transport .play", 1);
	const sizes = new Map();
	const walker = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
	while (walker.nextNode()) {
		const e = walker.currentNode.parentElement;
		if (!walker.currentNode.data.trim() || !e.checkVisibility() || e.closest(".unseen, noscript, script")) continue;
		const size = parseFloat(getComputedStyle(e).fontSize);
		if (size < 13) sizes.set(walker.currentNode.data.trim(), size);
	}
	for (const [text, size] of sizes) bad.push(text + " has " + size + " px");
	return [...bad, ...partitaTest.overlaps(document.body)];
})()`

// smallTargets is a JavaScript expression that lists the controls whose touch area is less than 44 px wide or
// high.
const smallTargets = `[...document.querySelectorAll("button, a, input, select, summary")].filter((e) => partitaTest.shown(e) && !e.closest(".skip, .unseen") && e.getBoundingClientRect().bottom <= innerHeight).filter((e) => {
	const [x, y] = partitaTest.middle(e);
	const meets = (dx, dy) => { const hit = document.elementFromPoint(x + dx, y + dy); return hit !== null && e.contains(hit); };
	const reach = (dx, dy) => { let n = 0; while (n < 44 && meets(dx * n, dy * n)) n++; return n; };
	return reach(1, 0) + reach(-1, 0) < 44 || reach(0, 1) + reach(0, -1) < 44;
}).map((e) => partitaTest.name(e) || e.className)`

// cutRings is a JavaScript expression that lists the stage's controls whose focus ring is missing or cut off.
const cutRings = `(() => {
	const stage = document.querySelector("partita-stage"), edge = stage.getBoundingClientRect();
	const cut = [...stage.querySelectorAll("button, svg.picture")].filter((e) => e.checkVisibility()).filter((e) => {
		e.focus({ focusVisible: true });
		const style = getComputedStyle(e), more = parseFloat(style.outlineOffset) + parseFloat(style.outlineWidth), b = e.getBoundingClientRect();
		return style.outlineStyle === "none" || b.left - more < edge.left - 0.5 || b.top - more < edge.top - 0.5 || b.right + more > edge.right + 0.5 || b.bottom + more > edge.bottom + 0.5;
	});
	document.activeElement.blur();
	return cut.map((e) => e.innerText || e.className);
})()`

// TestOneView checks that the whole playground is visible without scrolling in each window size and language, after
// a consumer has crashed. On a phone, the controls must also be large enough to tap.
func TestOneView(t *testing.T) {
	t.Parallel()
	s := serve(t)
	for language, scheme := range map[string]string{"en": "light", "ko": "dark"} {
		b := visit(t, s).open(runLink(language, pausedOpening+"\nconsumer crash Heron\nadvance 1s"))
		for _, size := range selectCases(windows...) {
			where := fmt.Sprintf("%s, %dx%d", language, size.width, size.height)
			b.picture(t, "window-"+language, size, scheme)
			b.checkNone(where+": layout problems", oneView)
			b.checkNone(where+": the focus ring is missing or cut off", cutRings)
			if size == phone {
				b.checkNone(where+": these controls are smaller than 44 px", smallTargets)
			}
		}
		b.leave()
	}
}
