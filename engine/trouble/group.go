package trouble

import (
	"slices"
	"strings"

	"partita/engine"
	"partita/engine/client"
	"partita/engine/protocol"
	"partita/engine/sim"
)

// part is a partition that is assigned to a group member.
type part struct {
	at    protocol.TopicPartition
	owner int // index into Finder.members
}

// checkGroup finds the problems of one consumer group.
func (f *Finder) checkGroup(g *engine.GroupView) {
	f.members = f.w.Engine().Members(g.ID, f.members[:0])
	switch {
	case len(f.members) == 0:
		f.checkAbandoned(g)
		return
	case g.State == protocol.GroupPreparingRebalance:
		f.checkJoins(g)
		return
	case g.State == protocol.GroupCompletingRebalance:
		f.checkSyncs(g)
		return
	}
	parts := f.ownedParts(g)
	f.checkUnread(g, parts)
	f.checkRevokes(g)
	f.checkStuck(g)
	f.checkFailingRecords(g, parts)
	if g.Kind != protocol.GroupShare { // members of a share group share their partitions
		f.checkLag(g, parts)
		f.checkIdle(g, parts)
	}
}

// ownedParts returns the partitions assigned to the group's members in the newest generation. For a member without
// partitions in that generation, it uses the member's current assignment. A restarted static member can have
// inherited that assignment from the member that it replaced.
func (f *Finder) ownedParts(g *engine.GroupView) []part {
	f.parts = f.parts[:0]
	if eras := f.w.Eras(g.Name); len(eras) > 0 {
		for _, o := range eras[len(eras)-1].Owners {
			owner := slices.IndexFunc(f.members, func(m engine.MemberView) bool { return m.ID == o.Member })
			if _, there := f.w.Engine().Topic(o.Topic); there && owner >= 0 {
				f.parts = append(f.parts, part{o.TopicPartition, owner})
			}
		}
	}
	for i := range f.members {
		if slices.ContainsFunc(f.parts, func(p part) bool { return p.owner == i }) {
			continue
		}
		for _, t := range f.w.Assigned(f.members[i].Assignment) {
			for _, p := range t.Partitions {
				f.parts = append(f.parts, part{protocol.TopicPartition{Topic: t.Topic, Partition: protocol.Partition(p)}, i})
			}
		}
	}
	return f.parts
}

// checkUnread finds the partitions of members that have stopped. These partitions are not reassigned until the
// session times out.
func (f *Finder) checkUnread(g *engine.GroupView, parts []part) {
	var lost []protocol.TopicPartition
	var who []string
	var how silence
	var since, until protocol.Time
	alive := false
	for i := range f.members {
		m := &f.members[i]
		s, at := f.silenceOf(m)
		if s == responsive {
			alive = true
			continue
		}
		had := len(lost)
		for _, p := range parts {
			if p.owner == i {
				lost = append(lost, p.at)
			}
		}
		if len(lost) == had {
			continue
		}
		if len(who) == 0 || at < since {
			since = at
		}
		who, how, until = append(who, f.w.MemberName(m.ID)), s, max(until, m.Deadline)
	}
	if len(lost) == 0 {
		return
	}
	ends := sim.Say("The session ends in {0}. Then the others take over.", f.timeLeft(until))
	if !alive {
		ends = sim.Say("The session ends in {0}, and nobody else is there to take over.", f.timeLeft(until))
	}
	f.add(Trouble{Kind: Unread, Since: since, Ends: ends, Why: memberWhy(g.Name, who[0]),
		Text: sim.Say("Nobody in {0} reads {1}: {2}.", g.Name, f.places(lost), how.describe(MemberList(who), len(who) == 1))})
}

// checkAbandoned reports a group that is empty because its consumers crashed, froze or stopped polling. A group
// whose members left normally is not a problem.
func (f *Finder) checkAbandoned(g *engine.GroupView) {
	for _, c := range f.w.Consumers() {
		if c.Group != g.Name || c.Config().Assigned != nil {
			continue
		}
		text := ""
		switch c.State() {
		case sim.Crashed:
			text = crashed.describe(c.Name, true)
		case sim.Frozen:
			text = frozen.describe(c.Name, true)
		case sim.Running:
			if c.View().State == client.OutOfGroup {
				text = sim.Say("{0} did not poll in time", c.Name)
			}
		}
		if text != "" {
			f.add(Trouble{Kind: Unread, Since: c.Since(), Why: memberWhy(g.Name, c.Name),
				Text: sim.Say("Nobody reads for {0}: {1}.", g.Name, text),
				Ends: sim.Say("Start {0} again, or add a consumer.", c.Name)})
			return
		}
	}
}

