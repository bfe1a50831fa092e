package room

import (
	"cmp"
	"strconv"
	"strings"

	"partita/engine/base/texts"
	"partita/engine/explain/diagnosis"
	"partita/engine/explain/frame"
	"partita/engine/kafka/protocol"
	"partita/engine/script"
	"partita/engine/sim"
	"partita/engine/sim/history"
	"partita/engine/sim/ledger"
	"partita/engine/sim/picture"
	"partita/engine/sim/rebalance"
)

// Config holds the settings of a new Room.
type Config struct {
	Code      string        // the room's name, as shown to users
	Live      bool          // if true, the room follows the wall clock and cannot be paused
	Bare      bool          // if true, a live room has Kafka's defaults, neither TabsTopic nor TabsGroup, and sim.Config.AnyClient
	Seed      uint64        // seed for all random choices
	Start     protocol.Time // the caller's current time
	Script    string        // lines to run at the start
	Features  Features      // the optional parts; the zero value has none
	Recorder  Recorder      // records the input of a live room; nil: no recording
	run       *replay       // the recorded run to replay, or nil; see parseReplay
	liveID    uint32        // passed to sim.Config.LiveID
	latencyMs int64         // one-way latency of simulated clients, in a live room or its replay
	// Patience limits how much of Script the function New runs, in the work units of Advance. Later calls of
	// Advance run the remaining lines, and OpeningError reports a line that fails. If Patience is 0, New runs the
	// whole script.
	Patience int
	// NoControls is passed to stage.Source.NoControls.
	NoControls bool
	// Limits bound a room that is not live, and the script of NewPrepared. A line that exceeds them fails.
	Limits sim.Limits
	// MemoryBudget is for a page, which has no flags. If it is not 0, it replaces Limits.Memory, and the room pauses at
	// a limit until the user presses Play. Live rooms ignore it.
	MemoryBudget int64
	// LastMs, if it is not 0, makes the last part of a script or a saved run play as a story of one step.
	LastMs int64

	Broker  []protocol.ConfigEntry // broker settings, by Kafka's names
	Cluster sim.Cluster            // the number of brokers and the network between them
	Buffer  int64                  // passed to sim.Config.Buffer

	Topics, Partitions int                   // limits, passed to cluster.Config.Topics and Partitions
	Memory             func(size int) []byte // allocator for records, passed to cluster.Config.Memory

	// OnNote receives the sentence of each event as a phrase, and the event's time as in sim.World.Wall. It can be nil.
	OnNote func(at int64, phrase string)
	// Name cleans up the name that a tab asks for, so that it is safe to show to other users. If Name is nil,
	// names are used unchanged.
	Name func(string) string
	// NameKey maps names that look alike to the same key. If a new name has the key of an existing name, a number
	// is added to the new name. If NameKey is nil, only equal names collide.
	NameKey func(name string) string
	// Open decompresses record batches, or returns them unchanged if it cannot. Viewers, tabs and the log cleaner
	// need this function because they cannot decompress. If Open is nil, batches stay compressed.
	Open func(batches []byte) []byte
}

// maxLines is the maximum number of lines in one script.
const maxLines = 10_000

// timelineBytes is the memory limit for the timeline of a room that is not live.
const timelineBytes = 32 << 20

// maxStepMs is the longest time step of a room that is not live, in milliseconds. With this limit, a page that was
// hidden continues where it stopped instead of jumping ahead.
const maxStepMs = 500

