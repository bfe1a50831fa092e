package poller

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"time"

	"partita/engine/kafka/protocol"
	"partita/web/monitor/client"
)

// clusterPollInterval is the interval between requests for cluster-wide state. min.insync.replicas is fetched for
// under-replicated topics, and maxTroubled limits the number of these topics.
const (
	clusterPollInterval = 2 * time.Second
	maxTroubled         = 200
)

// clusterAnswer holds the cluster-wide state, which does not depend on the viewers' selections.
type clusterAnswer struct {
	controller int32
	headless   bool // no controller responds
	moving     map[protocol.TopicPartition]protocol.OngoingReassignment
	minISRs    map[string]int // min.insync.replicas of under-replicated topics
}

// pollClusterState fetches the controller, the reassignments and other cluster-wide state. It does so in the
// background, because some requests need the controller, which can hang. If a request fails, the previous value is
// usually kept.
func (p *poller) pollClusterState(ctx context.Context, next *snapshot) {
	troubled := next.underReplicatedTopics()
	if p.whole.answer == nil && !slices.Equal(troubled, p.lacked) {
		// The set of under-replicated topics has changed, so refresh now. A reassignment may be the cause, or the
		// topics may be below min.insync.replicas and reject writes.
		p.lacked, p.whole.due = troubled, time.Time{}
	}
	known := clusterAnswer{controller: next.controller, moving: next.moving, minISRs: next.minISRs}
	p.whole.start(func() clusterAnswer {
		ctx, cancel := context.WithTimeout(ctx, brokerTimeout)
		defer cancel()
		a := known
		var all client.Goroutines
		all.Go(func() {
			id, err := p.cluster.Controller(ctx) // Redpanda does not report its controller
			a.headless = errors.Is(err, client.ErrNoController)
			a.controller = id
		})
		all.Go(func() {
			// A user without the right to list groups also lacks the right to list reassignments.
			if moving, err := p.cluster.Reassignments(ctx); err == nil || client.IsAuthorizationError(err) {
				a.moving = moving
			}
		})
		all.Go(func() {
			a.minISRs = map[string]int{}
			if len(troubled) == 0 {
				return
			}
			now, _ := p.cluster.MinInSync(ctx, troubled)
			for _, name := range troubled {
				if n := cmp.Or(now[name], known.minISRs[name]); n > 0 {
					a.minISRs[name] = n
				}
			}
		})
		all.Wait()
		return a
	})
	over, cancel := p.responseDeadline(ctx)
	if p.isHurried() {
		cancel() // do not wait: the result can go into the next snapshot
	}
	defer cancel()
	if a, ok := p.whole.awaitResult(over); ok {
		next.controller, p.headless, next.moving, next.minISRs = a.controller, a.headless, a.moving, a.minISRs
		if p.whole.due = time.Now().Add(max(clusterPollInterval, cooldown(p.whole.took))); a.headless {
			// Skip the cooldown: the request was slow only because no controller responded.
			p.whole.due = time.Now().Add(clusterPollInterval)
		}
	}
}

// forwardingStall is how long a broker keeps forwarding requests to a frozen controller after another controller
// has taken over. It is the broker's default request.timeout.ms of 30 s, plus the timeout of one request.
const forwardingStall = 35 * time.Second

// noteController sets next.headless, which means that no controller answers. It ignores timeouts for the duration
// forwardingStall after the cluster has fenced a broker or elected a leader, because only a working controller
// does that. If another broker stops responding meanwhile, the quorum may be lost, and timeouts count again.
//
// The stall begins with the first forwarded request, however long ago the controller froze. So a broker that is
// already fenced in the first poll counts too.
func (p *poller) noteController(next *snapshot) {
	if p.last == nil && next.hasFencedBroker() || p.last != nil && (p.last.headless || len(p.last.silent) > 0) && next.hasOtherLeadersThan(p.last) {
		p.elected = next.at
	}
	next.headless = p.headless && (next.at.Sub(p.elected) > forwardingStall || len(next.silent) > 0)
}

// hasFencedBroker reports whether a broker has a replica but is not live.
func (p *snapshot) hasFencedBroker() bool {
	for _, part := range p.allPartitions() {
		if slices.ContainsFunc(part.Replicas, func(id int32) bool { return !p.isBrokerLive(id) }) {
			return true
		}
	}
	return false
}

// hasOtherLeadersThan reports whether the live brokers or a partition's leader epoch differ between two snapshots.
func (p *snapshot) hasOtherLeadersThan(was *snapshot) bool {
	return !slices.Equal(p.brokers, was.brokers) || slices.ContainsFunc(p.topics, func(t client.Topic) bool {
		before := was.topic(t.Name)
		return before != nil && !slices.EqualFunc(t.Partitions, before.Partitions, func(a, b client.Partition) bool { return a.Epoch == b.Epoch })
	})
}

// underReplicatedTopics returns the names of at most maxTroubled topics that have an under-replicated partition.
func (p *snapshot) underReplicatedTopics() (names []string) {
	for i := range p.topics {
		for j := range p.topics[i].Partitions {
			if p.topics[i].Partitions[j].IsUnderReplicated(protocol.OngoingReassignment{}) && len(names) < maxTroubled {
				names = append(names, p.topics[i].Name)
				break
			}
		}
	}
	return names
}
