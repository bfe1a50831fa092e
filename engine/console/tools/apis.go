package tools

import (
	"strings"
)

// apis has one word for each API key, in order from 0: the API's name, followed by its oldest and its newest version if
// Partita serves the API. A dash marks an API that only controllers have, or that Kafka has removed.
const apis = `Produce:0:13 Fetch:4:18 ListOffsets:0:11 Metadata:0:13 - - - - OffsetCommit:0:10 OffsetFetch:0:10
	FindCoordinator:0:6 JoinGroup:0:9 Heartbeat:0:4 LeaveGroup:0:5 SyncGroup:0:5 DescribeGroups:0:6 ListGroups:0:5
	SaslHandshake:0:1 ApiVersions:0:5 CreateTopics:0:7 DeleteTopics:0:6 DeleteRecords:0:2 InitProducerId:0:5
	OffsetForLeaderEpoch:0:4 AddPartitionsToTxn:0:5 AddOffsetsToTxn:0:4 EndTxn:0:5 WriteTxnMarkers TxnOffsetCommit:0:6
	DescribeAcls:0:3 CreateAcls:0:3 DeleteAcls:0:3 DescribeConfigs:0:4 AlterConfigs:0:2 AlterReplicaLogDirs:0:2
	DescribeLogDirs:0:5 SaslAuthenticate:0:2 CreatePartitions:0:3 CreateDelegationToken RenewDelegationToken
	ExpireDelegationToken DescribeDelegationToken DeleteGroups:0:3 ElectLeaders:0:2 IncrementalAlterConfigs:0:1
	AlterPartitionReassignments:0:1 ListPartitionReassignments:0:0 OffsetDelete:0:0 DescribeClientQuotas:0:1
	AlterClientQuotas:0:1 DescribeUserScramCredentials:0:0 AlterUserScramCredentials:0:0 - - - DescribeQuorum:0:2 -
	UpdateFeatures:0:2 - - DescribeCluster:0:2 DescribeProducers:0:0 - - UnregisterBroker DescribeTransactions:0:0
	ListTransactions:0:2 - ConsumerGroupHeartbeat:0:1 ConsumerGroupDescribe:0:1 - GetTelemetrySubscriptions:0:0
	PushTelemetry - ListConfigResources:0:1 DescribeTopicPartitions:0:0 ShareGroupHeartbeat:1:1 ShareGroupDescribe:1:1
	ShareFetch:1:2 ShareAcknowledge:1:2 AddRaftVoter RemoveRaftVoter - InitializeShareGroupState ReadShareGroupState
	WriteShareGroupState DeleteShareGroupState ReadShareGroupStateSummary StreamsGroupHeartbeat:0:1
	StreamsGroupDescribe:0:1 DescribeShareGroupOffsets:0:1 AlterShareGroupOffsets:0:0 DeleteShareGroupOffsets:0:0
	StreamsGroupTopologyDescriptionUpdate:0:0 UnregisterController`

// APILines returns the lines of kafka-broker-api-versions for a broker: a line for each API that the broker serves or
// lacks (Kafka's class NodeApiVersions).
func APILines() (lines []string) {
	for key, word := range strings.Fields(apis) {
		if word == "-" {
			continue
		}
		fields := strings.Split(word, ":")
		versions := "UNSUPPORTED"
		if len(fields) == 3 {
			oldest, newest := fields[1], fields[2]
			versions = newest + " [usable: " + newest + "]"
			if oldest != newest {
				versions = oldest + " to " + versions
			}
		}
		lines = append(lines, fields[0]+"("+itoa(int64(key))+"): "+versions)
	}
	return lines
}
