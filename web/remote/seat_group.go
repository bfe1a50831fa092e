package remote

import (
	"context"
	"crypto/rand"
	"encoding/base64"

	"github.com/twmb/franz-go/pkg/kmsg"

	"partita/engine/protocol"
)

// This file translates a seat's commands for the group coordinator.

func (s *Seat) join(ctx context.Context, broker int32, c *protocol.JoinGroup, r *protocol.Reply) error {
	if c.Group != s.group {
		return errOutOfScope
	}
	q := kmsg.NewPtrJoinGroupRequest()
	q.Group, q.MemberID, q.InstanceID, q.ProtocolType = c.Group, c.Member, nilIfEmpty(c.Instance), c.ProtocolType
	q.SessionTimeoutMillis, q.RebalanceTimeoutMillis = c.SessionTimeoutMs, c.RebalanceTimeoutMs
	for _, p := range c.Protocols {
		q.Protocols = append(q.Protocols, kmsg.JoinGroupRequestProtocol{Name: p.Name, Metadata: p.Metadata})
	}
	answer, err := s.request(ctx, broker, q)
	if err != nil {
		return err
	}
	a := answer.(*kmsg.JoinGroupResponse)
	body := &protocol.JoinGroupReply{Member: a.MemberID, Generation: a.Generation, ProtocolType: stringOrEmpty(a.ProtocolType), Protocol: stringOrEmpty(a.Protocol), Leader: a.LeaderID, SkipAssignment: a.SkipAssignment}
	for _, m := range a.Members {
		body.Members = append(body.Members, protocol.JoinMember{Member: m.MemberID, Instance: stringOrEmpty(m.InstanceID), Metadata: m.ProtocolMetadata})
	}
	if a.ErrorCode == 0 {
		s.setMember(a.MemberID, c.Instance, false)
	}
	r.Code, r.Body = protocol.Code(a.ErrorCode), body
	return nil
}

// setMember records the seat's member id, instance id and protocol, which Leave needs.
func (s *Seat) setMember(member, static string, modern bool) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.member, s.static, s.modern = member, static, modern
}

func (s *Seat) sync(ctx context.Context, broker int32, c *protocol.SyncGroup, r *protocol.Reply) error {
	if c.Group != s.group {
		return errOutOfScope
	}
	q := kmsg.NewPtrSyncGroupRequest()
	q.Group, q.MemberID, q.InstanceID, q.Generation = c.Group, c.Member, nilIfEmpty(c.Instance), c.Generation
	q.ProtocolType, q.Protocol = nilIfEmpty(c.ProtocolType), nilIfEmpty(c.Protocol)
	for _, m := range c.Assignments {
		q.GroupAssignment = append(q.GroupAssignment, kmsg.SyncGroupRequestGroupAssignment{MemberID: m.Member, MemberAssignment: m.Bytes})
	}
	answer, err := s.request(ctx, broker, q)
	if err != nil {
		return err
	}
	a := answer.(*kmsg.SyncGroupResponse)
	r.Code = protocol.Code(a.ErrorCode)
	r.Body = &protocol.SyncGroupReply{ProtocolType: stringOrEmpty(a.ProtocolType), Protocol: stringOrEmpty(a.Protocol), Assignment: a.MemberAssignment}
	return nil
}

func (s *Seat) heartbeat(ctx context.Context, broker int32, c *protocol.Heartbeat, r *protocol.Reply) error {
	if c.Group != s.group {
		return errOutOfScope
	}
	q := kmsg.NewPtrHeartbeatRequest()
	q.Group, q.MemberID, q.InstanceID, q.Generation = c.Group, c.Member, nilIfEmpty(c.Instance), c.Generation
	answer, err := s.request(ctx, broker, q)
	if err != nil {
		return err
	}
	if r.Code = protocol.Code(answer.(*kmsg.HeartbeatResponse).ErrorCode); r.Code == protocol.None {
		s.setMember(c.Member, c.Instance, false) // the member may have joined over another connection
	}
	return nil
}

