package sim

import (
	"partita/engine/lists"
	"partita/engine/protocol"
)

// Requests are those that clients of ours send, by Kafka's names.
const Requests = "Produce Fetch Metadata FindCoordinator JoinGroup SyncGroup Heartbeat LeaveGroup OffsetCommit OffsetFetch ListOffsets " +
	"OffsetForLeaderEpoch InitProducerId TxnOffsetCommit EndTxn ConsumerGroupHeartbeat ShareGroupHeartbeat ShareFetch ShareAcknowledge"

// RequestFault is what befalls the next requests of one name on a network, or the answers to them.
type RequestFault struct {
	Request string // of Requests
	Broker  int32  // that it goes to; 0: any
	Answer  bool   // the request arrives, and what comes back is meant
	DelayMs int64  // it comes so much later; 0: it is lost
	Times   int64  // how many are left

	// The request whose answer is meant, once it is on its way.
	session protocol.Session
	token   protocol.Token
}

// chosenFor says what was chosen for a packet, and tells people; Times is 0 where nothing was.
func (w *World) chosenFor(p *packet, direction int) (k RequestFault) {
	c, session, token := p.link.network, protocol.Session(0), protocol.Token(0)
	if len(c.chosen) == 0 {
		return k
	}
	name := ""
	if direction == In {
		session, token = p.link.session, p.reply.Token
	} else {
		name = protocol.About(p.cmd).Name
	}
	i := lists.Index(len(c.chosen), func(i int) bool {
		k := &c.chosen[i]
		return k.session == session && k.token == token && (direction == In || k.Request == name && (k.Broker == 0 || k.Broker == c.ways[p.way].broker))
	})
	if i < 0 {
		return k
	}
	k = c.chosen[i]
	if c.chosen[i].Times--; k.Times == 1 {
		c.chosen = lists.RemoveAt(c.chosen, i)
	}
	if k.Answer && direction == Out {
		k.session, k.token, k.Times = p.link.session, p.token>>wayBits, 1
		c.chosen = append(c.chosen, k)
		return RequestFault{}
	}
	w.tellChosen(&k, w.ClientName(p.link.session))
	return k
}

func (w *World) tellChosen(k *RequestFault, client string) {
	template := "!$X of $W is lost on its way."
	switch {
	case k.Answer && k.DelayMs > 0:
		template = "~The answer to $X of $W takes $N ms longer."
	case k.Answer:
		template = "!The answer to $X of $W is lost on its way."
	case k.DelayMs > 0:
		template = "~$X of $W takes $N ms longer."
	}
	w.say(Happening{What: Chance}, template, &words{who: client, text: k.Request, n: k.DelayMs})
}
