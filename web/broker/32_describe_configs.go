package broker

import (
	"crypto/tls"
	"fmt"
	"net"
	"slices"
	"strconv"

	"github.com/twmb/franz-go/pkg/kmsg"

	"partita/engine/kafka/config"
	"partita/engine/kafka/protocol"
)

// DescribeConfigs is served in versions 0 to 4. v0 reports only whether a value is the default. v1 adds the
// value's source and its synonyms, which are the other settings that could supply the value (KIP-226). v3 adds the
// value's type, and v4 uses the flexible encoding. The documentation field is always empty.
func init() { on(32, 0, 4, describeConfigs) }

func describeConfigs(c *call, q *kmsg.DescribeConfigsRequest, a *kmsg.DescribeConfigsResponse) {
	var brokers []protocol.DescribedConfig // this broker's settings, loaded once for synonyms
	resources := dedupe(q.Resources, func(r *kmsg.DescribeConfigsRequestResource) resource { return resource{r.ResourceType, r.ResourceName} })
	for i := range resources {
		res := &resources[i]
		out := kmsg.NewDescribeConfigsResponseResource()
		out.ResourceType, out.ResourceName = res.ResourceType, res.ResourceName
		entries, code := c.settings(res.ResourceType, res.ResourceName)
		if id, _ := brokerOf(res.ResourceName); res.ResourceType == kmsg.ConfigResourceTypeBroker && id != 0 && code == protocol.None {
			entries = append(entries, c.listenerSettings(id)...)
		}
		why := c.describeConfigsMessage(res, code)
		out.ErrorCode, out.ErrorMessage = int16(code), &why
		above := brokers
		switch {
		case !q.IncludeSynonyms,
			// The cluster-wide broker defaults inherit from no other resource.
			res.ResourceType == kmsg.ConfigResourceTypeBroker && res.ResourceName == "":
			above = nil
		case res.ResourceType == kmsg.ConfigResourceTypeBroker:
			above = entries
		case brokers == nil:
			brokers, _ = c.settings(kmsg.ConfigResourceTypeBroker, strconv.Itoa(int(c.broker)))
			above = brokers
		}
		for j := range entries {
			s := &entries[j]
			if len(res.ConfigNames) > 0 && !slices.Contains(res.ConfigNames, s.Name) {
				continue
			}
			described := describedConfig(s)
			if q.IncludeSynonyms {
				for _, from := range s.Synonyms(above) {
					described.ConfigSynonyms = append(described.ConfigSynonyms, kmsg.DescribeConfigsResponseResourceConfigConfigSynonym{
						Name: from.Name, Value: &from.Value, Source: kmsg.ConfigSource(from.Source)})
				}
			}
			out.Configs = append(out.Configs, described)
		}
		a.Resources = append(a.Resources, out)
	}
}

// listenerSettings returns the settings that say where clients reach a broker. The engine has no addresses.
func (c *call) listenerSettings(broker int32) []protocol.DescribedConfig {
	name := "PLAINTEXT"
	if _, ok := c.net.(*tls.Conn); ok {
		name = "SSL"
	}
	if c.server.users != nil {
		name = "SASL_" + name
	}
	host, port := c.advertised(broker)
	address := name + "://" + net.JoinHostPort(host, strconv.Itoa(int(port)))
	// A client is not told the server's own address, which can be private. So both settings have the same value.
	return []protocol.DescribedConfig{config.Fixed("advertised.listeners", address, config.List), config.Fixed("listeners", address, config.List)}
}

func describedConfig(s *protocol.DescribedConfig) kmsg.DescribeConfigsResponseResourceConfig {
	out := kmsg.NewDescribeConfigsResponseResourceConfig()
	out.Name, out.Value, out.ReadOnly = s.Name, &s.Value, s.ReadOnly
	out.IsDefault, out.Source, out.ConfigType = s.Default, kmsg.ConfigSource(s.Source), kmsg.ConfigType(s.Type)
	return out
}

// describeConfigsMessage returns Kafka's error message for a resource that cannot be described, or "".
func (c *call) describeConfigsMessage(res *kmsg.DescribeConfigsRequestResource, code protocol.Code) string {
	switch {
	case code == protocol.InvalidTopic:
		return protocol.TopicNameError(res.ResourceName)
	case code != protocol.InvalidRequest:
		return ""
	case res.ResourceType != kmsg.ConfigResourceTypeBroker:
		return defaultReasons[code]
	}
	if _, err := strconv.Atoi(res.ResourceName); err != nil {
		return "Broker id must be an integer, but it is: " + res.ResourceName
	}
	return fmt.Sprintf("Unexpected broker id, expected %d or empty string, but received %s", c.broker, res.ResourceName)
}
