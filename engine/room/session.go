package room

import (
	"errors"
	"slices"

	"partita/engine"
	"partita/engine/batch"
	"partita/engine/codec"
	"partita/engine/protocol"
	"partita/engine/scene"
)

// Session numbers a page or tab in its room.
type Session = protocol.Session

// session is one page or tab.
type session struct {
	id     Session
	who    Visitor
	role   uint8
	name   string
	hello  bool
	dirty  bool
	out    outbox
	cells  uint16 // of the last pull
	topic  string
	credit bool // a pull that no frame has answered yet
	beside bool // likewise one for the run that stands beside

	tab   *tab                       // nil for a page that only looks
	reads map[uint64]protocol.Offset // the offsets of its last fetch, by placeKey: its positions, as far as the room can know

	reader  *reader // nil until the tab gets records or reports
	replies uint32  // FromReply packets so far
}

// placeKey is a partition as a key of a map.
func placeKey(topic protocol.TopicID, p protocol.Partition) uint64 {
	return uint64(topic)<<32 | uint64(uint32(p))
}

// Open begins the session of a visitor.
func (r *Room) Open(who Visitor) Session {
	s := &session{id: r.nextSession, who: who}
	r.nextSession++
	r.sessions = append(r.sessions, s)
	return s.id
}

func (r *Room) session(id Session) *session {
	for _, s := range r.sessions {
		if s.id == id {
			return s
		}
	}
	return nil
}

// Close ends a session. A polite end is what a consumer's close() does: the tab's
// dynamic members leave their groups at once. After any other end only the session
// timeout finds out, as with Kafka.
func (r *Room) Close(now protocol.Time, id Session, polite bool) {
	s := r.session(id)
	if s == nil {
		return
	}
	r.Advance(now, packetMost)
	if polite {
		r.leaveAll(s)
	}
	r.submit(0, s.id, 0, &protocol.Disconnect{})
	for i := range r.sessions {
		if r.sessions[i] == s {
			r.sessions = append(r.sessions[:i], r.sessions[i+1:]...)
			break
		}
	}
	if s.tab != nil {
		s.tab.freeze.closed = r.world.Now()
	}
	r.forgetTabs()
	r.forgetReaders()
	r.changed = true
}

// leaveAll takes a tab's dynamic members out of their groups, unless the tab has come back: the
// end of its old connection may be heard late. A frozen consumer says no goodbye.
func (r *Room) leaveAll(s *session) {
	if s.tab != nil && s.tab.freeze.member == "" && !r.isOpen(s.tab, s) {
		r.leave(s, "the tab was closed", false)
	}
}

// leave takes a tab's members out of their groups, and the static ones, too, if they are to go for good.
func (r *Room) leave(s *session, reason string, static bool) {
	for _, m := range slices.Clone(s.tab.members) { // those that leave are taken off it
		if m.instance != "" && !static || !m.joined {
			continue
		}
		var cmd protocol.Command = &protocol.LeaveGroup{Group: m.group,
			Members: []protocol.LeavingMember{{Member: m.member, Instance: m.instance, Reason: reason}}}
		switch g, _ := r.world.Engine().Group(m.group); g.Kind {
		case protocol.GroupConsumer:
			cmd = &protocol.ConsumerGroupHeartbeat{Group: m.group, Member: m.member, Epoch: -1, RebalanceTimeoutMs: -1}
		case protocol.GroupShare:
			cmd = &protocol.ShareGroupHeartbeat{Group: m.group, Member: m.member, Epoch: -1}
		}
		r.submit(0, s.id, 0, cmd)
	}
}

// Receive takes one packet from a session. An error means that the session broke the
// protocol: the transport ends it with the error's text. What a person got wrong is
// answered in the session instead.
func (r *Room) Receive(now protocol.Time, id Session, packet []byte) error {
	s := r.session(id)
	switch {
	case s == nil:
		return errors.New("this session has ended")
	case len(packet) == 0:
		return errors.New("an empty packet")
	case len(packet) > MaxPacket:
		return errors.New("a packet of more than 1 MiB")
	case !s.hello && packet[0] != ToHello:
		return errors.New("the first packet must be a hello")
	}
	if packet[0] != ToPull && packet[0] != ToBeside { // who looks takes the world as it is, and waits for nothing
		r.Advance(now, packetMost)
	}
	body := packet[1:]
	switch packet[0] {
	case ToHello:
		return r.hello(s, body)
	case ToScript:
		return r.runScript(now, s, body)
	case ToCommand:
		return r.command(s, body)
	case ToPull:
		if len(body) < 2 {
			return errors.New("a pull that is too short")
		}
		s.cells, s.topic, s.credit = readUint16(body), string(body[2:]), true
		return nil
	case ToBeside:
		s.beside = true
		return nil
	case ToBye:
		r.leaveAll(s)
		return nil
	case ToReport:
		return r.takeReport(s, body)
	case ToAsk:
		return r.answer(s, body)
	}
	return errors.New("a packet of a type that this room does not know: is the page out of date? Reload it")
}

