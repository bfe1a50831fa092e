package browser

import (
	"compress/gzip"
	"encoding/json"
	"os"
	"strings"
	"testing"

	"github.com/twmb/franz-go/pkg/kgo"
	"github.com/twmb/franz-go/pkg/kmsg"

	"partita/web/apps"
)

// joinAsStreams joins the group "shop" with the recorded bytes of a real stream thread. It returns a function that
// closes the thread's connections without leaving the group.
func (s *server) joinAsStreams() (kill func()) {
	s.t.Helper()
	check := func(err error) {
		if err != nil {
			s.t.Fatal(err)
		}
	}
	file, err := os.Open("../../apps/testdata/streams.jsonl.gz")
	check(err)
	defer file.Close()
	text, err := gzip.NewReader(file)
	check(err)
	var last apps.Cluster
	for decoder := json.NewDecoder(text); decoder.More(); {
		check(decoder.Decode(&last))
	}
	thread := last.Groups[0].Members[0]
	c, err := kgo.NewClient(kgo.SeedBrokers(strings.Split(s.kafka, ",")...), kgo.ClientID(thread.Client))
	check(err)
	s.t.Cleanup(c.Close)
	join := &kmsg.JoinGroupRequest{Group: "shop", ProtocolType: "consumer", SessionTimeoutMillis: 600_000, RebalanceTimeoutMillis: 60_000,
		Protocols: []kmsg.JoinGroupRequestProtocol{{Name: "stream", Metadata: thread.Subscription}}}
	joined, err := join.RequestWith(s.t.Context(), c)
	check(err)
	join.MemberID = joined.MemberID // the first response only assigns the member id
	joined, err = join.RequestWith(s.t.Context(), c)
	check(err)
	sync := &kmsg.SyncGroupRequest{Group: "shop", MemberID: joined.MemberID, Generation: joined.Generation, ProtocolType: joined.ProtocolType, Protocol: joined.Protocol,
		GroupAssignment: []kmsg.SyncGroupRequestGroupAssignment{{MemberID: joined.MemberID, MemberAssignment: thread.Assignment}}}
	_, err = sync.RequestWith(s.t.Context(), c)
	check(err)
	return c.Close
}

// TestApplication checks that a live room and a real cluster show a Kafka Streams application without a click, and that
// the keyboard leads from the application to the partitions of an internal topic.
func TestApplication(t *testing.T) {
	t.Parallel()
	s := serveKafka(t, 1)
	s.script("main", "topic create customers partitions=3", "topic create shop-by-customer-repartition partitions=3", "topic create shop-regions-changelog partitions=3",
		"topic create shop-by-region-repartition partitions=6", "topic create shop-sums-changelog partitions=6")
	kill := s.joinAsStreams()
	const drawn = `document.querySelectorAll("partita-flow .part").length === 3 && document.querySelectorAll("partita-flow svg g").length === 4 &&
		document.querySelectorAll("partita-flow .part li").length === 1 && document.querySelector(".instances .task")`
	b := visit(t, s).on(laptop).open("/room/main?view=records")
	b.until("the application is drawn", drawn)
	b.audit("with an application")

	watched := visit(t, clusterOf(t, s)).on(phone).open("/room/cluster?lang=ko")
	watched.until("the real cluster has the application", drawn)
	watched.untilText("서브토폴로지 0")
	watched.fits()

	kill()
	b.bringToFront()
	b.untilText("No instance of shop runs.")
	b.eval(nil, `partitaTest.find("partita-flow button", "regions").focus()`)
	b.typeKeys("\r")
	const inView = `partitaTest.frame.topics.filter((t) => t.inView).map((t) => t.name)`
	b.until("the stage shows the changelog", `!document.querySelector(".app-picture") && `+inView+`.join() === "shop-regions-changelog" && document.activeElement.closest(".app-tabs")`)
	b.click(".app-tabs button", "Partitions")
	b.until("the internal topics are folded", inView+`.includes("customers") && !`+inView+`.some((name) => name.startsWith("shop-"))`)
}
