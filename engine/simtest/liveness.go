package simtest

import (
	"errors"
	"slices"
	"strings"

	"partita/engine/cluster"
	"partita/engine/group"
	"partita/engine/kafka/protocol"
)

// World.Settle returns these messages when a consumer has stale metadata. With static members, the metadata can
// stay stale forever. The reason is that a restarted group leader is told to skip the assignment (KIP-814). The
// leader then assumes that the assignment matches the current metadata.
const (
	unnoticed = "does not know all partitions of its topics yet"
	undeleted = "does not know yet that a topic is gone"
)

// restMs is the extra time that the cluster gets after the clients have finished. In this time, open transactions
// time out and replicas catch up.
const restMs = 200_000

// liveness ends all faults, and checks that the cluster recovers.
func (r *run) liveness() error {
	// A client may have ended by now, so the lines that name a client can fail.
	mayFail := func(line string) bool {
		return refusable(line) || strings.HasPrefix(line, "skew ") || strings.HasPrefix(line, "consumer ")
	}
	if err := r.runLines(r.faultEndingLines(), mayFail); err != nil {
		return err
	}
	if err := r.wait(20_000); err != nil {
		return err
	}
	if err := r.runLines(r.healingLines(), mayFail); err != nil {
		return err
	}
	if r.plan.renew || r.elections != nil { // these steps need a controller and running brokers
		if err := r.wait(20_000); err != nil {
			return err
		}
		if err := r.runLines(r.elections, refusable); err != nil {
			return err
		}
		for _, t := range r.deletedTopics() {
			if err := r.runLines([]string{createLine(t)}, nil); err != nil {
				return err
			}
		}
	}
	r.keep("settle")
	return r.rest()
}

// rest waits until the world settles, and checks the final state.
func (r *run) rest() error {
	for left := restMs; ; left -= 5_000 {
		done, why := r.settle()
		if !done && (strings.HasSuffix(why, unnoticed) || strings.HasSuffix(why, undeleted)) && r.static {
			r.monitor.Excused["group.instance.id"]++
			return r.check()
		}
		if !done && r.hasHangingTxn() {
			r.monitor.Excused[r.markerLoss()]++
			return r.check()
		}
		if !done && (r.hasStuckConsumerGroup() || strings.HasSuffix(why, unnoticed) && r.hasLostRebalance()) {
			r.monitor.Excused["group.consumer.migration.policy"]++
			return r.check()
		}
		if !done {
			return errors.New("liveness: it does not settle: " + why)
		}
		if err := r.check(); err != nil {
			return err
		}
		err := r.checkAtRest()
		if err == nil {
			break
		}
		if left <= 0 {
			return err
		}
		if err := r.advance(5_000); err != nil {
			return err
		}
	}
	if err := r.world.Engine().CheckAtRest(); err != nil {
		return err
	}
	if err := r.checkNoneSkipped(); err != nil {
		return err
	}
	if err := r.checkDeadLetters(); err != nil {
		return err
	}
	return r.checkExactlyOnce()
}

// settle calls World.Settle repeatedly while consumers still process records, because a consumer that polls one
// record at a time is slow. One call without progress is allowed, for a group that has rejected a member
// (GROUP_MAX_SIZE_REACHED). Such a group waits for the rebalance timeout before it checks whether all other
// members have joined.
func (r *run) settle() (done bool, why string) {
	for n, vain := 0, 0; n < 10 && vain < 2; n++ {
		before := r.processed
		if done, why = r.world.Settle(5_000_000); done {
			break
		}
		if r.processed == before {
			vain++
		}
	}
	return done, why
}

// markerLoss returns the setting that allows a transaction to stay open forever in this run, or "". A power failure
// can take a coordinator's log, and an unclean election can take a marker that the coordinator never sends again.
func (r *run) markerLoss() string {
	switch {
	case r.plan.unsynced:
		return "log.flush.interval.messages"
	case r.monitor.Unclean():
		return "unclean.leader.election.enable"
	}
	return ""
}

// hasHangingTxn reports whether a partition has an open transaction that no coordinator knows; see markerLoss.
func (r *run) hasHangingTxn() bool {
	known := map[int64]bool{}
	r.world.Engine().Transactions(func(v cluster.TransactionView) bool {
		known[v.ProducerID] = known[v.ProducerID] || v.State == cluster.TxnOngoing || v.State == cluster.TxnPrepareCommit || v.State == cluster.TxnPrepareAbort
		return true
	})
	return r.markerLoss() != "" && r.checkEachPartition(func(t cluster.TopicView, p protocol.Partition) error {
		for _, open := range r.world.Engine().OpenTransactions(t.ID, p) {
			if !known[open.ProducerID] {
				return errors.New("nobody ends a transaction")
			}
		}
		return nil
	}) != nil
}

