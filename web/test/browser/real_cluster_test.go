package browser

import (
	"encoding/json"
	"log/slog"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/chromedp/chromedp/kb"

	"partita/engine/explain/frame"
	"partita/web/broker"
	brokers "partita/web/monitor/client"
	real "partita/web/monitor/poller"
	"partita/web/monitor/poller/pollertest"
)

// clusterOf starts a second server. That server treats the Kafka listener of s as a real cluster and shows it. Its
// consumer tabs can join the group "demo".
func clusterOf(t *testing.T, s *server) *server {
	t.Helper()
	return clusterEvery(t, s, 0)
}

// clusterEvery is like clusterOf, but the server also polls the cluster at the given interval while no page is
// open.
func clusterEvery(t *testing.T, s *server, every time.Duration) *server {
	t.Helper()
	cluster, err := brokers.Dial(t.Context(), brokers.Options{Servers: strings.Split(s.kafka, ","), Timeout: patience, Only: brokers.Reading,
		Shown: brokers.Shown{Keys: true, Values: true, Open: broker.Open}})
	if err != nil {
		t.Fatal(err)
	}
	r, err := real.New(t.Context(), cluster, real.Config{Log: slog.New(slog.DiscardHandler),
		Seats: real.Seats{Group: "demo", Topics: []string{"orders"}}, Every: every})
	if err != nil {
		t.Fatal(err)
	}
	other := &server{t: t, cluster: r}
	other.start("127.0.0.1:0")
	t.Cleanup(func() { other.stop() })
	return other
}

// TestCluster checks the read-only room that shows a real cluster. The search finds topics and groups, the console
// refuses changes, and a seat joins a real consumer group.
func TestCluster(t *testing.T) {
	t.Parallel()
	s := serveKafka(t, 3)
	s.script("main", "topic create payments partitions=2", "producer add p1 topic=orders rate=5/s keys=truck-1..truck-6",
		"consumer add c1 group=billing topics=orders", "consumer add c2 group=billing topics=orders", "consumer add b1 group=books topics=payments")
	shown := clusterOf(t, s)
	v := visit(t, shown)
	b := v.open("/room/cluster")
	b.until("records come", `partitaTest.frame?.logs.some((s) => s.leo > 3 && s.cells.some((c) => c > 0))`)
	b.until("two members share the work", `partitaTest.frame.groups.find((g) => g.name === "billing")?.members.filter((m) => m.chips.length === 3).length === 2`)
	b.until("there is nothing to change", `!document.querySelector(".actions button:not([aria-expanded])") && !document.querySelector("partita-transport .play")`)
	b.audit("a real cluster")
	for _, size := range []screen{{1280, 720}, phone} {
		for _, scheme := range []string{"light", "dark"} {
			on := visit(t, shown).on(size).prefers("prefers-color-scheme", scheme).open("/room/cluster")
			on.until("it is drawn", `partitaTest.frame?.logs.some((s) => s.leo > 3)`)
			on.fits()
			on.picture(t, "cluster", size, scheme)
		}
	}

	b.fill("input", "Find a topic or group", "pay")
	b.untilText("payments")
	b.audit("with topics to choose from")
	b.click(".options li", "payments")
	b.until("another topic is in view", `partitaTest.frame.topics.length === 1 && partitaTest.frame.topics[0].name === "payments" && partitaTest.frame.groups[0]?.name === "books"`)
	b.fill("input", "Find a topic or group", "bill")
	b.click(".options li", "billing")
	b.until("what a group reads", `partitaTest.frame.topics[0]?.name === "orders"`)
	b.until("the address says so", `location.hash === "#group=billing"`)
	led := v.open("/room/cluster#topic=payments")
	led.until("a link leads to a topic", `partitaTest.frame?.topics.length === 1 && partitaTest.frame.topics[0].name === "payments"`)
	b.console()
	b.line("kafka-consumer-groups --describe --group billing")
	b.untilText("CURRENT-OFFSET")
	b.line("topic delete orders")
	b.untilText("the console only reads")

	seat := v.open("/room/cluster/seat?process=1ms&session.timeout.ms=6000&auto.commit.interval.ms=500")
	seat.untilText("You own 6 of 6 partitions.")
	s.untilRoom("main", patience, "the tab is a member of a real group", func(v roomView) bool {
		g := v.Groups["demo"]
		return g.State == "Stable" && len(g.Members) == 1 && strings.HasSuffix(g.Members[0].ClientID, "@partita")
	})
	owners := v.on(laptop).open("/room/cluster?view=group#group=demo")
	owners.until("the tab's commits colour the records", `document.querySelector(".picture .is-processed") && document.querySelector(".picture").textContent.includes("a browser tab")`)
	seat.bringToFront()
	seat.click("button", "Freeze")
	s.untilRoom("main", patience+6*time.Second, "its coordinator gives it up", func(v roomView) bool { return len(v.Groups["demo"].Members) == 0 })
	owners.bringToFront()
	owners.until("the receipt says what polls can see", `/went away. Nobody reads now[^]*sees no requests/.test(document.querySelector(".receipt")?.innerText)`)
	owners.picture(t, "cluster-group", laptop, "light")
}

