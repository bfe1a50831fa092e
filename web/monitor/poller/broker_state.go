package poller

import (
	"context"
	"slices"
	"time"

	"partita/engine/explain/diagnosis"
	"partita/engine/kafka/protocol"
	"partita/web/monitor/client"
)

// peer is the poller's state for one broker. The requests for the broker's offsets and groups run as independent
// background jobs, so a broker that hangs delays only its own data.
type peer struct {
	offsets job[offsetsAnswer]
	groups  job[groupsAnswer]
	asker   groupPoller // state of the groups job

	hasListed bool                   // the broker's list of groups has been requested, and the request has ended
	listErr   error                  // why the last such request failed
	workers   []protocol.ListedGroup // the groups of Kafka Connect that the broker coordinates

	ping   job[pong]
	pongs  []time.Duration // the latest ping response times, the newest last
	silent bool
	// delay is the response time at which the broker was found slow. It is 0 if the broker is not slow.
	delay time.Duration
	// hesitated is the last time at which a ping took at least half of the threshold slowFrom.
	hesitated time.Time
}

// pong is the result of a ping, which shows whether a broker responds at all. Other requests cannot show that,
// because their responses can depend on another broker. Group requests are an example.
type pong struct {
	took time.Duration
	err  error
}

const (
	// slowFrom is the ping response time at which a broker counts as slow.
	slowFrom = diagnosis.SlowMs * time.Millisecond
	// maxPongs is the number of pings that decide whether a broker is slow. A single ping can be late by chance.
	maxPongs = 3
	// calmFor is how long a slow broker must answer quickly to count as healthy again. Every ping must take less
	// than half of slowFrom. Without this margin, a broker near the threshold would change its state at every
	// poll.
	calmFor = 10 * time.Second
)

// updatePeers sets p.peers to the live brokers and returns the map. A broker that returns after an outage starts
// with fresh state.
func (p *poller) updatePeers(brokers []protocol.BrokerMetadata) map[int32]*peer {
	old := p.peers
	p.peers = make(map[int32]*peer, len(brokers))
	for _, b := range brokers {
		if p.peers[b.ID] = old[b.ID]; old[b.ID] == nil {
			p.peers[b.ID] = &peer{}
		}
	}
	return p.peers
}

// startPings pings every broker in the background.
func (p *poller) startPings(ctx context.Context) {
	for id, b := range p.peers {
		b.ping.start(func() pong {
			ctx, cancel := context.WithTimeout(ctx, brokerTimeout)
			defer cancel()
			took, err := p.cluster.Ping(ctx, id)
			return pong{took, err}
		})
	}
}

// collectPings reads the ping results, and records the unresponsive and the slow brokers in the given snapshot. If
// a viewer is waiting for the snapshot, collectPings does not wait for pending pings.
func (p *poller) collectPings(ctx context.Context, next *snapshot) {
	over, cancel := p.responseDeadline(ctx)
	if p.isHurried() {
		cancel()
	}
	defer cancel()
	next.slow = map[int32]time.Duration{}
	for _, b := range next.brokers {
		at := p.peers[b.ID]
		if answer, ok := at.ping.awaitResult(over); ok {
			at.ping.due = time.Time{} // no cooldown: a ping is cheap enough for every poll
			at.recordPong(answer, time.Now())
		} else if at.ping.answer != nil && time.Since(at.ping.began) > at.pingTimeout() {
			at.silent = true
		}
		switch {
		case at.silent:
			next.silent = append(next.silent, b.ID)
		case at.delay > 0:
			next.slow[b.ID] = at.delay
		}
	}
}

// recordPong updates the broker's state with the result of a ping.
func (b *peer) recordPong(answer pong, now time.Time) {
	if client.IsNoResponse(answer.err) {
		b.silent = true
		return
	}
	// A silent broker stays silent after a late response. The next ping shows whether it is slow or has recovered.
	b.silent = b.silent && answer.took > b.pingTimeout()
	b.pongs = append(b.pongs[max(0, len(b.pongs)-maxPongs+1):], answer.took)
	if answer.took >= slowFrom/2 {
		b.hesitated = now
	}
	slow := slices.DeleteFunc(slices.Clone(b.pongs), func(took time.Duration) bool { return took < slowFrom })
	switch {
	case answer.took >= slowFrom && len(slow) > maxPongs/2 && b.delay == 0:
		b.delay = slices.Min(slow)
	case now.Sub(b.hesitated) >= calmFor:
		b.delay = 0
	}
}

// pingTimeout returns how long a ping may take before the broker counts as silent. A broker whose recent pings
// were slow gets more time.
func (b *peer) pingTimeout() time.Duration {
	longest := b.delay
	for _, took := range b.pongs {
		longest = max(longest, took)
	}
	return lateAfter + 2*longest
}

// isStatusKnown reports whether enough pings have finished to classify the broker as healthy, slow or silent.
func (b *peer) isStatusKnown() bool {
	return b.silent || b.delay > 0 || len(b.pongs) > 0 && b.pongs[len(b.pongs)-1] < slowFrom
}
