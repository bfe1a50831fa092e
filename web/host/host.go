package host

import (
	"errors"
	"fmt"
	"log/slog"
	"runtime/debug"
	"sync"
	"time"

	"partita/engine/protocol"
	"partita/engine/record"
	"partita/engine/room"
	"partita/engine/scene"
	"partita/engine/sim"
)

// Peer is a transport's end of one session. Its methods are called with the room locked,
// so they must not block and must not call the Host.
type Peer interface {
	// Send queues a packet. It is lent for the call.
	Send(packet []byte)
	// Show queues a frame in the place of one that was not sent yet: a slow viewer gets
	// the newest picture, never a longer queue. The packet is shared and never changes.
	Show(packet []byte)
	// End is the last call: the room has closed the session and says why. It may come
	// again after the peer's own Close.
	End(why error)
}

// Why a room ends a session.
var (
	ErrStopping  = errors.New("the server is stopping")
	ErrBroken    = errors.New("this room broke down because of a mistake in Partita, and was closed; it is made anew for the next visitor")
	ErrForgotten = errors.New("there is no recording of this room: its memory was needed for what happens there now")
	ErrIdle      = errors.New("this room was closed because nobody was in it")
)

// Bounds of a room's work.
const (
	// sliceMost is how much work a room does in one turn before its lock is let go, and
	// lookMost before somebody looks at it: steps of its world, and records.
	sliceMost, lookMost = 2000, 500
	// frameInterval is the shortest time between two frames.
	frameInterval = 33 * time.Millisecond
	// stillInterval is the time between two frames while only clocks move.
	stillInterval = 250 * time.Millisecond
	// nearDeadline is how soon something is due in a room that counts as moving.
	nearDeadline = 100 // ms
)

// Host is one live room.
type Host struct {
	code    string
	cluster string
	leave   func() // gives its place among the rooms back
	rooms   *Rooms
	log     *slog.Logger
	start   time.Time     // the monotonic clock's zero
	zero    protocol.Time // Unix milliseconds at start
	wake    chan struct{}
	quit    chan struct{} // closed when the room has ended

	mu     sync.Mutex
	room   *room.Room
	ended  error // nil while the room is open
	guests map[room.Session]*guest
	wires  map[room.Session]Client
	used   time.Time // when somebody last was here

	visited  bool                // somebody was here
	touched  bool                // somebody has taken part: the room is not as new any more
	lines    map[bool]*allowance // of script; those of presenters are true
	unpacked allowance           // bytes of records

	effort effort     // the goroutine's
	weighs time.Time  // when the room is weighed again, see weigh
	holds  int64      // bytes, when it was last
	record record.Run // what has happened here, to take home

	planned protocol.Time // when the goroutine will look again at what is due

	version   uint64 // counts changes that a viewer should see soon
	published time.Time
	shown     int64               // frames so far
	frames    map[viewport][]byte // of the round of publishing that is on
	packer    packer

	taught taught // a lesson for all
}

// guest is one session as the host knows it.
type guest struct {
	peer  Peer
	waits bool     // a frame was asked for and not given
	view  viewport // of the last pull
	seen  uint64   // the version of its last frame

	unpacks bool   // frames
	last    uint64 // id of its last frame, if that was packed
}

// viewport is what a viewer asked to see. Viewers that ask the same share a frame.
type viewport struct {
	cells uint16
	topic string
}

