package watch

import (
	"context"
	"slices"
	"time"

	"partita/engine/protocol"
	"partita/engine/sim"
	"partita/web/remote"
)

// How often the cluster is asked.
const (
	lookEvery = time.Second // what is in view
	// A list of everything costs more the longer it is, so it is asked for this much later for
	// each entry of the last one.
	listEach = 2 * time.Millisecond
	// answerMost is how long one broker may take for what only it can answer, and firstMost how long
	// the first picture waits for that.
	answerMost = 10 * time.Second
	firstMost  = 3 * time.Second
	erasMost   = 8
)

// poller asks a cluster. Only its own goroutine uses it.
type poller struct {
	cluster *remote.Cluster
	config  *Config
	last    *picture
	alone   bool // nobody waits for the next picture
	hour    hour

	unsettled bool // more looks would make the trouble clearer

	first     time.Time // when it began to look
	began     time.Time // of this look
	topicsDue time.Time
	peers     map[int32]*peer     // the brokers that live
	whole     job[wholeAnswer]    // what concerns the whole cluster
	lacked    []string            // the topics that lacked replicas when that was asked for
	backlog   backlog             // what waits for groups
	listed    map[string]*listing // all groups
	slow      time.Duration       // the longest answer of this look to what any broker can answer
	hidden    []string

	unread   error     // why an answer could not be read
	unreadAt time.Time // when that was noticed last
}

// may tells whether something may be seen, and notes what may not.
func (p *poller) may(what string, err error) bool {
	if remote.Refused(err) && !slices.Contains(p.hidden, what) {
		p.hidden = append(p.hidden, what)
	}
	return err == nil
}

// look asks for what viewers wish to see and makes a picture of the answers. When the cluster does
// not answer, the picture is the last one with the reason.
func (p *poller) look(ctx context.Context, wishes []string) *picture {
	now := time.Now()
	if p.began, p.slow = now, 0; p.first.IsZero() {
		p.first = now
	}
	next := &picture{controller: remote.Unknown, places: map[protocol.TopicPartition]*place{}, groups: map[string]*group{}}
	if p.last != nil {
		next.brokers, next.topics, next.known, next.reads = p.last.brokers, p.last.topics, p.last.known, p.last.reads
		next.controller, next.blind, next.moving, next.least = p.last.controller, p.last.blind, p.last.moving, p.last.least
		next.headless, next.listed, next.lived = p.last.headless, p.last.listed, p.last.lived
	}
	err := p.fill(ctx, next, wishes, now)
	if next.unread = p.unreadLately(err); err != nil {
		return p.failed(p.last, p.cluster.Explain(err), now)
	}
	next.at = time.Now()
	next.hidden = slices.Clone(p.hidden)
	if next.blind {
		next.hidden = append(next.hidden, sim.Say("groups"))
	}
	p.follow(next)
	next.last(p.last)
	next.hour = p.hour.see(p.last, next)
	p.last = next
	return next
}

// failed returns the picture for a look that has failed: the last picture, if any, with the reason.
func (p *poller) failed(last *picture, why error, now time.Time) *picture {
	old := picture{at: p.first, controller: remote.Unknown}
	if last != nil {
		old = *last
	}
	old.trouble, old.unread, old.tried = why.Error(), p.unread, now
	old.unreachable()
	if p.unread != nil {
		old.hour = p.hour.failed(now, sim.Say("Partita could not read the cluster."))
	} else {
		old.hour = p.hour.silent(now)
	}
	return &old
}

func (p *poller) fill(ctx context.Context, next *picture, wishes []string, now time.Time) error {
	if err := p.topics(ctx, next, now); err != nil {
		return err
	}
	peers := p.peersOf(next.brokers)
	p.greet(ctx)
	p.lookAtWhole(ctx, next)
	p.lookAtGroups(ctx, next, peers, next.view(wishes))
	view := next.view(wishes) // what groups read may be news
	for name := range next.groups {
		if !meet(next.reads[name], view) {
			delete(next.groups, name)
		}
	}
	if err := p.inView(ctx, next, view); err != nil {
		return err
	}
	peers = p.peersOf(next.brokers)
	p.lookAtOffsets(ctx, next, peers, view)
	p.lookAtBacklogs(ctx, next)
	p.hear(ctx, next)
	return nil
}

// hurried tells whether somebody waits for a newer picture. The first one is to be whole, if that does not
// take too long, and so is one that nobody waits for: the next comes late.
func (p *poller) hurried() bool { return p.last != nil && !p.alone }

// over ends when one does not wait any longer for answers that belong into a picture.
func (p *poller) over(ctx context.Context) (over <-chan struct{}, cancel func()) {
	until := time.Now().Add(patience)
	if first := p.began.Add(firstMost); !p.hurried() && first.After(until) {
		until = first
	}
	waiting, cancel := context.WithDeadline(ctx, until)
	return waiting.Done(), cancel
}

// meet tells whether two lists have something in common.
func meet(a, b []string) bool {
	return slices.ContainsFunc(a, func(name string) bool { return slices.Contains(b, name) })
}

// metadata asks about topics; without names about all.
func (p *poller) metadata(ctx context.Context, names []string) (remote.Metadata, error) {
	m, took, err := p.cluster.Metadata(ctx, names)
	p.slow = max(p.slow, took)
	return m, err
}

// topics lists all topics now and then.
func (p *poller) topics(ctx context.Context, next *picture, now time.Time) error {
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
	p.hidden = nil
	for i := range next.topics {
		partitions += len(next.topics[i].Partitions)
		p.may(sim.Say("topic {0}", next.topics[i].Name), next.topics[i].Err)
	}
	p.topicsDue = now.Add(lookEvery + time.Duration(partitions)*listEach)
	return nil
}

// inView brings the topics in view up to date.
func (p *poller) inView(ctx context.Context, next *picture, view []string) error {
	m, err := p.metadata(ctx, append([]string{}, view...)) // nil would be all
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

// follow goes on with the eras of the groups, and with who owned what when they last were at rest.
func (p *poller) follow(next *picture) {
	for name, g := range next.groups {
		now := owners(&g.Group)
		if p.last != nil && p.last.groups[name] != nil {
			g.eras, g.settled = p.last.groups[name].eras, p.last.groups[name].settled
		}
		if !rebalances(g.State) {
			g.settled = now
		}
		if len(now) == 0 && len(g.Members) > 0 {
			continue // in the midst of a rebalance a classic group tells no owners
		}
		if n := len(g.eras); n > 0 && same(g.eras[n-1].owners, now) || n == 0 && len(now) == 0 {
			continue
		}
		epoch := g.Epoch
		if n := len(g.eras); epoch < 0 && n > 0 { // a classic group tells none, and each needs its own
			epoch = g.eras[n-1].epoch - 1
		}
		g.eras = append(slices.Clone(g.eras[max(0, len(g.eras)-erasMost+1):]), era{epoch, next.at, now})
	}
}

// same tells whether nothing has changed hands.
func same(a, b map[protocol.TopicPartition]owner) bool {
	if len(a) != len(b) {
		return false
	}
	for at := range a {
		if b[at].id != a[at].id {
			return false
		}
	}
	return true
}
