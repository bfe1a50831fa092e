package engine

import (
	"partita/engine/lists"
	"partita/engine/protocol"
	"partita/engine/setting"
)

// This file implements dead letters (KIP-1191). When a share group gives up on a record, a dead letter with the
// record's origin is written to the group's dead letter topic. Until then the record is in the state
// ShareArchiving. The leader of the record's partition writes the letter. A new leader starts again with all
// records in that state, so a letter can be written twice.

// deadLetters is a range of records in a share-partition that wait for their dead letters. All of them are in the
// state ShareArchiving, with the same delivery count and the same reason.
type deadLetters struct {
	id         uint32
	group      protocol.GroupID
	at         place
	first, end protocol.Offset
	deliveries int16
	rejected   bool
	epoch      int32           // leader epoch of the source partition
	stored     protocol.Offset // the records' state is replicated once ShareStateTopic is replicated up to this offset
	tries      int32
	// The remaining fields are set when a batch of letters is written.
	to      place
	toEpoch int32
	next    protocol.Offset // first source offset that has no letter yet
	written protocol.Offset // end offset of the batch in the dead letter topic; 0 before the write
}

// giveUpState returns the state for records that a group gives up on: ShareArchiving if the group has a dead
// letter topic, and otherwise ShareArchived.
func (e *Engine) giveUpState(g *group) ShareState {
	if e.settingsOf(g.name).DeadLetterTopic() != "" {
		return ShareArchiving
	}
	return ShareArchived
}

// queueLetters schedules dead letters for the records in [first, end). The letters are written after the records'
// state is stored.
func (e *Engine) queueLetters(g *group, sp *sharePartition, first, end protocol.Offset, deliveries int16, rejected bool) {
	e.shares.serial++
	l := &deadLetters{id: e.shares.serial, group: g.id, at: sp.at, first: first, end: end, deliveries: deliveries, rejected: rejected,
		epoch: sp.leaderEpoch, stored: 1<<63 - 1}
	e.shares.letters = append(e.shares.letters, l)
	e.setLetterTimer(l.id, e.now)
}

func (e *Engine) setLetterTimer(id uint32, at protocol.Time) {
	e.timers.set(timer{at: at, kind: timerLetters, owner: id})
}

// resumeLetters schedules the dead letters that an earlier partition leader did not finish.
func (e *Engine) resumeLetters(g *group, sp *sharePartition) {
	e.shares.letters = lists.RemoveFunc(e.shares.letters, func(l *deadLetters) bool { return l.group == g.id && l.at == sp.at })
	limit := e.groupSetting(g.name, setting.GroupShareDeliveries)
	sp.eachRun(sp.start, sp.end(), sameShare, func(first, end protocol.Offset, r *shareRecord) {
		if r.state == ShareArchiving {
			e.queueLetters(g, sp, first, end, r.deliveries, int64(r.deliveries) < limit)
		}
	})
}

// hasPendingLetter reports whether a dead letter is pending for the record at offset o.
func (e *Engine) hasPendingLetter(g *group, sp *sharePartition, o protocol.Offset) bool {
	return lists.Any(len(e.shares.letters), func(i int) bool {
		l := e.shares.letters[i]
		return l.group == g.id && l.at == sp.at && l.epoch == sp.leaderEpoch && o >= l.first && o < l.end
	})
}

func (e *Engine) lettersAt(id uint32) int {
	return lists.Index(len(e.shares.letters), func(i int) bool { return e.shares.letters[i].id == id })
}

// lettersReplicated resumes the dead letters that wait for the replication of partition p.
func (e *Engine) lettersReplicated(p *partition) {
	for _, l := range e.shares.letters {
		if l.written > 0 && l.to == placeOf(p.topic.id, p.index) || l.written == 0 && p.topic.id == e.shares.topic {
			e.setLetterTimer(l.id, e.now)
		}
	}
}
