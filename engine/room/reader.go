package room

import (
	"errors"
	"slices"

	"partita/engine/protocol"
	"partita/engine/sim"
)

// A room tells its world which records it sends to tabs and to Kafka clients, and what tabs report about
// them. The world checks each report against what was sent: see sim.NoteReading.

// reader is the consumers of one page, over all its connections. A page that is loaded again is a new reader.
type reader struct {
	id      Session // its first session
	session Session // its newest session
	key     string  // of its tab
	page    uint64  // see report
	group   string  // the group that it joined last; empty: not known
	counted uint64  // records of its reports so far
	idle    bool    // see reportIdle
}

// absentMost bounds the readers without a connection that may still come back and report.
const absentMost = 256

// noteReading passes a reading on to the world, and records it if it changed anything.
func (r *Room) noteReading(reading sim.Reading) {
	if r.reading = reading; !r.world.NoteReading(&r.reading) {
		return
	}
	if r.changed = true; r.config.Recorder != nil {
		r.config.Recorder.Reading(&r.reading)
	}
}

// readerOf returns the reader of a session. On a new connection, the tab's key and page find the old reader.
func (r *Room) readerOf(s *session, page uint64) *reader {
	if s.reader != nil {
		return s.reader
	}
	if i := slices.IndexFunc(r.readers, func(o *reader) bool { return o.key != "" && o.key == s.tab.key && o.page == page }); i >= 0 {
		s.reader = r.readers[i]
	} else {
		s.reader = &reader{id: s.id, key: s.tab.key, page: page}
		r.readers = append(r.readers, s.reader)
	}
	s.reader.session = s.id
	return s.reader
}

// forgetReaders gives up on the readers that cannot come back, and on the oldest of too many absent readers.
func (r *Room) forgetReaders() {
	absent := len(r.readers) - len(r.sessions)
	r.readers = slices.DeleteFunc(r.readers, func(o *reader) bool {
		if o.key != "" && absent <= absentMost || r.session(o.session) != nil {
			return false
		}
		absent--
		r.noteReading(sim.Reading{Kind: sim.TabGone, Reader: o.id})
		return true
	})
}

// replyNumber orders the replies to a reader over all its connections.
func replyNumber(s Session, replies uint32) uint64 { return uint64(s)<<32 | uint64(replies) }

// noteClientReply tells the world of the records in a reply to a Kafka client. The cluster has events for
// the records of share groups.
func (r *Room) noteClientReply(reply *protocol.Reply) {
	if _, ok := reply.Body.(*protocol.FetchReply); ok {
		delivered(reply, func(span sim.Offsets) {
			r.noteReading(sim.Reading{Kind: sim.ClientFetched, Reader: reply.To, Offsets: span})
		})
	}
}

// noteTabReply tells the world of the records in a reply to a tab.
func (r *Room) noteTabReply(s *session, reply *protocol.Reply) {
	s.replies++
	delivered(reply, func(span sim.Offsets) {
		o := r.readerOf(s, 0)
		if n := len(s.tab.members); n > 0 {
			o.group = s.tab.members[n-1].group
		}
		if o.idle || o.session != s.id || o.group == "" {
			return // nobody reads the reply, or nobody reads it for a group
		}
		r.noteReading(sim.Reading{Kind: sim.TabNamed, Reader: o.id, Group: o.group, Name: s.name})
		r.noteReading(sim.Reading{Kind: sim.TabFetched, Reader: o.id, Offsets: span, Reply: replyNumber(s.id, s.replies)})
	})
}

// takeReport takes a ToReport packet.
func (r *Room) takeReport(s *session, body []byte) error {
	if s.role != RoleTab {
		return errors.New("only a tab that is a consumer sends reports")
	}
	p, err := readReport(body)
	if err != nil {
		return err
	}
	r.due()
	o := r.readerOf(s, p.page)
	if o.group == "" && p.flags&reportTabs != 0 {
		o.group = TabsGroup // after a restart of the server, a seat fetches before it has joined again
	}
	if p.before > o.counted { // reports were lost
		r.noteReading(sim.Reading{Kind: sim.TabGone, Reader: o.id})
	}
	reading := sim.Reading{Kind: sim.TabProcessed, Reader: o.id, Commit: p.commit}
	if p.flags&reportAgain != 0 {
		reading.Kind = sim.TabRepeated
	}
	for _, run := range p.runs {
		n := uint64(run.End - run.First)
		run.First += protocol.Offset(min(n, o.counted-min(o.counted, p.before))) // these were counted before
		p.before, reading.Offsets = p.before+n, run
		r.noteReading(reading)
	}
	o.counted = max(o.counted, p.before)
	if p.flags&reportMore == 0 && o.session == s.id {
		o.idle = p.flags&reportIdle != 0
		r.dropLoans(o, &p)
	}
	return nil
}

// dropLoans ends the loans of records that a tab has received and no longer holds.
func (r *Room) dropLoans(o *reader, p *report) {
	holds := map[sim.Offsets]protocol.Offset{}
	for _, h := range p.holds {
		at := sim.Offsets{Topic: h.Topic, Partition: h.Partition}
		if from, ok := holds[at]; !ok || h.First < from {
			holds[at] = h.First
		}
	}
	var dropped []sim.Offsets
	for _, l := range r.world.Loans() {
		if l.Reader != o.id || l.Reply > replyNumber(o.session, p.replies) && !o.idle {
			continue
		}
		if from, ok := holds[sim.Offsets{Topic: l.Topic, Partition: l.Partition}]; ok {
			l.End = min(l.End, from)
		}
		if l.First < l.End {
			dropped = append(dropped, l.Offsets)
		}
	}
	for _, span := range dropped {
		r.noteReading(sim.Reading{Kind: sim.TabDropped, Reader: o.id, Offsets: span, Commit: p.commit})
	}
}
