package group

import (
	"strconv"

	"partita/engine/kafka/config"
	"partita/engine/kafka/protocol"
	"partita/engine/kernel"
)

// Invariants of consumer and share groups.
const (
	OneOwnerAcrossEpochs kernel.Invariant = "one-owner-across-epochs" // A partition of a consumer group is with one member, from when it is assigned until its revocation is confirmed.
	EpochsAscend         kernel.Invariant = "epochs-ascend"           // A member's epoch is not beyond that of the target assignment, nor that beyond the group epoch.
	RevocationWatched    kernel.Invariant = "revocation-watched"      // A member that has to give up partitions has a timer that takes it out if it does not.
	ShareLocked          kernel.Invariant = "share-locked"            // A record that a share group has given out belongs to one member, and a timer watches its lock.
	ShareDeliveries      kernel.Invariant = "share-deliveries"        // A record is not given out more often than group.share.delivery.count.limit or the highest share.delivery.count.limit of a group allows.
	ShareDeadLetters     kernel.Invariant = "share-letters"           // A record that a share group has given up on is archived, or somebody writes its dead letter.
	ShareStart           kernel.Invariant = "share-start"             // The share-partition start offset stands before the first record that is not done with, and lies within the log.
)

func (co *Coordinator) checkConsumerGroups() error {
	for _, g := range co.byID {
		if g == nil || g.kind == protocol.GroupClassic || !co.isServed(g) {
			continue
		}
		if err := co.checkModern(g); err != nil {
			return err
		}
	}
	return nil
}

func (co *Coordinator) checkModern(g *group) error {
	held, moderns := 0, 0
	targets := map[PartitionID]bool{}
	if g.assignmentEpoch > g.generation {
		return g.broken(EpochsAscend, "the target assignment is of epoch "+strconv.Itoa(int(g.assignmentEpoch)))
	}
	for _, m := range g.members {
		if m.modern {
			moderns++
		}
		if m.epoch > g.assignmentEpoch || m.previousEpoch > g.assignmentEpoch {
			return g.broken(EpochsAscend, m.name+" is in epoch "+strconv.Itoa(int(m.epoch)))
		}
		if g.kind != protocol.GroupConsumer {
			continue
		}
		if len(m.assignedIn) != len(m.assigned)+len(m.revoking) {
			return g.broken(EpochsAscend, m.name+" does not have one assignment epoch for each partition")
		}
		for _, x := range m.ownedPartitions() {
			if epoch, ok := epochOf(m.assignedIn, x); !ok || epoch > max(m.epoch, joinEpoch) {
				return g.broken(EpochsAscend, m.name+" has a partition from epoch "+strconv.Itoa(int(epoch)))
			}
			if held++; g.owner[x] != m.id {
				return g.broken(OneOwnerAcrossEpochs, co.topicName(x.Topic())+"-"+strconv.Itoa(int(x.Index()))+" is with "+m.name+" and not its only")
			}
		}
		for _, x := range m.target {
			if targets[x] && g.assignmentEpoch == g.generation {
				return g.broken(OneOwnerAcrossEpochs, co.topicName(x.Topic())+"-"+strconv.Itoa(int(x.Index()))+" is the target of "+m.name+" and another")
			}
			targets[x] = true
		}
		if (m.progress == ProgressRevoking) != (len(m.revoking) > 0) && m.epoch != leaveStaticEpoch ||
			m.modern && m.progress == ProgressRevoking && m.epoch != leaveStaticEpoch && !co.hasTimer(timerDue, m.due, g, m) {
			return g.broken(RevocationWatched, m.name)
		}
	}
	if held != len(g.owner) || moderns != g.moderns {
		return g.broken(OneOwnerAcrossEpochs, "those who own partitions are counted wrong")
	}
	return nil
}

func (co *Coordinator) checkShares() error {
	for _, g := range co.byID {
		if g == nil {
			continue
		}
		for _, sp := range g.shares {
			p := co.cluster.Partition(sp.at)
			where := g.name + ", partition " + strconv.Itoa(int(sp.at.Index()))
			if p.Exists() && sp.leaderEpoch == p.LeaderEpoch && sp.end() > max(p.End, sp.start) || len(sp.records) > 0 && sp.records[0].state.done() {
				return g.broken(ShareStart, where+": from "+itoa(sp.start)+" to "+itoa(sp.end()))
			}
			if !p.Exists() || sp.leaderEpoch != p.LeaderEpoch || !p.Serving {
				continue // no running leader manages the locks of this share-partition
			}
			for _, l := range co.shares.dlqWrites {
				if l.group == g.id && l.at == sp.at && l.epoch == sp.leaderEpoch && l.first < sp.start && l.first >= p.Start {
					return g.broken(ShareDeadLetters, where+": it goes on behind offset "+itoa(l.first))
				}
			}
			for i := range sp.records {
				r := &sp.records[i]
				if int64(r.deliveries) > max(co.settings.Value[config.ShareDeliveries], co.maxDeliveries) {
					return g.broken(ShareDeliveries, where)
				}
				if o := sp.start + protocol.Offset(i); r.state == ShareArchiving && !co.hasPendingDeadLetter(g, sp, o) {
					return g.broken(ShareDeadLetters, where+", offset "+itoa(o))
				}
				if acquired := r.state == ShareAcquired; acquired != (r.member != 0) || acquired != (r.due != 0) || acquired && r.due < co.k.Now {
					return g.broken(ShareLocked, where)
				}
			}
		}
	}
	return nil
}
