package limit

import (
	"errors"
	"log/slog"
	"net/netip"
	"runtime"
	"slices"
	"strings"
	"time"

	"partita/engine/room"
)

// Budgets holds the limits on guests. Presenters have separate budgets of the same size for rooms, connections,
// seats and script lines, so participants cannot lock them out.
type Budgets struct {
	// RequestMemory is the memory limit for all requests that are arriving or waiting for their response, in bytes.
	// See Account.
	RequestMemory int64
	// AnswerMemory is the memory limit for all large responses that are being built or are not yet read, in bytes.
	// HTTP responses have a quarter of it, and sockets and Kafka clients have the rest. See Answers.
	AnswerMemory int64

	// Processors is the number of CPUs that all rooms together can use. It covers simulated clients, frames and
	// the verification of students' solutions. 0 means half of the available CPUs. A room that needs more than its
	// share falls behind the wall clock.
	Processors int
	// Proofs is the maximum number of students' solutions that the server verifies at the same time.
	Proofs int
	// Lines is the number of script lines per second that one address can run, and RoomLines is the number for one
	// room. A burst can use the allowance of LineBurst seconds at once. Lines over the limit are not run.
	Lines, RoomLines int
	// GuestLines is the number of script lines per second that one participant's browser can run. Participants use
	// these lines to send records. A burst can use the allowance of GuestBurst seconds at once.
	GuestLines int
	// WrongPassword is the delay after the first wrong password for a user from one address. The delay doubles
	// with each further wrong password, up to MaxWrongPasswordDelay. See LoginThrottle for the exceptions.
	WrongPassword, MaxWrongPasswordDelay time.Duration

	// Rooms is the maximum number of open rooms, including the main room. AddressRooms is the maximum number of
	// open rooms created from one IP address. A whole school can share one address.
	Rooms, AddressRooms int
	// Connections is the maximum number of open WebSocket and Kafka client connections together.
	// AddressConnections is the maximum for one address.
	Connections, AddressConnections int
	// PageConnections is the maximum number of HTTP connections for pages and JSON, and AddressPageConnections is
	// the maximum for one address. A browser keeps up to six connections open for a while. See PendingConns.
	PageConnections, AddressPageConnections int
	// AddressSeats is the maximum number of consumer tabs that one IP address can have in one room.
	AddressSeats int
	// FirstRequest is the timeout for a connection's first request, and Login is the timeout for its
	// authentication. The server closes the connection when either expires.
	FirstRequest, Login time.Duration
}

// Usual holds the default budgets. They are sized for a class of 200 on a machine with two CPUs and 4 GB of memory.
var Usual = Budgets{
	RequestMemory: 256 << 20,
	AnswerMemory:  128 << 20,

	Proofs:                2,
	Lines:                 50,
	RoomLines:             200,
	GuestLines:            2,
	WrongPassword:         250 * time.Millisecond,
	MaxWrongPasswordDelay: 30 * time.Second,

	Rooms:                  64,
	AddressRooms:           32,
	Connections:            4000,
	AddressConnections:     1000,
	PageConnections:        4000,
	AddressPageConnections: 2000,
	AddressSeats:           200,
	FirstRequest:           10 * time.Second,
	Login:                  30 * time.Second,
}

// Errors for guests that exceed a limit on connections, rooms or consumer tabs.
var (
	ErrFull    = errors.New("this server has too many open connections. Try again later")
	ErrCrowd   = errors.New("your address has too many open connections. Close some tabs or clients")
	ErrTooMany = errors.New("this server has too many open rooms. A room closes half an hour after the last person leaves it")
	ErrRooms   = errors.New("your address has too many open rooms. Use one of them, or wait until one closes")
	ErrSeats   = errors.New("all seats for your network address are taken: close a seat, or wait until one is free")
)

// IsTemporary reports whether err is a refusal after which the guest can try again later.
func IsTemporary(err error) bool {
	refusals := []error{ErrFull, ErrCrowd, ErrTooMany, ErrRooms, ErrSeats, ErrMemory, ErrNoise}
	return slices.ContainsFunc(refusals, func(refusal error) bool { return errors.Is(err, refusal) })
}

