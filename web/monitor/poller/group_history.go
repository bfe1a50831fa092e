package poller

import (
	"slices"
	"strings"
	"time"

	"partita/engine/kafka/protocol"
	"partita/engine/sim/rebalance"
	"partita/web/monitor/client"
)

const (
	// formerMs is how long a frame shows the previous owner of a partition after a reassignment.
	formerMs = 6000
	// maxHistoryGap is the longest time between two polls of one history. After a longer time the history begins
	// again, because whole rebalances may have passed unseen.
	maxHistoryGap = 15 * time.Second
)

// trackOwners continues each group's history from the previous snapshot. It also records the assignment of each group
// that is not rebalancing.
func (p *poller) trackOwners(next *snapshot) {
	for name, g := range next.groups {
		was := &group{history: rebalance.History{Group: name}}
		if p.last != nil && p.last.groups[name] != nil {
			if g.settled = p.last.groups[name].settled; next.at.Sub(p.last.at) <= maxHistoryGap {
				was = p.last.groups[name]
			}
		}
		if !isRebalancing(g.State) {
			g.settled = owners(&g.Group)
		}
		if g.history = was.history.Clone(); g.Type != client.Share && g.Err == nil {
			g.history.Observe(next.pollOf(g, was))
		}
	}
}

// pollOf returns what a snapshot knows of a group. The parameter was is the group at the previous poll.
func (p *snapshot) pollOf(g, was *group) *rebalance.Poll {
	poll := &rebalance.Poll{At: protocol.Time(p.at.UnixMilli()), Rebalancing: isRebalancing(g.State), Protocol: rebalance.ProtocolOf(g.Type == client.Classic, g.Assignor)}
	for i := range g.Members {
		m := rebalance.PolledMember{ID: g.Members[i].ID, Name: nameOf(&g.Group, i), Kind: rebalance.Client}
		if strings.HasSuffix(g.Members[i].Client, client.SeatMark) {
			m.Kind = rebalance.Tab
		}
		poll.Members = append(poll.Members, m)
	}
	// No broker validates the assignment of a classic group, so only partitions in the metadata count.
	now, names := owners(&g.Group), slices.Clone(p.reads[g.Name])
	for i := range was.history.Topics {
		names = append(names, was.history.Topics[i].Name)
	}
	slices.Sort(names)
	for _, name := range slices.Compact(names) {
		seen := rebalance.PolledTopic{Name: name}
		for i := 0; p.topic(name) != nil && i < len(p.topic(name).Partitions); i++ {
			at := protocol.TopicPartition{Topic: name, Partition: protocol.Partition(i)}
			seen.Partitions = append(seen.Partitions, rebalance.PolledPartition{Owner: now[at].id, Before: was.committedAt(at), Committed: g.committedAt(at)})
		}
		poll.Topics = append(poll.Topics, seen)
	}
	return poll
}

// committedAt returns the committed offset of a partition, or -1.
func (g *group) committedAt(at protocol.TopicPartition) protocol.Offset {
	if offset, ok := g.committed.Offsets[at]; ok {
		return protocol.Offset(offset)
	}
	return -1
}

// groupHistory returns the history of a group, or nil.
func (p *snapshot) groupHistory(name string) *rebalance.History {
	if g := p.groups[name]; g != nil {
		return &g.history
	}
	return nil
}

// formerOwner returns a partition's previous owner if the partition was reassigned in the last formerMs
// milliseconds. Otherwise it returns "".
func (p *snapshot) formerOwner(g *group, at protocol.TopicPartition) string {
	r := g.history.Last()
	if r == nil || r.Done && p.at.UnixMilli()-int64(r.Ended) > formerMs {
		return ""
	}
	for i := range r.Handovers {
		if x := &r.Handovers[i]; x.TopicName == at.Topic && x.Partition == at.Partition && x.From != nil && x.From != x.To {
			return x.From.Name
		}
	}
	return ""
}
