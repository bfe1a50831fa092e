package poller

import (
	"encoding/json"
	"strings"
	"testing"

	"partita/engine/kafka/protocol"
	"partita/engine/room"
	"partita/engine/sim"
	"partita/web/monitor/client"
	"partita/web/monitor/poller/pollertest"
)

// askAndDecode sends a question as the page does, and decodes the JSON response into the last argument. An error
// fails the test.
func askAndDecode(t *testing.T, v *pollertest.Viewer, question string, to any) {
	t.Helper()
	v.Ask(room.ToAsk, question)
	answer := v.Next(room.FromAnswer)
	if err := json.Unmarshal(answer[5:], to); answer[4] != 0 || err != nil {
		t.Fatalf("question %s failed or returned invalid JSON (decode error: %v): %s", question, err, answer[5:])
	}
}

// TestOnCall checks that the survey sorts groups by lag, the largest first, and that the overview lists broker and
// partition problems. The lag of a partition whose broker is down must be reported as unknown.
func TestOnCall(t *testing.T) {
	t.Parallel()
	w := newPair(t, Config{}, `topic create trips replicas=101,103
topic create bills replicas=101:102
`+strings.Repeat("send trips hello partition=0\n", 5)+`send trips hello partition=1
`)
	pollertest.Until(t, "the records are there", func() (all bool) { // a reset does not go beyond the end of the log
		w.inside.Look(func(w *sim.World) {
			topic, _ := w.Engine().Topic("trips")
			first, _ := w.Engine().Partition(topic.ID, 0)
			second, _ := w.Engine().Partition(topic.ID, 1)
			all = first.HighWatermark == 5 && second.HighWatermark == 1
		})
		return all
	})
	w.run(t, "group reset well trips-0 5\ngroup reset late trips-0 1\ngroup reset half trips-0 3\ngroup reset half trips-1 0\ngroup reset lost trips-1 0")
	v := pollertest.Enter(t, w.outside, room.RoleViewer, room.Owner, "")
	told := func() (all string) {
		v.Pull("trips")
		var s lagList
		askAndDecode(t, v, "lags", &s)
		for _, g := range s.Groups {
			if g.Name == "billing" { // skip the group that the simulated room starts with
				continue
			}
			lag, _ := json.Marshal(g.Lag)
			all += g.Name + " " + string(lag)
			if g.Partly {
				all += " at least"
			}
			all += ", "
		}
		return all
	}
	last := ""
	is := func(want string) func() bool {
		return func() bool {
			if now := told(); now != last {
				last = now
				t.Log(now)
			}
			return strings.HasPrefix(last, want)
		}
	}
	pollertest.Until(t, "the worst is first", is("late 4, half 3, lost 1, well 0, "))
	w.run(t, "broker stop 103\nbroker stop 102")
	pollertest.Until(t, "what nobody knows is last", is("late 4, half 2 at least, well 0, lost null at least, "))
	pollertest.Until(t, "brokers and partitions in trouble are told", func() bool {
		v.Pull("trips")
		var o overview
		askAndDecode(t, v, "overview", &o)
		text, _ := json.Marshal(o)
		return strings.Contains(string(text), `"down":[102,103]`) && o.Leaderless.has("trips", 1) && o.UnderReplicated.has("bills", 0) && !o.UnderReplicated.has("trips", 0) && o.Moving.Count == 0
	})
}

func (p *partitionSummary) has(topic string, partition int32) bool {
	for _, one := range p.Topics {
		for _, n := range one.Partitions {
			if one.Topic == topic && n == partition {
				return true
			}
		}
	}
	return false
}

// TestOverviewIsBounded checks that the overview of 10,000 leaderless partitions counts all of them but lists only
// a few.
func TestOverviewIsBounded(t *testing.T) {
	t.Parallel()
	p := sampleSnapshot(0, func(p *snapshot, _ *group) {
		p.topics = nil
		for i := range 100 {
			p.topics = append(p.topics, client.Topic{Name: "t" + string(rune('a'+i/26)) + string(rune('a'+i%26)), Partitions: make([]client.Partition, 100)})
			for j := range p.topics[i].Partitions {
				p.topics[i].Partitions[j] = client.Partition{Leader: client.Unknown, Replicas: []int32{7}}
			}
		}
		p.moving = map[protocol.TopicPartition]protocol.OngoingReassignment{{Topic: "tab", Partition: 3}: {Adding: []int32{8}}}
	})
	p.diagnose(nil)
	text, err := p.overview()
	var o overview
	if err = json.Unmarshal([]byte(text), &o); err != nil || len(text) > 10_000 {
		t.Fatalf("got decode error %v and %d bytes, want valid JSON of at most 10000 bytes", err, len(text))
	}
	if o.Leaderless.Count != 10_000 || len(o.Leaderless.Topics) != topicsListed || o.Leaderless.Topics[0].Count != 100 || len(o.Leaderless.Topics[0].Partitions) != partitionsListed || !o.Moving.has("tab", 3) {
		t.Errorf("the overview has the wrong counts or lists: %.500s", text)
	}
}
