package remote

import (
	"context"

	"github.com/twmb/franz-go/pkg/kerr"
	"github.com/twmb/franz-go/pkg/kmsg"

	"partita/engine/protocol"
)

// This file translates a seat's commands for committed offsets, log offsets and records.

// fetchMost is the size limit for one Fetch response, in bytes.
const fetchMost = 1 << 20

func (s *Seat) fetchCommitted(ctx context.Context, broker int32, c *protocol.OffsetFetch, r *protocol.Reply) error {
	if c.Group != s.group || c.All {
		return errOutOfScope
	}
	q := kmsg.NewPtrOffsetFetchRequest()
	group := kmsg.NewOffsetFetchRequestGroup()
	q.Group, group.Group, q.RequireStable = c.Group, c.Group, c.RequireStable
	if group.MemberEpoch = Unknown; c.Member != "" {
		group.MemberID, group.MemberEpoch = &c.Member, c.Epoch
	}
	// Add each partition to both Topics and Groups, because old and new request versions use different fields.
	for _, at := range c.Partitions {
		number := s.topicNumber(at.Topic, [16]byte{})
		if number == 0 {
			return errOutOfScope
		}
		t, _ := s.topic(number)
		q.Topics = append(q.Topics, kmsg.OffsetFetchRequestTopic{Topic: t.name, Partitions: []int32{int32(at.Partition)}})
		group.Topics = append(group.Topics, kmsg.OffsetFetchRequestGroupTopic{Topic: t.name, TopicID: t.id, Partitions: []int32{int32(at.Partition)}})
	}
	q.Groups = append(q.Groups, group)
	answer, err := s.request(ctx, broker, q)
	if err != nil {
		return err
	}
	a := answer.(*kmsg.OffsetFetchResponse)
	r.Code = protocol.Code(a.ErrorCode)
	found := map[protocol.TopicPartition]protocol.FetchedOffset{}
	take := func(topic string, p, epoch int32, offset int64, metadata *string, code int16) {
		found[protocol.TopicPartition{Topic: topic, Partition: protocol.Partition(p)}] = protocol.FetchedOffset{Topic: topic, Partition: protocol.Partition(p),
			Code: protocol.Code(code), Offset: protocol.Offset(offset), LeaderEpoch: epoch, Metadata: stringOrEmpty(metadata)}
	}
	for _, t := range a.Topics {
		for _, p := range t.Partitions {
			take(t.Topic, p.Partition, p.LeaderEpoch, p.Offset, p.Metadata, p.ErrorCode)
		}
	}
	for _, g := range a.Groups {
		r.Code = protocol.Code(g.ErrorCode)
		for _, t := range g.Topics {
			topic, _ := s.topic(s.topicNumber(t.Topic, t.TopicID))
			for _, p := range t.Partitions {
				take(topic.name, p.Partition, p.LeaderEpoch, p.Offset, p.Metadata, p.ErrorCode)
			}
		}
	}
	body := &protocol.OffsetFetchReply{}
	for _, at := range c.Partitions {
		o, ok := found[at]
		if !ok {
			o = protocol.FetchedOffset{Topic: at.Topic, Partition: at.Partition, Offset: Unknown, LeaderEpoch: Unknown}
		}
		body.Offsets = append(body.Offsets, o)
	}
	r.Body = body
	return nil
}

func (s *Seat) commit(ctx context.Context, broker int32, c *protocol.OffsetCommit, r *protocol.Reply) error {
	if c.Group != s.group {
		return errOutOfScope
	}
	q := kmsg.NewPtrOffsetCommitRequest()
	q.Group, q.MemberID, q.InstanceID, q.Generation = c.Group, c.Member, nilIfEmpty(c.Instance), c.Generation
	for _, o := range c.Offsets {
		t, ok := s.topic(s.topicNumber(o.Topic, [16]byte{}))
		if !ok {
			return errOutOfScope
		}
		p := kmsg.NewOffsetCommitRequestTopicPartition()
		p.Partition, p.Offset, p.LeaderEpoch, p.Metadata = int32(o.Partition), int64(o.Offset), o.LeaderEpoch, kmsg.StringPtr(o.Metadata)
		q.Topics = append(q.Topics, kmsg.OffsetCommitRequestTopic{Topic: t.name, TopicID: t.id, Partitions: []kmsg.OffsetCommitRequestTopicPartition{p}})
	}
	answer, err := s.request(ctx, broker, q)
	if err != nil {
		return err
	}
	codes := map[protocol.TopicPartition]protocol.Code{}
	for _, t := range answer.(*kmsg.OffsetCommitResponse).Topics {
		topic, _ := s.topic(s.topicNumber(t.Topic, t.TopicID))
		for _, p := range t.Partitions {
			codes[protocol.TopicPartition{Topic: topic.name, Partition: protocol.Partition(p.Partition)}] = protocol.Code(p.ErrorCode)
		}
	}
	body := &protocol.OffsetCommitReply{}
	for _, o := range c.Offsets {
		code := codes[protocol.TopicPartition{Topic: o.Topic, Partition: o.Partition}]
		if body.Codes = append(body.Codes, code); isGroupError(code) {
			r.Code = code
		}
	}
	r.Body = body
	return nil
}

