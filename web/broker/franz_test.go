package broker

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"testing"

	"github.com/twmb/franz-go/pkg/kadm"
	"github.com/twmb/franz-go/pkg/kerr"
	"github.com/twmb/franz-go/pkg/kgo"
)

// franz returns a franz-go client for the server. The client is closed when the test ends.
func (p *testServer) franz(options ...kgo.Opt) *kgo.Client {
	p.t.Helper()
	c, err := kgo.NewClient(append([]kgo.Opt{kgo.SeedBrokers(p.Addr())}, options...)...)
	if err != nil {
		p.t.Fatal(err)
	}
	p.t.Cleanup(c.Close)
	return c
}

// withoutID adds the options for a non-idempotent producer, which has no producer id.
func withoutID(options ...kgo.Opt) []kgo.Opt {
	return append(options, kgo.DisableIdempotentWrite(), kgo.MaxProduceRequestsInflightPerBroker(1))
}

func within(t testing.TB) context.Context {
	ctx, cancel := context.WithTimeout(t.Context(), testTimeout)
	t.Cleanup(cancel)
	return ctx
}

// pollRecords polls until it has received at least n records, and returns them.
func pollRecords(t testing.TB, c *kgo.Client, n int) (all []*kgo.Record) {
	t.Helper()
	ctx := within(t)
	for len(all) < n {
		f := c.PollFetches(ctx)
		if err := f.Err(); err != nil {
			t.Fatalf("polling failed after %d of %d records: %v", len(all), n, err)
		}
		all = append(all, f.Records()...)
	}
	return all
}

// TestFranzCodecs checks that franz-go reads back the keys, values, headers, timestamps and offsets that it
// produced with every codec.
func TestFranzCodecs(t *testing.T) {
	p := start(t)
	p.topic("codecs partitions=1")
	codecs := []kgo.CompressionCodec{kgo.NoCompression(), kgo.GzipCompression(), kgo.SnappyCompression(), kgo.Lz4Compression(), kgo.ZstdCompression()}
	var want []*kgo.Record
	for i, codec := range codecs {
		c := p.franz(withoutID(kgo.ProducerBatchCompression(codec), kgo.DefaultProduceTopic("codecs"))...)
		var some []*kgo.Record
		for j := range 200 {
			some = append(some, &kgo.Record{Key: fmt.Appendf(nil, "k%d", j), Value: fmt.Appendf(nil, "value %d of codec %d", j, i),
				Headers: []kgo.RecordHeader{{Key: "h", Value: []byte{byte(i)}}}})
		}
		if err := c.ProduceSync(within(t), some...).FirstErr(); err != nil {
			t.Fatal(err)
		}
		want = append(want, some...)
	}
	got := pollRecords(t, p.franz(kgo.ConsumeTopics("codecs")), len(want))
	for i, r := range got {
		w := want[i]
		if r.Offset != int64(i) || string(r.Key) != string(w.Key) || string(r.Value) != string(w.Value) || len(r.Headers) != 1 ||
			r.Timestamp.UnixMilli() != w.Timestamp.UnixMilli() {
			t.Fatalf("record %d is %+v, want %+v", i, r, w)
		}
	}
}

// TestFranzGroup checks that two consumers share a topic's partitions, and that one consumer gets all partitions
// after the other leaves.
func TestFranzGroup(t *testing.T) {
	p := start(t)
	p.topic("shared partitions=4")
	producer := p.franz(withoutID(kgo.DefaultProduceTopic("shared"), kgo.RecordPartitioner(kgo.ManualPartitioner()))...)
	send := func() {
		for i := range int32(4) {
			if err := producer.ProduceSync(within(t), &kgo.Record{Partition: i, Value: []byte("x")}).FirstErr(); err != nil {
				t.Fatal(err)
			}
		}
	}
	owned := make(chan int, 100)
	consumer := func() *kgo.Client {
		return p.franz(kgo.ConsumeTopics("shared"), kgo.ConsumerGroup("two"), kgo.Balancers(kgo.RangeBalancer()),
			kgo.OnPartitionsAssigned(func(_ context.Context, _ *kgo.Client, m map[string][]int32) { owned <- len(m["shared"]) }))
	}
	a, b := consumer(), consumer()
	polls := make(chan *kgo.Record, 100)
	ctx, stop := context.WithCancel(within(t))
	for _, c := range []*kgo.Client{a, b} {
		go func() {
			for ctx.Err() == nil {
				c.PollFetches(ctx).EachRecord(func(r *kgo.Record) { polls <- r })
			}
		}()
	}
	for n := 0; n != 2; { // wait until both consumers own two partitions
		if <-owned == 2 {
			n++
		}
	}
	send()
	var got []int32
	for range 4 {
		got = append(got, (<-polls).Partition)
	}
	if slices.Sort(got); !slices.Equal(got, []int32{0, 1, 2, 3}) {
		t.Errorf("records came from partitions %v, want one from each of 0 to 3", got)
	}
	b.CloseAllowingRebalance()
	for <-owned != 4 {
	}
	send()
	for range 4 {
		<-polls
	}
	stop()
}

