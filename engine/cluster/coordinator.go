package cluster

import (
	"partita/engine/kafka/config"
	"partita/engine/kafka/protocol"
)

// coordinatorFor returns the coordinator of a group or transactional id. The error code is None if the given
// broker can serve as that coordinator now.
func (e *Engine) coordinatorFor(broker int32, key string, transactional bool) (int32, protocol.Code) {
	t := e.coordinatorTopic(transactional)
	p := t.partitions[protocol.CoordinatorPartition(key, int32(len(t.partitions)))]
	if p.rep == nil {
		if broker != 0 && broker != p.home {
			return p.home, protocol.NotCoordinator
		}
		return p.home, protocol.None
	}
	reg := p.rep.reg()
	if b := e.brokerAt(broker); b != nil {
		if reg = p.rep.regKnownTo(b); reg == nil {
			return -1, protocol.CoordinatorNotAvailable
		}
	}
	r, code := e.leaderReplica(broker, p)
	switch code {
	case protocol.None:
		if r != p.rep.main {
			code = protocol.NotCoordinator // this broker is a stale leader: another broker has taken over
		}
	case protocol.NotLeaderOrFollower, protocol.UnknownTopicOrPartition:
		code = protocol.NotCoordinator
	case protocol.LeaderNotAvailable:
		code = protocol.CoordinatorNotAvailable
	}
	return reg.leader, code
}

func (e *Engine) coordinatorTopic(transactional bool) *topic {
	if transactional {
		return e.transactionsTopic()
	}
	return e.offsetsTopic()
}

// offsetsTopic returns the topic __consumer_offsets and creates it on first use.
func (e *Engine) offsetsTopic() *topic {
	if e.groups.topic == 0 {
		cfg := e.internalConfig(config.OffsetsSegmentBytes)
		e.groups.topic = e.makeTopic(0, protocol.OffsetsTopic, int32(e.settings.Value[config.OffsetsPartitions]), e.settings.Value[config.OffsetsReplication], nil, cfg, true).id
		e.timers.set(timer{at: e.now.Plus(protocol.Time(e.settings.Value[config.OffsetsCheckMs])), kind: timerOffsets})
	}
	return e.topicAt(e.groups.topic)
}

// offsetsPartition returns the partition of __consumer_offsets that stores a group's offsets.
func (e *Engine) offsetsPartition(group string) *partition {
	t := e.offsetsTopic()
	return t.partitions[protocol.CoordinatorPartition(group, int32(len(t.partitions)))]
}

func (h *handler) FindCoordinator(c *protocol.FindCoordinator, req protocol.Request) {
	e := (*Engine)(h)
	id, _ := e.coordinatorFor(req.Broker, c.Key, c.Transactional)
	b := e.brokerAt(id)
	if at := e.brokerAt(req.Broker); b == nil || at != nil && at.alive&b.bit() == 0 {
		e.reply(req, protocol.CoordinatorNotAvailable, nil)
		return
	}
	e.reply(req, protocol.None, &protocol.FindCoordinatorReply{Broker: id})
}

// isCoordinator reports whether a broker leads p, a partition of an internal topic. That leader coordinates the
// groups or transactions stored in p. Broker 0 means any broker and always matches.
func (e *Engine) isCoordinator(broker int32, p *partition) bool {
	switch {
	case broker == 0:
		return true
	case p.rep != nil:
		return p.rep.main.lead != nil && p.rep.main.broker == broker
	}
	return p.home == broker
}

// isTxnCoordinator reports whether a broker coordinates a transactional id. It returns true for every broker until
// the transaction topic exists.
func (e *Engine) isTxnCoordinator(broker int32, name string) bool {
	if e.txns.topic == 0 {
		return true
	}
	parts := e.transactionsTopic().partitions
	return e.isCoordinator(broker, parts[protocol.CoordinatorPartition(name, int32(len(parts)))])
}

// coordinatorError returns an error code if the broker cannot serve as the group's coordinator, and otherwise
// None. It is for requests that name several groups.
func (e *Engine) coordinatorError(broker int32, group string) protocol.Code {
	if e.isSingleBroker() {
		return protocol.None
	}
	_, code := e.coordinatorFor(broker, group, false)
	return code
}

func (e *Engine) makeGroup(from protocol.Session, name string) *group {
	offsets := e.offsetsTopic()
	g := &group{
		id:         protocol.GroupID(len(e.groups.byID)),
		name:       name,
		log:        offsets.partitions[protocol.CoordinatorPartition(name, int32(len(offsets.partitions)))],
		previous:   protocol.GroupDead,
		stateSince: e.wall(),
		byName:     map[string]*member{},
		byInstance: map[string]*member{},
	}
	g.born = g.log.End + 1
	e.groups.byID = append(e.groups.byID, g)
	e.groups.byName[name] = g.id
	e.emit(protocol.Event{Kind: protocol.KindGroupCreated, Session: from, Group: g.id, Bytes: []byte(name)})
	return g
}
