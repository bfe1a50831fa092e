package room

import (
	"errors"
	"slices"

	"partita/engine/base/lists"
	"partita/engine/cluster"
	"partita/engine/kafka/batch"
	"partita/engine/kafka/protocol"
	"partita/engine/room/codec"
	"partita/engine/script"
)

// Session identifies the connection of a page or tab within its room.
type Session = protocol.Session

// session is the room's state for one connected page or tab.
type session struct {
	id         Session
	who        Visitor
	role       uint8
	name       string
	nameKey    string // the result of Room.nameKey for the name
	hello      bool
	dirty      bool
	out        outbox
	cells      uint16 // record cells per log, from the page's last frame request
	topic      string
	credit     bool // true if the page has requested a frame and is waiting for it
	comparison bool // true if the page is waiting for a frame of the comparison run

	console script.Console // the variables and files of the page's console

	tab *tab // nil for a viewer
	// reads has the offsets of the tab's last fetch, keyed by placeKey. The room shows them as the tab's
	// positions.
	reads map[uint64]protocol.Offset

	told    told
	reader  *reader // nil until the tab receives records or sends a report
	replies uint32  // number of FromReply packets sent so far
}

// placeKey combines a topic and a partition into a map key.
func placeKey(topic protocol.TopicID, p protocol.Partition) uint64 {
	return uint64(topic)<<32 | uint64(uint32(p))
}

// Open starts a session for a visitor and returns its id.
func (r *Room) Open(who Visitor) Session {
	s := &session{id: r.nextSession, who: who}
	r.nextSession++
	r.sessions = append(r.sessions, s)
	return s.id
}

// session returns an open session, or nil.
func (r *Room) session(id Session) *session {
	if i, open := r.findSession(id); open {
		return r.sessions[i]
	}
	return nil
}

// findSession returns the index of a session in r.sessions, which is sorted by id.
func (r *Room) findSession(id Session) (index int, open bool) {
	return lists.Search(len(r.sessions), func(i int) int { return int(int64(r.sessions[i].id) - int64(id)) })
}

// Close ends a session. If polite is true, the tab's consumer commits and leaves its group, as in close().
// Otherwise its member stays until the session timeout, as in Kafka.
func (r *Room) Close(now protocol.Time, id Session, polite bool) {
	s := r.session(id)
	if s == nil {
		return
	}
	r.Advance(now, maxWorkPerPacket)
	if polite {
		r.closeConsumer(s)
	}
	r.submit(0, s.id, 0, &protocol.Disconnect{})
	i, _ := r.findSession(id)
	r.sessions = lists.RemoveAt(r.sessions, i)
	if s.tab != nil {
		s.tab.freeze.closed = r.world.Now()
		r.detachSession(s)
	}
	r.forgetTabs()
	r.forgetReaders()
	r.changed = true
}

// leave removes a tab's dynamic members from their groups. If static is true, it also removes the static members.
func (r *Room) leave(s *session, reason string, static bool) {
	for _, m := range slices.Clone(s.tab.members) { // Iterate over a copy, because leaving changes the list.
		if m.joined && (m.instance == "" || static) {
			r.removeMember(s.id, &m, reason)
		}
	}
}

// removeMember sends the request with which a member leaves its group.
func (r *Room) removeMember(from Session, m *membership, reason string) {
	var cmd protocol.Command = &protocol.LeaveGroup{Group: m.group,
		Members: []protocol.LeavingMember{{Member: m.member, Instance: m.instance, Reason: reason}}}
	switch g, _ := r.world.Engine().Group(m.group); g.Kind {
	case protocol.GroupConsumer:
		cmd = &protocol.ConsumerGroupHeartbeat{Group: m.group, Member: m.member, Epoch: -1, RebalanceTimeoutMs: -1}
	case protocol.GroupShare:
		cmd = &protocol.ShareGroupHeartbeat{Group: m.group, Member: m.member, Epoch: -1}
	}
	r.submit(0, from, 0, cmd)
}

