package conformance

import (
	"fmt"
	"strings"

	"github.com/twmb/franz-go/pkg/kmsg"
)

func init() {
	addAct("hello", hello)
	addAct("quorum", quorum)
	addAct("features", features)
	addAct("resources", func(p *play) {
		p.resources("brokers", "", kmsg.ConfigResourceTypeBroker)
		p.resources("internal topics", "__consumer_offsets", kmsg.ConfigResourceTypeTopic)
		p.resources("metrics of clients", "", kmsg.ConfigResourceTypeClientMetrics)
		p.resources("of no kind", "", 3)
	})
}

// hello sends ApiVersions requests with valid and invalid values for the client's software name and version, the
// cluster id and the broker id.
func hello(p *play) {
	a, err := p.request(anyVersion, kmsg.NewPtrMetadataRequest())
	if err != nil {
		p.observe("cluster", errorText(err))
		return
	}
	cluster, broker := a.(*kmsg.MetadataResponse).ClusterID, a.(*kmsg.MetadataResponse).Brokers[0].NodeID
	other := "another"
	for _, c := range []struct {
		name              string
		software, version string
		cluster           *string
		broker            int32
	}{
		{"as clients do", "franz-go", "1.22.2", nil, -1},
		{"no software", "", "1", nil, -1},
		{"no version", "a", "", nil, -1},
		{"a blank in a name", "a b", "1", nil, -1},
		{"a name that ends with a dot", "a.", "1", nil, -1},
		{"a name that begins with a hyphen", "-a", "1", nil, -1},
		{"a name with a line below", "a_b", "1", nil, -1},
		{"the right broker", "a", "1", cluster, broker},
		{"another cluster", "a", "1", &other, broker},
		{"another broker", "a", "1", cluster, broker + 1},
		{"a cluster without a broker", "a", "1", cluster, -1},
		{"a broker without a cluster", "a", "1", nil, broker},
	} {
		for version := int16(3); version <= 5; version++ {
			q := kmsg.NewPtrApiVersionsRequest()
			q.ClientSoftwareName, q.ClientSoftwareVersion, q.ClusterID, q.NodeID = c.software, c.version, c.cluster, c.broker
			a, err := p.request(version, q)
			if err != nil {
				p.observe(c.name, errorText(err))
				continue
			}
			r := a.(*kmsg.ApiVersionsResponse)
			p.observe(c.name, fmt.Sprint("version ", version, ": ", codeName(r.ErrorCode), ", with APIs: ", len(r.ApiKeys) > 0))
		}
	}
}

// quorum sends DescribeQuorum requests for the metadata log, and for partitions that have no quorum.
func quorum(p *play) {
	for _, topic := range []string{"__cluster_metadata", "__consumer_offsets", ""} {
		for _, partition := range []int32{0, 1} {
			q := kmsg.NewPtrDescribeQuorumRequest()
			q.Topics = []kmsg.DescribeQuorumRequestTopic{{Topic: topic, Partitions: []kmsg.DescribeQuorumRequestTopicPartition{{Partition: partition}}}}
			step := fmt.Sprint(topic, "-", partition)
			a, err := p.request(anyVersion, q)
			if err != nil {
				p.observe(step, errorText(err))
				continue
			}
			r := a.(*kmsg.DescribeQuorumResponse)
			text := codeName(r.ErrorCode)
			for _, t := range r.Topics {
				for _, part := range t.Partitions {
					text += fmt.Sprint(", ", t.Topic, "-", part.Partition, " ", codeName(part.ErrorCode), " leader ", part.LeaderID, " voters")
					for _, v := range part.CurrentVoters {
						text += fmt.Sprint(" ", v.ReplicaID)
					}
				}
			}
			p.observe(step, text)
		}
	}
}

// features sends UpdateFeatures requests for a known feature, with a valid and an invalid level, and for an
// unknown feature.
func features(p *play) {
	for _, feature := range []kmsg.UpdateFeaturesRequestFeatureUpdate{
		{Feature: "transaction.version", MaxVersionLevel: 2, UpgradeType: 1},
		{Feature: "transaction.version", MaxVersionLevel: 99, UpgradeType: 1},
		{Feature: "diskless.version", MaxVersionLevel: 1, UpgradeType: 1},
	} {
		for version := int16(0); version <= 2; version++ {
			q := kmsg.NewPtrUpdateFeaturesRequest()
			q.FeatureUpdates = []kmsg.UpdateFeaturesRequestFeatureUpdate{feature}
			step := fmt.Sprint(feature.Feature, " ", feature.MaxVersionLevel, ", version ", version)
			a, err := p.request(version, q)
			if err != nil {
				p.observe(step, errorText(err))
				continue
			}
			r := a.(*kmsg.UpdateFeaturesResponse)
			text := codeName(r.ErrorCode)
			for _, one := range r.Results {
				text += fmt.Sprint(", ", one.Feature, " ", codeName(one.ErrorCode))
			}
			p.observe(step, text)
		}
	}
}

// resources lists the config resources of one type. It saves those resources whose names begin with prefix for
// comparison.
func (p *play) resources(step, prefix string, kind kmsg.ConfigResourceType) {
	q := kmsg.NewPtrListConfigResourcesRequest()
	q.ResourceTypes = []int8{int8(kind)}
	a, err := p.request(anyVersion, q)
	if err != nil {
		p.observe(step, errorText(err))
		return
	}
	r := a.(*kmsg.ListConfigResourcesResponse)
	list := []string{codeName(r.ErrorCode)}
	for _, one := range r.ConfigResources {
		if strings.HasPrefix(one.Name, prefix) {
			list = append(list, fmt.Sprint(one.Type, " ", one.Name))
		}
	}
	p.observe(step, list)
}
