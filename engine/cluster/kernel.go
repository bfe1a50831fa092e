package cluster

import "partita/engine/kafka/protocol"

// kernel holds the state that all parts of the engine need: the clock, the random numbers, the timers, the
// outgoing events and replies, and the digest. Engine embeds it, so that code can write e.now.
type kernel struct {
	now    protocol.Time
	date   protocol.Time // the wall-clock time at Time 0 (Config.Date)
	live   bool          // the cluster runs in real time (Config.Live)
	random random
	timers timers
	seq    uint64 // the sequence number of the last event
	digest uint64
	ready  Ready
	memory memory
}

func newKernel(cfg *Config) kernel {
	return kernel{date: cfg.Date, live: cfg.Live, random: newRandom(cfg.Seed), digest: digestStart}
}

func (k *kernel) unshare() {
	k.timers.heap = append(k.timers.heap[:0:0], k.timers.heap...)
	k.ready = Ready{} // an output buffer, not state, so the copy starts empty
}

// wall returns the brokers' wall-clock time. Timers and deadlines use e.now instead.
func (e *Engine) wall() protocol.Time { return e.now.Plus(e.date) }

// emit adds an event to Ready and to the digest. It sets the event's Seq and At.
func (e *Engine) emit(ev protocol.Event) {
	if ev.Group != 0 {
		e.touch(ev.Group)
	}
	row := e.nextEvent()
	seq := row.Seq
	*row = ev
	row.Seq, row.At = seq, e.now
	e.digestEvent(row)
}

// touch marks a group's cached memory size as stale, so that it is counted again. This happens automatically when
// a group emits an event or writes a record. Code that changes a group in another way must call this method
// itself.
func (e *Engine) touch(g protocol.GroupID) { e.groups.sizeCache.touch(uint32(g)) }

// nextReply appends an entry to the ready replies and returns it. The entry can contain old data, which the caller
// must overwrite.
func (e *Engine) nextReply() *protocol.Reply {
	n := len(e.ready.Replies)
	if n < cap(e.ready.Replies) {
		e.ready.Replies = e.ready.Replies[:n+1]
	} else {
		e.ready.Replies = append(e.ready.Replies, protocol.Reply{})
	}
	return &e.ready.Replies[n]
}

// nextEvent appends an entry to the ready events and sets its Seq and At. The other fields can contain old data,
// which the caller must overwrite.
func (e *Engine) nextEvent() *protocol.Event {
	e.seq++
	n := len(e.ready.Events)
	if n < cap(e.ready.Events) {
		e.ready.Events = e.ready.Events[:n+1]
	} else {
		e.ready.Events = append(e.ready.Events, protocol.Event{})
	}
	row := &e.ready.Events[n]
	row.Seq, row.At = e.seq, e.now
	return row
}

// reply adds the reply to a request to Ready. A fetch reply is counted against the client's quota.
func (e *Engine) reply(req protocol.Request, code protocol.Code, body protocol.Body) {
	e.ready.Replies = append(e.ready.Replies, protocol.Reply{To: req.From, Token: req.Token, Code: code, Offset: -1, At: -1, ThrottleMs: req.ThrottleMs, Body: body})
	if e.access.metering {
		if f, ok := body.(*protocol.FetchReply); ok {
			e.meterFetch(req, &e.ready.Replies[len(e.ready.Replies)-1], f)
		}
	}
}

// refusalOf returns the error code for a rejected command. A Produce with acks=0 has no response that could carry
// the code, so the broker closes the connection instead (KafkaApis.handleProduceRequest).
func refusalOf(cmd protocol.Command, code protocol.Code) protocol.Code {
	if c, ok := cmd.(*protocol.Produce); ok && c.Acks == 0 {
		return protocol.NetworkException
	}
	return code
}

// refuse replies with an error code and an error message in Kafka's wording.
func (e *Engine) refuse(req protocol.Request, code protocol.Code, why string) {
	e.reply(req, code, nil)
	e.ready.Replies[len(e.ready.Replies)-1].Reason = why
}
