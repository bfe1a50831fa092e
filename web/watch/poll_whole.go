package watch

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"time"

	"partita/engine/protocol"
	"partita/web/remote"
)

// wholeEvery is how often one asks about the whole cluster, and troubledMost of how many topics in
// trouble the settings are asked for.
const (
	wholeEvery   = 2 * time.Second
	troubledMost = 200
)

// wholeAnswer is what concerns the whole cluster, whoever looks at what.
type wholeAnswer struct {
	controller int32
	headless   bool // no controller answers
	blind      bool // there may be groups that this user does not see
	moving     map[protocol.TopicPartition]remote.Moving
	least      map[string]int // min.insync.replicas of topics that lack replicas
}

// lookAtWhole asks beside everything else: the controller alone may know, and it may hang. In an outage not
// every question is answered, and what was known still holds.
func (p *poller) lookAtWhole(ctx context.Context, next *picture) {
	troubled := next.lacking()
	if p.whole.answer == nil && !slices.Equal(troubled, p.lacked) {
		p.lacked, p.whole.due = troubled, time.Time{} // a reassignment may be why, and writes may be refused by now
	}
	known := wholeAnswer{controller: next.controller, blind: next.blind, moving: next.moving, least: next.least}
	p.whole.start(func() wholeAnswer {
		ctx, cancel := context.WithTimeout(ctx, answerMost)
		defer cancel()
		a := known
		var all remote.Goroutines
		all.Go(func() {
			id, err := p.cluster.Controller(ctx) // Redpanda does not tell
			a.headless = errors.Is(err, remote.ErrNoController)
			a.controller = id
		})
		all.Go(func() {
			if sees, err := p.cluster.SeesGroups(ctx); err == nil {
				a.blind = !sees
			}
		})
		all.Go(func() {
			if moving, err := p.cluster.Movings(ctx); err == nil || remote.Refused(err) { // who may not see groups may not see these
				a.moving = moving
			}
		})
		all.Go(func() {
			a.least = map[string]int{}
			if len(troubled) == 0 {
				return
			}
			now, _ := p.cluster.MinInSync(ctx, troubled)
			for _, name := range troubled {
				if n := cmp.Or(now[name], known.least[name]); n > 0 {
					a.least[name] = n
				}
			}
		})
		all.Wait()
		return a
	})
	over, cancel := p.over(ctx)
	if p.hurried() {
		cancel() // it may be in the next picture
	}
	defer cancel()
	if a, ok := p.whole.take(over); ok {
		next.controller, next.headless, next.blind, next.moving, next.least = a.controller, a.headless, a.blind, a.moving, a.least
		if p.whole.due = time.Now().Add(max(wholeEvery, rest(p.whole.took))); a.headless {
			p.whole.due = time.Now().Add(wholeEvery) // it took long since nobody answers
		}
	}
}

// lacking names the topics with partitions that lack a replica.
func (p *picture) lacking() (names []string) {
	for i := range p.topics {
		for j := range p.topics[i].Partitions {
			if p.topics[i].Partitions[j].Lacks(remote.Moving{}) && len(names) < troubledMost {
				names = append(names, p.topics[i].Name)
				break
			}
		}
	}
	return names
}
