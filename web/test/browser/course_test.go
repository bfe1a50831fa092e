package browser

import (
	"fmt"
	"strconv"
	"strings"
	"testing"

	"github.com/chromedp/chromedp/kb"

	"partita/engine/course/lesson"
)

const redButton = "partita-lesson .primary:not([aria-disabled=true])"

func (b *tab) untilPhase(phase string) {
	b.t.Helper()
	b.until("the lesson is in the phase "+phase, `document.querySelector("partita-lesson[data-phase=`+phase+`]")`)
}

// pressNextUntil goes through the stills of a lesson, which wait for Next with reduced motion, until a condition holds.
func (b *tab) pressNextUntil(what, condition string) {
	b.t.Helper()
	b.until(what, condition+` || (matchMedia("(prefers-reduced-motion)").matches && document.querySelector(".player .next")?.click())`)
}

const answerIsShown = `document.querySelector("partita-lesson[data-phase=seen]")`

// choose plays the way with an index, and waits until its card shows the result that the lesson's file has.
func (l person) choose(one *lesson.Lesson, i int) {
	l.t.Helper()
	card := fmt.Sprintf(".ways button:nth-child(%d)", i+1)
	result, _, _ := strings.Cut(one.Ways[i].Result.Markdown, "\n")
	if result = "✗ " + result; i == one.Winner() {
		result = strings.Replace(result, "✗", "✓", 1)
	}
	l.press(card, "")
	l.pressNextUntil("the card says "+result, fmt.Sprintf(`partitaTest.find("%s[aria-disabled=false] b", %s)`, card, quote(result)))
}

// TestWholeCourse walks from the first view to the end of the course, with the red button and the choices alone. In
// each lesson it tries a wrong way first. With -short it plays only the first lesson and the last.
func TestWholeCourse(t *testing.T) {
	t.Parallel()
	course, err := lesson.Load(lesson.Built(), "")
	if err != nil {
		t.Fatal(err)
	}
	l := person{tab: firstView(t, serve(t), laptop, "/")}
	for _, step := range []string{"Send your order", "Add a second reader", "Add a partition", "Add audit", "Begin the course"} {
		l.click(".primary", step)
	}
	played := 0
	lessons := course.Parts[0].Lessons
	for i, one := range lessons {
		if testing.Short() && i > 0 && i < len(lessons)-1 {
			continue
		}
		if testing.Short() && i == len(lessons)-1 {
			l.goTo("/learn/" + one.Name)
		}
		played++
		l.until("the next lesson has begun", fmt.Sprintf(`partitaTest.find(".steps", "Lesson %d of 12") && partitaTest.find("partita-lesson[data-phase=ask] h1", %s)`, i+1, quote(one.Question)))
		l.check("it has no other controls", `!document.querySelector(".of-run, partita-transport, partita-app button")`)
		l.click(".bets button", "")
		if one.Drawer == "terminals" {
			for _, command := range []string{"--create", "--list", "kafka-console-producer", "ann:1", "kafka-console-consumer"} {
				l.until("the step is shown", `partitaTest.find(".solution", `+quote(command)+`)`)
				l.click(redButton, "Type it")
			}
			l.until("the terminals have answered", `/--list\s+orders\s[^]*1 tea\s+3 pie\s+2 egg\s+4 rice/.test(document.querySelector("partita-terminals").innerText)`)
		}
		l.pressNextUntil("the answer is shown", answerIsShown)
		l.click(redButton, "Your turn")
		l.choose(one, (one.Winner()+1)%len(one.Ways))
		l.check("a wrong way does not lead on", `!document.querySelector("`+redButton+`")`)
		l.choose(one, one.Winner())
		l.until("the wrong way's picture stays", `document.querySelector(".ways .lost") && document.querySelectorAll(".results svg rect").length > 1`)
		l.click(redButton, "Go on")
		l.untilPhase("done")
		if one.Drawer == "terminals" {
			l.fill("partita-terminals section:first-child input", "", "sam:5 jam"+kb.Enter)
			l.until("the learner's own line arrives", `/4 rice\s+5 jam/.test(document.querySelector("partita-terminals section:last-child").innerText)`)
		}
		l.click(".onward", "")
	}
	l.check("the list marks each lesson", `document.querySelectorAll(".course .answered").length === `+strconv.Itoa(played))
	if played == len(lessons) {
		l.check("the list sums up all twelve", `[...document.querySelectorAll(".course .learned")].filter((e) => e.checkVisibility()).length === 12`)
	}
}

// TestLessonSteps pauses a lesson, goes back and goes on. The answer must wait for the last step, and the stage must
// keep its place.
func TestLessonSteps(t *testing.T) {
	t.Parallel()
	b := visit(t, serve(t)).on(phone).withMotion().open("/learn/at-least-once")
	const place = `JSON.stringify(document.querySelector("partita-stage").getBoundingClientRect())`
	b.eval(nil, `window.placeBefore = `+place)
	b.click(".bets button", "")
	b.click(".player .toggle", "Pause")
	b.click(".player .dots button", "Step 2")
	b.until("the step stands", `partitaTest.find(".headline", "Heron has started again") && !`+answerIsShown)
	b.typeKeys(kb.ArrowLeft)
	b.until("the step before stands", `partitaTest.find(".headline", "has forgotten") && placeBefore === `+place)
	b.typeKeys(".")
	b.until("the answer is that of the end", answerIsShown+` && partitaTest.find(".told b", "the first three again")`)
	b.click(".player .previous", "")
	b.until("the learner can still go back", `partitaTest.find(".headline", "Heron has started again") && `+answerIsShown)
}

// TestExtraChoiceByKeyboard plays a choice in Korean on a phone, with the keyboard and with animations. It opens the lesson
// by a former address in an exported site. The list of lessons must then go on with the first open lesson.
func TestExtraChoiceByKeyboard(t *testing.T) {
	t.Parallel()
	one, err := lesson.Read(lesson.Built(), "commit-first", "ko")
	if err != nil {
		t.Fatal(err)
	}
	l := person{visit(t, &server{url: serveExport(t).URL + "/some/where"}).on(phone).withMotion().open("/learn/commit-first.ko.html"), true}
	l.untilLessonPart("the question")
	l.audit("a question of the course")
	l.typeKeys("2")
	l.untilPhase("seen")
	l.press(redButton, "")
	l.untilPhase("choose")
	l.press(".ways button", "")
	l.until("the way is over", `partitaTest.find(".ways .lost")`)
	l.untilLabel("처리되지")
	l.until("the simulator's setting is marked as such", `partitaTest.find(".behind.own code", "commit=before") && !partitaTest.find(".behind.kafka")`)
	l.choose(one, 2)
	l.until("Kafka's setting is marked as such", `partitaTest.find(".behind.kafka code", "max.poll.records=1")`)
	l.audit("a choice")
	l.fits()
	l.press(redButton, "")
	l.untilPhase("done")
	l.press(".steps", "")
	l.until("the lesson is answered", `document.querySelector(".course .answered")?.dataset.name === "at-least-once" &&
		document.querySelector(".course .primary").href.includes("read-again") && document.querySelector(".here").dataset.name === "read-again"`)
}

// untilLabel waits until the stage has a label that contains the text.
func (b *tab) untilLabel(text string) {
	b.t.Helper()
	b.until("the stage has the label "+text, `partitaTest.labels().some((box) => box.text.includes(`+quote(text)+`))`)
}
