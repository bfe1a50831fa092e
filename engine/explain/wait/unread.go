package wait

import (
	"partita/engine/base/lists"
	"partita/engine/base/texts"
	"partita/engine/cluster"
	"partita/engine/group"
	"partita/engine/kafka/protocol"
	"partita/engine/sim/ledger"
	"partita/engine/sim/rebalance"
)

// Unread returns the reason why a group has not got the record at an offset. Call it only if the group is not known to
// have got the record.
func (f *Finder) Unread(name string, at Place, o protocol.Offset) Reason {
	g, _ := f.World.Engine().Group(name)
	readers, committed := f.RunningReaders(name), f.committed(g.ID, at)
	r := ownerOf(readers, at)
	if r == nil {
		return f.unowned(name, readers, at, committed, o)
	}
	p := r.progressIn(at)
	switch stopped := r.stopped(); {
	case p.readCommitted && f.isAborted(at, o):
		return r.sign(aborted(r.Name, at))
	case o < p.position && r.view.InHand > 0 && o >= p.processed:
		return r.sign(r.held(&p, o))
	case o < p.position || p.position < 0 && o < committed:
		return r.sign(r.passed(&p, o))
	case stopped.Text != "":
		return r.sign(stopped)
	}
	return r.sign(r.held(&p, o))
}

// unowned returns the reason why a group has not got a record of a partition that no member owns.
func (f *Finder) unowned(group string, readers []*Reader, at Place, committed, o protocol.Offset) Reason {
	if o < committed {
		return commitComesFirst(group, at, committed)
	}
	for _, r := range readers {
		if r.subscribes(at.Topic) {
			if stopped := r.stopped(); stopped.Text != "" {
				return r.sign(stopped)
			}
			return r.sign(r.unassigned(at))
		}
	}
	if committed < 0 {
		return because(texts.Say("No consumer of {0} reads {1} now. Nothing is committed there, so auto.offset.reset decides where the next consumer starts.", group, at.String()))
	}
	return because(texts.Say("No consumer of {0} reads {1} now. The next consumer starts at the committed offset {2}.", group, at.String(), itoa(committed)))
}

// Deserted returns what happens next in a group without consumers.
func (f *Finder) Deserted(name string) Reason {
	g, _ := f.World.Engine().Group(name)
	if len(f.World.Engine().Offsets(g.ID, nil)) == 0 {
		return because(texts.Say("{0} has no consumer and no committed offset. auto.offset.reset decides where its next consumer starts.", name))
	}
	return because(texts.Say("{0} has no consumer. Its next consumer starts at the committed offsets, whatever auto.offset.reset says.", name), "offsets.retention.minutes")
}

// held returns the reason why a reader has not got the offset o, which is not before its position. It returns no reason
// if the log has no such offset yet.
func (r *Reader) held(p *progress, o protocol.Offset) Reason {
	readable := p.HighWatermark
	if p.readCommitted {
		readable = p.LastStable
	}
	switch {
	case p.Leader < 0:
		return because(texts.Say("{0} has no partition leader.", p.String()))
	case p.isPaused:
		return because(texts.Say("{0} has paused {1}. It gets no records of that partition until it calls resume().", r.Name, p.String()))
	case r.view.InHand > 0:
		return routine(texts.Say("{0} is still processing the records of its last poll. Each poll returns at most max.poll.records.", r.Name), "max.poll.records")
	case o >= p.LogEnd, p.LogEnd == 0:
		return Reason{}
	case o >= p.HighWatermark:
		return Reason{Text: texts.Say("Offset {0} of {1} is not below the high watermark. Consumers get a record only when every replica in the ISR has it.", itoa(o), p.String()),
			Topic: p.Topic, Settings: []string{"min.insync.replicas", "replica.lag.time.max.ms"}, Routine: true}
	case o >= readable:
		return r.openTransaction(p)
	case p.position < 0 && (r.sim != nil || r.isShared()):
		return r.unlessHindered(routine(texts.Say("{0} is looking up where to start in {1}.", r.Name, p.String())))
	case p.position < 0:
		return r.unlessHindered(routine(texts.Say("No waiting fetch for {0} can be matched to {1}. Partita cannot see whether that client is busy or has paused the partition.", p.String(), r.Name)))
	case p.fetch != nil && p.fetch.MinBytes > 1 && p.fetch.Offset < readable:
		return because(texts.Say("The broker holds the fetch of {0} until {1} bytes are ready (fetch.min.bytes), or {2} ms have passed (fetch.max.wait.ms).",
			r.Name, itoa(p.fetch.MinBytes), itoa(p.fetch.MaxWaitMs)), "fetch.min.bytes", "fetch.max.wait.ms").with(texts.Say("The wait ends in {0}.", texts.Span(r.msUntil(p.fetch.Until))))
	}
	return r.unlessHindered(routine(texts.Say("The records of {0} are ready, and {1} gets them with its next fetches.", p.String(), r.Name)))
}

func (r *Reader) openTransaction(p *progress) Reason {
	reason := because(texts.Say("{0} reads only committed records (isolation.level=read_committed), and a transaction is open at offset {1} of {2}.",
		r.Name, itoa(p.LastStable), p.String()), "isolation.level", "share.isolation.level", "transaction.timeout.ms")
	open := r.World.Engine().OpenTransactions(p.ID, p.Partition)
	for _, by := range r.World.Producers() {
		if len(open) > 0 && by.View().ProducerID == open[0].ProducerID {
			reason.Producer = by
		}
	}
	return reason.with(texts.Say("All later records wait until that transaction commits, aborts or reaches transaction.timeout.ms."))
}

