package script

import (
	"strings"

	"partita/engine/protocol"
	"partita/engine/sim"
)

// Who may do what in a room that others come to. Presenters may do everything. Participants
// look, take a seat and send records; what that means stands here: for lines and for Kafka
// clients. What they and Kafka's tools may ask the cluster stands in protocol/about.go.

// Lines by their first words: those of participants, and those that are for presenters only.
const (
	participantsLines = " digest expect help send show why "
	presentersLines   = " acl advance broker clear cluster compare consumer elect fails fork goal group link member metric next other pause" +
		" play producer promise quota reassign records seat seek settle share skew speed step topic trace undo user well "
)

// Asks says what a presenter asks a cluster for, as the beginning of a line that does the same, or
// else by Kafka's name of the request. It is empty for what participants may ask, and for what no client can.
func Asks(cmd protocol.Command) string {
	switch c := cmd.(type) {
	case *protocol.CreateTopic:
		return "topic create " + c.Name
	case *protocol.DeleteTopic:
		return "topic delete " + c.Name
	case *protocol.CreatePartitions:
		return "topic partitions " + c.Name + " " + itoa(int64(c.Count))
	case *protocol.AlterConfig:
		return "topic config " + c.Topic
	case *protocol.DeleteRecords:
		return "records delete"
	case *protocol.DeleteGroups:
		return "group delete " + strings.Join(c.Groups, " ")
	case *protocol.DeleteShareOffsets:
		return "group forget " + c.Group
	case *protocol.OffsetDelete:
		return "group forget " + c.Group
	case *protocol.AlterGroupConfig:
		return "group config " + c.Group
	case *protocol.AlterBrokerConfig:
		return "broker config"
	case *protocol.AlterQuotas:
		return "quota"
	case *protocol.CreateACLs:
		return "acl allow"
	case *protocol.DeleteACLs:
		return "acl remove"
	case *protocol.ElectLeaders:
		return "elect"
	case *protocol.AlterReassignments:
		return "reassign"
	}
	if f := protocol.About(cmd); !f.Participants && f.Right.Operation != "" {
		return f.Name
	}
	return ""
}

// ParticipantsRules are lines that let Kafka clients do the same where access rules hold and
// only what a rule allows may be done. Presenters are the brokers' super.users. As in Kafka, who may Read
// a group may speak for every member of it, and so may take tabs out of theirs; tabs may not (package
// room).
const ParticipantsRules = `acl allow * Read topic:*
acl allow * Write topic:*
acl allow * DescribeConfigs topic:*
acl allow * Read group:*
acl allow * DescribeConfigs group:*
acl allow * Write transactional-id:*
acl allow * IdempotentWrite cluster
acl allow * Describe cluster
acl allow * DescribeConfigs cluster`

// ForPresenters is why a participant may not do something, and who may.
var ForPresenters = sim.Say("only presenters can do this: participants can look, take a seat and send records. Whoever runs the server has the link that makes you a presenter")

// permit sees to it that a participant's line does no more than it may, and gives what ends
// that.
func (r *Runner) permit() (end func()) {
	r.World.Permit = func(cmd protocol.Command) bool {
		if !protocol.About(cmd).Participants {
			r.fail(ForPresenters)
		}
		return r.err == nil
	}
	return func() { r.World.Permit = nil }
}

// mayWrite tells whether whoever has written a line may send records, and fails if not.
func (r *Runner) mayWrite() bool {
	if r.Muted != "" {
		r.fail(r.Muted)
	}
	return r.err == nil
}

// permitted tells whether whoever has written a line may run it, and fails if not.
func (r *Runner) permitted(l *Line) bool {
	if r.Participant && !strings.Contains(participantsLines, " "+l.Words[0]+" ") {
		r.fail(ForPresenters)
	}
	return r.err == nil
}
