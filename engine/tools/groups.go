package tools

import (
	"cmp"
	"slices"
	"strings"

	"partita/engine/ascii"
	"partita/engine/lists"
	"partita/engine/protocol"
	"partita/engine/table"
)

// toolGroups is kafka-consumer-groups.
func toolGroups(r *runner, o *options) {
	if !o.one(r, "list", "describe", "delete", "reset-offsets", "delete-offsets") {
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

// groupsFailed begins what kafka-consumer-groups says when it cannot go on.
const groupsFailed = "Error: Executing consumer group command failed due to "

// failed begins what a tool for groups says when it cannot go on.
func (o *options) failed() string {
	if o.tool.Name == "kafka-share-groups" {
		return sharesFailed
	}
	return groupsFailed
}

// checkGroupOptions refuses what ConsumerGroupCommandOptions refuses, except for the options of a reset.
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
	case o.has("list") && !allAmong(validStates, states):
		r.fail("Invalid state list '" + clip(states) + "'. Valid states are: " + validStates)
	case o.has("list") && !allAmong("Classic, Consumer", types):
		r.fail("Invalid types list '" + clip(types) + "'. Valid types are: Consumer, Classic")
	}
	o.only(r, []string{"group", "all-groups"})
	o.only(r, []string{"group", "list"})
	o.only(r, []string{"topic", "list"})
	o.only(r, []string{"topic", "describe"})
}

// allAmong reports whether a list with commas has all words of another.
func allAmong(list, words string) bool {
	return words == "" || !slices.ContainsFunc(strings.Split(words, ","), func(word string) bool { return !among(list, strings.TrimSpace(word)) })
}

// consumerGroups lists those groups that consumers use: of a classic one the members must
// be consumers, or nobody has joined it yet.
func (c *admin) consumerGroups() (list []protocol.ListedGroup) {
	for _, g := range c.groups("Classic", "Consumer") {
		if ofConsumers(g.ProtocolType) {
			list = append(list, g)
		}
	}
	return list
}

func (r *runner) listGroups(c *admin, o *options) {
	states, byState := o.get("state")
	types, byType := o.get("type")
	list := c.consumerGroups()
	widest, n := 15, 1
	r.row("GROUP")
	if byType {
		r.row("TYPE")
		n++
	}
	if byState {
		r.row("STATE")
		n++
	}
	for i := range list {
		g := &list[i]
		switch {
		case !among(states, g.State) || !among(types, g.Type):
			continue
		case r.OnGroup != nil:
			r.OnGroup(&table.Group{Name: g.Group, State: g.State}, nil)
			continue
		case n == 1:
			r.say(g.Group)
			continue
		}
		widest = max(widest, len(g.Group))
		r.row(g.Group)
		if byType {
			r.row(g.Type)
		}
		if byState {
			r.row(g.State)
		}
	}
	if n == 1 || r.OnGroup != nil {
		r.cells = r.cells[:0]
		return
	}
	r.columns(n, widest+10, 20, 20)
}

// among tells whether a list with commas has a word; an empty one has all.
func among(list, word string) bool {
	if list == "" {
		return true
	}
	for _, one := range strings.Split(list, ",") {
		if ascii.Lower(strings.TrimSpace(one)) == ascii.Lower(word) {
			return true
		}
	}
	return false
}

// groups returns the names of --group, or of all consumer groups with --all-groups, each once and in order.
func (o *options) groups(c *admin) []string {
	names := o.all("group")
	if o.has("all-groups") {
		for _, g := range c.consumerGroups() {
			names = append(names, g.Group)
		}
	}
	lists.SortStrings(names)
	return slices.Compact(names)
}

func (r *runner) describeGroups(c *admin, o *options) {
	for _, name := range o.groups(c) {
		r.apart(func() {
			switch g := c.find(name); {
			case g == nil:
			case g.State == "":
				r.failMissing(groupsFailed+"Group "+clip(name)+" not found.", "group", name)
			default:
				r.describeGroup(c, o, g)
			}
		})
	}
}

func (r *runner) describeGroup(c *admin, o *options, g *table.Group) {
	var rows []string
	switch verbose := o.has("verbose"); {
	case r.OnGroup != nil:
		if _, offsets := r.groupOffsets(c, g); r.err == nil {
			r.OnGroup(g, offsets)
		}
		return
	case o.has("state"):
		rows = g.Describe(verbose)
	case o.has("members"):
		rows = g.Who(verbose)
	default:
		committed, offsets := r.groupOffsets(c, g)
		rows = g.Offsets(committed, func(at protocol.TopicPartition) table.Offset { return offsets[at] }, verbose)
	}
	if r.lines(g.Stands("Consumer")); r.err == nil && rows != nil {
		r.say("")
		r.lines(rows)
	}
}

// groupOffsets returns the partitions for which a group has committed, and the offsets of these and of the
// members' partitions. The ends are read after the commits, so that a lag is never too small.
func (r *runner) groupOffsets(c *admin, g *table.Group) (committed []protocol.TopicPartition, offsets map[protocol.TopicPartition]table.Offset) {
	fetched := c.committed(g.Name)
	for i := range fetched {
		committed = append(committed, protocol.TopicPartition{Topic: fetched[i].Topic, Partition: fetched[i].Partition})
	}
	all := slices.Clone(committed)
	for i := range g.Members {
		all = append(all, g.Members[i].Now...)
	}
	table.Sort(all)
	all, offsets = slices.Compact(all), map[protocol.TopicPartition]table.Offset{}
	for i, end := range c.Offsets(all, protocol.TimestampLatest) {
		o := table.Offset{Epoch: -1, Committed: -1, End: int64(end.Offset)}
		if now := committedAt(fetched, &all[i]); now != nil {
			o.Epoch, o.Committed = now.LeaderEpoch, int64(now.Offset)
		}
		if offsets[all[i]] = o; end.Err != nil && !leaderless(end.Err) {
			r.warn("Warning: The log end offset of " + all[i].String() + " is unknown: " + end.Err.Error())
		}
	}
	return committed, offsets
}

// committedAt finds the committed offset of a partition in a list by topic and partition; nil:
// there is none.
func committedAt(list []protocol.FetchedOffset, at *protocol.TopicPartition) *protocol.FetchedOffset {
	i, ok := lists.Search(len(list), func(i int) int {
		return cmp.Or(strings.Compare(list[i].Topic, at.Topic), cmp.Compare(list[i].Partition, at.Partition))
	})
	if ok && list[i].Offset >= 0 {
		return &list[i]
	}
	return nil
}

// deleteGroups deletes groups without members, each at its coordinator.
func (r *runner) deleteGroups(c *admin, kind string, names []string) {
	deleted, failed := "", ""
	for _, name := range names {
		r.changed = true
		reply := c.askGroup(name, &protocol.DeleteGroups{Groups: []string{name}})
		code := reply.Code
		if body, ok := reply.Body.(*protocol.DeleteGroupsReply); ok {
			code = body.Codes[0]
		}
		if code == protocol.None {
			deleted += ", '" + name + "'"
		} else {
			failed += " * Group '" + clip(name) + "' could not be deleted due to: " + cmp.Or(reply.Reason, kafkaSays(code))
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
