package browser

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"partita/engine/course/lesson"
	"partita/engine/sim"
	"partita/web"
	"partita/web/site/i18n"
)

// TestSingleFigure checks that a shared run can be exported as one HTML file, and that the file plays from disk in
// a sandboxed iframe.
func TestSingleFigure(t *testing.T) {
	t.Parallel()
	b := playground(t)
	b.line(`topic create mine partitions=2`)
	b.click("header button", "Share")
	b.check("the address carries the run", `location.hash.startsWith("#run=")`)
	var link string
	b.eval(&link, `location.href`)
	script, err := web.ScriptFromLink(link)
	if err != nil || !strings.Contains(script, "topic create mine partitions=2") {
		t.Fatalf("ScriptOf returned error %v and script %q, want a script that creates the topic", err, script)
	}
	if _, err := web.ScriptFromLink(link[:len(link)-20]); err == nil {
		t.Error("ScriptOf accepted a truncated link, want an error")
	}
	if _, err := web.SingleFigure(i18n.English, "nonsense", sim.Limits{}); err == nil || !strings.Contains(err.Error(), "line 1") {
		t.Errorf("SingleFigure with an invalid script: got error %v, want an error that names line 1", err)
	}
	one, err := web.SingleFigure(i18n.English, script+"\nsend mine \"</script>\"", sim.Limits{})
	if err != nil {
		t.Fatal(err)
	}
	figure, err := one.HTML()
	if err != nil {
		t.Fatal(err)
	}
	dir := t.TempDir()
	frame := `<!doctype html><html lang="en"><title>A disk</title><script>globalThis.told = []; addEventListener("message", (e) => told.push(e.data.partita))</script><iframe sandbox="allow-scripts" width="700" height="400" src="figure.html"></iframe>`
	for name, text := range map[string]string{"figure.html": string(figure), "page.html": frame} {
		if err := os.WriteFile(filepath.Join(dir, name), []byte(text), 0o666); err != nil {
			t.Fatal(err)
		}
	}
	alone := visit(t, &server{url: "file://" + filepath.ToSlash(dir)}).open("/page.html")
	alone.until("the figure is there", `told.includes("ready")`)
}

// TestExtraSingleLesson exports a lesson as one HTML file and plays it from disk to its end. This includes the review
// question from an earlier lesson. The file must use the lesson's language and contain no links.
func TestExtraSingleLesson(t *testing.T) {
	t.Parallel()
	text, err := lesson.Read(lesson.Built(), "more-partitions", "ko")
	if err != nil {
		t.Fatal(err)
	}
	one, err := web.SingleLesson("ko", text)
	if err != nil {
		t.Fatal(err)
	}
	page, err := one.HTML()
	if err != nil {
		t.Fatal(err)
	}
	dir := t.TempDir()
	if err := os.WriteFile(filepath.Join(dir, "lesson.html"), page, 0o666); err != nil {
		t.Fatal(err)
	}
	b := visit(t, &server{url: "file://" + filepath.ToSlash(dir)}).on(laptop).open("/lesson.html")
	b.untilLessonPart("the question")
	b.audit("a lesson that is one file")
	b.click("partita-lesson .bets button", "")
	b.untilLessonPart("the task")
	b.click("partita-lesson [data-do=hint]", "")
	b.click("partita-lesson [data-do=hint]", "")
	b.click("partita-lesson .hint [role=button]", "topic create new-orders partitions=6")
	b.until("one goal is reached", `document.querySelectorAll("partita-lesson .goals .met").length === 1`)
	person{b, true}.press("partita-lesson .hint [role=button]", "producer add app topic=new-orders rate=1/s keys=oat") // a click can miss a line that wraps
	b.click("partita-lesson .earlier", "")
	b.untilLessonPart("the question")
	b.until("it leads nowhere", `document.links.length === 0`)
}
