package broker

import (
	"slices"
	"strconv"

	"github.com/twmb/franz-go/pkg/kmsg"

	"partita/engine/cluster"
	"partita/engine/kafka/protocol"
)

// ListConfigResources is served in versions 0 and 1. v0 lists only client metrics resources, and Partita has none.
// v1 also lists brokers, topics and the groups that have settings. Broker loggers are not listed, because they
// have no settings here.
func init() { on(74, 0, 1, listConfigResources) }

func listConfigResources(c *call, q *kmsg.ListConfigResourcesRequest, a *kmsg.ListConfigResourcesResponse) {
	if !c.mayDoOnCluster(configsOperation) {
		a.ErrorCode = int16(protocol.ClusterAuthorizationFailed)
		return
	}
	known := []kmsg.ConfigResourceType{kmsg.ConfigResourceTypeClientMetrics}
	if c.version > 0 {
		known = append(known, kmsg.ConfigResourceTypeGroupConfig, kmsg.ConfigResourceTypeBrokerLogger, kmsg.ConfigResourceTypeBroker, kmsg.ConfigResourceTypeTopic)
	}
	for _, kind := range q.ResourceTypes {
		if !slices.Contains(known, kmsg.ConfigResourceType(kind)) {
			a.ErrorCode = int16(protocol.UnsupportedVersion)
			return
		}
	}
	list := func(kind kmsg.ConfigResourceType, names []string) {
		if c.version == 0 || len(q.ResourceTypes) > 0 && !slices.Contains(q.ResourceTypes, int8(kind)) {
			return
		}
		for _, name := range names {
			a.ConfigResources = append(a.ConfigResources, kmsg.ListConfigResourcesResponseConfigResource{Name: name, Type: int8(kind)})
		}
	}
	c.withEngine(func(e *cluster.Engine) {
		list(kmsg.ConfigResourceTypeGroupConfig, e.GroupsWithSettings())
		var brokers, topics []string
		for _, b := range e.Brokers(nil) {
			if !b.Fenced {
				brokers = append(brokers, strconv.Itoa(int(b.ID)))
			}
		}
		list(kmsg.ConfigResourceTypeBroker, brokers)
		e.Topics(func(t cluster.TopicView) bool {
			topics = append(topics, t.Name)
			return true
		})
		list(kmsg.ConfigResourceTypeTopic, topics)
	})
}
