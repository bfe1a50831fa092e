package room

import (
	"errors"
	"strconv"
	"strings"

	"partita/engine/base/texts"
	"partita/engine/client"
	"partita/engine/explain/frame"
	"partita/engine/kafka/protocol"
	"partita/engine/room/codec"
	"partita/engine/sim/history"
)

// Types of packets that a Seat makes for its own tab, not for the room.
const (
	ToPage   uint8 = 128 + iota // the picture to draw (frame.AppendSeat)
	ToSocket                    // no fields: the connection is dead, and the page must reconnect
	ToAsked                     // the current question for the class, as JSON (web/live/class); empty when it has ended
)

// ownTokens is a bit in a request's token. It is set if the Seat itself sent the request, not its consumer.
const ownTokens protocol.Token = 1 << 63

// lookEvery is the interval at which a seat queries the state of its group, in milliseconds.
const lookEvery = 2_000

// Timeouts that detect a dead connection, because a socket can take minutes to notice it. After quietMs without a
// packet from the room, the seat sends a probe. If no packet arrives within silentMs, the seat shows that the room
// is unreachable. After deadMs, it asks for a new connection.
const (
	quietMs  = 500
	silentMs = 900
	deadMs   = 8_000
)

// Seat is the tab's end of a session. It holds the tab's consumer and exchanges packets with the room. It has no
// timer: heartbeats are sent only when Tick is called, so a frozen tab also stops sending heartbeats.
type Seat struct {
	config    client.ConsumerConfig
	room      string
	key       string // identifies this tab to the room after a reconnect
	consumer  *client.Consumer
	crashed   bool
	polling   bool
	hangs     bool // freeze the consumer as soon as a poll returns records
	online    bool
	greeted   bool
	overslept bool // the consumer exceeded max.poll.interval.ms and has not joined again
	expelled  bool // the coordinator removed the member, and it has not joined again
	// evicted says why the room removed or refused the seat, as translatable text. It may be empty.
	evicted string
	pause   pause // set while a presenter has frozen the seat

	unadmitted  bool     // the server has told the seat to wait; the field evicted has the reason
	participant bool     // the user is a participant, so the room sets the topics and timeouts
	ownTopics   bool     // the user has chosen other topics than TabsTopic
	roomTopics  []string // the topics that the room wants seats to read; nil until the room sends them

	groups []groupProtocol // the protocols that presenters have chosen
	// The user's own group.protocol and partition.assignment.strategy, for groups without a chosen protocol.
	ownProtocol  string
	ownAssignors []string
	retryAt      protocol.Time // the earliest time at which an outdated consumer is replaced

	cluster  string         // the name of the room's cluster; empty until the room sends it
	starts   protocol.Token // the current consumer's sequence number, shifted to its bits in a token
	outdated bool           // a setting or the cluster has changed, so the consumer must be replaced

	hasQuestion bool // the page shows a question for the class
	// unconfirmedSince is the time of the last reconnect while the seat waits for the room to send the lesson's
	// question again. Otherwise it is 0.
	unconfirmedSince protocol.Time

	lastPacketAt protocol.Time // when the last packet from the room arrived
	probedAt     protocol.Time // when the unanswered probe was sent; 0: no probe is pending

	out     outbox
	waiting []protocol.Token // tokens of the requests in flight
	tokens  protocol.Token   // last id used for a request from the Seat itself, not its consumer; see ownTokens
	looked  protocol.Time
	members int32  // the group's size in the room's last answer; 0: unknown
	total   int32  // number of partitions of all subscribed topics; -1: unknown
	waits   string // translatable text that names the members that delay a rebalance; may be empty
	cause   string // translatable text about a fault that hinders this consumer; may be empty

	reporter reporter

	color         uint8  // the colour that the room has told; 0: none yet
	story         string // translatable text about what the last rebalance did to this consumer
	warning       announcement
	warningTone   history.Tone
	rows          []row // sorted by topic id and partition
	width, height int32 // the page's place for the picture, in CSS pixels; 0: not known yet
	history       seatHistory
	view          client.ConsumerView
	picture       frame.Seat
	drawn         protocol.Time
}

