package tools

import (
	"math"
	"strings"

	"partita/engine/base/texts"
	"partita/engine/kafka/protocol"
)

// TransactionVerbs lists the subcommands of kafka-transactions.
var TransactionVerbs = []string{"list", "describe", "describe-producers", "find-hanging", "abort", "forceTerminateTransaction"}

// toolTransactions implements kafka-transactions.
func toolTransactions(r *runner, o *options) {
	verb := ""
	if len(o.verbs) > 0 {
		verb = o.verbs[0]
	}
	c := r.admin()
	if r.err != nil {
		return
	}
	switch verb {
	case "list":
		r.listTransactions(c, o)
	case "describe":
		r.describeTransaction(c, o.require(r, "transactional-id"))
	case "describe-producers":
		r.describeProducers(c, o)
	case "find-hanging":
		r.findHanging(c, o)
	case "abort":
		r.abortHanging(c, o)
	case "forceTerminateTransaction":
		r.terminate(c, o.require(r, "transactionalId"))
	default:
		r.fail(texts.Say("kafka-transactions needs a command. Use list, describe --transactional-id X, describe-producers --topic orders --partition 0, or find-hanging --broker-id 101."))
	}
}

// listedTransaction is a transaction together with the id of its coordinator.
type listedTransaction struct {
	protocol.ListedTransaction
	coordinator int32
}

// transactions asks every broker for the transactions that the broker coordinates. The second result has an error
// for each broker that did not list its transactions.
func (c *admin) transactions(cmd protocol.ListTransactions) (list []listedTransaction, failed []error) {
	for _, b := range c.brokers() {
		reply := c.request(b.ID, &cmd)
		body, ok := reply.Body.(*protocol.ListTransactionsReply)
		if !ok {
			failed = append(failed, missingBodyError(reply.Code, reply.Reason))
			continue
		}
		for _, t := range body.Transactions {
			list = append(list, listedTransaction{t, b.ID})
			c.coordinators[protocol.FindCoordinator{Key: t.TransactionalID, Transactional: true}] = b.ID
		}
	}
	return list, failed
}

const listFailed = "Failed to list transactions: "

// transactionsOf returns the transactions of a producer. It fails the command if any broker does not answer,
// because that broker's transactions would wrongly appear to hang.
func (c *admin) transactionsOf(producer int64) []listedTransaction {
	list, failed := c.transactions(protocol.ListTransactions{ProducerIDs: []int64{producer}})
	for _, err := range failed {
		c.failOnError(listFailed, err)
	}
	return list
}

func (r *runner) listTransactions(c *admin, o *options) {
	cmd := protocol.ListTransactions{OlderThanMs: o.number(r, "duration-filter", -1, 1<<53, 0)}
	like, some := o.get("transactional-id-pattern")
	r.row("TransactionalId", "Coordinator", "ProducerId", "TransactionState")
	list, failed := c.transactions(cmd)
	c.deferFailures(listFailed, failed...)
	for _, t := range list {
		if !some || r.matchesPattern(like, t.TransactionalID) {
			r.row(t.TransactionalID, itoa(int64(t.coordinator)), itoa(t.ProducerID), t.State)
		}
	}
	r.printCompactTable(4)
}

// printCompactTable prints the collected cells in n columns without a minimum width. It prints nothing if the
// command has failed.
func (r *runner) printCompactTable(n int) {
	if r.err != nil {
		r.cells = r.cells[:0]
		return
	}
	r.printTable(n, make([]int, n)...)
}

// transaction asks the coordinator to describe a transactional id. It also returns the coordinator's broker id.
func (c *admin) transaction(id string) (t *protocol.DescribedTransaction, coordinator int32) {
	reply, at := c.askCoordinator(protocol.FindCoordinator{Key: id, Transactional: true}, &protocol.DescribeTransactions{TransactionalIDs: []string{id}})
	if reply.Code == protocol.TransactionalIDNotFound {
		return &protocol.DescribedTransaction{Code: reply.Code}, at
	}
	if body, ok := reply.Body.(*protocol.DescribeTransactionsReply); ok {
		return &body.Transactions[0], at
	}
	c.failOnCode("", reply.Code, reply.Reason)
	return nil, -1
}

