package client

import (
	"slices"

	"partita/engine/protocol"
)

// reaction is what a client does about an error code in an answer.
type reaction uint8

const (
	givesUp          reaction = iota // The application gets the error.
	retries                          // The client sends the request again after retry.backoff.ms.
	findsCoordinator                 // The client retries at a coordinator that it looks for anew.
	rejoins                          // The consumer joins its group again.
	abortsTxn                        // The producer can go on after it has aborted the transaction.
)

// again reports whether the request is sent again.
func (r reaction) again() bool { return r == retries || r == findsCoordinator }

// reactionTo decides for every request and every error code, as the response handlers of Kafka 4.4's
// Java client do. For Fetch and ShareFetch the code is that of a partition, because an error of the
// whole response is always retried.
//
// One rule is wider than Java's: a retriable code is retried after every request. Some of Java's handlers
// list only the retriable codes that a broker can send them.
func reactionTo(kind callKind, code protocol.Code) reaction {
	if r, ok := ownReaction(kind, code); ok {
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

// ownReaction returns the rules that hold for one kind of request only. Each case names Java's class.
func ownReaction(kind callKind, code protocol.Code) (r reaction, ok bool) {
	is := func(codes ...protocol.Code) bool { return slices.Contains(codes, code) }
	outOfGeneration := is(protocol.UnknownMemberID, protocol.IllegalGeneration, protocol.RebalanceInProgress)
	switch kind {
	case callMetadata: // Metadata; the code is that of a topic
		return retries, !is(protocol.InvalidTopic, protocol.TopicAuthorizationFailed)
	case callJoin, callSync: // AbstractCoordinator
		return rejoins, outOfGeneration || kind == callJoin && code == protocol.MemberIDRequired
	case callHeartbeat: // AbstractCoordinator.HeartbeatThread
		if outOfGeneration {
			return rejoins, true
		}
		return retries, !code.Retriable() && code != protocol.FencedInstanceID
	case callBeat: // AbstractHeartbeatRequestManager; GroupIDNotFound is fatal there
		return rejoins, is(protocol.FencedMemberEpoch, protocol.UnknownMemberID)
	case callCommit: // ConsumerCoordinator, CommitRequestManager
		switch code {
		case protocol.RequestTimedOut:
			return findsCoordinator, true
		case protocol.StaleMemberEpoch:
			return retries, true
		}
		return rejoins, outOfGeneration
	case callOffsets: // CommitRequestManager; the next heartbeat repairs the membership
		return retries, is(protocol.StaleMemberEpoch, protocol.UnknownMemberID)
	case callReset, callValidate: // OffsetFetcherUtils, OffsetsForLeaderEpochUtils
		return retries, code != protocol.TopicAuthorizationFailed
	case callFetch, callShare: // FetchCollector, ShareFetchCollector
		return retries, code == protocol.UnknownServerError
	case callSettle: // ShareConsumeRequestManager: the records' locks have ended with the session or the leader
		return givesUp, is(protocol.NetworkException, protocol.ShareSessionNotFound, protocol.InvalidShareSessionEpoch,
			protocol.NotLeaderOrFollower, protocol.FencedLeaderEpoch, protocol.UnknownTopicOrPartition, protocol.UnknownTopicID)
	case callInitProducer: // TransactionManager, also for the next three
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
	return givesUp, false // FindCoordinator, and Produce apart from its sequences (see mayRetry)
}
