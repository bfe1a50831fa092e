package room

import (
	"errors"
	"strconv"
	"strings"

	"partita/engine/ascii"
	"partita/engine/client"
	"partita/engine/codec"
	"partita/engine/protocol"
	"partita/engine/scene"
	"partita/engine/sim"
)

// Types of packets that a Seat makes for its own tab, not for the room.
const (
	ToPage   uint8 = 128 + iota // a picture
	ToSocket                    // nothing: the connection is dead, and another may do
	ToAsked                     // what the class is asked, as JSON (web/class); nothing when that is over
)

// ownTokens marks the tokens of requests that the seat makes for itself, beside
// those of its consumer.
const ownTokens protocol.Token = 1 << 63

// lookEvery is how often a seat asks about its group, in milliseconds.
const lookEvery = 2_000

// After quietMs without a word from the room a seat asks for one. If none comes within
// silentMs it says that the room cannot be reached, for a socket does not notice for minutes
// that nothing comes through; after deadMs it gives the connection up for a new one.
const (
	quietMs  = 500
	silentMs = 900
	deadMs   = 8_000
)

// Seat is the tab's end of a session: the consumer that the tab is, and the packets
// to and from the room. It keeps no clock; heartbeats go out only if Tick is called,
// so a frozen tab is frozen for the group as well.
type Seat struct {
	config    client.ConsumerConfig
	room      string
	key       string // by which the room knows this tab again
	consumer  *client.Consumer
	crashed   bool
	polling   bool
	online    bool
	greeted   bool
	overslept bool   // the consumer left because it did not poll, and has not joined since
	expelled  bool   // the coordinator took it out, and it has not joined since
	evicted   string // who took it out, or why it did not come in, as a phrase; empty: nobody
	pause     pause  // a presenter has frozen it

	cluster  string         // the name of the room's cluster; empty before the room has said it
	starts   protocol.Token // the number of the consumer, in startBits
	outdated bool           // the consumer has another protocol or another cluster than the room

	taught bool          // its class is asked something
	untold protocol.Time // since when the room has not said so on a new connection; 0: it has

	heard    protocol.Time // the room's last packet
	inquired protocol.Time // when it was asked for a word and has not given one since; 0: it has

	out     outbox
	waiting []protocol.Token // sent and not answered
	tokens  protocol.Token   // of the seat's own requests
	looked  protocol.Time
	members int32  // how many the group had when the room last answered; 0: unknown
	total   int32  // partitions of the topics
	waits   string // for whom the group waits, as a phrase; empty: for nobody

	reporter reporter

	notes   []scene.Note
	noted   int64
	tapes   []tape
	history history
	view    client.ConsumerView
	picture scene.Seat
	drawn   protocol.Time
}

// NewSeat makes a seat from lines of name=value: room, name, topics and key (see Hello), and any
// setting of a consumer by its Kafka name.
func NewSeat(settings string) (*Seat, error) {
	s := &Seat{config: client.DefaultConsumerConfig(), polling: true, total: -1}
	s.config.AutoOffsetReset = "earliest"
	// People look at the others' tabs: who comes, goes or adds a partition is seen there soon. A
	// session of 10 s was Kafka's default up to 2.8; today's 45 s are long in front of a class. In a real
	// cluster only classic members may choose that, as Kafka's clients still are unless told otherwise;
	// "seat protocol consumer" changes it for a room.
	s.config.SessionTimeoutMs, s.config.HeartbeatIntervalMs, s.config.MetadataMaxAgeMs = 10_000, 300, 3_000
	s.config.AllowAutoCreate = false    // whoever runs the room deletes a topic to make another
	s.config.MaxPollRecords = 5         // it joins again when it polls, after these
	s.config.MaxPollIntervalMs = 60_000 // so long does a class wait for one who does not poll; Kafka's 5 min are a lesson's end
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
			if len(value) < KeyLeast || len(value) > KeyMost {
				err = errors.New("a key of a tab has 16 to 64 bytes")
			}
			s.key = value
		case "topics":
			s.config.Topics = strings.Split(value, ",")
		default:
			if ms, bad := client.Duration(value); bad == nil && strings.HasSuffix(name, ".ms") {
				value = strconv.FormatInt(ms, 10) // people may write 10s, as in scripts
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
		return nil, errors.New("a seat reads: output is for simulated consumers")
	}
	if s.config.GroupID == "" || len(s.config.Topics) == 0 {
		return nil, errors.New("a seat needs group.id and topics")
	}
	return s, nil
}

