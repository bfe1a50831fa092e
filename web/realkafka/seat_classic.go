package realkafka

import (
	"cmp"
	"context"
	"slices"

	"github.com/twmb/franz-go/pkg/kerr"
	"github.com/twmb/franz-go/pkg/kmsg"

	"partita/engine/base/lists"
	"partita/engine/kafka/assignor"
	"partita/engine/kafka/protocol"
)

// This file implements the classic group protocol for a tab's consumer. If the member becomes the group leader,
// the server assigns the partitions. The tab is not trusted, so it must neither see the subscriptions of other
// members nor choose their partitions.

const consumerProtocol = "consumer"

// join executes a tab's JoinGroup command. A command without a member id replaces the tab's old member.
func (s *seat) join(ctx context.Context, c *protocol.JoinGroup, r *protocol.Reply) error {
	if c.Group != s.group {
		return kerr.GroupAuthorizationFailed
	}
	state, err := s.ownMember(c.Group, c.Member)
	isNew := c.Member == ""
	switch {
	case isNew:
		state = memberState{static: c.Instance != "", generation: unknown, givenAt: unknown}
	case err != nil, state.modern:
		return kerr.UnknownMemberID
	}
	q := kmsg.NewPtrJoinGroupRequest()
	q.Group, q.MemberID, q.InstanceID, q.ProtocolType = s.group, state.id, s.member.instanceID(state), consumerProtocol
	q.SessionTimeoutMillis, q.RebalanceTimeoutMillis = sessionTimeout(c.SessionTimeoutMs), rebalanceTimeout(c.RebalanceTimeoutMs)
	q.Protocols, err = s.subscriptions(c.Protocols, state)
	if err != nil {
		return err
	}
	if isNew {
		if err := s.member.lockIdentity(ctx); err != nil {
			return err
		}
		defer s.member.unlockIdentity()
		if err := s.makeWayFor(ctx, state); err != nil {
			return err
		}
		s.member.set(state)
	}
	answer, err := s.askCoordinator(ctx, q)
	if err != nil {
		return err
	}
	a := answer.(*kmsg.JoinGroupResponse)
	r.Code = protocol.Code(a.ErrorCode)
	if r.Code == protocol.None || r.Code == protocol.MemberIDRequired {
		s.member.update(state.id, func(state *memberState) { state.applyJoin(a) })
	}
	body := &protocol.JoinGroupReply{Member: a.MemberID, Generation: a.Generation, ProtocolType: consumerProtocol, Protocol: stringOrEmpty(a.Protocol)}
	if r.Code == protocol.None && a.LeaderID == a.MemberID {
		// The tab must know that it leads, because the group leader rejoins when a topic gets more partitions.
		body.Leader, body.SkipAssignment = a.MemberID, true
		body.Members = []protocol.JoinMember{{Member: a.MemberID, Metadata: q.Protocols[0].Metadata}}
	}
	r.Body = body
	return nil
}

// subscriptions builds a subscription for each assignor that the tab names. A subscription has only the demo's
// topic. It lists as owned only partitions that were really assigned to the member, because sticky assignors
// trust that list.
func (s *seat) subscriptions(wishes []protocol.JoinProtocol, state memberState) (list []kmsg.JoinGroupRequestProtocol, err error) {
	for _, wish := range wishes {
		a, known := assignor.Named(wish.Name)
		wanted, err := assignor.ParseSubscription(wish.Metadata)
		if !known || err != nil {
			return nil, kerr.InconsistentGroupProtocol
		}
		if slices.ContainsFunc(list, func(p kmsg.JoinGroupRequestProtocol) bool { return p.Name == wish.Name }) {
			continue
		}
		own := assignor.Subscription{Topics: s.ownTopicAmong(wanted.Topics), Owned: commonPartitions(state.given, wanted.Owned),
			Generation: min(max(wanted.Generation, unknown), state.generation), UserData: a.UserData(state.given, state.givenAt)}
		list = append(list, kmsg.JoinGroupRequestProtocol{Name: a.Name(), Metadata: own.Append(nil, assignor.ProtocolVersion)})
	}
	if list == nil {
		return nil, kerr.InconsistentGroupProtocol
	}
	return list, nil
}

// commonPartitions returns the partitions that occur in both lists.
func commonPartitions(given, claimed []assignor.TopicPartitions) (common []assignor.TopicPartitions) {
	for _, topic := range given {
		i := slices.IndexFunc(claimed, func(c assignor.TopicPartitions) bool { return c.Topic == topic.Topic })
		if i < 0 {
			continue
		}
		sorted := slices.Sorted(slices.Values(claimed[i].Partitions))
		topic.Partitions = slices.DeleteFunc(slices.Clone(topic.Partitions), func(p int32) bool {
			_, found := slices.BinarySearch(sorted, p)
			return !found
		})
		common = append(common, topic)
	}
	return common
}

