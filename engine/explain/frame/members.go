package frame

import (
	"cmp"
	"slices"
	"strings"

	"partita/engine/base/lists"
	"partita/engine/base/texts"
	"partita/engine/client"
	"partita/engine/explain/diagnosis"
	"partita/engine/group"
	"partita/engine/kafka/protocol"
	"partita/engine/sim"
	"partita/engine/sim/ledger"
)

// These phrases are built once, because most members have one of them in every frame.
var statusCaughtUp, statusReading = texts.Say("caught up"), texts.Say("reading")

// reading is one consumer's position in one partition.
type reading struct {
	group  int // index into Frame.Groups
	member int
	topic  protocol.TopicID
	part   protocol.Partition
	offset protocol.Offset
	done   protocol.Offset // the offset after the last processed record; -1: not known
}

// working is the record that one consumer processes right now.
type working struct {
	group, log int // indexes into Frame.Groups and Frame.Logs; log is -1 if the partition is not in view
	Work
}

// buildGroups adds the groups to a frame and returns the number of groups that did not fit.
func (b *Builder) buildGroups(f *Frame, v Viewport) (more int) {
	e := b.world.Engine()
	f.Groups, f.Marks = f.Groups[:0], f.Marks[:0]
	b.groupAt, b.reading, b.working = b.groupAt[:0], b.reading[:0], b.working[:0]
	list, more := b.visibleGroups(f)
	for _, g := range list {
		b.addGroup(f, v, g.Name, g.State.String(), g)
	}
	// A consumer's group may not exist on the coordinator yet, or may no longer exist. Add these groups too.
	for _, c := range b.world.Consumers() {
		if _, known := e.Group(c.Group); !known && b.shows(c) {
			more += b.addGoneGroup(f, v, c.Group)
		}
	}
	for _, o := range b.world.FrozenClients() {
		if _, known := e.Group(o.Group); !known {
			more += b.addGoneGroup(f, v, o.Group)
		}
	}
	b.buildMarks(f)
	return more
}

// shows reports whether a consumer gets a card. A consumer that the diagnosis names always gets one.
func (b *Builder) shows(c *sim.Consumer) bool {
	named := func(ref diagnosis.MemberRef) bool { return ref.Group == c.Group && ref.Name == c.Name }
	return c.Shown() || lists.Has(b.report.Causes, func(cause diagnosis.Cause) bool { return lists.Has(cause.Members, named) })
}

// addGoneGroup adds a group that does not exist on any coordinator, in state Dead. It returns 1 if the group does
// not fit in the frame, and 0 otherwise.
func (b *Builder) addGoneGroup(f *Frame, v Viewport, name string) int {
	switch {
	case b.groupIndex(f, name) >= 0:
		return 0
	case len(f.Groups) >= maxGroups:
		return 1
	}
	b.addGroup(f, v, name, "Dead", group.View{Generation: -1})
	return 0
}

func (b *Builder) groupIndex(f *Frame, name string) int {
	return lists.Index(len(f.Groups), func(i int) bool { return f.Groups[i].Name == name })
}

func (b *Builder) addGroup(f *Frame, v Viewport, name, state string, g group.View) {
	f.Groups = extend(f.Groups)
	b.groupAt = append(b.groupAt, g.ID)
	group := &f.Groups[len(f.Groups)-1]
	*group = Group{Name: name, State: state, Generation: g.Generation, Protocol: g.Protocol,
		Members: group.Members[:0],
		Kind:    GroupKind(g.Kind.String())}
	b.addTally(group)
	b.members = b.world.Engine().Members(g.ID, b.members[:0])
	for i := range b.members {
		b.addMember(f, v, group, &b.members[i], g.Leader)
	}
	partitions := subscribedPartitions(f, group)
	for _, c := range b.world.Consumers() {
		if c.Group == name && b.shows(c) && !b.isMember(c) {
			b.addNonMember(f, group, c)
		}
	}
	for i := range b.world.FrozenClients() {
		b.addFrozenClient(group, &b.world.FrozenClients()[i])
	}
	group.Detail = groupDetail(group)
	for i := range group.Members {
		if m := &group.Members[i]; m.State == MemberIdle {
			m.Status = b.whyIdle(group, m, partitions, g.Kind != protocol.GroupClassic && g.AssignmentEpoch < g.Generation)
		}
	}
}

