package browser

import (
	"testing"

	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"
)

// value is a JavaScript expression for the text in the console's input field.
const value = `document.querySelector(".console input").value`

// TestConsoleCompletes checks the console's completion and command history, mostly with the keyboard.
func TestConsoleCompletes(t *testing.T) {
	t.Parallel()
	b := playground(t)
	b.console()
	b.click(".console input", "A line of script")
	b.typeKeys("consu")
	b.check("the completion shows a way to go on", `partitaTest.find(".options [role=option]", "consumer")`)
	b.typeKeys(kb.Tab)
	b.check("Tab takes it", value+` === "consumer "`)
	b.typeKeys("cra")
	b.check("verbs come", `partitaTest.find(".options [role=option]", "crash")`)
	b.typeKeys(kb.Tab)
	b.check("consumers of this room come", `partitaTest.find(".options [role=option]", "Heron") && partitaTest.find(".options [role=option]", "Lynx")`)
	b.typeKeys(kb.ArrowDown)
	b.typeKeys(kb.ArrowDown)
	b.check("the list is walked through", `document.querySelector("#" + document.querySelector(".console input").getAttribute("aria-activedescendant")).textContent.includes("Lynx")`)
	b.typeKeys(kb.Enter)
	b.check("Enter takes the chosen one", value+` === "consumer crash Lynx "`)
	b.typeKeys(kb.Enter)
	b.check("and sends the line", `partitaTest.find(".console .sent", "consumer crash Lynx") && `+value+` === ""`)
	b.until("what it equals stands beneath", `partitaTest.find(".console .same", "kill -9")`)

	t.Log("settings by Kafka's names, with their defaults")
	b.typeKeys("consumer add c7 group=billing topics=orders ")
	b.typeKeys("session.ti")
	b.check("the setting comes with its default", `partitaTest.find(".options [role=option]", "session.timeout.ms=").textContent.includes("45000")`)
	b.typeKeys(kb.Tab)
	b.check("it is taken", value+`.endsWith("session.timeout.ms=")`)
	b.typeKeys("8s auto.offset.reset=e")
	b.check("its words come", `partitaTest.find(".options [role=option]", "auto.offset.reset=earliest")`)
	b.click(".options [role=option]", "auto.offset.reset=earliest")
	b.check("the mouse takes one", value+`.endsWith("auto.offset.reset=earliest ")`)
	b.typeKeys(kb.Enter)
	b.until("the gesture shows Kafka's command", `partitaTest.find(".console .same", "kafka-console-consumer")`)

	t.Log("the history, and its search")
	b.typeKeys(kb.ArrowUp + kb.ArrowUp)
	b.check("the first line is back", value+`.startsWith("consumer crash Lynx")`)
	b.typeKeys(kb.ArrowDown + kb.ArrowDown + "crash")
	b.typeWith(chromedp.ModifierCtrl, "r")
	b.check("Ctrl+R finds the line", value+` === "consumer crash Lynx"`)
	b.reload()
	b.click(".console input", "A line of script")
	b.typeKeys(kb.ArrowUp)
	b.check("the history outlives the page", value+`.startsWith("consumer add c7")`)
}

