package room

import (
	"strconv"

	"partita/engine/base/lists"
	"partita/engine/base/texts"
	"partita/engine/client"
	"partita/engine/explain/frame"
	"partita/engine/kafka/protocol"
	"partita/engine/sim"
)

// drawEvery is the minimum interval between two pictures of a seat, in milliseconds.
const drawEvery = 33

// maxDrawnPartitions is the maximum number of partitions whose records a seat draws. Further partitions are shown as text
// only.
const maxDrawnPartitions = 256

// tapeKept is the number of processed records that a seat shows for each partition.
const tapeKept = 12

// tape holds the display cells of one partition, one cell for each recently processed record.
type tape struct {
	id        protocol.TopicID
	partition protocol.Partition
	processed protocol.Offset // the offset after the last processed record
	cells     []uint32
	offsets   []protocol.Offset
}

// historyKept is the maximum number of records in a seat's history.
const historyKept = 1 << 17

// history lists the first historyKept records that the tab processed, oldest first. The user can download it.
type history struct {
	rows []processed
	keys []byte
}

type processed struct {
	at        protocol.Time
	topic     string
	partition protocol.Partition
	offset    protocol.Offset
	epoch     int32
	keyStart  int32 // index into history.keys; -1: null key
	keyEnd    int32
}

func (h *history) add(f *client.Fact) {
	if len(h.rows) >= historyKept {
		return
	}
	row := processed{at: f.At, topic: f.Topic, partition: f.Partition, offset: f.Offset, epoch: f.Epoch, keyStart: -1}
	if f.Key != nil {
		row.keyStart = int32(len(h.keys))
		h.keys = append(h.keys, f.Key...)
		row.keyEnd = int32(len(h.keys))
	}
	h.rows = append(h.rows, row)
}

// AppendHistory appends the records that this tab processed as CSV (RFC 4180). The columns are at, topic,
// partition, offset, generation and key. A null key is an empty field, and an empty key is "".
func (s *Seat) AppendHistory(dst []byte) []byte {
	dst = append(dst, "at,topic,partition,offset,generation,key\n"...)
	for i := range s.history.rows {
		row := &s.history.rows[i]
		dst = strconv.AppendInt(dst, int64(row.at), 10)
		dst = texts.AppendCell(append(dst, ','), row.topic)
		dst = strconv.AppendInt(append(dst, ','), int64(row.partition), 10)
		dst = strconv.AppendInt(append(dst, ','), int64(row.offset), 10)
		dst = strconv.AppendInt(append(dst, ','), int64(row.epoch), 10)
		dst = append(dst, ',')
		if row.keyStart >= 0 {
			dst = texts.AppendCell(dst, string(s.history.keys[row.keyStart:row.keyEnd]))
		}
		dst = append(dst, '\n')
	}
	return dst
}

func (s *Seat) handleFacts(now protocol.Time) {
	facts := s.consumer.Facts()
	for i := 0; i < len(facts); {
		name, end := groupFacts(facts[i:])
		for j := i; j < i+end; j++ {
			if facts[j].Kind == client.FactRevoked || facts[j].Kind == client.FactLost {
				s.dropTape(facts[j].ID, facts[j].Partition)
			}
		}
		s.handleFact(now, &facts[i], name, end)
		i += end
	}
	s.consumer.ClearFacts()
}

// maxNamedPartitions is the maximum number of partitions that one event sentence (note) lists.
const maxNamedPartitions = 50

// groupFacts counts how many consumer events (facts) at the start of the list can be described in one sentence. It
// returns their partitions as text, and the count. Only consecutive facts of the same kind (assigned, revoked or
// lost) are grouped.
func groupFacts(facts []client.Fact) (names string, n int) {
	for i := range facts {
		f := &facts[i]
		if i > 0 && (f.Kind != facts[0].Kind || f.Kind != client.FactAssigned && f.Kind != client.FactRevoked && f.Kind != client.FactLost) {
			break
		}
		if i > 0 && i <= maxNamedPartitions {
			names += ", "
		}
		if i < maxNamedPartitions {
			names += protocol.TopicPartition{Topic: f.Topic, Partition: f.Partition}.String()
		} else if i == maxNamedPartitions {
			names += "…"
		}
		n++
	}
	return names, n
}

