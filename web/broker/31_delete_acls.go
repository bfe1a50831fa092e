package broker

import (
	"github.com/twmb/franz-go/pkg/kmsg"

	"partita/engine/kafka/protocol"
)

// DeleteAcls is served in versions 0 to 3. v1 adds the pattern type (KIP-290), v2 uses the flexible encoding, and
// v3 adds the resource type User.
func init() { on(31, 0, 3, deleteACLs) }

func deleteACLs(c *call, q *kmsg.DeleteACLsRequest, a *kmsg.DeleteACLsResponse) {
	for i := range q.Filters {
		a.Results = append(a.Results, c.deleteACL(&q.Filters[i]))
	}
}

func (c *call) deleteACL(f *kmsg.DeleteACLsRequestFilter) (a kmsg.DeleteACLsResponseResult) {
	filter, ok := c.toACL(aclNumbers{f.ResourceType, f.ResourcePatternType, f.Operation, f.PermissionType},
		text(f.ResourceName), text(f.Principal), text(f.Host), true)
	if !ok {
		a.ErrorCode = int16(protocol.InvalidRequest)
		return a
	}
	r := c.apply(&protocol.DeleteACLs{Filters: []protocol.ACL{filter}})
	a.ErrorCode, a.ErrorMessage = int16(r.Code), orNull(r.Reason)
	if body, ok := r.Body.(*protocol.DeleteACLsReply); ok {
		for i := range body.Removed {
			rule := &body.Removed[i]
			n := numbersOf(rule)
			a.MatchingACLs = append(a.MatchingACLs, kmsg.DeleteACLsResponseResultMatchingACL{ResourceType: n.resource, ResourceName: rule.Name,
				ResourcePatternType: n.pattern, Principal: rule.Principal, Host: rule.Host, Operation: n.operation, PermissionType: n.permission})
		}
	}
	return a
}