// Receive handles one packet from a session. An error means that the session violated the protocol, and the
// transport must close it with the error's text. A user's mistake is not an error: the room answers it with a
// packet.
func (r *Room) Receive(now protocol.Time, id Session, packet []byte) error {
	s := r.session(id)
	switch {
	case s == nil:
		return errors.New("this session has ended")
	case len(packet) == 0:
		return errors.New("the packet is empty")
	case len(packet) > MaxPacket:
		return errors.New("the packet is larger than 1 MiB")
	case !s.hello && packet[0] != ToHello:
		return errors.New("the first packet must be a hello")
	}
	// A request for a frame does not advance the world, so that a viewer never waits for pending simulation work.
	if packet[0] != ToPull && packet[0] != ToBeside {
		r.Advance(now, maxWorkPerPacket)
	}
	body := packet[1:]
	switch packet[0] {
	case ToHello:
		return r.handleHello(s, body)
	case ToScript:
		return r.runScript(now, s, body)
	case ToCommand:
		return r.handleCommand(s, body)
	case ToPull:
		if len(body) < 2 {
			return errors.New("the pull packet is too short")
		}
		s.cells, s.topic, s.credit = readUint16(body), string(body[2:]), true
		return nil
	case ToBeside:
		s.comparison = true
		return nil
	case ToBye:
		r.closeConsumer(s)
		return nil
	case ToReport:
		return r.handleReport(s, body)
	case ToAsk:
		return r.answer(s, body)
	}
	return errors.New("the packet has an unknown type; the page may be out of date, so reload it")
}

func (r *Room) handleHello(s *session, body []byte) error {
	hello, err := ReadHello(body)
	switch {
	case err != nil:
		return err
	case s.hello:
		return errors.New("the session has already sent its hello")
	}
	s.hello, s.role = true, hello.Role
	if s.role == RoleTab {
		s.tab = r.tabOf(hello.Key)
		s.tab.open = append(s.tab.open, s)
	}
	if s.who.Browser == "" {
		s.who.Browser = hello.Key // Without a browser id, fall back to the tab's key.
	}
	name := hello.Name
	if r.config.Name != nil {
		name = r.config.Name(name)
	}
	if ruled := r.order.findModerationEntry(s.who.Browser); ruled != nil && ruled.name != "" {
		name = ruled.name
	}
	r.setName(s, name)
	if s.name != "" && s.who.Name == "" {
		s.who.Name = s.name
	}
	if s.tab != nil {
		s.tab.person = s.guest().Person
		r.sendRoomSettings(s) // Send these first, because FromWelcome starts the consumer.
		r.repeatAnnouncement(s)
	}
	if s.tab != nil && s.tab.freeze.member != "" {
		r.sendFreezeOrder(s) // Send this before FromWelcome, or the seat would assume that its freeze has ended.
	}
	packet := append(s.out.bytes, FromWelcome)
	packet = appendUint32(packet, uint32(s.id))
	packet = append(appendFloat(packet, int64(r.world.Now())), byte(s.who.Standing))
	s.out.bytes = append(packet, s.name...)
	r.endPacket(s)
	r.changed = true
	return nil
}

// endPacket completes the packet that was appended to a session's outbox. It adds the session to the list of
// sessions that have packets to send.
func (r *Room) endPacket(s *session) {
	s.out.end()
	if !s.dirty {
		s.dirty = true
		r.dirty = append(r.dirty, s.id)
	}
}

// DirtySessions returns the sessions for which packets were queued since the last call. The slice is valid until
// the next call.
func (r *Room) DirtySessions() []Session {
	list := append(r.lent[:0], r.dirty...)
	r.lent, r.dirty = list, r.dirty[:0]
	for _, id := range list {
		if s := r.session(id); s != nil {
			s.dirty = false
		}
	}
	return list
}

// DrainOutbox calls the function send for each packet that is queued for a session. The packet is valid only
// during that call.
func (r *Room) DrainOutbox(id Session, send func(packet []byte)) {
	if s := r.session(id); s != nil {
		for packet := s.out.next(); packet != nil; packet = s.out.next() {
			send(packet)
		}
	}
}

// NextPacket removes and returns the oldest packet that is queued for a session, or nil. The packet is valid until
// the next call.
func (r *Room) NextPacket(id Session) []byte {
	if s := r.session(id); s != nil {
		return s.out.next()
	}
	return nil
}

// ConsumePull returns the viewport of a session's pending frame request (ToPull), and marks that request as
// answered. ok is false if no request is pending.
func (r *Room) ConsumePull(id Session) (cells uint16, topic string, ok bool) {
	s := r.session(id)
	if s == nil || !s.credit {
		return 0, "", false
	}
	s.credit = false
	return s.cells, s.topic, true
}

// ConsumeComparisonPull returns the viewport of a session's pending request for a frame of the comparison run, and
// marks that request as answered. ok is false if no such request is pending or the room has no comparison run.
func (r *Room) ConsumeComparisonPull(id Session) (cells uint16, topic string, ok bool) {
	s := r.session(id)
	if w, _ := r.runner.Other(); s == nil || !s.comparison || w == nil {
		return 0, "", false
	}
	s.comparison = false
	return s.cells, s.topic, true
}

