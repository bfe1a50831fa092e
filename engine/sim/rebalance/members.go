package rebalance

import (
	"cmp"
	"slices"
	"strings"

	"partita/engine/base/lists"
	"partita/engine/kafka/protocol"
)

// This file handles consumers that come, stop and go.

// goneKeptMs is how long a consumer without a member keeps its colour and its place, at least.
const goneKeptMs = 60_000

// commitBeforeMs is the longest time between a commit and a leave or a join for which the replay shows them together.
const commitBeforeMs = 1000

// Join adds a member. The parameter id is Kafka's member id. If the member is static and takes the place of another,
// replaces is that member. Otherwise it is 0.
func (h *History) Join(c Cluster, member protocol.MemberID, id, name string, kind Kind, replaces protocol.MemberID) {
	now := c.Now()
	if h.memberIDs == nil {
		h.memberIDs, h.consumerAt = map[string]protocol.MemberID{}, map[string]int{}
	}
	old := h.member(replaces)
	who := h.Consumer(name)
	if who == nil {
		who = h.addConsumer(now, name, kind)
	} else if who.Kind != kind { // another program has taken a free name
		who.Reader = &Reader{Name: name, Kind: kind, Color: who.Color}
	}
	who.State, who.Since, who.Member, who.Members = Running, now, member, who.Members+1
	reader, cause, step := who.Reader, Joined, StepJoin
	if old != nil {
		cause, step = Restarted, StepReplace
	}
	r := h.begin(c, Cause{Kind: cause, Reader: reader, At: now})
	m := h.insertMember(member, id, reader)
	if old = h.member(replaces); old != nil {
		if known := r.causeOf(reader); known != nil {
			known.Kind, known.TimeoutMs = Restarted, 0
		}
		keys := h.owned(old)
		h.remove(old, now)
		m = h.member(member)
		h.own(m, keys)
		m.planned = true
	} else if _, p := c.Group(h.Group); p == Incremental {
		h.noteProtocol(c)
	} else {
		m.joined, h.joined = true, h.joined+1
	}
	h.addStep(c, Step{Kind: step, Reader: reader, New: true})
	if step == StepReplace && len(m.keys) == 0 {
		h.settle(c)
	}
}

func (h *History) insertMember(id protocol.MemberID, name string, reader *Reader) *member {
	i, _ := h.findMember(id)
	h.members = lists.InsertAt(h.members, i, member{id: id, name: name, reader: reader, committedAt: -1, toldAt: -1})
	h.memberIDs[name] = id
	return &h.members[i]
}

// addConsumer adds a consumer with the colour that the fewest consumers have. It prefers the colour of the name.
func (h *History) addConsumer(now protocol.Time, name string, kind Kind) *Consumer {
	if crowded := len(h.Consumers) > 2*len(h.members)+4*MaxReaders; crowded || len(h.Consumers) < 4*MaxReaders {
		h.forgetConsumers(now, crowded)
	}
	color := slices.Index(namedColors[:], name)
	if color < 0 {
		color = h.FirstColor % Colors
	}
	for h.colors[color] > slices.Min(h.colors[:]) {
		color = (color + 1) % Colors
	}
	h.colors[color]++
	h.consumerAt[name] = len(h.Consumers)
	h.Consumers = append(h.Consumers, Consumer{Reader: &Reader{Name: name, Kind: kind, Color: uint8(color + 1)}})
	return &h.Consumers[len(h.Consumers)-1]
}

// forgetConsumers drops the consumers that have had no member for goneKeptMs, or all that have no member.
func (h *History) forgetConsumers(now protocol.Time, all bool) {
	h.Consumers = lists.RemoveFunc(h.Consumers, func(who Consumer) bool {
		gone := who.Members == 0 && (all || who.State != Frozen && now-who.Since > goneKeptMs)
		if gone {
			h.colors[who.Color-1]--
			delete(h.consumerAt, who.Name)
		}
		return gone
	})
	for i := range h.Consumers {
		h.consumerAt[h.Consumers[i].Name] = i
	}
}

