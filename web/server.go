// Package web is the HTTP server. It serves the pages, the live rooms and the JSON API on one address.
package web

import (
	"cmp"
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"io/fs"
	"log/slog"
	"net"
	"net/http"
	"net/netip"
	"net/url"
	"strings"
	"syscall"
	"time"

	"partita/engine/kafka/protocol"
	"partita/web/live/host"
	"partita/web/live/socket"
	"partita/web/realkafka"
)

// shutdownTimeout is how long Close waits for connections to end.
const shutdownTimeout = 5 * time.Second

// DefaultAddr is the default listen address.
const DefaultAddr = "127.0.0.1:8080"

// Config holds the options for New.
type Config struct {
	Addr string       // host:port; empty means DefaultAddr; port 0 picks a free port
	Log  *slog.Logger // nil disables logging

	Brokers  int                    // number of brokers in each live room; 0 means 1
	Settings []protocol.ConfigEntry // broker settings, with Kafka's names
	Scripts  map[string]string      // start scripts of the rooms; see host.Config.Scripts
	Limits   *host.Limits           // nil means host.Usual
	Bare     bool                   // see host.Config.Bare

	Cluster *realkafka.Room // the rebalance demo on a real cluster, or nil; Close stops it

	Lessons fs.FS // folder of own lessons (engine/course/lesson), which come before the built-in lessons; may be nil

	Reach        Reach
	PresenterKey string      // secret in the presenter's link; empty generates a new key
	TLS          *tls.Config // nil means plain HTTP
}

// Server serves the pages, the live rooms and the JSON API on one listener.
type Server struct {
	addr   string
	log    *slog.Logger
	reach  *reach
	public *url.URL
	secure bool // whether the server uses TLS

	presenters *presenters
	rooms      *host.Rooms
	sockets    *socket.Sockets
	cluster    *realkafka.Room // the rebalance demo on a real cluster, or nil
	lessons    lessons
	http       *http.Server
	listener   net.Listener
}

// New returns a server that does not listen yet. Its main room is already running, so call Close if you never call
// Serve.
func New(config Config) (*Server, error) {
	s := &Server{addr: config.Addr, log: config.Log, lessons: lessons{folder: config.Lessons}}
	if s.addr == "" {
		s.addr = DefaultAddr
	}
	if s.log == nil {
		s.log = slog.New(slog.DiscardHandler)
	}
	s.reach, s.public, s.secure = newReach(&config.Reach, s.addr), config.Reach.Public, config.TLS != nil
	var err error
	if s.presenters, err = newPresenters(config.PresenterKey, s.reach.isLocalOnly()); err != nil {
		return nil, err
	}
	if s.rooms, err = host.NewRoomsOf(host.Config{Log: s.log, Brokers: config.Brokers, Settings: config.Settings, Limits: config.Limits, Lessons: config.Lessons, Scripts: config.Scripts, Bare: config.Bare}); err != nil {
		return nil, err
	}
	s.reach.refused, s.reach.warn = s.rooms.Door().CountRefusal, func(text string) { s.log.Warn(text) }
	for _, warning := range config.Reach.startupWarnings() {
		s.log.Warn(warning)
	}
	s.sockets = socket.New(s.rooms, s.reach.origin, s.visitor)
	if s.cluster = config.Cluster; s.cluster != nil {
		s.sockets.Add(realkafka.Code, s.cluster)
	}
	s.http = s.rooms.Door().NewHTTPServer(s.Handler())
	s.http.TLSConfig = config.TLS
	return s, nil
}

// Listen opens the listen address. Its error messages tell the user how to fix the problem.
func (s *Server) Listen() error {
	listener, err := net.Listen("tcp", s.addr)
	switch {
	case errors.Is(err, syscall.EADDRINUSE):
		return fmt.Errorf("%s is in use. Stop the program that listens there, or choose another address with --addr", s.addr)
	case errors.Is(err, syscall.EACCES):
		return fmt.Errorf("this user is not allowed to listen on %s. Choose a port above 1023 with --addr", s.addr)
	case err != nil:
		return fmt.Errorf("cannot listen on %s (an address is host:port, like %s): %w", s.addr, DefaultAddr, err)
	}
	s.listener = s.rooms.Door().Listen(listener, s.reach.trusts)
	return nil
}

