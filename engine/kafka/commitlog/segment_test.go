package commitlog

import (
	"slices"
	"testing"

	"partita/engine/kafka/config"
	"partita/engine/kafka/vectortest"
)

type segmentsCase struct {
	What   string
	Config struct {
		SegmentBytes, SegmentMs     int64
		MaxMessageBytes             int64
		SegmentIndexBytes           int64
		CleanupPolicy               []string
		RetentionMs, RetentionBytes int64
	}
	ActiveSegment struct {
		BaseOffset                   Offset
		Size                         int
		Created, FirstBatchTimestamp int64
		OffsetIndexEntries           int64
	}
	Append struct {
		BatchBytes, MaxTimestamp, Now int64
		FirstOffset, LastOffset       Offset
	}
	Now      int64
	Segments []struct {
		BaseOffset       Offset
		Size             int
		LargestTimestamp int64
	}
	LogEndOffset, HighWatermark, LogStartOffset Offset
	Expect                                      struct {
		Roll              bool
		Reason, Error     string
		NewBaseOffset     Offset
		Code              Refusal
		DeletedSegments   []Offset
		RemainingSegments []Offset
		LogStartOffset    Offset
		RolledNewActive   bool
	}
}

// roll checks whether a batch with the test case's size and timestamp starts a new segment.
func (c *segmentsCase) roll(t *testing.T) {
	cfg := topicDefaults()
	cfg.Value[config.SegmentBytes], cfg.Value[config.SegmentMs] = c.Config.SegmentBytes, c.Config.SegmentMs
	if c.Config.MaxMessageBytes != 0 {
		cfg.Value[config.MaxBatchBytes] = c.Config.MaxMessageBytes
	}
	if c.Config.SegmentIndexBytes != 0 {
		cfg.Value[config.SegmentIndexBytes] = c.Config.SegmentIndexBytes
	}
	a := &c.ActiveSegment
	l := &Log{Start: a.BaseOffset, End: c.Append.FirstOffset, segments: []*segment{{base: a.BaseOffset,
		data: make([]byte, a.Size), first: a.FirstBatchTimestamp, created: a.Created, indexed: a.OffsetIndexEntries}}}
	if why := CheckSize(cfg, int(c.Append.BatchBytes)); why != c.Expect.Code {
		t.Errorf("code %v, want %v", why, c.Expect.Code)
	}
	if c.Expect.Code != 0 {
		return
	}
	s, began := l.segmentFor(int(c.Append.BatchBytes), c.Append.MaxTimestamp, cfg, c.Append.Now, false, nil)
	if rolls := began != 0; rolls != (len(l.segments) == 2) || rolls != c.Expect.Roll || rolls && s.base != c.Expect.NewBaseOffset {
		t.Fatalf("got roll=%v with base offset %d, want roll=%v with base offset %d", rolls, s.base, c.Expect.Roll, c.Expect.NewBaseOffset)
	}
	if why := []string{"", "size", "time", "offset index full"}[began]; why != c.Expect.Reason {
		t.Errorf("got roll reason [%s], want [%s]", why, c.Expect.Reason)
	}
}

// retention applies retention to the test case's log, and checks the remaining segments and the log start offset.
func (c *segmentsCase) retention(t *testing.T) {
	cfg := topicDefaults()
	cfg.Value[config.RetentionMs], cfg.Value[config.RetentionBytes] = c.Config.RetentionMs, c.Config.RetentionBytes
	l := &Log{Start: c.LogStartOffset, End: c.LogEndOffset}
	for _, s := range c.Segments {
		if s.Size > 0 { // a Log has no empty active segment: the next append creates it
			l.segments = append(l.segments, &segment{base: s.BaseOffset, data: make([]byte, s.Size), maxTime: s.LargestTimestamp})
			l.Bytes += int64(s.Size)
		}
	}
	l.DeleteOld(DeletedStart, c.HighWatermark, cfg, c.Now)
	if slices.Contains(c.Config.CleanupPolicy, "delete") {
		l.DeleteOld(DeletedSize, c.HighWatermark, cfg, c.Now)
		l.DeleteOld(DeletedTime, c.HighWatermark, cfg, c.Now)
	}
	var left []Offset
	for _, s := range l.segments {
		left = append(left, s.base)
	}
	if len(left) == 0 || l.endOf(len(left)-1) < l.End || c.Segments[len(c.Segments)-1].Size == 0 {
		left = append(left, l.End)
	}
	if !slices.Equal(left, c.Expect.RemainingSegments) || l.Start != c.Expect.LogStartOffset {
		t.Errorf("got segments %v and log start offset %d, want %v and %d", left, l.Start, c.Expect.RemainingSegments, c.Expect.LogStartOffset)
	}
}

func TestVectorsLogSegments(t *testing.T) {
	vectortest.Each(t, "log_segments", func(t *testing.T, c segmentsCase) {
		switch c.What {
		case "roll":
			c.roll(t)
		case "retention":
			c.retention(t)
		default:
			t.Fatalf("unknown kind of case %q", c.What)
		}
	})
}
