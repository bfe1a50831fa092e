package frame

import (
	"slices"
	"strings"
	"unicode/utf8"

	"partita/engine/base/texts"
	"partita/engine/kafka/protocol"
)

// Limits of a run whose cells show whole keys. A larger or faster run is unreadable with words, and decoding its
// keys for each frame would be slow.
const (
	wordLetters = 4      // maximum length of a producer's key, in characters
	maxWordRate = 10_000 // maximum rate of a producer, in thousandths of a record per second
	maxWordLogs = 8      // maximum number of partitions in view
)

// buildWords sets Log.Words if all producers send short words as keys, such as tea and egg.
func (b *Builder) buildWords(f *Frame) {
	if len(f.Logs) > maxWordLogs || !b.producersSendWords() {
		return
	}
	for i := range f.Logs {
		log := &f.Logs[i]
		for j, cell := range log.Cells {
			var key []byte
			if cell&CellLetter != 0 {
				key, _ = b.keyAt(b.topicAt[log.Topic], protocol.Partition(log.Partition), protocol.Offset(log.First)+protocol.Offset(j))
			}
			log.Words = append(log.Words, texts.Name(string(key)))
		}
	}
}

// producersSendWords reports whether the world has a producer, and all producers send words within the limits
// above. The keys that a user sends by hand have no limits.
func (b *Builder) producersSendWords() (found bool) {
	for _, p := range b.world.Producers() {
		if b.world.ByHand(p) {
			continue
		}
		if gen := p.Generator(); len(gen.Keys) == 0 || gen.Rate > maxWordRate || slices.ContainsFunc(gen.Keys, isNoWord) {
			return false
		}
		found = true
	}
	return found
}

// isNoWord reports whether a key is too long for a cell, or is already identified by its usual label: a single
// ASCII letter or a number.
func isNoWord(key string) bool {
	return len(key) < 2 || utf8.RuneCountInString(key) > wordLetters || strings.ContainsAny(key, "0123456789")
}
