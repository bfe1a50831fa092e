package broker

import (
	"partita/engine/kafka/protocol"
	"partita/web/live/host"
)

// This file limits the memory for responses ("answers") before they are built. The limits apply to every API
// automatically, including new ones. Only ordinary Produce and Fetch requests are exempt, because they have their
// own limits.
//
//   - Before a request is decoded, package lengths estimates the memory for the decoded request and for an answer to
//     each item in it. A request above maxResponseBytes is rejected.
//   - The engine's replies are counted as they arrive. Above maxResponseBytes, the API handler gets POLICY_VIOLATION for
//     this item and all later items, and reports the error in its response.
//   - The memory of an answer counts against limit.Budgets.AnswerMemory until the answer is written. While that
//     budget is used up, no further request is submitted to the engine.
//
// An item that a request names twice is answered once (see dedupe), or in the way that Kafka answers it.

const (
	// maxResponseBytes is the maximum memory for building one response, in bytes.
	maxResponseBytes = 32 << 20
	// answerEach is the memory reserved for the answer to each item in a request, in bytes.
	answerEach = 256
	// copiesOfReply is the number of copies of a response that exist while it is built: the engine's reply, the
	// kmsg struct and the encoded bytes.
	copiesOfReply = 3
)

var tooMuch = "The answer would be too large: ask about fewer things at once."

// isBudgeted reports whether the response counts against the memory budget. This is true for all APIs except
// Produce (0) and Fetch (1).
func (c *call) isBudgeted() bool { return c.request.key > 1 }

// decodeWithinBudget decodes the request body unless it is already decoded. It rejects a request that needs too
// much memory. A large request first waits until the server has memory for responses.
func (c *call) decodeWithinBudget() error {
	q := c.request
	if q.rest == nil {
		return nil
	}
	if q.weight > maxResponseBytes {
		return errParts
	}
	if q.weight > maxPreAuthBytes && c.server.door.Answers.Full() {
		if c.waitForAnswerMemory(); c.gone {
			return errGone
		}
	}
	c.weight = q.weight
	c.updateAnswerMemory()
	return q.decodeBody()
}

// updateAnswerMemory reports to the server's budget how much memory this connection's responses use now.
func (c *conn) updateAnswerMemory() { c.answers.SetSize(c.call.weight + len(c.out.bytes)) }

// dropScratch releases the memory of an answered request. The budget no longer counts that memory, so an idle
// connection must not keep it.
func (c *conn) dropScratch() {
	c.call = call{}
	if cap(c.producing.commands) > fewPartitions || cap(c.producing.topics) > fewPartitions {
		c.producing = producing{}
	}
	if cap(c.fetching.command.Parts) > fewPartitions {
		c.fetching = fetching{}
	}
	if cap(c.replies) > fewPartitions {
		c.host.At(c.session, func(host.Commands) { c.first, c.replies = c.first+protocol.Token(len(c.replies)), nil })
	}
	for i := range c.replies {
		c.replies[i].Body = nil // The room's lock is not needed, because conn.Reply skips answered commands.
	}
}

// waitForAnswerMemory flushes pending responses and waits until the server has memory for another large response.
func (c *call) waitForAnswerMemory() {
	if c.flush() == nil {
		c.handOverReading()
		c.updateAnswerMemory()
		c.gone = !c.server.door.Answers.Wait(c.conn.gone)
		return
	}
	c.gone = true
}

// countReplies adds the size of the engine's replies to the call's memory use, and replaces replies over the limit
// with an error. ShareFetch replies are exempt, because records have their own limit. Small replies are exempt
// too, so the client always gets the result of a change.
func (c *call) countReplies() {
	if !c.isBudgeted() {
		return
	}
	for i := range c.replies {
		r := &c.replies[i]
		if r.Body == nil {
			continue
		}
		size := copiesOfReply * int(protocol.SizeOfBody(r.Body))
		if _, records := r.Body.(*protocol.ShareFetchReply); !records && size > answerEach && c.weight+size > maxResponseBytes {
			if !c.full {
				c.server.door.CountRefusal("large answers")
			}
			c.full = true
			c.refuseAsTooLarge(r)
			continue
		}
		c.weight += size
	}
	c.updateAnswerMemory()
}

// refuseAsTooLarge overwrites r with a POLICY_VIOLATION error that says the response would be too large.
func (c *call) refuseAsTooLarge(r *protocol.Reply) {
	*r = protocol.Reply{Token: max(1, r.Token), Code: protocol.PolicyViolation, Reason: tooMuch, Offset: -1, At: -1}
}

// dedupe removes, in place, each element whose key has appeared earlier in the list.
func dedupe[T any, K comparable](list []T, key func(v *T) K) []T {
	if len(list) < 2 {
		return list
	}
	seen, n := make(map[K]struct{}, len(list)), 0
	for i := range list {
		k := key(&list[i])
		if _, again := seen[k]; !again {
			seen[k] = struct{}{}
			list[n] = list[i]
			n++
		}
	}
	return list[:n]
}

// countByKey counts how often each key appears in a list. APIs that reject duplicates use it.
func countByKey[T any, K comparable](list []T, key func(v *T) K) map[K]int {
	n := make(map[K]int, len(list))
	for i := range list {
		n[key(&list[i])]++
	}
	return n
}

// itself is the key function for lists of plain names or numbers: it returns the element.
func itself[T comparable](v *T) T { return *v }
