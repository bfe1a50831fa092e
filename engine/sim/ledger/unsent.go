package ledger

import (
	"slices"

	"partita/engine/base/texts"
)

// Unsent describes records that were still in a producer's buffer when its process ended. No broker has seen them, so
// they count neither as sent nor as lost.
type Unsent struct {
	Producer, Topic string
	Records         int64
}

// maxUnsent limits Ledger.unsent. The oldest entry is dropped.
const maxUnsent = 8

// NoteUnsent records that a producer has ended with records in its buffer.
func (l *Ledger) NoteUnsent(u Unsent) {
	l.unsent = append(slices.Clip(l.unsent[max(0, len(l.unsent)+1-maxUnsent):]), u)
}

// Unsent returns the newest cases of records that were never sent. The caller must not modify the list.
func (l *Ledger) Unsent() []Unsent { return l.unsent }

// Sentence returns the phrase that tells users about the records.
func (u *Unsent) Sentence() string {
	return texts.Say("{0} ended with {1} for {2} still in its buffer. The buffer was never sent, and is gone.", u.Producer, texts.Count(u.Records, "{0} record", "{0} records"), u.Topic)
}
