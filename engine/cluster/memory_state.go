package cluster

import (
	"partita/engine/base/size"
	"partita/engine/kafka/protocol"
)

// sizeOf returns about how much memory a command takes while it waits, in bytes.
func sizeOf(cmd protocol.Command) int64 { return size.Waiting + protocol.SizeOfCommand(cmd) }

func (p *partition) memoryBytes() int64 {
	bytes := size.Partition + p.Log.MemoryBytes() + p.producers.MemoryBytes()
	if p.rep == nil {
		return bytes
	}
	bytes += size.Entry * int64(len(p.rep.regs)+len(p.rep.writes)+len(p.rep.unseen))
	for _, r := range p.rep.replicas {
		bytes += size.Replica + size.List(r.epochs)
		if r.tail != nil {
			bytes += r.tail.MemoryBytes()
		}
		if r.producers != nil {
			bytes += r.producers.MemoryBytes()
		}
		if r.lead != nil {
			bytes += size.Entry * int64(len(r.lead.delayed))
		}
	}
	return bytes
}

func (g *group) memoryBytes() int64 {
	bytes := size.Group + 2*int64(len(g.name)) + int64(len(g.protocolType)+len(g.protocol)) + size.List(g.subscribed) + size.List(g.initialized) +
		g.streams.memoryBytes()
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
		(size.Owned+size.Owner)*m.partitionCount() + streamsMemberSize(m.streams)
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

func (r *rate) memoryBytes() int64 { return size.Entry + int64(len(r.key)) + size.List(r.windows) }

func aclSize(a *protocol.ACL) int64 {
	return size.Entry + int64(len(a.Resource)+len(a.Name)+len(a.Pattern)+len(a.Principal)+len(a.Host)+len(a.Operation)+len(a.Permission))
}

func quotaSize(q *protocol.Quota) int64 { return size.Entry + int64(len(q.User)+len(q.ClientID)) }
