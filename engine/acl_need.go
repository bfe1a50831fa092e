package engine

import (
	"slices"

	"partita/engine/protocol"
)

// need is what a session must be allowed to do for a whole command; without a name it is nothing.
func (e *Engine) need(cmd protocol.Command) protocol.Right {
	r := protocol.About(cmd).Right
	if r.Topic != 0 {
		r.Name = e.TopicName(r.Topic)
	}
	return r
}

// refused answers a command that its session may not give. A Fetch that may read some
// partitions only is replaced by one that knows it.
func (e *Engine) refused(req protocol.Request, cmd *protocol.Command) bool {
	n := e.need(*cmd)
	code := protocol.None
	switch c := (*cmd).(type) {
	case *protocol.CreateTopic:
		if e.allowed(req.From, protocol.OpCreate, protocol.OnCluster, protocol.ClusterName) {
			n.Name = ""
		}
	case *protocol.InitProducerID:
		if c.TransactionalID == "" && e.allowedAny(req.From, protocol.OpWrite, protocol.OnTopic) {
			n.Name = ""
		}
	case *protocol.Fetch:
		*cmd = e.readable(req.From, c)
	}
	if n.Name != "" {
		code = e.denied(req.From, n.Operation, n.Resource, n.Name)
	}
	if code == protocol.None {
		code = e.refusedBesides(req.From, *cmd)
	}
	if code == protocol.None {
		return false
	}
	e.reply(req, refusalOf(*cmd, code), nil)
	return true
}

// refusedBesides is about what a command takes besides: all topics of a subscription, the
// group of a transaction, the transactional id of records.
func (e *Engine) refusedBesides(from protocol.Session, cmd protocol.Command) (code protocol.Code) {
	switch c := cmd.(type) {
	case *protocol.Produce:
		if c.TransactionalID != "" {
			code = e.denied(from, protocol.OpWrite, protocol.OnTransactionalID, c.TransactionalID)
		}
	case *protocol.AddOffsetsToTxn:
		code = e.denied(from, protocol.OpRead, protocol.OnGroup, c.Group)
	case *protocol.TxnOffsetCommit:
		code = e.denied(from, protocol.OpRead, protocol.OnGroup, c.Group)
	case *protocol.ConsumerGroupHeartbeat:
		for i := 0; i < len(c.Topics) && code == protocol.None; i++ {
			code = e.denied(from, protocol.OpDescribe, protocol.OnTopic, c.Topics[i])
		}
	case *protocol.ShareGroupHeartbeat:
		for i := 0; i < len(c.Topics) && code == protocol.None; i++ {
			code = e.denied(from, protocol.OpDescribe, protocol.OnTopic, c.Topics[i])
		}
	}
	return code
}

// deniedRead returns TopicAuthorizationFailed if the session is not allowed to read the topic.
func (e *Engine) deniedRead(from protocol.Session, id protocol.TopicID) protocol.Code {
	if !e.access.authorizing || e.topicAt(id) == nil {
		return protocol.None
	}
	return e.denied(from, protocol.OpRead, protocol.OnTopic, e.TopicName(id))
}

// readable marks the partitions that a session may not read.
func (e *Engine) readable(from protocol.Session, c *protocol.Fetch) *protocol.Fetch {
	marked := *c
	marked.Parts = append([]protocol.FetchPart(nil), c.Parts...)
	for i := range marked.Parts {
		f := &marked.Parts[i]
		f.Deny(e.deniedRead(from, f.Topic) != protocol.None)
	}
	return &marked
}

// describable tells whether a list may name the resource; nobody is told otherwise.
func (e *Engine) describable(from protocol.Session, resource, name string) bool {
	return !e.access.authorizing || e.allowed(from, protocol.OpDescribe, resource, name)
}

// Operations are what a session may do with a resource, a bit for each by Kafka's number of
// the operation (KIP-430).
func (e *Engine) Operations(from protocol.Session, resource, name string) (bits int32) {
	of := []string{protocol.OpRead, protocol.OpDescribe, protocol.OpDelete, protocol.OpDescribeConfigs, protocol.OpAlterConfigs}
	switch resource {
	case protocol.OnTopic:
		of = append(of, protocol.OpWrite, protocol.OpCreate, protocol.OpAlter)
	case protocol.OnCluster:
		of, name = []string{protocol.OpCreate, protocol.OpClusterAction, protocol.OpDescribeConfigs, protocol.OpAlterConfigs, protocol.OpIdempotentWrite, protocol.OpAlter, protocol.OpDescribe}, protocol.ClusterName
	}
	for _, op := range of {
		if !e.access.authorizing || e.allowed(from, op, resource, name) {
			bits |= 1 << (2 + slices.Index(aclOperations, op))
		}
	}
	return bits
}
