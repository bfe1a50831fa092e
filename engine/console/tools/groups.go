package tools

import (
	"cmp"
	"slices"
	"strings"

	"partita/engine/base/lists"
	"partita/engine/base/texts"
	"partita/engine/console/table"
	"partita/engine/kafka/protocol"
)

// toolGroups implements kafka-consumer-groups.
func toolGroups(r *runner, o *options) {
	if !o.requireOne(r, "list", "describe", "delete", "reset-offsets", "delete-offsets") {
		return
	}
	if o.checkGroupOptions(r); r.err != nil {
		return
	}
	c := r.admin()
	switch {
	case r.err != nil:
	case o.has("list"):
		r.listGroups(c, o)
	case o.has("describe"):
		r.describeGroups(c, o)
	case o.has("delete"):
		r.deleteGroups(c, "consumer", o.groups(c))
	case o.has("reset-offsets"):
		r.resetOffsets(c, o)
	case o.has("delete-offsets"):
		r.deleteOffsets(c, o)
	}
}

// groupsFailed is the prefix of fatal errors of kafka-consumer-groups.
const groupsFailed = "Error: Executing consumer group command failed due to "

// isShare reports whether the tool is kafka-share-groups, which shares most code with kafka-consumer-groups.
func (o *options) isShare() bool { return o.tool.Name == "kafka-share-groups" }

// failurePrefix returns the prefix of fatal errors for the current tool, which is one of the tools for groups.
func (o *options) failurePrefix() string {
	if o.isShare() {
		return sharesFailed
	}
	return groupsFailed
}

// checkGroupOptions rejects the same option combinations as Kafka's ConsumerGroupCommandOptions. The options of
// --reset-offsets are checked elsewhere.
func (o *options) checkGroupOptions(r *runner) {
	for _, action := range []string{"describe", "delete", "reset-offsets"} {
		if o.has(action) && !o.has("group") && !o.has("all-groups") {
			r.fail("Option [" + action + "] takes one of these options: [group], [all-groups]")
		}
	}
	states, _ := o.get("state")
	types, _ := o.get("type")
	const validStates = "PreparingRebalance, CompletingRebalance, Stable, Dead, Empty, Assigning, Reconciling"
	switch {
	case o.has("describe") && o.atMostOne(r, "describe", "members", "offsets", "state") && states != "":
		r.fail("Option [describe] does not take a value for [state]")
	case o.has("delete") && o.has("topic"):
		r.fail("The consumer does not support topic-specific offset deletion from a consumer group.")
	case o.has("list") && !listContainsAll(validStates, states):
		r.fail("Invalid state list '" + texts.Excerpt(states) + "'. Valid states are: " + validStates)
	case o.has("list") && !listContainsAll("Classic, Consumer", types):
		r.fail("Invalid types list '" + texts.Excerpt(types) + "'. Valid types are: Consumer, Classic")
	}
	o.checkExclusive(r, []string{"group", "all-groups"})
	o.checkExclusive(r, []string{"group", "list"})
	o.checkExclusive(r, []string{"topic", "list"})
	o.checkExclusive(r, []string{"topic", "describe"})
}

// listContainsAll reports whether the first list contains every entry of the second list. Both lists are
// comma-separated.
func listContainsAll(list, words string) bool {
	return words == "" || !lists.Has(strings.Split(words, ","), func(word string) bool { return !listContains(list, strings.TrimSpace(word)) })
}

// groupsOfTool lists the share groups or the consumer groups, depending on the tool. A classic group is a consumer
// group if its members are consumers, or if no member has joined it yet.
func (c *admin) groupsOfTool(o *options) (list []protocol.ListedGroup) {
	if o.isShare() {
		return c.groups("Share")
	}
	for _, g := range c.groups("Classic", "Consumer") {
		if isConsumerProtocol(g.ProtocolType) {
			list = append(list, g)
		}
	}
	return list
}

func (r *runner) listGroups(c *admin, o *options) {
	states, byState := o.get("state")
	types, byType := o.get("type")
	asTable, widest := byState || byType, 15
	if asTable {
		r.row("GROUP", "TYPE", "STATE")
	}
	for _, g := range c.groupsOfTool(o) {
		switch {
		case !listContains(states, g.State) || !listContains(types, g.Type):
		case asTable:
			widest = max(widest, len(g.Group))
			r.row(g.Group, g.Type, g.State)
		default:
			r.say(g.Group)
		}
	}
	if !o.isShare() {
		widest += 10
	}
	r.printTable(3, widest, table.ShownIf(byType, 20), table.ShownIf(byState, 20))
}

// listContains reports whether a comma-separated list contains word, ignoring case. An empty list matches every
// word.
func listContains(list, word string) bool {
	return list == "" || lists.Has(strings.Split(list, ","), func(one string) bool {
		return strings.ToLower(strings.TrimSpace(one)) == strings.ToLower(word)
	})
}

