package room

import (
	"strconv"
	"strings"

	"partita/engine"
	"partita/engine/protocol"
	"partita/engine/scene"
	"partita/engine/script"
	"partita/engine/sim"
)

// Config is what a Room is made from.
type Config struct {
	Code     string        // shown to people
	Live     bool          // the caller's clock is the wall clock and never stands still
	Seed     uint64        // of everything random
	Start    protocol.Time // the caller's time now
	Script   string        // lines to run at the start
	Recorder Recorder      // of a live room; nil: nobody writes it down
	run      *replay       // that happens by itself; see replayOf
	liveID   uint32        // sim.Config.LiveID
	// Patience is how much work New may do for them, as Advance counts it; Advance does the rest
	// then, and Failed tells of a line that is wrong. 0: New does all.
	Patience int

	LatencyMs int64                  // one way, of simulated clients
	Broker    []protocol.ConfigEntry // broker settings, by Kafka's names
	Cluster   sim.Cluster            // how many brokers there are, and how they are joined
	Buffer    int64                  // sim.Config.Buffer

	Topics, Partitions int                   // engine.Config.Topics, engine.Config.Partitions
	Memory             func(size int) []byte // engine.Config.Memory

	// Name makes of the name that a tab asks for one that can stand beside others' names. Nil: a
	// tab is called as it likes.
	Name func(string) string
	// Same tells whether two names look alike, so that one of them gets a number. Nil: when they are equal.
	Same func(a, b string) bool
	// Open gives compressed record batches without their codec, or as they are: for viewers
	// and tabs, which have no codecs, and for the cleaner. Nil: nothing is opened.
	Open func(batches []byte) []byte
}

// linesMost bounds one script, in lines.
const linesMost = 10_000

// timelineBytes bounds what a room with its own clock keeps of its past.
const timelineBytes = 32 << 20

// leapMost is the longest step of a room with its own clock, in milliseconds: a page
// that was hidden goes on where it was instead of leaping ahead.
const leapMost = 500

// Room is one world and the sessions that look at it. It is not safe for concurrent
// use.
type Room struct {
	// OnWire gets the replies to sessions from WireBase on; lent for the call, their bodies
	// to keep.
	OnWire func(reply *protocol.Reply)
	// OnFrozen hears what sim.Hooks.OnFrozen does.
	OnFrozen func()

	config  Config
	world   *sim.World
	runner  *script.Runner
	builder *scene.Builder
	frame   scene.Frame
	beside  besides
	order   order
	opening opening
	failed  error // the opening

	sessions      []*session
	tabs          []*tab
	readers       []*reader
	reading       sim.Reading // a buffer, so that a fetch allocates nothing
	nextSession   Session
	wires         Session // sessions from WireBase on, so far
	suggested     int     // names, so far
	dirty, lent   []Session
	memberScratch []engine.MemberView

	clock   protocol.Time // the caller's time at the last Advance
	goal    protocol.Time // how far a live room may have come by then; see follow
	credit  int64         // thousandths of virtual milliseconds not yet run
	speed   int64         // thousandths: virtual time for caller's time
	paused  bool
	until   protocol.Time // of the world's own: then the clock stands
	changed bool          // since the frames were cached
	looked  bool          // the last script did nothing else
	cached  []cachedFrame
}

type cachedFrame struct {
	cells uint16
	topic string
	bytes []byte
}

