package script

import (
	"strings"
	"unicode/utf8"

	"partita/engine"
	"partita/engine/batch"
	"partita/engine/protocol"
	"partita/engine/sim"
)

// standing is where a group stands in one partition.
type standing struct {
	protocol.TopicPartition
	owner     string          // empty: nobody
	committed protocol.Offset // -1: none
	end       protocol.Offset // that a consumer is told: the high watermark
	lag       int64           // see engine.PartitionView.Lag
}

// standings lists what a group owns or has committed: topics in the order of creation.
func (r *Runner) standings(g *engine.GroupView) (list []standing) {
	e := r.World.Engine()
	members := e.Members(g.ID, nil)
	e.Topics(func(t engine.TopicView) bool {
		owners := make([]string, t.Partitions)
		for i := range members {
			for _, of := range r.World.Assigned(members[i].Assignment) {
				for _, p := range of.Partitions {
					if of.Topic == t.Name {
						owners[p] = r.World.MemberName(members[i].ID)
					}
				}
			}
		}
		for p := range owners {
			at := place{TopicPartition: protocol.TopicPartition{Topic: t.Name, Partition: protocol.Partition(p)}, id: t.ID}
			if s := r.standing(g, &at); owners[p] != "" || s.committed >= 0 {
				s.owner = owners[p]
				list = append(list, s)
			}
		}
		return true
	})
	return list
}

// standing is where a group stands in one partition; the owner is left out.
func (r *Runner) standing(g *engine.GroupView, at *place) standing {
	s := standing{TopicPartition: at.TopicPartition, committed: -1}
	if o, ok := r.World.Engine().Committed(g.ID, at.Topic, at.Partition); ok {
		s.committed = o.Offset
	}
	v, _ := r.World.Engine().Partition(at.id, at.Partition)
	s.end, s.lag = v.HighWatermark, v.Lag(s.committed)
	return s
}

func (r *Runner) lag(g *engine.GroupView) (lag int64) {
	for _, s := range r.standings(g) {
		lag += s.lag
	}
	return lag
}

// idle names the members of a group that own no partition.
func (r *Runner) idle(g *engine.GroupView) (names []string) {
	members := r.World.Engine().Members(g.ID, nil)
	for i := range members {
		if len(r.World.Assigned(members[i].Assignment)) == 0 {
			names = append(names, r.World.MemberName(members[i].ID))
		}
	}
	return names
}

// offsets is the number of offsets of a topic from log start to log end.
func (r *Runner) offsets(t *engine.TopicView) (n int64) {
	for p := range t.Partitions {
		v, _ := r.World.Engine().Partition(t.ID, protocol.Partition(p))
		n += int64(v.LogEnd - v.LogStart)
	}
	return n
}

// records calls visit for the records of a partition from an offset on, until it
// returns false.
func (r *Runner) records(id protocol.TopicID, p protocol.Partition, from protocol.Offset, visit func(o protocol.Offset, at int64, rec *batch.Record) bool) {
	for {
		bytes, code := r.World.Engine().Read(id, p, from, 1<<16)
		if r.refused(code, sim.Say("there is no offset {0} in this partition", itoa(int64(from)))) || len(bytes) == 0 {
			return
		}
		for len(bytes) > 0 {
			h, err := batch.Parse(bytes)
			if !r.check(err) {
				return
			}
			var rec batch.Record
			for it := batch.Records(bytes[:h.Size()]); !h.IsControl() && it.Next(&rec); {
				o := protocol.Offset(h.BaseOffset) + protocol.Offset(rec.OffsetDelta)
				if o >= from && !visit(o, h.Timestamp(&rec), &rec) {
					return
				}
			}
			from = protocol.Offset(h.NextOffset())
			bytes = bytes[h.Size():]
		}
	}
}

// seenMost is how many of the newest offsets of a partition a goal looks at, and how many of its
// oldest records: compaction keeps those of a key for which nothing newer came.
const seenMost = 256

// newest finds the partition of the newest record with a key, by timestamp, or none.
// Of equal times the higher partition counts. A goal asks that often: see seenMost.
func (r *Runner) newest(t *engine.TopicView, key string) string {
	found, latest := protocol.Offset(-1), int64(0)
	r.keyed(t, key, func(p protocol.Partition, at int64) {
		if found < 0 || at >= latest {
			found, latest = protocol.Offset(p), at
		}
	})
	return offset(found)
}

// count finds how many records have a key; a goal sees as many as newest does.
func (r *Runner) count(t *engine.TopicView, key string) (n int64) {
	r.keyed(t, key, func(protocol.Partition, int64) { n++ })
	return n
}

// keyed visits the records of a topic with a key, with their partitions and timestamps.
func (r *Runner) keyed(t *engine.TopicView, key string, visit func(p protocol.Partition, at int64)) {
	for p := range protocol.Partition(t.Partitions) {
		v, _ := r.World.Engine().Partition(t.ID, p)
		see := func(_ protocol.Offset, at int64, rec *batch.Record) bool {
			if rec.Key != nil && string(rec.Key) == key {
				visit(p, at)
			}
			return true
		}
		newest := v.LogStart
		if r.aims && v.LogEnd-newest > seenMost {
			newest = v.LogEnd - seenMost
			n := 0
			r.records(t.ID, p, v.LogStart, func(o protocol.Offset, at int64, rec *batch.Record) bool {
				n++
				return o < newest && n <= seenMost && see(o, at, rec)
			})
		}
		r.records(t.ID, p, newest, see)
	}
}

// offset writes an offset, and none for -1.
func offset(o protocol.Offset) string {
	if o < 0 {
		return "none"
	}
	return itoa(int64(o))
}

// text shows bytes of a key or value, null for nil.
func text(b []byte) string {
	if b == nil {
		return "null"
	}
	return clip(string([]rune(string(b))))
}

// row adds cells to the table at hand.
func (r *Runner) row(cells ...string) { r.cells = append(r.cells, cells...) }

// table prints the table at hand, whose first row is a title, in columns: numbers to
// the right.
func (r *Runner) table(columns int) {
	width := make([]int, columns)
	for i, cell := range r.cells {
		width[i%columns] = max(width[i%columns], utf8.RuneCountInString(cell))
	}
	last := r.cells[len(r.cells)-columns:]
	line := ""
	for i, cell := range r.cells {
		if r.cut {
			break
		}
		c := i % columns
		pad := strings.Repeat(" ", width[c]-utf8.RuneCountInString(cell))
		if c > 0 && strings.Trim(last[c], "0123456789") == "" {
			line += pad + cell + "  "
		} else {
			line += cell + pad + "  "
		}
		if c == columns-1 {
			r.say(strings.TrimRight(line, " "))
			line = ""
		}
	}
	r.cells = r.cells[:0]
}
