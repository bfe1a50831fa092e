package broker

import (
	"errors"
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/twmb/franz-go/pkg/kadm"
	"github.com/twmb/franz-go/pkg/kerr"
	"github.com/twmb/franz-go/pkg/kgo"
	"github.com/twmb/franz-go/pkg/kmsg"
)

// TestOffsetFetchOfNobody checks that OffsetFetch for an unknown group returns offset -1 and no error, in every
// version.
func TestOffsetFetchOfNobody(t *testing.T) {
	p := start(t)
	r, id := p.dial(), p.id("orders")
	for v := apis[9].min; v <= apis[9].max; v++ {
		q := kmsg.NewPtrOffsetFetchRequest()
		q.Version, q.Group = v, "nobody"
		q.Topics = []kmsg.OffsetFetchRequestTopic{{Topic: "orders", Partitions: []int32{0, 5}}}
		group := kmsg.NewOffsetFetchRequestGroup()
		group.Group, group.Topics = "nobody", []kmsg.OffsetFetchRequestGroupTopic{{Topic: "orders", TopicID: id, Partitions: []int32{0, 5}}}
		q.Groups = append(q.Groups, group)
		a := roundTrip(r, q, kmsg.NewPtrOffsetFetchResponse())
		var got []string
		for _, t := range a.Topics {
			for _, p := range t.Partitions {
				got = append(got, fmt.Sprint(t.Topic, p.Partition, p.Offset, p.ErrorCode, a.ErrorCode))
			}
		}
		for _, g := range a.Groups {
			for _, t := range g.Topics {
				for _, p := range t.Partitions {
					got = append(got, fmt.Sprint("orders", p.Partition, p.Offset, p.ErrorCode, g.ErrorCode))
				}
			}
		}
		if fmt.Sprint(got) != "[orders0 -1 0 0 orders5 -1 0 0]" {
			t.Errorf("version %d: got %v, want offset -1 and no error for both partitions", v, got)
		}
	}
}

// TestValidatedTopics checks that CreateTopics with ValidateOnly describes the topic and its settings as if it had
// been created, but does not create it.
func TestValidatedTopics(t *testing.T) {
	p := start(t)
	q := kmsg.NewPtrCreateTopicsRequest()
	topic := kmsg.NewCreateTopicsRequestTopic()
	topic.Topic, topic.NumPartitions, topic.ReplicationFactor = "maybe", 2, 1
	q.Version, q.ValidateOnly, q.Topics = 7, true, []kmsg.CreateTopicsRequestTopic{topic}
	a := roundTrip(p.dial(), q, kmsg.NewPtrCreateTopicsResponse())
	if got := a.Topics[0]; got.ErrorCode != 0 || got.NumPartitions != 2 || got.ReplicationFactor != 1 || len(got.Configs) < 10 {
		t.Errorf("got the topic %+v, want 2 partitions, 1 replica and at least 10 settings", got)
	}
	if topics, err := kadm.NewClient(p.franz()).ListTopics(within(t)); err != nil || topics.Has("maybe") {
		t.Errorf("got topics %v and error %v, want no topic \"maybe\": it was only validated", topics.Names(), err)
	}
}

