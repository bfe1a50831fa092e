package trouble

import (
	"partita/engine"
	"partita/engine/protocol"
	"partita/engine/sim"
)

// silence is how a member stopped without a word.
type silence uint8

const (
	talks silence = iota
	crashed
	frozen
	unheard // a client from elsewhere, of which one knows only that no heartbeat comes
)

// missedMost is how many heartbeats in a row may fail to come, and hiccupMs how long a network may
// stand still, before a member counts as silent.
const (
	missedMost = 3
	hiccupMs   = 2000
)

// Unheard tells whether no heartbeat comes from a member, though it was time for several: long
// before its session ends, where it sends them often.
func Unheard(m *engine.MemberView, now protocol.Time) bool {
	if m.Deadline <= 0 || m.AwaitingJoin || m.AwaitingSync { // it waits for an answer, and sends none meanwhile
		return false
	}
	// One comes at least three times in a session, says Kafka's documentation of heartbeat.interval.ms.
	most := int64(m.SessionTimeoutMs) * 2 / 3
	if m.HeartbeatMs > 0 {
		most = min(most, max(hiccupMs, missedMost*int64(m.HeartbeatMs)))
	}
	return int64(now-heard(m)) > most
}

// heard is when the coordinator heard of a member last.
func heard(m *engine.MemberView) protocol.Time { return m.Deadline - protocol.Time(m.SessionTimeoutMs) }

// silent says whether a member has stopped without a word, and since when.
func (f *Finder) silent(m *engine.MemberView) (silence, protocol.Time) {
	if c := f.w.MemberConsumer(m.ID); c != nil {
		switch {
		case f.w.Outlived(m.ID), c.State() == sim.Crashed:
			return crashed, c.Since()
		case c.State() == sim.Frozen:
			return frozen, c.Since()
		}
		return talks, 0
	}
	for i := range f.w.Outsiders() {
		if f.w.Outsiders()[i].Member == m.Name {
			return frozen, heard(m)
		}
	}
	if Unheard(m, f.w.Now()) {
		return unheard, heard(m)
	}
	return talks, 0
}

// why says what happened to somebody.
func (s silence) why(names string, one bool) string {
	switch {
	case s == crashed && one:
		return sim.Say("{0} has crashed", names)
	case s == frozen && one:
		return sim.Say("{0} is frozen", names)
	}
	return sim.Say("no heartbeat comes from {0}", names)
}
