package conformance

import (
	"fmt"
	"slices"

	"github.com/twmb/franz-go/pkg/kmsg"
)

func init() {
	addAct("consumer", consumerGroup)
	for _, assignor := range []string{"uniform", "range"} {
		addAct("server-"+assignor, func(p *play) { p.serverAssignor(assignor) })
	}
	addAct("interval", assignmentInterval)
	addAct("revoked", revokedTwice)
	addAct("instance", staticChangesProtocol)
	addAct("badshare", badShare)
	addAct("firstshares", firstShares)
}

// heartbeatRequest returns a ConsumerGroupHeartbeat request that has only the group, the member id and the member
// epoch.
func (p *play) heartbeatRequest(member string, epoch int32) *kmsg.ConsumerGroupHeartbeatRequest {
	q := kmsg.NewPtrConsumerGroupHeartbeatRequest()
	q.Group, q.MemberID, q.MemberEpoch, q.RebalanceTimeoutMillis = p.act, member, epoch, -1
	return q
}

// joinHeartbeat returns the ConsumerGroupHeartbeat request with which a member joins the group and subscribes to
// topics.
func (p *play) joinHeartbeat(member string, topics ...string) *kmsg.ConsumerGroupHeartbeatRequest {
	q := p.heartbeatRequest(member, 0)
	q.RebalanceTimeoutMillis, q.SubscribedTopicNames, q.Topics = 10_000, topics, []kmsg.ConsumerGroupHeartbeatRequestTopic{}
	return q
}

// observeAssignment sends a heartbeat. It saves the error, the epoch and the sorted assignment of the response for
// comparison.
func (p *play) observeAssignment(step string, q *kmsg.ConsumerGroupHeartbeatRequest) *kmsg.ConsumerGroupHeartbeatResponse {
	a, err := p.request(anyVersion, q)
	if err != nil {
		p.observe(step, errorText(err))
		return nil
	}
	r := a.(*kmsg.ConsumerGroupHeartbeatResponse)
	has := "as before"
	if r.Assignment != nil {
		var list []string
		for _, t := range r.Assignment.Topics {
			slices.Sort(t.Partitions)
			list = append(list, fmt.Sprint(p.aliasOf("id", fmt.Sprint(t.TopicID)), " ", t.Partitions))
		}
		slices.Sort(list)
		has = fmt.Sprint(list)
	}
	p.observe(step, fmt.Sprint(codeName(r.ErrorCode), " epoch=", r.MemberEpoch, " ", has))
	p.observe(step+", message", errorMessageText(r.ErrorMessage))
	return r
}

