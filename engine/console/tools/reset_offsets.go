package tools

import (
	"slices"
	"strings"

	"partita/engine/base/texts"
	"partita/engine/console/table"
	"partita/engine/kafka/protocol"
	"partita/engine/kafka/reset"
)

// resetCluster implements reset.Cluster.
type resetCluster struct{ *admin }

func (c resetCluster) Leaders(topic string) (leaders []bool, err error) {
	t := c.topic(topic)
	if t.Code != protocol.UnknownTopicOrPartition && t.Code != protocol.InvalidTopic {
		c.failOnCode(groupsFailed, t.Code, "")
	}
	for i := range t.Partitions {
		leaders = append(leaders, t.Partitions[i].Leader >= 0)
	}
	return leaders, c.r.err
}

func (c resetCluster) Offsets(parts []protocol.TopicPartition, timestamp int64) (list []protocol.Offset, err error) {
	for _, o := range c.listOffsets(parts, timestamp) {
		if code := codeOf(o.Err); code.Retriable() || code == protocol.BrokerNotAvailable {
			o.Offset = reset.Unanswered
		} else {
			c.failOnError(groupsFailed, o.Err)
		}
		list = append(list, o.Offset)
	}
	return list, c.r.err
}

// refuseReset fails the command if err is a *reset.Refusal, with the wording of Kafka's tool. It reports whether
// the command has failed.
func (r *runner) refuseReset(o *options, err error) bool {
	switch refusal, _ := err.(*reset.Refusal); {
	case refusal == nil: // other errors are already recorded in r.err
	case refusal.Topic != "":
		r.failNoTopic(o.failurePrefix()+refusal.Text, refusal.Topic)
	case refusal.Failed:
		r.fail(o.failurePrefix() + refusal.Text)
	default:
		r.fail(refusal.Text)
	}
	return r.err != nil
}

// resetRequest parses the options of --reset-offsets. Invalid options fail the command.
func (r *runner) resetRequest(o *options, share bool) *reset.Request {
	q, err := reset.Parse(o.all, share, r.world.Wall())
	if !r.refuseReset(o, err) && o.has("from-file") {
		if text := o.file(r, "from-file"); r.err == nil {
			r.refuseReset(o, q.ReadFile(text, o.all("group")))
		}
	}
	return q
}

// maxResetRows limits a reset. Its groups need not exist, so no other limit covers their product
// with the partitions.
const maxResetRows = 50_000

// resetOffsets resets the committed offsets of groups without members. It creates a group that does not exist.
// Each group is reset completely or not at all. An error in one group does not stop the other groups.
func (r *runner) resetOffsets(c *admin, o *options) {
	q := r.resetRequest(o, false)
	if r.err != nil {
		return
	}
	if q.Implied {
		r.warn("WARN: No action will be performed as the --execute option is missing.")
	}
	var plans []reset.Plan
	rows := 0
	for _, name := range o.groups(c) {
		if rows > maxResetRows {
			r.fail(texts.Say("The result has more than {0} rows, so the command stops before the group {1}. Name fewer groups.", itoa(maxResetRows), name))
			return
		}
		r.runPart(func() {
			if g := c.findGroup(name); g != nil && !r.refuseReset(o, q.CheckState(name, g.State)) {
				for _, plan := range c.resetGroup(o, q, name, c.committed(name)) {
					plans, rows = append(plans, plan), rows+len(plan.Offsets)
				}
			}
		})
	}
	r.printReset(o, plans)
}

// resetGroup plans the offset reset of one group, and applies the plan if --execute is set. It returns the plan to
// print, or nil. If some partitions cannot be read, a dry run still returns the plan, but the command fails.
func (c *admin) resetGroup(o *options, q *reset.Request, group string, current []protocol.FetchedOffset) []reset.Plan {
	if c.r.err != nil {
		return nil
	}
	plan, err := q.Plan(resetCluster{c}, group, current)
	if c.r.refuseReset(o, err) && (q.Execute || plan.Offsets == nil) {
		return nil
	}
	if q.Execute && len(plan.Offsets) > 0 {
		cmd := protocol.Command(&protocol.OffsetCommit{Group: group, Generation: -1, Offsets: plan.Offsets})
		if o.isShare() {
			cmd = &protocol.AlterShareOffsets{Group: group, Offsets: plan.Offsets}
		}
		c.r.did.Sent = true
		if reply := c.askGroup(group, cmd); c.failOnReply(o.failurePrefix(), &reply) {
			return nil
		}
	}
	for _, line := range plan.Warnings {
		// Kafka's tool prints an empty line before each "Warn:" message. It prints these messages directly,
		// without its logger.
		if strings.HasPrefix(line, "Warn:") {
			c.r.warn("")
		}
		c.r.warn(line)
	}
	return []reset.Plan{plan}
}

// printReset prints the new offsets as a table, or as CSV with --export. It prints nothing if the reset failed for
// every group.
func (r *runner) printReset(o *options, plans []reset.Plan) {
	if plans == nil && (r.err != nil || r.failures != nil) {
		return
	}
	if o.has("export") {
		for i := range plans {
			r.printLines(plans[i].CSV(len(o.all("group")) != 1))
		}
		return
	}
	r.row("GROUP", "TOPIC", "PARTITION", "NEW-OFFSET")
	for i := range plans {
		for _, to := range plans[i].Offsets {
			r.row(plans[i].Group, to.Topic, itoa(int64(to.Partition)), table.OrNone(int64(to.Offset)))
		}
	}
	r.say("")
	r.printTable(4, 15, 15, 10)
}

// deleteOffsets deletes a group's committed offsets for topics that no member subscribes to.
func (r *runner) deleteOffsets(c *admin, o *options) {
	if !o.has("group") || !o.has("topic") {
		r.fail("Option [delete-offsets] takes the following options: [group], [topic]")
		return
	}
	name, _ := o.get("group")
	parts, err := reset.Partitions(resetCluster{c}, o.all("topic"))
	r.refuseReset(o, err)
	r.deleteOffsetsOf(c, name, parts)
}

// deleteOffsetsOf deletes a group's committed offsets in the given partitions, and prints the result of each.
func (r *runner) deleteOffsetsOf(c *admin, name string, parts []protocol.TopicPartition) {
	protocol.SortPartitions(parts)
	cmd := &protocol.OffsetDelete{Group: name, Partitions: slices.Compact(parts)}
	if r.err != nil {
		return
	}
	r.did.Sent = true
	reply := c.askGroup(name, cmd)
	body, ok := reply.Body.(*protocol.CodesReply)
	if !ok || reply.Code != protocol.None {
		c.failOnCode("Error: ", reply.Code, reply.Reason)
		return
	}
	r.row("TOPIC", "PARTITION", "STATUS")
	for i, at := range cmd.Partitions {
		status := "Successful"
		if code := body.Codes[i]; code != protocol.None {
			status = "Error: " + defaultErrorText(code)
			r.fail("Error: Encountered some partition-level error, see the follow-up details.")
		}
		r.row(at.Topic, itoa(int64(at.Partition)), status)
	}
	if r.err == nil {
		r.say("Request succeeded for deleting offsets from group " + name + ".")
	}
	r.say("")
	r.printTable(3, 15, 10)
}
