package cluster

import (
	"slices"

	"partita/engine/base/lists"
	"partita/engine/kafka/config"
	"partita/engine/kafka/protocol"
)

// shareSession holds the partitions that a member fetches from one broker, so that its requests need to list only
// the changes. A session exists only in the broker's memory.
type shareSession struct {
	group  protocol.GroupID
	member protocol.MemberID
	from   protocol.Session
	at     int32 // the session's broker; 0 means the leader of each partition
	epoch  int32 // the session epoch that the next request must carry
	parts  []place
}

// delayedShareFetch is a ShareFetch that waits for records.
type delayedShareFetch struct {
	id uint32
	protocol.Request
	group   protocol.GroupID
	member  protocol.MemberID
	parts   []place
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
func (e *Engine) shareSessionOf(req protocol.Request, groupName, name string, epoch int32, opens bool) (*group, *shareSession, protocol.Code) {
	g := e.groupNamed(groupName)
	if g == nil || g.kind != protocol.GroupShare {
		switch {
		case epoch != 0:
			return nil, nil, protocol.ShareSessionNotFound
		case !opens:
			return nil, nil, protocol.InvalidShareSessionEpoch
		}
		return nil, nil, protocol.GroupIDNotFound
	}
	i := lists.Index(len(e.shares.sessions), func(i int) bool {
		s := e.shares.sessions[i]
		return s.group == g.id && s.at == req.Broker && e.MemberName(s.member) == name
	})
	if epoch == 0 {
		m := g.member(name)
		switch {
		case !opens:
			return nil, nil, protocol.InvalidShareSessionEpoch
		case m == nil:
			return nil, nil, protocol.UnknownMemberID
		case i < 0:
			i = len(e.shares.sessions)
			e.shares.sessions = append(e.shares.sessions, nil)
		}
		e.shares.sessions[i] = &shareSession{group: g.id, member: m.id, from: req.From, at: req.Broker, epoch: 1}
		return g, e.shares.sessions[i], protocol.None
	}
	if i < 0 {
		return nil, nil, protocol.ShareSessionNotFound
	}
	s := e.shares.sessions[i]
	switch {
	case epoch == -1:
		e.shares.sessions = lists.RemoveAt(e.shares.sessions, i)
	case epoch != s.epoch:
		return nil, nil, protocol.InvalidShareSessionEpoch
	default:
		if s.epoch++; s.epoch < 0 {
			s.epoch = 1
		}
	}
	return g, s, protocol.None
}

// checkShareLeader returns None if a broker manages the share state of a partition, and otherwise the error for
// the request. A replaced leader gets an error even if it still acts as leader, because in Kafka the share
// coordinator fences its leader epoch.
func (e *Engine) checkShareLeader(broker int32, p *partition) protocol.Code {
	r, code := e.checkedLeader(broker, p, &protocol.FetchPart{})
	if code == protocol.None && r != nil && r != p.rep.main {
		return protocol.NotLeaderOrFollower
	}
	return code
}

// applyAcks applies the acknowledgements of a request. It returns one code for each partition, and the state
// writes that the reply must wait for.
func (e *Engine) applyAcks(from protocol.Session, g *group, s *shareSession, parts []protocol.SharePart) (codes []protocol.Code, writes []shareWrite) {
	codes = make([]protocol.Code, len(parts))
	for i := range parts {
		part := &parts[i]
		p := e.partitionAt(part.Topic, part.Partition)
		if p == nil {
			codes[i] = protocol.UnknownTopicOrPartition
			continue
		}
		if codes[i] = e.checkShareLeader(s.at, p); codes[i] != protocol.None || len(part.Acks) == 0 {
			continue
		}
		if codes[i] = e.checkReadAccess(from, part.Topic); codes[i] != protocol.None {
			continue
		}
		at := placeOf(part.Topic, part.Partition)
		log := e.shareLog(g, at)
		if !e.canWriteShareState(p, log) {
			codes[i] = protocol.CoordinatorNotAvailable
			continue
		}
		sp := e.shareOf(g, at, p)
		if sp == nil {
			codes[i] = protocol.UnknownTopicOrPartition
			continue
		}
		if codes[i] = e.acknowledge(g, sp, s.member, part.Acks); codes[i] == protocol.None {
			writes = append(writes, shareWrite{log.index, log.End, i})
		}
	}
	return codes, writes
}

// closeShares runs when a share session closes. It releases the records that the member has acquired from the
// session's broker.
func (e *Engine) closeShares(g *group, s *shareSession) {
	for _, sp := range g.shares {
		if p := e.partitionAt(sp.at.topic(), sp.at.partition()); p != nil && slices.Contains(s.parts, sp.at) && e.checkShareLeader(s.at, p) == protocol.None {
			e.followLeader(g, sp, p)
			e.releaseMemberRecords(g, sp, s.member)
		}
	}
}

// endShares drops the delayed ShareFetches of a closed connection and closes its share sessions. The callback
// selects the brokers that notice the closed connection. Kafka's ShareSessionCache does this in its
// ConnectionDisconnectListener.
func (e *Engine) endShares(from protocol.Session, notices func(broker int32) bool) {
	for i := len(e.shares.delayed) - 1; i >= 0; i-- {
		if f := &e.shares.delayed[i]; f.From == from && notices(f.Broker) {
			e.completeShareFetch(i, false)
		}
	}
	for i := 0; i < len(e.shares.sessions); {
		s := e.shares.sessions[i]
		if s.from != from || !notices(s.at) {
			i++
			continue
		}
		e.shares.sessions = lists.RemoveAt(e.shares.sessions, i)
		if g := e.groupAt(s.group); g != nil {
			e.closeShares(g, s)
		}
	}
}

func (h *handler) ShareAcknowledge(c *protocol.ShareAcknowledge, req protocol.Request) {
	e := (*Engine)(h)
	body := &protocol.ShareAcknowledgeReply{}
	g, s, code := e.shareSessionOf(req, c.Group, c.Member, c.SessionEpoch, false)
	if code != protocol.None {
		e.reply(req, code, body)
		return
	}
	body.LockTimeoutMs = int32(e.groupSetting(g.name, config.GroupShareLockMs))
	var writes []shareWrite
	body.Codes, writes = e.applyAcks(req.From, g, s, c.Parts)
	if c.SessionEpoch == -1 {
		e.closeShares(g, s)
	}
	e.replyShare(req, body, writes)
}

func (h *handler) ShareFetch(c *protocol.ShareFetch, req protocol.Request) {
	e := (*Engine)(h)
	g, s, code := e.shareSessionOf(req, c.Group, c.Member, c.SessionEpoch, true)
	if code == protocol.None && c.SessionEpoch == 0 && lists.Any(len(c.Parts), func(i int) bool { return len(c.Parts[i].Acks) > 0 }) {
		code = protocol.InvalidRequest
	}
	if code != protocol.None {
		e.reply(req, code, &protocol.ShareFetchReply{})
		return
	}
	minimum, maximum := e.fetchLimits(req, c.MinBytes, c.MaxBytes)
	f := delayedShareFetch{Request: req, group: g.id, member: s.member, limits: shareLimits{minimum, maximum, c.MaxRecords, c.BatchSize, c.Strict}}
	codes, writes := e.applyAcks(req.From, g, s, c.Parts)
	for i, code := range codes {
		part := &c.Parts[i]
		at := placeOf(part.Topic, part.Partition)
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
		e.closeShares(g, s)
		e.answerShare(g, &f, false)
		return
	}
	// Start at a different partition in each fetch, so that no partition starves.
	n := 0
	if len(s.parts) > 0 {
		n = int(s.epoch) % len(s.parts)
	}
	f.parts = append(slices.Clone(s.parts[n:]), s.parts[:n]...)
	if allDenied := e.refuseUnreadable(&f); allDenied || c.MaxWaitMs <= 0 || e.shareReady(g, &f) || e.lacksMemoryToWait(c) {
		e.answerShare(g, &f, true)
		return
	}
	f.ThrottleMs = 0 // the throttle time passes while the fetch waits
	e.shares.serial++
	f.id = e.shares.serial
	e.shares.delayed = append(e.shares.delayed, f)
	e.countShares(&f, 1)
	e.timers.set(timer{at: e.now.Plus(protocol.Time(c.MaxWaitMs)), kind: timerShareFetch, owner: f.id})
}

// refuseUnreadable sets an error for each partition that the client is not allowed to read, and removes it from
// the fetch. It reports whether every partition was refused. Each fetch checks all partitions of its share
// session, because a permission can be revoked at any time.
func (e *Engine) refuseUnreadable(f *delayedShareFetch) bool {
	had := len(f.parts)
	f.parts = lists.RemoveFunc(f.parts, func(x place) bool {
		code := e.checkReadAccess(f.From, x.topic())
		if code == protocol.None {
			return false
		}
		i := lists.Index(len(f.answers), func(i int) bool { return placeOf(f.answers[i].Topic, f.answers[i].Partition) == x })
		if i < 0 {
			i, f.answers = len(f.answers), append(f.answers, protocol.SharedPart{Topic: x.topic(), Partition: x.partition()})
		}
		f.answers[i].Code = code
		return true
	})
	return had > 0 && len(f.parts) == 0
}

// forgetShareSessions removes the share sessions of a deleted group.
func (e *Engine) forgetShareSessions(id protocol.GroupID) {
	e.shares.sessions = lists.RemoveFunc(e.shares.sessions, func(s *shareSession) bool { return s.group == id })
}

// withoutForgotten returns the given partitions, except the partitions that the request removes from the share session.
func withoutForgotten(parts []place, forget []protocol.OwnedTopic) []place {
	if len(forget) == 0 {
		return parts
	}
	gone := placesOf(forget)
	var left []place
	for _, x := range parts {
		if !slices.Contains(gone, x) {
			left = append(left, x)
		}
	}
	return left
}

func (e *Engine) countShares(f *delayedShareFetch, by int32) {
	for _, x := range f.parts {
		if p := e.partitionAt(x.topic(), x.partition()); p != nil {
			p.waiting += by
		}
	}
}

// readShare reads a partition for a share group, starting at the first record that a member could acquire.
func (e *Engine) readShare(broker int32, g *group, at place, limit int64, first bool) (*sharePartition, protocol.FetchedPart) {
	p := e.partitionAt(at.topic(), at.partition())
	if p == nil {
		return nil, protocol.FetchedPart{Code: protocol.UnknownTopicOrPartition}
	}
	if code := e.checkShareLeader(broker, p); code != protocol.None {
		return nil, protocol.FetchedPart{Code: code}
	}
	sp := e.shareOf(g, at, p)
	if sp == nil {
		return nil, protocol.FetchedPart{Code: protocol.OffsetNotAvailable}
	}
	from := sp.next()
	if from == sp.end() && len(sp.records) >= e.shareLocks(g) {
		return sp, protocol.FetchedPart{}
	}
	return sp, e.readPart(broker, &protocol.FetchPart{Topic: at.topic(), Partition: at.partition(), Offset: from, MaxBytes: int32(limit)}, limit, first,
		e.groupSetting(g.name, config.GroupShareIsolation) == config.Committed, "")
}

// shareReady reports whether a ShareFetch can be answered now, because minBytes are available or a partition has
// an error.
func (e *Engine) shareReady(g *group, f *delayedShareFetch) bool {
	size := 0
	for _, x := range f.parts {
		_, part := e.readShare(f.Broker, g, x, int64(f.limits.maxBytes), true)
		if size += len(part.Records); part.Code != protocol.None || size > 0 && size >= int(f.limits.minBytes) {
			return true
		}
	}
	return f.limits.minBytes <= 0
}

// answerShare replies to a ShareFetch. If the last parameter is true, it first acquires the available records.
func (e *Engine) answerShare(g *group, f *delayedShareFetch, fetch bool) {
	body := &protocol.ShareFetchReply{Parts: slices.Clone(f.answers), LockTimeoutMs: int32(e.groupSetting(g.name, config.GroupShareLockMs))}
	left, limits, any := min(int64(f.limits.maxBytes), e.admitShareFetch(&f.Request)), f.limits, false
	for _, x := range f.parts {
		if !fetch || left <= 0 || limits.maxRecords <= 0 {
			break
		}
		sp, read := e.readShare(f.Broker, g, x, left, !any)
		part := protocol.SharedPart{Topic: x.topic(), Partition: x.partition(), Code: read.Code}
		if sp != nil && len(read.Records) > 0 {
			part.Records, part.Acquired = e.acquire(g, sp, f.member, &read, limits)
			for _, a := range part.Acquired {
				limits.maxRecords -= int32(a.Last - a.First + 1)
			}
			left -= int64(len(part.Records))
		}
		if any = any || len(part.Acquired) > 0; part.Code == protocol.None && len(part.Acquired) == 0 {
			continue
		}
		i := lists.Index(len(body.Parts), func(i int) bool { return placeOf(body.Parts[i].Topic, body.Parts[i].Partition) == x })
		if i < 0 {
			body.Parts = append(body.Parts, part)
		} else {
			part.AckCode = body.Parts[i].AckCode
			body.Parts[i] = part
		}
	}
	e.meterShareFetch(f.Request, body)
	e.replyShare(f.Request, body, f.writes)
}

// wakeShares answers the delayed ShareFetches of a partition that can now complete. Index -1 means all partitions
// of the topic, and topic id 0 means all topics.
func (e *Engine) wakeShares(id protocol.TopicID, index protocol.Partition) {
	// A nested call returns at once, because the outer call scans all fetches again after each reply.
	if e.shares.waking || len(e.shares.delayed) == 0 {
		return
	}
	e.shares.waking = true
	defer func() { e.shares.waking = false }()
	single := id != 0 && index >= 0 // True while only one partition has changed.
	for i := 0; i < len(e.shares.delayed); i++ {
		f := &e.shares.delayed[i]
		looks := lists.Any(len(f.parts), func(i int) bool {
			return id == 0 || f.parts[i].topic() == id && (index < 0 || f.parts[i].partition() == index)
		})
		g := e.groupAt(f.group)
		if !looks || e.isPaused(f.Broker) {
			continue
		}
		if g != nil && single {
			if _, part := e.readShare(f.Broker, g, placeOf(id, index), 1, true); len(part.Records) == 0 && part.Code == protocol.None {
				continue
			}
		}
		if g == nil || e.shareReady(g, f) {
			e.completeShareFetch(i, true)
			single = false
			i = -1 // restart the scan: a reply can change records that other fetches wait for
		}
	}
}

func (e *Engine) completeShareFetch(i int, answer bool) {
	f := e.shares.delayed[i]
	e.countShares(&f, -1)
	e.shares.delayed = append(e.shares.delayed[:i:i], e.shares.delayed[i+1:]...)
	if !answer {
		return
	}
	if g := e.groupAt(f.group); g != nil {
		e.answerShare(g, &f, true)
	} else { // the group was deleted while the fetch waited
		e.reply(f.Request, protocol.GroupIDNotFound, &protocol.ShareFetchReply{})
	}
}

func (e *Engine) shareTimedOut(id uint32) {
	e.completeShareFetch(e.delayedShareFetchAt(id), true)
}

// delayedShareFetchAt returns the index of the delayed ShareFetch with that id, or -1 if it was already answered.
func (e *Engine) delayedShareFetchAt(id uint32) int {
	return lists.Index(len(e.shares.delayed), func(i int) bool { return e.shares.delayed[i].id == id })
}

// dropShares removes the share sessions of a broker whose process has ended, and fails its delayed ShareFetches.
func (e *Engine) dropShares(broker int32) {
	e.shares.sessions = lists.RemoveFunc(e.shares.sessions, func(s *shareSession) bool { return s.at == broker })
	for i := len(e.shares.delayed) - 1; i >= 0; i-- {
		if f := e.shares.delayed[i]; f.Broker == broker {
			e.completeShareFetch(i, false)
			e.reply(f.Request, protocol.NetworkException, nil)
		}
	}
}
