package batch

import "errors"

// Errors for bytes that are not a valid batch. They are never wrapped, so compare them with ==.
var (
	// ErrShort means that the input ends before the end of the batch.
	ErrShort = errors.New("record batch: bytes end early")
	// ErrMagic means that the batch is not in message format v2. Formats 0 and 1 (before Kafka 0.11) are not
	// supported and cause this error.
	ErrMagic = errors.New("record batch: magic is not 2")
	// ErrLength means that the length field is too small to cover the header, or too large for any batch.
	ErrLength = errors.New("record batch: impossible length")
	// ErrCRC means that the checksum does not match the bytes.
	ErrCRC = errors.New("record batch: wrong CRC")
	// ErrCodec means that the compression bits do not name a Kafka codec.
	ErrCodec = errors.New("record batch: unknown compression codec")
	// ErrCompressed means that the records are compressed. This package cannot decompress them.
	ErrCompressed = errors.New("record batch: records are compressed")
	// ErrCount means that the record count does not match the records or the last offset delta.
	ErrCount = errors.New("record batch: wrong record count")
	// ErrRecord means that a record's fields do not match its declared length.
	ErrRecord = errors.New("record batch: malformed record")
	// ErrVarint means that a varint is longer than 5 bytes, or a varlong longer than 10.
	ErrVarint = errors.New("record batch: varint is too long")
	// ErrHeader means that a record has a negative header count, or a header with a null key.
	ErrHeader = errors.New("record batch: malformed record header")
	// ErrTrailing means that extra bytes follow the batch or its last record.
	ErrTrailing = errors.New("record batch: trailing bytes")
	// ErrOffsetDelta means that a producer's records are not numbered 0, 1, 2 and so on.
	ErrOffsetDelta = errors.New("record batch: offset deltas are not consecutive")
	// ErrControl means that a control record is not an end-of-transaction marker.
	ErrControl = errors.New("record batch: not an end-of-transaction marker")
)
