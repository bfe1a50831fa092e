package cluster

import (
	"encoding/base64"
	"strconv"

	"partita/engine/base/lists"
	"partita/engine/kafka/batch"
	"partita/engine/kafka/config"
	"partita/engine/kafka/protocol"
	"partita/engine/kafka/wire"
)

// ShareStateTopic is the internal topic that stores the share-partition state of share groups (KIP-932).
const ShareStateTopic = "__share_group_state"

// The record types in ShareStateTopic (the apiKey of Kafka's schemas ShareSnapshotKey and ShareUpdateKey), and the
// number of updates between two snapshots (share.coordinator.snapshot.update.records.per.snapshot).
const (
	shareSnapshotKey        = 0
	shareUpdateKey          = 1
	shareUpdatesPerSnapshot = 500
)

// shareStateTopic returns ShareStateTopic, and creates it on first use. The topic is not compacted, because an
// update record holds only the changes. As in Kafka, old records are deleted when every share-partition has a
// newer snapshot.
func (e *Engine) shareStateTopic() *topic {
	if e.shares.topic == 0 {
		c := e.internalConfig(config.ShareSegmentBytes)
		c.Value[config.CleanupPolicy] = config.Delete
		c.Set(config.MinISR, e.settings.Value[config.ShareMinISR])
		c.Set(config.RetentionMs, -1)
		c.Set(config.RetentionBytes, -1)
		e.shares.topic = e.makeTopic(0, ShareStateTopic, int32(e.settings.Value[config.SharePartitions]), e.settings.Value[config.ShareReplication], nil, c, true).id
	}
	return e.topicAt(e.shares.topic)
}

// shareLog returns the partition of ShareStateTopic that stores the state of one share-partition. The coordinator
// key consists of the group id, the topic id and the partition.
func (e *Engine) shareLog(g *group, at place) *partition {
	t := e.shareStateTopic()
	id := TopicUUID(at.topic())
	key := g.name + ":" + base64.RawURLEncoding.EncodeToString(id[:]) + ":" + strconv.Itoa(int(at.partition()))
	return t.partitions[protocol.CoordinatorPartition(key, int32(len(t.partitions)))]
}

// writeShare writes an update record with the start offset and the states of the records in [from, to). It writes
// a full snapshot instead for the first write, for dirty state, and after shareUpdatesPerSnapshot updates.
func (e *Engine) writeShare(g *group, sp *sharePartition, from, to protocol.Offset) {
	sp.told = sp.start
	if log := e.shareLog(g, sp.at); !e.isServed(log) {
		// Let rewriteShares write the state later, from a timer. A leader change also calls rewriteShares, but a
		// paused coordinator resumes without a leader change.
		if !sp.dirty {
			sp.dirty = true
			e.timers.set(timer{at: e.now, kind: timerShareRewrite, owner: uint32(log.index)})
		}
		return
	}
	w := &e.writer
	kind := uint16(shareUpdateKey)
	if sp.updates++; sp.dirty || sp.snapshots == 0 || sp.updates > shareUpdatesPerSnapshot {
		sp.dirty = false
		kind, sp.updates = shareSnapshotKey, 0
		sp.snapshots++
		from, to = sp.start, sp.end()
	}
	v := appendInt32(w.version0(), int32(sp.snapshots))
	if kind == shareSnapshotKey {
		v = batch.AppendUint32(v, 0) // state epoch
	}
	v = appendInt32(v, int32(sp.leaderEpoch))
	v = appendInt64(v, int64(sp.start))
	if kind == shareSnapshotKey {
		v = appendInt64(v, int64(e.wall())) // creation timestamp
		v = appendInt64(v, int64(e.wall())) // write timestamp
	}
	n := 0
	var list []byte
	sp.eachRun(from, to, sameState, func(first, end protocol.Offset, r *shareRecord) {
		state, deliveries := r.state, r.deliveries
		// Locks are not stored, so store the record as it was before this delivery.
		if state == ShareAcquired {
			state, deliveries = ShareAvailable, deliveries-1
		}
		if state == ShareAvailable && deliveries == 0 {
			return
		}
		n++
		list = appendInt64(appendInt64(list, int64(first)), int64(end-1))
		list = append(list, byte(state), byte(deliveries>>8), byte(deliveries), 0)
	})
	v = append(appendCount(v, n), list...)
	w.value = append(v, 0)
	e.putShare(g, sp, kind, w.value)
	if kind == shareSnapshotKey {
		e.pruneShares(g, sp)
	}
}

