package tools

import (
	"cmp"
	"errors"

	"partita/engine/cluster"
	"partita/engine/script"

	"partita/engine/base/texts"
	"partita/engine/explain/diagnosis"
	"partita/engine/kafka/protocol"
)

// clusterError describes a command that the cluster rejected or did not answer.
type clusterError struct {
	Code   protocol.Code // the Kafka error code; never None
	Reason string        // the broker's error message; often empty
}

// Error returns the broker's error message, or Kafka's default text for the code if the broker sent none.
func (e *clusterError) Error() string { return cmp.Or(e.Reason, defaultErrorText(e.Code)) }

// failure returns a *clusterError, or nil for protocol.None.
func failure(code protocol.Code, reason string) error {
	if code == protocol.None {
		return nil
	}
	return &clusterError{code, reason}
}

// missingBodyError returns the error for a reply without a body. If the reply has no error code either, the
// response has not arrived, and the error is RequestTimedOut.
func missingBodyError(code protocol.Code, reason string) error {
	return &clusterError{cmp.Or(code, protocol.RequestTimedOut), reason}
}

// codeOf returns the code of a *clusterError. It is None for nil, and UnknownServerError for other errors.
func codeOf(err error) protocol.Code {
	if e, ok := errors.AsType[*clusterError](err); ok {
		return e.Code
	} else if err != nil {
		return protocol.UnknownServerError
	}
	return protocol.None
}

// defaultErrorText returns the message that Kafka's clients print for an error code when the broker sends no
// message (Kafka's class Errors).
func defaultErrorText(code protocol.Code) string {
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

// explainCode returns a better explanation of an error code than Kafka's default text, or "".
func (r *runner) explainCode(code protocol.Code) string {
	switch missing := r.missingTopicsText(); {
	case code == protocol.CoordinatorNotAvailable && missing != "":
		return missing
	case r.world.RefusedForMemory():
		return texts.Fill(cluster.NoMemory)
	case code == protocol.PolicyViolation:
		return r.script.TopicLimitPhrase()
	case code.Retriable() && code != protocol.UnknownTopicOrPartition:
		return script.NotNow
	}
	return ""
}

// missingTopicsText says which internal topics cannot be created, or returns "".
func (r *runner) missingTopicsText() (text string) {
	e := r.world.Engine()
	for _, t := range e.MissingInternalTopics() {
		if one := diagnosis.MissingTopicText(t, len(e.Brokers(nil))); text == "" {
			text = one
		} else {
			text = texts.Say("{0} {1}", text, one)
		}
	}
	return text
}

// failOnCode fails the command if the code is an error, and reports whether it did. The message starts with the
// first argument. The broker's reason follows, or else Kafka's default text for the code.
func (c *admin) failOnCode(before string, code protocol.Code, reason string) bool {
	if code == protocol.None {
		return false
	}
	if text := c.r.explainCode(code); text != "" {
		c.r.fail(texts.Say("{0}: {1}", code.String(), text))
	}
	c.r.fail(before + cmp.Or(reason, defaultErrorText(code)))
	return true
}

// failOnReply fails the command if a reply or any of its entries has an error code, and reports whether the
// command has failed.
func (c *admin) failOnReply(before string, reply *protocol.Reply) bool {
	c.failOnCode(before, reply.Code, reply.Reason)
	var codes []protocol.Code
	switch body := reply.Body.(type) {
	case *protocol.OffsetCommitReply:
		codes = body.Codes
	case *protocol.CodesReply:
		codes = body.Codes
	}
	for _, code := range codes {
		c.failOnCode(before, code, "")
	}
	return c.r.err != nil
}

// failOnError fails the command if err is a *clusterError, and reports whether it did.
func (c *admin) failOnError(before string, err error) bool {
	e, ok := err.(*clusterError)
	return ok && c.failOnCode(before, e.Code, e.Reason)
}

// deferFailures records the errors of individual brokers. The command continues, and reports these errors when it
// ends.
func (c *admin) deferFailures(before string, errs ...error) {
	for _, err := range errs {
		c.r.runPart(func() { c.failOnError(before, err) })
	}
}
