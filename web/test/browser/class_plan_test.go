package browser

import (
	"os"
	"regexp"
	"strings"
	"testing"
)

// TestExtraClassPlan follows the manual's plan as a teacher would. Her laptop drives the projector, her phone is the remote
// control, and two students use phones. The test presses every button that the plan names, in the same order.
func TestExtraClassPlan(t *testing.T) {
	t.Parallel()
	plan, err := os.ReadFile("../../site/docs/teaching.md")
	if err != nil {
		t.Fatal(err)
	}
	var named []string
	for _, m := range regexp.MustCompile(`\*\*([^*]+)\*\*`).FindAllStringSubmatch(string(plan), -1) {
		named = append(named, strings.ReplaceAll(m[1], "\n", " "))
	}
	s := serveClass(t)
	press := func(b *tab, selector, label string) {
		t.Helper()
		if len(named) == 0 || named[0] != label {
			t.Fatalf("the remaining buttons in web/site/docs/teaching.md are %q, but the test presses %q next: update the plan or this test", named, label)
		}
		named = named[1:]
		b.click(selector, label)
	}

	laptop := visit(t, s).on(screen{1920, 1080}).open(strings.TrimPrefix(s.link, s.url))
	press(laptop, "button", "Present")
	laptop.goTo("/present")
	press(laptop, "button", "Make a link")
	var link string
	laptop.eval(&link, `document.querySelector(".code a").href`)
	remote := visit(t, s).on(phone).present(link)
	remote.until("it is a remote", `document.querySelector("partita-class.remote footer .primary")`)
	laptop.goTo("/room/main")
	press(laptop, "a", "Projector")

	zoe := visit(t, s).on(phone).open("/room/main/seat?name=Zoe")
	bo := visit(t, s).on(phone).open("/room/main/seat?name=Bo")
	for _, seat := range []*tab{zoe, bo} {
		seat.until("the seat is taken", `document.querySelector(".seat-bar")`)
	}
	press(remote, "button", "Keep records coming")
	zoe.until("records come", `document.querySelectorAll(".partitions li").length >= 3`)
	remote.click(".people button", "Bo")
	press(remote, ".people .choices-row button", "Crash")
	laptop.until("the wall says who is missed", `document.querySelector(".receipt")?.innerText.includes("Bo")`)

	press(remote, "button", "Ask the class a question")
	remote.until("the questions are there", `document.querySelectorAll("dialog.choose label").length > 30`)
	remote.click("dialog.choose label", "Does a crash lose records?")
	remote.click("dialog.choose label", "Can Kafka make sure that a mail")
	remote.click("dialog.choose button", "Begin with 2 questions")
	round := []string{"Ask the question", "Now talk about it", "Vote again", "See what happens"}
	for _, step := range round {
		press(remote, "button", step)
	}
	s.untilPhase("seen")
	nextRound := func() {
		press(remote, "button", "Next question")
		for _, step := range round {
			remote.click("button", step)
		}
		s.untilPhase("seen")
	}
	nextRound()
	zoe.until("the ways have their results", `partitaTest.find(".ballot .yes", "six orders, six bills")`)
	press(remote, "button", "Play way 2")
	laptop.until("the wall shows the second way", `document.querySelector("partita-class .picture").textContent.includes("1 twice")`)
	nextRound()
	press(remote, "button", "Who can repair it?")
	zoe.until("she has a cluster of her own", `document.querySelector(".repair iframe")`)
	press(remote, "button", "Finish")
	laptop.until("the wall has the room again", `!document.querySelector("partita-class")`)
	// This test does not press the last button. TestExtraTakenHome covers it.
	if len(named) != 1 || named[0] != "Recording" {
		t.Errorf("the test did not press the buttons %q of web/site/docs/teaching.md: update the plan or this test", named)
	}
}
