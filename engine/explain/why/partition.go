package why

import (
	"partita/engine/base/texts"
	"partita/engine/cluster"
	"partita/engine/explain/wait"
	"partita/engine/group"
	"partita/engine/kafka/protocol"
	"partita/engine/sim"
	"partita/engine/sim/history"
)

// explainPartition explains a partition. If the second argument is "hw", "leo", "lso" or "start", it explains only
// that offset.
func (q *query) explainPartition(p place, of string) {
	switch of {
	case "hw":
		q.Title(texts.Say("{0}, high watermark {1}", p.String(), itoa(p.v.HighWatermark)))
		q.explainWatermark(p)
	case "leo":
		q.Title(texts.Say("{0}, log end offset {1}", p.String(), itoa(p.v.LogEnd)))
		q.explainLogEnd(p)
	case "lso":
		q.Title(texts.Say("{0}, last stable offset {1}", p.String(), itoa(p.v.LastStable)))
		q.explainLastStable(p)
	case "start":
		q.Title(texts.Say("{0}, log start offset {1}", p.String(), itoa(p.v.LogStart)))
		q.explainLogStart(p)
	default:
		q.Title(p.String())
		q.explainLeader(p)
		q.explainWatermark(p)
		q.explainLog([]wait.Place{q.waits.Place(p.Topic, p.Partition)})
		q.FollowUp(texts.Say("log end offset {0}", itoa(p.v.LogEnd)), Question("leo", p.String()))
		q.FollowUp(texts.Say("high watermark {0}", itoa(p.v.HighWatermark)), Question("hw", p.String()))
		q.FollowUp(texts.Say("last stable offset {0}", itoa(p.v.LastStable)), Question("lso", p.String()))
		q.FollowUp(texts.Say("log start offset {0}", itoa(p.v.LogStart)), Question("start", p.String()))
		q.e.Groups(func(g group.View) bool {
			if _, ok := q.e.Committed(g.ID, p.Topic, p.Partition); ok {
				q.FollowUp(texts.Say("{0} in {1}", g.Name, p.String()), Question("place", g.Name, p.String()))
			}
			return true
		})
	}
}

// explainLeader explains which broker leads a partition, and why.
func (q *query) explainLeader(p place) {
	q.Heading(texts.Say("Who leads it, and why?"))
	if p.v.Leader < 0 {
		q.Sentence(texts.Say("Nobody: no replica that may lead is up. Nothing can be written or read."))
		q.topicSettings(p.Topic, "unclean.leader.election.enable")
	} else {
		q.Sentence(texts.Say("Broker {0}, since leader epoch {1}.", itoa(p.v.Leader), itoa(p.v.LeaderEpoch)))
		q.FollowUp(texts.Say("broker {0}", itoa(p.v.Leader)), Question("broker", itoa(p.v.Leader)))
	}
	q.explainEligible(p)
	q.explainLatestEvent(p, protocol.KindLeaderChanged)
}

// explainEligible lists the eligible leader replicas, which can become the leader although they are not in the
// ISR.
func (q *query) explainEligible(p place) {
	list := ""
	for _, r := range q.e.Replicas(p.id, p.Partition, nil) {
		if r.Eligible {
			list += ", " + itoa(r.Broker)
		}
	}
	if list != "" && p.v.Replicas > 1 {
		q.Sentence(texts.Say("May lead when the ISR is empty: {0}. Nothing has been committed since, so no committed record is missing there.", list[2:]))
		q.topicSettings(p.Topic, "min.insync.replicas")
	}
}

