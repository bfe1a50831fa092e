package watch

import (
	"context"
	"errors"
	"maps"
	"slices"
	"time"

	"partita/engine/protocol"
	"partita/engine/sim"
	"partita/web/remote"
)

// asked is what one broker says about the logs that it has.
type asked struct {
	leads, has               []protocol.TopicPartition
	start, stable, high, end []int64   // of those that it leads; end of those that it has
	at                       time.Time // of the high watermarks
	txns                     []remote.Open
	refused                  map[string]error
	failed                   bool // it did not answer

	tapes map[protocol.TopicPartition]tape // of those that it leads, if records are read
}

// lookAtOffsets asks every broker where the logs in view stand. What one does not answer in time is
// as it was seen before, or unknown.
func (p *poller) lookAtOffsets(ctx context.Context, next *picture, peers map[int32]*peer, view []string) {
	leads, has := map[int32][]protocol.TopicPartition{}, map[int32][]protocol.TopicPartition{}
	for _, at := range next.parts(view) {
		next.places[at] = p.newPlace(at)
		part := next.topic(at.Topic).Partitions[at.Partition]
		leads[part.Leader] = append(leads[part.Leader], at)
		for _, id := range part.Replicas {
			if !slices.Contains(part.Offline, id) {
				has[id] = append(has[id], at)
			}
		}
	}
	for _, b := range next.brokers {
		job, leads, has := &peers[b.ID].offsets, leads[b.ID], has[b.ID]
		if len(has) == 0 {
			job.silent = false // nothing is asked
			continue
		}
		tapes := map[protocol.TopicPartition]tape{} // its own: it goes on with them
		for _, at := range leads {
			tapes[at] = next.places[at].tape
		}
		job.start(func() asked {
			a := asked{leads: leads, has: has, refused: map[string]error{}}
			if p.cluster.Shown().Keys {
				a.tapes = tapes
			}
			a.poll(ctx, p.cluster, b.ID)
			return a
		})
	}
	over, cancel := p.over(ctx)
	defer cancel()
	for _, b := range next.brokers {
		job := &peers[b.ID].offsets
		answer, ok := job.take(over)
		if !ok {
			continue
		}
		job.silent = answer.failed
		for what, err := range answer.refused {
			p.may(what, err)
		}
		answer.fill(next, b.ID)
	}
}

// newPlace begins with what was seen before: a log whose broker is down is where it was.
func (p *poller) newPlace(at protocol.TopicPartition) *place {
	if p.last != nil && p.last.places[at] != nil {
		was := *p.last.places[at]
		was.ends, was.stands = maps.Clone(was.ends), slices.Clone(was.stands)
		return &was
	}
	return &place{start: remote.Unknown, stable: remote.Unknown, high: remote.Unknown, ends: map[int32]int64{}}
}

// ask sends one request after the other.
func (a *asked) poll(ctx context.Context, cluster *remote.Cluster, broker int32) {
	ctx, cancel := context.WithTimeout(ctx, answerMost)
	defer cancel()
	ask := func(what remote.Place, parts []protocol.TopicPartition) []int64 {
		if len(parts) == 0 {
			return nil
		}
		offsets, refused, err := cluster.Offsets(ctx, broker, what, parts)
		a.failed = a.failed || remote.Silent(err)
		if err = errors.Join(refused, err); err != nil {
			a.refused[sim.Say("offsets")] = err
		}
		return offsets
	}
	a.start, a.stable, a.high = ask(remote.LogStart, a.leads), ask(remote.LastStable, a.leads), ask(remote.HighWatermark, a.leads)
	a.at = time.Now()
	a.end = ask(remote.OwnLogEnd, a.has)
	var behind []protocol.TopicPartition // a transaction is open there
	for i, at := range a.leads {
		if a.stable[i] >= 0 && a.stable[i] < a.high[i] {
			behind = append(behind, at)
		}
	}
	if behind != nil {
		var err error
		if a.txns, err = cluster.Transactions(ctx, behind); err != nil {
			a.refused[sim.Say("producers")] = err
		}
	}
	if a.tapes != nil {
		a.read(ctx, cluster, broker)
	}
}

// fill takes an answer over into a picture.
func (a *asked) fill(p *picture, broker int32) {
	for i, at := range a.leads {
		if to := p.places[at]; to != nil && a.high[i] >= 0 {
			// The offsets come in separate answers, between which a topic can be deleted and created again.
			to.start, to.stable, to.high, to.open, to.tape = min(a.start[i], a.high[i]), a.stable[i], a.high[i], nil, a.tapes[at]
			to.stands = append(to.stands[max(0, len(to.stands)-standsMost+1):], stand{a.at, to.high})
		}
	}
	for i, at := range a.has {
		if to := p.places[at]; to != nil && a.end[i] >= 0 {
			to.ends[broker] = a.end[i]
		}
	}
	for _, t := range a.txns {
		if to := p.places[t.At]; to != nil {
			to.open = append(to.open, t)
		}
	}
}
