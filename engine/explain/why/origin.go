package why

import (
	"slices"
	"strings"

	"partita/engine/base/texts"
	"partita/engine/kafka/batch"
	"partita/engine/kafka/protocol"
	"partita/engine/sim/history"
)

// explainOrigin writes the script line that led to a record. The line can be nil.
func (q *query) explainOrigin(line *history.Entry) {
	if line != nil {
		q.Heading(texts.Say("Where does it come from?"))
		q.chain(line)
	}
}

// streamLine returns the line that had last started or changed a client's stream of records at the given time, or nil.
func (q *query) streamLine(client string, at protocol.Time) *history.Entry {
	line := q.last(nil, func(o *history.Entry) bool {
		if o.What != history.ByLine || o.Event.At > at {
			return false
		}
		words := strings.Fields(o.Text)
		return len(words) > 2 && words[2] == client && (words[1] == "add" || words[1] == "set" || words[1] == "resume")
	})
	if line != nil && slices.Contains(strings.Fields(line.Text), "rate=0") {
		return nil
	}
	return line
}

// timeOf converts a timestamp in Unix milliseconds to the time of the world.
func (q *query) timeOf(timestamp int64) protocol.Time {
	return q.w.Now() - protocol.Time(q.w.Wall()-timestamp)
}

// explainMarker explains a transaction marker, the control record that ends a transaction.
func (q *query) explainMarker(h *batch.Header, bytes []byte) {
	var r batch.Record
	end, decision := "abort", protocol.KindTxnPrepareAbort
	if it := batch.Records(bytes); it.Next(&r) {
		if m, err := batch.ParseEndTxn(&r); err == nil && m.Commit {
			end, decision = "commit", protocol.KindTxnPrepareCommit
		}
	}
	q.Heading(texts.Say("Why is there no record?"))
	q.Sentence(texts.Say("It is a marker that the transaction coordinator wrote to {0} the transaction of producer id {1}. It takes an offset, and no application ever sees it: that is why lag can stay at 1.", end, itoa(h.ProducerID)))
	q.Fact(texts.Say("producer id, epoch"), itoa(h.ProducerID)+", "+itoa(int32(h.ProducerEpoch)))
	// A producer's next transaction begins only after this marker is written, so it is decided later.
	if by := q.last(nil, func(o *history.Entry) bool {
		return o.What == history.ByCluster && o.Event.Kind == decision && o.Event.Aux == h.ProducerID &&
			o.Event.At <= q.timeOf(h.MaxTimestamp) && o.Event.Epoch <= int32(h.ProducerEpoch)
	}); by != nil {
		q.chain(by)
	}
}
