package room

import (
	"strings"

	"partita/engine/protocol"
	"partita/engine/script"
	"partita/engine/sim"
)

// WireBase is the first session of a client that speaks in commands instead of packets: a
// Kafka client that came over TCP. The room knows nothing of it but its number, so the
// number is all that such a session costs.
const WireBase Session = sim.WireBase

// OpenWire begins the session of a client that speaks in commands. Its replies go to
// OnWire; its members of groups show the address and the client id that they join with.
func (r *Room) OpenWire() Session {
	r.wires++
	return WireBase + r.wires
}

// CloseWire ends such a session. As in Kafka its members stay until they leave or time out.
func (r *Room) CloseWire(now protocol.Time, id Session) {
	r.Submit(now, 0, id, 0, &protocol.Disconnect{})
}

// submit gives the world a command of a client from outside, and writes it down.
func (r *Room) submit(broker int32, from Session, tok protocol.Token, cmd protocol.Command) {
	if r.due(); r.config.Recorder != nil {
		r.config.Recorder.Command(broker, from, tok, cmd)
	}
	r.world.SubmitTo(broker, from, tok, cmd)
}

// Submit applies a command of a client that speaks in commands, at one broker (0 for
// whichever is right). What it answers at once has gone to OnWire on return.
func (r *Room) Submit(now protocol.Time, broker int32, from Session, tok protocol.Token, cmd protocol.Command) {
	r.Advance(now, packetMost)
	if what := script.Asks(cmd); what != "" {
		if who, ok := strings.CutPrefix(r.world.Engine().Principal(from), "User:"); ok {
			r.world.Tell(sim.Say("{0}: {1}", who, what))
		}
	}
	r.submit(broker, from, tok, cmd)
}
