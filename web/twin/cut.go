package twin

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"partita/engine"
	"partita/engine/diagnosis"
	"partita/engine/protocol"
	"partita/engine/sim"
	"partita/engine/table"
	"partita/web/remote"
)

// Limits for the twin of a cause. They bound the work of a trial, whatever the size of the cluster.
const (
	partitionsMost = 24
	topicsMost     = 4
	groupsMost     = 2
	membersMost    = 12 // per group
)

// part is a real partition that the twin has.
type part struct {
	protocol.TopicPartition
	meta    *remote.Partition
	inTwin  protocol.TopicPartition // the partitions of a topic are numbered again if some are left out
	blocked bool                    // the cause stops or delays the writes

	rate  float64 // records written per second; -1: not known
	bytes int64   // the size of the log; -1: not known
}

// cut is the part of a real cluster that a cause needs.
type cut struct {
	*Source
	parts   []*part // sorted by topic and partition
	topics  []string
	brokers []int32 // sorted
	groups  []*diagnosis.Group
	// coordinators has the partition of __consumer_offsets of each group, or nil if the user cannot see it.
	coordinators []*part
}

// newCut selects the partitions, groups and brokers that the cause needs.
func newCut(s *Source) *cut {
	c := &cut{Source: s}
	for _, id := range s.Cause.Brokers {
		if len(c.brokers) < engine.MaxBrokers/2 { // leave room for the other replicas
			c.brokers = append(c.brokers, id)
		}
	}
	if s.isAboutBrokers() {
		c.addAffectedTopics()
	}
	c.addGroups()
	for _, b := range s.Facts.Brokers { // a remedy can move replicas to a broker that has none of the partitions
		if s.answers(b.ID) {
			c.addBrokers([]int32{b.ID})
		}
	}
	slices.Sort(c.brokers)
	slices.Sort(c.topics)
	slices.SortFunc(c.parts, func(a, b *part) int {
		return cmp.Or(strings.Compare(a.Topic, b.Topic), cmp.Compare(a.Partition, b.Partition))
	})
	for _, topic := range c.topics {
		for i, p := range c.partsOf(topic) {
			p.inTwin = protocol.TopicPartition{Topic: topic, Partition: protocol.Partition(i)}
		}
	}
	return c
}

// addAffectedTopics selects the partitions that a fault of brokers affects, the most severely affected first. It
// then adds the other partitions of the same topics.
func (c *cut) addAffectedTopics() {
	// A remedy such as stopping a broker harms the partitions with the fewest healthy replicas first.
	healthy := map[protocol.TopicPartition]int{}
	for i := range c.Facts.Partitions {
		p := &c.Facts.Partitions[i]
		for _, r := range p.Replicas {
			if r.InSync && !slices.Contains(c.Cause.Brokers, r.Broker) {
				healthy[p.TopicPartition]++
			}
		}
	}
	for _, e := range c.Cause.Effects {
		list := slices.Clone(e.Partitions)
		slices.SortStableFunc(list, func(a, b protocol.TopicPartition) int { return healthy[a] - healthy[b] })
		for _, at := range list {
			if p := c.addPartition(at); p != nil && e.Kind < diagnosis.Late {
				p.blocked = true
			}
		}
	}
	for _, name := range c.topics {
		for i := range c.topic(name).Partitions {
			c.addPartition(protocol.TopicPartition{Topic: name, Partition: protocol.Partition(i)})
		}
	}
}

// addGroups selects the affected groups. A cause that concerns a group gets only that group.
func (c *cut) addGroups() {
	for _, name := range c.Cause.Groups {
		i := slices.IndexFunc(c.Facts.Groups, func(g diagnosis.Group) bool { return g.Name == name })
		if i < 0 || c.Groups[name] == nil || len(c.groups) == groupsMost || !c.isAboutBrokers() && len(c.groups) > 0 {
			continue
		}
		g := &c.Facts.Groups[i]
		if c.isAboutBrokers() && len(g.Members) == 0 {
			continue
		}
		if !c.isAboutBrokers() || lacksCoordinator(c.Cause, name) {
			c.addPartitionsOf(g)
		}
		if len(c.progressOf(g)) > 0 {
			c.groups, c.coordinators = append(c.groups, g), append(c.coordinators, c.addCoordinator(g))
		}
	}
}

// addPartitionsOf selects a group's partitions, member by member, so that each member of the twin has the load of
// a real member. The members with the largest lag come first.
func (c *cut) addPartitionsOf(g *diagnosis.Group) {
	lags := map[int]int64{}
	for i := range g.Progress {
		lags[g.Progress[i].Owner] += g.Progress[i].Lag()
	}
	list := slices.Clone(g.Progress)
	slices.SortStableFunc(list, func(a, b diagnosis.Progress) int {
		return cmp.Or(cmp.Compare(lags[b.Owner], lags[a.Owner]), a.Owner-b.Owner, cmp.Compare(b.Lag(), a.Lag()))
	})
	for members := 0; len(list) > 0 && members < membersMost; members++ {
		n := 1
		for n < len(list) && list[n].Owner == list[0].Owner {
			n++
		}
		if members > 0 && len(c.parts)+n > partitionsMost {
			return
		}
		for i := range n {
			c.addPartition(list[i].TopicPartition)
		}
		list = list[n:]
	}
}

