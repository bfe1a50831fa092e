package host

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"runtime/debug"
	"sync"
	"time"

	"partita/engine/base/texts"
	"partita/engine/explain/frame"
	"partita/engine/kafka/protocol"
	"partita/engine/room"
	"partita/engine/room/full"
	"partita/engine/room/recording"
	"partita/engine/sim"
	"partita/web/limit"
)

// Peer is the transport side of one session. Its methods are called with the room locked, so they must not block
// and must not call the Host.
type Peer interface {
	// Send queues a packet. The slice is valid only during the call.
	Send(packet []byte)
	// Show queues a frame and replaces any frame that is still unsent. A slow viewer therefore gets the newest
	// frame, and its queue does not grow. The packet is shared between viewers and is never modified.
	Show(packet []byte)
	// End is called when the room has closed the session, with the reason. It can also happen after the peer
	// has called Close itself. It is the last call, unless the room is stuck: any goroutine can then call End, and
	// other calls can follow.
	End(why error)
}

// Reasons why a room ends a session or refuses a request.
var (
	ErrStopping = errors.New("the server is stopping")
	ErrBroken   = errors.New("this room was closed because of a bug in Partita. The next visitor gets a new room")
	ErrIdle     = errors.New("this room was closed because nobody was in it")
)

// Limits on a room's work and frame rate.
const (
	// maxSliceWork is the maximum work that a room does before it releases its lock. maxLookWork is the maximum work for
	// advancing the room to the current time before a read. Both count simulation steps and records.
	maxSliceWork, maxLookWork = 2000, 500
	// frameInterval is the shortest time between two frames.
	frameInterval = 33 * time.Millisecond
	// stillInterval is the time between two frames while nothing changes in the picture except countdown timers.
	stillInterval = 250 * time.Millisecond
	// If a room's next event is due within nearDeadline, the room counts as active and sends a frame every
	// frameInterval.
	nearDeadline = 100 // ms
)

// Host is one live room.
type Host struct {
	code    string
	cluster string
	leave   func() // releases this room's slot in the room limit
	rooms   *Rooms
	log     *slog.Logger
	clock   clock
	wake    chan struct{}
	quit    chan struct{} // closed when the room has ended or was set aside
	finish  func()        // closes quit; it can be called repeatedly

	connected chan struct{} // closed when the first Kafka client has connected

	queue    *limit.Queue // orders the guests that wait for mu
	trials   *limit.Queue // orders the questions of "What helps?" before they wait for a processor
	requests *limit.Queue // orders the HTTP requests before they wait for a handler's turn
	sessions sync.Map     // maps the room.Session of a page or a Kafka client to its *session

	mu     roomLock
	room   *room.Room
	ended  error // why the room ended; nil while it is open
	guests map[room.Session]*guest
	wires  map[room.Session]*wire
	used   time.Time // time of the last activity

	visited  bool                    // whether a page has ever opened a session
	touched  bool                    // whether a visitor has changed the room
	lines    map[bool]*limit.Limiter // script rate limits: true for presenters, false for others
	unpacked *limit.Limiter          // rate limit for decompressed record bytes

	weighs time.Time     // earliest time for the next checkMemory
	holds  int64         // memory use in bytes at the last checkMemory
	record recording.Run // recording of the room, which visitors can download

	planned protocol.Time // when the room's goroutine will wake up next

	version uint64 // incremented on each change that viewers should see soon
	// Presenters get their frames first, and never wait for a round of the participants.
	toPresenters, toParticipants publisher
	shown                        int64 // total frames sent

	taught classState // state of the lesson that a presenter runs

	people         people // the people of pages and tabs
	clients        people // the Kafka clients; see clientKey
	seats          seatsOfRoom
	classAdmission classAdmission
	masks          masks
}

// session holds the facts about a session that are needed without the room's lock.
type session struct {
	sender limit.Guest     // zero for a Kafka client
	end    func(why error) // Peer.End or Client.End
}

// guest holds the host's state for one page session.
type guest struct {
	seating
	peer    Peer
	session room.Session
	sender  limit.Guest
	turn    int      // see sortFairly
	waits   bool     // whether a frame request is pending
	view    viewport // the viewport of the last frame request
	// The viewport of the last frame, rounded to a standard size; see room.Room.Viewport.
	served viewport
	seen   uint64 // Host.version when the last frame was sent

	unpacks bool   // whether the page accepts compressed frames
	last    uint64 // id of the last frame sent, if it was compressed
}

