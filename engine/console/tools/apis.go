package tools

import (
	"strconv"
	"strings"
)

// apis has one word for each API key, in order from 0: the API's name, and the newest version that the clients of
// Kafka 4.4 know. If Partita serves the API, its oldest and newest version follow. A star marks an API that only
// controllers have, and a dash marks an API that Kafka has removed.
const apis = `Produce:13:0:13 Fetch:18:4:18 ListOffsets:11:0:11 Metadata:13:0:13 - - - - OffsetCommit:10:0:10 OffsetFetch:10:0:10
	FindCoordinator:6:0:6 JoinGroup:9:0:9 Heartbeat:4:0:4 LeaveGroup:5:0:5 SyncGroup:5:0:5 DescribeGroups:6:0:6 ListGroups:5:0:5
	SaslHandshake:1:0:1 ApiVersions:5:0:5 CreateTopics:7:0:7 DeleteTopics:6:0:6 DeleteRecords:2:0:2 InitProducerId:6:0:5
	OffsetForLeaderEpoch:4:0:4 AddPartitionsToTxn:5:0:5 AddOffsetsToTxn:4:0:4 EndTxn:5:0:5 WriteTxnMarkers:2 TxnOffsetCommit:6:0:6
	DescribeAcls:3:0:3 CreateAcls:3:0:3 DeleteAcls:3:0:3 DescribeConfigs:4:0:4 AlterConfigs:2:0:2 AlterReplicaLogDirs:2:0:2
	DescribeLogDirs:5:0:5 SaslAuthenticate:2:0:2 CreatePartitions:3:0:3 CreateDelegationToken:3 RenewDelegationToken:2
	ExpireDelegationToken:2 DescribeDelegationToken:3 DeleteGroups:3:0:3 ElectLeaders:2:0:2 IncrementalAlterConfigs:1:0:1
	AlterPartitionReassignments:1:0:1 ListPartitionReassignments:0:0:0 OffsetDelete:0:0:0 DescribeClientQuotas:1:0:1
	AlterClientQuotas:1:0:1 DescribeUserScramCredentials:0:0:0 AlterUserScramCredentials:0:0:0 *Vote:2 *BeginQuorumEpoch:1
	*EndQuorumEpoch:1 DescribeQuorum:2:0:2 *AlterPartition:3 UpdateFeatures:2:0:2 *Envelope:0 *FetchSnapshot:1 DescribeCluster:2:0:2
	DescribeProducers:0:0:0 *BrokerRegistration:4 *BrokerHeartbeat:2 UnregisterBroker:0 DescribeTransactions:0:0:0
	ListTransactions:2:0:2 *AllocateProducerIds:0 ConsumerGroupHeartbeat:1:0:1 ConsumerGroupDescribe:1:0:1 *ControllerRegistration:0
	GetTelemetrySubscriptions:0:0:0 PushTelemetry:0 *AssignReplicasToDirs:0 ListConfigResources:1:0:1 DescribeTopicPartitions:0:0:0
	ShareGroupHeartbeat:1:1:1 ShareGroupDescribe:1:1:1 ShareFetch:2:1:2 ShareAcknowledge:2:1:2 AddRaftVoter:1 RemoveRaftVoter:0
	*UpdateRaftVoter:0 InitializeShareGroupState:0 ReadShareGroupState:0 WriteShareGroupState:1 DeleteShareGroupState:0
	ReadShareGroupStateSummary:1 StreamsGroupHeartbeat:1:0:1 StreamsGroupDescribe:1:0:1 DescribeShareGroupOffsets:1:0:1
	AlterShareGroupOffsets:0:0:0 DeleteShareGroupOffsets:0:0:0 StreamsGroupTopologyDescriptionUpdate:0:0:0 UnregisterController:0`

// API is one of Kafka's APIs with the versions that a broker accepts.
type API struct {
	Key      int16 // the API key
	Min, Max int16 // the oldest and the newest version
}

func parseVersion(text string) int16 {
	n, _ := strconv.ParseInt(text, 10, 16)
	return int16(n)
}

// ServedAPIs returns the APIs of Partita's own brokers, sorted by key.
func ServedAPIs() (list []API) {
	for key, word := range strings.Fields(apis) {
		if fields := strings.Split(word, ":"); len(fields) == 4 {
			list = append(list, API{int16(key), parseVersion(fields[2]), parseVersion(fields[3])})
		}
	}
	return list
}

// apiLines returns a line for each API of a broker, and for each API that it lacks (Kafka's class NodeApiVersions).
// The list must be sorted by key.
func apiLines(list []API) (lines []string) {
	words := strings.Fields(apis)
	for key := 0; key < len(words) || len(list) > 0; key++ {
		if key >= len(words) {
			key = max(key, int(list[0].Key))
		}
		fields := []string{"UNKNOWN"}
		if key < len(words) && words[key] != "-" {
			fields = strings.Split(words[key], ":")
		}
		name, internal := strings.CutPrefix(fields[0], "*")
		if name += "(" + itoa(int64(key)) + "): "; len(list) > 0 && int(list[0].Key) <= key {
			lines, list = append(lines, name+versionsText(list[0], fields[1:])), list[1:]
		} else if len(fields) > 1 && !internal {
			lines = append(lines, name+"UNSUPPORTED")
		}
	}
	return lines
}

// versionsText formats the versions of an API. The first element of known, if any, is the client's newest version.
func versionsText(a API, known []string) string {
	text := itoa(int64(a.Min))
	if a.Max != a.Min {
		text += " to " + itoa(int64(a.Max))
	}
	switch {
	case len(known) == 0:
		return text
	case parseVersion(known[0]) < a.Min:
		return text + " [unusable: node too new]"
	}
	return text + " [usable: " + itoa(int64(min(a.Max, parseVersion(known[0])))) + "]"
}
