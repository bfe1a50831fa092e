package tools

import (
	"cmp"

	"partita/engine/base/texts"
	"partita/engine/console/table"
	"partita/engine/kafka/protocol"
)

// admin wraps Admin for use in a tool. Its methods store cluster errors in the runner, and the command then fails.
type admin struct {
	*Admin
	r *runner
}

// admin connects to the cluster. If no broker answers, it fails the command.
func (r *runner) admin() *admin {
	a, err := NewAdmin(r.Cluster)
	a.createsNone = r.ReadOnly != "" && r.Model == nil
	r.check(err)
	return &admin{a, r}
}

// failOnCode fails the command if the code is an error, and reports whether it did. The message starts with the
// first argument. The broker's reason follows, or else Kafka's default text for the code.
func (c *admin) failOnCode(before string, code protocol.Code, reason string) bool {
	if code == protocol.None {
		return false
	}
	if c.r.Model != nil {
		if text := c.r.Model.Explain(code); text != "" {
			c.r.fail(texts.Say("{0}: {1}", code.String(), text))
		}
	}
	c.r.fail(before + cmp.Or(reason, defaultErrorText(code)))
	return true
}

// failOnReply fails the command if a reply or any of its entries has an error code, and reports whether the
// command has failed.
func (c *admin) failOnReply(before string, reply *protocol.Reply) bool {
	c.failOnCode(before, reply.Code, reply.Reason)
	var codes []protocol.Code
	switch body := reply.Body.(type) {
	case *protocol.OffsetCommitReply:
		codes = body.Codes
	case *protocol.CodesReply:
		codes = body.Codes
	}
	for _, code := range codes {
		c.failOnCode(before, code, "")
	}
	return c.r.err != nil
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
func (c *admin) sendChange(before string, call Call) bool {
	if c.r.err != nil {
		return false
	}
	c.r.changed, call.Broker = true, Controller
	calls := []Call{call}
	c.cluster.Ask(calls)
	return !c.failOnCode(before, calls[0].Reply.Code, calls[0].Reply.Reason)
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

// requirePartitions returns the partition of a topic whose number is in the parameter only. For -1, it returns all
// partitions. It fails the command if the topic or the partition does not exist.
func (c *admin) requirePartitions(topic string, only int32) (list []protocol.TopicPartition) {
	if c.r.err != nil {
		return nil
	}
	t := c.topic(topic)
	switch missing := t.Code == protocol.UnknownTopicOrPartition || t.Code == protocol.InvalidTopic; {
	case missing && c.r.Model != nil:
		c.r.fail(c.r.Hint("topic", topic))
	case missing:
		c.r.failMissing("Topic '"+texts.Excerpt(topic)+"' does not exist", "topic", topic)
	case c.failOnCode(texts.Excerpt(topic)+": ", t.Code, ""):
	case int(only) >= len(t.Partitions):
		c.r.fail(texts.Say("Partition {0} does not exist. {1} has partitions 0 to {2}.", texts.Excerpt(topic+"-"+itoa(int64(only))), topic, itoa(int64(len(t.Partitions))-1)))
	}
	for p := range protocol.Partition(len(t.Partitions)) {
		if only < 0 || int32(p) == only {
			list = append(list, protocol.TopicPartition{Topic: topic, Partition: p})
		}
	}
	return list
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
