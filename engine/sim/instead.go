package sim

import "strings"

// saferSettingsByPrefix maps a prefix of Breach.Setting to settings that may prevent the breach.
var saferSettingsByPrefix = [...][2]string{
	{"acks=", "acks=all"},
	{"enable.auto.commit=true", "auto.commit.interval.ms=100 max.poll.records=1"}, // auto-commit happens only in poll
	{"enable.auto.commit=false", "commit=after"},
	{"commit after", "max.poll.records=1"},
	{"commit before", "commit=after"},
	{"unclean.leader.election.enable=", "unclean.leader.election.enable=false"},
	{"enable.idempotence=", "enable.idempotence=true"},
	{"min.insync.replicas=", "min.insync.replicas=2"},
	{"auto.offset.reset=latest", "auto.offset.reset=earliest"},
}

// SaferSettings returns settings that may prevent the breach that setting allows, in the syntax of the command
// "compare set". It returns "" if it has no suggestion.
func SaferSettings(setting string) string {
	for _, i := range saferSettingsByPrefix {
		if strings.HasPrefix(setting, i[0]) {
			return i[1]
		}
	}
	return ""
}
