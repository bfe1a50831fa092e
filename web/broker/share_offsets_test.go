package broker

import (
	"errors"
	"testing"

	"github.com/twmb/franz-go/pkg/kadm"
	"github.com/twmb/franz-go/pkg/kerr"
	"github.com/twmb/franz-go/pkg/kgo"
	"github.com/twmb/franz-go/pkg/kmsg"
)

// TestShareGroupOffsets alters, describes and deletes share group offsets, including invalid cases and a group
// that does not exist yet. The expected responses come from Apache Kafka 4.4.
func TestShareGroupOffsets(t *testing.T) {
	p := start(t)
	p.topic("w partitions=1")
	c := p.franz()
	if err := c.ProduceSync(within(t), &kgo.Record{Topic: "w", Value: []byte("one")}).FirstErr(); err != nil {
		t.Fatal(err)
	}
	alter := func(group, topic string, partition int32, to int64) (string, string) {
		t.Helper()
		q := kmsg.NewPtrAlterShareGroupOffsetsRequest()
		q.GroupID, q.Topics = group, []kmsg.AlterShareGroupOffsetsRequestTopic{{Topic: topic, Partitions: []kmsg.AlterShareGroupOffsetsRequestTopicPartition{{Partition: partition, StartOffset: to}}}}
		a, err := q.RequestWith(within(t), c)
		if err != nil {
			t.Fatal(err)
		}
		if a.ErrorCode != 0 {
			return named(a.ErrorCode), said(a.ErrorMessage)
		}
		return named(a.Topics[0].Partitions[0].ErrorCode), said(a.Topics[0].Partitions[0].ErrorMessage)
	}
	remove := func(group, topic string) (string, string) {
		t.Helper()
		q := kmsg.NewPtrDeleteShareGroupOffsetsRequest()
		q.GroupID, q.Topics = group, []kmsg.DeleteShareGroupOffsetsRequestTopic{{Topic: topic}}
		a, err := q.RequestWith(within(t), c)
		if err != nil {
			t.Fatal(err)
		}
		if a.ErrorCode != 0 {
			return named(a.ErrorCode), said(a.ErrorMessage)
		}
		return named(a.Topics[0].ErrorCode), said(a.Topics[0].ErrorMessage)
	}
	want := func(what, code, why string) func(string, string) {
		return func(gotCode, gotWhy string) {
			t.Helper()
			if code != gotCode || why != gotWhy {
				t.Errorf("%s: got %s %q, want %s %q", what, gotCode, gotWhy, code, why)
			}
		}
	}
	const nobody = "This server does not host this topic-partition."
	want("a group that is not there is made", "", "")(alter("wg", "w", 0, 1))
	want("no such partition", "UNKNOWN_TOPIC_OR_PARTITION", nobody)(alter("wg", "w", 9, 0))
	want("no such topic", "UNKNOWN_TOPIC_OR_PARTITION", nobody)(alter("wg", "nope", 0, 0))
	want("no name", "INVALID_GROUP_ID", "The group id is invalid.")(alter("", "w", 0, 0))
	q := kmsg.NewPtrDescribeShareGroupOffsetsRequest()
	q.Version, q.Groups = 1, []kmsg.DescribeShareGroupOffsetsRequestGroup{{GroupID: "wg"}}
	a, err := q.RequestWith(within(t), c)
	if err != nil || len(a.Groups[0].Topics) != 1 || a.Groups[0].Topics[0].Partitions[0].StartOffset != 1 || a.Groups[0].Topics[0].Partitions[0].Lag != 0 {
		t.Errorf("DescribeShareGroupOffsets: got %+v (error: %v), want start offset 1 and lag 0", a, err)
	}
	want("deleted", "", "")(remove("wg", "w"))
	want("deleted again", "UNKNOWN_TOPIC_OR_PARTITION", "There is no offset information to delete.")(remove("wg", "w"))
	want("of no topic", "UNKNOWN_TOPIC_OR_PARTITION", nobody)(remove("wg", "nope"))
	want("of no group", "GROUP_ID_NOT_FOUND", "Group gone not found.")(remove("gone", "w"))
	p.script("group reset classic w-0 0")
	want("of another kind", "GROUP_ID_NOT_FOUND", "Group classic is not a share group.")(alter("classic", "w", 0, 0))
	beat := kmsg.NewPtrShareGroupHeartbeatRequest()
	beat.Version, beat.GroupID, beat.MemberID, beat.SubscribedTopicNames = 1, "wg", "s1", []string{"w"}
	if joined, err := beat.RequestWith(within(t), c); err != nil || joined.ErrorCode != 0 {
		t.Fatal(joined, err)
	}
	want("with a member", "NON_EMPTY_GROUP", "The group is not empty.")(alter("wg", "w", 0, 0))
	want("with a member", "NON_EMPTY_GROUP", "The group is not empty.")(remove("wg", "w"))
}

