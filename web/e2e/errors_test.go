package e2e

import (
	"net/http"
	"testing"

	"partita/web/lang"
	"partita/web/page"
)

// drawnHere is a JavaScript expression that is truthy when the first figure on one of Partita's own pages is
// drawn.
const drawnHere = `document.querySelector("partita-embed iframe")?.contentDocument?.querySelector("partita-stage")?.layout`

// TestErrorPages checks that the page of each Kafka error fits on a phone. For the first error of each category,
// it also checks that the figure is drawn.
func TestErrorPages(t *testing.T) {
	t.Parallel()
	b := visit(t, serve(t)).on(phone).open("/errors?lang=ko")
	b.audit("all errors")
	b.fits()
	for _, group := range selectCases(page.CodesOf(lang.English).Groups...) {
		for i, c := range selectCases(group.Codes...) {
			b.goTo(c.URL())
			b.fits()
			if i > 0 || c.Script == "" {
				continue
			}
			b.until(c.Name+" is drawn", drawnHere)
			b.audit("an error on a phone")
			b.do(laptop.resize)
			b.fits()
			b.do(phone.resize)
		}
	}
}

// TestErrorSearch checks that the search finds an error by a log line, by an alternative name and by a setting.
func TestErrorSearch(t *testing.T) {
	t.Parallel()
	b := visit(t, serve(t)).open("/errors")
	const shown = `[...document.querySelectorAll(".shelf li:not([hidden]) b")].map((b) => b.textContent).join()`
	for asked, want := range map[string]string{
		"org.apache.kafka.common.errors.NotEnoughReplicasException: Messages are rejected":                        "NOT_ENOUGH_REPLICAS",
		"Connection to node -1 (localhost/127.0.0.1:9092) could not be established. Broker may not be available.": "BROKER_NOT_AVAILABLE",
		"topicexists":       "TOPIC_ALREADY_EXISTS",
		"bootstrap.servers": "BROKER_NOT_AVAILABLE",
	} {
		b.fill("search input", "", asked)
		b.until(asked, shown+` === "`+want+`"`)
	}
}

// TestErrorIsExplained checks that an error name in the console links to the error's page, whose figure reproduces
// the error. Other upper-case names must not become links. The test runs against the server and an exported site.
func TestErrorIsExplained(t *testing.T) {
	t.Parallel()
	files := serveExport(t)
	for _, at := range []*server{serve(t), {url: files.URL + "/some/where"}} {
		b := visit(t, at).open("/#script=topic%20create%20orders%20max.message.bytes%3D100%0Aproducer%20add%20p1%20topic%3Dorders%20rate%3D0%20transactional.id%3Dt1")
		b.untilMoving()
		b.line("topic create orders")
		b.line("producer commit p1") // its error names a state: COMMITTING_TRANSACTION
		b.until("the second is refused, too", `document.querySelectorAll(".console .wrong").length === 2`)
		var links int
		if b.eval(&links, `document.querySelectorAll(".console .wrong a").length`); links != 1 {
			t.Errorf("got %d links in the error messages, want 1: only one of the two names is an error code", links)
		}
		explained := b.followNewTab("the error", func() { b.click(".console .wrong a", "TOPIC_ALREADY_EXISTS") })
		explained.until("it is explained", `partitaTest.find("h1", "TOPIC_ALREADY_EXISTS") && `+drawnHere)
		explained.until("there is the button", `(() => { `+inFigure+` return button(0, "topic create orders") })()`)
		explained.clickInFigure("0", "topic create orders")
		explained.until("it comes", `(() => { `+inFigure+` return inFigure(0).querySelector(".news.grave").textContent.startsWith("TOPIC_ALREADY_EXISTS") })()`)
		explained.click(".on a", "All errors")
		explained.click("li a", "MESSAGE_TOO_LARGE")
		explained.until("another one", `partitaTest.find("h1", "MESSAGE_TOO_LARGE")`)
		explained.close()
	}
}

// TestWhyExplainsError checks that an error name in the Why panel links to the error's page.
func TestWhyExplainsError(t *testing.T) {
	t.Parallel()
	b := visit(t, serve(t)).open("/#script=topic%20create%20orders%0Aconsumer%20add%20c1%20group%3Dbilling%20topics%3Dorders%20session.timeout.ms%3D4s%20heartbeat.interval.ms%3D1s%0Aadvance%202s")
	b.until("c1 has stopped", `partitaTest.find(".headline", "INVALID_SESSION_TIMEOUT")`)
	b.click(".headline button", "Why?")
	b.followNewTab("the error", func() { b.click(".why-panel a", "INVALID_SESSION_TIMEOUT") }).until("it is explained", `partitaTest.find("h1", "INVALID_SESSION_TIMEOUT")`)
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
	b.until("there is the list", `document.querySelectorAll(".shelf li a").length > 60`)
}