// Addr returns the listen address. Call Listen first.
func (s *Server) Addr() string { return s.listener.Addr().String() }

// URL returns the URL of the start page, without a trailing slash. Call Listen first.
func (s *Server) URL() string {
	if s.public != nil {
		return s.reach.origin + s.reach.base
	}
	host, port, _ := net.SplitHostPort(s.listener.Addr().String())
	if ip := net.ParseIP(host); ip != nil && (ip.IsUnspecified() || ip.IsLoopback() && strings.HasPrefix(s.addr, "localhost")) {
		host = "localhost"
	}
	if s.secure {
		return "https://" + net.JoinHostPort(host, port)
	}
	return "http://" + net.JoinHostPort(host, port)
}

// OthersURL returns the URL at which other machines in the local network reach the server. It returns "" unless
// the server listens on all interfaces and has no public URL. Call Listen first.
func (s *Server) OthersURL() string {
	if s.public != nil || !s.reach.bound.IsUnspecified() {
		return ""
	}
	addresses, _ := net.InterfaceAddrs()
	for _, a := range addresses {
		if ip, err := netip.ParsePrefix(a.String()); err == nil && ip.Addr().Is4() && ip.Addr().IsPrivate() {
			_, port, _ := net.SplitHostPort(s.Addr())
			scheme, _, _ := strings.Cut(s.URL(), "://")
			return scheme + "://" + net.JoinHostPort(ip.Addr().String(), port)
		}
	}
	return ""
}

// lanURLFor returns the server's URL in the local network (OthersURL) if the request was sent to the local URL.
// Other machines cannot open the local URL. For other requests it returns "".
func (s *Server) lanURLFor(r *http.Request) string {
	if others := s.OthersURL(); others != "" && strings.HasSuffix(s.URL(), "://"+r.Host) {
		return others
	}
	return ""
}

// addressFor returns the server URL that the visitor can open on another device.
func (s *Server) addressFor(r *http.Request) string {
	if others := s.lanURLFor(r); others != "" || s.public != nil {
		return cmp.Or(others, s.URL())
	}
	scheme, _, _ := strings.Cut(s.URL(), "://")
	return scheme + "://" + r.Host // the Host header was already checked against the allowed hosts
}

// Rooms returns the live rooms, so that other listeners can connect their clients to them.
func (s *Server) Rooms() *host.Rooms { return s.rooms }

// Serve handles requests until ctx is done, then shuts down gracefully.
func (s *Server) Serve(ctx context.Context) error {
	failed := make(chan error, 1)
	go func() {
		if s.secure {
			failed <- s.http.ServeTLS(s.listener, "", "")
			return
		}
		failed <- s.http.Serve(s.listener)
	}()
	select {
	case err := <-failed:
		return errors.Join(err, s.Close())
	case <-ctx.Done():
		return s.Close()
	}
}

// Close stops the rooms, closes their WebSockets and waits for running requests. It waits at most shutdownTimeout,
// because a frozen tab never responds to the close message.
func (s *Server) Close() error {
	ctx, cancel := context.WithTimeout(context.Background(), shutdownTimeout)
	defer cancel()
	if s.cluster != nil {
		s.cluster.Stop()
	}
	// Shutdown comes before Wait, so that no socket opens during the wait.
	err := errors.Join(s.rooms.Stop(ctx), s.http.Shutdown(ctx), s.sockets.Wait(ctx))
	if errors.Is(err, context.DeadlineExceeded) {
		s.log.Warn("some connections were cut, because they did not end in time")
		return s.http.Close()
	}
	return err
}
