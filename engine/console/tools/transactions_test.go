package tools_test

import "testing"

// openTransaction adds two transactional producers to fiveRecords. The transaction open has a record at offset 5 of
// orders-0. The transaction done is committed.
const openTransaction = fiveRecords + `
	topic create rides partitions=1
	producer add p1 topic=orders rate=0 transactional.id=open transaction.timeout.ms=900000
	advance 2s
	producer add p2 topic=rides rate=0 transactional.id=done
	advance 2s
	producer begin p1
	producer send p1 f partition=0
	producer begin p2
	producer send p2 x
	producer commit p2
	advance 2s`

func TestTransactions(t *testing.T) {
	const (
		tool    = "kafka-transactions "
		list    = "TransactionalId Coordinator ProducerId TransactionState\n"
		hanging = "Topic Partition ProducerId ProducerEpoch CoordinatorEpoch StartOffset LastTimestamp Duration(min)"
		state   = "CoordinatorId TransactionalId ProducerId ProducerEpoch TransactionState TransactionTimeoutMs " +
			"CurrentTransactionStartTimeMs TransactionDurationMs TopicPartitions\n"
		producers = "ProducerId ProducerEpoch LatestCoordinatorEpoch LastSequence LastTimestamp CurrentTransactionStartOffset\n"
	)
	runCases(t, openTransaction, []toolCase{
		{name: "list", run: tool + "list", want: list + "done 101 * CompleteCommit\nopen 101 * Ongoing"},
		{name: "list by pattern", run: tool + "list --transactional-id-pattern 'op.*'", want: list + "open 101 * Ongoing"},
		{name: "list only old transactions", run: tool + "list --duration-filter 60000", want: list},
		{name: "describe", run: tool + "describe --transactional-id open", want: state + "101 open * 0 Ongoing 900000 1767258009* * orders-0"},
		{name: "describe a missing id", run: tool + "describe --transactional-id nope", err: "the ID could not be found"},
		{name: "a producer in a transaction", run: tool + "describe-producers --topic orders --partition 0",
			want: producers + "* 0 -1 4 1767258004000 None\n* 0 -1 0 1767258009000 5"},
		{name: "no producers", run: tool + "describe-producers --topic orders --partition 1", want: producers},
		{name: "producers of a missing partition", run: tool + "describe-producers --topic orders --partition 2", err: "Failed to describe producers for partition orders-2"},
		// An old transaction does not hang while its coordinator still lists the partition (KIP-664).
		{name: "an old transaction does not hang", given: "advance 2m\nexpect txn open state=Ongoing",
			run: tool + "find-hanging --topic orders --max-transaction-timeout 1", want: hanging},
		{name: "find-hanging needs a scope", run: tool + "find-hanging", err: "requires either --topic or --broker-id"},
		{name: "abort at another offset", run: tool + "abort --topic orders --partition 0 --start-offset 4",
			err: "Could not find any open transactions starting at offset 4 on partition orders-0", then: "expect txn open state=Ongoing"},
		{name: "terminate", run: tool + "forceTerminateTransaction --transactionalId open", then: "advance 1s\nexpect partition orders-0 end=7 lso=7"},
	})
}