// NewSeat creates a seat from name=value lines. The valid names are "room", "name", "topics", "key" (see Hello),
// and the Kafka names of consumer settings.
func NewSeat(settings string) (*Seat, error) {
	s := &Seat{config: client.DefaultConsumerConfig(), polling: true, total: -1}
	s.config.AutoOffsetReset = "earliest"
	// Use short intervals, so that users soon see a member join or leave, or a new partition. Seats use the
	// classic protocol, because only classic members can choose their timeouts. It is also the default of Kafka's
	// clients. The script line "group protocol" changes the protocol for a group.
	s.config.SessionTimeoutMs, s.config.HeartbeatIntervalMs, s.config.MetadataMaxAgeMs = sessionMs, 300, 3_000
	// Turn off auto-creation: the presenter may delete a topic to replace it, and the consumer must not re-create
	// it.
	s.config.AllowAutoCreate = false
	// Poll few records at a time, because the consumer can rejoin only at its next poll.
	s.config.MaxPollRecords = 5
	// Kafka's default of 5 min is too long for a class to wait for a member that has stopped polling.
	s.config.MaxPollIntervalMs = rebalanceMs
	for _, line := range strings.Split(settings, "\n") {
		name, value, _ := strings.Cut(line, "=")
		var err error
		switch name {
		case "":
		case "room":
			s.room = value
		case "name":
			s.config.ClientID = value
		case "key":
			if len(value) < MinKeyLength || len(value) > MaxKeyLength {
				err = errors.New("a tab's key must have 16 to 64 bytes")
			}
			s.key = value
		case "topics":
			s.config.Topics, s.ownTopics = strings.Split(value, ","), value != TabsTopic
		default:
			if ms, bad := client.Duration(value); bad == nil && strings.HasSuffix(name, ".ms") {
				value = strconv.FormatInt(ms, 10) // Durations such as 10s are allowed, as in scripts.
			}
			err = s.config.Set(name, value)
		}
		if err != nil {
			return nil, err
		}
	}
	if err := s.config.Check(); err != nil {
		return nil, err
	}
	if s.config.App.Output != "" {
		return nil, errors.New("a seat cannot have output=; only simulated consumers can")
	}
	if s.config.GroupID == "" || len(s.config.Topics) == 0 {
		return nil, errors.New("a seat needs group.id and topics")
	}
	s.ownProtocol, s.ownAssignors = s.config.GroupProtocol, s.config.Assignors
	return s, nil
}

// Order executes one command from the page: online, offline, commit, stop, poll, freeze, thaw, crash, restart, leave or close.
// The line can also be an answer to a class question ("class vote 3 2"), a setting ("process=200ms"), or the size of
// the place for the picture ("size 400 300").
func (s *Seat) Order(now protocol.Time, line string) error {
	name, value, setting := strings.Cut(line, "=")
	switch {
	case strings.HasPrefix(line, "size "):
		s.setSize(line[len("size "):])
		return nil // A window that is dragged sends many sizes, so the picture waits for its turn.
	case s.pause.by != "" && !s.pause.own && line != "online" && line != "offline" && !strings.HasPrefix(line, "class "):
		return texts.Refusal(texts.Say("Your consumer is frozen. Ask a presenter to let it go on."))
	case strings.HasPrefix(line, "class "):
		s.out.bytes = append(append(s.out.bytes, ToClass), line[len("class "):]...)
		s.out.end()
	case setting:
		if err := s.set(name, value); err != nil {
			return err
		}
	case line == "online":
		s.sendHello()
	case line == "offline":
		s.handleDisconnect(now)
	case line == "crash":
		s.crash(now, "")
	case line == "thaw":
		s.thaw(now)
	case line == "restart":
		s.restart(now)
	case line == "close":
		s.leave(now)
		s.Tick(now) // Send the last report and the commit. The page may end before the reply, so the room leaves for it.
		s.out.bytes = append(s.out.bytes, ToBye)
		s.out.end()
	case s.consumer == nil:
		return errors.New("the consumer is not running; restart it first")
	case line == "freeze":
		s.pause.by, s.pause.own = s.config.ClientID, true
	case line == "commit":
		s.consumer.Commit(now)
	case line == "stop" || line == "poll":
		s.polling = line == "poll"
		s.consumer.StopPolling(!s.polling)
	case line == "leave":
		s.leave(now)
	default:
		return errors.New("a seat does not understand " + texts.DoubleQuote(line))
	}
	s.drawn = 0
	s.Tick(now)
	return nil
}

// sendHello queues the ToHello packet for a new connection.
func (s *Seat) sendHello() {
	s.pause.old = true
	s.out.bytes = AppendHello(s.out.bytes, Hello{RoleTab, s.key, s.config.ClientID})
	s.out.end()
}

