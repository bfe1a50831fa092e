package browser

import (
	"context"
	"fmt"
	"net/http"
	"slices"
	"strings"
	"testing"

	"github.com/chromedp/cdproto/cdp"
	"github.com/chromedp/cdproto/network"
	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"

	"partita/web/live/class"
)

// class returns the running lesson of a room, as the JSON API shows it without a presenter key. It returns nil if
// no lesson is running.
func (s *server) class(code string) *class.View {
	s.t.Helper()
	response, err := http.Get(s.url + "/api/rooms/" + code)
	if err != nil {
		s.t.Fatal(err)
	}
	var view struct{ Class *class.View }
	s.read(response, &view)
	return view.Class
}

// untilPhase waits until the room's lesson reaches the given phase.
func (s *server) untilPhase(phase string) {
	s.t.Helper()
	s.untilRoom("main", "the class is at "+phase, func(roomView) bool {
		v := s.class("main")
		return v != nil && v.Phase == phase
	})
}

// TestClass runs a lesson with a presenter (laptop on the projector, phone as remote control) and three students.
// After each step, the projector, the remote control, the seats and the JSON API must show the same step. One
// student reads Korean, one reloads her page during the vote, and one joins late.
func TestClass(t *testing.T) {
	t.Parallel()
	s := serveClass(t)
	laptop := visit(t, s).on(screen{1920, 1080}).present(s.link)
	laptop.goTo("/present")
	laptop.click("button", "Make a link")
	var link string
	laptop.eval(&link, `document.querySelector(".code a").href`)
	remote := visit(t, s).on(phone).present(link)

	zoe := visit(t, s).on(phone).open("/room/main/seat?name=Zoe")
	minji := visit(t, s).on(phone).open("/room/main/seat?name=민지&lang=ko")
	for _, seat := range []*tab{zoe, minji} {
		seat.until("the seat is taken", `document.querySelector(".seat-bar")`)
	}
	laptop.goTo("/room/main#projector")
	laptop.click("button", "Ask the class a question")
	laptop.until("the questions are there", `document.querySelectorAll("dialog.choose label").length > 30`)
	laptop.audit("with the list of questions")
	laptop.click("dialog.choose label", "One record cannot be processed.")
	laptop.click("dialog.choose label", "The lag grows. Do more consumers help?")
	laptop.click("dialog.choose button", "Begin with 2 questions")

	seats := []*tab{zoe, minji}
	nextStep := map[string]string{
		"situation": "Ask the question", "vote": "Now talk about it", "talk": "Vote again", "again": "See what happens", "seen": "Next question",
	}
	agree := func(phase, counted string) *class.View {
		t.Helper()
		s.untilPhase(phase)
		v := s.class("main")
		for name, b := range map[string]*tab{"wall": laptop, "remote": remote} {
			b.until("the "+name+" is at "+phase, `partitaTest.find("partita-class.`+name+` footer .primary", `+quote(nextStep[phase])+`)`)
			if counted != "" {
				b.untilText(counted)
			}
		}
		for _, seat := range seats {
			seat.until("a seat is at "+phase, fmt.Sprintf(`document.querySelector(".ballot")?.dataset.step === "%d"`, v.Step))
		}
		return v
	}
	vote := func(seat *tab, answer int) {
		t.Helper()
		seat.click(fmt.Sprintf(".ballot li:nth-child(%d) button", answer), "")
		seat.until("it is sent", fmt.Sprintf(`document.querySelector(".ballot .state").textContent.match(/(Sent: answer |보낸 답: )%d/)`, answer))
	}
	agree("situation", "Question 1 of 2")
	remote.click("button", "Ask the question")
	agree("vote", "0 of 2 have voted")
	vote(zoe, 3)
	vote(minji, 1)
	minji.untilText("7초 뒤에는 어떤 모습일까요?")
	minji.audit("while it is asked")
	if v := agree("vote", "2 of 2 have voted"); v.Votes != nil {
		t.Error("the JSON API shows the vote counts without a presenter key:", v.Votes)
	}
	late := visit(t, s).on(phone).open("/room/main/seat?name=Late")
	seats = append(seats, late)
	zoe.reload()
	zoe.until("her answer is as it was", `document.querySelector(".ballot li:nth-child(3) [aria-pressed=true]")`)
	vote(zoe, 1)
	agree("vote", "2 of 3 have voted")
	laptop.check("the wall keeps the votes to itself", `!document.querySelector(".answers b")`)
	remote.until("the remote has them", `document.querySelector(".tally").innerText.replace(/\s+/g, " ").includes("All others are billed. 2")`)

	laptop.click("button", "Now talk about it")
	agree("talk", "")
	zoe.until("nobody votes while they talk", `document.querySelectorAll(".ballot li button:disabled").length === 3`)
	remote.click("button", "Vote again")
	agree("again", "0 of 3 have voted again")
	vote(late, 2)
	vote(zoe, 2)
	agree("again", "2 of 3 have voted again")
	remote.audit("on the remote")
	laptop.audit("on the wall")
	laptop.typeKeys(kb.PageDown)
	v := agree("seen", "2 of 3 said so. Before you talked, it was 0.")
	if v.Right != 2 || !slices.Equal(v.Votes, []int{1, 2, 0}) {
		t.Errorf("got right answer %d and votes %v, want 2 and [1 2 0]", v.Right, v.Votes)
	}
	zoe.untilText("You were right.")
	minji.untilText("2번이 맞습니다.")
	laptop.until("the stage shows it", `document.querySelector("partita-class partita-stage").textContent.includes("billing")`)
	laptop.audit("when it has happened")
	remote.click("button", "Next question")
	agree("situation", "Question 2 of 2")
	remote.click("button", "End the lesson")
	laptop.until("the room is back", `!document.querySelector("partita-class") && document.querySelector("partita-app").checkVisibility()`)
	remote.until("her phone has the room's remote", `partitaTest.find("button", "Ask the class a question")`)
	for _, seat := range seats {
		seat.until("the seat is back", `document.querySelector(".seat-bar") && !document.querySelector(".ballot")`)
	}
	if s.class("main") != nil {
		t.Error("the lesson is still running after End the lesson")
	}
	s.untilRoom("main", "the members are there", func(v roomView) bool { return len(v.Groups["billing"].Members) == 3 })
}

