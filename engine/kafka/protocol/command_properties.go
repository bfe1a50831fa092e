package protocol

// Facts holds the properties of a command that are known without executing it. Each command type defines them in a
// method named "about" in this file. A command without that method does not compile.
type Facts struct {
	// Name is Kafka's name for the request. Commands that are not Kafka requests also have a name.
	Name string

	// Participants is true if any participant of a shared room may send the command. That covers the requests of
	// producers, consumers and read-only tools. All other commands are only for presenters.
	Participants bool

	// Coordinated is true if only the coordinator of Group handles the command; other brokers reject it. For a
	// command about several groups, Group is the first. Transaction commands check their coordinator in their own
	// handlers.
	Coordinated bool
	Group       string

	// Light is true if the command adds no lasting data, so a cluster that is out of memory still accepts it. For
	// other commands, Engine.estimateGrowth estimates the memory needed.
	Light bool

	// Right is the ACL permission that the session needs for the whole command. It comes from the table
	// "Operations and Resources on Protocols" in Kafka's documentation. It is zero if the command needs no
	// permission or checks each of its resources separately.
	Right Right
}

// Right is an operation on a resource, in the terms of Kafka's ACLs.
type Right struct {
	Operation, Resource string
	Name                string  // the resource's name
	Topic               TopicID // set instead of Name if the command identifies its topic by id
}

// About returns the facts of a command.
func About(c Command) Facts { return c.about() }

func onTopic(op, name string) Right        { return Right{Operation: op, Resource: OnTopic, Name: name} }
func onTopicID(op string, t TopicID) Right { return Right{Operation: op, Resource: OnTopic, Topic: t} }
func onGroup(op, name string) Right        { return Right{Operation: op, Resource: OnGroup, Name: name} }
func onTxn(op, id string) Right            { return Right{Operation: op, Resource: OnTransactionalID, Name: id} }
func onCluster(op string) Right            { return Right{Operation: op, Resource: OnCluster, Name: ClusterName} }

// member returns the facts of a request that a group member sends to its coordinator.
func member(name, group string) Facts {
	return Facts{Name: name, Participants: true, Coordinated: true, Group: group, Right: onGroup(OpRead, group)}
}

// groups returns the facts of a request about a list of groups. The field Right stays zero, because the handler
// authorizes each group separately.
func groups(name string, list []string, participants bool) Facts {
	f := Facts{Name: name, Light: true, Participants: participants}
	if len(list) > 0 {
		f.Coordinated, f.Group = true, list[0]
	}
	return f
}

// Commands about records.

func (c *Produce) about() Facts {
	return Facts{Name: "Produce", Participants: true, Right: onTopicID(OpWrite, c.Topic)}
}
func (c *Fetch) about() Facts { return Facts{Name: "Fetch", Participants: true} }
func (c *ListOffsets) about() Facts {
	return Facts{Name: "ListOffsets", Participants: true, Right: onTopicID(OpDescribe, c.Topic)}
}
func (c *OffsetForLeaderEpoch) about() Facts {
	return Facts{Name: "OffsetForLeaderEpoch", Light: true, Participants: true, Right: onTopicID(OpDescribe, c.Topic)}
}
func (c *DeleteRecords) about() Facts {
	return Facts{Name: "DeleteRecords", Light: true, Right: onTopicID(OpDelete, c.Topic)}
}

// Commands about topics.

func (c *Metadata) about() Facts { return Facts{Name: "Metadata", Participants: !c.Create} }
func (c *CreateTopic) about() Facts {
	return Facts{Name: "CreateTopics", Right: onTopic(OpCreate, c.Name)}
}
func (c *DeleteTopic) about() Facts {
	return Facts{Name: "DeleteTopics", Light: true, Right: onTopic(OpDelete, c.Name)}
}
func (c *CreatePartitions) about() Facts {
	return Facts{Name: "CreatePartitions", Right: onTopic(OpAlter, c.Name)}
}
func (c *AlterConfig) about() Facts {
	return Facts{Name: "IncrementalAlterConfigs", Light: true, Right: onTopic(OpAlterConfigs, c.Topic)}
}
func (c *DescribeConfigs) about() Facts {
	return Facts{Name: "DescribeConfigs", Light: true, Participants: true, Right: onTopic(OpDescribeConfigs, c.Topic)}
}

