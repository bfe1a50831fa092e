package simtest

import (
	"errors"
	"maps"
	"slices"
	"strings"

	"partita/engine/kafka/batch"
	"partita/engine/kafka/protocol"
)

// checkExactlyOnce compares the input and output records of the workers, the consumers that write to an output
// topic. Each record must be written exactly once with processing.guarantee=exactly_once, and at least once
// otherwise. The check is omitted if records or offsets can disappear for other reasons.
func (r *run) checkExactlyOnce() error {
	p := &r.plan
	if r.works == "" || !r.monitor.Promised || r.monitor.Unclean() {
		return nil
	}
	once := strings.Contains(r.works, "exactly_once")
	e := r.world.Engine()
	g, ok := e.Group(r.workers.name)
	if !ok {
		return nil
	}
	read, written := map[string]int{}, map[string]int{}
	for _, t := range p.topics {
		view, _ := e.Topic(t.name)
		for i := range protocol.Partition(view.Partitions) {
			v, _ := e.Partition(view.ID, i)
			c, ok := e.Committed(g.ID, t.name, i)
			if v.LogStart > 0 {
				return nil // retention has deleted records
			}
			if ok {
				r.countValues(view.ID, i, c.Offset, once, read)
			}
		}
	}
	for _, name := range p.outputs {
		view, _ := e.Topic(name)
		for i := range protocol.Partition(view.Partitions) {
			v, _ := e.Partition(view.ID, i)
			r.countValues(view.ID, i, v.LastStable, true, written)
		}
	}
	for _, value := range slices.Sorted(maps.Keys(read)) {
		if n, m := read[value], written[value]; m < n || once && m > n {
			return errors.New("exactly-once: " + value + " was read " + itoa(int64(n)) + " times and written " + itoa(int64(m)) + " times")
		}
	}
	for _, value := range slices.Sorted(maps.Keys(written)) {
		if m := written[value]; once && read[value] == 0 {
			return errors.New("exactly-once: " + value + " was written " + itoa(int64(m)) + " times and nobody has read it")
		}
	}
	return nil
}

// countValues counts each record value in a partition up to an offset. If committed is true, it skips aborted
// records.
func (r *run) countValues(id protocol.TopicID, p protocol.Partition, to protocol.Offset, committed bool, count map[string]int) {
	r.countValuesFrom(id, p, 0, to, committed, count)
}

func (r *run) countValuesFrom(id protocol.TopicID, p protocol.Partition, from, to protocol.Offset, committed bool, count map[string]int) {
	e := r.world.Engine()
	aborted := e.AbortedTransactions(id, p, from, to)
	for at := from; at < to; {
		bytes := e.Peek(id, p, at, 1)
		h, err := batch.Parse(bytes)
		if err != nil {
			return
		}
		var rec batch.Record
		for it := batch.Records(bytes); !h.IsControl() && it.Next(&rec); {
			o := protocol.Offset(h.BaseOffset) + protocol.Offset(rec.OffsetDelta)
			gone := o < from || o >= to
			for _, a := range aborted {
				gone = gone || committed && h.IsTransactional() && a.ProducerID == h.ProducerID && o >= a.First && o < a.Marker
			}
			if !gone {
				count[string(rec.Value)]++
			}
		}
		at = protocol.Offset(h.LastOffset()) + 1
	}
}
