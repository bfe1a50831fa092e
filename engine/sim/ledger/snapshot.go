package ledger

import (
	"partita/engine/base/size"
	"partita/engine/client"
)

// Unshare turns a shallow copy of a ledger into a deep copy. The function copyOf must return the same result of
// Consumer.Clone for each call with one consumer. Call Attach afterwards.
func (l *Ledger) Unshare(copyOf func(*Consumer) *Consumer) {
	l.OnViolation, l.ShowsRebalance, l.brokers, l.offsets, l.replicas = nil, nil, nil, nil, nil
	l.delivery.unshare()
	l.awaited, l.closed = append(l.awaited[:0:0], l.awaited...), append(l.closed[:0:0], l.closed...)
	o := &l.outside
	o.tabs, o.clients = append(o.tabs[:0:0], o.tabs...), append(o.clients[:0:0], o.clients...)
	o.unreportedRanges = append(o.unreportedRanges[:0:0], o.unreportedRanges...)
	l.groups, l.early = append(l.groups[:0:0], l.groups...), append(l.early[:0:0], l.early...)
	copies := map[*groupLedger]*groupLedger{} // allocate the groups first, because consumers point to them
	for _, list := range [...][]*groupLedger{l.groups, l.early} {
		for i, g := range list {
			if g != nil {
				c := *g
				list[i], copies[g] = &c, &c
			}
		}
	}
	relink := func(c **Consumer) {
		if old := *c; old != nil {
			*c = copyOf(old)
			(*c).group = copies[old.group]
		}
	}
	l.Consumers, l.members = append(l.Consumers[:0:0], l.Consumers...), append(l.members[:0:0], l.members...)
	for i := range l.Consumers {
		relink(&l.Consumers[i])
	}
	for i := range l.members {
		relink(&l.members[i].consumer)
	}
	for _, list := range [...][]*groupLedger{l.groups, l.early} {
		for _, g := range list {
			if g != nil {
				g.unshare(relink)
			}
		}
	}
}

func (g *groupLedger) unshare(relink func(c **Consumer)) {
	g.keys, g.history, g.topics = append(g.keys[:0:0], g.keys...), g.history.Clone(), append(g.topics[:0:0], g.topics...)
	for i, parts := range g.topics {
		g.topics[i] = append(parts[:0:0], parts...)
		for j := range parts {
			a := &g.topics[i][j]
			a.counts, a.failures = parts[j].counts.share(), append(a.failures[:0:0], a.failures...)
			if a.anomalies != nil {
				m := *a.anomalies
				m.lost.offsets, m.skipped.offsets = append(m.lost.offsets[:0:0], m.lost.offsets...), append(m.skipped.offsets[:0:0], m.skipped.offsets...)
				a.anomalies = &m
			}
			a.handed, a.unknown, a.sent = append(a.handed[:0:0], a.handed...), append(a.unknown[:0:0], a.unknown...), append(a.sent[:0:0], a.sent...)
			relink(&a.by)
			relink(&a.owner)
		}
	}
}

func (k *delivery) unshare() {
	k.violations, k.topics = append(k.violations[:0:0], k.violations...), append(k.topics[:0:0], k.topics...)
	for i, parts := range k.topics {
		k.topics[i] = append(parts[:0:0], parts...)
		for j := range parts {
			p := &k.topics[i][j]
			p.newest, p.doomed, p.fetched = append(p.newest[:0:0], p.newest...), append(p.doomed[:0:0], p.doomed...), append(p.fetched[:0:0], p.fetched...)
			p.held = parts[j].held.share()
		}
	}
}

// Clone returns a copy for another process. The copy has no group until Ledger.Unshare finds it in the ledger.
func (o *Consumer) Clone(cfg *client.ConsumerConfig, p Process) *Consumer {
	c := *o
	c.Config, c.Process, c.group, c.Sender, c.inTxn = cfg, p, nil, c.Sender.Clone(), append(c.inTxn[:0:0], c.inTxn...)
	return &c
}

// Clone returns a deep copy.
func (s *Sender) Clone() Sender { return Sender{s.Number, s.serials, append(s.out[:0:0], s.out...)} }

// Bytes returns the approximate memory of the ledger.
func (l *Ledger) Bytes() int64 {
	bytes := l.listBytes() + l.groupBytes + size.Of[trackedBatch]()*int64(l.delivery.held)
	for i := range l.outside.clients {
		bytes += int64(len(l.outside.clients[i].identity))
	}
	for i := range l.members {
		bytes += int64(len(l.members[i].name))
	}
	return bytes
}

// CopyBytes returns the approximate memory of a copy of the ledger, without its Blocks.
func (l *Ledger) CopyBytes() int64 {
	bytes := l.listBytes()
	l.eachAccount(func(a *account) { bytes += size.Of[account]() + size.List(a.counts.pages) })
	return bytes
}

// listBytes returns the size of the lists that belong to no group.
func (l *Ledger) listBytes() int64 {
	bytes := size.List(l.members) + size.List(l.delivery.violations) + size.List(l.outside.unreportedRanges) + size.List(l.outside.clients)
	for _, parts := range l.delivery.topics {
		bytes += size.List(parts)
		for i := range parts {
			bytes += size.List(parts[i].held.pages)
		}
	}
	return bytes
}

// Blocks calls visit for each array that the ledger can share with its copies.
func (l *Ledger) Blocks(visit func(id any, bytes int64)) {
	for _, parts := range l.delivery.topics {
		for i := range parts {
			for _, page := range parts[i].held.pages {
				if len(page.batches) > 0 {
					visit(&page.batches[0], size.Of[trackedBatch]()*int64(cap(page.batches)))
				}
			}
		}
	}
	l.eachAccount(func(a *account) {
		for _, page := range a.counts.pages {
			if page != nil {
				visit(&page[0], pageSize)
			}
		}
	})
}

func (l *Ledger) eachAccount(visit func(a *account)) {
	for _, g := range l.groups {
		for i := 0; g != nil && i < len(g.topics); i++ {
			for j := range g.topics[i] {
				visit(&g.topics[i][j])
			}
		}
	}
}
