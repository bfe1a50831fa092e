package batch

// noBytes is the length that encodes a null key or value.
const noBytes = -1

// lengthOf returns the value of the length field for b: len(b), or -1 if b is nil.
func lengthOf(b []byte) int64 {
	if b == nil {
		return noBytes
	}
	return int64(len(b))
}

// Entry is a record to be written. A nil key or value is null.
type Entry struct {
	Timestamp  int64 // Unix milliseconds, or -1 for none
	Key, Value []byte
	Headers    []RecordHeader
}

// headerSize returns the encoded size of the record's headers in bytes, without the header count.
func (e *Entry) headerSize() (n int) {
	for i := range e.Headers {
		h := &e.Headers[i]
		n += VarintSize(int64(len(h.Key))) + len(h.Key) + VarintSize(lengthOf(h.Value)) + len(h.Value)
	}
	return n
}

// appendTo appends the encoded record to dst. It returns nil if the record's size in bytes exceeds the parameter
// most. This is a hot path, so it is one function and writes by index: append would check the capacity for every
// byte.
func (e *Entry) appendTo(dst []byte, maximum int, timestampDelta int64, offsetDelta int32) []byte {
	body := 1 + VarintSize(timestampDelta) + VarintSize(int64(offsetDelta)) +
		VarintSize(lengthOf(e.Key)) + len(e.Key) + VarintSize(lengthOf(e.Value)) + len(e.Value) +
		VarintSize(int64(len(e.Headers)))
	if len(e.Headers) > 0 {
		body += e.headerSize()
	}
	n, end := VarintSize(int64(body))+body, len(dst)
	if n > maximum {
		return nil
	}
	if cap(dst)-end < n {
		dst = append(dst, make([]byte, n)...)
	}
	dst = dst[:end+n]
	b := dst[end:]
	at := putVarint(b, 0, int64(body))
	b[at] = 0
	at = putVarint(b, at+1, timestampDelta)
	at = putVarint(b, at, int64(offsetDelta))
	at = putVarint(b, at, lengthOf(e.Key))
	at += put(b[at:], e.Key)
	at = putVarint(b, at, lengthOf(e.Value))
	at += put(b[at:], e.Value)
	at = putVarint(b, at, int64(len(e.Headers)))
	for i := range e.Headers {
		h := &e.Headers[i]
		at = putVarint(b, at, int64(len(h.Key)))
		at += put(b[at:], h.Key)
		at = putVarint(b, at, lengthOf(h.Value))
		at += put(b[at:], h.Value)
	}
	return dst
}

// putVarint writes v as a zigzag varint at b[at:], and returns the index after it.
func putVarint(b []byte, at int, v int64) int {
	u := uint64(v)<<1 ^ uint64(v>>63)
	for ; u >= 0x80; u >>= 7 {
		b[at] = byte(u) | 0x80
		at++
	}
	b[at] = byte(u)
	return at + 1
}

// put is like copy, but copies short slices in a loop. In WebAssembly, calling copy costs more than copying a few
// bytes.
func put(b, v []byte) int {
	if len(v) > 16 {
		return copy(b, v)
	}
	b = b[:len(v)]
	for i := range b {
		b[i] = v[i]
	}
	return len(v)
}

// AppendRecord appends one uncompressed record. A nil key or value is null. Use it to build a batch by hand
// (Header.Append, the records, then Seal). Most callers should use a Builder.
func AppendRecord(dst []byte, offsetDelta int32, timestampDelta int64, key, value []byte, headers []RecordHeader) []byte {
	e := Entry{Key: key, Value: value, Headers: headers}
	return e.appendTo(dst, MaxSize, timestampDelta, offsetDelta)
}

// Builder appends one batch to a buffer. It has no buffer of its own, so it does not allocate when the caller
// reuses the buffer.
//
//	b.Reset(buf[:0])
//	b.Add(now, key, value, nil)
//	buf = b.Finish()
type Builder struct {
	// Header is the batch header. Reset sets it to the values of a producer without an id. Before Finish, the
	// caller may set Attributes (except a codec), ProducerID, ProducerEpoch, BaseSequence, BaseOffset and
	// LeaderEpoch. The builder sets the other fields.
	Header Header
	dst    []byte
	start  int
}

// Reset starts a batch at the end of dst, which the builder owns until Finish.
func (b *Builder) Reset(dst []byte) {
	b.Header = Header{LeaderEpoch: -1, LastOffsetDelta: -1, BaseTimestamp: -1, MaxTimestamp: -1,
		ProducerID: -1, ProducerEpoch: -1, BaseSequence: -1}
	b.start = len(dst)
	b.dst = b.Header.Append(dst)
}

// Count returns the number of records added since Reset.
func (b *Builder) Count() int { return int(b.Header.Count) }

// Size returns the current size of the batch in bytes.
func (b *Builder) Size() int { return len(b.dst) - b.start }

// delta returns the timestamp relative to the timestamp of the batch's first record.
func (b *Builder) delta(timestamp int64) int64 {
	if b.Header.Count == 0 {
		return 0
	}
	return timestamp - b.Header.BaseTimestamp
}

// Add appends a record with a timestamp in Unix milliseconds, or -1 for none. A nil
// key or value is null. The bytes are copied.
func (b *Builder) Add(timestamp int64, key, value []byte, headers []RecordHeader) {
	b.AddWithin(MaxSize, &Entry{Timestamp: timestamp, Key: key, Value: value, Headers: headers})
}

// AddWithin appends a copy of a record and returns the new size of the batch. If that size would exceed limit
// (batch.size or max.request.size), it adds nothing and returns 0.
func (b *Builder) AddWithin(limit int64, e *Entry) (size int) {
	h := &b.Header
	dst := e.appendTo(b.dst, int(limit)-b.Size(), b.delta(e.Timestamp), h.Count)
	if dst == nil {
		return 0
	}
	b.dst = dst
	if h.Count == 0 {
		h.BaseTimestamp = e.Timestamp
	}
	h.MaxTimestamp = max(h.MaxTimestamp, e.Timestamp)
	h.LastOffsetDelta = h.Count
	h.Count++
	return b.Size()
}

// Finish completes the batch. It returns the buffer that was passed to Reset, with the batch appended. Call Reset
// before using the builder again.
func (b *Builder) Finish() []byte {
	dst := b.dst
	b.Header.Append(dst[:b.start]) // overwrites the placeholder header that Reset wrote
	Seal(dst[b.start:])
	b.dst = nil
	return dst
}

// Clone returns a copy of the builder with its own buffer.
func (b *Builder) Clone() Builder {
	c := *b
	c.dst = append([]byte(nil), b.dst...)
	return c
}