// Room is one world and the sessions that are connected to it. It is not safe for concurrent use.
type Room struct {
	sharedConsole script.Console // the variables and files of ScriptAsLive

	// OnWire receives the replies to Kafka clients, whose sessions are numbered from WireBase. The reply is valid
	// only during the call, but the callback can keep its body.
	OnWire func(reply *protocol.Reply)
	// OnFrozen is called after a client was frozen or thawed (see sim.Hooks.OnFrozen).
	OnFrozen func()
	// OnRemoved is called after "seat remove", with the Guest.Person of the removed tab. It must not call the Room.
	OnRemoved func(person string)
	// HasClass is true while the server runs a lesson in the room. The line "room open" then does nothing.
	HasClass bool

	config     Config
	world      *sim.World
	runner     *script.Runner
	builder    *frame.Builder
	frame      frame.Frame
	shared     *rebalance.History // the rebalance from a link that the stage shows; nil: none
	comparison comparisonView
	order      order
	opening    opening
	story      story
	actions    actionLog
	helps      helps
	protocols  Comparisons // nil until a viewer compares the protocols
	judging    judging
	news       announcement
	overBudget string // why the room paused itself, as translatable text; empty after the next Play
	failed     error  // the error of the opening script
	line       int    // the number of the file's line that has begun last

	placeholder protocol.TopicID // the id of the unchanged TabsTopic that NewLive created, or 0

	sessions []*session
	tabs     []*tab
	idleTabs []*tab // the tabs that forgetTabs must examine
	// owners maps a member to its tab. Members of different groups can have the same id, so the value is a list.
	owners map[protocol.MemberID][]*tab
	// The tab of each closed session that still has group members.
	formerTabs    map[Session]*tab
	readers       []*reader
	reading       ledger.Reading // a reused buffer, so that a fetch allocates nothing
	nextSession   Session
	wires         Session       // number of sessions opened for Kafka clients so far
	openWires     int           // number of Kafka clients' sessions that are open
	hasClientData bool          // true if a Kafka client has written records or created a topic
	starts        int32         // how often "room start" has replaced the cluster
	needed        picture.Parts // the parts of the picture that the run has needed so far
	clears        uint32        // how often anything has replaced the cluster
	suggested     int           // index of the next name that SuggestName tries
	dirty, lent   []Session

	clock   protocol.Time // the caller's time at the last Advance
	goal    protocol.Time // the target time of a live room's last Advance; see advanceLive
	credit  int64         // simulated time that is due but has not run yet, in microseconds
	speed   int64         // ratio of simulated time to the caller's time, in thousandths
	paused  bool
	until   protocol.Time // the simulated time at which the room pauses ("play for")
	changed bool          // true if the cached frames are stale
	looked  bool          // true if the last script was read-only
	cached  []cachedFrame

	report   *diagnosis.Report // see recentReport
	reportAt protocol.Time
}

