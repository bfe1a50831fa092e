package script

import (
	"strings"

	"partita/engine/protocol"
	"partita/engine/reset"
	"partita/engine/sim"
	"partita/engine/table"
)

// resetCluster implements reset.Cluster.
type resetCluster struct{ *admin }

func (c resetCluster) Leaders(topic string) (leaders []bool, err error) {
	t := c.topic(topic)
	for i := range t.Partitions {
		leaders = append(leaders, t.Partitions[i].Leader >= 0)
	}
	return leaders, c.r.err
}

func (c resetCluster) Offsets(parts []protocol.TopicPartition, timestamp int64) (list []protocol.Offset, err error) {
	for _, at := range parts {
		list = append(list, c.offset(at, timestamp))
	}
	return list, c.r.err
}

// refuseReset fails with an error of package reset, as the tool prints it. It reports whether the line has failed.
func (r *Runner) refuseReset(o *options, err error) bool {
	switch refusal, _ := err.(*reset.Refusal); {
	case refusal == nil: // other errors are already the line's
	case refusal.Topic != "":
		r.fail(sim.Phrase("", o.failed()+refusal.Text, " (", r.noTopic(refusal.Topic), ")"))
	case refusal.Failed:
		r.fail(o.failed() + refusal.Text)
	default:
		r.fail(refusal.Text)
	}
	return r.err != nil
}

// resetOffsets moves the committed offsets of groups without members. A group that does not exist is created.
// A group with members is reported after the others were reset, as Kafka's tool does.
func (r *Runner) resetOffsets(c *admin, o *options) {
	q, err := reset.Parse(o.all, false, r.World.Wall())
	if r.refuseReset(o, err) {
		return
	}
	if q.Implied {
		r.say("WARN: No action will be performed as the --execute option is missing.")
	}
	var rows []string
	var active error
	for _, name := range o.groups(r, c) {
		g := c.find(name)
		if g == nil {
			return
		}
		if err := q.CheckState(name, g.State); err != nil {
			active = err
			continue
		}
		plan, err := q.Plan(resetCluster{c}, c.committed(g))
		if r.refuseReset(o, err) {
			return
		}
		if q.Execute && len(plan.Offsets) > 0 {
			c.alterOffsets(o, g.Coordinator, &protocol.OffsetCommit{Group: name, Generation: -1, Offsets: plan.Offsets})
		}
		r.warnReset(plan)
		rows = appendResetRows(rows, name, plan)
	}
	if active == nil || rows != nil {
		r.printReset(rows)
	}
	r.refuseReset(o, active)
}

// alterOffsets sends new offsets to a coordinator, and fails if it refuses any of them.
func (c *admin) alterOffsets(o *options, coordinator int32, cmd protocol.Command) {
	c.r.touched = true
	reply := c.request(coordinator, cmd)
	c.wrong(o.failed(), reply.Code, reply.Reason)
	var codes []protocol.Code
	switch body := reply.Body.(type) {
	case *protocol.OffsetCommitReply:
		codes = body.Codes
	case *protocol.CodesReply:
		codes = body.Codes
	}
	for _, code := range codes {
		c.wrong(o.failed(), code, "")
	}
}

// warnReset prints the warnings. Kafka's tool puts an empty line before those that it does not log.
func (r *Runner) warnReset(plan reset.Plan) {
	for _, line := range plan.Warnings {
		if strings.HasPrefix(line, "Warn:") {
			r.say("")
		}
		r.say(line)
	}
}

func appendResetRows(cells []string, group string, plan reset.Plan) []string {
	for _, o := range plan.Offsets {
		cells = append(cells, group, o.Topic, itoa(int64(o.Partition)), itoa(int64(o.Offset)))
	}
	return cells
}

// printReset prints the table of new offsets, unless the line has failed.
func (r *Runner) printReset(cells []string) {
	if r.err == nil {
		r.say("")
		r.lines(table.Columns(append([]string{"GROUP", "TOPIC", "PARTITION", "NEW-OFFSET"}, cells...), 4, 15, 15, 10))
	}
}

// deleteOffsets forgets committed offsets of topics that no member subscribes to.
func (r *Runner) deleteOffsets(c *admin, o *options) {
	if !o.has("group") || !o.has("topic") {
		r.fail("Option [delete-offsets] takes the following options: [group], [topic]")
		return
	}
	name, _ := o.get("group")
	parts, err := reset.Partitions(resetCluster{c}, o.all("topic"))
	r.refuseReset(o, err)
	table.Sort(parts)
	cmd := &protocol.OffsetDelete{Group: name, Partitions: parts}
	at := c.coordinator(name, false)
	if r.err != nil {
		return
	}
	r.touched = true
	reply := c.request(at, cmd)
	body, ok := reply.Body.(*protocol.CodesReply)
	if !ok || reply.Code != protocol.None {
		c.wrong("Error: ", reply.Code, reply.Reason)
		return
	}
	r.row("TOPIC", "PARTITION", "STATUS")
	for i, at := range cmd.Partitions {
		status := "Successful"
		if code := body.Codes[i]; code != protocol.None {
			status = "Error: " + kafkaSays(code)
			r.fail("Error: Encountered some partition-level error, see the follow-up details.")
		}
		r.row(at.Topic, itoa(int64(at.Partition)), status)
	}
	if r.err == nil {
		r.say("Request succeeded for deleting offsets from group " + name + ".")
	}
	r.say("")
	r.columns(3, 15, 10)
}