// explainWatermark explains the high watermark as the minimum log end offset in the ISR, and lists each replica's
// offset.
func (q *query) explainWatermark(p place) {
	replicas := q.e.Replicas(p.id, p.Partition, nil)
	minimum, list, out := protocol.Offset(-1), "", ""
	for i := range replicas {
		r := &replicas[i]
		text := ", " + itoa(r.Broker) + ": " + itoa(r.LEO)
		if !r.InSync {
			out += text
			continue
		}
		list += text
		if minimum < 0 || r.LEO < minimum {
			minimum = r.LEO
		}
	}
	q.Heading(texts.Say("Why is the high watermark {0}?", itoa(p.v.HighWatermark)))
	if list != "" {
		q.Formula(texts.Say("high watermark = min(log end offsets of the ISR)"))
		q.Formula(texts.Fill("min({0}) = {1}", list[2:], itoa(minimum)))
	}
	if out != "" {
		q.Sentence(texts.Say("Not in the ISR, so they do not count: {0}.", out[2:]))
	}
	switch {
	case len(replicas) == 1:
		q.Sentence(texts.Say("The partition has only one replica. Its records can be read at once, and are lost with its disk."))
	case list == "":
		q.Sentence(texts.Say("The ISR is empty. The high watermark does not move until the partition has a leader again."))
	case minimum != p.v.HighWatermark:
		q.Sentence(texts.Say("It still stands at {0}: the partition leader learns what a follower has from its next fetch.", itoa(p.v.HighWatermark)))
	}
	if len(replicas) > 1 {
		q.topicSettings(p.Topic, "min.insync.replicas")
		q.brokerSettings(0, "replica.lag.time.max.ms")
	}
	q.explainLatestEvent(p, protocol.KindISRChanged, protocol.KindLeaderChanged, protocol.KindTruncated)
}

func (q *query) explainLogEnd(p place) {
	q.Heading(texts.Say("Why is the log end offset {0}?", itoa(p.v.LogEnd)))
	q.Formula(texts.Say("last offset {0} + 1 = {1}", itoa(p.v.LogEnd-1), itoa(p.v.LogEnd)))
	q.Sentence(texts.Say("It is where the partition leader writes the next record. Offsets count every record that was ever written, and markers of transactions too."))
	replicas := q.e.Replicas(p.id, p.Partition, nil)
	for i := range replicas {
		if r := &replicas[i]; !r.Leader {
			q.Formula(texts.Say("broker {0} has it up to {1}: {2} behind", itoa(r.Broker), itoa(r.LEO), itoa(max(p.v.LogEnd-r.LEO, 0))))
		}
	}
	q.explainLatestEvent(p, protocol.KindTruncated, protocol.KindLeaderChanged)
}

func (q *query) explainLastStable(p place) {
	q.Heading(texts.Say("Why is the last stable offset {0}?", itoa(p.v.LastStable)))
	q.Formula(texts.Say("last stable offset = min(high watermark, first offset of each open transaction)"))
	list, oldest := itoa(p.v.HighWatermark), int64(-1)
	for _, t := range q.e.OpenTransactions(p.id, p.Partition) {
		list += ", " + itoa(t.First)
		if oldest < 0 {
			oldest = t.ProducerID
		}
	}
	q.Formula(texts.Fill("min({0}) = {1}", list, itoa(p.v.LastStable)))
	if oldest < 0 {
		q.Sentence(texts.Say("No transaction is open here: read_committed consumers can read as far as others."))
		return
	}
	q.Sentence(texts.Say("Consumers with isolation.level=read_committed wait here until the transaction of producer id {0} commits, aborts, or is open longer than transaction.timeout.ms.", itoa(oldest)))
	q.e.Transactions(func(t cluster.TransactionView) bool {
		if t.ProducerID == oldest {
			q.put(settingLine, "transaction.timeout.ms", itoa(t.TimeoutMs), "60000", "transactional.id "+t.TransactionalID)
		}
		return true
	})
	if h := q.last(nil, func(o *history.Entry) bool {
		return o.What == history.ByCluster && o.Event.Kind == protocol.KindTxnBegun && o.Event.Aux == oldest
	}); h != nil {
		q.chain(h)
	}
}

func (q *query) explainLogStart(p place) {
	q.Heading(texts.Say("Why does the log start at {0}?", itoa(p.v.LogStart)))
	if p.v.LogStart == 0 {
		q.Sentence(texts.Say("Nothing was deleted so far: the first record ever written is still there, unless compaction took it."))
	} else {
		q.Sentence(texts.Say("Whole segments older than retention.ms, or beyond retention.bytes, are deleted; or somebody deleted records."))
	}
	q.topicSettings(p.Topic, "cleanup.policy", "retention.ms", "retention.bytes", "segment.ms", "segment.bytes")
	q.brokerSettings(0, "log.retention.check.interval.ms")
	q.explainLatestEvent(p, protocol.KindRecordsDeleted, protocol.KindLogStartMoved)
}

