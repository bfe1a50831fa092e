package browser

import (
	"net/url"
	"testing"
)

// TestPlaygroundGoals checks that the playground lists the goals of a run with their progress, and dispatches an
// event for each goal that is reached.
func TestPlaygroundGoals(t *testing.T) {
	t.Parallel()
	const script = "topic create orders partitions=2\n" +
		"goal \"There are three partitions\" topic orders partitions=3\n" +
		"goal \"Somebody sends a record\" topic orders records>=1"
	b := visit(t, serve(t)).open("/#script=" + url.PathEscape(script))
	b.until("the goals say what is missing", `partitaTest.find("partita-goals li", "There are three partitions")?.innerText.includes("2 of 3 partitions")`)
	b.eval(nil, `globalThis.heard = [];
		for (const name of ["partita-goal", "partita-solved"])
			document.querySelector("partita-app").addEventListener(name, (event) => heard.push(name + (event.detail?.id ?? "")));`)
	b.audit("with goals")
	b.line("topic partitions orders 3")
	b.until("one is reached", `document.querySelectorAll("partita-goals li.met").length === 1 && heard.join() === "partita-goal1"`)
	b.line("send orders hello")
	b.until("both are", `heard.join() === "partita-goal1,partita-goal2,partita-solved"`)
	b.do(phone.resize)
	b.until("they fit a phone", `partitaTest.wide().extra === 0`)
}
