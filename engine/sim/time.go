package sim

import (
	"partita/engine/kafka/protocol"
	"partita/engine/sim/metric"
)

// due is one scheduled action. It is stored by value, so that scheduling does not create garbage.
type due struct {
	at     protocol.Time
	id     uint64
	link   *link
	packet *packet
	kind   dueKind
}

type dueKind uint8

const (
	dueRequest  dueKind = iota // a packet reaches the cluster
	dueReply                   // a packet reaches the client
	dueWake                    // a client's timer expires
	dueGenerate                // a producer generates its next record
	dueDeploy                  // a consumer's process is replaced
	dueRead                    // a broker reads a request that has waited behind another request
)

// eventQueue is the queue of scheduled actions: a binary min-heap ordered by (at, id).
type eventQueue struct {
	heap []due
	next uint64
}

func (a *eventQueue) add(d due) {
	a.next++
	d.id = a.next
	a.heap = append(a.heap, d)
	h := a.heap
	i := len(h) - 1
	for i > 0 {
		up := (i - 1) / 2
		if !d.before(&h[up]) {
			break
		}
		h[i] = h[up]
		i = up
	}
	h[i] = d
}

func (a *eventQueue) pop() due {
	h := a.heap
	top, last := h[0], len(h)-1
	d := h[last]
	h[last] = due{}
	h = h[:last]
	a.heap = h
	if last == 0 {
		return top
	}
	i := 0
	for {
		c := 2*i + 1
		if c >= last {
			break
		}
		if c+1 < last && h[c+1].before(&h[c]) {
			c++
		}
		if !h[c].before(&d) {
			break
		}
		h[i] = h[c]
		i = c
	}
	h[i] = d
	return top
}

func (d *due) before(o *due) bool {
	if d.at != o.at {
		return d.at < o.at
	}
	return d.id < o.id
}

// Steps returns the number of steps that the world has run.
func (w *World) Steps() int64 { return int64(w.steps) }

// Now returns the virtual time.
func (w *World) Now() protocol.Time { return w.now }

// Wall returns the simulated wall clock time in Unix milliseconds, without any clock skew. Record timestamps are
// based on this time.
func (w *World) Wall() int64 { return int64(w.now.Plus(w.date)) }

// ShiftDate moves the wall clocks of all brokers and simulated clients forward. No time passes, so no timeout expires.
func (w *World) ShiftDate(ms protocol.Time) {
	w.date = w.date.Plus(ms)
	w.engine.SetDate(w.date)
	for _, l := range w.links {
		if l != nil {
			l.machine.SetClock(w.date.Plus(l.network.skew))
		}
	}
}

// Worked returns the units of work done since the world began. Each simulation step, each created record and each
// processed record is one unit. The number measures the cost of a replay.
func (w *World) Worked() int64 { return int64(w.steps) + w.work }

// Next returns the time of the next scheduled action, or false if nothing is scheduled.
func (w *World) Next() (protocol.Time, bool) {
	if w.Recorder != nil {
		if at, ok := w.Recorder.NextLine(); ok {
			return at, true
		}
	}
	return w.NextDue()
}

// NextDue is like Next, but ignores the script lines that the timeline replays.
func (w *World) NextDue() (protocol.Time, bool) {
	at, ok := w.engine.Deadline()
	if len(w.eventQueue.heap) > 0 && (!ok || w.eventQueue.heap[0].at < at) {
		return w.eventQueue.heap[0].at, true
	}
	return at, ok
}

// Advance runs all actions that are due up to the given time, in order. The parameter budget limits the work
// (steps, records created, records processed), so that a frame is never late; 0 means no limit. Advance returns
// the time that it has reached. If that time is earlier than requested, call Advance again to continue.
func (w *World) Advance(to protocol.Time, budget int) protocol.Time {
	left := int64(budget)
	for {
		at, ok := w.Next()
		if !ok || at > to {
			break
		}
		if budget > 0 && left <= 0 || w.ShouldHalt() {
			return w.now
		}
		before := w.work
		w.Step(at)
		left -= 1 + w.work - before
	}
	w.Idle(to)
	return w.now
}

// Idle moves the time forward without running an action. No action may be due before that time.
func (w *World) Idle(to protocol.Time) {
	if to >= w.now {
		w.Goals.JudgeIfDue()
		w.checkMetricsAndPromises(to)
		w.now = to
	}
}

// haltWork is the number of work units between two calls of the Halt hook. That much work takes a few
// milliseconds.
const haltWork = 20_000

// ShouldHalt checks the budget. It also polls Hooks.Halt if enough work has passed since the last poll.
func (w *World) ShouldHalt() bool {
	if w.CheckBudget() {
		w.Budget.mustHalt = false
		return true
	}
	if since := w.Worked() - w.haltedAt; w.Halt == nil || since >= 0 && since < haltWork { // negative after a seek backwards
		return false
	}
	w.haltedAt = w.Worked()
	return w.Halt()
}

// Step runs the next scheduled action; at must be the result of Next. Before the time advances, it checks the user's
// goals. If a goal is reached, Step returns without running the action.
func (w *World) Step(at protocol.Time) {
	before := w.work
	w.step(at)
	w.Spend(1 + max(0, w.work-before))
}

func (w *World) step(at protocol.Time) {
	if at > w.now && w.Goals.JudgeIfDue() {
		return
	}
	w.checkMetricsAndPromises(at)
	w.now = max(w.now, at)
	w.Goals.MarkStale()
	if w.Recorder != nil && w.Recorder.BeforeStep() {
		return
	}
	w.steps++
	w.changed = false
	if deadline, ok := w.engine.Deadline(); ok && deadline <= at {
		w.engine.Tick(at)
		w.handleReady()
	} else {
		w.handleDue(w.eventQueue.pop())
	}
	if w.changed {
		w.History.Moments++
	}
}

func (w *World) handleDue(d due) {
	switch d.kind {
	case dueRequest:
		d.link.receive(d.packet)
	case dueRead:
		d.link.readNext()
	case dueReply:
		d.packet.deliver()
	case dueWake:
		d.link.wake()
	case dueGenerate:
		d.link.producer.generate(d.at)
	case dueDeploy:
		d.link.deploy()
	}
}

// checkMetricsAndPromises checks the promises and samples the due metrics for each whole second before the given time.
// The results therefore do not depend on the step size with which Advance is called.
func (w *World) checkMetricsAndPromises(before protocol.Time) {
	const watchMs = 1000
	if len(w.Metrics.List) == 0 && len(w.Goals.List) == 0 {
		return
	}
	for at := w.now - w.now%watchMs; at < before; at = at.Plus(watchMs) {
		if at <= w.watched {
			continue
		}
		w.watched = at
		w.Spend(int64(len(w.Metrics.List) + len(w.Goals.List)))
		w.Goals.CheckPromises(at)
		if at%metric.IntervalMs == 0 {
			w.Metrics.Sample(at)
		}
	}
}

// BeginLine marks the start of a script line. Everything that happens until EndLine is attributed to that line.
func (w *World) BeginLine(line string) {
	w.Goals.Judge()
	w.History.BeginLine(line)
}

// EndLine ends the script line that BeginLine started. If the line changed the world, it checks the goals.
func (w *World) EndLine(changed bool) {
	if changed {
		w.History.AnnounceAuthor()
		w.Goals.MarkStale()
		w.Goals.Judge()
	}
	w.History.EndLine(changed)
}
