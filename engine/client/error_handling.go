package client

import (
	"slices"

	"partita/engine/kafka/protocol"
)

// reaction is the way a client handles an error code in a response.
type reaction uint8

const (
	givesUp          reaction = iota // The application gets the error.
	retries                          // The client sends the request again after retry.backoff.ms.
	findsCoordinator                 // The client looks up the coordinator again and retries.
	rejoins                          // The consumer joins its group again.
	abortsTxn                        // The producer can continue after it aborts the transaction.
)

// isRetry reports whether the client sends the request again.
func (r reaction) isRetry() bool { return r == retries || r == findsCoordinator }

// reactionTo returns the reaction to an error code for a kind of request. It follows the response handlers of
// Kafka 4.4's Java client. For Fetch and ShareFetch, code is a partition's code, because an error of the whole
// response is always retried.
//
// Unlike Java, reactionTo retries every retriable code by default. Some of Java's handlers list only the retriable
// codes that a broker can send them.
func reactionTo(kind callKind, code protocol.Code) reaction {
	if r, ok := specificReaction(kind, code); ok {
		return r
	}
	switch {
	case code == protocol.NotCoordinator, code == protocol.CoordinatorNotAvailable:
		return findsCoordinator
	case code.Retriable():
		return retries
	}
	return givesUp
}

// specificReaction returns the reaction if a special rule for this kind of request applies. The comment on each
// case names the Java class that has the rule.
func specificReaction(kind callKind, code protocol.Code) (r reaction, ok bool) {
	is := func(codes ...protocol.Code) bool { return slices.Contains(codes, code) }
	outOfGeneration := is(protocol.UnknownMemberID, protocol.IllegalGeneration, protocol.RebalanceInProgress)
	switch kind {
	case callMetadata: // Java's Metadata; code is a topic's error code
		return retries, !is(protocol.InvalidTopic, protocol.TopicAuthorizationFailed)
	case callJoin, callSync: // Java's AbstractCoordinator
		return rejoins, outOfGeneration || kind == callJoin && code == protocol.MemberIDRequired
	case callHeartbeat: // Java's AbstractCoordinator.HeartbeatThread
		if outOfGeneration {
			return rejoins, true
		}
		return retries, !code.Retriable() && code != protocol.FencedInstanceID
	case callBeat: // Java's AbstractHeartbeatRequestManager, where GroupIDNotFound is fatal
		return rejoins, is(protocol.FencedMemberEpoch, protocol.UnknownMemberID)
	case callCommit: // Java's ConsumerCoordinator and CommitRequestManager
		switch code {
		case protocol.RequestTimedOut:
			return findsCoordinator, true
		case protocol.StaleMemberEpoch:
			return retries, true
		}
		return rejoins, outOfGeneration
	case callOffsets: // Java's CommitRequestManager; the next heartbeat repairs the membership
		return retries, is(protocol.StaleMemberEpoch, protocol.UnknownMemberID)
	case callReset, callValidate: // as in Java's OffsetFetcherUtils and OffsetsForLeaderEpochUtils
		return retries, code != protocol.TopicAuthorizationFailed
	case callFetch, callShare: // Java's FetchCollector and ShareFetchCollector
		return retries, code == protocol.UnknownServerError
	// Java's ShareConsumeRequestManager. A retry is useless, because record locks are lost when the share session
	// ends or the leader changes.
	case callSettle:
		return givesUp, is(protocol.NetworkException, protocol.ShareSessionNotFound, protocol.InvalidShareSessionEpoch,
			protocol.NotLeaderOrFollower, protocol.FencedLeaderEpoch, protocol.UnknownTopicOrPartition, protocol.UnknownTopicID)
	case callInitProducer: // Java's TransactionManager, for this case and the next three
		return abortsTxn, is(protocol.TransactionAbortable, protocol.ClusterAuthorizationFailed, protocol.TransactionalIDAuthorizationFailed)
	case callFindTxn, callFindGroup:
		return abortsTxn, is(protocol.TransactionAbortable, protocol.GroupAuthorizationFailed)
	case callTxnOffsets:
		if code == protocol.RequestTimedOut {
			return findsCoordinator, true
		}
		return abortsTxn, is(protocol.TransactionAbortable, protocol.GroupAuthorizationFailed, protocol.FencedInstanceID,
			protocol.UnknownMemberID, protocol.IllegalGeneration, protocol.GroupIDNotFound, protocol.StaleMemberEpoch)
	case callEndTxn:
		return abortsTxn, is(protocol.TransactionAbortable, protocol.UnknownProducerID)
	}
	// FindCoordinator and Produce have no special rule here. mayRetry handles the sequence errors of Produce.
	return givesUp, false
}
