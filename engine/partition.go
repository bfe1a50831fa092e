package engine

import (
	"partita/engine/batch"
	"partita/engine/commitlog"
	"partita/engine/protocol"
	"partita/engine/setting"
)

// partition is a log, and what its replicas have of it.
type partition struct {
	topic *topic
	index protocol.Partition
	commitlog.Log
	epoch   int32        // leader epoch of what is appended
	home    int32        // the broker of the only replica, while there is no rep
	waiting int32        // delayed fetches that look at this partition
	rep     *replication // nil: one replica, whose broker was always there

	producers commitlog.Producers // of idempotent producers and transactions, as main knows them

	local *setting.Topic // the topic's settings where the leader's broker has defaults of its own; else nil
}

// config is the topic's settings, as the partition's leader has them.
func (p *partition) config() *setting.Topic {
	if p.local != nil {
		return p.local
	}
	return &p.topic.config
}

// localize finds out whether the broker that leads a partition has settings of its own
// which are defaults of topics (log.retention.ms of one broker). Followers in Kafka go by
// their own broker's; here there is one copy of the bytes, and the leader's count.
func (e *Engine) localize(p *partition) {
	p.local = p.topic.config.At(&e.settings, p.actingLeader())
}

func (p *partition) name() protocol.TopicPartition {
	return protocol.TopicPartition{Topic: p.topic.name, Partition: p.index}
}

// highWatermark is the end of what consumers may read. With one replica every
// record is replicated as soon as it is written.
func (p *partition) highWatermark() protocol.Offset {
	if p.rep != nil {
		return p.rep.main.hw
	}
	return p.End
}

// lastStable is the end of what read_committed consumers may read.
func (p *partition) lastStable() protocol.Offset {
	return p.producers.StableBelow(p.highWatermark(), p.Start)
}

// actingLeader is the broker that acts as the leader: after its last leader was cut off and
// fenced, that may be one that does not know it.
func (p *partition) actingLeader() int32 {
	if p.rep == nil {
		return p.home
	}
	return p.rep.main.broker
}

// append writes one whole batch at the end of the log; keep says that the bytes may be the log's
// from now on.
func (e *Engine) append(from protocol.Session, p *partition, bytes []byte, h *batch.Header, keep bool) (protocol.Offset, protocol.Time, protocol.Code) {
	if p.rep != nil && p.rep.main.lead == nil {
		return -1, -1, protocol.NotLeaderOrFollower
	}
	c, base, at := p.config(), p.End, protocol.Time(-1)
	stored, maxTime, began := p.Append(bytes, h, p.epoch, c, int64(e.wall()), keep, e.topics.memory)
	if c.Value[setting.TimestampType] == setting.LogAppendTime {
		at = protocol.Time(maxTime)
	}
	if began != 0 {
		e.segmentBegan(p, base, began)
	}
	if p.topic.internal {
		e.memory.since += int64(len(stored)) // take has counted those of clients
	}
	ev := e.nextEvent() // in place: this is the hot path
	ev.Kind, ev.Code, ev.Session, ev.Topic, ev.Partition = protocol.KindAppended, protocol.None, from, p.topic.id, p.index
	ev.Epoch, ev.Group, ev.Member = p.epoch, 0, 0
	ev.Offset, ev.End, ev.Aux, ev.Bytes = base, p.End, maxTime, stored
	e.digestAppended(ev, batch.CRC(stored))
	if h.ProducerID >= 0 {
		p.producers.Update(h, stored, base, int64(at))
		e.watchProducers()
	}
	if p.rep != nil {
		e.appended(p)
	} else if p.waiting > 0 {
		e.changed(p)
	}
	return base, at, protocol.None
}

// segmentBegan follows a batch that begins a segment of its own.
func (e *Engine) segmentBegan(p *partition, at protocol.Offset, why commitlog.Rolled) {
	c := p.config()
	if jitter := c.Value[setting.SegmentJitterMs]; jitter > 0 {
		p.Jitter(int64(e.random.pcg.Uint64() % uint64(min(jitter, c.Value[setting.SegmentMs]))))
	}
	if why != commitlog.Began {
		e.emit(protocol.Event{Kind: protocol.KindSegmentRolled, Topic: p.topic.id, Partition: p.index, Offset: at, Aux: int64(why)})
	}
}

// served: the partition's own log has a leader that runs. A coordinator's is there.
func (e *Engine) served(p *partition) bool {
	return (p.rep == nil || p.rep.main.lead != nil) && e.brokerAt(p.actingLeader()).runs()
}

// belowMinISR: the ISR is smaller than min.insync.replicas, of which no more can be asked than
// there are replicas.
func (p *partition) belowMinISR(l *leadership) bool {
	return int64(len(l.isr)) < min(p.config().Value[setting.MinISR], int64(len(l.followers)+1))
}
