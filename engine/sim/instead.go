package sim

import "strings"

// insteads are other settings than those that permit a breach, by how Breach.Setting begins.
var insteads = [...][2]string{
	{"acks=", "acks=all"},
	{"enable.auto.commit=true", "auto.commit.interval.ms=100 max.poll.records=1"}, // it commits when it polls
	{"enable.auto.commit=false", "commit=after"},
	{"commit after", "max.poll.records=1"},
	{"commit before", "commit=after"},
	{"unclean.leader.election.enable=", "unclean.leader.election.enable=false"},
	{"enable.idempotence=", "enable.idempotence=true"},
	{"min.insync.replicas=", "min.insync.replicas=2"},
	{"auto.offset.reset=latest", "auto.offset.reset=earliest"},
}

// SaferSettings gives settings, as compare set takes them, with which there may be no breach that
// setting permits; empty when there are none to try.
func SaferSettings(setting string) string {
	for _, i := range insteads {
		if strings.HasPrefix(setting, i[0]) {
			return i[1]
		}
	}
	return ""
}
