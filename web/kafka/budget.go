package kafka

import "partita/engine/protocol"

// An answer is budgeted before it is built. Every request but an ordinary Produce or Fetch, which
// are bounded by themselves, comes by here, so an API that is added has the rule without a word
// of its own:
//
//   - What a question takes once it is decoded, with an answer to each thing that it names, is
//     known from its shape before it is decoded (see package shape). More than answerMost is refused.
//   - What the engine replies is counted as it comes. Beyond answerMost the API hears
//     POLICY_VIOLATION instead, for this thing and all that follow, and says so in its own form.
//   - All that is held for answers counts against host.Limits.AnswerMemory, until it is written.
//     While that is full, nobody's next question is put to the engine.
//
// Things that a question names twice are answered once (see once), or as Kafka answers them.

const (
	// answerMost bounds one answer, in bytes of memory that its making takes.
	answerMost = 32 << 20
	// answerEach is what is set aside for the answer to each thing that a question names, in bytes.
	answerEach = 256
	// copiesOfReply is how often an answer is in memory while it is made: in the engine's words, in
	// the protocol's, and as bytes.
	copiesOfReply = 3
)

var tooMuch = "The answer would be too large: ask about fewer things at once."

// budgeted tells whether the answer has to be counted.
func (c *call) budgeted() bool { return c.request.key > 1 }

// open decodes the request, if that has waited for its turn.
func (c *call) open() error {
	q := c.request
	if q.rest == nil {
		return nil
	}
	if q.weight > answerMost {
		return errParts
	}
	if q.weight > smallMost && c.server.rooms.Answers().Full() {
		if c.roomForAnswer(); c.gone {
			return errGone
		}
	}
	c.weight = q.weight
	c.hold()
	return q.open()
}

// hold says how much memory answers to this client take now.
func (c *conn) hold() { c.answers.Hold(c.call.weight + len(c.out.bytes)) }

// roomForAnswer waits until there is memory for another large answer.
func (c *call) roomForAnswer() {
	if c.flush() == nil {
		c.letRead()
		c.hold()
		c.gone = !c.server.rooms.Answers().Wait(c.conn.gone)
		return
	}
	c.gone = true
}

// count counts what the engine has replied, and takes away what is too much. Records have bounds
// of their own. For small replies there is room: what has been changed is always told.
func (c *call) count() {
	if !c.budgeted() {
		return
	}
	for i := range c.replies {
		r := &c.replies[i]
		if r.Body == nil {
			continue
		}
		size := copiesOfReply * int(protocol.SizeOfBody(r.Body))
		if _, records := r.Body.(*protocol.ShareFetchReply); !records && size > answerEach && c.weight+size > answerMost {
			if !c.full {
				c.server.rooms.Refused("large answers")
			}
			c.full = true
			c.refuse(r)
			continue
		}
		c.weight += size
	}
	c.hold()
}

// refuse answers a command without the engine.
func (c *call) refuse(r *protocol.Reply) {
	*r = protocol.Reply{Token: max(1, r.Token), Code: protocol.PolicyViolation, Reason: tooMuch, Offset: -1, At: -1}
}

// once keeps the first of those in a list that are about the same thing, which key names.
func once[T any, K comparable](list []T, key func(v *T) K) []T {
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

// times counts how often a list is about each thing, for APIs that refuse doubles.
func times[T any, K comparable](list []T, key func(v *T) K) map[K]int {
	n := make(map[K]int, len(list))
	for i := range list {
		n[key(&list[i])]++
	}
	return n
}

// itself is the key of a plain name or number.
func itself[T comparable](v *T) T { return *v }
