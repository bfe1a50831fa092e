package tools

import (
	"strings"

	"partita/engine/base/lists"
	"partita/engine/base/texts"
	"partita/engine/console/table"
	"partita/engine/kafka/protocol"
)

// toolAllGroups implements kafka-groups, which lists groups of all types.
func toolAllGroups(r *runner, o *options) {
	if !o.has("list") {
		r.fail("Command must include exactly one action: --list.")
	}
	kind, byKind := o.get("group-type")
	groupProtocol, byProtocol := o.get("protocol")
	if byKind && !listContains("classic,consumer,share,streams", kind) {
		r.fail("--group-type must be a valid group type.")
	}
	c := r.admin()
	if r.err != nil {
		return
	}
	r.row("GROUP", "TYPE", "PROTOCOL")
	for _, g := range c.groups() {
		switch {
		case byKind && strings.ToLower(g.Type) != strings.ToLower(kind), byProtocol && g.ProtocolType != groupProtocol,
			o.has("consumer") && g.ProtocolType != "consumer" && g.ProtocolType != "" && g.Type != "Consumer",
			o.has("share") && g.Type != "Share":
		default:
			r.row(g.Group, g.Type, g.ProtocolType)
		}
	}
	r.printTable(3, 20, 20, 20)
}

// sharesFailed is the prefix of fatal errors of kafka-share-groups.
const sharesFailed = "Error: Executing share group command failed due to "

// toolShareGroups implements kafka-share-groups.
func toolShareGroups(r *runner, o *options) {
	if !o.requireOne(r, "list", "describe", "delete", "reset-offsets", "delete-offsets") {
		return
	}
	c := r.admin()
	switch {
	case r.err != nil:
	case o.has("list"):
		r.listGroups(c, o)
	case o.has("describe"):
		r.describeShareGroups(c, o)
	case o.has("delete"):
		r.deleteGroups(c, "share", o.groups(c))
	case o.has("reset-offsets"):
		r.resetShareOffsets(c, o)
	default:
		r.deleteShareOffsets(c, o)
	}
}

func (r *runner) describeShareGroups(c *admin, o *options) {
	if !o.atMostOne(r, "describe", "members", "offsets", "state") {
		return
	}
	for _, name := range o.groups(c) {
		r.runPart(func() { r.describeShareGroup(c, o, name) })
	}
}

func (r *runner) describeShareGroup(c *admin, o *options, name string) {
	switch g, err := c.shareGroup(name); {
	case codeOf(err) == protocol.GroupIDNotFound:
		r.fail(sharesFailed + "Group " + texts.Excerpt(name) + " not found.")
	case c.failOnError(sharesFailed, err):
	case o.has("state"):
		r.printLines(g.StateWarning("Share"))
		r.printShareState(g, o.has("verbose"))
	case o.has("members"):
		if r.printLines(g.StateWarning("Share")); len(g.Members) > 0 {
			r.printShareMembers(g, o.has("verbose"))
		}
	default:
		r.printShareOffsets(c, g, o.has("verbose"))
	}
}

func (r *runner) printShareState(g *table.Group, verbose bool) {
	r.say("")
	r.row("GROUP", "COORDINATOR (ID)", "STATE", "GROUP-EPOCH", "ASSIGNMENT-EPOCH", "#MEMBERS")
	r.row(g.Name, g.CoordinatorCell(), g.State, table.OrNone(int64(g.Epoch)), table.OrNone(int64(g.Target)), itoa(int64(len(g.Members))))
	r.printTable(6, 15, 25, 15, table.ShownIf(verbose, 12), table.ShownIf(verbose, 17))
}

func (r *runner) printShareMembers(g *table.Group, verbose bool) {
	list := g.Members
	lists.SortBy(len(list), func(i, j int) bool { return list[i].ID < list[j].ID }, func(i, j int) { list[i], list[j] = list[j], list[i] })
	r.say("")
	r.row("GROUP", "CONSUMER-ID", "HOST", "CLIENT-ID", "#PARTITIONS", "MEMBER-EPOCH", "ASSIGNMENT")
	for i := range list {
		m := &list[i]
		r.row(g.Name, m.ID, m.Host, m.Client, itoa(int64(len(m.Now))), table.OrNone(int64(m.Epoch)), strings.TrimPrefix(table.Assignment(m.Now), "-"))
	}
	r.printTable(7, 15, 15, 15, 15, 12, table.ShownIf(verbose, 13))
}

// printShareOffsets prints a share group's start offset and lag for each partition, as reported by the
// coordinator.
func (r *runner) printShareOffsets(c *admin, g *table.Group, verbose bool) {
	offsets := c.shareOffsets(g.Name)
	if r.err != nil {
		return
	}
	r.say("")
	if len(offsets) == 0 {
		r.say("Share group '" + g.Name + "' has no offset information.")
		return
	}
	r.row("GROUP", "TOPIC", "PARTITION", "LEADER-EPOCH", "START-OFFSET", "LAG")
	for i := range offsets {
		s := &offsets[i]
		r.row(g.Name, s.TopicPartition.Topic, itoa(int64(s.Partition)), itoa(int64(s.LeaderEpoch)), table.OrNone(int64(s.Start)), table.OrNone(s.Lag))
	}
	r.printTable(6, 15, 15, 10, table.ShownIf(verbose, 13), 13)
}