// TestFranzAdmin checks that kadm can create, describe, alter, list and delete topics, and manage groups and their
// offsets.
func TestFranzAdmin(t *testing.T) {
	p := start(t)
	admin := kadm.NewClient(p.franz())
	ctx := within(t)
	made, err := admin.CreateTopics(ctx, 3, 1, map[string]*string{"retention.ms": kadm.StringPtr("1000")}, "one", "two", "bad name")
	if err != nil || made["one"].Err != nil || made["one"].NumPartitions != 3 || made["one"].ID == (kadm.TopicID{}) || !errors.Is(made["bad name"].Err, kerr.InvalidTopicException) {
		t.Fatalf("creating topics: got %v, %+v, want topic one with 3 partitions and an error for the bad name", err, made)
	}
	again, err := admin.CreateTopics(ctx, 3, 1, nil, "one")
	if err != nil || !errors.Is(again["one"].Err, kerr.TopicAlreadyExists) {
		t.Errorf("creating an existing topic: got %v, %+v, want TOPIC_ALREADY_EXISTS", err, again)
	}
	only, err := admin.ValidateCreateTopics(ctx, 1, 1, nil, "three", "one")
	if err != nil || only["three"].Err != nil || !errors.Is(only["one"].Err, kerr.TopicAlreadyExists) {
		t.Errorf("validating topics: got %v, %+v, want success for topic three and TOPIC_ALREADY_EXISTS for topic one", err, only)
	}
	config := func(topic, name string) string {
		all, err := admin.DescribeTopicConfigs(ctx, topic)
		if err != nil || len(all) != 1 || all[0].Err != nil {
			t.Fatalf("describing topic configs failed: %v, %+v", err, all)
		}
		for _, c := range all[0].Configs {
			if c.Key == name {
				return c.MaybeValue()
			}
		}
		return "absent"
	}
	if got := config("one", "retention.ms"); got != "1000" {
		t.Errorf("retention.ms is %s, want 1000", got)
	}
	altered, err := admin.AlterTopicConfigs(ctx, []kadm.AlterConfig{{Op: kadm.SetConfig, Name: "retention.ms", Value: kadm.StringPtr("2000")}}, "one")
	if err != nil || altered[0].Err != nil || config("one", "retention.ms") != "2000" {
		t.Errorf("setting retention.ms: got %v, %+v and the value %s, want 2000", err, altered, config("one", "retention.ms"))
	}
	wrong, err := admin.AlterTopicConfigs(ctx, []kadm.AlterConfig{{Op: kadm.SetConfig, Name: "retention.ms", Value: kadm.StringPtr("soon")}}, "one")
	if err != nil || !errors.Is(wrong[0].Err, kerr.InvalidConfig) {
		t.Errorf("setting an invalid value: got %v, %+v, want INVALID_CONFIG", err, wrong)
	}
	if all, err := admin.AlterTopicConfigsState(ctx, nil, "one"); err != nil || all[0].Err != nil || config("one", "retention.ms") != "604800000" {
		t.Errorf("removing all overrides: got %v, %+v and retention.ms=%s, want the default 604800000", err, all, config("one", "retention.ms"))
	}
	if grown, err := admin.UpdatePartitions(ctx, 5, "two"); err != nil || grown["two"].Err != nil {
		t.Errorf("adding partitions failed: %v, %+v", err, grown)
	}
	topics, err := admin.ListTopics(ctx)
	if err != nil || len(topics["two"].Partitions) != 5 || topics.Has("three") {
		t.Errorf("listing topics: got %v, %+v, want topic two with 5 partitions and no topic three", err, topics)
	}
	gone, err := admin.DeleteTopics(ctx, "one", "nothing")
	if err != nil || gone["one"].Err != nil || !errors.Is(gone["nothing"].Err, kerr.UnknownTopicOrPartition) {
		t.Errorf("deleting topics: got %v, %+v, want success for topic one and UNKNOWN_TOPIC_OR_PARTITION for the other", err, gone)
	}
	offsets := kadm.Offsets{}
	offsets.AddOffset("two", 0, 7, -1)
	if _, err := admin.CommitOffsets(ctx, "idle", offsets); err != nil {
		t.Error(err)
	}
	if got, err := admin.FetchOffsets(ctx, "idle"); err != nil || got["two"][0].At != 7 {
		t.Errorf("fetching committed offsets: got %v, %+v, want offset 7", err, got)
	}
	if got, err := admin.FetchOffsets(ctx, "nobody"); err != nil || len(got) != 0 {
		t.Errorf("fetching offsets of an unknown group: got %v, %+v, want none", err, got)
	}
	groups, err := admin.DescribeGroups(ctx, "idle")
	if err != nil || groups["idle"].State != "Empty" {
		t.Errorf("describing the group: got %v, %+v, want state Empty", err, groups)
	}
	if got, err := admin.DeleteGroups(ctx, "idle"); err != nil || got["idle"].Err != nil {
		t.Errorf("deleting the group failed: %v, %+v", err, got)
	}
	if meta, err := admin.BrokerMetadata(ctx); err != nil || len(meta.Brokers) != 1 || meta.Brokers[0].NodeID != 101 || meta.Cluster != "partita-"+p.main().Cluster() {
		t.Errorf("broker metadata: got %v, %+v, want only broker 101 and the room's cluster id", err, meta)
	}
}