// isGroupError reports whether a partition's error code is really about the member or its coordinator. The engine
// reports such a code for the whole reply.
func isGroupError(code protocol.Code) bool {
	switch code {
	case protocol.UnknownMemberID, protocol.IllegalGeneration, protocol.RebalanceInProgress, protocol.FencedInstanceID, protocol.StaleMemberEpoch,
		protocol.NotCoordinator, protocol.CoordinatorNotAvailable, protocol.CoordinatorLoadInProgress, protocol.GroupAuthorizationFailed, protocol.GroupIDNotFound:
		return true
	}
	return false
}

// offsetLookup matches the partitions of a ListOffsets or OffsetForLeaderEpoch response to the requested
// partitions.
type offsetLookup struct {
	names []string                        // topic name of each requested partition
	at    map[protocol.TopicPartition]int // index of each partition in body.Parts
	body  protocol.FoundOffsetsReply
}

// newOffsetLookup returns a lookup for parts, or an error if the seat may not read one of them. Each partition has
// the code UnknownServerError until its result is set.
func (s *Seat) newOffsetLookup(parts []protocol.AskedPart) (*offsetLookup, error) {
	if len(parts) == 0 {
		return nil, kerr.InvalidRequest
	}
	f := &offsetLookup{at: map[protocol.TopicPartition]int{}}
	for i, p := range parts {
		t, ok := s.topic(p.Topic)
		if !ok {
			return nil, kerr.TopicAuthorizationFailed
		}
		f.names, f.at[protocol.TopicPartition{Topic: t.name, Partition: p.Partition}] = append(f.names, t.name), i
		f.body.Parts = append(f.body.Parts, protocol.FoundOffset{Code: protocol.UnknownServerError, Offset: -1, Epoch: -1})
	}
	return f, nil
}

// setResult stores the cluster's result for a partition. It ignores partitions that were not requested.
func (f *offsetLookup) setResult(topic string, partition int32, code int16, offset int64, epoch int32) {
	if i, ok := f.at[protocol.TopicPartition{Topic: topic, Partition: protocol.Partition(partition)}]; ok {
		f.body.Parts[i] = protocol.FoundOffset{Code: protocol.Code(code), Offset: protocol.Offset(offset), Epoch: epoch}
	}
}

func (s *Seat) listOffsets(ctx context.Context, broker int32, c *protocol.ListOffsets, r *protocol.Reply) error {
	f, err := s.newOffsetLookup(c.Parts)
	if err != nil {
		return err
	}
	q := kmsg.NewPtrListOffsetsRequest()
	if c.Committed {
		q.IsolationLevel = 1
	}
	for i, asked := range c.Parts {
		if i == 0 || f.names[i] != f.names[i-1] {
			q.Topics = append(q.Topics, kmsg.ListOffsetsRequestTopic{Topic: f.names[i]})
		}
		t, p := &q.Topics[len(q.Topics)-1], kmsg.NewListOffsetsRequestTopicPartition()
		p.Partition, p.Timestamp, p.CurrentLeaderEpoch = int32(asked.Partition), c.Timestamp, asked.Current
		t.Partitions = append(t.Partitions, p)
	}
	answer, err := s.request(ctx, broker, q)
	if err != nil {
		return err
	}
	for _, t := range answer.(*kmsg.ListOffsetsResponse).Topics {
		for _, p := range t.Partitions {
			f.setResult(t.Topic, p.Partition, p.ErrorCode, p.Offset, -1)
		}
	}
	r.Body = &f.body
	return nil
}

func (s *Seat) epochEnd(ctx context.Context, broker int32, c *protocol.OffsetForLeaderEpoch, r *protocol.Reply) error {
	f, err := s.newOffsetLookup(c.Parts)
	if err != nil {
		return err
	}
	q := kmsg.NewPtrOffsetForLeaderEpochRequest()
	q.ReplicaID = Unknown
	for i, asked := range c.Parts {
		if i == 0 || f.names[i] != f.names[i-1] {
			q.Topics = append(q.Topics, kmsg.OffsetForLeaderEpochRequestTopic{Topic: f.names[i]})
		}
		t, p := &q.Topics[len(q.Topics)-1], kmsg.NewOffsetForLeaderEpochRequestTopicPartition()
		p.Partition, p.LeaderEpoch, p.CurrentLeaderEpoch = int32(asked.Partition), asked.Epoch, asked.Current
		t.Partitions = append(t.Partitions, p)
	}
	answer, err := s.request(ctx, broker, q)
	if err != nil {
		return err
	}
	for _, t := range answer.(*kmsg.OffsetForLeaderEpochResponse).Topics {
		for _, p := range t.Partitions {
			f.setResult(t.Topic, p.Partition, p.ErrorCode, p.EndOffset, p.LeaderEpoch)
		}
	}
	r.Body = &f.body
	return nil
}

