package compare

import (
	"strconv"

	"partita/engine/base/lists"
	"partita/engine/base/texts"
	"partita/engine/client"
	"partita/engine/explain/stage"
	"partita/engine/kafka/protocol"
	"partita/engine/script"
	"partita/engine/sim"
	"partita/engine/sim/rebalance"
)

const (
	phases    = 9   // runs for each protocol
	lookMs    = 500 // between two checks whether the group is at rest
	maxRunMs  = 600_000
	groupName = "g"
	// busyLeadMs is how long the busy member has been busy when the rebalance begins. With 0, its end would coincide
	// with a heartbeat of a member that joins.
	busyLeadMs = 250
	// assignmentIntervalMs is Kafka's default for group.consumer.assignment.interval.ms. The event comes after that time.
	assignmentIntervalMs = 1_000
)

// heartbeatWaits says, for each member and phase, in which ninth of the interval after the event the member's next
// heartbeat comes. That applies to KIP-848, whose members keep the rhythm of their start. Each member has each ninth
// once, and any two to five members have about the median of the longest wait that independent rhythms would have.
// A classic rebalance puts all heartbeats in step, so classic groups follow the first row.
var heartbeatWaits = [stage.MaxCompared]string{"012345678", "538172064", "862305417", "287416350", "618743052", "854237610"}

// protocolSettings has the consumer settings that select each rebalance.Protocol.
var protocolSettings = [...]string{
	"group.protocol=classic partition.assignment.strategy=range",
	"group.protocol=classic partition.assignment.strategy=cooperative-sticky",
	"group.protocol=consumer",
}

// run plays a scenario once. It writes its script in two parts: the event follows when the group has come to rest.
type run struct {
	*scenario
	protocol rebalance.Protocol
	phase    int64 // from 0 to phases-1

	runner *script.Runner
	lines  []timedLine // the lines that have not run yet, by time

	eventAt protocol.Time // 0 until the group has come to rest
	busyAt  protocol.Time // when the busy member ceases to poll; 0 until that is known
	before  int32         // the number of the last record before the event
	// Assignors hand out other partitions, and give the odd ones to other members. All partitions are alike, and so
	// are all consumers, so each plays the part that gives every run the same start.
	consumers  []string // for each member of the scenario, the name of the consumer that plays it
	partitions []int    // for each row of the scenario, the partition that plays it
	callbacks  []callback
	refused    bool // see restartIfRefused
}

type timedLine struct {
	at   protocol.Time
	text string
}

// callback is one call of onPartitionsAssigned or onPartitionsRevoked.
type callback struct {
	consumer string
	from, to protocol.Time
}

func itoa[T ~int | ~int64](n T) string { return strconv.FormatInt(int64(n), 10) }

func newRun(s *scenario, p rebalance.Protocol, phase int64) *run {
	r := &run{scenario: s, protocol: p, phase: phase}
	r.runner = &script.Runner{World: sim.New(sim.Config{Seed: 1, LatencyMs: latencyMs})}
	r.add(0, "cluster offsets.topic.num.partitions=1 group.consumer.heartbeat.interval.ms="+itoa(s.heartbeatMs(rebalance.Incremental)))
	r.add(0, "topic create t partitions="+itoa(len(s.rows)))
	for i := range s.members {
		r.consumers = append(r.consumers, "c"+itoa(i))
		if s.startsWith(i) {
			r.add(r.startTime(i), r.addLine(i))
		}
	}
	if s.choice.CallbackMs() > 0 {
		r.runner.World.OnFact = r.noteCallback
	}
	return r
}

// startTime returns when a member starts. KIP-848 members start one after the other, each with an assignment of its
// own, so that the assignor chooses the same members in each phase.
func (r *run) startTime(member int) protocol.Time {
	if r.protocol != rebalance.Incremental {
		return 0
	}
	interval := r.heartbeatMs(r.protocol)
	apart := (assignmentIntervalMs/interval + 2) * interval
	return r.heartbeatWait(member).Plus(protocol.Time(int64(member) * apart))
}

