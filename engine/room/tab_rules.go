package room

import (
	"slices"

	"partita/engine/base/lists"
	"partita/engine/client"
	"partita/engine/kafka/assignor"
	"partita/engine/kafka/protocol"
)

// In Kafka, the members of a group trust each other. One member can make all others wait, subscribe the group to
// any topic, or assign no partitions as the group leader. A class cannot trust every tab, so the room sets the
// timeouts, topics and assignments for participants. Presenters' tabs are not restricted.

// The longest timeouts of a participant's tab, in milliseconds. They are also the defaults of every seat.
const (
	// sessionMs was Kafka's default session.timeout.ms up to 2.8. Today's 45 s is too long for a class.
	sessionMs = 10_000
	// rebalanceMs is max.poll.interval.ms. A rebalance waits this long for a member that does not rejoin.
	rebalanceMs = 60_000
)

// maxOwnMembers is the maximum number of group members of one participant's tab. A tab needs one member. The
// members of its crashed consumers also count, until their sessions time out.
const maxOwnMembers = 3

// MaxSubscription returns the maximum size of one subscription in a participant's JoinGroup request, in bytes. The
// group leader gets all subscriptions in one packet, so they must be small. The sticky assignors list each owned
// partition twice, and the limit allows that for all topics of the tabs.
func (r *Room) MaxSubscription() int {
	size := 2 << 10
	for _, name := range r.order.topics {
		topic, _ := r.world.Engine().Topic(name)
		size += 3*(len(name)+6) + 2*4*int(topic.Partitions)
	}
	return size
}

// TabsPartitionCount returns the number of partitions in the topics of the tabs.
func (r *Room) TabsPartitionCount() (n int) {
	for _, name := range r.order.topics {
		topic, _ := r.world.Engine().Topic(name)
		n += int(topic.Partitions)
	}
	return n
}

// isTooLarge reports whether a participant's command is larger than any that a consumer needs. The room records such
// commands, and a few large ones would fill the recording.
func (r *Room) isTooLarge(cmd protocol.Command) bool {
	switch c := cmd.(type) {
	case *protocol.Fetch, *protocol.ListOffsets, *protocol.OffsetForLeaderEpoch: // These are not recorded.
		return false
	case *protocol.SyncGroup:
		c.Assignments = nil // The room computes them.
	}
	const bytesPerPartition = 320 // an offset, and the longest name of a topic
	return protocol.SizeOfCommand(cmd) > int64(4*r.MaxSubscription()+bytesPerPartition*r.TabsPartitionCount())
}

// restrict replaces the timeouts, topics and assignments in a participant's command with the room's values. It
// returns an error code if the command would do something that only presenters are allowed to do.
func (r *Room) restrict(t *tab, cmd protocol.Command) protocol.Code {
	if r.isTooLarge(cmd) {
		return protocol.MessageTooLarge
	}
	switch c := cmd.(type) {
	case *protocol.Produce: // Participants send records through script lines, which have a rate limit.
		return protocol.TopicAuthorizationFailed
	case *protocol.Metadata:
		c.Create = false
	case *protocol.FindCoordinator:
		if c.Transactional { // The request would create __transaction_state.
			return protocol.TransactionalIDAuthorizationFailed
		}
	case *protocol.Fetch:
		c.MaxWaitMs = min(c.MaxWaitMs, sessionMs)
	case *protocol.ShareFetch:
		c.MaxWaitMs = min(c.MaxWaitMs, sessionMs)
	case *protocol.JoinGroup:
		c.SessionTimeoutMs, c.RebalanceTimeoutMs = min(c.SessionTimeoutMs, sessionMs), min(c.RebalanceTimeoutMs, rebalanceMs)
		if !r.restrictProtocols(t, c) {
			return protocol.InconsistentGroupProtocol
		}
		return r.checkGroup(c.Group, false)
	case *protocol.SyncGroup:
		c.Assignments = r.assignAsLeader(t, c.Group)
	case *protocol.ConsumerGroupHeartbeat:
		c.RebalanceTimeoutMs = min(c.RebalanceTimeoutMs, rebalanceMs)
		if c.Subscribed || c.Matching {
			c.Subscribed, c.Topics, c.Matching, c.Regex = true, slices.Clone(r.order.topics), false, ""
		}
		return r.checkGroup(c.Group, false)
	case *protocol.ShareGroupHeartbeat:
		if c.Topics != nil {
			c.Topics = slices.Clone(r.order.topics)
		}
		return r.checkGroup(c.Group, true)
	case *protocol.OffsetCommit:
		for i := range c.Offsets {
			if !slices.Contains(r.order.topics, c.Offsets[i].Topic) {
				return protocol.TopicAuthorizationFailed
			}
		}
		return r.checkGroup(c.Group, false)
	}
	return protocol.None
}

