package broker

import (
	"errors"
	"net"
	"time"

	"partita/web/limit"
)

const (
	// maxPendingConns limits the number of open connections that are not admitted yet. A connection is admitted
	// after it has sent data and, if required, a password. See limit.PendingConns.
	maxPendingConns = 500
	// minIdleTime is how long a connection must be idle before a new connection can take its slot.
	minIdleTime = 10 * time.Second
	// minAcceptBackoff and maxAcceptBackoff are the minimum and maximum backoff after Accept fails.
	minAcceptBackoff, maxAcceptBackoff = 5 * time.Millisecond, time.Second
)

// accept accepts connections until the listener is closed. It retries after any other error, because such errors
// are temporary: too many open files, or a client that disconnected early.
func (s *Server) accept(l net.Listener, broker int32) {
	pause := time.Duration(0)
	for {
		socket, err := l.Accept()
		switch {
		case err == nil:
			pause = 0
			s.serving.Go(func() { s.ServeConn(socket, broker) })
			continue
		case errors.Is(err, net.ErrClosed):
			return
		}
		pause = min(max(2*pause, minAcceptBackoff), maxAcceptBackoff)
		s.log.Warn("no Kafka client can come in at the moment", "why", err, "again in", pause)
		select {
		case <-time.After(pause):
		case <-s.closing:
			return
		}
	}
}

// ServeConn serves one connection to a broker until it ends.
func (s *Server) ServeConn(socket net.Conn, broker int32) {
	c := &conn{
		server: s, broker: broker, net: socket, from: address(socket.RemoteAddr()),
		gone: make(chan struct{}), signal: make(chan struct{}, 1), changed: make(chan struct{}, 1),
	}
	if !s.add(c) {
		socket.Close()
		return
	}
	c.guest, c.answers, c.stranger = c.identify(""), s.door.Answers.Track(c.end), s.strangers.Enter(c.from, c.end)
	c.account = s.door.OpenAccount(c.guest, func(why error) { c.end(); s.logClose(c, why) })
	defer s.remove(c)
	if err := c.begin(); err != nil && !errors.Is(err, errGone) {
		s.logClose(c, err)
	}
}

// logClose logs why a connection was closed. The log message is rate-limited.
func (s *Server) logClose(c *conn, why error) {
	s.door.Warn("a Kafka client's connection was closed", c.from, why)
}

func (s *Server) stopped() bool {
	select {
	case <-s.closing:
		return true
	default:
		return false
	}
}

// add registers a new connection. It returns false if the server is stopping.
func (s *Server) add(c *conn) bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.stopped() {
		return false
	}
	s.conns[c] = struct{}{}
	return true
}

func (s *Server) remove(c *conn) {
	s.mu.Lock()
	defer s.mu.Unlock()
	delete(s.conns, c)
	c.stranger.Leave()
	c.account.Close()
	if c.leave != nil {
		c.leave()
		c.leave = nil
	}
}

// admit acquires a slot for c within the server's connection limits. If no slot is free, it closes the connection
// that has been idle longest and takes that slot.
func (s *Server) admit(c *conn) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	c.stranger.Leave()
	leave, err := s.door.Connections.Acquire(c.guest)
	if err != nil {
		if quiet := s.longestIdle(c, errors.Is(err, limit.ErrCrowd)); quiet != nil {
			quiet.leave()
			quiet.leave = nil
			go quiet.end()
			leave, err = s.door.Connections.Acquire(c.guest)
		}
	}
	c.leave = leave
	return err
}

// longestIdle returns the admitted connection that has been idle longest, or nil if no connection has been idle
// for the duration minIdleTime. If the parameter same is true, it considers only connections from the same address
// as c.
func (s *Server) longestIdle(c *conn, same bool) (quiet *conn) {
	since := time.Now().Add(-minIdleTime).UnixNano()
	for other := range s.conns {
		if at := other.lastReadAt.Load(); other.leave != nil && at <= since && (!same || other.from == c.from) {
			quiet, since = other, at
		}
	}
	return quiet
}