// newHost makes a room that runs until it ends.
func newHost(code string, rooms *Rooms) (*Host, error) {
	start := time.Now()
	h := &Host{
		code: code, rooms: rooms, log: rooms.log.With("room", code),
		start: start, zero: protocol.Time(start.UnixMilli()), used: start,
		wake: make(chan struct{}, 1), quit: make(chan struct{}),
		guests: map[room.Session]*guest{}, wires: map[room.Session]Client{}, frames: map[viewport][]byte{}, version: 1,
		lines: map[bool]*allowance{false: {}, true: {}},
	}
	config := room.Config{
		Code: code, Recorder: &h.record, Seed: rooms.seed(), Start: h.zero, Script: rooms.startScript(),
		Broker: append(rooms.retention(), rooms.config...), Cluster: sim.Cluster{Brokers: rooms.brokers}, Open: h.unpack, Name: PlainName, Same: SameName,
		Topics: rooms.limits.Topics, Partitions: rooms.limits.Partitions, Memory: Memory,
		Buffer: rooms.limits.RoomMemory / 2 / sim.MaxProducers,
	}
	begin := room.NewLive
	if script := rooms.prepared(code); script != "" {
		begin = func(config room.Config) (*room.Room, error) { return room.NewPrepared(config, script) }
	}
	made, err := begin(config)
	if err != nil {
		return nil, fmt.Errorf("making room %s: %w", code, err)
	}
	h.room, h.cluster = made, made.Cluster()
	made.OnWire, made.OnFrozen = h.answer, h.disturbed
	return h, nil
}

// now is the room's time: Unix milliseconds that never go back.
func (h *Host) now() protocol.Time {
	return h.zero + protocol.Time(time.Since(h.start).Milliseconds())
}

// Code is the room's name.
func (h *Host) Code() string { return h.code }

// Cluster names the room's cluster: see room.Room.Cluster.
func (h *Host) Cluster() string { return h.cluster }

// Open begins the session of a visitor. The error says why the room takes nobody.
func (h *Host) Open(peer Peer, who room.Visitor) (s room.Session, err error) {
	err = h.do(func(r *room.Room) {
		s = r.Open(who)
		h.guests[s], h.visited = &guest{peer: peer}, true
		h.stir()
	})
	return s, err
}

// Receive takes one packet of a session. The error says why the session must end: the
// packet was broken, or the room has ended.
func (h *Host) Receive(s room.Session, packet []byte) error {
	if len(packet) > 0 && packet[0] == room.ToScript && len(packet) <= room.MaxPacket {
		if done, err := h.scripted(s, packet); done {
			return err
		}
	}
	if len(packet) == 1 && packet[0] == room.ToUnpack {
		return h.do(func(*room.Room) {
			if g := h.guests[s]; g != nil {
				g.unpacks = true
			}
		})
	}
	if len(packet) > 1 && packet[0] == room.ToClass {
		return h.heed(s, string(packet[1:]))
	}
	var broken error
	err := h.do(func(r *room.Room) {
		broken = r.Receive(h.now(), s, packet)
		switch {
		case len(packet) > 0 && packet[0] == room.ToHello:
			h.taught.stale = true
			h.stir()
		case len(packet) > 0 && packet[0] == room.ToPull:
			if g := h.guests[s]; g != nil {
				g.view.cells, g.view.topic, g.waits = r.Wants(s)
				h.nudge()
			}
		case len(packet) > 0 && packet[0] == room.ToAsk:
			h.used = time.Now() // nobody else has anything new to see
		case len(packet) > 0 && packet[0] == room.ToCommand:
			h.touched = true
			h.stir()
		default:
			h.stir()
		}
	})
	return errors.Join(err, broken)
}

// scripted runs a session's script; done is false when the packet is something else.
func (h *Host) scripted(s room.Session, packet []byte) (done bool, err error) {
	var who room.Visitor
	var lines *room.Script
	err = h.do(func(r *room.Room) { who, lines, done = r.Scripted(s, packet) })
	if !done || err != nil {
		return done, err
	}
	return true, h.runScript(&who, lines, func() error {
		return h.do(func(r *room.Room) { r.AddResults(s, packet, lines) })
	})
}

// Close ends a session. A polite one takes the tab's members out of their groups at once;
// otherwise their sessions run out.
func (h *Host) Close(s room.Session, polite bool) {
	h.do(func(r *room.Room) {
		delete(h.guests, s)
		r.Close(h.now(), s, polite)
		h.taught.stale = true
		h.stir()
	})
}

