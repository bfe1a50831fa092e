package remote

import (
	"context"
	"errors"
	"fmt"
	"io"
	"path"
	"slices"
	"time"

	"github.com/twmb/franz-go/pkg/kadm"
	"github.com/twmb/franz-go/pkg/kerr"
)

// Import says what to take over of a cluster.
type Import struct {
	Topics []string // by their names or patterns such as orders.*; empty: all
	Groups []string // likewise
	Watch  time.Duration
}

// picture is a cluster as it was seen from outside, by requests that change nothing.
type picture struct {
	at      time.Time
	servers string
	brokers []kadm.BrokerDetail // also those that are down, if a topic has replicas there
	down    []int32
	config  []kadm.Config // of the first broker
	topics  []seenTopic
	groups  []seenGroup
	hidden  []string // what could not be seen, and why
}

type seenTopic struct {
	name       string
	partitions []seenPartition
	config     []kadm.Config
	records    int64   // in all partitions
	rate       float64 // how many more there are each second
}

type seenPartition struct {
	leaderless bool
	replicas   []int32 // the preferred leader first
	start, end int64
}

type seenGroup struct {
	name, kind, state, assignor string // kind is Classic, Consumer or Share
	members                     []seenMember
	committed                   kadm.OffsetResponses
}

type seenMember struct {
	client, instance, rack, regex string
	topics                        []string
}

// Import writes a cluster as a script: its brokers, topics, groups and members, scaled to what a
// world holds. What is left out is said in comments.
func (c *Cluster) Import(ctx context.Context, out io.Writer, im Import) error {
	for _, pattern := range slices.Concat(im.Topics, im.Groups) {
		if _, err := path.Match(pattern, ""); err != nil {
			return fmt.Errorf("%s is no pattern: write a name, or * and ? in it, as in orders.*", pattern)
		}
	}
	p, err := c.look(ctx, im)
	if err != nil {
		return c.Explain(err)
	}
	return p.write(out)
}

// wanted tells whether a name fits one of the patterns.
func matchesAny(patterns []string, name string) bool {
	return len(patterns) == 0 || slices.ContainsFunc(patterns, func(pattern string) bool {
		ok, _ := path.Match(pattern, name)
		return ok
	})
}

func (c *Cluster) look(ctx context.Context, im Import) (*picture, error) {
	meta, err := c.admin.BrokerMetadata(ctx)
	if err != nil {
		return nil, err
	}
	if len(meta.Brokers) == 0 {
		return nil, errors.New("the cluster lists no broker: try again when it has started")
	}
	p := &picture{at: time.Now().UTC(), servers: c.opts.Servers[0], brokers: meta.Brokers}
	if list, err := c.admin.DescribeBrokerConfigs(ctx, p.brokers[0].NodeID); p.may("the settings of brokers", err) && len(list) > 0 && p.may("the settings of brokers", list[0].Err) {
		p.config = list[0].Configs
	}
	if err := c.lookAtTopics(ctx, p, im); err != nil {
		return nil, err
	}
	p.addMissing()
	return p, c.lookAtGroups(ctx, p, im.Groups)
}

// addMissing adds the brokers that are down: a cluster lists only those that live, and the others have
// their replicas still.
func (p *picture) addMissing() {
	for _, t := range p.topics {
		for _, part := range t.partitions {
			for _, id := range part.replicas {
				if !slices.ContainsFunc(p.brokers, func(b kadm.BrokerDetail) bool { return b.NodeID == id }) {
					p.brokers, p.down = append(p.brokers, kadm.BrokerDetail{NodeID: id}), append(p.down, id)
				}
			}
		}
	}
	slices.SortFunc(p.brokers, func(a, b kadm.BrokerDetail) int { return int(a.NodeID) - int(b.NodeID) })
	slices.Sort(p.down)
}

// may notes what this user may not see, which must not look as if it were not there.
func (p *picture) may(what string, err error) bool {
	if err != nil {
		p.hidden = append(p.hidden, fmt.Sprintf("%s: %v", what, explainCode(err)))
	}
	return err == nil
}

