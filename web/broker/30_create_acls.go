package broker

import (
	"strings"

	"github.com/twmb/franz-go/pkg/kmsg"

	"partita/engine/kafka/protocol"
)

// CreateAcls is served in versions 0 to 3. v1 adds the pattern type (KIP-290), v2 uses the flexible encoding, and
// v3 adds the resource type User.
func init() { on(30, 0, 3, createACLs) }

func createACLs(c *call, q *kmsg.CreateACLsRequest, a *kmsg.CreateACLsResponse) {
	said := map[string]bool{} // each distinct error message is sent only once in a response
	for i := range q.Creations {
		n := &q.Creations[i]
		code := protocol.InvalidRequest
		if rule, ok := c.toACL(aclNumbers{n.ResourceType, n.ResourcePatternType, n.Operation, n.PermissionType}, n.ResourceName, n.Principal, n.Host, false); ok {
			r := c.apply(&protocol.CreateACLs{Rules: []protocol.ACL{rule}})
			if code = r.Code; code == protocol.None {
				if body, ok := r.Body.(*protocol.CodesReply); ok && len(body.Codes) == 1 {
					code = body.Codes[0]
				}
			}
		}
		out := kmsg.CreateACLsResponseResult{ErrorCode: int16(code)}
		if why := invalidACLMessage(n); code == protocol.None {
			out.ErrorMessage = new(string)
		} else if code == protocol.InvalidRequest && !said[why] {
			out.ErrorMessage, said[why] = orNull(why), true
		}
		a.Results = append(a.Results, out)
	}
}

// invalidACLMessage returns Kafka's error message for an invalid ACL, or "" if no specific message applies.
func invalidACLMessage(n *kmsg.CreateACLsRequestCreation) string {
	switch {
	case n.ResourceType == kmsg.ACLResourceTypeCluster && n.ResourceName != "kafka-cluster":
		return "The only valid name for the CLUSTER resource is kafka-cluster"
	case n.ResourceName == "":
		return "Invalid empty resource name"
	case !strings.Contains(n.Principal, ":"):
		return "Could not parse principal from `" + n.Principal + "` (no colon is present separating the principal type from the principal name)"
	case n.Host == "":
		return "Host pattern cannot be null or empty"
	case n.ResourceType.String() == "UNKNOWN":
		return "Invalid resourceType UNKNOWN"
	case n.Operation.String() == "UNKNOWN":
		return "Invalid operation UNKNOWN"
	}
	return ""
}