func (r *runner) describeTransaction(c *admin, id string) {
	if r.err != nil {
		return
	}
	t, coordinator := c.transaction(id)
	reason := ""
	if t != nil && t.Code == protocol.TransactionalIDNotFound {
		reason = "DescribeTransactions request for transactionalId `" + texts.Excerpt(id) + "` failed because the ID could not be found."
	}
	if t == nil || c.failOnCode("Failed to describe transaction state of transactional-id `"+texts.Excerpt(id)+"`: ", t.Code, reason) {
		return
	}
	start, lasted, parts := "None", "None", []string(nil)
	if t.Start >= 0 {
		start, lasted = itoa(int64(t.Start)), itoa(r.world.Wall()-int64(t.Start))
	}
	for _, p := range t.Partitions {
		parts = append(parts, p.String())
	}
	r.row("CoordinatorId", "TransactionalId", "ProducerId", "ProducerEpoch", "TransactionState", "TransactionTimeoutMs", "CurrentTransactionStartTimeMs", "TransactionDurationMs", "TopicPartitions")
	r.row(itoa(int64(coordinator)), id, itoa(t.ProducerID), itoa(int64(t.Epoch)), t.State, itoa(int64(t.TimeoutMs)), start, lasted, strings.Join(parts, ","))
	r.printCompactTable(9)
}

// producers returns the producers of a partition, as reported by the leader or by the broker given with
// --broker-id.
func (c *admin) producers(o *options, at protocol.TopicPartition) []protocol.DescribedProducer {
	t, broker, on := c.topic(at.Topic), int32(-1), "leader"
	if int(at.Partition) < len(t.Partitions) {
		broker = t.Partitions[at.Partition].Leader
	}
	if text, ok := o.get("broker-id"); ok {
		broker, on = c.r.parseBroker(text), "broker "+text
	}
	if c.r.err != nil {
		return nil
	}
	reply := c.request(broker, &protocol.DescribeProducers{Topic: t.Topic, Partition: at.Partition})
	if body, ok := reply.Body.(*protocol.DescribeProducersReply); ok {
		return body.Producers
	}
	if int(at.Partition) >= len(t.Partitions) {
		reply.Code = protocol.UnknownTopicOrPartition
	}
	c.failOnCode("Failed to describe producers for partition "+at.String()+" on "+on+": ", reply.Code, reply.Reason)
	return nil
}

// partition returns the partition named by --topic and --partition.
func (o *options) partition(r *runner) protocol.TopicPartition {
	name := o.require(r, "topic")
	return protocol.TopicPartition{Topic: name, Partition: protocol.Partition(r.parseNumber("--partition", o.require(r, "partition"), 0, math.MaxInt32))}
}

func (r *runner) describeProducers(c *admin, o *options) {
	at := o.partition(r)
	if r.err != nil {
		return
	}
	r.row("ProducerId", "ProducerEpoch", "LatestCoordinatorEpoch", "LastSequence", "LastTimestamp", "CurrentTransactionStartOffset")
	for _, p := range c.producers(o, at) {
		start := "None"
		if p.TxnStart >= 0 {
			start = itoa(int64(p.TxnStart))
		}
		r.row(itoa(p.ProducerID), itoa(int64(p.Epoch)), itoa(int64(p.CoordinatorEpoch)), itoa(int64(p.LastSequence)), itoa(p.LastTimestamp), start)
	}
	r.printCompactTable(6)
}

