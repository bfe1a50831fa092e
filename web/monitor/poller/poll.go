package poller

import (
	"context"
	"slices"
	"time"

	"partita/engine/base/texts"
	"partita/engine/kafka/protocol"
	"partita/web/monitor/client"
)

// Intervals and limits for polling the cluster.
const (
	lookEvery = time.Second // poll interval for the topics that viewers see
	// listEach lengthens the interval between two listings of all topics or groups. It is added once for each
	// partition or group in the last listing, because a longer list costs the broker more.
	listEach = 2 * time.Millisecond
	// brokerTimeout is the timeout for requests to a specific broker. firstAnswerTimeout is how long a poll waits for the
	// responses when it is not in a hurry: in the first poll, and when no viewer is waiting.
	brokerTimeout      = 10 * time.Second
	firstAnswerTimeout = 3 * time.Second
)

// poller polls a cluster and builds snapshots. Only the polling goroutine may use it.
type poller struct {
	cluster *client.Cluster
	config  *Config
	last    *snapshot
	alone   bool // no viewer is waiting for the next snapshot
	hour    hour
	apps    appsOfCluster

	unsettled bool // more polls are needed to decide whether a problem exists

	first     time.Time // when the first poll began
	began     time.Time // when the current poll began
	topicsDue time.Time
	peers     map[int32]*peer     // the live brokers, by id
	whole     job[clusterAnswer]  // requests for cluster-wide state, such as the controller
	headless  bool                // the last request for the controller timed out
	lacked    []string            // the under-replicated topics at the last cluster-wide request
	surveyor  surveyor            // requests for the progress of all groups
	listed    map[string]*listing // all groups, by name
	slow      time.Duration       // the slowest Metadata response of the current poll
	denied    []string            // the resources in view that the Kafka user is not allowed to see, as phrases
	elected   time.Time           // when a new controller last took over from an unresponsive broker

	unread   error     // a recent error from an invalid response or a panic
	unreadAt time.Time // when the error in unread last occurred
}

// checkAccess reports whether err is nil. If err is an authorization error, it adds the named resource to the list
// of resources that the Kafka user is not allowed to see.
func (p *poller) checkAccess(what string, err error) bool {
	if client.IsAuthorizationError(err) && !slices.Contains(p.denied, what) {
		p.denied = append(p.denied, what)
	}
	return err == nil
}

// poll queries the cluster for the viewers' selections (wishes) and returns a new snapshot. If the cluster does
// not respond, it returns the previous snapshot with the error.
func (p *poller) poll(ctx context.Context, wishes []string) *snapshot {
	now := time.Now()
	if p.began, p.slow = now, 0; p.first.IsZero() {
		p.first = now
	}
	next := &snapshot{controller: client.Unknown, places: map[protocol.TopicPartition]*logState{}, groups: map[string]*group{}}
	if p.last != nil {
		next.brokers, next.topics, next.known, next.reads = p.last.brokers, p.last.topics, p.last.known, p.last.reads
		next.controller, next.moving, next.minISRs = p.last.controller, p.last.moving, p.last.minISRs
		next.listed, next.lived = p.last.listed, p.last.lived
		next.troubled = p.last.troubledTopics()
	}
	// The traffic decides which topics this poll reads, so it must not change during the poll.
	if s := p.surveyor.last; s != nil {
		next.traffic, next.appTopics = s.traffic, p.apps.report.Stage()
	}
	err := p.fill(ctx, next, wishes, now)
	if next.unread = p.recentReadError(err); err != nil {
		return p.failedSnapshot(p.last, p.cluster.Explain(err), now)
	}
	next.at = time.Now()
	next.denied = slices.Clone(p.denied)
	p.trackOwners(next)
	p.noteController(next)
	p.addSurvey(next)
	next.diagnose(p.last)
	p.updateApps(next)
	next.hour = p.hour.update(p.last, next)
	p.last = next
	return next
}

