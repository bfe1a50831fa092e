package realkafka

import (
	"github.com/twmb/franz-go/pkg/kgo"

	"partita/engine/kafka/batch"
	"partita/engine/kafka/protocol"
	"partita/web/broker"
)

// This file decides which records visitors can read. Any client of the cluster can write into the demo's topic, also
// by mistake. So only a record with Partita's header is shown.

// markHeader is the key of the header that marks a record as part of the demo. Its value is the id of the server that
// wrote the record.
const markHeader = "partita-demo"

// hidden replaces the key and the value of an unmarked record, also if they are null.
const hidden = "\u2022\u2022\u2022"

// maxReplyBytes limits the decompressed records in one reply to a tab. The last batch can exceed the limit. The tab
// fetches the remaining batches again.
const maxReplyBytes = 1 << 20

// markOf returns a record's mark, or nil.
func markOf(r *kgo.Record) *kgo.RecordHeader {
	for i := range r.Headers {
		if r.Headers[i].Key == markHeader {
			return &r.Headers[i]
		}
	}
	return nil
}

// hideUnmarked returns the record batches of a Fetch response, decompressed, and without the contents of unmarked
// records. It stops when it has maxBytes or more, and at a batch that it cannot read. If that is the first batch, it
// returns an error code.
func hideUnmarked(batches []byte, maxBytes int) ([]byte, protocol.Code) {
	var shown []byte
	for len(batches) > 0 && len(shown) < maxBytes {
		h, err := batch.Parse(batches)
		if err == batch.ErrShort {
			break // a broker can cut the last batch
		}
		var next []byte
		if err == nil {
			next = hideInBatch(broker.Open(batches[:h.Size()]))
		}
		if next == nil && shown == nil {
			return nil, protocol.CorruptMessage
		}
		if next == nil {
			break
		}
		shown = append(shown, next...)
		batches = batches[h.Size():]
	}
	return shown, protocol.None
}

// hideInBatch returns a copy of an uncompressed batch without the contents of unmarked records. It returns nil if it
// cannot read the batch.
func hideInBatch(from []byte) []byte {
	h, err := batch.Parse(from)
	switch {
	case err != nil, h.Codec() != batch.None:
		return nil
	case h.IsControl(): // only a broker writes a transaction's marker
		return from
	}
	to := h.Append(nil)
	records := batch.Records(from)
	for r := (batch.Record{}); records.Next(&r); {
		key, value := r.Key, r.Value
		headers := headersIfMarked(&r)
		if headers == nil {
			key, value = []byte(hidden), []byte(hidden)
		}
		to = batch.AppendRecord(to, r.OffsetDelta, r.TimestampDelta, key, value, headers)
	}
	if records.Err() != nil {
		return nil
	}
	batch.Seal(to) // the old checksum is a hash of the hidden data
	return to
}

// headersIfMarked returns the headers of a marked record, and nil for any other record.
func headersIfMarked(r *batch.Record) (headers []batch.RecordHeader) {
	isMarked := false
	all := r.Headers()
	for h := (batch.RecordHeader{}); all.Next(&h); {
		headers = append(headers, h)
		isMarked = isMarked || string(h.Key) == markHeader
	}
	if !isMarked {
		return nil
	}
	return headers
}
