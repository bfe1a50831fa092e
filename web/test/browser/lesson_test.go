package browser

import (
	"fmt"
	"os"
	"strings"
	"testing"

	"partita/engine/course/lesson"
)

// lessonAt maps each part of a lesson to a JavaScript expression that is true only while that part is shown.
var lessonAt = map[string]string{
	"the question": `document.querySelectorAll("partita-lesson .bets button:enabled").length > 1`,
	"the task":     `document.querySelector("partita-lesson .goals") && document.querySelector("partita-lesson .row")`,
	"the end":      `document.querySelector("partita-lesson .onward")`,
}

func (b *tab) untilLessonPart(part string) {
	b.t.Helper()
	b.until(part+" is there", lessonAt[part])
}

// checkAnswered checks that the list of lessons marks exactly the given lessons as answered.
func (b *tab) checkAnswered(names ...string) {
	b.t.Helper()
	b.goTo("/learn")
	b.check(fmt.Sprint("the answered lessons are ", names), `[...document.querySelectorAll(".shelf li.answered")].map((li) => li.dataset.name).join() === `+quote(strings.Join(names, ",")))
}

// TestLesson plays a whole lesson. The learner guesses wrong, watches what really happens, solves the task with
// the button in a hint, and answers a review question. The list of lessons must then mark the lesson as answered.
func TestLesson(t *testing.T) {
	t.Parallel()
	b := visit(t, serve(t)).on(laptop).open("/learn")
	b.audit("all lessons")
	b.click(".shelf a", "Can I add partitions later?")
	b.untilLessonPart("the question")
	b.audit("a question")
	b.click("partita-lesson .bets button", "the old ones move")
	b.untilLessonPart("the task")
	b.check("it says what happened", `partitaTest.find("partita-lesson .told b", "The old ones in 1, the new ones in another.")`)
	b.audit("a task")
	b.line("seek 0s")
	b.check("nobody goes back behind the task", `document.querySelectorAll("button.log").length === 4`)
	b.click(".of-run button[aria-expanded]", "")
	b.click("partita-lesson .row button", "A hint")
	b.click("partita-lesson .row button", "Another hint")
	b.click("partita-lesson .hint [role=button]", "topic create new-orders partitions=6")
	b.until("one goal is reached", `document.querySelectorAll("partita-lesson .goals .met").length === 1`)
	b.until("its topic is lit", `document.querySelector("partita-stage button.topic[data-lit]")`)
	person{b, true}.press("partita-lesson .hint [role=button]", "producer add app topic=new-orders rate=1/s keys=oat") // a click can miss a line that wraps
	b.untilLessonPart("the end")
	b.audit("the end of a lesson")
	b.click("partita-lesson button", "First, one more question")
	b.click("partita-lesson .bets button", "audit can read too")
	b.check("it is right", `partitaTest.find("partita-lesson h2", "Yes.")`)
	b.click(".steps", "")
	b.check("it is answered", `document.querySelector(".shelf li.answered .learned")?.checkVisibility()`)
	b.fits()
}

// TestExtraLessonTriedAgain checks a lesson's trial, the script that tests the learner's fix. A second trial without a
// change must fail in the same way as the first. If a line of the trial cannot run, the page must explain the
// problem.
func TestExtraLessonTriedAgain(t *testing.T) {
	t.Parallel()
	b := visit(t, serve(t)).on(laptop).open("/learn/rolling-deploy")
	b.untilLessonPart("the question")
	b.click("partita-lesson .bets button", "")
	b.untilLessonPart("the task")
	for range 2 {
		b.click("partita-lesson .row button", "Try it")
		b.until("it has failed", `partitaTest.find("partita-lesson .row button", "Go back and change something")`)
		b.click("partita-lesson .row button", "Go back and change something")
	}
	b.until("there is no trouble", `partitaTest.find("partita-lesson .row button", "Try it") && !document.querySelector("partita-lesson .trouble")`)
	// The lesson's trial script closes Lynx, so that script line will now fail.
	b.play("consumer crash Lynx")
	b.click("partita-lesson .row button", "Try it")
	b.until("it says why it does not go on", `partitaTest.find("partita-lesson .trouble", "consumer restart Lynx")`)
	b.click("partita-lesson .row button", "Go back and change something")
	b.untilLessonPart("the task")
}

