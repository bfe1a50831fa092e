package broker

import (
	"github.com/twmb/franz-go/pkg/kmsg"

	"partita/engine/kafka/protocol"
)

// Partita has no streams groups (KIP-1071). It answers their three APIs like a Kafka broker with streams.version=0:
// ApiVersions lists them, and each request gets UNSUPPORTED_VERSION. Kafka Streams then stops with the advice to use
// group.protocol=classic. If the APIs were absent, the broker would close the connection instead.
func init() {
	on(88, 0, 1, streamsGroupHeartbeat)
	on(89, 0, 1, streamsGroupDescribe)
	on(93, 0, 0, streamsGroupTopologyDescriptionUpdate)
}

func streamsGroupHeartbeat(_ *call, _ *kmsg.StreamsGroupHeartbeatRequest, a *kmsg.StreamsGroupHeartbeatResponse) {
	a.ErrorCode, a.Status = int16(protocol.UnsupportedVersion), []kmsg.StreamsGroupHeartbeatResponseStatus{}
}

func streamsGroupDescribe(_ *call, q *kmsg.StreamsGroupDescribeRequest, a *kmsg.StreamsGroupDescribeResponse) {
	for _, name := range q.Groups {
		a.Groups = append(a.Groups, kmsg.StreamsGroupDescribeResponseGroup{ErrorCode: int16(protocol.UnsupportedVersion), Group: name, AuthorizedOperations: noOperations})
	}
}

func streamsGroupTopologyDescriptionUpdate(_ *call, _ *kmsg.StreamsGroupTopologyDescriptionUpdateRequest, a *kmsg.StreamsGroupTopologyDescriptionUpdateResponse) {
	a.ErrorCode = int16(protocol.UnsupportedVersion)
}
