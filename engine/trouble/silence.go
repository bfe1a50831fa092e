package trouble

import (
	"partita/engine"
	"partita/engine/protocol"
	"partita/engine/sim"
)

// silence describes how a member stopped without leaving its group.
type silence uint8

const (
	responsive silence = iota
	crashed
	frozen
	unheard // an external client whose heartbeats stopped for an unknown reason
)

// A member counts as silent when it has missed more than missedMost heartbeats and more than hiccupMs have passed.
// hiccupMs allows for a short network outage.
const (
	missedMost = 3
	hiccupMs   = 2000
)

// MissesHeartbeats reports whether several heartbeats of a member are overdue. For a member with a short heartbeat
// interval, this is true long before the session times out.
func MissesHeartbeats(m *engine.MemberView, now protocol.Time) bool {
	// A member sends no heartbeats while it waits for a JoinGroup or SyncGroup response.
	if m.Deadline <= 0 || m.AwaitingJoin || m.AwaitingSync {
		return false
	}
	// According to Kafka's documentation of heartbeat.interval.ms, a member sends at least three heartbeats per
	// session timeout.
	most := int64(m.SessionTimeoutMs) * 2 / 3
	if m.HeartbeatMs > 0 {
		most = min(most, max(hiccupMs, missedMost*int64(m.HeartbeatMs)))
	}
	return int64(now-lastHeartbeat(m)) > most
}

// lastHeartbeat returns the time when the coordinator last renewed a member's session.
func lastHeartbeat(m *engine.MemberView) protocol.Time {
	return m.Deadline - protocol.Time(m.SessionTimeoutMs)
}

// silenceOf returns how and when a member stopped without leaving its group. For a healthy member, it returns
// responsive.
func (f *Finder) silenceOf(m *engine.MemberView) (silence, protocol.Time) {
	if c := f.w.MemberConsumer(m.ID); c != nil {
		switch {
		case f.w.Outlived(m.ID), c.State() == sim.Crashed:
			return crashed, c.Since()
		case c.State() == sim.Frozen:
			return frozen, c.Since()
		}
		return responsive, 0
	}
	for i := range f.w.Outsiders() {
		if f.w.Outsiders()[i].Member == m.Name {
			return frozen, lastHeartbeat(m)
		}
	}
	if MissesHeartbeats(m, f.w.Now()) {
		return unheard, lastHeartbeat(m)
	}
	return responsive, 0
}

// describe returns a phrase such as "c1 has crashed" for the named members. one is true if names is a single
// member.
func (s silence) describe(names string, one bool) string {
	switch {
	case s == crashed && one:
		return sim.Say("{0} has crashed", names)
	case s == frozen && one:
		return sim.Say("{0} is frozen", names)
	}
	return sim.Say("no heartbeat comes from {0}", names)
}
