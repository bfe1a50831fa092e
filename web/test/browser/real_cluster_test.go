package browser

import (
	"log/slog"
	"strings"
	"testing"

	"partita/web/realkafka"
)

// TestDemoOnARealCluster follows "Live room" on a server with --bootstrap-server. The Kafka port of a second server
// stands for the real cluster; package conformance runs the demo on Apache Kafka.
func TestDemoOnARealCluster(t *testing.T) {
	t.Parallel()
	servers := strings.Split(serveKafka(t, 1).kafka, ",")
	demo, err := realkafka.Open(t.Context(), realkafka.Config{Connection: realkafka.Connection{Servers: servers},
		Topic: realkafka.DefaultName, Group: realkafka.DefaultName, Log: slog.New(slog.DiscardHandler)})
	if err != nil {
		t.Fatal(err)
	}
	room := visit(t, serveAs(&server{t: t, cluster: demo})).on(laptop).open("/")
	room.click("header a", "Live room")
	room.untilText("Nobody reads partita-demo yet.")
	room.checkText("Kafka cluster " + servers[0])

	var seats []*tab
	for range 2 {
		seat := room.followNewTab("seat", func() { room.click(".group-actions a", "Open a tab as a consumer") })
		seat.untilText("of 6 partitions")
		seats = append(seats, seat)
		room.bringToFront()
	}
	room.until("both tabs read, and have committed", shares(3, 3)+` && document.querySelector(".picture .is-processed")`)
	room.audit("on a real cluster")

	seats[1].bringToFront()
	name := seats[1].seatName()
	seats[1].close()
	room.bringToFront()
	room.until("the receipt says who took over", receiptIs("^"+name+` went away\. \w+ took partitions`))
}