// TestClusterInTrouble checks that the page, the JSON API and the metrics report the same problem of a real
// cluster. The page must stop reporting the problem when it ends.
func TestClusterInTrouble(t *testing.T) {
	t.Parallel()
	s := serveKafka(t, 3)
	s.script("main", "topic create payments partitions=2 replication=3 min.insync.replicas=2", "producer add p1 topic=payments rate=5/s acks=all keys=truck-1..truck-6",
		"consumer add c1 group=billing topics=payments", "consumer add c2 group=billing topics=payments")
	shown := clusterOf(t, s)
	b := visit(t, shown).on(laptop).open("/room/cluster#topic=payments")
	b.until("two members share the work", `partitaTest.frame?.groups[0]?.members.filter((m) => m.chips.length === 1).length === 2`)
	s.script("main", "broker stop 102", "broker stop 103")
	const says = "Producers with acks=all cannot write to payments-0, payments-1: 1 replica in sync, and min.insync.replicas is 2."
	b.until("the page says it", `document.querySelector(".headline p").innerText === "Brokers 102, 103 are down." &&
		document.querySelector(".headline").textContent.includes(`+quote(says)+`)`)
	for _, size := range []screen{laptop, phone} {
		b.picture(t, "cluster-in-trouble", size, "light")
		b.audit("a real cluster in trouble")
	}
	for path, want := range map[string]string{"/api/rooms/cluster": `"text":"` + says, "/metrics": `partita_room_troubles{kind="refused",room="cluster"} 1`} {
		var text string
		b.eval(&text, `fetch(`+quote(path)+`).then((answer) => answer.text())`)
		if !strings.Contains(text, want) {
			t.Errorf("the response of %s does not contain %s: %.600s", path, want, text)
		}
	}
	s.script("main", "broker start 102", "broker start 103")
	b.until("it is over", `partitaTest.frame.troubles.length === 0 && !document.querySelector(".headline").textContent.includes("acks=all")`)
}

// TestClusterOnCall checks that the cluster overview lists the worst entries first, and that each entry links to
// its group or topic.
func TestClusterOnCall(t *testing.T) {
	t.Parallel()
	s := serveKafka(t, 3)
	s.script("main", "topic create payments partitions=3 replication=3", "topic create trips replicas=103", "producer add p1 topic=payments rate=5/s keys=truck-1..truck-6",
		"consumer add c1 group=billing topics=payments", "group reset audit payments-0 0", "group reset books payments-0 0", "group reset books payments-1 0", "group reset books payments-2 0", "group reset fleet trips-0 0")
	shown := clusterOf(t, s)
	b := visit(t, shown).on(laptop).open("/room/cluster")
	b.click("button", "Whole cluster")
	b.until("the worst is first", `document.querySelector(".overview tbody a")?.innerText === "books"`)
	b.until("nothing is wrong", `document.querySelectorAll(".overview ul li").length === 4 && !document.querySelector(".overview ul .bad")`)
	s.script("main", "broker stop 103")
	b.until("what is wrong is counted", `[...document.querySelectorAll(".overview ul .bad")].map((li) => li.innerText).join().includes("trips 0")`)
	b.until("the address leads there", `location.hash === "#whole"`)
	for _, size := range []screen{laptop, phone} {
		for _, scheme := range []string{"light", "dark"} {
			on := visit(t, shown).on(size).prefers("prefers-color-scheme", scheme).open("/room/cluster#whole")
			on.until("groups are listed", `document.querySelectorAll(".overview tbody tr").length > 3`)
			on.fits()
			on.audit("a whole cluster")
			on.picture(t, "cluster-whole", size, scheme)
		}
	}
	b.typeKeys(kb.Escape)
	b.until("Escape shows the stage again", `!document.querySelector(".overview") && location.hash === "" && document.activeElement.innerText === "Whole cluster"`)
	b.click("button", "Whole cluster")
	b.click(".overview tbody a", "books")
	b.until("a group is on the stage", `!document.querySelector(".overview") && location.hash === "#group=books" && partitaTest.frame.topics[0]?.name === "payments"`)
	b.click("button", "Whole cluster")
	b.click(".overview ul a", "trips")
	b.until("and a topic", `partitaTest.frame.topics[0]?.name === "trips"`)
}

