package room

import (
	"errors"
	"slices"

	"partita/engine/base/lists"
	"partita/engine/kafka/protocol"
	"partita/engine/sim/ledger"
	"partita/engine/sim/rebalance"
)

// A room tells its simulated world which records it sends to tabs and to Kafka clients. It also forwards the tabs'
// reports about these records. The world checks each report against the records that were sent: see
// ledger.Ledger.NoteReading.

// reader represents all consumers that one page runs over time, across reconnects. A reloaded page is a new
// reader.
type reader struct {
	id      Session // the page's first session
	session Session // the page's newest session
	key     string  // the tab's key (see Hello)
	page    uint64  // the page id from report.page
	group   string  // the group that the page joined last; empty: not known
	counted uint64  // number of records that the page has reported as processed so far
	idle    bool    // true if the page last reported that it has no active consumer
}

// maxAbsentReaders is the maximum number of disconnected readers that a room keeps in case they reconnect.
const maxAbsentReaders = 256

// noteReading tells the world which records a client has fetched, processed or dropped. If this changes the world,
// noteReading also passes the information to the Recorder.
func (r *Room) noteReading(reading ledger.Reading) {
	if r.reading = reading; !r.world.Ledger.NoteReading(&r.reading) {
		return
	}
	if r.changed = true; r.config.Recorder != nil {
		r.config.Recorder.Reading(&r.reading)
	}
}

// readerOf returns the reader of a session. After a reconnect, it finds the existing reader by the tab's key and
// the page id.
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

// forgetReaders removes disconnected readers that have no key and so cannot reconnect. It also removes the oldest
// disconnected readers beyond maxAbsentReaders.
func (r *Room) forgetReaders() {
	absent := len(r.readers) - len(r.sessions)
	r.readers = lists.RemoveFunc(r.readers, func(o *reader) bool {
		if o.key != "" && absent <= maxAbsentReaders || r.session(o.session) != nil {
			return false
		}
		absent--
		r.noteReading(ledger.Reading{Kind: ledger.TabGone, Reader: o.id})
		return true
	})
}

// replyNumber returns a sequence number for a reply to a page. The numbers keep increasing across the page's
// connections.
func replyNumber(s Session, replies uint32) uint64 { return uint64(s)<<32 | uint64(replies) }

// noteClientReply notifies the world of the records in a Fetch reply to a Kafka client. Share fetches are skipped,
// because the cluster emits events for their records.
func (r *Room) noteClientReply(reply *protocol.Reply) {
	if _, ok := reply.Body.(*protocol.FetchReply); ok {
		ledger.VisitDelivered(reply, func(span ledger.Offsets) {
			r.noteReading(ledger.Reading{Kind: ledger.ClientFetched, Reader: reply.To, Offsets: span})
		})
	}
}

// noteTabReply notifies the world of the records in a reply to a tab.
func (r *Room) noteTabReply(s *session, reply *protocol.Reply) {
	s.replies++
	if body, ok := reply.Body.(*protocol.SyncGroupReply); ok && reply.Code == protocol.None {
		s.tab.assignment = body.Assignment
	}
	ledger.VisitDelivered(reply, func(span ledger.Offsets) {
		s.tab.noteSent(&span)
		o := r.readerOf(s, 0)
		if n := len(s.tab.members); n > 0 {
			o.group = s.tab.members[n-1].group
		}
		if o.idle || o.session != s.id || o.group == "" {
			return // No consumer reads this reply, or its group is not known.
		}
		r.noteReading(ledger.Reading{Kind: ledger.TabNamed, Reader: o.id, Group: o.group, Name: s.name})
		r.noteReading(ledger.Reading{Kind: ledger.TabFetched, Reader: o.id, Offsets: span, Reply: replyNumber(s.id, s.replies)})
	})
}

// handleReport handles the body of a ToReport packet.
func (r *Room) handleReport(s *session, body []byte) error {
	if s.role != RoleTab {
		return errors.New("only a seat can send reports")
	}
	p, err := readReport(body)
	if err != nil {
		return err
	}
	r.runDueWork()
	o := r.readerOf(s, p.page)
	if o.group == "" && p.flags&reportTabs != 0 {
		o.group = TabsGroup // After a server restart, a seat fetches before it has joined again.
	}
	if p.before > o.counted { // Some reports were lost.
		r.noteReading(ledger.Reading{Kind: ledger.TabGone, Reader: o.id})
	}
	reading := ledger.Reading{Kind: ledger.TabProcessed, Reader: o.id, Commit: p.commit}
	if p.flags&reportAgain != 0 {
		reading.Kind = ledger.TabRepeated
	}
	for _, run := range p.runs {
		n := uint64(run.End - run.First)
		if p.before+n > o.counted {
			s.tab.noteProcessed(&run)
		}
		// Skip the records that an earlier report has already counted.
		run.First += protocol.Offset(min(n, o.counted-min(o.counted, p.before)))
		p.before, reading.Offsets = p.before+n, run
		r.noteReading(reading)
	}
	o.counted = max(o.counted, p.before)
	if p.flags&reportMore == 0 && o.session == s.id {
		o.idle, s.tab.commitsAtClose = p.flags&reportIdle != 0, p.flags&reportCommits != 0
		r.dropUnreported(o, &p)
		r.noteProcessState(s, p.state)
	}
	return nil
}

// noteProcessState tells the world that a tab's consumer has crashed, frozen, closed or stopped polling, or runs again.
// The report of a tab that a presenter has frozen does not count.
func (r *Room) noteProcessState(s *session, state rebalance.State) {
	t := s.tab
	if state != t.state && t.freeze.member == "" {
		t.state = state
		r.noteReading(ledger.Reading{Kind: ledger.TabStopped, Reader: s.id, Group: t.group, Name: s.name, State: state})
	}
}

// dropUnreported tells the world which received records a tab has discarded and so will not process. The world calls a
// received but unprocessed record a loan.
func (r *Room) dropUnreported(o *reader, p *report) {
	holds := map[ledger.Offsets]protocol.Offset{}
	for _, h := range p.holds {
		at := ledger.Offsets{Topic: h.Topic, Partition: h.Partition}
		if from, ok := holds[at]; !ok || h.First < from {
			holds[at] = h.First
		}
	}
	var dropped []ledger.Offsets
	for _, l := range r.world.Ledger.UnreportedRanges() {
		if l.Reader != o.id || l.Reply > replyNumber(o.session, p.replies) && !o.idle {
			continue
		}
		if from, ok := holds[ledger.Offsets{Topic: l.Topic, Partition: l.Partition}]; ok {
			l.End = min(l.End, from)
		}
		if l.First < l.End {
			dropped = append(dropped, l.Offsets)
		}
	}
	for _, span := range dropped {
		r.noteReading(ledger.Reading{Kind: ledger.TabDropped, Reader: o.id, Offsets: span, Commit: p.commit})
	}
}
