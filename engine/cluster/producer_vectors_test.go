package cluster

import (
	"slices"
	"testing"

	"partita/engine/kafka/batch"
	"partita/engine/kafka/commitlog"
	"partita/engine/kafka/protocol"
	"partita/engine/kafka/vectortest"
)

// seqStep is one step of a test vector: an operation on a partition and its expected result.
type seqStep struct {
	Op               string
	ProducerID       *int64
	Epoch            int16
	Sequence         int32
	Count            int32
	Transactional    bool
	Origin           string
	Type             string
	CoordinatorEpoch int32
	Ms               int64
	Offset           protocol.Offset
	Expect           struct {
		Result           string
		Code             protocol.Code
		BaseOffset       *protocol.Offset
		LastOffset       *protocol.Offset
		LogEndOffset     protocol.Offset
		HighWatermark    protocol.Offset
		LastStableOffset protocol.Offset
		Producer         *struct {
			Epoch            int16
			LastSequence     int32
			CachedBatches    int
			CoordinatorEpoch int32
			TxnFirstOffset   *protocol.Offset
		}
	}
}

// seqRun runs the steps of a test vector against one partition.
type seqRun struct {
	t    *testing.T
	e    *Engine
	p    *partition
	now  protocol.Time
	high protocol.Offset // the high watermark, for vectors whose steps set it
	auto bool
}

func newSeqRun(t *testing.T, auto bool) *seqRun {
	e, id := newTopic(t, 1)
	return &seqRun{t: t, e: e, p: e.partitionAt(id, 0), auto: auto}
}

func (r *seqRun) append(s *seqStep) (protocol.Offset, protocol.Code) {
	var b batch.Builder
	b.Reset(nil)
	if s.ProducerID != nil {
		b.Header.ProducerID, b.Header.ProducerEpoch, b.Header.BaseSequence = *s.ProducerID, s.Epoch, s.Sequence
	}
	if s.Transactional {
		b.Header.Attributes |= batch.Transactional
	}
	for range s.Count {
		b.Add(int64(r.now), []byte("k"), []byte("v"), nil)
	}
	bytes := b.Finish()
	if s.ProducerID != nil && s.Origin != "replication" {
		if dup, why := r.p.producers.Admit(&b.Header); dup != nil {
			return dup.Base, protocol.DuplicateSequenceNumber
		} else if why != 0 {
			return -1, protocol.Code(why)
		}
	}
	base, _, code := r.e.append(client, r.p, bytes, &b.Header, false)
	return base, code
}

func (r *seqRun) marker(s *seqStep) (protocol.Offset, protocol.Code) {
	if why := r.p.producers.CheckMarker(*s.ProducerID, s.Epoch, s.CoordinatorEpoch); why != 0 {
		return -1, protocol.Code(why)
	}
	m := batch.EndTxn{Commit: s.Type == "commit", CoordinatorEpoch: s.CoordinatorEpoch}
	if r.auto {
		return r.e.writeMarker(r.p, *s.ProducerID, s.Epoch, m), protocol.None
	}
	// Append the marker directly, because it must not count as replicated yet.
	bytes := batch.AppendEndTxn(nil, *s.ProducerID, s.Epoch, int64(r.now), m)
	h, _ := batch.Parse(bytes)
	base, _, code := r.e.append(client, r.p, bytes, &h, false)
	return base, code
}

