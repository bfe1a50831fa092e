package watch

import (
	"context"
	"maps"
	"slices"
	"time"

	"partita/engine/protocol"
	"partita/engine/sim"
	"partita/engine/table"
	"partita/engine/trouble"
	"partita/web/remote"
)

// Unread records are a problem if their group has no members, or if they have waited for a long time. A long wait
// means that the members hang, fail or are too slow. Lag alone proves little: a consumer that commits every five
// seconds always has some.

const (
	backlogEvery = 10 * time.Second
	// waitsMost is how long records may wait for a commit before that is reported. Kafka Connect commits once a
	// minute.
	waitsMost = 2 * time.Minute
	// leftAfter is how long records may wait for an empty group. The group's only member may just be restarting.
	leftAfter = 10 * time.Second
	// longAgo is the age of unread records at which an empty group counts as unused and is not reported. This
	// applies only if the poller never saw the group's last member leave.
	longAgo = 24 * time.Hour
	// waitsLeast is the minimum lag that counts as a backlog. A lag of 1 may be only a transaction marker.
	waitsLeast = 2
)

// backlog tracks which records wait for each group, and for how long.
type backlog struct {
	job  job[backlogAnswer]
	last backlogAnswer
	// Samples of each partition's high watermark, oldest first.
	stands map[protocol.TopicPartition][]offsetSample
}

type backlogAnswer struct {
	groupOffsets
	at time.Time
	// The log start offsets of the partitions with a backlog.
	starts map[protocol.TopicPartition]int64
	// Past high watermarks, looked up by timestamp, of the partitions that have no samples yet.
	before map[protocol.TopicPartition][]offsetSample
}

// lookAtBacklogs checks the backlogs of the whole cluster in a background job, and stores the problems in next.
func (p *poller) lookAtBacklogs(ctx context.Context, next *snapshot) {
	b, now := &p.backlog, *next // copy the picture, because the poller keeps changing it
	b.job.start(func() backlogAnswer {
		ctx, cancel := context.WithTimeout(ctx, answerMost)
		defer cancel()
		return b.ask(ctx, p.cluster, &now)
	})
	over, cancel := p.responseDeadline(ctx)
	if p.isHurried() {
		cancel()
	}
	defer cancel()
	if answer, ok := b.job.awaitResult(over); ok {
		b.job.due = time.Now().Add(max(backlogEvery, cooldown(b.job.took)))
		b.applyAnswer(answer)
	}
	next.behind = b.troubles(p.listed, time.Now())
}

// ask requests the offsets that are needed to compute the backlogs. b must not be modified while ask runs.
func (b *backlog) ask(ctx context.Context, cluster *remote.Cluster, now *snapshot) backlogAnswer {
	a := backlogAnswer{groupOffsets: now.fetchGroupOffsets(ctx, cluster), at: time.Now(), before: map[protocol.TopicPartition][]offsetSample{}}
	waits, unseen := map[protocol.TopicPartition]bool{}, map[protocol.TopicPartition]bool{}
	for _, of := range a.committed {
		for at, offset := range of {
			if end, known := a.ends[at]; known && end-offset >= waitsLeast {
				waits[at] = true
				if b.stands[at] == nil {
					unseen[at] = true
				}
			}
		}
	}
	a.starts = now.fetchOffsets(ctx, cluster, remote.LogStart, waits)
	for _, ago := range []time.Duration{longAgo, waitsMost, leftAfter} {
		then := a.at.Add(-ago)
		since := now.fetchOffsets(ctx, cluster, remote.Since(then), unseen)
		for at := range unseen {
			offset, some := since[at]
			if !some { // no record is newer than this time, so use the log end
				offset = a.ends[at]
			}
			a.before[at] = append(a.before[at], offsetSample{then, offset})
		}
	}
	return a
}

// applyAnswer stores a new answer. If a coordinator or a leader did not respond, its previous data is kept.
func (b *backlog) applyAnswer(a backlogAnswer) {
	for name, of := range b.last.committed {
		if len(a.committed[name]) == 0 {
			a.committed[name] = of
		}
	}
	stands := map[protocol.TopicPartition][]offsetSample{}
	for _, of := range a.committed {
		for at := range of {
			if stands[at] != nil {
				continue
			}
			list := b.stands[at]
			if list == nil {
				list = a.before[at]
			}
			end, known := a.ends[at]
			if n := len(list); known && n > 0 && end < list[n-1].offset {
				list = nil // the log end went backwards, so the topic was recreated
			}
			if known {
				list = append(slices.Clone(list[max(0, len(list)-maxSamples+1):]), offsetSample{a.at, end})
			}
			stands[at] = list
		}
	}
	b.last, b.stands = a, stands
}

// waitingSince returns the earliest time at which records at or after offset are known to have existed. It returns
// the zero time if fewer than waitsLeast records wait.
func (b *backlog) waitingSince(at protocol.TopicPartition, offset int64) (since time.Time) {
	stands := b.stands[at]
	offset = max(offset, b.last.starts[at]) // records before the log start are deleted
	if len(stands) == 0 || stands[len(stands)-1].offset-offset < waitsLeast {
		return since
	}
	return stands[slices.IndexFunc(stands, func(s offsetSample) bool { return s.offset > offset })].at
}

// troubles returns a problem for each group that is not making progress, sorted by group name. It skips groups in
// a rebalance, which are reported separately.
func (b *backlog) troubles(listed map[string]*listing, now time.Time) (list []trouble.Trouble) {
	for _, name := range slices.Sorted(maps.Keys(listed)) {
		l := listed[name]
		// Skip share groups too: Kafka reports their start offset with a delay.
		if !l.gone.IsZero() || isRebalancing(l.State) || l.Kind == remote.Share {
			continue
		}
		patience := waitsMost
		if l.State == "Empty" {
			patience = leftAfter
		}
		var waits []protocol.TopicPartition
		var who []string
		first := now
		for at, offset := range b.last.committed[name] {
			since := b.waitingSince(at, offset)
			if since.IsZero() || now.Sub(since) < patience || l.State == "Empty" && l.left.IsZero() && now.Sub(since) >= longAgo {
				continue
			}
			waits = append(waits, at)
			if since.Before(first) {
				first = since
			}
			if has := l.rest.owner(at); has != "" && !slices.Contains(who, has) {
				who = append(who, has)
			}
		}
		table.Sort(waits)
		slices.Sort(who)
		switch {
		case waits == nil:
		case l.State != "Empty":
			list = append(list, laggingGroupTrouble(sim.Name(name), protocol.Time(first.UnixMilli()), waits, who))
		case !l.left.IsZero():
			list = append(list, abandonedGroupTrouble(sim.Name(name), protocol.Time(l.left.UnixMilli()), false, waits))
		default:
			list = append(list, abandonedGroupTrouble(sim.Name(name), protocol.Time(first.UnixMilli()), true, waits))
		}
	}
	return list
}
