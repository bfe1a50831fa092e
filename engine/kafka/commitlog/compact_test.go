package commitlog

import (
	"slices"
	"strconv"
	"strings"
	"testing"

	"partita/engine/kafka/batch"
	"partita/engine/kafka/config"
	"partita/engine/kafka/vectortest"
)

type compactionCase struct {
	What   string
	Config struct {
		CleanupPolicy          []string
		DeleteRetentionMs      *int64
		MinCompactionLagMs     int64
		MaxCompactionLagMs     *int64
		MinCleanableDirtyRatio *float64
	}
	Now                    int64
	FirstDirtyOffset       Offset
	LastStableOffset       *Offset // compaction stops at this offset
	Segments               []compactionSegment
	AbortedTransactions    []struct{ ProducerID, FirstOffset int64 }
	ActiveProducers        map[string]struct{ LastDataOffset int64 }
	CleanBytes, DirtyBytes int64
	OldestDirtyRecordAgeMs int64
	Expect                 struct {
		CleanedUpTo, NextFirstDirtyOffset *Offset
		Records                           []compactionRecord
		KeptOffsets                       []int64
		DeleteHorizons                    []compactionHorizon
		EmptyBatchesKept                  []int64
		DirtyRatio                        *float64
		Cleaned                           *bool
	}
}

type compactionSegment struct {
	BaseOffset Offset
	Batches    []struct {
		Records         []compactionRecord
		DeleteHorizonMs *int64
		Transactional   bool
		Control         string
		ProducerID      *int64
		ProducerEpoch   int16
	}
}

type compactionRecord struct {
	Offset     int64
	Key, Value *string
	Timestamp  int64
	Control    string
}

// is reports whether a retained record equals the expected record c. For a marker it compares only the offset and
// the kind (commit or abort), because test cases have placeholders for a marker's key and value.
func (c *compactionRecord) is(offset int64, h *batch.Header, r *batch.Record) bool {
	if h.IsControl() {
		kind := c.Control
		if kind == "" && c.Key != nil {
			kind = *c.Key
		}
		m, err := batch.ParseEndTxn(r)
		return err == nil && c.Offset == offset && strings.EqualFold(kind, map[bool]string{true: "COMMIT", false: "ABORT"}[m.Commit])
	}
	return c.Offset == offset && c.Control == "" && slices.Equal(bytesOf(c.Key), r.Key) && (c.Value == nil) == (r.Value == nil) && slices.Equal(bytesOf(c.Value), r.Value)
}

type compactionHorizon struct{ BatchLastOffset, DeleteHorizonMs int64 }

func bytesOf(s *string) []byte {
	if s == nil {
		return nil
	}
	return []byte(*s)
}

// configure applies the test case's topic settings to config.
func (c *compactionCase) configure(cfg *config.Topic) {
	if ms := c.Config.DeleteRetentionMs; ms != nil { // a pointer, because 0 is a valid value
		cfg.Value[config.DeleteRetentionMs] = *ms
	}
	if ms := c.Config.MaxCompactionLagMs; ms != nil {
		cfg.Value[config.MaxCompactionLagMs] = *ms
	}
	if c.Config.MinCleanableDirtyRatio != nil {
		cfg.Value[config.MinDirtyRatio] = int64(*c.Config.MinCleanableDirtyRatio * config.One)
	}
	cfg.Value[config.MinCompactionLagMs] = c.Config.MinCompactionLagMs
}

// log builds a log from the test case's segments.
func (c *compactionCase) log() *Log {
	p := &Log{Cleaned: c.FirstDirtyOffset}
	for _, cs := range c.Segments {
		s := &segment{base: cs.BaseOffset, maxTime: -1}
		for _, cb := range cs.Batches {
			first, last := cb.Records[0], cb.Records[len(cb.Records)-1]
			h := batch.Header{BaseOffset: first.Offset, LastOffsetDelta: int32(last.Offset - first.Offset), BaseTimestamp: first.Timestamp,
				MaxTimestamp: last.Timestamp, ProducerID: -1, ProducerEpoch: -1, BaseSequence: -1, Count: int32(len(cb.Records))}
			if cb.ProducerID != nil {
				h.ProducerID, h.ProducerEpoch = *cb.ProducerID, cb.ProducerEpoch
			}
			if cb.Transactional {
				h.Attributes |= batch.Transactional
			}
			if cb.DeleteHorizonMs != nil {
				h.Attributes |= batch.HasDeleteHorizon
				h.BaseTimestamp = *cb.DeleteHorizonMs
			}
			bytes := h.Append(nil)
			for _, r := range cb.Records {
				bytes = batch.AppendRecord(bytes, int32(r.Offset-first.Offset), r.Timestamp-h.BaseTimestamp, bytesOf(r.Key), bytesOf(r.Value), nil)
			}
			if cb.Control != "" {
				bytes = markerBytes(&h, first, cb.Control)
			}
			batch.Seal(bytes)
			s.batches = append(s.batches, batchEntry{last: Offset(last.Offset), maxTime: h.MaxTimestamp, pos: int32(len(s.data)), count: h.Count})
			s.data = append(s.data, bytes...)
			s.maxTime = max(s.maxTime, h.MaxTimestamp)
			p.End = Offset(last.Offset) + 1
		}
		p.Bytes += int64(len(s.data))
		p.segments = append(p.segments, s)
	}
	p.End = max(p.End, p.segments[len(p.segments)-1].base)
	return p
}

