package batch

import (
	"bytes"
	"testing"
)

// FuzzBatch parses arbitrary bytes as a batch. No function may panic, and a valid batch must have the same records
// after it is re-encoded. The seed corpus in testdata has valid and malformed batches.
func FuzzBatch(f *testing.F) {
	f.Add(threeRecords())
	f.Add(AppendEndTxn(nil, 1, 2, 3, EndTxn{Commit: true}))
	f.Add(oneRecord(0xfe, 0xff, 0xff, 0xff, 0x0f))
	f.Fuzz(func(t *testing.T, data []byte) {
		h, err := Parse(data)
		if err != nil {
			if _, again := Check(data); again != err {
				t.Fatalf("Parse returned %v but Check returned %v, want the same error", err, again)
			}
			if it := Records(data); it.Next(new(Record)) || it.Err() != err {
				t.Fatalf("Parse returned %v but Records returned %v, want the same error", err, it.Err())
			}
			return
		}
		b := data[:h.Size()]
		_, checked := Check(b)
		anew := h.Append(nil)
		it, r := Records(b), Record{}
		n, inOrder := int32(0), true
		for it.Next(&r) {
			inOrder = inOrder && r.OffsetDelta == n
			anew = AppendRecord(anew, r.OffsetDelta, r.TimestampDelta, r.Key, r.Value, headersOf(t, &r))
			ParseEndTxn(&r)
			n++
		}
		if h.Codec() == None && h.Count >= 0 && numbered(b[HeaderSize:], h.Count) != (inOrder && it.Err() == nil) {
			t.Fatalf("numbered returned %v, which disagrees with the record iterator (error %v)", !(inOrder && it.Err() == nil), it.Err())
		}
		if it.Err() != nil {
			if checked == nil && it.Err() != ErrCompressed {
				t.Fatalf("Check accepted a batch whose records fail to decode with %v", it.Err())
			}
			return
		}
		if n != h.Count {
			t.Fatalf("decoded %d records, but the header's count is %d", n, h.Count)
		}
		Seal(anew)
		checkSameRecords(t, b, anew)
	})
}

func headersOf(t *testing.T, r *Record) (headers []RecordHeader) {
	it, h := r.Headers(), RecordHeader{}
	for it.Next(&h) {
		headers = append(headers, h)
	}
	if len(headers) != int(r.HeaderCount) {
		t.Fatalf("decoded %d headers, but the record's header count is %d", len(headers), r.HeaderCount)
	}
	return headers
}

// checkSameRecords checks that two batches hold the same records. Their bytes may differ only in overlong varints
// and in the negative lengths that encode null.
func checkSameRecords(t *testing.T, a, b []byte) {
	ia, ib := Records(a), Records(b)
	ra, rb := Record{}, Record{}
	for ia.Next(&ra) {
		if !ib.Next(&rb) {
			t.Fatalf("the re-encoded batch has too few records: error %v", ib.Err())
		}
		if ra.OffsetDelta != rb.OffsetDelta || ra.TimestampDelta != rb.TimestampDelta ||
			!same(ra.Key, rb.Key) || !same(ra.Value, rb.Value) {
			t.Fatalf("record %+v became %+v after re-encoding", ra, rb)
		}
		ha, hb := headersOf(t, &ra), headersOf(t, &rb)
		for i := range ha {
			if !bytes.Equal(ha[i].Key, hb[i].Key) || !same(ha[i].Value, hb[i].Value) {
				t.Fatalf("header %q became %q after re-encoding", ha[i], hb[i])
			}
		}
	}
	if ib.Next(&rb) || ib.Err() != nil {
		t.Fatalf("the re-encoded batch has extra records or is malformed: error %v", ib.Err())
	}
}
