package client

import (
	"context"

	"github.com/twmb/franz-go/pkg/kerr"
	"github.com/twmb/franz-go/pkg/kmsg"

	"partita/engine/kafka/protocol"
)

// This file builds the requests of a tab's consumer for committed offsets, log offsets and records.

// Settings of every Fetch request of a tab's consumer.
const (
	maxFetchBytes = 128 << 10 // bytes in one response; a broker always returns the first batch
	fetchWaitMs   = 500
)

func (s *Seat) fetchCommitted(ctx context.Context, c *protocol.OffsetFetch, r *protocol.Reply) error {
	if c.Group != s.scope.group || c.All {
		return kerr.GroupAuthorizationFailed
	}
	sel, err := s.scope.selectPartitions(len(c.Partitions), func(i int) (protocol.TopicID, protocol.Partition) {
		return s.scope.number(c.Partitions[i].Topic), c.Partitions[i].Partition
	})
	if err != nil {
		return err
	}
	q := &kmsg.OffsetFetchRequest{Group: s.scope.group, RequireStable: c.RequireStable}
	group := kmsg.OffsetFetchRequestGroup{Group: s.scope.group, MemberEpoch: Unknown}
	if c.Member != "" {
		state, err := s.ownMember(c.Group, c.Member)
		if err != nil {
			return err
		}
		group.MemberID, group.MemberEpoch = &state.id, c.Epoch
	}
	body := &protocol.OffsetFetchReply{}
	// Add each partition to both Topics and Groups, because old and new request versions use different fields.
	for _, p := range sel.parts {
		q.Topics = append(q.Topics, kmsg.OffsetFetchRequestTopic{Topic: p.Name, Partitions: []int32{p.index}})
		group.Topics = append(group.Topics, kmsg.OffsetFetchRequestGroupTopic{Topic: p.Name, TopicID: p.ID, Partitions: []int32{p.index}})
		body.Offsets = append(body.Offsets, protocol.FetchedOffset{Topic: p.Name, Partition: protocol.Partition(p.index), Offset: Unknown, LeaderEpoch: Unknown})
	}
	q.Groups = append(q.Groups, group)
	answer, err := s.askCoordinator(ctx, q)
	if err != nil {
		return err
	}
	r.Code, r.Body = copyCommitted(body.Offsets, sel, answer.(*kmsg.OffsetFetchResponse)), body
	return nil
}

// copyCommitted copies the offsets of a response to the selected partitions, and returns the group's error code. It
// leaves out the metadata of the offsets, which an application may have written.
func copyCommitted(to []protocol.FetchedOffset, sel *selection, a *kmsg.OffsetFetchResponse) protocol.Code {
	take := func(topic string, id [16]byte, p kmsg.OffsetFetchResponseTopicPartition) {
		if i, ok := sel.position(topic, id, p.Partition); ok {
			to[i].Code, to[i].Offset, to[i].LeaderEpoch = protocol.Code(p.ErrorCode), protocol.Offset(p.Offset), p.LeaderEpoch
		}
	}
	for _, t := range a.Topics {
		for _, p := range t.Partitions {
			take(t.Topic, [16]byte{}, p)
		}
	}
	code := a.ErrorCode
	for _, g := range a.Groups {
		code = g.ErrorCode
		for _, t := range g.Topics {
			for _, p := range t.Partitions {
				take(t.Topic, t.TopicID, kmsg.OffsetFetchResponseTopicPartition(p))
			}
		}
	}
	return protocol.Code(code)
}