func (s *Seat) fetch(ctx context.Context, broker int32, c *protocol.Fetch, r *protocol.Reply) error {
	q := kmsg.NewPtrFetchRequest()
	q.ReplicaID, q.MaxWaitMillis, q.MinBytes, q.MaxBytes, q.SessionEpoch, q.Rack = Unknown, c.MaxWaitMs, c.MinBytes, min(c.MaxBytes, fetchMost), Unknown, c.Rack
	if c.Committed {
		q.IsolationLevel = 1
	}
	hidden := false
	type key struct {
		topic protocol.TopicID
		part  protocol.Partition
	}
	at := map[key]int{}
	body := &protocol.FetchReply{Parts: make([]protocol.FetchedPart, len(c.Parts))}
	s.mu.Lock()
	s.fetches++
	first := s.fetches
	s.mu.Unlock()
	for i := range c.Parts {
		// Rotate the order of the partitions, because the response may have room only for the first.
		i = (first + i) % len(c.Parts)
		part := &c.Parts[i]
		t, ok := s.topic(part.Topic)
		if !ok {
			return kerr.TopicAuthorizationFailed
		}
		p := kmsg.NewFetchRequestTopicPartition()
		if p.Partition, p.FetchOffset, p.PartitionMaxBytes = int32(part.Partition), int64(part.Offset), part.MaxBytes; part.CheckEpoch {
			p.CurrentLeaderEpoch = part.LeaderEpoch
		}
		if !s.shown.ShowsAll(t.name) {
			hidden, p.PartitionMaxBytes = true, 1
		}
		if n := len(q.Topics); n == 0 || q.Topics[n-1].Topic != t.name {
			q.Topics = append(q.Topics, kmsg.FetchRequestTopic{Topic: t.name})
		}
		topic := &q.Topics[len(q.Topics)-1]
		topic.Partitions = append(topic.Partitions, p)
		at[key{part.Topic, part.Partition}] = i
		body.Parts[i] = protocol.FetchedPart{Topic: part.Topic, Partition: part.Partition, HighWatermark: Unknown, LastStableOffset: Unknown, LogStartOffset: Unknown}
	}
	if hidden {
		// The number of records that fit in a size limit would reveal the size of the hidden data. A limit of 1
		// byte makes the broker return only the first batch, whatever its size.
		q.MinBytes, q.MaxBytes = 1, 1
	}
	answer, err := s.request(ctx, broker, q)
	if err != nil {
		return err
	}
	a := answer.(*kmsg.FetchResponse)
	for _, t := range a.Topics {
		number := s.topicNumber(t.Topic, [16]byte{})
		for i := range t.Partitions {
			if j, ok := at[key{number, protocol.Partition(t.Partitions[i].Partition)}]; ok {
				s.copyFetchedPart(&body.Parts[j], &t.Partitions[i])
			}
		}
	}
	r.Code, r.Body = protocol.Code(a.ErrorCode), body
	return nil
}

// copyFetchedPart copies one partition of a Fetch response to the engine's reply.
func (s *Seat) copyFetchedPart(to *protocol.FetchedPart, p *kmsg.FetchResponseTopicPartition) {
	to.Code, to.HighWatermark, to.LastStableOffset, to.LogStartOffset = protocol.Code(p.ErrorCode), protocol.Offset(p.HighWatermark), protocol.Offset(p.LastStableOffset), protocol.Offset(p.LogStartOffset)
	to.Records = p.RecordBatches
	if p.PreferredReadReplica >= 0 {
		to.Preferred = s.brokerNumber(p.PreferredReadReplica)
	}
	if p.CurrentLeader.LeaderID >= 0 && p.ErrorCode != 0 {
		to.Leader, to.LeaderEpoch = s.brokerNumber(p.CurrentLeader.LeaderID), p.CurrentLeader.LeaderEpoch
	}
	for _, t := range p.AbortedTransactions {
		to.Aborted = append(to.Aborted, protocol.AbortedTxn{ProducerID: t.ProducerID, First: protocol.Offset(t.FirstOffset)})
	}
}