// handleDisconnect fails the consumer's requests in flight with NETWORK_EXCEPTION, as a Kafka client does when its
// connection breaks. The consumer then retries them after the reconnect.
func (s *Seat) handleDisconnect(now protocol.Time) {
	s.online = false
	waiting := s.waiting
	s.waiting = nil
	for _, token := range waiting {
		if token&ownTokens == 0 {
			s.deliverReply(now, &protocol.Reply{Token: token, Code: protocol.NetworkException})
		}
	}
}

// crash stops the consumer without leaving the group. If a presenter ordered the crash, the parameter by is a
// sentence that names the presenter. Otherwise it is "".
func (s *Seat) crash(now protocol.Time, by string) {
	if s.consumer == nil {
		return
	}
	s.refreshView()
	s.consumer, s.crashed, s.pause = nil, true, pause{}
	s.waiting = s.waiting[:0]
	s.warn(now, history.ToneBad, by)
}

func (s *Seat) leave(now protocol.Time) {
	if s.thaw(now); s.consumer != nil {
		s.consumer.Close(now)
	}
}

// Receive handles one packet from the room.
func (s *Seat) Receive(now protocol.Time, packet []byte) error {
	if len(packet) == 0 {
		return errors.New("an empty packet came from the room")
	}
	s.lastPacketAt, s.probedAt = now, 0
	body := packet[1:]
	switch packet[0] {
	case FromWelcome:
		return s.handleWelcome(now, body)
	case FromReply:
		// Decode a copy, because a fetch reply keeps references to its bytes.
		reply, err := codec.DecodeReply(append(body[:0:0], body...))
		if err != nil {
			return err
		}
		s.reporter.countReply(&reply)
		s.handleReply(now, &reply)
	case FromError:
		s.warn(now, history.ToneBad, string(body))
	case FromOrder:
		s.handleOrder(now, string(body))
	case FromAnswer:
		s.handleAnswer(now, body)
	case FromClass:
		s.showQuestion(body)
	}
	s.Tick(now)
	return nil
}

// showQuestion sends the current class question to the page. Empty JSON removes the question.
func (s *Seat) showQuestion(json []byte) {
	s.hasQuestion, s.unconfirmedSince = len(json) > 0, 0
	s.out.bytes = append(append(s.out.bytes, ToAsked), json...)
	s.out.end()
}

func (s *Seat) handleWelcome(now protocol.Time, body []byte) error {
	if len(body) < 13 {
		return errors.New("the room's welcome was cut short")
	}
	s.online, s.unadmitted, s.participant = true, false, Standing(body[12]) == Participant
	s.followRoom()
	s.reporter.connect(readUint32(body), now)
	if s.hasQuestion {
		s.unconfirmedSince = now // Keep showing the question until the room has had time to send it again.
	}
	s.config.ClientID = string(body[13:])
	if s.consumer == nil && !s.crashed && !s.greeted {
		s.start()
	}
	s.greeted = true
	if s.pause.old && s.pause.by != "" && !s.pause.own { // The freeze ended while the seat was offline.
		s.thaw(now)
	}
	s.Tick(now)
	return nil
}

func (s *Seat) handleReply(now protocol.Time, handleReply *protocol.Reply) {
	for i, token := range s.waiting {
		if token == handleReply.Token {
			s.waiting = append(s.waiting[:i], s.waiting[i+1:]...)
			break
		}
	}
	if handleReply.Token&ownTokens == 0 {
		s.deliverReply(now, handleReply)
	} else if body, ok := handleReply.Body.(*protocol.MetadataReply); ok {
		s.total = 0
		for i := range body.Topics {
			s.total += int32(len(body.Topics[i].Partitions))
		}
	}
}

// isRoomReachable reports whether the seat is online and no probe is overdue.
func (s *Seat) isRoomReachable(now protocol.Time) bool {
	return s.online && (s.probedAt == 0 || now-s.probedAt < silentMs)
}

// probeRoom sends a Metadata request if the room has been silent for quietMs. It asks the page to reconnect if no
// packet arrives within deadMs.
func (s *Seat) probeRoom(now protocol.Time) {
	switch {
	case s.probedAt == 0 && now-s.lastPacketAt >= quietMs:
		s.probedAt = now
		s.sendOwn(&protocol.Metadata{Names: s.config.Topics})
	case s.probedAt != 0 && now-s.probedAt >= deadMs:
		s.probedAt = now
		s.out.bytes = append(s.out.bytes, ToSocket)
		s.out.end()
	}
}

