package browser

import (
	"fmt"
	"strings"
	"testing"
)

// TestPlaygroundShares checks that a share link opens the same run in another tab.
func TestPlaygroundShares(t *testing.T) {
	t.Parallel()
	b := playground(t)
	b.click("button.play", "Pause")
	b.line("kafka-topics --create --topic shared --partitions 2")
	b.until("a topic is made", `partitaTest.frame.topics.some((t) => t.name === "shared")`)
	b.eval(nil, `globalThis.time = partitaTest.frame.time`)
	b.click("header button", "Share")
	b.until("the address carries the run", `location.hash.startsWith("#run=")`)
	var hash string
	var time float64
	b.eval(&hash, `location.hash`)
	b.eval(&time, `partitaTest.frame.time`)
	other := b.visitor.open("/" + hash)
	other.until("the other tab has the topic", `partitaTest.frame?.topics.some((t) => t.name === "shared")`)
	var began float64
	other.eval(&began, `partitaTest.frame.time`)
	if began < time {
		t.Errorf("the shared run begins at %v, want %v or later", began, time)
	}
}

// TestPlaygroundBadLinks opens broken share links. The page must show what is wrong and where, and must still play
// the default simulation.
func TestPlaygroundBadLinks(t *testing.T) {
	t.Parallel()
	s := serve(t)
	for i, c := range []struct{ hash, english, korean string }{
		{"#run=AAAA", "the end of the link is missing", "링크가 중간에 잘려"},
		{"#run=_____w", "a part of the link was changed", "링크 일부가 전달 중에 바뀌었습니다"},
		{"#run=AA!A", "its character 8, “!”, cannot be part of a link", "8번째 글자 “!”"},
		{"#script.0abc1p=topic%20create%20ord", "the end of the link is missing", "링크가 중간에 잘려"},
		{"#script.0abcc=topic%20create", "a part of the link was changed", "링크 일부가 전달 중에 바뀌었습니다"},
		{"#script=topic%20create%20orders%0Anonsense", "line 2 of the script: No command is called nonsense", "스크립트 2번째 줄: nonsense"},
		{"#script=%E0%A4%A", "is no text", "텍스트가 아닙니다"},
		{"#script=send%20%3Cscript%3E%20x", "line 1 of the script: No topic is called <script>", "스크립트 1번째 줄: <script>"},
		{"#script=send%20a%20" + strings.Repeat("b", 70_000), "line 1 of the script: A line can have at most", "스크립트 1번째 줄: 한 줄은"},
	} {
		for path, want := range map[string]string{"/": c.english, "/?lang=ko": c.korean} {
			if testing.Short() && (i%2 == 0) == (path == "/") { // in short mode, test each link in one language only
				continue
			}
			b := visit(t, s).open(path + c.hash)
			b.until("a banner says "+want, `document.querySelector(".banner")?.innerText.includes(`+quote(want)+`)`)
			b.untilMoving()
			b.until("the opening plays", `partitaTest.frame.topics.some((t) => t.name === "orders") && partitaTest.frame.groups.length > 0`)
			b.leave()
		}
	}
}

// TestPlaygroundMends checks that the user can edit the script of a broken link, with the invalid line
// highlighted. The corrected script then plays and is stored in the URL.
func TestPlaygroundMends(t *testing.T) {
	t.Parallel()
	b := visit(t, serve(t)).open("/#script=" + "topic%20create%20mended%20partitions%3D2%0Anonsense%20here%0Asend%20mended%20hello")
	b.untilMoving()
	b.click(".banner button", "Show the script")
	b.until("its line is marked", `(() => {
		const area = document.activeElement;
		return area.matches("dialog.mend textarea") && area.value.slice(area.selectionStart, area.selectionEnd) === "nonsense here" && document.querySelector("dialog.mend mark").innerText === "nonsense here";
	})()`)
	b.audit("with a script to mend")
	b.do(phone.resize)
	b.until("it fits a phone", `partitaTest.wide().extra === 0 && document.querySelector("dialog.mend").getBoundingClientRect().width <= innerWidth`)
	b.typeKeys("producer oops")
	b.click("dialog.mend button", "Play it")
	b.until("what is wrong now is told", `document.querySelector("dialog.mend .bad").innerText.includes("line 2 of the script: producer oops is not a command")`)
	b.typeKeys("send mended first")
	b.click("dialog.mend button", "Play it")
	b.until("it plays", `!document.querySelector("dialog.mend[open], .banner") && partitaTest.frame.topics.some((t) => t.name === "mended")`)
	b.until("the address carries it", `decodeURIComponent(location.hash).includes("send mended first")`)
	b.eval(nil, `location.hash = "#script=nothing%20here"`)
	b.until("another link in the same tab is read too", `document.querySelector(".banner")?.innerText.includes("line 1 of the script: No command is called nothing")`)
	b.until("and the run stays", `partitaTest.frame.topics.some((t) => t.name === "mended")`)
}

// untilUncommitted advances a paused simulation until a member of the group "billing" has several processed but
// uncommitted records. If the member crashes then, another member reads these records again.
//
// The function stops 1.8 s after a commit has arrived. At that time the next commit is not in flight yet, so no
// commit can arrive after the crash.
func (b *tab) untilUncommitted(name string) {
	b.t.Helper()
	marks := fmt.Sprintf(`partitaTest.frame.marks.filter((m) => m.group === 0 && partitaTest.frame.groups[0].members[m.member]?.name === %q)`, name)
	committed := func() (offsets string) {
		b.eval(&offsets, marks+`.map((m) => m.committed).join()`)
		return offsets
	}
	for range 60 {
		before := committed()
		if b.play("advance 300ms"); committed() == before {
			continue
		}
		b.play("advance 1800ms")
		var ready bool
		if b.eval(&ready, marks+`.some((m) => m.processed > m.committed + 1)`); ready {
			return
		}
	}
	b.t.Fatalf("%s never had two or more processed but uncommitted records", name)
}

// TestPlaygroundLedger checks that the panel with the record counts reports the duplicates after a consumer crash,
// and names the setting that allowed them.
func TestPlaygroundLedger(t *testing.T) {
	t.Parallel()
	b := playground(t)
	b.click("button.play", "Pause")
	b.drawer("ledger")
	b.until("all is well", `document.querySelector(".ledger")?.innerText.includes("Nothing lost, nothing twice")`)
	b.untilUncommitted("c1")
	b.line("consumer crash c1")
	b.line("advance 20s")
	b.until("records were processed twice", `document.querySelector(".ledger.alarmed")?.innerText.includes("duplicate")`)
	b.until("and the setting is named", `partitaTest.find(".alarms code", "enable.auto.commit=true")`)
}
