package realkafka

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

func (s *seat) fetchCommitted(ctx context.Context, c *protocol.OffsetFetch, r *protocol.Reply) error {
	if c.Group != s.group || c.All {
		return kerr.GroupAuthorizationFailed
	}
	sel, err := s.selectPartitions(len(c.Partitions), func(i int) (protocol.Partition, bool) {
		return c.Partitions[i].Partition, c.Partitions[i].Topic == s.topic
	})
	if err != nil {
		return err
	}
	q := &kmsg.OffsetFetchRequest{Group: s.group, RequireStable: c.RequireStable}
	group := kmsg.OffsetFetchRequestGroup{Group: s.group, MemberEpoch: unknown}
	if c.Member != "" {
		state, err := s.ownMember(c.Group, c.Member)
		if err != nil {
			return err
		}
		group.MemberID, group.MemberEpoch = &state.id, c.Epoch
	}
	body := &protocol.OffsetFetchReply{}
	var numbers []int32
	for _, p := range sel.parts {
		numbers = append(numbers, p.Partition)
		body.Offsets = append(body.Offsets, protocol.FetchedOffset{Topic: s.topic, Partition: protocol.Partition(p.Partition), Offset: unknown, LeaderEpoch: unknown})
	}
	// Old versions of the request use Topics, and new versions use Groups.
	q.Topics = []kmsg.OffsetFetchRequestTopic{{Topic: s.topic, Partitions: numbers}}
	group.Topics = []kmsg.OffsetFetchRequestGroupTopic{{Topic: s.topic, TopicID: sel.topicID, Partitions: numbers}}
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
	take := func(p kmsg.OffsetFetchResponseTopicPartition) {
		if i, ok := sel.positions[p.Partition]; ok {
			to[i].Code, to[i].Offset, to[i].LeaderEpoch = protocol.Code(p.ErrorCode), protocol.Offset(p.Offset), p.LeaderEpoch
		}
	}
	for _, t := range a.Topics {
		for _, p := range t.Partitions {
			take(p)
		}
	}
	code := a.ErrorCode
	for _, g := range a.Groups {
		code = g.ErrorCode
		for _, t := range g.Topics {
			for _, p := range t.Partitions {
				take(kmsg.OffsetFetchResponseTopicPartition(p))
			}
		}
	}
	return protocol.Code(code)
}

