package group

import (
	"partita/engine/base/lists"
	"partita/engine/kafka/protocol"
)

// OffsetCommit stores offsets (API key 8).
func (co *Coordinator) OffsetCommit(c *protocol.OffsetCommit, req protocol.Request) {
	body := &protocol.OffsetCommitReply{Codes: make([]protocol.Code, len(c.Offsets))}
	co.k.Reply(req, co.commitOffsets(c, req, body.Codes, nil), body)
}

// commitOffsets stores the valid offsets of a commit, and sets an error in the slice codes for each invalid
// offset. For a transactional commit, the parameter "by" is the producer. The offsets then stay pending until its
// transaction ends.
//
// The returned code applies to the whole group. It is also set for every offset that has no error of its own.
func (co *Coordinator) commitOffsets(c *protocol.OffsetCommit, req protocol.Request, codes []protocol.Code, by *Producer) protocol.Code {
	known, topic := 0, Topic{}
	topicOf := func(o *protocol.CommitOffset) Topic { // the offsets of one topic are usually next to each other
		if o.Topic != topic.Name {
			topic = co.cluster.Topic(o.Topic)
		}
		return topic
	}
	for i := range c.Offsets {
		o := &c.Offsets[i]
		if codes[i] = co.cluster.Authorize(req.From, protocol.OpRead, protocol.OnTopic, o.Topic, true); codes[i] != protocol.None {
			continue
		}
		if !topicOf(o).has(o.Partition) {
			codes[i] = protocol.UnknownTopicOrPartition
		} else {
			known++
		}
	}
	if known == 0 {
		return protocol.None // no offset is left to pass to the coordinator
	}
	code, g, m := req.Unserved, co.groupNamed(c.Group), (*member)(nil)
	if isRefusedID(c.Group) { // Kafka accepts an empty group id here, for old clients
		code = protocol.InvalidGroupID
	}
	if code == protocol.None {
		m, code = g.checkCommit(c, by != nil)
	}
	if code == protocol.None && m != nil && g.kind == protocol.GroupConsumer {
		code = co.checkCommitEpoch(g, m, c, codes, by != nil)
	}
	if by != nil && code == protocol.None {
		code = co.cluster.AddPartitionToTxn(req, co.PartitionFor(c.Group), by)
	}
	at, log := protocol.Offset(-1), Partition{}
	if code == protocol.None {
		if g == nil {
			g = co.makeGroup(req.From, c.Group) // a group without members, only for its offsets
		}
		if m != nil && g.kind == protocol.GroupClassic && (g.state == protocol.GroupStable || g.state == protocol.GroupPreparingRebalance) {
			co.keepAlive(g, m, m.sessionTimeoutMs)
		}
		at, code = co.writeOffsets(req.From, g, c.Offsets, codes, by)
		log = co.cluster.Partition(g.log)
	}
	for i := range c.Offsets {
		switch o := &c.Offsets[i]; {
		case codes[i] != protocol.None:
		case code != protocol.None:
			codes[i] = code
		case by != nil:
			g.pending = append(g.pending, pendingOffset{*o, by.ID, at, co.k.Wall()})
			co.emitOffset(req.From, protocol.KindOffsetPending, g, o, by.ID)
		default:
			co.commit(g, o, at, log.End, log.HighWatermark, co.k.Wall())
			ev := protocol.Event{Kind: protocol.KindOffsetCommitted, Session: req.From, Group: g.id,
				Topic: topicOf(o).ID, Partition: o.Partition, Offset: o.Offset}
			if m != nil {
				ev.Member = m.id
			}
			co.emit(ev)
		}
	}
	return code
}

// CheckCommit returns the error code with which the group would reject a commit now, or None. It changes nothing.
func (co *Coordinator) CheckCommit(c *protocol.OffsetCommit) protocol.Code {
	g := co.groupNamed(c.Group)
	m, code := g.checkCommit(c, false)
	if code == protocol.None && m != nil && g.kind == protocol.GroupConsumer {
		return co.checkCommitEpoch(g, m, c, make([]protocol.Code, len(c.Offsets)), false)
	}
	return code
}

// checkCommit returns the member that commits, and an error code if the group rejects the commit. A member must
// have the current generation. A client that is not a member can commit only while the group is empty. A
// transactional commit does not depend on the group's state.
func (g *group) checkCommit(c *protocol.OffsetCommit, transactional bool) (*member, protocol.Code) {
	switch {
	case g == nil && c.Generation < 0:
		return nil, protocol.None
	case g == nil && knowsMemberEpochs(c):
		return nil, protocol.GroupIDNotFound
	case g == nil:
		return nil, protocol.IllegalGeneration
	case g.state == protocol.GroupDead:
		return nil, protocol.CoordinatorNotAvailable
	case g.kind == protocol.GroupShare:
		return nil, protocol.GroupIDNotFound
	case c.Generation < 0 && g.state == protocol.GroupEmpty:
		return nil, protocol.None
	case g.kind == protocol.GroupConsumer && c.Member != "":
		return g.findMember(c.Member, "") // checkCommitEpoch checks the member epoch later
	case c.Generation < 0 && c.Member == "" && c.Instance == "":
		if transactional {
			return nil, protocol.None
		}
		return nil, protocol.UnknownMemberID
	}
	m, code := g.findMember(c.Member, c.Instance)
	switch {
	case code != protocol.None:
	case c.Generation != g.generation:
		code = protocol.IllegalGeneration
	case !transactional && g.state == protocol.GroupCompletingRebalance:
		code = protocol.RebalanceInProgress
	}
	return m, code
}

