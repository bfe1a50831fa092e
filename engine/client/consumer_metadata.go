package client

import (
	"slices"
	"strings"

	"partita/engine/lists"
	"partita/engine/protocol"
)

// catalogue is what the consumer knows of topics.
type catalogue struct {
	subscribed []string // sorted
	joinedWith []string // that, when it last joined
	groupWide  []string // of all members, while this one is the group leader; sorted
	askedFor   []string // the names in the last Metadata request; sorted
	learnedOf  []string // the names in the last one that was answered
	topics     []topic  // that exist, by name
	known      bool     // there was an answer at all
	wanted     bool     // something is missing, or was found to be out of date
	learnedAt  protocol.Time
	askAt      protocol.Time // not before: retry.backoff.ms
	askFail    int
}

type topic struct {
	name    string
	id      protocol.TopicID
	count   int32
	leaders []protocol.PartitionMetadata
	brokers []protocol.BrokerMetadata // the brokers that were up in the same reply
}

// subscribe makes topics the subscription.
func (c *Consumer) subscribe(topics []string) {
	c.subscribed = lists.SortOnce(append(topics[:0:0], topics...))
	c.wanted, c.askFail, c.askAt = true, 0, 0
}

// watched are the topics to ask for: the group leader looks after all of the group's.
func (c *Consumer) watched() []string {
	return lists.SortOnce(append(append(c.subscribed[:0:0], c.subscribed...), c.groupWide...))
}

// topicNamed finds a topic that exists.
func (c *Consumer) topicNamed(name string) (topic, bool) {
	i, ok := lists.Search(len(c.topics), func(i int) int { return strings.Compare(c.topics[i].name, name) })
	if !ok {
		return topic{}, false
	}
	return c.topics[i], true
}

// refresh asks for metadata when it is wanted or older than metadata.max.age.ms.
func (c *Consumer) refresh() {
	at := protocol.Time(0)
	if c.known && !c.wanted {
		at = c.learnedAt.Plus(protocol.Time(c.cfg.MetadataMaxAgeMs))
	}
	at = max(at, c.askAt)
	switch {
	case c.waiting(callMetadata):
	case at > c.now:
		c.wake(at)
	default:
		c.askedFor = c.watched()
		c.send(call{kind: callMetadata}, &protocol.Metadata{All: c.cfg.Pattern != "", Names: c.askedFor, Create: c.cfg.AllowAutoCreate})
	}
}

// learn takes a Metadata reply. A topic that does not exist is asked for again soon,
// so that it is noticed when it appears.
func (c *Consumer) learn(r *protocol.Reply) {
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
		c.place(p)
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
		c.match()
	}
	c.watch()
}

// match finds the topics that fit the pattern, as Java's client does for classic groups; for
// those of KIP-848 the coordinator does. With others than it joined with, it joins again.
func (c *Consumer) match() {
	var names []string
	for i := range c.topics {
		if c.cfg.Subscribes(c.topics[i].name) {
			names = append(names, c.topics[i].name)
		}
	}
	c.subscribed = names
}

// outdated asks for metadata again, after an error that says that it is old.
func (c *Consumer) outdated() { c.wanted = true }

// place looks up the topic of a partition. One that metadata does not have is newer than that: Java's
// client asks again before it looks for a position there, and does not wait for metadata.max.age.ms.
func (c *Consumer) place(p *part) {
	t, ok := c.topicNamed(p.topic)
	p.gone = !ok || int32(p.index) >= t.count
	if p.gone {
		c.outdated()
		return
	}
	if p.id != t.id { // or it was deleted and made again
		c.renamed(p, p.id)
		p.id, p.lead, p.epoch = t.id, unknownLeader, -1
	}
	p.lead.learn(&t.leaders[p.index])
}

// watch lets a member join again that subscribes to other topics now, by its pattern, and
// the group leader when the topics are not those any more that it divided up.
func (c *Consumer) watch() {
	if c.state == stable && !c.rejoin && c.cfg.Pattern != "" && !slices.Equal(c.joinedWith, c.subscribed) && !c.isModern() {
		c.rejoin = true
		c.fact(Fact{Kind: FactRejoining, Epoch: c.generation})
	}
	if c.leads && c.state == stable && !c.rejoin && !slices.EqualFunc(c.groupTopics(), c.divided, c.sameForAssignor) {
		c.rejoin = true
		c.fact(Fact{Kind: FactRejoining, Epoch: c.generation})
	}
}
