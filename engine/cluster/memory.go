package cluster

import (
	"partita/engine/base/size"
	"partita/engine/kafka/config"
	"partita/engine/kafka/protocol"
	"partita/engine/kernel"
)

// This file limits the memory of a cluster. The engine's caller measures the usage periodically with MeasureMemory.
// A full cluster refuses commands that add state, from any client and over any transport.

// NoMemory is the reason in the reply when a cluster refuses a request because it is out of memory.
const NoMemory = "The cluster has no memory left for this. Delete a topic or a group, or set retention.bytes, and try again. To raise the limit, start partita serve with --max-room-memory and --max-memory."

// MeasureMemory returns the cluster's approximate memory usage in bytes. The parameter sets the memory limit until the
// next call; 0 means no limit. MeasureMemory scans the whole state, so do not call it for every command.
//
// At the limit, the cluster refuses new state with the reason NoMemory. Records get KafkaStorageError, as from a
// broker with a full disk. Members, offsets and transactions get CoordinatorNotAvailable, as from a coordinator
// that cannot write. Clients retry both errors. Topics, rules and settings get PolicyViolation.
//
// Existing clients can still send heartbeats, fetch, rebalance and update committed offsets. Leaving a group and
// deleting are always allowed.
func (e *Engine) MeasureMemory(maximum int64) (bytes int64) {
	was, held := e.k.Memory.Full, e.Bytes()
	full := maximum > 0 && (held >= maximum-maximum/64 || was && held > maximum-maximum/8)
	e.k.Memory = kernel.Memory{Max: maximum, Held: held, Full: full}
	return held
}

// Bytes returns the same size as MeasureMemory, but leaves the memory limit unchanged.
func (e *Engine) Bytes() int64 { return e.brokerBytes() + e.groups.Bytes() }

// Full reports whether the cluster refuses new state. It stays full until MeasureMemory finds an eighth of the limit free.
func (e *Engine) Full() bool { return e.k.Memory.Full }

// brokerBytes returns the estimated size of the engine's state without the groups.
func (e *Engine) brokerBytes() int64 {
	return size.List(e.k.Timers.All()) + e.settings.TextBytes() +
		e.cluster.memoryBytes() + e.topics.memoryBytes() + e.fetches.memoryBytes() + e.txns.memoryBytes() + e.access.memoryBytes()
}

// refuseIfFull replies with an error if the command needs more memory than is left, and reports whether it did.
// Otherwise it adds the command's estimated growth to the usage.
func (e *Engine) refuseIfFull(req protocol.Request, cmd protocol.Command) bool {
	bytes, fresh := e.estimateGrowth(cmd)
	if bytes <= 0 {
		return false
	}
	if !e.k.Memory.Lacks(bytes, fresh) {
		e.k.Memory.Since += bytes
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
	e.k.Refuse(req, refusalOf(cmd, code), NoMemory)
	return true
}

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
	case *protocol.OffsetCommit, *protocol.TxnOffsetCommit, *protocol.JoinGroup, *protocol.SyncGroup, *protocol.ConsumerGroupHeartbeat,
		*protocol.ShareGroupHeartbeat, *protocol.ShareFetch, *protocol.ShareAcknowledge,
		*protocol.AlterShareOffsets, *protocol.AlterGroupConfig:
		return e.groups.EstimateGrowth(cmd)
	case *protocol.InitProducerID:
		if c.TransactionalID == "" {
			return 0, false
		}
		return size.Txn + 4*int64(len(c.TransactionalID)), e.txnNamed(c.TransactionalID) == nil
	case *protocol.AddPartitionsToTxn:
		if c.VerifyOnly {
			return 0, false
		}
		return kernel.SizeOf(c), true
	case *protocol.Authenticate:
		return kernel.SizeOf(c) + size.Of[caller](), kernel.Outgrows(kernel.SizeOf(c), 0)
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
	case *protocol.AlterBrokerConfig:
		return kernel.SizeOf(c), kernel.Outgrows(kernel.SizeOf(c), 0)
	}
	if protocol.About(cmd).Light {
		return 0, false
	}
	return kernel.SizeOf(cmd), true
}

func (p *partition) memoryBytes() int64 {
	bytes := size.Partition + p.Log.MemoryBytes() + p.producers.MemoryBytes()
	if p.rep == nil {
		return bytes
	}
	bytes += size.Entry * int64(len(p.rep.regs)+len(p.rep.writes))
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

func (r *rate) memoryBytes() int64 { return size.Entry + int64(len(r.key)) + size.List(r.windows) }

func aclSize(a *protocol.ACL) int64 {
	return size.Entry + int64(len(a.Resource)+len(a.Name)+len(a.Pattern)+len(a.Principal)+len(a.Host)+len(a.Operation)+len(a.Permission))
}

func quotaSize(q *protocol.Quota) int64 { return size.Entry + int64(len(q.User)+len(q.ClientID)) }
