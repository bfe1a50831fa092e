package diagnosis

import (
	"slices"

	"partita/engine/base/lists"
	"partita/engine/base/texts"
	"partita/engine/kafka/config"
	"partita/engine/kafka/protocol"
)

// This file finds the symptoms of partitions, and attributes each symptom to a fault of a broker.

// symptom is a kind of problem that a partition can have. The values are ordered from the most to the least
// severe.
type symptom uint8

const (
	noLeader        symptom = iota
	deadLeader              // the leader does not answer, and the controller has not replaced it yet
	tooFewInSync            // the ISR is below min.insync.replicas
	slowLeader              // the leader answers late
	laggingFollower         // a follower in the ISR does not fetch in time
	missingReplica          // a replica is out of the ISR
	symptoms
)

// affectedPartitions holds the partitions that have the same symptom, and the brokers involved.
type affectedPartitions struct {
	partitions []*Partition
	brokers    []int32
}

func (s *affectedPartitions) names() (list []protocol.TopicPartition) {
	for _, p := range s.partitions {
		list = append(list, p.TopicPartition)
	}
	return list
}

// fault is a cause that concerns brokers, with the symptoms that it explains.
type fault struct {
	*Cause
	has [symptoms]affectedPartitions
}

// faults holds the faults of a cluster's brokers. Each pointer is nil if no broker has that fault.
type faults struct {
	down, frozen, cut, slow *fault
	// These two faults collect the symptoms that no fault of a broker explains.
	leaderless, late *fault
	moving           *fault
}

// explaining returns the most severe fault that affects one of the replicas, or nil.
func (all *faults) explaining(replicas ...Replica) *fault {
	for _, f := range [...]*fault{all.down, all.frozen, all.cut, all.slow} {
		if f != nil && lists.Has(replicas, func(r Replica) bool { return slices.Contains(f.Brokers, r.Broker) }) {
			return f
		}
	}
	return nil
}

// addBroker adds a broker to the fault at *f, and creates the fault if necessary.
func (x *examination) addBroker(f **fault, kind Kind, since protocol.Time, ids ...int32) *fault {
	if *f == nil {
		*f = &fault{Cause: x.add(&Cause{Kind: kind, Since: since})}
	}
	(*f).Since = min((*f).Since, since)
	for _, id := range ids {
		(*f).Brokers = appendOnce((*f).Brokers, id)
	}
	sortByRank((*f).Brokers, func(id *int32) int { return int(*id) })
	return *f
}

// replicasWhere returns the replicas of a partition that satisfy a condition.
func (p *Partition) replicasWhere(is func(r Replica) bool) []Replica {
	return lists.RemoveFunc(slices.Clone(p.Replicas), func(r Replica) bool { return !is(r) })
}

// required returns the ISR size that acks=all needs, and the actual size.
func (p *Partition) required() (minimum, inSync int) {
	for _, r := range p.Replicas {
		if r.InSync {
			inSync++
		}
	}
	return config.EffectiveMinISR(int64(p.MinISR), len(p.Replicas)), inSync
}

// examinePartition attributes the symptoms of one partition to faults.
func (x *examination) examinePartition(all *faults, p *Partition) {
	outOfSync := p.replicasWhere(func(r Replica) bool { return !r.InSync && !r.Adding })
	switch minimum, inSync := p.required(); {
	case p.Leader < 0:
		x.examineElection(all, p)
		return
	case !x.isRunning(p.Leader):
		leader := Replica{Broker: p.Leader}
		if f := all.explaining(leader); f != nil {
			x.addSymptom(f, deadLeader, p, leader)
		}
		return
	case inSync < minimum:
		f := all.explaining(outOfSync...)
		if f == nil {
			f = x.addBroker(&all.late, Late, p.ISRSince, brokersOf(outOfSync)...)
		}
		x.addSymptom(f, tooFewInSync, p, outOfSync...)
	default:
		x.examineISR(all, p)
	}
	for _, r := range outOfSync {
		if f := all.explaining(r); f != nil {
			x.addSymptom(f, missingReplica, p, r)
		} else if since := x.outOfSyncSince(p, r); x.lasted(since, PatienceMs) {
			x.addSymptom(x.addBroker(&all.late, Late, since, r.Broker), missingReplica, p, r)
		}
	}
	if p.Moving && x.lasted(p.MovingSince, PatienceMs) {
		copying := p.replicasWhere(func(r Replica) bool { return r.Adding && !r.InSync })
		f := x.addBroker(&all.moving, Moving, p.MovingSince, brokersOf(copying)...)
		f.Partitions = append(f.Partitions, p.TopicPartition)
	}
}

// examineElection finds the reason why a partition has no leader.
func (x *examination) examineElection(all *faults, p *Partition) {
	awaited := p.replicasWhere(func(r Replica) bool { return r.Awaited })
	f := all.explaining(awaited...)
	if f == nil || f == all.slow {
		f = x.addBroker(&all.leaderless, Leaderless, p.LeaderSince)
	}
	x.addSymptom(f, noLeader, p, awaited...)
}

