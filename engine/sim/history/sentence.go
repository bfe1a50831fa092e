package history

import (
	"strings"

	"partita/engine/base/lists"
	"partita/engine/kafka/protocol"
	"partita/engine/sim/ledger"
)

// removals has a sentence for each reason to remove a member. RemovedFenced has none, because KindMemberReplaced
// reports that case.
var removals = [...]sentence{
	protocol.RemovedSessionTimeout:   {ToneBad, "No heartbeat from {0} within its session timeout: the coordinator removes it from {1}.", fields{theClient, theGroup}},
	protocol.RemovedRebalanceTimeout: {ToneBad, "{0} did not rejoin in time for the rebalance: the coordinator removes it from {1}.", fields{theClient, theGroup}},
	protocol.RemovedSyncTimeout:      {ToneBad, "{0} did not fetch its assignment in time: the coordinator removes it from {1}.", fields{theClient, theGroup}},
	protocol.RemovedPending:          {ToneBad, "{0} got a member id, but never joined with it: the coordinator removes it from {1}.", fields{theClient, theGroup}},
}

var causes = [...]sentence{
	protocol.CauseMemberJoined:   {ToneWarn, "{0} rebalances: {1} has joined.", fields{theGroup, theClient}},
	protocol.CauseMemberLeft:     {ToneWarn, "{0} rebalances: {1} has left.", fields{theGroup, theClient}},
	protocol.CauseMemberExpired:  {ToneWarn, "{0} rebalances: {1} was removed.", fields{theGroup, theClient}},
	protocol.CauseMetadata:       {ToneWarn, "{0} rebalances: {1} joins again with a changed subscription (its topics, or what it owns).", fields{theGroup, theClient}},
	protocol.CauseLeaderRejoined: {ToneWarn, "{0} rebalances: {1}, the group leader, asks for a new assignment.", fields{theGroup, theClient}},
	protocol.CauseStaticReplaced: {ToneWarn, "{0} rebalances: {1} came back with a changed subscription.", fields{theGroup, theClient}},
	protocol.CauseNotStored:      {ToneBad, "{0} rebalances again: the coordinator could not store its assignment in __consumer_offsets.", fields{theGroup}},
}

var (
	offsetsTopicSentence = sentence{TonePlain, "This is the first consumer group, so the cluster creates {0}, the topic that keeps committed offsets.", fields{theText}}
	askedTopicSentence   = sentence{ToneWarn, "{0} asks for topic {1}, which does not exist. So the cluster creates it, with {2} (auto.create.topics.enable).", fields{theClient, theText, nPartitions}}
	takenSentence        = sentence{ToneWarn, "{0} takes the place of {1} in {2}: both have the same group.instance.id, and the newer one wins.", fields{theClient, theText, theGroup}}
	votedSentence        = sentence{ToneWarn, "Most members of {0} want the assignor {1} now: the coordinator assigns all partitions anew.", fields{theGroup, theText}}
	initializedSentence  = sentence{ToneWarn, "{0} reads these partitions for the first time: its coordinator notes where it begins. Members get them with their next heartbeat.", fields{theGroup}}
	waitingSentence      = sentence{ToneWarn, "{0} waits for {1} that other members have not given up yet.", fields{theClient, nPartitions}}
	idleSentence         = sentence{ToneWarn, "{0} gets no partition, so it is idle.", fields{theClient}}
	sendFailedSentence   = sentence{ToneBad, "{0} gives up on sending {1}: {2}.", fields{theClient, nRecords, theCode}}
	txnErrorSentence     = sentence{ToneWarn, "{0} must abort its transaction: {1}.", fields{theClient, theCode}}
	lateSentence         = sentence{ToneBad, "{0} is too late ({1}): its transaction was open longer than transaction.timeout.ms, and the coordinator has aborted it. All that it can do now is close.", fields{theClient, theCode}}
	replacedSentence     = sentence{ToneBad, "{0} is fenced ({1}): another producer with transactional.id={2} has taken its place. All that it can do now is close.", fields{theClient, theCode, theText}}
	byHandSentence       = sentence{TonePlain, "{0} has picked {1} itself, with assign(): it does not join {2}.", fields{theClient, theParts, theGroup}}
	noMemberSentence     = sentence{ToneBad, "{0} cannot commit ({1}): {2} has members now, and only members may commit.", fields{theClient, theCode, theGroup}}
	movedSentence        = sentence{ToneWarn, "{0} moves to {1}, which starts at offset {2}.", fields{theParts, theClient, theAt}}
	movedAgainSentence   = sentence{ToneWarn, "{0} moves to {1}, which starts again at offset {2}.", fields{theParts, theClient, theAt}}
)

