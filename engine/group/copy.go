package group

import (
	"maps"
	"slices"

	"partita/engine/base/lists"
	"partita/engine/base/size"
	"partita/engine/kafka/config"
	"partita/engine/kernel"
)

// Clone returns a copy that shares only immutable data with the coordinator, for use in a copy of the cluster.
func (co *Coordinator) Clone(k *kernel.Kernel, settings *config.Brokers, cluster Cluster) *Coordinator {
	c := *co
	c.k, c.settings, c.cluster = k, settings, cluster
	c.writer, c.sizeCache = recordWriter{}, size.Cache{}
	c.byID, c.byName = lists.CopyEach(co.byID, (*group).copy), maps.Clone(co.byName)
	c.names.list = slices.Clip(co.names.list)
	c.overrides = append(co.overrides[:0:0], co.overrides...) // a group's settings are replaced, never modified
	c.shards = append(co.shards[:0:0], co.shards...)
	for i := range c.shards {
		s := &c.shards[i]
		s.unseen = append(s.unseen[:0:0], s.unseen...)
	}
	c.shares.unshare()
	return &c
}

func (g *group) copy() *group {
	if g == nil {
		return nil
	}
	c := *g
	c.votes = append(g.votes[:0:0], g.votes...)
	c.owner = maps.Clone(g.owner)
	c.shares = make([]*sharePartition, len(g.shares))
	for i, sp := range g.shares {
		shares := *sp
		shares.records = append(sp.records[:0:0], sp.records...)
		shares.batches = append(sp.batches[:0:0], sp.batches...)
		c.shares[i] = &shares
	}
	c.pending = append(g.pending[:0:0], g.pending...)
	c.offsets = make([]*topicOffsets, len(g.offsets))
	for i, o := range g.offsets {
		c.offsets[i] = &topicOffsets{name: o.name, partitions: append(o.partitions[:0:0], o.partitions...), seen: append(o.seen[:0:0], o.seen...)}
	}
	c.byName = make(map[string]*member, len(g.byName))
	c.byInstance = make(map[string]*member, len(g.byInstance))
	var names []string
	for name := range g.byName {
		names = append(names, name)
	}
	lists.Sort(names)
	for _, name := range names {
		c.byName[name] = g.byName[name].copy()
	}
	c.members = make([]*member, len(g.members))
	for i, m := range g.members {
		c.members[i] = c.byName[m.name]
		if m.instance != "" {
			c.byInstance[m.instance] = c.members[i]
		}
	}
	if g.leader != nil {
		c.leader = c.byName[g.leader.name]
	}
	return &c
}

func (m *member) copy() *member {
	c := *m
	c.protocols = append(m.protocols[:0:0], m.protocols...) // a rejoin overwrites this slice in place
	return &c
}