// Commands about groups.

func (c *JoinGroup) about() Facts    { return member("JoinGroup", c.Group) }
func (c *SyncGroup) about() Facts    { return member("SyncGroup", c.Group) }
func (c *Heartbeat) about() Facts    { return member("Heartbeat", c.Group) }
func (c *LeaveGroup) about() Facts   { return member("LeaveGroup", c.Group) }
func (c *OffsetCommit) about() Facts { return member("OffsetCommit", c.Group) }
func (c *ConsumerGroupHeartbeat) about() Facts {
	return member("ConsumerGroupHeartbeat", c.Group)
}
func (c *ShareGroupHeartbeat) about() Facts {
	return member("ShareGroupHeartbeat", c.Group)
}
func (c *OffsetFetch) about() Facts {
	f := member("OffsetFetch", c.Group)
	f.Right.Operation = OpDescribe
	return f
}
func (c *ShareFetch) about() Facts { // not Coordinated: the partition leader handles it
	return Facts{Name: "ShareFetch", Participants: true, Right: onGroup(OpRead, c.Group)}
}
func (c *ShareAcknowledge) about() Facts {
	return Facts{Name: "ShareAcknowledge", Participants: true, Right: onGroup(OpRead, c.Group)}
}
func (c *ListGroups) about() Facts     { return Facts{Name: "ListGroups", Light: true, Participants: true} }
func (c *DescribeGroups) about() Facts { return groups("DescribeGroups", c.Groups, true) }
func (c *ConsumerGroupDescribe) about() Facts {
	return groups("ConsumerGroupDescribe", c.Groups, true)
}
func (c *ShareGroupDescribe) about() Facts { return groups("ShareGroupDescribe", c.Groups, true) }
func (c *DeleteGroups) about() Facts       { return groups("DeleteGroups", c.Groups, false) }
func (c *DescribeShareOffsets) about() Facts {
	return Facts{Name: "DescribeShareGroupOffsets", Light: true, Participants: true, Coordinated: true, Group: c.Group, Right: onGroup(OpDescribe, c.Group)}
}
func (c *AlterShareOffsets) about() Facts {
	return Facts{Name: "AlterShareGroupOffsets", Participants: true, Coordinated: true, Group: c.Group, Right: onGroup(OpRead, c.Group)}
}
func (c *DeleteShareOffsets) about() Facts {
	return Facts{Name: "DeleteShareGroupOffsets", Light: true, Coordinated: true, Group: c.Group, Right: onGroup(OpDelete, c.Group)}
}
func (c *OffsetDelete) about() Facts {
	return Facts{Name: "OffsetDelete", Light: true, Coordinated: true, Group: c.Group, Right: onGroup(OpDelete, c.Group)}
}
func (c *AlterGroupConfig) about() Facts { // not Coordinated: every broker has the settings
	return Facts{Name: "IncrementalAlterConfigs", Right: onGroup(OpAlterConfigs, c.Group)}
}
func (c *DescribeGroupConfig) about() Facts {
	return Facts{Name: "DescribeConfigs", Light: true, Participants: true, Right: onGroup(OpDescribeConfigs, c.Group)}
}

// Commands about transactions.