// remove takes a member out of the group. Its partitions have had no reader since the given time.
func (h *History) remove(m *member, since protocol.Time) {
	h.eachHeld(m, func(k Key, p *Partition) { h.release(k, p, since) })
	h.own(m, nil)
	h.setStopped(m, false)
	if m.joined {
		h.joined--
	}
	h.Consumer(m.reader.Name).Members--
	if h.memberIDs[m.name] == m.id {
		delete(h.memberIDs, m.name)
	}
	i, _ := h.findMember(m.id)
	h.members = lists.RemoveAt(h.members, i)
}

func (h *History) setStopped(m *member, stopped bool) {
	if stopped && !m.stopped {
		h.stopped++
	} else if m.stopped && !stopped {
		h.stopped--
	}
	m.stopped = stopped
}

// Leave removes a member that has sent LeaveGroup or its last heartbeat. The reason is the one of KIP-800.
func (h *History) Leave(c Cluster, member protocol.MemberID, reason string) {
	m := h.member(member)
	if m == nil {
		return
	}
	now, who := c.Now(), h.Consumer(m.reader.Name)
	cause, state := Left, Closed
	if who.State == Slow || strings.Contains(reason, "poll timeout") || strings.Contains(reason, "max.poll.interval") {
		cause, state = TooSlow, Slow
	}
	h.begin(c, Cause{Kind: cause, Reader: m.reader, At: now})
	if who.Member == member && !m.stopped {
		who.State, who.Since = state, now
	}
	step := Step{Kind: StepLeave, Reader: m.reader, State: state, Keys: h.owned(m), Committed: m.committedAt >= 0 && now-m.committedAt <= commitBeforeMs}
	h.remove(m, now)
	h.addStep(c, step)
}

// Expel removes a member whose timeout has expired. The parameter sessionMs is its session timeout.
func (h *History) Expel(c Cluster, member protocol.MemberID, why protocol.Removal, sessionMs int32) {
	m := h.member(member)
	if m == nil || why == protocol.RemovedFenced { // Join follows, with the member that replaces it
		return
	}
	now, who := c.Now(), h.Consumer(m.reader.Name)
	cause, state := Cause{Kind: TooSlow, Reader: m.reader, At: now}, Slow
	switch why {
	case protocol.RemovedSessionTimeout:
		cause.Kind, cause.At, state = WentSilent, now-protocol.Time(sessionMs), Silent
	case protocol.RemovedGroupFull:
		cause.Kind, state = Left, Closed
	}
	r := h.open()
	if !m.stopped || r == nil {
		r = h.begin(c, cause)
	}
	if known := r.causeOf(m.reader); known != nil && state == Silent {
		known.TimeoutMs, known.TimedOut = sessionMs, now
	}
	if who.Member == member && !m.stopped && who.State != Slow {
		who.State, who.Since = state, cause.At
	}
	step := Step{Kind: StepRemoved, Reader: m.reader, State: state, Keys: h.owned(m)}
	h.remove(m, cause.At)
	h.addStep(c, step)
}

// Stop notes what a simulated consumer or a tab tells about its process. With Frozen, Crashed and Closed, its
// partitions have no reader from now on. Running ends Frozen and Busy. Stop ignores an unknown name.
func (h *History) Stop(c Cluster, name string, state State) {
	who := h.Consumer(name)
	if who == nil || who.State == state || state == Closed && who.Members == 0 && who.State != Running && who.State != Busy {
		return
	}
	was, now := who.State, c.Now()
	if (state == Running || state == Busy) && was != Running && was != Busy && was != Frozen {
		return // only a new member makes such a consumer run again
	}
	who.State, who.Since = state, now
	m := h.member(who.Member)
	switch {
	case m == nil || state == Slow || m.stopped && state != Running && state != Busy:
	case state == Frozen || state == Crashed || state == Closed:
		h.stopMember(c, m, state)
	case was == Frozen:
		h.setStopped(m, false)
		h.eachHeld(m, func(k Key, p *Partition) { h.resume(now, m, k, p) })
		h.addStep(c, Step{Kind: StepResumed, Reader: m.reader})
		h.settle(c)
	default:
		h.eachHeld(m, func(_ Key, p *Partition) { h.addSpan(p, Span{At: now, Reader: m.reader, Busy: state == Busy}) })
	}
}

