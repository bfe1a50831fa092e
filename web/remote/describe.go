package remote

import (
	"context"
	"errors"
	"io"
	"maps"
	"net"
	"slices"
	"strconv"
	"strings"

	"github.com/twmb/franz-go/pkg/kadm"
	"github.com/twmb/franz-go/pkg/kerr"

	"partita/engine/protocol"
	"partita/engine/table"
)

// DescribeGroups writes a table for each group, as kafka-consumer-groups --describe does;
// without names, for all.
func (c *Cluster) DescribeGroups(ctx context.Context, out io.Writer, names []string, view GroupView, verbose bool) error {
	if len(names) == 0 {
		all, err := c.GroupNames(ctx)
		if err != nil || len(all) == 0 {
			return err
		}
		names = all
	}
	var failed error
	for _, name := range names {
		lines, err := c.describeGroup(ctx, name, view, verbose)
		if err != nil {
			failed = errors.Join(failed, withMessage("group "+name, c.Explain(err), ""))
			continue
		}
		if err := write(out, lines); err != nil {
			return err
		}
	}
	return failed
}

// describeGroup gives one of the tables of kafka-consumer-groups --describe, after what is not as
// usual with the group.
func (c *Cluster) describeGroup(ctx context.Context, name string, view GroupView, verbose bool) ([]string, error) {
	g, err := c.describe(ctx, name)
	if err != nil {
		return nil, err
	}
	lines := g.Stands("Consumer")
	switch view {
	case GroupMembers:
		return append(append(lines, ""), g.Who(verbose)...), nil
	case GroupState:
		return append(append(lines, ""), g.Describe(verbose)...), nil
	}
	places, offsets, err := c.offsets(ctx, g)
	if err != nil {
		return nil, err
	}
	if view == GroupJSON {
		line, err := groupJSON(g, offsets)
		return []string{line}, err
	}
	if rows := g.Offsets(places, func(at protocol.TopicPartition) table.Offset { return offsets[at] }, verbose); rows != nil {
		lines = append(append(lines, ""), rows...)
	}
	return lines, nil
}

// describe asks about a group of KIP-848 first, as Kafka's tool does, and then about a
// classic one.
func (c *Cluster) describe(ctx context.Context, name string) (*table.Group, error) {
	g, err := c.describeModern(ctx, name)
	if g == nil && err == nil {
		g, err = c.describeClassic(ctx, name)
	}
	return g, err
}

// newGroup is a group without its members.
func newGroup(name, state, assignor string, at kadm.BrokerDetail) *table.Group {
	return &table.Group{Name: name, State: state, Assignor: assignor, Coordinator: at.NodeID,
		Address: net.JoinHostPort(at.Host, strconv.Itoa(int(at.Port))), Epoch: -1, Target: -1}
}

// describeModern gives nil for a group of another kind, and for brokers without such groups.
func (c *Cluster) describeModern(ctx context.Context, name string) (*table.Group, error) {
	groups, err := c.admin.DescribeConsumerGroups(ctx, name)
	if err == nil {
		err = groups[name].Err
	}
	var code *kerr.Error
	switch {
	case errors.As(err, &code) && code != kerr.GroupAuthorizationFailed, err != nil && strings.Contains(err.Error(), "does not support"):
		return nil, nil
	case err != nil:
		return nil, err
	}
	in := groups[name]
	return modernGroup(&in), nil
}

func modernGroup(in *kadm.DescribedConsumerGroup) *table.Group {
	g := newGroup(in.Group, in.State, in.AssignorName, in.Coordinator)
	g.Epoch, g.Target = in.Epoch, in.AssignmentEpoch
	for _, m := range in.Members {
		g.Members = append(g.Members, table.Member{ID: m.MemberID, Instance: text(m.InstanceID), Host: m.ClientHost, Client: m.ClientID,
			Epoch: m.MemberEpoch, Now: places(m.Assignment), Next: places(m.TargetAssignment)})
	}
	return g
}