// heartbeatWait returns the time from the event to a member's next heartbeat. See heartbeatWaits.
func (r *run) heartbeatWait(member int) protocol.Time {
	ninth := int64(heartbeatWaits[member][r.phase] - '0')
	return protocol.Time((2*ninth + 1) * r.heartbeatMs(r.protocol) / (2 * phases))
}

// add schedules a line, behind all lines that are not later.
func (r *run) add(at protocol.Time, text string) {
	i := len(r.lines)
	for i > 0 && r.lines[i-1].at > at {
		i--
	}
	r.lines = lists.InsertAt(r.lines, i, timedLine{at, text})
}

// addLine returns the line that starts the consumer of a member. The topic has no records, so rare fetches save work
// and change no result.
func (r *run) addLine(member int) string {
	line := "consumer add " + r.consumers[member] + " group=" + groupName + " topics=t fetch.max.wait.ms=20s " + protocolSettings[r.protocol]
	if r.protocol != rebalance.Incremental {
		line += " heartbeat.interval.ms=" + itoa(r.heartbeatMs(r.protocol))
	}
	if r.static {
		line += " group.instance.id=" + r.consumers[member]
	}
	ms := itoa(r.choice.CallbackMs())
	return line + " on.assigned=" + ms + " on.revoked=" + ms
}

// noteCallback collects the callbacks. A consumer reports each partition of a callback when that callback returns.
func (r *run) noteCallback(c *sim.Consumer, f *client.Fact) {
	if f.Kind != client.FactAssigned && f.Kind != client.FactRevoked && f.Kind != client.FactLost {
		return
	}
	if n := len(r.callbacks); n == 0 || r.callbacks[n-1].consumer != c.Name || r.callbacks[n-1].to != f.At {
		r.callbacks = append(r.callbacks, callback{c.Name, f.At, f.At})
	}
	r.callbacks[len(r.callbacks)-1].from -= protocol.Time(r.choice.CallbackMs())
}

// step does about the given work, in the units of World.Advance. It returns the work that is left.
func (r *run) step(work int) (left int, done bool, err error) {
	for w := r.runner.World; work > 0; {
		for ; len(r.lines) > 0 && r.lines[0].at <= w.Now(); r.lines = r.lines[1:] {
			if _, err := r.runner.Run(r.lines[0].text); err != nil {
				return work, false, err
			}
			work -= lineWork
		}
		r.restartIfRefused()
		r.addBusyTime()
		to := (w.Now() / lookMs * lookMs).Plus(lookMs)
		if len(r.lines) > 0 {
			to = min(to, r.lines[0].at)
		}
		steps := w.Steps()
		reached := w.Advance(to, max(1, work))
		work -= 1 + int(w.Steps()-steps)
		switch {
		case reached > maxRunMs:
			return work, false, texts.Refusal(texts.Say("The copy of this group did not come to rest, so the protocols cannot be compared."))
		case reached < to || len(r.lines) > 0 || !r.isAtRest():
		case r.eventAt == 0:
			r.cast()
			r.addEvent()
		default:
			return work, true, nil
		}
	}
	return work, false, nil
}

// restartIfRefused starts the subject again after a second, as a supervisor would. A KIP-848 group refuses a static
// member with UNRELEASED_INSTANCE_ID until the session of its crashed process has timed out.
func (r *run) restartIfRefused() {
	w, name := r.runner.World, r.consumers[r.subject]
	line := "consumer restart " + name
	if r.static && r.eventAt != 0 && w.Consumer(name).View().Fatal == protocol.UnreleasedInstanceID &&
		!lists.Has(r.lines, func(l timedLine) bool { return l.text == line }) {
		r.add(w.Now().Plus(1000), line)
		r.refused = true
	}
}

// lineWork is what one line of script counts, in the units of World.Advance.
const lineWork = 50

func (r *run) history() *rebalance.History { return r.runner.World.Ledger.GroupHistory(groupName) }

