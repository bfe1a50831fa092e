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
	failed := make([]bool, len(led))
	ask := func(place remote.Place) []int64 {
		_ = m.limit.Wait(ctx) // fails only if ctx has ended, and then the request fails too
		values, errs := m.cluster.Offsets(ctx, broker, place, names)
		for i := range failed {
			failed[i] = failed[i] || errs[i] != nil
		}
		return values
	}
	now, ends := time.Now(), ask(remote.HighWatermark)
	marks := make([][]mark, len(led))
	for age, open := firstAge, true; open; age *= 2 {
		offsets, times := ask(remote.Since(now.Add(-age))), ask(remote.TimeSince(now.Add(-age)))
		open = false
		for i, p := range led {
			if failed[i] || p.rate >= 0 {
				continue
			}
			var next mark
			if offsets[i] != remote.Unknown {
				next = mark{max(0, ends[i]-offsets[i]), min(age, now.Sub(time.UnixMilli(times[i])))}
			}
			marks[i] = append(marks[i], next)
			p.rate = rateOf(marks[i], p.blocked)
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

// mark describes the records of a partition that are younger than some age.
type mark struct {
	records int64
	oldest  time.Duration // the age of the first of these records
}

// rateOf returns a partition's rate in records per second, or -1 if it needs the mark for the next age. marks[i] is
// for the age firstAge<<i.
func rateOf(marks []mark, blocked bool) float64 {
	n := len(marks) - 1
	if n == 0 {
		return -1
	}
	age, older, younger := firstAge<<n, marks[n], marks[n-1]
	switch span := older.oldest - younger.oldest; {
	case !blocked && (older.records > 0 || age >= idleAge):
		return float64(older.records) / age.Seconds()
	case !blocked:
	case younger.records > 0 && span >= firstAge/4: // the writes between two records from before the trouble
		return float64(max(0, older.records-younger.records)) / span.Seconds()
	case younger.records > 0: // the writes began and stopped within one interval, so this rate is a lower bound
		if span = younger.oldest; n > 1 {
			span -= age / 4 // no record is younger than that
		}
		return float64(younger.records) / max(firstAge/4, span).Seconds()
	case age >= blockedAge:
		return 0
	}
	return -1
}
