package group

import (
	"partita/engine/base/size"
	"partita/engine/kafka/protocol"
	"partita/engine/kernel"
)

// EstimateGrowth returns about how many bytes a request of a group adds to the state. The result fresh is true for
// new state, which a full cluster refuses, and false for an update of existing state.
func (co *Coordinator) EstimateGrowth(cmd protocol.Command) (bytes int64, fresh bool) {
	switch c := cmd.(type) {
	case *protocol.OffsetCommit:
		return co.estimateOffsetGrowth(c.Group, c.Offsets)
	// Until the transaction ends, the pending offsets are stored in addition to the committed offsets.
	case *protocol.TxnOffsetCommit:
		bytes, _ = co.estimateOffsetGrowth(c.Group, c.Offsets)
		return bytes + kernel.SizeOf(c), true
	case *protocol.JoinGroup:
		return co.estimateMemberGrowth(c.Group, c.Member, c.Instance, protocolsSize(c.Protocols), int64(len(c.ClientID)+len(c.Host)+len(c.ProtocolType)))
	case *protocol.ConsumerGroupHeartbeat:
		if c.Epoch < 0 || c.Epoch > 0 && !c.Subscribed && !c.Matching {
			return 0, false
		}
		return co.estimateMemberGrowth(c.Group, c.Member, c.Instance, size.Texts(c.Topics)+int64(len(c.Regex)), int64(len(c.ClientID)+len(c.Host)+len(c.Rack)))
	case *protocol.ShareGroupHeartbeat:
		if c.Epoch < 0 || c.Epoch > 0 && c.Topics == nil {
			return 0, false
		}
		return co.estimateMemberGrowth(c.Group, c.Member, "", size.Texts(c.Topics), int64(len(c.ClientID)+len(c.Host)+len(c.Rack)))
	case *protocol.SyncGroup:
		return co.estimateAssignmentGrowth(c)
	case *protocol.ShareFetch:
		return co.estimateShareGrowth(c)
	case *protocol.ShareAcknowledge:
		return kernel.SizeOf(c), false
	case *protocol.AlterShareOffsets:
		return size.Group + int64(len(c.Offsets))*(size.Share+int64(len(c.Group))), true
	case *protocol.AlterGroupConfig:
		for i := range c.Entries {
			bytes += int64(len(c.Entries[i].Value)) // A value can be a topic name, which may be long.
		}
		return size.Of[settings]() + int64(len(c.Group)) + bytes, co.settingsOf(c.Group) == nil || kernel.Outgrows(bytes, 0)
	}
	return 0, false
}

// estimateMemberGrowth returns the bytes that a joining member adds. The parameter wants is the size of its
// subscription. The parameter names is the size of its client id, host and similar strings.
func (co *Coordinator) estimateMemberGrowth(group, name, instance string, wants, names int64) (bytes int64, fresh bool) {
	g := co.groupNamed(group)
	if g == nil {
		return size.Group + size.Member + 4*int64(len(group)) + 2*int64(len(instance)) + 2*(wants+names), true
	}
	m := g.byName[name]
	if name == "" {
		m = g.byInstance[instance]
	}
	if m == nil {
		return size.Member + 2*int64(len(instance)) + 2*(wants+names), true
	}
	return wants, kernel.Outgrows(wants, m.variableSize())
}

// estimateAssignmentGrowth returns the bytes that the assignments in a group leader's SyncGroup add.
func (co *Coordinator) estimateAssignmentGrowth(c *protocol.SyncGroup) (bytes int64, fresh bool) {
	g := co.groupNamed(c.Group)
	for i := 0; g != nil && i < len(c.Assignments); i++ {
		a := &c.Assignments[i]
		if m := g.member(a.Member); m != nil {
			bytes += int64(len(a.Bytes))
			fresh = fresh || kernel.Outgrows(int64(len(a.Bytes)), int64(len(m.assignment)))
		}
	}
	return bytes, fresh
}

// estimateOffsetGrowth returns the bytes that an offset commit adds. For a partition that already has an offset,
// it counts only the log record.
func (co *Coordinator) estimateOffsetGrowth(group string, offsets []protocol.CommitOffset) (bytes int64, fresh bool) {
	g := co.groupNamed(group)
	if g == nil {
		bytes = size.Group + 4*int64(len(group))
	}
	for i := range offsets {
		o := &offsets[i]
		if !co.cluster.Topic(o.Topic).has(o.Partition) {
			continue // A commit to an unknown partition is refused anyway.
		}
		bytes += size.Of[committed]() + int64(len(o.Metadata))
		there := 0
		if g != nil {
			if at := g.committedAt(o.Topic, o.Partition); at != nil {
				fresh = fresh || kernel.Outgrows(int64(len(o.Metadata)), int64(len(at.metadata)))
				continue
			}
			if t, ok := g.topicOffsets(o.Topic); ok {
				there = len(g.offsets[t].partitions)
			}
		}
		fresh = true
		bytes += size.Entry + size.Of[committed]()*max(0, int64(o.Partition)+1-int64(there))
	}
	return bytes, fresh
}

// estimateShareGrowth returns the bytes that a ShareFetch adds: the request, and the share state of each partition
// that the group has not read before.
func (co *Coordinator) estimateShareGrowth(c *protocol.ShareFetch) (bytes int64, fresh bool) {
	g := co.groupNamed(c.Group)
	for i := 0; g != nil && i < len(c.Parts); i++ {
		at, there := PartitionIDOf(c.Parts[i].Topic, c.Parts[i].Partition), false
		for _, sp := range g.shares {
			there = there || sp.at == at
		}
		if !there && co.cluster.Partition(at).Exists() {
			bytes, fresh = bytes+size.Share+int64(len(c.Group)), true
		}
	}
	return bytes + kernel.SizeOf(c), fresh
}
