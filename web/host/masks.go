package host

import (
	"hash/maphash"
	"slices"
	"time"

	"partita/engine/batch"
)

// sentMost is the number of participants' records that a room remembers for masking. It is more than the rate
// limits of one room allow in a minute.
const sentMost = 1 << 15

// masks hides the records of removed participants. It recognizes a record by its key and value, so it hides
// identical records too. It cannot use the producer, which all users share, or the offset, which is known only
// later.
type masks struct {
	sent   []sentRecord // oldest first
	hidden map[uint64]bool
}

// sentRecord is a record that a participant has sent.
type sentRecord struct {
	content uint64    // see contentHash
	cameAt  time.Time // when the sender came to the room
}

var contentSeed = maphash.MakeSeed()

func contentHash(key, value []byte) uint64 {
	return maphash.Comparable(contentSeed, [2]uint64{maphash.Bytes(contentSeed, key), maphash.Bytes(contentSeed, value)})
}

// note remembers a record whose sender came at the given time.
func (m *masks) note(key, value []byte, cameAt time.Time) {
	if len(m.sent) == sentMost {
		m.sent = m.sent[1:]
	}
	m.sent = append(m.sent, sentRecord{contentHash(key, value), cameAt})
}

// hideSince hides the records of all senders who entered the room at or after the given time.
func (m *masks) hideSince(since time.Time) {
	if m.hidden == nil {
		m.hidden = map[uint64]bool{}
	}
	for _, r := range m.sent {
		if !r.cameAt.Before(since) {
			m.hidden[r.content] = true
		}
	}
}

// apply returns a copy of record batches in which asterisks replace the keys and values of hidden records. It
// skips compressed batches, because script lines do not compress.
func (m *masks) apply(batches []byte) []byte {
	if len(m.hidden) == 0 {
		return batches
	}
	batches = slices.Clone(batches)
	for rest := batches; ; {
		h, err := batch.Parse(rest)
		if err != nil {
			return batches
		}
		if h.Codec() == batch.None && !h.IsControl() {
			m.overwrite(rest[:h.Size()])
		}
		rest = rest[h.Size():]
	}
}

// overwrite masks the hidden records of one batch in place.
func (m *masks) overwrite(one []byte) {
	var r batch.Record
	changed := false
	for it := batch.Records(one); it.Next(&r); {
		if !m.hidden[contentHash(r.Key, r.Value)] {
			continue
		}
		changed = true
		for _, text := range [][]byte{r.Key, r.Value} {
			for i := range text {
				text[i] = '*'
			}
		}
	}
	if changed {
		batch.Seal(one)
	}
}