var violationSentences = [...]sentence{
	ledger.Lost:       {ToneBad, "{0} lost {1} of {2}, already acknowledged, from offset {3} on. This can happen with {4}.", fields{theParts, nRecords, theClient, theAt, theText}},
	ledger.Duplicated: {ToneBad, "{0} gets {1} of {2} a second time, from offset {3} on. This can happen with {4}.", fields{theParts, nRecords, theClient, theAt, theText}},
	ledger.Disordered: {ToneBad, "{0} gets {1} of {2} too late, after a newer one with the same key, at offset {3}. This can happen with {4}.", fields{theParts, nRecords, theClient, theAt, theText}},
}

var groupViolationSentences = [...]sentence{
	ledger.Lost:       {ToneBad, "{0} missed {1} of {2}: committed, but never processed. This can happen with {3}.", fields{theGroup, nRecords, theParts, theText}},
	ledger.Duplicated: {ToneBad, "{0} processes {1} again, from offset {2} on. This can happen with {3}.", fields{theClient, theParts, theAt, theText}},
	ledger.Disordered: {ToneBad, "{0} processes offset {1} of {2} too late, after a newer record with the same key. This can happen with {3}.", fields{theClient, theAt, theParts, theText}},
	ledger.Skipped:    {ToneBad, "{0} skips {1} of {2}, from offset {3} on: {4} starts further on ({5}).", fields{theGroup, nRecords, theParts, theAt, theClient, theText}},
}

var movedPastSentence = sentence{ToneWarn, "{0} skips {1} of {2}, from offset {3} on: somebody moved its committed offset.", fields{theGroup, nRecords, theParts, theAt}}

var shareStartSentence = sentence{ToneBad, "{0} skips {1} of {2}: it starts after them ({3}).", fields{theGroup, nRecords, theParts, theText}}

var firstStartSentence = sentence{TonePlain, "{0} is a new group, so it starts after the {1} in {2} ({3}).", fields{theGroup, nRecords, theParts, theText}}

var healedSentence = sentence{ToneGood, "{0} has now processed all the records of {1} that it had missed.", fields{theGroup, theParts}}

// These sentences report lost or duplicated records of tabs and Kafka clients. They name no setting, because the
// settings of these clients are unknown.
var (
	unfetchedSentence = sentence{ToneBad, "{0} missed {1} of {2}: committed, but never processed.", fields{theGroup, nRecords, theParts}}
	overtakenSentence = sentence{ToneBad, "{0} processes offset {1} of {2} too late, after a newer record with the same key.", fields{theClient, theAt, theParts}}
)

// deletedSentence reports records that were deleted before a group read them.
var deletedSentence = sentence{ToneBad, "{0} missed {1} of {2}: deleted before anybody in the group had read that far.", fields{theGroup, nRecords, theParts}}

// orphanSentence reports lost records of a producer that no longer exists.
var orphanSentence = sentence{ToneBad, "{0} lost {1}, already acknowledged, from offset {2} on. This can happen with {3}.", fields{theParts, nRecords, theAt, theText}}

var unheardSentence = sentence{ToneBad, "{0} of {1} never reached {2}, and {3} will not find out: with {4} it waits for no answer.", fields{nRecords, theClient, theParts, theClient, theText}}

