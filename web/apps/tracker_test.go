package apps

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"partita/engine/base/texts"
	"partita/engine/explain/diagnosis"
	"partita/engine/kafka/protocol"
)

// bench plays a streams group "app" second by second. Its sub-topology 0 reads the only partition of the topic "in".
type bench struct {
	tracker        Tracker
	now            int64
	end, committed int64
	members        []Member
	causes         []diagnosis.Cause
}

func newBench() *bench {
	return &bench{now: 1_000_000, members: []Member{streamThread("a-1", "a", Task{"0", 0})}}
}

func streamThread(id, process string, active ...Task) Member {
	return Member{ID: id, Client: process + "-StreamThread-1-consumer", Process: process, Active: active, SessionMs: 45_000, Expires: 1}
}

// tick advances the bench by one second, in which the given number of records arrives.
func (b *bench) tick(arriving int64) *App {
	b.now, b.end = b.now+1000, b.end+arriving
	g := Group{Name: "app", ProtocolType: streamsType, Stable: len(b.members) > 0, Members: slices.Clone(b.members),
		Topology: []Subtopology{{ID: "0", Reads: []string{"in"}, Changelogs: []string{"app-s-changelog"}}},
		Commits:  []Commit{{protocol.TopicPartition{Topic: "in"}, b.committed}}}
	return b.tracker.Update(&Cluster{At: b.now, Groups: []Group{g}, Causes: b.causes,
		Topics: map[string][]Log{"in": {{0, b.end, b.end}}, "app-s-changelog": {{100, 1600, 1600}}}}).Apps[0]
}

// TestRareCommitsAreNotSlow checks an application with the default commit interval of 30 s. Its lag reaches thousands of
// records. It also commits twice in a rebalance, and gets no records for some minutes.
func TestRareCommitsAreNotSlow(t *testing.T) {
	b := newBench()
	var app *App
	for second := range 900 {
		arriving := int64(100)
		if second > 200 && second < 605 {
			arriving = 0
		}
		if second%30 == 0 || second == 2 || second == 3 {
			b.committed = b.end
		}
		if app = b.tick(arriving); app.State != Fine {
			t.Fatalf("after %d s:\n%s", second, formatApp(app))
		}
	}
	wantText(t, app, "app keeps up:", "in -> Sub-topology 0: 100/s, lag 3,000")
}

func TestReaderStates(t *testing.T) {
	b := newBench()
	play := func(seconds int, arriving, read int64) (app *App) {
		for range seconds {
			b.committed = min(b.end, b.committed+read)
			app = b.tick(arriving)
		}
		return app
	}
	wantText(t, play(1, 100, 0), "It is not known yet whether app keeps up.")
	if app := play(59, 100, 50); app.State != Fine || app.Headline != "" {
		t.Errorf("the picture has its own verdict, although the diagnosis has none:\n%s", formatApp(app))
	}
	behind := []diagnosis.Cause{{Kind: diagnosis.Behind, Groups: []string{"app"}, Partitions: []protocol.TopicPartition{{Topic: "in"}}}}
	b.causes = behind
	wantText(t, play(1, 100, 50), "Sub-topology 0 is slow: it reads 50 records a second while 100 arrive. ",
		"The records that it reads now have waited about 31 s. The lag in in is 3,100.", "0_0(slow)")
	b.causes = nil
	wantText(t, play(15, 100, 150), "Sub-topology 0 is catching up, and needs about 47 s more.")
	wantText(t, play(60, 100, 150), "app keeps up: 1 task on 1 instance.")
	b.causes = behind
	wantText(t, play(20, 100, 0), "Sub-topology 0 has stopped committing, although records wait.")
}

// TestRestartBeforeTimeout checks an instance that is killed and starts again while its old member is still in the group.
func TestRestartBeforeTimeout(t *testing.T) {
	b := newBench()
	b.members = append(b.members, streamThread("b-1", "b"))
	wantText(t, b.tick(0), "0_0 to b, restoring up to 1,500 records")
	b.members[0].SilentSince, b.members[0].Expires = b.now, b.now+45_000
	wantText(t, b.tick(5), "a has stopped, so nothing runs its 1 task. The group notices in 44 s", "0_0 will move to b",
		"rest of the session timeout: 1 s out of 45 s")
	b.members[0].SilentSince = 0 // the client id has a connection again
	b.members = append(b.members, streamThread("a-2", "a"))
	wantText(t, b.tick(5), "a has stopped", "a, alive", "[1 task] 1 stopped")
	b.members = []Member{b.members[1], streamThread("a-2", "a", Task{"0", 0})}
	wantText(t, b.tick(5), "a has stopped, and a took over its 1 task.")
	b.committed = b.end
	wantText(t, b.tick(0), "a stopped, and its 1 task ran again on a after 4 s.", "session timeout: 3 s\n", "0_0(moved)", "restored up to 1,500 records")
	b.now += keptMs
	if app := b.tick(0); len(app.Instances) != 2 {
		t.Errorf("the stopped instance is still shown after ten minutes:\n%s", formatApp(app))
	}
	b.members = nil
	wantText(t, b.tick(0), "No instance of app runs.", "0_0 no instance can take them over")
}

