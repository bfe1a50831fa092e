package rebalance

import (
	"partita/engine/base/lists"
	"partita/engine/kafka/protocol"
)

// The number of spans and of runs that a partition keeps, at least.
const (
	spansKept = 32
	runsKept  = 32
)

// Key identifies a partition.
type Key struct {
	Topic     protocol.TopicID
	Partition protocol.Partition
}

func (k Key) less(o Key) bool {
	return k.Topic < o.Topic || k.Topic == o.Topic && k.Partition < o.Partition
}

func sortKeys(keys []Key) {
	lists.SortBy(len(keys), func(i, j int) bool { return keys[i].less(keys[j]) }, func(i, j int) { keys[i], keys[j] = keys[j], keys[i] })
}

// Topic holds the history of a topic's partitions, by partition number.
type Topic struct {
	ID         protocol.TopicID
	Name       string
	Partitions []Partition
}

// Span says who read a partition from a time on, until the next span.
type Span struct {
	At     protocol.Time
	Reader *Reader // nil: nobody
	Busy   bool    // the reader has the partition, but does not poll
	Record int32   // for a span without a reader, the number of the rebalance
}

// Run is a range of offsets that one reader processed, or that a real client fetched. End is exclusive.
type Run struct {
	First, End protocol.Offset
	Reader     *Reader
}

// Partition is the history of one partition.
type Partition struct {
	Owner      protocol.MemberID // the member to which the coordinator has assigned it; 0: none
	AssignedAt protocol.Offset   // the high watermark when the newest owner got it
	Spans      []Span            // oldest first; never changed in place

	holder    protocol.MemberID // the member that reads it, or did so until its process stopped
	last      *Reader           // the newest reader
	runs      []Run             // finished runs, in the order of processing; never changed in place
	run       Run               // the newest run
	runCount  int               // all runs so far, including the newest
	processed protocol.Offset   // the offset after the highest processed record; 0: none
	due       Run               // the repeats that the newest reader has still to process, since it began at a committed offset
	record    int32             // the number of the record that has a hand-over for this partition
	handover  int               // the index of that hand-over
}

// Span returns the newest span. It has no reader if the partition has never had one.
func (p *Partition) Span() Span {
	if len(p.Spans) == 0 {
		return Span{}
	}
	return p.Spans[len(p.Spans)-1]
}

// Runs returns the newest runs in the order of processing. With a row of a Step, it returns them as they were then.
func (p *Partition) Runs(then *Row) []Run {
	if p.runCount == 0 {
		return nil
	}
	all := append(p.runs[:len(p.runs):len(p.runs)], p.run)
	if then != nil {
		if all = all[:min(max(0, len(all)-(p.runCount-then.runCount)), len(all))]; len(all) > 0 {
			all[len(all)-1].End = then.runEnd
		}
	}
	return all
}

func (p *Partition) isSettled() bool {
	return p.Owner == p.holder && (p.Owner == 0 || p.Span().Reader != nil)
}

func (h *History) findTopic(id protocol.TopicID) (index int, found bool) {
	return lists.Search(len(h.Topics), func(i int) int { return int(h.Topics[i].ID) - int(id) })
}

// Partition returns the history of a partition, or nil if the group has never been assigned it.
func (h *History) Partition(k Key) *Partition {
	if i, found := h.findTopic(k.Topic); found && k.Partition >= 0 && int(k.Partition) < len(h.Topics[i].Partitions) {
		return &h.Topics[i].Partitions[k.Partition]
	}
	return nil
}

// Holds reports whether a member owns a partition, or has not yet given it up. The parameter is Kafka's member id.
func (h *History) Holds(memberID string, k Key) bool {
	id, isMember := h.memberIDs[memberID]
	p := h.Partition(k)
	return isMember && p != nil && (p.Owner == id || p.Owner == 0 && p.holder == id)
}

// NextReader returns the running member that has just been assigned a partition and does not read it yet, or nil.
func (h *History) NextReader(p *Partition) *Reader {
	if m := h.member(p.Owner); m != nil && !m.stopped && m.planned && !m.joined && p.Span().Reader == nil {
		return m.reader
	}
	return nil
}

