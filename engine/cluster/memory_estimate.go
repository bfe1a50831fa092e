package cluster

import (
	"partita/engine/base/size"
	"partita/engine/kafka/config"
	"partita/engine/kafka/protocol"
	"partita/engine/kafka/topology"
)

// refuseIfFull replies with an error if the command needs more memory than is left, and reports whether it did.
// Otherwise it adds the command's estimated growth to the usage.
func (e *Engine) refuseIfFull(req protocol.Request, cmd protocol.Command) bool {
	bytes, fresh := e.estimateGrowth(cmd)
	if bytes <= 0 {
		return false
	}
	if !e.lacksMemory(bytes, fresh) {
		e.memory.since += bytes
		return false
	}
	code := protocol.CoordinatorNotAvailable
	switch cmd.(type) {
	case *protocol.Produce, *protocol.ShareFetch, *protocol.ShareAcknowledge:
		code = protocol.KafkaStorageError
	case *protocol.Authenticate:
	default:
		if !protocol.About(cmd).Participants { // an admin request
			code = protocol.PolicyViolation
		}
	}
	e.refuse(req, refusalOf(cmd, code), NoMemory)
	return true
}

// usualSize is the size in bytes up to which existing state can grow without counting as new. It covers typical
// names and settings, so rebalances and commits still work in a full cluster.
const usualSize = 1 << 10

// outgrows reports whether a new size exceeds both the previous size and usualSize.
func outgrows(now, was int64) bool { return now > max(was, usualSize) }

// estimateGrowth returns about how many bytes a command adds to the state, or 0 if the state does not grow. The
// result fresh is true for new state, which a full cluster refuses. Updates of existing state can use the reserve
// above the limit. A command that the switch does not list counts with its full size, unless protocol.About sets
// the flag Light.
func (e *Engine) estimateGrowth(cmd protocol.Command) (bytes int64, fresh bool) {
	switch c := cmd.(type) {
	case *protocol.Fetch, *protocol.Heartbeat, *protocol.ListOffsets, *protocol.Metadata, *protocol.OffsetFetch, *protocol.LeaveGroup, *protocol.EndTxn, *protocol.FindCoordinator, *protocol.Disconnect:
		return 0, false
	case *protocol.Produce:
		return int64(len(c.Batch)), true
	case *protocol.OffsetCommit:
		return e.estimateOffsetGrowth(c.Group, c.Offsets)
	// Until the transaction ends, the pending offsets are stored in addition to the committed offsets.
	case *protocol.TxnOffsetCommit:
		bytes, _ = e.estimateOffsetGrowth(c.Group, c.Offsets)
		return bytes + sizeOf(c), true
	case *protocol.JoinGroup:
		return e.estimateMemberGrowth(c.Group, c.Member, c.Instance, protocolsSize(c.Protocols), int64(len(c.ClientID)+len(c.Host)+len(c.ProtocolType)))
	case *protocol.ConsumerGroupHeartbeat:
		if c.Epoch < 0 || c.Epoch > 0 && !c.Subscribed && !c.Matching {
			return 0, false
		}
		return e.estimateMemberGrowth(c.Group, c.Member, c.Instance, size.Texts(c.Topics)+int64(len(c.Regex)), int64(len(c.ClientID)+len(c.Host)+len(c.Rack)))
	case *protocol.ShareGroupHeartbeat:
		if c.Epoch < 0 || c.Epoch > 0 && c.Topics == nil {
			return 0, false
		}
		return e.estimateMemberGrowth(c.Group, c.Member, "", size.Texts(c.Topics), int64(len(c.ClientID)+len(c.Host)+len(c.Rack)))
	case *protocol.StreamsGroupHeartbeat:
		bytes = e.streamsHeartbeatSize(c)
		if c.Epoch < 0 || c.Epoch > 0 && bytes == 0 {
			return 0, false
		}
		return e.estimateMemberGrowth(c.Group, c.Member, c.Instance, bytes, int64(len(c.ClientID)+len(c.Host))+size.Of[topology.Member]())
	case *protocol.SyncGroup:
		return e.estimateAssignmentGrowth(c)
	case *protocol.ShareFetch:
		return e.estimateShareGrowth(c)
	case *protocol.ShareAcknowledge:
		return sizeOf(c), false
	case *protocol.InitProducerID:
		if c.TransactionalID == "" {
			return 0, false
		}
		return size.Txn + 4*int64(len(c.TransactionalID)), e.txnNamed(c.TransactionalID) == nil
	case *protocol.AddPartitionsToTxn:
		if c.VerifyOnly {
			return 0, false
		}
		return sizeOf(c), true
	case *protocol.Authenticate:
		return sizeOf(c) + size.Of[caller](), outgrows(sizeOf(c), 0)
	}
	return e.estimateAdminGrowth(cmd)
}

