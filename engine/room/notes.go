package room

import (
	"partita/engine/base/texts"
	"partita/engine/explain/frame"
	"partita/engine/kafka/protocol"
	"partita/engine/sim"
)

// addNote adds a note to the frames, and keeps it for the tabs until the transport collects packets. It keeps
// only the notes that a seat can show. A rebalance has a note for each member, so sending all notes would take
// quadratic time.
func (r *Room) addNote(at protocol.Time, tone sim.Tone, text string) {
	note := r.builder.Note(at, tone, texts.Text(text))
	if r.config.Live && len(r.tabs) > 0 {
		r.unsent = append(r.unsent[max(0, len(r.unsent)+1-frame.MaxNotes):], *note)
	}
}

// sendNotes queues one FromNotes packet with the unsent notes for every tab.
func (r *Room) sendNotes() {
	if len(r.unsent) == 0 {
		return
	}
	packet := appendFloat([]byte{FromNotes}, r.unsent[len(r.unsent)-1].Seq)
	for i := range r.unsent {
		packet = append(append(append(packet, '0'+byte(r.unsent[i].Tone)), r.unsent[i].Text...), '\n')
	}
	r.unsent = r.unsent[:0]
	for _, s := range r.sessions {
		if s.tab != nil {
			s.out.bytes = append(s.out.bytes, packet[:len(packet)-1]...)
			r.endPacket(s)
		}
	}
}
