package diagnosis

import (
	"slices"

	"partita/engine/base/lists"
	"partita/engine/base/texts"
	"partita/engine/kafka/protocol"
	"partita/engine/sim/history"
)

// This file finds the faults of a group's members.

// examineBadRecords finds the records on which the application keeps failing.
func (g *groupExam) examineBadRecords() {
	for i := range g.Progress {
		p := &g.Progress[i]
		if p.Failure == nil || p.Failure.Offset < max(p.Start, p.Committed, p.Processed) || g.Share {
			continue // no failure, or the group is past the record, or a share group is not blocked by it
		}
		if !p.Failure.Crashes && !g.isRunning(p.Leader) {
			continue // the group cannot fetch the record now, so a remedy would have no visible effect
		}
		suspects := g.membersWhere(func(m *Member) bool {
			return m.App != nil && (p.Failure.Crashes && m.State == MemberCrashed && m.Since >= p.Failure.Since ||
				!p.Failure.Crashes && m.State == MemberRunning && m == g.owner(p))
		})
		if len(suspects) > 0 {
			g.reportBadRecord(p, suspects)
		}
	}
}

func (g *groupExam) reportBadRecord(p *Progress, members []*Member) {
	offset, names := itoa(p.Failure.Offset), memberList(members)
	c := g.addCause(&Cause{Kind: BadRecord, Tone: history.ToneBad, Since: p.Failure.Since, Partitions: namesOf([]*Progress{p}), Label: texts.Say("stuck"),
		Text: texts.Say("{0} is stuck at offset {1} of {2}: {3} fails there.", g.Name, offset, p.TopicPartition.String(), names)})
	g.blame(c, members...)
	g.explained[p], c.Why = true, "record "+p.TopicPartition.String()+" "+offset
	c.addEffect(Effect{Kind: BadRecord, Group: g.Name, Partitions: c.Partitions, Label: texts.Say("stuck"),
		Text: texts.Say("The group cannot get past that record, so the lag there is {0}.", itoa(p.Lag()))})
	dead := p.Topic + "-dead"
	var lines []string
	if g.partitionCount(dead) == 0 {
		lines = []string{"topic create " + dead}
	}
	lines = append(lines, consumerLines("set", g.membersWhere(func(m *Member) bool { return m.State != MemberClosed }), " on.error.topic="+dead)...)
	if p.Failure.Crashes {
		c.Text = texts.Say("The record at offset {0} of {1} has crashed {2}.", offset, p.TopicPartition.String(), names)
		c.Effects[0].Text = texts.Say("Each member that takes over the partition crashes there too.")
		lines = append(lines, consumerLines("restart", members, "")...)
		g.explainAll()
	}
	c.offer(texts.Say("Put the record aside"), lines...)
	if !p.Failure.Crashes {
		c.offer(texts.Say("Skip the record"), consumerLines("seek", members, " "+p.TopicPartition.String()+" "+itoa(p.Failure.Offset+1))...)
	}
}

// longBatch returns the size of a member's batch that takes longer than max.poll.interval.ms, or 0.
func longBatch(m *Member) (records int64) {
	if a := m.App; a != nil && m.State == MemberRunning && a.Threads <= 1 && !a.Assigns {
		if records = max(a.Batch, a.OverrunBatch); records*a.ProcessMs > a.MaxPollMs {
			return records
		}
	}
	return 0
}

// examineLongBatches finds the consumers that cannot poll in time, because their batches take too long.
func (g *groupExam) examineLongBatches() {
	slow := g.membersWhere(func(m *Member) bool { return !g.blamed[m] && !g.Share && longBatch(m) > 0 })
	if len(slow) == 0 {
		return
	}
	m := slices.MaxFunc(slow, func(a, b *Member) int { return int(a.App.Overruns - b.App.Overruns) })
	app := m.App
	c := g.addCause(&Cause{Kind: LongBatch, Since: app.Polled, Label: texts.Say("batch too long"),
		Text: texts.Say("{0} takes {1} for a batch, but max.poll.interval.ms allows {2}.", m.Name, texts.Span(longBatch(m)*app.ProcessMs), texts.Span(app.MaxPollMs))})
	g.blame(c, slow...)
	c.Why = "member " + word(g.Name) + " " + word(m.Name)
	text := texts.Say("So it will drop out of {0} in {1}.", g.Name, g.timeLeft(app.Polled.Plus(protocol.Time(app.MaxPollMs))))
	if app.Overruns > 0 {
		c.Tone, c.Since = history.ToneBad, app.OverrunSince
		text = texts.Say("So it drops out of {0} and cannot commit the batch.", g.Name)
		if app.Repeated > 0 {
			text = texts.Say("So it drops out of {0} and cannot commit the batch: the group has processed {1} again.", g.Name, countRecords(app.Repeated))
		}
		g.explainAll() // each leave and rejoin causes a rebalance for all members
	}
	c.addEffect(Effect{Kind: LongBatch, Group: g.Name, Text: text})
	g.addWait(c, slow...)
	g.offerShorterBatches(c, app)
}

