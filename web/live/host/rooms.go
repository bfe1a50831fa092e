package host

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"log/slog"
	"maps"
	"math/rand/v2"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"partita/engine/cluster"
	"partita/engine/course/lesson"
	"partita/engine/explain/frame"
	"partita/engine/kafka/protocol"
	"partita/engine/room"
	"partita/engine/script"
	"partita/web/limit"
)

func init() { script.EnableSeatVerbs() }

// Limits for the lifetime and the codes of rooms.
const (
	// maxIdle is how long a room stays open without sessions.
	maxIdle = 30 * time.Minute
	// idleCheck is how often a room checks whether it is idle.
	idleCheck = time.Minute
	// maxCodeLength is the maximum length of a room's code, in characters.
	maxCodeLength = 32
)

// MainCode is the code of the main room, which always exists.
const MainCode = "main"

// TabsGroup is the consumer group that the consumers in browser tabs join. TabsTopic is the topic that they read.
const (
	TabsGroup = room.TabsGroup
	TabsTopic = room.TabsTopic
)

// onlyRules is the broker setting that denies access by default: Kafka clients can do only what an ACL allows.
// With this setting, every room starts with ACLs for participants.
var onlyRules = protocol.ConfigEntry{Name: "allow.everyone.if.no.acl.found", Value: "false"}

// WrongScript is the error for a room's initial script that fails.
type WrongScript struct {
	Room string // the room's code; empty for the default script of all rooms
	*room.WrongLine
}

func (w *WrongScript) Error() string {
	return fmt.Sprintf("the script with which room %s begins: %v", w.Room, w.WrongLine)
}

// initialScript returns the configured script that sets up a room before its first visitor arrives, or "".
func (rs *Rooms) initialScript(code string) string {
	if script, ok := rs.scripts[code]; ok {
		return script
	}
	return rs.scripts[""]
}

// checkScripts runs each configured initial script in a temporary room, so that errors are found at startup. It
// returns a *WrongScript if a script fails.
func (rs *Rooms) checkScripts() error {
	for _, code := range slices.Sorted(maps.Keys(rs.scripts)) {
		name := code
		if name == "" {
			name = "any" // find a room code that uses the default script
			for rs.scripts[name] != "" {
				name += "-"
			}
		}
		_, err := newHost(name, rs)
		var wrong *room.WrongLine
		if errors.As(err, &wrong) {
			return &WrongScript{code, wrong}
		} else if err != nil {
			return err
		}
	}
	return nil
}

// startScript returns the script lines that the server runs first in every live room. If access is denied by
// default, these lines create the participants' ACLs. A bare room has no ACLs, like a new Kafka cluster.
func (rs *Rooms) startScript() string {
	if !rs.bare && slices.Contains(rs.config, onlyRules) {
		return script.ParticipantsRules
	}
	return ""
}

// ErrCode is the error for an invalid room code.
var ErrCode = errors.New("a room's code has 1 to 32 characters: letters, digits and hyphens")

// Rooms is the registry of all live rooms of a server.
type Rooms struct {
	log     *slog.Logger
	brokers int // number of brokers in each room
	config  []protocol.ConfigEntry
	bare    bool // see Config.Bare
	limits  Limits
	scripts map[string]string // initial scripts, by room code; see Config.Scripts
	lessons fs.FS             // the own and the built-in lessons

	door *limit.Door

	held   atomic.Int64   // memory use of all rooms, in bytes
	opened atomic.Int64   // number of open rooms
	wait   sync.WaitGroup // counts the rooms that have neither ended nor got stuck

	sample sync.Mutex // guards the field fresh
	// Rooms that the method Picture uses for previews, keyed by their initial script.
	fresh map[string]*Host

	opener atomic.Pointer[func(batches []byte) []byte]

	mu        sync.Mutex
	hosts     map[string]*Host
	restarted map[string]string // why a presenter has restarted a room, by its code, until it opens again
	stuck     []*Host           // the rooms that were set aside, until their work ends
	stopped   bool
}