func (c *FindCoordinator) about() Facts {
	f := Facts{Name: "FindCoordinator", Participants: true, Right: onGroup(OpDescribe, c.Key)}
	if c.Transactional {
		f.Right.Resource = OnTransactionalID
	}
	return f
}
func (c *InitProducerID) about() Facts {
	f := Facts{Name: "InitProducerId", Participants: true, Right: onTxn(OpWrite, c.TransactionalID)}
	if c.TransactionalID == "" {
		f.Right = onCluster(OpIdempotentWrite)
	}
	return f
}
func (c *AddPartitionsToTxn) about() Facts {
	return Facts{Name: "AddPartitionsToTxn", Participants: true, Right: onTxn(OpWrite, c.TransactionalID)}
}
func (c *AddOffsetsToTxn) about() Facts {
	return Facts{Name: "AddOffsetsToTxn", Participants: true, Right: onTxn(OpWrite, c.TransactionalID)}
}
func (c *TxnOffsetCommit) about() Facts {
	f := member("TxnOffsetCommit", c.Group)
	f.Right = onTxn(OpWrite, c.TransactionalID)
	return f
}
func (c *EndTxn) about() Facts {
	return Facts{Name: "EndTxn", Participants: true, Right: onTxn(OpWrite, c.TransactionalID)}
}
func (c *DescribeProducers) about() Facts {
	return Facts{Name: "DescribeProducers", Light: true, Participants: true, Right: onTopicID(OpRead, c.Topic)}
}
func (c *DescribeTransactions) about() Facts {
	return Facts{Name: "DescribeTransactions", Light: true, Participants: true}
}
func (c *ListTransactions) about() Facts {
	return Facts{Name: "ListTransactions", Light: true, Participants: true}
}

// Commands about brokers.

func (c *DescribeCluster) about() Facts {
	return Facts{Name: "DescribeCluster", Light: true, Participants: true}
}
func (c *AlterBrokerConfig) about() Facts {
	return Facts{Name: "IncrementalAlterConfigs", Right: onCluster(OpAlterConfigs)}
}
func (c *DescribeBrokerConfigs) about() Facts {
	return Facts{Name: "DescribeConfigs", Light: true, Participants: true, Right: onCluster(OpDescribeConfigs)}
}
func (c *DescribeLogDirs) about() Facts {
	return Facts{Name: "DescribeLogDirs", Light: true, Participants: true, Right: onCluster(OpDescribe)}
}
func (c *ElectLeaders) about() Facts {
	return Facts{Name: "ElectLeaders", Light: true, Right: onCluster(OpAlter)}
}
func (c *AlterReassignments) about() Facts {
	return Facts{Name: "AlterPartitionReassignments", Right: onCluster(OpAlter)}
}
func (c *ListReassignments) about() Facts {
	return Facts{Name: "ListPartitionReassignments", Light: true, Participants: true, Right: onCluster(OpDescribe)}
}

// Commands about ACLs and quotas.

func (c *CreateACLs) about() Facts { return Facts{Name: "CreateAcls", Right: onCluster(OpAlter)} }
func (c *DeleteACLs) about() Facts {
	return Facts{Name: "DeleteAcls", Light: true, Right: onCluster(OpAlter)}
}
func (c *DescribeACLs) about() Facts {
	return Facts{Name: "DescribeAcls", Light: true, Participants: true, Right: onCluster(OpDescribe)}
}
func (c *AlterQuotas) about() Facts {
	return Facts{Name: "AlterClientQuotas", Right: onCluster(OpAlterConfigs)}
}
func (c *DescribeQuotas) about() Facts {
	return Facts{Name: "DescribeClientQuotas", Light: true, Participants: true, Right: onCluster(OpDescribeConfigs)}
}

// Commands without a Kafka protocol key. Faults of machines and networks need no ACL permission, because brokers
// do not control them.

func (c *Authenticate) about() Facts { return Facts{Name: "Authenticate"} }
func (c *Disconnect) about() Facts   { return Facts{Name: "Disconnect", Participants: true} }
func (c *AddBroker) about() Facts    { return Facts{Name: "AddBroker", Light: true} }
func (c *CrashBroker) about() Facts  { return Facts{Name: "CrashBroker", Light: true} }
func (c *StopBroker) about() Facts   { return Facts{Name: "StopBroker", Light: true} }
func (c *StartBroker) about() Facts  { return Facts{Name: "StartBroker", Light: true} }
func (c *PauseBroker) about() Facts  { return Facts{Name: "PauseBroker", Light: true} }
func (c *ResumeBroker) about() Facts { return Facts{Name: "ResumeBroker", Light: true} }
func (c *SlowBroker) about() Facts   { return Facts{Name: "SlowBroker", Light: true} }
func (c *FillDisk) about() Facts     { return Facts{Name: "FillDisk", Light: true} }
func (c *CutLink) about() Facts      { return Facts{Name: "CutLink", Light: true} }
func (c *HealLink) about() Facts     { return Facts{Name: "HealLink", Light: true} }
