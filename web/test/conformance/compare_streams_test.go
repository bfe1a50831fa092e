package conformance

import (
	"fmt"

	"github.com/twmb/franz-go/pkg/kmsg"
)

func init() { addAct("streams", withoutStreamsGroups) }

// withoutStreamsGroups asks for a streams group (KIP-1071). The referee runs with streams.version=0, so both clusters
// must refuse in the same way.
func withoutStreamsGroups(p *play) {
	process := "p"
	join := kmsg.NewPtrStreamsGroupHeartbeatRequest()
	join.Group, join.MemberID, join.RebalanceTimeoutMillis, join.ProcessID = "streams.app", "m", 60_000, &process
	join.ActiveTasks, join.StandbyTasks, join.WarmupTasks = []kmsg.TaskIDs{}, []kmsg.TaskIDs{}, []kmsg.TaskIDs{}
	join.Topology = &kmsg.StreamsGroupHeartbeatRequestTopology{Subtopologies: []kmsg.StreamsGroupHeartbeatRequestTopologySubtopology{
		{SubtopologyID: "0", SourceTopics: []string{"streams.a"}},
	}}
	for version := range int16(2) {
		p.doAt("join", version, join)
		p.doAt("describe", version, &kmsg.StreamsGroupDescribeRequest{Groups: []string{"streams.app", "streams.other"}, IncludeAuthorizedOperations: true})
	}
	p.doAt("describe the topology", 0, &kmsg.StreamsGroupTopologyDescriptionUpdateRequest{Group: "streams.app"})
	p.do("list", &kmsg.ListGroupsRequest{TypesFilter: []string{"streams"}})
	p.do("a setting", &kmsg.IncrementalAlterConfigsRequest{ValidateOnly: true, Resources: []kmsg.IncrementalAlterConfigsRequestResource{{
		ResourceType: kmsg.ConfigResourceTypeGroupConfig, ResourceName: "streams.app",
		Configs: []kmsg.IncrementalAlterConfigsRequestResourceConfig{{Name: "streams.num.standby.replicas", Value: kmsg.StringPtr("1")}},
	}}})

	a, err := p.request(4, &kmsg.ApiVersionsRequest{ClientSoftwareName: "test", ClientSoftwareVersion: "1"})
	must(p.T, err)
	served := a.(*kmsg.ApiVersionsResponse)
	for _, api := range served.ApiKeys {
		if api.ApiKey == 88 || api.ApiKey == 89 || api.ApiKey == 93 {
			p.observe(kmsg.NameForKey(api.ApiKey), fmt.Sprint(api.MinVersion, "-", api.MaxVersion))
		}
	}
	for _, f := range served.SupportedFeatures {
		if f.Name == "streams.version" {
			p.observe("supported levels", fmt.Sprint(f.MinVersion, "-", f.MaxVersion))
		}
	}
	for _, f := range served.FinalizedFeatures {
		if f.Name == "streams.version" {
			p.observe("finalized level", f.MaxVersionLevel)
		}
	}
}
