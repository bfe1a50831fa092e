package remote

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strconv"

	"github.com/twmb/franz-go/pkg/kerr"
	"github.com/twmb/franz-go/pkg/kgo"
	"github.com/twmb/franz-go/pkg/kmsg"

	"partita/engine/protocol"
	"partita/engine/tools"
)

// topicReader reads the offsets and records of the partitions to consume, using the admin client of package tools.
type topicReader struct {
	*tools.Admin
	cluster *ToolCluster
	parts   []protocol.TopicPartition // the partitions that are read
}

// findPartitions returns a reader for partition only of each named topic, or for all partitions if only is -1. It
// fails if a topic or the partition does not exist.
func (c *Cluster) findPartitions(ctx context.Context, names []string, only int32) (r topicReader, err error) {
	r.cluster = c.ForTools(ctx)
	if r.Admin, err = tools.NewAdmin(r.cluster); err != nil {
		return r, err
	}
	topics, err := r.Topics(slices.Compact(slices.Sorted(slices.Values(names))))
	for _, t := range topics {
		if t.Code != protocol.None {
			return r, withMessage("topic "+t.Name, kerr.ErrorForCode(int16(t.Code)), "")
		} else if int(only) >= len(t.Partitions) {
			return r, fmt.Errorf("--partition %d: topic %s has partitions 0 to %d", only, t.Name, len(t.Partitions)-1)
		}
		for p := range protocol.Partition(len(t.Partitions)) {
			if only < 0 || int32(p) == only {
				r.parts = append(r.parts, protocol.TopicPartition{Topic: t.Name, Partition: p})
			}
		}
	}
	return r, err
}

// eachLog calls visit with the start and end offset of each partition. The returned error joins the errors of
// visit and one error for each partition that cannot be read.
func (r topicReader) eachLog(visit func(at protocol.TopicPartition, start, end int64) error) (failed error) {
	starts, ends := r.Offsets(r.parts, protocol.TimestampEarliest), r.Offsets(r.parts, protocol.TimestampLatest)
	for i, at := range r.parts {
		if err := cmp.Or(starts[i].Err, ends[i].Err); err != nil {
			failed = errors.Join(failed, fmt.Errorf("%s was not read: %w", at, err))
		} else {
			failed = errors.Join(failed, visit(at, int64(starts[i].Offset), int64(ends[i].Offset)))
		}
	}
	return failed
}

// checkOffset checks that the value of --offset is within the log. Otherwise the consumer would silently start at
// another offset.
func (r topicReader) checkOffset(text string) error {
	offset, err := strconv.ParseInt(text, 10, 64)
	if err != nil {
		return nil // --offset is not set, or is a word such as "earliest"
	}
	return r.eachLog(func(at protocol.TopicPartition, start, end int64) error {
		if offset < start || offset > end {
			return fmt.Errorf("--offset %d: the log of %s goes from %d to %d", offset, at, start, end)
		}
		return nil
	})
}

// copyLast writes the last s.Last records of each partition. It fetches from each leader directly, because the
// client library's consumer can block on a broker that leads none of the partitions.
func (r topicReader) copyLast(ctx context.Context, w *recordWriter, s *Consumption) error {
	var refused error // the error from writing to the output
	room := func() bool {
		return refused == nil && ctx.Err() == nil && (s.Most == 0 || int(w.written.Load()) < s.Most)
	}
	failed := r.eachLog(func(at protocol.TopicPartition, start, end int64) error {
		for from := max(start, end-int64(s.Last)); from < end && room(); {
			records, next, err := r.fetch(at, from, s.Committed)
			if err != nil {
				return fmt.Errorf("%s was not read: %w", at, err)
			}
			records = slices.DeleteFunc(records, func(r *kgo.Record) bool { return r.Offset >= end })
			if s.Most > 0 {
				records = records[:min(len(records), s.Most-int(w.written.Load()))]
			}
			if refused = w.write(ctx, records); next <= from { // no progress: an open transaction blocks the remaining records
				break
			}
			from = next
		}
		return nil
	})
	if ctx.Err() != nil {
		return refused
	}
	return errors.Join(refused, failed)
}

// fetch sends one Fetch request for a partition, starting at offset from. It returns the records and the next
// offset to fetch.
func (r topicReader) fetch(at protocol.TopicPartition, from int64, committed bool) (records []*kgo.Record, next int64, err error) {
	_, leader, err := r.Leader(at)
	if err != nil {
		return nil, from, err
	}
	q, p := kmsg.NewPtrFetchRequest(), kmsg.NewFetchRequestTopicPartition()
	p.Partition, p.FetchOffset, p.PartitionMaxBytes = int32(at.Partition), from, fetchMost
	q.ReplicaID, q.MaxBytes, q.SessionEpoch = Unknown, fetchMost, Unknown
	q.Topics = []kmsg.FetchRequestTopic{{Topic: at.Topic, Partitions: []kmsg.FetchRequestTopicPartition{p}}}
	opts := kgo.ProcessFetchPartitionOpts{Offset: from, Topic: at.Topic, Partition: p.Partition}
	if committed {
		q.IsolationLevel, opts.IsolationLevel = 1, kgo.ReadCommitted()
	}
	answer, err := brokerOf{r.cluster, leader}.Request(r.cluster.ctx, cappedRequest{q, fetchVersion})
	if err != nil {
		return nil, from, errors.New(r.cluster.errorReply(leader, err).Reason)
	}
	a := answer.(*kmsg.FetchResponse)
	if len(a.Topics) != 1 || len(a.Topics[0].Partitions) != 1 {
		return nil, from, cmp.Or(explainCode(kerr.ErrorForCode(a.ErrorCode)), errIncomplete)
	}
	bounded := r.cluster.c.client.OptValue(kgo.WithDecompressor).(kgo.Decompressor) // decompresses at most decodedMost bytes
	part, next := kgo.ProcessFetchPartition(opts, &a.Topics[0].Partitions[0], bounded, nil)
	return part.Records, next, explainCode(part.Err)
}