// TestExtraSettingsByName checks the settings panel: it searches for a setting, gets Kafka's error for an invalid
// value, sets a valid value, and resets it.
func TestExtraSettingsByName(t *testing.T) {
	t.Parallel()
	b := playground(t)
	b.console()
	b.drawer("settings")
	b.until("a producer's settings are there", `partitaTest.find(".setting-rows li", "linger.ms")`)
	b.click("partita-settings [role=tab]", "Topic")
	b.until("a topic's", `partitaTest.find(".setting-rows li", "retention.ms")`)
	b.fill("partita-settings input[type=search]", "Search", "min.insync")
	b.until("found", `document.querySelectorAll(".setting-rows li").length === 1`)
	b.fill(".setting-rows input", "min.insync.replicas", "0"+kb.Enter)
	b.until("Kafka's own words", `partitaTest.find(".setting-rows .bad", "Invalid value 0 for configuration min.insync.replicas: Value must be at least 1")`)
	b.fill(".setting-rows input", "min.insync.replicas", "3"+kb.Enter)
	b.until("it is marked as changed", `partitaTest.find(".setting-rows li.changed", "min.insync.replicas")`)
	b.until("as the real tool would be told", `partitaTest.find(".console .same", "kafka-configs --bootstrap-server localhost:9092 --alter --entity-type topics --entity-name orders --add-config min.insync.replicas=3")`)
	b.click(".setting-rows button", "Reset min.insync.replicas to its default")
	b.until("it is the default again", `document.querySelector(".setting-rows li:not(.changed)") && partitaTest.find(".console .same", "--delete-config min.insync.replicas")`)

	t.Log("from why to the setting, by keyboard")
	b.click(".member", "Heron")
	b.until("the settings behind it are there", `partitaTest.find(".behind button", "max.poll.interval.ms")`)
	b.tabTo("max.poll.interval.ms=20000")
	b.typeKeys(kb.Enter)
	b.until("the panel shows it", `document.activeElement.matches("partita-settings input[type=search]") && document.activeElement.value === "max.poll.interval.ms" && partitaTest.find("#settings-consumer[aria-selected=true]")`)
	b.fill(".setting-rows input", "max.poll.interval.ms", "40s"+kb.Enter)
	b.until("the consumer has the new value", `partitaTest.find(".console .sent", "max.poll.interval.ms=40s")`)
}

// TestExtraConsoleIsATerminal checks the parts of the shell that need the page: continued lines, typing into a
// producer, and tables that fit the screen.
func TestExtraConsoleIsATerminal(t *testing.T) {
	t.Parallel()
	b := playground(t)
	b.click("button.play", "Play")
	b.console()
	b.click(".console input", "A line of script")
	control := func(key string) { b.typeWith(chromedp.ModifierCtrl, key) }
	const prompt = `document.querySelector(".console form > span").textContent`

	b.typeKeys(`kafka-topics --create \` + kb.Enter)
	b.check("the console waits for the rest of the line", prompt+` === ">"`)
	b.typeKeys("--topic typed --partitions 1" + kb.Enter)
	b.check("the joined line runs", `partitaTest.find(".console .answer", "Created topic typed.") && `+prompt+` === "$"`)

	b.paste("kafka-console-producer --topic \\\n  typed --reader-property parse.key=true --reader-property key.separator=:")
	b.typeKeys(kb.Enter)
	b.until("the producer waits for lines", prompt+` === ">" && !document.querySelector(".console .wrong")`)
	b.typeKeys("k:it's $5 | more" + kb.Enter)
	b.until("the line is shown", `partitaTest.find(".console .output", ">k:it's $5 | more")`)
	control("d")
	b.until("Ctrl+D ends the producer", prompt+` === "$"`)
	b.paste(`watch -n 1 "kcat -C -t typed -K = | grep k="`)
	b.typeKeys(kb.Enter)
	b.until("the record arrives", `partitaTest.find(".console .answer", "k=it's $5 | more")`)
	control("c")
	control("l")
	b.check("Ctrl+C ends watch, and Ctrl+L empties the console", `!document.querySelector(".console form button, .console .sent")`)

	b.click("button.play", "Pause")
	b.click(".console input", "")
	b.resize(screen{1100, 720}) // the terminal is below the stage
	b.paste("kafka-consumer-groups --describe --group billing; kafka-topics --describe --topic orders")
	b.typeKeys(kb.Enter)
	b.check("no column is cut off", `partitaTest.find(".console .table", "LastKnownElr") && [...document.querySelectorAll(".console .table")].every((e) => e.scrollWidth <= e.clientWidth)`)
}
