package browser

import (
	"net/url"
	"testing"

	"github.com/chromedp/chromedp/kb"

	"partita/engine/script"
)

// JavaScript expressions about the playground.
const (
	isPaused      = `partitaTest.isPaused()`
	consoleIsOpen = `document.querySelector("partita-console")`
)

// pausedOpening is the run that a visitor of the playground sees first, with the clock paused.
const pausedOpening = script.Opening + "\npause"

// playground opens the playground with the run pausedOpening.
func playground(t *testing.T) *tab {
	t.Helper()
	return playgroundWith(t, pausedOpening)
}

// playgroundWith opens the playground by a link to a script.
func playgroundWith(t *testing.T, lines string) *tab {
	t.Helper()
	return visit(t, serve(t)).open(runLink("en", lines))
}

// runLink returns the path of the playground with a script, in a language.
func runLink(language, lines string) string {
	return "/playground?lang=" + language + "#script=" + url.PathEscape(lines)
}

// now returns the time of the run in ms, as the slider of the clock shows it.
func (b *tab) now() (ms int) {
	b.t.Helper()
	b.eval(&ms, "partitaTest.now()")
	return ms
}

// line enters script lines in the console, which stays open. A line is allowed to fail.
func (b *tab) line(lines string) {
	b.t.Helper()
	b.console()
	b.focus(".console input")
	b.paste(lines)
	b.typeKeys(kb.Enter)
}

// play enters script lines in the console, and fails the test if a line fails. A closed console is closed again.
func (b *tab) play(lines string) {
	b.t.Helper()
	wasOpen := b.is(consoleIsOpen)
	b.line(lines)
	b.check("no line has failed", `!partitaTest.lastAnswers().some((e) => e.matches(".wrong"))`)
	if !wasOpen {
		b.click(".of-run button[aria-expanded]", "")
	}
}

// checkAnswer checks that the console's answer to the last line contains a text.
func (b *tab) checkAnswer(text string) {
	b.t.Helper()
	b.check("the console answers "+text, `partitaTest.lastAnswers().some((e) => e.textContent.includes(`+quote(text)+`))`)
}

// console opens the console if it is not open yet.
func (b *tab) console() {
	b.t.Helper()
	if !b.is(consoleIsOpen) {
		b.click(".of-run button[aria-expanded]", "")
	}
}

// drawer opens a side panel from the menu: ledger, settings, add, describe, tables or
// sentences.
func (b *tab) drawer(name string) {
	b.t.Helper()
	if name == "add" {
		b.add("")
		b.click(".add .menu > :last-child", "")
		b.eval(nil, `document.querySelector("#tab-send")?.click()`) // a guest has only this form
	} else {
		b.click(".site-menu-button", "")
		b.click("#site-menu [data-do=look]", "")
		b.click(".closer [data-do="+name+"]", "")
	}
	b.check("the drawer is open", `document.querySelector(".drawer.`+name+` .drawer-body")?.childElementCount > 0`)
}

// add opens the menu Add, and presses the entry with a name, unless the name is empty.
func (b *tab) add(entry string) {
	b.t.Helper()
	b.click(".add summary", "")
	if entry != "" {
		b.click(".add .menu button", entry)
	}
}

// chooseInMenu clicks an item of the top bar's menu. It opens the menu if necessary.
func (b *tab) chooseInMenu(name string) {
	b.t.Helper()
	if !b.is(`document.querySelector("#site-menu:popover-open")`) {
		b.click(".site-menu-button", "")
	}
	b.click("#site-menu :is(a, button)", name)
}

// drawerExplains returns a JavaScript expression that is true when both the details drawer and the Why panel show
// the named object.
func drawerExplains(name string) string {
	return `document.querySelector(".drawer.about .name")?.innerText.includes(` + quote(name) + `) && document.querySelector(".why-panel .name")?.innerText.includes(` + quote(name) + `)`
}
