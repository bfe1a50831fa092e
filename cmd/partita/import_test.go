package main

import (
	"errors"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/twmb/franz-go/pkg/kadm"
	"github.com/twmb/franz-go/pkg/kgo"

	"partita/web/test/testkit"
)

// TestImport checks that "partita import" turns a cluster into a script that runs, and that --topic and --group
// filter it.
func TestImport(t *testing.T) {
	t.Parallel()
	server := startKafkaServer(t, "--test")
	createTopic(t, server, "orders", 3)
	admin := newAdmin(t, server)
	_, err := admin.CreateTopic(t.Context(), 2, 1, map[string]*string{"retention.ms": new("3600000")}, "billing-events")
	producer := newClient(t, server, kgo.DefaultProduceTopic("orders"), kgo.RecordPartitioner(kgo.ManualPartitioner()))
	for range 50 {
		err = errors.Join(err, producer.ProduceSync(t.Context(), kgo.StringRecord("record")).FirstErr())
	}
	var offsets kadm.Offsets
	offsets.AddOffset("orders", 0, 20, -1)
	if err := errors.Join(err, admin.CommitAllOffsets(t.Context(), "billing", offsets)); err != nil {
		t.Fatal(err)
	}
	newClient(t, server, kgo.ClientID("old"), kgo.ConsumerGroup("audit"), kgo.ConsumeTopics("billing-events"))
	newClient(t, server, kgo.ClientID("new"), kgo.ConsumerGroup("mail"), kgo.ConsumeTopics("billing-events"), kgo.ServerSideBalancer())
	importing := func(flags ...string) (string, error) {
		return output(t, append([]string{"import", "--bootstrap-server", server, "--watch", "0"}, flags...)...)
	}

	var text string
	testkit.Until(t, "both consumers are imported", func() bool {
		text, err = importing()
		return err != nil ||
			strings.Contains(text, "consumer add old group=audit topics=billing-events group.protocol=classic partition.assignment.strategy=cooperative-sticky") &&
				strings.Contains(text, "consumer add new group=mail topics=billing-events group.protocol=consumer")
	})
	if err != nil {
		t.Fatal(err)
	}
	for _, want := range []string{"cluster brokers=1 date=", "topic create billing-events replicas=101,101 retention.ms=3600000",
		"topic create orders replicas=101,101,101", "producer add to-orders topic=orders", "# billing is 30 records behind there", "group reset billing orders-"} {
		if !strings.Contains(text, want) {
			t.Errorf("want %q in the imported script:\n%s", want, text)
		}
	}
	if strings.Contains(text, "left out:") || strings.Contains(text, "not seen:") {
		t.Errorf("the import left something out:\n%s", text)
	}
	file := filepath.Join(t.TempDir(), "mine.txt")
	if err := os.WriteFile(file, []byte(text+"\nexpect topic orders partitions=3\nexpect group billing members=0\n"), 0o600); err != nil {
		t.Fatal(err)
	}
	var p = program{out: &strings.Builder{}, errors: &strings.Builder{}}
	if err := p.run(t.Context(), "run", file); err != nil {
		t.Errorf("the imported script fails: %v\n%s", err, text)
	}

	text, _ = importing("--topic", "billing*", "--group", "nobody")
	if !strings.Contains(text, "topic create billing-events") || strings.Contains(text, "orders") || strings.Contains(text, "group reset") {
		t.Errorf("with --topic and --group, want only billing-events and no group, got:\n%s", text)
	}
	if _, err := importing("--topic", "[a"); err == nil || !strings.Contains(err.Error(), "not a valid pattern") {
		t.Errorf("invalid pattern: got the error %v, want \"no pattern\"", err)
	}
}
