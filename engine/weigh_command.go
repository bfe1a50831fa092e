package engine

import "partita/engine/protocol"

// sizeOf is about how much memory a command takes while it waits, in bytes.
func sizeOf(cmd protocol.Command) int64 {
	bytes := 0
	switch c := cmd.(type) {
	case *protocol.Produce:
		bytes = len(c.Batch) + len(c.TransactionalID)
	case *protocol.Fetch:
		bytes = 32*len(c.Parts) + len(c.Rack)
	case *protocol.JoinGroup:
		bytes = len(c.Group) + len(c.Member) + len(c.Instance) + len(c.ClientID) + len(c.Host) + len(c.ProtocolType) + int(protocolsHold(c.Protocols))
	case *protocol.SyncGroup:
		bytes = len(c.Group) + len(c.Member) + len(c.Instance) + len(c.ProtocolType) + len(c.Protocol)
		for i := range c.Assignments {
			bytes += 40 + len(c.Assignments[i].Member) + len(c.Assignments[i].Bytes)
		}
	case *protocol.ConsumerGroupHeartbeat:
		bytes = len(c.Group) + len(c.Member) + len(c.Instance) + len(c.Rack) + len(c.ClientID) + len(c.Host) + len(c.Regex) + len(c.Assignor) +
			int(textsHold(c.Topics)) + ownedSize(c.Owned)
	case *protocol.ShareGroupHeartbeat:
		bytes = len(c.Group) + len(c.Member) + len(c.Rack) + len(c.ClientID) + len(c.Host) + int(textsHold(c.Topics))
	case *protocol.Heartbeat:
		bytes = len(c.Group) + len(c.Member) + len(c.Instance)
	case *protocol.LeaveGroup:
		bytes = len(c.Group)
		for i := range c.Members {
			bytes += 48 + len(c.Members[i].Member) + len(c.Members[i].Instance) + len(c.Members[i].Reason)
		}
	case *protocol.OffsetCommit:
		bytes = len(c.Group) + len(c.Member) + len(c.Instance) + commitsSize(c.Offsets)
	case *protocol.TxnOffsetCommit:
		bytes = len(c.TransactionalID) + len(c.Group) + len(c.Member) + len(c.Instance) + commitsSize(c.Offsets)
	case *protocol.OffsetFetch:
		bytes = len(c.Group) + len(c.Member) + placesSize(c.Partitions)
	case *protocol.AlterShareOffsets:
		bytes = len(c.Group) + commitsSize(c.Offsets)
	case *protocol.DeleteShareOffsets:
		bytes = len(c.Group) + int(textsHold(c.Topics))
	case *protocol.OffsetDelete:
		bytes = len(c.Group) + placesSize(c.Partitions)
	case *protocol.ShareFetch:
		bytes = len(c.Group) + len(c.Member) + sharesSize(c.Parts) + ownedSize(c.Forget)
	case *protocol.ShareAcknowledge:
		bytes = len(c.Group) + len(c.Member) + sharesSize(c.Parts)
	case *protocol.Authenticate:
		bytes = 8*len(caller{}.muted) + len(c.Principal) + len(c.Host) + len(c.ClientID)
	default:
		bytes = sizeOfTopical(cmd)
	}
	return heldEntry + int64(bytes)
}

// sizeOfTopical is the rest of sizeOf: commands about topics, transactions and settings, and those
// that only ask.
func sizeOfTopical(cmd protocol.Command) (bytes int) {
	switch c := cmd.(type) {
	case *protocol.CreateTopic:
		return len(c.Name) + replicasSize(c.Replicas) + entriesSize(c.Config)
	case *protocol.CreatePartitions:
		return len(c.Name) + replicasSize(c.Replicas)
	case *protocol.DeleteTopic:
		return len(c.Name)
	case *protocol.AlterConfig:
		return len(c.Topic) + entriesSize(c.Entries)
	case *protocol.AlterGroupConfig:
		return len(c.Group) + entriesSize(c.Entries)
	case *protocol.AlterBrokerConfig:
		return entriesSize(c.Entries)
	case *protocol.AlterReassignments:
		for i := range c.Partitions {
			bytes += 48 + len(c.Partitions[i].Topic) + 4*len(c.Partitions[i].Replicas)
		}
	case *protocol.ListReassignments:
		return placesSize(c.Partitions)
	case *protocol.ElectLeaders:
		return placesSize(c.Partitions)
	case *protocol.InitProducerID:
		return len(c.TransactionalID)
	case *protocol.AddPartitionsToTxn:
		return len(c.TransactionalID) + placesSize(c.Partitions)
	case *protocol.AddOffsetsToTxn:
		return len(c.TransactionalID) + len(c.Group)
	case *protocol.EndTxn:
		return len(c.TransactionalID)
	case *protocol.CreateACLs:
		for i := range c.Rules {
			bytes += int(aclHolds(&c.Rules[i]))
		}
	case *protocol.DeleteACLs:
		for i := range c.Filters {
			bytes += int(aclHolds(&c.Filters[i]))
		}
	case *protocol.DescribeACLs:
		return int(aclHolds(&c.Filter))
	case *protocol.AlterQuotas:
		for i := range c.Entries {
			bytes += int(quotaHolds(&c.Entries[i])) + len(c.Entries[i].Key)
		}
	case *protocol.FindCoordinator:
		return len(c.Key)
	case *protocol.DescribeConfigs:
		return len(c.Topic)
	case *protocol.DescribeGroupConfig:
		return len(c.Group)
	case *protocol.DescribeShareOffsets:
		return len(c.Group)
	case *protocol.Metadata:
		return int(textsHold(c.Names))
	case *protocol.DescribeGroups:
		return int(textsHold(c.Groups))
	case *protocol.ConsumerGroupDescribe:
		return int(textsHold(c.Groups))
	case *protocol.ShareGroupDescribe:
		return int(textsHold(c.Groups))
	case *protocol.DeleteGroups:
		return int(textsHold(c.Groups))
	case *protocol.DescribeTransactions:
		return int(textsHold(c.TransactionalIDs))
	case *protocol.ListGroups:
		return int(textsHold(c.States) + textsHold(c.Types))
	case *protocol.ListTransactions:
		return int(textsHold(c.States)) + 8*len(c.ProducerIDs)
	}
	return bytes
}

func commitsSize(list []protocol.CommitOffset) (bytes int) {
	for i := range list {
		bytes += 64 + len(list[i].Topic) + len(list[i].Metadata)
	}
	return bytes
}

func placesSize(list []protocol.TopicPartition) (bytes int) {
	for i := range list {
		bytes += 24 + len(list[i].Topic)
	}
	return bytes
}

func ownedSize(list []protocol.OwnedTopic) (bytes int) {
	for i := range list {
		bytes += 32 + 4*len(list[i].Partitions)
	}
	return bytes
}

func sharesSize(list []protocol.SharePart) (bytes int) {
	for i := range list {
		bytes += 32
		for j := range list[i].Acks {
			bytes += 40 + len(list[i].Acks[j].Types)
		}
	}
	return bytes
}

func replicasSize(list [][]int32) (bytes int) {
	for _, ids := range list {
		bytes += 24 + 4*len(ids)
	}
	return bytes
}

func entriesSize(list []protocol.ConfigEntry) (bytes int) {
	for i := range list {
		bytes += 40 + len(list[i].Name) + len(list[i].Value)
	}
	return bytes
}
