package sim

import (
	"partita/engine"
	"partita/engine/protocol"
	"partita/engine/size"
)

// Weigh counts about how much memory the world takes, in bytes: the cluster, records that are with
// producers or on their way, and what is remembered of groups and of the past. Until the next call
// it may take as much as most; 0 is without a bound. Beyond that the cluster refuses whatever is
// new (engine.Weigh), and simulated producers make no records: as in Java, send() waits for memory.
func (w *World) Weigh(most int64) (bytes int64) {
	beside := w.beside()
	if w.most = most; most > 0 {
		most = max(1, most-beside)
	}
	bytes = beside + w.engine.Weigh(most)
	if full := w.engine.Full(); full != w.full {
		w.full = full
		for _, p := range w.producers {
			w.pace(p)
		}
	}
	return bytes
}

// beside is what the world holds besides its cluster, in bytes.
func (w *World) beside() int64 {
	c := &w.chronicle
	bytes := w.unshared() + w.books + size.Of[held]()*int64(w.custody.held) + size.Happening*int64(len(c.happened)) + size.List(c.footsteps) + c.texts
	for i := range w.outside.clients {
		bytes += int64(len(w.outside.clients[i].identity))
	}
	for i := range w.members {
		bytes += int64(len(w.members[i].name))
	}
	for _, p := range w.spare {
		bytes += size.Of[packet]() + int64(cap(p.produce.Batch))
	}
	return bytes
}

// unshared returns the bytes of the parts that a world and each of its snapshots have for themselves, without
// the cluster and the ledgers.
func (w *World) unshared() int64 {
	bytes := size.Producer*int64(len(w.producers)) + size.Of[link]()*int64(len(w.links)) + size.List(w.agenda.heap) +
		size.List(w.members) + size.List(w.exchanges) + size.List(w.custody.breaches) + size.List(w.outside.loans) + size.List(w.outside.clients)
	for _, l := range w.links {
		if l != nil && l.machine != nil {
			bytes += l.machine.Size()
		}
	}
	for _, p := range w.underway {
		bytes += size.Of[packet]() + int64(cap(p.produce.Batch))
	}
	for _, parts := range w.custody.topics {
		bytes += size.List(parts)
		for i := range parts {
			bytes += size.List(parts[i].held.pages)
		}
	}
	return bytes
}

// SetFull tells whether there is no memory for anything new, for an owner who does not count it.
func (w *World) SetFull(full bool) {
	if full == w.full {
		return
	}
	most := int64(0)
	if full {
		most = max(1, w.Weigh(0)-1)
	}
	w.Weigh(most)
}

// Full tells whether what is new is refused.
func (w *World) Full() bool { return w.full }

// NoMemory is engine.NoMemory as a phrase.
var NoMemory = Say("There is no memory left for this. Delete a topic or a group, or set retention.bytes, and try again.")

// Lacked tells whether the last Call or Ask was refused because there is no memory left.
func (w *World) Lacked() bool { return w.reason == engine.NoMemory }

// Retain deletes old records now, and cleans compacted logs: what the cluster would do when it
// looks next.
func (w *World) Retain() {
	w.engine.Retain()
	w.handleReady()
}

// weighLedger follows what a ledger takes.
func (w *World) weighLedger(l *ledger) {
	now := size.Of[ledger]() + int64(len(l.group)) + size.List(l.topics) + size.Of[account]()*int64(l.accounts) + size.List(l.eras)
	for i := range l.eras {
		now += size.List(l.eras[i].Owners)
	}
	w.books += now - l.weight
	l.weight = now
}

// forgetLedgers lets go of what is known of groups that were deleted, but of the last ones: people
// may ask about them, and they may come back. Of the others what simulated consumers did stays.
func (w *World) forgetLedgers(closed protocol.GroupID) {
	w.closed = append(w.closed, closed)
	if len(w.closed) <= namesKept {
		return
	}
	old := w.ledgerAt(w.closed[0])
	if old != nil && old.counts == (Tally{}) {
		w.books -= old.weight
		w.ledgers[w.closed[0]] = nil
	}
	w.closed = w.closed[1:]
}
