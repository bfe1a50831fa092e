package broker

import (
	"bytes"
	"fmt"
	"slices"
	"testing"

	"github.com/twmb/franz-go/pkg/kgo"

	"partita/engine/kafka/protocol"
	"partita/engine/room"
	"partita/engine/room/full"
	"partita/engine/sim"
)

// TestRealClientsAreTakenHome checks that a room's exported script replays the actions of real clients exactly.
// The scenario has transactions, and a group that two clients share with a tab.
func TestRealClientsAreTakenHome(t *testing.T) {
	p := start(t)
	p.topic("many partitions=6")
	p.tab("many")
	one, two := p.reader("one", "many"), p.reader("two", "many")
	defer one.Close()
	if got := p.waitForOwners("many", 6, 3); len(got) != 3 {
		t.Fatal(got)
	}
	writer := p.franz(kgo.TransactionalID("t1"), kgo.DefaultProduceTopic("many"))
	for _, commit := range []kgo.TransactionEndTry{kgo.TryCommit, kgo.TryAbort} {
		if err := writer.BeginTransaction(); err != nil {
			t.Fatal(err)
		}
		for i := range 50 {
			if err := writer.ProduceSync(within(t), kgo.KeyStringRecord(fmt.Sprint(i), "a value")).FirstErr(); err != nil {
				t.Fatal(err)
			}
		}
		if err := writer.EndTransaction(within(t), commit); err != nil {
			t.Fatal(err)
		}
	}
	two.Close()
	p.waitForOwners("many", 6, 2)

	var was string
	file, _, _, err := p.main().Run()
	if err != nil {
		t.Fatal(err)
	}
	p.main().Look(func(w *sim.World) { was = groupAndTopicState(w) })
	r, err := room.New(room.Config{Features: full.Features(), Script: string(bytes.Join(file, nil))})
	if err != nil {
		t.Fatal(err)
	}
	if got := groupAndTopicState(r.World()); got != was {
		t.Errorf("state after replaying the exported script:\n%s\nwant the original state:\n%s", got, was)
	}
}

// groupAndTopicState returns a text that describes the group "g" and the topic "many" in a world.
func groupAndTopicState(w *sim.World) (text string) {
	e := w.Engine()
	g, _ := e.Group("g")
	var members []string
	for _, m := range e.Members(g.ID, nil) {
		members = append(members, fmt.Sprintf("%s %s %x", m.ClientID, m.Name, m.Assignment))
	}
	slices.Sort(members)
	topic, _ := e.Topic("many")
	for p := range protocol.Partition(topic.Partitions) {
		part, _ := e.Partition(topic.ID, p)
		text += fmt.Sprintf("%d: to %d and %d, %d bytes\n", p, part.LogEnd, part.LastStable, part.Bytes)
	}
	return fmt.Sprintf("%s generation %d %q\n%s", g.State, g.Generation, members, text)
}
