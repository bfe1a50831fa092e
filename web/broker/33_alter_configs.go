package broker

import (
	"github.com/twmb/franz-go/pkg/kmsg"

	"partita/engine/kafka/protocol"
)

// AlterConfigs is served in versions 0 to 2. It replaces all settings of a resource, so a setting that is missing
// from the request returns to its default. v2 uses the flexible encoding.
func init() { on(33, 0, 2, alterConfigs) }

func alterConfigs(c *call, q *kmsg.AlterConfigsRequest, a *kmsg.AlterConfigsResponse) {
	named := countByKey(q.Resources, func(r *kmsg.AlterConfigsRequestResource) resource { return resource{r.ResourceType, r.ResourceName} })
	for i := range q.Resources {
		res := &q.Resources[i]
		if named[resource{res.ResourceType, res.ResourceName}] > 1 {
			a.Resources = append(a.Resources, kmsg.AlterConfigsResponseResource{ErrorCode: int16(protocol.InvalidRequest), ErrorMessage: &resourceTwice,
				ResourceType: res.ResourceType, ResourceName: res.ResourceName})
			continue
		}
		var entries []protocol.ConfigEntry
		for j := range res.Configs {
			s := &res.Configs[j]
			entries = append(entries, protocol.ConfigEntry{Name: s.Name, Value: text(s.Value), Unset: s.Value == nil})
		}
		entries, code := c.entriesToReplace(res.ResourceType, res.ResourceName, entries)
		why := c.whyNoChange(res.ResourceType, res.ResourceName, code)
		if code == protocol.None {
			code, why = c.alter(res.ResourceType, res.ResourceName, entries, q.ValidateOnly)
		}
		a.Resources = append(a.Resources, kmsg.AlterConfigsResponseResource{ErrorCode: int16(code), ErrorMessage: orNull(why),
			ResourceType: res.ResourceType, ResourceName: res.ResourceName})
	}
}