// New creates a room and runs config.Script in it.
func New(config Config) (*Room, error) {
	if line, why := script.CheckFile(config.Script, config.Limits); why != "" && !config.Live {
		return nil, lineError(line, texts.Refusal(why))
	}
	if !config.Live && strings.HasPrefix(config.Script, rebalance.SharedMark) {
		return newShared(config)
	}
	if !config.Live && IsRecording(config.Script) {
		var err error
		if config, err = parseReplay(config); err != nil {
			return nil, err
		}
	}
	start := protocol.Time(0)
	if config.Live {
		start, config.liveID = config.Start, liveID(config.Seed, config.Start)
	} else if config.run == nil {
		config.latencyMs, config.Cluster.Date = script.LatencyMs, script.Date
		config.Topics, config.Partitions = cmp.Or(config.Topics, config.Limits.Topics), cmp.Or(config.Partitions, config.Limits.Partitions)
	}
	r := &Room{config: config, nextSession: protocol.ExternalSessions, formerTabs: map[Session]*tab{}, owners: map[protocol.MemberID][]*tab{},
		clock: config.Start, speed: 1000, until: protocol.Forever}
	var regex func(string) func(string) bool
	if r.sharedConsole = config.Features.newConsole(); r.sharedConsole != nil {
		regex = r.sharedConsole.Regex
	}
	r.world = sim.New(sim.Config{Seed: config.Seed, LiveID: config.liveID, Start: start, LatencyMs: config.latencyMs, Broker: config.Broker, Cluster: config.Cluster,
		Buffer: config.Buffer, Super: config.Live || config.run != nil, Readings: true, AnyClient: config.Bare,
		Topics: config.Topics, Partitions: config.Partitions, Open: config.Open, Regex: regex, Memory: config.Memory})
	r.runner = &script.Runner{World: r.world, Live: config.Live, Clock: clock{r}, Story: storyControl{r}, Console: config.Features.newConsole()}
	if r.runner.Open = config.Open; config.Live || config.run != nil {
		r.runner.Cluster = r.Cluster() // Other rooms print the same ids as "partita run".
	}
	if r.order = (order{r: r, seats: defaultSeatLimit, topics: []string{TabsTopic}}); config.Live {
		r.runner.Seats = &r.order
	}
	r.builder = frame.NewBuilder(r.world)
	r.builder.Open = config.Open
	if !config.Live {
		r.limitWorld()
	}
	r.world.OnReply = r.deliver
	r.world.OnEvent = r.handleEvent
	r.world.History.OnNote = r.addNote
	r.world.OnFrozen = r.syncFrozenTabs
	r.world.OnSent = r.builder.NoteSent
	r.world.OnClear = r.noteClear
	r.world.Called = func(id Session) string { name, _ := r.Tab(id); return name }
	r.world.OnBegin = r.builder.ForgetAnswers
	r.runner.Beside = r.openComparison
	if config.Live {
		r.world.Ledger.ShowsRebalance = r.showsRebalance
	}
	if config.Recorder != nil {
		config.Recorder.Begin(r.world, config.Code)
	}
	switch {
	case config.Live:
		r.runner.Edited = r.noteLine
	case config.run != nil:
		r.startReplay(config.run)
	default:
		r.runner.Record(timelineBytes, func() any { return r.builder.Snapshot() }, func(kept any) { r.builder.Restore(kept.(frame.Kept)) })
	}
	r.opening.lines = script.SplitLines(config.Script, len(config.Script)+1, r.runner.Console)
	if err := r.beginPlan(r.opening.lines, script.HeaderOf(config.Script).View); err != nil {
		return nil, err
	}
	welcomes := config.Live || config.Script == script.Opening
	r.opening.tells = !welcomes && config.Script != ""
	if err := r.runOpening(config.Patience); err != nil {
		return nil, err
	}
	if welcomes {
		r.builder.ShowWelcome()
	}
	return r, nil
}

// World returns the room's world, for reading only.
func (r *Room) World() *sim.World { return r.world }

// Cluster returns the name from which the cluster id and the topic ids are derived. A live room gets a new name
// when it restarts, so that clients do not mistake it for the previous cluster.
func (r *Room) Cluster() string {
	if r.config.liveID == 0 {
		return r.config.Code
	}
	return r.config.Code + "-" + strconv.FormatUint(uint64(r.config.liveID), 36)
}

// noteClear is called when the world has replaced its cluster.
func (r *Room) noteClear() {
	r.clears++
	r.needed, r.actions = 0, actionLog{}
	r.builder.Clear()
	if r.config.Recorder != nil {
		r.config.Recorder.Begin(r.world, r.config.Code)
	}
}

func (r *Room) addNote(at protocol.Time, tone history.Tone, text string) {
	if r.config.OnNote != nil {
		r.config.OnNote(r.world.Wall()+int64(at-r.world.Now()), texts.Text(text))
	}
	if note := r.builder.Note(at, tone, texts.Text(text)); r.opening.tells {
		r.opening.keepNotes(*note)
	}
}

func (r *Room) handleEvent(ev *protocol.Event) {
	switch ev.Kind {
	case protocol.KindMemberIDGiven, protocol.KindMemberJoined, protocol.KindMemberReplaced:
		r.addMembership(ev)
		r.noteMember(ev)
	case protocol.KindMemberLeft, protocol.KindMemberRemoved:
		r.announceIntruder(ev)
		r.noteMember(ev)
		r.removeMembership(ev.Member)
	case protocol.KindTopicCreated:
		r.order.followNewTopic(string(ev.Bytes))
		fallthrough // After the line "clear", a new topic can have the placeholder's id.
	case protocol.KindPartitionsCreated, protocol.KindConfigAltered:
		if ev.Topic == r.placeholder {
			r.placeholder = 0
		}
	}
}