// hasStuckConsumerGroup reports whether a KIP-848 group is stuck in the state Assigning. This happens if the group
// has only classic members and is not allowed to downgrade. Kafka 4.4 then announces a new assignment to the
// members, but does not compute it until another member joins.
func (r *run) hasStuckConsumerGroup() (found bool) {
	r.world.Engine().Groups(func(g group.View) bool {
		found = found || g.Kind == protocol.GroupConsumer && g.State == protocol.GroupAssigning &&
			!slices.ContainsFunc(r.world.Engine().Members(g.ID, nil), func(m group.MemberView) bool { return m.Modern })
		return !found
	})
	return found
}

// hasLostRebalance reports whether a group went back to the classic protocol, and then lost its coordinator during the
// rebalance that follows. The stored group is Stable, with the old assignments, so no member joins again
// (GroupMetadataManager.convertToClassicGroup).
func (r *run) hasLostRebalance() (found bool) {
	r.world.Engine().Groups(func(g group.View) bool {
		found = g.Kind == protocol.GroupClassic && g.State == protocol.GroupStable && r.monitor.converted[g.ID] && r.monitor.failedOver
		return !found
	})
	return found
}

// checkAtRest checks the groups, transactions and replicas of a cluster that has settled.
func (r *run) checkAtRest() error {
	for _, look := range [...]func() error{r.checkGroups, r.checkTransactions, r.checkReplicas, r.checkShareGroups} {
		if err := look(); err != nil {
			return err
		}
	}
	return nil
}

func (r *run) checkGroups() (err error) {
	e := r.world.Engine()
	e.Groups(func(g group.View) bool {
		members := e.Members(g.ID, nil)
		switch {
		case g.State != protocol.GroupStable && g.State != protocol.GroupEmpty:
			err = errors.New("liveness: group " + g.Name + " is " + g.State.String())
		case g.State == protocol.GroupEmpty && len(members) > 0:
			err = errors.New("liveness: group " + g.Name + " is Empty with members")
		}
		return err == nil
	})
	return err
}

func (r *run) checkTransactions() (err error) {
	r.world.Engine().Transactions(func(v cluster.TransactionView) bool {
		if v.State == cluster.TxnOngoing || v.State == cluster.TxnPrepareCommit || v.State == cluster.TxnPrepareAbort || v.State == cluster.TxnPrepareEpochFence {
			err = errors.New("liveness: transaction " + v.TransactionalID + " is " + v.State.String())
		}
		return err == nil
	})
	if err != nil {
		return err
	}
	return r.checkEachPartition(func(t cluster.TopicView, p protocol.Partition) error {
		if v, _ := r.world.Engine().Partition(t.ID, p); r.markerLoss() == "" && v.LastStable < v.HighWatermark {
			return errors.New("liveness: the last stable offset is " + itoa(int64(v.LastStable)) + ", the high watermark " + itoa(int64(v.HighWatermark)))
		}
		return nil
	})
}

// checkReplicas checks that every partition has a leader, and that every replica is in the ISR and has caught up.
func (r *run) checkReplicas() error {
	return r.checkEachPartition(func(t cluster.TopicView, p protocol.Partition) error {
		v, _ := r.world.Engine().Partition(t.ID, p)
		if v.Leader < 0 {
			return errors.New("liveness: no partition leader")
		}
		for _, one := range r.world.Engine().Replicas(t.ID, p, nil) {
			if !one.InSync || one.LEO < v.HighWatermark {
				return errors.New("liveness: replica " + itoa(int64(one.Broker)) + " is behind or not in the ISR")
			}
		}
		return nil
	})
}

// checkEachPartition calls look for each partition. It returns the first error, with the partition's name added.
func (r *run) checkEachPartition(look func(t cluster.TopicView, p protocol.Partition) error) (err error) {
	r.world.Engine().Topics(func(t cluster.TopicView) bool {
		for p := range protocol.Partition(t.Partitions) {
			if err = look(t, p); err != nil {
				err = errors.New(err.Error() + " of " + protocol.TopicPartition{Topic: t.Name, Partition: p}.String())
				return false
			}
		}
		return true
	})
	return err
}
