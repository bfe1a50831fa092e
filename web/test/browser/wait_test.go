package browser

import (
	"encoding/json"
	"fmt"
	"strconv"
	"time"
)

// patience is the deadline of every wait. It is much longer than any step needs, so that a slow machine does not
// fail a test.
const patience = 2 * time.Minute

// pollEvery is the interval at which a wait tests its condition.
const pollEvery = 50 * time.Millisecond

// poll reports whether a condition became true before the deadline. The caller must fail the test if it did not.
func poll(isTrue func() bool) bool {
	deadline := time.Now().Add(patience)
	tick := time.NewTicker(pollEvery)
	defer tick.Stop()
	for !isTrue() {
		if now := <-tick.C; now.After(deadline) {
			return false
		}
	}
	return true
}

// pollScript is a JavaScript template that tests an expression many times, because a call into the page costs more
// than a test. The expression is part of the script's text, because the pages' security policy forbids eval.
const pollScript = `(async () => {
	let error = "";
	for (let i = 0; i < 40; i++) {
		try { if (await (%s)) return "true" } catch (e) { error = String(e) }
		await new Promise((again) => setTimeout(again, %d));
	}
	return error;
})()`

// until waits until a JavaScript expression is true in the page, also across a navigation. Use it for what comes
// later than the result of an action: the work of a running room, of another tab or of the grader.
func (b *tab) until(what, expression string) {
	b.t.Helper()
	script := fmt.Sprintf(pollScript, expression, pollEvery.Milliseconds())
	var answer string
	var err error
	isTrue := func() bool {
		err = b.try(&answer, script)
		return err == nil && answer == "true"
	}
	if !poll(isTrue) {
		b.t.Fatalf("tab %s: timed out waiting until %s\n%s\n%v %s\npage text:\n%s", b.name, what, expression, err, answer, b.text())
	}
}

// untilText waits until the page shows a text.
func (b *tab) untilText(text string) {
	b.t.Helper()
	b.until("it says "+strconv.Quote(text), says(text))
}

// untilDrawn waits for the page's signal that it has drawn the result of every action. Each action of a tab calls
// it, so a test rarely needs to.
func (b *tab) untilDrawn() {
	b.t.Helper()
	b.until("the page has drawn the result of the last action", "partitaTest.isDrawn()")
}

// is reports whether a JavaScript expression is true now.
func (b *tab) is(expression string) (isTrue bool) {
	b.t.Helper()
	b.eval(&isTrue, "(async () => Boolean(await ("+expression+")))()")
	return isTrue
}

// check fails the test unless a JavaScript expression is true now. Use it for the result of an action.
func (b *tab) check(what, expression string) {
	b.t.Helper()
	if !b.is(expression) {
		b.t.Fatalf("tab %s: it is not true that %s\n%s\npage text:\n%s", b.name, what, expression, b.text())
	}
}

// checkText fails the test unless the page shows a text now.
func (b *tab) checkText(text string) {
	b.t.Helper()
	b.check("it says "+strconv.Quote(text), says(text))
}

// says returns a JavaScript expression that is true if the page shows a text.
func says(text string) string {
	return "document.body.innerText.includes(" + quote(text) + ")"
}

// untilRoom waits until a condition is true for the JSON of a room, and returns that JSON.
func (s *server) untilRoom(code, what string, isTrue func(roomView) bool) (view roomView) {
	s.t.Helper()
	look := func() bool {
		view = s.room(code)
		return isTrue(view)
	}
	if !poll(look) {
		text, _ := json.MarshalIndent(view.Groups, "", " ")
		s.t.Fatalf("timed out waiting until %s; the groups are\n%s", what, text)
	}
	return view
}

// repeatUntil repeats an action in a paused room until a JavaScript expression is true.
func (b *tab) repeatUntil(what, expression string, act func()) {
	b.t.Helper()
	const maxActions = 60
	for i := 0; i < maxActions && !b.is(expression); i++ {
		act()
	}
	b.check(what, expression)
}
