package browser

import (
	"fmt"
	"strings"
	"testing"
)

// markup is HTML that the page must display as text and never turn into an element.
const markup = `<img src=x onerror=boom()>`

// checkNoMarkup checks that no user input was turned into an HTML element.
func (b *tab) checkNoMarkup() {
	b.t.Helper()
	var made []string
	b.eval(&made, `[...document.querySelectorAll("img, i i, main script, [onerror]")].map((e) => e.outerHTML)`)
	if len(made) > 0 {
		b.t.Errorf("tab %s: user input was not escaped and became the elements %q", b.name, made)
	}
}

func TestExtraMarkupIsText(t *testing.T) {
	t.Parallel()
	b := playground(t)

	t.Log("in a record's value and key")
	b.line("topic create odd partitions=1")
	b.drawer("add")
	b.focus("select[name=topic]")
	b.typeKeys("odd")
	b.fill("input[name=key]", "Key", "<b>k</b>")
	b.fill("input[name=value]", "Value", markup)
	b.click(".form button", "Send the record")
	b.check("the console shows the line", `partitaTest.find(".console .sent", "onerror")`)
	b.line("advance 2s")
	b.line("show records odd-0")
	b.check("the value is shown as it was written", fmt.Sprintf(`partitaTest.find(".console .answer", %s)`, quote(markup)))

	t.Log("in a line that is wrong")
	b.line(markup)
	b.check("the error shows it as it was written", `partitaTest.find(".console .wrong", "<img")`)

	t.Log("in a consumer's name, on its card and in a sentence")
	b.line(`consumer add "<i>c9</i>" group="<i>g</i>" topics=orders`)
	b.check("it is refused or shown", `partitaTest.find(".member", "<i>c9</i>") || partitaTest.find("button.group", "<i>g</i>") || partitaTest.find(".console .wrong", "c9")`)
	b.checkNoMarkup()
}

// TestMarkupInALiveRoom checks that user input is escaped in a live room, including the initial HTML that the
// server renders.
func TestMarkupInALiveRoom(t *testing.T) {
	t.Parallel()
	s := serve(t)
	v := visit(t, s)
	s.script("main", `send orders "`+markup+`" key="<i>k</i>"`)
	answer := s.runLines("main", `consumer add "`+markup+`" group=billing topics=orders`)
	b := v.attachFor(t, "the room")
	b.load("/room/main")
	b.checkNoMarkup()
	b.untilDrawn()
	if answer == "" {
		b.untilText(markup)
	}
	b.checkNoMarkup()
	seat := v.open("/room/main/seat?name=" + "%3Ci%3Eme%3C%2Fi%3E")
	seat.untilText("You own")
	seat.checkNoMarkup()
}

func TestBadAddresses(t *testing.T) {
	t.Parallel()
	v := visit(t, serve(t))
	for _, c := range []struct{ path, says string }{
		{"/nowhere", "This page does not exist"},
		{"/room/a/b", "This page does not exist"},
		{"/room/a%2Fb", "1 to 32 characters"},
		{"/room/..%2F..%2Fetc", "1 to 32 characters"},
		{"/room/%3Cscript%3E", "1 to 32 characters"},
		{"/room/" + strings.Repeat("x", 33), "1 to 32 characters"},
	} {
		t.Run(c.path, func(t *testing.T) {
			b := v.attachFor(t, c.path)
			b.watch.expect("the server responded with a status of 40")
			b.goTo(c.path)
			b.checkText(c.says)
			b.check("there is a way on", `partitaTest.find("main a", "To the playground")`)
			b.checkNoMarkup()
		})
	}
}

// TestExtraBadSeat checks that a seat's page shows an alert if its URL has an invalid or unknown consumer setting.
func TestExtraBadSeat(t *testing.T) {
	t.Parallel()
	v := visit(t, serve(t))
	for query, says := range map[string]string{
		"session.timeout.ms=soon": "session.timeout.ms",
		"no.such.setting=1":       "no.such.setting",
	} {
		t.Run(query, func(t *testing.T) {
			b := v.attachFor(t, query)
			b.goTo("/room/main/seat?" + query)
			b.check("an alert says why", fmt.Sprintf(`partitaTest.find("[role=alert]")?.innerText.includes(%s)`, quote(says)))
		})
	}
}
