package ledger

import (
	"cmp"

	"partita/engine/base/lists"
	"partita/engine/kafka/assignor"
	"partita/engine/kafka/protocol"
	"partita/engine/sim/rebalance"
)

// This file passes what the brokers see, and what consumers tell, to the history of each group.

// GroupHistory returns the history of a group, for reading only. It returns nil for an unknown group. A share
// group's history is empty.
func (l *Ledger) GroupHistory(group string) *rebalance.History {
	if g := l.groupNamed(group); g != nil {
		return &g.history
	}
	return nil
}

// IsShown reports whether a presenter shows a rebalance with this number; see Ledger.ShowsRebalance.
func (l *Ledger) IsShown(number int32) bool {
	return l.ShowsRebalance != nil && l.ShowsRebalance(number)
}

// NoteStop tells the history of a group what has happened to the process of a simulated consumer or a tab. See
// rebalance.History.Stop.
func (l *Ledger) NoteStop(group, name string, state rebalance.State) {
	if g := l.groupNamed(group); g != nil {
		g.history.Stop(l.source(), name, state)
		l.updateGroupBytes(g)
	}
}

// RenameTab replaces the name of a tab in the histories of all groups. See rebalance.History.Rename.
func (l *Ledger) RenameTab(name, to string) {
	for _, g := range l.groups {
		if g != nil {
			g.history.Rename(name, to)
		}
	}
}

// awaitedReply is a Heartbeat or an OffsetFetch during a rebalance, or a request of an expelled member. Its reply
// matters to the group's history. A slow broker replies later.
type awaitedReply struct {
	to                   protocol.Session
	token                protocol.Token
	group, member        string
	isExpelled, isCommit bool
}

// maxAwaitedReplies limits Ledger.awaited. A broker that crashes never replies, so the oldest entry is dropped.
const maxAwaitedReplies = 256

// BeginRequest must be called before a broker handles a client's request.
func (l *Ledger) BeginRequest(from protocol.Session, token protocol.Token, cmd protocol.Command) {
	switch cmd := cmd.(type) {
	case *protocol.Produce:
		l.outside.producers = l.outside.producers || from >= protocol.ExternalSessions
	case *protocol.SyncGroup:
		if view, ok := l.engine.Group(cmd.Group); ok && (view.Kind == protocol.GroupConsumer || view.Generation == cmd.Generation && view.State != protocol.GroupPreparingRebalance) {
			l.groupAt(view.ID).history.Sync(l.source(), cmd.Member)
		}
	case *protocol.JoinGroup: // A KIP-848 group has no event for the request of a classic member.
		if view, _ := l.engine.Group(cmd.Group); view.Kind == protocol.GroupConsumer && len(cmd.Protocols) > 0 {
			s, _ := assignor.ParseSubscription(cmd.Protocols[0].Metadata)
			l.groupAt(view.ID).history.RejoinClassic(l.source(), cmd.Member, l.keysOf(nil, s.Owned))
		}
	case *protocol.Heartbeat:
		l.await(awaitedReply{to: from, token: token, group: cmd.Group, member: cmd.Member}, true)
	case *protocol.ConsumerGroupHeartbeat:
		l.await(awaitedReply{to: from, token: token, group: cmd.Group, member: cmd.Member}, false)
	case *protocol.OffsetCommit:
		l.await(awaitedReply{to: from, token: token, group: cmd.Group, member: cmd.Member, isCommit: true}, false)
	case *protocol.OffsetFetch:
		if !cmd.All { // tools ask for all partitions
			l.await(awaitedReply{to: from, token: token, group: cmd.Group}, true)
		}
	}
	l.outside.producers = l.outside.producers || from >= protocol.WireSessions
	l.joiningTab = tabReader{id: from, name: joiningTabName(from, cmd)}
}

// EndRequest must be called after the ledger has got the events of a request.
func (l *Ledger) EndRequest() { l.joiningTab = tabReader{} }

