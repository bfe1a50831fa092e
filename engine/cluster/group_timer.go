package cluster

import "partita/engine/kafka/protocol"

// keepAlive sets a member's session deadline to ms milliseconds from now. It keeps an existing timer that fires
// earlier, because that timer checks the deadline again. So a heartbeat does not need a new timer.
func (e *Engine) keepAlive(g *group, m *member, ms int32) {
	m.deadline = e.now.Plus(protocol.Time(ms))
	if m.timerAt < 0 || m.timerAt > m.deadline {
		e.armSession(g, m)
	}
}

func (e *Engine) armSession(g *group, m *member) {
	m.timerAt = e.timers.set(timer{at: m.deadline, kind: timerSession, owner: uint32(g.id), key: uint32(m.id)})
}

// recordHeartbeat extends the session of a classic member and estimates its heartbeat interval. The client does
// not send its heartbeat.interval.ms, so the coordinator must measure it. After one long gap, the estimate shrinks
// by an eighth with each heartbeat.
func (e *Engine) recordHeartbeat(g *group, m *member) {
	if m.beatAt > 0 {
		m.beatsMs = max(int32(min(e.now-m.beatAt, protocol.Time(m.sessionTimeoutMs))), m.beatsMs-m.beatsMs/8)
	}
	m.beatAt = e.now
	e.keepAlive(g, m, m.sessionTimeoutMs)
}