// TestExtraLessonsAndNewKeys restarts the server with a new key, so that the presenter loses her role. When she opens
// the new presenter link in the same browser, the lesson must be restored.
func TestExtraLessonsAndNewKeys(t *testing.T) {
	t.Parallel()
	s := serveAs(&server{t: t, reach: school})
	laptop := visit(t, s).present(s.link)
	laptop.line("class open poison-pill mail-once\nclass next")
	const isAsked = `partitaTest.find("partita-class .primary", "Now talk about it")`
	laptop.until("the question is asked", isAsked)
	laptop.expectOutage()
	s.stop()
	s.restart()
	laptop.untilText("The server started again with a new key, so you are a participant now.")
	laptop.until("the room has begun again without the lesson", `!document.querySelector("partita-class")`)
	laptop.goTo(strings.TrimPrefix(s.link, s.url))
	laptop.click("button", "Present")
	laptop.until("the question is asked again", isAsked)
	if got := s.class("main").Questions; got != 2 {
		t.Errorf("the restored lesson has %d questions, want 2", got)
	}
}

// TestExtraQuestionsComeThrough blocks the download of the JavaScript that displays a question, as a bad network would.
// The phone must retry until it can show the question.
func TestExtraQuestionsComeThrough(t *testing.T) {
	t.Parallel()
	s := serve(t)
	zoe := visit(t, s).on(phone).open("/room/main/seat?name=Zoe")
	zoe.until("the seat is taken", `document.querySelector(".seat-bar")`)
	scripts := func(through bool) {
		t.Helper()
		zoe.do(func(ctx context.Context, to *chromedp.Target) (chromedp.Void, error) {
			_, err := cdp.Call(ctx, to, network.SetBlockedURLs, network.SetBlockedURLsParams{
				URLPatterns: []*network.BlockPattern{{URLPattern: s.url + "/static/*", Block: !through}}})
			return chromedp.Void{}, err
		})
	}
	zoe.watch.expect("/static/")
	scripts(false)
	s.script("main", "class open poison-pill")
	s.script("main", "class next")
	zoe.until("a script did not come", `performance.getEntriesByType("resource").some((e) => e.name.includes("/static/") && e.responseStatus === 0 && e.transferSize === 0 && e.decodedBodySize === 0)`)
	scripts(true)
	zoe.untilText("What will it look like seven seconds later?")
}

// TestExtraClassRepairs checks the repair phase of a lesson. Each student gets a private cluster, and all pages show
// which student fixed the problem first.
func TestExtraClassRepairs(t *testing.T) {
	t.Parallel()
	s := serve(t)
	wall := visit(t, s).on(screen{1920, 1080}).open("/room/main")
	class := visit(t, s).on(phone)
	zoe := class.open("/room/main/seat?name=Zoe")
	bo := class.open("/room/main/seat?name=Bo")
	for _, line := range []string{"class open poison-pill", "class next", "class see", "class next", "class repair"} {
		s.script("main", line)
	}
	bo.until("it is his turn", `partitaTest.find("[data-do=hint]", "", partitaTest.inFrame(0))`)
	zoe.clickInFrame(0, "[data-do=hint]", "")
	zoe.clickInFrame(0, "[data-do=hint]", "")
	zoe.clickInFrame(0, ".hint [role=button]", "on.error.topic")
	zoe.clickInFrame(0, ".row button", "Try it")
	zoe.untilText("You had it first!")
	bo.untilText("Zoe had it first.")
	wall.untilText("Repaired by")
	if v := s.class("main"); !slices.Equal(v.Repaired, []string{"Zoe"}) {
		t.Error("want Zoe as the only solver, got", v.Repaired)
	}
	wall.click("button", "Finish")
	bo.until("the seat is back", `document.querySelector(".seat-bar")`)
}
