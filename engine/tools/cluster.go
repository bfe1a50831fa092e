// Package tools has Kafka's command line tools, with the options, output and refusals of Kafka 4.4. A tool
// knows a cluster only through the interface Cluster, so the same code serves simulated and live clusters
// (package script), the command line and the page of a real cluster (web/remote).
//
// A Console runs a command line. catalog.go lists the tools and their options. Admin is the client behind
// the tools: it finds leaders and coordinators, and other programs can use it too.
//
// A partition, a group or a broker that cannot be read costs only its own line: a tool prints the others,
// and then names the missing parts. A change of one group or topic is made whole or not at all.
package tools

import (
	"cmp"
	"errors"

	"partita/engine"
	"partita/engine/protocol"
	"partita/engine/setting"
)

// Cluster is a cluster as a tool sees it, for one command line.
type Cluster interface {
	// Connect returns a broker that answers. The error is a sim.Refusal or a plain sentence.
	Connect() (broker int32, err error)
	// Ask sends commands and fills in their replies. The commands do not depend on each other, so a cluster
	// can join them or send them at once. A broker that does not answer gives a retriable code. A reply
	// without a code has the body that its command names, with one entry for each thing that was asked for.
	Ask(calls []Call)
	// Wait pauses before a command is tried again. It reports false when waiting cannot help: the timeout
	// has passed, or time stands still.
	Wait() bool
	// Now returns the cluster's time in Unix milliseconds.
	Now() int64
	// Address returns host:port of a broker.
	Address(broker int32) string
	// TopicName returns the name of a topic whose number a reply has.
	TopicName(id protocol.TopicID) string
	// TopicUUID returns the id of such a topic on the wire.
	TopicUUID(id protocol.TopicID) [16]byte
}

// Controller stands for a broker in a Call that changes topics or settings. The cluster chooses the way.
const Controller int32 = -2

// Call is a command to one broker, and its reply.
type Call struct {
	Broker  int32            // an id, or Controller
	Command protocol.Command // the request
	Full    bool             // Metadata must have the eligible leader replicas, which can take a second request

	Reply protocol.Reply // the answer; its body must not be changed
	// Synonyms has a list for each entry of a DescribeConfigsReply. Nil: they follow from the engine's settings.
	Synonyms [][]setting.Synonym
}

// Model is what only a cluster of Partita's own engine offers. Tools that need it refuse other clusters.
type Model interface {
	// Send writes one record. Key and value are nil for null; partition is -1 for the producer's choice.
	Send(topic string, partition int64, key, value *string) error
	// Open returns record batches without their compression, if it can.
	Open(batches []byte) []byte
	// Quorum returns the controllers' quorum.
	Quorum() engine.Quorum
	// GroupsWithSettings returns the names of the groups that have settings of their own.
	GroupsWithSettings() []string
	// Whole returns the name that a page has shortened to a word, or else the word.
	Whole(word string) string
	// Explain returns a phrase for a code that Kafka's own sentence would not explain, or "".
	Explain(code protocol.Code) string
}

// Error is a code with which a cluster refused a command, or which stands for no answer.
type Error struct {
	Code   protocol.Code // never None
	Reason string        // the broker's sentence; often empty
}

// Error returns the broker's sentence, or else Kafka's sentence for the code.
func (e *Error) Error() string { return cmp.Or(e.Reason, kafkaSays(e.Code)) }

// failure returns an *Error, or nil for protocol.None.
func failure(code protocol.Code, reason string) error {
	if code == protocol.None {
		return nil
	}
	return &Error{code, reason}
}

// unanswered returns the error for a reply that lacks its body. Without a code, the answer has not come yet.
func unanswered(code protocol.Code, reason string) error {
	return &Error{cmp.Or(code, protocol.RequestTimedOut), reason}
}

// Code returns the code of an *Error. It is None for nil, and UnknownServerError for other errors.
func Code(err error) protocol.Code {
	if e, ok := errors.AsType[*Error](err); ok {
		return e.Code
	} else if err != nil {
		return protocol.UnknownServerError
	}
	return protocol.None
}

// kafkaSays is what Kafka's clients say about a code of which a broker says no more
// (Errors).
func kafkaSays(code protocol.Code) string {
	switch code {
	case protocol.GroupIDNotFound:
		return "The group id does not exist."
	case protocol.NonEmptyGroup:
		return "The group is not empty."
	case protocol.GroupSubscribedToTopic:
		return "Deleting offsets of a topic is forbidden while the consumer group is actively subscribed to it."
	case protocol.UnknownTopicOrPartition:
		return "This server does not host this topic-partition."
	case protocol.OffsetOutOfRange:
		return "The requested offset is not within the range of offsets maintained by the server."
	case protocol.InvalidGroupID:
		return "The group id is invalid."
	case protocol.LeaderNotAvailable:
		return "There is no leader for this topic-partition as we are in the middle of a leadership election."
	case protocol.RequestTimedOut:
		return "The request timed out."
	case protocol.TopicAuthorizationFailed:
		return "Topic authorization failed."
	case protocol.GroupAuthorizationFailed:
		return "Group authorization failed."
	case protocol.ClusterAuthorizationFailed:
		return "Cluster authorization failed."
	}
	return code.String()
}
