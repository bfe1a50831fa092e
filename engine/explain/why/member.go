package why

import (
	"slices"

	"partita/engine/base/texts"
	"partita/engine/client"
	"partita/engine/group"
	"partita/engine/kafka/protocol"
	"partita/engine/sim"
	"partita/engine/sim/history"
	"partita/engine/sim/ledger"
)

// explainGroup explains a group's state, coordinator, generation and lag, and the events that led to them.
func (q *query) explainGroup(name string) {
	g, ok := q.e.Group(name)
	if !ok && len(q.waits.Readers(name)) == 0 {
		q.bad = texts.Say("The {0} {1} does not exist now.", texts.Say("group"), name)
		return
	}
	members := q.e.Members(g.ID, nil)
	q.Title(texts.Say("group {0}", texts.Name(name)))
	if !ok {
		q.Sentence(texts.Say("The coordinator does not know this group. A group begins with its first member or its first commit."))
		q.explainGroupWaits(name)
		return
	}
	q.Fact(texts.Say("state"), g.State.String())
	q.Fact(texts.Say("protocol"), g.Kind.String())
	q.explainGroupWaits(name)
	q.Heading(texts.Say("Who coordinates it?"))
	hash := protocol.StringHash(name)
	if topic, ok := q.e.Topic(protocol.OffsetsTopic); ok {
		at := protocol.CoordinatorPartition(name, topic.Partitions)
		q.Formula(texts.Fill("abs({0}.hashCode() = {1}) % {2} = {3}", `"`+texts.Name(name)+`"`, itoa(hash), itoa(topic.Partitions), itoa(at)))
		if v, ok := q.e.Partition(topic.ID, protocol.Partition(at)); ok && v.Leader >= 0 {
			q.Sentence(texts.Say("The partition leader of {0} is its coordinator: broker {1}.", q.partitionName(topic.ID, protocol.Partition(at)), itoa(v.Leader)))
			q.FollowUp(texts.Say("broker {0}", itoa(v.Leader)), Question("broker", itoa(v.Leader)))
		}
	}
	q.Heading(texts.Say("Why is the generation {0}?", itoa(g.Generation)))
	switch {
	case g.Kind != protocol.GroupClassic:
		q.Sentence(texts.Say("It is the group epoch: it goes up whenever a member or a topic changes what is to be assigned. Each member then follows at its own pace."))
	default:
		q.Sentence(texts.Say("It goes up with each rebalance: whenever a member comes, goes, or changes its subscription, all join again."))
		q.brokerSettings(0, "group.initial.rebalance.delay.ms")
	}
	lag, partitions := int64(0), 0
	sum := ""
	for _, o := range q.e.Offsets(g.ID, nil) {
		t, _ := q.e.Topic(o.Topic)
		if _, ok := q.e.Partition(t.ID, o.Partition); ok {
			one := q.w.Ledger.Lag(g.Name, t.ID, o.Partition, o.Offset)
			lag += one
			if partitions++; partitions <= 12 {
				sum += " + " + itoa(one)
			}
		}
	}
	if sum != "" {
		q.Heading(texts.Say("Why is the lag {0}?", itoa(lag)))
		if partitions > 12 {
			sum += " + …"
		}
		q.Formula(texts.Say("{0} = {1}", sum[3:], itoa(lag)))
		q.Sentence(texts.Say("It is the sum over the partitions of high watermark − committed offset."))
	}
	for i := range members {
		who := q.w.Ledger.MemberName(members[i].ID)
		q.FollowUp(texts.Say("member {0}", who), Question("member", name, who))
	}
	if h := q.last(nil, func(o *history.Entry) bool {
		return o.What == history.ByCluster && o.Group == name && o.Event.Kind != protocol.KindDenied && o.Event.Kind != protocol.KindAssigned
	}); h != nil {
		q.Heading(texts.Say("How did it come to this?"))
		q.chain(h)
	}
}