// consumerGroup tests the consumer group protocol (KIP-848) with valid and invalid raw requests.
func consumerGroup(p *play) {
	p.topic("consumer", 3)
	p.topicID("consumer")
	p.observeAssignment("unknown member", p.heartbeatRequest("m0", 5))
	p.observeAssignment("leave of nobody", p.heartbeatRequest("m0", -1))
	for _, c := range []struct {
		name   string
		change func(q *kmsg.ConsumerGroupHeartbeatRequest)
	}{
		{"no group", func(q *kmsg.ConsumerGroupHeartbeatRequest) { q.Group = "" }},
		{"no member id", func(q *kmsg.ConsumerGroupHeartbeatRequest) { q.MemberID = "" }},
		{"no topics", func(q *kmsg.ConsumerGroupHeartbeatRequest) { q.SubscribedTopicNames = nil }},
		{"no rebalance timeout", func(q *kmsg.ConsumerGroupHeartbeatRequest) { q.RebalanceTimeoutMillis = -1 }},
		{"owns something", func(q *kmsg.ConsumerGroupHeartbeatRequest) {
			q.Topics = []kmsg.ConsumerGroupHeartbeatRequestTopic{{TopicID: [16]byte{1}, Partitions: []int32{0}}}
		}},
		{"unknown assignor", func(q *kmsg.ConsumerGroupHeartbeatRequest) { s := "fair"; q.ServerAssignor = &s }},
		{"empty instance", func(q *kmsg.ConsumerGroupHeartbeatRequest) { s := ""; q.InstanceID = &s }},
		{"wrong expression", func(q *kmsg.ConsumerGroupHeartbeatRequest) {
			s := "(("
			q.SubscribedTopicRegex, q.SubscribedTopicNames = &s, nil
		}},
		{"epoch -3", func(q *kmsg.ConsumerGroupHeartbeatRequest) { q.MemberEpoch = -3 }},
		{"static leave without an instance", func(q *kmsg.ConsumerGroupHeartbeatRequest) { q.MemberEpoch = -2 }},
	} {
		q := p.joinHeartbeat("m0", "consumer")
		c.change(q)
		p.observeAssignment(c.name, q)
	}
	p.waitUntilAssignable("consumer")
	r := p.observeAssignment("m1 joins", p.joinHeartbeat("m1", "consumer"))
	if r == nil {
		return
	}
	p.observeAssignment("m1 joins again", p.joinHeartbeat("m1", "consumer"))
	p.observeAssignment("heartbeat", p.heartbeatRequest("m1", r.MemberEpoch))
	p.observeAssignment("old epoch", p.heartbeatRequest("m1", r.MemberEpoch-1))
	p.observeAssignment("future epoch", p.heartbeatRequest("m1", r.MemberEpoch+5))
	p.commit("commit", "consumer", "m1", r.MemberEpoch, 5)
	p.commit("commit of a future epoch", "consumer", "m1", r.MemberEpoch+9, 6)
	p.commit("commit of an old epoch", "consumer", "m1", r.MemberEpoch-1, 6)
	p.commit("commit of nobody", "consumer", "m9", r.MemberEpoch, 6)
	p.commit("commit from outside", "consumer", "", -1, 6)
	p.commit("commit as a classic client", "consumer", "m1", r.MemberEpoch, 6, func(q *kmsg.OffsetCommitRequest) { q.Generation = -1 })
	p.fetchOffsetsAs("offsets of a member", "consumer", "m1", r.MemberEpoch)
	p.fetchOffsetsAs("offsets with an old epoch", "consumer", "m1", r.MemberEpoch-1)
	p.fetchOffsetsAs("offsets with a future epoch", "consumer", "m1", r.MemberEpoch+1)
	p.fetchOffsetsAs("offsets of an unknown member", "consumer", "m9", r.MemberEpoch)
	p.fetchOffsetsAs("offsets of a member of an unknown group", "consumer.none", "m1", r.MemberEpoch)
	p.do("describe", &kmsg.ConsumerGroupDescribeRequest{Groups: []string{"consumer"}})
	p.do("describe as a classic group", &kmsg.DescribeGroupsRequest{Groups: []string{"consumer"}})
	p.do("heartbeat of a classic member", &kmsg.HeartbeatRequest{Group: "consumer", MemberID: "m1", Generation: r.MemberEpoch})
	p.do("delete a group with members", &kmsg.DeleteGroupsRequest{Groups: []string{"consumer"}})
	p.observeAssignment("m1 leaves", p.heartbeatRequest("m1", -1))
	p.observeAssignment("after that", p.heartbeatRequest("m1", r.MemberEpoch))
	p.do("describe the empty group", &kmsg.ConsumerGroupDescribeRequest{Groups: []string{"consumer"}})
	p.do("delete", &kmsg.DeleteGroupsRequest{Groups: []string{"consumer"}})
}

// waitUntilAssignable waits until the group coordinator assigns the partitions of a topic. The coordinator learns
// about a new topic a little after the topic appears in Metadata responses.
func (p *play) waitUntilAssignable(topic string) {
	group := p.act + ".scout"
	in := p.joinHeartbeat("scout", topic)
	in.Group = group
	p.until("the coordinator knows "+topic, func() bool {
		a, err := p.request(anyVersion, in)
		r, ok := a.(*kmsg.ConsumerGroupHeartbeatResponse)
		return err != nil || ok && r.Assignment != nil && len(r.Assignment.Topics) > 0
	})
	out := p.heartbeatRequest("scout", -1)
	out.Group = group
	p.request(anyVersion, out)
	p.request(anyVersion, &kmsg.DeleteGroupsRequest{Groups: []string{group}})
}

// topicID returns the id of a topic. It also registers an alias for the id, so that the aliases are numbered in a
// fixed order.
func (p *play) topicID(topic string) [16]byte {
	q := kmsg.NewPtrMetadataRequest()
	q.Topics = []kmsg.MetadataRequestTopic{{Topic: &topic}}
	a, err := p.request(anyVersion, q)
	if err != nil {
		p.observe("id of "+topic, errorText(err))
		return [16]byte{}
	}
	id := a.(*kmsg.MetadataResponse).Topics[0].TopicID
	p.aliasOf("id", fmt.Sprint(id))
	return id
}

