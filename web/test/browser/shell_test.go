package browser

import (
	"fmt"
	"testing"
)

// This file tests the parts around the stage: the bar with its menu, the headline, and the page in a low window.

// TestOneBarAndOneMenu checks that a phone shows the name on each kind of page, and that the menu has the navigation.
func TestOneBarAndOneMenu(t *testing.T) {
	t.Parallel()
	b := visit(t, serve(t)).on(phone).open("/")
	for _, path := range []string{"/", "/playground", "/room/main", "/learn/hot-key", "/embed", "/figures"} {
		b.goTo(path)
		b.check(path+" shows the name", `document.querySelector(".brand").offsetWidth > 80`)
		b.check(path+" fits the phone", `document.querySelector(".site-menu-button").getBoundingClientRect().right <= innerWidth`)
		b.click(menuButton, "")
		for _, item := range []string{"Learn", "Playground", "Live room", "Figures", "Terminal", "Kafka's errors"} {
			b.check(path+" has "+item+" once in its menu", `[...document.querySelectorAll("#site-menu :is(a, button)")]
				.filter((e) => e.checkVisibility() && e.innerText.trim() === `+quote(item)+`).length === 1`)
		}
	}
}

// headlineIsWhole is a JavaScript expression that is true if the headline's text is not cut and ends above the stage,
// and the headline has its reserved height. A phone can need two more lines.
const headlineIsWhole = `(() => {
	const headline = document.querySelector(".headline"), text = document.createRange();
	text.selectNodeContents(headline.querySelector("div"));
	return text.getBoundingClientRect().bottom <= document.querySelector(".stages").getBoundingClientRect().top + 3 &&
		headline.offsetHeight <= parseFloat(getComputedStyle(headline).minHeight) + (innerWidth < 700 ? 36 : 2);
})()`

// TestHeadlinesAreWhole follows the longest usual headlines of a room, those of a crash, in both languages.
func TestHeadlinesAreWhole(t *testing.T) {
	t.Parallel()
	s := serve(t)
	b := visit(t, s).on(laptop).open("/room/main#start")
	b.untilText("3 consumers share 6 partitions")
	s.script("main", "consumer crash Otter")
	b.until("the others have taken over", receiptIs("took partition"))
	for _, language := range []string{"en", "ko"} {
		b.goTo("/room/main?lang=" + language)
		for _, size := range []screen{phone, laptop} {
			b.resize(size)
			b.until(fmt.Sprintf("the headline is whole (%s, %d px)", language, size.width), headlineIsWhole)
		}
		b.eval(nil, `location.hash = "#projector"`)
		b.until("the projector has one large sentence, and a high stage", `document.querySelector(".projector") && `+headlineIsWhole+` && (() => {
			const size = (selector) => parseFloat(getComputedStyle(document.querySelector(selector)).fontSize);
			const stage = document.querySelector(".stages").offsetHeight - document.querySelector(".group-actions").offsetHeight;
			return size(".headline p") >= 36 && size(".headline .later") < 30 && stage >= 520;
		})()`)
	}
}

// TestLowWindowScrolls checks that a page with a stage scrolls at 200 % zoom, and keeps its picture.
func TestLowWindowScrolls(t *testing.T) {
	t.Parallel()
	b := visit(t, serve(t)).on(screen{640, 360}).open("/")
	for _, path := range []string{"/", "/playground", "/room/main#start", "/learn/read-again", "/learn/hot-key"} {
		b.goTo(path)
		b.until(path+" scrolls, and has a picture of 320 px", `document.querySelector("svg.picture").getBoundingClientRect().height >= 320 &&
			document.documentElement.scrollHeight > innerHeight && getComputedStyle(document.body).overflowY === "visible"`)
	}
}

// TestTerminalShowsLag checks that the column LAG is in sight, and that the terminal's header moves no button.
func TestTerminalShowsLag(t *testing.T) {
	t.Parallel()
	for _, size := range []screen{laptop, phone} {
		b := visit(t, serve(t)).on(size).open("/playground#terminal")
		b.until("the terminal is open", consoleIsOpen)
		b.eval(nil, `globalThis.before = document.querySelector(".actions").offsetTop`)
		b.pasteInto(1, "kafka-consumer-groups --describe --group billing")
		b.until("LAG is in sight", `document.querySelector(".lag")?.getBoundingClientRect().right <= document.querySelector(".table").getBoundingClientRect().right`)
		b.line("topic create quiet")
		b.pasteInto(1, "kafka-console-consumer --topic quiet")
		b.until("the reason for the silence is there", `document.querySelector("partita-terminals header small")?.offsetHeight > 0`)
		b.check("the buttons have not moved", `document.querySelector(".actions").offsetTop === before`)
		b.leave()
	}
}
