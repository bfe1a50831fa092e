package broker

import (
	"partita/engine/cluster"
	"partita/engine/kafka/protocol"
	"partita/web/live/host"
)

// call holds the state of one request while the server answers it. Its methods run on the goroutine that answers.
type call struct {
	*conn
	clientID   string
	version    int16
	request    *request
	throttleMs int32
	blamed     int  // number of rejected records listed so far in a Produce response
	fetched    int  // number of partitions in a Fetch, including the partitions of its session
	silent     bool // send no response, as for a Produce with acks=0
	last       bool // close the connection after the response
	gone       bool // the connection or the room has closed, so the call is abandoned

	weight int             // memory used for the response so far, in bytes
	full   bool            // the response is too large, so no more commands are submitted
	busy   bool            // the server has no memory for responses at the moment
	trial  *cluster.Engine // a copy of the cluster for validate-only commands
}

// apply submits one command to the engine and waits for its reply.
func (c *call) apply(cmd protocol.Command) protocol.Reply {
	return c.applyAll(1, func(host.Commands, int) protocol.Command { return cmd })[0]
}

// applyAll submits up to n commands at the same instant and waits for all replies. The function parameter command
// builds each command. If it returns nil, the matching reply has token 0. In the reply to a Produce with acks=0,
// only the token is meaningful. The replies are valid until the next call of apply or applyAll.
func (c *call) applyAll(n int, command func(d host.Commands, i int) protocol.Command) []protocol.Reply {
	delayed := false
	for c.busy = true; c.busy && !c.gone && !c.full; {
		err := c.withCommands(func(d host.Commands) {
			if c.busy = c.isBudgeted() && c.server.door.Answers.Full(); !c.busy {
				delayed = c.submit(d, n, command)
			}
		})
		if c.gone = err != nil; c.busy && !c.gone {
			c.waitForAnswerMemory()
		}
	}
	if delayed {
		c.wait()
	}
	if c.gone {
		return make([]protocol.Reply, n)
	}
	if c.full {
		c.replies = resize(c.replies, n)
		for i := range c.replies {
			c.refuseAsTooLarge(&c.replies[i])
		}
		return c.replies
	}
	for i := range c.replies {
		if c.throttleMs = max(c.throttleMs, c.replies[i].ThrottleMs); c.replies[i].Code == protocol.NetworkException {
			c.gone = true // the broker is down, so its connections close
		}
	}
	c.countReplies()
	return c.replies
}

// withCommands calls work with the room locked. A Produce or Fetch with few partitions takes the lock at once, because
// its work is small and a queue would cost throughput. Any other request waits in a queue in which clients take
// turns.
func (c *call) withCommands(work func(d host.Commands)) error {
	if c.request.response != nil && len(c.request.checked)+c.fetched <= fewPartitions {
		return c.host.At(c.session, work)
	}
	return c.host.AtInTurn(c.guest, c.request.size, c.session, work)
}

// submit sends n commands to the engine and reports whether any reply is still pending. The room must be locked.
func (c *call) submit(d host.Commands, n int, command func(d host.Commands, i int) protocol.Command) (delayed bool) {
	c.first += protocol.Token(len(c.replies)) + 1
	c.replies = resize(c.replies, n)
	clear(c.replies)
	c.left = n
	for i := range n {
		cmd := command(d, i)
		if cmd == nil {
			c.left--
			continue
		}
		tok := c.first + protocol.Token(i)
		d.Submit(c.broker, tok, cmd)
		if p, ok := cmd.(*protocol.Produce); ok && p.Acks == 0 && c.replies[i].Token == 0 {
			c.replies[i].Token = tok // an error reply can still arrive later: see conn.Reply
			c.left--
		}
	}
	c.waiting = c.left > 0
	return c.waiting
}

// wait flushes the responses to earlier requests and then waits for the engine's pending replies.
func (c *call) wait() {
	if c.flush() != nil {
		c.gone = true
		return
	}
	c.handOverReading()
	c.awaitsEngine.Store(true)
	defer c.awaitsEngine.Store(false)
	select {
	case <-c.signal:
	case <-c.conn.gone:
		c.gone = true
	}
}

// applyOrValidate runs a command. With validateOnly, it runs the command on a copy of the cluster that exists
// until the call ends. A copy can be as large as the room, so the server allows only one copy at a time.
func (c *call) applyOrValidate(cmd protocol.Command, validateOnly bool) (r protocol.Reply) {
	if !validateOnly {
		return c.apply(cmd)
	}
	if c.trial == nil && !c.beginTrial() {
		return r
	}
	c.withEngine(func(e *cluster.Engine) {
		c.trial.ApplyTo(e.Now(), c.broker, 1, 1, cmd)
		if replies := c.trial.Ready().Replies; len(replies) > 0 {
			r = replies[len(replies)-1]
		}
		c.trial.Advance()
	})
	return r
}

func (c *call) beginTrial() bool {
	c.handOverReading()
	select {
	case c.server.trying <- struct{}{}:
	case <-c.conn.gone:
		c.gone = true
		return false
	}
	c.trial = cluster.New(cluster.Config{})
	c.withEngine(func(e *cluster.Engine) { c.trial.Restore(e.Snapshot()) })
	return true
}

func (c *call) endTrial() {
	if c.trial != nil {
		c.trial = nil
		<-c.server.trying
	}
}

// withEngine calls the given function with the room locked, so that the function sees a consistent state of the
// cluster.
func (c *call) withEngine(at func(e *cluster.Engine)) {
	if !c.gone && c.withCommands(func(d host.Commands) { at(d.Engine()) }) != nil {
		c.gone = true
	}
}

func resize[T any](s []T, n int) []T {
	if cap(s) < n {
		return make([]T, n)
	}
	return s[:n]
}

// text returns the value of a nullable protocol string, or "" for null.
func text(s *string) string {
	if s == nil {
		return ""
	}
	return *s
}

// orNull converts s to a nullable protocol string. An empty string becomes null.
func orNull(s string) *string {
	if s == "" {
		return nil
	}
	return &s
}
