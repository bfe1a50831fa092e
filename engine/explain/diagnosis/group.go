package diagnosis

import (
	"slices"

	"partita/engine/base/lists"
	"partita/engine/base/texts"
	"partita/engine/kafka/protocol"
	"partita/engine/sim/history"
)

// groupExam holds the state of the examination of one group. The rules run from the most to the least specific.
// Each rule marks the members and partitions that it explains, and later rules skip them.
type groupExam struct {
	*examination
	*Group
	members     []*Member
	owned       map[*Member][]*Progress
	blamed      map[*Member]bool
	explained   map[*Progress]bool
	orphaned    bool  // the group has no working coordinator
	rebalanceMs int64 // the longest rebalance timeout of all members
}

func (x *examination) newGroupExam(group *Group) *groupExam {
	g := &groupExam{examination: x, Group: group, owned: map[*Member][]*Progress{}, blamed: map[*Member]bool{}, explained: map[*Progress]bool{}}
	for i := range group.Members {
		g.members = append(g.members, &group.Members[i])
		g.rebalanceMs = max(g.rebalanceMs, group.Members[i].RebalanceMs)
	}
	for i := range group.Progress {
		p := &group.Progress[i]
		if m := g.owner(p); m != nil {
			g.owned[m] = append(g.owned[m], p)
		}
	}
	return g
}

func (x *examination) examineGroup(group *Group) {
	g := x.newGroupExam(group)
	for i := range group.Progress {
		p := &group.Progress[i]
		if c := x.blocked[p.TopicPartition]; c != nil {
			g.explained[p], c.Groups = true, appendOnce(c.Groups, g.Name)
		}
	}
	if c := x.uncoordinated[g.Coordinator]; c != nil && (len(g.members) > 0 || !g.Retired) {
		c.addEffect(Effect{Kind: Uncoordinated, Group: g.Name, Text: texts.Say("{0} cannot commit or rebalance: its group coordinator is not available.", g.Name)})
		g.orphaned = true
		g.explainAll()
	}
	if x.unserved[g.Name] {
		g.orphaned = true
		g.explainAll()
	}
	g.examineBadRecords()
	g.examineLongBatches()
	g.examineNetworks()
	g.examineStopped()
	g.examineRebalance()
	g.examineRevocations()
	g.examineThrottled()
	if !g.Share { // members of a share group have neither their own partitions nor committed offsets
		g.examineTransactions()
		g.examineOffsets()
	}
	g.examineDeleted()
	g.examineMissed()
	g.examineSubscriptions()
	g.examineLag()
	g.examineNamesake()
}

// owner returns the member that owns a partition, or nil.
func (g *groupExam) owner(p *Progress) *Member {
	if p.Owner < 0 || p.Owner >= len(g.Members) {
		return nil
	}
	return &g.Members[p.Owner]
}

// membersWhere returns the members that satisfy a condition.
func (g *groupExam) membersWhere(is func(m *Member) bool) (list []*Member) {
	for _, m := range g.members {
		if is(m) {
			list = append(list, m)
		}
	}
	return list
}

// unexplained returns the partitions that satisfy a condition and that no cause explains yet.
func (g *groupExam) unexplained(is func(p *Progress) bool) (list []*Progress) {
	for i := range g.Progress {
		if p := &g.Progress[i]; !g.explained[p] && is(p) {
			list = append(list, p)
		}
	}
	return list
}

func (g *groupExam) explain(list []*Progress) {
	for _, p := range list {
		g.explained[p] = true
	}
}

func (g *groupExam) explainAll() {
	for i := range g.Progress {
		g.explained[&g.Progress[i]] = true
	}
}

// ownedBy returns the partitions of the given members, in the order of Group.Progress.
func (g *groupExam) ownedBy(members ...*Member) (list []*Progress) {
	wanted := map[*Member]bool{}
	for _, m := range members {
		wanted[m] = true
	}
	for i := range g.Progress {
		if p := &g.Progress[i]; wanted[g.owner(p)] {
			list = append(list, p)
		}
	}
	return list
}

// hasWorker reports whether some consumer of the group runs and can reach its coordinator.
func (g *groupExam) hasWorker() bool {
	return lists.Has(g.members, func(m *Member) bool { return m.State == MemberRunning && !g.isCutOff(m.Name, g.Broker) })
}

// addCause adds a cause that concerns this group.
func (g *groupExam) addCause(c *Cause) *Cause {
	if c.Groups = []string{g.Name}; c.Why == "" {
		c.Why = "group " + word(g.Name)
	}
	return g.add(c)
}

// blame attributes a cause to the given members. The cause then also explains the lag of these members'
// partitions.
func (g *groupExam) blame(c *Cause, members ...*Member) {
	c.Groups, c.Why = appendOnce(c.Groups, g.Name), "member "+word(g.Name)+" "+word(members[0].Name)
	for _, m := range members {
		ref := MemberRef{Group: g.Name, Name: m.Name, ID: m.ID}
		if g.waitsFor(m) {
			ref.From, ref.Until = g.Since, g.deadlineFor(m)
		}
		c.Members, g.blamed[m] = append(c.Members, ref), true
		g.explain(g.owned[m])
	}
}

// waitsFor reports whether a member holds up the group's rebalance for longer than is normal.
func (g *groupExam) waitsFor(m *Member) bool {
	return m.Late && g.Phase != Settled && !g.orphaned && (m.State != MemberRunning || g.lasted(g.Since, PatienceMs))
}