// await notes a request of an expelled member. If inRebalance is true, it also notes any other request during a rebalance.
func (l *Ledger) await(a awaitedReply, inRebalance bool) {
	h := l.GroupHistory(a.group)
	if h == nil {
		return
	}
	expelled := h.ExpelledID(a.member)
	if a.isExpelled = expelled != ""; a.isExpelled || inRebalance && h.IsOpen() {
		a.group, a.member = h.Group, cmp.Or(expelled, h.KnownID(a.member)) // Do not keep the request's memory.
		l.awaited = append(l.awaited[max(0, len(l.awaited)+1-maxAwaitedReplies):], a)
	}
}

// refusalOf returns the error with which a reply tells a consumer that it is no member, or None.
func refusalOf(r *protocol.Reply) protocol.Code {
	code := r.Code
	if body, ok := r.Body.(*protocol.OffsetCommitReply); ok && code == protocol.None && len(body.Codes) > 0 {
		code = body.Codes[0]
	}
	switch code {
	case protocol.UnknownMemberID, protocol.IllegalGeneration, protocol.FencedMemberEpoch, protocol.StaleMemberEpoch:
		return code
	}
	return protocol.None
}

// NoteReply passes a reply to its group's history, if that history awaits it.
func (l *Ledger) NoteReply(r *protocol.Reply) {
	i := lists.Index(len(l.awaited), func(i int) bool { return l.awaited[i].to == r.To && l.awaited[i].token == r.Token })
	if i < 0 {
		return
	}
	a := l.awaited[i]
	l.awaited = lists.RemoveAt(l.awaited, i)
	g := l.groupNamed(a.group)
	if g == nil {
		return
	}
	if code := refusalOf(r); a.isExpelled && code != protocol.None {
		g.history.Refused(l.source(), a.member, code, a.isCommit)
	} else if r.Code == protocol.RebalanceInProgress {
		g.history.Told(l.source(), a.member)
	} else if body, ok := r.Body.(*protocol.OffsetFetchReply); ok && r.Code == protocol.None {
		var offsets []rebalance.Committed
		for i := range body.Offsets {
			o := &body.Offsets[i]
			if t, ok := l.engine.Topic(o.Topic); ok && o.Code == protocol.None {
				offsets = append(offsets, rebalance.Committed{Key: rebalance.Key{Topic: t.ID, Partition: o.Partition}, Offset: o.Offset})
			}
		}
		g.history.OffsetsFetched(l.source(), kindOf(r.To), offsets)
	}
	l.updateGroupBytes(g)
}

func kindOf(s protocol.Session) rebalance.Kind {
	switch {
	case s >= protocol.WireSessions:
		return rebalance.Client
	case s >= protocol.ExternalSessions:
		return rebalance.Tab
	}
	return rebalance.Simulated
}

// noteGroupEvent handles an event of a group. The members' names must be known by now.
func (l *Ledger) noteGroupEvent(ev *protocol.Event) {
	g := l.groupAt(ev.Group)
	if g == nil {
		return
	}
	h, c := &g.history, l.source()
	if ev.Kind == protocol.KindOffsetCommitted { // the only frequent event
		h.Event(c, ev)
		return
	}
	if ev.Kind == protocol.KindAssigned {
		l.forgetLagOfNewOwner(g, ev)
	}
	if view, _ := l.engine.Group(g.name); view.Kind == protocol.GroupShare {
		return
	}
	switch ev.Kind {
	case protocol.KindMemberJoined, protocol.KindMemberReplaced:
		m := l.findMember(ev.Member)
		state := stateAtJoin(m, h.Consumer(m.name))
		h.Join(c, ev.Member, string(ev.Bytes), m.name, kindOf(m.session), protocol.MemberID(ev.Aux))
		h.Stop(c, m.name, state)
	case protocol.KindMemberRejoined:
		s, _ := assignor.ParseSubscription(l.engine.Subscription(ev.Group, ev.Member)) // a malformed subscription keeps nothing
		h.Rejoin(c, ev.Member, l.keysOf(nil, s.Owned))                                 // KIP-429
	case protocol.KindMemberRemoved:
		if m := l.findMember(ev.Member); m != nil {
			h.Expel(c, ev.Member, protocol.Removal(ev.Aux), m.sessionMs)
		}
	case protocol.KindAssigned:
		h.Assign(c, ev.Member, l.keysOf(h, l.Assigned(ev.Bytes)))
	case protocol.KindReconciling:
		h.Revoke(c, ev.Member, l.keysOf(nil, l.Assigned(ev.Bytes)))
	case protocol.KindRevoked:
		h.Revoked(c, ev.Member, l.keysOf(nil, l.Assigned(ev.Bytes)))
	default:
		h.Event(c, ev)
	}
	l.updateGroupBytes(g)
}

