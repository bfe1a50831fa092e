package tools

import (
	"cmp"

	"partita/engine/protocol"
	"partita/engine/sim"
	"partita/engine/table"
)

// admin wraps Admin for use in a tool. Its methods record cluster errors in the runner, which fails the command.
type admin struct {
	*Admin
	r *runner
}

// admin connects to the cluster. If no broker answers, it fails the command.
func (r *runner) admin() *admin {
	a, err := NewAdmin(r.Cluster)
	if a.createsNone = r.ReadOnly != "" && r.Model == nil; err != nil {
		r.fail(phrase(err))
	}
	return &admin{a, r}
}

// failOnCode fails the command unless code is None, and reports whether it did. The message is the prefix before,
// followed by the broker's reason or by Kafka's default text for the code.
func (c *admin) failOnCode(before string, code protocol.Code, reason string) bool {
	if code == protocol.None {
		return false
	}
	if c.r.Model != nil {
		if text := c.r.Model.Explain(code); text != "" {
			c.r.fail(sim.Say("{0}: {1}", code.String(), text))
		}
	}
	c.r.fail(before + cmp.Or(reason, defaultErrorText(code)))
	return true
}

// failOnError fails the command if err is an *Error, and reports whether it did.
func (c *admin) failOnError(before string, err error) bool {
	e, ok := err.(*Error)
	return ok && c.failOnCode(before, e.Code, e.Reason)
}

// deferFailures records the errors of individual brokers. The command continues, and reports these errors when it
// ends.
func (c *admin) deferFailures(before string, errs []error) {
	for _, err := range errs {
		c.r.runPart(func() { c.failOnError(before, err) })
	}
}

// sendChange sends a request to the controller and reports whether it succeeded. It sends nothing if the command
// has already failed.
func (c *admin) sendChange(before string, cmd protocol.Command) bool {
	if c.r.err != nil {
		return false
	}
	c.r.changed = true
	reply := c.request(Controller, cmd)
	return !c.failOnCode(before, reply.Code, reply.Reason)
}

func (c *admin) brokers() []protocol.BrokerMetadata {
	list, err := c.Brokers()
	c.failOnError("", err)
	return list
}

// topics returns the metadata of all topics.
func (c *admin) topics() []protocol.TopicMetadata {
	list, err := c.Topics(nil)
	c.failOnError("", err)
	return list
}

// topic returns the metadata of one topic. If the topic does not exist, the metadata has an error code.
func (c *admin) topic(name string) *protocol.TopicMetadata {
	c.failOnError("", c.loadTopics(name))
	return c.known[name]
}

// offset returns the offset of one partition at a timestamp. It returns -1 if the partition has no leader or does
// not exist.
func (c *admin) offset(at protocol.TopicPartition, timestamp int64) protocol.Offset {
	o := c.Offsets([]protocol.TopicPartition{at}, timestamp)[0]
	if !isLeaderless(o.Err) {
		c.failOnError("", o.Err)
	}
	return o.Offset
}

// isLeaderless reports whether an error means that a partition has no leader or does not exist.
func isLeaderless(err error) bool {
	return Code(err) == protocol.LeaderNotAvailable || Code(err) == protocol.UnknownTopicOrPartition
}

// groups lists the groups of all brokers that respond. Errors of other brokers are reported when the command ends.
func (c *admin) groups(types ...string) []protocol.ListedGroup {
	list, failed := c.Groups(types...)
	c.deferFailures("Error: Some groups are missing: ", failed)
	return list
}

// findGroup describes a consumer group. If the group does not exist, its State is empty. On other errors,
// findGroup fails the command and returns nil.
func (c *admin) findGroup(name string) *table.Group {
	g, err := c.Group(name)
	if Code(err) == protocol.GroupIDNotFound {
		return &table.Group{Name: name}
	}
	c.failOnError(groupsFailed, err)
	return g
}

func (c *admin) committed(group string) []protocol.FetchedOffset {
	list, err := c.Committed(group)
	c.failOnError(groupsFailed, err)
	return list
}