func named(code int16) string {
	var e *kerr.Error
	if errors.As(kerr.ErrorForCode(code), &e) {
		return e.Message
	}
	return ""
}

func said(why *string) string {
	if why == nil {
		return ""
	}
	return *why
}

// TestShareFetchHasNoNullRecords checks that a ShareFetch response without records has an empty Records field, not
// null. The Java consumer of Kafka 4.4 crashes on null.
func TestShareFetchHasNoNullRecords(t *testing.T) {
	p := start(t)
	p.topic("w")
	p.script("group config g share.auto.offset.reset=earliest")
	c := p.franz()
	if err := c.ProduceSync(within(t), &kgo.Record{Topic: "w", Value: []byte("one")}).FirstErr(); err != nil {
		t.Fatal(err)
	}
	group, member := "g", "AAAAAAAAAAAAAAAAAAAAAQ"
	beat := kmsg.NewPtrShareGroupHeartbeatRequest()
	beat.Version, beat.GroupID, beat.MemberID, beat.SubscribedTopicNames = 1, group, member, []string{"w"}
	if joined, err := beat.RequestWith(within(t), c); err != nil || joined.ErrorCode != 0 {
		t.Fatal(joined, err)
	}
	topics, err := kadm.NewClient(c).ListTopics(within(t), "w")
	if err != nil {
		t.Fatal(err)
	}
	fetch := func(epoch int32, acks ...kmsg.ShareFetchRequestTopicPartitionAcknowledgementBatch) *kmsg.ShareFetchResponseTopicPartition {
		t.Helper()
		q := kmsg.NewPtrShareFetchRequest()
		part := kmsg.NewShareFetchRequestTopicPartition()
		part.AcknowledgementBatches = acks
		q.GroupID, q.MemberID, q.ShareSessionEpoch, q.MaxBytes, q.MaxRecords = &group, &member, epoch, 1<<20, 10
		q.Topics = []kmsg.ShareFetchRequestTopic{{TopicID: topics["w"].ID, Partitions: []kmsg.ShareFetchRequestTopicPartition{part}}}
		a, err := q.RequestWith(within(t), c)
		if err != nil || a.ErrorCode != 0 || len(a.Topics) != 1 {
			t.Fatalf("ShareFetch: got %+v (error: %v), want one topic and no error", a, err)
		}
		return &a.Topics[0].Partitions[0]
	}
	if got := fetch(0); len(got.AcquiredRecords) != 1 {
		t.Fatalf("got the partition %+v, want one acquired range", got)
	}
	if got := fetch(1, kmsg.ShareFetchRequestTopicPartitionAcknowledgementBatch{AcknowledgeTypes: []int8{1}}); got.Records == nil || len(got.Records) > 0 || got.AcknowledgeErrorCode != 0 {
		t.Errorf("ShareFetch after the last record: got %+v, want empty, non-null records and no error", got)
	}
}
