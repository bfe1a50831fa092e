package broker

import (
	"slices"

	"github.com/twmb/franz-go/pkg/kmsg"

	"partita/engine/base/regex"
	"partita/engine/kafka/protocol"
)

// maxMatchSteps limits the work of regular expression matching for one request. The unit is matching steps, as
// estimated by Pattern.Work.
const maxMatchSteps = 200e6

// ListTransactions is served in versions 0 to 2 (KIP-664). v1 can filter by duration (KIP-994). v2 can filter
// transactional ids by a regular expression (KIP-1152). Kafka uses RE2 for this, and Partita uses package regex.
func init() { on(66, 0, 2, listTransactions) }

// txnStates lists the transaction states that are valid in a filter.
var txnStates = []string{"Empty", "Ongoing", "PrepareCommit", "PrepareAbort", "CompleteCommit", "CompleteAbort", "PrepareEpochFence", "Dead"}

func listTransactions(c *call, q *kmsg.ListTransactionsRequest, a *kmsg.ListTransactionsResponse) {
	cmd := &protocol.ListTransactions{ProducerIDs: q.ProducerIDFilters}
	if c.version >= 1 {
		cmd.OlderThanMs = q.DurationFilterMillis
	}
	var name *regex.Regex
	if c.version >= 2 && text(q.TransactionalIDPattern) != "" {
		if name = regex.Compile(*q.TransactionalIDPattern); name == nil {
			a.ErrorCode = int16(protocol.InvalidRegularExpression)
			return
		}
	}
	for _, state := range q.StateFilters {
		if slices.Contains(txnStates, state) {
			cmd.States = append(cmd.States, state)
		} else {
			a.UnknownStateFilters = append(a.UnknownStateFilters, state)
		}
	}
	if len(q.StateFilters) > 0 && len(cmd.States) == 0 {
		return // the filter has only unknown states, so no transaction matches
	}
	r := c.apply(cmd)
	a.ErrorCode = int16(r.Code)
	if body, ok := r.Body.(*protocol.ListTransactionsReply); ok {
		work := 0
		for i := range body.Transactions {
			t := &body.Transactions[i]
			if work += name.Work(t.TransactionalID); work > maxMatchSteps {
				a.ErrorCode, a.TransactionStates = int16(protocol.PolicyViolation), nil
				return
			}
			if name != nil && !name.Match(t.TransactionalID) {
				continue
			}
			a.TransactionStates = append(a.TransactionStates, kmsg.ListTransactionsResponseTransactionState{
				TransactionalID: t.TransactionalID, ProducerID: t.ProducerID, TransactionState: t.State})
		}
	}
}
