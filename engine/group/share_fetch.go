package group

import (
	"slices"

	"partita/engine/base/lists"
	"partita/engine/kafka/config"
	"partita/engine/kafka/protocol"
	"partita/engine/kernel"
)

// shareSession holds the partitions that a member fetches from one broker, so that its requests need to list only
// the changes. A session exists only in the broker's memory.
type shareSession struct {
	group  protocol.GroupID
	member protocol.MemberID
	from   protocol.Session
	at     int32 // the session's broker; 0 means the leader of each partition
	epoch  int32 // the session epoch that the next request must carry
	parts  []PartitionID
}

// delayedShareFetch is a ShareFetch that waits for records.
type delayedShareFetch struct {
	id uint32
	protocol.Request
	group   protocol.GroupID
	member  protocol.MemberID
	parts   []PartitionID
	answers []protocol.SharedPart // results of the acknowledgements in the request
	writes  []shareWrite          // state writes that must be replicated before the reply is sent
	limits  shareLimits
}

// shareLimits holds the size limits of a ShareFetch request.
type shareLimits struct {
	minBytes, maxBytes, maxRecords, batchSize int32
	strict                                    bool
}

// shareSessionOf opens (epoch 0), closes (epoch -1) or finds a share session. The errors GroupIDNotFound and
// UnknownMemberID differ from Kafka, where the partition leader does not check group membership.
func (co *Coordinator) shareSessionOf(req protocol.Request, groupName, name string, epoch int32, opens bool) (*group, *shareSession, protocol.Code) {
	g := co.groupNamed(groupName)
	if g == nil || g.kind != protocol.GroupShare {
		switch {
		case epoch != 0:
			return nil, nil, protocol.ShareSessionNotFound
		case !opens:
			return nil, nil, protocol.InvalidShareSessionEpoch
		}
		return nil, nil, protocol.GroupIDNotFound
	}
	i := lists.Index(len(co.shares.sessions), func(i int) bool {
		s := co.shares.sessions[i]
		return s.group == g.id && s.at == req.Broker && co.MemberName(s.member) == name
	})
	if epoch == 0 {
		m := g.member(name)
		switch {
		case !opens:
			return nil, nil, protocol.InvalidShareSessionEpoch
		case m == nil:
			return nil, nil, protocol.UnknownMemberID
		case co.cluster.RefuseShareState():
			return nil, nil, protocol.CoordinatorNotAvailable
		case i < 0:
			i = len(co.shares.sessions)
			co.shares.sessions = append(co.shares.sessions, nil)
		}
		co.shares.sessions[i] = &shareSession{group: g.id, member: m.id, from: req.From, at: req.Broker, epoch: 1}
		return g, co.shares.sessions[i], protocol.None
	}
	if i < 0 {
		return nil, nil, protocol.ShareSessionNotFound
	}
	s := co.shares.sessions[i]
	switch {
	case epoch == -1:
		co.shares.sessions = lists.RemoveAt(co.shares.sessions, i)
	case epoch != s.epoch:
		return nil, nil, protocol.InvalidShareSessionEpoch
	default:
		if s.epoch++; s.epoch < 0 {
			s.epoch = 1
		}
	}
	return g, s, protocol.None
}

// applyAcks applies the acknowledgements of a request. It returns one code for each partition, and the state
// writes that the reply must wait for.
func (co *Coordinator) applyAcks(from protocol.Session, g *group, s *shareSession, parts []protocol.SharePart) (codes []protocol.Code, writes []shareWrite) {
	codes = make([]protocol.Code, len(parts))
	for i := range parts {
		part := &parts[i]
		at := PartitionIDOf(part.Topic, part.Partition)
		if codes[i] = co.cluster.CheckLeader(s.at, at); codes[i] != protocol.None || len(part.Acks) == 0 {
			continue
		}
		if codes[i] = co.checkReadAccess(from, part.Topic); codes[i] != protocol.None {
			continue
		}
		p, log := co.cluster.Partition(at), co.shareLog(g, at)
		if !co.canWriteShareState(p, log) {
			codes[i] = protocol.CoordinatorNotAvailable
			continue
		}
		sp := co.shareOf(g, at, p)
		if sp == nil {
			codes[i] = protocol.UnknownTopicOrPartition
			continue
		}
		if codes[i] = co.acknowledge(g, sp, s.member, part.Acks); codes[i] == protocol.None {
			writes = append(writes, shareWrite{log.ID.Index(), log.End, i})
		}
	}
	return codes, writes
}

