package client

import (
	"partita/engine/kafka/batch"
	"partita/engine/kafka/protocol"
)

// output is the state of an application that writes a record to another topic for each record it processes.
type output struct {
	out       *Producer     // the application's producer; nil if it writes nothing
	rewind    bool          // whether a write failed, so the last poll's records must be read again
	crashed   bool          // whether the application crashed (crash.at or on.error=crash)
	unsettled int           // number of output records that are neither acknowledged nor failed
	blocked   protocol.Time // deadline of sendOffsetsToTransaction
}

// outTokens is the token bit that marks requests from the application's producer.
const outTokens protocol.Token = 1 << 50

// maxBlockMs is the producer's max.block.ms, after which Java's sendOffsetsToTransaction fails. This limit also
// ends the retries when the coordinator keeps rejecting the offsets of a deleted topic.
const maxBlockMs = 60_000

// CrashPoint is the step at which the application crashes (crash.at).
type CrashPoint uint8

// The steps of an application that polls, processes, writes and commits.
const (
	CrashNever      CrashPoint = iota
	CrashPolled                // after poll, before any record is processed
	CrashProcessed             // after processing the first record, before writing its output
	CrashWritten               // after writing all output, before the commit
	CrashOffsets               // after adding the offsets to the transaction
	CrashCommitting            // while the commit request is in flight
	CrashCommitted             // after the commit has succeeded
)

var crashPoints = []string{"never", "polled", "processed", "written", "offsets", "committing", "committed"}

var guarantees = []string{"at_least_once", "exactly_once"}

// startOutput creates the application's producer, if an output topic or a dead-letter topic is configured.
func (c *Consumer) startOutput() {
	if c.cfg.App.Output == "" && c.cfg.App.ErrorTopic == "" {
		return
	}
	cfg := DefaultProducerConfig()
	cfg.ClientID, cfg.LingerMs, cfg.RequestTimeoutMs = c.cfg.ClientID, 0, c.cfg.RequestTimeoutMs
	if c.cfg.App.ExactlyOnce {
		cfg.TransactionalID, cfg.TransactionTimeoutMs = c.cfg.App.TransactionalID, c.cfg.App.TransactionTimeoutMs
		if cfg.TransactionalID == "" {
			cfg.TransactionalID = c.cfg.ClientID
		}
		c.cfg.ReadCommitted = true
	}
	// The application commits offsets itself: in the transaction, or after its output is acknowledged.
	c.cfg.EnableAutoCommit, c.cfg.App.Commit = false, CommitNone
	c.out = NewProducer(cfg, c.cfg.Seed)
}

// GroupMetadata returns the member identity that Producer.SendOffsets needs to commit this consumer's offsets in a
// transaction. During a rebalance it returns the previous identity, so the coordinator rejects offsets of lost
// partitions.
func (c *Consumer) GroupMetadata() GroupMetadata { return c.joinedAs }

func (m *membership) metadata(cfg *ConsumerConfig) GroupMetadata {
	return GroupMetadata{Group: cfg.GroupID, Member: m.memberID, Instance: cfg.GroupInstanceID, Generation: m.generation}
}

// Crashed reports whether the application has crashed (crash.at or on.error=crash), without leaving the group.
func (c *Consumer) Crashed() bool { return c.crashed }

// maybeCrash crashes the application if crash.at names this step. It reports whether the application has crashed.
func (c *Consumer) maybeCrash(at CrashPoint) bool {
	if c.cfg.App.CrashAt == at && !c.crashed {
		c.crash(at)
	}
	return c.crashed
}

func (c *Consumer) crash(at CrashPoint) {
	c.crashed, c.endWith, c.ended = true, Crashed, Crashed
	c.calls = nil
	c.addFact(Fact{Kind: FactCrashed, Offset: protocol.Offset(at), Epoch: c.generation})
}

// writeOutput writes a processed record to the output topic, if one is configured.
func (c *Consumer) writeOutput(h *polledRecord) {
	if c.cfg.App.Output != "" {
		c.write(c.cfg.App.Output, h, nil)
	}
}

// write produces a polled record's key and value to a topic.
func (c *Consumer) write(topic string, h *polledRecord, headers []batch.RecordHeader) {
	if c.out.Send(c.now, topic, -1, h.key, h.value, headers) != nil {
		c.rewind = true
		return
	}
	c.unsettled++
}