// failedSnapshot returns the snapshot for a failed poll: a copy of the last snapshot, if any, with the error.
func (p *poller) failedSnapshot(last *snapshot, why error, now time.Time) *snapshot {
	old := snapshot{at: p.first, controller: client.Unknown}
	if last != nil {
		old = *last
	}
	old.trouble, old.unread, old.tried = why.Error(), p.unread, now
	old.apps = nil // their picture would look current
	old.diagnoseFailure()
	if p.unread != nil {
		old.hour = p.hour.recordFailure(now, texts.Say("Partita could not read the cluster."))
	} else {
		old.hour = p.hour.recordSilence(now)
	}
	return &old
}

func (p *poller) fill(ctx context.Context, next *snapshot, wishes []string, now time.Time) error {
	if err := p.refreshAllTopics(ctx, next, now); err != nil {
		return err
	}
	peers := p.updatePeers(next.brokers)
	p.startPings(ctx)
	p.pollClusterState(ctx, next)
	p.pollGroups(ctx, next, peers, next.topicsInView(wishes))
	view := next.topicsInView(wishes) // recompute: pollGroups may have changed which topics a group reads
	for name := range next.groups {
		if !overlap(next.reads[name], view) {
			delete(next.groups, name)
		}
	}
	if err := p.refreshTopicsInView(ctx, next, view); err != nil {
		return err
	}
	peers = p.updatePeers(next.brokers)
	p.pollOffsets(ctx, next, peers, view)
	p.collectPings(ctx, next)
	p.pollSurvey(ctx, next)
	return nil
}

// isHurried reports whether the poll should finish quickly because a viewer is waiting for it. The first poll
// waits longer, to get a complete snapshot. So does a poll without viewers, because the next poll is then a long
// time away.
func (p *poller) isHurried() bool { return p.last != nil && !p.alone }

// responseDeadline returns a channel that is closed when the current poll should stop waiting for responses.
func (p *poller) responseDeadline(ctx context.Context) (responseDeadline <-chan struct{}, cancel func()) {
	until := time.Now().Add(responseWait)
	if first := p.began.Add(firstAnswerTimeout); !p.isHurried() && first.After(until) {
		until = first
	}
	waiting, cancel := context.WithDeadline(ctx, until)
	return waiting.Done(), cancel
}

// overlap reports whether two lists have an element in common.
func overlap(a, b []string) bool {
	return slices.ContainsFunc(a, func(name string) bool { return slices.Contains(b, name) })
}

// metadata requests the metadata of the named topics, or of all topics if names is nil.
func (p *poller) metadata(ctx context.Context, names []string) (client.Metadata, error) {
	m, took, err := p.cluster.Metadata(ctx, names)
	p.slow = max(p.slow, took)
	return m, err
}

// refreshAllTopics fetches the metadata of all topics, if a refresh is due.
func (p *poller) refreshAllTopics(ctx context.Context, next *snapshot, now time.Time) error {
	if now.Before(p.topicsDue) {
		return nil
	}
	m, err := p.metadata(ctx, nil)
	if err != nil {
		return err
	}
	next.brokers, next.topics, next.listed = m.Brokers, m.Topics, now
	next.lived = nil
	for _, b := range m.Brokers {
		next.lived = append(next.lived, b.ID)
	}
	partitions := 0
	p.denied = nil
	for i := range next.topics {
		partitions += len(next.topics[i].Partitions)
	}
	p.topicsDue = now.Add(lookEvery + time.Duration(partitions)*listEach)
	return nil
}

// refreshTopicsInView fetches the metadata of the topics that viewers see.
func (p *poller) refreshTopicsInView(ctx context.Context, next *snapshot, view []string) error {
	m, err := p.metadata(ctx, append([]string{}, view...)) // never nil, which would request all topics
	if err != nil {
		return err
	}
	next.brokers = m.Brokers
	next.topics = slices.Clone(next.topics)
	for _, t := range m.Topics {
		if at := next.topic(t.Name); at != nil && t.Err == nil {
			*at = t
		}
	}
	return nil
}
