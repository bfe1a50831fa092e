package sim

import (
	"partita/engine/client"
	"partita/engine/kafka/protocol"
)

// Limits on the history that a world stores for display.
const (
	maxExchanges = 64 // requests to group coordinators, and their responses
	maxEras      = 8  // generations or epochs per group
)

// Exchange is one request of a simulated client to a group coordinator, or the response to it.
type Exchange struct {
	Client, Group string
	What          string // the request type: join, sync, heartbeat, commit, leave or offsets
	Reply         bool
	Code          protocol.Code
	Sent, Due     protocol.Time // send time and arrival time; Due is before Sent if the packet is lost
	Broker        int32
	token         protocol.Token
	session       protocol.Session
}

// noteExchange stores a packet as an Exchange if it goes to or comes from a group coordinator.
func (w *World) noteExchange(p *packet, direction int) {
	s := Exchange{Sent: w.now, Due: p.arrives, Broker: p.link.network.ways[p.way].broker, token: p.token, session: p.link.session}
	if direction == Out {
		about := protocol.About(p.cmd)
		if about.Exchange == "" {
			return
		}
		s.What, s.Group = about.Exchange, about.Group
		s.Client = w.ClientName(s.session)
	} else {
		asked := w.findRequestExchange(p)
		if asked == nil {
			return
		}
		s.Client, s.Group, s.What = asked.Client, asked.Group, asked.What
		s.Reply, s.Code = true, p.reply.Code
	}
	if len(w.exchanges) == maxExchanges {
		w.exchanges = append(w.exchanges[:0], w.exchanges[1:]...)
	}
	w.exchanges = append(w.exchanges, s)
}

// findRequestExchange returns the request that belongs to a response, or nil if the request is not stored.
func (w *World) findRequestExchange(p *packet) *Exchange {
	for i := range w.exchanges {
		if s := &w.exchanges[i]; !s.Reply && s.token>>wayBits == p.reply.Token && s.session == p.link.session {
			return s
		}
	}
	return nil
}

// Exchanges returns the newest requests to group coordinators and their responses, oldest first. The slice is
// valid until the world changes.
func (w *World) Exchanges() []Exchange { return w.exchanges }

// Era holds the partition owners in one generation of a classic group, or in one epoch of any other group.
type Era struct {
	Epoch  int32
	At     protocol.Time
	Owners []Owner // one entry for each assigned partition
}

// Owner is the owner of one partition.
type Owner struct {
	protocol.TopicPartition
	Member protocol.MemberID
	At     protocol.Time   // when the member got the partition; may differ per member in non-classic groups
	End    protocol.Offset // the partition's high watermark at time At
	Moved  bool            // the partition had a different owner before
	Paused protocol.Time   // how long the partition had no reader before this owner
}

// noteAssigned adds an assignment to the history of a group.
func (w *World) noteAssigned(ev *protocol.Event) {
	l := w.ledgerAt(ev.Group)
	if l == nil {
		return
	}
	n, epoch, newer := len(l.eras), ev.Epoch, false
	if g, ok := w.engine.Group(l.group); ok && g.Kind != protocol.GroupClassic {
		epoch, newer = g.AssignmentEpoch, true // members reach the new assignment one at a time
	}
	if n == 0 || l.eras[n-1].Epoch != epoch {
		era := Era{Epoch: epoch, At: ev.At}
		if newer && n > 0 {
			era.Owners = append(era.Owners, l.eras[n-1].Owners...) // the other members keep their partitions
			for i := range era.Owners {
				era.Owners[i].Moved, era.Owners[i].Paused = false, 0
			}
		}
		if n == maxEras {
			l.eras = append(l.eras[:0], l.eras[1:]...)
			n--
		}
		l.eras = append(l.eras, era)
		n++
	}
	defer w.updateLedgerBytes(l)
	era := &l.eras[n-1]
	var kept []Owner
	for _, o := range era.Owners {
		if o.Member != ev.Member {
			kept = append(kept, o)
		}
	}
	first, fresh := len(kept), map[protocol.TopicPartition]int{} // the map fresh gives each new partition's index in the slice kept
	for _, t := range w.Assigned(ev.Bytes) {
		topic, _ := w.engine.Topic(t.Topic)
		for _, p := range t.Partitions {
			tp := protocol.TopicPartition{Topic: t.Topic, Partition: protocol.Partition(p)}
			fresh[tp] = len(kept)
			part, _ := w.engine.Partition(topic.ID, tp.Partition)
			kept = append(kept, Owner{TopicPartition: tp, Member: ev.Member, At: ev.At, End: part.HighWatermark})
		}
	}
	before := make([]protocol.MemberID, len(kept)-first)
	for _, o := range era.Owners {
		if o.Member != ev.Member {
			continue
		}
		if at, ok := fresh[o.TopicPartition]; ok { // the member already has this partition
			kept[at], before[at-first] = o, ev.Member
			delete(fresh, o.TopicPartition)
		}
	}
	// A cooperative rebalance leaves a partition without an owner for one generation, so search older generations
	// too.
	l.lastOwners(n-1, fresh, func(e *Era, i, at int) {
		last := e.Owners[i].Member
		before[at-first], kept[at].Moved = last, w.MemberName(last) != w.MemberName(ev.Member)
	})
	for i, o := range kept[first:] {
		if topic, there := w.engine.Topic(o.Topic); there && before[i] != ev.Member {
			if a := l.progressOf(topic.ID, o.Partition); a != nil {
				*a = progress{} // lag that built up without a reader is not the new owner's fault
			}
		}
	}
	era.Owners = kept
}

