package diagnosis

import (
	"slices"
	"strings"

	"partita/engine/base/lists"
	"partita/engine/base/texts"
	"partita/engine/kafka/protocol"
	"partita/engine/sim"
	"partita/engine/sim/history"
)

// This file explains why records wait for a group whose members have no fault.

// Limits on how long records may wait. A lag alone is not a problem: even a healthy group that commits every five
// seconds has a lag.
const (
	// StalledMs is how long records may wait for a commit. The limit is high because Kafka Connect commits only
	// once a minute.
	StalledMs = 120_000
	// DesertedMs is how long records may wait for a group without members. This leaves time for a group's only
	// member to restart.
	DesertedMs = 10_000
	// MinWaitingLag is the smallest lag that counts. A lag of 1 may be only a transaction marker, which consumers
	// never receive.
	MinWaitingLag = 2
	// busyMs is how long a consumer may process one batch before that is reported. The same limit applies to the
	// open transaction of a producer that commits automatically.
	busyMs = 30_000
)

// A load is the fraction of a consumer's time that it needs to process the incoming records. 1000 means 100%.
const (
	fullLoad = 950 // above this load, a consumer cannot catch up
	safeLoad = 700 // the load that remedies aim at
)

// isStalled reports whether records have waited in a partition for at least ms milliseconds.
func (g *groupExam) isStalled(p *Progress, ms int64) bool {
	return p.Waiting && !p.Paused && p.Lag() >= MinWaitingLag && g.lasted(p.WaitingSince, ms)
}

// examineLag finds the remaining reasons for which records wait.
func (g *groupExam) examineLag() {
	if !lists.Has(g.members, func(m *Member) bool { return m.ID != "" || m.State == MemberRunning }) {
		g.examineDeserted()
		return
	}
	growing := g.unexplained(func(p *Progress) bool {
		m := g.owner(p)
		return p.Growing && !p.Paused && m != nil && m.State == MemberRunning && (g.Share || !g.isCatchingUp(m))
	})
	if len(growing) > 0 {
		g.reportGrowth(growing)
	}
	g.examineBusy()
	g.examineStalled()
	if len(growing) == 0 {
		g.examineIdle()
	}
}

// isCatchingUp reports whether a member has spare capacity and is reducing the backlog of one partition. Its other
// partitions wait meanwhile.
func (g *groupExam) isCatchingUp(m *Member) bool {
	return m.App != nil && m.App.ProcessMs > 0 && g.loadOn(m) < fullLoad &&
		lists.Has(g.owned[m], func(p *Progress) bool { return !p.Growing && p.Lag() > MinWaitingLag+p.Rate*PatienceMs/1_000_000 })
}

// examineDeserted reports a group without members for which records wait.
func (g *groupExam) examineDeserted() {
	waiting := g.unexplained(func(p *Progress) bool { return g.isStalled(p, DesertedMs) })
	if len(waiting) == 0 {
		return
	}
	c := g.addCause(&Cause{Kind: Unread, Since: g.Since, Partitions: namesOf(waiting), Text: texts.Say("{0} has no members.", g.Name)})
	if g.addAbandoned(c); g.Retired && g.DeletedUnowned() == 0 {
		c.Tone = history.ToneWarn
	}
	g.addSuccessor(c)
	if stopped := g.stoppedConsumers(); len(stopped) > 0 {
		c.offer(texts.Say("Start {0} again", memberList(stopped)), consumerLines("restart", stopped, "")...)
	} else {
		like := Member{Name: "c", App: &App{Settings: "group=" + word(g.Name) + " topics=" + strings.Join(g.topicNames(), ",")}}
		if g.Share {
			like.App.Settings += " share=true"
		}
		c.offer(addConsumersLabel(1), g.newConsumerLines(&like, 1)...)
		c.offer(texts.Say("Delete the group"), "group delete "+word(g.Name))
	}
}

// topicNames returns the topics in which the group has a position.
func (g *groupExam) topicNames() (names []string) {
	for i := range g.Progress {
		names = append(names, g.Progress[i].Topic)
	}
	return slices.Compact(names)
}

