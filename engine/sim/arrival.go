package sim

import (
	"strconv"

	"partita/engine/base/lists"
	"partita/engine/client"
	"partita/engine/kafka/protocol"
)

// This file has two waits that end although producers keep producing.

// Arrive waits at most arrivalMs and arrivalTrips times the latency. A first record needs a few round trips, and one
// retry if its topic is new. Within promptMs, it also waits for producers that keep producing.
const arrivalMs, arrivalTrips, promptMs = 500, 12, 100

// Arrive advances time until the records and requests that are on their way have arrived. It waits for no timeout, no
// rebalance and no consumer's work. The budget limits the work, as in Advance.
func (w *World) Arrive(budget int) {
	began := w.now
	w.advanceWhile(began.Plus(arrivalMs).Plus(arrivalTrips*w.latency), budget, func() bool {
		return w.hasTraffic(w.now-began < promptMs)
	})
}

// hasTraffic reports whether Arrive must wait. Unless all is true, it ignores the traffic of producers with a rate,
// because that never ends.
func (w *World) hasTraffic(all bool) bool {
	all = all || !lists.Has(w.producers, (*Producer).Busy)
	for _, l := range w.links {
		switch {
		case l == nil || !l.open || l.frozen:
		case l.producer != nil && !l.producer.machine.Idle() && (all || !l.producer.Busy()):
			return true
		case l.consumer != nil && l.consumer.isBeginning():
			return true
		}
	}
	for _, p := range w.underway {
		if p.link.consumer != nil && p.pendingChange() != "" && (all || p.sent < w.now) {
			return true
		}
	}
	fetching := false
	w.Flights(func(f *Flight) { fetching = fetching || f.Consumer != nil })
	return w.engine.HasUnseenCommit() || all && (fetching || w.pendingReplication() != "")
}

// isBeginning reports whether a consumer starts, closes, or looks up the offset at which it begins to read.
func (c *Consumer) isBeginning() bool {
	v := c.View()
	lacksOffset := func(i int) bool { return v.Partitions[i].Position < 0 }
	return v.State == client.Starting || v.State == client.Closing || v.State == client.Stable && v.Polling && !c.cfg.Share && lists.Any(len(v.Partitions), lacksOffset)
}

// SettleOwners advances time until each partition has its leader and its consumer again: failures are noticed, and
// rebalances have ended. It gives up as Settle does, and then returns what is still pending.
func (w *World) SettleOwners(budget int) (why string) {
	w.Arrive(budget)
	w.advanceWhile(w.now.Plus(SettleMs), budget, func() bool {
		why = w.pendingOwners()
		return why != ""
	})
	if why == "" && len(w.consumers) > 0 {
		w.Arrive(budget)
		w.Advance(w.now.Plus(w.latency), budget) // A partition has its reader when the first fetch has reached the broker.
	}
	return why
}

// pendingOwners describes something that SettleOwners must still wait for, or returns "".
func (w *World) pendingOwners() string {
	if why := w.unsettledGroups(); why != "" {
		return why
	}
	for _, c := range w.consumers {
		state := c.View().State
		if c.state != Running && c.record.InGroup || c.state == Running && state < client.Stable {
			return c.Name + " has neither joined nor left its group"
		}
		if c.state == Running && state == client.Stable && !c.record.InGroup && c.cfg.Assigned == nil && !c.restoreMembership(c.View().Member) {
			return c.Name + " has not heard that it is not a member any more"
		}
	}
	w.brokers = w.engine.Brokers(w.brokers[:0])
	for _, b := range w.brokers {
		if b.Heard == b.Fenced && w.engine.Quorum().Leader >= 0 {
			return "the controller has not noticed the state of broker " + strconv.Itoa(int(b.ID))
		}
	}
	return ""
}

// advanceWhile advances time up to end while the function pending returns true. It calls that function whenever all
// actions of a millisecond have run.
func (w *World) advanceWhile(end protocol.Time, budget int, pending func() bool) {
	for began := w.Worked(); budget <= 0 || w.Worked()-began < int64(budget); {
		at, ok := w.Next()
		if !ok || at > w.now && !pending() || w.ShouldHalt() {
			return
		}
		if at > end {
			w.Idle(end)
			return
		}
		w.Step(at)
	}
}
