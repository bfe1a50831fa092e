// Package client implements a Consumer and a Producer that behave like Kafka's Java clients, as state machines
// without I/O. The caller sends their requests, passes in the replies, and calls them again at their deadline. The
// simulator, browser tabs and tests all use these clients.
//
// The caller's loop, for a consumer or producer m:
//
//	m.Tick(now)                      // at m.Deadline() or later
//	for _, r := range m.Requests() { // send each, in this order
//		send(r.Token, r.Command)
//	}
//	m.Sent()
//	...
//	m.Reply(now, &reply)             // each reply, as it arrives
//
// To simulate a frozen process, stop calling Tick. To simulate a crash, drop the client: it does not leave its
// group. For a graceful shutdown, call Close and continue the loop until Closed returns true.
//
// A Consumer includes its application, because the lessons are about when an application polls, processes and
// commits. AppConfig sets the processing time, the commit policy, worker threads, output and crashes. A Consumer
// joins a classic group, a KIP-848 group (group.protocol=consumer) or a share group (share=true). With an output
// topic it has its own Producer, which uses transactions with processing.guarantee=exactly_once.
//
// A client can be cloned at any time, and the clone runs independently.
//
// These features are not modelled: compression, interceptors, max.request.size for a request with several batches,
// and partitioner.adaptive.partitioning.enable. Records in compressed batches from other clients have offsets
// here, but no keys or values. A Consumer leaves a deleted topic out of its commits. The classic Java consumer
// repeats such a commit until max.poll.interval.ms is over (KAFKA-20959).
package client

import "partita/engine/kafka/protocol"

// Request is one command for the cluster. A Producer's command is valid only until Sent. A Consumer allocates each
// command and never modifies it afterwards.
type Request struct {
	Token   protocol.Token
	Broker  int32 // id of the destination broker; 0 means any live broker
	Command protocol.Command
	// Round is the same for all Produce commands of one ProduceRequest, which has a command for each partition. It is 0
	// for other commands.
	Round uint64
}