func (s *seat) commit(ctx context.Context, c *protocol.OffsetCommit, r *protocol.Reply) error {
	state, err := s.ownMember(c.Group, c.Member)
	if err != nil {
		return err
	} else if c.Generation < 0 { // reject it: in an empty group, Kafka would accept it from any client
		return kerr.IllegalGeneration
	}
	sel, err := s.selectPartitions(len(c.Offsets), func(i int) (protocol.Partition, bool) {
		return c.Offsets[i].Partition, c.Offsets[i].Topic == s.topic
	})
	if err != nil {
		return err
	}
	q := kmsg.NewPtrOffsetCommitRequest()
	q.Group, q.MemberID, q.InstanceID, q.Generation = s.group, state.id, s.member.instanceID(state), c.Generation
	topic := kmsg.OffsetCommitRequestTopic{Topic: s.topic, TopicID: sel.topicID}
	for i, at := range sel.parts {
		o := c.Offsets[i]
		if o.Offset < 0 || o.Offset > maxOffset {
			return kerr.InvalidRequest
		}
		if o.LeaderEpoch < 0 || o.LeaderEpoch > at.LeaderEpoch { // a future epoch would make the next consumer wait for that epoch
			o.LeaderEpoch = unknown
		}
		p := kmsg.NewOffsetCommitRequestTopicPartition()
		p.Partition, p.Offset, p.LeaderEpoch, p.Metadata = at.Partition, int64(o.Offset), o.LeaderEpoch, new("")
		topic.Partitions = append(topic.Partitions, p)
	}
	q.Topics = append(q.Topics, topic)
	answer, err := s.askCoordinator(ctx, q)
	if err != nil {
		return err
	}
	body := &protocol.OffsetCommitReply{Codes: make([]protocol.Code, len(sel.parts))}
	for _, t := range answer.(*kmsg.OffsetCommitResponse).Topics {
		for _, p := range t.Partitions {
			if i, ok := sel.positions[p.Partition]; ok {
				body.Codes[i] = protocol.Code(p.ErrorCode)
				if isGroupError(body.Codes[i]) {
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
func (s *seat) newOffsetLookup(parts []protocol.AskedPart) (*offsetLookup, error) {
	sel, err := s.selectPartitions(len(parts), func(i int) (protocol.Partition, bool) { return parts[i].Partition, parts[i].Topic == topicNumber })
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
func (f *offsetLookup) setResult(partition int32, code int16, offset int64, epoch int32) {
	if i, ok := f.positions[partition]; ok {
		f.body.Parts[i] = protocol.FoundOffset{Code: protocol.Code(code), Offset: protocol.Offset(offset), Epoch: epoch}
	}
}

func (s *seat) listOffsets(ctx context.Context, c *protocol.ListOffsets, r *protocol.Reply) error {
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
	topic := kmsg.ListOffsetsRequestTopic{Topic: s.topic}
	for i, at := range f.parts {
		p := kmsg.NewListOffsetsRequestTopicPartition()
		p.Partition, p.Timestamp, p.CurrentLeaderEpoch = at.Partition, c.Timestamp, c.Parts[i].Current
		topic.Partitions = append(topic.Partitions, p)
	}
	q.Topics = append(q.Topics, topic)
	answer, err := s.askLeader(ctx, f.selection, q)
	if err != nil {
		return err
	}
	for _, t := range answer.(*kmsg.ListOffsetsResponse).Topics {
		for _, p := range t.Partitions {
			f.setResult(p.Partition, p.ErrorCode, p.Offset, -1)
		}
	}
	r.Body = &f.body
	return nil
}

func (s *seat) epochEnd(ctx context.Context, c *protocol.OffsetForLeaderEpoch, r *protocol.Reply) error {
	f, err := s.newOffsetLookup(c.Parts)
	if err != nil {
		return err
	}
	q := kmsg.NewPtrOffsetForLeaderEpochRequest()
	q.ReplicaID = unknown
	topic := kmsg.OffsetForLeaderEpochRequestTopic{Topic: s.topic}
	for i, at := range f.parts {
		p := kmsg.NewOffsetForLeaderEpochRequestTopicPartition()
		p.Partition, p.LeaderEpoch, p.CurrentLeaderEpoch = at.Partition, c.Parts[i].Epoch, c.Parts[i].Current
		topic.Partitions = append(topic.Partitions, p)
	}
	q.Topics = append(q.Topics, topic)
	answer, err := s.askLeader(ctx, f.selection, q)
	if err != nil {
		return err
	}
	for _, t := range answer.(*kmsg.OffsetForLeaderEpochResponse).Topics {
		for _, p := range t.Partitions {
			f.setResult(p.Partition, p.ErrorCode, p.EndOffset, p.LeaderEpoch)
		}
	}
	r.Body = &f.body
	return nil
}

func (s *seat) fetch(ctx context.Context, c *protocol.Fetch, r *protocol.Reply) error {
	sel, err := s.selectPartitions(len(c.Parts), func(i int) (protocol.Partition, bool) { return c.Parts[i].Partition, c.Parts[i].Topic == topicNumber })
	if err != nil {
		return err
	}
	answer, err := s.askLeader(ctx, sel, s.fetchRequest(c, sel))
	if err != nil {
		return err
	}
	body := &protocol.FetchReply{}
	for _, part := range c.Parts {
		body.Parts = append(body.Parts, protocol.FetchedPart{Topic: part.Topic, Partition: part.Partition, HighWatermark: unknown, LastStableOffset: unknown, LogStartOffset: unknown})
	}
	a := answer.(*kmsg.FetchResponse)
	left := maxReplyBytes
	for _, t := range a.Topics {
		for _, p := range t.Partitions {
			if i, ok := sel.positions[p.Partition]; ok {
				s.copyFetchedPart(&body.Parts[i], &p, left)
				left -= len(body.Parts[i].Records)
			}
		}
	}
	r.Code, r.Body = protocol.Code(a.ErrorCode), body
	return nil
}

func (s *seat) fetchRequest(c *protocol.Fetch, sel *selection) *kmsg.FetchRequest {
	q := kmsg.NewPtrFetchRequest()
	q.ReplicaID, q.MaxWaitMillis, q.MinBytes, q.MaxBytes, q.SessionEpoch = unknown, fetchWaitMs, 1, maxFetchBytes, unknown
	if c.Committed {
		q.IsolationLevel = 1
	}
	s.mu.Lock()
	s.fetches++
	first := s.fetches
	s.mu.Unlock()
	topic := kmsg.FetchRequestTopic{Topic: s.topic, TopicID: sel.topicID}
	for i := range sel.parts {
		// Rotate the order of the partitions, because the response may have room only for the first.
		part := &c.Parts[(first+i)%len(sel.parts)]
		p := kmsg.NewFetchRequestTopicPartition()
		p.Partition, p.FetchOffset, p.PartitionMaxBytes = int32(part.Partition), int64(part.Offset), maxFetchBytes
		if part.CheckEpoch {
			p.CurrentLeaderEpoch = part.LeaderEpoch
		}
		topic.Partitions = append(topic.Partitions, p)
	}
	q.Topics = append(q.Topics, topic)
	return q
}

// copyFetchedPart copies one partition of a Fetch response to the engine's reply, with about maxBytes of records.
func (s *seat) copyFetchedPart(to *protocol.FetchedPart, p *kmsg.FetchResponseTopicPartition, maxBytes int) {
	to.HighWatermark = protocol.Offset(p.HighWatermark)
	to.LastStableOffset = protocol.Offset(p.LastStableOffset)
	to.LogStartOffset = protocol.Offset(p.LogStartOffset)
	if p.ErrorCode != 0 {
		to.Code = protocol.Code(p.ErrorCode)
		if p.CurrentLeader.LeaderID >= 0 {
			to.Leader, to.LeaderEpoch = s.brokerNumber(p.CurrentLeader.LeaderID), p.CurrentLeader.LeaderEpoch
		}
		return
	}
	to.Records, to.Code = hideUnmarked(p.RecordBatches, maxBytes)
	for _, t := range p.AbortedTransactions {
		to.Aborted = append(to.Aborted, protocol.AbortedTxn{ProducerID: t.ProducerID, First: protocol.Offset(t.FirstOffset)})
	}
}