// TestTopicsAreChecked checks that CreateTopics validates topic names and settings as Kafka does.
func TestTopicsAreChecked(t *testing.T) {
	p := start(t)
	admin, ctx := kadm.NewClient(p.franz()), within(t)
	if made, err := admin.CreateTopics(ctx, 1, 1, nil, "with_under", strings.Repeat("x", 249)); err != nil || made.Error() != nil {
		t.Fatal(err, made.Error())
	}
	for _, name := range []string{"", ".", "..", "a b", "a/b", "ä", "a\x00", strings.Repeat("x", 250), "with.under"} {
		made, err := admin.CreateTopics(ctx, 1, 1, nil, name)
		if err != nil || !errors.Is(made[name].Err, kerr.InvalidTopicException) {
			t.Errorf("creating topic %q: got %v, %v, want INVALID_TOPIC_EXCEPTION", name, err, made[name].Err)
		}
	}
	for setting, value := range map[string]string{"nothing": "1", "retention.ms": "soon", "cleanup.policy": "burn", "min.insync.replicas": "0", "segment.bytes": "-5", "compression.type": "rar"} {
		made, err := admin.CreateTopics(ctx, 1, 1, map[string]*string{setting: &value}, "set")
		if err != nil || !errors.Is(made["set"].Err, kerr.InvalidConfig) || !strings.Contains(made["set"].ErrMessage, setting) {
			t.Errorf("creating a topic with %s=%s: got %v, %v, %q, want INVALID_CONFIG with the setting's name", setting, value, err, made["set"].Err, made["set"].ErrMessage)
		}
	}
	for what, c := range map[string]struct {
		partitions int32
		replicas   int16
		want       error
	}{"no partitions": {0, 1, kerr.InvalidPartitions}, "too many replicas": {1, 2, kerr.InvalidReplicationFactor}, "no replicas": {1, 0, kerr.InvalidReplicationFactor}} {
		made, err := admin.CreateTopics(ctx, c.partitions, c.replicas, nil, "counted")
		if err != nil || !errors.Is(made["counted"].Err, c.want) {
			t.Errorf("creating a topic with %s: got the wrong error: %v, %v", what, err, made["counted"].Err)
		}
	}
}

// TestFranzAdminOfBrokers runs kadm against three brokers. It moves replicas, elects leaders, deletes records and
// offsets, and describes producers and logs.
func TestFranzAdminOfBrokers(t *testing.T) {
	p := startOf(t, 3)
	p.topic("moved partitions=2 replication=2")
	c := p.franz(kgo.DefaultProduceTopic("moved"), kgo.RecordPartitioner(kgo.ManualPartitioner()), kgo.MetadataMinAge(50*time.Millisecond))
	admin, ctx := kadm.NewClient(c), within(t)
	for i := range 10 {
		if err := c.ProduceSync(ctx, &kgo.Record{Value: fmt.Append(nil, i)}).FirstErr(); err != nil {
			t.Fatal(err)
		}
	}
	var move kadm.AlterPartitionAssignmentsReq
	move.Assign("moved", 0, []int32{103, 101, 102})
	if moved, err := admin.AlterPartitionAssignments(ctx, move); err != nil || moved.Error() != nil {
		t.Fatal(err, moved.Error())
	}
	detail := func() kadm.PartitionDetail {
		topics, err := admin.ListTopics(ctx, "moved")
		if err != nil {
			t.Fatal(err)
		}
		return topics["moved"].Partitions[0]
	}
	eventually := func(what string, so func() bool) {
		t.Helper()
		for limit := time.After(testTimeout); !so(); {
			select {
			case <-time.After(20 * time.Millisecond):
			case <-limit:
				t.Fatalf("timed out waiting for %s; the partition is %+v", what, detail())
			}
		}
	}
	eventually("three replicas in sync, and no move under way", func() bool {
		moving, err := admin.ListPartitionReassignments(ctx, kadm.TopicsSet{"moved": {0: {}}})
		return err == nil && len(moving.Sorted()) == 0 && len(detail().ISR) == 3
	})
	elected, err := admin.ElectLeaders(ctx, kadm.ElectPreferredReplica, kadm.TopicsSet{"moved": {0: {}}})
	if err != nil || elected["moved"][0].Err != nil && !errors.Is(elected["moved"][0].Err, kerr.ElectionNotNeeded) {
		t.Errorf("electing the preferred leader failed: %v, %+v", err, elected)
	}
	eventually("its preferred leader", func() bool { return detail().Leader == 103 })

	deleted, err := admin.DeleteRecords(ctx, kadm.Offsets{"moved": {0: {Topic: "moved", At: 4}}})
	if err != nil || deleted.Error() != nil || deleted["moved"][0].LowWatermark != 4 {
		t.Errorf("deleting records: got %v, %+v, want low watermark 4", err, deleted)
	}
	if starts, err := admin.ListStartOffsets(ctx, "moved"); err != nil || starts["moved"][0].Offset != 4 {
		t.Errorf("listing start offsets: got %v, %+v, want offset 4", err, starts)
	}
	producers, err := admin.DescribeProducers(ctx, kadm.TopicsSet{"moved": {0: {}}})
	if err != nil || len(producers["moved"].Partitions[0].ActiveProducers) != 1 {
		t.Errorf("describing producers: got %v, %+v, want one active producer", err, producers)
	}
	if ends, err := admin.OffsetForLeaderEpoch(ctx, kadm.OffsetForLeaderEpochRequest{"moved": {0: 0}}); err != nil || ends["moved"][0].Err != nil || ends["moved"][0].EndOffset != 10 {
		t.Errorf("end offset of leader epoch 0: got %v, %+v, want 10", err, ends)
	}
	offsets := kadm.Offsets{"moved": {0: {Topic: "moved", At: 5, LeaderEpoch: -1}, 1: {Topic: "moved", Partition: 1, At: 0, LeaderEpoch: -1}}}
	if err := admin.CommitAllOffsets(ctx, "idle", offsets); err != nil {
		t.Fatal(err)
	}
	if gone, err := admin.DeleteOffsets(ctx, "idle", kadm.TopicsSet{"moved": {0: {}}}); err != nil || gone.Error() != nil {
		t.Errorf("deleting committed offsets failed: %v, %+v", err, gone)
	}
	if left, err := admin.FetchOffsets(ctx, "idle"); err != nil || len(left["moved"]) != 1 || left["moved"][1].At != 0 {
		t.Errorf("committed offsets after the deletion: got %v, %+v, want only partition 1 at offset 0", err, left)
	}
	if configs, err := admin.DescribeBrokerConfigs(ctx, 102); err != nil || len(configs) != 1 || len(configs[0].Configs) < 20 {
		t.Errorf("describing broker configs: got error %v and %d results, want one result with at least 20 settings", err, len(configs))
	}
}