// handleFact updates the seat after an event (fact) of its consumer. f is the first of n facts that are described
// together. The parameter name lists their partitions.
func (s *Seat) handleFact(now protocol.Time, f *client.Fact, name string, n int) {
	switch f.Kind {
	case client.FactProcessed:
		s.history.add(f)
		s.reporter.addProcessed(f)
		t := s.tapeOf(f.ID, f.Partition)
		t.processed = f.End
		t.cells = append(t.cells, frame.Cell(f.Key, f.Value))
		t.offsets = append(t.offsets, f.Offset)
		if extra := len(t.cells) - tapeKept; extra > 0 {
			t.cells = append(t.cells[:0], t.cells[extra:]...)
			t.offsets = append(t.offsets[:0], t.offsets[extra:]...)
		}
	case client.FactJoined:
		s.looked, s.overslept, s.expelled = 0, false, false
		s.note(now, sim.ToneGood, texts.Say("You are in {0}, generation {1}.", s.config.GroupID, strconv.Itoa(int(f.Epoch))))
	case client.FactAssigned:
		text := texts.Say("The coordinator gave you {0}.", name)
		if f.Offset >= 0 && n == 1 {
			text = texts.Say("The coordinator gave you {0}, starting at committed offset {1}.", name, strconv.FormatInt(int64(f.Offset), 10))
		}
		s.note(now, sim.TonePlain, text)
	case client.FactRevoked:
		text := texts.Say("{0} was revoked.", name)
		if n > 1 {
			text = texts.Say("{0} were revoked.", name)
		}
		s.note(now, sim.TonePlain, text)
	case client.FactLost:
		text := texts.Say("{0} was lost: somebody else may own it already.", name)
		if n > 1 {
			text = texts.Say("{0} were lost: others may own them already.", name)
		}
		s.note(now, sim.ToneWarn, text)
	case client.FactRejoining:
		s.noteIfExpelled(now, f.Code)
	case client.FactPollTimeout:
		s.overslept = true
		s.note(now, sim.ToneBad, texts.Say("max.poll.interval.ms passed without a poll: you left the group."))
	case client.FactCommitFailed:
		if s.noteIfExpelled(now, f.Code) {
			break // The message about the member's removal also explains the failed commit.
		}
		s.note(now, sim.ToneBad, texts.Say("The commit failed: {0}.", f.Code.String()))
	case client.FactTruncated:
		s.note(now, sim.ToneWarn, texts.Say("{0} was truncated: the new partition leader's log ends before offset {1}.", name,
			strconv.FormatInt(int64(f.Offset), 10)))
	case client.FactAcknowledged:
		if f.Code != protocol.None {
			s.note(now, sim.ToneWarn, texts.Say("Records of {0} could not be acknowledged: {1}.", name, f.Code.String()))
		}
	case client.FactFatal:
		if f.Code == protocol.InconsistentGroupProtocol && chosenProtocol(s.groups, s.config.GroupID) != "" {
			s.outdated, s.retryAt = true, now.Plus(quietMs) // Members with the old protocol are still leaving.
			break
		}
		s.note(now, sim.ToneBad, texts.Say("The consumer stopped: {0}.", f.Code.String()))
	}
}

// noteIfExpelled reports whether an error code means that the coordinator has removed the member. If so, it shows
// the reason on the page, once per removal. s.view must still have the state from before the error.
func (s *Seat) noteIfExpelled(now protocol.Time, code protocol.Code) bool {
	if code != protocol.UnknownMemberID && code != protocol.FencedMemberEpoch {
		return false
	}
	if s.expelled || s.overslept {
		return true
	}
	s.expelled = true
	switch {
	case s.view.SessionDeadline > 0 && now >= s.view.SessionDeadline:
		s.note(now, sim.ToneBad, texts.Say("Your session ran out: the coordinator heard no heartbeat from this tab and gave its partitions to others. It joins again."))
	default:
		s.note(now, sim.ToneBad, texts.Say("The coordinator took this tab out of the group. It joins again."))
	}
	return true
}

func (s *Seat) tapeOf(id protocol.TopicID, p protocol.Partition) *tape {
	for i := range s.tapes {
		if s.tapes[i].id == id && s.tapes[i].partition == p {
			return &s.tapes[i]
		}
	}
	s.tapes = append(s.tapes, tape{id: id, partition: p, processed: -1})
	return &s.tapes[len(s.tapes)-1]
}

