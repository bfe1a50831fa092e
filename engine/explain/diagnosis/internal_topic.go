package diagnosis

import (
	"slices"

	"partita/engine/base/texts"
	"partita/engine/cluster"
	"partita/engine/kafka/protocol"
	"partita/engine/sim/history"
)

// examineInternalTopics adds one cause for each internal topic that clients need and that cannot be created.
func (x *examination) examineInternalTopics() {
	for _, t := range x.MissingTopics {
		if !t.Needed {
			continue
		}
		c := x.add(&Cause{Kind: Uncoordinated, Tone: history.ToneBad, Since: t.Since, Why: "broker " + itoa(protocol.FirstBroker),
			Brokers: []int32{protocol.FirstBroker}, Label: texts.Say("no coordinator"), Text: MissingTopicText(t, len(x.Brokers)),
			Outlook: texts.Say("Clients retry until the cluster has enough brokers, or starts with a lower value.")})
		switch t.Name {
		case protocol.OffsetsTopic:
			c.addEffect(Effect{Kind: Uncoordinated, Text: texts.Say("No group can start: clients get COORDINATOR_NOT_AVAILABLE.")})
		case protocol.TransactionsTopic:
			c.addEffect(Effect{Kind: Uncoordinated, Text: texts.Say("No transaction can start: clients get COORDINATOR_NOT_AVAILABLE.")})
		default:
			c.addEffect(Effect{Kind: Uncoordinated, Text: texts.Say("The members of share groups get no partitions.")})
		}
		x.addClientsOf(t.Name, c)
		if t.Replicas <= cluster.MaxBrokers {
			n := int(t.Replicas) - len(x.Brokers)
			c.offer(texts.Count(int64(n), "Add {0} broker", "Add {0} brokers"), slices.Repeat([]string{"broker add"}, n)...)
		}
	}
}

// MissingTopicText returns a phrase that says why a cluster with the given number of brokers lacks an internal topic.
func MissingTopicText(t cluster.MissingTopic, brokers int) string {
	return texts.Say("{0} cannot be created: {1} is {2}, but the cluster has {3}.", t.Name, t.Setting, itoa(t.Replicas),
		texts.Count(int64(brokers), "{0} broker", "{0} brokers"))
}

// addClientsOf adds the clients that need an internal topic to a cause.
func (x *examination) addClientsOf(topic string, c *Cause) {
	for i := range x.Producers {
		if p := &x.Producers[i]; topic == protocol.TransactionsTopic && p.TransactionalID != "" {
			c.Producers = append(c.Producers, p.Name)
		}
	}
	for i := range x.Groups {
		g := &x.Groups[i]
		for j := range g.Members {
			if m := &g.Members[j]; m.State == MemberRunning && m.needs(topic, g) {
				c.Groups = appendOnce(c.Groups, g.Name)
				c.Members = append(c.Members, MemberRef{Group: g.Name, Name: m.Name, ID: m.ID})
			}
		}
	}
	for _, name := range c.Groups {
		if x.unserved == nil {
			x.unserved = map[string]bool{}
		}
		x.unserved[name] = true
	}
}

// needs reports whether a member of group g cannot read without an internal topic.
func (m *Member) needs(topic string, g *Group) bool {
	switch topic {
	case protocol.OffsetsTopic:
		return m.App == nil || !m.App.Seeks
	case protocol.TransactionsTopic:
		return m.App != nil && m.App.Transactional
	}
	return g.Share
}
