package room

import (
	"slices"
	"strings"

	"partita/engine/base/texts"
	"partita/engine/kafka/protocol"
	"partita/engine/script"
)

// A live room has no timeline. So it lists what its users do, for "Make a figure".

// action is a script line, and its time. For a tab or a real client, it is the line of a simulated consumer.
type action struct {
	at   protocol.Time
	line string
}

// maxActionBytes limits the lines of all actions together.
const maxActionBytes = 64 << 10

// maxGapMs is the longest time between two actions in a script: one hour.
const maxGapMs = 3_600_000

// actionLog holds the actions since the room's cluster began.
type actionLog struct {
	list    []action
	bytes   int
	members []externalMember
}

// externalMember is a member that is a tab or a real client.
type externalMember struct {
	id        protocol.MemberID
	name      string
	timeoutMs protocol.Time
}

func (l *actionLog) isFull() bool { return l.bytes > maxActionBytes }

// noteLine implements script.Runner.Edited for a live room.
func (r *Room) noteLine(line string) {
	if r.config.Recorder != nil {
		r.config.Recorder.Line(line)
	}
	r.actions.add(r.world.Now(), line)
}

func (l *actionLog) add(at protocol.Time, line string) {
	if l.isFull() {
		return
	}
	i := len(l.list)
	for i > 0 && l.list[i-1].at > at {
		i--
	}
	l.list, l.bytes = slices.Insert(l.list, i, action{at, line}), l.bytes+len(line)
}

// noteMember adds the action of a tab or a real client that has joined or left a group.
func (r *Room) noteMember(ev *protocol.Event) {
	l := &r.actions
	if !r.config.Live || l.isFull() {
		return
	}
	if ev.Kind == protocol.KindMemberJoined && ev.Session >= protocol.ExternalSessions {
		m := r.world.Engine().Member(ev.Group, ev.Member)
		name, isTab := r.Tab(ev.Session)
		if !isTab {
			name = m.ClientID
		}
		l.members = append(l.members, externalMember{ev.Member, name, protocol.Time(m.SessionTimeoutMs)})
		l.add(ev.At, "group add "+texts.Quote(r.world.Ledger.GroupName(ev.Group))+" "+texts.Quote(name))
	}
	i := slices.IndexFunc(l.members, func(m externalMember) bool { return m.id == ev.Member })
	if i < 0 || ev.Kind != protocol.KindMemberLeft && ev.Kind != protocol.KindMemberRemoved {
		return
	}
	if m := l.members[i]; ev.Kind == protocol.KindMemberLeft {
		l.add(ev.At, "consumer leave "+texts.Quote(m.name))
	} else {
		l.add(ev.At-m.timeoutMs, "consumer crash "+texts.Quote(m.name))
	}
	l.members = slices.Delete(l.members, i, i+1)
}

// ActionScript answers the question "actions" with a script in the form of "show script".
func (r *Room) ActionScript() (string, error) {
	if r.actions.isFull() {
		return "", texts.Refusal(texts.Say("Too much has happened in this room for one figure. Start the room again, and repeat what the figure should show."))
	}
	cluster := script.Line{Words: []string{"cluster"}, Settings: []script.Setting{{Name: "brokers", Value: itoa(int32(max(1, r.config.Cluster.Brokers)))}}}
	for _, s := range r.config.Broker {
		cluster.Settings = append(slices.DeleteFunc(cluster.Settings, func(old script.Setting) bool { return old.Name == s.Name }), script.Setting{Name: s.Name, Value: s.Value})
	}
	lines := []string{cluster.String()}
	for i, a := range r.actions.list {
		next := r.world.Now()
		if i+1 < len(r.actions.list) {
			next = r.actions.list[i+1].at
		}
		if next-r.actions.list[0].at <= warmUp {
			next = a.at // the room's own first lines
		}
		lines = append(lines, a.line, "advance "+itoa(int32(min(next-a.at, maxGapMs)))+"ms")
	}
	return strings.Join(lines, "\n"), nil
}
