package browser

import (
	"encoding/csv"
	"fmt"
	"strings"
	"testing"
)

// row is one record in a seat's history of processed records.
type row struct {
	Topic      string
	Partition  int
	Offset     int64
	Generation int
	Key        string // empty if the record has no key
}

// ledger holds the records that each seat processed, in processing order.
type ledger struct {
	tabs []*tab
	rows [][]row
}

// read adds the records that a seat has processed so far. Call it only once for each seat.
func (l *ledger) read(b *tab) {
	b.t.Helper()
	b.click(".seat-bar .more", "")
	text := string(b.savedFile("#seat-menu > button:last-child", ""))
	l.tabs = append(l.tabs, b)
	l.rows = append(l.rows, rowsOf(b.t, text))
}

// rowsOf parses a seat's history, a CSV file with the columns at,topic,partition,offset,generation,key.
func rowsOf(t testing.TB, text string) (rows []row) {
	t.Helper()
	lines, err := csv.NewReader(strings.NewReader(text)).ReadAll()
	if err != nil || len(lines) == 0 {
		t.Fatalf("the seat's history %q is empty or not valid CSV: %v", text, err)
	}
	for _, f := range lines[1:] {
		r := row{Topic: f[1], Key: f[5]}
		if _, err := fmt.Sscan(strings.Join(f[2:5], " "), &r.Partition, &r.Offset, &r.Generation); err != nil {
			t.Fatalf("cannot parse the history row %q: %v", f, err)
		}
		rows = append(rows, r)
	}
	return rows
}

// check verifies the guarantees of a consumer group: one owner per partition and generation, offsets in order, one
// partition per key, and no record skipped. The parameter ends maps each partition to its log end offset.
func (l *ledger) check(t *testing.T, ends map[int]int64) {
	t.Helper()
	type reign struct{ partition, generation int }
	type place struct {
		partition int
		offset    int64
	}
	owners := map[reign]*tab{}
	times := map[place]int{}
	homes := map[string]int{} // the partition of each key
	for i, rows := range l.rows {
		last := map[reign]int64{}
		for _, r := range rows {
			at := reign{r.Partition, r.Generation}
			if owner := owners[at]; owner != nil && owner != l.tabs[i] {
				t.Fatalf("orders-%d had two owners in generation %d", r.Partition, r.Generation)
			}
			owners[at] = l.tabs[i]
			if before, ok := last[at]; ok && r.Offset <= before {
				t.Fatalf("orders-%d in generation %d: offset %d was processed after %d by the same owner", r.Partition, r.Generation, r.Offset, before)
			}
			last[at] = r.Offset
			if r.Key == "" {
				t.Fatalf("orders-%d: the record at %d has lost its key", r.Partition, r.Offset)
			}
			if home, ok := homes[r.Key]; ok && home != r.Partition {
				t.Fatalf("key %s is in partitions %d and %d", r.Key, home, r.Partition)
			}
			homes[r.Key] = r.Partition
			times[place{r.Partition, r.Offset}]++
		}
	}
	all, again := int64(0), 0
	for p, end := range ends {
		all += end
		for offset := range end {
			switch n := times[place{p, offset}]; {
			case n == 0:
				t.Errorf("orders-%d: no seat processed offset %d (log end offset %d)", p, offset, end)
			case n > 1:
				again++
			}
		}
	}
	if len(ends) != 6 || all < 200 || len(times) != int(all) {
		t.Errorf("got %d partitions with %d records, of which %d were processed; want 6 partitions and at least 200 records, all processed", len(ends), all, len(times))
	}
	t.Logf("%d records, %d of them processed more than once, by %d tabs", all, again, len(l.tabs))
}