// newHost creates a room. The caller starts the room's goroutines with open.
func newHost(code string, rooms *Rooms) (*Host, error) {
	start := time.Now()
	h := &Host{
		code: code, rooms: rooms, log: rooms.log.With("room", code),
		clock: clock{zero: protocol.Time(start.UnixMilli()), read: start}, used: start,
		wake: make(chan struct{}, 1), quit: make(chan struct{}), connected: make(chan struct{}),
		queue: limit.NewQueue(1), trials: limit.NewQueue(1), requests: limit.NewQueue(limit.RoomHandlers),
		guests: map[room.Session]*guest{}, wires: map[room.Session]*wire{}, version: 1,
		people: people{}, clients: people{}, seats: seatsOfRoom{places: rooms.door.NewSeats(), byAddress: map[seatPool][]*guest{}},
		lines: map[bool]*limit.Limiter{}, unpacked: limit.NewLimiter(rooms.limits.Unpacked, rooms.limits.Unpacked, nil),
	}
	for _, presenter := range []bool{false, true} {
		h.lines[presenter] = limit.NewLimiter(rooms.limits.RoomLines, rooms.limits.RoomLines*limit.LineBurst, nil)
	}
	limits := sim.Limits{Memory: rooms.limits.RoomMemory, Work: rooms.limits.ScriptWork}
	config := room.Config{
		Features: full.Features(), Code: code, Recorder: &h.record, OnNote: h.record.Note, Seed: rooms.seed(), Start: h.clock.zero, Script: rooms.startScript(),
		Broker: append(rooms.retention(), rooms.config...), Cluster: sim.Cluster{Brokers: rooms.brokers}, Open: h.unpack, Name: PlainName, NameKey: NameKey,
		Topics: rooms.limits.Topics, Partitions: rooms.limits.Partitions, Memory: Memory, Bare: rooms.bare,
		Buffer: limits.Buffer(), Limits: limits,
	}
	begin := room.NewLive
	if script := rooms.initialScript(code); script != "" {
		begin = func(config room.Config) (*room.Room, error) { return room.NewPrepared(config, script) }
	}
	made, err := begin(config)
	if err != nil {
		return nil, fmt.Errorf("making room %s: %w", code, err)
	}
	h.room, h.cluster, h.masks.open = made, made.Cluster(), h.unpack
	made.OnWire, made.OnFrozen, made.OnRemoved = h.forwardReply, h.notifyFaults, h.revokeAdmission
	made.World().Halt = h.mu.isRevoked // ends the stuck work if that work advances the world
	return h, nil
}

// Code returns the room's code, which identifies the room in URLs.
func (h *Host) Code() string { return h.code }

// Cluster returns the name of the room's cluster; see room.Room.Cluster.
func (h *Host) Cluster() string { return h.cluster }

// Open starts a session for a visitor. If the room has ended, it returns the reason as an error.
func (h *Host) Open(peer Peer, who room.Visitor) (s room.Session, err error) {
	sender := limit.GuestOf(&who)
	err = h.doInTurn(sender, 0, func(r *room.Room) {
		s = r.Open(who)
		h.sessions.Store(s, &session{sender, peer.End})
		h.guests[s], h.visited = &guest{seating: seating{who: who}, peer: peer, session: s, sender: sender}, true
		h.markChanged()
	})
	return s, err
}

// Receive handles one packet from a session. An error means that the session must end, because the packet was
// malformed or the room has ended.
func (h *Host) Receive(s room.Session, packet []byte) error {
	if len(packet) > 0 && packet[0] == room.ToScript {
		if done, err := h.handleScriptPacket(s, packet); done {
			return err
		}
	}
	if len(packet) == 1 && packet[0] == room.ToUnpack {
		return h.doFor(s, 0, func(*room.Room) {
			if g := h.guests[s]; g != nil {
				g.unpacks = true
			}
		})
	}
	if len(packet) > 1 && packet[0] == room.ToClass {
		return h.handleClassPacket(s, string(packet[1:]))
	}
	if room.IsTrialPacket(packet) {
		return h.handleTrialPacket(s, packet)
	}
	if len(packet) > 0 && (packet[0] == room.ToCommand || packet[0] == room.ToReport) {
		return h.receiveRecorded(s, packet)
	}
	var broken error
	err := h.doFor(s, len(packet), func(r *room.Room) {
		if len(packet) > 0 && packet[0] == room.ToHello {
			broken, h.taught.stale = h.handleHello(r, s, packet), true
		} else {
			broken = r.Receive(h.now(), s, packet)
		}
		switch {
		case len(packet) > 0 && packet[0] == room.ToPull:
			h.notePull(r, s)
		case len(packet) > 0 && packet[0] == room.ToAsk:
			h.used = time.Now() // a query changes nothing, so viewers need no new frame
		default:
			h.markChanged()
		}
	})
	return errors.Join(err, broken)
}

// handleScriptPacket runs the script in a packet and queues the results for the session. The first result is false
// if Room.Receive must handle the packet instead.
func (h *Host) handleScriptPacket(s room.Session, packet []byte) (done bool, err error) {
	var who room.Visitor
	var lines *room.Script
	err = h.doFor(s, len(packet), func(r *room.Room) { who, lines, done = r.ParseScriptPacket(s, packet) })
	if !done || err != nil {
		return done, err
	}
	return true, h.runScript(context.Background(), &who, lines, func() error {
		return h.doFor(s, 0, func(r *room.Room) { r.AddResults(s, packet, lines) })
	})
}

// Close ends a session. If polite is true, the tab's consumers leave their groups at once. Otherwise they stay
// until their session timeout.
func (h *Host) Close(s room.Session, polite bool) {
	defer h.sessions.Delete(s)
	h.doFor(s, 0, func(r *room.Room) {
		h.closeSession(r, s, polite)
		h.markChanged()
	})
}

