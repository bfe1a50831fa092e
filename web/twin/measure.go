package twin

import (
	"context"
	"slices"
	"time"

	"partita/engine/diagnosis"
	"partita/engine/protocol"
	"partita/engine/sim"
	"partita/web/door"
	"partita/web/remote"
)

// Rates are derived from the timestamps of records, so measuring takes no time and reads no record. The offsets are
// looked up at ages that double from firstAge.
const (
	firstAge = 20 * time.Second
	// A partition that accepts writes counts as idle if its newest record is older than idleAge.
	idleAge = 32 * firstAge
	// A blocked partition gets the rate from before the trouble, if the trouble is younger than blockedAge.
	blockedAge = 4096 * firstAge // about 23 hours
)

// details holds the facts that a watcher does not read regularly.
type details struct {
	server      string
	config      []protocol.DescribedConfig // the settings of one broker; nil if the user is not allowed to read them
	topicConfig map[string][]protocol.DescribedConfig

	transactionalID string    // the id of the transaction that is the cause; empty: not known
	txnTimeout      time.Time // when that transaction times out
}

// meter sends the requests for the details of a cut.
type meter struct {
	*cut
	cluster *remote.Cluster
	limit   *door.Limiter
}

// measure returns the details of the selected topics, and sets the rates and sizes of the selected partitions.
func (m meter) measure(ctx context.Context) (d details, err error) {
	i := slices.IndexFunc(m.brokers, m.answers)
	if i < 0 {
		return d, sim.Refusal(sim.Say("No broker answered the request."))
	}
	if err := m.limit.Wait(ctx); err != nil {
		return d, err
	}
	d.server = m.cluster.Server()
	if d.config, d.topicConfig, err = m.cluster.Settings(ctx, m.brokers[i], append(slices.Clone(m.topics), protocol.OffsetsTopic)); err != nil {
		return d, m.cluster.Explain(err)
	}
	var all remote.Goroutines
	for _, id := range m.brokers {
		led := slices.DeleteFunc(slices.Clone(m.parts), func(p *part) bool { return p.meta.Leader != id })
		if len(led) > 0 && m.answers(id) {
			all.Go(func() { m.measureLogs(ctx, id, led) })
		}
	}
	all.Wait()
	if m.Cause.Kind == diagnosis.OpenTxn && m.limit.Wait(ctx) == nil {
		// Without the permission to describe transactions, the twin works with an unknown id.
		d.transactionalID, d.txnTimeout, _ = m.cluster.OldestTransaction(ctx, m.Cause.Partitions[0])
	}
	return d, ctx.Err()
}

// measureLogs sets the rates and sizes of the partitions that one broker leads. They stay unknown if a request fails.
func (m meter) measureLogs(ctx context.Context, broker int32, led []*part) {
	var names []protocol.TopicPartition
	for _, p := range led {
		names = append(names, p.TopicPartition)
	}
	if m.limit.Wait(ctx) != nil {
		return
	}
	now := time.Now()
	ends, errs := m.cluster.Offsets(ctx, broker, remote.HighWatermark, names)
	counts := make([][]int64, len(led)) // for each partition and age, the number of records that are younger
	for age, open := firstAge, true; open && m.limit.Wait(ctx) == nil; age *= 2 {
		offsets, failed := m.cluster.Offsets(ctx, broker, remote.Since(now.Add(-age)), names)
		open = false
		for i, p := range led {
			if failed[i] != nil {
				errs[i] = failed[i]
			}
			if errs[i] != nil || p.rate >= 0 {
				continue
			}
			if offsets[i] == remote.Unknown { // no record is that young
				offsets[i] = ends[i]
			}
			counts[i] = append(counts[i], max(0, ends[i]-offsets[i]))
			p.rate = rateOf(counts[i], p.blocked)
			open = open || p.rate < 0
		}
	}
	if m.isAboutBrokers() && m.limit.Wait(ctx) == nil {
		for at, bytes := range m.cluster.Sizes(ctx, broker, names) {
			if i := slices.Index(names, at); i >= 0 {
				led[i].bytes = bytes
			}
		}
	}
}

// rateOf returns a partition's rate in records per second, or -1 if it needs the count for the next age. counts[i]
// is the number of records that are younger than firstAge<<i.
func rateOf(counts []int64, blocked bool) float64 {
	n := len(counts) - 1
	age := firstAge << n
	switch {
	case n == 0:
		return -1
	case !blocked && (counts[n] > 0 || age >= idleAge):
		return float64(counts[n]) / age.Seconds()
	case blocked && counts[n-1] > 0:
		// The writes have stopped within the younger interval, and they may have begun within the older interval.
		older, younger := float64(counts[n]-counts[n-1])/(age/2).Seconds(), float64(counts[n-1])/max(firstAge, age/4).Seconds()
		return max(older, younger)
	case age >= blockedAge:
		return 0
	}
	return -1
}
