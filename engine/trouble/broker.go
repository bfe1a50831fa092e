package trouble

import (
	"slices"

	"partita/engine"
	"partita/engine/protocol"
	"partita/engine/sim"
)

// checkCluster finds the problems of brokers and partitions.
func (f *Finder) checkCluster() {
	e := f.w.Engine()
	f.brokers = e.Brokers(f.brokers[:0])
	c := Cluster{Several: f.several}
	e.Topics(func(t engine.TopicView) bool {
		if !t.Internal {
			for p := range protocol.Partition(t.Partitions) {
				f.checkPartition(&c, &t, p)
			}
		}
		return true
	})
	for i := range f.brokers {
		if b := &f.brokers[i]; !f.isRunning(b.ID) {
			c.Down.Add(protocol.TopicPartition{}, f.sinceBroker(b.ID), b.ID)
			if b.DiskFull {
				c.Full = b.ID
			}
		} else if b.SlowMs >= SlowMs {
			c.Slow.Add(protocol.TopicPartition{}, f.sinceChange(b.ID, protocol.BrokerSlowed), b.ID)
		}
	}
	f.checkNetwork(&c)
	f.found = c.Troubles(f.found)
}

// checkNetwork finds cut network links between running brokers.
func (f *Finder) checkNetwork(c *Cluster) {
	apart := map[int32]int{} // the number of cut links of each broker
	cuts := 0
	for i := range f.brokers {
		for _, to := range f.brokers[i].Cut {
			if from := f.brokers[i].ID; f.isRunning(from) && f.isRunning(to) {
				cuts++
				apart[from]++
				apart[to]++
				since := f.since(func(h *sim.Happening) bool {
					return h.Event.Kind == protocol.KindLinkChanged && h.Event.Offset == protocol.Offset(from) && h.Event.End == protocol.Offset(to)
				})
				c.Cut.Add(protocol.TopicPartition{}, since, from, to)
			}
		}
	}
	for i := range f.brokers {
		if id := f.brokers[i].ID; cuts > 0 && apart[id] == cuts && len(c.Cut.Brokers) > 2 {
			c.Apart = id
		}
	}
}

// checkPartition adds the problems of one partition to c.
func (f *Finder) checkPartition(c *Cluster, t *engine.TopicView, p protocol.Partition) {
	part, _ := f.w.Engine().Partition(t.ID, p)
	at := protocol.TopicPartition{Topic: t.Name, Partition: p}
	least := min(t.MinISR, int64(part.Replicas)) // as in Kafka's Partition.effectiveMinIsr
	switch {
	case part.Leader < 0:
		c.NoHeir = c.NoHeir || !f.awaitsReplica(t.ID, p)
		c.Gone.Add(at, f.sinceOf(protocol.KindLeaderChanged, t.ID, p), f.stoppedReplicas(t.ID, p, true)...)
	case !f.isRunning(part.Leader):
		c.Led.Add(at, f.sinceBroker(part.Leader), part.Leader)
	case int64(part.InSync) < least:
		c.UnderMinISR.Add(at, f.sinceOf(protocol.KindISRChanged, t.ID, p), f.stoppedReplicas(t.ID, p, false)...)
		c.MinISR, c.InSync = least, int64(part.InSync)
	}
	if part.InSync == part.Replicas {
		return
	}
	missing := false
	for _, r := range f.w.Engine().Replicas(t.ID, p, nil) {
		switch {
		case r.Adding && !r.InSync:
			if since := f.sinceOf(protocol.KindReassignment, t.ID, p); f.w.Now()-since >= patienceMs {
				c.Moving.Add(at, since, r.Broker)
			}
		case !f.isRunning(r.Broker):
			missing = true
		case !r.InSync && part.Leader >= 0:
			since := max(f.sinceOf(protocol.KindISRChanged, t.ID, p), f.unfencedAt(r.Broker))
			if f.w.Now()-since >= patienceMs {
				c.Late.Add(at, since, r.Broker)
			}
		}
	}
	if missing {
		c.Missing++
	}
}

func (f *Finder) isRunning(broker int32) bool {
	i := slices.IndexFunc(f.brokers, func(b engine.BrokerView) bool { return b.ID == broker })
	return i >= 0 && (f.brokers[i].State == engine.BrokerRunning || f.brokers[i].State == engine.BrokerShutdown)
}

// awaitsReplica reports whether a leaderless partition will get a leader when one of its replicas returns.
func (f *Finder) awaitsReplica(id protocol.TopicID, p protocol.Partition) bool {
	return slices.ContainsFunc(f.w.Engine().Replicas(id, p, nil), func(r engine.ReplicaView) bool { return r.Awaited })
}

// stoppedReplicas returns the brokers that host a replica of the partition and are not running. If toLead is true,
// it returns only brokers that can become the leader when they return.
func (f *Finder) stoppedReplicas(id protocol.TopicID, p protocol.Partition, toLead bool) (list []int32) {
	for _, r := range f.w.Engine().Replicas(id, p, nil) {
		if !f.isRunning(r.Broker) && (r.Awaited || !toLead) {
			list = append(list, r.Broker)
		}
	}
	return list
}

func (f *Finder) sinceOf(kind protocol.Kind, id protocol.TopicID, p protocol.Partition) protocol.Time {
	return f.since(func(h *sim.Happening) bool {
		return h.Event.Kind == kind && h.Event.Topic == id && h.Event.Partition == p
	})
}

func (f *Finder) sinceBroker(id int32) protocol.Time {
	return f.sinceChange(id, protocol.BrokerStopped, protocol.BrokerCrashed, protocol.BrokerPaused)
}

// unfencedAt returns the time when a broker was last unfenced.
func (f *Finder) unfencedAt(id int32) protocol.Time {
	return f.sinceChange(id, protocol.BrokerUnfenced)
}

func (f *Finder) sinceChange(id int32, to ...protocol.BrokerChange) protocol.Time {
	return f.since(func(h *sim.Happening) bool {
		return h.Event.Kind == protocol.KindBrokerChanged && h.Event.Aux == int64(id) && slices.Contains(to, protocol.BrokerChange(h.Event.Epoch))
	})
}
