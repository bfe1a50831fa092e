package diagnosis

import (
	"slices"
	"strings"

	"partita/engine/base/lists"
	"partita/engine/client"
	"partita/engine/group"
	"partita/engine/kafka/protocol"
	"partita/engine/sim"
	"partita/engine/sim/rebalance"
)

// observeGroups adds the groups that the coordinators know. It also adds groups that simulated consumers are
// configured for but have not joined yet.
func (o *Observer) observeGroups() {
	outside := map[string][]*sim.Consumer{} // the simulated consumers of each group that are not members now
	for _, c := range o.w.Consumers() {
		if id, in := c.Member(); !in || o.w.Ledger.Outlived(id) {
			outside[c.Group] = append(outside[c.Group], c)
		}
	}
	o.w.Engine().Groups(func(v group.View) bool {
		o.observeGroup(&v, outside[v.Name])
		delete(outside, v.Name)
		return true
	})
	for _, c := range o.w.Consumers() {
		if list := outside[c.Group]; list != nil {
			o.observeGroup(&group.View{Name: c.Group}, list)
			delete(outside, c.Group)
		}
	}
}

func (o *Observer) observeGroup(v *group.View, outside []*sim.Consumer) {
	c, since := &o.cluster, o.w.Ledger.GroupStartTimes(v.ID)
	c.Groups = slices.Grow(c.Groups, 1)[:len(c.Groups)+1] // the element may hold buffers from the last call
	g := &c.Groups[len(c.Groups)-1]
	*g = Group{Name: v.Name, Share: v.Kind == protocol.GroupShare,
		Cooperative: strings.HasPrefix(v.Protocol, "cooperative"), Since: since.Phase, Retired: !since.Expired, Members: g.Members[:0], Progress: g.Progress[:0]}
	switch v.State {
	case protocol.GroupPreparingRebalance:
		g.Phase = Joining
	case protocol.GroupCompletingRebalance:
		g.Phase = Syncing
	}
	o.members = o.w.Engine().Members(v.ID, o.members[:0])
	for i := range o.members {
		g.Members = append(g.Members, o.observeMember(g, v, &o.members[i]))
	}
	for _, consumer := range outside {
		m := Member{Name: consumer.Name}
		o.observeConsumer(&m, consumer)
		g.Members = append(g.Members, m)
	}
	o.observeCoordinator(g)
	o.observeProgress(g, v.ID, outside)
}

func (o *Observer) observeMember(g *Group, group *group.View, v *group.MemberView) Member {
	m := Member{ID: v.Name, Name: o.w.Ledger.MemberName(v.ID), Session: v.Deadline, RebalanceMs: int64(v.RebalanceTimeoutMs),
		Late:    g.Phase == Joining && !v.AwaitingJoin || g.Phase == Syncing && v.ID == group.Leader && !v.AwaitingSync,
		Expects: len(v.Target) > 0 || v.Modern && group.AssignmentEpoch < group.Generation}
	// The members of other protocols, such as the workers of Kafka Connect, share work that is not partitions.
	m.Expects = m.Expects || !v.Modern && group.ProtocolType != "consumer"
	for _, t := range v.Revoking {
		for _, p := range t.Partitions {
			m.Revoking = append(m.Revoking, protocol.TopicPartition{Topic: o.w.Engine().TopicName(t.Topic), Partition: p})
		}
	}
	switch c := o.w.MemberConsumer(v.ID); {
	case c != nil:
		if o.observeConsumer(&m, c); o.w.Ledger.Outlived(v.ID) {
			m.State, m.Since = MemberReplaced, c.Since()
		}
	case lists.Has(o.w.FrozenClients(), func(out sim.FrozenClient) bool { return out.Member == v.Name }):
		m.State, m.Since = MemberFrozen, lastHeartbeat(v)
	case MissesHeartbeats(v, o.w.Now()):
		m.State, m.Since = MemberUnheard, lastHeartbeat(v)
	}
	if h := o.w.Ledger.GroupHistory(group.Name); h != nil && m.App == nil && v.Instance == "" {
		if who := h.Consumer(m.Name); who != nil && who.State == rebalance.Busy {
			m.Leaves = who.Since.Plus(protocol.Time(m.RebalanceMs))
		}
	}
	return m
}