func (r *Room) handleCommand(s *session, body []byte) error {
	if s.role != RoleTab {
		return errors.New("only a seat can send commands")
	}
	if len(body) < 10 {
		return errors.New("the command packet is too short")
	}
	token := protocol.Token(readUint64(body))
	// Decode a copy, because the engine keeps references to the command's bytes.
	cmd, err := codec.DecodeCommand(slices.Clone(body[9:]))
	if err != nil {
		return err
	}
	if s.tab.bufferIfFrozen(s.id, body, cmd) {
		return nil
	}
	code := r.refusal(s.tab, cmd)
	if code == protocol.None && s.who.Standing == Participant {
		code = r.restrict(s.tab, cmd)
	}
	if code == protocol.None && r.refuseExtraSeat(s, cmd) {
		code = protocol.GroupMaxSizeReached
	}
	if code != protocol.None {
		r.deliver(&protocol.Reply{To: s.id, Token: token, Code: code, Offset: -1, At: -1})
		return nil
	}
	if !r.isWithinPartitionLimit(cmd) {
		return errors.New("the request names too many partitions")
	}
	switch c := cmd.(type) { // Do not trust the host, client id and size limit that the tab sent.
	case *protocol.JoinGroup:
		c.Host, c.ClientID = s.who.Host, r.joinName(s)
	case *protocol.ConsumerGroupHeartbeat:
		c.Host, c.ClientID = s.who.Host, r.joinName(s)
	case *protocol.ShareGroupHeartbeat:
		c.Host, c.ClientID = s.who.Host, r.joinName(s)
	case *protocol.Fetch:
		c.MaxBytes = min(c.MaxBytes, maxFetchBytes)
		s.recordPositions(c)
	case *protocol.ShareFetch:
		c.MaxBytes = min(c.MaxBytes, maxFetchBytes)
	case *protocol.ListOffsets:
		r.noteReset(s.tab, c)
	}
	r.submit(int32(body[8]), s.id, token, cmd)
	if s.who.Standing == Participant {
		r.trimMembers(s.tab)
	}
	return nil
}

// Limits for one fetch of a tab. maxFetchPartitions limits the partitions (see isWithinPartitionLimit). maxFetchBytes
// limits the size of the reply, like a broker's fetch.max.bytes. The first record batch is always sent.
const (
	maxFetchPartitions = 1000
	maxFetchBytes      = 1 << 20
)

// isWithinPartitionLimit reports whether a tab's command lists an acceptable number of partitions. The limit is
// the room's partition count plus maxFetchPartitions. A ListOffsets must also list each partition only once, because a
// search by timestamp can decompress a batch.
func (r *Room) isWithinPartitionLimit(cmd protocol.Command) bool {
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
	if n <= maxFetchPartitions {
		return true
	}
	r.world.Engine().Topics(func(t cluster.TopicView) bool {
		n -= int(t.Partitions)
		return n > 0
	})
	return n <= maxFetchPartitions
}

func (s *session) recordPositions(c *protocol.Fetch) {
	s.reads = make(map[uint64]protocol.Offset, len(c.Parts))
	for _, p := range c.Parts {
		s.reads[placeKey(p.Topic, p.Partition)] = p.Offset
	}
}

// deliver queues a reply for the tab that sent the request. Replies to Kafka clients go to OnWire.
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
		left := maxFetchBytes
		for i := range body.Parts {
			body.Parts[i].Records = opened(r.config.Open, body.Parts[i].Records, &left)
		}
	}
	r.world.MaskReply(reply)
	r.noteTabReply(s, reply)
	maximum := MaxPacket
	switch reply.Body.(type) {
	case *protocol.FetchReply, *protocol.ShareFetchReply:
		maximum = 0 // No limit here, because the first record batch is always sent.
	}
	s.out.bytes = append(s.out.bytes, FromReply)
	packet, fits := codec.AppendReplyWithin(s.out.bytes, reply, maximum)
	if !fits {
		packet = codec.AppendReply(s.out.bytes, &protocol.Reply{Token: reply.Token, Code: protocol.PolicyViolation, Offset: -1, At: -1,
			Reason: "The answer has more than 1 MiB: ask about fewer things at once."})
	}
	s.out.bytes = packet
	r.endPacket(s)
}

// opened decompresses record batches for a tab, because a tab cannot decompress them. It subtracts their size from
// the byte budget *left. It stops when the budget is used up or a batch cannot be decompressed now. The tab then
// fetches the remaining batches again.
func opened(open func(batches []byte) []byte, records []byte, left *int) (all []byte) {
	if !hasCompressedBatch(records) {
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

func hasCompressedBatch(records []byte) bool {
	for {
		h, err := batch.Parse(records)
		if err != nil || h.Codec() != batch.None {
			return err == nil
		}
		records = records[h.Size():]
	}
}
