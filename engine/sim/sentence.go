package sim

import (
	"strconv"
	"strings"

	"partita/engine/client"
	"partita/engine/protocol"
)

// Tone says whether a sentence is neutral, good news, a warning or bad news. The picture styles the sentence
// accordingly.
type Tone uint8

// The possible tones of a sentence.
const (
	TonePlain Tone = iota
	ToneGood
	ToneWarn
	ToneBad
)

// tones holds the prefix character of each Tone. Every sentence template begins with one of them. In a template, $
// and a letter are a placeholder for a field of words.
const tones = ".+~!"

// words holds the values for the placeholders of a template.
type words struct {
	who   string // $W: the name of a member or client
	group string // $G: the group name
	topic string // $T: the topic name
	parts string // $P: one or more partitions
	text  string // $X: free text, such as a setting or a name
	code  protocol.Code
	from  protocol.Offset // $F: usually the first offset
	epoch int32           // $E: usually an epoch
	n     int64           // $N as a number, $B as a broker; a count of $M members, $K partitions, $R records
	at    protocol.Offset // $O: usually an offset
}

// fill replaces the placeholders of a template, and returns the phrase and its tone. An empty template returns "".
func (f *words) fill(template string) (text string, tone Tone) {
	if template == "" {
		return "", TonePlain
	}
	tone = Tone(strings.IndexByte(tones, template[0]))
	text = Words
	for template = template[1:]; ; template = template[2:] {
		i := strings.IndexByte(template, '$')
		if i < 0 {
			return text + template, tone
		}
		text += template[:i]
		template = template[i:]
		text += argument(f.field(template[1]))
	}
}

// field returns the text for the placeholder with the given letter.
func (f *words) field(letter byte) string {
	switch letter {
	case 'W':
		return Name(f.who)
	case 'G':
		return Name(f.group)
	case 'T':
		return f.topic
	case 'P':
		return f.parts
	case 'X':
		return f.text
	case 'C':
		return f.code.String()
	case 'M':
		return Count(f.n, "member")
	case 'K':
		return Count(f.n, "partition")
	case 'R':
		return Count(f.n, "record")
	case 'O':
		return itoa(int64(f.at))
	case 'F':
		return itoa(int64(f.from))
	case 'E':
		return itoa(int64(f.epoch))
	case 'B':
		if f.n == 0 {
			return Say("Every broker")
		}
		return Say("Broker {0}", itoa(f.n))
	}
	return itoa(f.n)
}

// removals has a sentence for each reason to remove a member. RemovedFenced has none, because KindMemberReplaced
// reports that case.
var removals = [...]string{
	protocol.RemovedSessionTimeout:   "!No heartbeat from $W within its session timeout: the coordinator removes it from $G.",
	protocol.RemovedRebalanceTimeout: "!$W did not rejoin in time for the rebalance: the coordinator removes it from $G.",
	protocol.RemovedSyncTimeout:      "!$W did not fetch its assignment in time: the coordinator removes it from $G.",
	protocol.RemovedPending:          "!$W got a member id, but never joined with it: the coordinator removes it from $G.",
}

var causes = [...]string{
	protocol.CauseMemberJoined:   "~$G rebalances: $W has joined.",
	protocol.CauseMemberLeft:     "~$G rebalances: $W has left.",
	protocol.CauseMemberExpired:  "~$G rebalances: $W was removed.",
	protocol.CauseMetadata:       "~$G rebalances: $W joins again with a changed subscription (its topics, or what it owns).",
	protocol.CauseLeaderRejoined: "~$G rebalances: $W, the group leader, asks for a new assignment.",
	protocol.CauseStaticReplaced: "~$G rebalances: $W came back with a changed subscription.",
	protocol.CauseNotStored:      "!$G rebalances again: the coordinator could not store its assignment in __consumer_offsets.",
}

