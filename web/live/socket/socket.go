package socket

import (
	"errors"
	"net"
	"sync"
	"time"

	"github.com/gorilla/websocket"

	"partita/web/limit"
	"partita/web/live/host"
)

// Errors with which the server closes a socket. The client gets the text as the close reason.
var (
	errSlow = errors.New("this tab reads too slowly: more than 1 MiB was waiting for it")
	errText = errors.New("packets must be binary")
	errBusy = errors.New("the server has no memory for this answer, because other clients read slowly. Try again later")

	errSilent = errors.New("this tab connected, but sent no hello")
)

// socket is the server side of one WebSocket. It implements host.Peer.
type socket struct {
	conn *websocket.Conn
	raw  net.Conn      // the underlying connection, to which the writer writes directly
	wake chan struct{} // signals the writer goroutine that data is queued
	done chan struct{} // closed when the writer goroutine has ended

	input       *limit.Socket  // reads packets within the server's budgets
	answers     *limit.Answers // the server-wide memory budget for unsent responses
	budgetShare *limit.Answer  // this socket's share of the memory budget

	mu      sync.Mutex
	out     []byte // encoded WebSocket frames that are waiting to be written
	writing int    // the number of bytes that the writer is writing now
	show    []byte // the packet with the newest picture, or nil if it has been sent
	closing bool   // a close frame is queued; nothing more is accepted
	leaving bool   // the page has sent its Goodbye request
}

var _ host.Peer = (*socket)(nil)

func newSocket(conn *websocket.Conn, d *limit.Door, guest limit.Guest) *socket {
	s := &socket{conn: conn, wake: make(chan struct{}, 1), done: make(chan struct{}), answers: d.Answers}
	s.input, s.raw = d.OpenSocket(conn.NetConn(), guest, s.interrupt, s.done)
	s.budgetShare = d.Answers.Track(func() { s.End(errSlow) })
	// Disable the library's reply to a close frame. The reader goroutine queues the reply.
	conn.SetCloseHandler(func(int, string) error { return nil })
	conn.SetPingHandler(func(data string) error {
		s.queue(websocket.PongMessage, []byte(data))
		return nil
	})
	conn.SetPongHandler(func(string) error {
		s.extendDeadline()
		return nil
	})
	return s
}

// extendDeadline extends the read deadline, because the client has shown that it is alive. A socket that is
// closing keeps its shorter deadline.
func (s *socket) extendDeadline() {
	s.mu.Lock()
	defer s.mu.Unlock()
	if !s.closing && !s.leaving {
		s.conn.SetReadDeadline(time.Now().Add(pongTimeout))
	}
}

// markLeaving records that the page is closing. The page's web worker then has goodbyeTimeout to send its last
// packets.
func (s *socket) markLeaving() {
	s.mu.Lock()
	defer s.mu.Unlock()
	if !s.closing && !s.leaving {
		s.leaving = true
		s.conn.SetReadDeadline(time.Now().Add(goodbyeTimeout))
	}
}

// Send queues a packet for the client.
func (s *socket) Send(packet []byte) { s.queue(websocket.BinaryMessage, packet) }

func (s *socket) queue(opcode byte, payload []byte) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.closing {
		return
	}
	switch {
	case len(s.out) > maxQueuedBytes:
		s.queueClose(errSlow)
		return
	case len(payload) > maxReusedBuffer && s.answers.Full():
		s.queueClose(errBusy)
		return
	}
	s.out = appendFrame(s.out, opcode, payload)
	s.budgetShare.SetSize(s.writing + len(s.out))
	s.wakeWriter()
}

// Show queues the packet of a picture. It replaces an earlier picture that has not been sent yet.
func (s *socket) Show(packet []byte) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if !s.closing {
		s.show = packet
		s.wakeWriter()
	}
}

// finishWrite releases the bytes that were just written from the memory budget.
func (s *socket) finishWrite() {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.writing = 0
	s.budgetShare.SetSize(len(s.out))
}

// End starts to close the socket, and sends the given error as the close reason.
func (s *socket) End(why error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.queueClose(why)
}

// interrupt is like End, but also ends a read that waits for the rest of a packet.
func (s *socket) interrupt(why error) {
	s.End(why)
	s.conn.SetReadDeadline(time.Now())
}

// queueClose queues the close frame, after which nothing is sent. The caller must hold s.mu.
func (s *socket) queueClose(why error) {
	if s.closing {
		return
	}
	s.closing, s.show = true, nil
	if len(s.out) > maxQueuedBytes {
		s.out = nil
	}
	code, reason := websocket.CloseNormalClosure, ""
	if why != nil {
		code, reason = closeCode(why), why.Error()
	}
	s.out = appendClose(s.out, code, reason)
	s.conn.SetReadDeadline(time.Now().Add(writeTimeout + goodbyeTimeout))
	s.wakeWriter()
}

// closeCode returns the WebSocket close code for an error. The page uses the code to decide whether to reconnect.
func closeCode(why error) int {
	switch {
	case errors.Is(why, host.ErrStopping), errors.Is(why, host.ErrIdle), errors.Is(why, host.ErrAgain), errors.Is(why, host.ErrUnseated):
		return websocket.CloseGoingAway
	case errors.Is(why, host.ErrBroken), errors.Is(why, host.ErrStuck):
		return websocket.CloseInternalServerErr
	case limit.IsTemporary(why), errors.Is(why, errSlow), errors.Is(why, errBusy), errors.Is(why, errSilent):
		return websocket.CloseTryAgainLater
	case errors.As(why, new(*limit.TooLargeError)):
		return websocket.CloseMessageTooBig
	case errors.Is(why, errText):
		return websocket.CloseUnsupportedData
	}
	return websocket.ClosePolicyViolation
}

func (s *socket) wakeWriter() {
	select {
	case s.wake <- struct{}{}:
	default:
	}
}

// write runs the socket's writer goroutine, which is the only goroutine that writes to the connection. It returns
// after it has sent a close frame, or when a write fails.
func (s *socket) write() {
	defer close(s.done)
	ping := time.NewTicker(pingInterval)
	defer ping.Stop()
	var (
		spare   []byte // the previously written buffer, kept for reuse
		header  [maxHeaderSize]byte
		parts   [3][]byte
		buffers net.Buffers // the byte slices that the next write sends
		expires time.Time   // the current write deadline
	)
	for {
		select {
		case <-s.wake:
		case <-ping.C:
			s.queue(websocket.PingMessage, nil)
		}
		s.mu.Lock()
		out, show, closing := s.out, s.show, s.closing
		s.out, s.show, s.writing = spare[:0], nil, len(out)
		s.mu.Unlock()

		buffers = parts[:0]
		if len(out) > 0 {
			buffers = append(buffers, out)
		}
		if show != nil {
			buffers = append(buffers, appendHeader(header[:0], websocket.BinaryMessage, len(show)), show)
		}
		if len(buffers) > 0 {
			// Extend the deadline only after half of it has passed, because setting a deadline costs more than a
			// small write.
			if now := time.Now(); expires.Sub(now) < writeTimeout/2 {
				expires = now.Add(writeTimeout)
				s.raw.SetWriteDeadline(expires)
			}
			if _, err := buffers.WriteTo(s.raw); err != nil {
				s.conn.Close() // makes the reader goroutine fail too
				return
			}
		}
		s.finishWrite()
		if closing {
			s.conn.SetReadDeadline(time.Now().Add(goodbyeTimeout))
			return
		}
		if spare = out; cap(spare) > maxReusedBuffer {
			spare = nil
		}
	}
}
