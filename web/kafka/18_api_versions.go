package kafka

import (
	"github.com/twmb/franz-go/pkg/kmsg"

	"partita/engine/protocol"
)

// ApiVersions: 0 to 5. 1 adds the throttle time, 3 is flexible and names the client's
// software and the cluster's features, 4 allows features from version 0, 5 says whom the client takes
// this broker for (KIP-1242). Any other version is answered as version 0
// with UNSUPPORTED_VERSION and what there is (KIP-511). The header of a response never has
// tagged fields.
func init() { on(apiVersionsKey, 0, 5, apiVersions) }

func apiVersions(c *call, q *kmsg.ApiVersionsRequest, a *kmsg.ApiVersionsResponse) {
	switch known := q.ClusterID != nil; {
	case c.version >= 3 && !(isSoftware(q.ClientSoftwareName) && isSoftware(q.ClientSoftwareVersion)), c.version >= 5 && known != (q.NodeID != -1):
		a.ErrorCode = int16(protocol.InvalidRequest)
		return
	case c.version >= 5 && known && c.room != "" && (*q.ClusterID != clusterID(c.cluster) || q.NodeID != c.broker): // before a login any room may be meant
		a.ErrorCode = int16(protocol.RebootstrapRequired)
		return
	}
	a.ApiKeys, a.FinalizedFeaturesEpoch = registered(), 0
	for _, f := range protocol.Features {
		a.SupportedFeatures = append(a.SupportedFeatures, kmsg.ApiVersionsResponseSupportedFeature{Name: f.Name, MinVersion: f.Min, MaxVersion: f.Max})
		a.FinalizedFeatures = append(a.FinalizedFeatures, kmsg.ApiVersionsResponseFinalizedFeature{Name: f.Name, MinVersionLevel: f.Level, MaxVersionLevel: f.Level})
	}
}

// isSoftware tells whether Kafka takes a text for the name or the version of a client's software.
func isSoftware(text string) bool {
	for i, b := range []byte(text) {
		inside := i > 0 && i < len(text)-1 && (b == '-' || b == '.')
		if !inside && !('0' <= b && b <= '9' || 'a' <= b|0x20 && b|0x20 <= 'z') {
			return false
		}
	}
	return text != ""
}

// registered lists what is served, by key.
func registered() (keys []kmsg.ApiVersionsResponseApiKey) {
	for _, api := range apis {
		if api != nil {
			keys = append(keys, kmsg.ApiVersionsResponseApiKey{ApiKey: api.key, MinVersion: api.advertisedMin(), MaxVersion: api.max})
		}
	}
	return keys
}

// advertisedMin returns the oldest version that ApiVersions names. Like Kafka 4, a broker
// advertises Produce from version 0 and closes the connection of a client that sends 0 to 2:
// older librdkafka turns compression off if version 0 is missing (KAFKA-18659).
func (a *api) advertisedMin() int16 {
	if a.key == kmsg.Produce.Int16() {
		return 0
	}
	return a.min
}

// unsupportedApiVersions answers a version that is not served.
func unsupportedApiVersions() kmsg.Response {
	a := kmsg.NewPtrApiVersionsResponse()
	a.ErrorCode, a.ApiKeys = int16(protocol.UnsupportedVersion), registered()
	return a
}
