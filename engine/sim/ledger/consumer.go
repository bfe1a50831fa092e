package ledger

import (
	"partita/engine/base/lists"
	"partita/engine/client"
	"partita/engine/cluster"
	"partita/engine/kafka/protocol"
	"partita/engine/sim/rebalance"
)

// Process is what a Ledger asks about the newest process of a simulated consumer.
type Process interface {
	View() client.ConsumerView
	ProcessConfig() client.ConsumerConfig
	IsRunning() bool
	HasEnded() bool
}

// Consumer is the ledger's record of one simulated consumer. It lasts across restarts.
type Consumer struct {
	Name, Group string
	Config      *client.ConsumerConfig // the current settings, which the process may not use yet
	Process     Process
	Session     protocol.Session // the session of the newest process
	Sink        Sink
	Sender      Sender // tracks the batches written to the output topic
	// WantsOnlyNew is true for a console consumer without a group, which is meant to show only new records.
	WantsOnlyNew bool

	Member     protocol.MemberID // the latest member id; 0 if the consumer has never joined
	InGroup    bool              // the coordinator has this member in the group
	MemberGone protocol.Time     // when the coordinator removed the member
	Moving     int               // partitions taken over from another consumer that have no position yet
	Processed  int64             // records processed
	Polled     int64             // offsets that poll has returned

	group      *groupLedger
	addedEarly bool        // the consumer was added before the first write to its topics
	inTxn      []processed // records processed in the current transaction
	// The outcome of the current transaction: KindTxnPrepareCommit, KindTxnPrepareAbort, or 0 if undecided.
	ending     protocol.Kind
	producerID int64 // producer id of the last decided transaction
	epoch      int32 // producer epoch of the last decided transaction
}

// Sink is the kind of side effect that an application has outside the cluster for each record.
type Sink uint8

// The kinds of side effect.
const (
	NoSink         Sink = iota
	PlainSink           // one effect each time a record is processed, like sending an email
	IdempotentSink      // stores the offset with the effect, so a repeat has no effect
)

// AddConsumer begins to follow a consumer.
func (l *Ledger) AddConsumer(c *Consumer) {
	c.Sender, c.addedEarly = l.NewSender(), !l.hasRecordsFor(c)
	l.Consumers = append(l.Consumers, c)
}

// RemoveConsumer stops following a consumer. The records of its open transaction count now if the transaction
// commits, because nothing tracks the transaction afterwards.
func (l *Ledger) RemoveConsumer(c *Consumer) {
	l.endTxn(c, c.ending == protocol.KindTxnPrepareCommit)
	l.Consumers = lists.RemoveFunc(l.Consumers, func(o *Consumer) bool { return o == c })
}

// NoteEnd records that a consumer's process has ended in the given state, and has given up its partitions.
func (l *Ledger) NoteEnd(c *Consumer, state rebalance.State) {
	for _, v := range c.Process.View().Partitions {
		l.noteLoss(c, v.ID, v.Partition)
	}
	l.NoteStop(c.Group, c.Name, state)
}

// NoteSeeks finds the partitions in which the application has moved back since it had the given positions.
func (c *Consumer) NoteSeeks(before []client.PartitionView) {
	for i, v := range c.Process.View().Partitions {
		if a := c.group.find(v.ID, v.Partition); a != nil && i < len(before) && v.Position >= 0 && v.Position < before[i].Processed {
			a.back = Seek
		}
	}
}

