package apps

import (
	"flag"
	"os"
	"slices"
	"strings"
	"testing"

	"partita/engine/base/texts"
	"partita/engine/explain/diagnosis"
	"partita/engine/kafka/protocol"
)

var rewrite = flag.Bool("rewrite", false, "write the pictures of the recordings to testdata")

// recordings names the files in testdata:
//
//	streams   two instances with standbys; one instance is killed
//	slow      the join takes 100 ms for each record
//	kip1071   two instances with group.protocol=streams and no standbys; one instance is killed
//	defaults  one instance with default settings and generated names; see TestGeneratedNames
//	connect   two workers with a source and a sink; one worker is killed
//	retry     Spring Kafka with two retry topics and dead letters
var recordings = []string{"streams", "slow", "kip1071", "defaults", "connect", "retry"}

// slowCauses is the diagnosis at the end of the recording "slow". A recording does not contain the diagnosis.
var slowCauses = []diagnosis.Cause{{Kind: diagnosis.Behind, Groups: []string{"shop"}, Partitions: []protocol.TopicPartition{
	{Topic: "shop-by-customer-repartition"}, {Topic: "shop-by-customer-repartition", Partition: 1}, {Topic: "shop-by-region-repartition", Partition: 5}}}}

// replay returns the picture of the first application after each observation that has an application.
func replay(observations []*Cluster) (pictures []*App) {
	var tracker Tracker
	for _, c := range observations {
		if r := tracker.Update(c); r != nil {
			pictures = append(pictures, r.Apps[0])
		}
	}
	return pictures
}

func hasHandover(app *App) bool {
	return slices.ContainsFunc(app.Instances, func(in Instance) bool { return in.Steps != nil })
}

// TestRecordings compares the pictures of real applications with the files in testdata. A file has the picture before an
// instance stops, the first picture after that, and the last picture. It has them for a live room and a real cluster.
func TestRecordings(t *testing.T) {
	for _, name := range recordings {
		got := ""
		for i, observations := range [][]*Cluster{readRecording(t, name), asWatched(readRecording(t, name))} {
			got += []string{"== live\n", "== watched\n"}[i]
			if name == "slow" {
				observations[len(observations)-1].Causes = slowCauses
			}
			pictures := replay(observations)
			if stop := slices.IndexFunc(pictures, hasHandover); stop > 0 {
				got += formatApp(pictures[stop-1]) + formatApp(pictures[stop])
			}
			got += formatApp(pictures[len(pictures)-1])
		}
		path := "testdata/" + name + ".txt"
		if *rewrite {
			if err := os.WriteFile(path, []byte(got), 0o644); err != nil {
				t.Fatal(err)
			}
		}
		if want, _ := os.ReadFile(path); got != string(want) {
			t.Errorf("the pictures differ from %s. If the change is right, run: go test ./web/apps -run Recordings -rewrite\n%s", path, got)
		}
	}
}

// TestNoCertainErrors checks every picture of the Streams application against the application's source. No arrow and
// no store may have the wrong sub-topology.
func TestNoCertainErrors(t *testing.T) {
	writers := map[string]string{"by-customer": "1", "regions": "0", "sales": "0", "by-region": "0", "sums": "2", "revenue": "2"}
	for _, name := range []string{"streams", "slow", "kip1071"} {
		for _, observations := range [][]*Cluster{readRecording(t, name), asWatched(readRecording(t, name))} {
			pictures := replay(observations)
			for i, app := range pictures {
				check := func(part *Node, topic string) {
					if !strings.HasSuffix(texts.Plain(part.Name), writers[topic]) {
						t.Fatalf("%s, picture %d: the writer of %s is sub-topology %s:\n%s", name, i, topic, writers[topic], formatApp(app))
					}
				}
				for _, a := range app.Arrows {
					if a.from.Kind == PartNode {
						check(a.from, a.to.Name)
					}
				}
				for _, n := range app.Nodes {
					for _, store := range n.Stores {
						check(n, store.Name)
					}
				}
			}
		}
	}
}

// TestForecastComesTrue checks that the tasks of a killed instance go where the picture had said they would.
func TestForecastComesTrue(t *testing.T) {
	pictures := replay(readRecording(t, "streams"))
	formatMoves := func(app *App) (text string) {
		for _, m := range app.Instances[slices.IndexFunc(app.Instances, func(in Instance) bool { return in.Name == "shop-b" })].Moves {
			text += formatChips(m.Tasks) + texts.Plain(m.Text) + "\n"
		}
		return text
	}
	stop := slices.IndexFunc(pictures, hasHandover)
	foreseen, got := formatMoves(pictures[stop-1]), formatMoves(pictures[len(pictures)-1])
	if strings.ReplaceAll(foreseen, "has a", "had a") != got || !strings.Contains(got, "had a standby") {
		t.Errorf("the tasks went\n%sbut the forecast was\n%s", got, foreseen)
	}
}

// TestUnplacedStore checks that the picture promises no free move to a task that may have a store.
func TestUnplacedStore(t *testing.T) {
	pictures := replay(readRecording(t, "streams"))
	app := pictures[slices.IndexFunc(pictures, hasHandover)-1]
	if text := formatApp(app); !slices.Contains(app.Internal, "shop-sums-changelog") || strings.Contains(text, "store sums") || strings.Contains(text, "nothing to restore") {
		t.Errorf("sub-topologies 1 and 2 can both own the store sums, but the picture is:\n%s", text)
	}
}

// TestGeneratedNames checks the picture of this topology, in which only the rules for names reveal some writers:
//
//	joined := stream("clicks").selectKey(…).join(stream("views"), window)
//	joined.to("joined"); joined.groupBy(…).count().toStream().to("counts")
//	table("items").join(table("makers"), foreignKey).toStream().to("catalog")
func TestGeneratedNames(t *testing.T) {
	pictures := replay(readRecording(t, "defaults"))
	wantText(t, pictures[len(pictures)-1], "clicks -> Sub-topology 0: 9.8/s", "Kafka does not report which sub-topology writes ",
		"counts [output]", "Sub-topology 4 -> FK-JOIN-RESPONSE-35:", "store items-21, ", "store AGGREGATE-13, ")
}
