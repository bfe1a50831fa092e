package limit

import (
	"bytes"
	"errors"
	"io"
	"net"
	"strconv"

	"partita/engine/room"
)

// packetLimit is the maximum size of one type of packet, in bytes.
type packetLimit struct {
	participant, trusted int
	// If true, a longer packet is truncated to the limit. If false, a longer packet ends the session.
	cut bool
}

// limitOf returns the maximum size of a packet type. A type that is not listed can have 1 KiB.
func limitOf(kind byte) packetLimit {
	switch kind {
	case room.ToHello, room.ToPull: // the packet ends with the name of a user, a topic or a group
		return packetLimit{1 << 10, 1 << 10, true}
	// Allow one byte more than a room accepts, so that the room itself refuses a long question with an
	// explanation.
	case room.ToAsk:
		return packetLimit{room.MaxQuestion + 2, room.MaxQuestion + 2, true}
	case room.ToScript:
		return packetLimit{maxParticipantScript, room.MaxPacket, false}
	// A tab's consumer can list every partition of a room in one packet.
	case room.ToCommand, room.ToReport:
		return packetLimit{512 << 10, room.MaxPacket, false}
	// A participant sends a vote, or a solution of up to 16 KiB. A presenter sends the backup of a lesson.
	case room.ToClass:
		return packetLimit{17 << 10, room.MaxPacket, true}
	}
	return packetLimit{1 << 10, 1 << 10, false}
}

// maxParticipantScript is the maximum size of a participant's script, in bytes.
const maxParticipantScript = 64 << 10

// TooLargeError is the refusal of a packet or an HTTP body that is longer than its maximum.
type TooLargeError struct {
	Limit int // the maximum, in bytes
}

func (e *TooLargeError) Error() string {
	size := strconv.Itoa(e.Limit>>10) + " KiB"
	if e.Limit >= 1<<20 {
		size = strconv.Itoa(e.Limit>>20) + " MiB"
	}
	return "this request is too large: the limit is " + size
}

// ErrNoise is the refusal of a socket that floods the server with empty fragments, pings or discarded bytes.
var ErrNoise = errors.New("this tab has sent too many bytes that belong to no packet")

// Noise means received bytes that are not part of a packet. A socket can send a burst of noiseBurst such bytes,
// and then noiseRate bytes per second. The header of a packet's first WebSocket frame is not noise. That header
// has at most frameHeader bytes.
const (
	noiseBurst, noiseRate = 256 << 10, 1 << 10
	frameHeader           = 14
)

// Socket reads the packets of one WebSocket within the budgets. Only the socket's reader goroutine can use it.
type Socket struct {
	door    *Door
	guest   Guest
	account *Account
	conn    *httpConn // nil if the connection does not come from Door.Listen
	gone    <-chan struct{}
	// The buffer for small packets. Its memory is already counted in size.Connection.
	scratch []byte
}

// OpenSocket starts to count the memory of a connection that has become a WebSocket. It also returns conn without
// the door's wrapper; use that connection for writing. See OpenAccount for the callback stop. Closing the channel
// gone ends any wait for memory.
func (d *Door) OpenSocket(conn net.Conn, g Guest, stop func(why error), gone <-chan struct{}) (*Socket, net.Conn) {
	s := &Socket{door: d, guest: g, account: d.OpenAccount(g, stop), conn: unwrap(conn), gone: gone, scratch: make([]byte, 0, 512)}
	if c, ok := conn.(*httpConn); ok {
		// Unwrap the connection, because only the plain TCP connection can write several buffers in one system
		// call.
		conn = c.Conn
	}
	return s, conn
}

// Close releases the socket's memory.
func (s *Socket) Close() { s.account.Close() }

// ReadPacket reads one WebSocket message and passes it to the callback as a packet. The packet has at most the
// size that its type allows, and counts against the memory budget until the callback returns. The callback can
// keep the packet.
//
// The error is a *TooLargeError, ErrMemory, or an error from reading the message.
func (s *Socket) ReadPacket(message io.Reader, handle func(packet []byte)) error {
	defer s.account.releaseAll()
	packet, limit, cut := s.scratch[:0], cap(s.scratch), false
	for {
		n, err := message.Read(packet[len(packet):cap(packet)])
		if len(packet) == 0 && n > 0 {
			limit, cut = s.limitFor(packet[:1][0])
			s.conn.excuse(frameHeader)
		}
		packet = packet[:len(packet)+n]
		s.account.Received(n)
		// Allow extra bytes for frame headers, because a browser splits a large packet into fragments.
		s.conn.excuse(n + n/64)
		switch {
		case len(packet) > limit && cut:
			handle(packet[:limit])
			return nil // the WebSocket library discards the rest
		case len(packet) > limit:
			s.door.CountRefusal("large requests")
			return &TooLargeError{limit}
		case err == io.EOF && cap(packet) == cap(s.scratch):
			handle(bytes.Clone(packet))
			return nil
		case err == io.EOF:
			handle(packet)
			return nil
		case err != nil:
			return err
		}
		if packet, err = s.account.growIfFull(packet, limit, s.gone); err != nil {
			return err
		}
	}
}

// limitFor returns the maximum size of a packet type for this socket's guest, and whether a longer packet is cut.
func (s *Socket) limitFor(kind byte) (limit int, cut bool) {
	l := limitOf(kind)
	if s.guest.Trusted {
		return l.trusted, l.cut && l.trusted < room.MaxPacket
	}
	return l.participant, l.cut
}

// growIfFull enlarges the buffer if it has no free capacity. It first reserves the added bytes in the account. The
// capacity grows to at most limit+1, which is enough to detect a longer input. The account must hold only the
// bytes of this buffer.
func (a *Account) growIfFull(buffer []byte, limit int, gone <-chan struct{}) ([]byte, error) {
	if len(buffer) < cap(buffer) {
		return buffer, nil
	}
	size := min(max(512, 4*cap(buffer)), limit+1)
	if err := a.Claim(max(0, size-int(a.held.Load())), gone); err != nil {
		return nil, err
	}
	return append(make([]byte, 0, size), buffer...), nil
}
