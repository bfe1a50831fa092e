package host

import (
	"slices"
	"strconv"
	"strings"
	"time"

	"partita/engine/kafka/protocol"
	"partita/engine/room"
	"partita/web/limit"
)

// This file applies the door of a class to Kafka clients. A client opens and closes connections as it likes, so the
// door recognizes a client by its user, address and client id. Super users are exempt.

// closedToClients is the error message for a command that the closed door refuses.
const closedToClients = "The presenter has closed the door. New clients can look, but cannot send records or join groups."

// onlyConsumers is the error message for a command that takesGroupFromTabs finds.
const onlyConsumers = "The group " + TabsGroup + " is for consumers with the assignor range or cooperative-sticky, a small subscription and no transactions. Use another group id."

// maxClientTimeout is the longest session timeout and rebalance timeout of a participant's Kafka client in the
// group of the tabs, in milliseconds. Without this limit, one member could stall the class for weeks.
const maxClientTimeout = 60_000

// maxPendingMs is how long a rebalance of the tabs waits for a client that has only asked for its member id
// (KIP-394), in milliseconds. Such a client is no member yet, so a presenter cannot remove it.
const maxPendingMs = 6000

// maxClientIDBytes is the number of bytes of a client id that tell clients apart.
const maxClientIDBytes = 128

// memberKey returns the part of a client's identity that its group members store too.
func memberKey(host, clientID string) string {
	return strings.TrimPrefix(host, "/") + " " + strconv.Quote(clientID[:min(len(clientID), maxClientIDBytes)])
}

// clientKey returns the id of a Kafka client in Host.clients. The id is the memberKey, a newline and the user.
func clientKey(c *protocol.Authenticate) string {
	return memberKey(c.Host, c.ClientID) + "\n" + c.Principal
}

// admitCommand applies the room's rules to a command of a Kafka client that is not a presenter. It returns the
// error code and the message for a command that it refuses.
func (h *Host) admitCommand(w *wire, cmd protocol.Command) (code protocol.Code, reason string) {
	if h.classAdmission.keepsOut(w.person) {
		if code := refusalAtClosedDoor(cmd); code != protocol.None {
			h.rooms.door.CountRefusal("closed door")
			return code, closedToClients
		}
	}
	restricted := w.who.Standing == room.Participant
	if restricted && h.takesGroupFromTabs(cmd) {
		h.rooms.door.CountRefusal("rights")
		return protocol.GroupAuthorizationFailed, onlyConsumers
	}
	switch c := cmd.(type) {
	case *protocol.Authenticate:
		h.detachClient(w)
		if len(h.clients) > maxAbsentPeople+len(h.wires) { // One connection can send a new client id with each request.
			h.clients.forgetAbsent()
		}
		w.person = h.clients.connect(clientKey(c), limit.GuestOf(&w.who).Address, true, time.Now())
		w.person.sitDown(time.Now())
	case *protocol.Produce:
		if restricted && h.room.MutesAll() {
			return refusalAtClosedDoor(c), "A presenter does not let participants send records now."
		}
		if w.person != nil {
			h.masks.noteBatch(c.Batch, w.person.cameAt)
		}
	case *protocol.JoinGroup:
		if restricted && c.Group == TabsGroup {
			c.SessionTimeoutMs, c.RebalanceTimeoutMs = min(c.SessionTimeoutMs, maxClientTimeout), min(c.RebalanceTimeoutMs, maxClientTimeout)
			if c.Member == "" && c.Instance == "" && (c.Version == 0 || c.Version >= 4) {
				c.SessionTimeoutMs = min(c.SessionTimeoutMs, maxPendingMs)
			}
		}
	case *protocol.ConsumerGroupHeartbeat:
		if restricted && c.Group == TabsGroup {
			c.RebalanceTimeoutMs = min(c.RebalanceTimeoutMs, maxClientTimeout)
		}
	}
	return protocol.None, ""
}

// takesGroupFromTabs reports whether a command would keep tabs from joining TabsGroup, or from reading.
func (h *Host) takesGroupFromTabs(cmd protocol.Command) bool {
	var group string
	var kind protocol.GroupKind
	switch c := cmd.(type) {
	case *protocol.JoinGroup:
		isLarge := func(p protocol.JoinProtocol) bool { return len(p.Metadata) > h.room.MaxSubscription() }
		return c.Group == TabsGroup && (!room.AdmitsTabs(c) || slices.ContainsFunc(c.Protocols, isLarge))
	case *protocol.TxnOffsetCommit: // The group would read nothing until the transaction ends.
		return c.Group == TabsGroup
	case *protocol.ShareGroupHeartbeat:
		group, kind = c.Group, protocol.GroupShare
	case *protocol.AlterShareOffsets:
		group, kind = c.Group, protocol.GroupShare
	}
	if group != TabsGroup {
		return false
	}
	g, _ := h.room.World().Engine().Group(group)
	return g.Kind != kind
}

// refusalAtClosedDoor returns the error code for a newcomer's command at a closed door. It refuses the commands that
// need the permission to write, or to read a group. Kafka's clients report these codes and do not retry.
func refusalAtClosedDoor(cmd protocol.Command) protocol.Code {
	if c, ok := cmd.(*protocol.Produce); ok && c.Acks == 0 {
		return protocol.NetworkException // A producer with acks=0 notices only a closed connection.
	}
	switch right := protocol.About(cmd).Right; {
	case right.Resource == protocol.OnGroup && right.Operation == protocol.OpRead:
		return protocol.GroupAuthorizationFailed
	case right.Operation != protocol.OpWrite:
		return protocol.None
	case right.Resource == protocol.OnTopic:
		return protocol.TopicAuthorizationFailed
	case right.Resource == protocol.OnTransactionalID && right.Name != "":
		return protocol.TransactionalIDAuthorizationFailed
	}
	return protocol.None
}

// detachClient records that a session no longer belongs to its Kafka client.
func (h *Host) detachClient(w *wire) {
	if w.person != nil {
		w.person.pages--
		w.person.standUp(time.Now())
	}
	w.person, h.taught.stale = nil, true
}

// expelClients removes the group members of the given Kafka clients, maxTabsPerLock members in each turn at the lock.
func (h *Host) expelClients(clients []*person) {
	keys := map[string]bool{}
	for _, p := range clients {
		key, _, _ := strings.Cut(p.id, "\n")
		keys[key] = true
	}
	var members []room.ClientMember
	h.do(func(r *room.Room) {
		members = r.ClientMembers(func(host, clientID string) bool { return keys[memberKey(host, clientID)] })
	})
	for batch := range slices.Chunk(members, maxTabsPerLock) {
		h.do(func(r *room.Room) { r.ExpelMembers(batch) })
	}
}
