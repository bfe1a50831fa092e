package client

import (
	"slices"

	"partita/engine/base/lists"
	"partita/engine/kafka/protocol"
)

// pool models the worker threads of an application (threads > 1). The poll loop passes its records to the workers
// and keeps polling.
//
// By default, only one thread at a time works on a partition, which preserves the order. With
// threads.order=record, any free thread takes the next record, so records can finish out of order.
// threads.commit=lowest then commits up to the first unfinished record. threads.commit=highest commits past
// unfinished records, which a crash then loses.
type pool struct {
	tasks   []polledRecord // records waiting for a thread, oldest first
	working []task
}

// task is a record that a worker thread is processing.
type task struct {
	polledRecord
	until      protocol.Time
	generation int32 // generation in which the record was polled
}

var (
	orders  = []string{"partition", "record"}
	commits = []string{"lowest", "highest"}
)

// usesPool reports whether the application processes records in worker threads.
func (c *Consumer) usesPool() bool { return c.cfg.App.Threads > 1 }

// commitsInPoll reports whether poll commits offsets periodically and before partitions are revoked.
func (c *Consumer) commitsInPoll() bool {
	return c.cfg.EnableAutoCommit || c.usesPool() && c.cfg.App.Commit == CommitAfter
}

// handToPool queues the records of the last poll for the worker threads.
func (c *Consumer) handToPool() {
	c.tasks = append(c.tasks, c.hand...)
	for i := range c.hand {
		h := &c.hand[i]
		h.part.unfinished = append(h.part.unfinished, h.offset)
	}
	c.handFrom = c.generation
	c.clearPolledRecords()
	c.wake(c.now)
}

// poolIsFull reports whether a partition has max.poll.records unfinished records in the pool. Poll then returns no
// more records of that partition.
func (c *Consumer) poolIsFull(p *part) bool {
	return c.usesPool() && int64(len(p.unfinished)) >= c.cfg.MaxPollRecords
}

// runWorkers finishes the tasks that are due, and starts waiting tasks on the free threads.
func (c *Consumer) runWorkers() {
	for {
		at := lists.Index(len(c.working), func(i int) bool { return c.working[i].until <= c.now })
		for i := range c.working {
			if at >= 0 && c.working[i].until < c.working[at].until {
				at = i
			}
		}
		if at >= 0 {
			t := c.working[at]
			c.working = lists.RemoveAt(c.working, at)
			c.finishTask(&t)
			if c.crashed {
				return
			}
			continue
		}
		next := -1
		if int64(len(c.working)) < c.cfg.App.Threads {
			next = lists.Index(len(c.tasks), func(i int) bool { return c.mayStart(&c.tasks[i]) })
		}
		if next < 0 {
			break
		}
		t := task{c.tasks[next], c.now.Plus(c.processTime()), c.handFrom}
		c.tasks = lists.RemoveAt(c.tasks, next)
		c.working = append(c.working, t)
	}
	for i := range c.working {
		c.wake(c.working[i].until)
	}
}

// mayStart reports whether a thread can start a record. Unless threads.order=record is set, only one record per
// partition runs at a time.
func (c *Consumer) mayStart(h *polledRecord) bool {
	return c.cfg.App.ByRecord || !lists.Any(len(c.working), func(i int) bool { return c.working[i].part == h.part })
}

// processTime returns the processing time of the next record, including the random process.spread.
func (c *Consumer) processTime() protocol.Time {
	ms := c.cfg.App.ProcessMs
	if spread := c.cfg.App.SpreadMs; spread > 0 {
		ms += int64(randomBelow(&c.chance, int32(spread)+1))
	}
	return protocol.Time(ms)
}

func (c *Consumer) finishTask(t *task) {
	p := t.part
	c.addFact(Fact{Kind: FactProcessed, Topic: p.topic, ID: t.id, Partition: p.index, Offset: t.offset, End: t.offset + 1,
		Epoch: t.generation, Key: t.key, Value: t.value})
	i := slices.Index(p.unfinished, t.offset)
	if p.revoked || i < 0 {
		// The partition was revoked or its position was moved, so this record is not committed and may be
		// processed twice.
		return
	}
	p.unfinished = lists.RemoveAt(p.unfinished, i)
	switch {
	case c.cfg.App.CommitHighest:
		p.processed = max(p.processed, t.offset+1)
	case len(p.unfinished) > 0:
		p.processed = p.unfinished[0]
	default:
		p.processed = p.position
	}
	c.maybeCrash(CrashProcessed)
}

// removeQueuedTasks removes a partition's waiting records from the pool. Records that a thread is processing stay.
func (c *Consumer) removeQueuedTasks(p *part) {
	if len(p.unfinished) == 0 {
		return
	}
	p.unfinished = nil
	c.tasks = lists.RemoveFunc(c.tasks, func(h polledRecord) bool { return h.part == p })
}