// explainMember explains a member's assignment and state. It also handles a consumer that is no longer in the
// group.
func (q *query) explainMember(groupName, name string) {
	g, known := q.e.Group(groupName)
	var m *group.MemberView
	members := q.e.Members(g.ID, nil)
	for i := range members {
		if known && (q.w.Ledger.MemberName(members[i].ID) == name || members[i].ClientID == name || members[i].Name == name) {
			m = &members[i]
		}
	}
	c := q.w.Consumer(name)
	if m == nil && (c == nil || c.Group != groupName) {
		q.bad = texts.Say("No member is called {0} in {1} now.", name, groupName)
		return
	}
	q.Title(texts.Say("member {0}", name))
	reader := name
	if m != nil && c == nil {
		reader = q.w.Ledger.MemberName(m.ID) // the question can name the client id or the member id
	}
	if r := q.waits.Reader(groupName, reader); r != nil {
		q.explainReaders(texts.Say("Why does it get no record now?"), r)
	}
	silent := c != nil && (c.State() == sim.Crashed || c.State() == sim.Frozen)
	if m == nil || silent {
		q.explainTakeover(q.lastStop(groupName, name))
	}
	if m == nil {
		q.Heading(texts.Say("Why is it not in the group?"))
		if cfg := c.Config(); cfg.Assigned != nil {
			q.Sentence(texts.Say("It never asked to join: it chose its partitions by hand, with assign(). So it needs no heartbeats, nothing is taken from it or given to others when it ends, and it may commit only while the group has no members."))
		} else {
			q.explainNonMember(c)
		}
	} else {
		q.explainAssignment(&g, members, m, silent)
		q.explainDeadlines(g.Kind, m, c)
	}
	if c != nil {
		q.explainBlocked(c)
	}
	switch {
	case c == nil:
	case m == nil && c.Config().Assigned != nil:
		q.consumerSettings(c, "enable.auto.commit", "auto.offset.reset")
	default:
		q.consumerSettings(c, "session.timeout.ms", "heartbeat.interval.ms", "max.poll.interval.ms", "max.poll.records",
			"partition.assignment.strategy", "group.protocol", "group.instance.id")
	}
	q.FollowUp(texts.Say("group {0}", texts.Name(groupName)), Question("group", groupName))
	h := q.last(nil, func(o *history.Entry) bool {
		return o.Who == name && o.Group == groupName && o.What != history.ByLine && o.What != history.Breached && (m != nil || o.What != history.ByCluster || o.Event.Kind != protocol.KindRebalance)
	})
	if h == nil {
		h = q.findLine(nil, name)
	}
	if h != nil {
		q.Heading(texts.Say("How did it come to this?"))
		q.chain(h)
	}
}

// explainNonMember explains why a simulated consumer is not a member of its group.
func (q *query) explainNonMember(c *sim.Consumer) {
	view := c.View()
	switch s := c.State(); {
	case s == sim.Crashed:
		q.Sentence(texts.Say("It crashed without leaving the group, and its session timed out."))
	case s == sim.Frozen:
		q.Sentence(texts.Say("It is frozen: no heartbeat came for session.timeout.ms, and the coordinator took it out."))
	case q.w.Ledger.EvictedBy(c.Name) == ledger.SessionTimeout && (view.State == client.OutOfGroup || view.State == client.Stable):
		q.Sentence(texts.Say("No heartbeat arrived for session.timeout.ms, and the coordinator removed the member."))
	case view.State == client.OutOfGroup:
		q.Sentence(texts.Say("It did not poll for max.poll.interval.ms, and left by itself. Its heartbeats went on all the time: they are another thread's."))
		if cfg := c.Config(); cfg.App.ProcessMs*cfg.MaxPollRecords <= cfg.MaxPollIntervalMs {
			// Omit the formula: processing is fast enough, so the cause is that the application stopped polling.
			break
		}
		q.Formula(texts.Say("time to process {0} ms × max.poll.records {1} > max.poll.interval.ms {2}", itoa(c.Config().App.ProcessMs), itoa(c.Config().MaxPollRecords), itoa(c.Config().MaxPollIntervalMs)))
	case view.State == client.Fenced:
		q.Sentence(texts.Say("Another process uses its group.instance.id: the newer one wins."))
	case view.State == client.Failed:
		q.Sentence(texts.Say("poll threw an error, and it ended: {0}.", view.Fatal.String()))
	case view.State == client.Closed || view.State == client.Closing:
		q.Sentence(texts.Say("It left."))
	default:
		q.Sentence(texts.Say("It has asked to join, and is not in the group yet."))
	}
}

