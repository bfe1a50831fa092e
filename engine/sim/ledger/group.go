package ledger

import (
	"partita/engine/base/lists"
	"partita/engine/base/size"
	"partita/engine/kafka/protocol"
	"partita/engine/sim/rebalance"
)

// groupLedger counts how often each record was processed in one group. Its sources are the simulated consumers and the
// reports of tabs (unreported_records.go). For real Kafka clients it sees only fetches and commits (fetch_and_commit.go).
type groupLedger struct {
	name       string
	topics     [][]account // indexed by TopicID, then by partition
	accounts   int         // number of per-partition entries, including those of deleted topics
	counts     Tally
	history    rebalance.History
	keys       []newestOfKey // the newest processed record of each key, sorted; see trackKeys
	unreadMs   int64         // time without a reader in deleted groups of this name, summed over all partitions
	weight     int64         // memory in bytes; see updateGroupBytes
	startTimes GroupStartTimes

	harmlessSkips int64 // the part of counts.Skipped that lies before the group's first start
	externals     externals
}

// Tally holds the record counts of one group.
type Tally struct {
	Refetched   int64 // how many times brokers sent a record to the group again
	Duplicates  int64 // how many times a record was processed again
	Lost        int64 // records that are committed but unprocessed, and that no consumer still holds
	Skipped     int64 // records not read so far, because the group started at a later offset
	Disorder    int64 // records that a consumer processed after a later record of the partition
	KeyDisorder int64 // records processed after a later record of the same key
	Effects     int64 // side effects outside the cluster; only consumers with sink= have them
	Repeats     int64 // side effects that were repeated for the same record
	Revoked     int64 // partitions that members gave up in an orderly way
	Dropped     int64 // partitions that members lost without a chance to commit
}

// Tally returns a group's record counts, such as its lost and duplicated records.
func (l *Ledger) Tally(group string) Tally {
	if g := l.groupNamed(group); g != nil {
		return g.counts
	}
	return Tally{}
}

// account returns the group's processing counts for one partition, and creates them if needed. The pointer is
// valid until the next call.
func (g *groupLedger) account(id protocol.TopicID, p protocol.Partition) *account {
	for int(id) >= len(g.topics) {
		g.topics = append(g.topics, nil)
	}
	for int(p) >= len(g.topics[id]) {
		g.topics[id] = append(g.topics[id], account{committed: -1})
		g.accounts++
	}
	return &g.topics[id][p]
}

// find returns the account of a partition, or nil if it has none. g may be nil.
func (g *groupLedger) find(id protocol.TopicID, p protocol.Partition) *account {
	if g == nil || int(id) >= len(g.topics) || p < 0 || int(p) >= len(g.topics[id]) {
		return nil
	}
	return &g.topics[id][p]
}

// accountOf returns a group's counts and its account for one partition, or nil for an unknown group.
func (l *Ledger) accountOf(group string, s *Offsets) (*groupLedger, *account) {
	g := l.groupNamed(group)
	if g == nil {
		return nil, nil
	}
	a := g.account(s.Topic, s.Partition)
	l.updateGroupBytes(g)
	return g, a
}

// groupNamed returns the counts of a group, or nil. A deleted group keeps its counts, because it may be created again.
func (l *Ledger) groupNamed(group string) *groupLedger {
	const few = 32 // a search among so many is quicker than the engine's view of a group
	if len(l.groups) > few && len(l.early) == 0 {
		if view, ok := l.engine.Group(group); ok && l.groupAt(view.ID) != nil {
			return l.groupAt(view.ID)
		}
	}
	for _, list := range [...][]*groupLedger{l.early, l.groups} {
		for i := len(list) - 1; i >= 0; i-- {
			if g := list[i]; g != nil && g.name == group {
				return g
			}
		}
	}
	return nil
}

func (l *Ledger) groupAt(id protocol.GroupID) *groupLedger {
	if int(id) < len(l.groups) {
		return l.groups[id]
	}
	return nil
}

// GroupName returns the name of a group, even after the group was deleted.
func (l *Ledger) GroupName(id protocol.GroupID) string {
	if g := l.groupAt(id); g != nil {
		return g.name
	}
	return ""
}

