package sim

import "partita/engine/protocol"

// eventSentences holds the sentence template for each kind of event. A kind without an entry has no sentence.
var eventSentences = [...]string{
	protocol.KindTopicCreated:        ".Topic $X is created with $K.",
	protocol.KindTopicDeleted:        "~Topic $X is deleted, with all its records.",
	protocol.KindPartitionsCreated:   "~$T has $K now. New records with a key may go to another partition than its old ones.",
	protocol.KindConfigAltered:       ".Topic $T is set to $X.",
	protocol.KindLogStartMoved:       ".Retention deletes the oldest records of $P: its log now starts at offset $O.",
	protocol.KindGroupDeleted:        "~Group $X is deleted, with its committed offsets.",
	protocol.KindMemberJoined:        ".$W joins $G.",
	protocol.KindMemberReplaced:      "+$W is back in $G with the same group.instance.id and keeps its partitions: no rebalance.",
	protocol.KindMemberLeft:          ".$W leaves $G.",
	protocol.KindGeneration:          ".Generation $O of $G, with $M: $W, the group leader, assigns the partitions ($X).",
	protocol.KindAssigned:            "+$W gets $P.",
	protocol.KindGroupEmpty:          ".$G has no members now. Its committed offsets stay.",
	protocol.KindLogCleaned:          ".Compaction cleans $P up to offset $O: only the newest record of each key stays.",
	protocol.KindTxnBegun:            ".A transaction of $X begins.",
	protocol.KindTxnPrepareCommit:    ".The transaction of $X will commit: the coordinator writes a commit marker to each of its partitions.",
	protocol.KindTxnPrepareAbort:     "~The transaction of $X will abort: the coordinator writes an abort marker to each of its partitions.",
	protocol.KindTxnCommitted:        "+The transaction of $X is committed: all of its partitions have the marker.",
	protocol.KindTxnAborted:          "~The transaction of $X is aborted: its records stay in the log, and read_committed consumers skip them.",
	protocol.KindTxnTimedOut:         "!The transaction of $X was open longer than transaction.timeout.ms: the coordinator aborts it.",
	protocol.KindTxnFenced:           "!Any older producer with transactional.id=$X is fenced: only the one with epoch $E may write now.",
	protocol.KindTxnForgotten:        ".The coordinator forgets transactional.id=$X, which was not used for transactional.id.expiration.ms.",
	protocol.KindOffsetDropped:       "~Offset $F of $P is not committed for $G: its transaction was aborted.",
	protocol.KindGroupConverted:      "~$G now uses the $X protocol.",
	protocol.KindTargetAssigned:      ".Group epoch $E of $G: the coordinator has a new target assignment for $M.",
	protocol.KindAssignmentWaits:     "~$G has just had an assignment: the next one comes with the first heartbeat after $N ms ($X).",
	protocol.KindReconciling:         "~$W has to give up $P.",
	protocol.KindRevoked:             ".$W has given up $P.",
	protocol.KindMemberStable:        "+$W has its full assignment, at member epoch $E.",
	protocol.KindMemberFenced:        "!$W is fenced in $G: its member epoch $E does not match the coordinator's.",
	protocol.KindMemberAway:          ".$W goes away for a while: $G keeps its partitions for it.",
	protocol.KindRecordsDeleted:      "~Somebody deletes the oldest records of $P: its log now starts at offset $O.",
	protocol.KindBrokerConfigAltered: ".$B is set to $X.",
	protocol.KindOffsetExpired:       "~The committed offset of $G for $P expires: nobody used it for offsets.retention.minutes.",
	protocol.KindDenied:              "!$W is refused ($C): $X is not allowed.",
	protocol.KindACLAdded:            ".A new access rule: $X.",
	protocol.KindACLRemoved:          ".An access rule is removed: $X.",
	protocol.KindQuotaAltered:        ".The quota of $X is $N now.",
	protocol.KindThrottled:           "~$W is over its quota ($X): the broker throttles it for $N ms.",
	protocol.KindControllerMoved:     "~Broker $N is now the controller.",
	protocol.KindLinkChanged:         "+The network from $F to $O works again.",
	protocol.KindLeaderChanged:       ".Broker $O is now the leader of $P, at leader epoch $E.",
	protocol.KindISRChanged:          "+Broker $N has caught up: the ISR of $P is now $X.",
	protocol.KindTruncated:           "~Broker $N truncates its log of $P at offset $O: the leader does not have what came after.",
	protocol.KindDuplicateBatch:      "+$P already has this batch, from offset $F on: the broker acknowledges it again, but does not write it twice.",
	protocol.KindEligibleChanged:     ".Broker $N may still lead $P: it had every committed record when it left the ISR.",
	protocol.KindShareArchived:       "~$G gives up on offset $F of $P: it was delivered $E times.",
	protocol.KindDeadLetter:          "~$G gives up on offset $F of $P, and writes a dead letter to $X.",
	protocol.KindReassignment:        ".A reassignment begins: $P moves to the brokers $X.",
}

