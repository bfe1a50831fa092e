package broker

import (
	"strings"

	"github.com/twmb/franz-go/pkg/kmsg"

	"partita/engine/kafka/protocol"
)

// ListGroups is served in versions 0 to 5. v3 uses the flexible encoding, v4 can filter by state, and v5 can
// filter by group type (KIP-848).
func init() { on(16, 0, 5, listGroups) }

func listGroups(c *call, q *kmsg.ListGroupsRequest, a *kmsg.ListGroupsResponse) {
	r := c.apply(&protocol.ListGroups{States: q.StatesFilter, Types: q.TypesFilter})
	a.ErrorCode = int16(r.Code)
	body, ok := r.Body.(*protocol.ListGroupsReply)
	if !ok {
		return
	}
	for i := range body.Groups {
		g := &body.Groups[i]
		a.Groups = append(a.Groups, kmsg.ListGroupsResponseGroup{Group: g.Group, ProtocolType: g.ProtocolType, GroupState: g.State, GroupType: strings.ToLower(g.Type)})
	}
}