// serverAssignor tests a server-side assignor: three members join, and then one leaves. The members accept and
// revoke partitions immediately. After each step, the stable assignment is saved for comparison.
func (p *play) serverAssignor(assignor string) {
	one, two := p.act+".one", p.act+".two"
	p.topic(one, 4)
	p.topic(two, 3)
	p.topicID(one)
	p.topicID(two)
	owned := map[string][]kmsg.ConsumerGroupHeartbeatRequestTopic{}
	epochs := map[string]int32{}
	var members []string
	settle := func(step string) {
		quiet := 0
		p.until(step, func() bool {
			for _, m := range members {
				q := p.heartbeatRequest(m, epochs[m])
				q.Topics, q.SubscribedTopicNames, q.RebalanceTimeoutMillis = owned[m], []string{one, two}, 10_000
				if owned[m] == nil {
					q.Topics = []kmsg.ConsumerGroupHeartbeatRequestTopic{}
				}
				if epochs[m] == 0 {
					q.ServerAssignor = &assignor
				}
				a, err := p.request(anyVersion, q)
				if err != nil || a.(*kmsg.ConsumerGroupHeartbeatResponse).ErrorCode != 0 {
					p.observe(step, fmt.Sprint(errorText(err), a))
					quiet = 2 * len(members)
					return true
				}
				r := a.(*kmsg.ConsumerGroupHeartbeatResponse)
				before := fmt.Sprint(owned[m])
				if quiet++; r.MemberEpoch != epochs[m] {
					quiet = 0
				}
				if epochs[m] = r.MemberEpoch; r.Assignment != nil {
					owned[m] = nil
					for _, t := range r.Assignment.Topics {
						slices.Sort(t.Partitions)
						owned[m] = append(owned[m], kmsg.ConsumerGroupHeartbeatRequestTopic{TopicID: t.TopicID, Partitions: t.Partitions})
					}
					slices.SortFunc(owned[m], func(a, b kmsg.ConsumerGroupHeartbeatRequestTopic) int {
						return slices.Compare(a.TopicID[:], b.TopicID[:])
					})
				}
				if fmt.Sprint(owned[m]) != before {
					quiet = 0
				}
			}
			return quiet >= 2*len(members)
		})
		var sizes []int
		for _, m := range members {
			var list []string
			for _, t := range owned[m] {
				slices.Sort(t.Partitions)
				list = append(list, fmt.Sprint(p.aliasOf("id", fmt.Sprint(t.TopicID)), " ", t.Partitions))
			}
			// Compare the exact partitions only for range. The uniform assignor goes through topics in the order
			// of their ids, which are random. Epochs are not compared, because they depend on when the brokers
			// receive topic metadata.
			if slices.Sort(list); assignor == "range" {
				p.observe(step+" "+m, list)
			}
			n := 0
			for _, t := range owned[m] {
				n += len(t.Partitions)
			}
			sizes = append(sizes, n)
		}
		slices.Sort(sizes)
		p.observe(step+" sizes", sizes)
	}
	for _, m := range []string{"a", "b", "c"} {
		members = append(members, m)
		settle("with " + m)
	}
	p.observeAssignment("b leaves", p.heartbeatRequest("b", -1))
	delete(owned, "b")
	members = []string{"a", "c"}
	settle("without b")
}

// heartbeatOwning returns a heartbeat request in which a member reports the partitions of one topic that it owns.
func (p *play) heartbeatOwning(member string, epoch int32, topic [16]byte, partitions ...int32) *kmsg.ConsumerGroupHeartbeatRequest {
	q := p.heartbeatRequest(member, epoch)
	q.Topics = []kmsg.ConsumerGroupHeartbeatRequestTopic{{TopicID: topic, Partitions: partitions}}
	return q
}

// observeEpochs saves the state and the epochs of a group, and the epochs of its members, for comparison.
func (p *play) observeEpochs(step, group string) {
	a, err := p.request(anyVersion, &kmsg.ConsumerGroupDescribeRequest{Groups: []string{group}})
	if err != nil {
		p.observe(step, errorText(err))
		return
	}
	g := a.(*kmsg.ConsumerGroupDescribeResponse).Groups[0]
	var members []string // sorted below, because Kafka returns members in hash table order
	for _, m := range g.Members {
		members = append(members, fmt.Sprint(m.MemberID, " ", m.MemberEpoch))
	}
	slices.Sort(members)
	p.observe(step, fmt.Sprint(g.State, " ", g.Epoch, " ", g.AssignmentEpoch, " ", members))
}

