package group

import (
	"partita/engine/base/lists"
	"partita/engine/kafka/batch"
	"partita/engine/kafka/config"
	"partita/engine/kafka/protocol"
)

// This file decides which records a ShareFetch acquires (SharePartition.acquire).
//
// Records that are first acquired together form an in-flight batch, and are redelivered together. One record that
// crashes its consumer could therefore use up the delivery attempts of the whole batch. To prevent this, the batch
// is redelivered in smaller parts as the delivery count rises, and each record is alone in its last delivery.

// shareLocks returns how many records of a partition a share group can have in flight. If the engine is out of
// memory, it returns the lowest value that Kafka allows instead of the configured value.
func (co *Coordinator) shareLocks(g *group) int {
	if co.k.Memory.Full {
		return minShareLocks
	}
	return int(co.groupSetting(g.name, config.GroupShareLocks))
}

const minShareLocks = 100

// batchWalk iterates over the record batches that a fetch has read.
type batchWalk struct {
	rest   []byte
	header batch.Header    // header of the current record batch
	end    protocol.Offset // end of the current record batch; 0 before the first
}

// seek moves to the first record batch that ends after offset o. It returns false if no such batch is left.
func (w *batchWalk) seek(o protocol.Offset) bool {
	for w.end <= o {
		h, err := batch.Parse(w.rest)
		if err != nil {
			return false
		}
		w.rest, w.header, w.end = w.rest[h.Size():], h, protocol.Offset(h.NextOffset())
	}
	return true
}

// acquisition holds the state of one ShareFetch while it acquires records from one share-partition.
type acquisition struct {
	sp      *sharePartition
	p       Partition
	limits  shareLimits // the fetch's limits; maxRecords decreases with each acquired record
	lock    shareRecord // the state, member and lock expiry to set on acquired records
	locks   int         // value of share.partition.max.record.locks
	maximum int16       // value of share.delivery.count.limit
	walk    batchWalk
	aborts  bool // true if records of aborted transactions must be skipped
	hidden  bool // true if offsets without a deliverable record were archived
	list    []protocol.Acquired
}

// acquire locks available records for member m, from the given fetched record batches. It returns the record
// batches up to the last acquired offset, and the acquired offset ranges.
func (co *Coordinator) acquire(g *group, sp *sharePartition, m protocol.MemberID, read *protocol.FetchedPart, limits shareLimits) ([]byte, []protocol.Acquired) {
	a := acquisition{sp: sp, p: co.cluster.Partition(sp.at), limits: limits, walk: batchWalk{rest: read.Records}, aborts: len(read.Aborted) > 0,
		lock: shareRecord{state: ShareAcquired, member: m, due: co.lockEnd(g)}, locks: co.shareLocks(g), maximum: int16(co.groupSetting(g.name, config.GroupShareDeliveries))}
	from, had := sp.next(), sp.memoryBytes()
	if room := int32(a.locks - len(sp.records)); room > 0 {
		a.limits.maxRecords = min(limits.maxRecords, room)
	}
	to := a.acquireFrom(from)
	co.k.Memory.Since += sp.memoryBytes() - had
	co.touch(g.id) // a scan can add a batch and acquire nothing
	for _, run := range a.list {
		co.emitShare(protocol.KindShareAcquired, g, sp, m, run.First, run.Last+1, int64(run.Deliveries))
	}
	if a.hidden {
		co.moveShareStart(g, sp, sp.start)
		co.writeShare(g, sp, from, to)
	}
	if len(a.list) == 0 {
		return nil, nil
	}
	co.watchLocks(g, sp, a.lock.due)
	needed := batchWalk{rest: read.Records}
	needed.seek(a.list[len(a.list)-1].Last)
	return read.Records[:len(read.Records)-len(needed.rest)], a.list
}

