package engine

import "partita/engine/protocol"

// About what things take by themselves, in bytes, with their places in lists and maps.
const (
	heldText   = 16 // and its letters
	heldPlace  = 80 // a partition of a member: its assignment with the epoch, its target, and its owner
	heldTimer  = 40
	heldTopic  = 400
	heldGroup  = 900
	heldMember = 700
	heldTxn    = 300
	heldEntry  = 120 // what is one of many and small: a request that waits, a rule, a setting

	heldWaiting = 64 // the place of a command in a list of commands that wait

	heldPartition = 300
	heldReplica   = 500
	heldCommitted = 56
	heldShare     = 100 // a share-partition
	heldShared    = 16  // an in-flight record, or an in-flight batch
)

// sizeOf returns about how much memory a command takes while it waits, in bytes.
func sizeOf(cmd protocol.Command) int64 { return heldWaiting + protocol.SizeOfCommand(cmd) }

// textsHold is what a list of texts takes.
func textsHold(list []string) (bytes int64) {
	for _, s := range list {
		bytes += heldText + int64(len(s))
	}
	return bytes
}

func (p *partition) holds() int64 {
	bytes := heldPartition + p.Log.Holds() + p.producers.Holds()
	if p.rep == nil {
		return bytes
	}
	bytes += heldEntry * int64(len(p.rep.regs)+len(p.rep.writes)+len(p.rep.unseen))
	for _, r := range p.rep.replicas {
		bytes += heldReplica + 16*int64(len(r.epochs))
		if r.tail != nil {
			bytes += r.tail.Holds()
		}
		if r.producers != nil {
			bytes += r.producers.Holds()
		}
		if r.lead != nil {
			bytes += heldEntry * int64(len(r.lead.delayed))
		}
	}
	return bytes
}

func (g *group) holds() int64 {
	bytes := heldGroup + 2*int64(len(g.name)) + int64(len(g.protocolType)+len(g.protocol)+8*len(g.subscribed)+8*len(g.initialized))
	for _, m := range g.members {
		bytes += m.holds()
	}
	if g.pendingJoin > 0 {
		bytes += int64(g.pendingJoin) * heldMember // their names are in memberNames
	}
	for _, t := range g.offsets {
		bytes += heldEntry + int64(len(t.name)) + heldCommitted*int64(len(t.partitions)+len(t.seen))
		for i := range t.partitions {
			bytes += int64(len(t.partitions[i].metadata))
		}
	}
	for i := range g.pending {
		bytes += heldEntry + int64(len(g.pending[i].Topic)+len(g.pending[i].Metadata))
	}
	for _, p := range g.patterns {
		bytes += heldEntry + int64(len(p.regex)) + textsHold(p.topics)
	}
	for _, sp := range g.shares {
		bytes += heldShare + heldShared*int64(len(sp.records)+len(sp.batches))
	}
	return bytes
}

func (m *member) holds() int64 {
	return heldMember + int64(len(m.instance)+len(m.clientID)+len(m.host)) + m.varies()
}

// varies is what a member takes that changes while it is there: what it wants, and what it has.
func (m *member) varies() int64 {
	return int64(len(m.rack)+len(m.assignor)+len(m.regex)+len(m.assignment)+len(m.given)) + textsHold(m.topics) + protocolsHold(m.protocols) +
		heldPlace*int64(max(len(m.assigned)+len(m.revoking), len(m.target)))
}

func protocolsHold(list []protocol.JoinProtocol) (bytes int64) {
	for i := range list {
		bytes += 40 + int64(len(list[i].Name)+len(list[i].Metadata))
	}
	return bytes
}

func (r *rate) holds() int64 { return heldEntry + int64(len(r.key)) + 24*int64(len(r.windows)) }

func aclHolds(a *protocol.ACL) int64 {
	return heldEntry + int64(len(a.Resource)+len(a.Name)+len(a.Pattern)+len(a.Principal)+len(a.Host)+len(a.Operation)+len(a.Permission))
}

func quotaHolds(q *protocol.Quota) int64 { return heldEntry + int64(len(q.User)+len(q.ClientID)) }
