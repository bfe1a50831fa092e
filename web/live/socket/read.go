package socket

import (
	"errors"
	"time"

	"github.com/gorilla/websocket"

	"partita/engine/room"
	"partita/web/limit"
)

// read runs the socket's reader goroutine. It opens a session, passes incoming packets to the room, and closes the
// session when the socket ends.
func (s *socket) read(l *Sockets, code string, who room.Visitor) {
	s.extendDeadline()
	rooms, guest := l.rooms, limit.GuestOf(&who)
	var (
		h       Room
		session room.Session
		err     error
	)
	leave, refusal := rooms.AcquireConnection(&who, code)
	if refusal == nil {
		defer leave()
		h, session, refusal = s.openSession(l, code, who)
	}
	if refusal != nil {
		// A refused socket waits for the client's close frame. Until then it counts as an HTTP connection.
		defer rooms.Door().PageConnections.Enter(who.Host, func() { s.conn.Close() }).Leave()
		s.End(refusal)
		err = s.readPackets(nil)
	} else {
		silent := time.AfterFunc(rooms.Limits().FirstRequest, func() { s.End(errSilent) })
		err = s.readPackets(func(packet []byte) error {
			silent.Stop()
			if other, ok := h.(*otherRoom); ok {
				defer other.queue.Enter(guest, len(packet)).Leave()
			}
			return h.Receive(session, packet)
		})
		silent.Stop()
		h.Close(session, s.closedCleanly(err))
	}
	s.input.Close()
	if errors.Is(err, limit.ErrNoise) {
		s.End(err)
	}
	var goodbye *websocket.CloseError
	if !errors.As(err, &goodbye) && !s.isClosing() {
		s.conn.Close() // the connection failed, so no close frame can be sent
	}
	s.End(nil) // answer the client's close frame and stop the writer
	<-s.done
	s.conn.Close()
	s.mu.Lock()
	defer s.mu.Unlock()
	s.budgetShare.SetSize(0)
}

// openSession opens a session in the room with the given code. It tries twice, so that a room that has just closed
// is created again.
func (s *socket) openSession(l *Sockets, code string, who room.Visitor) (h Room, session room.Session, err error) {
	if other := l.others[code]; other != nil {
		session, err = other.Open(s, who)
		return other, session, err
	}
	for range 2 {
		if h, err = l.rooms.VisitBy(&who, code); err != nil {
			return nil, 0, err
		}
		if session, err = h.Open(s, who); err == nil {
			return h, session, nil
		}
	}
	return nil, 0, err
}

// readPackets passes each packet to the function receive until the socket ends, and returns the read error. If
// that function returns an error, the socket starts to close. After that, packets are discarded until the client's
// close frame arrives.
func (s *socket) readPackets(receive func(packet []byte) error) error {
	handle := func(packet []byte) {
		if err := receive(packet); err != nil {
			s.End(err)
		}
	}
	for {
		kind, message, err := s.conn.NextReader()
		if err != nil {
			return err
		}
		s.extendDeadline()
		if s.isClosing() {
			continue
		}
		if kind != websocket.BinaryMessage {
			s.End(errText)
			continue
		}
		switch err := s.input.ReadPacket(message, handle); {
		case err == nil:
		case errors.Is(err, limit.ErrMemory), errors.As(err, new(*limit.TooLargeError)):
			s.End(err)
		default:
			return err
		}
	}
}

func (s *socket) isClosing() bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.closing
}

// closedCleanly reports whether the client ended the session on purpose. That is true after a Goodbye request, and
// for three close codes: 1001 (the user left the page), 1000 (the page called close() with a code) and 1005
// (close() without a code). Any other end is treated as a crash of the client.
func (s *socket) closedCleanly(err error) bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	return !s.closing && (s.leaving || websocket.IsCloseError(err, websocket.CloseNormalClosure, websocket.CloseGoingAway, websocket.CloseNoStatusReceived))
}