func (c *Cluster) describeClassic(ctx context.Context, name string) (*table.Group, error) {
	groups, err := c.admin.DescribeGroups(ctx, name)
	if err != nil {
		return nil, err
	}
	in := groups[name]
	switch {
	case in.Err != nil:
		return nil, in.Err
	case in.State == "Dead":
		return nil, kerr.GroupIDNotFound
	}
	return classicGroup(&in), nil
}

func classicGroup(in *kadm.DescribedGroup) *table.Group {
	g := newGroup(in.Group, in.State, in.Protocol, in.Coordinator)
	for _, m := range in.Members {
		topics := kadm.TopicsSet{}
		if a, ok := m.Assigned.AsConsumer(); ok {
			for _, t := range a.Topics {
				topics.Add(t.Topic, t.Partitions...)
			}
		}
		g.Members = append(g.Members, table.Member{ID: m.MemberID, Instance: text(m.InstanceID), Host: m.ClientHost, Client: m.ClientID, Epoch: -1, Now: places(topics)})
	}
	return g
}

func shareGroup(in *kadm.DescribedShareGroup) *table.Group {
	g := newGroup(in.GroupID, in.GroupState, in.Assignor, in.Coordinator)
	g.Epoch, g.Target = in.GroupEpoch, in.AssignmentEpoch
	for _, m := range in.Members {
		g.Members = append(g.Members, table.Member{ID: m.MemberID, Host: m.ClientHost, Client: m.ClientID, Epoch: m.MemberEpoch, Now: places(m.Assignment)})
	}
	return g
}

// offsets gives the partitions with a committed offset, by topic and number, and where the group
// stands in these and in those that its members have.
func (c *Cluster) offsets(ctx context.Context, g *table.Group) (committed []protocol.TopicPartition, all map[protocol.TopicPartition]table.Offset, err error) {
	all = map[protocol.TopicPartition]table.Offset{}
	for _, m := range g.Members {
		for _, at := range m.Now {
			all[at] = table.Offset{Epoch: -1, Committed: -1, End: -1}
		}
	}
	found, err := c.admin.FetchOffsets(ctx, g.Name)
	if err != nil && !errors.Is(err, kerr.GroupIDNotFound) {
		return nil, nil, err
	}
	found.Each(func(o kadm.OffsetResponse) {
		at := protocol.TopicPartition{Topic: o.Topic, Partition: protocol.Partition(o.Partition)}
		committed = append(committed, at)
		all[at] = table.Offset{Epoch: o.LeaderEpoch, Committed: o.At, End: -1}
	})
	table.Sort(committed)
	topics := map[string]bool{}
	for at := range all {
		topics[at.Topic] = true
	}
	if len(topics) == 0 {
		return nil, nil, nil
	}
	ends, err := c.admin.ListEndOffsets(ctx, slices.Sorted(maps.Keys(topics))...)
	if err != nil {
		return nil, nil, err
	}
	for at, o := range all {
		if end, ok := ends.Lookup(at.Topic, int32(at.Partition)); ok && end.Err == nil {
			o.End = end.Offset
			all[at] = o
		}
	}
	return committed, all, nil
}

// places lists partitions by topic and number. It leaves out impossible numbers: a client writes the
// assignment of a classic group, and no broker checks it.
func places(topics kadm.TopicsSet) (list []protocol.TopicPartition) {
	topics.Each(func(topic string, partition int32) {
		if partition >= 0 && partition <= partitionMost {
			list = append(list, protocol.TopicPartition{Topic: topic, Partition: protocol.Partition(partition)})
		}
	})
	table.Sort(list)
	return list
}

// text is what may be null; then it is empty.
func text(s *string) string {
	if s == nil {
		return ""
	}
	return *s
}

// write writes lines.
func write(out io.Writer, lines []string) error {
	_, err := io.WriteString(out, strings.Join(append(lines, ""), "\n"))
	return err
}