func (s *Seat) dropTape(id protocol.TopicID, p protocol.Partition) {
	for i := range s.tapes {
		if s.tapes[i].id == id && s.tapes[i].partition == p {
			s.tapes = append(s.tapes[:i], s.tapes[i+1:]...)
			return
		}
	}
}

// refreshView copies the consumer's state to s.view, if the seat has a consumer.
func (s *Seat) refreshView() {
	if s.consumer != nil {
		s.consumer.View(&s.view)
	}
}

// Draw queues a picture for the page, unless the last picture was queued less than drawEvery ms ago.
func (s *Seat) Draw(now protocol.Time) {
	if now-s.drawn < drawEvery && s.drawn != 0 {
		return
	}
	s.drawn = now
	s.paint(now)
	s.out.bytes = append(s.out.bytes, ToPage)
	s.out.bytes = frame.AppendSeat(s.out.bytes, &s.picture)
	s.out.end()
}

func (s *Seat) paint(now protocol.Time) {
	s.refreshView()
	v, p := &s.view, &s.picture
	*p = frame.Seat{
		Room: s.room, Group: s.config.GroupID, Name: s.config.ClientID,
		Online: s.isRoomReachable(now), Waiting: s.unadmitted, Polling: s.polling,
		ProcessMs: int32(s.config.App.ProcessMs), Processed: int64(len(s.history.rows)),
		Generation: -1, Parts: p.Parts[:0], Notes: s.notes, LastNote: s.noted,
	}
	if s.consumer == nil {
		p.State = frame.MemberGone
		if s.crashed {
			p.State = frame.MemberCrashed
		}
		p.Title = s.title(now, 0)
		return
	}
	p.Generation = v.Generation
	p.State = s.state()
	p.Session = countdown(v.SessionDeadline, now, s.config.SessionTimeoutMs)
	p.Poll = countdown(v.PollDeadline, now, s.config.MaxPollIntervalMs)
	for i := range v.Partitions {
		p.Parts = append(p.Parts, s.part(&v.Partitions[i], i < maxDrawnPartitions))
		part := &v.Partitions[i]
		if part.Processed > part.Committed && part.Committed >= 0 {
			p.Uncommitted += int64(part.Processed - part.Committed)
		}
	}
	if p.Title = s.title(now, int32(len(v.Partitions))); now < s.news.until && s.pause.by == "" {
		p.Title = texts.Say("{0} {1}", s.news.text, p.Title)
	}
}

func (s *Seat) state() frame.MemberState {
	if s.pause.by != "" {
		return frame.MemberFrozen
	}
	switch s.view.State {
	case client.Stable:
		if len(s.view.Partitions) == 0 {
			return frame.MemberIdle
		}
		return frame.MemberActive
	case client.OutOfGroup, client.Fenced, client.Failed, client.Closed:
		return frame.MemberGone
	}
	return frame.MemberJoining
}

func countdown(deadline, now protocol.Time, total int64) frame.Countdown {
	if deadline <= 0 || total <= 0 {
		return frame.Countdown{}
	}
	return frame.Countdown{Left: int32(max(0, min(int64(deadline-now), total))), Total: int32(min(total, 1<<31-1))}
}