// TestAlterConfigsOfOneBroker checks that the legacy AlterConfigs request replaces all settings of one broker but
// leaves the cluster-wide defaults unchanged. Kafka's old tools, librdkafka and kafkajs send this request.
func TestAlterConfigsOfOneBroker(t *testing.T) {
	p := startOf(t, 2)
	c := p.franz()
	alter := func(name string, entries ...kmsg.AlterConfigsRequestResourceConfig) {
		t.Helper()
		q := kmsg.NewPtrAlterConfigsRequest()
		q.Resources = []kmsg.AlterConfigsRequestResource{{ResourceType: kmsg.ConfigResourceTypeBroker, ResourceName: name, Configs: entries}}
		a, err := q.RequestWith(within(t), c)
		if err != nil {
			t.Fatal(err)
		}
		if r := a.Resources[0]; r.ErrorCode != 0 {
			t.Errorf("AlterConfigs for broker %q failed with code %d: %s", name, r.ErrorCode, text(r.ErrorMessage))
		}
	}
	source := func(name string) kmsg.ConfigSource {
		t.Helper()
		q := kmsg.NewPtrDescribeConfigsRequest()
		q.Resources = []kmsg.DescribeConfigsRequestResource{{ResourceType: kmsg.ConfigResourceTypeBroker, ResourceName: "101", ConfigNames: []string{name}}}
		a, err := q.RequestWith(within(t), c)
		if err != nil {
			t.Fatal(err)
		}
		return a.Resources[0].Configs[0].Source
	}
	hour, size := "3600000", "2000000"
	alter("101", kmsg.AlterConfigsRequestResourceConfig{Name: "log.retention.ms", Value: &hour})
	alter("101", kmsg.AlterConfigsRequestResourceConfig{Name: "message.max.bytes", Value: &size})
	for name, want := range map[string]kmsg.ConfigSource{
		"message.max.bytes":   kmsg.ConfigSourceDynamicBrokerConfig,
		"log.retention.ms":    kmsg.ConfigSourceDefaultConfig, // reset by the second request
		"min.insync.replicas": kmsg.ConfigSourceDynamicDefaultBrokerConfig,
	} {
		if got := source(name); got != want {
			t.Errorf("%s has the config source %v, want %v", name, got, want)
		}
	}
}