// markerBytes returns a control batch with the offset and producer of h, and sets h to that batch's header.
func markerBytes(h *batch.Header, r compactionRecord, control string) []byte {
	bytes := batch.AppendEndTxn(nil, h.ProducerID, h.ProducerEpoch, r.Timestamp, batch.EndTxn{Commit: strings.EqualFold(control, "COMMIT")})
	got, _ := batch.Parse(bytes)
	var m batch.Record
	it := batch.Records(bytes)
	it.Next(&m)
	got.BaseOffset, got.Attributes = h.BaseOffset, got.Attributes|h.Attributes
	got.BaseTimestamp = h.BaseTimestamp
	out := batch.AppendRecord(got.Append(nil), 0, r.Timestamp-h.BaseTimestamp, m.Key, m.Value, nil)
	*h = got
	return out
}

// producers builds the producer state of the test case.
func (c *compactionCase) producers() *Producers {
	ps := &Producers{}
	for _, a := range c.AbortedTransactions {
		marker := Offset(-1) // offset of the producer's next abort marker
		for _, s := range c.Segments {
			for _, b := range s.Batches {
				if marker < 0 && strings.EqualFold(b.Control, "ABORT") && b.ProducerID != nil && *b.ProducerID == a.ProducerID && b.Records[0].Offset >= a.FirstOffset {
					marker = Offset(b.Records[0].Offset)
				}
			}
		}
		ps.Aborted = append(ps.Aborted, IndexedTxn{Producer: a.ProducerID, First: Offset(a.FirstOffset), Marker: marker})
	}
	for id, last := range c.ActiveProducers {
		n, _ := strconv.ParseInt(id, 10, 64)
		ps.List = append(ps.List, Producer{ID: n, TxnFirst: -1, Count: 1, batches: [rememberedBatches]ProducerBatch{{Base: Offset(last.LastDataOffset)}}})
	}
	slices.SortFunc(ps.List, func(a, b Producer) int { return int(a.ID - b.ID) })
	if c.LastStableOffset != nil {
		ps.Open = append(ps.Open, OpenTxn{Producer: -1, First: *c.LastStableOffset})
	}
	return ps
}

func (c *compactionCase) compaction(t *testing.T) {
	p, ps, config := c.log(), c.producers(), topicDefaults()
	c.configure(config)
	r := p.Cleanable(ps.StableBelow(p.End, p.Start), config, c.Now)
	p.Clean(&r, ps, config, c.Now, nil)
	x := &c.Expect
	for _, want := range []*Offset{x.CleanedUpTo, x.NextFirstDirtyOffset} {
		if want != nil && p.Cleaned != *want {
			t.Errorf("cleaned up to %d, want %d", p.Cleaned, *want)
		}
	}
	times := map[int64]int64{}
	for _, s := range c.Segments {
		for _, b := range s.Batches {
			for _, r := range b.Records {
				times[r.Offset] = r.Timestamp
			}
		}
	}
	var kept []int64
	var horizons []compactionHorizon
	var empty []int64
	for _, h := range allOf(t, p) {
		if at, ok := h.h.DeleteHorizon(); ok {
			horizons = append(horizons, compactionHorizon{h.h.LastOffset(), at})
		}
		if h.h.Count == 0 {
			empty = append(empty, h.h.LastOffset())
		}
		for _, r := range h.records {
			offset := h.h.BaseOffset + int64(r.OffsetDelta)
			if at := h.h.Timestamp(&r); at != times[offset] {
				t.Errorf("the timestamp at offset %d is %d after compaction, want the original %d", offset, at, times[offset])
			}
			if n := len(kept); x.Records != nil && (n >= len(x.Records) || !x.Records[n].is(offset, &h.h, &r)) {
				t.Errorf("compaction retained an unexpected record at offset %d: %q=%q", offset, r.Key, r.Value)
			}
			kept = append(kept, offset)
		}
	}
	if x.Records != nil && len(kept) != len(x.Records) {
		t.Errorf("kept %d records, want %d", len(kept), len(x.Records))
	}
	if x.KeptOffsets != nil && !slices.Equal(kept, x.KeptOffsets) {
		t.Errorf("kept %v, want %v", kept, x.KeptOffsets)
	}
	if x.EmptyBatchesKept != nil && !slices.Equal(empty, x.EmptyBatchesKept) {
		t.Errorf("empty batches %v, want %v", empty, x.EmptyBatchesKept)
	}
	if x.DeleteHorizons != nil && !slices.Equal(horizons, x.DeleteHorizons) {
		t.Errorf("delete horizons %v, want %v", horizons, x.DeleteHorizons)
	}
}

func TestVectorsLogCompaction(t *testing.T) {
	vectortest.Each(t, "log_compaction", checkCompaction)
}