// examineISR finds the replicas in the ISR that delay a partition's writes.
func (x *examination) examineISR(all *faults, p *Partition) {
	for _, r := range p.Replicas {
		f := all.explaining(r)
		if f == all.cut && f != nil && !x.isCut(p.Leader, r.Broker) {
			if f = all.slow; f != nil && !slices.Contains(f.Brokers, r.Broker) {
				continue
			}
		}
		switch {
		case f == nil || !r.InSync:
		case r.Broker == p.Leader:
			x.addSymptom(f, slowLeader, p, r)
		default:
			x.addSymptom(f, laggingFollower, p, r)
		}
	}
}

// outOfSyncSince returns the time from which a running replica could have been catching up. That is the last
// change of the ISR or of its broker's state, whichever is later.
func (x *examination) outOfSyncSince(p *Partition, r Replica) protocol.Time {
	if b := x.broker(r.Broker); b != nil && b.Since > p.ISRSince {
		return b.Since
	}
	return p.ISRSince
}

// addSymptom records that a fault causes a symptom in a partition. For an internal topic the symptom is reported
// as an effect on the groups, if a fault of a broker explains it.
func (x *examination) addSymptom(f *fault, s symptom, p *Partition, replicas ...Replica) {
	if p.Topic == protocol.OffsetsTopic && s <= tooFewInSync {
		if x.uncoordinated == nil {
			x.uncoordinated = map[protocol.Partition]*Cause{}
		}
		x.uncoordinated[p.Partition] = f.Cause
	}
	has := &f.has[s]
	for _, r := range replicas {
		if slices.Contains(f.Brokers, r.Broker) {
			has.brokers = appendOnce(has.brokers, r.Broker)
		}
	}
	sortByRank(has.brokers, func(id *int32) int { return int(*id) })
	if p.Topic == protocol.OffsetsTopic && f.Kind < Leaderless {
		return
	}
	if n := len(has.partitions); n == 0 || has.partitions[n-1] != p {
		has.partitions = append(has.partitions, p)
	}
	if s < missingReplica {
		if x.blocked == nil {
			x.blocked = map[protocol.TopicPartition]*Cause{}
		}
		x.blocked[p.TopicPartition] = f.Cause
	}
}

// addEffects describes the consequences of a fault for the user. It adds one Effect for each symptom, such as "no
// leader", that the fault causes in some partition.
func (x *examination) addEffects(f *fault) {
	for s := range symptoms {
		has := &f.has[s]
		if len(has.partitions) == 0 {
			continue
		}
		e := Effect{Partitions: has.names()}
		// The page does not draw internal partitions. So count them only if no other partitions are affected.
		if shown := lists.RemoveFunc(has.names(), func(tp protocol.TopicPartition) bool { return tp.Topic == protocol.OffsetsTopic }); len(shown) > 0 {
			e.Partitions = shown
		}
		where := x.partitionList(e.Partitions)
		switch s {
		case noLeader:
			e.Kind, e.Label = Leaderless, texts.Say("no leader")
			e.Text = texts.Say("Nobody can write to or read {0}: the partition leader is missing.", where)
		case deadLeader:
			e.Kind, e.Label = Leaderless, texts.Say("no answer")
			e.Text = texts.Say("Nobody can write to or read {0}: the partition leader does not answer.", where)
		case tooFewInSync:
			e.Kind, e.Label, e.Text = Refused, texts.Say("too few in sync"), describeRefusal(has.partitions, where)
		case slowLeader:
			e.Kind, e.Text = Delayed, texts.Say("All writes and reads wait in {0}.", where)
		case laggingFollower:
			e.Kind, e.Text = Delayed, texts.Say("Writes with acks=all wait in {0}, because they need every replica in the ISR.", where)
		case missingReplica:
			e.Kind, e.Text = Late, texts.Say("Fewer replicas of {0} are in sync.", where)
		}
		if s != missingReplica || f.Kind != Late { // for kind Late, the cause's own text already says this
			f.addEffect(e)
		}
	}
}

// describeRefusal returns the sentences about partitions that reject acks=all. Below min.insync.replicas the high
// watermark does not advance (KIP-966), so records that are already in the log stay unreadable.
func describeRefusal(partitions []*Partition, where string) string {
	minimum, inSync := partitions[0].required()
	text := texts.Say("Producers with acks=all cannot write to {0}: {1} in sync, and min.insync.replicas is {2}.",
		where, texts.Count(int64(inSync), "{0} replica", "{0} replicas"), itoa(minimum))
	var unreadable int64
	for _, p := range partitions {
		unreadable += p.Unreadable
	}
	if unreadable == 0 {
		return text
	}
	return texts.Say("{0} {1}", text, byNumber(int(unreadable), texts.Say("The last record is not readable yet, so it is not lag."),
		texts.Say("The last {0} records are not readable yet, so they are not lag.", itoa(unreadable))))
}

func brokersOf(replicas []Replica) (ids []int32) {
	for _, r := range replicas {
		ids = append(ids, r.Broker)
	}
	return ids
}