func (r *seqRun) step(s *seqStep) {
	t, want := r.t, &s.Expect
	base, code := protocol.Offset(-1), protocol.None
	switch s.Op {
	case "append":
		base, code = r.append(s)
	case "marker":
		base, code = r.marker(s)
	case "expire":
		r.now += protocol.Time(s.Ms)
		r.e.expireProducers(r.now)
	case "highWatermark":
		r.high = s.Offset
	default:
		t.Fatalf("unknown op %q in the test vector", s.Op)
	}
	if r.auto {
		r.high = r.p.End
	}
	got := code.String()
	switch code {
	case protocol.None:
		got = "OK"
	case protocol.DuplicateSequenceNumber:
		got = "DUPLICATE"
	}
	if got != want.Result || want.Code != 0 && want.Code != code {
		t.Errorf("%s returned %v, want %s", s.Op, code, want.Result)
	}
	if want.BaseOffset != nil && base != *want.BaseOffset || want.LastOffset != nil && base+protocol.Offset(s.Count)-1 != *want.LastOffset {
		t.Errorf("got base offset %d for %d records, want base offset %+v and a matching last offset", base, s.Count, *want.BaseOffset)
	}
	if r.p.End != want.LogEndOffset || r.high != want.HighWatermark || r.p.producers.StableBelow(r.high, r.p.Start) != want.LastStableOffset {
		t.Errorf("log end %d, high watermark %d, last stable %d; want %+v", r.p.End, r.high, r.p.producers.StableBelow(r.high, r.p.Start), want)
	}
	if w := want.Producer; w != nil {
		p := r.p.producers.Lookup(*s.ProducerID)
		first := protocol.Offset(-1)
		if w.TxnFirstOffset != nil {
			first = *w.TxnFirstOffset
		}
		if p == nil || p.Epoch != w.Epoch || p.LastSequence() != w.LastSequence || int(p.Count) != w.CachedBatches ||
			p.CoordinatorEpoch != w.CoordinatorEpoch || p.TxnFirst != first {
			t.Errorf("got producer state %+v, want %+v (first offset of the transaction %d)", p, w, first)
		}
	}
}

// checkRebuild checks that rebuilding the producer state from the log gives the same state.
func (r *seqRun) checkRebuild() {
	was := r.p.producers
	r.p.producers.Rebuild(&r.p.Log)
	now := &r.p.producers
	if !slices.Equal(was.List, now.List) || !slices.Equal(was.Open, now.Open) || !slices.Equal(was.Aborted, now.Aborted) {
		r.t.Errorf("the producer state rebuilt from the log is\n%+v\nwant\n%+v", *now, was)
	}
}

func TestVectorsProducerSequence(t *testing.T) {
	vectortest.Each(t, "producer_sequence", func(t *testing.T, c struct {
		Kind  string
		Steps []seqStep
	}) {
		r, expired := newSeqRun(t, true), false
		for i := range c.Steps {
			r.step(&c.Steps[i])
			expired = expired || c.Steps[i].Op == "expire"
		}
		if !expired {
			r.checkRebuild()
		}
	})
}

// txnRead is a fetch in a test vector, with the result that the consumer must get.
type txnRead struct {
	Isolation           string
	FetchOffset         protocol.Offset
	LastStableOffset    protocol.Offset
	AbortedTransactions []struct {
		ProducerID  int64
		FirstOffset protocol.Offset
	}
	VisibleOffsets []protocol.Offset
}