// eventSentence describes an event in one or two translatable sentences. It returns "" for an event that users can already see
// in the drawing, such as an append. The result contains unescaped user text, so do not render it as markup.
func (l *Log) eventSentence(ev *protocol.Event) (text string, tone Tone) {
	template := lists.At(eventSentences[:], int64(ev.Kind))
	switch ev.Kind {
	case protocol.KindMemberRemoved:
		template = lists.At(removals[:], ev.Aux)
	case protocol.KindRebalance:
		template = lists.At(causes[:], ev.Aux)
	case protocol.KindGroupEpoch:
		switch protocol.Cause(ev.Aux) {
		case protocol.CauseAssignor:
			template = votedSentence
		case protocol.CauseInitialized:
			template = initializedSentence
		}
	case protocol.KindLogStartMoved:
		if ev.Session != 0 {
			return "", TonePlain // KindRecordsDeleted has already reported this
		}
	case protocol.KindRecordsDeleted:
		if l.isPurge(ev) {
			return "", TonePlain
		}
	case protocol.KindShareArchived:
		if ev.Epoch != 0 {
			return "", TonePlain // KindDeadLetter reports this in more detail
		} else if ev.End-ev.Offset > 1 {
			template = archivedSentence
		}
	case protocol.KindDeadLetter:
		if protocol.DLQOutcome(ev.Epoch) != protocol.DLQWritten {
			template = lists.At(dlqSentences[:], int64(ev.Epoch))
		} else if ev.End-ev.Offset > 1 {
			template = deadLettersSentence
		}
	case protocol.KindBrokerChanged:
		template = lists.At(brokerChanges[:], int64(ev.Epoch))
		if ev.Offset == 0 && protocol.BrokerChange(ev.Epoch) == protocol.BrokerSlowed {
			template = unslowedSentence
		}
	}
	if template.text == "" {
		return "", TonePlain
	}
	f := words{who: l.ledger.MemberName(ev.Member), group: l.ledger.GroupName(ev.Group), topic: l.engine.TopicName(ev.Topic), n: ev.Aux, at: ev.End,
		from: ev.Offset, epoch: ev.Epoch, code: ev.Code}
	f.parts = partitionName(f.topic, ev.Partition)
	f.text = string(ev.Bytes)
	switch ev.Kind {
	case protocol.KindLinkChanged, protocol.KindLeaderChanged, protocol.KindISRChanged, protocol.KindEligibleChanged, protocol.KindTruncated, protocol.KindReassignment,
		protocol.KindControllerMoved:
		if strings.HasPrefix(f.topic, "__") {
			return "", TonePlain // internal topics have too many such events
		}
		if p, _ := l.engine.Partition(ev.Topic, ev.Partition); p.Replicas == 1 && ev.End >= 0 {
			switch ev.Kind {
			case protocol.KindISRChanged, protocol.KindEligibleChanged:
				return "", TonePlain // ISR changes are not interesting with a single replica
			case protocol.KindLeaderChanged:
				return f.fill(template)
			}
		}
		return f.fill(replicaSentence(ev, template, &f))
	case protocol.KindShareArchived:
		f.n, f.epoch = int64(ev.End-ev.Offset), int32(ev.Aux)
	case protocol.KindDeadLetter:
		f.n = int64(ev.End - ev.Offset)
	case protocol.KindDenied, protocol.KindThrottled:
		f.who = l.world.ClientName(ev.Session)
	case protocol.KindLogCleaned:
		if ev.Aux == 0 {
			return "", TonePlain
		}
	case protocol.KindReconciling:
		if f.parts = l.formatAssignment(ev.Bytes); f.parts == "" {
			if f.n == 0 {
				return "", TonePlain // the member has nothing to give up and nothing to wait for
			}
			template = waitingSentence
		}
	case protocol.KindRevoked:
		if f.parts = l.formatAssignment(ev.Bytes); f.parts == "" {
			return "", TonePlain
		}
	case protocol.KindGroupConverted:
		f.text = protocol.GroupKind(ev.Aux).String()
	case protocol.KindAssigned:
		if f.parts = l.formatAssignment(ev.Bytes); f.parts == "" {
			template = idleSentence
		}
	case protocol.KindGeneration:
		f.at = protocol.Offset(ev.Epoch)
	case protocol.KindMemberReplaced:
		if f.text = l.ledger.MemberName(protocol.MemberID(ev.Aux)); f.text != f.who {
			template = takenSentence
		}
	}
	if ev.Kind == protocol.KindTopicCreated && f.text == protocol.OffsetsTopic {
		template = offsetsTopicSentence
	} else if ev.Kind == protocol.KindTopicCreated && ev.Epoch == 1 {
		f.who, template = l.world.ClientName(ev.Session), askedTopicSentence
	}
	return f.fill(template)
}