func (r *Room) hello(s *session, body []byte) error {
	hello, err := ReadHello(body)
	switch {
	case err != nil:
		return err
	case s.hello:
		return errors.New("a second hello")
	}
	s.hello, s.role = true, hello.Role
	if s.role == RoleTab {
		s.tab = r.tabOf(hello.Key)
	}
	if s.who.Browser == "" {
		s.who.Browser = hello.Key // it is known by less, then
	}
	name := hello.Name
	if r.config.Name != nil {
		name = r.config.Name(name)
	}
	if ruled := r.order.about(s.who.Browser); ruled != nil && ruled.name != "" {
		name = ruled.name
	}
	s.name = r.freeName(name, s)
	if s.name != "" && s.who.Name == "" {
		s.who.Name = s.name
	}
	if s.tab != nil {
		r.tell(s, orderCluster, r.Cluster(), "")
	}
	if s.tab != nil && s.tab.freeze.member != "" {
		r.tellFrozen(s) // before it goes on, which it does otherwise
	}
	if s.tab != nil && r.order.speaks != "" {
		r.tell(s, orderProtocol, r.order.speaks, "") // before its consumer starts
	}
	packet := append(s.out.bytes, FromWelcome)
	packet = appendUint32(packet, uint32(s.id))
	packet = append(appendFloat(packet, int64(r.world.Now())), byte(s.who.Standing))
	s.out.bytes = append(packet, s.name...)
	r.queued(s)
	r.changed = true
	return nil
}

// queued ends the packet that was appended to a session's outbox.
func (r *Room) queued(s *session) {
	s.out.end()
	if !s.dirty {
		s.dirty = true
		r.dirty = append(r.dirty, s.id)
	}
}

// Dirty lists the sessions with something in their outbox since the last call; lent
// until the next one.
func (r *Room) Dirty() []Session {
	list := append(r.lent[:0], r.dirty...)
	r.lent, r.dirty = list, r.dirty[:0]
	for _, id := range list {
		if s := r.session(id); s != nil {
			s.dirty = false
		}
	}
	return list
}

// Outbox drains what waits for a session; each packet is lent for its call.
func (r *Room) Outbox(id Session, send func(packet []byte)) {
	if s := r.session(id); s != nil {
		for packet := s.out.next(); packet != nil; packet = s.out.next() {
			send(packet)
		}
	}
}

// Next gives the oldest packet that waits for a session, nil when there is none; it
// is lent until the next call.
func (r *Room) Next(id Session) []byte {
	if s := r.session(id); s != nil {
		return s.out.next()
	}
	return nil
}

// Wants takes a session's pull credit: the viewport that it asked for. ok is false
// until the next ToPull.
func (r *Room) Wants(id Session) (cells uint16, topic string, ok bool) {
	s := r.session(id)
	if s == nil || !s.credit {
		return 0, "", false
	}
	s.credit = false
	return s.cells, s.topic, true
}

// WantsBeside is Wants for the run that stands beside the room's own, which has the same
// viewport.
func (r *Room) WantsBeside(id Session) (cells uint16, topic string, ok bool) {
	s := r.session(id)
	if w, _ := r.runner.Other(); s == nil || !s.beside || w == nil {
		return 0, "", false
	}
	s.beside = false
	return s.cells, s.topic, true
}

func (r *Room) command(s *session, body []byte) error {
	if s.role != RoleTab {
		return errors.New("only a tab that is a consumer sends commands")
	}
	if len(body) < 10 {
		return errors.New("a command that is too short")
	}
	token := protocol.Token(readUint64(body))
	cmd, err := codec.DecodeCommand(slices.Clone(body[9:])) // the engine keeps some of its bytes
	if err != nil {
		return err
	}
	if s.tab.holds(s.id, body, cmd) {
		return nil
	}
	code := r.refusal(s.tab, cmd)
	if _, writes := cmd.(*protocol.Produce); writes && s.who.Standing == Participant {
		code = protocol.TopicAuthorizationFailed // a seat reads: what participants write are lines, which are counted
	}
	if code == protocol.None && r.crowded(s, cmd) {
		code = protocol.GroupMaxSizeReached
	}
	if code != protocol.None {
		r.deliver(&protocol.Reply{To: s.id, Token: token, Code: code, Offset: -1, At: -1})
		return nil
	}
	if !r.fits(cmd) {
		return errors.New("a request for too many partitions")
	}
	switch c := cmd.(type) { // what the room knows of a tab is not the tab's to say
	case *protocol.JoinGroup:
		c.Host, c.ClientID = s.who.Host, s.name
	case *protocol.ConsumerGroupHeartbeat:
		c.Host, c.ClientID = s.who.Host, s.name
	case *protocol.ShareGroupHeartbeat:
		c.Host, c.ClientID = s.who.Host, s.name
	case *protocol.Fetch:
		c.MaxBytes = min(c.MaxBytes, fetchBytesMost)
		s.follow(c)
	case *protocol.ShareFetch:
		c.MaxBytes = min(c.MaxBytes, fetchBytesMost)
	}
	r.submit(int32(body[8]), s.id, token, cmd)
	return nil
}