// explainAssignment explains how the assignor computed one member's partitions, or why the member has none. The
// parameter silent is true if the member has crashed or frozen and will not rejoin.
func (q *query) explainAssignment(g *group.View, members []group.MemberView, m *group.MemberView, silent bool) {
	own, total := 0, 0
	list := ""
	var topics []string
	for i := range members {
		for _, t := range q.w.Ledger.Assigned(members[i].Assignment) {
			total += len(t.Partitions)
			if !slices.Contains(topics, t.Topic) {
				topics = append(topics, t.Topic)
			}
			for _, p := range t.Partitions {
				if members[i].ID == m.ID {
					own++
					list = addListed(list, protocol.TopicPartition{Topic: t.Topic, Partition: protocol.Partition(p)}.String())
				}
			}
		}
	}
	if g.Kind == protocol.GroupShare { // several members may read one partition
		total = 0
		for _, name := range topics {
			t, _ := q.e.Topic(name)
			total += int(t.Partitions)
		}
	}
	switch {
	case silent && g.State == protocol.GroupPreparingRebalance:
		q.Heading(texts.Say("Why does the group wait for it?"))
		q.Sentence(texts.Say("The group rebalances, and this member does not join again. The coordinator counts on it until its session runs out: so long the others wait."))
		return
	case m.AwaitingJoin || m.AwaitingSync || g.State == protocol.GroupPreparingRebalance || g.State == protocol.GroupCompletingRebalance,
		own == 0 && (total == 0 || q.w.MissingTopic(q.e.SubscribedTopics(g.ID, m.Name)) != "" || g.Kind != protocol.GroupClassic && g.AssignmentEpoch < g.Generation):
		return // no assignment can be explained, and package wait has said why
	case own == 0:
		q.Heading(texts.Say("Why is it idle?"))
		if total < len(members) {
			q.Formula(texts.Say("{0} partitions < {1} members", itoa(total), itoa(len(members))))
		}
	default:
		q.Heading(texts.Say("Why does it have {0}?", list[2:]))
	}
	rank, n := q.rank(members, m)
	switch assignor := g.Protocol; {
	case g.Kind == protocol.GroupClassic && assignor == "range":
		for _, name := range topics {
			t, _ := q.e.Topic(name)
			q.explainRange(name, t.Partitions, rank, n, m)
		}
		q.Sentence(texts.Say("range divides each topic by itself: members in the order of their ids get one run each, and the first ones the remainder. With several topics the first members get more of all."))
	case assignor == "roundrobin":
		series := itoa(rank) + ", " + itoa(rank) + " + " + itoa(n) + ", " + itoa(rank) + " + 2 × " + itoa(n) + " …"
		q.Formula(texts.Say("it is number {0} of {1}: partitions {2} of {3}, counted from 0", itoa(rank), itoa(n), series, itoa(total)))
		q.Sentence(texts.Say("roundrobin deals all partitions out one by one, over the members in the order of their ids."))
	default:
		q.explainShare(total, n, g.Kind == protocol.GroupShare)
		if g.Kind == protocol.GroupShare {
			q.Sentence(texts.Say("The coordinator assigns (KIP-932). Several members may read one partition: each record goes to one of them. The group epoch is {0} and this member's epoch is {1}.", itoa(g.Generation), itoa(m.Epoch)))
		} else if g.Kind != protocol.GroupClassic {
			q.Sentence(texts.Say("The coordinator assigns (KIP-848): evenly, and everybody keeps what they had as far as that is even. Its group epoch is {0} and this member's epoch is {1}.", itoa(g.Generation), itoa(m.Epoch)))
		} else {
			q.Sentence(texts.Say("{0} divides evenly, and everybody keeps what they had as far as that is even.", g.Protocol))
		}
	}
}

// explainShare writes how many partitions each of n members gets. For a share group with more members than
// partitions, it writes how many members read each partition.
func (q *query) explainShare(partitions, n int, shared bool) {
	switch {
	case n == 1:
		q.Sentence(texts.Say("It is the only member of its group, and gets all partitions."))
	case shared && partitions < n:
		q.Formula(texts.Say("members {0} / partitions {1}: up to {2} for each partition", itoa(n), itoa(partitions), itoa((n+partitions-1)/max(1, partitions))))
	case partitions%n == 0:
		q.Formula(texts.Say("{0} partitions / {1} members: {2} each", itoa(partitions), itoa(n), itoa(partitions/n)))
	default:
		q.Formula(texts.Say("{0} partitions / {1} members: {2} to {3} each", itoa(partitions), itoa(n), itoa(partitions/n), itoa(partitions/n+1)))
	}
}

