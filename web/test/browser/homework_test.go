package browser

import (
	"net/url"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"testing/fstest"

	"partita/engine/course/lesson"
	"partita/web"
	"partita/web/site/i18n"
)

// handIn presses the button that hands a run in, and returns the link.
func (b *tab) handIn() (link string) {
	b.t.Helper()
	b.click(".hand-in", "Hand in")
	b.eval(&link, `document.querySelector(".hand-in-link textarea").value`)
	return link
}

// TestFigureAsHomework checks that a figure with a goal offers only its author's buttons, and that the student's link
// shows a teacher how the goal was reached.
func TestFigureAsHomework(t *testing.T) {
	t.Parallel()
	s := serve(t)
	task := sharingScript(3, 2) + threeShare
	const offers = `[...document.querySelectorAll(".act, .row a, .hand-in, .control [aria-expanded]")].map((e) => e.textContent).join()`
	b := visit(t, s).on(screen{760, 500}).open(figure("", strings.TrimSuffix(task, "# button: consumer add")))
	b.click(".member", "c2")
	b.check("the task has no default buttons", offers+` === ""`)
	b = visit(t, s).on(screen{760, 500}).open(figure("", task))
	b.check("it has its author's button, and no link", offers+` === "Add a consumer,Hand in"`)
	b.click(".act", "Add a consumer")
	b.until("the goal is reached", `partitaTest.find(".met")`)
	link := b.handIn()
	b.audit("the link to hand in")
	b.close()

	teacher := visit(t, s).on(screen{760, 500}).open("/embed.html?start=click" + strings.TrimPrefix(link, s.url+"/embed.html"))
	teacher.check("the replay begins before the student's click", `partitaTest.find(".title", "Handed in") && !partitaTest.find(".member", "c3") && !partitaTest.find(".met")`)
	teacher.click(".row button", "Play")
	teacher.until("it reaches the goal", `partitaTest.find(".member", "c3") && partitaTest.find(".met")`)
}

// TestExtraLessonAsHomework solves an author's lesson in a file, and opens the link in the teacher's copy.
func TestExtraLessonAsHomework(t *testing.T) {
	t.Parallel()
	text := strings.Replace(string(lesson.First), "\nsettle\n", "\nsettle\n# button: \"Send a pie\" send orders pie key=bob\n", 1)
	own, err := lesson.Read(fstest.MapFS{"mine.md": {Data: []byte(text)}}, "mine", "")
	if err != nil {
		t.Fatal(err)
	}
	one, err := web.SingleLesson(i18n.English, own)
	if err != nil {
		t.Fatal(err)
	}
	file, _ := one.HTML()
	openCopy := func(fragment string) *tab {
		dir := t.TempDir()
		if err := os.WriteFile(filepath.Join(dir, "mine.html"), file, 0o666); err != nil {
			t.Fatal(err)
		}
		return visit(t, &server{url: "file://" + filepath.ToSlash(dir)}).on(laptop).open("/mine.html" + fragment)
	}
	b := openCopy("")
	b.click("partita-lesson .bets button", "")
	b.untilLessonPart("the task")
	b.click("[data-do=hint]", "")
	b.click("[data-do=hint]", "")
	b.check("no button suggests or shows an answer", `[...document.querySelectorAll(".actions button, [data-do=show]")].map((e) => e.textContent).join() === "Send,Send a pie"`)
	b.fill(".actions [name=key]", "", "ann")
	b.click(".actions button", "Send")
	b.untilPhase("done")
	link, err := url.Parse(b.handIn())
	if err != nil {
		t.Fatal(err)
	}
	b.check("the student learns where the link opens", `partitaTest.find(".hand-in-link label", "names the file on your computer") && !document.querySelector(".onward")`)
	b.close()
	teacher := openCopy("#" + link.EscapedFragment())
	teacher.until("the replay reaches the goal", `partitaTest.find("partita-lesson .met") && partitaTest.find(".record", "ann")`)
}
