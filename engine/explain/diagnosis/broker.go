package diagnosis

import (
	"slices"

	"partita/engine/base/lists"
	"partita/engine/base/texts"
)

// examineBrokers reports one cause for each kind of broker fault in the cluster, with the fault's effects on
// partitions.
func (x *examination) examineBrokers() {
	var all faults
	x.findFaults(&all)
	for i := range x.Partitions {
		x.examinePartition(&all, &x.Partitions[i])
	}
	for _, one := range [...]struct {
		fault    *fault
		describe func(x *examination, f *fault)
	}{
		{all.down, describeDown}, {all.frozen, describeFrozen},
		{all.cut, describeCut}, {all.slow, describeSlow},
		{all.leaderless, describeLeaderless}, {all.late, describeLate}, {all.moving, describeMoving},
	} {
		if f := one.fault; f != nil {
			x.addEffects(f)
			if one.describe(x, f); f.Why == "" {
				f.Why = "broker " + itoa(f.Brokers[0])
			}
		}
	}
}

// findFaults groups the unhealthy brokers by their kind of fault.
func (x *examination) findFaults(all *faults) {
	for i := range x.Brokers {
		switch b := &x.Brokers[i]; {
		case b.State == BrokerDown:
			x.addBroker(&all.down, Down, b.Since, b.ID)
		case b.State == BrokerFrozen:
			x.addBroker(&all.frozen, Silent, b.Since, b.ID)
		case b.DelayMs >= SlowMs:
			x.addBroker(&all.slow, Slow, b.SlowSince, b.ID)
		}
		for _, to := range x.Brokers[i].CutFrom {
			if b := &x.Brokers[i]; b.State == BrokerRunning && x.isRunning(to) {
				x.addBroker(&all.cut, Cut, b.CutSince, b.ID, to)
			}
		}
	}
}

// broker returns the broker with the given id, or nil.
func (x *examination) broker(id int32) *Broker {
	for i := range x.Brokers {
		if x.Brokers[i].ID == id {
			return &x.Brokers[i]
		}
	}
	return nil
}

func (x *examination) isRunning(id int32) bool {
	b := x.broker(id)
	return b != nil && b.State == BrokerRunning
}

// isCut reports whether the network between two brokers is cut in either direction.
func (x *examination) isCut(a, b int32) bool {
	from, to := x.broker(a), x.broker(b)
	return from != nil && to != nil && (slices.Contains(from.CutFrom, b) || slices.Contains(to.CutFrom, a))
}

// describeDown describes brokers that are down. If leaderless partitions wait for some of these brokers, the remedy
// starts only the awaited brokers. Otherwise the remedy starts all of them.
func describeDown(x *examination, f *fault) {
	ids := BrokerList(f.Brokers)
	f.Text = byNumber(len(f.Brokers), texts.Say("Broker {0} is down.", ids), texts.Say("Brokers {0} are down.", ids))
	needed := f.has[noLeader].brokers
	if len(needed) == 0 {
		needed = f.Brokers
	}
	f.Why = "broker " + itoa(needed[0])
	if full := lists.RemoveFunc(slices.Clone(needed), func(id int32) bool { return !x.broker(id).DiskFull }); len(full) > 0 {
		if len(f.Brokers) == 1 {
			f.Text = texts.Say("Broker {0} is down: its disk is full.", ids)
		}
		f.offer(texts.Say("Make room on {0}", brokerPhrase(full)), append(brokerLines("disk-free", full, ""), brokerLines("start", full, "")...)...)
		f.Outlook = texts.Say("A broker with a full disk cannot start.")
		return
	}
	f.offer(texts.Say("Start {0}", brokerPhrase(needed)), brokerLines("start", needed, "")...)
	switch {
	case len(f.has[noLeader].brokers) > 0 && !lists.Has(f.has[noLeader].partitions, func(p *Partition) bool { return len(p.Replicas) > 1 }):
		f.Outlook = texts.Say("No other broker has a replica.")
	case len(f.has[noLeader].brokers) > 0:
		f.Outlook = texts.Say("Only a replica that surely has every committed record may lead.")
	case f.has[deadLeader].hasSuccessors(x):
		f.Outlook = texts.Say("The controller will elect a replica that is in sync.")
	}
	x.offerLessSafety(f)
}

// hasSuccessors reports whether each of the partitions has a running replica in the ISR.
func (s *affectedPartitions) hasSuccessors(x *examination) bool {
	return len(s.partitions) > 0 && !lists.Has(s.partitions, func(p *Partition) bool {
		return !lists.Has(p.Replicas, func(r Replica) bool { return r.InSync && x.isRunning(r.Broker) })
	})
}

