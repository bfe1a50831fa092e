package swarm

import (
	"errors"
	"maps"
	"math/rand/v2"

	"partita/engine"
	"partita/engine/client"
	"partita/engine/protocol"
	"partita/engine/sim"
)

// shareWatch checks two promises of share groups. A record is not delivered again after its
// acknowledgement was confirmed, and a group reads every partition to its end once the faults are over.
type shareWatch struct {
	aim       *rand.Rand // draws faults for the share coordinator; nil if the seed has none
	minISR    int64      // how many brokers must have a write to the share state topic before it is confirmed
	confirmed map[sharedRecord]bool
	delivered map[partitionID]protocol.Offset // the end of the records that any group has acquired
	truncated map[partitionID]bool            // a leader lacked delivered records, so offsets are used twice
	crashed   map[int64]bool                  // by broker id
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

// drawShareFaults makes most seeds with share groups aim faults at the share coordinator and at the
// leader of a shared partition. Random faults rarely hit both brokers within the time that a write takes.
func (r *run) drawShareFaults(chance *rand.Rand) {
	p := &r.plan
	if !p.share {
		return
	}
	r.shares = &shareWatch{minISR: min(2, p.stateReplicas), confirmed: map[sharedRecord]bool{}, delivered: map[partitionID]protocol.Offset{},
		truncated: map[partitionID]bool{}, crashed: map[int64]bool{}}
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

// shareTrouble draws one fault for a share coordinator, or ends such faults.
func (r *run) shareTrouble() []string {
	if r.shares == nil || r.shares.aim == nil {
		return nil
	}
	chance := r.shares.aim
	coordinator, leader := r.someLeader(engine.ShareStateTopic), r.someLeader(r.plan.topics[0].name)
	if coordinator == "" || leader == "" {
		return r.mendBrokers()
	}
	crash := "broker crash " + coordinator
	if r.plan.unsynced {
		crash += " unsynced"
	}
	switch chance.IntN(8) {
	case 0:
		return []string{crash, "broker stop " + leader}
	case 1:
		return []string{crash, "broker start " + coordinator}
	case 2, 3: // The coordinator's followers fall behind.
		var lines []string
		for id := range r.plan.brokers {
			if other := itoa(int64(protocol.FirstBroker) + id); other != coordinator && chance.IntN(3) > 0 {
				lines = append(lines, [...]string{"broker stop ", "broker pause ", "link cut " + coordinator + " "}[chance.IntN(3)]+other)
			}
		}
		return lines
	case 4:
		return r.mendBrokers()
	}
	return nil
}

// someLeader returns the leader of a random partition of a topic, or "" if that partition has none.
func (r *run) someLeader(topic string) string {
	if t, ok := r.world.Engine().Topic(topic); ok {
		if v, _ := r.world.Engine().Partition(t.ID, protocol.Partition(r.shares.aim.Int32N(t.Partitions))); v.Leader >= 0 {
			return itoa(int64(v.Leader))
		}
	}
	return ""
}

func (r *run) mendBrokers() []string {
	lines := []string{"link heal"}
	for id := range r.plan.brokers {
		broker := itoa(int64(protocol.FirstBroker) + id)
		lines = append(lines, "broker resume "+broker, "broker start "+broker)
	}
	return lines
}

// noteFact remembers the records whose acceptance or rejection a broker has confirmed to a member.
func (s *shareWatch) noteFact(c *sim.Consumer, f *client.Fact) {
	if f.Kind != client.FactAcknowledged || f.Code != protocol.None || f.Epoch != int32(protocol.AckAccept) && f.Epoch != int32(protocol.AckReject) {
		return
	}
	for o := f.Offset; o < f.End; o++ {
		s.confirmed[sharedRecord{c.Group, partitionID{f.ID, f.Partition}, o}] = true
	}
}

// noteEvent compares each delivery with the confirmed acknowledgements, and notes the losses that Kafka permits.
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
		s.truncated[at] = s.truncated[at] || ev.End < s.delivered[at]
	case protocol.KindGroupDeleted: // The group coordinator has lost the group, which begins again.
		maps.DeleteFunc(s.confirmed, func(r sharedRecord, _ bool) bool { return r.group == string(ev.Bytes) })
	case protocol.KindShareAcquired:
		s.delivered[at] = max(s.delivered[at], ev.End)
		if s.err != nil || s.truncated[at] || s.powerLost && int64(len(s.crashed)) >= s.minISR {
			return
		}
		for r := (sharedRecord{w.GroupName(ev.Group), at, ev.Offset}); r.offset < ev.End && s.err == nil; r.offset++ {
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

// sharesRest reports a partition that a share group has not read to its end. It also finds a partition that
// no member has ever fetched, which Settle does not wait for.
func (r *run) sharesRest() error {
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
