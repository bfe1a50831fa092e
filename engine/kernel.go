package engine

import "partita/engine/protocol"

// kernel is what every part needs: the time, chance, the timers, and what goes out, with
// its digest. Engine embeds it, so that anybody writes e.now.
type kernel struct {
	now    protocol.Time
	date   protocol.Time // Config.Date
	live   bool          // Config.Live
	random random
	timers timers
	seq    uint64 // of the last event
	digest uint64
	ready  Ready
	memory memory
}

func newKernel(cfg *Config) kernel {
	return kernel{date: cfg.Date, live: cfg.Live, random: newRandom(cfg.Seed), digest: digestStart}
}

func (k *kernel) unshare() {
	k.timers.heap = append(k.timers.heap[:0:0], k.timers.heap...)
	k.ready = Ready{} // a buffer
}

// wall is what the brokers' wall clocks show. Timers and deadlines go by now.
func (e *Engine) wall() protocol.Time { return e.now.Plus(e.date) }

// emit records one fact. It fills Seq and At.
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

// touch notes that a group has to be counted again. What changes one is told as an event or stored:
// so that is where it is called, and by the few who change one without a word.
func (e *Engine) touch(g protocol.GroupID) { e.groups.tally.touch(uint32(g)) }

// nextReply makes room for one more reply, with whatever the row held before.
func (e *Engine) nextReply() *protocol.Reply {
	n := len(e.ready.Replies)
	if n < cap(e.ready.Replies) {
		e.ready.Replies = e.ready.Replies[:n+1]
	} else {
		e.ready.Replies = append(e.ready.Replies, protocol.Reply{})
	}
	return &e.ready.Replies[n]
}

// nextEvent makes room for one more event, numbered and timed, with whatever else the
// row held before.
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

// reply answers a command.
func (e *Engine) reply(req protocol.Request, code protocol.Code, body protocol.Body) {
	e.ready.Replies = append(e.ready.Replies, protocol.Reply{To: req.From, Token: req.Token, Code: code, Offset: -1, At: -1, ThrottleMs: req.ThrottleMs, Body: body})
	if e.access.metering {
		if f, ok := body.(*protocol.FetchReply); ok {
			e.meterFetch(req, &e.ready.Replies[len(e.ready.Replies)-1], f)
		}
	}
}

// refusalOf is the code with which a command is refused. A Produce with acks=0 has no response that could
// say what is wrong: the broker closes the connection instead (KafkaApis.handleProduceRequest).
func refusalOf(cmd protocol.Command, code protocol.Code) protocol.Code {
	if c, ok := cmd.(*protocol.Produce); ok && c.Acks == 0 {
		return protocol.NetworkException
	}
	return code
}

// refuse answers with a code and a sentence about it, in Kafka's words.
func (e *Engine) refuse(req protocol.Request, code protocol.Code, why string) {
	e.reply(req, code, nil)
	e.ready.Replies[len(e.ready.Replies)-1].Reason = why
}