// assignmentInterval makes members join and leave while consumer.assignment.interval.ms prevents the group from
// computing a new assignment.
func assignmentInterval(p *play) {
	const group, one, two = "interval", "interval.one", "interval.two"
	p.topic(one, 2)
	p.topic(two, 1)
	id := p.topicID(one)
	p.topicID(two)
	p.waitUntilAssignable(one)
	p.waitUntilAssignable(two)
	p.alter("too long", kmsg.ConfigResourceTypeGroupConfig, group, kmsg.IncrementalAlterConfigOpSet, "consumer.assignment.interval.ms=15001")
	p.alter("negative", kmsg.ConfigResourceTypeGroupConfig, group, kmsg.IncrementalAlterConfigOpSet, "consumer.assignment.interval.ms=-1")
	p.alter("long", kmsg.ConfigResourceTypeGroupConfig, group, kmsg.IncrementalAlterConfigOpSet, "consumer.assignment.interval.ms=15000")
	p.waitForConfig(kmsg.ConfigResourceTypeGroupConfig, group, "consumer.assignment.interval.ms", "15000")
	p.observeAssignment("m1 joins", p.joinHeartbeat("m1", one, two))
	p.observeAssignment("m2 joins too early", p.joinHeartbeat("m2", one, two))
	p.observeAssignment("m2 is there", p.heartbeatRequest("m2", 2))
	p.observeEpochs("epochs", group)
	less := p.heartbeatOwning("m1", 2, id, 0, 1)
	less.SubscribedTopicNames = []string{one}
	p.observeAssignment("m1 wants one topic only", less)
	p.observeAssignment("m1 has given the other up", p.heartbeatOwning("m1", 2, id, 0, 1))
	p.observeAssignment("m1 leaves", p.heartbeatRequest("m1", -1))
	p.observeAssignment("m2 is alone", p.heartbeatRequest("m2", 2))
	p.observeAssignment("m2 leaves", p.heartbeatRequest("m2", -1))
	p.observeAssignment("m3 joins an empty group", p.joinHeartbeat("m3", one, two))
	p.observeAssignment("m3 leaves", p.heartbeatRequest("m3", -1))
}

// revokedTwice changes the target assignment of a member while that member is still revoking partitions.
func revokedTwice(p *play) {
	p.topic("revoked", 6)
	id := p.topicID("revoked")
	p.waitUntilAssignable("revoked")
	assignor := "range"
	for i, m := range []string{"m1", "m2", "m3"} {
		q := p.joinHeartbeat(m, "revoked")
		q.ServerAssignor = &assignor
		p.observeAssignment(m+" joins", q)
		if i == 1 {
			p.observeAssignment("m1 is to give half up", p.heartbeatOwning("m1", 2, id, 0, 1, 2, 3, 4, 5))
		}
	}
	p.observeAssignment("m1 has done so", p.heartbeatOwning("m1", 2, id, 0, 1, 2))
	p.observeAssignment("m1 has given up one more", p.heartbeatOwning("m1", 2, id, 0, 1))
	p.observeAssignment("m2 gets something", p.heartbeatOwning("m2", 3, id))
	p.observeAssignment("m3 gets something", p.heartbeatOwning("m3", 4, id))
	p.observeEpochs("epochs", "revoked")
}

// staticChangesProtocol makes a static member of a classic group rejoin with the KIP-848 protocol.
func staticChangesProtocol(p *play) {
	p.topic("instance", 2)
	p.topicID("instance")
	p.waitUntilAssignable("instance")
	instance := "i1"
	member, generation := p.joinClassic("classic", p.act, instance, "range")
	given := kmsg.ConsumerMemberAssignment{Topics: []kmsg.ConsumerMemberAssignmentTopic{{Topic: "instance", Partitions: []int32{0, 1}}}}
	p.do("classic, sync", &kmsg.SyncGroupRequest{Group: p.act, Generation: generation, MemberID: member, InstanceID: &instance,
		GroupAssignment: []kmsg.SyncGroupRequestGroupAssignment{{MemberID: member, MemberAssignment: given.AppendTo(nil)}}})
	for _, m := range []string{"m1", "m2"} { // m1 replaces the classic member, and m2 is refused.
		q := p.joinHeartbeat(m, "instance")
		q.InstanceID = &instance
		if a, err := p.request(anyVersion, q); err == nil {
			p.observe(m+" joins", a.(*kmsg.ConsumerGroupHeartbeatResponse).ErrorCode)
		}
	}
}

