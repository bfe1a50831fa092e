package script

import (
	"strings"

	"partita/engine/base/texts"
	"partita/engine/kafka/protocol"
)

// This file defines the permissions in a shared room, for script lines and for Kafka clients. Presenters may do
// everything. Participants may read, join as a consumer and send records. engine/kafka/protocol/command_properties.go defines which
// requests participants may send, directly or through Kafka's tools.

// These lists classify script lines by their first word. Participants may run the lines in the first list. Only
// presenters may run the lines in the second list.
const (
	participantsLines = " digest expect help send show why "
	presentersLines   = " acl advance broker clear cluster compare consumer elect fails fork goal group link member metric next oncall other pause" +
		" picture play producer promise quota reassign records room seat seek settle share skew speed step story terminal topic trace undo user well what "
)

// PresenterAction names the action of a request that only presenters may send. The name is the beginning of the
// equivalent script line, or else Kafka's name for the request. It returns "" if participants may send the
// request, or if no client can send it.
func PresenterAction(cmd protocol.Command) string {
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

// ParticipantsRules is a script that creates the ACLs for participants' Kafka clients, in a cluster that denies by
// default. Presenters are the brokers' super.users. As in Kafka, a client with Read on a group can act for any
// member, so it can remove a tab from its group. Tabs cannot do that (see package room).
const ParticipantsRules = `acl allow * Read topic:*
acl allow * Write topic:*
acl allow * DescribeConfigs topic:*
acl allow * Read group:*
acl allow * DescribeConfigs group:*
acl allow * Write transactional-id:*
acl allow * IdempotentWrite cluster
acl allow * Describe cluster
acl allow * DescribeConfigs cluster`

// ForPresenters is the error text for a participant who tries something that only presenters may do.
var ForPresenters = texts.Say("Only presenters can do this. Participants can look, take a seat and send records. Ask the server's operator for the presenter link.")

// restrictCommands makes the world reject the commands that participants may not send. It returns a function that
// removes the restriction.
func (r *Runner) restrictCommands() (end func()) {
	r.World.Permit = func(cmd protocol.Command) bool {
		if !protocol.About(cmd).Participants {
			r.Fail(ForPresenters)
		}
		return r.err == nil
	}
	return func() { r.World.Permit = nil }
}

// MayWrite fails the line if its author is muted. It reports whether the line is still free of errors.
func (r *Runner) MayWrite() bool {
	if r.Muted != "" {
		r.Fail(r.Muted)
	}
	return r.err == nil
}

// permitted fails the line if its author is not allowed to run it. It reports whether the line is still free of
// errors.
func (r *Runner) permitted(l *Line) bool {
	if r.Participant && !strings.Contains(participantsLines, " "+l.Words[0]+" ") {
		r.Fail(ForPresenters)
	}
	return r.err == nil
}
