package browser

import (
	"net/http"
	"os"
	"strings"
	"testing"

	"partita/web/site/i18n"
	"partita/web/site/page"
)

// drawnHere is a JavaScript expression that is true when the first figure on one of Partita's own pages is drawn.
const drawnHere = `partitaTest.inFrame(0).querySelector("svg.picture > *")`

// TestExtraErrorPages checks that the page of each Kafka error fits on a phone. For the first error of each category,
// it also checks that the figure is drawn.
func TestExtraErrorPages(t *testing.T) {
	t.Parallel()
	b := visit(t, serve(t)).on(phone).open("/errors?lang=ko")
	b.audit("all errors")
	b.fits()
	for _, group := range selectCases(page.CodesOf(i18n.English).Groups...) {
		for i, c := range selectCases(group.Codes...) {
			b.goTo(c.URL())
			b.fits()
			if i > 0 || c.Script == "" {
				continue
			}
			b.until(c.Name+" is drawn", drawnHere)
			b.audit("an error on a phone")
		}
	}
}

// TestErrorSearch checks that the search finds an error by a part of its name and by a setting, and that a pasted
// line replaces the list with a card that leads to the error's page.
func TestErrorSearch(t *testing.T) {
	t.Parallel()
	b := visit(t, serve(t)).open("/errors")
	const shown = `[...document.querySelectorAll(".found li b")].map((b) => b.textContent)`
	for asked, want := range map[string]string{"topicexists": "TOPIC_ALREADY_EXISTS", "bootstrap.servers": "BROKER_NOT_AVAILABLE"} {
		b.fill("search textarea", "", asked)
		b.until(asked, shown+`.length < 10 && `+shown+`.includes("`+want+`")`)
	}
	b.fill("search textarea", "", "the log says something new")
	b.until("the results are marked as guesses", `partitaTest.find(".reading p", "not a known log line")`)

	b.eval(nil, "document.activeElement.select()")
	b.paste("10:00:01 INFO Shrinking ISR from 1,2 to 1\n10:00:02 INFO Shrinking ISR from 2,1 to 2\n10:00:03 ERROR <b>Oops</b>")
	b.until("the card counts the lines", `partitaTest.find(".finding", "2 times") && partitaTest.find(".unknown samp", "<b>Oops</b>")`)
	b.until("the list is hidden", `!document.querySelector(".parts").checkVisibility()`)
	b.audit("the answer to a log")
	b.click(".finding a", "Shrinking ISR")
	b.until("the page has a grade and a source", `partitaTest.find(".graded", "Harmless if rare") && partitaTest.find(".sources", "Partition.maybeShrinkIsr")`)
}

// answerTo is a JavaScript function that pastes a log, and returns the answer in the form of testdata/logs.txt.
const answerTo = `(log) => {
	const field = document.querySelector("search textarea");
	field.value = log;
	field.dispatchEvent(new Event("input"));
	const pages = [...document.querySelectorAll(".finding a")].map((a) => a.pathname.split("/").pop());
	if (document.querySelector(".reading .unknown, .reading > p")) pages.push(pages.length > 0 ? "+unknown" : "none");
	return pages.join(" ");
}`

// TestPastedLogs pastes each log of testdata/logs.txt, and compares the pages in the answer with the expected pages.
func TestPastedLogs(t *testing.T) {
	t.Parallel()
	text, err := os.ReadFile("testdata/logs.txt")
	if err != nil {
		t.Fatal(err)
	}
	cases := strings.Split(string(text), "\n== ")[1:]
	if len(cases) < 100 {
		t.Fatalf("found %d logs, want at least 100: check the format of testdata/logs.txt", len(cases))
	}
	b := visit(t, serve(t)).open("/errors")
	var logs, answers []string
	for _, c := range cases {
		_, log, _ := strings.Cut(c, "\n")
		logs = append(logs, quote(log))
	}
	b.eval(&answers, `[`+strings.Join(logs, ",")+`].map(`+answerTo+`)`)
	for i, c := range cases {
		if want, log, _ := strings.Cut(c, "\n"); answers[i] != want {
			t.Errorf("got %q, want %q. Correct the facts of these pages in web/site/page/text/errors. The log:\n%s", answers[i], want, log)
		}
	}
}

// TestExtraErrorIsExplained checks that an error name in the console links to the error's page, whose figure reproduces
// the error. Other upper-case names must not become links.
func TestExtraErrorIsExplained(t *testing.T) {
	t.Parallel()
	b := visit(t, &server{url: serveExport(t).URL + "/some/where"}).open("/playground.html#script=topic%20create%20orders%20max.message.bytes%3D100%0Aproducer%20add%20p1%20topic%3Dorders%20rate%3D0%20transactional.id%3Dt1")
	b.line("topic create orders")
	b.line("producer commit p1") // its error names a state: COMMITTING_TRANSACTION
	b.check("only one of the two names is a link", `document.querySelectorAll(".console .wrong").length === 2 && document.querySelectorAll(".console .wrong a").length === 1`)
	explained := b.followNewTab("the error", func() { b.click(".console .wrong a", "TOPIC_ALREADY_EXISTS") })
	explained.until("it is explained", `partitaTest.find("h1", "TOPIC_ALREADY_EXISTS") && `+drawnHere)
	explained.clickInFrame(0, ".row button", "topic create orders")
	explained.check("the error comes", inFrame(0, ".news.grave", "TOPIC_ALREADY_EXISTS"))
	explained.click(".on a", "All errors")
	explained.click("li a", "MESSAGE_TOO_LARGE")
	explained.check("another one", `partitaTest.find("h1", "MESSAGE_TOO_LARGE")`)
}

// TestNoSuchError checks that an unknown error name gets a 404 page with a link to the list, and that an
// alternative name leads to the error's page.
func TestNoSuchError(t *testing.T) {
	t.Parallel()
	s := serve(t)
	for path, want := range map[string]int{
		"/errors/NOT_ENOUGH_REPLICAS": http.StatusOK, "/errors/notenoughreplicasexception": http.StatusOK,
		"/errors/NONE": http.StatusNotFound, "/errors/%3Cb%3E": http.StatusNotFound, "/errors/a/b": http.StatusNotFound,
	} {
		answer, err := http.Get(s.url + path)
		if err != nil {
			t.Fatal(err)
		}
		answer.Body.Close()
		if answer.StatusCode != want {
			t.Errorf("%s: got status %d, want %d", path, answer.StatusCode, want)
		}
	}
	v := visit(t, s)
	b := v.attachFor(t, "an unknown error")
	b.watch.expect("404")
	b.goTo("/errors/NOT_ENOUGH_COFFEE")
	b.click("main a", "All errors")
	b.check("there is the list", `document.querySelectorAll(".shelf li a").length > 60`)
}