// Owner returns the owner of a partition in this era, or nil if it had none.
func (e *Era) Owner(tp protocol.TopicPartition) *Owner {
	for i := range e.Owners {
		if e.Owners[i].TopicPartition == tp {
			return &e.Owners[i]
		}
	}
	return nil
}

// lastOwners finds the most recent owner of each partition in the map wanted. It searches the first n eras
// (generations or epochs) in one pass. For each owner it calls the function found with the era, the index in
// Era.Owners and the partition's value in the map. It deletes each found partition from the map.
func (l *ledger) lastOwners(n int, wanted map[protocol.TopicPartition]int, found func(e *Era, i, value int)) {
	for n--; n >= 0; n-- {
		e := &l.eras[n]
		for i := 0; i < len(e.Owners) && len(wanted) > 0; i++ {
			if value, ok := wanted[e.Owners[i].TopicPartition]; ok {
				delete(wanted, e.Owners[i].TopicPartition)
				found(e, i, value)
			}
		}
	}
}

// markUnread records that the partition has no reader from now on, if c is its owner.
func (a *account) markUnread(c *Consumer, now protocol.Time) {
	if a.owner == c && !a.unread {
		a.unread, a.since = true, now
	}
}

// setUnread records that a consumer has stopped reading its partitions, or has resumed reading them.
func (w *World) setUnread(c *Consumer, stopped bool) {
	if c.ledger == nil {
		return
	}
	for _, parts := range c.ledger.topics {
		for i := range parts {
			if a := &parts[i]; stopped {
				a.markUnread(c, w.now)
			} else if a.owner == c && a.unread {
				c.ledger.paused, a.unread = c.ledger.paused.Plus(w.now-a.since), false
			}
		}
	}
}

// noteResumed is called when a consumer was assigned partitions. It records how long each of them had no reader.
func (w *World) noteResumed(c *Consumer, assigned []client.Fact) {
	l := c.ledger
	if l == nil || c.cfg.Assigned != nil {
		return
	}
	var pauses []protocol.Time
	wanted := map[protocol.TopicPartition]int{}
	for i := range assigned {
		f := &assigned[i]
		if a := l.account(f.ID, f.Partition); a.unread {
			wanted[protocol.TopicPartition{Topic: w.engine.TopicName(f.ID), Partition: f.Partition}] = len(pauses)
			pauses = append(pauses, w.now-a.since)
			l.paused, a.unread = l.paused.Plus(w.now-a.since), false
		}
	}
	var copied *Era
	l.lastOwners(len(l.eras), wanted, func(e *Era, i, at int) {
		if e != copied {
			e.Owners, copied = append(e.Owners[:0:0], e.Owners...), e // copy the list, because a snapshot may share it
		}
		e.Owners[i].Paused = e.Owners[i].Paused.Plus(pauses[at])
	})
}

// Unread returns the time since which a partition has had no reader in a group. The boolean is false if the
// partition has a reader, or never had one.
func (w *World) Unread(group string, id protocol.TopicID, p protocol.Partition) (protocol.Time, bool) {
	if a := w.ledgerNamed(group).find(id, p); a != nil {
		return a.since, a.unread
	}
	return 0, false
}

// Eras returns the newest generations of a group, oldest first. The slice is valid until the world changes.
func (w *World) Eras(group string) []Era {
	if l := w.ledgerNamed(group); l != nil {
		return l.eras
	}
	return nil
}