// Reached returns the offset after the newest record of a partition that a consumer has read, or -1.
func (h *History) Reached(k Key) protocol.Offset {
	p := h.Partition(k)
	if p == nil || p.runCount == 0 {
		return -1
	}
	end := p.run.End
	for _, run := range p.runs {
		end = max(end, run.End)
	}
	return end
}

// AddTopic makes room for the first n partitions of a topic. Call it before Assign.
func (h *History) AddTopic(id protocol.TopicID, name string, n int) {
	i, found := h.findTopic(id)
	if !found {
		h.Topics = lists.InsertAt(h.Topics, i, Topic{ID: id, Name: name})
	}
	if t := &h.Topics[i]; len(t.Partitions) < n {
		h.partitions += n - len(t.Partitions)
		t.Partitions = append(t.Partitions, make([]Partition, n-len(t.Partitions))...)
	}
}

// RemoveTopic forgets a deleted topic.
func (h *History) RemoveTopic(id protocol.TopicID) {
	i, found := h.findTopic(id)
	if !found {
		return
	}
	for j := range h.Topics[i].Partitions {
		p := &h.Topics[i].Partitions[j]
		h.partitions, h.entries = h.partitions-1, h.entries-len(p.Spans)-len(p.runs)
		if !p.isSettled() {
			h.unsettled--
		}
	}
	h.Topics = lists.RemoveAt(h.Topics, i)
}

// UnreadMs returns how long the partitions have had no reader since they first had one, summed over the partitions.
func (h *History) UnreadMs(now protocol.Time) int64 {
	ms := h.unreadMs
	for i := range h.Topics {
		for j := range h.Topics[i].Partitions {
			if p := &h.Topics[i].Partitions[j]; len(p.Spans) > 0 && p.Span().Reader == nil {
				ms += int64(now - p.Span().At)
			}
		}
	}
	return ms
}

// change calls do, which changes a partition, and keeps the count of unsettled partitions.
func (h *History) change(p *Partition, do func()) {
	was := p.isSettled()
	do()
	if is := p.isSettled(); is && !was {
		h.unsettled--
	} else if was && !is {
		h.unsettled++
	}
}

// eachHeld calls visit for each partition that a member holds.
func (h *History) eachHeld(m *member, visit func(k Key, p *Partition)) {
	for _, k := range m.keys {
		if p := h.Partition(k); p != nil && p.holder == m.id {
			visit(k, p)
		}
	}
}

func (h *History) addSpan(p *Partition, s Span) {
	if s.At = max(s.At, p.Span().At); len(p.Spans) > 0 && p.Span().Reader == nil {
		h.unreadMs += int64(s.At - p.Span().At)
	}
	if len(p.Spans) == 2*spansKept {
		p.Spans, h.entries = append(p.Spans[:0:0], p.Spans[spansKept:]...), h.entries-spansKept
	}
	p.Spans, h.entries = append(p.Spans, s), h.entries+1
}

// handoverOf returns the hand-over of a partition in the open record, and adds it if necessary.
func (h *History) handoverOf(r *Record, k Key, p *Partition) *Handover {
	if p.record != r.Number {
		i, _ := h.findTopic(k.Topic)
		p.record, p.handover = r.Number, len(r.Handovers)
		r.Handovers = append(r.Handovers, Handover{Key: k, TopicName: h.Topics[i].Name, From: p.last, Offset: -1})
	}
	return &r.Handovers[p.handover]
}

// pause notes that a partition has had no reader since a time. A record must be open.
func (h *History) pause(k Key, p *Partition, since protocol.Time) {
	if p.Span().Reader == nil {
		return
	}
	r := h.Last()
	h.change(p, func() { h.addSpan(p, Span{At: since, Record: r.Number}) })
	x := h.handoverOf(r, k, p)
	x.To, x.Stopped = nil, p.Span().At
}

// release is like pause, and the member that held the partition has given it up.
func (h *History) release(k Key, p *Partition, since protocol.Time) {
	h.pause(k, p, since)
	h.change(p, func() { p.holder = 0 })
}

