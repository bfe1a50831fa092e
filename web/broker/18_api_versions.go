package broker

import (
	"github.com/twmb/franz-go/pkg/kmsg"

	"partita/engine/kafka/protocol"
)

// ApiVersions is served in versions 0 to 5.
//   - v1 adds the throttle time.
//   - v3 uses the flexible encoding, and adds the client's software name and the cluster's features.
//   - v4 allows features whose minimum version is 0.
//   - v5 adds the cluster id and broker id that the client expects (KIP-1242).
//
// Any other version gets a v0 response with UNSUPPORTED_VERSION and the list of supported APIs (KIP-511). The
// response header never has tagged fields.
func init() { on(apiVersionsKey, 0, 5, apiVersions) }

func apiVersions(c *call, q *kmsg.ApiVersionsRequest, a *kmsg.ApiVersionsResponse) {
	switch known := q.ClusterID != nil; {
	case c.version >= 3 && !(isValidSoftwareName(q.ClientSoftwareName) && isValidSoftwareName(q.ClientSoftwareVersion)), c.version >= 5 && known != (q.NodeID != -1):
		a.ErrorCode = int16(protocol.InvalidRequest)
		return
	// The ids can be checked only after the login, which selects the room.
	case c.version >= 5 && known && c.room != "" && (*q.ClusterID != protocol.ClusterID(c.cluster) || q.NodeID != c.broker):
		a.ErrorCode = int16(protocol.RebootstrapRequired)
		return
	}
	a.ApiKeys, a.FinalizedFeaturesEpoch = supportedAPIs(), 0
	for _, f := range protocol.Features {
		a.SupportedFeatures = append(a.SupportedFeatures, kmsg.ApiVersionsResponseSupportedFeature{Name: f.Name, MinVersion: f.Min, MaxVersion: f.Max})
		if f.Level > 0 { // Kafka does not list a feature that is off
			a.FinalizedFeatures = append(a.FinalizedFeatures, kmsg.ApiVersionsResponseFinalizedFeature{Name: f.Name, MinVersionLevel: f.Level, MaxVersionLevel: f.Level})
		}
	}
}

// isValidSoftwareName reports whether Kafka accepts text as a client's software name or version.
func isValidSoftwareName(text string) bool {
	for i, b := range []byte(text) {
		inside := i > 0 && i < len(text)-1 && (b == '-' || b == '.')
		if !inside && !('0' <= b && b <= '9' || 'a' <= b|0x20 && b|0x20 <= 'z') {
			return false
		}
	}
	return text != ""
}

// supportedAPIs returns the served APIs with their version ranges, ordered by API key.
func supportedAPIs() (keys []kmsg.ApiVersionsResponseApiKey) {
	for _, api := range apis {
		if api != nil {
			keys = append(keys, kmsg.ApiVersionsResponseApiKey{ApiKey: api.key, MinVersion: api.advertisedMin(), MaxVersion: api.max})
		}
	}
	return keys
}

// advertisedMin returns the oldest version that ApiVersions lists for an API. Like Kafka 4, the broker advertises
// Produce from version 0 but closes the connection if a client sends version 0 to 2. The reason is that older
// librdkafka turns compression off if version 0 is missing (KAFKA-18659).
func (a *api) advertisedMin() int16 {
	if a.key == kmsg.Produce.Int16() {
		return 0
	}
	return a.min
}

// unsupportedApiVersions returns the response to an ApiVersions request with an unsupported version.
func unsupportedApiVersions() kmsg.Response {
	a := kmsg.NewPtrApiVersionsResponse()
	a.ErrorCode, a.ApiKeys = int16(protocol.UnsupportedVersion), supportedAPIs()
	return a
}
