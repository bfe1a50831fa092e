package client

import (
	"cmp"
	"context"
	"errors"
	"maps"
	"slices"
	"strings"

	"github.com/twmb/franz-go/pkg/kerr"
	"github.com/twmb/franz-go/pkg/kgo"
	"github.com/twmb/franz-go/pkg/kmsg"

	"partita/engine/console/tools"
	"partita/engine/kafka/batch"
	"partita/engine/kafka/protocol"
)

// This file sends the requests of Kafka's tools about the records and replicas of partitions.

func (t *ToolCluster) listOffsets(to brokerOf, timestamp int64, calls []*tools.Call) error {
	parts := make([]protocol.TopicPartition, len(calls))
	for i, call := range calls {
		cmd := call.Command.(*protocol.ListOffsets)
		parts[i] = protocol.TopicPartition{Topic: t.TopicName(cmd.Topic), Partition: cmd.Partition}
	}
	offsets, refused, err := listOffsets(t.ctx, to, Place{at: timestamp}, parts)
	for i := 0; i < len(calls) && err == nil; i++ {
		if calls[i].Reply = (protocol.Reply{Offset: protocol.Offset(offsets[i])}); refused[i] != nil {
			calls[i].Reply = t.errorReply(to.id, refused[i])
		}
	}
	return err
}

// listReassignments lists the reassignments in progress. The broker forwards this request to the controller. The
// request has its own timeout, so that a missing controller does not mark the broker as unresponsive.
func (t *ToolCluster) listReassignments(to brokerOf) (protocol.Body, error) {
	if err := t.Limit.Wait(t.ctx); err != nil {
		return nil, err
	}
	ctx, stop := context.WithTimeout(t.ctx, min(anyBrokerTimeout, t.c.opts.Timeout))
	defer stop()
	all, err := fetchReassignments(ctx, t.c.client.Broker(int(to.id)))
	if errors.Is(err, kerr.NotController) {
		all, err = fetchReassignments(ctx, t.c.client)
	}
	body := &protocol.ListReassignmentsReply{Partitions: slices.Collect(maps.Values(all))}
	slices.SortFunc(body.Partitions, func(a, b protocol.OngoingReassignment) int {
		return cmp.Or(strings.Compare(a.Topic, b.Topic), cmp.Compare(a.Partition, b.Partition))
	})
	return body, err
}

// fetch reads the one partition of a Fetch, without waiting for new records.
func (t *ToolCluster) fetch(to brokerOf, cmd *protocol.Fetch) (protocol.Body, error) {
	part := &cmd.Parts[0]
	from := From{protocol.TopicPartition{Topic: t.TopicName(part.Topic), Partition: part.Partition}, int64(part.Offset)}
	found, err := fetch(t.ctx, to, []From{from}, part.MaxBytes, cmd.MaxBytes, cmd.Committed)
	if err != nil || found[0] == nil {
		return nil, cmp.Or(err, errIncomplete)
	}
	in := found[0]
	out := protocol.FetchedPart{Code: protocol.Code(in.ErrorCode), Records: in.RecordBatches}
	for _, txn := range in.AbortedTransactions {
		out.Aborted = append(out.Aborted, protocol.AbortedTxn{ProducerID: txn.ProducerID, First: protocol.Offset(txn.FirstOffset)})
	}
	for h, rest := (batch.Header{}), out.Records; h.Read(rest) == nil; rest = rest[h.Size():] {
		if batch.CheckCRC(rest[:h.Size()]) != nil {
			out.Code = protocol.CorruptMessage
		}
	}
	return &protocol.FetchReply{Parts: []protocol.FetchedPart{out}}, nil
}

// Decompress returns a record batch without compression. It returns the batch unchanged if the records are
// invalid or larger than maxDecodedBytes.
func (t *ToolCluster) Decompress(compressed []byte) []byte {
	return decompress(t.c.client.OptValue(kgo.WithDecompressor).(kgo.Decompressor), compressed)
}

// Offline is a tools.Cluster for tools that read only local files. Only its method Decompress may be called.
type Offline struct{ tools.Cluster }

// Decompress returns a record batch without compression, or the batch unchanged if its records are invalid.
func (Offline) Decompress(compressed []byte) []byte {
	return decompress(kgo.DefaultDecompressor(), compressed)
}

