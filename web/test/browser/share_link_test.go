package browser

import (
	"bytes"
	"image/png"
	"strings"
	"testing"
)

// TestPlaygroundShares checks that a share link opens the same run in another tab.
func TestPlaygroundShares(t *testing.T) {
	t.Parallel()
	b := playground(t)
	b.play("kafka-topics --create --topic shared --partitions 2\nadvance 3s")
	b.click("header button", "Share")
	b.check("a notice confirms it, and takes no clicks", `getComputedStyle(document.querySelector(".short-notice")).pointerEvents === "none"`)
	var hash string
	b.eval(&hash, `location.hash`)
	other := b.visitor.open("/playground" + hash)
	other.check("the other tab has the topic", `partitaTest.find("button.topic", "shared")`)
	if other.now() < b.now() {
		t.Errorf("the shared run begins at %d ms, want %d ms or later", other.now(), b.now())
	}
}

// TestExtraPlaygroundBadLink opens a link that was cut off. The page must say so, and must play the default run. The tests
// of share-link.ts have the other kinds of damage.
func TestExtraPlaygroundBadLink(t *testing.T) {
	t.Parallel()
	b := visit(t, serve(t)).open("/playground#run=AAAA")
	b.checkText("the end of the link is missing")
	b.check("the opening plays", `partitaTest.find("button.topic", "orders") && !`+isPaused)
}

// TestExtraPlaygroundMends checks that the user can edit the script of a broken link, with the invalid line
// highlighted. The corrected script then plays and is stored in the URL.
func TestExtraPlaygroundMends(t *testing.T) {
	t.Parallel()
	b := visit(t, serve(t)).open("/playground#script=" + "topic%20create%20mended%20partitions%3D2%0Anonsense%20here%0Asend%20mended%20hello")
	b.click(".banner button", "Show the script")
	b.check("its line is marked", `(() => {
		const area = document.activeElement;
		return area.matches("dialog.mend textarea") && area.value.slice(area.selectionStart, area.selectionEnd) === "nonsense here" && document.querySelector("dialog.mend mark").innerText === "nonsense here";
	})()`)
	b.audit("with a script to mend")
	b.typeKeys("producer oops")
	b.click("dialog.mend button", "Play it")
	b.check("what is wrong now is told", `document.querySelector("dialog.mend .bad").innerText.includes("line 2 of the script: producer oops is not a command")`)
	b.typeKeys("send mended first")
	b.click("dialog.mend button", "Play it")
	b.check("it plays", `!document.querySelector("dialog.mend[open], .banner") && partitaTest.find("button.topic", "mended")`)
	b.until("the address carries it", `decodeURIComponent(location.hash).includes("send mended first")`)
	b.eval(nil, `location.hash = "#script=nothing%20here"`)
	b.until("another link in the same tab is read too", `document.querySelector(".banner")?.innerText.includes("line 1 of the script: No command is called nothing")`)
	b.check("and the run stays", `partitaTest.find("button.topic", "mended")`)
}

// TestExtraRunFiles checks that a simulation can be saved as a script and opened again. An invalid file must leave the
// current simulation unchanged.
func TestExtraRunFiles(t *testing.T) {
	t.Parallel()
	b := playground(t)
	b.line("topic create kept partitions=2")
	b.click(menuButton, "")
	script := string(b.savedFile("#site-menu button", "Script"))
	b.click(menuButton, "")
	events := string(b.savedFile("#site-menu button", "Events"))
	if !strings.Contains(script, "topic create kept partitions=2") || !strings.Contains(events, "TopicCreated\t\tkept") {
		t.Errorf("a saved file does not mention the topic kept; script:\n%.300s\nevents:\n%.300s", script, events)
	}
	b.click(menuButton, "")
	b.click("#site-menu button", "Picture")
	if svg := b.savedZip(".zip")["partita.svg"]; !strings.Contains(svg, `class="moving"`) || !strings.Contains(svg, "billing") {
		t.Errorf("the saved SVG does not move, or lacks the group billing: %.300s", svg)
	}
	b.saveFor("slides")
	picture := b.savedPicture(".png")
	size, err := png.DecodeConfig(bytes.NewReader(picture))
	if err != nil || size.Width < 800 || size.Height < 600 {
		t.Fatalf("the saved PNG has %d by %d pixels (error: %v), want at least 800 by 600", size.Width, size.Height, err)
	}
	checkScreenshot(t, "saved as PNG", picture, screen{width: int64(size.Width), height: int64(size.Height)}, "light")
	b.click(".save-picture header form button", "")
	open := func(name string, bytes []byte) {
		b.click(menuButton, "")
		b.openFile(name, bytes)
	}
	for text, want := range map[string]string{"\xff\xfe": "is not text", "topic create a\nnonsense": "line 2 of the script: No command is called nonsense",
		"partita run 1\nseed=1\n0 .": "This run was saved by another version of Partita"} {
		open("bad.txt", []byte(text))
		b.until("it is told: "+want, `document.querySelector(".banner")?.innerText.includes(`+"`"+want+"`"+`)`)
		b.click(".banner button", "Close")
		b.check("the run is still there", `partitaTest.find("button.topic", "kept")`)
	}
	b.play("topic delete kept")
	open("run.partita", []byte(script))
	b.until("the run is there again, paused as it was saved", `partitaTest.find("button.topic", "kept") && `+isPaused)
}
