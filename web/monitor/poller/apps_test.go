package poller

import (
	"slices"
	"testing"

	"partita/engine/console/table"
	"partita/engine/explain/frame"
	"partita/engine/kafka/protocol"
	"partita/web/apps"
	"partita/web/monitor/client"
)

// TestStreamsGroupAsApp checks that each member of a streams group gets its own tasks, whatever the order of the members.
func TestStreamsGroupAsApp(t *testing.T) {
	tasks := func(p protocol.Partition) protocol.TaskAssignment {
		return protocol.TaskAssignment{Active: []protocol.TaskIDs{{Subtopology: "0", Partitions: []protocol.Partition{p}}}}
	}
	g := appGroup(&client.Group{Group: &table.Group{Name: "shop", Members: []table.Member{{ID: "a"}, {ID: "b"}},
		Streams: &protocol.StreamsGroupDescription{Members: []protocol.StreamsMemberDescription{{Member: "b", Tasks: tasks(1)}, {Member: "a", Tasks: tasks(0)}}}}}, "consumer")
	if g.ProtocolType != "streams" || !slices.Equal(g.Members[1].Active, []apps.Task{{Part: "0", Index: 1}}) {
		t.Errorf("got %+v, want a streams group in which b has the task 0_1", g)
	}
}

func TestArrangeForApps(t *testing.T) {
	p := snapshot{appTopics: frame.Apps{Folded: map[string]bool{"shop-x-repartition": true}, Beside: map[string]string{"pay-retry": "pay", "pay-dlt": "pay"}}}
	if got, want := p.arrangeForApps([]string{"shop-x-repartition", "pay-retry", "other"}), []string{"pay", "pay-retry", "pay-dlt", "other"}; !slices.Equal(got, want) {
		t.Errorf("got the topics %q, want %q", got, want)
	}
}