// pruneShares deletes obsolete records from a log of ShareStateTopic. It runs after a snapshot of the given
// share-partition was appended. Each share-partition needs its last replicated snapshot and all later records,
// because the next coordinator may lack a newer snapshot. Kafka prunes every
// share.coordinator.state.topic.prune.interval.ms.
func (e *Engine) pruneShares(g *group, written *sharePartition) {
	p := e.shareLog(g, written.at)
	written.noteReplicated(p)
	written.snapshotAt = p.End - 1
	written.noteReplicated(p)
	minimum := min(p.highWatermark(), written.neededFrom)
	for _, g := range e.groups.byID {
		if g == nil {
			continue
		}
		for _, sp := range g.shares {
			if minimum <= p.Start {
				return // The oldest record is still needed.
			}
			if e.shareLog(g, sp.at) == p {
				sp.noteReplicated(p)
				minimum = min(minimum, sp.neededFrom)
			}
		}
	}
	if was := p.Start; minimum > was {
		p.Start = minimum
		e.moveLogStart(0, p, was)
	}
}

// noteReplicated sets the field neededFrom to the offset of the last snapshot, if that snapshot is replicated.
func (sp *sharePartition) noteReplicated(log *partition) {
	if sp.snapshotAt < log.highWatermark() {
		sp.neededFrom = sp.snapshotAt
	}
}

// maxShareLogBytes is a size limit in bytes for a log of ShareStateTopic. Above it, idle share-partitions get new
// snapshots, so that the log can be pruned.
const maxShareLogBytes = 4 << 20

// snapshotShares writes new snapshots of idle share-partitions whose old snapshots prevent the log from being
// pruned (share.coordinator.cold.partition.snapshot.interval.ms).
func (e *Engine) snapshotShares() {
	if e.shares.topic == 0 || !lists.Any(len(e.shareStateTopic().partitions), func(i int) bool { return e.shareStateTopic().partitions[i].Bytes > maxShareLogBytes }) {
		return
	}
	minimum := protocol.Offset(shareUpdatesPerSnapshot)
	for _, g := range e.groups.byID {
		if g != nil {
			// Raise the threshold, so that the snapshots written below do not trigger further snapshots.
			minimum += 2 * protocol.Offset(len(g.shares))
		}
	}
	for _, g := range e.groups.byID {
		for i := 0; g != nil && i < len(g.shares); i++ {
			if sp := g.shares[i]; e.shareLog(g, sp.at).End-sp.snapshotAt > minimum {
				sp.dirty = true
				e.writeShare(g, sp, sp.start, sp.start)
			}
		}
	}
}

// putShare appends one record to the share state topic; a nil value is a tombstone.
func (e *Engine) putShare(g *group, sp *sharePartition, kind uint16, value []byte) {
	e.shareKey(g, sp, kind)
	e.appendShare(e.shareLog(g, sp.at), value)
}

// shareKey builds the record key of a share-partition in the engine's record writer, and returns it.
func (e *Engine) shareKey(g *group, sp *sharePartition, kind uint16) []byte {
	w := &e.writer
	id := TopicUUID(sp.at.topic())
	w.key = append(wire.AppendString(batch.AppendUint16(w.key[:0], kind), g.name), id[:]...)
	w.key = appendInt32(w.key, int32(sp.at.partition()))
	return w.key
}

// appendShare appends one record to log. The key is the current key of the engine's record writer.
func (e *Engine) appendShare(log *partition, value []byte) {
	w := &e.writer
	w.begin()
	w.b.Add(int64(e.wall()), w.key, value, nil)
	w.batch = w.b.Finish()
	e.append(0, log, w.batch, &w.b.Header, false)
}

// forgetShares removes a group's share-partitions of one topic, or of all topics if topic is 0.
func (e *Engine) forgetShares(g *group, topic protocol.TopicID) {
	e.forgetShared(g, func(sp *sharePartition) bool { return topic == 0 || sp.at.topic() == topic })
}

func (e *Engine) forgetShared(g *group, gone func(sp *sharePartition) bool) {
	var left []*sharePartition
	for _, sp := range g.shares {
		if gone(sp) {
			e.putShare(g, sp, shareSnapshotKey, nil)
		} else {
			left = append(left, sp)
		}
	}
	if len(left) < len(g.shares) {
		g.shares = left
		e.touch(g.id)
	}
}
