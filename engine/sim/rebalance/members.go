package rebalance

import (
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
		h.memberIDs, h.consumerAt, h.expelled = map[string]protocol.MemberID{}, map[string]int{}, map[string]string{}
	}
	who, settings := h.Consumer(name), c.Settings(h.Group, member)
	if who == nil {
		who = h.addConsumer(now, name, kind)
		who.Settings = settings
	} else if who.Kind != kind { // another program has taken a free name
		who.Reader, who.Settings = &Reader{Name: name, Kind: kind, Color: who.Color}, settings
	}
	was, step := *who, Step{Kind: StepJoin, Reader: who.Reader, New: true}
	who.State, who.Since, who.Member, who.Members, who.Settings = Running, now, member, who.Members+1, settings
	h.setExpelled(who, "")
	cause := Cause{Kind: Joined, Reader: who.Reader, At: now}
	if was.State == Slow {
		cause.SlowMs = was.PollIntervalMs
	}
	r := h.begin(c, cause)
	if z := r.zombie(who.Reader); z != nil && was.State == Zombified {
		z.Rejoined = true
	}
	m := h.insertMember(member, id, who)
	if old := h.member(replaces); old != nil {
		if known := r.causeOf(who.Reader); known != nil {
			known.Kind = Restarted
		}
		keys := h.owned(old)
		h.remove(old, now)
		m = h.member(member)
		h.own(m, keys)
		m.planned, step.Kind = true, StepReplace
	} else if _, p := c.Group(h.Group); p == Incremental {
		h.noteProtocol(c)
	} else {
		m.joined, h.joined = true, h.joined+1
	}
	h.noteChange(r, who, was.Settings)
	h.addStep(c, step)
	if step.Kind == StepReplace && len(m.keys) == 0 {
		h.settle(c)
	}
}

func (h *History) insertMember(id protocol.MemberID, name string, who *Consumer) *member {
	i, _ := h.findMember(id)
	h.members = lists.InsertAt(h.members, i, member{id: id, name: name, reader: who.Reader, protocol: who.Protocol, committedAt: -1, toldAt: -1})
	h.mix[who.Protocol]++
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
		gone := who.Members == 0 && (all || who.State != Frozen && who.State != Slow && now-who.Since > goneKeptMs)
		if gone {
			h.colors[who.Color-1]--
			delete(h.consumerAt, who.Name)
			delete(h.expelled, who.expelledID)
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
	h.mix[m.protocol]--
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
		m.stop = Cause{}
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
	cause, state := Cause{Kind: Left, Reader: m.reader, At: now}, Closed
	if who.State == Slow || strings.Contains(reason, "poll timeout") || strings.Contains(reason, "max.poll.interval") {
		cause.Kind, cause.SlowMs, state = TooSlow, who.PollIntervalMs, Slow
		busy := Span{At: now - protocol.Time(who.PollIntervalMs), Reader: m.reader, Busy: true}
		h.eachHeld(m, func(_ Key, p *Partition) {
			if last := p.Span(); last.Reader != nil && !last.Busy {
				h.addSpan(p, busy)
			}
		})
	}
	if !m.stopped || !h.IsOpen() { // A tool can remove a stopped member. The stop is then still the cause.
		h.begin(c, cause)
	}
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
	if h.joined > 0 && !m.joined && int64(now-r.roundAt) >= longWaitMs {
		r.HeldUpBy = m.reader
	}
	if who.Member == member {
		h.setExpelled(who, m.name)
	}
	step := Step{Kind: StepRemoved, Reader: m.reader, State: state, Keys: h.owned(m)}
	h.remove(m, cause.At)
	h.addStep(c, step)
}

// Stop notes what a simulated consumer or a tab tells about its process. With Frozen, Crashed and Closed, its
// partitions have no reader from now on. Running ends Frozen and Busy. Stop ignores an unknown name.
func (h *History) Stop(c Cluster, name string, state State) {
	who := h.Consumer(name)
	if who == nil || who.State == state || state == Closed && who.Members == 0 && who.State != Running && who.State != Busy && who.State != Zombified {
		return
	}
	was, now := who.State, c.Now()
	if (state == Running || state == Busy) && was != Running && was != Busy && was != Frozen {
		return // only a new member makes such a consumer run again
	}
	m := h.member(who.Member)
	if state == Closing {
		h.beginClose(c, m)
		return
	}
	if was == Crashed && m != nil {
		return // A new process has ended before it could join, and the coordinator still waits for the crashed one.
	}
	who.State, who.Since = state, now
	switch {
	case m == nil && was == Frozen && (state == Running || state == Busy):
		h.wake(c, who)
	case m == nil && was == Zombified && state == Slow:
		h.oversleep(c, who)
	case m == nil && was == Zombified: // It will not join now, so nothing else would end its record.
		h.settle(c)
	case m == nil || state == Slow || m.stopped && state != Running && state != Busy && was != Frozen:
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

// beginClose notes that a member's process has begun to close. That is no news, because its LeaveGroup follows at once.
// But a pending JoinGroup holds that request up, and a cooperative member has stopped reading by then.
func (h *History) beginClose(c Cluster, m *member) {
	if m == nil || m.stopped {
		return
	}
	if m.closes = true; m.joined {
		who := h.Consumer(m.reader.Name)
		who.State, who.Since = Closing, c.Now()
		h.begin(c, Cause{Kind: Left, Reader: m.reader, At: c.Now()})
		h.eachHeld(m, func(k Key, p *Partition) { h.release(k, p, c.Now()) })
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
	cause := Cause{Kind: Left, Reader: m.reader, At: c.Now(), TimeoutMs: c.Settings(h.Group, m.id).SessionTimeoutMs}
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
	m.stop = cause
	h.eachHeld(m, func(k Key, p *Partition) { h.pause(k, p, cause.At) })
	h.addStep(c, Step{Kind: StepStopped, Reader: m.reader, State: cause.state(), Keys: h.owned(m)})
}

// state returns the state of a process that has stopped for this cause. It is Running for any other cause.
func (c *Cause) state() State {
	switch c.Kind {
	case Left:
		return Closed
	case Crash:
		return Crashed
	case Freeze:
		return Frozen
	case TooSlow:
		return Slow
	}
	return Running
}

// Owned returns the partitions that the coordinator has assigned to a consumer's newest member, sorted. The consumer
// may not read them yet. A member that has joined again has none until its next assignment.
func (h *History) Owned(who *Consumer) (keys []Key) {
	if m := h.member(who.Member); m != nil && m.planned && !m.joined {
		keys = h.owned(m)
	}
	sortKeys(keys)
	return keys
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