// Away notes that a static member of a KIP-848 group has left for a while. It keeps its partitions.
func (h *History) Away(c Cluster, member protocol.MemberID) {
	if m := h.member(member); m != nil && !m.stopped {
		if who := h.Consumer(m.reader.Name); who.Member == member && who.State != Slow {
			who.State, who.Since = Closed, c.Now()
		}
		h.stopMember(c, m, h.Consumer(m.reader.Name).State)
	}
}

// stopMember notes that a member's process has stopped, while the coordinator keeps the member.
func (h *History) stopMember(c Cluster, m *member, state State) {
	cause := Cause{Kind: Left, Reader: m.reader, At: c.Now(), TimeoutMs: c.SessionTimeoutMs(h.Group, m.id)}
	switch state {
	case Frozen:
		cause.Kind = Freeze
	case Crashed:
		cause.Kind = Crash
	case Slow:
		cause.Kind = TooSlow
	}
	h.begin(c, cause)
	h.setStopped(m, true)
	h.eachHeld(m, func(k Key, p *Partition) { h.pause(k, p, cause.At) })
	h.addStep(c, Step{Kind: StepStopped, Reader: m.reader, State: state, Keys: h.owned(m)})
}

// owned returns the partitions that the coordinator has assigned to a member.
func (h *History) owned(m *member) (keys []Key) {
	for _, k := range m.keys {
		if p := h.Partition(k); p != nil && p.Owner == m.id {
			keys = append(keys, k)
		}
	}
	return keys
}

// own makes a member the owner of exactly the given partitions.
func (h *History) own(m *member, keys []Key) {
	for _, k := range m.keys {
		if p := h.Partition(k); p != nil && p.Owner == m.id {
			h.change(p, func() { p.Owner = 0 })
		}
	}
	var all []Key
	for _, k := range keys {
		if p := h.Partition(k); p != nil && p.Owner != m.id {
			h.change(p, func() { p.Owner = m.id })
			all = append(all, k)
		}
	}
	h.eachHeld(m, func(k Key, p *Partition) {
		if p.Owner != m.id {
			all = append(all, k)
		}
	})
	m.keys, h.keys = all, h.keys+len(all)-len(m.keys)
}

// Rename replaces the name of a tab in the present and in the past, because a name can be offensive. It adds a
// number if another consumer has the new name. Clones keep the old name.
func (h *History) Rename(name, to string) {
	for n, wanted := 2, to; h.Consumer(to) != nil; n++ {
		to = wanted + " " + number(n)
	}
	var renamed *Reader
	swap := func(r **Reader) {
		if *r != nil && (*r).Name == name && (*r).Kind == Tab {
			*r = cmp.Or(renamed, &Reader{Name: to, Kind: Tab, Color: (*r).Color})
			renamed = *r
		}
	}
	if who := h.Consumer(name); who != nil && who.Kind == Tab {
		swap(&who.Reader)
		h.consumerAt[to] = h.consumerAt[name]
		delete(h.consumerAt, name)
	}
	editCopy(&h.members, func(m *member) { swap(&m.reader) })
	editCopy(&h.Topics, func(t *Topic) {
		editCopy(&t.Partitions, func(p *Partition) {
			swap(&p.last)
			swap(&p.run.Reader)
			editCopy(&p.Spans, func(s *Span) { swap(&s.Reader) })
			editCopy(&p.runs, func(r *Run) { swap(&r.Reader) })
		})
	})
	editCopy(&h.Records, func(r *Record) {
		swap(&r.WaitedFor)
		editCopy(&r.Readers, swap)
		editCopy(&r.Causes, func(c *Cause) { swap(&c.Reader) })
		editCopy(&r.Handovers, func(x *Handover) { swap(&x.From); swap(&x.To) })
		editCopy(&r.Steps, func(s *Step) {
			swap(&s.Reader)
			swap(&s.Missing)
			editCopy(&s.Rows, func(row *Row) { swap(&row.Reader) })
		})
	})
}

// editCopy replaces a list with an edited copy, because clones of a history share their lists.
func editCopy[T any](list *[]T, edit func(*T)) {
	*list = append((*list)[:0:0], *list...)
	for i := range *list {
		edit(&(*list)[i])
	}
}
