package browser

import "testing"

// TestLessonRefusesHarm checks that a learner who reaches the goals by harm reads the reason, gets no credit, and
// can go on to win.
func TestLessonRefusesHarm(t *testing.T) {
	t.Parallel()
	b := visit(t, serve(t)).open("/learn/other-client")
	run := func(lines string) {
		b.eval(nil, `void document.querySelector("partita-app").commands.run(`+quote(lines)+`)`)
	}
	b.untilLessonPart("the question")
	b.click("partita-lesson .bets button", "")
	b.untilLessonPart("the task")
	run("producer set python partitioner.class=default acks=0\nadvance 3s")
	b.until("the reason is shown", `document.querySelector("partita-lesson .refusal")?.textContent.includes("acks=0")`)
	b.until("the goal has no credit", `!document.querySelector("partita-lesson").marks[0] && localStorage.getItem("partita-answered") === null`)
	b.picture(t, "lesson-refused", laptop, "light")
	b.picture(t, "lesson-refused", phone, "dark")
	b.do(laptop.resize)
	b.audit("a win is refused")
	b.click("partita-lesson .refusal button", "Start again")
	b.until("the task starts again", `!document.querySelector("partita-lesson :is(.refusal, .goals .met)")`)
	run("producer set python partitioner.class=default acks=1\nadvance 3s")
	b.until("the new reason is shown", `document.querySelector("partita-lesson .refusal")?.textContent.includes("acks=1")`)
	run("producer set python acks=all")
	b.until("the lesson counts", `localStorage.getItem("partita-answered")?.includes("other-client")`)
}

// TestNightRefusesHarm checks that a night stays open after a harmful repair, and says why.
func TestNightRefusesHarm(t *testing.T) {
	t.Parallel()
	b := visit(t, serve(t)).open("/learn/nobody-can-order")
	run := func(lines string) {
		b.eval(nil, `void document.querySelector("partita-app").commands.run(`+quote(lines)+`)`)
	}
	b.until("the console", `document.querySelector("partita-console .answer")`)
	run("broker disk-free 101\nbroker start 101\nproducer set shop acks=1\nadvance 1m")
	b.until("the reason is shown", `document.querySelector("partita-night .refusal")?.textContent.includes("acks=1")`)
	b.picture(t, "night-refused", laptop, "dark")
	b.picture(t, "night-refused", phone, "light")
	b.do(laptop.resize)
	run("producer set shop acks=all\nadvance 1m")
	b.untilComputed("the cluster opens", wellAgain)
}

// TestGuessIsNotSpoiled checks that the headline does not name the answer while the learner guesses.
func TestGuessIsNotSpoiled(t *testing.T) {
	t.Parallel()
	b := visit(t, serve(t)).open("/learn/wait-or-lose")
	b.untilLessonPart("the question")
	b.until("the outlook is hidden", `document.querySelector(".headline.grave small")?.checkVisibility({ visibilityProperty: true }) === false`)
}
