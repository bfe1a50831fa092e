package broker

import (
	"github.com/twmb/franz-go/pkg/kmsg"

	"partita/engine/kafka/protocol"
)

// StreamsGroupTopologyDescriptionUpdate is served in version 0. It sends a description of an application's
// processors to a plugin of the broker (group.streams.topology.description.plugin.class). Kafka has no such plugin
// by default and refuses the request. Partita does the same.
func init() { on(93, 0, 0, streamsGroupTopologyDescriptionUpdate) }

func streamsGroupTopologyDescriptionUpdate(c *call, q *kmsg.StreamsGroupTopologyDescriptionUpdateRequest, a *kmsg.StreamsGroupTopologyDescriptionUpdateResponse) {
	if c.operations(true, protocol.OnGroup, q.Group)&(1<<kmsg.ACLOperationRead) == 0 {
		a.ErrorCode, a.ErrorMessage = int16(protocol.GroupAuthorizationFailed), orNull("Group authorization failed.")
		return
	}
	a.ErrorCode, a.ErrorMessage = int16(protocol.UnsupportedVersion), orNull("The broker has no streams group topology description plugin configured.")
}
