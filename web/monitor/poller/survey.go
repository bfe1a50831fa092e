package poller

import (
	"cmp"
	"context"
	"errors"
	"maps"
	"slices"
	"sync"
	"time"

	"partita/engine/explain/diagnosis"
	"partita/engine/kafka/protocol"
	"partita/web/monitor/client"
)

// A survey reads the members and commits of all groups and the offsets of their partitions, whatever the viewers
// have selected. It also records each failure, because a part that could not be read must not count as healthy.

const (
	// surveyEvery is the interval between two surveys while no group changes its state.
	surveyEvery = 5 * time.Second
	// surveyValid is the age at which a survey no longer counts as the present state.
	surveyValid = time.Minute
	// stepTimeout is the timeout for each step of a survey.
	stepTimeout = 4 * time.Second
)

// survey holds the responses of one survey.
type survey struct {
	at     time.Time // when the high watermarks were received
	groups map[string]*surveyedGroup
	logs   map[protocol.TopicPartition]*surveyedLog // the partitions that the groups read

	traffic map[string]topicTraffic // by topic name
	apps    appsSurvey

	hidden    client.Filtered
	hiddenErr error // why the user's permissions could not be checked
}

// surveyedGroup is one group in a survey.
type surveyedGroup struct {
	protocol.ListedGroup
	described  *client.Group // nil if err is set
	commits    client.Commits
	partitions []protocol.TopicPartition // the partitions that have an owner or a commit, sorted
	err        error                     // why the members or the commits could not be read
}

// surveyedLog is one partition in a survey. An offset that was not read is client.Unknown.
type surveyedLog struct {
	topic [16]byte // the topic id
	// The log start offset, last stable offset and high watermark. The first two are read only if a group lags
	// here.
	start, stable, end int64
	// The high watermarks at earlier times, oldest first. They are looked up by record timestamp, and only for a
	// partition that has no samples yet.
	history []offsetSample
	err     error // why an offset could not be read
}

// surveyor starts surveys and keeps the latest result.
type surveyor struct {
	job    job[*survey]
	last   *survey
	rested time.Time // when the cooldown after the last survey ends
	// The last survey had a new partial failure, so the next survey starts early.
	doubted bool
	covered bool // a survey has included the groups of all brokers
	tracker progressTracker
}

// pollSurvey starts a survey if one is due, and stores the result of a finished survey.
func (p *poller) pollSurvey(ctx context.Context, next *snapshot) {
	s := &p.surveyor
	if s.doubted || p.isSurveyOutdated() {
		s.job.due = s.rested
	}
	plan := surveyPlan{cluster: p.cluster, metadata: &snapshot{brokers: next.brokers, topics: next.topics, silent: next.silent},
		groups: map[int32][]protocol.ListedGroup{}, before: s.last, sampled: s.tracker.samples, workers: p.workerGroups(next), drawn: p.apps.report.Topics()}
	for name, l := range p.listed {
		switch {
		case p.config.Ignored.Match(name):
		case l.gone.IsZero():
			plan.groups[l.broker] = append(plan.groups[l.broker], l.ListedGroup)
		case !next.isBrokerLive(l.broker): // no coordinator can be asked
		default:
			plan.moving = append(plan.moving, name)
		}
	}
	s.job.start(func() *survey { return plan.run(ctx) })
	over, cancel := p.responseDeadline(ctx)
	if p.isHurried() {
		cancel() // do not wait: the result can go into the next snapshot
	}
	defer cancel()
	if result, ok := s.job.awaitResult(over); ok {
		s.job.silent, s.rested = false, s.job.due
		s.job.due = time.Now().Add(max(surveyEvery, cooldown(s.job.took)))
		s.doubted = result.hasFailure() && (s.last == nil || !s.last.hasFailure())
		s.tracker.record(result, !s.covered || s.last.hasFailure())
		s.last = result
	}
}