// isAtRest reports whether a rebalance has ended since the start or since the event, and all members are in the group.
func (r *run) isAtRest() bool {
	h := r.history()
	if h == nil || h.Last() == nil || !h.Last().Done || h.Last().Number == r.before {
		return false
	}
	members := len(r.members)
	if gone := r.event != joins && r.downMs == 0; r.eventAt == 0 && r.event == joins || r.eventAt != 0 && gone {
		members--
	}
	return h.Last().Members == members
}

// cast gives each member to a consumer that has as many partitions, and each row to a partition of that consumer.
func (r *run) cast() {
	owners, parts := r.startOwners(), r.history().Topics[0].Partitions
	owned := map[string][]int{}
	for i := range parts {
		name := parts[i].Span().Reader.Name
		owned[name] = append(owned[name], i)
	}
	for m := range r.members {
		fits := func(i int) bool { return r.startsWith(m+i) && len(owned[r.consumers[m+i]]) == count(owners, m) }
		if i := lists.Index(len(r.members)-m, fits); i > 0 && r.startsWith(m) {
			r.consumers[m], r.consumers[m+i] = r.consumers[m+i], r.consumers[m]
		}
	}
	for _, m := range owners {
		name := r.consumers[m]
		r.partitions, owned[name] = append(r.partitions, owned[name][0]), owned[name][1:]
	}
}

// addEvent schedules the event, at a point between two heartbeats that depends on the phase.
func (r *run) addEvent() {
	last, interval := r.history().Last(), protocol.Time(r.heartbeatMs(r.protocol))
	rest := r.runner.World.Now().Plus(assignmentIntervalMs)
	r.before, r.eventAt = last.Number, (rest / interval * interval).Plus(interval)
	if r.protocol != rebalance.Incremental {
		r.eventAt = r.eventAt.Plus(last.Ended.Plus(interval-r.heartbeatWait(0)) % interval)
	}
	verb := [...]string{closes: "leave", crashes: "crash", freezes: "freeze", stopsPolling: "stop"}[r.event]
	subject := r.consumers[r.subject]
	if r.event == stopsPolling {
		// An idle consumer notes the time of its last poll only when something wakes it.
		r.add(r.eventAt-1, "consumer poll "+subject)
	}
	if r.event == joins {
		r.add(r.eventAt, r.addLine(r.subject))
	} else {
		r.add(r.eventAt, "consumer "+verb+" "+subject)
	}
	if r.downMs > 0 && r.event == freezes {
		r.add(r.backAt(), "consumer thaw "+subject)
	} else if r.downMs > 0 {
		r.add(r.backAt(), "consumer restart "+subject)
	}
}

// backAt returns when the subject has been away for downMs. A member that closes first gives up its partitions.
func (r *run) backAt() protocol.Time {
	ms := r.downMs
	if r.event == closes {
		ms += r.choice.CallbackMs() * int64(count(r.startOwners(), r.subject))
	}
	return r.eventAt.Plus(protocol.Time(ms))
}

// addBusyTime lets a member be busy when the coordinator learns of the event. An earlier time would show nothing.
// It does nothing until that moment is known.
func (r *run) addBusyTime() {
	if !r.choice.Busy || r.eventAt == 0 || r.busyAt != 0 {
		return
	}
	w, at := r.runner.World, r.backAt()
	if r.event == stopsPolling {
		at = at.Plus(pollIntervalMs)
	}
	if r.downMs == 0 && (r.event == crashes || r.event == freezes || r.static) {
		if w.Now() < at.Plus(lookMs) { // the subject's last request may be on its way
			return
		}
		g, _ := w.Engine().Group(groupName)
		for _, m := range w.Engine().Members(g.ID, nil) {
			if m.ClientID == r.consumers[r.subject] {
				at = m.Deadline
			}
		}
	}
	r.busyAt = at - busyLeadMs
	r.add(r.busyAt, "consumer stop "+r.consumers[r.busyMember()])
	r.add(r.busyAt.Plus(stage.BusyMs), "consumer poll "+r.consumers[r.busyMember()])
}