// addPartition selects a partition and returns it. It returns nil if the partition is internal or exceeds a limit.
func (c *cut) addPartition(at protocol.TopicPartition) *part {
	if p := c.find(at); p != nil {
		return p
	}
	isNew := !slices.Contains(c.topics, at.Topic)
	if len(c.parts) == partitionsMost || isNew && len(c.topics) == topicsMost {
		return nil
	}
	meta := c.partition(at)
	if meta == nil || len(meta.Replicas) == 0 || c.topic(at.Topic).Internal || !c.addBrokers(meta.Replicas) {
		return nil
	}
	if isNew {
		c.topics = append(c.topics, at.Topic)
	}
	p := &part{TopicPartition: at, meta: meta, rate: -1, bytes: -1}
	c.parts = append(c.parts, p)
	return p
}

// addCoordinator returns a group's partition of __consumer_offsets, or nil if the twin cannot have its replicas.
func (c *cut) addCoordinator(g *diagnosis.Group) *part {
	at := protocol.TopicPartition{Topic: protocol.OffsetsTopic, Partition: g.Coordinator}
	if meta := c.partition(at); meta != nil && len(meta.Replicas) > 0 && c.addBrokers(meta.Replicas) {
		return &part{TopicPartition: at, meta: meta, bytes: -1}
	}
	return nil
}

// addBrokers selects all the given brokers, or none of them if a simulation cannot have that many.
func (c *cut) addBrokers(ids []int32) bool {
	all := slices.Concat(c.brokers, ids)
	slices.Sort(all)
	if all = slices.Compact(all); len(all) > engine.MaxBrokers {
		return false
	}
	c.brokers = all
	return true
}

// find returns the selected partition with the given real name, or nil.
func (c *cut) find(at protocol.TopicPartition) *part {
	if i := slices.IndexFunc(c.parts, func(p *part) bool { return p.TopicPartition == at }); i >= 0 {
		return c.parts[i]
	}
	return nil
}

// findInTwin returns the selected partition that has the given name in the twin, or nil.
func (c *cut) findInTwin(at protocol.TopicPartition) *part {
	for _, p := range slices.Concat(c.parts, c.coordinators) {
		if p != nil && p.inTwin == at {
			return p
		}
	}
	return nil
}

func (c *cut) partsOf(topic string) []*part {
	return slices.DeleteFunc(slices.Clone(c.parts), func(p *part) bool { return p.Topic != topic })
}

// isWhole reports whether the twin has all partitions of a topic.
func (c *cut) isWhole(topic string) bool {
	t := c.topic(topic)
	return t != nil && len(c.partsOf(topic)) == len(t.Partitions)
}

// progressOf returns a group's positions in the selected partitions.
func (c *cut) progressOf(g *diagnosis.Group) []diagnosis.Progress {
	return slices.DeleteFunc(slices.Clone(g.Progress), func(p diagnosis.Progress) bool { return c.find(p.TopicPartition) == nil })
}

// membersOf returns the indexes of the members that the twin has: the owners of the selected partitions, and the
// members without partitions if the group is complete otherwise.
func (c *cut) membersOf(g *diagnosis.Group) (list []int) {
	kept := c.progressOf(g)
	for i := range g.Members {
		if len(list) < membersMost && (len(kept) == len(g.Progress) || slices.ContainsFunc(kept, func(p diagnosis.Progress) bool { return p.Owner == i })) {
			list = append(list, i)
		}
	}
	return list
}

// describeLeftOut returns a sentence for each kind of thing that the twin lacks.
func (c *cut) describeLeftOut() (list []string) {
	for _, topic := range c.topics {
		if !c.isWhole(topic) {
			list = append(list, sim.Say("The twin has {0} of the {1} partitions of {2}. Counts and commands cover only these partitions.",
				strconv.Itoa(len(c.partsOf(topic))), strconv.Itoa(len(c.topic(topic).Partitions)), topic))
		}
	}
	affected := c.affectedTopicsLeftOut()
	if len(affected) > 0 {
		list = append(list, sim.Say("These topics are affected too, but no command covers them: {0}.", strings.Join(affected, ", ")))
	}
	topics, members := -len(c.topics), 0
	for i := range c.Topics {
		if !c.Topics[i].Internal {
			topics++
		}
	}
	for _, g := range c.groups {
		members += len(g.Members) - len(c.membersOf(g))
	}
	var others []string
	count := func(n int, phrase string) {
		if n > 0 {
			others = append(others, phrase)
		}
	}
	brokers, groups := len(c.Facts.Brokers)-len(c.brokers), len(c.Facts.Groups)-len(c.groups)
	count(brokers, sim.Count(int64(brokers), "{0} broker", "{0} brokers"))
	count(topics, sim.Count(int64(topics), "{0} topic", "{0} topics"))
	count(groups, sim.Count(int64(groups), "{0} group", "{0} groups"))
	count(members, sim.Count(int64(members), "{0} member", "{0} members"))
	if len(others) > 0 {
		list = append(list, sim.Say("Left out: {0}.", joinPhrases(others)))
	}
	return list
}

// affectedTopicsLeftOut returns the topics that the cause affects and that the twin lacks, sorted.
func (c *cut) affectedTopicsLeftOut() (names []string) {
	affected := slices.Clone(c.Cause.Partitions)
	for _, e := range c.Cause.Effects {
		affected = append(affected, e.Partitions...)
	}
	table.Sort(affected)
	for _, at := range affected {
		if !slices.Contains(c.topics, at.Topic) && !strings.HasPrefix(at.Topic, "__") {
			names = append(names, at.Topic)
		}
	}
	return slices.Compact(names)
}

// joinPhrases returns one phrase that lists the given phrases, separated by commas. The list must not be empty.
func joinPhrases(list []string) string {
	text := list[0]
	for _, next := range list[1:] {
		text = sim.Say("{0}, {1}", text, next)
	}
	return text
}
