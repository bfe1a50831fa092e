package why

import (
	"partita/engine/base/texts"
	"partita/engine/kafka/batch"
)

// maxHexBytes is the maximum number of bytes of one field that an answer shows in hexadecimal.
const maxHexBytes = 32

// putBytes writes the bytes of a record, field by field, as Kafka's class DefaultRecord defines them. The parameter
// encoded begins with these bytes, and batch.Iterator has validated them.
func (q *query) putBytes(h *batch.Header, r *batch.Record, encoded []byte) {
	field := func(label string, size int) {
		if size > 0 {
			q.Fact(label, hexOf(encoded[:size]))
		}
		encoded = encoded[size:]
	}
	q.Heading(texts.Say("What are its bytes?"))
	length, size := readVarint(encoded)
	encoded = encoded[:size+int(length)]
	field(texts.Say("length ({0})", itoa(length)), size)
	field(texts.Say("attributes"), 1)
	_, size = readVarint(encoded)
	field(texts.Say("time in the batch ({0} ms)", itoa(r.TimestampDelta)), size)
	_, size = readVarint(encoded)
	field(texts.Say("offset in the batch ({0})", itoa(r.OffsetDelta)), size)
	length, size = readVarint(encoded)
	field(texts.Say("key length ({0})", itoa(length)), size)
	field(texts.Say("key"), len(r.Key))
	length, size = readVarint(encoded)
	field(texts.Say("value length ({0})", itoa(length)), size)
	field(texts.Say("value"), len(r.Value))
	_, size = readVarint(encoded)
	field(texts.Say("number of headers ({0})", itoa(r.HeaderCount)), size)
	field(texts.Say("headers"), len(encoded))
	q.Sentence(texts.Say("The broker stores key and value as bytes, and does not know what they mean. The producer's serializer made them."))
	q.Sentence(texts.Say("The bytes are shown in hexadecimal. Numbers are zigzag varints: 3 is written as 06, and -1, the length of null, as 01."))
	if h.Codec() != batch.None {
		q.Sentence(texts.Say("The log has these bytes compressed with {0}, together with the other records of the batch.", h.Codec().String()))
	}
}

// readVarint returns the zigzag varint at the start of b, and its size in bytes.
func readVarint(b []byte) (value int64, size int) {
	var bits uint64
	for more := true; more; size++ {
		bits |= uint64(b[size]&0x7f) << (7 * size)
		more = b[size] >= 0x80
	}
	return int64(bits>>1) ^ -int64(bits&1), size
}

// hexOf returns at most maxHexBytes bytes in hexadecimal, with spaces between them.
func hexOf(b []byte) string {
	const digits = "0123456789abcdef"
	var text []byte
	for _, c := range b[:min(len(b), maxHexBytes)] {
		text = append(text, ' ', digits[c>>4], digits[c&15])
	}
	if len(b) > maxHexBytes {
		text = append(text, " …"...)
	}
	return string(text[1:])
}