// runProducer calls Tick on the application's producer. It adds the producer's events and requests to the
// consumer's own lists.
func (c *Consumer) runProducer() {
	if c.out == nil || c.crashed {
		return
	}
	switch at, ok := c.out.Deadline(); {
	case ok && at <= c.now, c.out.state == Uninitialized && c.out.InitTransactions(c.now) != nil:
		c.out.Tick(c.now)
	}
	facts := c.out.Facts()
	for i := range facts {
		switch f := facts[i]; f.Kind {
		case FactSent:
			c.unsettled -= int(f.End - f.Offset)
		case FactSendFailed:
			c.unsettled -= int(f.End)
			c.rewind = true
		case FactTxnError:
			c.rewind = true
		case FactFatal:
			c.facts = append(c.facts, facts...)
			c.out.ClearFacts()
			c.fatal = f.Code
			c.startClosing(Failed)
			return
		}
	}
	c.facts = append(c.facts, facts...)
	c.out.ClearFacts()
	for _, r := range c.out.Requests() {
		r.Token |= outTokens
		c.requests = append(c.requests, r)
	}
	c.out.Sent()
	if at, ok := c.out.Deadline(); ok {
		c.wake(at)
	}
}

// beginTransaction starts the transaction for one poll's records, if exactly_once is set. It returns false while
// the producer is not ready.
func (c *Consumer) beginTransaction() bool {
	if c.out == nil || !c.cfg.App.ExactlyOnce {
		return true
	}
	return c.out.Begin(c.now) == nil
}

// finishOutput runs the steps that follow the processing of a poll's records, until the output records are
// committed or rolled back. It returns early when a step has to wait.
func (c *Consumer) finishOutput() {
	for c.out != nil && c.ended == 0 {
		before := c.activity
		if c.cfg.App.ExactlyOnce {
			c.finishTransaction()
		} else {
			c.finishWrites()
		}
		c.runProducer()
		if c.activity == before {
			return
		}
	}
}

// finishWrites commits the offsets after all output records are acknowledged, for at-least-once processing.
func (c *Consumer) finishWrites() {
	if c.activity != flushes || c.unsettled > 0 || c.maybeCrash(CrashWritten) {
		return
	}
	if c.rewind {
		c.rewindLastPoll()
		return
	}
	c.activity = polls
	c.commitSync(commitsAfter)
}

// finishTransaction adds the offsets to the transaction and commits it, for exactly-once processing. If the
// transaction cannot be committed, it is aborted and its input records are read again.
func (c *Consumer) finishTransaction() {
	p := c.out
	switch {
	case c.activity == aborts:
		if p.state == Ready {
			c.rewindLastPoll()
		}
	case c.rewind:
		if p.Abort(c.now) == nil {
			c.activity = aborts
		}
	case c.activity == flushes && c.generation < 0: // The consumer is no longer a group member.
		c.rewind = true
		c.wake(c.now)
	case c.activity == flushes && c.unsettled == 0:
		if c.maybeCrash(CrashWritten) || p.SendOffsets(c.now, c.GroupMetadata(), c.offsetsToCommit(commitApp)) != nil {
			return
		}
		c.activity, c.blocked = offsets, c.now.Plus(maxBlockMs)
		c.wake(c.blocked)
	case c.activity == offsets && len(p.offsets) > 0 && c.now >= c.blocked:
		c.rewind = true
		c.wake(c.now)
	case c.activity == offsets && len(p.offsets) == 0:
		if c.maybeCrash(CrashOffsets) || p.Commit(c.now) != nil {
			return
		}
		c.activity = ends
	case c.activity == ends && p.state == Ready:
		c.activity = polls
		for _, part := range c.parts {
			if part.state == positioned {
				part.committed = part.position
			}
		}
		c.maybeCrash(CrashCommitted)
		c.wake(c.now)
	case c.activity == ends && p.txnToken != 0 && p.txnKind == callEndTxn:
		c.runProducer()
		c.maybeCrash(CrashCommitting)
	}
}

// rewindLastPoll moves each partition back to its position before the last poll, so the records are read again.
func (c *Consumer) rewindLastPoll() {
	c.rewind, c.unsettled = false, 0
	for _, p := range c.parts {
		if p.state == positioned && p.began >= 0 {
			c.setPosition(p, p.began)
		}
	}
	c.clearPolledRecords()
	c.wake(c.now)
}