// checkJoins finds the members that delay a rebalance. No member gets its assignment until all members have
// rejoined.
func (f *Finder) checkJoins(g *engine.GroupView) {
	text := func(who string) string {
		if strings.HasPrefix(g.Protocol, "cooperative") { // cooperative members keep reading during a rebalance
			return sim.Say("{0} cannot finish its rebalance: it waits for {1}.", g.Name, who)
		}
		return sim.Say("Nobody in {0} reads: its rebalance waits for {1}.", g.Name, who)
	}
	f.reportWaiting(g, protocol.KindRebalance, text, func(m *engine.MemberView) bool { return !m.AwaitingJoin })
}

// checkSyncs reports a group leader that has not sent the assignment (SyncGroup) yet.
func (f *Finder) checkSyncs(g *engine.GroupView) {
	text := func(who string) string {
		return sim.Say("Nobody in {0} reads: {1}, the group leader, has not assigned the partitions yet.", g.Name, who)
	}
	f.reportWaiting(g, protocol.KindGeneration, text, func(m *engine.MemberView) bool { return m.ID == g.Leader && !m.AwaitingSync })
}

// reportWaiting reports that a group is waiting for the members selected by late. The wait began at the group's
// newest event of kind from. It ends when the members respond or the rebalance timeout passes
// (max.poll.interval.ms in Java's consumer).
func (f *Finder) reportWaiting(g *engine.GroupView, from protocol.Kind, text func(who string) string, late func(m *engine.MemberView) bool) {
	since := f.since(func(h *sim.Happening) bool { return h.Event.Kind == from && h.Group == g.Name })
	patient := f.w.Now()-since < patienceMs
	var who []string
	var whom []protocol.MemberID
	quiet, until, session := false, since, protocol.Time(0)
	for i := range f.members {
		m := &f.members[i]
		until = max(until, since.Plus(protocol.Time(m.RebalanceTimeoutMs)))
		if !late(m) {
			continue
		}
		s, _ := f.silenceOf(m)
		if patient && s == responsive {
			continue
		}
		quiet, session = s != responsive, max(session, m.Deadline)
		who, whom = append(who, f.w.MemberName(m.ID)), append(whom, m.ID)
	}
	if len(who) == 0 {
		return
	}
	names := MemberList(who)
	ends := sim.Say("It goes on when {0} polls, or without it in {1}.", names, f.timeLeft(until))
	switch {
	case quiet && session < until:
		until = session
		ends = sim.Say("No heartbeat comes from {0}: it goes on without it in {1}.", names, f.timeLeft(session))
	case len(who) > 1:
		ends = sim.Say("It goes on when they poll, or without them in {0}.", f.timeLeft(until))
	}
	f.add(Trouble{Kind: Waiting, Since: since, Text: text(names), Ends: ends, Why: "group " + g.Name, For: whom, Until: until})
}

// checkRevokes finds members of a KIP-848 group that are slow to revoke partitions assigned to other members.
func (f *Finder) checkRevokes(g *engine.GroupView) {
	for i := range f.members {
		m := &f.members[i]
		if len(m.Revoking) == 0 {
			continue
		}
		since := f.since(func(h *sim.Happening) bool { return h.Event.Kind == protocol.KindTargetAssigned && h.Group == g.Name })
		if s, _ := f.silenceOf(m); f.w.Now()-since < patienceMs || s != responsive {
			continue // checkUnread reports silent members
		}
		var parts []protocol.TopicPartition
		for _, t := range m.Revoking {
			for _, p := range t.Partitions {
				parts = append(parts, protocol.TopicPartition{Topic: f.w.Engine().TopicName(t.Topic), Partition: p})
			}
		}
		who, until := f.w.MemberName(m.ID), since.Plus(protocol.Time(m.RebalanceTimeoutMs))
		f.add(Trouble{Kind: Waiting, Since: since, Why: "group " + g.Name, For: []protocol.MemberID{m.ID}, Until: until,
			Text: sim.Say("{0} waits for {1} to give up {2}.", g.Name, who, f.places(parts)),
			Ends: sim.Say("It goes on when {0} polls, or without it in {1}.", who, f.timeLeft(until))})
	}
}

// stuckMs is how long a consumer can process the records of one poll before it is reported as stuck.
const stuckMs = 30_000

