package simtest

import (
	"errors"
	"maps"
	"math/rand/v2"

	"partita/engine/client"
	"partita/engine/kafka/protocol"
	"partita/engine/sim"
)

// shareWatch checks two guarantees of share groups. A record is not delivered again after its acknowledgement was
// confirmed. A group reads every partition to its end once the faults are over.
type shareWatch struct {
	aim *rand.Rand         // random source for share coordinator faults; nil if the seed has none
	log protocol.Partition // the partition of the share state topic that the faults target
	// True if the last fault hit the followers of the targeted partition.
	behind    bool
	minISR    int64 // replicas needed to confirm a write to the share state topic
	confirmed map[sharedRecord]bool
	delivered map[partitionID]protocol.Offset // end offset of the records that any group has acquired
	// The first offset that a partition uses a second time. Offsets are reused if a new leader lacks records that
	// were already delivered.
	truncated map[partitionID]protocol.Offset
	crashed   map[int64]bool // ids of the brokers that have crashed
	// The groups that were deleted, and have acquired nothing since. A late confirmation is for the former group.
	deleted   map[string]bool
	powerLost bool
	err       error
}

type partitionID struct {
	topic protocol.TopicID
	index protocol.Partition
}

type sharedRecord struct {
	group string
	partitionID
	offset protocol.Offset
}

// drawShareFaults adds faults that target the share coordinator and a partition's leader. It does so for most
// seeds with share groups. Purely random faults rarely hit both brokers during a single write.
func (r *run) drawShareFaults(chance *rand.Rand) {
	p := &r.plan
	if !p.share {
		return
	}
	r.shares = &shareWatch{minISR: min(2, p.stateReplicas), confirmed: map[sharedRecord]bool{}, delivered: map[partitionID]protocol.Offset{},
		truncated: map[partitionID]protocol.Offset{}, crashed: map[int64]bool{}, deleted: map[string]bool{}}
	if p.brokers == 1 || chance.IntN(10) < 3 {
		return
	}
	r.shares.aim = chance
	p.unsynced = p.unsynced || chance.IntN(2) == 0
	if chance.IntN(2) == 0 {
		p.setup[0] += " share.coordinator.state.topic.segment.bytes=200"
	}
	p.setup = append(p.setup, "producer add busy topic="+p.topics[0].name+" rate=50/s keys=k1..k9",
		"share add steady group="+p.shares[0]+" topics="+p.topics[0].name+" process=1ms")
}

// shareTrouble returns script lines that inject one fault into a share coordinator, or end such faults. When the
// coordinator's followers have fallen behind, the next fault usually crashes the coordinator.
func (r *run) shareTrouble() (lines []string) {
	s := r.shares
	if s == nil || s.aim == nil {
		return nil
	}
	e := r.world.Engine()
	state, _ := e.Topic(protocol.ShareStateTopic)
	log, ok := e.Partition(state.ID, s.log)
	if !ok || log.Leader < 0 {
		return r.brokerRecoveryLines()
	}
	coordinator, n := itoa(int64(log.Leader)), s.aim.IntN(6)
	if s.behind {
		s.behind, n = false, n%3
	}
	switch n {
	case 0, 1:
		lines = []string{"broker crash " + coordinator}
		if r.plan.unsynced {
			lines[0] += " unsynced"
		}
		if data, ok := e.Partition(r.id(r.plan.topics[0].name), 0); ok && data.Leader >= 0 {
			lines = append(lines, "broker stop "+itoa(int64(data.Leader)))
		}
		if n == 0 {
			lines = append(lines, "broker start "+coordinator)
		}
	case 2:
		s.log = protocol.Partition(s.aim.Int32N(state.Partitions))
		return r.brokerRecoveryLines()
	case 3, 4:
		s.behind = true
		fault := [...]string{"broker stop ", "broker stop ", "broker pause ", "link cut " + coordinator + " "}[s.aim.IntN(4)]
		for _, replica := range e.Replicas(state.ID, s.log, nil) {
			if replica.Broker != log.Leader {
				lines = append(lines, fault+itoa(int64(replica.Broker)))
			}
		}
	}
	return lines
}