const (
	offsetsTopicSentence = ".This is the first consumer group, so the cluster creates $X, the topic that keeps committed offsets."
	askedTopicSentence   = "~$W asks for topic $X, which does not exist. So the cluster creates it, with $K (auto.create.topics.enable)."
	takenSentence        = "~$W takes the place of $X in $G: both have the same group.instance.id, and the newer one wins."
	votedSentence        = "~Most members of $G want the assignor $X now: the coordinator assigns all partitions anew."
	initializedSentence  = "~$G reads these partitions for the first time: its coordinator notes where it begins. Members get them with their next heartbeat."
	waitingSentence      = "~$W waits for $K that other members have not given up yet."
	idleSentence         = "~$W gets no partition, so it is idle."
	sendFailedSentence   = "!$W gives up on sending $R: $C."
	txnErrorSentence     = "~$W must abort its transaction: $C."
	lateSentence         = "!$W is too late ($C): its transaction was open longer than transaction.timeout.ms, and the coordinator has aborted it. All that it can do now is close."
	replacedSentence     = "!$W is fenced ($C): another producer with transactional.id=$X has taken its place. All that it can do now is close."
	byHandSentence       = ".$W has picked $P itself, with assign(): it does not join $G."
	noMemberSentence     = "!$W cannot commit ($C): $G has members now, and only members may commit."
	movedSentence        = "~$P moves to $W, which starts at offset $O."
	movedAgainSentence   = "~$P moves to $W, which starts again at offset $O."
)

var breachSentences = [...]string{
	Lost:       "!$P lost $R of $W, already acknowledged, from offset $O on. This can happen with $X.",
	Duplicated: "!$P gets $R of $W a second time, from offset $O on. This can happen with $X.",
	Disordered: "!$P gets $R of $W too late, after a newer one with the same key, at offset $O. This can happen with $X.",
}

var groupBreachSentences = [...]string{
	Lost:       "!$G missed $R of $P: committed, but never processed. This can happen with $X.",
	Duplicated: "!$W processes $P again, from offset $O on. This can happen with $X.",
	Disordered: "!$W processes offset $O of $P too late, after a newer record with the same key. This can happen with $X.",
	Skipped:    "!$G skips $R of $P, from offset $O on: $W starts further on ($X).",
}

const movedPastSentence = "~$G skips $R of $P, from offset $O on: somebody moved its committed offset."

// These sentences are for tabs and Kafka clients, where the setting that caused a breach is unknown.
const (
	unfetchedSentence = "!$G missed $R of $P: committed, but never processed."
	overtakenSentence = "!$W processes offset $O of $P too late, after a newer record with the same key."
)

// deletedSentence reports records that were deleted before a group read them.
const deletedSentence = "!$G missed $R of $P: deleted before anybody in the group had read that far."

// orphanSentence reports lost records of a producer that no longer exists.
const orphanSentence = "!$P lost $R, already acknowledged, from offset $O on. This can happen with $X."

const unheardSentence = "!$R of $W never reached $P, and $W will not find out: with $X it waits for no answer."

// at returns list[i], or "" if i is out of range.
func at(list []string, i int64) string {
	if i < 0 || i >= int64(len(list)) {
		return ""
	}
	return list[i]
}