func (s *Seat) commit(ctx context.Context, c *protocol.OffsetCommit, r *protocol.Reply) error {
	state, err := s.ownMember(c.Group, c.Member)
	if err != nil {
		return err
	} else if c.Generation < 0 { // reject it: in an empty group, Kafka would accept it from any client
		return kerr.IllegalGeneration
	}
	sel, err := s.scope.selectPartitions(len(c.Offsets), func(i int) (protocol.TopicID, protocol.Partition) {
		return s.scope.number(c.Offsets[i].Topic), c.Offsets[i].Partition
	})
	if err != nil {
		return err
	}
	q := kmsg.NewPtrOffsetCommitRequest()
	q.Group, q.MemberID, q.InstanceID, q.Generation = s.scope.group, state.id, s.member.instanceID(state), c.Generation
	for i, at := range sel.parts {
		o := c.Offsets[i]
		if o.Offset < 0 || o.Offset > maxOffset {
			return kerr.InvalidRequest
		}
		if o.LeaderEpoch < 0 || o.LeaderEpoch > at.Partitions[at.index].Epoch { // a future epoch would make the next consumer wait for that epoch
			o.LeaderEpoch = Unknown
		}
		p := kmsg.NewOffsetCommitRequestTopicPartition()
		p.Partition, p.Offset, p.LeaderEpoch, p.Metadata = at.index, int64(o.Offset), o.LeaderEpoch, new("")
		q.Topics = append(q.Topics, kmsg.OffsetCommitRequestTopic{Topic: at.Name, TopicID: at.ID, Partitions: []kmsg.OffsetCommitRequestTopicPartition{p}})
	}
	answer, err := s.askCoordinator(ctx, q)
	if err != nil {
		return err
	}
	body := &protocol.OffsetCommitReply{Codes: make([]protocol.Code, len(sel.parts))}
	for _, t := range answer.(*kmsg.OffsetCommitResponse).Topics {
		for _, p := range t.Partitions {
			if i, ok := sel.position(t.Topic, t.TopicID, p.Partition); ok {
				if body.Codes[i] = protocol.Code(p.ErrorCode); isGroupError(body.Codes[i]) {
					r.Code = body.Codes[i]
				}
			}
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
	*selection
	body protocol.FoundOffsetsReply
}

// newOffsetLookup returns a lookup for the given partitions, or an error if the tab is not allowed to read one of
// them. Each partition has the code UnknownServerError until its result is set.
func (s *Seat) newOffsetLookup(parts []protocol.AskedPart) (*offsetLookup, error) {
	sel, err := s.scope.selectPartitions(len(parts), func(i int) (protocol.TopicID, protocol.Partition) { return parts[i].Topic, parts[i].Partition })
	if err != nil {
		return nil, err
	}
	f := &offsetLookup{selection: sel}
	for range parts {
		f.body.Parts = append(f.body.Parts, protocol.FoundOffset{Code: protocol.UnknownServerError, Offset: -1, Epoch: -1})
	}
	return f, nil
}

// setResult stores the cluster's result for a partition. It ignores partitions that were not requested.
func (f *offsetLookup) setResult(topic string, partition int32, code int16, offset int64, epoch int32) {
	if i, ok := f.position(topic, [16]byte{}, partition); ok {
		f.body.Parts[i] = protocol.FoundOffset{Code: protocol.Code(code), Offset: protocol.Offset(offset), Epoch: epoch}
	}
}

func (s *Seat) listOffsets(ctx context.Context, c *protocol.ListOffsets, r *protocol.Reply) error {
	if c.Timestamp < protocol.TimestampEarliest { // a consumer needs none of the other special timestamps
		return kerr.InvalidRequest
	}
	f, err := s.newOffsetLookup(c.Parts)
	if err != nil {
		return err
	}
	q := kmsg.NewPtrListOffsetsRequest()
	if c.Committed {
		q.IsolationLevel = 1
	}
	for i, at := range f.parts {
		if i == 0 || at.Topic != f.parts[i-1].Topic {
			q.Topics = append(q.Topics, kmsg.ListOffsetsRequestTopic{Topic: at.Name})
		}
		t, p := &q.Topics[len(q.Topics)-1], kmsg.NewListOffsetsRequestTopicPartition()
		p.Partition, p.Timestamp, p.CurrentLeaderEpoch = at.index, c.Timestamp, c.Parts[i].Current
		t.Partitions = append(t.Partitions, p)
	}
	answer, err := s.askLeader(ctx, f.selection, q)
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

func (s *Seat) epochEnd(ctx context.Context, c *protocol.OffsetForLeaderEpoch, r *protocol.Reply) error {
	f, err := s.newOffsetLookup(c.Parts)
	if err != nil {
		return err
	}
	q := kmsg.NewPtrOffsetForLeaderEpochRequest()
	q.ReplicaID = Unknown
	for i, at := range f.parts {
		if i == 0 || at.Topic != f.parts[i-1].Topic {
			q.Topics = append(q.Topics, kmsg.OffsetForLeaderEpochRequestTopic{Topic: at.Name})
		}
		t, p := &q.Topics[len(q.Topics)-1], kmsg.NewOffsetForLeaderEpochRequestTopicPartition()
		p.Partition, p.LeaderEpoch, p.CurrentLeaderEpoch = at.index, c.Parts[i].Epoch, c.Parts[i].Current
		t.Partitions = append(t.Partitions, p)
	}
	answer, err := s.askLeader(ctx, f.selection, q)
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

func (s *Seat) fetch(ctx context.Context, c *protocol.Fetch, r *protocol.Reply) error {
	sel, err := s.scope.selectPartitions(len(c.Parts), func(i int) (protocol.TopicID, protocol.Partition) { return c.Parts[i].Topic, c.Parts[i].Partition })
	if err != nil {
		return err
	}
	answer, err := s.askLeader(ctx, sel, s.fetchRequest(c, sel))
	if err != nil {
		return err
	}
	body := &protocol.FetchReply{}
	for _, part := range c.Parts {
		body.Parts = append(body.Parts, protocol.FetchedPart{Topic: part.Topic, Partition: part.Partition, HighWatermark: Unknown, LastStableOffset: Unknown, LogStartOffset: Unknown})
	}
	a := answer.(*kmsg.FetchResponse)
	for _, t := range a.Topics {
		for j := range t.Partitions {
			if i, ok := sel.position(t.Topic, t.TopicID, t.Partitions[j].Partition); ok {
				s.copyFetchedPart(&body.Parts[i], &t.Partitions[j])
			}
		}
	}
	r.Code, r.Body = protocol.Code(a.ErrorCode), body
	return nil
}

func (s *Seat) fetchRequest(c *protocol.Fetch, sel *selection) *kmsg.FetchRequest {
	q := kmsg.NewPtrFetchRequest()
	q.ReplicaID, q.MaxWaitMillis, q.MinBytes, q.MaxBytes, q.SessionEpoch = Unknown, fetchWaitMs, 1, maxFetchBytes, Unknown
	if c.Committed {
		q.IsolationLevel = 1
	}
	s.mu.Lock()
	s.fetches++
	first := s.fetches
	s.mu.Unlock()
	for i := range sel.parts {
		// Rotate the order of the partitions, because the response may have room only for the first.
		i = (first + i) % len(sel.parts)
		at, part := sel.parts[i], &c.Parts[i]
		p := kmsg.NewFetchRequestTopicPartition()
		if p.Partition, p.FetchOffset, p.PartitionMaxBytes = at.index, int64(part.Offset), maxFetchBytes; part.CheckEpoch {
			p.CurrentLeaderEpoch = part.LeaderEpoch
		}
		if !s.scope.cluster.Shown().ShowsAll(at.Name) {
			// The number of records that fit in a size limit would reveal the size of the hidden data. A limit
			// of 1 byte makes the broker return only the first batch, whatever its size.
			q.MaxBytes, p.PartitionMaxBytes = 1, 1
		}
		if n := len(q.Topics); n == 0 || q.Topics[n-1].Topic != at.Name {
			q.Topics = append(q.Topics, kmsg.FetchRequestTopic{Topic: at.Name})
		}
		topic := &q.Topics[len(q.Topics)-1]
		topic.Partitions = append(topic.Partitions, p)
	}
	return q
}

// copyFetchedPart copies one partition of a Fetch response to the engine's reply.
func (s *Seat) copyFetchedPart(to *protocol.FetchedPart, p *kmsg.FetchResponseTopicPartition) {
	to.Code, to.HighWatermark, to.LastStableOffset, to.LogStartOffset = protocol.Code(p.ErrorCode), protocol.Offset(p.HighWatermark), protocol.Offset(p.LastStableOffset), protocol.Offset(p.LogStartOffset)
	to.Records = p.RecordBatches
	if p.CurrentLeader.LeaderID >= 0 && p.ErrorCode != 0 {
		to.Leader, to.LeaderEpoch = s.brokerNumber(p.CurrentLeader.LeaderID), p.CurrentLeader.LeaderEpoch
	}
	for _, t := range p.AbortedTransactions {
		to.Aborted = append(to.Aborted, protocol.AbortedTxn{ProducerID: t.ProducerID, First: protocol.Offset(t.FirstOffset)})
	}
}