// startedAtEnd returns the reason why a reader at the end of a partition has got none of its records. It returns no
// reason if the reader has got records, or if that is unknown.
func (r *Reader) startedAtEnd(p *progress) Reason {
	last := p.LogEnd - 1
	switch {
	case last < p.LogStart:
		return Reason{}
	case p.readCommitted && r.isAborted(p.Place, last):
		return aborted(r.Name, p.Place)
	case r.World.Ledger.FirstStart(r.group.Name, p.ID, p.Partition) > last:
	case r.isShared(), r.sim != nil && r.sim.Batch() > 0:
		return Reason{}
	case r.sim == nil && r.hasGot(r.group.Name, p.Place, last) && (p.committed != p.position || r.assignedAt(p.Place) <= last):
		return Reason{}
	}
	return r.passed(p, last)
}

// assignedAt returns the high watermark at the time when a partition got its owner, or 0 if that is unknown.
func (r *Reader) assignedAt(at Place) protocol.Offset {
	if h := r.World.Ledger.GroupHistory(r.group.Name); h != nil {
		if p := h.Partition(rebalance.Key{Topic: at.ID, Partition: at.Partition}); p != nil {
			return p.AssignedAt
		}
	}
	return 0
}

// passed returns the reason why a reader is past the offset o without having got it.
func (r *Reader) passed(p *progress, o protocol.Offset) Reason {
	l := &r.World.Ledger
	start := max(l.FirstStart(r.group.Name, p.ID, p.Partition), l.ResetOffset(r.group.Name, p.ID, p.Partition))
	setting := "auto.offset.reset"
	switch {
	case r.isShared() && o >= start:
		return r.delivered(p.Place, o)
	case r.isShared():
		setting = ledger.ShareStart
	case r.cfg.App.SeekTo > o:
		return r.sought(p)
	case o < p.committed && !r.cfg.App.Seeks && (o >= start || r.cfg.AutoOffsetReset == "earliest"):
		return commitComesFirst(r.group.Name, p.Place, p.committed)
	case o >= start && r.sim != nil:
		return r.sought(p)
	case o >= start:
		return because(texts.Say("{0} fetches {1} from offset {2}, and {3} has no commit that far. Partita cannot see whether auto.offset.reset or a seek chose that offset.",
			r.Name, p.String(), itoa(p.position), r.group.Name))
	}
	return because(texts.Say("{0} had no valid committed offset, so {1} started it after the older records, at offset {2} of {3}.", r.group.Name, setting, itoa(start), p.String()), setting).
		with(texts.Say("The older records are still in the log. A new group gets them with {0}=earliest (--from-beginning).", setting))
}

func (r *Reader) sought(p *progress) Reason {
	return because(texts.Say("The application has moved {0} to offset {1} of {2} with seek().", r.Name, itoa(p.position), p.String()))
}

// delivered returns what a share group has done with a record that it has handed out.
func (r *Reader) delivered(at Place, o protocol.Offset) Reason {
	for _, run := range r.shareOf(at).Runs {
		switch {
		case o < run.First || o >= run.End:
		case run.State == group.ShareAcquired:
			return because(texts.Say("{0} has acquired the record, and has not acknowledged it yet. No other member gets it until the lock ends in {1}.",
				r.World.Ledger.MemberName(run.Member), texts.Span(r.msUntil(run.Due))), "share.record.lock.duration.ms", "share.acknowledgement.mode")
		case run.State == group.ShareAvailable:
			return because(texts.Say("The record was released, and {0} delivers it again.", r.group.Name), "share.delivery.count.limit")
		}
	}
	return Reason{}
}

func commitComesFirst(group string, at Place, committed protocol.Offset) Reason {
	return because(texts.Say("{0} has committed offset {1} of {2}, and goes on from there. A committed offset comes before auto.offset.reset and --from-beginning.", group, itoa(committed), at.String()), "auto.offset.reset").
		with(texts.Say("A group gets older records only after its offsets are reset. A group with another name has its own offsets."))
}

func aborted(reader string, at Place) Reason {
	return because(texts.Say("A transaction in {0} was aborted, and {1} never gets its records (isolation.level=read_committed).", at.String(), reader), "isolation.level", "share.isolation.level")
}

// isAborted reports whether an offset holds a record or the marker of an aborted transaction.
func (f *Finder) isAborted(at Place, o protocol.Offset) bool {
	h, _ := f.batchAt(at, o)
	return h.IsTransactional() && lists.Has(f.World.Engine().AbortedTransactions(at.ID, at.Partition, o, o+1), func(t cluster.TxnRange) bool {
		return t.ProducerID == h.ProducerID && t.First <= o && o <= t.Marker
	})
}

// hasGot reports whether a group has processed a record, or may have done so.
func (f *Finder) hasGot(group string, at Place, o protocol.Offset) bool {
	l := &f.World.Ledger
	return l.Processed(group, at.ID, at.Partition, o) > 0 || l.Unsure(group, at.ID, at.Partition, o)
}
