package browser

import (
	"fmt"
	"strings"
	"testing"

	"github.com/chromedp/chromedp/kb"
)

// englishWords is a JavaScript expression that finds untranslated text. It lists the text nodes and screen reader
// attributes that contain two English words in a row. It skips script lines, names and settings, which are never
// translated.
const englishWords = `(() => {
  const english = /\b[a-z]{2,} [a-z]{2,}\b/i;
  const said = [];
  const walker = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
  while (walker.nextNode()) {
    const node = walker.currentNode;
    if (!node.parentElement.closest("code, kbd, script, noscript, pre, .console .lines, .mono, [lang=en], .settings, .setting-rows .bad")) said.push(node.data);
  }
  for (const e of document.querySelectorAll("[aria-label], [title], [placeholder], [aria-valuetext]")) {
    said.push(e.ariaLabel, e.ariaValueText, e.placeholder, /^[a-z]+ /.test(e.title) ? "" : e.title?.replace(/ · [a-z ]+$/, ""));
  }
  said.push(document.title, document.querySelector("meta[name=description]")?.content);
  const plain = (text) => text.replace(/\([a-z ]+\)/g, "").replace(/Apache (License|Kafka|Software Foundation)|Kafka Streams|Software Foundation|eager|cooperative/g, "");
  return said.filter((text) => text && english.test(plain(text)) && !/^(consumer|producer|topic|cluster|clear|send|broker|kafka-[a-z-]+)\b/.test(text.trim())).map((text) => text.trim());
})()`

func (b *tab) checkKorean(when string) {
	b.t.Helper()
	var found []string
	b.eval(&found, englishWords)
	if len(found) > 0 {
		b.t.Errorf("tab %s, %s: untranslated English text:\n  %s\nadd the Korean translations in web/ui/lang or web/site/i18n", b.name, when, strings.Join(found, "\n  "))
	}
}

// TestExtraLanguageSwitch checks that switching the language keeps the run that is encoded in the URL, and that other
// pages remember the language.
func TestExtraLanguageSwitch(t *testing.T) {
	t.Parallel()
	b := visit(t, serve(t)).open("/playground#script=" + "topic%20create%20payments%20partitions%3D2")
	b.check("the run plays", `partitaTest.find("button.topic", "payments")`)
	b.chooseInMenu("한국어")
	b.check("the page is Korean, with the same run", `document.documentElement.lang === "ko" && partitaTest.find("button.topic", "payments")`)
	b.goTo("/about")
	b.checkText("Partita 소개")
	b.chooseInMenu("English")
	b.checkText("About Partita")
	b.check("and back", `document.documentElement.lang === "en" && !location.search`)
}

// TestExtraHelp checks the help dialog with its search, the glossary tooltips and the single-key shortcuts.
func TestExtraHelp(t *testing.T) {
	t.Parallel()
	b := playground(t)
	b.typeKeys("?")
	b.check("the help is open", `document.querySelector("dialog.help[open]") && partitaTest.find("dialog.help kbd", "Home")`)
	b.fill("dialog.help input[type=text]", "Find a word", "isr")
	b.check("the search finds the word", `[...document.querySelectorAll("dialog.help dl.words dt")].some((e) => e.innerText === "ISR") && document.querySelectorAll("dialog.help dl.words dt").length < 12`)
	b.typeKeys(kb.Escape)
	b.check("Escape closes it", `!document.querySelector("dialog[open]")`)

	t.Log("a word says what it means, to the pointer and to the keyboard")
	b.click(".member", "Heron")
	b.check("there are words to ask about", `document.querySelector("[data-term=lag]")`)
	b.focus("[data-term=lag]")
	b.check("it is told", `partitaTest.find("#meaning", "the newest that can be read") && document.activeElement.getAttribute("aria-describedby") === "meaning"`)
	b.eval(nil, `document.dispatchEvent(new Event("scroll"))`)
	b.check("it stays if the focus has scrolled the page", `!document.querySelector("#meaning").hidden`)
	b.typeKeys(kb.Escape)
	b.check("Escape hides it", `document.querySelector("#meaning").hidden`)
	b.click("[data-term=group]", "group")
	b.check("a tap shows another", `partitaTest.find("#meaning", "Consumers that share the partitions")`)

	t.Log("the single keys")
	b.eval(nil, `document.activeElement.blur()`)
	b.repeatUntil("the comma key has stepped back", fmt.Sprint("partitaTest.now() < ", b.now()), func() { b.typeKeys(",") })
	b.typeKeys("?")
	b.click("dialog.help .single", "")
	b.typeKeys(kb.Escape)
	b.typeKeys("?")
	b.check("they can be switched off", `!document.querySelector("dialog[open]")`)
}

// TestKoreanConsole checks that the console's errors, tables and explanations are in Korean.
func TestKoreanConsole(t *testing.T) {
	t.Parallel()
	b := visit(t, serve(t)).open(runLink("ko", pausedOpening))
	for _, wrong := range []string{"consumer crash c9", "topic create orders", "nonsense", "kafka-nothing", "why nothing here"} {
		b.line(wrong)
		b.check(wrong+" is refused in Korean", `partitaTest.lastAnswers().some((e) => e.matches(".wrong") && /[가-힣]/.test(e.textContent.replace(e.querySelector(".unseen").textContent, "")))`)
	}
	for _, c := range [][2]string{
		{"show group billing", "담당 멤버"},
		{"show consumer Heron", "하이 워터마크"},
		{"show replicas orders", "갈라진 곳"},
		{"help kafka-topics", "토픽을 만들고, 바꾸고"},
		{"why partition orders-0", "하이 워터마크는 왜"},
		{"trace on\nconsumer add x1 group=new topics=orders\nadvance 10s", "x1이 new에 들어왔습니다."},
	} {
		b.line(c[0])
		b.checkAnswer(c[1])
	}
	b.check("each title of a table is Korean", `[...document.querySelectorAll(".console th")].every((e) => /[가-힣]/.test(e.textContent))`)
	b.check("why has opened its panel, and the cursor has stayed in the console", `partitaTest.find(".why-panel") && document.activeElement.matches(".console input")`)
	b.checkKorean("with the console")
}