// Door holds the budgets of one server. It is safe for concurrent use.
type Door struct {
	Connections     *Places       // WebSocket and Kafka client connections
	Reserve         *Places       // further connections for guests that a closed door admits
	Rooms           *Places       // open rooms, without the main room
	PageConnections *PendingConns // HTTP connections
	Answers         *Answers      // unread responses of sockets and Kafka clients
	Processors      *Queue        // CPU time of rooms and of verifying students' solutions
	// Limits how many solutions are verified at once, because each verification holds a simulation in memory.
	Proofs *Queue

	budgets  Budgets
	memory   memory
	handlers *Queue // HTTP handlers
	// Slots for slow HTTP handlers, which keep running while the next queued request starts.
	overdue *Places
	pages   *Answers // unread HTTP responses

	addressLines, browserLines rates
	refusalLog
}

// New returns a door with the given budgets. It writes warnings to log.
func New(b Budgets, log *slog.Logger) *Door {
	cpus := runtime.GOMAXPROCS(0)
	if b.Processors <= 0 {
		b.Processors = cpus / 2
	}
	d := &Door{
		Answers: newAnswers(b.AnswerMemory - b.AnswerMemory/4), pages: newAnswers(b.AnswerMemory / 4),
		Processors: NewQueue(b.Processors), Proofs: NewQueue(b.Proofs), handlers: NewQueue(cpus),
		budgets: b, refusalLog: refusalLog{log: log},
	}
	d.memory = memory{door: d, limit: b.RequestMemory, accounts: map[*Account]struct{}{}}
	d.Connections = &Places{door: d, limit: b.Connections, addressLimit: b.AddressConnections, full: ConnectionsLimit, crowd: AddressConnectionsLimit, errFull: ErrFull, errCrowd: ErrCrowd}
	d.Reserve = &Places{door: d, limit: b.Connections / 4, addressLimit: b.AddressConnections,
		full: Limit{"reserved connections", ConnectionsLimit.Option}, crowd: Limit{"reserved connections of one address", AddressConnectionsLimit.Option}, errFull: ErrFull, errCrowd: ErrCrowd}
	d.Rooms = &Places{door: d, limit: b.Rooms - 1, addressLimit: b.AddressRooms, full: RoomsLimit, crowd: AddressRoomsLimit, errFull: ErrTooMany, errCrowd: ErrRooms}
	d.overdue = &Places{door: d, limit: maxOverdue, addressLimit: maxOverdue / 4, full: Limit{Kind: "slow requests"}, crowd: Limit{Kind: "slow requests of one address"}, errFull: ErrFull, errCrowd: ErrCrowd}
	d.PageConnections = d.NewPendingConns(b.PageConnections, b.AddressPageConnections)
	d.PageConnections.full, d.PageConnections.crowd = PageConnectionsLimit, AddressPageConnectionsLimit
	return d
}

// NewSeats returns the limiter for the consumer tabs of one room. It allows Budgets.AddressSeats tabs for each
// address.
func (d *Door) NewSeats() *Places {
	return &Places{door: d, limit: d.budgets.Connections, addressLimit: d.budgets.AddressSeats, full: Limit{Kind: "seats"}, crowd: Limit{Kind: "seats of one address"}, errFull: ErrFull, errCrowd: ErrSeats}
}

// Guest identifies the sender of a request. The zero Guest is the server itself.
type Guest struct {
	// Address is the IP address. For IPv6 it is the /64 network, because one machine can use all addresses of such
	// a network.
	Address string
	// Person is a browser id or a Kafka user name. All senders at one address that have neither count as one
	// person. A guest can get any number of browser ids. So the people at an address split that address's budget,
	// and more ids do not enlarge it.
	Person string
	// Presenter is true for a sender that has shown the presenters' key or is a Kafka super user.
	Presenter bool
	// Trusted is true for a sender with full rights: a presenter, or any user of a local-only server.
	Trusted bool
}

// GuestOf returns the guest for a visitor of a room.
func GuestOf(who *room.Visitor) Guest {
	return Guest{
		Address: addressKey(who.Host), Person: who.Browser,
		Presenter: who.Standing == room.Presenter, Trusted: who.Standing == room.Presenter || who.Standing == room.Owner,
	}
}

// atAddress returns a map key for the address and role of g. All guests with the same address and role have the
// same key.
func (g Guest) atAddress() Guest { return Guest{Address: g.Address, Presenter: g.Presenter} }

// addressKey returns the Guest.Address for an IP address. The input can start with a slash, as in Kafka's host
// format.
func addressKey(address string) string {
	address = strings.TrimPrefix(address, "/")
	if !strings.Contains(address, ":") {
		return address
	}
	if ip, err := netip.ParseAddr(address); err == nil && ip.Unmap().Is6() {
		network, _ := ip.WithZone("").Prefix(64)
		return network.String()
	}
	return address
}
