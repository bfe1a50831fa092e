package host

import (
	"strings"
	"time"

	"partita/engine/cluster"
	"partita/engine/kafka/protocol"
	"partita/engine/room"
	"partita/engine/sim"
	"partita/web/limit"
)

// Client is the transport side of a Kafka client's session. Such a session exchanges engine commands instead of
// packets. The methods are called with the room locked, so they must not block and must not call the Host.
type Client interface {
	// Reply delivers the reply to one command. The reply is valid only during the call, but the client can keep
	// its Body.
	Reply(reply *protocol.Reply)
	// Disturbed is called when the set of frozen clients or of network faults changes. The argument is true if at
	// least one client is frozen or has faults.
	Disturbed(any bool)
	// End is called when the room has closed the session, with the reason. See Peer.End.
	End(why error)
}

// wire holds the host's state for the session of a Kafka client.
type wire struct {
	Client
	who    room.Visitor
	person *person // nil for a presenter, and before the client has sent its client id
}

// Commands lets a Client submit commands and read the cluster while the room is locked. See Host.At.
type Commands struct {
	host    *Host
	session room.Session
	now     protocol.Time
}

// Engine returns the room's cluster for reading. Use Submit to change it.
func (d Commands) Engine() *cluster.Engine { return d.host.room.World().Engine() }

// Submit applies a command at a broker, unless the room's rules refuse it. If the reply is immediate, Client.Reply
// is called before Submit returns.
func (d Commands) Submit(broker int32, tok protocol.Token, cmd protocol.Command) {
	if w := d.host.wires[d.session]; w != nil && w.who.Standing != room.Presenter {
		if code, reason := d.host.admitCommand(w, cmd); code != protocol.None {
			w.Reply(&protocol.Reply{To: d.session, Token: tok, Code: code, Reason: reason, Offset: -1, At: -1})
			return
		}
	}
	d.host.room.Submit(d.now, broker, d.session, tok, cmd)
}

// DecideFault returns the simulated network fault for a request of this session. If the parameter answer is true,
// it returns the fault for the response instead. See sim.World.DecideFault.
func (d Commands) DecideFault(member string, broker int32, request string, answer bool) sim.PacketFault {
	return d.host.room.DecideFault(d.session, member, broker, request, answer)
}

// IsPlaceholder reports whether a Kafka client can replace the named topic. See room.Room.IsPlaceholder.
func (d Commands) IsPlaceholder(topic string) bool { return d.host.room.IsPlaceholder(topic) }

// DropPlaceholder deletes the room's placeholder topic, if the room still has it.
func (d Commands) DropPlaceholder() { d.host.room.DropPlaceholder() }

// Join opens a session for a Kafka client.
func (h *Host) Join(c Client, who room.Visitor) (s room.Session, err error) {
	err = h.do(func(r *room.Room) {
		if s = r.OpenWire(); s == room.WireBase+1 {
			close(h.connected)
		}
		h.wires[s], h.touched = &wire{Client: c, who: who}, true
		h.sessions.Store(s, &session{end: c.End})
		c.Disturbed(r.World().HasOutsideFaults())
		h.markChanged()
	})
	return s, err
}

// Part closes a session that Join opened.
func (h *Host) Part(s room.Session) {
	defer h.sessions.Delete(s)
	h.do(func(r *room.Room) {
		if w := h.wires[s]; w != nil {
			h.detachClient(w)
		}
		delete(h.wires, s)
		r.CloseWire(h.now(), s)
		h.markChanged()
	})
}

// At runs the callback with the room locked. All reads and commands in the callback happen at the same simulated
// time.
func (h *Host) At(s room.Session, work func(d Commands)) error {
	return h.do(func(*room.Room) {
		work(Commands{h, s, h.now()})
		h.version++
		h.replan()
	})
}

// AtInTurn waits for the guest's turn in the room's fair queue, and then runs the callback with the room locked,
// as At does. The parameter bytes is the size of the guest's request.
func (h *Host) AtInTurn(g limit.Guest, bytes int, s room.Session, work func(d Commands)) error {
	defer h.queue.Enter(g, bytes).Leave()
	return h.At(s, work)
}

// notifyFaults notifies every Kafka client that the set of frozen clients or of network faults has changed.
func (h *Host) notifyFaults() {
	for _, c := range h.wires {
		c.Disturbed(h.room.World().HasOutsideFaults())
	}
}

// forwardReply passes a reply of the engine to the client that sent the command. It logs a refusal by a limit,
// because many of Kafka's responses cannot carry the reason.
func (h *Host) forwardReply(reply *protocol.Reply) {
	if reply.Reason != "" && strings.Contains(reply.Reason, cluster.RaiseLimit) {
		h.rooms.door.WarnOfLimit(reply.Reason)
	}
	if c := h.wires[reply.To]; c != nil {
		c.Reply(reply)
	}
}

// replan wakes the room's goroutine, but only if work or a frame is due before the goroutine would wake up anyway.
// Commands arrive too often to wake the goroutine for each command.
func (h *Host) replan() {
	due, ok := h.room.Deadline()
	if len(h.guests) > 0 {
		frame := h.now() + protocol.Time(max(0, frameInterval-time.Since(h.lastPublished())).Milliseconds())
		if !ok || frame < due {
			due, ok = frame, true
		}
	}
	if ok && due < h.planned {
		h.planned = due
		h.wakeLoop()
	}
}
