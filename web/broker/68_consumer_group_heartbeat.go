package broker

import (
	"errors"
	"fmt"
	"regexp/syntax"
	"strings"

	"github.com/twmb/franz-go/pkg/kmsg"

	"partita/engine/base/lists"
	"partita/engine/cluster"
	"partita/engine/kafka/protocol"
)

// ConsumerGroupHeartbeat is served in versions 0 and 1 (KIP-848). In v1 the client generates its member id and can
// subscribe with a regular expression.
func init() { on(68, 0, 1, consumerGroupHeartbeat) }

func consumerGroupHeartbeat(c *call, q *kmsg.ConsumerGroupHeartbeatRequest, a *kmsg.ConsumerGroupHeartbeatResponse) {
	switch { // the engine knows no versions, and cannot tell an empty string from null
	case c.version >= 1 && q.MemberID == "":
		a.ErrorCode, a.ErrorMessage = int16(protocol.InvalidRequest), orNull("MemberId can't be empty.")
		return
	case q.InstanceID != nil && *q.InstanceID == "":
		a.ErrorCode, a.ErrorMessage = int16(protocol.InvalidRequest), orNull("InstanceId can't be empty.")
		return
	}
	cmd := &protocol.ConsumerGroupHeartbeat{
		Group: q.Group, Member: q.MemberID, Epoch: q.MemberEpoch, Instance: text(q.InstanceID), Rack: text(q.RackID),
		ClientID: c.clientID, Host: c.from, RebalanceTimeoutMs: q.RebalanceTimeoutMillis,
		Subscribed: q.SubscribedTopicNames != nil, Topics: q.SubscribedTopicNames,
		Matching: q.SubscribedTopicRegex != nil, Regex: text(q.SubscribedTopicRegex), Assignor: text(q.ServerAssignor), Owns: q.Topics != nil,
	}
	for i := range q.Topics {
		t := &q.Topics[i]
		cmd.Owned = append(cmd.Owned, protocol.OwnedTopic{Topic: topicOf(c.cluster, t.TopicID), Partitions: lists.Convert[protocol.Partition](t.Partitions)})
	}
	r := c.apply(cmd)
	if a.ErrorCode, a.ErrorMessage = int16(r.Code), orNull(r.Reason); r.Reason == "" {
		a.ErrorMessage = orNull(c.heartbeatErrorMessage(q, r.Code))
	}
	body, ok := r.Body.(*protocol.ConsumerGroupHeartbeatReply)
	if !ok || r.Code != protocol.None {
		return
	}
	a.MemberID, a.MemberEpoch, a.HeartbeatIntervalMillis = orNull(body.Member), body.Epoch, body.HeartbeatIntervalMs
	if body.Assigned {
		a.Assignment = &kmsg.ConsumerGroupHeartbeatResponseAssignment{}
		for i := range body.Assignment {
			t := &body.Assignment[i]
			a.Assignment.Topics = append(a.Assignment.Topics, kmsg.ConsumerGroupHeartbeatResponseAssignmentTopic{
				TopicID: protocol.TopicUUIDIn(c.cluster, t.Topic), Partitions: lists.Convert[int32](t.Partitions)})
		}
	}
}

// heartbeatErrorMessage returns Kafka's message for an error that the engine does not explain, or "".
func (c *call) heartbeatErrorMessage(q *kmsg.ConsumerGroupHeartbeatRequest, code protocol.Code) string {
	if code == protocol.InvalidRegularExpression {
		var wrong *syntax.Error // Go's error texts are the same as those of RE2 and RE2/J
		if _, err := syntax.Parse(text(q.SubscribedTopicRegex), syntax.Perl); errors.As(err, &wrong) {
			return "SubscribedTopicRegex `" + text(q.SubscribedTopicRegex) + "` is not a valid regular expression: " + string(wrong.Code) + "."
		}
	}
	return c.memberErrorMessage("consumer", q.Group, q.MemberID, text(q.InstanceID), q.MemberEpoch, code)
}

// memberErrorMessage returns Kafka's message for an unknown group, or for an unknown or fenced member. kind is
// "consumer" or "share".
func (c *call) memberErrorMessage(kind, group, member, instance string, epoch int32, code protocol.Code) (why string) {
	switch code {
	case protocol.GroupIDNotFound:
		if epoch < 0 {
			return c.groupNotFoundMessage("Group", group, kind)
		}
		return c.groupNotFoundMessage(strings.ToUpper(kind[:1])+kind[1:]+" group", group, kind)
	case protocol.UnreleasedInstanceID, protocol.FencedInstanceID:
		owner := ""
		c.withEngine(func(e *cluster.Engine) { _, owner = e.MemberIDsOf(group, "", instance) })
		if why = "Static member " + member + " with instance id " + instance; code == protocol.FencedInstanceID {
			return why + " was fenced by member " + owner + "."
		}
		return why + " cannot join the group because the instance id is owned by " + owner + " member."
	case protocol.UnknownMemberID:
		if instance != "" {
			return "Instance id " + instance + " is unknown."
		}
		return "Member " + member + " is not a member of group " + group + "."
	case protocol.FencedMemberEpoch:
		c.withEngine(func(e *cluster.Engine) {
			g, _ := e.Group(group)
			for _, m := range e.Members(g.ID, nil) {
				if m.Name == member {
					than, but := "smaller", ""
					if epoch > m.Epoch {
						than = "greater"
					} else if kind == "share" {
						but = fmt.Sprintf(", and it does not match the previous member epoch (%d)", m.Previous)
					}
					why = fmt.Sprintf("The %s group member has a %s member epoch (%d) than the one known by the group coordinator (%d)%s. The member must abandon all its partitions and rejoin.",
						kind, than, epoch, m.Epoch, but)
				}
			}
		})
	}
	return why
}
