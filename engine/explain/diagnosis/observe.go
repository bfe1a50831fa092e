package diagnosis

import (
	"slices"

	"partita/engine/base/lists"
	"partita/engine/base/texts"
	"partita/engine/client"
	"partita/engine/cluster"
	"partita/engine/group"
	"partita/engine/kafka/protocol"
	"partita/engine/sim"
)

// Observer fills a Cluster from a sim.World, which runs in virtual or in real time. It reuses its buffers between
// calls.
type Observer struct {
	// SkipTraffic leaves out the rates and the keys of partitions, which take most of the time. The diagnosis then
	// cannot tell a hot key from a group that is too slow.
	SkipTraffic bool

	w       *sim.World
	cluster Cluster

	brokers  []cluster.BrokerView
	replicas []cluster.ReplicaView
	members  []group.MemberView
	offsets  []protocol.FetchedOffset
	shares   []group.SharePartitionView
	apps     []App // the backing array that each Member.App points into

	// The following maps describe the group that is being observed.
	places     map[protocol.TopicPartition]int             // the index of each partition in Group.Progress
	assignedAt map[protocol.TopicPartition]protocol.Offset // the high watermark when a partition got its owner
	index      map[protocol.MemberID]int                   // the index of each member in Group.Members
}

// Of observes a simulated cluster and returns its diagnosis.
func Of(w *sim.World) Report { return Diagnose(new(Observer).Observe(w)) }

// Observe returns the facts about a world. They are valid until the next call.
func (o *Observer) Observe(w *sim.World) *Cluster {
	c := &o.cluster
	o.w = w
	*c = Cluster{Now: w.Now(), Live: w.Config().LiveID != 0,
		Brokers: c.Brokers[:0], Topics: c.Topics[:0], Partitions: c.Partitions[:0], Groups: c.Groups[:0], Producers: c.Producers[:0]}
	o.apps = slices.Grow(o.apps[:0], len(w.Consumers()))
	c.MissingTopics = w.Engine().MissingInternalTopics()
	o.observeLimits()
	healthy := o.observeBrokers() && len(c.Links) == 0
	w.Engine().Topics(func(t cluster.TopicView) bool {
		since := w.Ledger.TopicStartTimes(t.ID)
		topic := Topic{Name: t.Name, Partitions: t.Partitions, Internal: t.Internal, RetentionMs: t.RetentionMs, LimitsBytes: t.RetentionBytes >= 0,
			Trims: since.Trimmed > since.Configured, Empty: !t.Internal, Replaced: since.Replaced, Created: since.Created, number: t.ID}
		for p := protocol.Partition(0); !t.Internal && int32(p) < t.Partitions; p++ {
			v, _ := w.Engine().Partition(t.ID, p)
			if v.LogEnd > 0 {
				topic.Empty, topic.LastWrite = false, max(1, t.LastWrite)
			}
			if !healthy || v.Leader < 0 || v.InSync < v.Replicas {
				o.observePartition(&t, p, &v)
			}
		}
		c.Topics = append(c.Topics, topic)
		return true
	})
	o.observeGroups()
	o.observeProducers()
	return c
}

// observeBrokers adds the brokers, and reports whether all of them are healthy.
func (o *Observer) observeBrokers() (healthy bool) {
	healthy = true
	o.brokers = o.w.Engine().Brokers(o.brokers[:0])
	for i := range o.brokers {
		v := &o.brokers[i]
		since := o.w.StartTimes.Broker(v.ID)
		b := Broker{ID: v.ID, Since: since.State, DiskFull: v.DiskFull,
			DelayMs: v.SlowMs, SlowSince: since.Slow, CutFrom: v.Cut, CutSince: since.Cut}
		switch v.State {
		case cluster.BrokerDown:
			b.State = BrokerDown
		case cluster.BrokerSuspended:
			b.State = BrokerFrozen
		}
		healthy = healthy && b.State == BrokerRunning && b.DelayMs < SlowMs && len(b.CutFrom) == 0
		o.cluster.Brokers = append(o.cluster.Brokers, b)
	}
	return healthy
}

