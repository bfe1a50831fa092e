package broker

import (
	"github.com/twmb/franz-go/pkg/kmsg"

	"partita/engine/kafka/protocol"
)

// DeleteGroups is served in versions 0 to 3. v1 adds no fields, and v2 uses the flexible encoding. v3 adds an
// error message, which Kafka sets only for streams groups.
func init() { on(42, 0, 3, deleteGroups) }

func deleteGroups(c *call, q *kmsg.DeleteGroupsRequest, a *kmsg.DeleteGroupsResponse) {
	names := dedupe(q.Groups, itself)
	r := c.apply(&protocol.DeleteGroups{Groups: names})
	var codes []protocol.Code
	if body, ok := r.Body.(*protocol.DeleteGroupsReply); ok {
		codes = body.Codes
	}
	for i, name := range names {
		a.Groups = append(a.Groups, kmsg.DeleteGroupsResponseGroup{Group: name, ErrorCode: codeAt(codes, i, r.Code)})
	}
}
