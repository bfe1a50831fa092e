package browser

import (
	"strings"
	"testing"

	"partita/web"
)

// TestRoomBeginsAgain checks a server restart during a class. The room runs its start script again, and the
// consumer tabs reconnect with their names. If the presenter key is configured, the presenter keeps her role.
// Otherwise her page explains what to do.
func TestRoomBeginsAgain(t *testing.T) {
	t.Parallel()
	for _, own := range []string{"", "a key that somebody chose"} {
		s := &server{t: t, reach: web.Reach{Hosts: []string{"kafka.school.example"}}, key: own, scripts: map[string]string{"": "topic create orders partitions=4\nproducer add p1 topic=orders rate=4/s keys=truck-*"}}
		s.start("127.0.0.1:0")
		t.Cleanup(func() { s.stop() })
		her := visit(t, s).open(strings.TrimPrefix(s.link, s.url))
		her.until("the link's secret is in the form", `document.querySelector("[name=key]")?.value`)
		her.click("button", "Present")
		her.untilMoving()
		his := visit(t, s).on(phone).open("/room/main/seat?name=Hana")
		his.untilText("You own 4 of 4 partitions.")
		for _, b := range []*tab{her, his} {
			b.watch.expect("WebSocket connection to")
			b.watch.expect("ERR_CONNECTION_REFUSED")
		}
		s.stop()
		his.untilText("The room cannot be reached.")
		s.restart()
		his.untilText("You own 4 of 4 partitions.")
		his.until("records come again, to the same name", `document.querySelector("h1").innerText.startsWith("You are Hana.") && document.querySelectorAll(".part").length === 4`)
		her.bringToFront()
		if own == "" {
			her.untilText("The server started again with a new key, so you are a participant now.")
			her.picture(t, "new-key", screen{1280, 720}, "light")
			continue
		}
		her.until("she may do everything still", `partitaTest.find("header a", "Presenter") && partitaTest.find(".group-actions button", "Cooperative") && !partitaTest.find("[role=alert]")`)
		her.console()
		her.eval(nil, `(() => {
			const data = new DataTransfer(), input = document.querySelector(".console input");
			data.setData("text/plain", "topic create a partitions=1\n\ntopic create b partitions=2\n");
			input.focus();
			input.dispatchEvent(new ClipboardEvent("paste", { clipboardData: data, bubbles: true, cancelable: true }));
		})()`)
		her.until("several lines stand there", `document.querySelector(".console input").value === "topic create a partitions=1 ⏎ topic create b partitions=2"`)
		her.typeKeys("\r")
		her.until("each of them is done", `partitaTest.frame.topics.length === 3 && document.querySelector(".console input").value === ""`)
	}
}
