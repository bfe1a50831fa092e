package group

import "partita/engine/kafka/protocol"

// A write becomes visible to clients when it is replicated. The coordinator appends the records, hands the action
// that must follow to Cluster.AwaitReplication, and continues without blocking (Kafka: CoordinatorRuntime).

// WriteTimeoutMs is how long the coordinator waits for the replication of a write (offsets.commit.timeout.ms).
const WriteTimeoutMs = 5_000

// Write is the action that follows the write of a classic group's record. It is immutable.
type Write struct {
	then       writeAction
	group      protocol.GroupID
	req        protocol.Request // the request that caused the write
	generation int32
	joined     *protocol.JoinGroupReply // the reply to a restarted static member
	was        *replacedMember
}

type writeAction uint8

const (
	thenAssign        writeAction = iota // send the assignments to the members
	thenCheckCreated                     // if storing a new group failed, fail the JoinGroup that created it
	thenReplaceMember                    // answer the JoinGroup of a restarted static member
)

// storeGroup writes the record of a classic group. It runs the action w when the record is replicated, or when the
// write fails.
func (co *Coordinator) storeGroup(g *group, w *Write) {
	w.group = g.id
	if code := co.writeGroup(w.req.From, g, w.then == thenAssign); code != protocol.None {
		co.FinishWrite(w, code)
		return
	}
	co.cluster.AwaitReplication(g.log, w)
}

// FinishWrite runs the action of a write. The code is None if the write is replicated, and otherwise the log's error.
func (co *Coordinator) FinishWrite(w *Write, code protocol.Code) {
	code = ClientError(code)
	switch g := co.groupAt(w.group); {
	case g == nil || g.kind != protocol.GroupClassic:
	case w.then == thenAssign:
		co.finishAssignments(g, w, code)
	case w.then == thenCheckCreated && code != protocol.None:
		co.refuseCreated(g, w, code)
	case w.then == thenReplaceMember:
		co.finishReplaceStatic(g, w, code)
	}
}

// ClientError maps an error of a coordinator's log to the error that the client gets (Kafka:
// appendGroupMetadataErrorToResponseError).
func ClientError(code protocol.Code) protocol.Code {
	switch code {
	case protocol.RequestTimedOut, protocol.NotEnoughReplicas, protocol.UnknownTopicOrPartition:
		return protocol.CoordinatorNotAvailable
	case protocol.NotLeaderOrFollower, protocol.KafkaStorageError:
		return protocol.NotCoordinator
	case protocol.MessageTooLarge, protocol.RecordListTooLarge, protocol.InvalidFetchSize:
		return protocol.UnknownServerError
	}
	return code
}

// WaitsForWrites reports whether the reply to cmd must wait for replication. This is true for the requests that
// Kafka's GroupCoordinatorService schedules as write operations. JoinGroup and SyncGroup of a classic group wait
// for the other members instead, and read operations use only replicated state.
func (co *Coordinator) WaitsForWrites(cmd protocol.Command, group string) bool {
	switch c := cmd.(type) {
	case *protocol.JoinGroup, *protocol.SyncGroup:
		g := co.groupNamed(group)
		return g != nil && g.kind != protocol.GroupClassic
	case *protocol.OffsetFetch:
		return c.RequireStable
	case *protocol.DescribeGroups, *protocol.ConsumerGroupDescribe, *protocol.ShareGroupDescribe, *protocol.DescribeShareOffsets:
		return false
	}
	return true
}
