package group

import (
	"partita/engine/base/size"
	"partita/engine/kafka/protocol"
)

// touch marks a group's cached memory size as stale, so that it is counted again. This happens automatically when
// a group emits an event or writes a record. Code that changes a group in another way must call this method
// itself.
func (co *Coordinator) touch(g protocol.GroupID) { co.sizeCache.Touch(uint32(g)) }

// Bytes returns the approximate memory use of the coordinator's state.
func (co *Coordinator) Bytes() int64 {
	bytes := size.List(co.byID) + size.List(co.names.list) + co.sizeCache.Sum(len(co.byID), co.groupBytes) + co.shares.memoryBytes()
	for i := range co.names.list {
		bytes += int64(len(co.names.list[i].name))
	}
	for _, s := range co.overrides {
		bytes += size.Of[settings]() + int64(len(s.name)+s.TextBytes())
	}
	for i := range co.shards {
		bytes += size.Entry * int64(len(co.shards[i].unseen))
	}
	return bytes
}

// CloneBytes is like Bytes, but leaves out the settings and assignments, which clones share. It changes nothing.
func (co *Coordinator) CloneBytes() int64 {
	c := *co
	c.overrides, c.sizeCache = nil, size.Cache{}
	bytes := size.Of[Coordinator]() + size.List(co.overrides) + size.List(co.shards) + c.Bytes()
	for _, g := range co.byID {
		for i := 0; g != nil && i < len(g.members); i++ {
			bytes -= size.Owned * g.members[i].partitionCount()
		}
	}
	return bytes
}

// groupBytes returns the memory use of the group with that id, or 0 if the group is deleted.
func (co *Coordinator) groupBytes(id int) int64 {
	if one := co.byID[id]; one != nil {
		return one.memoryBytes()
	}
	return 0
}

func (g *group) memoryBytes() int64 {
	bytes := size.Group + 2*int64(len(g.name)) + int64(len(g.protocolType)+len(g.protocol)) + size.List(g.subscribed) + size.List(g.initialized)
	for _, m := range g.members {
		bytes += m.memoryBytes()
	}
	if g.pendingJoin > 0 {
		bytes += int64(g.pendingJoin) * size.Member // The names of pending members are stored in memberNames.
	}
	for _, t := range g.offsets {
		bytes += size.Entry + int64(len(t.name)) + size.List(t.partitions) + size.List(t.seen)
		for i := range t.partitions {
			bytes += int64(len(t.partitions[i].metadata))
		}
	}
	for i := range g.pending {
		bytes += size.Entry + int64(len(g.pending[i].Topic)+len(g.pending[i].Metadata))
	}
	for _, p := range g.patterns {
		bytes += size.Entry + int64(len(p.regex)) + size.Texts(p.topics)
	}
	for _, sp := range g.shares {
		bytes += sp.memoryBytes()
	}
	return bytes
}

func (sp *sharePartition) memoryBytes() int64 {
	return size.Share + size.List(sp.records) + size.List(sp.batches)
}

func (m *member) memoryBytes() int64 {
	return size.Member + int64(len(m.instance)+len(m.clientID)+len(m.host)) + m.variableSize()
}

// variableSize returns the bytes of a member's state that can change during its membership: its subscription and
// its assignment.
func (m *member) variableSize() int64 {
	return int64(len(m.rack)+len(m.assignor)+len(m.regex)+len(m.assignment)+len(m.given)) + size.Texts(m.topics) + protocolsSize(m.protocols) +
		(size.Owned+size.Owner)*m.partitionCount()
}

// partitionCount returns the number of partitions that the member owns or has in its target assignment, whichever
// is larger.
func (m *member) partitionCount() int64 {
	return int64(max(len(m.assigned)+len(m.revoking), len(m.target)))
}

func protocolsSize(list []protocol.JoinProtocol) int64 {
	bytes := size.List(list)
	for i := range list {
		bytes += int64(len(list[i].Name) + len(list[i].Metadata))
	}
	return bytes
}