// Order carries out one line from the page: online, offline, commit, stop, poll,
// crash, restart, leave, close, an answer for the class (class vote 3 2), or a setting as name=value
// (process=200ms).
func (s *Seat) Order(now protocol.Time, line string) error {
	name, value, setting := strings.Cut(line, "=")
	switch {
	case s.pause.by != "" && line != "online" && line != "offline" && !strings.HasPrefix(line, "class "):
		return sim.Refusal(sim.Say("your consumer is frozen: a presenter can let it go on"))
	case strings.HasPrefix(line, "class "):
		s.out.bytes = append(append(s.out.bytes, ToClass), line[len("class "):]...)
		s.out.end()
	case setting:
		config := s.config
		if err := config.Set(name, value); err != nil {
			return err
		}
		if name != "process" {
			return errors.New(name + " can be set before the consumer starts, not while it runs")
		}
		s.config = config
		if s.consumer != nil {
			s.consumer.SetProcess(config.App.ProcessMs)
		}
	case line == "online":
		s.hello()
	case line == "offline":
		s.lostRoom(now)
	case line == "crash":
		s.crash(now)
	case line == "restart":
		s.restart(now)
	case line == "close":
		s.leave(now)
		s.out.bytes = append(s.out.bytes, ToBye)
		s.out.end()
	case s.consumer == nil:
		return errors.New("there is no consumer now: restart it first")
	case line == "commit":
		s.consumer.Commit(now)
	case line == "stop" || line == "poll":
		s.polling = line == "poll"
		s.consumer.StopPolling(!s.polling)
	case line == "leave":
		s.leave(now)
	default:
		return errors.New("a seat does not know " + sim.Quote(line))
	}
	s.drawn = 0
	s.Tick(now)
	return nil
}

// hello greets the room on a new socket.
func (s *Seat) hello() {
	s.pause.old = true
	s.out.bytes = AppendHello(s.out.bytes, Hello{RoleTab, s.key, s.config.ClientID})
	s.out.end()
}

// lostRoom answers what is under way with NETWORK_EXCEPTION, as a client does whose
// connection broke, so that the consumer tries again when there is a socket.
func (s *Seat) lostRoom(now protocol.Time) {
	s.online = false
	waiting := s.waiting
	s.waiting = nil
	for _, token := range waiting {
		if token&ownTokens == 0 {
			s.answer(now, &protocol.Reply{Token: token, Code: protocol.NetworkException})
		}
	}
}

func (s *Seat) crash(now protocol.Time) {
	if s.consumer == nil {
		return
	}
	s.look()
	s.consumer, s.crashed = nil, true
	s.waiting = s.waiting[:0]
	s.note(now, sim.ToneBad, sim.Say("You crashed without leaving the group. The coordinator only notices when your session times out."))
}

func (s *Seat) leave(now protocol.Time) {
	if s.consumer != nil {
		s.consumer.Close(now)
	}
}

func (s *Seat) note(now protocol.Time, tone sim.Tone, text string) {
	s.noted++
	s.notes = append(s.notes, scene.Note{Seq: s.noted, At: int64(now), Tone: tone, Text: text})
	if len(s.notes) > scene.NotesMost {
		s.notes = append(s.notes[:0], s.notes[1:]...)
	}
	s.drawn = 0
}

// Receive takes one packet from the room.
func (s *Seat) Receive(now protocol.Time, packet []byte) error {
	if len(packet) == 0 {
		return errors.New("an empty packet came from the room")
	}
	s.heard, s.inquired = now, 0
	body := packet[1:]
	switch packet[0] {
	case FromWelcome:
		return s.welcome(now, body)
	case FromReply:
		reply, err := codec.DecodeReply(append(body[:0:0], body...)) // a fetch reply aliases its bytes
		if err != nil {
			return err
		}
		s.reporter.received(&reply)
		s.reply(now, &reply)
	case FromNotes:
		if len(body) >= 8 {
			s.hear(now, string(body[8:]))
		}
	case FromError:
		s.note(now, sim.ToneBad, string(body))
	case FromOrder:
		s.obey(now, string(body))
	case FromAnswer:
		s.answered(body)
	case FromClass:
		s.asked(body)
	}
	s.Tick(now)
	return nil
}

// asked tells the page what the class is asked.
func (s *Seat) asked(json []byte) {
	s.taught, s.untold = len(json) > 0, 0
	s.out.bytes = append(append(s.out.bytes, ToAsked), json...)
	s.out.end()
}

func (s *Seat) welcome(now protocol.Time, body []byte) error {
	if len(body) < 13 {
		return errors.New("the room's welcome was cut short")
	}
	s.online = true
	s.reporter.connect(readUint32(body), now)
	if s.taught {
		s.untold = now // what the page shows stays until the room has had time to say so again
	}
	s.config.ClientID = string(body[13:])
	if s.consumer == nil && !s.crashed && !s.greeted {
		s.start()
	}
	s.greeted = true
	if s.pause.old && s.pause.by != "" { // somebody has let it go on while it was away
		s.thaw(now)
	}
	s.Tick(now)
	return nil
}

