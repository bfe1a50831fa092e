package batch

import "hash/crc32"

// CheckCRC returns ErrCRC if the batch's checksum does not match its bytes. b must be exactly one batch that has
// passed Parse.
func CheckCRC(b []byte) error {
	if Uint32(b[atCRC:]) != crc32.Checksum(b[atAttributes:], castagnoli) {
		return ErrCRC
	}
	return nil
}

// CRC returns the checksum stored in the batch at the start of b. The batch must have passed Parse.
func CRC(b []byte) uint32 { return Uint32(b[atCRC:]) }

// Check validates the bytes that a producer sends to a partition, as a broker does. They must be exactly one batch
// with a correct CRC and a known codec. The record count must be positive and match the last offset delta.
// Uncompressed records must be numbered from 0 without gaps. (Kafka renumbers uncompressed records instead of
// checking this, but every client numbers them this way.)
//
// The engine does the checks that depend on the partition: control batches, sequence numbers, keys for compacted
// topics and max.message.bytes.
func Check(b []byte) (Header, error) {
	h, err := Parse(b)
	if err != nil {
		return h, err
	}
	if len(b) > h.Size() {
		return h, ErrTrailing
	}
	if err := CheckCRC(b); err != nil {
		return h, err
	}
	if h.Codec() > Zstd {
		return h, ErrCodec
	}
	if h.Count <= 0 || int64(h.LastOffsetDelta)+1 != int64(h.Count) {
		return h, ErrCount
	}
	if h.Codec() != None || numbered(b[HeaderSize:], h.Count) {
		return h, nil
	}
	it, r := Records(b), Record{} // slow path: decode the records to find the exact error
	for n := int32(0); it.Next(&r); n++ {
		if r.OffsetDelta != n {
			return h, ErrOffsetDelta
		}
	}
	return h, it.Err()
}

// Stamp sets the base offset and the partition leader epoch, as a broker does when it appends a batch. The CRC
// does not cover these two fields. The batch must have passed Parse.
func Stamp(b []byte, baseOffset int64, leaderEpoch int32) {
	PutUint64(b[atBaseOffset:], uint64(baseOffset))
	PutUint32(b[atLeaderEpoch:], uint32(leaderEpoch))
}

// StampAppendTime sets the timestamp of every record to now and recomputes the CRC, as a broker does for
// message.timestamp.type=LogAppendTime. b must be exactly one batch that has passed Parse.
func StampAppendTime(b []byte, now int64) {
	PutUint16(b[atAttributes:], Uint16(b[atAttributes:])|uint16(LogAppendTime))
	PutUint64(b[atMaxTimestamp:], uint64(now))
	Seal(b)
}

// SealDecompressed is like Seal, for the header of a compressed batch that is followed by the decompressed records. It
// also marks the batch as not compressed.
func SealDecompressed(b []byte) {
	b[atAttributes+1] &^= 7 // The low 3 bits of the attributes are the codec.
	Seal(b)
}

// Seal sets the length field and the CRC of a batch. b must be exactly one batch (header and records) of at most
// MaxSize bytes.
func Seal(b []byte) {
	PutUint32(b[atLength:], uint32(len(b)-overhead))
	PutUint32(b[atCRC:], crc32.Checksum(b[atAttributes:], castagnoli))
}
