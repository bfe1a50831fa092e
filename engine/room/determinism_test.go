package room_test

import (
	"testing"

	"partita/engine/console"
	"partita/engine/room"
	"partita/engine/room/full"
)

// TestOneScriptGivesOneRun checks that every line prints the same in a page's room and in "partita run".
func TestOneScriptGivesOneRun(t *testing.T) {
	const lines = `cluster brokers=3
topic create orders partitions=3 replication=3
producer add p1 topic=orders rate=20/s keys=a,b,c
consumer add c1 group=billing topics=orders process=30ms
consumer add c2 group=billing topics=orders process=30ms
advance 9s
consumer crash c1
advance 50s
kafka-topics --describe --topic orders
kafka-cluster cluster-id
show ledger
digest
clear
topic create orders partitions=1
producer add p1 topic=orders rate=20/s
advance 1s
digest`
	page, err := room.New(room.Config{Features: full.Features(), Code: "playground", Seed: 1, Start: 1234, Script: "# empty"})
	if err != nil {
		t.Fatal(err)
	}
	standalone := console.NewRunner(1)
	for _, got := range page.Script(1234, lines) {
		want, err := standalone.Run(got.Text)
		if err != nil || got.Error != "" || got.Output != want {
			t.Errorf("%s\npage: %s%s\nrun:  %s (error: %v)", got.Text, got.Output, got.Error, want, err)
		}
	}
}