// isSurveyOutdated reports whether a group has appeared or changed its state since the last survey.
func (p *poller) isSurveyOutdated() bool {
	last := p.surveyor.last
	if last == nil {
		return true
	}
	for name, l := range p.listed {
		if g := last.groups[name]; l.gone.IsZero() && !p.config.Ignored.Match(name) && (g == nil || g.ListedGroup != l.ListedGroup) {
			return true
		}
	}
	return false
}

// hasFailure reports whether a request failed for a temporary reason, such as a leader change.
func (s *survey) hasFailure() bool {
	passes := func(err error) bool {
		return err != nil && !client.IsAuthorizationError(err) && !errors.Is(err, errNoBroker)
	}
	failed := passes(s.hiddenErr)
	for _, g := range s.groups {
		failed = failed || passes(g.err)
	}
	for _, log := range s.logs {
		failed = failed || passes(log.err)
	}
	return failed
}

// errNoBroker means that a request was not sent, because the leader or coordinator is missing or silent.
var errNoBroker = errors.New("no broker answers for it")

// surveyPlan is the input of one survey. The survey's goroutine only reads it.
type surveyPlan struct {
	cluster  *client.Cluster
	metadata *snapshot                        // only the brokers and topics are set
	groups   map[int32][]protocol.ListedGroup // the groups to read, by coordinator
	moving   []string                         // groups that were just deleted, or are moving to another coordinator
	before   *survey                          // the previous survey; nil if this survey is the first
	sampled  map[protocol.TopicPartition]*samples
	workers  []protocol.ListedGroup // the groups of Kafka Connect
	drawn    []string               // the topics in the pictures of the applications
}

// run sends the requests of a survey. It reads the commits before the high watermarks, as kafka-consumer-groups
// does. In the opposite order a lag would be too small, and a valid commit could lie beyond the end of the log.
func (plan *surveyPlan) run(ctx context.Context) *survey {
	s := &survey{groups: map[string]*surveyedGroup{}, logs: map[protocol.TopicPartition]*surveyedLog{}}
	var all client.Goroutines
	all.Go(func() { s.hidden, s.hiddenErr = plan.cluster.Filtered(ctx) })
	var mu sync.Mutex
	for broker, list := range plan.groups {
		all.Go(func() {
			groups := plan.readGroups(ctx, broker, list)
			mu.Lock()
			defer mu.Unlock()
			maps.Copy(s.groups, groups)
		})
	}
	all.Wait()
	for _, name := range plan.moving {
		if g := plan.before.group(name); g != nil {
			s.groups[name] = g
		}
	}
	plan.readLogs(ctx, s)
	s.traffic = plan.measureTraffic(ctx, s)
	s.apps = plan.surveyApps(ctx, s)
	return s
}

// group returns the surveyed group with the given name, or nil. s can be nil.
func (s *survey) group(name string) *surveyedGroup {
	if s == nil {
		return nil
	}
	return s.groups[name]
}

// readGroups reads the members and commits of one coordinator's groups.
func (plan *surveyPlan) readGroups(ctx context.Context, broker int32, list []protocol.ListedGroup) map[string]*surveyedGroup {
	groups := make(map[string]*surveyedGroup, len(list))
	for _, g := range list {
		groups[g.Group] = &surveyedGroup{ListedGroup: g, err: errNoBroker}
	}
	if slices.Contains(plan.metadata.silent, broker) {
		return groups
	}
	ctx, cancel := context.WithTimeout(ctx, stepTimeout)
	defer cancel()
	described, failed := plan.cluster.Describe(ctx, list)
	for i := range described {
		groups[described[i].Name].described = &described[i]
	}
	for name, commits := range plan.cluster.Committed(ctx, list) {
		g := groups[name]
		switch g.commits, g.err = commits, commits.Err; {
		case g.described != nil:
			g.err = cmp.Or(g.described.Err, g.err)
		default:
			g.err = cmp.Or(g.err, failed, errNoBroker)
		}
		if g.err != nil {
			g.described = nil
		} else {
			g.partitions = plan.partitionsOf(g)
		}
	}
	return groups
}