func TestVectorsTransactionLog(t *testing.T) {
	vectortest.Each(t, "transaction_log", func(t *testing.T, c struct {
		Kind              string
		AutoHighWatermark bool
		Steps             []seqStep
		Log               []struct {
			Offset        protocol.Offset
			ProducerID    int64
			Transactional bool
			Control       string
		}
		AbortedIndex []struct {
			ProducerID       int64
			FirstOffset      protocol.Offset
			LastOffset       protocol.Offset
			LastStableOffset protocol.Offset
		}
		Reads []txnRead
	}) {
		r := newSeqRun(t, c.AutoHighWatermark)
		for i := range c.Steps {
			r.step(&c.Steps[i])
		}
		next := protocol.Offset(0)
		var stored []byte
		for all := r.p.Batches(); all.Next(&stored); {
			h, _ := batch.Parse(stored)
			for n := range h.Count {
				want, control := c.Log[next], ""
				if m, ok := commitlog.ReadMarker(stored); ok && h.IsControl() {
					control = map[bool]string{true: "COMMIT", false: "ABORT"}[m.Commit]
				}
				if want.Offset != protocol.Offset(h.BaseOffset)+protocol.Offset(n) || want.ProducerID != h.ProducerID || control != want.Control ||
					!h.IsControl() && want.Transactional != h.IsTransactional() {
					t.Errorf("offset %d: got batch %+v with marker type [%s], want %+v", next, h, control, want)
				}
				next++
			}
		}
		if int(next) != len(c.Log) {
			t.Errorf("got %d records in the log, want %d", next, len(c.Log))
		}
		if len(r.p.producers.Aborted) != len(c.AbortedIndex) {
			t.Errorf("got aborted index %+v, want %+v", r.p.producers.Aborted, c.AbortedIndex)
		}
		for i, a := range r.p.producers.Aborted {
			if w := c.AbortedIndex[i]; a != (commitlog.IndexedTxn{Producer: w.ProducerID, First: w.FirstOffset, Marker: w.LastOffset, Stable: w.LastStableOffset}) {
				t.Errorf("got aborted transaction %+v, want %+v", a, w)
			}
		}
		for i := range c.Reads {
			checkRead(t, r, &c.Reads[i])
		}
		r.checkRebuild()
		for i := range c.Reads {
			checkRead(t, r, &c.Reads[i])
		}
	})
}

func checkRead(t *testing.T, r *seqRun, want *txnRead) {
	t.Helper()
	committed := want.Isolation == "read_committed"
	part := r.e.readPart(0, &protocol.FetchPart{Topic: r.p.topic.id, Offset: want.FetchOffset, MaxBytes: 1 << 20}, 1<<20, true, committed, "")
	if part.Code != protocol.None || committed && part.LastStableOffset != want.LastStableOffset {
		t.Errorf("fetch %+v: got code %v and last stable offset %d, want no error and the vector's offset", want, part.Code, part.LastStableOffset)
	}
	if len(part.Aborted) != len(want.AbortedTransactions) {
		t.Errorf("fetch %+v: wrong number of aborted transactions in %+v", want, part.Aborted)
	}
	for i, a := range part.Aborted {
		if w := want.AbortedTransactions[i]; a != (protocol.AbortedTxn{ProducerID: w.ProducerID, First: w.FirstOffset}) {
			t.Errorf("fetch %+v: got different aborted transactions %+v", want, part.Aborted)
		}
	}
	if got := visibleOffsets(part, want.FetchOffset); !slices.Equal(got, want.VisibleOffsets) {
		t.Errorf("fetch %+v: got different visible offsets %v", want, got)
	}
}

// visibleOffsets returns the offsets that a consumer delivers from a fetched partition. Like Kafka's Fetcher, it
// skips control batches and the records of aborted transactions.
func visibleOffsets(part protocol.FetchedPart, from protocol.Offset) (offsets []protocol.Offset) {
	aborted, todo := map[int64]bool{}, slices.Clone(part.Aborted)
	slices.SortFunc(todo, func(a, b protocol.AbortedTxn) int { return int(a.First - b.First) })
	for b := part.Records; len(b) > 0; {
		h, err := batch.Parse(b)
		if err != nil {
			panic(err)
		}
		raw := b[:h.Size()]
		b = b[h.Size():]
		for len(todo) > 0 && todo[0].First <= protocol.Offset(h.LastOffset()) {
			aborted[todo[0].ProducerID] = true
			todo = todo[1:]
		}
		if h.IsControl() {
			if m, ok := commitlog.ReadMarker(raw); ok && !m.Commit {
				delete(aborted, h.ProducerID)
			}
			continue
		}
		if h.IsTransactional() && aborted[h.ProducerID] {
			continue
		}
		for it, rec := batch.Records(raw), (batch.Record{}); it.Next(&rec); {
			if o := protocol.Offset(h.BaseOffset) + protocol.Offset(rec.OffsetDelta); o >= from {
				offsets = append(offsets, o)
			}
		}
	}
	return offsets
}
