package client

import (
	"slices"
	"strings"

	"partita/engine/base/lists"
	"partita/engine/kafka/protocol"
)

// catalogue holds the consumer's subscription and its cache of topic metadata.
type catalogue struct {
	subscribed []string // subscribed topics, sorted
	joinedWith []string // subscribed topics at the time of the last join
	groupWide  []string // topics of all members, sorted; set only for the group leader
	askedFor   []string // topics in the last Metadata request, sorted
	learnedOf  []string // topics in the last Metadata request that was answered
	topics     []topic  // existing topics, sorted by name
	known      bool     // whether any Metadata reply has arrived
	wanted     bool     // whether a refresh is needed, because metadata is missing or stale
	learnedAt  protocol.Time
	askAt      protocol.Time // earliest time of the next Metadata request (retry.backoff.ms)
	askFail    int
}

type topic struct {
	name    string
	id      protocol.TopicID
	count   int32
	leaders []protocol.PartitionMetadata
	brokers []protocol.BrokerMetadata // the live brokers from the same Metadata reply
}

// subscribe replaces the subscription and requests a metadata refresh.
func (c *Consumer) subscribe(topics []string) {
	c.subscribed = lists.SortUnique(append(topics[:0:0], topics...))
	c.wanted, c.askFail, c.askAt = true, 0, 0
}

// metadataTopics returns the topics to request metadata for. For the group leader, they include the topics of all
// members.
func (c *Consumer) metadataTopics() []string {
	return lists.SortUnique(append(append(c.subscribed[:0:0], c.subscribed...), c.groupWide...))
}

// topicNamed returns the cached metadata of a topic, and reports whether the topic exists.
func (c *Consumer) topicNamed(name string) (topic, bool) {
	i, ok := lists.Search(len(c.topics), func(i int) int { return strings.Compare(c.topics[i].name, name) })
	if !ok {
		return topic{}, false
	}
	return c.topics[i], true
}

// refreshMetadata sends a Metadata request if a refresh was requested or the cache is older than
// metadata.max.age.ms.
func (c *Consumer) refreshMetadata() {
	at := protocol.Time(0)
	if c.known && !c.wanted {
		at = c.learnedAt.Plus(protocol.Time(c.cfg.MetadataMaxAgeMs))
	}
	at = max(at, c.askAt)
	switch {
	case c.hasPendingCall(callMetadata):
	case at > c.now:
		c.wake(at)
	default:
		c.askedFor = c.metadataTopics()
		c.send(call{kind: callMetadata}, &protocol.Metadata{All: c.cfg.Pattern != "", Names: c.askedFor, Create: c.cfg.AllowAutoCreate})
	}
}

// applyMetadata handles a Metadata reply. If a topic does not exist, it schedules another request soon, to detect
// when the topic is created.
func (c *Consumer) applyMetadata(r *protocol.Reply) {
	body, ok := r.Body.(*protocol.MetadataReply)
	if r.Code != protocol.None || !ok {
		c.askAt = c.retryAt(&c.askFail)
		return
	}
	c.topics = c.topics[:0]
	c.known, c.wanted, c.learnedAt, c.learnedOf = true, false, c.now, c.askedFor
	for i := range body.Topics {
		t := &body.Topics[i]
		switch {
		case t.Code == protocol.None:
			c.topics = append(c.topics, topic{strings.Clone(t.Name), t.Topic, int32(len(t.Partitions)), t.Partitions, body.Brokers})
		case t.Code == protocol.InvalidTopic:
			c.fail(Fact{Code: t.Code, Topic: t.Name})
			return
		default:
			c.wanted = true
		}
	}
	ts := c.topics
	lists.SortBy(len(ts), func(i, j int) bool { return ts[i].name < ts[j].name }, func(i, j int) { ts[i], ts[j] = ts[j], ts[i] })
	for _, p := range c.parts {
		c.updatePartMetadata(p)
	}
	if !c.wanted {
		c.askFail = 0
	}
	failures := c.askFail
	c.askAt = c.retryAt(&failures)
	if c.wanted {
		c.askFail = failures
	}
	if c.cfg.Pattern != "" && !c.isModern() {
		c.matchPattern()
	}
	c.rejoinIfTopicsChanged()
}

// matchPattern subscribes to the topics that match the pattern, as the Java client does in a classic group. With
// KIP-848 the coordinator does the matching. If the topics change, rejoinIfTopicsChanged triggers a rejoin.
func (c *Consumer) matchPattern() {
	var names []string
	for i := range c.topics {
		if c.cfg.Subscribes(c.topics[i].name) {
			names = append(names, c.topics[i].name)
		}
	}
	c.subscribed = names
}

// invalidateMetadata requests a metadata refresh, after a sign that the cache is stale.
func (c *Consumer) invalidateMetadata() { c.wanted = true }

// updatePartMetadata updates a partition's topic id and leader from the cached metadata. A partition that is
// missing there may be newer than the cache. Like the Java client, the consumer then refreshes the metadata at
// once instead of waiting for metadata.max.age.ms.
func (c *Consumer) updatePartMetadata(p *part) {
	t, ok := c.topicNamed(p.topic)
	p.gone = !ok || int32(p.index) >= t.count
	if p.gone {
		c.invalidateMetadata()
		return
	}
	if p.id != t.id { // first lookup, or the topic was deleted and recreated
		c.handleTopicIDChange(p, p.id)
		p.id, p.lead, p.epoch = t.id, unknownLeader, -1
	}
	p.lead.applyMetadata(&t.leaders[p.index])
}

// rejoinIfTopicsChanged triggers a rejoin if the member's pattern now matches different topics. The group leader
// also rejoins if the topic metadata has changed since its last assignment.
func (c *Consumer) rejoinIfTopicsChanged() {
	if c.state == stable && !c.rejoin && c.cfg.Pattern != "" && !slices.Equal(c.joinedWith, c.subscribed) && !c.isModern() {
		c.rejoin = true
		c.addFact(Fact{Kind: FactRejoining, Epoch: c.generation})
	}
	if c.leads && c.state == stable && !c.rejoin && !slices.EqualFunc(c.groupTopics(), c.divided, c.sameForAssignor) {
		c.rejoin = true
		c.addFact(Fact{Kind: FactRejoining, Epoch: c.generation})
	}
}