// offerShorterBatches offers settings under which a batch takes half of max.poll.interval.ms. The settings are for
// all consumers that could have the same problem, because such a consumer could take over the lagging partitions.
func (g *groupExam) offerShorterBatches(c *Cause, app *App) {
	all := g.membersWhere(func(m *Member) bool {
		return m.App != nil && m.State == MemberRunning && m.App.MaxPollRecords*m.App.ProcessMs > m.App.MaxPollMs
	})
	if fit := app.MaxPollMs / 2 / app.ProcessMs; fit > 0 {
		c.offer(texts.Say("Set max.poll.records to {0}", itoa(fit)), consumerLines("set", all, " max.poll.records="+itoa(fit))...)
	}
	c.offer(texts.Say("Raise max.poll.interval.ms"), consumerLines("set", all, " max.poll.interval.ms="+itoa(min(2*app.MaxPollRecords*app.ProcessMs, 1<<31-1)))...)
}

// examineNetworks adds the effects of faulty networks on the group's running members.
func (g *groupExam) examineNetworks() {
	for _, m := range g.members {
		c := g.links[m.Name]
		if c == nil || m.State != MemberRunning && m.State != MemberUnheard {
			continue
		}
		g.blame(c, m)
		unreachable := lists.RemoveFunc(slices.Clone(g.owned[m]), func(p *Progress) bool { return !g.isCutOff(m.Name, p.Leader) })
		switch {
		case g.addWait(c, m), g.addUnread(c, unreachable):
		case !g.isCutOff(m.Name, g.Broker):
			g.addGrowth(c, m)
		case m.ID != "" || m.App != nil && m.App.Assigns:
			c.addEffect(Effect{Kind: Uncoordinated, Group: g.Name, Text: texts.Say("Its heartbeats and commits do not reach the group coordinator.")})
		case g.hasWorker():
			c.addEffect(Effect{Kind: Uncoordinated, Group: g.Name, Text: texts.Say("{0} goes on without it: the other members have its partitions.", g.Name)})
		default:
			g.addAbandoned(c)
		}
	}
}

// examineThrottled adds the effects of quotas on the group's members.
func (g *groupExam) examineThrottled() {
	for _, m := range g.members {
		if c := g.quotas[m.Name]; c != nil && m.State == MemberRunning {
			g.blame(c, m)
			g.addGrowth(c, m)
		}
	}
}

// addGrowth adds an effect to c if the lag grows in any partition of member m.
func (g *groupExam) addGrowth(c *Cause, m *Member) {
	if owned := g.owned[m]; lists.Has(owned, func(p *Progress) bool { return p.Growing }) {
		c.addEffect(Effect{Kind: Behind, Group: g.Name, Partitions: namesOf(owned),
			Text: texts.Say("{0} falls behind in {1}: the lag there is {2}.", g.Name, g.partitionList(namesOf(owned)), itoa(lagOf(owned)))})
	}
}

// examineStopped adds one cause for each way in which consumers have stopped. A stopped consumer is a problem while
// it holds partitions or delays a rebalance, or if no other consumer is left.
func (g *groupExam) examineStopped() {
	deserted := !g.hasWorker()
	for state := MemberCrashed; state < MemberClosed; state++ {
		stopped := g.membersWhere(func(m *Member) bool {
			return m.State == state && !g.blamed[m] && (state != MemberUnheard && state != MemberReplaced || !g.orphaned) &&
				(deserted || len(g.owned[m]) > 0 || g.waitsFor(m))
		})
		if len(stopped) == 0 {
			continue
		}
		c := g.addCause(&Cause{Kind: Stopped, Since: stopped[0].Since, Text: describeStop(stopped)})
		if state == MemberHung {
			c.Label = texts.Say("stopped polling")
		}
		g.blame(c, stopped...)
		var until protocol.Time // when the last of these members is removed; 0 if none is in the group
		for _, m := range stopped {
			c.Since = min(c.Since, m.Since)
			if m.ID != "" {
				until = max(until, g.removalOf(m))
			}
		}
		if !g.addWait(c, stopped...) && (deserted && until == 0 || !g.addUnread(c, g.ownedBy(stopped...))) {
			g.addAbandoned(c)
		}
		alone := deserted || until == 0 || g.orphaned // without a coordinator no session times out, so no member takes over
		c.Outlook = g.describeTakeover(stopped, until, alone)
		g.offerReturn(c, stopped, until, alone)
	}
}

// removalOf returns the time when the coordinator stops waiting for a stopped member.
func (g *groupExam) removalOf(m *Member) protocol.Time {
	if g.waitsFor(m) {
		return g.deadlineFor(m)
	}
	return expiryOf(m)
}

// expiryOf returns the time when a stopped member's own timeout ends its membership, or 0 if that is not known.
func expiryOf(m *Member) protocol.Time {
	if m.State == MemberHung && m.App != nil {
		return m.App.Polled.Plus(protocol.Time(m.App.MaxPollMs))
	}
	return m.Session
}