// whyIdle returns text that says why a member has no partitions. The parameter behind is true if the coordinator
// has not yet computed the assignment for the current epoch.
func (b *Builder) whyIdle(g *Group, m *Member, partitions int, behind bool) string {
	if missing := b.missingTopic(g, m); missing != "" {
		return texts.Say("idle: topic {0} does not exist", missing)
	}
	if behind || len(m.Awaiting) > 0 {
		return texts.Say("waiting for its assignment")
	}
	if members := len(b.members); partitions < members || g.Protocol == "" {
		return texts.Say("idle: {0}, {1}", texts.Count(int64(partitions), "{0} partition", "{0} partitions"), texts.Count(int64(members), "{0} member", "{0} members"))
	}
	return texts.Say("idle: {0} gives it nothing", g.Protocol)
}

// missingTopic returns a topic that a member subscribes to and that does not exist, or "".
func (b *Builder) missingTopic(g *Group, m *Member) string {
	for i := range b.cluster.Groups {
		o := &b.cluster.Groups[i]
		for j := 0; o.Name == g.Name && j < len(o.Members); j++ {
			if o.Members[j].ID == m.ID {
				return o.Members[j].MissingTopic
			}
		}
	}
	return ""
}

func groupDetail(g *Group) string {
	switch {
	case g.State == "Empty" && len(g.Members) == 0:
		return texts.Say("nobody is in it; its committed offsets stay")
	case g.State == "PreparingRebalance":
		return texts.Say("rebalance: waiting for every member to join")
	case g.State == "CompletingRebalance":
		return texts.Say("rebalance: waiting for the group leader's assignment")
	}
	return ""
}

func (b *Builder) isMember(c *sim.Consumer) bool {
	id, in := c.Member()
	if !in || b.world.Ledger.Outlived(id) {
		return false
	}
	return lists.Any(len(b.members), func(i int) bool { return b.members[i].ID == id })
}

// addMember adds one member to a group. It combines the coordinator's view with the state of the member's own
// process.
func (b *Builder) addMember(f *Frame, v Viewport, group *Group, mv *group.MemberView, leader protocol.MemberID) {
	group.Members = extend(group.Members)
	m := &group.Members[len(group.Members)-1]
	*m = Member{Name: b.world.Ledger.MemberName(mv.ID), ID: mv.Name, Instance: mv.Instance, Host: mv.Host, Rack: mv.Rack, Leader: mv.ID == leader,
		Kind: MemberForeign, Chips: m.Chips[:0], Revoking: m.Revoking[:0], Awaiting: m.Awaiting[:0], Epoch: -1,
		Session: b.countdown(mv.Deadline, int64(mv.SessionTimeoutMs))}
	b.addChips(f, m, mv.Assignment)
	if mv.Modern {
		b.addReconciliation(m, mv)
	}
	switch {
	case (mv.AwaitingJoin || mv.AwaitingSync) && len(m.Chips) > 0 && strings.HasPrefix(group.Protocol, "cooperative"):
		m.Status = texts.Say("reads on during the rebalance")
	case mv.AwaitingJoin, mv.AwaitingSync:
		m.State, m.Status = MemberJoining, texts.Say("joined, waiting for others")
	case group.State == "PreparingRebalance":
		m.State, m.Status = MemberJoining, texts.Say("has not rejoined yet")
	case group.State == "CompletingRebalance":
		m.State, m.Status = MemberJoining, texts.Say("waiting for its assignment")
	case len(m.Chips) == 0:
		m.State = MemberIdle
	}
	c := b.world.MemberConsumer(mv.ID)
	if c != nil {
		m.Running = c.State() == sim.Running
		m.Rack = c.Config().ClientRack // The coordinator does not know the rack of a classic member.
	}
	if c != nil && b.world.Ledger.Outlived(mv.ID) {
		m.Name, m.Kind, m.Settings = c.Name, MemberSim, c.Settings
		m.State, m.Status = MemberCrashed, texts.Say("crashed: its session runs out")
	} else if c != nil {
		b.fillSimulated(f, group, m, c)
	} else {
		b.fillForeign(f, v, group, m, mv)
	}
}