// closeShares runs when a share session closes. It releases the records that the member has acquired from the
// session's broker.
func (co *Coordinator) closeShares(g *group, s *shareSession) {
	for _, sp := range g.shares {
		if slices.Contains(s.parts, sp.at) && co.cluster.CheckLeader(s.at, sp.at) == protocol.None {
			co.followLeader(g, sp, co.cluster.Partition(sp.at))
			co.releaseMemberRecords(g, sp, s.member)
		}
	}
}

// endShares drops the delayed ShareFetches of a closed connection and closes its share sessions. The callback
// selects the brokers that notice the closed connection. Kafka's ShareSessionCache does this in its
// ConnectionDisconnectListener.
func (co *Coordinator) endShares(from protocol.Session, notices func(broker int32) bool) {
	for i := len(co.shares.delayed) - 1; i >= 0; i-- {
		if f := &co.shares.delayed[i]; f.From == from && notices(f.Broker) {
			co.completeShareFetch(i, false)
		}
	}
	for i := 0; i < len(co.shares.sessions); {
		s := co.shares.sessions[i]
		if s.from != from || !notices(s.at) {
			i++
			continue
		}
		co.shares.sessions = lists.RemoveAt(co.shares.sessions, i)
		if g := co.groupAt(s.group); g != nil {
			co.closeShares(g, s)
		}
	}
}

// ShareAcknowledge applies acknowledgements. The reply waits until they are replicated (API key 79).
func (co *Coordinator) ShareAcknowledge(c *protocol.ShareAcknowledge, req protocol.Request) {
	body := &protocol.ShareAcknowledgeReply{}
	g, s, code := co.shareSessionOf(req, c.Group, c.Member, c.SessionEpoch, false)
	if code != protocol.None {
		co.k.Reply(req, code, body)
		return
	}
	body.LockTimeoutMs = int32(co.groupSetting(g.name, config.GroupShareLockMs))
	var writes []shareWrite
	body.Codes, writes = co.applyAcks(req.From, g, s, c.Parts)
	if c.SessionEpoch == -1 {
		co.closeShares(g, s)
	}
	co.replyShare(req, body, writes)
}

// ShareFetch applies acknowledgements and acquires records, or waits for records (API key 78).
func (co *Coordinator) ShareFetch(c *protocol.ShareFetch, req protocol.Request) {
	g, s, code := co.shareSessionOf(req, c.Group, c.Member, c.SessionEpoch, true)
	if code == protocol.None && c.SessionEpoch == 0 && lists.Any(len(c.Parts), func(i int) bool { return len(c.Parts[i].Acks) > 0 }) {
		code = protocol.InvalidRequest
	}
	if code != protocol.None {
		co.k.Reply(req, code, &protocol.ShareFetchReply{})
		return
	}
	minimum, maximum := co.cluster.FetchLimits(req, c.MinBytes, c.MaxBytes)
	f := delayedShareFetch{Request: req, group: g.id, member: s.member, limits: shareLimits{minimum, maximum, c.MaxRecords, c.BatchSize, c.Strict}}
	codes, writes := co.applyAcks(req.From, g, s, c.Parts)
	for i, code := range codes {
		part := &c.Parts[i]
		at := PartitionIDOf(part.Topic, part.Partition)
		if len(part.Acks) > 0 {
			if len(writes) > 0 && writes[0].part == i {
				f.writes, writes = append(f.writes, shareWrite{writes[0].log, writes[0].end, len(f.answers)}), writes[1:]
			}
			f.answers = append(f.answers, protocol.SharedPart{Topic: part.Topic, Partition: part.Partition, AckCode: code})
		} else if code != protocol.None {
			f.answers = append(f.answers, protocol.SharedPart{Topic: part.Topic, Partition: part.Partition, Code: code})
		}
		if !slices.Contains(s.parts, at) { // add the partition even if this broker has no metadata for it yet
			s.parts = append(slices.Clip(s.parts), at)
		}
	}
	s.parts = withoutForgotten(s.parts, c.Forget)
	if c.SessionEpoch == -1 {
		co.closeShares(g, s)
		co.answerShare(g, &f, false)
		return
	}
	// Start at a different partition in each fetch, so that no partition starves.
	n := 0
	if len(s.parts) > 0 {
		n = int(s.epoch) % len(s.parts)
	}
	f.parts = append(slices.Clone(s.parts[n:]), s.parts[:n]...)
	if allDenied := co.refuseUnreadable(&f); allDenied || c.MaxWaitMs <= 0 || co.shareReady(g, &f) || co.k.Memory.LacksToWait(c) {
		co.answerShare(g, &f, true)
		return
	}
	f.ThrottleMs = 0 // the throttle time passes while the fetch waits
	co.shares.serial++
	f.id = co.shares.serial
	co.shares.delayed = append(co.shares.delayed, f)
	co.countShares(&f, 1)
	co.k.Timers.Set(kernel.Timer{At: co.k.Now.Plus(protocol.Time(c.MaxWaitMs)), Kind: timerShareFetch, Owner: f.id})
}