// findHanging prints hanging transactions: old open transactions that no coordinator will complete.
func (r *runner) findHanging(c *admin, o *options) {
	if !o.has("topic") && !o.has("broker-id") {
		r.fail("The `find-hanging` command requires either --topic or --broker-id to limit the scope of the search")
	}
	if o.has("partition") && !o.has("topic") {
		r.fail("The --partition argument requires --topic to be provided")
	}
	minutes := o.number(r, "max-transaction-timeout", 0, 1<<31, 15)
	r.row("Topic", "Partition", "ProducerId", "ProducerEpoch", "CoordinatorEpoch", "StartOffset", "LastTimestamp", "Duration(min)")
	for _, at := range c.partitionsToSearch(o) {
		for _, p := range c.producers(o, at) {
			age := r.world.Wall() - p.LastTimestamp
			if p.TxnStart >= 0 && age > minutes*60_000 && !c.willGetMarker(p.ProducerID, at) {
				r.row(at.Topic, itoa(int64(at.Partition)), itoa(p.ProducerID), itoa(int64(p.Epoch)), itoa(int64(p.CoordinatorEpoch)),
					itoa(int64(p.TxnStart)), itoa(p.LastTimestamp), itoa(age/60_000))
			}
		}
	}
	r.printCompactTable(8)
}

// partitionsToSearch returns the partitions that findHanging checks.
func (c *admin) partitionsToSearch(o *options) (list []protocol.TopicPartition) {
	if c.r.err != nil {
		return nil
	}
	if o.has("partition") {
		return []protocol.TopicPartition{o.partition(c.r)}
	}
	broker := int32(-1)
	if text, ok := o.get("broker-id"); ok {
		broker = c.r.parseBroker(text)
	}
	topics := c.topics()
	if name, ok := o.get("topic"); ok {
		topics = []protocol.TopicMetadata{*c.topic(name)}
		c.failOnCode("Failed to describe 1 topics: ", topics[0].Code, "")
	}
	for i := range topics {
		for p := range topics[i].Partitions {
			for _, id := range topics[i].Partitions[p].Replicas {
				if id == broker || broker < 0 && id == topics[i].Partitions[p].Replicas[0] {
					list = append(list, protocol.TopicPartition{Topic: topics[i].Name, Partition: protocol.Partition(p)})
				}
			}
		}
	}
	return list
}

// willGetMarker reports whether a coordinator will still write a marker for the producer's open transaction to the
// partition.
func (c *admin) willGetMarker(producer int64, at protocol.TopicPartition) bool {
	for _, t := range c.transactionsOf(producer) {
		if now, _ := c.transaction(t.TransactionalID); now != nil && now.Code == protocol.None {
			for _, p := range now.Partitions {
				if p == at {
					return true
				}
			}
		}
	}
	return false
}

// abortHanging looks up the transaction as Kafka's tool does, and then always fails. Transactions cannot hang in
// Partita, because only coordinators write markers and they track every transaction (KIP-890).
func (r *runner) abortHanging(c *admin, o *options) {
	at := o.partition(r)
	text, ok := o.get("start-offset")
	if !ok {
		r.fail("The transaction to abort must be identified either with --start-offset (for brokers on 3.0 or above) or with --producer-id, --producer-epoch, and --coordinator-epoch (for older brokers)")
	}
	start := protocol.Offset(r.parseNumber("--start-offset", text, 0, 1<<53))
	if r.err != nil {
		return
	}
	for _, p := range c.producers(o, at) {
		if p.TxnStart != start {
			continue
		}
		for _, t := range c.transactionsOf(p.ProducerID) {
			r.fail(texts.Say("This transaction is not hanging, so only its coordinator can end it. Use: {0}", "kafka-transactions forceTerminateTransaction --transactionalId "+t.TransactionalID))
		}
	}
	r.fail("Could not find any open transactions starting at offset " + itoa(int64(start)) + " on partition " + at.String())
}

// terminate aborts an open transaction by fencing its producer, as a new producer with the same transactional id
// would.
func (r *runner) terminate(c *admin, id string) {
	if r.err != nil {
		return
	}
	r.did.Sent = true
	reply, _ := c.askCoordinator(protocol.FindCoordinator{Key: id, Transactional: true}, &protocol.InitProducerID{TransactionalID: id, Transactional: true, TimeoutMs: 30_000, ProducerID: -1, Epoch: -1})
	// ConcurrentTransactions is not a failure: the abort is in progress. Java's client would wait for it to
	// finish.
	if reply.Code != protocol.ConcurrentTransactions {
		c.failOnCode("Failed to force terminate transactionalId `"+texts.Excerpt(id)+"`: ", reply.Code, reply.Reason)
	}
}
