package room

import "math"

// Helpers that write and read the little-endian fields of packets.

func appendUint32(dst []byte, v uint32) []byte {
	return append(dst, byte(v), byte(v>>8), byte(v>>16), byte(v>>24))
}

func appendUint64(dst []byte, v uint64) []byte {
	return appendUint32(appendUint32(dst, uint32(v)), uint32(v>>32))
}

func appendFloat(dst []byte, v int64) []byte {
	return appendUint64(dst, math.Float64bits(float64(v)))
}

func readUint16(b []byte) uint16 { return uint16(b[0]) | uint16(b[1])<<8 }

func readUint32(b []byte) uint32 {
	return uint32(readUint16(b)) | uint32(readUint16(b[2:]))<<16
}

func readUint64(b []byte) uint64 {
	return uint64(readUint32(b)) | uint64(readUint32(b[4:]))<<32
}

// outbox is a queue of packets to send, stored back to back in one buffer.
type outbox struct {
	bytes []byte
	ends  []int
	taken int
}

// end marks the bytes that were appended since the last call as one packet.
func (o *outbox) end() { o.ends = append(o.ends, len(o.bytes)) }

// next removes and returns the oldest packet, or nil. The packet is valid until the next call.
func (o *outbox) next() []byte {
	if o.taken == len(o.ends) {
		o.bytes, o.ends, o.taken = o.bytes[:0], o.ends[:0], 0
		return nil
	}
	start := 0
	if o.taken > 0 {
		start = o.ends[o.taken-1]
	}
	packet := o.bytes[start:o.ends[o.taken]]
	o.taken++
	return packet
}
