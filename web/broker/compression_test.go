package broker

import (
	"bytes"
	"compress/gzip"
	"encoding/binary"
	"encoding/hex"
	"encoding/json"
	"io"
	"slices"
	"testing"

	"github.com/klauspost/compress/snappy"
	"github.com/klauspost/compress/zstd"
	"github.com/pierrec/lz4/v4"

	"partita/engine/kafka/batch"
	"partita/engine/kafka/protocol"
	"partita/engine/kafka/vectortest"
)

// compress compresses data with the codec and appends the result to dst.
func compress(dst []byte, codec batch.Codec, data []byte) ([]byte, error) {
	b := bytes.NewBuffer(dst)
	var w io.WriteCloser
	switch codec {
	case batch.None:
		return append(dst, data...), nil
	case batch.Gzip:
		w = gzip.NewWriter(b)
	case batch.Snappy:
		dst = append(dst, xerial...)
		for len(data) > 0 {
			n := min(len(data), 32<<10)
			block := snappy.Encode(nil, data[:n])
			dst = append(binary.BigEndian.AppendUint32(dst, uint32(len(block))), block...)
			data = data[n:]
		}
		return dst, nil
	case batch.LZ4:
		w = lz4.NewWriter(b)
	case batch.Zstd:
		w, _ = zstd.NewWriter(b) // NewWriter fails only for invalid options
	default:
		return nil, batch.ErrCodec
	}
	if _, err := w.Write(data); err != nil {
		return nil, err
	}
	err := w.Close()
	return b.Bytes(), err
}

func TestCodecs(t *testing.T) {
	texts := [][]byte{nil, []byte("a"), bytes.Repeat([]byte("abcdefgh"), 20_000)}
	for codec := batch.None; codec <= batch.Zstd; codec++ {
		for _, text := range texts {
			packed, err := compress([]byte("head"), codec, text)
			if err != nil {
				t.Fatal(codec, err)
			}
			got, err := decompress([]byte("more"), codec, packed[4:])
			if err != nil || string(packed[:4]) != "head" || string(got[:4]) != "more" || !bytes.Equal(got[4:], text) {
				t.Errorf("%v: %d bytes were compressed and decompressed to %d different bytes (error: %v)", codec, len(text), len(got)-4, err)
			}
		}
	}
	raw := snappy.Encode(nil, texts[2])
	if got, err := decompress(nil, batch.Snappy, raw); err != nil || !bytes.Equal(got, texts[2]) {
		t.Errorf("raw snappy without xerial framing did not decompress to the original (error: %v)", err)
	}
}

// TestBombs checks that decompress rejects small inputs that expand beyond maxDecompressedBytes.
func TestBombs(t *testing.T) {
	large := make([]byte, maxDecompressedBytes+1)
	for codec := batch.Gzip; codec <= batch.Zstd; codec++ {
		packed, err := compress(nil, codec, large)
		if err != nil {
			t.Fatal(err)
		}
		if _, err := decompress(nil, codec, packed); err == nil {
			t.Errorf("%v: decompress produced %d bytes from %d, want an error because the result is too large", codec, len(large), len(packed))
		}
	}
}

func TestCompressedBatchesOfParticipants(t *testing.T) {
	gzipped := func(count int32, records []byte) []byte {
		h := batch.Header{Attributes: batch.Attributes(batch.Gzip), Count: count, LastOffsetDelta: count - 1}
		packed, err := compress(h.Append(nil), batch.Gzip, records)
		if err != nil {
			t.Fatal(err)
		}
		batch.Seal(packed)
		return packed
	}
	record := func(size int) []byte { return batch.AppendRecord(nil, 0, 0, nil, make([]byte, size), nil) }
	broken := append(gzipped(1, nil)[:batch.HeaderSize], "not gzip at all"...)
	batch.Seal(broken)
	for name, c := range map[string]struct {
		batch  []byte
		copies int
		want   protocol.Code // for the last copy
	}{
		"honest":          {gzipped(1, record(1<<20)), 6, protocol.None},
		"not gzip":        {broken, 1, protocol.InvalidRecord},
		"a wrong count":   {gzipped(1<<31-1, record(1)), 1, protocol.InvalidRecord},
		"a large batch":   {gzipped(1, record(maxOpenedBatch)), 1, protocol.MessageTooLarge},
		"a large request": {gzipped(1, record(1<<20)), 65, protocol.MessageTooLarge},
	} {
		all := slices.Repeat([]produced{checkRecords(c.batch, apis[0].max)}, c.copies)
		if all[0].code != protocol.None {
			t.Fatalf("%s: the header is refused: %s", name, all[0].why)
		}
		if checkCompressed(all); all[c.copies-1].code != c.want {
			t.Errorf("%s: got %v, want %v", name, all[c.copies-1].code, c.want)
		}
	}
}

// vectorBatches is one test vector: encoded record batches and the records that Kafka reads from them.
type vectorBatches struct {
	Hex     string
	Batches []struct {
		SizeInBytes int
		Magic       int8
		Records     []vectorRecord
	}
}

type vectorRecord struct {
	Offset     int64
	Timestamp  int64
	Key, Value []byte
}

// TestVectorsRecordBatches checks that compressed batches decompress to the same records as in Kafka, and that
// message formats 0 and 1 are rejected.
func TestVectorsRecordBatches(t *testing.T) {
	for _, raw := range vectortest.Load(t, "record_batches") {
		var about struct{ ID string }
		var c vectorBatches
		if json.Unmarshal(raw, &about) != nil || json.Unmarshal(raw, &c) != nil {
			t.Fatalf("cannot parse the test vector: %.80s", raw)
		}
		t.Run(about.ID, func(t *testing.T) { checkVector(t, &c) })
	}
}

func checkVector(t *testing.T, c *vectorBatches) {
	data, err := hex.DecodeString(c.Hex)
	if err != nil {
		t.Fatal(err)
	}
	if c.Batches[0].Magic < 2 {
		if got := checkRecords(data, apis[0].max); got.code != protocol.InvalidRecord {
			t.Errorf("got %v, want INVALID_RECORD", got.code)
		}
		return
	}
	var want []vectorRecord
	var opened []byte
	for _, b := range c.Batches {
		want = append(want, b.Records...)
		opened = append(opened, Open(data[:b.SizeInBytes])...)
		data = data[b.SizeInBytes:]
	}
	if got := readAll(t, opened); !slices.EqualFunc(got, want, sameRecord) {
		t.Errorf("got records %v\nwant %v", got, want)
	}
}

func sameRecord(a, b vectorRecord) bool {
	return a.Offset == b.Offset && a.Timestamp == b.Timestamp && bytes.Equal(a.Key, b.Key) && bytes.Equal(a.Value, b.Value) &&
		(a.Key == nil) == (b.Key == nil) && (a.Value == nil) == (b.Value == nil)
}

func readAll(t *testing.T, batches []byte) (all []vectorRecord) {
	t.Helper()
	for len(batches) > 0 {
		h, err := batch.Parse(batches)
		if err != nil {
			t.Fatal(err)
		}
		it, r := batch.Records(batches), batch.Record{}
		for it.Next(&r) {
			all = append(all, vectorRecord{h.BaseOffset + int64(r.OffsetDelta), h.Timestamp(&r), r.Key, r.Value})
		}
		if it.Err() != nil {
			t.Fatal(it.Err())
		}
		if err := batch.CheckCRC(batches[:h.Size()]); err != nil {
			t.Error(err)
		}
		batches = batches[h.Size():]
	}
	return all
}
