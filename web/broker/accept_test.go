package broker

import (
	"io"
	"net"
	"syscall"
	"testing"
	"testing/synctest"
	"time"

	"github.com/twmb/franz-go/pkg/kmsg"

	"partita/engine/kafka/protocol"
	"partita/web/live/host"
)

// failing is a listener whose Accept returns each of the given errors before every connection.
type failing struct {
	net.Listener
	errors []error
	conns  chan net.Conn
	failed int
}

func (l *failing) Accept() (net.Conn, error) {
	if l.failed < len(l.errors) {
		l.failed++
		return nil, l.errors[l.failed-1]
	}
	l.failed = 0
	if c, ok := <-l.conns; ok {
		return c, nil
	}
	return nil, net.ErrClosed
}

// TestAcceptGoesOn checks that the server keeps accepting connections after errors such as "too many open files".
func TestAcceptGoesOn(t *testing.T) {
	s, _ := pipes(t)
	l := &failing{errors: []error{syscall.EMFILE, syscall.ENFILE, syscall.ECONNABORTED, io.ErrUnexpectedEOF}, conns: make(chan net.Conn)}
	done := make(chan struct{})
	go func() { s.accept(l, protocol.FirstBroker); close(done) }()
	for range 3 {
		ours, theirs := net.Pipe()
		select {
		case l.conns <- theirs:
		case <-done:
			t.Fatal("the accept loop stopped after a temporary error")
		}
		ours.SetDeadline(time.Now().Add(testTimeout))
		roundTrip(&raw{t: t, Conn: ours}, kmsg.NewPtrApiVersionsRequest(), kmsg.NewPtrApiVersionsResponse())
		ours.Close()
	}
	close(l.conns)
	waitForEnd(t, "a closed listener", done)
}

// versions sends an ApiVersions request, which needs no authentication, and reads the response.
func versions(r *raw) {
	roundTrip(r, kmsg.NewPtrApiVersionsRequest(), kmsg.NewPtrApiVersionsResponse())
}

// TestSilentConnections checks that thousands of connections that send nothing do not block other clients, with or
// without passwords. The server soon closes the silent connections.
func TestSilentConnections(t *testing.T) {
	for name, config := range map[string]Config{"open": {}, "with passwords": {Users: map[string]string{"main": "secret"}}} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				limits := host.Usual
				limits.Connections, limits.AddressConnections, limits.FirstRequest = 20, 10, time.Second
				s, _ := pipesWith(t, limits, config)
				const many = 2000
				gone := make(chan struct{}, many)
				for range many {
					_, ended := pipe(t, s)
					go func() { <-ended; gone <- struct{}{} }()
				}
				for range many - maxPendingConns {
					waitForEnd(t, "one of too many connections that say nothing", gone)
				}
				r, _ := pipe(t, s)
				versions(r)
				for range maxPendingConns {
					waitForEnd(t, "a silent connection", gone)
				}
				versions(r)
			})
		})
	}
}

// TestLoginTakesTooLong checks that the server closes a connection that sends requests but does not authenticate
// in time.
func TestLoginTakesTooLong(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		limits := host.Usual
		limits.Login = 200 * time.Millisecond
		s, _ := pipesWith(t, limits, Config{Users: map[string]string{"main": "secret"}})
		r, ended := pipe(t, s)
		for {
			select {
			case <-ended:
				return
			case <-time.After(10 * time.Millisecond):
			}
			if _, err := r.Write(bytesOf(kmsg.NewPtrApiVersionsRequest(), 1)); err != nil {
				waitForEnd(t, "a connection that was closed", ended)
				return
			}
			r.readResponse(1, kmsg.NewPtrApiVersionsResponse())
		}
	})
}

// TestManyConnections checks that at the connection limit the server rejects a new connection if all others are
// active. A new connection can take the slot of a closed or idle connection.
func TestManyConnections(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		limits := host.Usual
		limits.AddressConnections = 2
		s, _ := pipesWith(t, limits, Config{})
		first, firstEnded := pipe(t, s)
		second, secondEnded := pipe(t, s)
		versions(first)
		versions(second)
		third, ended := pipe(t, s)
		third.Write(bytesOf(kmsg.NewPtrApiVersionsRequest(), 1))
		waitForEnd(t, "one connection too many", ended)
		versions(second)
		first.Close()
		waitForEnd(t, "a connection that was closed", firstEnded)
		time.Sleep(minIdleTime) // the second connection stays idle during this time
		third, _ = pipe(t, s)
		versions(third)

		time.Sleep(minIdleTime)
		fourth, _ := pipe(t, s)
		versions(fourth)
		waitForEnd(t, "the connection that was quiet for longest", secondEnded)
		versions(third)
	})
}
