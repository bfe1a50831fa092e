package room

import (
	"partita/engine/base/texts"
	"partita/engine/client"
	"partita/engine/kafka/protocol"
	"partita/engine/sim/history"
)

// A seat outlives its consumers. It starts a new consumer when the user asks for it, when a presenter changes the
// protocol, and when the room has restarted.

// orderCluster sends the name of the room's cluster (Room.Cluster) to a tab on each new connection.
const orderCluster = "cluster"

// startBits are the bits of a request token that say which of the seat's consumers sent the request. Every
// consumer counts its tokens from 1, so without these bits a late reply to an old consumer would reach the new
// consumer.
const (
	startShift                = 52
	startBits  protocol.Token = (1<<11 - 1) << startShift
)

// start replaces the seat's consumer with a new one.
func (s *Seat) start() {
	s.consumer = client.NewConsumer(s.config)
	s.starts = (s.starts + 1<<startShift) & startBits
	for i := range s.rows {
		s.rows[i].revoked = true
	}
	s.waiting, s.story, s.overslept, s.hangs = s.waiting[:0], "", false, false
	s.crashed, s.polling, s.evicted, s.outdated = false, true, "", false
}

// restart starts a new consumer. A consumer that is still running is closed first.
func (s *Seat) restart(now protocol.Time) {
	if s.thaw(now); s.consumer != nil && !s.consumer.Ended() {
		s.outdated = true
		return
	}
	s.start()
	s.warning = announcement{}
}

// setCluster stores the name of the room's cluster. If the name has changed, it marks the consumer for
// replacement, because its positions, leader epochs, topic ids and member id are invalid in the new cluster.
func (s *Seat) setCluster(now protocol.Time, cluster string) {
	if s.cluster != "" && s.cluster != cluster {
		s.outdated, s.rows, s.color = true, nil, 0
		s.warn(now, history.ToneWarn, texts.Say("The room has begun again. It keeps records only in memory, so the earlier records are gone."))
	}
	s.cluster = cluster
}

// replaceIfOutdated replaces the consumer if a setting or the cluster has changed. A frozen consumer is
// replaced only after it resumes. A consumer that is leaving the group is not replaced.
func (s *Seat) replaceIfOutdated(now protocol.Time) {
	if !s.outdated || s.consumer == nil || s.pause.by != "" || !s.online || now < s.retryAt {
		return
	}
	if s.refreshView(); s.view.State == client.Closing {
		return
	}
	s.handleFacts(now)
	s.sendReport()
	s.start()
	s.out.bytes = append(s.out.bytes, ToBye) // The room commits and leaves for the old consumer, even if it is still joining.
	s.out.end()
}
