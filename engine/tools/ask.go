package tools

import (
	"cmp"

	"partita/engine/protocol"
	"partita/engine/sim"
	"partita/engine/table"
)

// admin is the Admin of a tool: an error of the cluster fails the line.
type admin struct {
	*Admin
	r *runner
}

// admin connects, or fails.
func (r *runner) admin() *admin {
	a, err := NewAdmin(r.Cluster)
	if a.createsNone = r.ReadOnly != "" && r.Model == nil; err != nil {
		r.fail(phrase(err))
	}
	return &admin{a, r}
}

// wrong fails for any code but None, with the broker's reason or Kafka's sentence behind the tool's own words.
func (c *admin) wrong(before string, code protocol.Code, reason string) bool {
	if code == protocol.None {
		return false
	}
	if c.r.Model != nil {
		if text := c.r.Model.Explain(code); text != "" {
			c.r.fail(sim.Say("{0}: {1}", code.String(), text))
		}
	}
	c.r.fail(before + cmp.Or(reason, kafkaSays(code)))
	return true
}

// failed is wrong for an error of Admin.
func (c *admin) failed(before string, err error) bool {
	e, ok := err.(*Error)
	return ok && c.wrong(before, e.Code, e.Reason)
}

// failedApart lets the line go on, and fail at its end with the errors of some brokers.
func (c *admin) failedApart(before string, errs []error) {
	for _, err := range errs {
		c.r.apart(func() { c.failed(before, err) })
	}
}

// change sends a command to the controller, unless the line has failed. It reports whether that worked.
func (c *admin) change(before string, cmd protocol.Command) bool {
	if c.r.err != nil {
		return false
	}
	c.r.changed = true
	reply := c.request(Controller, cmd)
	return !c.wrong(before, reply.Code, reply.Reason)
}

func (c *admin) brokers() []protocol.BrokerMetadata {
	list, err := c.Brokers()
	c.failed("", err)
	return list
}

// topics describes all topics.
func (c *admin) topics() []protocol.TopicMetadata {
	list, err := c.Topics(nil)
	c.failed("", err)
	return list
}

// topic describes one topic. A topic that does not exist has a code.
func (c *admin) topic(name string) *protocol.TopicMetadata {
	c.failed("", c.learn(name))
	return c.known[name]
}

// offset is Offsets for one partition. It returns -1 for a partition that has no leader or does not exist.
func (c *admin) offset(at protocol.TopicPartition, timestamp int64) protocol.Offset {
	o := c.Offsets([]protocol.TopicPartition{at}, timestamp)[0]
	if !leaderless(o.Err) {
		c.failed("", o.Err)
	}
	return o.Offset
}

// leaderless reports whether an error means that a partition has no leader or does not exist.
func leaderless(err error) bool {
	return Code(err) == protocol.LeaderNotAvailable || Code(err) == protocol.UnknownTopicOrPartition
}

// groups lists the groups of the brokers that answer.
func (c *admin) groups(types ...string) []protocol.ListedGroup {
	list, failed := c.Groups(types...)
	c.failedApart("Error: Some groups are missing: ", failed)
	return list
}

// find describes a consumer group, or fails and returns nil. A group that does not exist has no state.
func (c *admin) find(name string) *table.Group {
	g, err := c.Group(name)
	if Code(err) == protocol.GroupIDNotFound {
		return &table.Group{Name: name}
	}
	c.failed(groupsFailed, err)
	return g
}

func (c *admin) committed(group string) []protocol.FetchedOffset {
	list, err := c.Committed(group)
	c.failed(groupsFailed, err)
	return list
}