// New makes a room and runs its script.
func New(config Config) (*Room, error) {
	if !config.Live && strings.HasPrefix(config.Script, runWords) {
		var err error
		if config, err = replayOf(config); err != nil {
			return nil, err
		}
	}
	start := protocol.Time(0)
	if config.Live {
		start, config.liveID = config.Start, liveID(config.Seed, config.Start)
	}
	r := &Room{config: config, nextSession: sim.ExternalBase, clock: config.Start, speed: 1000, until: protocol.Forever}
	r.world = sim.New(sim.Config{Seed: config.Seed, LiveID: config.liveID, Start: start, LatencyMs: config.LatencyMs, Broker: config.Broker, Cluster: config.Cluster,
		Buffer: config.Buffer, Super: config.Live || config.run != nil, Readings: true,
		Topics: config.Topics, Partitions: config.Partitions, Open: config.Open, Memory: config.Memory})
	r.runner = &script.Runner{World: r.world, Live: config.Live, Clock: clock{r}}
	r.runner.Cluster, r.runner.Open = r.Cluster(), config.Open
	if r.order = (order{r: r, seats: seatsUsual}); config.Live {
		r.runner.Seats = &r.order
	}
	r.builder = scene.NewBuilder(r.world)
	r.builder.Open = config.Open
	r.world.OnReply = r.deliver
	r.world.OnEvent = r.event
	r.world.OnNote = r.note
	r.world.OnFrozen = r.refrozen
	r.world.OnSent = r.builder.Sent
	r.world.OnClear = r.builder.Clear
	r.world.Called = func(id Session) string { name, _ := r.Tab(id); return name }
	r.world.OnBegin = r.builder.Forget
	r.runner.Beside = r.openBeside
	switch {
	case config.Recorder != nil:
		config.Recorder.Begin(r.world, config.Code)
		r.world.OnClear = func() {
			r.builder.Clear()
			config.Recorder.Begin(r.world, config.Code)
		}
		r.runner.Edited = config.Recorder.Line
	case config.Live:
	case config.run != nil:
		r.play(config.run)
	default:
		r.runner.Record(timelineBytes, func() any { return r.builder.Kept() }, func(kept any) { r.builder.Restore(kept.(scene.Kept)) })
	}
	r.opening.lines = strings.Split(config.Script, "\n")
	if err := r.open(config.Patience); err != nil {
		return nil, err
	}
	if config.Live || config.Script == script.Opening {
		r.builder.Begin()
	}
	return r, nil
}

// World is the room's world, to look at.
func (r *Room) World() *sim.World { return r.world }

// Code is the room's name.
func (r *Room) Code() string { return r.config.Code }

// Cluster names the room's cluster. The cluster id and the topic ids are made from this name. A live room
// that begins again gets another name, so that clients do not take it for the cluster that they knew.
func (r *Room) Cluster() string {
	if r.config.liveID == 0 {
		return r.config.Code
	}
	return r.config.Code + "-" + strconv.FormatUint(uint64(r.config.liveID), 36)
}

func (r *Room) event(ev *protocol.Event) {
	switch ev.Kind {
	case protocol.KindMemberIDGiven, protocol.KindMemberJoined, protocol.KindMemberReplaced:
		r.joined(ev)
	case protocol.KindMemberLeft, protocol.KindMemberRemoved:
		r.left(ev.Member)
	}
}

func (r *Room) note(at protocol.Time, tone sim.Tone, text string) {
	note := r.builder.Note(at, tone, sim.Text(text))
	if r.config.Live {
		r.notifyTabs(note)
	}
}

// Advance runs the world up to now, the caller's time in milliseconds, at most
// budget steps (0: no limit); true says that work is left.
func (r *Room) Advance(now protocol.Time, budget int) bool {
	if r.config.Live {
		return r.follow(now, budget)
	}
	if len(r.opening.lines) > 0 {
		return r.unfold(now, budget)
	}
	elapsed := min(max(0, now-r.clock), leapMost)
	r.clock = max(r.clock, now)
	if r.paused {
		return false
	}
	r.credit += int64(elapsed) * r.speed
	step := r.credit / 1000
	if step == 0 {
		return false
	}
	if !r.runner.Follow(budget) { // the two go in step
		return true
	}
	was := r.world.Now()
	step = min(step, int64(max(0, r.until-was)))
	reached := r.world.Advance(was.Plus(protocol.Time(step)), budget)
	r.credit -= int64(reached-was) * 1000
	r.changed = true
	if reached < was.Plus(protocol.Time(step)) {
		r.credit = min(r.credit, leapMost*r.speed) // too much to do: time runs slower
		return true
	}
	if reached >= r.until {
		clock{r}.Pause()
		r.credit = 0
	}
	return !r.runner.Follow(budget)
}

// Full tells the room whether there is memory for more records. Without it a live room's
// producers wait; a room with its own clock stops that: whoever sees it can make room and go on.
func (r *Room) Full(full bool) {
	if r.config.Live {
		r.world.SetFull(full)
		return
	}
	if !full || r.paused {
		return
	}
	clock{r}.Pause()
	r.note(r.world.Now(), sim.ToneBad, sim.Say("The memory of this page is full of records, so time is paused. Delete a topic or set its retention.bytes, then press Play."))
}