// obey does what a presenter wants of this tab.
func (s *Seat) obey(now protocol.Time, order string) {
	order, why, _ := strings.Cut(order, "\n")
	order, rest, _ := strings.Cut(order, " ")
	switch order {
	case orderFreeze:
		s.freeze(now, rest, why)
		return
	case orderThaw:
		s.thaw(now)
	case orderOut:
		s.pause = pause{}
		s.consumer, s.crashed, s.evicted = nil, false, why
		s.waiting = s.waiting[:0]
		s.out.bytes = append(s.out.bytes, ToBye) // it may be joining at this moment
		s.out.end()
	case orderCrash:
		s.pause = pause{}
		s.crash(now)
	case orderPoll:
		if s.polling = true; s.consumer != nil {
			s.consumer.StopPolling(false)
		}
	case orderName:
		s.config.ClientID = rest
	case orderProtocol:
		s.speak(rest)
	case orderCluster:
		s.meet(now, rest)
	}
	if why != "" {
		s.note(now, sim.ToneWarn, why)
	}
}

// hear keeps the room's sentences, one a line, each after a byte with its tone.
func (s *Seat) hear(now protocol.Time, lines string) {
	for _, line := range strings.Split(lines, "\n") {
		if len(line) > 1 {
			s.note(now, sim.Tone(line[0]-'0'), line[1:])
		}
	}
}

func (s *Seat) reply(now protocol.Time, reply *protocol.Reply) {
	for i, token := range s.waiting {
		if token == reply.Token {
			s.waiting = append(s.waiting[:i], s.waiting[i+1:]...)
			break
		}
	}
	if reply.Token&ownTokens == 0 {
		s.answer(now, reply)
	} else if body, ok := reply.Body.(*protocol.MetadataReply); ok {
		s.total = 0
		for i := range body.Topics {
			s.total += int32(len(body.Topics[i].Partitions))
		}
	}
}

// reached reports whether the room answers.
func (s *Seat) reached(now protocol.Time) bool {
	return s.online && (s.inquired == 0 || now-s.inquired < silentMs)
}

// listen asks for a word from a room that has been quiet, and gives up a dead connection.
func (s *Seat) listen(now protocol.Time) {
	switch {
	case s.inquired == 0 && now-s.heard >= quietMs:
		s.inquired = now
		s.sendOwn(&protocol.Metadata{Names: s.config.Topics})
	case s.inquired != 0 && now-s.inquired >= deadMs:
		s.inquired = now
		s.out.bytes = append(s.out.bytes, ToSocket)
		s.out.end()
	}
}

// request sends what the consumer asks for; without a connection it hears so at once, as a client
// does, and goes on with what it has in hand.
func (s *Seat) request(now protocol.Time) {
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

// Tick runs what is due and gives the time of the next call; 0 stands for at once.
func (s *Seat) Tick(now protocol.Time) protocol.Time {
	next := now.Plus(lookEvery)
	if s.untold != 0 && now-s.untold >= lookEvery {
		s.asked(nil)
	}
	if s.online {
		s.listen(now)
		next = now.Plus(quietMs)
	}
	if s.renew(); s.consumer != nil && s.pause.by == "" {
		s.consumer.Tick(now)
		s.takeFacts(now)
		s.report()
		s.request(now)
		if at, ok := s.consumer.Deadline(); ok {
			next = min(next, at)
		}
		if s.consumer.Crashed() {
			s.crash(now)
			s.config.App.CrashAt = client.CrashNever // the next process does not
			return next
		}
		if s.consumer.Closed() {
			s.consumer = nil
			s.note(now, sim.TonePlain, sim.Say("You left the group. The others share your partitions."))
		}
	}
	if s.consumer == nil {
		s.report()
	}
	if s.online && now-s.looked >= lookEvery {
		s.looked = now
		if !s.config.Share { // members of a share group can read the same partition, so the page does not count them
			s.ask(askedMembers, "members ")
		}
		s.sendOwn(&protocol.Metadata{Names: s.config.Topics})
		s.askWaits()
	}
	return next
}

// askWaits asks for whom the group waits, unless this tab is at work.
func (s *Seat) askWaits() {
	s.look()
	if s.consumer == nil || s.polling && s.view.State == client.Stable {
		s.waits = ""
		return
	}
	s.ask(askedWaits, "waits ")
}

// The numbers of a seat's questions, which the answers repeat.
const (
	askedWaits = iota
	askedMembers
)

// ask sends a question about the seat's group; see Room.Ask.
func (s *Seat) ask(number uint32, verb string) {
	s.out.bytes = append(appendUint32(append(s.out.bytes, ToAsk), number), verb+s.config.GroupID...)
	s.out.end()
}

// answered takes the body of a FromAnswer packet. A refusal changes nothing.
func (s *Seat) answered(body []byte) {
	switch {
	case len(body) < 5 || body[4] != 0:
	case body[0] == askedWaits:
		s.waits = string(body[5:])
	case body[0] == askedMembers:
		n, _ := ascii.ParseInt(string(body[5:]), 32)
		s.members = int32(n)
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

// Output gives the next packet to send, nil when there is none; lent until the next
// call. Packets of type ToPage and ToAsked are for the page, all others for the room.
func (s *Seat) Output() []byte { return s.out.next() }