func (l *Ledger) openGroup(id protocol.GroupID, name string) {
	for int(id) >= len(l.groups) {
		l.groups = append(l.groups, nil)
	}
	g := &groupLedger{name: name}
	if i := lists.Index(len(l.early), func(i int) bool { return l.early[i].name == name }); i >= 0 {
		g = l.early[i]
		l.early = lists.RemoveAt(l.early, i)
	} else if i := lists.Index(len(l.groups), func(i int) bool { return l.groups[i] != nil && l.groups[i].name == name }); i >= 0 {
		g, l.groups[i] = l.groups[i], nil
	}
	earlier := max(0, int(id)-1)
	l.groups[id], g.history.Group, g.history.FirstColor = g, name, 3*earlier
	l.updateGroupBytes(g)
	for _, c := range l.Consumers {
		if c.Config.Assigned != nil && c.Group == name {
			c.group = g
		}
	}
}

// closeGroup clears the history and the committed offsets of a deleted group. The counts of processed records
// stay. A new group of the same name is treated as the same application, and may process the records again.
func (l *Ledger) closeGroup(id protocol.GroupID) {
	g := l.groupAt(id)
	if g == nil {
		return
	}
	g.unreadMs, g.history = g.unreadMs+g.history.UnreadMs(*l.now), rebalance.History{Group: g.name, FirstColor: g.history.FirstColor}
	for _, parts := range g.topics {
		for i := range parts {
			if a := &parts[i]; a.committed >= 0 {
				a.committed, a.back = -1, GroupDeleted
			}
			parts[i].owner, parts[i].resumed = nil, 0
		}
	}
	l.updateGroupBytes(g)
	l.forgetGroups(id)
}

// forgetGroups records that a group was deleted, and frees the counts of an older deleted group. It keeps the counts of the
// last 500 deleted groups (namesKept), because users may ask about those groups or recreate them. It also keeps every group
// with nonzero totals.
func (l *Ledger) forgetGroups(closed protocol.GroupID) {
	l.closed = append(l.closed, closed)
	if len(l.closed) <= namesKept {
		return
	}
	old := l.groupAt(l.closed[0])
	if old != nil && old.counts == (Tally{}) {
		l.groupBytes -= old.weight
		l.groups[l.closed[0]] = nil
	}
	l.closed = l.closed[1:]
}

// updateGroupBytes recomputes the memory use of one group's counts, and updates the total for all groups.
func (l *Ledger) updateGroupBytes(g *groupLedger) {
	now := size.Of[groupLedger]() + int64(len(g.name)) + size.List(g.topics) + size.Of[account]()*int64(g.accounts) + size.List(g.keys) + g.history.Bytes()
	l.groupBytes += now - g.weight
	g.weight = now
}

// openNewPartitions starts tracking a topic's new partitions at offset 0, for every group that subscribes to the
// topic. Records can be written before the consumers discover a partition, and the group is expected to read those
// too.
func (l *Ledger) openNewPartitions(topic protocol.TopicID, partitions int64) {
	name := l.engine.TopicName(topic)
	for _, c := range l.Consumers {
		g := l.groupNamed(c.Group)
		if g == nil || c.Config.Share || !c.Config.Subscribes(name) {
			continue
		}
		for p := range protocol.Partition(partitions) {
			if v, _ := l.engine.Partition(topic, p); v.LogEnd == 0 {
				g.account(topic, p).open(0)
			}
		}
	}
}

// noteOffsetGone records that a group's committed offset expired or was deleted. If the group then reads records
// again, the report of the duplicates names this cause.
func (l *Ledger) noteOffsetGone(ev *protocol.Event) {
	g := l.groupAt(ev.Group)
	if g == nil || ev.Topic == 0 || int(ev.Topic) >= len(g.topics) {
		return
	}
	a := g.account(ev.Topic, ev.Partition)
	if a.committed, a.resumed, a.back = -1, 0, OffsetsDeleted; ev.Kind == protocol.KindOffsetExpired {
		a.back = OffsetsExpired
	}
}

// ExpectReading makes the ledger expect a group to read a partition from the given offset, if the group has never polled
// that partition. Records that the group passes over then count as skipped.
func (l *Ledger) ExpectReading(group string, id protocol.TopicID, p protocol.Partition, from protocol.Offset) {
	if g := l.groupNamed(group); g != nil {
		g.account(id, p).open(from)
	}
}