// firstShares subscribes members of a share group to partitions that the group has not used before. A member does
// not get these partitions in the epoch in which it subscribes, but in the next epoch.
func firstShares(p *play) {
	const group, one, two = "firstshares", "firstshares.one", "firstshares.two"
	p.topic(one, 4)
	p.topic(two, 1)
	p.topicID(one)
	p.topicID(two)
	p.waitUntilAssignable(one)
	p.waitUntilAssignable(two)
	epochs, has := map[string]int32{}, map[string]int{}
	beat := func(step, member string, topics ...string) {
		p.until(step, func() bool {
			q := kmsg.NewPtrShareGroupHeartbeatRequest()
			q.GroupID, q.MemberID, q.MemberEpoch, q.SubscribedTopicNames = group, member, epochs[member], topics
			a, err := p.request(anyVersion, q)
			if err != nil {
				return false
			}
			r := a.(*kmsg.ShareGroupHeartbeatResponse)
			if r.ErrorCode != 0 { // the coordinator may not be available yet
				return false
			}
			if epochs[member] = r.MemberEpoch; r.Assignment != nil {
				has[member] = 0
				for _, t := range r.Assignment.TopicPartitions {
					has[member] += len(t.Partitions)
				}
			}
			return true
		})
	}
	until := func(step, member string, partitions int) {
		p.until(step, func() bool {
			beat(step+", heartbeat", member)
			return has[member] == partitions
		})
		p.observe(step, fmt.Sprint(partitions, " in epoch ", epochs[member]))
	}
	beat("s1 joins", "s1", one)
	p.observe("s1 has joined", fmt.Sprint(has["s1"], " in epoch ", epochs["s1"]))
	until("s1 has all", "s1", 4)
	beat("s2 joins", "s2", one)
	p.observe("s2 has joined", fmt.Sprint(has["s2"], " in epoch ", epochs["s2"]))
	until("s1 has less", "s1", 2)
	beat("s2 wants more", "s2", one, two)
	p.observe("s2 has asked", fmt.Sprint(has["s2"], " in epoch ", epochs["s2"]))
	until("s2 has more", "s2", 3)
	for _, off := range []int32{-3, 5} {
		q := kmsg.NewPtrShareGroupHeartbeatRequest()
		q.GroupID, q.MemberID, q.MemberEpoch = group, "s2", epochs["s2"]+off
		p.do(fmt.Sprint("epoch off by ", off), q)
	}
	q := kmsg.NewPtrShareGroupHeartbeatRequest()
	q.GroupID, q.MemberID, q.MemberEpoch = group, "s3", 1
	p.do("unknown member", q)
}

// badShare sends invalid share group requests: heartbeats, fetches and an acknowledgement.
func badShare(p *play) {
	p.topic("badshare", 1)
	id := p.topicID("badshare")
	p.produce("send", "badshare", batchOf(recs("a", "b", "c"), nil))
	beat := func(step, group, member string, epoch int32, topics ...string) {
		q := kmsg.NewPtrShareGroupHeartbeatRequest()
		q.GroupID, q.MemberID, q.MemberEpoch, q.SubscribedTopicNames = group, member, epoch, topics
		p.do(step, q)
	}
	beat("unknown member", "badshare", "s1", 5)
	beat("no group", "", "s1", 0, "badshare")
	beat("no member id", "badshare", "", 0, "badshare")
	beat("no topics", "badshare", "s1", 0)
	beat("epoch -2", "badshare", "s1", -2)
	beat("leave of nobody", "badshare", "s1", -1)
	p.alter("from the start", kmsg.ConfigResourceTypeGroupConfig, "badshare", kmsg.IncrementalAlterConfigOpSet, "share.auto.offset.reset=earliest")
	p.waitForConfig(kmsg.ConfigResourceTypeGroupConfig, "badshare", "share.auto.offset.reset", "earliest")
	p.do("describe none", &kmsg.ShareGroupDescribeRequest{GroupIDs: []string{"badshare.none", ""}})
	group, member := "badshare", "AAAAAAAAAAAAAAAAAAAAAQ"
	fetch := func(step string, epoch int32) {
		q := kmsg.NewPtrShareFetchRequest()
		q.GroupID, q.MemberID, q.ShareSessionEpoch = &group, &member, epoch
		q.MaxWaitMillis, q.MinBytes, q.MaxBytes, q.MaxRecords, q.BatchSize = 500, 1, 1<<20, 100, 100
		q.Topics = []kmsg.ShareFetchRequestTopic{{TopicID: id, Partitions: []kmsg.ShareFetchRequestTopicPartition{{}}}}
		if a, err := p.request(anyVersion, q); err != nil {
			p.observe(step, errorText(err))
		} else {
			// Compare only the error code, because the other fields depend on timing.
			p.observe(step, codeName(a.(*kmsg.ShareFetchResponse).ErrorCode))
		}
	}
	fetch("session of epoch 3", 3)
	fetch("session of no member", 0)
	acknowledge := kmsg.NewPtrShareAcknowledgeRequest()
	acknowledge.GroupID, acknowledge.MemberID, acknowledge.ShareSessionEpoch = &group, &member, 0
	p.do("acknowledge without a session", acknowledge)
}