// estimateAdminGrowth is the part of estimateGrowth that handles topic and admin commands.
func (e *Engine) estimateAdminGrowth(cmd protocol.Command) (bytes int64, fresh bool) {
	switch c := cmd.(type) {
	case *protocol.CreateTopic:
		n := max(int64(c.Partitions), int64(len(c.Replicas)))
		if c.Partitions == -1 && c.Replicas == nil {
			n = e.settings.Value[config.NumPartitions]
		}
		return size.Topic + 2*int64(len(c.Name)) + n*e.cluster.emptyPartitionBytes(), true
	case *protocol.CreatePartitions:
		if t := e.topicNamed(c.Name); t != nil {
			bytes = max(0, int64(c.Count)-int64(len(t.partitions))) * e.cluster.emptyPartitionBytes()
		}
		return bytes, true
	case *protocol.AlterQuotas:
		for i := range c.Entries {
			if !c.Entries[i].Remove {
				bytes += quotaSize(&c.Entries[i])
			}
		}
		return bytes, true
	case *protocol.AlterShareOffsets:
		return size.Group + int64(len(c.Offsets))*(size.Share+int64(len(c.Group))), true
	case *protocol.AlterGroupConfig:
		for i := range c.Entries {
			bytes += int64(len(c.Entries[i].Value)) // A value can be a topic name, which may be long.
		}
		return size.Of[groupSettings]() + int64(len(c.Group)) + bytes, e.settingsOf(c.Group) == nil || outgrows(bytes, 0)
	case *protocol.AlterBrokerConfig:
		return sizeOf(c), outgrows(sizeOf(c), 0)
	}
	if protocol.About(cmd).Light {
		return 0, false
	}
	return sizeOf(cmd), true
}

// estimateMemberGrowth returns the bytes that a joining member adds. The parameter wants is the size of its
// subscription. The parameter names is the size of its client id, host and similar strings.
func (e *Engine) estimateMemberGrowth(group, name, instance string, wants, names int64) (bytes int64, fresh bool) {
	g := e.groupNamed(group)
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
	return wants, outgrows(wants, m.variableSize())
}

// estimateAssignmentGrowth returns the bytes that the assignments in a group leader's SyncGroup add.
func (e *Engine) estimateAssignmentGrowth(c *protocol.SyncGroup) (bytes int64, fresh bool) {
	g := e.groupNamed(c.Group)
	for i := 0; g != nil && i < len(c.Assignments); i++ {
		a := &c.Assignments[i]
		if m := g.member(a.Member); m != nil {
			bytes += int64(len(a.Bytes))
			fresh = fresh || outgrows(int64(len(a.Bytes)), int64(len(m.assignment)))
		}
	}
	return bytes, fresh
}

// estimateOffsetGrowth returns the bytes that an offset commit adds. For a partition that already has an offset,
// it counts only the log record.
func (e *Engine) estimateOffsetGrowth(group string, offsets []protocol.CommitOffset) (bytes int64, fresh bool) {
	g := e.groupNamed(group)
	if g == nil {
		bytes = size.Group + 4*int64(len(group))
	}
	for i := range offsets {
		o := &offsets[i]
		if e.partitionAt(e.topicID(o.Topic), o.Partition) == nil {
			continue // A commit to an unknown partition is refused anyway.
		}
		bytes += size.Of[committed]() + int64(len(o.Metadata))
		there := 0
		if g != nil {
			if at := g.committedAt(o.Topic, o.Partition); at != nil {
				fresh = fresh || outgrows(int64(len(o.Metadata)), int64(len(at.metadata)))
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
func (e *Engine) estimateShareGrowth(c *protocol.ShareFetch) (bytes int64, fresh bool) {
	g := e.groupNamed(c.Group)
	for i := 0; g != nil && i < len(c.Parts); i++ {
		at, there := placeOf(c.Parts[i].Topic, c.Parts[i].Partition), false
		for _, sp := range g.shares {
			there = there || sp.at == at
		}
		if !there && e.partitionAt(c.Parts[i].Topic, c.Parts[i].Partition) != nil {
			bytes, fresh = bytes+size.Share+int64(len(c.Group)), true
		}
	}
	return bytes + sizeOf(c), fresh
}