func (r *run) brokerRecoveryLines() []string {
	lines := []string{"link heal"}
	for id := range r.plan.brokers {
		broker := itoa(int64(protocol.FirstBroker) + id)
		lines = append(lines, "broker resume "+broker, "broker start "+broker)
	}
	return lines
}

// noteFact remembers the records that a member has accepted or rejected, after a broker has confirmed the
// acknowledgement.
func (s *shareWatch) noteFact(c *sim.Consumer, f *client.Fact) {
	if f.Kind != client.FactAcknowledged || f.Code != protocol.None || f.Epoch != int32(protocol.AckAccept) && f.Epoch != int32(protocol.AckReject) {
		return
	}
	for o := f.Offset; o < f.End && !s.deleted[c.Group]; o++ {
		s.confirmed[sharedRecord{c.Group, partitionID{f.ID, f.Partition}, o}] = true
	}
}

// noteEvent fails the run if a record is delivered again after a confirmed acknowledgement. It also tracks data
// losses, because after some of them Kafka is allowed to deliver a record again.
func (s *shareWatch) noteEvent(w *sim.World, ev *protocol.Event) {
	at := partitionID{ev.Topic, ev.Partition}
	switch ev.Kind {
	case protocol.KindBrokerChanged:
		if protocol.BrokerChange(ev.Epoch) == protocol.BrokerCrashed {
			s.crashed[ev.Aux] = true
		}
	case protocol.KindTruncated:
		s.powerLost = s.powerLost || ev.Code == protocol.KafkaStorageError
	case protocol.KindLeading:
		if from, before := s.truncated[at]; ev.End < s.delivered[at] && (!before || ev.End < from) {
			s.truncated[at] = ev.End
		}
	case protocol.KindGroupDeleted: // the group coordinator lost the group, which starts from scratch
		maps.DeleteFunc(s.confirmed, func(r sharedRecord, _ bool) bool { return r.group == string(ev.Bytes) })
		s.deleted[string(ev.Bytes)] = true
	case protocol.KindShareAcquired:
		delete(s.deleted, w.Ledger.GroupName(ev.Group))
		s.delivered[at] = max(s.delivered[at], ev.End)
		if s.powerLost && int64(len(s.crashed)) >= s.minISR {
			return
		}
		end := ev.End
		if from, ok := s.truncated[at]; ok {
			end = min(end, from)
		}
		for r := (sharedRecord{w.Ledger.GroupName(ev.Group), at, ev.Offset}); r.offset < end && s.err == nil; r.offset++ {
			if s.confirmed[r] {
				s.err = errors.New("redelivered: " + r.group + " gets offset " + itoa(int64(r.offset)) + " of " + at.name(w) +
					" at " + itoa(int64(ev.At)) + " ms, after its acknowledgement was confirmed")
			}
		}
	}
}

func (at partitionID) name(w *sim.World) string {
	return protocol.TopicPartition{Topic: w.Engine().TopicName(at.topic), Partition: at.index}.String()
}

// checkShareGroups returns an error if a share group has not read a partition to its end. It also finds a
// partition that no member has ever fetched, which World.Settle does not notice.
func (r *run) checkShareGroups() error {
	e := r.world.Engine()
	for _, name := range r.plan.shares {
		g, _ := e.Group(name)
		starts := map[partitionID]protocol.Offset{}
		for _, v := range e.SharePartitions(g.ID, nil) {
			starts[partitionID{v.Topic, v.Partition}] = v.Start
		}
		for _, topic := range r.plan.topics {
			t, _ := e.Topic(topic.name)
			for p := range protocol.Partition(t.Partitions) {
				at := partitionID{t.ID, p}
				if v, _ := e.Partition(t.ID, p); starts[at] < v.HighWatermark {
					return errors.New("liveness: " + name + " stands still at offset " + itoa(int64(starts[at])) + " of " + at.name(r.world))
				}
			}
		}
	}
	return nil
}