// refuseUnreadable sets an error for each partition that the client is not allowed to read, and removes it from
// the fetch. It reports whether every partition was refused. Each fetch checks all partitions of its share
// session, because a permission can be revoked at any time.
func (co *Coordinator) refuseUnreadable(f *delayedShareFetch) bool {
	had := len(f.parts)
	f.parts = lists.RemoveFunc(f.parts, func(x PartitionID) bool {
		code := co.checkReadAccess(f.From, x.Topic())
		if code == protocol.None {
			return false
		}
		i := lists.Index(len(f.answers), func(i int) bool { return PartitionIDOf(f.answers[i].Topic, f.answers[i].Partition) == x })
		if i < 0 {
			i, f.answers = len(f.answers), append(f.answers, protocol.SharedPart{Topic: x.Topic(), Partition: x.Index()})
		}
		f.answers[i].Code = code
		return true
	})
	return had > 0 && len(f.parts) == 0
}

// forgetShareSessions removes the share sessions of a deleted group.
func (co *Coordinator) forgetShareSessions(id protocol.GroupID) {
	co.shares.sessions = lists.RemoveFunc(co.shares.sessions, func(s *shareSession) bool { return s.group == id })
}

// withoutForgotten returns the given partitions, except the partitions that the request removes from the share session.
func withoutForgotten(parts []PartitionID, forget []protocol.OwnedTopic) []PartitionID {
	if len(forget) == 0 {
		return parts
	}
	gone := partitionsOf(forget)
	var left []PartitionID
	for _, x := range parts {
		if !slices.Contains(gone, x) {
			left = append(left, x)
		}
	}
	return left
}

func (co *Coordinator) countShares(f *delayedShareFetch, by int32) {
	for _, x := range f.parts {
		co.cluster.Watch(x, by)
	}
}

// readShare reads a partition for a share group, starting at the first record that a member could acquire.
func (co *Coordinator) readShare(broker int32, g *group, at PartitionID, limit int64, first bool) (*sharePartition, protocol.FetchedPart) {
	if code := co.cluster.CheckLeader(broker, at); code != protocol.None {
		return nil, protocol.FetchedPart{Code: code}
	}
	sp := co.shareOf(g, at, co.cluster.Partition(at))
	if sp == nil {
		return nil, protocol.FetchedPart{Code: protocol.OffsetNotAvailable}
	}
	from := sp.next()
	if from == sp.end() && len(sp.records) >= co.shareLocks(g) {
		return sp, protocol.FetchedPart{}
	}
	return sp, co.cluster.Fetch(broker, protocol.FetchPart{Topic: at.Topic(), Partition: at.Index(), Offset: from, MaxBytes: int32(limit)}, first,
		co.groupSetting(g.name, config.GroupShareIsolation) == config.Committed)
}

// shareReady reports whether a ShareFetch can be answered now, because minBytes are available or a partition has
// an error.
func (co *Coordinator) shareReady(g *group, f *delayedShareFetch) bool {
	size := 0
	for _, x := range f.parts {
		_, part := co.readShare(f.Broker, g, x, int64(f.limits.maxBytes), true)
		if size += len(part.Records); part.Code != protocol.None || size > 0 && size >= int(f.limits.minBytes) {
			return true
		}
	}
	return f.limits.minBytes <= 0
}