// NoteFact updates the ledger after a fact of a simulated consumer.
func (l *Ledger) NoteFact(c *Consumer, f *client.Fact) {
	if c.group == nil || f.Kind == client.FactJoined {
		c.group = l.groupNamed(c.Group)
	}
	if c.group == nil && c.Config.Assigned != nil { // with assign(), the group exists only after the first commit
		c.group = &groupLedger{name: c.Group}
		l.early = append(l.early, c.group)
	}
	g := c.group
	if g == nil {
		return
	}
	switch f.Kind {
	case client.FactPolled:
		c.Polled += int64(f.End - f.Offset)
		a := g.account(f.ID, f.Partition)
		a.open(f.Offset)
		a.polled, a.resumed = f.End, min(a.resumed, f.Offset)
	case client.FactProcessed:
		c.Processed += int64(f.End - f.Offset)
		if c.Config.App.ExactlyOnce { // count the record only when its transaction commits
			c.inTxn = append(c.inTxn, processed{f.ID, f.Partition, f.Offset})
			*l.work++
			break
		}
		if a := g.account(f.ID, f.Partition); f.Batch != nil {
			l.noteRun(c, g, a, f)
		} else {
			l.noteProcessed(c, g, a, f)
		}
	case client.FactPollTimeout, client.FactJoined:
		if l.notePollTimeout(c, f.Kind == client.FactPollTimeout); f.Kind == client.FactPollTimeout {
			l.NoteStop(c.Group, c.Name, rebalance.Slow)
		}
	case client.FactFailed:
		l.noteFailed(c, g, f)
	case client.FactProducerID: // the previous process's transaction has ended by now
		if !l.hasOpenTxn(c) {
			c.inTxn = c.inTxn[:0] // the transaction never reached the cluster, or its state was lost
		}
	case client.FactTxnCommitted, client.FactTxnAborted: // use the client's event: the cluster may never see an empty transaction
		l.noteTxnOutcome(c, f)
	case client.FactSent, client.FactSendFailed:
		l.NoteSent(&c.Sender, f)
	case client.FactRevoked:
		g.counts.Revoked++
		l.noteLoss(c, f.ID, f.Partition)
	case client.FactLost:
		g.counts.Dropped++
		l.noteLoss(c, f.ID, f.Partition)
	case client.FactAssigned:
		a := g.account(f.ID, f.Partition)
		if c.Config.Assigned != nil {
			a.by = nil
			break // assign() gives no ownership: other consumers may read it too
		}
		a.moved = a.owner != nil && a.owner != c && !c.Config.Share // members of a share group share the partition
		if a.moved {
			c.Moving++
		}
		a.owner, a.by = c, nil
	case client.FactOffsetReset:
		a := g.account(f.ID, f.Partition)
		if a.by, a.resumed = nil, f.Offset; c.WantsOnlyNew {
			a.open(f.Offset)
			break
		}
		if f.Offset < a.committed {
			a.back = "auto.offset.reset=" + c.Config.AutoOffsetReset
		}
		b := Violation{Verdict: Skipped, Client: c.Name, Group: c.Group, Topic: f.ID, Partition: f.Partition, Setting: "auto.offset.reset=" + c.Config.AutoOffsetReset}
		// by_duration can also lead to the log start offset. The group then passes over deleted records only.
		if v, _ := l.engine.Partition(f.ID, f.Partition); c.Config.AutoOffsetReset == "earliest" || c.Config.AutoOffsetReset != "latest" && f.Offset <= v.LogStart {
			b.Verdict, b.Setting = Lost, Retention
		}
		if b.Offset = f.Offset; b.Setting == StartsAtLatest {
			l.noteFirstStart(g, a, b)
		}
		a.wasReset = true
		l.countPassedOver(g, a, f.Offset, &b)
	}
}

// noteLoss is called when a consumer gives up a partition. It finds the records that the group has committed but
// never processed, and reports them as lost.
func (l *Ledger) noteLoss(c *Consumer, id protocol.TopicID, p protocol.Partition) {
	if c.group == nil {
		return
	}
	a := c.group.account(id, p)
	missed := a.withoutCounted(l.missedOffsets(c.Group, id, p, a, 0))
	b := Violation{Verdict: Lost, Client: c.Name, Group: c.Group, Topic: id, Partition: p, Offset: -1, Records: missed.count(), Setting: c.settingBehindViolation()}
	if m := a.anomalies; m != nil {
		b.Records, c.group.counts.Lost, m.unreported = b.Records+m.unreported, c.group.counts.Lost+m.unreported, 0
	}
	if b.Records == 0 {
		return
	}
	if len(missed) > 0 {
		b.Offset = missed[0].first
	}
	if l.isStartOfReplacement(id, missed) {
		b.Setting = TopicRecreated
	}
	c.group.countMissed(a, missed, Lost)
	l.reportViolation(&b)
}