// fillForeign sets the state and name of a member that is not simulated: a browser tab or an external client.
func (b *Builder) fillForeign(f *Frame, v Viewport, group *Group, m *Member, mv *group.MemberView) {
	if diagnosis.MissesHeartbeats(mv, b.world.Now()) {
		m.State, m.Status = MemberCrashed, texts.Say("no heartbeat comes")
	}
	if v.Tabs == nil {
		return
	}
	if name, ok := v.Tabs.Tab(mv.Session); ok {
		m.Name, m.Kind, m.Muted = name, MemberTab, v.Tabs.Muted(mv.Session)
		b.addTabPositions(f, v.Tabs, group, m, mv.Session)
	}
}

// countdown returns the Countdown to a deadline. It returns the zero value if the deadline or the total is not
// set.
func (b *Builder) countdown(deadline protocol.Time, total int64) Countdown {
	if deadline <= 0 || total <= 0 {
		return Countdown{}
	}
	left := max(0, min(int64(deadline-b.world.Now()), total))
	return Countdown{Left: int32(min(left, 1<<31-1)), Total: int32(min(total, 1<<31-1))}
}

func (b *Builder) addChips(f *Frame, m *Member, assignment []byte) {
	for _, tp := range b.world.Ledger.Assigned(assignment) {
		if topic := b.topicIndex(tp.Topic, f); topic >= 0 {
			for _, p := range tp.Partitions {
				m.Chips = append(m.Chips, Chip{Topic: uint16(topic), Partition: uint16(p)})
			}
		}
	}
}

// addFrozenClient shows a frozen external client in its group: it marks the client's member as frozen. If the
// coordinator has already removed that member, addFrozenClient adds it in the state MemberGone.
func (b *Builder) addFrozenClient(group *Group, o *sim.FrozenClient) {
	if o.Group != group.Name {
		return
	}
	for i := range group.Members {
		if m := &group.Members[i]; m.ID == o.Member {
			m.State, m.Status = MemberFrozen, texts.Say("frozen: no heartbeat leaves it")
			return
		}
	}
	group.Members = extend(group.Members)
	m := &group.Members[len(group.Members)-1]
	kind := MemberForeign
	if o.Tab {
		kind = MemberTab
	}
	*m = Member{Name: o.Name, ID: o.Member, Host: o.Host, Kind: kind, State: MemberGone,
		Status: texts.Say("frozen, then its session timed out"), Chips: m.Chips[:0], Revoking: m.Revoking[:0], Awaiting: m.Awaiting[:0], Epoch: -1}
}

// fillSimulated completes a member with the state of its simulated consumer.
func (b *Builder) fillSimulated(f *Frame, group *Group, m *Member, c *sim.Consumer) {
	m.Name, m.Kind, m.Settings = c.Name, MemberSim, c.Settings
	m.Processed, m.HasSink = c.Processed(), c.Sink() != ledger.NoSink
	m.Output = cmp.Or(c.Config().App.Output, c.Config().App.ErrorTopic)
	switch c.State() {
	case sim.Frozen:
		m.State, m.Status = MemberFrozen, texts.Say("frozen: no heartbeat leaves it")
		return
	case sim.Crashed:
		m.State, m.Status = MemberCrashed, texts.Say("crashed: its session runs out")
		return
	case sim.Left:
		m.State, m.Status = MemberGone, texts.Say("left")
		return
	}
	b.view = c.View()
	cfg := c.ProcessConfig()
	m.InHand = b.view.InHand
	m.Closing = b.view.State == client.Closing
	m.Pending = countUncommitted(&b.view)
	m.Poll = b.countdown(b.view.PollDeadline, cfg.MaxPollIntervalMs)
	if !b.view.Polling && m.State != MemberJoining {
		m.Status = texts.Say("stopped polling")
	}
	if id, p, o, ok := c.Processing(); ok {
		b.working = append(b.working, working{len(f.Groups) - 1, b.logIndex(f, slices.Index(b.topicAt, id), p), Work{int64(o), texts.Name(c.Name)}})
	}
	for i := range b.view.Partitions {
		p := &b.view.Partitions[i]
		b.reading = append(b.reading, reading{len(f.Groups) - 1, len(group.Members) - 1, p.ID, p.Partition, p.Position, p.Processed})
		for j := 0; p.Paused && j < len(m.Chips); j++ {
			if chip := &m.Chips[j]; b.topicAt[chip.Topic] == p.ID && chip.Partition == uint16(p.Partition) {
				chip.Paused = true
			}
		}
	}
}

