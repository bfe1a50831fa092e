package browser

import (
	"fmt"
	"testing"

	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"

	"partita/engine/script"
)

// inTerminal returns the selector of a part of a terminal.
func inTerminal(n int, part string) string {
	return fmt.Sprintf(`partita-terminals [aria-label="Terminal %d"] %s`, n, part)
}

// pasteInto pastes a text into a terminal, and presses Enter.
func (b *tab) pasteInto(n int, text string) {
	b.t.Helper()
	b.click(inTerminal(n, "input"), "")
	b.paste(text)
	b.typeKeys(kb.Enter)
}

// untilPrinted waits until the last program of a terminal has printed exactly a text, and its end is in sight.
func (b *tab) untilPrinted(n int, text string) {
	b.t.Helper()
	b.until(fmt.Sprintf("terminal %d has printed %q", n, text), fmt.Sprintf(`(() => {
		const output = [...document.querySelectorAll(%s)].at(-1), list = output?.closest(".lines");
		return output?.textContent.trim() === %s && list.scrollHeight - list.scrollTop - list.clientHeight < 4;
	})()`, quote(inTerminal(n, ".output")), quote(text)))
}

func (b *tab) untilRuns(n int, client string) {
	b.t.Helper()
	b.until(client+" runs", fmt.Sprintf(`document.querySelector(%s)?.textContent === %s`, quote(inTerminal(n, "header b")), quote(client)))
}

func (b *tab) pressCtrlC(n int) {
	b.t.Helper()
	b.click(inTerminal(n, "input"), "")
	b.typeWith(chromedp.ModifierCtrl, "c")
	b.untilRuns(n, "")
}

// TestQuickstart pastes Kafka's quickstart, and then does the exercise of the course notes in two terminals.
func TestQuickstart(t *testing.T) {
	t.Parallel()
	b := playgroundWith(t, script.Opening+"\nspeed 5")
	b.console()
	b.pasteInto(1, "$ tar -xzf kafka_2.13-4.4.0.tgz\n$ bin/kafka-server-start.sh config/server.properties")
	b.untilText("Skipped: the cluster runs already")
	b.pasteInto(1, "$ bin/kafka-topics.sh --create --topic quickstart-events --bootstrap-server localhost:9092")
	b.untilText("Created topic quickstart-events.")
	b.pasteInto(1, "$ bin/kafka-console-producer.sh --topic quickstart-events --bootstrap-server localhost:9092\n>This is my first event\n>This is my second event")
	b.untilPrinted(1, ">This is my first event\n>This is my second event")
	b.click("partita-terminals .another", "")
	b.pasteInto(2, "$ bin/kafka-console-consumer.sh --topic quickstart-events --from-beginning --bootstrap-server localhost:9092")
	b.untilPrinted(2, "This is my first event\nThis is my second event")
	b.until("both programs are on the stage", `partitaTest.find(".producer", "producer-1") && partitaTest.find(".member", "consumer-2")`)
	b.pressCtrlC(1)
	b.pressCtrlC(2)
	b.untilText("Processed a total of 2 messages")

	t.Log("the topic of the exercise does not exist yet")
	b.pasteInto(1, "cd ~/kafka-training\nkafka/bin/kafka-console-producer.sh --bootstrap-server \\\nlocalhost:9092 --topic my-topic")
	b.untilRuns(1, "producer-1")
	b.typeKeys("# it's message 1" + kb.Enter)
	b.pasteInto(2, "kafka/bin/kafka-console-consumer.sh --bootstrap-server localhost:9092 \\\n--topic my-topic --from-beginning")
	b.untilPrinted(2, "# it's message 1")
	b.click("button.play", "Pause")
	b.audit("with two terminals")
	b.checkNone("texts overlap", "partitaTest.overlaps(document.body)")

	t.Log("a phone has tabs")
	b.resize(phone)
	b.click("partita-terminals .tab", "producer-1")
	b.check("one terminal is shown", `partitaTest.find(`+quote(inTerminal(1, "input"))+`) && !partitaTest.find(`+quote(inTerminal(2, "input"))+`)`)
	b.fits()
	b.audit("with tabs")
}

// TestExtraTerminalsShareAGroup lets two consumers in terminals share a topic. Undo, the clock and a link include the
// terminals. The first terminal stays free for the lines that move the clock.
func TestExtraTerminalsShareAGroup(t *testing.T) {
	t.Parallel()
	b := playgroundWith(t, "topic create t partitions=3\npause")
	b.console()
	for n, program := range []string{
		"kafka-console-producer --topic t --command-property partitioner.class=org.apache.kafka.clients.producer.RoundRobinPartitioner",
		"kafka-console-consumer --topic t --group app",
		"kafka-console-consumer --topic t --group app",
	} {
		b.click("partita-terminals .another", "")
		b.pasteInto(n+2, program)
	}
	b.untilRuns(4, "consumer-4")
	b.untilText("the clock is paused")
	b.pasteInto(1, "advance 8s")
	b.pasteInto(2, ">a\n>b\n>c")
	b.pasteInto(1, "advance 1s")
	b.untilPrinted(3, "a\nb")
	b.untilPrinted(4, "c")

	b.click(".of-run button", "Share")
	var link string
	b.eval(&link, `location.pathname + location.hash`)
	other := b.visitor.open(link)
	other.untilPrinted(3, "a\nb")
	other.untilRuns(4, "consumer-4")
	other.leave()
	b.click("partita-transport button", "Undo")
	b.untilPrinted(4, "")

	t.Log("closing a terminal ends its program, and a flood keeps only the newest lines")
	b.click(inTerminal(4, "header button:last-child"), "")
	b.pasteInto(1, "producer add flood topic=t rate=5000/s\nadvance 9s")
	b.until("the terminal is full", `!partitaTest.find(".member", "consumer-4") &&
		document.querySelector(`+quote(inTerminal(3, ".output"))+`).textContent.trim().split("\n").length === 500`)
}

// TestExtraTerminalsInARoom checks that a presenter's consumer prints the records of the room.
func TestExtraTerminalsInARoom(t *testing.T) {
	t.Parallel()
	b := visit(t, serve(t)).open("/room/main")
	b.console()
	b.pasteInto(1, "kafka-console-consumer --topic orders --group billing --from-beginning")
	b.click("partita-terminals .another", "")
	b.pasteInto(2, "echo hello | kafka-console-producer --topic orders")
	b.untilPrinted(1, "hello")
	b.until("it has a window", `document.querySelector("[data-id='window consumer-1']")`)
}

// TestExtraSilentTerminalSaysWhy checks the line of a consumer that prints nothing, and its way to the whole answer.
func TestExtraSilentTerminalSaysWhy(t *testing.T) {
	t.Parallel()
	b := playgroundWith(t, "topic create t\nsend t a\nadvance 1s\nterminal 1 kafka-console-consumer --topic t\nadvance 8s\npause")
	b.console()
	b.untilText("started it after the older records")
	b.fits()
	b.click(inTerminal(1, "header button"), "Why?")
	b.untilText("Why does it get no record now?")
}