// resume notes that a member reads a partition from now on. It returns the hand-over in the open record, or nil.
func (h *History) resume(now protocol.Time, m *member, k Key, p *Partition) *Handover {
	var x *Handover
	if r := h.open(); r != nil {
		x = h.handoverOf(r, k, p)
		if s := p.Span(); s.Reader == nil && len(p.Spans) > 0 {
			x.Stopped, x.UnreadMs, x.Pauses = s.At, x.UnreadMs+int64(now-s.At), x.Pauses+1
		}
		if p.last != x.From && p.last != m.reader {
			x.Via = p.last
		}
		x.To, x.Resumed = m.reader, now
	}
	h.change(p, func() {
		p.holder, p.last = m.id, m.reader
		h.addSpan(p, Span{At: now, Reader: m.reader, Busy: h.Consumer(m.reader.Name).State == Busy})
	})
	return x
}

// start notes that the owner of a partition begins to read at an offset (-1: no committed offset). It returns the
// owner, or nil if the owner was reading already.
func (h *History) start(c Cluster, k Key, p *Partition, offset protocol.Offset) *member {
	m := h.member(p.Owner)
	if m == nil || m.stopped || p.isSettled() {
		return nil
	}
	before := p.last
	if x := h.resume(c.Now(), m, k, p); x != nil {
		if !x.Asked || before != m.reader || x.From == m.reader { // A new reader that pauses again has begun earlier.
			x.Offset = offset
		}
		x.Asked, p.due = true, Run{offset, p.processed, m.reader}
		switch {
		case offset < 0 || p.runCount == 0:
		case offset < p.processed:
			h.Last().addRepeats(c, x, p.processedParts(offset, p.processed))
		case before != nil && before.Kind != Client:
			x.Missed += c.Records(k, p.processed, offset)
		}
	}
	return m
}

// Processed notes that a simulated consumer or a tab has processed a range of offsets. End is exclusive.
func (h *History) Processed(c Cluster, name string, k Key, first, end protocol.Offset) {
	p := h.Partition(k)
	if p != nil && p.Span().Reader != nil && p.Span().Reader.Name == name { // the usual case
		h.addRun(c, k, p, Run{first, end, p.Span().Reader})
		return
	}
	switch who := h.Consumer(name); {
	case p == nil || who == nil:
		h.addOutsideRun(OutsideRun{k, first, end, name})
	case who.isRemoved() || p.Span().Reader != nil && p.Owner != who.Member:
		h.addStaleRun(c, who, k, p, Run{first, end, who.Reader})
	default:
		h.addRun(c, k, p, Run{first, end, who.Reader})
	}
}

// Fetched notes that a broker has sent a range of offsets to a real client of the group.
func (h *History) Fetched(c Cluster, k Key, first, end protocol.Offset) {
	if p := h.Partition(k); p != nil {
		for _, id := range [...]protocol.MemberID{p.holder, p.Owner} {
			if reader := h.ReaderOf(id); reader != nil && reader.Kind == Client {
				h.addRun(c, k, p, Run{first, end, reader})
				return
			}
		}
	}
}

func (h *History) addRun(c Cluster, k Key, p *Partition, run Run) {
	// A client that stores its offsets elsewhere sends no OffsetFetch. A former owner may still process old records.
	if h.unsettled > 0 && p.holder == 0 && h.ReaderOf(p.Owner) == run.Reader && (run.Reader != p.run.Reader || run.First != p.run.End || run.Reader.Kind == Client) {
		if h.start(c, k, p, run.First) != nil {
			h.settle(c)
		}
	}
	if run.First < p.processed {
		h.noteRepeats(c, k, p, run)
	}
	p.processed = max(p.processed, run.End)
	if p.run.Reader == run.Reader && p.run.End == run.First {
		p.run.End = run.End
		return
	}
	if len(p.runs) == 2*runsKept {
		p.runs, h.entries = append(p.runs[:0:0], p.runs[runsKept:]...), h.entries-runsKept
	}
	if p.runCount > 0 {
		p.runs, h.entries = append(p.runs, p.run), h.entries+1
	}
	p.run, p.runCount = run, p.runCount+1
}

// Truncated notes that a partition's log now ends at an offset. New records will have the offsets behind it.
func (h *History) Truncated(k Key, end protocol.Offset) {
	for i := range h.OutsideRuns {
		if run := &h.OutsideRuns[i]; run.Key == k {
			run.End = min(run.End, end)
		}
	}
	if p := h.Partition(k); p != nil && p.processed > end {
		p.processed, p.run.End, p.runs = end, min(p.run.End, end), append(p.runs[:0:0], p.runs...)
		for i := range p.runs {
			p.runs[i].End = min(p.runs[i].End, end)
		}
	}
}
