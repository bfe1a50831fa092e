package watch

import (
	"context"
	"slices"
	"time"

	"partita/engine/trouble"
	"partita/web/remote"
)

// peer is the poller's state for one broker. The requests for the broker's offsets and groups run as independent
// background jobs, so a broker that hangs delays only its own data.
type peer struct {
	offsets job[offsetsAnswer]
	groups  job[groupsAnswer]
	asker   groupPoller // state of the groups job

	ping   job[pong]
	pongs  []time.Duration // the latest ping response times, the newest last
	silent bool
}

// pong is the result of a ping, which shows whether a broker responds at all. Other requests cannot show that,
// because their responses can depend on another broker, as group requests do.
type pong struct {
	took time.Duration
	err  error
}

const (
	// slowFrom is the ping response time at which a broker counts as slow.
	slowFrom = trouble.SlowMs * time.Millisecond
	// pongsMost is the number of pings that decide whether a broker is slow. A single ping can be late by chance.
	pongsMost = 3
)

// updatePeers sets p.peers to the live brokers and returns the map. A broker that returns after an outage starts
// with fresh state.
func (p *poller) updatePeers(brokers []remote.Broker) map[int32]*peer {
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
			ctx, cancel := context.WithTimeout(ctx, answerMost)
			defer cancel()
			took, err := p.cluster.Ping(ctx, id)
			return pong{took, err}
		})
	}
}

// collectPings reads the ping results, and records the silent and the slow brokers in next. If a viewer is waiting
// for the snapshot, it does not wait for pending pings.
func (p *poller) collectPings(ctx context.Context, next *snapshot) {
	over, cancel := p.responseDeadline(ctx)
	if p.isHurried() {
		cancel()
	}
	defer cancel()
	for _, b := range next.brokers {
		at := p.peers[b.ID]
		if answer, ok := at.ping.awaitResult(over); ok {
			at.ping.due = time.Time{} // no cooldown: a ping is cheap enough for every poll
			if at.silent = remote.IsNoResponse(answer.err); !at.silent {
				at.pongs = append(at.pongs[max(0, len(at.pongs)-pongsMost+1):], answer.took)
			}
		} else if at.ping.answer != nil && time.Since(at.ping.began) > at.pingTimeout() {
			at.silent = true
		}
		switch {
		case at.silent:
			next.silent = append(next.silent, b.ID)
		case at.isSlow():
			next.slow = append(next.slow, b.ID)
		}
	}
}

// pingTimeout returns how long a ping may take before the broker counts as silent. A broker whose last ping was
// slow gets more time.
func (b *peer) pingTimeout() time.Duration {
	if n := len(b.pongs); n > 0 {
		return lateAfter + 2*b.pongs[n-1]
	}
	return lateAfter
}

// isSlow reports whether the median of the broker's latest ping times is at least slowFrom.
func (b *peer) isSlow() bool {
	some := slices.Sorted(slices.Values(b.pongs))
	return len(some) == pongsMost && some[pongsMost/2] >= slowFrom
}

// isStatusKnown reports whether enough pings have finished to classify the broker as healthy, slow or silent.
func (b *peer) isStatusKnown() bool {
	return b.silent || len(b.pongs) > 0 && (b.pongs[0] < slowFrom || len(b.pongs) == pongsMost)
}