// reportGrowth reports partitions whose lag grows because their owners process too slowly.
func (g *groupExam) reportGrowth(growing []*Progress) {
	names := namesOf(growing)
	c := g.addCause(&Cause{Kind: Behind, Since: growing[0].GrowingSince, Partitions: names,
		Text: texts.Say("{0} falls behind in {1}: records come faster than it reads them.", g.Name, g.partitionList(names))})
	var owners []*Member
	for _, p := range growing {
		c.Since, owners = min(c.Since, p.GrowingSince), appendOnce(owners, g.owner(p))
	}
	g.explain(g.ownedBy(owners...))
	effect := Effect{Kind: Behind, Group: g.Name, Partitions: names,
		Text: g.withTotalLag(growing, texts.Say("{0} falls behind in {1}: the lag there is {2}.", g.Name, g.partitionList(names), itoa(lagOf(growing))))}
	switch busiest := slices.MaxFunc(growing, func(a, b *Progress) int { return int(g.loadOf(a) - g.loadOf(b)) }); {
	case g.blameSlow(c, owners):
		c.addEffect(effect)
		g.offerSpeed(c, owners)
	case g.isHot(busiest) && !g.Share:
		c.Kind, c.Text = HotKey, texts.Say("The key {0} brings more records than {1} can process.", busiest.TopKey, g.owner(busiest).Name)
		c.Outlook = texts.Say("One key has only one consumer.")
		g.offerSpeed(c, owners)
		c.addEffect(Effect{Kind: HotKey, Group: g.Name, Partitions: namesOf([]*Progress{busiest}), Label: texts.Say("hot key"), Text: c.Text})
		c.addEffect(effect)
	default:
		effect.Text = g.withTotalLag(growing, texts.Say("The lag there is {0} and grows.", itoa(lagOf(growing))))
		c.addEffect(effect)
		g.addOwners(c, growing)
		g.offerCapacity(c, busiest, owners)
	}
}

// withTotalLag returns a text about the lag in some partitions. It appends the group's lag if over a third of that
// lies in other partitions, because a reader would take the smaller number for the whole.
func (g *groupExam) withTotalLag(list []*Progress, text string) string {
	if total := g.Lag(); 2*total > 3*lagOf(list) && g.HasLag() {
		return texts.Say("{0} {1}", text, texts.Say("In all partitions together it is {0}.", itoa(total)))
	}
	return text
}

// offerCapacity offers the remedies for owners that process too slowly. More consumers help as long as an owner has
// several partitions. They are not enough if the busiest partition alone overloads a consumer.
func (g *groupExam) offerCapacity(c *Cause, busiest *Progress, owners []*Member) {
	if g.Share { // members share the partitions, so any number of members helps
		for _, n := range [...]int{1, 3} {
			g.offerReaders(c, g.owner(busiest), min(n*len(g.readers()), sim.MaxConsumers/4))
		}
		return
	}
	divisible := lists.Has(owners, func(m *Member) bool { return len(g.owned[m]) > 1 })
	switch missing := g.missingReaders(busiest); {
	case divisible && missing > 0 && g.loadOf(busiest) < fullLoad:
		g.offerReaders(c, g.owner(busiest), missing)
	case divisible && missing > 0:
		g.offerFasterReaders(c, busiest, missing)
	}
	g.offerSpeed(c, owners)
	if n := len(g.readers()); n > g.partitionCount(busiest.Topic) {
		c.offer(texts.Say("Add partitions"), "topic partitions "+busiest.Topic+" "+itoa(n))
	}
}

// loadOf returns the load that a partition puts on its owner, or 0 if the processing time is not known.
func (g *groupExam) loadOf(p *Progress) int64 {
	if app := g.owner(p).App; app != nil {
		return p.Rate * app.ProcessMs / 1000
	}
	return 0
}

// loadOn returns the load of all partitions of a member.
func (g *groupExam) loadOn(m *Member) (load int64) {
	for _, p := range g.owned[m] {
		load += g.loadOf(p)
	}
	return load
}

