package client

import (
	"cmp"
	"slices"
	"strings"

	"github.com/twmb/franz-go/pkg/kmsg"

	"partita/engine/kafka/protocol"
)

// This file sends the requests of the kafka-transactions tool.

func (t *ToolCluster) listTransactions(to brokerOf, cmd *protocol.ListTransactions) (protocol.Body, error) {
	q := kmsg.NewPtrListTransactionsRequest()
	if q.StateFilters, q.ProducerIDFilters = cmd.States, cmd.ProducerIDs; cmd.OlderThanMs > 0 {
		q.DurationFilterMillis = cmd.OlderThanMs
	}
	a, err := q.RequestWith(t.ctx, to)
	if err != nil {
		return nil, err
	}
	body := &protocol.ListTransactionsReply{}
	for _, s := range a.TransactionStates {
		body.Transactions = append(body.Transactions, protocol.ListedTransaction{TransactionalID: s.TransactionalID, ProducerID: s.ProducerID, State: s.TransactionState})
	}
	slices.SortFunc(body.Transactions, func(a, b protocol.ListedTransaction) int {
		return strings.Compare(a.TransactionalID, b.TransactionalID)
	})
	return body, codeError(a.ErrorCode, nil)
}

func (t *ToolCluster) describeTransaction(to brokerOf, cmd *protocol.DescribeTransactions) (protocol.Body, error) {
	a, err := (&kmsg.DescribeTransactionsRequest{TransactionalIDs: cmd.TransactionalIDs}).RequestWith(t.ctx, to)
	if err != nil || len(a.TransactionStates) != 1 {
		return nil, cmp.Or(err, errIncomplete)
	}
	s := &a.TransactionStates[0]
	txn := protocol.DescribedTransaction{TransactionalID: s.TransactionalID, State: s.State, TimeoutMs: s.TimeoutMillis, Start: protocol.Time(s.StartTimestamp),
		ProducerID: s.ProducerID, Epoch: s.ProducerEpoch}
	for _, topic := range s.Topics {
		for _, p := range topic.Partitions {
			txn.Partitions = append(txn.Partitions, protocol.TopicPartition{Topic: topic.Topic, Partition: protocol.Partition(p)})
		}
	}
	protocol.SortPartitions(txn.Partitions)
	return &protocol.DescribeTransactionsReply{Transactions: []protocol.DescribedTransaction{txn}}, codeError(s.ErrorCode, nil)
}

func (t *ToolCluster) describeProducers(to brokerOf, cmd *protocol.DescribeProducers) (protocol.Body, error) {
	list, err := describeProducers(t.ctx, to, []protocol.TopicPartition{{Topic: t.TopicName(cmd.Topic), Partition: cmd.Partition}})
	if err != nil || len(list) != 1 {
		return nil, cmp.Or(err, errIncomplete)
	}
	return &protocol.DescribeProducersReply{Producers: list[0].producers}, list[0].err
}

// initProducer fences the producer that has a transactional id, which aborts the producer's open transaction.
func (t *ToolCluster) initProducer(to brokerOf, cmd *protocol.InitProducerID) error {
	q := &kmsg.InitProducerIDRequest{TransactionalID: &cmd.TransactionalID, TransactionTimeoutMillis: cmd.TimeoutMs, ProducerID: cmd.ProducerID, ProducerEpoch: cmd.Epoch}
	a, err := q.RequestWith(t.ctx, to)
	if err != nil {
		return err
	}
	return codeError(a.ErrorCode, nil)
}
