package browser

import (
	"fmt"
	"strings"
	"testing"

	"github.com/chromedp/chromedp/kb"
)

// uncleanElection is a script with an unclean leader election, after which a replica truncates its log.
const uncleanElection = `clear
cluster brokers=3 latency=2ms
topic create orders replicas=102:103
producer add p1 topic=orders rate=10/s keys=truck-1 acks=all
advance 1s
broker crash 103
advance 16s
broker crash 102
advance 15s
producer pause p1
broker start 103
advance 10s
elect unclean orders-0
advance 1s
pause`

// state is a state of the playground. The steps that lead to it and its condition work in every language.
type state struct {
	name  string
	enter func(b *tab)
	shows string // the selector of an element that only this state has
}

func clicking(selectors ...string) func(*tab) {
	return func(b *tab) {
		for _, selector := range selectors {
			b.click(selector, "")
		}
	}
}

func inDrawer(name string) func(*tab) { return func(b *tab) { b.drawer(name) } }
func playing(lines string) func(*tab) { return func(b *tab) { b.play(lines) } }

// typing returns the steps that move the focus to an element and press keys there.
func typing(selector, keys string) func(*tab) {
	return func(b *tab) {
		b.focus(selector)
		b.typeKeys(keys)
	}
}

const (
	menuButton  = ".site-menu-button"
	closeDrawer = ".drawer > header button"
)

// states has the states of the panels around the stage, and of runs. The states of a list follow each other in one tab.
var states = map[string][]state{
	"panels": {
		{"group", clicking("button.group"), ".why-panel .name"},
		{"member", clicking(closeDrawer, ".member", ".drawer [data-term=lag]"), "#meaning"},
		{"record", typing("svg.picture", kb.Escape+kb.ArrowRight+kb.ArrowLeft+kb.Enter), ".drawer.record .readers li"},
		{"form", inDrawer("add"), "input[name=value]"},
		{"form-consumer", clicking("#tab-consumer"), "input[name=group]"},
		{"form-wrong", func(b *tab) {
			b.click("#tab-topic", "")
			b.fill("input[name=name]", "", "<script>"+kb.Enter)
			b.checkNoMarkup()
		}, ".form [role=alert]"},
		{"settings", inDrawer("settings"), ".setting-rows input"},
		{"describe", inDrawer("describe"), ".describe pre:not(:empty)"},
		{"tables", inDrawer("tables"), "table.facts tbody tr"},
		{"sentences", inDrawer("sentences"), ".sentences li"},
		{"completion", func(b *tab) {
			b.click(closeDrawer, "")
			b.line("nonsense")
			b.typeKeys("kafka-")
		}, ".options [role=option]"},
	},
	"runs": {
		{"mark-in-hand", typing("svg.picture", "m"), ".grip > *"},
		{"brokers", func(b *tab) {
			b.play("broker crash 102\nadvance 14s")
			b.click(".views [data-view=brokers]", "")
		}, ".is-offline"},
		{"compared", playing("compare set acks=1"), ".versus.there"},
		{"ledger", func(b *tab) {
			b.play("compare end\n" + uncleanElection)
			b.click(".views [data-view=topic]", "")
			b.drawer("ledger")
		}, ".ledger.alarmed .alarms li"},
		{"verdict", clicking(".alarms .ask"), ".why-panel .chain li"},
		{"menu", clicking(closeDrawer, menuButton), "#site-menu:popover-open [data-do=compare]"},
		{"comparisons", clicking("#site-menu [data-do=compare]"), "dialog[open] [data-pair=protocol]"},
		{"crowd", func(b *tab) {
			b.typeKeys(kb.Escape)
			b.play(crowd(9, 64, 50))
		}, "button[data-id^=entry]"},
		{"empty", playing("clear\npause"), ".empty"},
		{"help", typing("svg.picture", "?"), "dialog.help[open] kbd"},
	},
}

// TestStates checks each state of a paused playground. The page must fit the screen, be accessible and be fully
// translated. The states alternate between a desktop and a phone. With -short the test runs only in Korean.
func TestStates(t *testing.T) {
	t.Parallel()
	languages := []string{"ko", "en"}
	if testing.Short() {
		languages = languages[:1]
	}
	for first, language := range languages {
		for part, list := range states {
			t.Run(language+"/"+part, func(t *testing.T) {
				t.Parallel()
				b := visit(t, serve(t)).on(editor).open(runLink(language, pausedOpening))
				for i, s := range list {
					s.enter(b)
					b.until("it shows the state "+s.name, "partitaTest.find("+quote(s.shows)+")")
					if language == "ko" {
						b.checkKorean("with " + s.name)
					}
					b.picture(t, s.name+"-"+language, []screen{editor, phone}[(first+i)%2], "light")
					b.audit(s.name)
					b.resize(editor)
				}
			})
		}
	}
}

// crowd returns a script that creates the given numbers of brokers, partitions and members, runs for 8 s and
// pauses.
func crowd(brokers, partitions, members int) string {
	var b strings.Builder
	fmt.Fprintf(&b, "clear\ncluster brokers=%d latency=20ms\nlink latency=100ms\n", brokers)
	fmt.Fprintf(&b, "topic create orders partitions=%d replication=%d\n", partitions, min(brokers, 3))
	b.WriteString("producer add p1 topic=orders rate=200/s keys=truck-1..truck-90 acks=all\nproducer add p2 topic=orders rate=40/s acks=1\n")
	for i := range members {
		fmt.Fprintf(&b, "consumer add c%d group=billing topics=orders process=20ms auto.offset.reset=earliest\n", i+1)
	}
	b.WriteString("advance 8s\npause")
	return b.String()
}
