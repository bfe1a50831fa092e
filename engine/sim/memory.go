package sim

import (
	"partita/engine/base/size"
	"partita/engine/cluster"
)

// MeasureMemory returns the approximate memory of the world, in bytes. This includes the cluster, records in producers or in
// flight, the ledger and the history.
//
// The parameter most is the memory limit until the next call; 0 means no limit. Above the limit the cluster
// rejects new data (Engine.MeasureMemory), and simulated producers create no records, just as Java's send() blocks when it
// has no memory.
func (w *World) MeasureMemory(maximum int64) (bytes int64) {
	otherBytes := w.bytesOutsideCluster()
	if w.maximum = maximum; maximum > 0 {
		maximum = max(1, maximum-otherBytes)
	}
	bytes = otherBytes + w.engine.MeasureMemory(maximum)
	if full := w.engine.Full(); full != w.full {
		w.full = full
		for _, p := range w.producers {
			p.restartPacing()
		}
	}
	return bytes
}

// Bytes returns the same size as MeasureMemory, but leaves the memory limit unchanged.
func (w *World) Bytes() int64 { return w.bytesOutsideCluster() + w.engine.Bytes() }

// bytesOutsideCluster returns the memory of the world without its cluster, in bytes.
func (w *World) bytesOutsideCluster() int64 {
	bytes := w.unsharedBytes() + w.Ledger.Bytes() + w.History.Bytes()
	for i := range w.Terminals.Programs {
		bytes += size.SimilarTexts(w.Terminals.Programs[i].Lines)
	}
	for _, p := range w.spare {
		bytes += size.Of[packet]() + int64(cap(p.produce.Batch))
	}
	return bytes
}

// unsharedBytes returns the size of the parts of the world that every snapshot copies in full. It excludes the
// cluster and the ledger.
func (w *World) unsharedBytes() int64 {
	bytes := size.Producer*int64(len(w.producers)) + size.Of[link]()*int64(len(w.links)) + size.List(w.eventQueue.heap)
	for _, p := range w.producers {
		bytes += size.SimilarTexts(p.gen.Keys) + size.SimilarTexts(p.gen.Values) // Snapshots share the lists, but each snapshot can keep another list alive.
	}
	for _, l := range w.links {
		if l != nil && l.machine != nil {
			bytes += l.machine.Size()
		}
	}
	for _, p := range w.underway {
		bytes += size.Of[packet]() + int64(cap(p.produce.Batch))
	}
	return bytes
}

// SetFull sets whether the world is out of memory. It is for callers that do not set a limit with MeasureMemory.
func (w *World) SetFull(full bool) {
	if full == w.full {
		return
	}
	maximum := int64(0)
	if full {
		maximum = max(1, w.MeasureMemory(0)-1)
	}
	w.MeasureMemory(maximum)
}

// Full reports whether the world is out of memory and rejects new data.
func (w *World) Full() bool { return w.full }

// RefusedForMemory reports whether the last Call or Ask was refused because no memory was left.
func (w *World) RefusedForMemory() bool { return w.reason == cluster.NoMemory }

// Retain runs retention and log compaction now, without waiting for the cluster's next check.
func (w *World) Retain() {
	w.engine.Retain()
	w.handleReady()
}