func (o *Observer) observePartition(t *cluster.TopicView, index protocol.Partition, v *cluster.PartitionView) {
	since := o.w.Ledger.PartitionStartTimes(t.ID, index)
	p := Partition{TopicPartition: protocol.TopicPartition{Topic: t.Name, Partition: index}, Leader: v.Leader, MinISR: int32(t.MinISR),
		Unreadable:  int64(v.LogEnd - v.HighWatermark),
		LeaderSince: since.Leader, ISRSince: since.ISR, MovingSince: since.Reassignment}
	o.replicas = o.w.Engine().Replicas(t.ID, index, o.replicas[:0])
	p.Replicas = make([]Replica, 0, len(o.replicas))
	for i := range o.replicas {
		r := &o.replicas[i]
		p.Replicas = append(p.Replicas, Replica{Broker: r.Broker, InSync: r.InSync, Awaited: r.Awaited, Adding: r.Adding})
		p.Moving = p.Moving || r.Adding && !r.InSync
	}
	o.cluster.Partitions = append(o.cluster.Partitions, p)
}

// observeCoordinator sets a group's coordinator. If the group's partition of __consumer_offsets cannot accept
// commits, it adds that partition to the Cluster. Other problems of internal partitions are left out, because the
// user's topics show the same problems.
func (o *Observer) observeCoordinator(g *Group) {
	t, ok := o.w.Engine().Topic(protocol.OffsetsTopic)
	if !ok {
		return
	}
	g.Coordinator = protocol.Partition(protocol.CoordinatorPartition(g.Name, t.Partitions))
	v, _ := o.w.Engine().Partition(t.ID, g.Coordinator)
	g.Broker = v.Leader
	led := lists.Has(o.cluster.Brokers, func(b Broker) bool { return b.ID == v.Leader && b.State == BrokerRunning })
	if led && !v.IsUnderMinISR(t.MinISR) || len(g.Members) == 0 {
		return
	}
	if !lists.Has(o.cluster.Partitions, func(p Partition) bool { return p.Topic == t.Name && p.Partition == g.Coordinator }) {
		o.observePartition(&t, g.Coordinator, &v)
	}
}

func (o *Observer) observeProducers() {
	for _, p := range o.w.Producers() {
		cfg, gen := p.Config(), p.Generator()
		code, since := p.Rejection()
		state := p.View().State
		o.cluster.Producers = append(o.cluster.Producers, Producer{Name: p.Name, Topic: gen.Topic, Keys: gen.Keys, Rate: gen.Rate, AcksAll: cfg.Acks < 0,
			Running: p.State() == sim.Running, TransactionalID: cfg.TransactionalID, Commits: gen.PerTxn > 0,
			Ending: state == client.Committing || state == client.Aborting, FencedBy: o.successorOf(p), Error: code, Since: since})
	}
}

// successorOf returns the name of the producer that has fenced p, or "". That producer has a newer epoch for the
// same transactional id. p itself notices the fencing only with its next request.
func (o *Observer) successorOf(p *sim.Producer) string {
	id := p.Config().TransactionalID
	for _, other := range o.w.Producers() {
		if id == "" || other.Config().TransactionalID != id {
			continue
		}
		if old, v := p.View(), other.View(); old.ProducerID >= 0 && v.ProducerID == old.ProducerID && v.Epoch > old.Epoch {
			return other.Name
		}
	}
	return ""
}

// observeLimits adds the faulty networks of clients, and the quotas that throttle them.
func (o *Observer) observeLimits() {
	c := &o.cluster
	for _, f := range o.w.FaultsNow() {
		cut, lossy := f.Cut != [2]bool{}, false
		for _, way := range f.Faults {
			lossy = lossy || way.Drop > 0 || way.Delay > 0 && way.DelayMs >= SlowMs
		}
		if cut || lossy {
			c.Links = append(c.Links, Link{Client: f.Client, Broker: f.Broker, Cut: cut, Since: f.Since})
		}
	}
	for _, t := range o.w.StartTimes.Throttles(o.w.Now()) {
		rule, client, ok := o.w.Engine().QuotaOf(t.Session, t.Key)
		if client == "" && o.w.Called != nil {
			// The brokers know no client id for a browser tab, so use the tab's name.
			client = o.w.Called(t.Session)
		}
		if ok && client != "" {
			c.Quotas = append(c.Quotas, Quota{Client: texts.ClientName(client), Rule: rule, Since: t.Since})
		}
	}
}