// Suggest gives a free name for somebody who is about to take a seat, each time another one.
func (h *Host) Suggest() (name string) {
	h.do(func(r *room.Room) { name = r.Suggest() })
	return name
}

// Run gives what has happened in the room as a file, which a playground opens, in pieces, and from when until
// when it goes, in Unix milliseconds.
func (h *Host) Run() (file [][]byte, from, to protocol.Time, err error) {
	forgotten := false
	err = h.do(func(r *room.Room) {
		r.Advance(h.now(), lookMost)
		file, from, to = h.record.File()
		forgotten = h.record.Forgotten()
	})
	if err == nil && forgotten {
		err = ErrForgotten
	}
	return file, from, to, err
}

// Look lets a reader look at the world as it is now. What it gives is lent for the call.
func (h *Host) Look(look func(w *sim.World)) error {
	return h.do(func(r *room.Room) {
		r.Advance(h.now(), lookMost)
		look(r.World())
	})
}

// Trouble says in English what keeps the room from going on as it should; empty when nothing
// does.
func (h *Host) Trouble() (text string) {
	h.do(func(r *room.Room) { text = sim.Plain(r.Trouble()) })
	return text
}

// Picture lets a reader look at a frame of the whole room. It is lent for the call.
func (h *Host) Picture(cells uint16, look func(f *scene.Frame)) error {
	return h.do(func(r *room.Room) {
		r.Advance(h.now(), lookMost)
		look(r.Picture(cells, ""))
	})
}

// do runs work with the room locked, then hands out what it made for sessions. A panic in
// the room ends it; nothing else is harmed.
func (h *Host) do(work func(r *room.Room)) (err error) {
	h.mu.Lock()
	defer h.mu.Unlock()
	if h.ended != nil {
		return h.ended
	}
	defer func() {
		if cause := recover(); cause != nil {
			h.log.Error("a room broke down", "cause", cause, "digest", h.digest(), "stack", string(debug.Stack()))
			h.end(ErrBroken)
			err = ErrBroken
		}
	}()
	if work(h.room); h.ended == nil {
		h.weigh(h.room)
		h.flush()
	}
	return nil
}

// digest names the state in which a room broke down, if that can still be told.
func (h *Host) digest() (text string) {
	defer func() {
		if recover() != nil {
			text = "unknown"
		}
	}()
	return fmt.Sprintf("%016x", h.room.World().Engine().Digest())
}

// flush hands what waits for sessions to their peers.
func (h *Host) flush() {
	for _, s := range h.room.Dirty() {
		if g := h.guests[s]; g != nil {
			h.room.Outbox(s, g.peer.Send)
		}
	}
}

// end closes the room for good. The lock is held.
func (h *Host) end(why error) {
	h.ended = why
	h.rooms.held.Add(-h.holds)
	for _, g := range h.guests {
		if why == ErrAgain || why == ErrBroken { // what was on does not come back
			g.peer.Send([]byte{room.FromKeep})
		}
		g.peer.End(why)
	}
	clear(h.guests)
	for _, c := range h.wires {
		c.End(why)
	}
	clear(h.wires)
	close(h.quit)
	h.rooms.forget(h)
}

// stop closes the room unless it has ended already.
func (h *Host) stop(why error) {
	h.do(func(r *room.Room) {
		if h.taught.stale { // the newest votes, for who brings them back
			h.tell(r)
		}
		h.end(why)
	})
}

// stir notes that viewers have something new to see, and that the deadline may have moved.
func (h *Host) stir() {
	h.version++
	h.used = time.Now()
	h.nudge()
}

// nudge makes the room's goroutine look again at what is due.
func (h *Host) nudge() {
	select {
	case h.wake <- struct{}{}:
	default:
	}
}