func (b *Builder) addTabPositions(f *Frame, tabs Tabs, group *Group, m *Member, s protocol.Session) {
	for _, chip := range m.Chips {
		id, p := b.topicAt[chip.Topic], protocol.Partition(chip.Partition)
		if at := tabs.TabPosition(s, id, p); at >= 0 {
			b.reading = append(b.reading, reading{len(f.Groups) - 1, len(group.Members) - 1, id, p, at, -1})
		}
	}
}

// addNonMember adds a simulated consumer that is currently not a member of its group on the coordinator.
func (b *Builder) addNonMember(f *Frame, group *Group, c *sim.Consumer) {
	group.Members = extend(group.Members)
	m, cfg := &group.Members[len(group.Members)-1], c.Config()
	*m = Member{Name: c.Name, Instance: cfg.GroupInstanceID, Rack: cfg.ClientRack, Kind: MemberSim, State: MemberGone,
		Settings: c.Settings, Chips: m.Chips[:0], Epoch: -1, Running: c.State() == sim.Running}
	switch s := c.State(); {
	case cfg.Assigned != nil && s == sim.Crashed:
		m.State, m.Status = MemberCrashed, texts.Say("crashed: nobody takes over")
		return
	case cfg.Assigned != nil && s == sim.Frozen:
		m.State, m.Status = MemberFrozen, texts.Say("frozen: nobody takes over")
		return
	case s == sim.Crashed:
		m.Status, m.RanOut = texts.Say("crashed, then its session timed out"), ClockSession
		return
	case s == sim.Frozen:
		m.Status, m.RanOut = texts.Say("frozen, then its session timed out"), ClockSession
		return
	}
	b.view = c.View()
	switch b.view.State {
	case client.OutOfGroup:
		m.Status, m.RanOut = texts.Say("max.poll.interval.ms passed: it left"), ClockPoll
		if b.world.Ledger.EvictedBy(c.Name) == ledger.SessionTimeout {
			m.Status, m.RanOut = texts.Say("its session timed out"), ClockSession
		}
	case client.Fenced:
		m.Status = texts.Say("fenced: another consumer has its instance id")
	case client.Failed:
		m.Status = texts.Say("stopped by an error: {0}", b.view.Fatal.String())
		if b.view.Fatal == protocol.InconsistentGroupProtocol {
			m.Status = texts.Say("stopped: it has no assignor in common with the others")
		}
	case client.Closed:
		m.Status = texts.Say("left")
	case client.Closing:
		m.Status = texts.Say("leaving")
	case client.Stable:
		if m.Status = texts.Say("out of the group, and does not know it"); cfg.Assigned != nil {
			b.fillManualAssignment(f, group, m, c)
		}
	default:
		m.State, m.Status = MemberJoining, texts.Say("asks to join")
	}
}

// fillManualAssignment fills in a consumer that chose its partitions with assign(). The consumer is shown next to
// the group's members, although it is not a member.
func (b *Builder) fillManualAssignment(f *Frame, group *Group, m *Member, c *sim.Consumer) {
	m.State = MemberActive
	for i := range b.view.Partitions {
		if p := &b.view.Partitions[i]; slices.Contains(b.topicAt, p.ID) {
			m.Chips = append(m.Chips, Chip{Topic: uint16(slices.Index(b.topicAt, p.ID)), Partition: uint16(p.Partition)})
		}
	}
	b.fillSimulated(f, group, m, c)
	m.Status = texts.Say("reads by hand, outside the group")
}