// title returns one or two sentences that describe the tab's state.
func (s *Seat) title(now protocol.Time, owned int32) string {
	switch {
	case s.unadmitted:
		return s.evicted
	case !s.isRoomReachable(now):
		return texts.Say("The room cannot be reached. This tab tries again by itself.")
	case s.pause.by != "":
		return s.frozenTitle(now)
	case s.crashed:
		return texts.Say("Your consumer crashed. Its partitions wait until the session times out.")
	case s.consumer == nil && s.evicted != "":
		return s.evicted
	case s.consumer == nil:
		return texts.Say("You left the group. Your partitions belong to the others now.")
	case s.view.State == client.Fenced:
		return texts.Say("Another consumer uses your group.instance.id: this one is fenced.")
	case s.view.State == client.Failed:
		return texts.Say("An error stopped your consumer: {0}. Press Start again to come back.", s.view.Fatal.String())
	case s.view.State == client.OutOfGroup && s.overslept:
		return texts.Say("You did not poll for max.poll.interval.ms, so you left the group. Press Start again to rejoin.")
	case s.waits != "" && !s.polling:
		return texts.Say("The others wait for you, because you have stopped polling.")
	case s.waits != "":
		return s.waits
	case s.cause != "":
		return s.cause
	case s.view.State != client.Stable && owned == 0:
		return texts.Say("Joining the group. A rebalance waits until every member has joined.")
	}
	own := texts.Say("You own {0}.", strconv.Itoa(int(owned)))
	if s.total >= 0 {
		own = texts.Say("You own {0} of {1}.", strconv.Itoa(int(owned)), texts.Count(int64(s.total), "{0} partition", "{0} partitions"))
	}
	switch {
	case s.total == 0:
		return texts.Say("You have nothing to read: the topic is gone.")
	case owned > 0 && s.hasNoRecords():
		return texts.Say("{0} No records have arrived yet: you read them as soon as a producer sends some.", own)
	case owned == 0:
		return texts.Say("{0} The group has more members than partitions, so you are idle.", own)
	case s.members > 2:
		return texts.Say("{0} {1} other members share the rest.", own, strconv.Itoa(int(s.members-1)))
	case s.members == 2:
		return texts.Say("{0} One other member has the rest.", own)
	case s.members == 1:
		return texts.Say("{0} Nobody else is in the group.", own)
	}
	return own
}

// hasNoRecords reports whether the high watermark is 0 in all partitions that the tab owns.
func (s *Seat) hasNoRecords() bool {
	return !lists.Any(len(s.view.Partitions), func(i int) bool { return s.view.Partitions[i].HighWatermark != 0 })
}

// part returns the display data of one partition. It includes the records only if the parameter drawn is true.
func (s *Seat) part(v *client.PartitionView, drawn bool) frame.SeatPart {
	part := frame.SeatPart{
		Label:     protocol.TopicPartition{Topic: v.Topic, Partition: v.Partition}.String(),
		Committed: int64(v.Committed), Position: int64(v.Position), Processed: int64(v.Processed),
		HW: int64(v.HighWatermark), First: max(0, int64(v.Position)),
	}
	if drawn {
		s.drawCells(&part, v)
	}
	lag := max(0, part.HW-max(part.Processed, part.Committed))
	switch {
	case v.Paused:
		part.Detail = texts.Say("paused")
	case part.HW < 0:
		part.Detail = texts.Say("waiting for the first fetch")
	case lag == 0:
		part.Detail = texts.Say("caught up")
	default:
		part.Detail = texts.Say("lag {0}", strconv.FormatInt(lag, 10))
	}
	if part.Processed > part.Committed && part.Processed >= 0 {
		part.Detail = texts.Say("{0} · next to commit {1}", part.Detail, strconv.FormatInt(part.Processed, 10))
	}
	return part
}

// drawCells adds cells for a partition's recently processed records, and for the polled records that are not yet
// processed.
func (s *Seat) drawCells(part *frame.SeatPart, v *client.PartitionView) {
	t := s.tapeOf(v.ID, v.Partition)
	if len(t.cells) > 0 {
		part.First = int64(t.offsets[0])
		for i, cell := range t.cells {
			for int64(t.offsets[i]) > part.First+int64(len(part.Cells)) {
				part.Cells = append(part.Cells, frame.CellGap)
			}
			part.Cells = append(part.Cells, cell|frame.CellDone)
		}
	}
	id, index, working, busy := s.consumer.Processing()
	s.consumer.InHand(v.ID, v.Partition, func(offset protocol.Offset, key, value []byte) bool {
		if len(part.Cells) == 0 {
			part.First = int64(offset)
		}
		at := int64(offset) - part.First
		for int64(len(part.Cells)) < at && at < 2*tapeKept {
			part.Cells = append(part.Cells, frame.CellGap)
		}
		if int64(len(part.Cells)) != at || at >= 2*tapeKept {
			return false
		}
		cell := frame.Cell(key, value)
		if busy && id == v.ID && index == v.Partition && offset == working {
			cell |= frame.CellBusy
		}
		part.Cells = append(part.Cells, cell)
		return true
	})
}
