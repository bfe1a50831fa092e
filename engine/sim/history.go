package sim

import (
	"partita/engine/client"
	"partita/engine/protocol"
)

// Bounds of what a world remembers for pictures.
const (
	exchangesMost = 64 // requests to group coordinators, and their answers
	erasMost      = 8  // generations, or epochs, of one group
)

// Exchange is one request of a simulated client to a group coordinator, or its answer.
type Exchange struct {
	Client, Group string
	What          string // join, sync, heartbeat, commit, leave, offsets
	Reply         bool
	Code          protocol.Code
	Sent, Due     protocol.Time // when it left and when it arrives; Due is before Sent for one that is lost
	Broker        int32
	token         protocol.Token
	session       protocol.Session
}

// noteExchange remembers a packet on its way, when it is to a group coordinator or from it.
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
		asked := w.asked(p)
		if asked == nil {
			return
		}
		s.Client, s.Group, s.What = asked.Client, asked.Group, asked.What
		s.Reply, s.Code = true, p.reply.Code
	}
	if len(w.exchanges) == exchangesMost {
		w.exchanges = append(w.exchanges[:0], w.exchanges[1:]...)
	}
	w.exchanges = append(w.exchanges, s)
}

// asked finds the exchange that a reply answers, nil when it is forgotten.
func (w *World) asked(p *packet) *Exchange {
	for i := range w.exchanges {
		if s := &w.exchanges[i]; !s.Reply && s.token>>wayBits == p.reply.Token && s.session == p.link.session {
			return s
		}
	}
	return nil
}

// Exchanges lists the newest requests to group coordinators and their answers, oldest
// first; lent.
func (w *World) Exchanges() []Exchange { return w.exchanges }

// Era is one generation of a classic group, or one epoch of another: who owned what.
type Era struct {
	Epoch  int32
	At     protocol.Time
	Owners []Owner // by topic and partition
}

// Owner is the owner of one partition.
type Owner struct {
	protocol.TopicPartition
	Member protocol.MemberID
	At     protocol.Time // since when; in a newer group others may have theirs earlier
	Moved  bool          // it was somebody else before
	Paused protocol.Time // how long nobody read it before this owner did
}

// noteAssigned writes an assignment into the history of a group.
func (w *World) noteAssigned(ev *protocol.Event) {
	l := w.ledgerAt(ev.Group)
	if l == nil {
		return
	}
	n, epoch, newer := len(l.eras), ev.Epoch, false
	if g, ok := w.engine.Group(l.group); ok && g.Kind != protocol.GroupClassic {
		epoch, newer = g.AssignmentEpoch, true // its members come to it one after the other
	}
	if n == 0 || l.eras[n-1].Epoch != epoch {
		era := Era{Epoch: epoch, At: ev.At}
		if newer && n > 0 {
			era.Owners = append(era.Owners, l.eras[n-1].Owners...) // others keep what they have
			for i := range era.Owners {
				era.Owners[i].Moved, era.Owners[i].Paused = false, 0
			}
		}
		if n == erasMost {
			l.eras = append(l.eras[:0], l.eras[1:]...)
			n--
		}
		l.eras = append(l.eras, era)
		n++
	}
	defer w.weighLedger(l)
	era := &l.eras[n-1]
	var kept []Owner
	for _, o := range era.Owners {
		if o.Member != ev.Member {
			kept = append(kept, o)
		}
	}
	first, fresh := len(kept), map[protocol.TopicPartition]int{} // fresh has the index in kept of each new partition
	for _, t := range w.Assigned(ev.Bytes) {
		for _, p := range t.Partitions {
			tp := protocol.TopicPartition{Topic: t.Topic, Partition: protocol.Partition(p)}
			fresh[tp] = len(kept)
			kept = append(kept, Owner{TopicPartition: tp, Member: ev.Member, At: ev.At})
		}
	}
	before := make([]protocol.MemberID, len(kept)-first)
	for _, o := range era.Owners {
		if o.Member != ev.Member {
			continue
		}
		if at, ok := fresh[o.TopicPartition]; ok { // The member is told again.
			kept[at], before[at-first] = o, ev.Member
			delete(fresh, o.TopicPartition)
		}
	}
	// A cooperative rebalance leaves a partition to nobody for one generation, so older eras count too.
	l.lastOwners(n-1, fresh, func(e *Era, i, at int) {
		last := e.Owners[i].Member
		before[at-first], kept[at].Moved = last, w.MemberName(last) != w.MemberName(ev.Member)
	})
	for i, o := range kept[first:] {
		if topic, there := w.engine.Topic(o.Topic); there && before[i] != ev.Member {
			if a := l.progressOf(topic.ID, o.Partition); a != nil {
				*a = progress{} // what came while nobody read it says nothing of the new owner
			}
		}
	}
	era.Owners = kept
}

// Owner is who owned a partition, nil for nobody.
func (e *Era) Owner(tp protocol.TopicPartition) *Owner {
	for i := range e.Owners {
		if e.Owners[i].TopicPartition == tp {
			return &e.Owners[i]
		}
	}
	return nil
}

// lastOwners finds the newest entry of each wanted partition in the first n eras, in one pass. It calls found with
// the era, the index in its Owners and the value from wanted, and deletes the partition from wanted.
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

// pause notes that nobody reads a partition from now on, if it was the consumer that did.
func (a *account) pause(c *Consumer, now protocol.Time) {
	if a.owner == c && !a.unread {
		a.unread, a.since = true, now
	}
}

// pauseAll notes that a consumer does not read any more, or that it does again.
func (w *World) pauseAll(c *Consumer, stopped bool) {
	if c.ledger == nil {
		return
	}
	for _, parts := range c.ledger.topics {
		for i := range parts {
			if a := &parts[i]; stopped {
				a.pause(c, w.now)
			} else if a.owner == c {
				a.unread = false
			}
		}
	}
}

// noteResumed notes for how long nobody had read the partitions that a consumer has just been assigned.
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
			e.Owners, copied = append(e.Owners[:0:0], e.Owners...), e // a snapshot may share it
		}
		e.Owners[i].Paused = e.Owners[i].Paused.Plus(pauses[at])
	})
}

// Unread is since when nobody in a group reads a partition that somebody in it has read;
// false while somebody does.
func (w *World) Unread(group string, id protocol.TopicID, p protocol.Partition) (protocol.Time, bool) {
	if a := w.ledgerNamed(group).find(id, p); a != nil {
		return a.since, a.unread
	}
	return 0, false
}

// Eras lists the newest generations of a group, oldest first; lent.
func (w *World) Eras(group string) []Era {
	if l := w.ledgerNamed(group); l != nil {
		return l.eras
	}
	return nil
}