// partitionsOf returns the existing partitions in which a group has an owner or a commit, sorted.
func (plan *surveyPlan) partitionsOf(g *surveyedGroup) []protocol.TopicPartition {
	list := slices.Collect(maps.Keys(g.commits.Offsets))
	if g.described != nil {
		list = slices.AppendSeq(list, maps.Keys(owners(g.described)))
		// A classic group reports no owners during a rebalance.
		if was := plan.before.group(g.Group); was != nil && isRebalancing(g.described.State) {
			list = append(list, was.partitions...)
		}
	}
	list = slices.DeleteFunc(list, func(at protocol.TopicPartition) bool { return plan.metadata.partition(at) == nil })
	protocol.SortPartitions(list)
	return slices.Compact(list)
}

// historyAges lists the ages, such as one hour ago, for which a survey looks up a partition's offset by timestamp.
// These past high watermarks show how long records have waited, even in the first survey after the start.
var historyAges = []time.Duration{time.Hour, diagnosis.StalledMs * time.Millisecond, diagnosis.DesertedMs * time.Millisecond}

// readLogs reads the offsets of all partitions that the survey's groups read.
func (plan *surveyPlan) readLogs(ctx context.Context, s *survey) {
	for _, g := range s.groups {
		for _, at := range g.partitions {
			if plan.metadata.partition(at) != nil {
				s.logs[at] = &surveyedLog{topic: plan.metadata.topic(at.Topic).ID, start: client.Unknown, stable: client.Unknown, end: client.Unknown}
			}
		}
	}
	plan.readOffsets(ctx, client.HighWatermark, s.logs, func(log *surveyedLog, offset int64) { log.end = offset })
	s.at = time.Now()
	lagging, unsampled := map[protocol.TopicPartition]*surveyedLog{}, map[protocol.TopicPartition]*surveyedLog{}
	for _, g := range s.groups {
		for _, at := range g.partitions {
			if log := s.logs[at]; log != nil && max(0, g.commits.Position(at, log.end)) < log.end {
				if lagging[at] = log; !plan.sampled[at].explains(log, g.commits.Position(at, log.end), s.at) {
					unsampled[at] = log
				}
			}
		}
	}
	plan.readOffsets(ctx, client.LogStart, lagging, func(log *surveyedLog, offset int64) { log.start = min(offset, log.end) })
	plan.readOffsets(ctx, client.LastStable, lagging, func(log *surveyedLog, offset int64) { log.stable = offset })
	for _, age := range historyAges {
		then := s.at.Add(-age)
		plan.readOffsets(ctx, client.Since(then), unsampled, func(log *surveyedLog, offset int64) {
			if offset == client.Unknown { // no record is that new
				offset = log.end
			}
			log.history = append(log.history, offsetSample{then, min(offset, log.end)})
		})
	}
}

// readOffsets asks the partition leaders for the offset that place selects, and passes each offset to store. It
// records a failure in the partition's err field, and skips partitions that have failed before.
func (plan *surveyPlan) readOffsets(ctx context.Context, place client.Place, logs map[protocol.TopicPartition]*surveyedLog, store func(log *surveyedLog, offset int64)) {
	byLeader := map[int32][]protocol.TopicPartition{}
	for at, log := range logs {
		switch part := plan.metadata.partition(at); {
		case log.err != nil:
		case !plan.metadata.hasWorkingLeader(part):
			log.err = errNoBroker
		default:
			byLeader[part.Leader] = append(byLeader[part.Leader], at)
		}
	}
	ctx, cancel := context.WithTimeout(ctx, stepTimeout)
	defer cancel()
	var all client.Goroutines
	for broker, parts := range byLeader {
		protocol.SortPartitions(parts) // sort by topic, so that the request lists each topic once
		all.Go(func() {
			offsets, errs := plan.cluster.Offsets(ctx, broker, place, parts)
			for i, at := range parts {
				if logs[at].err = errs[i]; errs[i] == nil {
					store(logs[at], offsets[i])
				}
			}
		})
	}
	all.Wait()
}