// TestClusterAtNight checks that a newly opened page lists earlier events of a real cluster, and that an event
// links to the affected broker.
func TestClusterAtNight(t *testing.T) {
	t.Parallel()
	s := serveKafka(t, 3)
	s.script("main", "topic create payments partitions=3 replication=3 min.insync.replicas=2", "topic create trips replicas=102", "producer add p1 topic=payments rate=5/s keys=truck-1..truck-6",
		"consumer add c1 group=billing topics=payments heartbeat.interval.ms=200ms", "consumer add c2 group=billing topics=payments heartbeat.interval.ms=200ms")
	shown := clusterEvery(t, s, time.Second)
	tells := func(want string) {
		t.Helper()
		pollertest.Until(t, want, func() bool {
			text, err := json.Marshal(shown.cluster.Hour().Plain())
			return err == nil && strings.Contains(string(text), want)
		})
	}
	pollertest.Until(t, "the group has been seen at work", func() (seen bool) {
		shown.cluster.Picture(8, func(f *frame.Frame) {
			seen = slices.ContainsFunc(f.Groups, func(g frame.Group) bool { return g.Name == "billing" && g.State == "Stable" && len(g.Members) == 2 })
		})
		return seen
	})
	s.script("main", "topic create refunds", "consumer leave c2")
	tells("c2 is not in billing any more.")
	s.script("main", "broker stop 103", "broker stop 102")
	tells("Broker 102 is down.")
	s.script("main", "broker start 102", "topic delete refunds")
	tells("Deleted: topic refunds.")

	for _, size := range []screen{laptop, phone} {
		for _, scheme := range []string{"light", "dark"} {
			on := visit(t, shown).on(size).prefers("prefers-color-scheme", scheme).open("/room/cluster#whole")
			on.until("it is told", `document.querySelectorAll(".overview ol li").length > 4`)
			on.fits()
			on.audit("what happened lately")
			on.picture(t, "cluster-at-night", size, scheme)
		}
	}
	b := visit(t, shown).on(laptop).open("/room/cluster#whole")
	b.click(".overview ol a", "Broker 103 is down.")
	b.until("a broker leads to its topics", `location.hash === "#broker=103" && partitaTest.frame.topics.some((t) => t.name === "payments") && !partitaTest.frame.topics.some((t) => t.name === "trips")`)
	var text string
	b.eval(&text, `fetch("/api/rooms/cluster").then((answer) => answer.text())`)
	if !strings.Contains(text, `"lastHour":{"since":`) || !strings.Contains(text, `"text":"Deleted: topic refunds."`) {
		t.Errorf("the JSON API returned %s, want lastHour with the deletion of topic refunds", text)
	}
	s.script("main", "broker start 103")
	b.until("who sees that all is well is told that it was not", `document.querySelector(".headline small")?.innerText.includes("The last hour had trouble")`)
	ko := visit(t, shown).on(laptop).open("/room/cluster?lang=ko#whole")
	ko.until("it is Korean", `[...document.querySelectorAll(".overview ol li")].some((li) => li.innerText.includes("삭제됨: 토픽 refunds"))`)
	ko.fits()
	ko.picture(t, "cluster-at-night-ko", laptop, "light")
}