// Config holds the options for NewRoomsOf.
type Config struct {
	Log      *slog.Logger
	Brokers  int                    // brokers in each room, 1 to cluster.MaxBrokers; 0 means 1
	Settings []protocol.ConfigEntry // broker settings, added to the defaults of live rooms
	Limits   *Limits                // nil means Usual
	Bare     bool                   // rooms begin as a new Kafka cluster does; see room.Config.Bare
	// Scripts maps a room code to the script that sets up the room. The key "" holds the script for all other
	// rooms. The script runs again whenever the room is created again.
	Scripts map[string]string
	Lessons fs.FS // own lessons, which classes get before the built-in lessons; may be nil
}

// NewRooms creates the registry with the default configuration, and opens the main room. Each room has one broker.
func NewRooms(log *slog.Logger) (*Rooms, error) { return NewRoomsOf(Config{Log: log}) }

// NewRoomsOf creates the registry with the given configuration, and opens the main room.
func NewRoomsOf(config Config) (*Rooms, error) {
	rs := &Rooms{
		log: config.Log, brokers: min(max(config.Brokers, 1), cluster.MaxBrokers), hosts: map[string]*Host{}, restarted: map[string]string{},
		config: config.Settings, bare: config.Bare, limits: Usual, lessons: lesson.WithBuilt(config.Lessons), scripts: config.Scripts, fresh: map[string]*Host{},
	}
	if config.Limits != nil {
		rs.limits = *config.Limits
	}
	rs.door = limit.New(rs.limits.Budgets, rs.log)
	if err := rs.checkScripts(); err != nil {
		return nil, err
	}
	_, err := rs.Visit(MainCode)
	return rs, err
}

// Limits returns the server's limits.
func (rs *Rooms) Limits() *Limits { return &rs.limits }

// Door returns the admission control for these rooms. It enforces the limits on guests for all ports.
func (rs *Rooms) Door() *limit.Door { return rs.door }

// OpenWith sets the function that decompresses record batches for viewers and consumer tabs, which have no codecs
// of their own. If the function cannot decompress the batches, it returns them unchanged.
func (rs *Rooms) OpenWith(open func(batches []byte) []byte) { rs.opener.Store(&open) }

func (rs *Rooms) open(batches []byte) []byte {
	if open := rs.opener.Load(); open != nil {
		return (*open)(batches)
	}
	return batches
}

// Brokers returns the number of brokers in each room.
func (rs *Rooms) Brokers() int { return rs.brokers }

// ParseCode validates a room code and returns it in lower case. The error is ErrCode.
func ParseCode(text string) (string, error) {
	const letters = "abcdefghijklmnopqrstuvwxyz" + "ABCDEFGHIJKLMNOPQRSTUVWXYZ"
	if text == "" || len(text) > maxCodeLength || strings.Trim(text, letters+"0123456789-") != "" {
		return "", ErrCode
	}
	return strings.ToLower(text), nil
}

// Visit returns the room with the given code, and creates it if it does not exist. The error is ErrCode,
// limit.ErrTooMany or ErrStopping.
func (rs *Rooms) Visit(code string) (*Host, error) { return rs.VisitBy(&room.Visitor{}, code) }

// VisitBy is like Visit, but a new room also counts against Limits.AddressRooms for the visitor's address. Above
// that limit it returns limit.ErrRooms.
func (rs *Rooms) VisitBy(who *room.Visitor, code string) (*Host, error) {
	code, err := ParseCode(code)
	if err != nil {
		return nil, err
	}
	rs.mu.Lock()
	defer rs.mu.Unlock()
	if rs.stopped {
		return nil, ErrStopping
	}
	if h := rs.hosts[code]; h != nil {
		return h, nil
	}
	leave := func() {}
	if code != MainCode {
		if leave, err = rs.door.Rooms.Acquire(limit.GuestOf(who)); err != nil {
			return nil, err
		}
	}
	h, err := newHost(code, rs)
	if err != nil {
		leave()
		return nil, err
	}
	h.leave = leave
	if why := rs.restarted[code]; why != "" {
		delete(rs.restarted, code)
		h.room.Announce(why)
	}
	rs.hosts[code] = h
	rs.opened.Store(int64(len(rs.hosts)))
	h.open()
	return h, nil
}