// checkFetch returns the error code for an OffsetFetch of a member, or None if the member is allowed to read the
// offsets. g can be nil.
func (g *group) checkFetch(c *protocol.OffsetFetch) protocol.Code {
	if g == nil || g.kind != protocol.GroupConsumer || c.Member == "" {
		return protocol.None
	}
	switch m := g.member(c.Member); {
	case m == nil:
		return protocol.UnknownMemberID
	case c.Epoch == m.epoch:
		return protocol.None
	case m.modern:
		return protocol.StaleMemberEpoch
	}
	return protocol.IllegalGeneration
}

// OffsetFetch returns the committed offsets that are replicated (API key 9).
func (co *Coordinator) OffsetFetch(c *protocol.OffsetFetch, req protocol.Request) {
	body := &protocol.OffsetFetchReply{}
	if req.Unserved != protocol.None {
		co.k.Reply(req, req.Unserved, body)
		return
	}
	g := co.groupNamed(c.Group)
	if code := g.checkFetch(c); code != protocol.None {
		co.k.Reply(req, code, body)
		return
	}
	switch {
	case !c.All:
		body.Offsets = make([]protocol.FetchedOffset, len(c.Partitions))
		for i, tp := range c.Partitions {
			body.Offsets[i] = g.fetchedOffset(tp.Topic, tp.Partition, c.RequireStable)
			if code := co.cluster.Authorize(req.From, protocol.OpDescribe, protocol.OnTopic, tp.Topic, true); code != protocol.None {
				body.Offsets[i] = protocol.FetchedOffset{Topic: tp.Topic, Partition: tp.Partition, Code: code, Offset: -1, LeaderEpoch: -1}
			}
		}
	case g != nil:
		body.Offsets = lists.RemoveFunc(g.appendOffsets(nil, c.RequireStable), func(f protocol.FetchedOffset) bool { return !co.isDescribable(req.From, protocol.OnTopic, f.Topic) })
	}
	if c.RequireStable && g != nil && len(g.pending) > 0 {
		g.hideUnstable(body.Offsets)
	}
	co.k.Reply(req, protocol.None, body)
}

// fetchedOffset returns the group's committed offset for one partition, or offset -1 if it has none. g can be nil.
// The result is the last replicated commit. If the parameter newest is true, the result is the latest commit, and
// the coordinator delays its reply until that commit is replicated.
func (g *group) fetchedOffset(topic string, p protocol.Partition, newest bool) protocol.FetchedOffset {
	f := protocol.FetchedOffset{Topic: topic, Partition: p, Offset: -1, LeaderEpoch: -1}
	if g != nil {
		if i, ok := g.topicOffsets(topic); ok {
			if list := g.offsets[i].byPartition(newest); p >= 0 && int(p) < len(list) && list[p].there {
				list[p].copyTo(&f)
			}
		}
	}
	return f
}

func (c *committed) copyTo(f *protocol.FetchedOffset) {
	f.Offset, f.LeaderEpoch, f.Metadata = c.offset, c.leaderEpoch, c.metadata
}

// appendOffsets appends all committed offsets of the group to dst, ordered by topic and partition.
func (g *group) appendOffsets(dst []protocol.FetchedOffset, newest bool) []protocol.FetchedOffset {
	for _, t := range g.offsets {
		list := t.byPartition(newest)
		for p := range list {
			if c := &list[p]; c.there {
				f := protocol.FetchedOffset{Topic: t.name, Partition: protocol.Partition(p)}
				c.copyTo(&f)
				dst = append(dst, f)
			}
		}
	}
	return dst
}

// ForgetTopic removes a deleted topic from every group: its committed offsets, its offsets in open
// transactions, and its share state.
func (co *Coordinator) ForgetTopic(id protocol.TopicID, name string) {
	for _, g := range co.byID {
		if g == nil {
			continue
		}
		co.forgetShares(g, id)
		co.uninitializeTopic(g, id, 0)
		w, any := &co.writer, false
		w.begin()
		g.dropPending(func(o *pendingOffset) bool {
			if o.Topic == name {
				w.tombstone(g, name, o.Partition, int64(co.k.Wall()))
				any = true
			}
			return o.Topic == name
		})
		i, ok := g.topicOffsets(name)
		if ok {
			w.tombstones(g, g.offsets[i], int64(co.k.Wall()))
		}
		if !ok && !any {
			continue
		}
		co.touch(g.id)
		code := co.flushRecords(0, g)
		if log := co.cluster.Partition(g.log); code != protocol.None || log.HighWatermark < log.End {
			co.shards[g.log.Index()].lossy = true
		}
		if !ok {
			continue
		}
		t := g.offsets[i]
		g.offsets = lists.RemoveAt(g.offsets, i)
		co.forgetUnseen(g, func(o *unseenOffset) bool { return o.topic == name })
		for p := range t.partitions {
			if t.partitions[p].there {
				co.emit(protocol.Event{Kind: protocol.KindOffsetRemoved, Group: g.id, Topic: id, Partition: protocol.Partition(p)})
			}
		}
	}
}