// answerShare replies to a ShareFetch. If the last parameter is true, it first acquires the available records.
func (co *Coordinator) answerShare(g *group, f *delayedShareFetch, fetch bool) {
	body := &protocol.ShareFetchReply{Parts: slices.Clone(f.answers), LockTimeoutMs: int32(co.groupSetting(g.name, config.GroupShareLockMs))}
	left, throttleMs := co.cluster.AdmitFetch(f.Request)
	left, f.ThrottleMs = min(left, int64(f.limits.maxBytes)), throttleMs
	limits, any := f.limits, false
	for _, x := range f.parts {
		if !fetch || left <= 0 || limits.maxRecords <= 0 {
			break
		}
		sp, read := co.readShare(f.Broker, g, x, left, !any)
		part := protocol.SharedPart{Topic: x.Topic(), Partition: x.Index(), Code: read.Code}
		if sp != nil && len(read.Records) > 0 {
			part.Records, part.Acquired = co.acquire(g, sp, f.member, &read, limits)
			for _, a := range part.Acquired {
				limits.maxRecords -= int32(a.Last - a.First + 1)
			}
			left -= int64(len(part.Records))
		}
		if any = any || len(part.Acquired) > 0; part.Code == protocol.None && len(part.Acquired) == 0 {
			continue
		}
		i := lists.Index(len(body.Parts), func(i int) bool { return PartitionIDOf(body.Parts[i].Topic, body.Parts[i].Partition) == x })
		if i < 0 {
			body.Parts = append(body.Parts, part)
		} else {
			part.AckCode = body.Parts[i].AckCode
			body.Parts[i] = part
		}
	}
	co.cluster.RecordFetch(f.Request, body)
	co.replyShare(f.Request, body, f.writes)
}

// WakeShareFetches answers the delayed ShareFetches of a partition that can now complete. Index -1 means all partitions
// of the topic, and topic id 0 means all topics.
func (co *Coordinator) WakeShareFetches(id protocol.TopicID, index protocol.Partition) {
	// A nested call returns at once, because the outer call scans all fetches again after each reply.
	if co.shares.waking || len(co.shares.delayed) == 0 {
		return
	}
	co.shares.waking = true
	defer func() { co.shares.waking = false }()
	single := id != 0 && index >= 0 // True while only one partition has changed.
	for i := 0; i < len(co.shares.delayed); i++ {
		f := &co.shares.delayed[i]
		looks := lists.Any(len(f.parts), func(i int) bool {
			return id == 0 || f.parts[i].Topic() == id && (index < 0 || f.parts[i].Index() == index)
		})
		g := co.groupAt(f.group)
		if !looks || co.cluster.IsPaused(f.Broker) {
			continue
		}
		if g != nil && single {
			if _, part := co.readShare(f.Broker, g, PartitionIDOf(id, index), 1, true); len(part.Records) == 0 && part.Code == protocol.None {
				continue
			}
		}
		if g == nil || co.shareReady(g, f) {
			co.completeShareFetch(i, true)
			single = false
			i = -1 // restart the scan: a reply can change records that other fetches wait for
		}
	}
}

func (co *Coordinator) completeShareFetch(i int, answer bool) {
	f := co.shares.delayed[i]
	co.countShares(&f, -1)
	co.shares.delayed = append(co.shares.delayed[:i:i], co.shares.delayed[i+1:]...)
	if !answer {
		return
	}
	if g := co.groupAt(f.group); g != nil {
		co.answerShare(g, &f, true)
	} else { // the group was deleted while the fetch waited
		co.k.Reply(f.Request, protocol.GroupIDNotFound, &protocol.ShareFetchReply{})
	}
}

// delayedShareFetchAt returns the index of the delayed ShareFetch with that id, or -1 if it was already answered.
func (co *Coordinator) delayedShareFetchAt(id uint32) int {
	return lists.Index(len(co.shares.delayed), func(i int) bool { return co.shares.delayed[i].id == id })
}

// DropBroker removes the share sessions of a broker whose process has ended, and fails its delayed ShareFetches.
func (co *Coordinator) DropBroker(broker int32) {
	co.shares.sessions = lists.RemoveFunc(co.shares.sessions, func(s *shareSession) bool { return s.at == broker })
	for i := len(co.shares.delayed) - 1; i >= 0; i-- {
		if f := co.shares.delayed[i]; f.Broker == broker {
			co.completeShareFetch(i, false)
			co.k.Reply(f.Request, protocol.NetworkException, nil)
		}
	}
}

// checkReadAccess returns TopicAuthorizationFailed if the session is not allowed to read the topic.
func (co *Coordinator) checkReadAccess(from protocol.Session, id protocol.TopicID) protocol.Code {
	if name := co.topicName(id); name != "" {
		return co.cluster.Authorize(from, protocol.OpRead, protocol.OnTopic, name, true)
	}
	return protocol.None
}
