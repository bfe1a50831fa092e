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

// groupsAtOnce is how many groups of one coordinator are described in one poll. The groups take turns. Groups that
// viewers see and rebalancing groups are always described in addition.
const groupsAtOnce = 100

// groupPoller caches the list of groups that one broker coordinates. Only one request uses it at a time.
type groupPoller struct {
	listed  []protocol.ListedGroup
	workers []protocol.ListedGroup
	due     time.Time // when to list the groups again
	turn    int       // round-robin position in listed: the next group to describe
}

// groupsAnswer holds one coordinator's responses about its groups.
type groupsAnswer struct {
	listed    []protocol.ListedGroup // all groups of the coordinator
	workers   []protocol.ListedGroup // the coordinator's groups of Kafka Connect
	refused   error                  // the error from listing the groups
	described []client.Group
	asked     time.Time // when the committed offsets were received
	committed map[string]client.Commits
}

// listing is a group's entry in its coordinator's group list, with state that the poller tracks across polls.
type listing struct {
	protocol.ListedGroup
	broker int32
	// When the group disappeared from all coordinators' lists; zero if it is listed.
	gone time.Time
	rest *group // the group's last state outside a rebalance; nil if never seen
}

// forgetAfter is how long a group must be missing from all group lists before it counts as deleted. The group may
// only be moving to another coordinator.
const forgetAfter = 3 * time.Second

// pollGroups asks each coordinator about the groups that read a displayed topic. It also asks about the next batch
// of that coordinator's other groups. A group without a response keeps its previous state.
func (p *poller) pollGroups(ctx context.Context, next *snapshot, peers map[int32]*peer, view []string) {
	reads := next.reads // safe to share with the goroutines: this map is never modified
	for id, b := range peers {
		b.groups.start(func() groupsAnswer {
			return b.asker.poll(ctx, p.cluster, id, func(group string) bool { return overlap(reads[group], view) })
		})
	}
	if p.last != nil {
		for name, g := range p.last.groups {
			was := *g
			next.groups[name] = &was
		}
	}
	next.reads = maps.Clone(reads)
	if next.reads == nil {
		next.reads = map[string][]string{}
	}
	over, cancel := p.responseDeadline(ctx)
	defer cancel()
	for _, b := range next.brokers {
		if answer, ok := peers[b.ID].groups.awaitResult(over); ok {
			peers[b.ID].groups.silent = client.IsNoResponse(answer.refused)
			peers[b.ID].hasListed, peers[b.ID].listErr = true, answer.refused
			if answer.refused == nil {
				peers[b.ID].workers = answer.workers
			}
			p.applyGroupList(b.ID, &answer)
			p.applyGroupDescriptions(next, &answer)
		}
	}
	p.removeDeletedGroups(next, peers)
	next.known = slices.Sorted(maps.Keys(p.listed))
	for name := range next.reads {
		if p.listed[name] == nil {
			delete(next.reads, name)
			delete(next.groups, name)
		}
	}
}

// applyGroupList updates p.listed from one coordinator's list of groups.
func (p *poller) applyGroupList(broker int32, answer *groupsAnswer) {
	if answer.refused != nil {
		return
	}
	if p.listed == nil {
		p.listed = map[string]*listing{}
	}
	now := time.Now()
	for _, g := range p.listed {
		if g.broker == broker && g.gone.IsZero() {
			g.gone = now // cleared below if the group is in the new list
		}
	}
	for _, g := range answer.listed {
		if p.listed[g.Group] == nil {
			p.listed[g.Group] = &listing{}
		}
		l := p.listed[g.Group]
		l.ListedGroup, l.broker, l.gone = g, broker, time.Time{}
	}
}

// applyGroupDescriptions copies the group descriptions and committed offsets from a coordinator's response into
// the given snapshot.
func (p *poller) applyGroupDescriptions(next *snapshot, answer *groupsAnswer) {
	for _, g := range answer.described {
		if !p.checkAccess(texts.Say("group {0}", g.Name), g.Err) {
			continue // keep the previous state: the coordinator may have just moved
		}
		one := &group{Group: g, committed: answer.committed[g.Name], asked: answer.asked}
		if was := next.groups[g.Name]; was != nil && one.committed.Err != nil {
			one.committed, one.asked = was.committed, was.asked
		}
		next.groups[g.Name], next.reads[g.Name] = one, one.topics()
		if l := p.listed[g.Name]; l != nil {
			p.hour.recordGroupChanges(l, &g, answer.asked)
		}
	}
}

// removeDeletedGroups removes the groups that no coordinator has listed for the duration forgetAfter. It removes
// none while a coordinator is unavailable, because that coordinator may have the group.
func (p *poller) removeDeletedGroups(next *snapshot, peers map[int32]*peer) {
	whole := true
	for _, b := range peers {
		whole = whole && !b.groups.silent
	}
	if t := next.topic("__consumer_offsets"); t != nil {
		whole = whole && !slices.ContainsFunc(t.Partitions, func(part client.Partition) bool { return !part.HasLiveLeader(next.brokers) })
	}
	for name, g := range p.listed {
		switch {
		case g.gone.IsZero() && peers[g.broker] == nil, !g.gone.IsZero() && !whole:
			g.gone = time.Now()
		case !g.gone.IsZero() && time.Since(g.gone) > forgetAfter:
			delete(p.listed, name)
		}
	}
}

func (a *groupPoller) poll(ctx context.Context, cluster *client.Cluster, broker int32, inView func(group string) bool) (answer groupsAnswer) {
	ctx, cancel := context.WithTimeout(ctx, brokerTimeout)
	defer cancel()
	list, err := a.listed, error(nil)
	if now := time.Now(); now.After(a.due) {
		if list, a.workers, err = cluster.GroupsOf(ctx, broker); err != nil {
			return groupsAnswer{refused: err}
		}
		a.listed, a.due = list, now.Add(lookEvery/2+time.Duration(len(list))*listEach)
	}
	answer.listed, answer.workers = list, a.workers
	var some []protocol.ListedGroup
	for i := range min(groupsAtOnce, len(list)) {
		some = append(some, list[(a.turn+i)%len(list)])
	}
	a.turn += len(some)
	for _, g := range list {
		if (inView(g.Group) || isRebalancing(g.State)) && !slices.Contains(some, g) {
			some = append(some, g)
		}
	}
	// Errors are ignored: a group that is missing from the responses keeps its previous state.
	if len(some) > 0 {
		answer.described, _ = cluster.Describe(ctx, some)
		answer.committed = cluster.Committed(ctx, some)
		answer.asked = time.Now()
	}
	return answer
}

// topics returns the sorted names of the topics that the group reads or has read.
func (g *group) topics() (list []string) {
	add := func(at protocol.TopicPartition) {
		if i, found := slices.BinarySearch(list, at.Topic); !found {
			list = slices.Insert(list, i, at.Topic)
		}
	}
	for at := range g.committed.Offsets {
		add(at)
	}
	for i := range g.Members {
		for _, at := range g.Members[i].Now {
			add(at)
		}
	}
	return list
}
