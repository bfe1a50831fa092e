package batch

// Record is one record of an uncompressed batch. Its slices alias the batch.
type Record struct {
	OffsetDelta    int32  // offset relative to the batch's base offset
	TimestampDelta int64  // ms since the batch's base timestamp; see Header.Timestamp
	Key, Value     []byte // nil means null, not empty; a null value is a tombstone
	HeaderCount    int32
	headers        []byte
}

// RecordHeader is a header of a record. Keys may repeat and may be empty.
type RecordHeader struct {
	Key, Value []byte // A nil Value means null. A header key is never null.
}

// Headers returns an iterator over the record's headers.
func (r *Record) Headers() HeaderIterator { return HeaderIterator{r.headers, r.HeaderCount} }

// HeaderIterator iterates over the headers of a record. Iterator.Next has already validated them.
type HeaderIterator struct {
	b    []byte
	left int32
}

// Next stores the next header in h. It returns false when no header is left.
func (it *HeaderIterator) Next(h *RecordHeader) bool {
	if it.left <= 0 {
		return false
	}
	it.left--
	f := fields{b: it.b}
	h.Key, h.Value = f.bytes(), f.bytes()
	it.b = f.b[f.at:]
	return true
}

// Iterator iterates over the records of one batch without allocating.
type Iterator struct {
	f    fields
	left int32
}

// Records returns an iterator over the records of the first batch in b. If the header is invalid or the records
// are compressed, the iterator is empty and Err returns the error.
func Records(b []byte) Iterator {
	h, err := Parse(b)
	switch {
	case err != nil:
	case h.Codec() > Zstd:
		err = ErrCodec
	case h.Codec() != None:
		err = ErrCompressed
	case h.Count < 0:
		err = ErrCount
	default:
		return Iterator{fields{b: b[HeaderSize:h.Size()]}, h.Count}
	}
	return Iterator{f: fields{err: err}}
}

// Err returns the error that ended the iteration, or nil if all records were read and no bytes are left.
func (it *Iterator) Err() error { return it.f.err }

// Rest returns the bytes of the records that Next has not read yet.
func (it *Iterator) Rest() []byte { return it.f.b[it.f.at:] }

// Next stores the next record in r. It returns false at the end of the batch or at a malformed record; check Err
// to distinguish the two.
func (it *Iterator) Next(r *Record) bool {
	f := &it.f
	if f.err != nil || it.left == 0 {
		if f.err == nil && f.at < len(f.b) {
			f.err = ErrTrailing
		}
		return false
	}
	if f.at == len(f.b) {
		f.err = ErrCount // The batch has fewer records than the header's count.
		return false
	}
	it.left--
	one := fields{b: f.record()}
	if f.err != nil {
		return false
	}
	one.byte() // skip the record's attributes, which are unused
	r.TimestampDelta = one.varlong()
	r.OffsetDelta = one.varint()
	r.Key = one.bytes()
	r.Value = one.bytes()
	r.HeaderCount = one.varint()
	r.headers = one.b[one.at:]
	if one.err == nil && r.HeaderCount < 0 {
		one.err = ErrHeader
	}
	for i := int32(0); i < r.HeaderCount && one.err == nil; i++ {
		if one.bytes() == nil && one.err == nil {
			one.err = ErrHeader
		}
		one.bytes()
	}
	if one.err == nil && one.at < len(one.b) {
		one.err = ErrRecord
	}
	f.err = one.err
	return f.err == nil
}

// Skip skips the next n records. It reads only their lengths.
func (it *Iterator) Skip(n int64) {
	for ; n > 0 && it.left > 0 && it.f.err == nil; n-- {
		it.f.record()
		if it.f.err == nil {
			it.left--
		}
	}
}

// fields decodes the fields of a record in order. The first malformed field sets err, and all later reads return
// zero.
type fields struct {
	b   []byte
	at  int // index of the next field in b
	err error
}

// fail records the first error and discards the remaining input.
func (f *fields) fail(err error) {
	if f.err == nil {
		f.err = err
	}
	f.b, f.at = nil, 0
}

// advance skips n bytes. A value n <= 0 means that reading a varint failed; advance then sets the matching error.
func (f *fields) advance(n int) {
	switch {
	case n > 0:
		f.at += n
	case n < 0:
		f.fail(ErrVarint)
	default:
		f.fail(ErrRecord)
	}
}

// varint reads a zigzag int32. It handles only the common one-byte case itself, to stay small enough for inlining.
func (f *fields) varint() int32 {
	if uint(f.at) < uint(len(f.b)) && f.b[f.at] < 0x80 {
		f.at++
		return int32(f.b[f.at-1]>>1) ^ -int32(f.b[f.at-1]&1)
	}
	return int32(f.varintSlow(5))
}

func (f *fields) varlong() int64 {
	if uint(f.at) < uint(len(f.b)) && f.b[f.at] < 0x80 {
		f.at++
		return int64(f.b[f.at-1]>>1) ^ -int64(f.b[f.at-1]&1)
	}
	return f.varintSlow(10)
}

// varintSlow reads a zigzag varint. The parameter most limits its length in bytes.
func (f *fields) varintSlow(maximum int) int64 {
	u, n := uvarint(f.b[f.at:], maximum)
	f.advance(n)
	if maximum == 5 {
		u = uint64(uint32(u)) // drop the bits that do not fit into an int32
	}
	return int64(u>>1) ^ -int64(u&1)
}

func (f *fields) byte() { f.advance(min(1, len(f.b)-f.at)) }

// bytes reads a length-prefixed byte slice. As in Kafka, any negative length means null.
func (f *fields) bytes() []byte {
	n := int(f.varint())
	if f.err != nil || n < 0 {
		return nil
	}
	if n > len(f.b)-f.at {
		f.fail(ErrRecord)
		return nil
	}
	f.at += n
	return f.b[f.at-n : f.at : f.at]
}

// record reads one length-prefixed record. A negative length is an error.
func (f *fields) record() []byte {
	n := int(f.varint())
	if f.err == nil && (n < 0 || n > len(f.b)-f.at) {
		f.fail(ErrRecord)
	}
	if f.err != nil {
		return nil
	}
	f.at += n
	return f.b[f.at-n : f.at : f.at]
}
