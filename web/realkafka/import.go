package realkafka

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"path"
	"slices"
	"strconv"
	"time"

	"github.com/twmb/franz-go/pkg/kadm"
	"github.com/twmb/franz-go/pkg/kerr"
)

// Selection selects the parts of a cluster to import.
type Selection struct {
	Topics []string      // topic names, or patterns such as orders.*; empty means all
	Groups []string      // group names or patterns; empty means all
	Watch  time.Duration // how long to measure the growth of the topics; less than a second gives no rates
}

// inventory is what Import has read of a cluster.
type inventory struct {
	at      time.Time
	servers string
	brokers kadm.BrokerDetails // also the brokers that are down but have replicas
	down    []int32
	config  []kadm.Config // the settings of one broker
	topics  []seenTopic
	groups  []seenGroup
	hidden  []string // notes on what could not be read, and why
}

type seenTopic struct {
	name       string
	partitions []seenPartition
	config     []kadm.Config
	records    int64   // the number of records in all partitions
	rate       float64 // new records per second
}

type seenPartition struct {
	leaderless bool
	replicas   []int32 // the preferred leader first
	start, end int64
}

type seenGroup struct {
	*group
	committed []kadm.OffsetResponse
}

// Import writes a script that recreates the cluster's brokers, topics, groups and members, scaled down to the
// limits of the simulator. Comments in the script list everything that is left out. It changes nothing in the cluster,
// and reads no record.
func Import(ctx context.Context, c *Connection, out io.Writer, selection Selection) error {
	for _, pattern := range slices.Concat(selection.Topics, selection.Groups) {
		if _, err := path.Match(pattern, ""); err != nil {
			return fmt.Errorf("%s is not a valid pattern. Use a name with the wildcards * and ?, such as orders.*", pattern)
		}
	}
	client, err := c.newClient(importRequests)
	if err != nil {
		return err
	}
	defer client.Close()
	a, err := connectAdmin(ctx, client)
	if err != nil {
		return c.explain(err)
	}
	metadata, err := a.Metadata(ctx)
	if err != nil {
		return c.explain(err)
	}
	if len(metadata.Brokers) == 0 {
		return errors.New("the cluster lists no broker")
	}
	p := &inventory{at: time.Now().UTC(), servers: c.address(), brokers: metadata.Brokers}
	p.addTopics(metadata.Topics, selection.Topics)
	p.readSettings(ctx, a)
	p.measure(ctx, a, selection.Watch)
	p.addDownBrokers()
	p.readGroups(ctx, a, selection.Groups)
	if err := ctx.Err(); err != nil {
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

// checkVisible reports whether err is nil. Otherwise it lists the named item as unreadable. Without that entry, the
// user would assume that the item does not exist.
func (p *inventory) checkVisible(item string, err error) bool {
	if err != nil {
		p.hidden = append(p.hidden, fmt.Sprintf("%s: %v", item, err))
	}
	return err == nil
}

func (p *inventory) addTopics(topics kadm.TopicDetails, patterns []string) {
	for _, t := range topics.Sorted() {
		if t.Err == nil && len(t.Partitions) == 0 {
			t.Err = kerr.LeaderNotAvailable // the topic is being created
		}
		if t.IsInternal || !matchesAny(patterns, t.Topic) || !p.checkVisible("topic "+t.Topic, t.Err) {
			continue
		}
		seen := seenTopic{name: t.Topic}
		for _, part := range t.Partitions.Sorted() {
			seen.partitions = append(seen.partitions, seenPartition{replicas: part.Replicas, leaderless: part.Leader < 0})
		}
		p.topics = append(p.topics, seen)
	}
}

// readSettings reads the settings of the first broker, and of each topic. It asks for one topic at a time, because kadm
// drops a whole response if one topic is forbidden.
func (p *inventory) readSettings(ctx context.Context, a *admin) {
	settingsOf := func(name string, all kadm.ResourceConfigs, err error) ([]kadm.Config, error) {
		found, missing := all.On(name, nil)
		return found.Configs, cmp.Or(err, missing, found.Err)
	}
	id := p.brokers[0].NodeID
	all, err := a.DescribeBrokerConfigs(ctx, id)
	p.config, err = settingsOf(strconv.Itoa(int(id)), all, err)
	p.checkVisible("the settings of brokers", err)
	for i := range p.topics {
		t := &p.topics[i]
		all, err := a.DescribeTopicConfigs(ctx, t.name)
		t.config, err = settingsOf(t.name, all, err)
		p.checkVisible("the settings of "+t.name, err)
	}
}

// measure records the start and end offset of each partition, and how fast each topic grows during the time watch.
func (p *inventory) measure(ctx context.Context, a *admin, watch time.Duration) {
	var names []string
	for _, t := range p.topics {
		names = append(names, t.name)
	}
	if names == nil { // kadm would list all topics
		return
	}
	starts, startErr := a.ListStartOffsets(ctx, names...)
	earlier, earlierErr := a.ListEndOffsets(ctx, names...)
	began := time.Now()
	select {
	case <-ctx.Done():
	case <-time.After(watch):
	}
	took := time.Since(began)
	ends, endErr := a.ListEndOffsets(ctx, names...)
	missing := cmp.Or(startErr, earlierErr, endErr, errors.New("no broker has answered"))
	for i := range p.topics {
		t := &p.topics[i]
		for j := range t.partitions {
			part := &t.partitions[j]
			start, hasStart := starts.Lookup(t.name, int32(j))
			before, hasBefore := earlier.Lookup(t.name, int32(j))
			end, hasEnd := ends.Lookup(t.name, int32(j))
			err := cmp.Or(start.Err, before.Err, end.Err)
			if !hasStart || !hasBefore || !hasEnd {
				err = missing
			}
			if part.leaderless || !p.checkVisible(fmt.Sprintf("the records and the lag of %s-%d", t.name, j), err) {
				continue
			}
			part.start, part.end = start.Offset, end.Offset
			t.records += part.end - part.start
			if took >= time.Second {
				t.rate += float64(max(0, end.Offset-before.Offset)) / took.Seconds()
			}
		}
	}
}

// addDownBrokers adds the brokers that are down. Metadata lists only live brokers, but the others still appear in
// replica lists.
func (p *inventory) addDownBrokers() {
	for _, t := range p.topics {
		for _, part := range t.partitions {
			for _, id := range part.replicas {
				if !slices.ContainsFunc(p.brokers, func(b kadm.BrokerDetail) bool { return b.NodeID == id }) {
					p.brokers = append(p.brokers, kadm.BrokerDetail{NodeID: id})
					p.down = append(p.down, id)
				}
			}
		}
	}
	slices.SortFunc(p.brokers, func(a, b kadm.BrokerDetail) int { return cmp.Compare(a.NodeID, b.NodeID) })
	slices.Sort(p.down)
}

func (p *inventory) readGroups(ctx context.Context, a *admin, patterns []string) {
	groups, err := a.ListGroups(ctx)
	p.checkVisible("some groups", err)
	for _, listed := range groups.Sorted() {
		if !matchesAny(patterns, listed.Group) {
			continue
		}
		g, err := readListedGroup(ctx, a, listed)
		if !errors.Is(err, kerr.GroupIDNotFound) && p.checkVisible("group "+listed.Group, err) {
			p.groups = append(p.groups, g)
		}
	}
}

func readListedGroup(ctx context.Context, a *admin, listed kadm.ListedGroup) (seenGroup, error) {
	switch listed.ProtocolType {
	case "share":
		g, err := a.describeShareGroup(ctx, listed.Group)
		return seenGroup{group: g}, err
	case "", "consumer":
		g, describeErr := a.describeGroup(ctx, listed.Group)
		committed, err := a.committedOffsets(ctx, listed.Group)
		return seenGroup{g, committed.Sorted()}, cmp.Or(describeErr, err)
	}
	return seenGroup{}, fmt.Errorf("its members are no consumers (%s)", listed.ProtocolType)
}
