package protocol

// An Event records one thing that happened in the engine. All kinds of event use this one flat struct, so the
// digest (a hash of all events), viewers and a journal share one format. Fields that a kind does not use are zero.
type Event struct {
	Seq       uint64 // sequence number, from 1
	At        Time
	Kind      Kind
	Code      Code
	Session   Session // the session that caused the event; 0 for a timer
	Topic     TopicID
	Partition Partition
	Epoch     int32 // leader epoch or group generation, unless the Kind says otherwise
	Group     GroupID
	Member    MemberID
	Offset    Offset
	End       Offset // exclusive end offset, so that adjacent ranges can be merged
	Aux       int64
	Bytes     []byte // valid only until the next Advance
}

// Kind is the type of an Event.
type Kind uint8

// The values of Kind. Each comment says what happened and lists the fields of Event that the kind sets.
const (
	_ Kind = iota
	// A topic was created. Fields: Topic, Bytes=name, Aux=partitions. Epoch is 1 if the topic was auto-created;
	// Session then identifies the client that asked for it.
	KindTopicCreated
	// A topic was deleted. Fields: Topic, Bytes=name.
	KindTopicDeleted
	// Partitions were added to a topic. Fields: Topic, Aux=new total.
	KindPartitionsCreated
	// A topic setting changed. Fields: Topic, Bytes="name=value", or "name" if the setting was unset.
	KindConfigAltered
	// A batch was appended. Fields: Topic, Partition, Epoch, Offset, End, Aux=max timestamp, Bytes=the batch.
	KindAppended
	// The log start offset moved. Fields: Topic, Partition, Offset=old value, End=new value.
	KindLogStartMoved
	// A group was created. Fields: Group, Bytes=name.
	KindGroupCreated
	// A group was deleted. Fields: Group, Bytes=name.
	KindGroupDeleted
	// A new member received its id in the first JoinGroup round trip (KIP-394). Fields: Group, Member,
	// Bytes=member id.
	KindMemberIDGiven
	// A new member joined the group. Fields: Group, Member, Bytes=member id.
	KindMemberJoined
	// An existing member sent JoinGroup during a rebalance. Fields: Group, Member.
	KindMemberRejoined
	// A static member restarted and replaced its old member. The old member was removed just before. Fields:
	// Group, Member=new member, Aux=old MemberID, Bytes=member id.
	KindMemberReplaced
	// A member left the group. Fields: Group, Member, Bytes=reason (KIP-800).
	KindMemberLeft
	// The coordinator removed a member. Fields: Group, Member, Aux=Removal.
	KindMemberRemoved
	// A rebalance began. Fields: Group, Member=the member that caused it, Epoch=the ending generation, Aux=Cause.
	KindRebalance
	// A new generation began. Fields: Group, Epoch=new generation, Member=group leader, Bytes=protocol, Aux=member
	// count.
	KindGeneration
	// A member received an assignment. Fields: Group, Member, Epoch, Bytes. In a classic group, Bytes is the
	// assignment from the group leader. In a consumer group, Bytes lists the partitions that the member can use
	// now.
	KindAssigned
	// The group became stable. Fields: Group, Epoch.
	KindGroupStable
	// The group became empty. Fields: Group, Epoch.
	KindGroupEmpty
	// An offset was committed. Fields: Group, Member (0 for a client outside the group), Topic, Partition, Offset.
	KindOffsetCommitted
	// A committed offset was removed, for example because its topic was deleted. Fields: Group, Topic, Partition.
	KindOffsetRemoved
	// A log was compacted. Fields: Topic, Partition, Offset=first dirty offset, End=end of the compacted range,
	// Aux=bytes freed.
	KindLogCleaned
	// A producer received its id. Fields: Aux=producer id, Epoch=producer epoch, Bytes=transactional id, or empty
	// for a producer that is only idempotent.
	KindProducerID
	// A transaction began; the next event adds its first partition. Fields: Aux=producer id, Epoch,
	// Bytes=transactional id.
	KindTxnBegun
	// A partition was added to a transaction. Fields: Aux=producer id, Epoch, Bytes=transactional id, Topic,
	// Partition.
	KindTxnPartition
	// The coordinator decided to commit a transaction. Fields: Aux=producer id, Epoch, Bytes=transactional id.
	KindTxnPrepareCommit
	// The coordinator decided to abort a transaction. Fields: Aux=producer id, Epoch, Bytes=transactional id.
	KindTxnPrepareAbort
	// All commit markers of a transaction are written. Fields: Aux=producer id, Epoch, Bytes=transactional id.
	KindTxnCommitted
	// All abort markers of a transaction are written. Fields: Aux=producer id, Epoch, Bytes=transactional id.
	KindTxnAborted
	// A transaction exceeded transaction.timeout.ms. Fields: Aux=producer id, Epoch=producer epoch,
	// Bytes=transactional id.
	KindTxnTimedOut
	// Producers with an older epoch were fenced. Fields: Aux=producer id, Epoch=new epoch, Bytes=transactional id.
	KindTxnFenced
	// An unused transactional id expired (transactional.id.expiration.ms). Fields: Aux=producer id,
	// Bytes=transactional id.
	KindTxnForgotten
	// A commit marker was appended. Fields: Topic, Partition, Offset, End, Aux=producer id, Epoch=producer epoch.
	KindCommitMarker
	// An abort marker was appended. Fields: Topic, Partition, Offset, End, Aux=producer id, Epoch=producer epoch.
	KindAbortMarker
	// The last stable offset moved because a transaction ended. Fields: Topic, Partition, Offset=old value,
	// End=new value.
	KindLastStableMoved
	// An offset was committed in a transaction that is still open. Fields: Group, Topic, Partition, Offset,
	// Aux=producer id, Epoch.
	KindOffsetPending
	// A pending offset was dropped because its transaction aborted. Fields: Group, Topic, Partition, Offset,
	// Aux=producer id, Epoch.
	KindOffsetDropped
	// The group switched to another protocol. Fields: Group, Aux=GroupKind.
	KindGroupConverted
	// The group epoch increased. Fields: Group, Member=the member that caused the increase (0 for a topic change),
	// Epoch=new group epoch, Aux=Cause, Bytes=the assignor if the cause is CauseAssignor.
	KindGroupEpoch
	// The group began assigning or reconciling. Fields: Group, Epoch=group epoch, Aux=GroupState.
	KindGroupState
	// The group has a new target assignment. Fields: Group, Epoch=assignment epoch, Aux=member count.
	KindTargetAssigned
	// A member has a new target assignment. Fields: Group, Member, Epoch=assignment epoch, Bytes=the target (an
	// Assignment).
	KindMemberTarget
	// A member is moving toward its target assignment. Fields: Group, Member, Epoch=member epoch, Bytes=partitions
	// to revoke (an Assignment), Aux=number of target partitions that other members still own.
	KindReconciling
	// A member revoked partitions. Fields: Group, Member, Epoch, Bytes=the revoked partitions (an Assignment).
	KindRevoked
	// A member reached its target assignment. Fields: Group, Member, Epoch.
	KindMemberStable
	// A member got FencedMemberEpoch. Fields: Group, Member, Epoch=the epoch that the member sent.
	KindMemberFenced
	// A group setting changed. Fields: Bytes="group: name=value", or "group: name" if the setting was unset;
	// Offset=length of the group's name.
	KindGroupConfig
	// The share-partition start offset moved. Fields: Group, Topic, Partition, Offset=old value (-1 at first),
	// End=new value.
	KindShareStart
	// A share consumer acquired records. Fields: Group, Member, Topic, Partition, Offset, End, Aux=delivery count.
	KindShareAcquired
	// A share consumer acknowledged records. Fields: Group, Member, Topic, Partition, Offset, End, Aux=AckType.
	KindShareAcknowledged
	// Records were released because the member's share session ended or the partition leader changed. Fields:
	// Group, Member, Topic, Partition, Offset, End, Aux=delivery count.
	KindShareReleased
	// The lock on records expired before they were acknowledged. Fields: Group, Member, Topic, Partition, Offset,
	// End, Aux=delivery count.
	KindShareLockExpired
	// Records reached the delivery limit and are not delivered again. Fields: Group, Member, Topic, Partition,
	// Offset, End, Aux=delivery count. Epoch is 1 if the group will write the records to a dead-letter topic.
	KindShareArchived
	// A static member left temporarily. Fields: Group, Member.
	KindMemberAway
	// A new segment was started. Fields: Topic, Partition, Offset=its base offset, Aux=reason (1 segment.bytes, 2
	// segment.ms, 3 segment.index.bytes).
	KindSegmentRolled
	// Old segments were deleted. Fields: Topic, Partition, Offset=first offset, End=exclusive end offset,
	// Aux=bytes freed, Epoch=reason (1 below the log start offset, 2 retention.bytes, 3 retention.ms).
	KindSegmentsDeleted
	// A DeleteRecords request moved the log start offset. Fields: Topic, Partition, Offset=old value, End=new
	// value.
	KindRecordsDeleted
	// A broker setting changed. Fields: Aux=broker (0 for all), Bytes="name=value", or "name" if the setting was
	// unset. Epoch is 1 if the static value changed, not the dynamic value.
	KindBrokerConfigAltered
	// A committed offset expired (offsets.retention.minutes). Fields: Group, Topic, Partition, Offset.
	KindOffsetExpired
	// The authorizer denied a request. Fields: Session, Code, Topic or 0, Group or 0, Bytes="User:alice Read Topic
	// orders".
	KindDenied
	// An ACL was added. Fields: Session, Bytes="Allow User:alice Read Topic orders", Offset=length of the
	// principal, End=length of the resource name, Aux=1 for a prefixed rule.
	KindACLAdded
	// An ACL was removed. Fields: Session, Bytes=the rule as text, Offset=length of the principal, End=length of
	// the resource name, Aux=1 for a prefixed rule.
	KindACLRemoved
	// A quota changed. Fields: Session, Aux=value (-1 if removed), Epoch=its millionths,
	// Bytes="user alice client-id app key", Offset=length of the user name, End=length of the client id.
	KindQuotaAltered
	// A session exceeded a quota, so the broker throttles the session and delays its replies. Fields: Session,
	// Aux=throttle time in ms, Bytes=the quota's key.
	KindThrottled
	// A broker's state changed. Fields: Aux=broker, Epoch=BrokerChange, Offset=delay in ms for BrokerSlowed.
	KindBrokerChanged
	// The active controller changed. Fields: Aux=broker, or -1 for no controller; Epoch=controller epoch.
	KindControllerMoved
	// A network link was cut or healed. Fields: Offset=source broker, End=target broker, Aux=1 if cut, 0 if
	// healed.
	KindLinkChanged
	// A partition's leader changed. Fields: Topic, Partition, Epoch=new leader epoch, Offset=old leader, End=new
	// leader or -1, Aux=Election.
	KindLeaderChanged
	// The ISR changed. Fields: Topic, Partition, Epoch, Aux=the broker that joined (negated if it left), Bytes=the
	// new ISR ("101,102").
	KindISRChanged
	// The high watermark of a replicated partition moved. Fields: Topic, Partition, Epoch, Offset=old value,
	// End=new value, Aux=the leader's broker.
	KindHighWatermarkMoved
	// A follower appended records. Fields: Topic, Partition, Epoch, Offset, End=its new log end offset,
	// Aux=broker.
	KindFollowerAppended
	// A replica's log was truncated. Fields: Topic, Partition, Epoch, Offset=new log end offset, End=old log end
	// offset, Aux=broker, Code=KafkaStorageError if the machine lost the records.
	KindTruncated
	// A reassignment changed state. Fields: Topic, Partition, Aux=state (1 begun, 2 complete, 3 cancelled),
	// Bytes=the target replicas ("102,103").
	KindReassignment
	// A duplicate batch arrived and was not appended again. Fields: Topic, Partition, Offset and End=range of the
	// original batch, Aux=producer id, Epoch.
	KindDuplicateBatch
	// The controller recorded a partition's new state (KRaft's PartitionRecord). Fields: Topic, Partition,
	// Epoch=leader epoch, Offset=leader or -1, End=partition epoch, Aux=Election, Bytes=replicas, ISR, adding and
	// removing replicas ("101,102;101;;").
	KindRegistered
	// A broker applied the controller's metadata log up to a point in time. Fields: Aux=broker, Offset=that time.
	KindMetadataApplied
	// A broker learned that it is the leader and began to lead. Fields: Topic, Partition, Epoch, Offset=its high
	// watermark, End=its log end offset, Aux=broker.
	KindLeading
	// A follower discarded its log and restarted at the leader's log start offset. Fields: Topic, Partition,
	// Offset=new log start and end offset, End=old log end offset, Aux=broker.
	KindReplicaRestarted
	// The eligible leader replicas (ELR) changed. Fields: Topic, Partition, Epoch, Aux=the broker that became
	// eligible, Bytes=the new ELR ("102,103"). If a broker left the ELR after an unclean shutdown, Aux is its
	// negated id.
	KindEligibleChanged
	// A group's next target assignment is delayed. Fields: Group, Epoch=new group epoch, Aux=delay in ms,
	// Bytes=the setting that causes the delay.
	KindAssignmentWaits
	// A share group tried to write records to its dead-letter topic, and is now finished with them. Fields: Group,
	// Topic, Partition, Offset, End, Epoch=DLQOutcome, Code=the error for DLQRefused, Aux=offset of the first
	// dead letter. Bytes is the dead-letter partition ("dlq.jobs-0"), or only the topic name if nothing was
	// written.
	KindDeadLetter
)

