package host

import (
	"hash/maphash"
	"slices"
	"time"

	"partita/engine/kafka/batch"
)

// maxSent is the number of participants' records, and the number of Kafka clients' batches, that a room remembers
// for masking. It is more than the rate limits for script lines allow in a minute.
const maxSent = 1 << 15

// masks hides the records of removed participants. It recognizes the record of a script line by its key and value,
// so it hides identical records too. It cannot use the producer, which all users share, or the offset, which is
// known only later. It recognizes the batch of a Kafka client by its header, so a Produce needs no decoding.
type masks struct {
	records, batches sentLog
	hidden           map[uint64]bool             // results of contentHash and headerHash
	open             func(batches []byte) []byte // decompresses record batches
}

// sentLog is a ring buffer of the newest maxSent records or batches.
type sentLog struct {
	entries []sentEntry
	oldest  int
}

type sentEntry struct {
	hash   uint64
	cameAt time.Time // when the sender came to the room
}

func (l *sentLog) add(e sentEntry) {
	if len(l.entries) < maxSent {
		l.entries = append(l.entries, e)
		return
	}
	l.entries[l.oldest], l.oldest = e, (l.oldest+1)%maxSent
}

var contentSeed = maphash.MakeSeed()

func contentHash(key, value []byte) uint64 {
	return maphash.Comparable(contentSeed, [2]uint64{maphash.Bytes(contentSeed, key), maphash.Bytes(contentSeed, value)})
}

// headerHash hashes the fields of a batch that neither the broker nor decompression changes.
func headerHash(h *batch.Header) uint64 {
	return maphash.Comparable(contentSeed, [4]int64{h.BaseTimestamp, h.ProducerID, int64(h.BaseSequence), int64(h.LastOffsetDelta)})
}

// note remembers a record whose sender came at the given time.
func (m *masks) note(key, value []byte, cameAt time.Time) {
	m.records.add(sentEntry{contentHash(key, value), cameAt})
}

// noteBatch remembers a batch whose sender came at the given time.
func (m *masks) noteBatch(one []byte, cameAt time.Time) {
	if h, err := batch.Parse(one); err == nil {
		m.batches.add(sentEntry{headerHash(&h), cameAt})
	}
}

// hide hides the records of all senders for whose time of arrival the callback returns true.
func (m *masks) hide(isRemoved func(cameAt time.Time) bool) {
	if m.hidden == nil {
		m.hidden = map[uint64]bool{}
	}
	for _, e := range slices.Concat(m.records.entries, m.batches.entries) {
		if isRemoved(e.cameAt) {
			m.hidden[e.hash] = true
		}
	}
}

// apply returns a copy of record batches in which asterisks replace the content of hidden records. It decompresses
// only hidden batches, because script lines do not compress.
func (m *masks) apply(batches []byte) []byte {
	if len(m.hidden) == 0 {
		return batches
	}
	masked := make([]byte, 0, len(batches))
	for {
		h, err := batch.Parse(batches)
		if err != nil {
			return append(masked, batches...)
		}
		one, whole := batches[:h.Size()], m.hidden[headerHash(&h)]
		if batches = batches[h.Size():]; whole && h.Codec() != batch.None {
			one = m.open(one)
			h, _ = batch.Parse(one)
		}
		if masked = append(masked, one...); h.Codec() == batch.None && !h.IsControl() {
			m.overwrite(masked[len(masked)-len(one):], whole)
		}
	}
}

// overwrite masks the hidden records of one batch in place. If whole is true, it masks all records.
func (m *masks) overwrite(one []byte, whole bool) {
	var r batch.Record
	changed := false
	for it := batch.Records(one); it.Next(&r); {
		if !whole && !m.hidden[contentHash(r.Key, r.Value)] {
			continue
		}
		changed = true
		fillWithAsterisks(r.Key, r.Value)
		var header batch.RecordHeader
		for headers := r.Headers(); headers.Next(&header); {
			fillWithAsterisks(header.Key, header.Value)
		}
	}
	if changed {
		batch.Seal(one)
	}
}

func fillWithAsterisks(texts ...[]byte) {
	for _, text := range texts {
		for i := range text {
			text[i] = '*'
		}
	}
}