func checkCompaction(t *testing.T, c compactionCase) {
	switch c.What {
	case "compaction":
		c.compaction(t)
	case "selection":
		c.selection(t)
	default:
		t.Fatalf("unknown kind of case %q", c.What)
	}
}

func (c *compactionCase) selection(t *testing.T) {
	config := topicDefaults()
	c.configure(config)
	r := Cleanable{clean: c.CleanBytes, dirty: c.DirtyBytes}
	if c.OldestDirtyRecordAgeMs > 0 {
		r.oldest = 1
	}
	if got := r.Worthwhile(config, 1+c.OldestDirtyRecordAgeMs); c.Expect.Cleaned == nil || got != *c.Expect.Cleaned {
		t.Errorf("Worthwhile() = %v, which is not the case's expect.cleaned", got)
	}
}

func topicDefaults() *config.Topic {
	broker := config.NewBrokers(nil)
	return broker.TopicDefaults()
}

type parsedBatch struct {
	h       batch.Header
	records []batch.Record
}

// allOf returns all batches of a log, after checking their CRCs and the log's byte count.
func allOf(t *testing.T, l *Log) (all []parsedBatch) {
	t.Helper()
	total := int64(0)
	for o := l.Start; o < l.End; {
		stored, _ := l.Read(o, l.End, 1)
		if stored == nil {
			break
		}
		h, err := batch.Parse(stored)
		if err == nil {
			err = batch.CheckCRC(stored)
		}
		if err != nil || h.Size() != len(stored) || h.LastOffset() < int64(o) {
			t.Fatalf("the batch read at offset %d is invalid: error %v, header %+v", o, err, h)
		}
		b := parsedBatch{h: h}
		for it, r := batch.Records(stored), (batch.Record{}); it.Next(&r); {
			b.records = append(b.records, r)
		}
		all, total, o = append(all, b), total+int64(len(stored)), Offset(h.NextOffset())
	}
	if total != l.Bytes {
		t.Errorf("Log.Bytes is %d, but the batches have %d bytes", l.Bytes, total)
	}
	return all
}

// compactionFields holds small cases for fields of the test vector format that the files in testdata do not use.
// The expected results follow Kafka's rules.
var compactionFields = []struct{ name, text string }{
	// With delete.retention.ms=0, the first compaction only sets a tombstone's delete horizon. A later compaction
	// removes the tombstone.
	{"deleteRetentionMs 0", `{"what":"compaction","config":{"deleteRetentionMs":0},"now":5000,"segments":[
		{"baseOffset":0,"batches":[{"records":[{"offset":0,"key":"a","value":null,"timestamp":1000}]}]},{"baseOffset":1,"batches":[]}],
		"expect":{"cleanedUpTo":1,"keptOffsets":[0],"deleteHorizons":[{"batchLastOffset":0,"deleteHorizonMs":5000}]}}`},
	// LogCleanerManager.cleanableOffsets stops at the last stable offset.
	{"lastStableOffset", `{"what":"compaction","now":5000,"lastStableOffset":1,"segments":[
		{"baseOffset":0,"batches":[{"records":[{"offset":0,"key":"a","value":"1","timestamp":1000}]}]},
		{"baseOffset":1,"batches":[{"records":[{"offset":1,"key":"a","value":"2","timestamp":1000}]}]},{"baseOffset":2,"batches":[]}],
		"expect":{"cleanedUpTo":1,"keptOffsets":[0,1]}}`},
	{"both kinds of marker", markers("COMMIT", "ABORT")},
}

// markers returns a test case with two transactions. The parameters are the expected marker kinds of the two
// transactions.
func markers(first, second string) string {
	return strings.NewReplacer("FIRST", first, "SECOND", second).Replace(`{"what":"compaction","now":5000,"abortedTransactions":[{"producerId":6,"firstOffset":2}],"segments":[{"baseOffset":0,"batches":[
		{"transactional":true,"producerId":5,"producerEpoch":0,"records":[{"offset":0,"key":"a","value":"1","timestamp":1000}]},
		{"transactional":true,"producerId":5,"producerEpoch":0,"control":"COMMIT","records":[{"offset":1,"key":"commit","value":"marker","timestamp":1000}]},
		{"transactional":true,"producerId":6,"producerEpoch":0,"records":[{"offset":2,"key":"b","value":"1","timestamp":1000}]},
		{"transactional":true,"producerId":6,"producerEpoch":0,"control":"ABORT","records":[{"offset":3,"key":"abort","value":"marker","timestamp":1000}]}]},{"baseOffset":4,"batches":[]}],
		"expect":{"cleanedUpTo":4,"records":[{"offset":0,"key":"a","value":"1","timestamp":1000},
		{"offset":1,"key":"first","value":"marker","control":"FIRST","timestamp":1000},{"offset":3,"key":"second","value":"marker","control":"SECOND","timestamp":1000}]}}`)
}

func TestCompactionFields(t *testing.T) {
	for _, row := range compactionFields {
		t.Run(row.name, func(t *testing.T) {
			var c compactionCase
			vectortest.Decode(t, []byte(row.text), &c)
			checkCompaction(t, c)
		})
	}
}