// stateAtJoin returns the state of the process whose request to join has just arrived. A simulated process can have
// stopped while the request was on its way.
func stateAtJoin(m *memberName, known *rebalance.Consumer) rebalance.State {
	switch {
	case kindOf(m.session) != rebalance.Simulated:
		return rebalance.Running
	case m.consumer == nil || m.consumer.Session != m.session || m.consumer.Process.HasEnded():
		if known != nil && known.Static && known.State == rebalance.Closed {
			return rebalance.Closed
		}
		return rebalance.Crashed
	case !m.consumer.Process.IsRunning():
		return rebalance.Frozen
	}
	return rebalance.Running
}

// forgetLagOfNewOwner restarts the lag trend of the partitions that a member gains. Lag that built up without a
// reader is not the new owner's fault.
func (l *Ledger) forgetLagOfNewOwner(g *groupLedger, ev *protocol.Event) {
	for _, k := range l.keysOf(nil, l.Assigned(ev.Bytes)) {
		if p, a := g.history.Partition(k), g.find(k.Topic, k.Partition); a != nil && (p == nil || p.Owner != ev.Member) {
			a.progress = progress{}
		}
	}
}

// keysOf returns the keys of partitions. If h is not nil, it also adds their topics to that history.
func (l *Ledger) keysOf(h *rebalance.History, list []assignor.TopicPartitions) (keys []rebalance.Key) {
	for _, given := range list {
		t, _ := l.engine.Topic(given.Topic)
		if h != nil {
			h.AddTopic(t.ID, t.Name, int(t.Partitions))
		}
		for _, p := range given.Partitions {
			keys = append(keys, rebalance.Key{Topic: t.ID, Partition: protocol.Partition(p)})
		}
	}
	return keys
}

// historySource is a ledger as a rebalance.Cluster.
type historySource Ledger

func (l *Ledger) source() *historySource { return (*historySource)(l) }

func (s *historySource) Now() protocol.Time { return *s.now }

func (s *historySource) IsShown(number int32) bool { return (*Ledger)(s).IsShown(number) }

func (s *historySource) Group(name string) (settled bool, p rebalance.Protocol) {
	view, _ := s.engine.Group(name)
	return view.State == protocol.GroupStable || view.State == protocol.GroupEmpty, rebalance.ProtocolOf(view.Kind == protocol.GroupClassic, view.Protocol)
}

func (s *historySource) Settings(group string, member protocol.MemberID) rebalance.Settings {
	view, _ := s.engine.Group(group)
	m := s.engine.Member(view.ID, member)
	return rebalance.Settings{SessionTimeoutMs: m.SessionTimeoutMs, PollIntervalMs: m.RebalanceTimeoutMs, Static: m.Instance != "",
		Protocol: rebalance.MemberProtocol(!m.Modern, s.engine.Assignors(view.ID, m.Name))}
}

func (s *historySource) Offsets(group string, k rebalance.Key) (committed, end protocol.Offset) {
	committed = -1
	if a := (*Ledger)(s).groupNamed(group).find(k.Topic, k.Partition); a != nil {
		committed = a.committed
	}
	part, _ := s.engine.Partition(k.Topic, k.Partition)
	return committed, part.HighWatermark
}

func (s *historySource) Records(k rebalance.Key, first, end protocol.Offset) int64 {
	return (*Ledger)(s).withoutHidden(offsetRanges{}.add(first, end), k.Topic, k.Partition).count()
}