// applyJoin stores the result of a JoinGroup request. Only the group leader's response lists members.
func (state *memberState) applyJoin(a *kmsg.JoinGroupResponse) {
	state.id, state.generation, state.assignor, state.followers = a.MemberID, a.Generation, stringOrEmpty(a.Protocol), nil
	if a.SkipAssignment { // a static leader has returned, and the assignment stays (KIP-814)
		return
	}
	for _, m := range a.Members {
		subscription, _ := assignor.ParseSubscription(m.ProtocolMetadata) // a member with a malformed subscription gets nothing
		state.followers = append(state.followers, assignor.Member{ID: m.MemberID, Instance: stringOrEmpty(m.InstanceID), Subscription: subscription})
	}
}

// sync executes a tab's SyncGroup command. It ignores the assignments in the command.
func (s *seat) sync(ctx context.Context, c *protocol.SyncGroup, r *protocol.Reply) error {
	state, err := s.ownMember(c.Group, c.Member)
	if err != nil {
		return err
	} else if c.Generation != state.generation {
		return kerr.IllegalGeneration
	}
	q := kmsg.NewPtrSyncGroupRequest()
	q.Group, q.MemberID, q.InstanceID, q.Generation = s.group, state.id, s.member.instanceID(state), state.generation
	q.ProtocolType, q.Protocol = new(consumerProtocol), nilIfEmpty(state.assignor)
	q.GroupAssignment, err = s.assignPartitions(ctx, state)
	if err != nil {
		return err
	}
	answer, err := s.askCoordinator(ctx, q)
	if err != nil {
		return err
	}
	a := answer.(*kmsg.SyncGroupResponse)
	if a.ErrorCode != 0 {
		return kerr.ErrorForCode(a.ErrorCode)
	}
	// Filter the assignment. The group leader can be an external application, which can put any topic and any user
	// data into it.
	received, err := assignor.ParseAssignment(a.MemberAssignment)
	if err != nil {
		return kerr.InconsistentGroupProtocol
	}
	own := assignor.Assignment{Partitions: slices.DeleteFunc(received.Partitions, func(t assignor.TopicPartitions) bool { return t.Topic != s.topic })}
	s.member.update(state.id, func(state *memberState) { state.given, state.givenAt = own.Partitions, q.Generation })
	r.Body = &protocol.SyncGroupReply{ProtocolType: consumerProtocol, Protocol: state.assignor, Assignment: own.Append(nil, assignor.ProtocolVersion)}
	return nil
}

// assignPartitions runs the group's assignor if the member is the group leader. Another client in the group can
// subscribe to other topics. It would get none of their partitions if the leader did not ask for their metadata.
func (s *seat) assignPartitions(ctx context.Context, state memberState) (list []kmsg.SyncGroupRequestGroupAssignment, err error) {
	if state.followers == nil {
		return nil, nil
	}
	names := []string{s.topic}
	for i := range state.followers {
		names = append(names, state.followers[i].Subscription.Topics...)
	}
	q := kmsg.NewPtrMetadataRequest()
	for _, name := range lists.SortUnique(names) {
		q.Topics = append(q.Topics, kmsg.MetadataRequestTopic{Topic: &name})
	}
	answer, err := s.askCoordinator(ctx, q)
	if err != nil {
		return nil, err
	}
	strategy, _ := assignor.Named(state.assignor)
	for _, given := range strategy.Assign(state.followers, assignableTopics(answer.(*kmsg.MetadataResponse))) {
		a := assignor.Assignment{Partitions: given.Partitions}
		list = append(list, kmsg.SyncGroupRequestGroupAssignment{MemberID: given.Member, MemberAssignment: a.Append(nil, assignor.ProtocolVersion)})
	}
	return list, nil
}

// assignableTopics returns the existing topics of m, with the racks of their replicas (KIP-881).
func assignableTopics(m *kmsg.MetadataResponse) (topics []assignor.Topic) {
	rackOf := map[int32]string{}
	for _, b := range m.Brokers {
		rackOf[b.NodeID] = stringOrEmpty(b.Rack)
	}
	for _, t := range m.Topics {
		if t.ErrorCode != 0 {
			continue
		}
		slices.SortFunc(t.Partitions, func(a, b kmsg.MetadataResponseTopicPartition) int { return cmp.Compare(a.Partition, b.Partition) })
		topic := assignor.Topic{Name: stringOrEmpty(t.Topic), Partitions: int32(len(t.Partitions)), Racks: make([][]string, len(t.Partitions))}
		for i, p := range t.Partitions {
			for _, id := range p.Replicas {
				if rack := rackOf[id]; rack != "" {
					topic.Racks[i] = append(topic.Racks[i], rack)
				}
			}
		}
		topics = append(topics, topic)
	}
	slices.SortFunc(topics, func(a, b assignor.Topic) int { return cmp.Compare(a.Name, b.Name) })
	return topics
}

func (s *seat) heartbeat(ctx context.Context, c *protocol.Heartbeat, r *protocol.Reply) error {
	state, err := s.ownMember(c.Group, c.Member)
	if err != nil {
		return err
	}
	answer, err := s.askCoordinator(ctx, &kmsg.HeartbeatRequest{Group: s.group, MemberID: state.id, InstanceID: s.member.instanceID(state), Generation: c.Generation})
	if err == nil {
		r.Code = protocol.Code(answer.(*kmsg.HeartbeatResponse).ErrorCode)
	}
	return err
}