// Bounds of one fetch of a tab: its partitions (see fits), and the bytes of its reply, as a
// broker's own fetch.max.bytes does. The first record batch is always sent.
const (
	fetchPartsMost = 1000
	fetchBytesMost = 1 << 20
)

// fits reports whether a tab's command names no more partitions than a consumer needs: at most fetchPartsMost
// more than the room has. A ListOffsets names each partition once, because a search by time can open a batch.
func (r *Room) fits(cmd protocol.Command) bool {
	n := 0
	switch c := cmd.(type) {
	case *protocol.Fetch:
		n = len(c.Parts)
	case *protocol.ShareFetch:
		n = len(c.Parts)
	case *protocol.OffsetForLeaderEpoch:
		n = len(c.Parts)
	case *protocol.ListOffsets:
		named := map[uint64]bool{}
		for _, p := range c.Parts {
			named[placeKey(p.Topic, p.Partition)] = true
		}
		if n = len(c.Parts); len(named) < n {
			return false
		}
	}
	if n <= fetchPartsMost {
		return true
	}
	r.world.Engine().Topics(func(t engine.TopicView) bool {
		n -= int(t.Partitions)
		return n > 0
	})
	return n <= fetchPartsMost
}

func (s *session) follow(c *protocol.Fetch) {
	s.reads = make(map[uint64]protocol.Offset, len(c.Parts))
	for _, p := range c.Parts {
		s.reads[placeKey(p.Topic, p.Partition)] = p.Offset
	}
}

// deliver queues a reply for the tab that asked.
func (r *Room) deliver(reply *protocol.Reply) {
	if reply.To >= WireBase {
		if r.noteClientReply(reply); r.OnWire != nil && reply.Token != 0 {
			r.OnWire(reply)
		}
		return
	}
	s := r.session(reply.To)
	if s == nil || reply.Token == 0 {
		return
	}
	if body, ok := reply.Body.(*protocol.FetchReply); ok && r.config.Open != nil {
		left := fetchBytesMost
		for i := range body.Parts {
			body.Parts[i].Records = opened(r.config.Open, body.Parts[i].Records, &left)
		}
	}
	r.noteTabReply(s, reply)
	most := MaxPacket
	switch reply.Body.(type) {
	case *protocol.FetchReply, *protocol.ShareFetchReply:
		most = 0 // the first record batch is always sent
	}
	s.out.bytes = append(s.out.bytes, FromReply)
	packet, fits := codec.AppendReplyWithin(s.out.bytes, reply, most)
	if !fits {
		packet = codec.AppendReply(s.out.bytes, &protocol.Reply{Token: reply.Token, Code: protocol.PolicyViolation, Offset: -1, At: -1,
			Reason: "The answer has more than 1 MiB: ask about fewer things at once."})
	}
	s.out.bytes = packet
	r.queued(s)
}

// opened gives record batches without a codec, which tabs do not have, up to so many bytes that are left. The tab asks for the others again, and for those that cannot be opened now.
func opened(open func(batches []byte) []byte, records []byte, left *int) (all []byte) {
	if !compressed(records) {
		return records
	}
	for {
		h, err := batch.Parse(records)
		if err != nil || *left <= 0 {
			return all
		}
		one := records[:h.Size()]
		if h.Codec() != batch.None {
			one = open(one)
			if h, err := batch.Parse(one); err != nil || h.Codec() != batch.None {
				return all
			}
		}
		all = append(all, one...)
		*left -= len(one)
		records = records[h.Size():]
	}
}

func compressed(records []byte) bool {
	for {
		h, err := batch.Parse(records)
		if err != nil || h.Codec() != batch.None {
			return err == nil
		}
		records = records[h.Size():]
	}
}

func (r *Room) instanceOf(ev *protocol.Event) string {
	r.memberScratch = r.world.Engine().Members(ev.Group, r.memberScratch[:0])
	for i := range r.memberScratch {
		if r.memberScratch[i].ID == ev.Member {
			return r.memberScratch[i].Instance
		}
	}
	return ""
}

// tell sends a sentence to every tab of the room.
func (r *Room) notifyTabs(note *scene.Note) {
	for _, s := range r.sessions {
		if s.role != RoleTab || !s.hello {
			continue
		}
		s.out.bytes = appendFloat(append(s.out.bytes, FromNotes), note.Seq)
		s.out.bytes = append(append(s.out.bytes, '0'+byte(note.Tone)), note.Text...)
		r.queued(s)
	}
}