func TestPauseIsNoStop(t *testing.T) {
	b := newBench()
	b.tick(0)
	b.members[0].SilentSince = b.now
	wantText(t, b.tick(0), "a, stopped 1 s ago", "in -> Sub-topology 0: 0/s, lag 0\n")
	b.members[0].SilentSince, b.members[0].Expires = 0, b.now+45_000
	if app := b.tick(0); app.State != Fine || len(app.Instances) != 1 {
		t.Errorf("an instance that sends heartbeats again still counts as stopped:\n%s", formatApp(app))
	}
}

func TestHeadlineAndDiagnosis(t *testing.T) {
	for want, cause := range map[string]diagnosis.Cause{
		"app (fine):\n":               {Kind: diagnosis.Down},
		"app (fine):\n ":              {Kind: diagnosis.OpenTxn, Groups: []string{"app"}},
		"app (fine):\n  ":             {Kind: diagnosis.Unknown},
		"Elsewhere in the cluster: X": {Kind: diagnosis.Unread, Groups: []string{"other"}, Text: "X"},
	} {
		b := newBench()
		b.causes = []diagnosis.Cause{cause}
		wantText(t, b.tick(0), want)
	}
}

func TestDeadLetterShare(t *testing.T) {
	for _, c := range []struct {
		arriving, dead int64
		want           string
	}{{5000, 0, "with in."}, {5000, 490, "about 10%"}, {5000, 5000, "about 100%"}, {5000, 1, "some records"}, {0, 500, "some records"}, {unknown, 500, "some records"}} {
		if got := texts.Plain((&retries{"in"}).describeKeepingUp("g", c.arriving, c.dead)); !strings.Contains(got, c.want) {
			t.Errorf("%d of %d records are dead letters: got %q, want %q in it", c.dead, c.arriving, got, c.want)
		}
	}
}

func TestRetryNames(t *testing.T) {
	for topic, want := range map[string]string{"a-retry": "a", "a-b-retry-0": "a-b", "a.DLT": "a", "a_dlq": "a", "a.retry.5000": "a",
		"retry": "", "-dlt": "", "a-dlt-1": "", "a-retry-x": "", "a-1": "", "adlt": ""} {
		if got := retryParent(topic); got != want {
			t.Errorf("retryParent(%q) = %q, want %q", topic, got, want)
		}
	}
}

// TestLargeTopology checks the limits and the layout with a topology that has long arrows and cycles.
func TestLargeTopology(t *testing.T) {
	const parts = 3 * maxParts
	c := &Cluster{At: 1, Topics: map[string][]Log{}}
	g := Group{Name: "app", ProtocolType: streamsType, Stable: true, Members: []Member{streamThread("a-1", "a")}}
	topic := func(i int) string { return fmt.Sprintf("app-%02d-repartition", i%parts) }
	for i := range parts {
		c.Topics[topic(i)], c.Topics[topic(i)+"x"] = make([]Log, 200), make([]Log, 1)
		g.Topology = append(g.Topology, Subtopology{ID: itoa(i), Reads: []string{topic(i), topic(i) + "x"}, Writes: []string{topic(i + 1), topic(i*7%maxParts) + "x"}})
	}
	c.Groups = []Group{g}
	app := new(Tracker).Update(c).Apps[0]
	wantText(t, app, "too large for the picture")
	taken := map[[2]int]bool{}
	for _, n := range app.Nodes {
		for row := n.Row; row < n.Row+n.Rows; row++ {
			if taken[[2]int{n.Column, row}] {
				t.Fatalf("two nodes share column %d, row %d", n.Column, row)
			}
			taken[[2]int{n.Column, row}] = true
		}
	}
	for _, a := range app.Arrows {
		if columns := a.to.Column - a.from.Column; columns > 0 && len(a.Path) != columns+1 || app.Nodes[a.Path[0]] != a.from {
			t.Errorf("the arrow from %s to %s spans %d columns, but its path is %v", texts.Plain(a.from.Name), texts.Plain(a.to.Name), columns, a.Path)
		}
	}
}

// TestTwoApplications checks that an application does not claim the topics of an application with a longer id, and that
// the report answers for each of them.
func TestTwoApplications(t *testing.T) {
	recording := asWatched(readRecording(t, "streams"))
	c := recording[len(recording)-1]
	c.Topics["shop-v2-sums-changelog"] = c.Topics["shop-sums-changelog"]
	c.Groups = append(c.Groups, c.Groups[0])
	c.Groups[len(c.Groups)-1].Name = "shop-v2"
	r := new(Tracker).Update(c)
	for id, want := range map[string]bool{"streams shop": false, "streams shop-v2": true} {
		if got := strings.Contains(r.Answer(Question+" "+id), "shop-v2-sums-changelog"); got != want {
			t.Errorf("the picture of %s has the changelog of shop-v2: %v, want %v", id, got, want)
		}
	}
	if stage := r.Stage(); stage.Count != 2 || !stage.Folded["shop-by-region-repartition"] || stage.Folded["orders"] {
		t.Errorf("got %+v for the stage, want two applications and only their internal topics folded", stage)
	}
}