func decompress(with kgo.Decompressor, compressed []byte) []byte {
	h, err := batch.Parse(compressed)
	if err != nil {
		return compressed
	}
	records, err := with.Decompress(compressed[batch.HeaderSize:h.Size()], kgo.CompressionCodecType(h.Codec()))
	if err != nil {
		return compressed
	}
	h.Attributes &^= batch.Attributes(h.Codec())
	plain := append(h.Append(nil), records...)
	batch.Seal(plain)
	return plain
}

// deleteRecords advances the log start offset of a partition, and returns the new log start offset.
func (t *ToolCluster) deleteRecords(to brokerOf, cmd *protocol.DeleteRecords) (protocol.Offset, error) {
	part := kmsg.DeleteRecordsRequestTopicPartition{Partition: int32(cmd.Partition), Offset: int64(cmd.Before)}
	q := &kmsg.DeleteRecordsRequest{TimeoutMillis: t.timeoutMillis(),
		Topics: []kmsg.DeleteRecordsRequestTopic{{Topic: t.TopicName(cmd.Topic), Partitions: []kmsg.DeleteRecordsRequestTopicPartition{part}}}}
	a, err := q.RequestWith(t.ctx, to)
	if err != nil || len(a.Topics) != 1 || len(a.Topics[0].Partitions) != 1 {
		return Unknown, cmp.Or(err, errIncomplete)
	}
	in := &a.Topics[0].Partitions[0]
	return protocol.Offset(in.LowWatermark), codeError(in.ErrorCode, nil)
}

func partitionResult(topic string, partition int32, code int16, message *string) protocol.PartitionResult {
	return protocol.PartitionResult{Topic: topic, Partition: protocol.Partition(partition), Code: protocol.Code(code), Why: stringOrEmpty(message)}
}

func (t *ToolCluster) electLeaders(cmd *protocol.ElectLeaders) (protocol.Body, error) {
	q, body := &kmsg.ElectLeadersRequest{TimeoutMillis: t.timeoutMillis()}, &protocol.ElectLeadersReply{}
	if cmd.Unclean {
		q.ElectionType = 1
	}
	for _, at := range cmd.Partitions { // a tool names at most one partition; no topic list means all partitions
		q.Topics = append(q.Topics, kmsg.ElectLeadersRequestTopic{Topic: at.Topic, Partitions: []int32{int32(at.Partition)}})
	}
	return body, t.sendToController(func(to kmsg.Requestor) error {
		a, err := q.RequestWith(t.ctx, to)
		if err != nil {
			return err
		}
		body.Partitions = nil
		for _, topic := range a.Topics {
			for _, p := range topic.Partitions {
				body.Partitions = append(body.Partitions, partitionResult(topic.Topic, p.Partition, p.ErrorCode, p.ErrorMessage))
			}
		}
		return codeError(a.ErrorCode, nil)
	})
}

func (t *ToolCluster) alterReassignments(cmd *protocol.AlterReassignments) (protocol.Body, error) {
	q, body := kmsg.NewPtrAlterPartitionAssignmentsRequest(), &protocol.AlterReassignmentsReply{}
	q.TimeoutMillis = t.timeoutMillis()
	for _, run := range topicRuns(cmd.Partitions, func(m protocol.Reassignment) string { return m.Topic }) {
		topic := kmsg.AlterPartitionAssignmentsRequestTopic{Topic: run[0].Topic}
		for _, m := range run {
			topic.Partitions = append(topic.Partitions, kmsg.AlterPartitionAssignmentsRequestTopicPartition{Partition: int32(m.Partition), Replicas: m.Replicas})
		}
		q.Topics = append(q.Topics, topic)
	}
	return body, t.sendToController(func(to kmsg.Requestor) error {
		a, err := q.RequestWith(t.ctx, to)
		if err != nil {
			return err
		}
		body.Partitions = nil
		for _, topic := range a.Topics {
			for _, p := range topic.Partitions {
				body.Partitions = append(body.Partitions, partitionResult(topic.Topic, p.Partition, p.ErrorCode, p.ErrorMessage))
			}
		}
		if a.ErrorCode == 0 && len(body.Partitions) != len(cmd.Partitions) {
			return errIncomplete
		}
		return codeError(a.ErrorCode, a.ErrorMessage)
	})
}