// describeStop returns the sentence about members that have all stopped in the same way.
func describeStop(members []*Member) string {
	n, names := len(members), memberList(members)
	switch m := members[0]; m.State {
	case MemberCrashed:
		return byNumber(n, texts.Say("{0} has crashed.", names), texts.Say("{0} have crashed.", names))
	case MemberReplaced:
		return byNumber(n, texts.Say("The old process of {0} ended without leaving the group.", names),
			texts.Say("{0} old processes of {1} ended without leaving the group.", itoa(n), names))
	case MemberFrozen:
		return byNumber(n, texts.Say("{0} is frozen.", names), texts.Say("{0} are frozen.", names))
	case MemberHung:
		return byNumber(n, texts.Say("{0} has stopped polling.", names), texts.Say("{0} have stopped polling.", names))
	case MemberFailed:
		return texts.Say("An error has stopped {0}: {1}.", names, m.Error.String())
	}
	return texts.Say("No heartbeat comes from {0}.", names)
}

// describeTakeover returns a sentence that says when other members take over from stopped members. The coordinator
// removes the last of them at the time until, which is 0 if all are already out of the group.
func (g *groupExam) describeTakeover(stopped []*Member, until protocol.Time, alone bool) string {
	m, left := stopped[0], g.timeLeft(until)
	staggered := lists.Has(stopped, func(o *Member) bool { return o.ID != "" && g.timeLeft(g.removalOf(o)) != left })
	switch {
	case m.State == MemberFailed:
		return ""
	case staggered && !alone, len(stopped) > 1 && m.State == MemberReplaced:
		return texts.Say("The last of them is removed from the group in {0}.", left)
	case m.State == MemberReplaced:
		return texts.Say("The old session ends in {0}. Then the group goes on.", left)
	case alone:
		return texts.Say("No other member takes over.")
	case m.State == MemberHung:
		return texts.Say("The others take over in {0}.", left)
	default:
		return texts.Say("The session ends in {0}. Then the others take over.", left)
	}
}

// offerReturn offers the remedies for stopped members. Before the time until, waiting comes before a restart. A new
// process would start a rebalance, which blocks a classic group until the dead member is removed.
func (g *groupExam) offerReturn(c *Cause, members []*Member, until protocol.Time, alone bool) {
	m, names := members[0], memberList(members)
	switch {
	case m.State == MemberFailed:
		g.offerRights(c, members)
		return
	case m.State == MemberReplaced && m.App != nil && m.App.Deployed:
		g.offerPoliteDeploys(c)
		return
	case m.State == MemberFrozen:
		c.offer(texts.Say("Let {0} go on", names), consumerLines("thaw", members, "")...)
	case m.State == MemberHung:
		c.offer(texts.Say("Let {0} poll again", names), consumerLines("poll", members, "")...)
	}
	if !alone || m.State == MemberReplaced {
		g.offerWait(c, until)
	}
	if m.State == MemberCrashed || m.State == MemberUnheard {
		c.offer(texts.Say("Start {0} again", names), consumerLines("restart", members, "")...)
	}
}

// offerRights offers the ACLs that a consumer needs and a restart, if a missing right has stopped the members. The
// error names only the first missing right, so the remedy covers the group and the topics.
func (g *groupExam) offerRights(c *Cause, members []*Member) {
	var lines []string
	for _, m := range members {
		if m.App == nil || m.App.DeniedTopic == "" && m.Error != protocol.GroupAuthorizationFailed && m.Error != protocol.TopicAuthorizationFailed {
			continue
		}
		allow := "acl allow " + word(m.App.User) + " Read "
		lines = appendOnce(lines, allow+word("group:"+g.Name))
		for _, topic := range m.Topics {
			lines = appendOnce(lines, allow+"topic:"+topic)
		}
	}
	if lines != nil {
		c.offer(texts.Say("Grant Read, and start {0} again", memberList(members)), append(lines, consumerLines("restart", members, "")...)...)
	}
}

// offerPoliteDeploys offers settings that keep a deployment from leaving a dead member in the group.
func (g *groupExam) offerPoliteDeploys(c *Cause) {
	deployed := g.membersWhere(func(m *Member) bool { return m.App != nil && m.App.Deployed })
	// Under KIP-848, a static member that stops without leaving keeps its instance id. The process that replaces
	// it gets UNRELEASED_INSTANCE_ID.
	if !lists.Has(deployed, func(m *Member) bool { return m.App.Modern }) {
		var static []string
		for _, m := range deployed {
			static = appendOnce(static, "consumer set "+word(m.Name)+" group.instance.id="+word(m.Name))
		}
		c.offer(texts.Say("Make the members static"), static...)
	}
	c.offer(texts.Say("Close consumers before a deploy"), consumerLines("set", deployed, " deploy.close=true")...)
}