// Sentence describes an event in one or two sentences, as a phrase. It returns "" for an event that the picture
// already shows, such as an append. The result contains unescaped user text, so do not render it as markup.
func Sentence(w *World, ev *protocol.Event) (text string, tone Tone) {
	template := at(eventSentences[:], int64(ev.Kind))
	switch ev.Kind {
	case protocol.KindMemberRemoved:
		template = at(removals[:], ev.Aux)
	case protocol.KindRebalance:
		template = at(causes[:], ev.Aux)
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
	case protocol.KindShareArchived:
		if ev.Epoch != 0 {
			return "", TonePlain // KindDeadLetter reports this in more detail
		} else if ev.End-ev.Offset > 1 {
			template = archivedSentence
		}
	case protocol.KindDeadLetter:
		if protocol.LetterFate(ev.Epoch) != protocol.LetterWritten {
			template = at(letterSentences[:], int64(ev.Epoch))
		} else if ev.End-ev.Offset > 1 {
			template = lettersSentence
		}
	case protocol.KindBrokerChanged:
		template = at(brokerChanges[:], int64(ev.Epoch))
		if ev.Offset == 0 && template == brokerChanges[protocol.BrokerSlowed] {
			template = unslowedSentence
		}
	}
	if template == "" {
		return "", TonePlain
	}
	f := words{who: w.MemberName(ev.Member), group: w.GroupName(ev.Group), topic: w.engine.TopicName(ev.Topic), n: ev.Aux, at: ev.End,
		from: ev.Offset, epoch: ev.Epoch, code: ev.Code}
	f.parts = partitionName(f.topic, ev.Partition)
	f.text = string(ev.Bytes)
	switch ev.Kind {
	case protocol.KindLinkChanged, protocol.KindLeaderChanged, protocol.KindISRChanged, protocol.KindEligibleChanged, protocol.KindTruncated, protocol.KindReassignment,
		protocol.KindControllerMoved:
		if strings.HasPrefix(f.topic, "__") {
			return "", TonePlain // internal topics have too many such events
		}
		if p, _ := w.engine.Partition(ev.Topic, ev.Partition); p.Replicas == 1 && ev.End >= 0 {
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
		f.who = w.ClientName(ev.Session)
	case protocol.KindLogCleaned:
		if ev.Aux == 0 {
			return "", TonePlain
		}
	case protocol.KindReconciling:
		if f.parts = w.formatAssignment(ev.Bytes); f.parts == "" {
			if f.n == 0 {
				return "", TonePlain // the member has nothing to give up and nothing to wait for
			}
			template = waitingSentence
		}
		return f.fill(template)
	case protocol.KindRevoked:
		if f.parts = w.formatAssignment(ev.Bytes); f.parts == "" {
			return "", TonePlain
		}
		return f.fill(template)
	case protocol.KindGroupConverted:
		f.text = protocol.GroupKind(ev.Aux).String()
		return f.fill(template)
	case protocol.KindAssigned:
		if f.parts = w.formatAssignment(ev.Bytes); f.parts == "" {
			template = idleSentence
		}
		return f.fill(template)
	case protocol.KindGeneration:
		f.at = protocol.Offset(ev.Epoch)
	case protocol.KindMemberReplaced:
		if f.text = w.MemberName(protocol.MemberID(ev.Aux)); f.text != f.who {
			template = takenSentence
		}
		return f.fill(template)
	}
	if ev.Kind == protocol.KindTopicCreated && f.text == protocol.OffsetsTopic {
		template = offsetsTopicSentence
	} else if ev.Kind == protocol.KindTopicCreated && ev.Epoch == 1 {
		f.who, template = w.ClientName(ev.Session), askedTopicSentence
	}
	return f.fill(template)
}

// replicaSentence selects the template for an event about brokers or replicas.
func replicaSentence(ev *protocol.Event, template string, f *words) string {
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
		switch {
		case ev.End < 0:
			return noLeaderSentence
		case protocol.Election(ev.Aux) == protocol.ElectedUnclean:
			return uncleanSentence
		case protocol.Election(ev.Aux) == protocol.ElectedPreferred:
			return preferredSentence
		case protocol.Election(ev.Aux) == protocol.ElectedEligible:
			return eligibleSentence
		case protocol.Election(ev.Aux) == protocol.ElectedLast:
			return lastLedSentence
		}
	case protocol.KindISRChanged:
		if ev.Aux < 0 {
			if f.n = -ev.Aux; f.text == "" {
				return emptiedSentence
			}
			return shrinkSentence
		}
		if !strings.Contains(f.text, ",") {
			return "" // the only replica in the ISR is the leader, which is reported already
		}
	case protocol.KindEligibleChanged:
		if f.n = -ev.Aux; ev.Aux < 0 {
			return distrustedSentence
		} else if ev.Aux == 0 {
			return "" // the partition has a leader and a large enough ISR again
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
func (w *World) formatAssignment(bytes []byte) string {
	var list names
	for _, t := range w.Assigned(bytes) {
		for _, p := range t.Partitions {
			list.add(t.Topic, protocol.Partition(p))
		}
	}
	return list.text()
}

var factSentences = [...]string{
	client.FactRevoked:      ".$W gives up $P.",
	client.FactLost:         "!$W has lost $P without a chance to commit.",
	client.FactCommitFailed: "!$W cannot commit: $C. What it processed since its last commit will be processed again.",
	client.FactOffsetReset:  ".$W finds no valid committed offset for $P and starts at offset $O (auto.offset.reset=$X).",
	client.FactPollTimeout:  "!$W has not polled for $N ms (max.poll.interval.ms): it leaves $G.",
	client.FactRejoining:    "~$W gets $C: it is no longer a member, and joins again.",
	client.FactTruncated:    "!$P lost records that $W had already read: the new leader did not have them. Reading goes on at offset $F.",
	client.FactFatal:        "!$W stops for good: $C.",
	client.FactFailed:       "~$W fails at offset $O of $P. All behind it wait.",
}

// failedSentences describes a record that failed, for each remedy other than a retry.
var failedSentences = [...]string{
	client.RemedySkip:  "~$W fails at offset $O of $P, and skips it.",
	client.RemedyCrash: "!$W fails at offset $O of $P, and nothing catches the error.",
	client.RemedyTopic: "~$W fails at offset $O of $P, and writes it to $T.",
}

// sharedSentences describes a record that failed in a share group, for each remedy.
var sharedSentences = [...]string{
	client.RemedyRetry: "~$W fails at offset $O of $P, and releases it: somebody gets it again.",
	client.RemedySkip:  "~$W fails at offset $O of $P, and rejects it.",
	client.RemedyCrash: "!$W fails at offset $O of $P, and nothing catches the error.",
}

const (
	resetManySentence = ".$W finds no valid committed offset for $P and starts at the $X offsets (auto.offset.reset)."
	strayedSentence   = "~The log does not have offset $F of $P, where $W wanted to go on (OFFSET_OUT_OF_RANGE): it starts at offset $O (auto.offset.reset=$X)."
	truncatedSentence = "!$P lost records that $W had already read: the new leader did not have them."
	noOffsetSentence  = "!$W has no valid offset to start at, and auto.offset.reset=none: it stops for good."
)

// FactSentence describes what a consumer did, in one sentence. facts are consecutive facts of one kind. It returns
// "" if a cluster event already reports them, or if they are too routine to report.
func FactSentence(_ *World, c *Consumer, facts []client.Fact) (text string, tone Tone) {
	last := &facts[len(facts)-1]
	template := at(factSentences[:], int64(last.Kind))
	switch {
	case c.cfg.Assigned != nil && last.Kind == client.FactAssigned:
		template = byHandSentence
	case c.cfg.Assigned != nil && last.Kind == client.FactCommitFailed && last.Code == protocol.UnknownMemberID:
		template = noMemberSentence
	case template == "" || last.Kind == client.FactRejoining && (last.Code == protocol.RebalanceInProgress || last.Code == protocol.None),
		last.Kind == client.FactCommitFailed && (last.Code.Retriable() || last.Code == protocol.StaleMemberEpoch): // the consumer will retry
		return "", TonePlain
	case last.Kind == client.FactFailed:
		app := &c.machine.Config().App
		switch remedy := app.Remedy(); {
		case c.cfg.Share && (last.Epoch <= 1 || remedy != client.RemedyRetry):
			template = sharedSentences[remedy]
		case remedy != client.RemedyRetry:
			template = failedSentences[remedy]
		case last.Epoch > 1:
			return "", TonePlain // only the first attempt is reported
		}
	case last.Kind == client.FactOffsetReset && len(facts) > 1:
		template = resetManySentence
	case last.Kind == client.FactOffsetReset && last.End >= 0:
		template = strayedSentence
	case last.Kind == client.FactTruncated && (len(facts) > 1 || last.End < 0):
		template = truncatedSentence
	case last.Kind == client.FactFatal && last.Code == protocol.OffsetOutOfRange:
		template = noOffsetSentence
	}
	var list names
	for i := range facts {
		list.add(facts[i].Topic, facts[i].Partition)
	}
	f := words{who: c.Name, group: c.Group, parts: list.text(), text: c.cfg.AutoOffsetReset, topic: c.machine.Config().App.ErrorTopic, code: last.Code,
		n: c.cfg.MaxPollIntervalMs, at: last.Offset, from: last.End}
	return f.fill(template)
}

// endSentence returns the template that explains a producer's fatal error. It chooses by the coordinator's last
// events for the transactional id: a timeout, or fencing by another producer.
func (w *World) endSentence(id string) string {
	fenced := protocol.Time(-1)
	for i := len(w.chronicle.happened) - 1; i >= 0; i-- {
		h := &w.chronicle.happened[i]
		switch ev := &h.Event; {
		case id == "" || h.What != ByCluster || string(ev.Bytes) != id:
		case ev.Kind == protocol.KindTxnFenced && fenced < 0:
			fenced = ev.At
		case ev.Kind == protocol.KindTxnTimedOut && ev.At == fenced: // the timeout caused the fencing
			return lateSentence
		}
	}
	if fenced >= 0 {
		return replacedSentence
	}
	return factSentences[client.FactFatal]
}

// names builds a list of partition names, such as "orders-0, orders-1 and 4 more".
type names struct {
	list string
	n    int
}

const namesMost = 6

func (l *names) add(topic string, p protocol.Partition) {
	l.n++
	if l.n > namesMost {
		return
	}
	if l.n > 1 {
		l.list += ", "
	}
	l.list += partitionName(topic, p)
}

func (l *names) text() string {
	if l.n > namesMost {
		return Say("{0} and {1} more", l.list, strconv.Itoa(l.n-namesMost))
	}
	return l.list
}