// checkGroup returns GroupAuthorizationFailed if a participant's request would create a group, or turn a group
// into a share group. Only TabsGroup can be created, because a presenter may have deleted it.
func (r *Room) checkGroup(name string, share bool) protocol.Code {
	g, exists := r.world.Engine().Group(name)
	if share && g.Kind != protocol.GroupShare || !exists && name != TabsGroup {
		return protocol.GroupAuthorizationFailed
	}
	return protocol.None
}

// restrictProtocols subscribes a joining member to the room's topics, and drops its claims to partitions that it was
// not assigned. It returns true if the request is valid, and would not lock out other tabs.
func (r *Room) restrictProtocols(t *tab, c *protocol.JoinGroup) bool {
	g, _ := r.world.Engine().Group(c.Group)
	assigned, _ := assignor.ParseAssignment(t.assignment)
	for i := range c.Protocols {
		p := &c.Protocols[i]
		repeated := lists.Has(c.Protocols[:i], func(o protocol.JoinProtocol) bool { return o.Name == p.Name })
		strategy, known := assignor.Named(p.Name)
		if !known || repeated {
			return false
		}
		s, err := assignor.ParseSubscription(p.Metadata)
		if err != nil || len(p.Metadata) > r.MaxSubscription() {
			s = assignor.Subscription{Generation: -1} // A malformed subscription would stop the group leader's consumer.
		}
		s.Topics, s.Owned, s.Generation = r.order.topics, within(s.Owned, assigned.Partitions), min(s.Generation, g.Generation)
		s.UserData = strategy.UserData(assigned.Partitions, s.Generation) // The sticky assignor reads the claims here.
		p.Metadata = s.Append(nil, assignor.ProtocolVersion)
	}
	chosen := chosenProtocol(r.order.groups, c.Group)
	return AdmitsTabs(c) && (chosen != client.Cooperative || lists.Has(c.Protocols, func(p protocol.JoinProtocol) bool { return p.Name == chosen.Assignors()[0] }))
}

// within returns the assigned partitions that a member claims to own.
func within(claimed, assigned []assignor.TopicPartitions) (owned []assignor.TopicPartitions) {
	for _, topic := range assigned {
		i := slices.IndexFunc(claimed, func(c assignor.TopicPartitions) bool { return c.Topic == topic.Topic })
		if i < 0 {
			continue
		}
		lists.Sort(claimed[i].Partitions)
		both := assignor.TopicPartitions{Topic: topic.Topic}
		for _, p := range topic.Partitions {
			if _, found := slices.BinarySearch(claimed[i].Partitions, p); found {
				both.Partitions = append(both.Partitions, p)
			}
		}
		owned = append(owned, both)
	}
	return owned
}

// AdmitsTabs reports whether tabs can still join a group after this request: it is from a consumer that offers at
// least one default assignor.
func AdmitsTabs(c *protocol.JoinGroup) bool {
	usual := client.DefaultConsumerConfig().Assignors
	return c.ProtocolType == "consumer" && lists.Has(c.Protocols, func(p protocol.JoinProtocol) bool { return slices.Contains(usual, p.Name) })
}

// assignAsLeader computes the group's assignment on behalf of a tab that is the group leader. It returns nil if
// the coordinator is not waiting for an assignment from this tab.
func (r *Room) assignAsLeader(t *tab, group string) (list []protocol.MemberAssignment) {
	e := r.world.Engine()
	g, _ := e.Group(group)
	strategy, known := assignor.Named(g.Protocol)
	if !known || g.State != protocol.GroupCompletingRebalance || !t.has(e.MemberName(g.Leader)) {
		return nil
	}
	var members []assignor.Member
	var topics []assignor.Topic
	for _, m := range e.Subscriptions(g.ID) {
		s, _ := assignor.ParseSubscription(m.Metadata) // A member with a malformed subscription gets no partitions.
		members = append(members, assignor.Member{ID: m.Member, Instance: m.Instance, Subscription: s})
		for _, name := range s.Topics {
			if topic, exists := e.Topic(name); exists && !lists.Has(topics, func(o assignor.Topic) bool { return o.Name == name }) {
				topics = append(topics, assignor.Topic{Name: name, Partitions: int32(topic.Partitions)})
			}
		}
	}
	for _, given := range strategy.Assign(members, topics) {
		a := assignor.Assignment{Partitions: given.Partitions}
		list = append(list, protocol.MemberAssignment{Member: given.Member, Bytes: a.Append(nil, assignor.ProtocolVersion)})
	}
	return list
}

// trimMembers removes a tab's oldest member if the tab has more than maxOwnMembers members. Removing one is
// enough, because a command adds at most one member.
func (r *Room) trimMembers(t *tab) {
	if len(t.members) > maxOwnMembers {
		oldest := t.members[0]
		r.removeMember(oldest.session, &oldest, "the tab has too many members")
	}
}