// explainRange explains how the range assignor splits one topic, and which partitions the member gets.
func (q *query) explainRange(topic string, partitions int32, rank, n int, m *group.MemberView) {
	each, extra := int(partitions)/n, int(partitions)%n
	first := rank*each + min(rank, extra)
	count := each
	if rank < extra {
		count++
	}
	q.Formula(texts.Say("{0}: {1} / {2} = {3} each, and the first {4} get one more", topic, itoa(partitions), itoa(n), itoa(each), itoa(extra)))
	text := "none"
	if count > 0 {
		text = itoa(first) + "–" + itoa(first+count-1)
		if count == 1 {
			text = itoa(first)
		}
	}
	q.Formula(texts.Say("it is number {0} from 0: {1} × {2} + {3} = {4}, so it gets {5}", itoa(rank), itoa(rank), itoa(each), itoa(min(rank, extra)), itoa(first), text))
	for _, t := range q.w.Ledger.Assigned(m.Assignment) {
		if t.Topic == topic && (len(t.Partitions) != count || count > 0 && int(t.Partitions[0]) != first) {
			q.Sentence(texts.Say("It has other partitions now. Members or partitions have changed since the assignment, racks were used, or some members do not subscribe to the topic."))
		}
	}
}

// rank returns a member's index in the order that assignors use, and the number of members. Static members are
// first, sorted by instance id. The other members follow, sorted by member id.
func (q *query) rank(members []group.MemberView, m *group.MemberView) (rank, n int) {
	for i := range members {
		o := &members[i]
		before := (o.Instance != "") && (m.Instance == "" || o.Instance < m.Instance)
		if o.Instance == m.Instance && o.Name < m.Name {
			before = true
		}
		if before {
			rank++
		}
	}
	return rank, len(members)
}

// sessionSetting returns the name of the setting for a member's session timeout. It is a client setting in the
// classic protocol, and a group setting in the other protocols.
func sessionSetting(kind protocol.GroupKind, modern bool) string {
	switch {
	case !modern:
		return "session.timeout.ms"
	case kind == protocol.GroupShare:
		return "share.session.timeout.ms"
	}
	return "consumer.session.timeout.ms"
}

// explainDeadlines explains a member's two deadlines: the session timeout and max.poll.interval.ms.
func (q *query) explainDeadlines(kind protocol.GroupKind, m *group.MemberView, c *sim.Consumer) {
	now := q.w.Now()
	if m.Deadline > 0 && !m.AwaitingJoin {
		q.Heading(texts.Say("When would the coordinator give up on it?"))
		last := m.Deadline - protocol.Time(m.SessionTimeoutMs)
		q.Formula(texts.Say("last heartbeat {0} + {1} {2} = {3}: {4} ms from now", moment(last), sessionSetting(kind, m.Modern), itoa(m.SessionTimeoutMs), moment(m.Deadline), itoa(max(m.Deadline-now, 0))))
	}
	if c == nil {
		q.Sentence(texts.Say("It is run from elsewhere: only what it tells the coordinator is known here."))
		return
	}
	view := c.View()
	if view.PollDeadline > 0 && c.State() == sim.Running {
		q.Formula(texts.Say("last poll {0} + max.poll.interval.ms {1} = {2}: {3} ms from now", moment(view.PollDeadline-protocol.Time(c.Config().MaxPollIntervalMs)), itoa(c.Config().MaxPollIntervalMs), moment(view.PollDeadline), itoa(max(view.PollDeadline-now, 0))))
		q.Formula(texts.Say("{0} records in hand × {1} ms each = {2} ms until the next poll", itoa(view.InHand), itoa(c.Config().App.ProcessMs), itoa(int64(view.InHand)*c.Config().App.ProcessMs)))
	}
	switch c.State() {
	case sim.Frozen:
		q.Sentence(texts.Say("It is frozen: no heartbeat leaves it. If the session runs out first, it is taken out of the group."))
	case sim.Crashed:
		q.Sentence(texts.Say("It crashed without leaving the group: nobody reads its partitions until its session times out."))
	}
	if !view.Polling && c.State() == sim.Running {
		q.Sentence(texts.Say("Its application does not poll, and its heartbeats go on: only max.poll.interval.ms finds out."))
	}
}
