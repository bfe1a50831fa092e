package client

import (
	"context"
	"slices"

	"github.com/twmb/franz-go/pkg/kerr"
	"github.com/twmb/franz-go/pkg/kmsg"

	"partita/engine/base/lists"
	"partita/engine/kafka/assignor"
	"partita/engine/kafka/protocol"
)

// This file implements the KIP-848 group protocol for a tab's consumer. One request type is used to join, to send
// heartbeats and to leave.

// Member epochs with a special meaning.
const (
	joinEpoch        = 0
	leaveEpoch       = -1
	staticLeaveEpoch = -2 // a static member leaves and will return
)

// groupHeartbeat executes a tab's ConsumerGroupHeartbeat command. It rejects a pattern, because the coordinator
// would match the pattern against all topics, and the assignment would reveal their names.
func (s *Seat) groupHeartbeat(ctx context.Context, c *protocol.ConsumerGroupHeartbeat, r *protocol.Reply) error {
	switch {
	case c.Group != s.scope.group:
		return kerr.GroupAuthorizationFailed
	case c.Regex != "":
		return kerr.TopicAuthorizationFailed
	case c.Assignor != "" && !slices.Contains(assignor.ServerNames[:], c.Assignor):
		return kerr.UnsupportedAssignor
	case c.Epoch == joinEpoch:
		return s.joinConsumerGroup(ctx, c, r)
	}
	state, err := s.ownMember(c.Group, c.Member)
	if err != nil || !state.modern {
		return kerr.UnknownMemberID
	}
	return s.sendGroupHeartbeat(ctx, c, state, r)
}

// joinConsumerGroup joins the group. Unless the command has the tab's own member id, a new member with a new id
// replaces the tab's old member.
func (s *Seat) joinConsumerGroup(ctx context.Context, c *protocol.ConsumerGroupHeartbeat, r *protocol.Reply) error {
	if err := s.member.lockIdentity(ctx); err != nil {
		return err
	}
	defer s.member.unlockIdentity()
	if state, err := s.ownMember(c.Group, c.Member); err == nil && state.modern {
		return s.sendGroupHeartbeat(ctx, c, state, r)
	}
	next := memberState{id: uuid(), static: c.Instance != "", modern: true} // since version 1, the client chooses the id
	if err := s.makeWayFor(ctx, next); err != nil {
		return err
	}
	old := s.member.current()
	s.member.set(next) // store it first: the join can succeed even if the response is lost
	err := s.sendGroupHeartbeat(ctx, c, next, r)
	if r.Code != protocol.None {
		s.member.set(old)
	}
	return err
}

func (s *Seat) sendGroupHeartbeat(ctx context.Context, c *protocol.ConsumerGroupHeartbeat, state memberState, r *protocol.Reply) error {
	layout, err := s.scope.layout.latest(s.scope.loadLayout)
	if err != nil {
		return err
	}
	q := kmsg.NewPtrConsumerGroupHeartbeatRequest()
	q.Group, q.MemberID, q.InstanceID = s.scope.group, state.id, s.member.instanceID(state)
	q.MemberEpoch, q.ServerAssignor = max(c.Epoch, staticLeaveEpoch), nilIfEmpty(c.Assignor)
	if c.RebalanceTimeoutMs != Unknown {
		q.RebalanceTimeoutMillis = rebalanceTimeout(c.RebalanceTimeoutMs)
	}
	if c.Subscribed {
		q.SubscribedTopicNames = s.scope.topicsAmong(c.Topics)
	}
	if c.Owns {
		q.Topics = ownedPartitions(layout, c.Owned)
	}
	answer, err := s.askCoordinator(ctx, q)
	if err != nil {
		return err
	}
	a := answer.(*kmsg.ConsumerGroupHeartbeatResponse)
	body := &protocol.ConsumerGroupHeartbeatReply{Member: state.id, Epoch: a.MemberEpoch, HeartbeatIntervalMs: a.HeartbeatIntervalMillis, Assigned: a.Assignment != nil}
	if a.Assignment != nil {
		if body.Assignment, err = assignedTopics(layout, a.Assignment.Topics); err != nil {
			return err
		}
	}
	r.Code, r.Body = protocol.Code(a.ErrorCode), body
	return nil
}

// ownedPartitions filters the partitions that a tab claims to own. It keeps only existing partitions of the
// allowed topics. The result is never nil, because null means "unchanged" in a heartbeat.
func ownedPartitions(layout Metadata, claimed []protocol.OwnedTopic) []kmsg.ConsumerGroupHeartbeatRequestTopic {
	owned := []kmsg.ConsumerGroupHeartbeatRequestTopic{}
	for i, topic := range layout.Topics {
		at := slices.IndexFunc(claimed, func(o protocol.OwnedTopic) bool { return int(o.Topic) == i+1 })
		if at < 0 {
			continue
		}
		numbers := slices.DeleteFunc(lists.Convert[int32](claimed[at].Partitions), func(p int32) bool { return p < 0 || int(p) >= len(topic.Partitions) })
		if slices.Sort(numbers); len(numbers) > 0 {
			owned = append(owned, kmsg.ConsumerGroupHeartbeatRequestTopic{TopicID: topic.ID, Partitions: slices.Compact(numbers)})
		}
	}
	return owned
}

// assignedTopics converts an assignment for the tab. It returns an error for an unknown topic id. The member
// subscribes only to allowed topics, so such a topic was created after the metadata was cached. The error makes
// the tab send a full heartbeat, and the coordinator then sends the assignment again.
func assignedTopics(layout Metadata, topics []kmsg.ConsumerGroupHeartbeatResponseAssignmentTopic) (list []protocol.OwnedTopic, err error) {
	for _, t := range topics {
		number := topicWithID(layout, t.TopicID)
		if number == 0 {
			return nil, kerr.UnknownTopicID
		}
		list = append(list, protocol.OwnedTopic{Topic: number, Partitions: lists.Convert[protocol.Partition](t.Partitions)})
	}
	return list, nil
}