// Deadline is when Advance is next due, in the caller's time; false when nothing is.
func (r *Room) Deadline() (protocol.Time, bool) {
	at, ok := r.world.Next()
	if r.config.Live {
		return r.comes(at), ok
	}
	if other, _ := r.runner.Other(); other != nil {
		if its, has := other.Next(); has && (!ok || its < at) {
			at, ok = its, true
		}
	}
	if r.until < protocol.Forever && (!ok || r.until < at) {
		at, ok = r.until, true
	}
	if !ok {
		return at, ok
	}
	if len(r.opening.lines) > 0 && !r.opening.halted && r.failed == nil {
		return r.clock, true
	}
	if r.paused || r.speed == 0 {
		return 0, false
	}
	left := int64(at-r.world.Now())*1000 - r.credit
	return r.clock.Plus(protocol.Time(max(0, left+r.speed-1) / r.speed)), true
}

// buckets are the numbers of cells a log that frames are made for, so that many
// viewers share one frame.
var buckets = [...]uint16{8, 12, 16, 20, 24, 32, 40, 48, 64, 96, 128, 200}

// Frame appends a FromFrame packet with at most cells cells a log, of one topic
// (empty: the room's choice). It is made once for all that ask the same between two
// changes of the world.
func (r *Room) Frame(dst []byte, cells uint16, topic string) []byte {
	cells = cellBucket(cells)
	if r.changed {
		r.changed = false
		for i := range r.cached {
			r.cached[i].bytes = r.cached[i].bytes[:0]
		}
	}
	c := r.cacheFor(cells, topic)
	if len(c.bytes) == 0 {
		c.bytes = scene.AppendFrame(append(c.bytes, FromFrame), r.Picture(cells, topic))
	}
	return append(dst, c.bytes...)
}

// Picture is the frame with at most cells cells a log before it is encoded: for a page
// whose first state is drawn by the server. It is lent until the next Picture or Frame.
func (r *Room) Picture(cells uint16, topic string) *scene.Frame {
	r.head(&r.frame)
	r.builder.Build(&r.frame, scene.Viewport{Cells: int(cells), Topic: topic, Tabs: r})
	other, what := r.runner.Other()
	r.builder.Compare(&r.frame, other, what)
	return &r.frame
}

// head fills in what a frame says of the room.
func (r *Room) head(f *scene.Frame) {
	f.Room, f.Live = r.config.Code, r.config.Live
	f.Paused, f.Speed, f.Trouble = r.paused, int32(r.speed), r.Trouble()
	viewers, tabs := r.Visitors()
	f.Viewers, f.Tabs = int32(viewers), int32(tabs)
}

// cellBucket is the largest bucket of cells a log that is not above cells.
func cellBucket(cells uint16) uint16 {
	best := buckets[0]
	for _, b := range buckets {
		if b <= cells {
			best = b
		}
	}
	return best
}

// cachedMost bounds the viewports that frames are kept for.
const cachedMost = 16

func (r *Room) cacheFor(cells uint16, topic string) *cachedFrame {
	for i := range r.cached {
		if r.cached[i].cells == cells && r.cached[i].topic == topic {
			return &r.cached[i]
		}
	}
	if len(r.cached) == cachedMost {
		r.cached = append(r.cached[:0], r.cached[1:]...)
	}
	r.cached = append(r.cached, cachedFrame{cells: cells, topic: topic})
	return &r.cached[len(r.cached)-1]
}

// Visitors counts the pages that look, and those that have a seat.
func (r *Room) Visitors() (viewers, tabs int) {
	for _, s := range r.sessions {
		if s.hello && s.role == RoleTab {
			tabs++
		} else if s.hello {
			viewers++
		}
	}
	return viewers, tabs
}

// Tab tells the scene about a browser tab: its name and whether it is connected.
func (r *Room) Tab(id Session) (name string, ok bool) {
	if s := r.sitting(id); s != nil {
		return s.name, true
	}
	return "", false
}

// Muted tells the scene whether a presenter has muted the person at a tab.
func (r *Room) Muted(id Session) bool {
	s := r.sitting(id)
	return s != nil && r.order.whyMuted(&s.who) != ""
}

// TabPosition is where a tab's last fetch of a partition stood, -1 if unknown.
func (r *Room) TabPosition(id Session, topic protocol.TopicID, p protocol.Partition) protocol.Offset {
	if s := r.sitting(id); s != nil {
		if offset, ok := s.reads[placeKey(topic, p)]; ok {
			return offset
		}
	}
	return -1
}

func itoa(n int32) string { return strconv.Itoa(int(n)) }
