package importer

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"path"
	"slices"
	"time"

	"partita/engine/console/table"
	"partita/engine/console/tools"
	"partita/engine/kafka/protocol"
	"partita/web/monitor/client"
)

// Selection selects the parts of a cluster to import.
type Selection struct {
	Topics []string // topic names, or patterns such as orders.*; empty means all
	Groups []string // group names or patterns; empty means all
	Watch  time.Duration
}

// picture is a snapshot of a real cluster, collected with read-only requests.
type picture struct {
	at      time.Time
	servers string
	brokers []protocol.BrokerMetadata // includes brokers that are down but have replicas
	down    []int32
	config  []protocol.DescribedConfig // settings of the bootstrap broker
	topics  []seenTopic
	groups  []seenGroup
	hidden  []string // notes on what could not be read, and why
}

type seenTopic struct {
	name       string
	partitions []seenPartition
	config     []protocol.DescribedConfig
	records    int64   // number of records in all partitions
	rate       float64 // new records per second
}

type seenPartition struct {
	leaderless bool
	replicas   []int32 // the preferred leader first
	start, end int64
}

type seenGroup struct {
	*table.Group
	committed []protocol.FetchedOffset
}

// Import writes a script that recreates the cluster's brokers, topics, groups and members, scaled down to the
// limits of the simulator. Comments in the script list everything that is left out.
func Import(ctx context.Context, c *client.Cluster, out io.Writer, im Selection) error {
	for _, pattern := range slices.Concat(im.Topics, im.Groups) {
		if _, err := path.Match(pattern, ""); err != nil {
			return fmt.Errorf("%s is not a valid pattern. Use a name with the wildcards * and ?, such as orders.*", pattern)
		}
	}
	p, err := readSnapshot(ctx, c, im)
	if err := cmp.Or(ctx.Err(), err); err != nil {
		return err
	}
	return p.write(out)
}

// matchesAny reports whether name matches one of the patterns. An empty list matches every name.
func matchesAny(patterns []string, name string) bool {
	return len(patterns) == 0 || slices.ContainsFunc(patterns, func(pattern string) bool {
		ok, _ := path.Match(pattern, name)
		return ok
	})
}

// readSnapshot reads the state of the cluster. An unreadable partition, group or broker is not an error: the
// snapshot only lists it as unreadable.
func readSnapshot(ctx context.Context, c *client.Cluster, im Selection) (*picture, error) {
	cluster := c.ForTools(ctx)
	admin, err := tools.NewAdmin(cluster)
	if err != nil {
		return nil, err
	}
	p := &picture{at: time.Now().UTC(), servers: c.Server()}
	if p.brokers, err = admin.Brokers(); err != nil || len(p.brokers) == 0 {
		return nil, cmp.Or(err, errors.New("the cluster lists no broker"))
	}
	calls := []tools.Call{{Broker: admin.Bootstrap(), Command: &protocol.DescribeBrokerConfigs{Broker: admin.Bootstrap()}}}
	cluster.Ask(calls)
	if body, ok := calls[0].Reply.Body.(*protocol.DescribeConfigsReply); ok {
		p.config = body.Entries
	} else {
		p.checkVisible("the settings of brokers", &tools.Error{Code: calls[0].Reply.Code, Reason: calls[0].Reply.Reason})
	}
	if err := p.readTopics(admin, im.Topics); err != nil {
		return nil, err
	}
	p.measure(ctx, admin, im.Watch)
	p.addDownBrokers()
	p.readGroups(admin, im.Groups)
	return p, nil
}

// addDownBrokers adds the brokers that are down. Metadata lists only live brokers, but the others still appear in
// replica lists.
func (p *picture) addDownBrokers() {
	for _, t := range p.topics {
		for _, part := range t.partitions {
			for _, id := range part.replicas {
				if !slices.ContainsFunc(p.brokers, func(b protocol.BrokerMetadata) bool { return b.ID == id }) {
					p.brokers, p.down = append(p.brokers, protocol.BrokerMetadata{ID: id}), append(p.down, id)
				}
			}
		}
	}
	slices.SortFunc(p.brokers, func(a, b protocol.BrokerMetadata) int { return cmp.Compare(a.ID, b.ID) })
	slices.Sort(p.down)
}