// NoteMoves announces each partition that c took over from another consumer, as soon as c's start offset is known.
func (l *Ledger) NoteMoves(c *Consumer) {
	c.Moving = 0
	view := c.Process.View()
	for i := range view.Partitions {
		v := &view.Partitions[i]
		a := c.group.account(v.ID, v.Partition)
		switch {
		case !a.moved || a.owner != c:
		case v.Position < 0:
			c.Moving++
		default:
			a.moved = false
			l.listener.Moved(c, v, a.end)
		}
	}
}

// processed identifies a record that was processed in a transaction that is still open.
type processed struct {
	id   protocol.TopicID
	part protocol.Partition
	at   protocol.Offset
}

// transactionalID returns the transactional.id that a consumer uses for its output topic.
func (c *Consumer) transactionalID() string {
	if id := c.Config.App.TransactionalID; id != "" {
		return id
	}
	return c.Name
}

// hasOpenTxn reports whether the transaction of a consumer's previous process has yet to be committed or aborted.
func (l *Ledger) hasOpenTxn(c *Consumer) (open bool) {
	if len(c.inTxn) == 0 || c.ending != 0 {
		return len(c.inTxn) > 0
	}
	l.engine.Transactions(func(v cluster.TransactionView) bool {
		open = open || v.TransactionalID == c.transactionalID() && v.State == cluster.TxnOngoing
		return !open
	})
	return open
}

// noteTxnDecided stores whether a consumer's transaction commits or aborts. If markers are missing, a new
// coordinator repeats the decision, possibly during the consumer's next transaction. Such a repeat is ignored. It
// is recognized by its epoch, because each transaction has its own epoch (KIP-890).
func (l *Ledger) noteTxnDecided(ev *protocol.Event) {
	for _, c := range l.Consumers {
		ended := c.ending == 0 && c.producerID == ev.Aux && c.epoch == ev.Epoch
		if c.Config.App.ExactlyOnce && c.transactionalID() == string(ev.Bytes) && !ended {
			c.ending, c.producerID, c.epoch = ev.Kind, ev.Aux, ev.Epoch
		}
	}
}

// noteTxnOutcome ends a transaction when the consumer learns that it was committed or aborted. The coordinator may
// stop right after its response. The next coordinator then reports the commit late, with the transaction's epoch
// plus one. noteTxnOutcome stores that epoch, so that the late report does not end the consumer's next
// transaction.
func (l *Ledger) noteTxnOutcome(c *Consumer, f *client.Fact) {
	committed := f.Kind == client.FactTxnCommitted
	if committed && len(c.inTxn) > 0 {
		c.producerID, c.epoch = int64(f.Offset), f.Epoch+1
	}
	l.endTxn(c, committed)
}

// noteTxnMarked ends a transaction when its first marker is written, which proves that the decision is replicated.
// By then, the consumer may already know the result and have begun its next transaction.
func (l *Ledger) noteTxnMarked(producerID int64) {
	for _, c := range l.Consumers {
		if c.ending != 0 && c.producerID == producerID {
			l.endTxn(c, c.ending == protocol.KindTxnPrepareCommit)
		}
	}
}

// endTxn handles the records that a consumer processed in a transaction. It counts them if the transaction was
// committed, and discards them if it was aborted.
func (l *Ledger) endTxn(c *Consumer, committed bool) {
	for i := range c.inTxn {
		if p := &c.inTxn[i]; committed && c.group != nil {
			l.noteProcessed(c, c.group, c.group.account(p.id, p.part),
				&client.Fact{ID: p.id, Partition: p.part, Offset: p.at, End: p.at + 1})
		}
	}
	c.inTxn, c.ending = c.inTxn[:0], 0
}
