package kafka

import (
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"log/slog"
	"net"
	"strconv"
	"sync"
	"syscall"

	"partita/engine/protocol"
	"partita/web/host"
)

// DefaultAddr is where the first broker listens unless told otherwise.
const DefaultAddr = "127.0.0.1:9092"

// Config is what a Server is made from.
type Config struct {
	Addr string       // host:port of the first broker; the others follow. Port 0: any free ones
	Room string       // the room that clients come to; empty: the main room
	Log  *slog.Logger // nil: nothing is logged

	// Advertised is where clients are told to find the brokers, host:port: the first, and the
	// others at the ports after it, or one for each. Empty: at the address that a client has
	// come to, which is wrong behind a forwarder, a container's ports or a proxy.
	Advertised []string

	// Users are names and passwords for SASL PLAIN and SCRAM. Nil: clients do not
	// authenticate, and come to Room; then the address must be of this machine only, unless
	// Open. A user comes to the room of its name, up to a slash.
	Users map[string]string
	Super []string // those of them who are presenters
	Open  bool
	TLS   *tls.Config // nil: connections are not encrypted
}

// Server lets Kafka clients into a room.
type Server struct {
	rooms      *host.Rooms
	room       string
	addr       string
	log        *slog.Logger
	listeners  []net.Listener // by broker, from protocol.FirstBroker
	memory     *memory
	limits     limits
	users      *users // nil: clients do not authenticate
	accounts   *users // users, or who has credentials that nobody asks for
	secrets    map[string]string
	super      map[string]bool // users
	open       bool
	advertise  []string
	outside    []endpoint // Config.Advertised, by broker; nil: there is none
	tls        *tls.Config
	sessions   fetchSessions
	guesses    *host.Guesses
	complaints host.LogLimiter
	serving    sync.WaitGroup
	closing    chan struct{} // closed when the server stops
	trying     chan struct{} // holds one while a call has a copy of its room

	mu        sync.Mutex
	conns     map[*conn]struct{}
	strangers []*conn // those who have not been let in, the oldest first
}

// New makes a server that does not listen yet.
func New(rooms *host.Rooms, config Config) *Server {
	budgets := rooms.Limits()
	s := &Server{
		rooms: rooms, room: config.Room, addr: config.Addr, log: config.Log,
		listeners: make([]net.Listener, rooms.Brokers()),
		secrets:   config.Users, super: map[string]bool{}, open: config.Open, advertise: config.Advertised, tls: config.TLS,
		memory: newMemory(int(budgets.RequestMemory)), guesses: rooms.Guesses(),
		accounts: &users{scram: map[string]map[scramMechanism]*scramSecret{}}, limits: usual, conns: map[*conn]struct{}{}, closing: make(chan struct{}),
		trying: make(chan struct{}, 1),
	}
	for _, user := range config.Super {
		s.super[user] = true
	}
	if s.addr == "" {
		s.addr = DefaultAddr
	}
	if s.room == "" {
		s.room = host.MainCode
	}
	if s.log == nil {
		s.log = slog.New(slog.DiscardHandler)
	}
	rooms.OpenWith(OpenAll)
	return s
}

// Listen opens a port for each broker. Its error tells a person what to do; nothing is
// open then.
func (s *Server) Listen() error {
	name, port, err := net.SplitHostPort(s.addr)
	first, numErr := strconv.Atoi(port)
	if err != nil || numErr != nil {
		return fmt.Errorf("cannot listen for Kafka clients on %s: an address is host:port, like %s", s.addr, DefaultAddr)
	}
	if s.outside, err = endpoints(s.advertise, len(s.listeners)); err != nil {
		return err
	}
	if s.secrets != nil {
		if s.users, err = newUsers(s.secrets); err != nil {
			return err
		}
		s.accounts = s.users
	} else if !s.open && !Alone(s.addr) {
		return fmt.Errorf("Kafka clients of other machines would come in at %s without a password: name users with --kafka-users, or let everybody in with --kafka-open", s.addr)
	}
	for i := range s.listeners {
		at := first
		if first > 0 {
			at += i
		}
		addr := net.JoinHostPort(name, strconv.Itoa(at))
		if s.listeners[i], err = net.Listen("tcp", addr); err == nil {
			continue
		}
		for _, open := range s.listeners[:i] {
			open.Close()
		}
		if errors.Is(err, syscall.EADDRINUSE) {
			return fmt.Errorf("Kafka clients cannot come in: %w; stop what listens there, or choose another port with --kafka", err)
		}
		return fmt.Errorf("Kafka clients cannot come in: %w; choose another address with --kafka", err)
	}
	return nil
}

// Alone tells whether only this machine reaches an address.
func Alone(addr string) bool {
	name, _, _ := net.SplitHostPort(addr)
	ip := net.ParseIP(name)
	return name == "localhost" || ip != nil && ip.IsLoopback()
}

// Addr is where the first broker listens: a client's bootstrap server. Listen comes first.
func (s *Server) Addr() string { return s.listeners[0].Addr().String() }

// Serve takes connections until Close.
func (s *Server) Serve() {
	for i, l := range s.listeners {
		if s.tls != nil {
			l = tls.NewListener(l, s.tls)
		}
		s.serving.Go(func() { s.accept(l, protocol.FirstBroker+int32(i)) })
	}
}

// Close stops listening, ends every connection and waits for them, or until ctx is done.
func (s *Server) Close(ctx context.Context) error {
	for _, l := range s.listeners {
		if l != nil {
			l.Close()
		}
	}
	s.mu.Lock()
	if !s.stopped() {
		close(s.closing)
	}
	for c := range s.conns {
		go c.end() // with TLS it says goodbye, which may take seconds
	}
	s.mu.Unlock()
	done := make(chan struct{})
	go func() { s.serving.Wait(); close(done) }()
	select {
	case <-done:
		return nil
	case <-ctx.Done():
		return ctx.Err()
	}
}