// DLQOutcome is the result of writing a share group's dead letters (Epoch of KindDeadLetter).
type DLQOutcome int32

// The values of DLQOutcome.
const (
	_          DLQOutcome = iota
	DLQWritten            // the dead letters were written and replicated
	// DLQNoTopic means that the topic in errors.deadletterqueue.topic.name does not exist and was not created.
	DLQNoTopic
	DLQNotEnabled  // the topic has errors.deadletterqueue.group.enable=false
	DLQTopicPrefix // the topic's name does not start with errors.deadletterqueue.topic.name.prefix
	DLQRefused     // the topic's brokers rejected the write
)

// Removal is the reason why the coordinator removed a member (Aux of KindMemberRemoved).
type Removal int64

// Reasons for a removal.
const (
	_                       Removal = iota
	RemovedSessionTimeout           // no heartbeat for session.timeout.ms
	RemovedRebalanceTimeout         // the member did not rejoin within the rebalance timeout
	RemovedSyncTimeout              // the member did not send SyncGroup in time (KIP-394's sync expiry)
	RemovedFenced                   // another process joined with the same group.instance.id
	RemovedPending                  // the member received an id but never joined with it
	RemovedGroupFull                // the member rejoined after group.max.size was reached
)

// Cause is the reason why a group rebalances (Aux of KindRebalance).
type Cause int64

