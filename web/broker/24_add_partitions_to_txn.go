package broker

import (
	"github.com/twmb/franz-go/pkg/kmsg"

	"partita/engine/kafka/protocol"
)

// AddPartitionsToTxn is served in versions 0 to 5. v3 uses the flexible encoding. v4 and v5 carry several
// transactions. Kafka uses these two versions only between brokers, but Partita also accepts them from clients.
func init() { on(24, 0, 5, addPartitionsToTxn) }

func addPartitionsToTxn(c *call, q *kmsg.AddPartitionsToTxnRequest, a *kmsg.AddPartitionsToTxnResponse) {
	if c.version < 4 {
		cmd := &protocol.AddPartitionsToTxn{TransactionalID: q.TransactionalID, ProducerID: q.ProducerID, Epoch: q.ProducerEpoch}
		for i := range q.Topics {
			cmd.Partitions = appendPartitions(cmd.Partitions, q.Topics[i].Topic, q.Topics[i].Partitions)
		}
		code := c.enlist(cmd)
		n := 0
		for i := range q.Topics {
			t := kmsg.AddPartitionsToTxnResponseTopic{Topic: q.Topics[i].Topic}
			for _, p := range q.Topics[i].Partitions {
				t.Partitions = append(t.Partitions, kmsg.AddPartitionsToTxnResponseTopicPartition{Partition: p, ErrorCode: code(n)})
				n++
			}
			a.Topics = append(a.Topics, t)
		}
		return
	}
	for i := range q.Transactions {
		a.Transactions = append(a.Transactions, c.enlistOne(&q.Transactions[i]))
	}
}

func (c *call) enlistOne(q *kmsg.AddPartitionsToTxnRequestTransaction) kmsg.AddPartitionsToTxnResponseTransaction {
	a := kmsg.AddPartitionsToTxnResponseTransaction{TransactionalID: q.TransactionalID}
	cmd := &protocol.AddPartitionsToTxn{TransactionalID: q.TransactionalID, ProducerID: q.ProducerID, Epoch: q.ProducerEpoch, VerifyOnly: q.VerifyOnly}
	for i := range q.Topics {
		cmd.Partitions = appendPartitions(cmd.Partitions, q.Topics[i].Topic, q.Topics[i].Partitions)
	}
	code := c.enlist(cmd)
	n := 0
	for i := range q.Topics {
		t := kmsg.AddPartitionsToTxnResponseTransactionTopic{Topic: q.Topics[i].Topic}
		for _, p := range q.Topics[i].Partitions {
			t.Partitions = append(t.Partitions, kmsg.AddPartitionsToTxnResponseTransactionTopicPartition{Partition: p, ErrorCode: code(n)})
			n++
		}
		a.Topics = append(a.Topics, t)
	}
	return a
}

// enlist adds partitions to a transaction. It returns a function that returns the error code of the n-th
// partition.
func (c *call) enlist(cmd *protocol.AddPartitionsToTxn) func(n int) int16 {
	r := c.apply(cmd)
	var codes []protocol.Code
	if body, ok := r.Body.(*protocol.CodesReply); ok {
		codes = body.Codes
	}
	return func(n int) int16 { return c.txnCode(protocol.Code(codeAt(codes, n, r.Code)), 24) }
}

// txnCode converts an error code for older clients. The result is a code that the request's API version supports.
// The parameter key is the API key.
func (c *call) txnCode(code protocol.Code, key int16) int16 { return int16(code.For(key, c.version)) }
