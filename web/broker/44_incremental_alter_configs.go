package broker

import (
	"slices"

	"github.com/twmb/franz-go/pkg/kmsg"

	"partita/engine/kafka/config"
	"partita/engine/kafka/protocol"
)

// IncrementalAlterConfigs is served in versions 0 and 1 (KIP-339). It sets or deletes single settings, and adds
// values to or removes values from list settings. v1 uses the flexible encoding.
func init() { on(44, 0, 1, incrementalAlterConfigs) }

func incrementalAlterConfigs(c *call, q *kmsg.IncrementalAlterConfigsRequest, a *kmsg.IncrementalAlterConfigsResponse) {
	named := countByKey(q.Resources, func(r *kmsg.IncrementalAlterConfigsRequestResource) resource {
		return resource{r.ResourceType, r.ResourceName}
	})
	for i := range q.Resources {
		res := &q.Resources[i]
		if named[resource{res.ResourceType, res.ResourceName}] > 1 {
			a.Resources = append(a.Resources, kmsg.IncrementalAlterConfigsResponseResource{ErrorCode: int16(protocol.InvalidRequest), ErrorMessage: &resourceTwice,
				ResourceType: res.ResourceType, ResourceName: res.ResourceName})
			continue
		}
		entries, code, why := c.configChanges(res)
		if code == protocol.None {
			code, why = c.alter(res.ResourceType, res.ResourceName, entries, q.ValidateOnly)
		}
		a.Resources = append(a.Resources, kmsg.IncrementalAlterConfigsResponseResource{ErrorCode: int16(code), ErrorMessage: orNull(why),
			ResourceType: res.ResourceType, ResourceName: res.ResourceName})
	}
}

// configChanges converts the operations for one resource to config entries. If an operation is invalid, it returns
// an error code and a message.
func (c *call) configChanges(res *kmsg.IncrementalAlterConfigsRequestResource) (entries []protocol.ConfigEntry, code protocol.Code, why string) {
	var now []protocol.DescribedConfig
	named := countByKey(res.Configs, func(s *kmsg.IncrementalAlterConfigsRequestResourceConfig) string { return s.Name })
	for i := range res.Configs {
		s := &res.Configs[i]
		if named[s.Name] > 1 {
			return nil, protocol.InvalidRequest, "Error due to duplicate config keys"
		}
		if s.Value == nil && s.Op != kmsg.IncrementalAlterConfigOpDelete {
			return nil, protocol.InvalidRequest, "Null value not supported for : " + s.Name
		}
		entry := protocol.ConfigEntry{Name: s.Name, Value: text(s.Value)}
		switch s.Op {
		case kmsg.IncrementalAlterConfigOpSet:
		case kmsg.IncrementalAlterConfigOpDelete:
			entry.Unset = true
		case kmsg.IncrementalAlterConfigOpAppend, kmsg.IncrementalAlterConfigOpSubtract:
			if now == nil {
				if now, code = c.settings(res.ResourceType, res.ResourceName); code != protocol.None {
					return nil, code, ""
				}
			}
			at := slices.IndexFunc(now, func(d protocol.DescribedConfig) bool { return d.Name == s.Name })
			if at < 0 || now[at].Type != config.List {
				return nil, protocol.InvalidConfig, "Can't " + s.Op.String() + " to key " + s.Name + " because its type is not LIST."
			}
			entry.Value = editList(now[at].Value, entry.Value, s.Op == kmsg.IncrementalAlterConfigOpSubtract)
		default:
			return nil, protocol.InvalidRequest, ""
		}
		entries = append(entries, entry)
	}
	return entries, protocol.None, ""
}