// groups returns the names given with --group, or all groups of the tool with --all-groups. The names are sorted and
// unique.
func (o *options) groups(c *admin) []string {
	names := o.all("group")
	if o.has("all-groups") {
		for _, g := range c.groupsOfTool(o) {
			names = append(names, g.Group)
		}
	} else {
		o.require(c.r, "group")
	}
	lists.Sort(names)
	return slices.Compact(names)
}

func (r *runner) describeGroups(c *admin, o *options) {
	for _, name := range o.groups(c) {
		r.runPart(func() {
			switch g := c.findGroup(name); {
			case g == nil:
			case g.State == "":
				r.fail(texts.Say("{0} ({1})", groupsFailed+"Group "+texts.Excerpt(name)+" not found.", r.script.NoGroup(name)))
			default:
				r.describeGroup(c, o, g)
			}
		})
	}
}

func (r *runner) describeGroup(c *admin, o *options, g *table.Group) {
	var rows []string
	switch verbose := o.has("verbose"); {
	case o.has("state"):
		rows = g.Describe(verbose)
	case o.has("members"):
		rows = g.DescribeMembers(verbose)
	default:
		committed, offsets := r.groupOffsets(c, g)
		rows = g.Offsets(committed, func(at protocol.TopicPartition) table.Offset { return offsets[at] }, verbose)
	}
	if r.printLines(g.StateWarning("Consumer")); r.err == nil && rows != nil {
		r.say("")
		r.printLines(rows)
	}
}

// groupOffsets returns two results. The first lists the partitions with a committed offset. The second has the
// offsets of these partitions and of all assigned partitions. The end offsets are read after the committed
// offsets, so that the lag is never too small.
func (r *runner) groupOffsets(c *admin, g *table.Group) (committed []protocol.TopicPartition, offsets map[protocol.TopicPartition]table.Offset) {
	fetched := c.committed(g.Name)
	for i := range fetched {
		committed = append(committed, protocol.TopicPartition{Topic: fetched[i].Topic, Partition: fetched[i].Partition})
	}
	all := slices.Clone(committed)
	for i := range g.Members {
		all = append(all, g.Members[i].Now...)
	}
	protocol.SortPartitions(all)
	all, offsets = slices.Compact(all), map[protocol.TopicPartition]table.Offset{}
	for i, end := range c.listOffsets(all, protocol.TimestampLatest) {
		o := table.Offset{Epoch: -1, Committed: -1, End: int64(end.Offset)}
		if now := committedAt(fetched, &all[i]); now != nil {
			o.Epoch, o.Committed = now.LeaderEpoch, int64(now.Offset)
		}
		if offsets[all[i]] = o; end.Err != nil && !isLeaderless(end.Err) {
			r.warn("Warning: The log end offset of " + all[i].String() + " is unknown: " + end.Err.Error())
		}
	}
	return committed, offsets
}

// committedAt returns the committed offset of a partition, or nil if it has none. The list must be sorted by topic
// and partition.
func committedAt(list []protocol.FetchedOffset, at *protocol.TopicPartition) *protocol.FetchedOffset {
	i, ok := lists.Search(len(list), func(i int) int {
		return cmp.Or(strings.Compare(list[i].Topic, at.Topic), cmp.Compare(list[i].Partition, at.Partition))
	})
	if ok && list[i].Offset >= 0 {
		return &list[i]
	}
	return nil
}

// deleteGroup deletes one group. If that fails, it returns the reason.
func (c *admin) deleteGroup(name string) (reason string) {
	c.r.did.Sent = true
	reply := c.askGroup(name, &protocol.DeleteGroups{Groups: []string{name}})
	code := reply.Code
	if body, ok := reply.Body.(*protocol.DeleteGroupsReply); ok {
		code = body.Codes[0]
	}
	if code == protocol.None {
		return ""
	}
	return cmp.Or(reply.Reason, defaultErrorText(code))
}

// deleteGroups asks each group's coordinator to delete the group. Only groups without members can be deleted.
func (r *runner) deleteGroups(c *admin, kind string, names []string) {
	deleted, failed := "", ""
	for _, name := range names {
		if reason := c.deleteGroup(name); reason == "" {
			deleted += ", '" + name + "'"
		} else {
			failed += " * Group '" + texts.Excerpt(name) + "' could not be deleted due to: " + reason
		}
	}
	deleted = strings.TrimPrefix(deleted, ", ")
	switch {
	case failed == "" && deleted != "":
		r.say("Deletion of requested " + kind + " groups (" + deleted + ") was successful.")
	case failed != "":
		if deleted != "" {
			r.say("These " + kind + " groups were deleted successfully: " + deleted)
		}
		r.fail("Error: Deletion of some " + kind + " groups failed:" + failed)
	}
}
