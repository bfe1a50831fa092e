package engine

import (
	"partita/engine/protocol"
	"partita/engine/size"
)

// cluster is the brokers, the links between them, and the controller with its metadata log:
// who lives, who leads, who is in sync. Each broker knows that log as far as it has heard
// (broker.applied). The replicas of a partition are the partition's own (see replication).
type cluster struct {
	brokers []broker      // by id from FirstBroker
	latency protocol.Time // one way, between brokers

	controller      int32 // -1: none now
	controllerEpoch int32
	electing        bool // a timer is set for the next election of a controller
	elections       uint64
	balancing       bool // a timer is set for the next look at preferred leaders

	metadata     []metadataRecord
	metadataBase uint64 // how many entries before metadata are not needed any more

	manual bool // followers fetch when a test says so
}

func newCluster(cfg *Config) cluster {
	n := min(max(cfg.Brokers, 1), MaxBrokers)
	c := cluster{brokers: make([]broker, n), latency: min(protocol.Time(cfg.LatencyMs), protocol.Forever), controller: protocol.FirstBroker}
	for i := range c.brokers {
		b := &c.brokers[i]
		b.id, b.heard, b.alive, b.believe, b.sent = protocol.FirstBroker+int32(i), -1, 1<<n-1, protocol.FirstBroker, -1
		if i < len(cfg.Racks) {
			b.rack = cfg.Racks[i]
		}
	}
	return c
}

func (c *cluster) unshare() {
	c.metadata = lent(c.metadata)
	c.brokers = append(c.brokers[:0:0], c.brokers...)
	for i := range c.brokers {
		b := &c.brokers[i]
		b.queued, b.late, b.unsaid = append(b.queued[:0:0], b.queued...), append(b.late[:0:0], b.late...), append(b.unsaid[:0:0], b.unsaid...)
	}
}

// heldEmpty is about what a partition without records takes, in bytes.
func (c *cluster) heldEmpty() int64 {
	if len(c.brokers) == 1 {
		return size.Partition
	}
	return size.Partition + size.Replica*int64(len(c.brokers))
}

func (c *cluster) holds() int64 {
	bytes := size.List(c.metadata)
	for i := range c.brokers {
		b := &c.brokers[i]
		bytes += size.List(b.late) + size.Entry*int64(len(b.unsaid))
		for j := range b.queued {
			bytes += sizeOf(b.queued[j].cmd)
		}
	}
	return bytes
}