// Causes of a rebalance.
const (
	_                   Cause = iota
	CauseMemberJoined         // a new member joined
	CauseMemberLeft           // a member sent LeaveGroup
	CauseMemberExpired        // a member's session timeout or rebalance timeout expired
	CauseMetadata             // a member's subscription or assignors changed
	CauseLeaderRejoined       // the group leader rejoined to request a new assignment
	CauseStaticReplaced       // a static member rejoined with different metadata
	// CauseNotStored means that the assignment could not be written to OffsetsTopic, because it was too large or
	// too few replicas were in sync.
	CauseNotStored
	CauseTopics      // topics were created, deleted or got more partitions (consumer groups)
	CauseAssignor    // most members now prefer another assignor (consumer groups)
	CauseInitialized // the share coordinator initialized new partitions (share groups)
)

// BrokerChange is a change of a broker's state (Epoch of KindBrokerChanged).
type BrokerChange int32

// The values of BrokerChange.
const (
	_              BrokerChange = iota
	BrokerStarted               // the broker's process has started
	BrokerUnfenced              // the controller allows the broker to lead and to join ISRs
	BrokerFenced                // the broker shut down, or was silent for broker.session.timeout.ms
	BrokerStopping              // a controlled shutdown has begun
	BrokerStopped               // the controlled shutdown has finished
	BrokerCrashed
	BrokerPaused
	BrokerResumed
	BrokerSlowed // Offset is the delay in ms; 0 means that the delay was removed
	BrokerDiskFull
	BrokerDiskFree
	BrokerAdded // a new broker has started and registered
)

// Election is the way a partition leader was chosen (Aux of KindLeaderChanged).
type Election int64

// The values of Election.
const (
	ElectedClean     Election = iota // the leader was in the ISR
	ElectedUnclean                   // the leader was outside the ISR, so records may be lost
	ElectedPreferred                 // the preferred replica was elected, on request or by auto-balancing
	ElectedEligible                  // an eligible leader replica: outside the ISR, but has all committed records
	ElectedLast                      // the last known leader was elected, because no replica is sure to be complete
)
