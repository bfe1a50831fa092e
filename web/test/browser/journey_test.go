package browser

import (
	"fmt"
	"testing"

	"github.com/chromedp/chromedp/kb"
)

// journey is one part of a tour through the playground. Each journey starts in the state that the previous journey
// left. Journeys use no translated text, so they run in every language.
type journey struct {
	name string
	goes func(p person)
}

// activate presses one element for each selector, in order.
func (p person) activate(selectors ...string) {
	p.t.Helper()
	for _, selector := range selectors {
		p.press(selector, "")
	}
}

// openDrawer opens a side panel from the menu.
func (p person) openDrawer(name string) {
	p.t.Helper()
	p.activate(menuButton, "#site-menu [data-do=look]", ".closer [data-do="+name+"]")
}

// typeLine enters a line in the console.
func (p person) typeLine(line string) {
	p.t.Helper()
	if !p.is(consoleIsOpen) {
		p.activate(menuButton, ".run-items > button")
		p.check("the cursor is in the console", `document.activeElement.matches(".console input")`)
	}
	p.put(".console input", "", "")
	p.paste(line)
	p.typeKeys(kb.Enter)
}

var journeys = []journey{
	{"a consumer more, and a record of one's own", func(p person) {
		p.activate(".add summary", ".add .menu > :first-child")
		p.typeLine("advance 8s")
		p.check("the headline says who joined", `partitaTest.find(".headline p", "Otter")`)
		p.activate(".actions .primary")
		p.typeLine("advance 3s")
		p.check("the stage says where the record went", `partitaTest.find("[data-id=own]") && partitaTest.find(".headline p", " 2")`)
	}},
	{"time steps and goes back, and another future begins", func(p person) {
		p.typeLine("consumer crash Lynx")
		end := p.now()
		p.repeatUntil("time has stepped on", fmt.Sprint("partitaTest.now() > ", end), func() { p.activate(".transport [data-line=step]") })
		if p.byKeys {
			p.focusByKeyboard("partita-timeline input", "")
			p.typeKeys(kb.PageDown)
		} else {
			p.click("partita-timeline input", "")
		}
		p.check("the time is before the crash", fmt.Sprint(`!document.querySelector(".picture .is-stopped") && partitaTest.now() < `, end))
		p.typeLine("consumer add early group=billing topics=orders")
		p.activate("button.play")
		p.until("this future goes on", `partitaTest.find(".member", "early")`)
		p.activate("button.play")
		p.check("the clock is paused", isPaused)
	}},
	{"a member says why, and the chain leads back", func(p person) {
		p.play("clear\n" + pausedOpening)
		p.activate(".member")
		if p.is(`document.querySelector(".control .menu")`) { // a small card has only its menu
			p.activate(".control .menu > :last-child")
		}
		p.activate(".why-panel .chain button")
		p.check("the clock is at that step", `document.querySelector(".why-panel .chain [aria-current=step], .kept")`)
		p.typeKeys(kb.Escape)
		p.check("the panel is closed", `!document.querySelector(".drawer")`)
	}},
	{"a rebalance is replayed", func(p person) {
		p.play(rebalances("cooperative-sticky") + "\npicture show=ribbon")
		p.check("the receipt is there", receiptIs("^c3"))
		p.activate(".actions .more summary", ".actions .more .menu > :first-child", ".group-actions.replay .primary")
		p.check("the second step is there", receiptIs("REBALANCE_IN_PROGRESS"))
		p.typeKeys(kb.Escape)
		p.check("the replay has ended", `document.querySelector(".actions") && !document.querySelector(".replay")`)
	}},
	{"a mark is moved", func(p person) {
		p.play(pausedGroupScript)
		wanted := p.markedOffset("billing", "position") - 2
		line := fmt.Sprint("consumer seek c1 orders-0 ", wanted)
		if p.byKeys {
			p.focusByKeyboard("svg.picture", "")
			p.typeKeys("m")
			p.typeKeys("m" + kb.ArrowLeft + kb.ArrowLeft)
			p.check("the slider says what it would do", `document.activeElement.ariaValueText.includes(`+quote(line)+`)`)
			p.typeKeys(kb.Enter)
			p.typeKeys(kb.Escape)
		} else {
			p.drag("billing", "position", wanted, line)
		}
		p.checkMark("position", wanted)
	}},
	{"the ledger says what permitted a loss", func(p person) {
		p.play(uncleanElection)
		p.openDrawer("ledger")
		p.activate(".alarms .ask")
		p.check("the verdict is explained", `partitaTest.text(document.querySelector(".why-panel")).includes("--election-type=unclean")`)
		p.typeKeys(kb.Escape)
	}},
	{"a setting is found, changed and reset", func(p person) {
		p.openDrawer("settings")
		p.activate("#settings-topic")
		p.put("partita-settings input[type=search]", "", "retention.ms")
		p.put("[name='retention.ms']", "", "60000"+kb.Enter)
		p.activate(".setting-rows li.changed .quiet")
		p.until("it is the default", `document.querySelector(".setting-rows li:not(.changed) [name='retention.ms']")`)
		p.typeKeys(kb.Escape)
	}},
	{"the run is a link", func(p person) {
		p.activate(menuButton, "#site-menu [data-do=link]")
		p.check("the address has the run", `/^#(run|script)/.test(location.hash) && decodeURIComponent(location.hash) !== `+quote("#script="+pausedOpening))
	}},
	{"the stage is a table, and the news are sentences", func(p person) {
		p.openDrawer("tables")
		p.check("a table has the partition", `partitaTest.find("table.facts tbody th", "orders-0")`)
		p.typeKeys(kb.Escape)
		p.openDrawer("sentences")
		p.check("all sentences are there", `document.querySelectorAll(".sentences li").length > 3`)
		p.typeKeys(kb.Escape)
		p.check("the focus is back", `document.activeElement.matches(`+quote(menuButton)+`)`)
		p.until("a screen reader hears the news", `document.querySelector("partita-transport [role=log]").textContent.length > 10`)
	}},
	{"nothing is left, and one begins again", func(p person) {
		p.play("clear\npause")
		p.activate(".empty .primary")
		p.check("a topic is there", `partitaTest.find("button.topic", "orders") && !document.querySelector(".empty")`)
	}},
}

// TestJourneys runs all journeys with the mouse and with the keyboard, on a desktop and a phone, in light and dark
// mode, and in English and Korean.
func TestJourneys(t *testing.T) {
	t.Parallel()
	type traveller struct {
		name             string
		byKeys           bool
		size             screen
		scheme, language string
	}
	for _, who := range selectCases([]traveller{
		{"keyboard", true, editor, "light", "en"},
		{"keyboard on a phone in Korean", true, phone, "light", "ko"},
		{"pointer in the dark", false, editor, "dark", "en"},
		{"pointer on a phone in the dark in Korean", false, phone, "dark", "ko"},
	}...) {
		t.Run(who.name, func(t *testing.T) {
			t.Parallel()
			p := person{visit(t, serve(t)).on(who.size).prefers(colorScheme, who.scheme).open(runLink(who.language, pausedOpening)), who.byKeys}
			for _, j := range journeys {
				t.Log(j.name)
				j.goes(p)
				p.fits()
			}
		})
	}
}