// observeConsumer adds the state of a simulated consumer's process to its member.
func (o *Observer) observeConsumer(m *Member, c *sim.Consumer) {
	cfg, view, overruns := c.ProcessConfig(), c.View(), c.Overruns()
	o.apps = append(o.apps, App{Settings: c.Settings, Assigns: cfg.Assigned != nil, ReadCommitted: cfg.ReadCommitted,
		Static: cfg.GroupInstanceID != "", Deployed: cfg.App.DeployMs > 0 && !cfg.App.DeployCloses, ProcessMs: cfg.App.ProcessMs, Threads: cfg.App.Threads,
		Modern: cfg.GroupProtocol == "consumer", MaxPollRecords: cfg.MaxPollRecords, MaxPollMs: cfg.MaxPollIntervalMs,
		Overruns: overruns.Count, OverrunSince: overruns.First, OverrunBatch: overruns.Records})
	app := &o.apps[len(o.apps)-1]
	app.Seeks, app.Transactional = cfg.App.Seeks, cfg.App.ExactlyOnce
	app.User, m.Topics, m.MissingTopic = c.User(), cfg.Topics, o.w.MissingTopic(cfg.Topics)
	for i := 0; i < len(cfg.Topics) && len(view.Partitions) == 0; i++ {
		right := protocol.ACL{Resource: protocol.OnTopic, Name: cfg.Topics[i], Principal: app.User, Host: strings.TrimPrefix(cfg.Host, "/"), Operation: protocol.OpDescribe}
		if !o.w.Engine().Allows(&right) {
			app.DeniedTopic = right.Name
		}
	}
	if view.PollDeadline > 0 {
		app.Polled = view.PollDeadline - protocol.Time(cfg.MaxPollIntervalMs)
	}
	if view.InHand > 0 {
		app.Batch = c.Batch()
	}
	if overruns.Count > 0 {
		app.Repeated = o.w.Ledger.Tally(c.Group).Duplicates - overruns.Duplicates
	}
	m.App, m.Since = app, c.Since()
	switch state := c.State(); {
	case state == sim.Crashed:
		m.State = MemberCrashed
	case state == sim.Frozen:
		m.State = MemberFrozen
	case view.State == client.Failed || view.State == client.Fenced:
		m.State, m.Error = MemberFailed, view.Fatal
	case state == sim.Left:
		m.State = MemberClosed
	case !view.Polling:
		m.State, m.Since = MemberHung, max(app.Polled, c.Since())
	}
}

// A member counts as silent when it has missed more than maxMissedHeartbeats heartbeats and more than hiccupMs have passed.
// hiccupMs allows for a short network outage.
const (
	maxMissedHeartbeats = 3
	hiccupMs            = 2000
)

// MissesHeartbeats reports whether several heartbeats of a member are overdue. For a member with a short heartbeat
// interval, this is true long before the session times out.
func MissesHeartbeats(m *group.MemberView, now protocol.Time) bool {
	// A member sends no heartbeats while it waits for a JoinGroup or SyncGroup response.
	if m.Deadline <= 0 || m.AwaitingJoin || m.AwaitingSync {
		return false
	}
	// According to Kafka's documentation of heartbeat.interval.ms, a member sends at least three heartbeats per
	// session timeout.
	maximum := int64(m.SessionTimeoutMs) * 2 / 3
	if m.HeartbeatMs > 0 {
		maximum = min(maximum, max(hiccupMs, maxMissedHeartbeats*int64(m.HeartbeatMs)))
	}
	return int64(now-lastHeartbeat(m)) > maximum
}

// lastHeartbeat returns the time when the coordinator last renewed a member's session.
func lastHeartbeat(m *group.MemberView) protocol.Time {
	return m.Deadline - protocol.Time(m.SessionTimeoutMs)
}
