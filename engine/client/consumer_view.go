package client

import (
	"errors"

	"partita/engine/base/lists"
	"partita/engine/base/size"
	"partita/engine/kafka/protocol"
)

var errEnded = errors.New("the consumer is closed")

// Size returns the consumer's approximate memory usage in bytes. It excludes fetched records, because they share
// memory with the brokers' logs. For reused slices it counts the capacity, which grows with the number of
// partitions.
func (c *Consumer) Size() int64 {
	return size.Consumer + size.Assigned*int64(len(c.parts)) +
		size.List(c.facts[:cap(c.facts)]) + size.List(c.calls[:cap(c.calls)]) + size.List(c.requests[:cap(c.requests)])
}

// View fills v with the consumer's current state, reusing the memory of v.
func (c *Consumer) View(v *ConsumerView) {
	parts := v.Partitions[:0]
	for _, p := range c.parts {
		parts = append(parts, PartitionView{Topic: p.topic, ID: p.id, Partition: p.index, Position: p.position,
			Processed: p.processed, Committed: p.committed, HighWatermark: p.hw, Paused: p.paused})
	}
	*v = ConsumerView{State: c.viewState(), Member: c.memberID, Generation: c.generation, Protocol: c.protocol,
		Polling: !c.stopped, InHand: int32(len(c.hand) - c.handAt + len(c.tasks) + len(c.working)), Committing: c.syncing != nil || c.activity >= flushes && c.activity < settles, Fatal: c.fatal, Partitions: parts}
	v.NextCommit, v.NextMetadata = c.autoAt, c.learnedAt.Plus(protocol.Time(c.cfg.MetadataMaxAgeMs))
	if c.inGroup() {
		v.SessionDeadline = c.sessionFrom.Plus(protocol.Time(c.cfg.SessionTimeoutMs))
	}
	if c.lastPoll > 0 && c.cfg.Assigned == nil {
		v.PollDeadline = c.pollDeadline()
	}
}

func (c *Consumer) viewState() ConsumerState {
	switch {
	case c.ended != 0 && c.endWith != Closed:
		return c.endWith
	case c.ended != 0:
		return c.ended
	case c.state == joining:
		return Joining
	case c.state == completing:
		return Syncing
	case c.mayCommit():
		return Stable
	case c.everJoined:
		return OutOfGroup
	}
	return Starting
}

// Processing returns the record that the application is processing, or false if the application is idle.
func (c *Consumer) Processing() (id protocol.TopicID, index protocol.Partition, o protocol.Offset, ok bool) {
	if len(c.working) > 0 {
		h := &c.working[0]
		return h.part.id, h.part.index, h.offset, true
	}
	if c.activity != processes || c.handAt >= len(c.hand) {
		return 0, 0, -1, false
	}
	h := &c.hand[c.handAt]
	return h.part.id, h.part.index, h.offset, true
}

// HeldRecord is a record that poll has returned, and that the application has not finished.
type HeldRecord struct {
	Partition  int // index into ConsumerView.Partitions
	Offset     protocol.Offset
	Key, Value []byte // valid only during the call
	Working    bool   // the application processes the record right now
}

// EachHeld calls visit with each held record of the assigned partitions. It does not support ConsumerConfig.Runs.
func (c *Consumer) EachHeld(visit func(HeldRecord)) {
	report := func(h *polledRecord, working bool) {
		if i, ok := c.find(h.part.topic, h.part.index); ok && c.parts[i] == h.part {
			visit(HeldRecord{Partition: i, Offset: h.offset, Key: h.key, Value: h.value, Working: working})
		}
	}
	for i := range c.working {
		report(&c.working[i].polledRecord, true)
	}
	for i := range c.tasks {
		report(&c.tasks[i], false)
	}
	for i := c.handAt; i < len(c.hand); i++ {
		report(&c.hand[i], i == c.handAt && c.activity == processes)
	}
}

// Config returns the consumer's current settings.
func (c *Consumer) Config() *ConsumerConfig { return &c.cfg }

// StopPolling(true) makes the application stop calling poll after its current work, and StopPolling(false) resumes
// polling. Heartbeats continue until max.poll.interval.ms has passed.
func (c *Consumer) StopPolling(stop bool) { c.stopped, c.due = stop, 0 }

// SetProcess sets the processing time per record in milliseconds. It also applies to the current record.
func (c *Consumer) SetProcess(ms int64) { c.cfg.App.ProcessMs, c.due = max(0, ms), 0 }

// Seek sets the offset from which poll continues in a partition. The partition's polled but unprocessed records
// are discarded.
func (c *Consumer) Seek(now protocol.Time, topic string, index protocol.Partition, o protocol.Offset) error {
	p, err := c.assignedPart(now, topic, index)
	if err != nil || o < 0 {
		if err == nil {
			err = errors.New("seek offset must not be a negative number")
		}
		return err
	}
	c.seekTo(p, o)
	return nil
}

// seekTo moves a partition's position, and discards its polled but unprocessed records.
func (c *Consumer) seekTo(p *part, o protocol.Offset) {
	c.setPosition(p, o)
	rest := lists.RemoveFunc(c.hand[c.handAt:], func(h polledRecord) bool { return h.part == p })
	c.hand = c.hand[:c.handAt+len(rest)]
}

// Pause stops poll from returning records of a partition. The partition stays assigned.
func (c *Consumer) Pause(now protocol.Time, topic string, index protocol.Partition) error {
	return c.setPaused(now, topic, index, true)
}

// Resume lets poll return records of a paused partition again.
func (c *Consumer) Resume(now protocol.Time, topic string, index protocol.Partition) error {
	return c.setPaused(now, topic, index, false)
}

func (c *Consumer) setPaused(now protocol.Time, topic string, index protocol.Partition, paused bool) error {
	p, err := c.assignedPart(now, topic, index)
	if err == nil {
		p.paused = paused
	}
	return err
}

// assignedPart returns the partition for Seek, Pause or Resume. It returns an error if the partition is not
// assigned, where Java throws IllegalStateException.
func (c *Consumer) assignedPart(now protocol.Time, topic string, index protocol.Partition) (*part, error) {
	c.now, c.due = max(c.now, now), 0
	if c.ended != 0 {
		return nil, errEnded
	}
	if i, ok := c.find(topic, index); ok {
		return c.parts[i], nil
	}
	return nil, errors.New("no current assignment for partition " + protocol.TopicPartition{Topic: topic, Partition: index}.String())
}