// isHot reports whether one key alone overloads a partition's owner, and makes the partition at least twice as busy
// as the average of the topic's other partitions.
func (g *groupExam) isHot(p *Progress) bool {
	var rate, others int64
	for i := range g.Progress {
		if o := &g.Progress[i]; o != p && o.Topic == p.Topic {
			rate, others = rate+o.Rate, others+1
		}
	}
	return p.TopKey != "" && others > 0 && p.Rate*others >= 2*rate && (g.owner(p).App == nil || g.loadOf(p)*p.KeyShare/100 >= fullLoad)
}

// readers returns the members that are in the group and running.
func (g *groupExam) readers() []*Member {
	return g.membersWhere(func(m *Member) bool { return m.ID != "" && m.State == MemberRunning })
}

// missingReaders returns how many more consumers the group needs, if each partition is as busy as p. One more
// consumer is often not enough, because the member with the most partitions is the bottleneck.
func (g *groupExam) missingReaders(p *Progress) int {
	have, partitions := len(g.readers()), g.partitionCount(p.Topic)
	need := have + 1
	for need < partitions && int64((partitions+need-1)/need)*g.loadOf(p) > safeLoad {
		need++
	}
	return min(need, partitions) - have
}

// offerReaders offers to restart the group's stopped consumers, or else to add n consumers.
func (g *groupExam) offerReaders(c *Cause, like *Member, n int) {
	if down := g.membersWhere(func(m *Member) bool { return m.ID == "" && m.State == MemberCrashed && m.App != nil }); len(down) > 0 {
		c.offer(texts.Say("Start {0} again", memberList(down)), consumerLines("restart", down, "")...)
		return
	}
	c.offer(addConsumersLabel(n), g.newConsumerLines(like, n)...)
}

func addConsumersLabel(n int) string {
	return byNumber(n, texts.Say("Add a consumer"), texts.Say("Add {0} consumers", itoa(n)))
}

// offerFasterReaders offers to add n consumers, and to shorten the processing time of all consumers so that the
// busiest partition is a safe load. That partition's load must be known.
func (g *groupExam) offerFasterReaders(c *Cause, busiest *Progress, n int) {
	like := g.owner(busiest)
	ms := like.App.ProcessMs * safeLoad / g.loadOf(busiest)
	process := "process=" + itoa(ms) + "ms"
	slow := lists.RemoveFunc(g.readers(), func(m *Member) bool { return m.App == nil || m.App.ProcessMs <= ms })
	lines := append(consumerLines("set", slow, " "+process), g.newConsumerLines(like, n, process)...)
	c.offer(texts.Say("{0} and speed up", addConsumersLabel(n)), lines...)
}

// offerSpeed offers a remedy that shortens the processing time of lagging and overloaded members. The new time
// reduces the load to safeLoad or less, and is at most half of the old time.
func (g *groupExam) offerSpeed(c *Cause, lagging []*Member) {
	var lines []string
	for _, m := range g.readers() {
		if load := g.loadOn(m); m.App != nil && m.App.ProcessMs > 0 && (load >= fullLoad || slices.Contains(lagging, m)) {
			ms := m.App.ProcessMs * safeLoad / max(load, 2*safeLoad)
			lines = append(lines, "consumer set "+word(m.Name)+" process="+itoa(ms)+"ms")
		}
	}
	c.offer(texts.Say("Process faster"), lines...)
}

// examineBusy finds simulated consumers that have been processing one batch for long.
func (g *groupExam) examineBusy() {
	for _, m := range g.members {
		app := m.App
		if app == nil || app.Polled <= 0 || m.State != MemberRunning || m.ID == "" || g.blamed[m] || !g.lasted(app.Polled, busyMs) ||
			!lists.Has(g.owned[m], func(p *Progress) bool { return !g.explained[p] }) {
			continue
		}
		until := app.Polled.Plus(protocol.Time(app.MaxPollMs))
		c := g.addCause(&Cause{Kind: Busy, Since: app.Polled,
			Text:    texts.Say("{0} has not polled for long: it still works on the records of its last poll.", m.Name),
			Outlook: texts.Say("It must poll within {0} (max.poll.interval.ms), or others take over.", g.timeLeft(until))})
		g.blame(c, m)
		c.Members[0].From, c.Members[0].Until = app.Polled, until
	}
}