// replicaSentence selects the template for an event about brokers or replicas.
func replicaSentence(ev *protocol.Event, template sentence, f *words) sentence {
	switch ev.Kind {
	case protocol.KindControllerMoved:
		if ev.Aux < 0 {
			return noControllerSentence
		}
	case protocol.KindLinkChanged:
		if ev.Aux == 1 {
			return cutSentence
		}
	case protocol.KindLeaderChanged:
		if ev.End < 0 {
			return noLeaderSentence
		} else if special := lists.At(elections[:], ev.Aux); special.text != "" {
			return special
		}
	case protocol.KindISRChanged:
		if ev.Aux < 0 {
			if f.n = -ev.Aux; f.text == "" {
				return emptiedSentence
			}
			return shrinkSentence
		}
		if !strings.Contains(f.text, ",") {
			return noSentence // the ISR holds only the leader, and another sentence reports the leader
		}
	case protocol.KindEligibleChanged:
		if f.n = -ev.Aux; ev.Aux < 0 {
			return distrustedSentence
		} else if ev.Aux == 0 {
			return noSentence // the partition has a leader and a large enough ISR again
		}
		f.n = ev.Aux
	case protocol.KindTruncated:
		f.at = ev.Offset
		if ev.Code == protocol.KafkaStorageError {
			return unsyncedSentence
		}
	case protocol.KindReassignment:
		switch ev.Aux {
		case 2:
			return movedThereSentence
		case 3:
			return moveEndedSentence
		}
	}
	return template
}

// formatAssignment returns the partitions of an encoded assignment as text.
func (l *Log) formatAssignment(bytes []byte) string {
	var list names
	for _, t := range l.ledger.Assigned(bytes) {
		for _, p := range t.Partitions {
			list.add(t.Topic, protocol.Partition(p))
		}
	}
	return list.text()
}

// isPurge reports whether a KindRecordsDeleted event is routine work of Kafka Streams. An application deletes the
// records of its repartition topics as soon as it has committed them (repartition.purge.interval.ms). The name of
// such a topic begins with the application's group id.
func (l *Log) isPurge(ev *protocol.Event) bool {
	topic := l.engine.TopicName(ev.Topic)
	if !strings.HasSuffix(topic, "-repartition") && !strings.HasSuffix(topic, "-topic") { // a foreign-key join uses "-topic"
		return false
	}
	for i := range len(topic) {
		if topic[i] != '-' {
			continue
		}
		if g, exists := l.engine.Group(topic[:i]); exists {
			if commit, ok := l.engine.Committed(g.ID, topic, ev.Partition); ok && commit.Offset >= ev.End {
				return true
			}
		}
	}
	return false
}

// SentenceFor returns the sentence that describes an entry to users, or "" if the entry has none.
func (l *Log) SentenceFor(h *Entry) (text string, tone Tone) {
	if h.What == ByCluster {
		return l.eventSentence(&h.Event)
	}
	return h.Text, h.Tone
}
