package watch

import (
	"context"
	"errors"
	"slices"
	"time"

	"partita/engine/trouble"
	"partita/web/remote"
)

// Health returns the problems of a cluster, the most serious first. It usually polls once, but keeps polling for a
// few seconds while the result is unclear, such as during a rebalance. unseen describes the data that this user is
// not authorized to see, and is empty if the user can see everything.
func Health(ctx context.Context, cluster *remote.Cluster) (list []trouble.Trouble, unseen string, err error) {
	p := &poller{cluster: cluster, config: &Config{}}
	for {
		var now *snapshot
		if panicked := remote.Try(func() { now = p.poll(ctx, []string{""}) }); panicked != nil {
			return nil, "", panicked
		}
		if now.unread != nil {
			return nil, "", now.unread
		}
		if now.trouble != "" {
			return nil, "", errors.New(now.trouble)
		}
		if p.settled(now) {
			return now.troubles, now.warning(), nil
		}
		select {
		case <-time.After(lookEvery): // a few extra polls put little load on the cluster
		case <-ctx.Done():
			return nil, "", ctx.Err()
		}
	}
}

// settled reports whether the result is final, so that more polls would add no information.
func (p *poller) settled(now *snapshot) bool {
	for _, b := range now.brokers {
		if !p.peers[b.ID].isStatusKnown() {
			return false
		}
	}
	young := func(since time.Time) bool { return !since.IsZero() && now.at.Sub(since) < stuckAfter }
	return p.whole.hasFinishedOnce() && p.backlog.job.hasFinishedOnce() && !(now.headless && young(now.since[atHeadless].at)) &&
		!slices.ContainsFunc(now.stuck, func(s pendingRebalance) bool { return young(s.since) })
}