// sendRequests sends the consumer's pending requests. While the seat is offline, they fail at once with
// NETWORK_EXCEPTION, as in a Kafka client, and the consumer continues with the records that it has already
// fetched.
func (s *Seat) sendRequests(now protocol.Time) {
	var unsent []protocol.Token
	for _, request := range s.consumer.Requests() {
		if s.online {
			s.send(s.starts|request.Token, request.Broker, request.Command)
		} else {
			unsent = append(unsent, request.Token)
		}
	}
	s.consumer.Sent()
	for _, token := range unsent {
		s.consumer.Reply(now, &protocol.Reply{Token: token, Code: protocol.NetworkException})
	}
}

// Tick runs the work that is due and returns the time of the next call. 0 means immediately.
func (s *Seat) Tick(now protocol.Time) protocol.Time {
	next := now.Plus(lookEvery)
	if s.unconfirmedSince != 0 && now-s.unconfirmedSince >= lookEvery {
		s.showQuestion(nil)
	}
	if s.online {
		s.probeRoom(now)
		next = now.Plus(quietMs)
	}
	if due := s.drawn.Plus(drawEvery); s.drawn != 0 && now < due {
		next = min(next, due) // Draw skips this picture.
	}
	if s.replaceIfOutdated(now); s.consumer != nil && s.pause.by == "" {
		s.consumer.Tick(now)
		s.handleFacts(now)
		s.sendReport()
		s.sendRequests(now)
		if at, ok := s.consumer.Deadline(); ok {
			next = min(next, at)
		}
		if s.consumer.Crashed() {
			s.crash(now, "")
			s.config.App.CrashAt = client.CrashNever // The next consumer must not crash again.
			return next
		}
		if s.consumer.Closed() {
			s.consumer = nil
		}
	}
	if s.consumer == nil || s.pause.own {
		s.sendReport()
	}
	if s.online && now-s.looked >= lookEvery {
		s.looked = now
		// Do not ask for the member count of a share group. The page does not show it, because the members can
		// read the same partition.
		if !s.config.Share {
			s.ask(askedMembers, "members ")
		}
		s.sendOwn(&protocol.Metadata{Names: s.config.Topics})
		s.askWaits()
	}
	return next
}

// askWaits asks the room which members the group is waiting for. It does not ask if this tab has no consumer, or
// if the consumer is stable and polling.
func (s *Seat) askWaits() {
	s.refreshView()
	if s.consumer == nil || s.polling && s.view.State == client.Stable {
		s.waits = ""
		return
	}
	s.ask(askedWaits, "waits ")
}

// Request numbers of a seat's ToAsk packets. The room repeats the number in its answer.
const (
	askedWaits = iota
	askedMembers
)

// ask sends a question about the seat's group; see Room.Ask.
func (s *Seat) ask(number uint32, verb string) {
	s.out.bytes = append(appendUint32(append(s.out.bytes, ToAsk), number), verb+s.config.GroupID...)
	s.out.end()
}

// handleAnswer handles the body of a FromAnswer packet. It ignores failed answers.
func (s *Seat) handleAnswer(now protocol.Time, body []byte) {
	switch {
	case len(body) < 5 || body[4] != 0:
	case body[0] == askedWaits:
		s.waits = string(body[5:])
	case body[0] == askedMembers:
		lines := append(strings.Split(string(body[5:]), "\n"), "", "", "") // See Room.tabStory. A real cluster sends fewer lines.
		n, _ := strconv.ParseInt(lines[0], 10, 32)
		s.members, s.cause = int32(n), lines[1]
		if lines[2] != "" {
			s.color = lines[2][0] - '0'
		}
		if strings.HasSuffix(lines[2], "+") {
			s.looked = min(s.looked, now-lookEvery/2)
		}
		if lines[3] != "" {
			s.story = lines[3]
		}
		for _, line := range lines[4:] {
			if line != "" {
				s.setEarlier(line)
			}
		}
	}
}

func (s *Seat) sendOwn(cmd protocol.Command) {
	s.tokens++
	s.send(ownTokens|s.tokens, 0, cmd)
}

func (s *Seat) send(token protocol.Token, broker int32, cmd protocol.Command) {
	s.waiting = append(s.waiting, token)
	s.out.bytes = appendUint64(append(s.out.bytes, ToCommand), uint64(token))
	s.out.bytes = codec.AppendCommand(append(s.out.bytes, byte(broker)), cmd)
	s.out.end()
}

// Output returns the next packet to send, or nil. The packet is valid until the next call. Packets of type ToPage,
// ToSocket and ToAsked are for the page; all others are for the room.
func (s *Seat) Output() []byte { return s.out.next() }