func (c *Cluster) lookAtTopics(ctx context.Context, p *picture, im Import) error {
	topics, err := c.admin.ListTopics(ctx)
	if err != nil {
		return err
	}
	var names []string
	for _, t := range topics.Sorted() {
		if t.Err == nil && len(t.Partitions) == 0 {
			t.Err = kerr.LeaderNotAvailable // the topic is being created
		}
		if !matchesAny(im.Topics, t.Topic) || !p.may("topic "+t.Topic, t.Err) {
			continue
		}
		seen := seenTopic{name: t.Topic}
		for _, part := range t.Partitions.Sorted() {
			seen.partitions = append(seen.partitions, seenPartition{replicas: part.Replicas, leaderless: part.Leader < 0})
		}
		names, p.topics = append(names, t.Topic), append(p.topics, seen)
	}
	if len(names) == 0 {
		return nil // to Kafka no names are all names
	}
	described, err := c.admin.DescribeTopicConfigs(ctx, names...)
	p.may("the settings of topics", err)
	for _, r := range described {
		if i := slices.Index(names, r.Name); i >= 0 && p.may("the settings of "+r.Name, r.Err) {
			p.topics[i].config = r.Configs
		}
	}
	starts, err := c.admin.ListStartOffsets(ctx, names...)
	if !p.may("offsets", err) {
		return nil
	}
	before, err := c.admin.ListEndOffsets(ctx, names...)
	if !p.may("offsets", err) {
		return nil
	}
	began := time.Now()
	select {
	case <-ctx.Done():
		return ctx.Err()
	case <-time.After(im.Watch):
	}
	ends, err := c.admin.ListEndOffsets(ctx, names...)
	if err != nil {
		return err
	}
	for i := range p.topics {
		p.topics[i].measure(starts, before, ends, time.Since(began))
	}
	return nil
}

// measure takes over where the partitions begin and end, and how fast they grew.
func (t *seenTopic) measure(starts, before, ends kadm.ListedOffsets, took time.Duration) {
	grown := int64(0)
	for i := range t.partitions {
		part := &t.partitions[i]
		start, _ := starts.Lookup(t.name, int32(i))
		was, _ := before.Lookup(t.name, int32(i))
		end, ok := ends.Lookup(t.name, int32(i))
		if !ok || end.Err != nil || was.Err != nil || start.Err != nil {
			continue // it has no leader now
		}
		part.start, part.end = start.Offset, end.Offset
		t.records += part.end - part.start
		grown += max(0, part.end-was.Offset)
	}
	if took >= time.Second {
		t.rate = float64(grown) / took.Seconds()
	}
}

func (c *Cluster) lookAtGroups(ctx context.Context, p *picture, patterns []string) error {
	list, err := c.admin.ListGroups(ctx)
	if err != nil {
		return err
	}
	for _, listed := range list.Sorted() {
		if !matchesAny(patterns, listed.Group) {
			continue
		}
		if listed.ProtocolType != "" && listed.ProtocolType != "consumer" && listed.ProtocolType != "share" {
			p.hidden = append(p.hidden, fmt.Sprintf("group %s: its members are no consumers (%s)", listed.Group, listed.ProtocolType))
			continue
		}
		g, err := c.lookAtGroup(ctx, listed)
		if errors.Is(err, kerr.GroupIDNotFound) {
			continue // it is gone meanwhile
		}
		if p.may("group "+listed.Group, err) {
			p.groups = append(p.groups, *g)
		}
	}
	return nil
}

func (c *Cluster) lookAtGroup(ctx context.Context, listed kadm.ListedGroup) (*seenGroup, error) {
	g := &seenGroup{name: listed.Group}
	if listed.ProtocolType == "share" {
		groups, err := c.admin.DescribeShareGroups(ctx, g.name)
		if err == nil {
			err = groups[g.name].Err
		}
		if err != nil {
			return nil, err
		}
		g.kind, g.state = "Share", groups[g.name].GroupState
		for _, m := range groups[g.name].Members {
			g.members = append(g.members, seenMember{client: m.ClientID, rack: text(m.RackID), topics: m.SubscribedTopicNames})
		}
		return g, nil
	}
	if groups, err := c.admin.DescribeConsumerGroups(ctx, g.name); err == nil && groups[g.name].Err == nil {
		in := groups[g.name]
		g.kind, g.state, g.assignor = "Consumer", in.State, in.AssignorName
		for _, m := range in.Members {
			g.members = append(g.members, seenMember{m.ClientID, text(m.InstanceID), text(m.RackID), text(m.SubscribedTopicRegex), m.SubscribedTopics})
		}
	} else {
		groups, err := c.admin.DescribeGroups(ctx, g.name)
		if err == nil {
			err = groups[g.name].Err
		}
		if err != nil {
			return nil, err
		}
		in := groups[g.name]
		g.kind, g.state, g.assignor = "Classic", in.State, in.Protocol
		for _, m := range in.Members {
			one := seenMember{client: m.ClientID, instance: text(m.InstanceID)}
			if join, ok := m.Join.AsConsumer(); ok {
				one.topics = join.Topics
			}
			g.members = append(g.members, one)
		}
	}
	var err error
	g.committed, err = c.admin.FetchOffsets(ctx, g.name)
	return g, err
}
