package batch

// numbered reports whether b holds exactly count well-formed records with the offset deltas 0, 1, 2 and so on. It
// is a faster form of Iterator that decodes no records. Speed matters because a broker checks every produced
// record, and this is a large part of its cost per record.
func numbered(b []byte, count int32) bool {
	i := 0
	for n := int32(0); n < count; n++ {
		var v uint32
		if v, i = skim(b, i); v&1 != 0 || int(v>>1) > len(b)-i {
			return false // also catches a truncated length, for which i > len(b)
		}
		record := b[:i+int(v>>1)]
		i = skip(record, i+1) // skip the attributes and the timestamp delta
		if v, i = skim(record, i); v != uint32(n)<<1 {
			return false
		}
		i = skimBytes(record, i) // skip the key
		i = skimBytes(record, i) // skip the value
		if v, i = skim(record, i); v != 0 {
			if v&1 != 0 {
				return false
			}
			for ; v > 0 && i <= len(record); v -= 2 {
				if i < len(record) && record[i]&1 != 0 {
					return false // A header key must not be null.
				}
				i = skimBytes(record, i)
				i = skimBytes(record, i)
			}
		}
		if i != len(record) {
			return false
		}
	}
	return i == len(b)
}

// skim reads a varint of at most 5 bytes at b[i], without zigzag decoding. next is the index after the varint, or
// greater than len(b) if the varint is malformed.
func skim(b []byte, i int) (v uint32, next int) {
	if uint(i) < uint(len(b)) && b[i] < 0x80 {
		return uint32(b[i]), i + 1
	}
	return skimSlow(b, i)
}

func skimSlow(b []byte, i int) (v uint32, next int) {
	for shift := 0; shift < 35 && uint(i) < uint(len(b)); shift += 7 {
		c := b[i]
		i++
		v |= uint32(c&0x7f) << shift
		if c < 0x80 {
			return v, i
		}
	}
	return 0, len(b) + 1
}

// skip returns the index after the varlong at b[i], or len(b)+1 if it is truncated or longer than 10 bytes.
func skip(b []byte, i int) (next int) {
	for maximum := i + 10; uint(i) < uint(len(b)) && i < maximum; i++ {
		if b[i] < 0x80 {
			return i + 1
		}
	}
	return len(b) + 1
}

// skimBytes returns the index after the length-prefixed bytes at b[i]. Any negative length means null.
func skimBytes(b []byte, i int) (next int) {
	v, i := skim(b, i)
	switch {
	case v&1 != 0:
		return i
	case int(v>>1) > len(b)-i:
		return len(b) + 1
	}
	return i + int(v>>1)
}
