package watch

import (
	"slices"

	"partita/engine/protocol"
	"partita/engine/room"
)

// As in simulated rooms (engine/room/tab.go), a tab may send commands only for group members that it created. Only
// the cluster knows the members of a real group, so a tab may use only the member ids that the coordinator
// returned to that tab. A tab that reconnects to a different server must join the group again.

// tab is the state of a consumer in a browser tab. The state is kept when the tab reconnects with a new session.
type tab struct {
	key      string // identifies the tab after a reconnect; if empty, it cannot resume
	members  []string
	instance string // the tab's group.instance.id
}

// Limits on the state that is kept for tabs.
const (
	tabsMost   = 2 * seatsMost
	joinedMost = 64 // member ids per tab; the newest are kept
)

// tabOf returns the tab with the given key, and creates it if necessary. The caller holds mu.
func (r *Room) tabOf(key string) *tab {
	if i := slices.IndexFunc(r.tabs, func(t *tab) bool { return key != "" && t.key == key }); i >= 0 {
		return r.tabs[i]
	}
	if len(r.tabs) >= tabsMost {
		if i := slices.IndexFunc(r.tabs, func(t *tab) bool { return !r.isOpen(t) }); i >= 0 {
			r.tabs = slices.Delete(r.tabs, i, i+1)
		}
	}
	t := &tab{key: key}
	r.tabs = append(r.tabs, t)
	return t
}

// isOpen reports whether a tab has a session. The caller holds mu.
func (r *Room) isOpen(t *tab) bool {
	for _, s := range r.sessions {
		if s.tab == t {
			return true
		}
	}
	return false
}

// refusal returns the Kafka error code with which to reject a tab's command, or protocol.None if the command is
// allowed. The caller holds mu.
func (r *Room) refusal(t *tab, cmd protocol.Command) protocol.Code {
	_, list, known := room.Speaks(cmd)
	if !known {
		return protocol.ClusterAuthorizationFailed
	}
	for _, as := range list {
		others := as.Instance != t.instance && slices.ContainsFunc(r.tabs, func(o *tab) bool { return o != t && o.instance == as.Instance })
		switch {
		case as.Member != "" && !slices.Contains(t.members, as.Member):
			return protocol.UnknownMemberID
		// In a shared group, the instance id could belong to a real application.
		case as.Instance != "" && r.config.Seats.Shared:
			return protocol.GroupAuthorizationFailed
		case as.Instance != "" && others:
			return protocol.FencedInstanceID
		}
	}
	if c, ok := cmd.(*protocol.OffsetCommit); ok && c.Member == "" && c.Instance == "" {
		return protocol.GroupAuthorizationFailed
	}
	return protocol.None
}

// recordMemberID stores the member id from a JoinGroup or ConsumerGroupHeartbeat response, so that the tab may use
// the id in later commands.
func (r *Room) recordMemberID(t *tab, cmd protocol.Command, reply *protocol.Reply) {
	member, instance := "", ""
	switch body := reply.Body.(type) {
	case *protocol.JoinGroupReply:
		member, instance = body.Member, cmd.(*protocol.JoinGroup).Instance
	case *protocol.ConsumerGroupHeartbeatReply:
		member, instance = body.Member, cmd.(*protocol.ConsumerGroupHeartbeat).Instance
	}
	if member == "" || reply.Code != protocol.None && reply.Code != protocol.MemberIDRequired {
		return
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	if !slices.Contains(t.members, member) {
		t.members = append(t.members, member)
		t.members = t.members[max(0, len(t.members)-joinedMost):]
	}
	t.instance = instance
}
