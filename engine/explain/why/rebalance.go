package why

import (
	"partita/engine/base/lists"
	"partita/engine/base/texts"
	"partita/engine/kafka/protocol"
	"partita/engine/sim/history"
	"partita/engine/sim/rebalance"
)

// maxHandovers is the number of partitions that the answer about a rebalance lists.
const maxHandovers = 16

// noticedLatencyMs is the network latency from which the answer about a rebalance names it.
const noticedLatencyMs = 50

// explainRebalance shows a record of a group's history. The number 0 means the newest record.
func (q *query) explainRebalance(group string, number int32) {
	if _, ok := q.e.Group(group); !ok && q.bad == "" {
		q.bad = texts.Say("The {0} {1} does not exist now.", texts.Say("group"), group)
	}
	if q.bad != "" {
		return
	}
	h := q.w.Ledger.GroupHistory(group)
	r := h.Record(number)
	if number == 0 {
		r = h.Last()
	}
	if r == nil {
		q.Title(texts.Say("group {0}", texts.Name(group)))
		q.Sentence(texts.Say("It is not remembered at this instant: it is yet to come, or too many came after it."))
		q.FollowUp(texts.Say("group {0}", texts.Name(group)), Question("group", group))
		return
	}
	title, detail := h.Receipt(r)
	q.Title(r.Label())
	if q.Sentence(title); detail != "" {
		q.Sentence(detail)
	}
	q.Sentence(r.Protocol.Explained())
	if ms := q.w.Latency(); ms >= noticedLatencyMs && lists.Has(r.Readers, func(reader *rebalance.Reader) bool { return reader.Kind == rebalance.Simulated }) {
		q.Sentence(texts.Say("Each request and each reply of a simulated consumer takes {0} here, so that you can see it. That lengthens its pauses.", rebalance.Duration(ms)))
	}
	q.explainHandovers(r)
	if g, _ := q.e.Group(group); r == h.Last() && r.Done && g.Protocol != "" && len(r.Takers()) > 0 {
		q.Sentence(texts.Say("The assignor {0} decided which member gets which partition.", g.Protocol))
	}
	q.Heading(texts.Say("What happened, in order?"))
	for _, m := range h.Replay(r) {
		q.Sentence(texts.Say("after {0}: {1}", rebalance.Duration(int64(m.Steps[0].At-r.Began)), m.Title))
	}
	for _, reader := range append(r.Takers(), r.Readers...) {
		if c := q.w.Consumer(reader.Name); c != nil {
			q.consumerSettings(c, "partition.assignment.strategy", "heartbeat.interval.ms", "session.timeout.ms", "max.poll.interval.ms", "auto.commit.interval.ms")
			break
		}
	}
	q.FollowUp(texts.Say("group {0}", texts.Name(group)), Question("group", group))
	if began := q.last(nil, func(o *history.Entry) bool {
		who := r.Causes[0].Reader
		return who != nil && o.Group == group && o.Who == who.Name && o.Event.At <= max(r.Causes[0].At, r.Causes[0].TimedOut)
	}); began != nil {
		q.Heading(texts.Say("How did it come to this?"))
		q.chain(began)
	}
}

func (q *query) explainHandovers(r *rebalance.Record) {
	list := r.SortedHandovers()
	if len(list) > 0 {
		q.Heading(texts.Say("What happened to each partition?"))
	}
	for _, x := range list[:min(len(list), maxHandovers)] {
		name, pause := protocol.TopicPartition{Topic: x.TopicName, Partition: x.Partition}.String(), rebalance.Duration(x.UnreadAt(q.w.Now()))
		text := ""
		switch {
		case x.To == nil:
			text = texts.Say("Nobody has read it for {0}.", pause)
		case x.From == nil:
			text = texts.Say("{0} is its first reader.", x.To.Name)
		case x.Via != nil:
			text = texts.Say("It went from {0} to {1}, and then to {2}. Its pauses add up to {3}.", x.From.Name, x.Via.Name, x.To.Name, pause)
		case x.Moved() && x.Offset >= 0:
			text = texts.Say("{0} took it from {1} at offset {2}, after {3} without a reader.", x.To.Name, x.From.Name, itoa(x.Offset), pause)
		case x.Moved():
			text = texts.Say("{0} took it from {1}, after {2} without a reader.", x.To.Name, x.From.Name, pause)
		case x.UnreadMs == 0:
			text = texts.Say("{0} kept it.", x.To.Name)
		default:
			text = texts.Say("{0} kept it, and paused for {1}.", x.To.Name, pause)
		}
		q.Sentence(texts.Say("{0}: {1}", name, text))
	}
}
