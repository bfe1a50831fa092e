package referee

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/twmb/franz-go/pkg/kadm"
	"github.com/twmb/franz-go/pkg/kerr"
	"github.com/twmb/franz-go/pkg/kgo"
	"github.com/twmb/franz-go/pkg/kmsg"

	"partita/engine/diagnosis"
	"partita/web/remote"
	"partita/web/watch"
	"partita/web/watch/watchtest"
)

// testWhatHelps acts as an engineer on call. The broker that is the active controller is frozen, so the topic
// payments refuses writes. The engineer asks what helps, runs the printed commands with Kafka's own tools, and checks
// that writes succeed afterwards.
func (w *watchedTrio) testWhatHelps(t *testing.T) {
	w.prepare(t, false)
	watcher := w.dial(t)
	frozen, err := watcher.Controller(t.Context())
	if watcher.Close(); err != nil {
		t.Fatal(err)
	}
	others := slices.DeleteFunc([]int32{101, 102, 103}, func(id int32) bool { return id == frozen })
	at := &target{name: nameApache, addr: w.brokers[others[0]-firstBroker].addr}
	createPayments(t, at, [][]int32{{others[0], frozen}, {others[1], frozen}, {frozen, others[0]}})
	cluster, err := remote.Dial(t.Context(), remote.Options{Servers: []string{at.addr}, Timeout: 10 * time.Second, Only: remote.Looking, Shown: remote.Shown{Keys: true, Values: true}})
	if err != nil {
		t.Fatal(err)
	}
	defer cluster.Close()
	w.signal(t, frozen, "STOP")
	defer w.signal(t, frozen, "CONT")
	watchtest.Until(t, "the frozen broker is fenced", func() bool {
		m, _, err := cluster.Metadata(t.Context(), nil)
		return err == nil && len(m.Brokers) == 2
	})
	var text string
	watchtest.Until(t, "a twin has the refused writes", func() bool {
		status, err := watch.HealthWithPaces(t.Context(), cluster, nil, time.Second)
		if cause := causeOf(status, diagnosis.Down); err == nil && cause != nil && cause.Has(diagnosis.Refused) {
			text = watchtest.WhatHelps(status.TwinOf(t.Context(), cluster, cause))
			t.Logf("%s\n%s", watchtest.Sentences(&status.Report), text)
		}
		return strings.Contains(text, "the same diagnosis")
	})
	for _, want := range []string{fmt.Sprint("+ Restart broker ", frozen), "+ Move the replicas to brokers " + diagnosis.BrokerList(others) + ": works once",
		"+ Accept a single replica", "- Do nothing", "21 records a second"} {
		if !strings.Contains(text, want) {
			t.Errorf("want %q in the results", want)
		}
	}
	awaitWrites(t, at, "nothing is done", false)

	runPrinted(t, at, text, "kafka-configs", nil)
	awaitWrites(t, at, "a single replica is accepted", true)
	runPrinted(t, at, text, "kafka-configs", strings.NewReplacer("replicas=1", "replicas=2"))
	awaitWrites(t, at, "two replicas are required again", false)

	file := filepath.Join(t.TempDir(), "move.json")
	if err := os.WriteFile(file, []byte(regexp.MustCompile(`\{"version".*\}`).FindString(text)), 0o600); err != nil {
		t.Fatal(err)
	}
	runPrinted(t, at, text, "kafka-reassign-partitions", strings.NewReplacer("move.json", file))
	awaitWrites(t, at, "the replicas have moved", true)
}

// createPayments creates a topic that needs two replicas in sync, with records from the last ten minutes.
func createPayments(t *testing.T, at *target, assignment [][]int32) {
	client := at.franz(t, kgo.RecordPartitioner(kgo.ManualPartitioner()), kgo.UnknownTopicRetries(-1))
	topic := kmsg.NewCreateTopicsRequestTopic()
	topic.Topic, topic.NumPartitions, topic.ReplicationFactor = "payments", -1, -1
	topic.Configs = []kmsg.CreateTopicsRequestTopicConfig{{Name: "min.insync.replicas", Value: kmsg.StringPtr("2")}}
	for i, replicas := range assignment {
		topic.ReplicaAssignment = append(topic.ReplicaAssignment, kmsg.CreateTopicsRequestTopicReplicaAssignment{Partition: int32(i), Replicas: replicas})
	}
	create := kmsg.NewPtrCreateTopicsRequest()
	create.Topics = append(create.Topics, topic)
	if _, err := create.RequestWith(t.Context(), client); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _, _ = kadm.NewClient(client).DeleteTopic(context.Background(), "payments") })
	var records []*kgo.Record
	for i, now := 21*600, time.Now(); i > 0; i-- {
		records = append(records, &kgo.Record{Topic: "payments", Partition: int32(i % 3), Value: make([]byte, 100), Timestamp: now.Add(-time.Duration(i) * time.Second / 21)})
	}
	if err := client.ProduceSync(timeoutContext(t), records...).FirstErr(); err != nil {
		t.Fatal(err)
	}
}

// runPrinted runs each printed command of one of Kafka's tools. The replacer edits the command first, and can be nil.
func runPrinted(t *testing.T, at *target, text, name string, edit *strings.Replacer) {
	for line := range strings.Lines(text) {
		if edit != nil {
			line = edit.Replace(line)
		}
		if words := strings.Fields(line); len(words) > 3 && words[0] == name {
			t.Logf("%s%s", line, tool(t, at, "", name, words[3:]...).text()) // the function tool adds --bootstrap-server
		}
	}
}

// awaitWrites waits until all partitions of payments accept a write with acks=all, or until all refuse it.
func awaitWrites(t *testing.T, at *target, when string, accepted bool) {
	client := at.franz(t, kgo.RecordPartitioner(kgo.ManualPartitioner()), kgo.DisableIdempotentWrite(), kgo.RecordRetries(1))
	for p := range int32(3) {
		var err error
		watchtest.Until(t, "the writes are as promised when "+when, func() bool {
			ctx, cancel := context.WithTimeout(t.Context(), 3*time.Second)
			defer cancel()
			err = client.ProduceSync(ctx, &kgo.Record{Topic: "payments", Partition: p}).FirstErr()
			return accepted && err == nil || !accepted && errors.Is(err, kerr.NotEnoughReplicas)
		})
		t.Logf("when %s, a write to payments-%d returns the error: %v", when, p, err)
	}
}
