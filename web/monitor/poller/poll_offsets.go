package poller

import (
	"context"
	"maps"
	"slices"
	"time"

	"partita/engine/base/texts"
	"partita/engine/kafka/protocol"
	"partita/web/monitor/client"
)

// offsetsAnswer holds one broker's responses about the partitions that it leads or replicates.
type offsetsAnswer struct {
	leads, has []protocol.TopicPartition
	// Offsets by partition. The slices `start`, `stable` and `high` are parallel to the field `leads`. The slice
	// `end` is parallel to the field `has`.
	start, stable, high, end []int64
	at                       time.Time // when the high watermarks were requested
	txns                     []client.Open
	refused                  map[string]error
	failed                   bool // the broker did not respond

	// The newest records of the partitions that the broker leads. Nil if reading records is disabled.
	tapes map[protocol.TopicPartition]tape
}

// pollOffsets asks every broker for the offsets of the partitions that viewers see. If a broker does not respond
// in time, its offsets keep their previous values or stay unknown.
func (p *poller) pollOffsets(ctx context.Context, next *snapshot, peers map[int32]*peer, view []string) {
	leads, has := map[int32][]protocol.TopicPartition{}, map[int32][]protocol.TopicPartition{}
	for _, at := range next.parts(view) {
		next.places[at] = p.newLogState(at)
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
			job.silent = false // the broker gets no request, so no response is overdue
			continue
		}
		tapes := map[protocol.TopicPartition]tape{} // a separate map, because the job's goroutine modifies it
		for _, at := range leads {
			tapes[at] = next.places[at].tape
		}
		job.start(func() offsetsAnswer {
			a := offsetsAnswer{leads: leads, has: has, refused: map[string]error{}}
			if p.cluster.Shown().Keys {
				a.tapes = tapes
			}
			a.poll(ctx, p.cluster, b.ID)
			return a
		})
	}
	over, cancel := p.responseDeadline(ctx)
	defer cancel()
	for _, b := range next.brokers {
		job := &peers[b.ID].offsets
		answer, ok := job.awaitResult(over)
		if !ok {
			continue
		}
		job.silent = answer.failed
		for what, err := range answer.refused {
			p.checkAccess(what, err)
		}
		answer.applyTo(next, b.ID)
	}
}

// newLogState returns a copy of the partition's state in the previous snapshot, so a partition whose broker is
// down keeps its last known offsets.
func (p *poller) newLogState(at protocol.TopicPartition) *logState {
	if p.last != nil && p.last.places[at] != nil {
		was := *p.last.places[at]
		was.ends, was.stands = maps.Clone(was.ends), slices.Clone(was.stands)
		return &was
	}
	return &logState{start: client.Unknown, stable: client.Unknown, high: client.Unknown, ends: map[int32]int64{}}
}

// poll fetches the broker's offsets, open transactions and records, and stores them in the receiver. It sends the
// requests one after the other.
func (a *offsetsAnswer) poll(ctx context.Context, cluster *client.Cluster, broker int32) {
	ctx, cancel := context.WithTimeout(ctx, brokerTimeout)
	defer cancel()
	ask := func(what client.Place, parts []protocol.TopicPartition) []int64 {
		if len(parts) == 0 {
			return nil
		}
		offsets, errs := cluster.Offsets(ctx, broker, what, parts)
		a.failed = a.failed || slices.ContainsFunc(errs, client.IsNoResponse)
		if i := slices.IndexFunc(errs, client.IsAuthorizationError); i >= 0 {
			a.refused[texts.Say("offsets")] = errs[i]
		}
		return offsets
	}
	a.start, a.stable = ask(client.LogStart, a.leads), ask(client.LastStable, a.leads)
	a.at = time.Now()
	a.high = ask(client.HighWatermark, a.leads)
	a.end = ask(client.OwnLogEnd, a.has)
	var behind []protocol.TopicPartition // partitions with an open transaction
	for i, at := range a.leads {
		if a.stable[i] >= 0 && a.stable[i] < a.high[i] {
			behind = append(behind, at)
		}
	}
	if behind != nil {
		var err error
		if a.txns, err = cluster.Transactions(ctx, behind); err != nil {
			a.refused[texts.Say("producers")] = err
		}
	}
	if a.tapes != nil {
		a.extendTapes(ctx, cluster, broker)
	}
}

// applyTo copies the broker's offsets, records and open transactions into the snapshot.
func (a *offsetsAnswer) applyTo(p *snapshot, broker int32) {
	for i, at := range a.leads {
		if to := p.places[at]; to != nil && a.high[i] >= 0 {
			// The offsets come from separate responses, and the topic can be recreated between them. So limit the
			// start offset to the high watermark.
			to.start, to.stable, to.high, to.open, to.tape = min(a.start[i], a.high[i]), a.stable[i], a.high[i], nil, a.tapes[at]
			to.stands = append(to.stands[max(0, len(to.stands)-maxSamples+1):], offsetSample{a.at, to.high})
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