// deadlineFor returns the time when a rebalance stops waiting for a member, or 0 if that is not known. The
// coordinator waits for the longest rebalance timeout of all members. If the member sends no heartbeats, the wait
// ends earlier, when its session expires. A member that has stopped polling leaves after max.poll.interval.ms.
func (g *groupExam) deadlineFor(late *Member) (until protocol.Time) {
	if g.rebalanceMs > 0 {
		until = g.Since.Plus(protocol.Time(g.rebalanceMs))
	}
	if late.State != MemberRunning && expiryOf(late) > 0 {
		until = min(until, expiryOf(late))
	}
	if late.Leaves > 0 {
		until = min(until, late.Leaves)
	}
	return until
}

// addWait adds an effect to c if the group's rebalance waits for any of the given members. It reports whether it
// added the effect.
func (g *groupExam) addWait(c *Cause, members ...*Member) bool {
	late := lists.RemoveFunc(slices.Clone(members), func(m *Member) bool { return !g.waitsFor(m) })
	if len(late) == 0 {
		return false
	}
	text := texts.Say("{0} cannot finish its rebalance: it waits for {1}.", g.Name, memberList(late))
	if !g.Cooperative {
		text = texts.Say("Nobody in {0} reads: its rebalance waits for {1}.", g.Name, memberList(late))
		g.explainAll()
	}
	c.addEffect(Effect{Kind: Waiting, Group: g.Name, Text: text})
	return true
}

// addUnread adds an effect to c which says that no member reads the listed partitions. It returns false if the
// list is empty.
func (g *groupExam) addUnread(c *Cause, list []*Progress) bool {
	if len(list) > 0 {
		names := namesOf(list)
		c.addEffect(Effect{Kind: Unread, Group: g.Name, Partitions: names, Text: texts.Say("Nobody in {0} reads {1}.", g.Name, g.partitionList(names))})
	}
	return len(list) > 0
}

// addAbandoned adds an effect to c which says that no consumer of the group reads any partition.
// An effect about deleted records comes first, because no remedy brings them back.
func (g *groupExam) addAbandoned(c *Cause) {
	if deleted := g.DeletedUnowned(); deleted > 0 {
		c.addEffect(Effect{Kind: Unread, Group: g.Name, Text: g.describeDeleted(deleted)})
	}
	c.addEffect(Effect{Kind: Unread, Group: g.Name, Text: texts.Say("Nobody reads for {0}, and its lag is {1}.", g.Name, itoa(g.Lag()))})
	g.explainAll()
}

// examineRebalance finds the members that delay a classic rebalance although they have no known fault.
func (g *groupExam) examineRebalance() {
	if g.Phase == Settled || g.orphaned {
		return
	}
	defer g.explainAll() // no offsets are committed during a rebalance
	late := g.membersWhere(func(m *Member) bool { return !g.blamed[m] && g.waitsFor(m) })
	if len(late) == 0 {
		return
	}
	c := g.addCause(&Cause{Kind: Waiting, Tone: history.ToneBad, Since: g.Since})
	names := memberList(late)
	c.Text = texts.Say("{0} cannot finish its rebalance: it waits for {1}.", g.Name, names)
	if g.Phase == Syncing && len(late) == 1 {
		c.Text = texts.Say("{0} cannot finish its rebalance: {1}, the group leader, has not assigned the partitions yet.", g.Name, names)
	}
	if !g.Cooperative {
		c.addEffect(Effect{Kind: Unread, Group: g.Name, Text: texts.Say("Until then nobody in {0} reads.", g.Name)})
	}
	c.Outlook = texts.Say("It goes on when every member has joined again, or without the late members: session.timeout.ms and max.poll.interval.ms say when.")
	why := c.Why
	g.blame(c, late...)
	c.Why = why
	if c.Members[0].Until > 0 {
		c.Outlook = g.describeWait(late, c.Members[0].Until)
	}
}

// describeWait returns the outlook for a group that waits until some members poll.
func (g *groupExam) describeWait(late []*Member, until protocol.Time) string {
	return byNumber(len(late), texts.Say("It goes on when {0} polls, or without it in {1}.", memberList(late), g.timeLeft(until)),
		texts.Say("It goes on when they poll, or without them in {0}.", g.timeLeft(until)))
}

// examineRevocations finds the members of a KIP-848 group that are slow to give up partitions.
func (g *groupExam) examineRevocations() {
	if g.orphaned || !g.lasted(g.Since, PatienceMs) {
		return
	}
	for _, m := range g.membersWhere(func(m *Member) bool { return len(m.Revoking) > 0 && !g.blamed[m] }) {
		c := g.addCause(&Cause{Kind: Waiting, Tone: history.ToneBad, Since: g.Since, Partitions: slices.Clone(m.Revoking),
			Text:    texts.Say("{0} waits for {1} to give up {2}.", g.Name, m.Name, g.partitionList(m.Revoking)),
			Members: []MemberRef{{Group: g.Name, Name: m.Name, ID: m.ID}}})
		c.Outlook = texts.Say("It goes on when {0} polls.", m.Name)
		if m.RebalanceMs > 0 {
			until := g.Since.Plus(protocol.Time(m.RebalanceMs))
			if m.Leaves > 0 {
				until = min(until, m.Leaves)
			}
			c.Members[0].From, c.Members[0].Until, c.Outlook = g.Since, until, g.describeWait([]*Member{m}, until)
		}
		g.blamed[m] = true
		g.explain(g.owned[m])
	}
}

func namesOf(list []*Progress) (names []protocol.TopicPartition) {
	for _, p := range list {
		names = append(names, p.TopicPartition)
	}
	return names
}

func lagOf(list []*Progress) (lag int64) {
	for _, p := range list {
		lag += p.Lag()
	}
	return lag
}