// examineStalled reports partitions in which records have waited long for a commit, for no known reason.
func (g *groupExam) examineStalled() {
	stalled := g.unexplained(func(p *Progress) bool { return g.isStalled(p, StalledMs) })
	if len(stalled) == 0 {
		return
	}
	names := namesOf(stalled)
	c := g.addCause(&Cause{Kind: Behind, Since: stalled[0].WaitingSince, Partitions: names,
		Text: texts.Say("{0} is behind: records wait for long in {1}.", g.Name, g.partitionList(names))})
	for _, p := range stalled {
		c.Since = min(c.Since, p.WaitingSince)
	}
	if !lists.Has(stalled, func(p *Progress) bool { return p.Committed >= 0 }) {
		c.Text = texts.Say("{0} has never committed an offset in {1}.", g.Name, g.partitionList(names))
	}
	c.addEffect(Effect{Kind: Behind, Group: g.Name, Partitions: names, Text: g.withTotalLag(stalled, texts.Say("The lag there is {0}.", itoa(lagOf(stalled))))})
	g.addOwners(c, stalled)
}

// ownedTopics returns the topics in which members own partitions, and the number of all their partitions.
func (g *groupExam) ownedTopics() (topics []string, partitions int) {
	for i := range g.Progress {
		if p := &g.Progress[i]; p.Owner >= 0 && !slices.Contains(topics, p.Topic) {
			topics, partitions = append(topics, p.Topic), partitions+g.partitionCount(p.Topic)
		}
	}
	return topics, partitions
}

// examineIdle finds members without partitions. It reports them if the group has more members than partitions, or
// if their topic does not exist or is hidden from them.
func (g *groupExam) examineIdle() {
	idle := lists.RemoveFunc(g.readers(), func(m *Member) bool { return len(g.owned[m]) > 0 || m.Expects || g.blamed[m] })
	if len(idle) == 0 || g.Phase != Settled {
		return
	}
	topics, partitions := g.ownedTopics()
	lacking := lists.RemoveFunc(slices.Clone(idle), func(m *Member) bool { return m.MissingTopic == "" || partitions > 0 && len(m.Topics) > 1 })
	denied := lists.RemoveFunc(slices.Clone(idle), func(m *Member) bool { return m.App == nil || m.App.DeniedTopic == "" })
	members := len(g.readers())
	var c *Cause
	var reason string
	switch {
	case len(denied) > 0:
		app := denied[0].App
		c, idle, reason = g.addCause(&Cause{Kind: NoTopic, Topic: app.DeniedTopic}), denied, texts.Say("the ACLs hide topic {0} from {1}", app.DeniedTopic, app.User)
		g.offerRights(c, denied)
	case len(lacking) > 0:
		topic := lacking[0].MissingTopic
		c, idle, reason = g.addCause(&Cause{Kind: NoTopic}), lacking, texts.Say("topic {0} does not exist", topic)
		c.offer(texts.Say("Create the topic"), "topic create "+word(topic))
	case partitions == 0:
		c, reason = g.addCause(&Cause{Kind: NoTopic}), texts.Say("no subscribed topic was found")
	case members > partitions:
		c, reason = g.addCause(&Cause{Kind: Idle}), texts.Say("{0}, {1}", texts.Count(int64(partitions), "{0} partition", "{0} partitions"), texts.Count(int64(members), "{0} member", "{0} members"))
		c.offer(texts.Say("Add a partition"), "topic partitions "+topics[0]+" "+itoa(g.partitionCount(topics[0])+1))
		c.Outlook = texts.Say("A partition has only one consumer in a group.")
	default:
		return
	}
	names := memberList(idle)
	c.Since, c.Text = g.Since, byNumber(len(idle), texts.Say("{0} has nothing to read: {1}.", names, reason), texts.Say("{0} have nothing to read: {1}.", names, reason))
	for _, m := range idle {
		c.Members = append(c.Members, MemberRef{Group: g.Name, Name: m.Name, ID: m.ID})
	}
}
