package sim

import (
	"partita/engine/kafka/assignor"
	"partita/engine/kafka/protocol"
	"partita/engine/sim/rebalance"
)

// This file passes what the brokers see, and what consumers tell, to the history of each group.

// GroupHistory returns the history of a group, for reading only. It returns nil for an unknown group. A share
// group's history is empty.
func (w *World) GroupHistory(group string) *rebalance.History {
	if l := w.ledgerNamed(group); l != nil {
		return &l.history
	}
	return nil
}

// NoteStop tells the history of a group what has happened to the process of a simulated consumer or a tab. See
// rebalance.History.Stop.
func (w *World) NoteStop(group, name string, state rebalance.State) {
	if l := w.ledgerNamed(group); l != nil {
		l.history.Stop(w.source(), name, state)
		w.updateLedgerBytes(l)
	}
}

// request is the request that the cluster is handling.
type request struct {
	from  protocol.Session
	token protocol.Token
	cmd   protocol.Command
}

// apply lets a broker handle a client's request, and passes on the events and the replies.
func (w *World) apply(broker int32, from protocol.Session, token protocol.Token, cmd protocol.Command) {
	if sync, ok := cmd.(*protocol.SyncGroup); ok {
		if g, ok := w.engine.Group(sync.Group); ok && g.Generation == sync.Generation && g.State != protocol.GroupPreparingRebalance {
			w.ledgerAt(g.ID).history.Sync(w.source(), sync.Member)
		}
	}
	w.request = request{from, token, cmd}
	w.engine.ApplyTo(w.now, broker, from, token, cmd)
	w.handleReady()
	w.request = request{}
}

// noteGroupReply handles the immediate reply to the request in w.request.
func (w *World) noteGroupReply(r *protocol.Reply) {
	switch cmd := w.request.cmd.(type) {
	case *protocol.Heartbeat:
		if r.Code == protocol.RebalanceInProgress {
			w.ledgerNamed(cmd.Group).history.Told(w.source(), cmd.Member)
		}
	case *protocol.OffsetFetch:
		body, ok := r.Body.(*protocol.OffsetFetchReply)
		l := w.ledgerNamed(cmd.Group)
		if !ok || cmd.All || r.Code != protocol.None || l == nil || l.history.IsSettled() {
			return // tools ask for all partitions
		}
		var offsets []rebalance.Committed
		for i := range body.Offsets {
			o := &body.Offsets[i]
			if t, ok := w.engine.Topic(o.Topic); ok && o.Code == protocol.None {
				offsets = append(offsets, rebalance.Committed{Key: rebalance.Key{Topic: t.ID, Partition: o.Partition}, Offset: o.Offset})
			}
		}
		l.history.OffsetsFetched(w.source(), kindOf(r.To), offsets)
		w.updateLedgerBytes(l)
	}
}

func kindOf(s protocol.Session) rebalance.Kind {
	switch {
	case s >= WireBase:
		return rebalance.Client
	case s >= ExternalBase:
		return rebalance.Tab
	}
	return rebalance.Simulated
}

// noteGroupEvent handles an event of a group. The members' names must be known by now.
func (w *World) noteGroupEvent(ev *protocol.Event) {
	l := w.ledgerAt(ev.Group)
	if l == nil {
		return
	}
	h, c := &l.history, w.source()
	if ev.Kind == protocol.KindOffsetCommitted { // the only frequent event
		h.Event(c, ev)
		return
	}
	if ev.Kind == protocol.KindAssigned {
		w.forgetLagOfNewOwner(l, ev)
	}
	if g, _ := w.engine.Group(l.group); g.Kind == protocol.GroupShare {
		return
	}
	switch ev.Kind {
	case protocol.KindMemberJoined, protocol.KindMemberReplaced:
		m := w.findMember(ev.Member)
		h.Join(c, ev.Member, string(ev.Bytes), m.name, kindOf(m.session), protocol.MemberID(ev.Aux))
	case protocol.KindMemberRejoined:
		h.Rejoin(c, ev.Member, w.keptPartitions())
	case protocol.KindMemberRemoved:
		if m := w.findMember(ev.Member); m != nil {
			h.Expel(c, ev.Member, protocol.Removal(ev.Aux), m.sessionMs)
		}
	case protocol.KindAssigned:
		h.Assign(c, ev.Member, w.keysOf(h, w.Assigned(ev.Bytes)))
	case protocol.KindReconciling:
		h.Revoke(c, ev.Member, w.keysOf(nil, w.Assigned(ev.Bytes)))
	case protocol.KindRevoked:
		h.Revoked(c, ev.Member, w.keysOf(nil, w.Assigned(ev.Bytes)))
	default:
		h.Event(c, ev)
	}
	w.updateLedgerBytes(l)
}

// forgetLagOfNewOwner restarts the lag trend of the partitions that a member gains. Lag that built up without a
// reader is not the new owner's fault.
func (w *World) forgetLagOfNewOwner(l *ledger, ev *protocol.Event) {
	for _, k := range w.keysOf(nil, w.Assigned(ev.Bytes)) {
		if p, a := l.history.Partition(k), l.progressOf(k.Topic, k.Partition); a != nil && (p == nil || p.Owner != ev.Member) {
			*a = progress{}
		}
	}
}

// keptPartitions returns the partitions that the JoinGroup in w.request lists as owned (KIP-429).
func (w *World) keptPartitions() []rebalance.Key {
	join, ok := w.request.cmd.(*protocol.JoinGroup)
	if !ok || len(join.Protocols) == 0 {
		return nil
	}
	s, _ := assignor.ParseSubscription(join.Protocols[0].Metadata) // a malformed subscription keeps nothing
	return w.keysOf(nil, s.Owned)
}

// keysOf returns the keys of partitions. If h is not nil, it also adds their topics to that history.
func (w *World) keysOf(h *rebalance.History, list []assignor.TopicPartitions) (keys []rebalance.Key) {
	for _, given := range list {
		t, _ := w.engine.Topic(given.Topic)
		if h != nil {
			h.AddTopic(t.ID, t.Name, int(t.Partitions))
		}
		for _, p := range given.Partitions {
			keys = append(keys, rebalance.Key{Topic: t.ID, Partition: protocol.Partition(p)})
		}
	}
	return keys
}

// historySource is a world as a rebalance.Cluster.
type historySource World

func (w *World) source() *historySource { return (*historySource)(w) }

func (s *historySource) Now() protocol.Time { return s.now }

func (s *historySource) Group(name string) (settled bool, p rebalance.Protocol) {
	g, _ := s.engine.Group(name)
	return g.State == protocol.GroupStable || g.State == protocol.GroupEmpty, rebalance.ProtocolOf(g.Kind == protocol.GroupClassic, g.Protocol)
}

func (s *historySource) SessionTimeoutMs(group string, member protocol.MemberID) int32 {
	g, _ := s.engine.Group(group)
	return s.engine.SessionTimeoutMs(g.ID, member)
}

func (s *historySource) Offsets(group string, k rebalance.Key) (committed, end protocol.Offset) {
	committed = -1
	if a := (*World)(s).ledgerNamed(group).find(k.Topic, k.Partition); a != nil {
		committed = a.committed
	}
	part, _ := s.engine.Partition(k.Topic, k.Partition)
	return committed, part.HighWatermark
}

func (s *historySource) Records(k rebalance.Key, first, end protocol.Offset) int64 {
	return (*World)(s).withoutHidden(offsetRanges{}.add(first, end), k.Topic, k.Partition).count()
}