// groupHeartbeat sends a ConsumerGroupHeartbeat (KIP-848). That request is also used to join and to leave.
func (s *Seat) groupHeartbeat(ctx context.Context, broker int32, c *protocol.ConsumerGroupHeartbeat, r *protocol.Reply) error {
	if c.Group != s.group {
		return errOutOfScope
	}
	member := c.Member
	if member == "" {
		member = uuid() // since version 1, the client chooses the member id
	}
	q := kmsg.NewPtrConsumerGroupHeartbeatRequest()
	q.Group, q.MemberID, q.MemberEpoch, q.InstanceID, q.RackID = c.Group, member, c.Epoch, nilIfEmpty(c.Instance), nilIfEmpty(c.Rack)
	q.RebalanceTimeoutMillis, q.ServerAssignor = c.RebalanceTimeoutMs, nilIfEmpty(c.Assignor)
	if c.Subscribed {
		q.SubscribedTopicNames = append([]string{}, c.Topics...)
	}
	if c.Matching {
		// An empty regex ends the subscription. Null would leave it unchanged.
		q.SubscribedTopicRegex = &c.Regex
	}
	if c.Owns {
		q.Topics = []kmsg.ConsumerGroupHeartbeatRequestTopic{}
		for _, o := range c.Owned {
			if t, ok := s.topic(o.Topic); ok {
				q.Topics = append(q.Topics, kmsg.ConsumerGroupHeartbeatRequestTopic{TopicID: t.id, Partitions: numbersOf(o.Partitions)})
			}
		}
	}
	answer, err := s.request(ctx, broker, q)
	if err != nil {
		return err
	}
	a := answer.(*kmsg.ConsumerGroupHeartbeatResponse)
	if a.MemberID != nil {
		member = *a.MemberID
	}
	body := &protocol.ConsumerGroupHeartbeatReply{Member: member, Epoch: a.MemberEpoch, HeartbeatIntervalMs: a.HeartbeatIntervalMillis, Assigned: a.Assignment != nil}
	if a.Assignment != nil {
		for _, t := range a.Assignment.Topics {
			body.Assignment = append(body.Assignment, protocol.OwnedTopic{Topic: s.topicNumber("", t.TopicID), Partitions: numbered(t.Partitions)})
		}
	}
	if a.ErrorCode == 0 && c.Epoch >= 0 {
		s.setMember(member, c.Instance, true)
	}
	r.Code, r.Reason, r.Body = protocol.Code(a.ErrorCode), stringOrEmpty(a.ErrorMessage), body
	return nil
}

func (s *Seat) leave(ctx context.Context, broker int32, c *protocol.LeaveGroup, r *protocol.Reply) error {
	if c.Group != s.group {
		return errOutOfScope
	}
	q := kmsg.NewPtrLeaveGroupRequest()
	q.Group = c.Group
	for _, m := range c.Members {
		q.MemberID = m.Member
		q.Members = append(q.Members, kmsg.LeaveGroupRequestMember{MemberID: m.Member, InstanceID: nilIfEmpty(m.Instance), Reason: nilIfEmpty(m.Reason)})
	}
	answer, err := s.request(ctx, broker, q)
	if err != nil {
		return err
	}
	a := answer.(*kmsg.LeaveGroupResponse)
	body := &protocol.LeaveGroupReply{}
	for _, m := range a.Members {
		body.Members = append(body.Members, protocol.LeftMember{Member: m.MemberID, Instance: stringOrEmpty(m.InstanceID), Code: protocol.Code(m.ErrorCode)})
	}
	r.Code, r.Body = protocol.Code(a.ErrorCode), body
	return nil
}

// uuid returns a new random id in Kafka's text format.
func uuid() string {
	var id [16]byte
	rand.Read(id[:]) // crypto/rand.Read never fails
	return base64.RawURLEncoding.EncodeToString(id[:])
}

// nilIfEmpty converts s to a nullable Kafka string: "" becomes null.
func nilIfEmpty(s string) *string {
	if s == "" {
		return nil
	}
	return &s
}

func numbersOf(list []protocol.Partition) []int32 {
	numbers := make([]int32, len(list))
	for i, p := range list {
		numbers[i] = int32(p)
	}
	return numbers
}

func numbered(list []int32) []protocol.Partition {
	parts := make([]protocol.Partition, len(list))
	for i, n := range list {
		parts[i] = protocol.Partition(n)
	}
	return parts
}
