package watch

import (
	"context"
	"errors"
	"slices"
	"time"

	"partita/engine/trouble"
	"partita/web/remote"
)

// Health looks at a cluster until it is clear what is wrong, the gravest first: once, and for some seconds
// while a group is in a rebalance, which may end. unseen says what this user may not see; it is empty when
// that is nothing.
func Health(ctx context.Context, cluster *remote.Cluster) (list []trouble.Trouble, unseen string, err error) {
	p := &poller{cluster: cluster, config: &Config{}}
	for {
		var now *picture
		if panicked := remote.Try(func() { now = p.look(ctx, []string{""}) }); panicked != nil {
			return nil, "", panicked
		}
		if now.unread != nil {
			return nil, "", now.unread
		}
		if now.trouble != "" {
			return nil, "", errors.New(now.trouble)
		}
		if p.settled(now) {
			return now.troubles, now.stands(), nil
		}
		select {
		case <-time.After(lookEvery): // a few looks are no burden
		case <-ctx.Done():
			return nil, "", ctx.Err()
		}
	}
}

// settled tells whether more looks would tell nothing new.
func (p *poller) settled(now *picture) bool {
	for _, b := range now.brokers {
		if !p.peers[b.ID].settled() {
			return false
		}
	}
	young := func(since time.Time) bool { return !since.IsZero() && now.at.Sub(since) < stuckAfter }
	return p.whole.asked() && p.backlog.job.asked() && !(now.headless && young(now.since[atHeadless].at)) &&
		!slices.ContainsFunc(now.stuck, func(s stuck) bool { return young(s.since) })
}