// shownLessons lists the lessons that TestExtraLessonsShown plays by default. They cover a laptop and a phone, and
// lessons with and without a trial (a script that tests the fix). PARTITA_LESSONS=all plays all lessons, which
// takes minutes.
var shownLessons = []string{"min-insync", "uneven-range"}

// TestExtraLessonsShown checks that showing the solution leads to the end of a lesson but does not count as solving it.
func TestExtraLessonsShown(t *testing.T) {
	t.Parallel()
	s, names := serve(t), shownLessons
	if os.Getenv("PARTITA_LESSONS") == "all" {
		course, err := lesson.Load(lesson.Built(), "")
		if err != nil {
			t.Fatal(err)
		}
		names = nil
		for _, one := range course.Lessons() {
			if !one.IsChoice() {
				names = append(names, one.Name)
			}
		}
	}
	for i, name := range selectCases(names...) {
		size, language := laptop, "en"
		if i%3 == 1 {
			size, language = phone, "ko"
		}
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			b := visit(t, s).on(size).open("/learn/" + name + "?lang=" + language)
			b.untilLessonPart("the question")
			b.click("partita-lesson .bets button", "")
			b.untilLessonPart("the task")
			b.repeatUntil("all hints are open", `partitaTest.find("partita-lesson [data-do=show]")`, func() { b.click("partita-lesson [data-do=hint]", "") })
			b.click("partita-lesson [data-do=show]", "")
			b.untilLessonPart("the end")
			b.checkAnswered()
		})
	}
}

// TestExtraLessonInAPage checks that a third-party page can embed a lesson by naming it in a code block. This must work
// with a server and with an exported site.
func TestExtraLessonInAPage(t *testing.T) {
	t.Parallel()
	for _, home := range []string{serve(t).url, serveExport(t).URL + "/some/where"} {
		b := openForeignPage(t, fmt.Sprintf(article, "lesson idle-consumer", home), home)
		b.until("the lesson is there", `told.some(([name, { height }]) => name === "ready" && height > 400)`)
	}
}

// TestProgress checks that a link can carry the list of answered lessons, and that the Forget button clears the
// list.
func TestProgress(t *testing.T) {
	t.Parallel()
	b := visit(t, serve(t)).open("/learn#answered=idle-consumer")
	const marked = `[...document.querySelectorAll(".shelf li.answered")].map((li) => li.dataset.name).join() === `
	b.check("the link's lesson is marked, and the address is plain", marked+`"idle-consumer" && location.hash === ""`)
	b.click("button", "Forget")
	b.check("nothing is marked", `document.querySelectorAll(".shelf li").length > 0 && `+marked+`""`)
}

// TestExtraAnswersByNumber checks that number keys choose the answers of a lesson. Neither the step key nor the headline
// may reveal the answer before that.
func TestExtraAnswersByNumber(t *testing.T) {
	t.Parallel()
	b := visit(t, serve(t)).on(laptop).open("/learn/wait-or-lose")
	b.check("the outlook is hidden", `!partitaTest.shown(document.querySelector(".headline.grave small"))`)
	before := b.now()
	b.typeKeys(".7") // the question has no answer 7
	if after := b.now(); after != before {
		t.Errorf("the time moved from %d ms to %d ms before the question was answered", before, after)
	}
	b.check("the question is open", lessonAt["the question"])
	b.typeKeys("2")
	b.untilLessonPart("the task")
	b.reload()
	b.untilLessonPart("the task") // the page has kept the answer
}

// TestExtraLessonRefusesHarm checks that a learner who reaches the goals by harm reads the reason, and can go on to win.
func TestExtraLessonRefusesHarm(t *testing.T) {
	t.Parallel()
	b := visit(t, serve(t)).open("/learn/other-client")
	b.click("partita-lesson .bets button", "")
	b.untilLessonPart("the task")
	b.line("producer set python partitioner.class=default acks=0\nadvance 3s")
	b.until("the reason is shown", `partitaTest.find("partita-lesson .refusal", "acks=0")`)
	b.visitor.open("/about").checkAnswered()
	b.audit("a win is refused")
	b.click("partita-lesson .refusal button", "Start again")
	b.until("the task starts again", `!document.querySelector("partita-lesson :is(.refusal, .goals .met)")`)
	b.line("producer set python partitioner.class=default acks=1\nadvance 3s")
	b.until("the new reason is shown", `partitaTest.find("partita-lesson .refusal", "acks=1")`)
	b.line("producer set python acks=all")
	b.untilLessonPart("the end")
	b.checkAnswered("other-client")
}