// acquireFrom acquires records from one in-flight batch after another, starting at offset o. It returns the offset
// after the last offset that it has examined.
func (a *acquisition) acquireFrom(o protocol.Offset) protocol.Offset {
	for sp := a.sp; a.limits.maxRecords > 0; {
		i, there := sp.batchAt(o)
		first, end := o, protocol.Offset(1<<63-1)
		switch {
		case there:
			end = sp.batches[i].end
		case i < len(sp.batches):
			end = sp.batches[i].first
		}
		if o = a.scanOffsets(first, end, !there); o == first {
			break
		}
		if !there {
			sp.batches = lists.InsertAt(sp.batches, i, inFlightBatch{first, o})
		}
		records := sp.records[first-sp.start : o-sp.start]
		often := lists.Has(records, a.deliveredOften)
		// Records with a high delivery count are never delivered together with another batch.
		if often && len(a.list) > 0 {
			break
		}
		if a.lockRecords(records, first, sp.batches[i]); often {
			break
		}
	}
	return o
}

// scanOffsets scans the fetched offsets in [o, end), and returns the offset at which it stopped. It archives
// offsets that have no deliverable record. The parameter fresh is true for a new in-flight batch. The scan then
// adds the records to the share-partition, and stops at the end of a record batch once it has enough records.
func (a *acquisition) scanOffsets(o, end protocol.Offset, fresh bool) protocol.Offset {
	sp, w, wanted := a.sp, &a.walk, a.limits.maxRecords
	if !a.limits.strict && a.limits.batchSize > 0 {
		wanted = min(wanted, a.limits.batchSize)
	}
	for o < end && (wanted > 0 || !fresh) && w.seek(o) {
		hides := a.p.hidesBatch(&w.header, a.aborts)
		for ; o < min(end, w.end); o++ {
			if o == sp.end() {
				if len(sp.records) >= a.locks {
					return o
				}
				sp.records = append(sp.records, shareRecord{})
			}
			switch r := &sp.records[o-sp.start]; {
			case r.state != ShareAvailable:
			case hides || o < protocol.Offset(w.header.BaseOffset): // Compaction leaves gaps between record batches.
				r.state, a.hidden = ShareArchived, true
			default:
				wanted--
			}
		}
	}
	return o
}

// hidesBatch reports whether a batch must not be delivered to members. Control batches are always hidden. Batches
// of aborted transactions are hidden if the parameter aborted is true.
func (p Partition) hidesBatch(h *batch.Header, aborted bool) bool {
	return h.IsControl() || aborted && h.IsTransactional() && p.Producers.HasAborted(h.ProducerID, protocol.Offset(h.BaseOffset))
}

// splitThreshold returns the delivery count from which an in-flight batch is delivered in parts: half the limit,
// rounded up, and at least 2 (SharePartition.throttleRecordsDeliveryLimit).
func (a *acquisition) splitThreshold() int16 { return max(2, (a.maximum+1)/2) }

func (a *acquisition) deliveredOften(r shareRecord) bool {
	return r.state == ShareAvailable && r.deliveries >= a.splitThreshold()
}

// lockRecords acquires the available records of one in-flight batch. The parameter first is the offset of
// records[0]. When a record's delivery count reaches splitThreshold, at most half of the batch is acquired, and
// each further delivery halves that number again. The limit maxRecords applies here only to a fetch with a strict
// record limit (SharePartition.acquireSubsetBatchRecords).
func (a *acquisition) lockRecords(records []shareRecord, first protocol.Offset, b inFlightBatch) {
	taken, part := protocol.Offset(0), protocol.Offset(0)
	for i := range records {
		r := &records[i]
		if r.state != ShareAvailable {
			continue
		}
		alone := a.maximum > 2 && r.deliveries == a.maximum-1
		if alone && taken > 0 {
			return
		}
		if part == 0 && a.deliveredOften(*r) {
			part = max(1, (b.end-b.first)>>(r.deliveries-a.splitThreshold()+1))
		}
		a.lock.deliveries = r.deliveries + 1
		*r = a.lock
		a.addAcquired(first+protocol.Offset(i), r.deliveries)
		if taken++; alone || taken == part || a.limits.strict && a.limits.maxRecords == 0 {
			return
		}
	}
}

// addAcquired adds an acquired offset to the list for the reply.
func (a *acquisition) addAcquired(o protocol.Offset, deliveries int16) {
	a.limits.maxRecords--
	if n := len(a.list); n > 0 && a.list[n-1].Last == o-1 && a.list[n-1].Deliveries == deliveries {
		a.list[n-1].Last = o
		return
	}
	a.list = append(a.list, protocol.Acquired{First: o, Last: o, Deliveries: deliveries})
}