// explainProgress explains a group's lag, committed offset and position in one partition.
func (q *query) explainProgress(group string, p place) {
	g, ok := q.e.Group(group)
	if !ok {
		q.bad = texts.Say("The {0} {1} does not exist now.", texts.Say("group"), group)
		return
	}
	q.Title(texts.Say("{0} in {1}", group, p.String()))
	committed, given := q.e.Committed(g.ID, p.Topic, p.Partition)
	lag, end := itoa(q.w.Ledger.Lag(group, p.id, p.Partition, committed.Offset)), itoa(p.v.HighWatermark)
	q.Heading(texts.Say("Why is the lag {0}?", lag))
	if start := q.w.Ledger.LagStart(group, p.id, p.Partition, committed.Offset); start != committed.Offset {
		q.Formula(texts.Say("lag = high watermark {0} − offset {1}, where auto.offset.reset started the consumer = {2}", end, itoa(start), lag))
	} else if given {
		q.Formula(texts.Say("lag = high watermark {0} − committed {1} = {2}", end, itoa(committed.Offset), lag))
	} else {
		q.Formula(texts.Say("lag = high watermark {0} − log start offset {1} = {2}, for nothing is committed", end, itoa(p.v.LogStart), lag))
	}
	q.Heading(texts.Say("What is committed, and why?"))
	var steps []link
	if given {
		q.Sentence(texts.Say("{0} is the next offset to read: everything before it counts as done.", itoa(committed.Offset)))
		if s := q.lastCommit(p, group); s != nil {
			steps = append(steps, link{at: s.At, said: texts.Say("{0} commits {1} of {2}.", s.Who, itoa(s.Offset), p.String())})
		}
	} else {
		q.Sentence(texts.Say("Nothing yet: whoever owns the partition starts where auto.offset.reset says."))
	}
	if r := q.waits.Owner(group, p.TopicPartition); r != nil {
		q.putReasons(texts.Say("Why is the position not committed yet?"), r.UncommittedIn(p.TopicPartition))
	}
	owner := q.owner(g.ID, p)
	if owner == nil {
		q.Sentence(texts.Say("Nobody in the group owns the partition now."))
	} else if c := q.w.MemberConsumer(owner.ID); c != nil {
		q.explainPosition(c, p)
		q.consumerSettings(c, "enable.auto.commit", "auto.commit.interval.ms", "commit", "auto.offset.reset", "max.poll.records")
		q.FollowUp(texts.Say("member {0}", c.Name), Question("member", group, c.Name))
	}
	h := q.last(nil, func(o *history.Entry) bool {
		return o.Group == group && o.Event.Topic == p.id && o.Event.Partition == p.Partition && o.What != history.ByCluster
	})
	if h != nil || len(steps) > 0 {
		q.Heading(texts.Say("How did it come to this?"))
		q.chain(h, steps...)
	}
}

// explainPosition writes a consumer's position in a partition, and how many polled records are not processed yet.
func (q *query) explainPosition(c *sim.Consumer, p place) {
	view := c.View()
	for i := range view.Partitions {
		if v := &view.Partitions[i]; v.ID == p.id && v.Partition == p.Partition && v.Position >= 0 {
			q.Formula(texts.Say("position {0} − processed up to {1} = {2} in hand", itoa(v.Position), itoa(max(v.Processed, 0)), itoa(max(v.Position-max(v.Processed, 0), 0))))
		}
	}
}

// lastCommit returns a group's newest recorded commit for a partition, or nil.
func (q *query) lastCommit(p place, group string) (found *history.GroupStep) {
	steps := q.w.History.GroupSteps(group, p.id, p.Partition)
	for i := range steps {
		if s := &steps[i]; s.Commit {
			found = s
		}
	}
	return found
}

// owner returns the member that a partition is assigned to, or nil.
func (q *query) owner(group protocol.GroupID, p place) (found *group.MemberView) {
	members := q.e.Members(group, nil)
	for i := range members {
		for _, t := range q.w.Ledger.Assigned(members[i].Assignment) {
			for _, n := range t.Partitions {
				if t.Topic == p.Topic && protocol.Partition(n) == p.Partition {
					found = &members[i]
				}
			}
		}
	}
	return found
}
