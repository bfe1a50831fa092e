package realkafka

import (
	"strings"
	"testing"
	"time"

	"github.com/twmb/franz-go/pkg/kadm"

	"partita/engine/console"
)

// TestImportOfAnOutage checks the script for a cluster with one broker down. That broker keeps its replicas and is
// crashed at the end, and a comment names the leaderless partition.
func TestImportOfAnOutage(t *testing.T) {
	p := &inventory{at: time.Unix(1_800_000_000, 0).UTC(), servers: "b:9092", brokers: kadm.BrokerDetails{{NodeID: 1}, {NodeID: 3}}, topics: []seenTopic{{
		name: "orders", records: 9, rate: 1,
		partitions: []seenPartition{{replicas: []int32{1, 2}, end: 9}, {replicas: []int32{2, 3}, leaderless: true}},
	}}}
	p.addDownBrokers()
	var out strings.Builder
	if err := p.write(&out); err != nil {
		t.Fatal(err)
	}
	text := out.String()
	for _, want := range []string{"cluster brokers=3 ", "replicas=101:102,102:103", "keys=", "# orders-1 has no leader there", "# broker 2 is down there\nbroker crash 102\n"} {
		if !strings.Contains(text, want) {
			t.Errorf("%q is missing from the script:\n%s", want, text)
		}
	}
	r := console.NewRunner(1)
	for line := range strings.Lines(text + "expect broker 102 state=down\nexpect broker 103 state=running") {
		if _, err := r.Run(strings.TrimSpace(line)); err != nil {
			t.Errorf("script line `%s` failed: %v", line, err)
		}
	}
}
