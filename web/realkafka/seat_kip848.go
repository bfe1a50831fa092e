package realkafka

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
func (s *seat) groupHeartbeat(ctx context.Context, c *protocol.ConsumerGroupHeartbeat, r *protocol.Reply) error {
	switch {
	case c.Group != s.group:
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
func (s *seat) joinConsumerGroup(ctx context.Context, c *protocol.ConsumerGroupHeartbeat, r *protocol.Reply) error {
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

func (s *seat) sendGroupHeartbeat(ctx context.Context, c *protocol.ConsumerGroupHeartbeat, state memberState, r *protocol.Reply) error {
	latest := s.room.latest.Load()
	q := kmsg.NewPtrConsumerGroupHeartbeatRequest()
	q.Group, q.MemberID, q.InstanceID = s.group, state.id, s.member.instanceID(state)
	q.MemberEpoch, q.ServerAssignor = max(c.Epoch, staticLeaveEpoch), nilIfEmpty(c.Assignor)
	if c.RebalanceTimeoutMs != unknown {
		q.RebalanceTimeoutMillis = rebalanceTimeout(c.RebalanceTimeoutMs)
	}
	if c.Subscribed {
		q.SubscribedTopicNames = s.ownTopicAmong(c.Topics)
	}
	if c.Owns {
		q.Topics = ownedPartitions(latest, c.Owned)
	}
	answer, err := s.askCoordinator(ctx, q)
	if err != nil {
		return err
	}
	a := answer.(*kmsg.ConsumerGroupHeartbeatResponse)
	body := &protocol.ConsumerGroupHeartbeatReply{Member: state.id, Epoch: a.MemberEpoch, HeartbeatIntervalMs: a.HeartbeatIntervalMillis, Assigned: a.Assignment != nil}
	if a.Assignment != nil {
		for _, t := range a.Assignment.Topics {
			if t.TopicID == latest.topicID {
				body.Assignment = append(body.Assignment, protocol.OwnedTopic{Topic: topicNumber, Partitions: lists.Convert[protocol.Partition](t.Partitions)})
			}
		}
	}
	r.Code, r.Body = protocol.Code(a.ErrorCode), body
	return nil
}

// ownedPartitions filters the partitions that a tab claims to own. It keeps only existing partitions of the demo's
// topic. The result is never nil, because null means "unchanged" in a heartbeat.
func ownedPartitions(latest *snapshot, claimed []protocol.OwnedTopic) []kmsg.ConsumerGroupHeartbeatRequestTopic {
	owned := []kmsg.ConsumerGroupHeartbeatRequestTopic{}
	at := slices.IndexFunc(claimed, func(o protocol.OwnedTopic) bool { return o.Topic == topicNumber })
	if at < 0 {
		return owned
	}
	numbers := slices.DeleteFunc(lists.Convert[int32](claimed[at].Partitions), func(p int32) bool { return p < 0 || int(p) >= len(latest.partitions) })
	if len(numbers) == 0 {
		return owned
	}
	slices.Sort(numbers)
	return append(owned, kmsg.ConsumerGroupHeartbeatRequestTopic{TopicID: latest.topicID, Partitions: slices.Compact(numbers)})
}