// offerLessSafety offers a remedy that sets min.insync.replicas=1 and, for leaderless partitions, forces an
// unclean election. An unclean election alone does not help, because the new ISR is still below
// min.insync.replicas. The remedy is left out if a leaderless partition has no running replica.
func (x *examination) offerLessSafety(f *fault) {
	if lists.Has(f.has[noLeader].partitions, func(p *Partition) bool {
		return !lists.Has(p.Replicas, func(r Replica) bool { return x.isRunning(r.Broker) })
	}) {
		return
	}
	var lines []string
	for _, p := range slices.Concat(f.has[noLeader].partitions, f.has[tooFewInSync].partitions) {
		if p.MinISR > 1 {
			lines = appendOnce(lines, "topic config "+p.Topic+" min.insync.replicas=1")
		}
	}
	if len(f.has[noLeader].partitions) > 0 {
		f.offer(texts.Say("Force an unclean election"), append(lines, "elect unclean")...)
		return
	}
	f.offer(texts.Say("Accept a single replica"), lines...)
}

func describeFrozen(_ *examination, f *fault) {
	ids, which := BrokerList(f.Brokers), brokerPhrase(f.Brokers)
	f.Text = byNumber(len(f.Brokers), texts.Say("Broker {0} is frozen.", ids), texts.Say("Brokers {0} are frozen.", ids))
	f.offer(texts.Say("Let {0} go on", which), brokerLines("resume", f.Brokers, "")...)
	f.offer(texts.Say("Kill {0}", which), brokerLines("crash", f.Brokers, "")...)
}

func describeCut(x *examination, f *fault) {
	f.Text = texts.Say("The network between brokers {0} is cut.", BrokerList(f.Brokers))
	f.offer(texts.Say("Repair the network"), "link heal")
	if len(f.Brokers) == 2 {
		return
	}
	for _, id := range f.Brokers { // find a broker that is at one end of every cut link
		others := lists.RemoveFunc(slices.Clone(f.Brokers), func(other int32) bool { return other == id })
		if !lists.Has(others, func(a int32) bool {
			return lists.Has(others, func(b int32) bool { return x.isCut(a, b) })
		}) {
			f.Text, f.Why = texts.Say("Broker {0} is cut off from the other brokers.", itoa(id)), "broker "+itoa(id)
			f.offer(texts.Say("Stop {0}", brokerPhrase([]int32{id})), "broker stop "+itoa(id))
			return
		}
	}
}

func describeSlow(x *examination, f *fault) {
	ids, which := BrokerList(f.Brokers), brokerPhrase(f.Brokers)
	f.Text = byNumber(len(f.Brokers), texts.Say("Broker {0} is slow: each answer takes more than half a second.", ids),
		texts.Say("Brokers {0} are slow: each answer takes more than half a second.", ids))
	f.offer(texts.Say("Speed up {0}", which), brokerLines("slow", f.Brokers, " 0")...)
	if len(f.Brokers) < len(x.Brokers)-1 {
		f.offer(texts.Say("Stop {0}", which), brokerLines("stop", f.Brokers, "")...)
	}
}

// describeLeaderless describes partitions that have no leader, when no broker fault explains that.
func describeLeaderless(x *examination, f *fault) {
	has := &f.has[noLeader]
	f.Partitions = has.names()
	f.Text, f.Why = f.Effects[0].Text, "partition "+f.Partitions[0].String()
	f.Outlook = texts.Say("It ends when a replica that has all records is back.")
	if lists.Has(has.partitions, func(p *Partition) bool {
		return !lists.Has(p.Replicas, func(r Replica) bool { return r.Awaited })
	}) {
		f.Outlook = texts.Say("No replica surely has every committed record.")
		x.offerLessSafety(f)
	}
}

// describeLate describes running replicas that are out of the ISR although their brokers have no fault.
func describeLate(x *examination, f *fault) {
	f.Partitions = f.has[missingReplica].names()
	for _, tp := range f.has[tooFewInSync].names() {
		f.Partitions = appendOnce(f.Partitions, tp)
	}
	ids, where := BrokerList(f.Brokers), x.partitionList(f.Partitions)
	f.Why = "partition " + f.Partitions[0].String()
	f.Text = byNumber(len(f.Brokers), texts.Say("Broker {0} is too far behind in {1}: it is out of the ISR.", ids, where),
		texts.Say("Brokers {0} are too far behind in {1}: they are out of the ISR.", ids, where))
	if len(f.Brokers) == 0 { // only replicas that a reassignment is adding are missing
		f.Text = f.Effects[0].Text
	}
	f.Outlook = texts.Say("A replica is in sync again when it has every record.")
	slow := lists.RemoveFunc(slices.Clone(f.Brokers), func(id int32) bool { return x.broker(id) == nil || x.broker(id).DelayMs == 0 })
	if len(slow) > 0 {
		f.offer(texts.Say("Speed up {0}", brokerPhrase(slow)), brokerLines("slow", slow, " 0")...)
	}
}

func describeMoving(x *examination, f *fault) {
	ids, where := BrokerList(f.Brokers), x.partitionList(f.Partitions)
	f.Why = "partition " + f.Partitions[0].String()
	f.Text = texts.Say("A reassignment moves {0}.", where)
	if len(f.Brokers) > 0 {
		f.Text = byNumber(len(f.Brokers), texts.Say("A reassignment moves {0}: broker {1} copies the records.", where, ids),
			texts.Say("A reassignment moves {0}: brokers {1} copy the records.", where, ids))
	}
	f.Outlook = texts.Say("It ends when the new replica has every record. Until then the old ones stay.")
}
