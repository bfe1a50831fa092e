package room

import (
	"bytes"
	"strings"

	"partita/engine/base/texts"
	"partita/engine/explain/stage"
	"partita/engine/kafka/protocol"
	"partita/engine/script"
)

// This file answers the questions of the view "What helps?". The trials run on copies, so no question changes the
// room. The page drives the work in short slices, and the room sends frames between the slices.
//
//	helps begin      copies the world; fails if no cause does harm
//	helps more       plays one slice; returns the report (see Trials.Report), or "" if no report is due
//	helps try LINES  adds the user's own remedy, and returns its id
//	helps end        releases the copies
//
// A live room has one set of trials for all its viewers, so a class costs the server no more than one viewer.

const (
	// sliceWork is the work of one slice, in the units of World.Advance. It takes about 30 ms in WebAssembly.
	sliceWork = 4000
	// slicesPerReport keeps most answers empty, because a report has some 20 kB.
	slicesPerReport = 6
	// sharedMs is how long the participants of a live room get the existing trials instead of new trials.
	sharedMs = 30_000
	// trialsKeptMs is how long a live room keeps trials after they began.
	trialsKeptMs = 10 * 60_000
)

// helps is the state of a room's trials.
type helps struct {
	set     Trials // nil if no trials have begun
	at      protocol.Time
	slices  int
	isShown bool // true from a presenter's "helps begin" to a presenter's "helps end"
	tooBig  bool // true if LimitTrials has released the last set
}

// askHelps answers a visitor's question about the trials. The question has no leading "helps".
func (r *Room) askHelps(who *Visitor, question string) (answer string, err error) {
	verb, lines, _ := strings.Cut(question, " ")
	switch h := &r.helps; {
	case r.runner.OnCall() && verb != "end":
		return "", texts.Refusal(script.NoAnswersOnCall)
	case verb == "begin" && r.config.Features.StartTrials != nil:
		return "", r.beginTrials(who)
	case verb == "end":
		if !r.config.Live { // in a live room, other viewers may still use the trials
			*h = helps{}
		}
		h.isShown = h.isShown && who.Standing == Participant
		return "", nil
	case h.tooBig:
		return "", texts.Refusal(texts.Say("The server has too little free memory for copies of this room. Try again later, or delete a topic."))
	case h.set == nil:
		return "", texts.Refusal(texts.Say("These trials are over. Close this view and open it again."))
	case verb == "try" && who.Standing == Participant:
		return "", texts.Refusal(texts.Say("Only presenters can try their own lines."))
	case verb == "try":
		id, err := h.set.Add(lines)
		return itoa(int32(id)), err
	case verb == "more":
		if h.slices++; !h.set.Step(sliceWork) && h.slices%slicesPerReport != 1 {
			return "", nil
		}
		return h.set.Report(), nil
	}
	return "", errUnknownQuestion
}

// beginTrials copies the world for new trials, unless a participant can share recent trials or those of a
// presenter.
func (r *Room) beginTrials(who *Visitor) error {
	if h := &r.helps; who.Standing == Participant && h.set != nil && (h.isShown || r.world.Now()-h.at < sharedMs) {
		return nil
	}
	r.runDueWork()
	set := r.config.Features.StartTrials(r.runner)
	if set == nil {
		return texts.Refusal(texts.Say("Nothing is wrong any more, so no remedy was tried."))
	}
	r.helps = helps{set: set, at: r.world.Now(), isShown: who.Standing != Participant}
	return nil
}

// LimitTrials releases the room's trials if their copies hold more than the given bytes. It returns the bytes that
// the copies still hold.
func (r *Room) LimitTrials(maximum int64) (bytes int64) {
	if r.helps.set == nil {
		return 0
	}
	if bytes = r.helps.set.Bytes(); bytes > maximum {
		r.helps, bytes = helps{tooBig: true}, 0
	}
	return bytes
}

// IsTrialPacket reports whether a packet is a question about trials, or about a comparison of the protocols. A server
// must budget the processor time of such a packet as it budgets the room's simulation.
func IsTrialPacket(packet []byte) bool {
	const header = 5 // the packet's type and the question's number
	return len(packet) > header && packet[0] == ToAsk &&
		(bytes.HasPrefix(packet[header:], []byte("helps ")) || bytes.HasPrefix(packet[header:], []byte(stage.CompareQuestion)))
}

// expireTrials releases the old trials of a live room, because their copy keeps deleted records in memory.
func (r *Room) expireTrials() {
	if r.helps.set != nil && r.world.Now()-r.helps.at > trialsKeptMs {
		r.helps = helps{}
	}
}