// checkStuck finds simulated consumers that have stopped polling. The polls of external clients are not visible to
// the cluster.
func (f *Finder) checkStuck(g *engine.GroupView) {
	for i := range f.members {
		c := f.w.MemberConsumer(f.members[i].ID)
		if c == nil || c.State() != sim.Running || f.w.Outlived(f.members[i].ID) {
			continue
		}
		v := c.View()
		polled := v.PollDeadline - protocol.Time(c.Config().MaxPollIntervalMs)
		if v.PollDeadline <= 0 || v.Polling && f.w.Now()-polled < stuckMs || len(v.Partitions) == 0 {
			continue
		}
		text := sim.Say("{0} has not polled for long: it still works on the records of its last poll.", c.Name)
		if !v.Polling {
			text = sim.Say("{0} has stopped polling, so nobody in {1} reads its partitions.", c.Name, g.Name)
		}
		f.add(Trouble{Kind: Stuck, Since: polled, Text: text, Why: memberWhy(g.Name, c.Name),
			For: []protocol.MemberID{f.members[i].ID}, Until: v.PollDeadline,
			Ends: sim.Say("It must poll within {0} (max.poll.interval.ms), or others take over.", f.timeLeft(v.PollDeadline))})
	}
}

// checkLag finds the partitions whose lag keeps growing.
func (f *Finder) checkLag(g *engine.GroupView, parts []part) {
	var slow []protocol.TopicPartition
	var since protocol.Time
	// Another consumer helps only if a lagging member owns more than one partition.
	helps := false
	for _, p := range parts {
		topic, _ := f.w.Engine().Topic(p.at.Topic)
		trend := f.w.Trend(g.ID, topic.ID, p.at.Partition)
		at, falls := trend.Since, trend.Grows
		if s, _ := f.silenceOf(&f.members[p.owner]); !falls || s != responsive {
			continue
		}
		if len(slow) == 0 || at < since {
			since = at
		}
		slow = append(slow, p.at)
		owner := 0
		for _, o := range parts {
			if o.owner == p.owner {
				owner++
			}
		}
		helps = helps || owner > 1
	}
	if len(slow) == 0 {
		return
	}
	ends := sim.Say("Process faster, add partitions, or spread the keys better. Another consumer would not help: a partition has one reader.")
	if helps {
		ends = sim.Say("Add a consumer to share the work, or process faster.")
	}
	f.add(Trouble{Kind: Behind, Since: since, Ends: ends, Why: "group " + g.Name,
		Text: sim.Say("{0} falls behind in {1}: records come faster than it reads them.", g.Name, f.places(slow))})
}

// checkIdle finds members without partitions. It reports them only if the group has more members than partitions,
// or a subscribed topic does not exist.
func (f *Finder) checkIdle(g *engine.GroupView, parts []part) {
	var who []string
	missing := ""
	for i := range f.members {
		m := &f.members[i]
		if slices.ContainsFunc(parts, func(p part) bool { return p.owner == i }) || m.AwaitingJoin || m.AwaitingSync || len(m.Target) > 0 {
			continue
		}
		if s, _ := f.silenceOf(m); s != responsive {
			continue
		}
		who = append(who, f.w.MemberName(m.ID))
		if c := f.w.MemberConsumer(m.ID); c != nil && missing == "" {
			missing = f.w.MissingTopic(c)
		}
	}
	if len(who) == 0 || missing == "" && len(parts) >= len(f.members) {
		return
	}
	names, one := MemberList(who), len(who) == 1
	t := Trouble{Kind: Idle, Why: "group " + g.Name, Ends: sim.Say("One more consumer would be idle, too. More partitions would give them work."),
		Since: f.since(func(h *sim.Happening) bool { return h.Event.Kind == protocol.KindAssigned && h.Group == g.Name })}
	reason := sim.Say("{0}, {1}", sim.Count(int64(len(parts)), "{0} partition", "{0} partitions"), sim.Count(int64(len(f.members)), "{0} member", "{0} members"))
	if missing != "" {
		reason, t.Ends = sim.Say("there is no topic {0}", missing), sim.Say("Create the topic, or subscribe to another one.")
	} else if len(parts) == 0 {
		reason, t.Ends = sim.Say("no subscribed topic was found"), sim.Say("Create the topic, or subscribe to another one.")
	}
	if t.Text = sim.Say("{0} have nothing to read: {1}.", names, reason); one {
		t.Text = sim.Say("{0} has nothing to read: {1}.", names, reason)
	}
	f.add(t)
}

// memberWhy returns the question about a member for package why. It quotes a name that contains spaces or quotes.
func memberWhy(group, name string) string {
	if strings.ContainsAny(name, ` "`) {
		name = sim.Quote(name)
	}
	return "member " + group + " " + name
}
