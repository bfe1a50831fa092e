package broker

import (
	"fmt"

	"github.com/twmb/franz-go/pkg/kmsg"

	"partita/engine/kafka/protocol"
)

// DescribeCluster is served in versions 0 to 2. v1 can ask for controller endpoints, which Partita does not have.
// v2 can ask for fenced brokers.
func init() { on(60, 0, 2, describeCluster) }

func describeCluster(c *call, q *kmsg.DescribeClusterRequest, a *kmsg.DescribeClusterResponse) {
	a.ClusterID, a.ControllerID, a.ClusterAuthorizedOperations, a.EndpointType = protocol.ClusterID(c.cluster), -1, noOperations, 1
	if q.EndpointType != 1 && c.version >= 1 {
		why := fmt.Sprint("Unsupported endpoint type ", q.EndpointType)
		a.ErrorCode, a.ErrorMessage = int16(protocol.UnsupportedEndpointType), &why
		return
	}
	a.ClusterAuthorizedOperations = c.operations(q.IncludeClusterAuthorizedOperations, "Cluster", "")
	body := c.metadataOf(&protocol.Metadata{})
	a.ControllerID = body.Controller
	for _, b := range body.Brokers {
		name, port := c.advertised(b.ID)
		a.Brokers = append(a.Brokers, kmsg.DescribeClusterResponseBroker{NodeID: b.ID, Host: name, Port: port, Rack: orNull(b.Rack)})
	}
}
