package client

import (
	"slices"

	"partita/engine/base/lists"
	"partita/engine/kafka/batch"
	"partita/engine/kafka/protocol"
)

// AbortFilter finds the fetched batches that an application must not see (Kafka's CompletedFetch). The zero value
// is right for read_uncommitted.
type AbortFilter struct {
	// Ahead lists the aborted transactions from a fetch reply that begin after the batches seen so far. The filter
	// does not modify the list's elements.
	Ahead   []protocol.AbortedTxn
	skipped []int64 // producer ids whose batches are skipped until their abort marker
}

// Hides reports whether a batch is a control batch or belongs to an aborted transaction. Call Hides once for each
// batch, in the order of the log. A transaction can begin before the first batch.
func (f *AbortFilter) Hides(h *batch.Header) bool {
	if h.ProducerID < 0 {
		return h.IsControl()
	}
	begun := func(a protocol.AbortedTxn) bool { return int64(a.First) <= h.LastOffset() }
	if lists.Any(len(f.Ahead), func(i int) bool { return begun(f.Ahead[i]) }) {
		f.Ahead = lists.RemoveFunc(append(f.Ahead[:0:0], f.Ahead...), func(a protocol.AbortedTxn) bool {
			if begun(a) {
				f.skipped = append(f.skipped, a.ProducerID)
			}
			return begun(a)
		})
	}
	i := slices.Index(f.skipped, h.ProducerID)
	if i >= 0 && h.IsControl() {
		f.skipped = lists.RemoveAt(f.skipped, i)
	}
	return h.IsControl() || i >= 0 && h.IsTransactional()
}
