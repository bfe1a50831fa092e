package cluster

import (
	"slices"

	"partita/engine/kafka/config"
	"partita/engine/kafka/protocol"
)

// leaderReplica returns a broker's replica if that broker acts as the partition leader, and otherwise an error
// code. Broker 0 means the current leader.
func (e *Engine) leaderReplica(broker int32, p *partition) (*replica, protocol.Code) {
	r := p.rep.main
	if broker == 0 {
		if reg := p.rep.reg(); r.lead == nil || reg.leader != r.broker || !e.brokerAt(r.broker).isRunning() {
			switch b := e.brokerAt(reg.leader); {
			case b != nil && !b.isUp():
				return nil, protocol.NetworkException
			case b == nil || r.lead == nil:
				return nil, protocol.LeaderNotAvailable
			}
		}
		return r, protocol.None
	}
	r = p.rep.at(broker)
	if r == nil || r.lead == nil {
		if p.rep.regKnownTo(e.brokerAt(broker)) == nil {
			return nil, protocol.UnknownTopicOrPartition
		}
		return nil, protocol.NotLeaderOrFollower
	}
	return r, protocol.None
}

// fetchSource returns the replica from which a consumer's fetch reads. This is the leader, but it can be a
// follower if the client sends a leader epoch or a rack (KIP-392). The replica is nil for a partition without
// replication state.
func (e *Engine) fetchSource(broker int32, p *partition, f *protocol.FetchPart, rack string) (*replica, protocol.Code) {
	if p.rep != nil && broker != 0 && (rack != "" || f.CheckEpoch) {
		if r := p.rep.at(broker); r != nil && r.epoch >= 0 {
			return r, checkEpoch(f, r.epoch)
		}
	}
	return e.checkedLeader(broker, p, f)
}

// checkedLeader is like leaderReplica, but also checks the leader epoch that the client has sent. The replica is
// nil for a partition without replication state.
func (e *Engine) checkedLeader(broker int32, p *partition, f *protocol.FetchPart) (*replica, protocol.Code) {
	if p.rep == nil {
		if broker != 0 && broker != p.home {
			return nil, protocol.NotLeaderOrFollower
		}
		return nil, checkEpoch(f, 0)
	}
	r, code := e.leaderReplica(broker, p)
	if code == protocol.None {
		code = checkEpoch(f, r.epoch)
	}
	return r, code
}

// checkEpoch compares the leader epoch in a client's request with the broker's epoch, and returns an error code if
// they differ (KIP-320).
func checkEpoch(f *protocol.FetchPart, epoch int32) protocol.Code {
	switch {
	case f.CheckEpoch && f.LeaderEpoch < epoch:
		return protocol.FencedLeaderEpoch
	case f.CheckEpoch && f.LeaderEpoch > epoch:
		return protocol.UnknownLeaderEpoch
	}
	return protocol.None
}

// preferredReadReplica returns the follower from which a consumer in a rack should read (KIP-392,
// RackAwareReplicaSelector). Among the in-sync followers in that rack that have reached offset, it picks the
// follower with the highest log end offset. It returns 0 if the consumer should stay with the leader.
func (e *Engine) preferredReadReplica(p *partition, r *replica, rack string, offset protocol.Offset) int32 {
	if r.lead == nil || e.settings.Value[config.ReplicaSelector] == 0 || e.brokerAt(r.broker).rack == rack {
		return 0
	}
	best, leo := int32(0), protocol.Offset(-1)
	for i := range r.lead.followers {
		f := &r.lead.followers[i]
		b := e.brokerAt(f.broker)
		if b.rack == rack && !b.fenced && slices.Contains(r.lead.isr, b.id) && f.leo >= offset && f.leo > leo {
			best, leo = b.id, f.leo
		}
	}
	return best
}

// readReplica reads from the log of replica r, or from the partition's log if r is nil. The end offset must not be
// above the replica's high watermark.
func (p *partition) readReplica(r *replica, o, end protocol.Offset, limit int64) ([]byte, protocol.Offset) {
	if r != nil && r.tail != nil && o >= r.tail.Start {
		return r.tail.Read(o, end, limit)
	}
	return p.Log.Read(o, end, limit)
}

// addLeaderHint adds the current leader to a fetch response with a leadership error (KIP-951). It takes the leader
// from the broker's metadata.
func (e *Engine) addLeaderHint(broker int32, p *partition, part *protocol.FetchedPart) {
	if p.rep == nil {
		return
	}
	reg := p.rep.reg()
	if broker != 0 {
		reg = p.rep.regKnownTo(e.brokerAt(broker))
	}
	if reg != nil && reg.leader >= 0 && (part.Code == protocol.NotLeaderOrFollower || part.Code == protocol.FencedLeaderEpoch) {
		part.Leader, part.LeaderEpoch = reg.leader, reg.epoch
	}
}
