package browser

import (
	"fmt"
	"testing"
)

// pictureFaults is a JavaScript template that lists the picture's texts that are cut, overlap, leave the picture, or
// have fewer pixels than the parameter. Keys and values may be shortened.
const pictureFaults = `(() => {
	const picture = document.querySelector("svg.picture"), edge = picture.getBoundingClientRect();
	return [...partitaTest.overlaps(picture), ...partitaTest.texts(picture).flatMap(({ text, node, x, right }) => {
		const element = node.parentElement, size = parseFloat(getComputedStyle(element).fontSize) * element.getScreenCTM().a;
		if (text.includes("…") && !element.closest(".record")) return text + " is cut";
		if (x < edge.x - 1 || right > edge.right + 1) return text + " leaves the picture";
		return size < %v ? text + " has " + size + " px" : [];
	})];
})()`

// TestPicturesWithRealFonts checks a sample of pictures in the browser. TestEveryPicture in web/site/page checks all of
// them, but with estimated widths.
func TestPicturesWithRealFonts(t *testing.T) {
	t.Parallel()
	s := serve(t)
	b := visit(t, s).on(laptop).open("/room/main#start")
	b.untilText("3 consumers share 6 partitions")
	s.script("main", "consumer crash Otter")
	check := func(where string, leastPx float64) {
		var faults []string
		if b.eval(&faults, fmt.Sprintf(pictureFaults, leastPx)); len(faults) > 0 {
			t.Errorf("%s: got the faults %q", where, faults)
		}
	}
	for _, language := range []string{"en", "ko"} {
		for _, path := range []string{"/room/main", "/", "/playground", "/learn/read-again", "/learn/broker-dies", "/learn/hot-key"} {
			b.goTo(path + "?lang=" + language)
			for _, size := range []screen{phone, laptop} {
				b.resize(size)
				check(fmt.Sprintf("%s in %s at %d px", path, language, size.width), 12.9)
			}
		}
		b.goTo("/room/main?lang=" + language + "#projector")
		b.until("the projector is there", `document.querySelector(".projector svg.picture text")`)
		check("the projector in "+language, 18)
	}
}