// Suggest returns an unused name for a new participant. Each call returns a different name.
func (h *Host) Suggest() (name string) {
	h.do(func(r *room.Room) { name = r.SuggestName() })
	return name
}

// Run returns the room's recording as the chunks of a file that the playground can open. It also returns the
// recording's start and end time, in Unix milliseconds.
func (h *Host) Run() (file [][]byte, from, to protocol.Time, err error) {
	err = h.do(func(r *room.Room) {
		r.Advance(h.now(), maxLookWork)
		file, from, to = h.record.File()
		to += protocol.Time(r.World().Wall()) - r.World().Now()
	})
	return recording.AddDecompressed(file, h.rooms.open), from, to, err
}

// Look advances the room to the current time and passes the room's world to the callback. The world is valid only
// during the call.
func (h *Host) Look(look func(w *sim.World)) error {
	return h.do(func(r *room.Room) {
		r.Advance(h.now(), maxLookWork)
		look(r.World())
	})
}

// Trouble returns an English description of the problem that keeps the room from running normally, or "" if the
// room has no problem.
func (h *Host) Trouble() (text string) {
	h.do(func(r *room.Room) { text = texts.Plain(r.Trouble()) })
	return text
}

// Picture passes a current frame of the whole room to the callback. The frame is valid only during the call.
func (h *Host) Picture(cells uint16, look func(f *frame.Frame)) error {
	return h.do(func(r *room.Room) {
		r.Advance(h.now(), maxLookWork)
		look(r.Picture(cells, ""))
	})
}

// doFor waits until it is the turn of the session's guest, and then runs the callback with the room locked. See
// doInTurn.
func (h *Host) doFor(s room.Session, bytes int, work func(r *room.Room)) error {
	return h.doInTurn(h.senderOf(s), bytes, work)
}

// senderOf returns the guest behind a page's session, or the zero Guest if the session has ended.
func (h *Host) senderOf(s room.Session) limit.Guest {
	if found, ok := h.sessions.Load(s); ok {
		return found.(*session).sender
	}
	return limit.Guest{}
}

// doInTurn waits for the guest's turn, and then runs the callback with the room locked. The parameter bytes is the
// size of the guest's request. Only one request competes for the lock at a time, so a flood of requests delays
// neither the room's goroutine nor the other guests.
func (h *Host) doInTurn(g limit.Guest, bytes int, work func(r *room.Room)) error {
	defer h.queue.Enter(g, bytes).Leave()
	return h.do(work)
}

// do runs the callback with the room locked, and then sends the resulting packets to the sessions. A panic in the
// callback ends this room but does not affect the rest of the server. So does a callback that never returns.
func (h *Host) do(work func(r *room.Room)) (err error) {
	hold, ok := h.mu.lock()
	if !ok {
		return ErrStuck
	}
	defer func() {
		if !h.mu.unlock(hold) {
			h.releaseStuck()
			err = ErrStuck
		}
	}()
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
		h.checkMemory(h.room)
		h.flush()
	}
	return nil
}

// digest returns the digest of the engine's state, which is logged after a panic. It returns "unknown" if
// computing the digest panics too.
func (h *Host) digest() (text string) {
	defer func() {
		if recover() != nil {
			text = "unknown"
		}
	}()
	return fmt.Sprintf("%016x", h.room.World().Engine().Digest())
}

// flush passes the packets in the sessions' outboxes to their peers.
func (h *Host) flush() {
	for _, s := range h.room.DirtySessions() {
		if g := h.guests[s]; g != nil {
			h.room.DrainOutbox(s, g.peer.Send)
		}
	}
}

// end closes the room permanently and ends all its sessions. The caller must hold h.mu.
func (h *Host) end(why error) {
	h.ended = why
	h.rooms.held.Add(-h.holds)
	for _, g := range h.guests {
		// Clear the page's backup of the lesson, so that the page does not restore it in the new room.
		if why == ErrAgain || why == ErrBroken {
			g.peer.Send([]byte{room.FromKeep})
		}
		g.peer.End(why)
	}
	clear(h.guests)
	for _, c := range h.wires {
		c.End(why)
	}
	clear(h.wires)
	h.finish()
	h.rooms.unregister(h)
}

// stop closes the room unless it has already ended.
func (h *Host) stop(why error) {
	h.do(func(r *room.Room) {
		// Send the newest votes first, so that presenters' pages can restore them.
		if h.taught.stale {
			h.sendClassState(r)
		}
		h.end(why)
	})
}

// markChanged records that viewers need a new frame. It also wakes the room's goroutine, because the next deadline
// may have changed.
func (h *Host) markChanged() {
	h.version++
	h.used = time.Now()
	h.wakeLoop()
}

// wakeLoop wakes the room's goroutine, so that it checks its deadlines again. It never blocks.
func (h *Host) wakeLoop() {
	select {
	case h.wake <- struct{}{}:
	default:
	}
}
