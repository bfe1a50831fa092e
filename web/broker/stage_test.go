package broker

import (
	"fmt"
	"testing"
	"time"

	"github.com/twmb/franz-go/pkg/kgo"

	"partita/engine/explain/frame"
)

// TestStageShowsRecords checks that the stage shows the records from a real client, for every codec.
func TestStageShowsRecords(t *testing.T) {
	p := start(t)
	p.topic("shown partitions=1")
	if err := p.franz(kgo.DefaultProduceTopic("shown")).ProduceSync(within(t), kgo.KeyStringRecord("k1", "one")).FirstErr(); err != nil {
		t.Fatal(err)
	}
	for _, codec := range []kgo.CompressionCodec{kgo.GzipCompression(), kgo.SnappyCompression(), kgo.Lz4Compression(), kgo.ZstdCompression()} {
		c := p.franz(kgo.DefaultProduceTopic("shown"), kgo.ProducerBatchCompression(codec))
		var all []*kgo.Record
		for range 50 { // enough records that the client really compresses the batch
			all = append(all, &kgo.Record{Key: []byte("k1"), Value: []byte("the same value over and over")})
		}
		if err := c.ProduceSync(within(t), all...).FirstErr(); err != nil {
			t.Fatal(err)
		}
	}
	p.main().Picture(200, func(f *frame.Frame) {
		for i := range f.Logs {
			s := &f.Logs[i]
			if f.Topics[s.Topic].Name != "shown" {
				continue
			}
			if len(s.Cells) != 64 || s.LEO != 201 {
				t.Fatalf("got %d cells and log end offset %d, want 64 and 201", len(s.Cells), s.LEO)
			}
			for j, cell := range s.Cells {
				if cell.Kind == frame.CellGap {
					t.Errorf("cell %d is a gap, want a record", j)
				}
			}
			return
		}
		t.Error("the topic is not on the stage")
	})
}

// TestTabReadsCompressed checks that a browser tab can consume compressed batches from a real client.
func TestTabReadsCompressed(t *testing.T) {
	p := start(t)
	p.topic("packed partitions=2")
	p.tab("packed")
	c := p.franz(kgo.DefaultProduceTopic("packed"), kgo.ProducerBatchCompression(kgo.ZstdCompression()))
	var all []*kgo.Record
	for i := range 100 {
		all = append(all, &kgo.Record{Key: fmt.Append(nil, i), Value: []byte("the same value over and over")})
	}
	if err := c.ProduceSync(within(t), all...).FirstErr(); err != nil {
		t.Fatal(err)
	}
	p.waitForOwners("packed", 2, 1)
	for limit := time.After(testTimeout); ; {
		lag := int64(-1)
		p.main().Picture(200, func(f *frame.Frame) {
			for _, g := range f.Groups {
				if g.Name == "g" {
					lag = g.Lag
				}
			}
		})
		if lag == 0 {
			return
		}
		select {
		case <-time.After(20 * time.Millisecond):
		case <-limit:
			t.Fatalf("timed out: the tab's lag is still %d records, want 0", lag)
		}
	}
}