// Picture passes a frame of a whole room to the callback. If the room is not open, the frame shows the room's
// initial state, and the room stays closed. For a presenter, it replaces a room that is stuck. Picture returns the same
// errors as VisitBy.
func (rs *Rooms) Picture(who *room.Visitor, code string, cells uint16, look func(f *frame.Frame)) error {
	code, err := ParseCode(code)
	if err != nil {
		return err
	}
	if h := rs.lookUp(code); h != nil {
		rs.replaceStuck(who, h)
	}
	if h, ok := rs.Find(code); ok {
		return h.Picture(cells, look)
	}
	rs.mu.Lock()
	stopped := rs.stopped
	rs.mu.Unlock()
	switch {
	case stopped:
		return ErrStopping
	case !rs.door.Rooms.HasFree(limit.GuestOf(who)):
		rs.door.RefuseAt(limit.RoomsLimit)
		return limit.ErrTooMany
	}
	rs.sample.Lock()
	defer rs.sample.Unlock()
	fresh := rs.fresh[rs.initialScript(code)]
	if fresh == nil {
		if fresh, err = newHost(code, rs); err != nil {
			return err
		}
		rs.fresh[rs.initialScript(code)] = fresh
	}
	f := *fresh.room.Picture(cells, "")
	f.Room, f.Time = code, time.Now().UnixMilli()
	look(&f)
	return nil
}

// Find returns a room only if it is open. The main room is always open.
func (rs *Rooms) Find(code string) (*Host, bool) {
	h := rs.lookUp(code)
	if h == nil && strings.ToLower(code) == MainCode {
		h, _ = rs.Visit(code)
	}
	return h, h != nil
}

func (rs *Rooms) lookUp(code string) *Host {
	rs.mu.Lock()
	defer rs.mu.Unlock()
	return rs.hosts[strings.ToLower(code)]
}

// unregister removes a room from the registry, unless it is already removed.
func (rs *Rooms) unregister(h *Host) {
	rs.mu.Lock()
	defer rs.mu.Unlock()
	if rs.hosts[h.code] == h {
		rs.remove(h)
	}
}

// remove removes a room from the registry. The caller must hold rs.mu.
func (rs *Rooms) remove(h *Host) {
	delete(rs.hosts, h.code)
	h.leave()
	rs.opened.Store(int64(len(rs.hosts)))
}

// Stop ends every room and waits until the rooms have ended or ctx is done.
func (rs *Rooms) Stop(ctx context.Context) error {
	rs.mu.Lock()
	rs.stopped = true
	open := make([]*Host, 0, len(rs.hosts))
	for _, h := range rs.hosts {
		open = append(open, h)
	}
	rs.mu.Unlock()
	// The WaitGroup is local, because Stop can be called again while a room is still stopping.
	var ends sync.WaitGroup
	for _, h := range open {
		ends.Go(func() { h.stop(ErrStopping) })
	}
	done := make(chan struct{})
	// Wait in a goroutine, so that a busy room cannot block Stop after ctx is done.
	go func() {
		ends.Wait()
		rs.wait.Wait()
		close(done)
	}()
	select {
	case <-done:
		return nil
	case <-ctx.Done():
		return ctx.Err()
	}
}

// seed returns a random seed for a new room. In a live room the seed affects only the member ids.
func (rs *Rooms) seed() uint64 { return rand.Uint64() }