// brokerChanges holds the templates for KindBrokerChanged, indexed by BrokerChange.
var brokerChanges = [...]string{
	protocol.BrokerStarted:  ".Broker $N starts.",
	protocol.BrokerUnfenced: "+The controller unfences broker $N: it can lead partitions again.",
	protocol.BrokerFenced:   "~The controller fences broker $N: it leads no partition now, and is in no ISR.",
	protocol.BrokerStopping: ".Broker $N shuts down: first it hands over the partitions that it leads.",
	protocol.BrokerStopped:  ".Broker $N has stopped.",
	protocol.BrokerCrashed:  "!Broker $N crashes.",
	protocol.BrokerPaused:   "!Broker $N is paused: it answers no requests.",
	protocol.BrokerResumed:  ".Broker $N is running again.",
	protocol.BrokerSlowed:   "~Broker $N is slow: everything takes it $F ms longer.",
	protocol.BrokerDiskFull: "!The disk of broker $N is full: it cannot write any more.",
	protocol.BrokerDiskFree: "+The disk of broker $N has room again: it can be started.",
}

// letterSentences holds the templates for a dead letter that could not be written, indexed by LetterFate.
var letterSentences = [...]string{
	protocol.LetterNoTopic:    "!$G gives up on $R of $P without a dead letter: there is no topic $X.",
	protocol.LetterNotEnabled: "!$G gives up on $R of $P without a dead letter: topic $X has errors.deadletterqueue.group.enable=false.",
	protocol.LetterPrefix:     "!$G gives up on $R of $P without a dead letter: topic $X does not begin with errors.deadletterqueue.topic.name.prefix.",
	protocol.LetterRefused:    "!$G gives up on $R of $P without a dead letter: topic $X answers $C.",
}

const archivedSentence = "~$G gives up on $R of $P: each was delivered $E times."

const lettersSentence = "~$G gives up on $R of $P, from offset $F on, and writes a dead letter for each to $X."

const (
	unslowedSentence     = ".Broker $N is as fast as before."
	noControllerSentence = "!There is no controller now: no partition leader can be elected."
	cutSentence          = "!The network from $F to $O is cut."
	noLeaderSentence     = "!$P has no leader now: no in-sync replica is up."
	uncleanSentence      = "!Unclean election: broker $O is now the leader of $P, at leader epoch $E, though it was not in the ISR. Records that it had not copied are lost."
	preferredSentence    = "+Broker $O, the preferred leader, is the leader of $P again, at leader epoch $E."
	eligibleSentence     = "+Broker $O is now the leader of $P, at leader epoch $E. It was not in the ISR, but it has every committed record."
	lastLedSentence      = "~Broker $O, the last leader, leads $P again, at leader epoch $E: every other replica may lack records, too."
	distrustedSentence   = "~Broker $N may not lead $P for now: it did not shut down cleanly, and may have lost records."
	emptiedSentence      = "!Broker $N was the last in the ISR of $P, which is empty now."
	shrinkSentence       = "~Broker $N drops out of the ISR of $P, which is now $X."
	unsyncedSentence     = "!Broker $N had not flushed $P to disk from offset $O on: it has lost those records."
	movedThereSentence   = "+$P has moved to the brokers $X."
	moveEndedSentence    = "~$P stays where it is: the reassignment is cancelled."
)