// checkVisible reports whether err is nil. Otherwise it lists the item named by the parameter "what" as
// unreadable. Without that entry, the user would assume that the item does not exist.
func (p *picture) checkVisible(what string, err error) bool {
	if err != nil {
		p.hidden = append(p.hidden, fmt.Sprintf("%s: %v", what, err))
	}
	return err == nil
}

func (p *picture) readTopics(admin *tools.Admin, patterns []string) error {
	topics, err := admin.Topics(nil)
	var names []string
	for _, t := range topics {
		if t.Code == protocol.None && len(t.Partitions) == 0 {
			t.Code = protocol.LeaderNotAvailable // the topic is being created
		}
		if t.Internal || !matchesAny(patterns, t.Name) {
			continue
		}
		if t.Code != protocol.None {
			p.checkVisible("topic "+t.Name, &tools.Error{Code: t.Code})
			continue
		}
		seen := seenTopic{name: t.Name}
		for _, part := range t.Partitions {
			seen.partitions = append(seen.partitions, seenPartition{replicas: part.Replicas, leaderless: part.Leader < 0})
		}
		names, p.topics = append(names, t.Name), append(p.topics, seen)
	}
	for i, settings := range admin.Settings(names) {
		if p.checkVisible("the settings of "+names[i], settings.Err) {
			p.topics[i].config = settings.Entries
		}
	}
	return err
}

// measure records the start and end offset of each partition, and each topic's growth rate. The parameter watch is
// how long it measures the growth.
func (p *picture) measure(ctx context.Context, admin *tools.Admin, watch time.Duration) {
	var parts []protocol.TopicPartition
	for _, t := range p.topics {
		for i := range t.partitions {
			parts = append(parts, protocol.TopicPartition{Topic: t.name, Partition: protocol.Partition(i)})
		}
	}
	if parts == nil {
		return
	}
	starts, before := admin.Offsets(parts, protocol.TimestampEarliest), admin.Offsets(parts, protocol.TimestampLatest)
	began := time.Now()
	select {
	case <-ctx.Done():
	case <-time.After(watch):
	}
	took := time.Since(began)
	ends, n := admin.Offsets(parts, protocol.TimestampLatest), 0
	for i := range p.topics {
		t := &p.topics[i]
		for j := range t.partitions {
			part, start, was, end := &t.partitions[j], starts[n], before[n], ends[n]
			if n++; part.leaderless || !p.checkVisible("the records and the lag of "+parts[n-1].String(), cmp.Or(start.Err, was.Err, end.Err)) {
				continue
			}
			part.start, part.end = int64(start.Offset), int64(end.Offset)
			if t.records += part.end - part.start; took >= time.Second {
				t.rate += float64(max(0, end.Offset-was.Offset)) / took.Seconds()
			}
		}
	}
}

func (p *picture) readGroups(admin *tools.Admin, patterns []string) {
	list, failed := admin.Groups()
	for _, err := range failed {
		p.checkVisible("some groups", err)
	}
	for _, listed := range list {
		if !matchesAny(patterns, listed.Group) {
			continue
		}
		if listed.ProtocolType != "" && listed.ProtocolType != "consumer" && listed.ProtocolType != "share" {
			p.hidden = append(p.hidden, fmt.Sprintf("group %s: its members are no consumers (%s)", listed.Group, listed.ProtocolType))
			continue
		}
		g, err := readGroup(admin, listed)
		if gone := tools.Code(err) == protocol.GroupIDNotFound; !gone && p.checkVisible("group "+listed.Group, err) {
			p.groups = append(p.groups, g)
		}
	}
}

func readGroup(admin *tools.Admin, listed protocol.ListedGroup) (seen seenGroup, err error) {
	describe := admin.Group
	if listed.ProtocolType == "share" {
		describe = admin.ShareGroup
	}
	if seen.Group, err = describe(listed.Group); err == nil && seen.Type != client.Share {
		seen.committed, err = admin.Committed(seen.Name)
	}
	return seen, err
}