// Advance runs the world up to now, which is the caller's time in milliseconds. It runs at most budget steps (0
// means no limit) and reports whether work is left.
func (r *Room) Advance(now protocol.Time, budget int) bool {
	if r.config.Live {
		r.expireTrials()
		return r.advanceLive(now, budget)
	}
	if len(r.opening.lines) > 0 {
		return r.advanceOpening(now, budget)
	}
	if r.world.Budget.Overspent() != "" {
		return false
	}
	if r.story.isPlayed() && !r.paused {
		if more := r.advanceStory(now, budget); r.story.isPlayed() && !r.paused {
			return more
		}
	}
	elapsed := min(max(0, now-r.clock), maxStepMs)
	r.clock = max(r.clock, now)
	if r.paused {
		return false
	}
	r.credit += int64(elapsed) * r.speed
	step := r.credit / 1000
	if step == 0 {
		return false
	}
	if !r.runner.SyncOther(budget) { // The comparison run must catch up first.
		return true
	}
	was := r.world.Now()
	step = min(step, int64(max(0, r.until-was)))
	reached := r.world.Advance(was.Plus(protocol.Time(step)), budget)
	r.credit -= int64(reached-was) * 1000
	r.changed = true
	if reached < was.Plus(protocol.Time(step)) {
		r.credit = min(r.credit, maxStepMs*r.speed) // The room is overloaded, so let time run slower.
		return true
	}
	if reached >= r.until {
		clock{r}.Pause()
		r.credit = 0
	}
	return !r.runner.SyncOther(budget)
}

// SetFull sets whether the memory for records is full. While it is full, the producers of a live room wait. Any
// other room pauses, so that the user can free memory and continue.
func (r *Room) SetFull(full bool) {
	if r.config.Live {
		r.world.SetFull(full)
		return
	}
	if !full || r.paused {
		return
	}
	clock{r}.Pause()
	r.addNote(r.world.Now(), history.ToneBad, texts.Say("The memory of this page is full of records, so time is paused. Delete a topic or set its retention.bytes, then press Play."))
}

// Deadline returns the caller's time at which Advance must be called next. It returns false if nothing is
// scheduled.
func (r *Room) Deadline() (protocol.Time, bool) {
	at, ok := r.world.Next()
	if r.config.Live {
		return r.callerTime(at), ok
	}
	if other, _ := r.runner.Other(); other != nil {
		if its, has := other.Next(); has && (!ok || its < at) {
			at, ok = its, true
		}
	}
	if r.story.isPlayed() && !r.paused {
		return r.clock.Plus(storyTickMs), true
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
	if r.paused || r.speed == 0 || r.world.Budget.Overspent() != "" {
		return 0, false
	}
	left := int64(at-r.world.Now())*1000 - r.credit
	return r.clock.Plus(protocol.Time(max(0, left+r.speed-1) / r.speed)), true
}

// Visitors returns the number of connected viewers and the number of connected seats.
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

// Tab implements frame.Tabs. It returns the name of the tab with the given session, and false if that tab is not
// connected.
func (r *Room) Tab(id Session) (name string, ok bool) {
	if s := r.tabSession(id); s != nil {
		return s.name, true
	}
	return "", false
}

// MutesAll reports whether a presenter has muted all participants.
func (r *Room) MutesAll() bool { return r.order.muted != "" }

// Muted implements frame.Tabs. It reports whether a presenter has muted the user of a tab.
func (r *Room) Muted(id Session) bool {
	s := r.tabSession(id)
	return s != nil && r.order.whyMuted(&s.who) != ""
}

// TabPosition returns the offset of a tab's last fetch from a partition, or -1 if it is not known.
func (r *Room) TabPosition(id Session, topic protocol.TopicID, p protocol.Partition) protocol.Offset {
	if s := r.tabSession(id); s != nil {
		if offset, ok := s.reads[placeKey(topic, p)]; ok {
			return offset
		}
	}
	return -1
}

func itoa(n int32) string { return strconv.Itoa(int(n)) }
