package why

import (
	"partita/engine/base/texts"
	"partita/engine/kafka/protocol"
	"partita/engine/sim"
)

// explainFlight explains records in transit: a producer's batch, or a fetch response to a consumer or a follower.
// The message has no stored id, because nothing is kept after it arrives. So the question identifies the message
// by the client or follower, and by the send and arrival times in ms.
func (q *query) explainFlight(kind, who string, p place, sent, due protocol.Time) {
	if q.bad != "" {
		return
	}
	q.Title(texts.Say("records on their way, {0}", p.String()))
	q.Heading(texts.Say("What is it?"))
	underway := false
	switch kind {
	case "produce", "fetch":
		q.w.Flights(func(f *sim.Flight) {
			if !underway && f.Topic == p.id && f.Partition == p.Partition && nearlyEqual(f.Sent, sent) && (f.Consumer == nil) == (kind == "produce") && clientName(f) == who {
				underway, sent, due = true, f.Sent, f.Arrives
				q.describeFlight(p, f)
			}
		})
	case "replica":
		for _, r := range q.e.Replicas(p.id, p.Partition, nil) {
			if r.Coming > 0 && nearlyEqual(r.Sent, sent) && itoa(r.Broker) == who {
				underway, sent, due = true, r.Sent, r.Due
				q.Sentence(texts.Say("Records: {0}, from offset {1} on. The partition leader, broker {2}, sent them to its follower, broker {3}, in answer to a fetch.", itoa(r.Coming), itoa(r.LEO), itoa(r.From), itoa(r.Broker)))
			}
		}
	default:
		q.bad = texts.Say("{0} is not a way in which records travel. Use: produce, fetch or replica", texts.DoubleQuote(kind))
		return
	}
	if !underway {
		q.Sentence(texts.Say("It is not on its way any more: it has arrived, or it was lost."))
	}
	q.Heading(texts.Say("Since when, and when does it arrive?"))
	q.putTravelTime(sent, due)
	switch kind {
	case "produce":
		q.explainProduce(p, who)
	case "fetch":
		q.explainFetch(p, who)
	default:
		q.Heading(texts.Say("What does it wait for?"))
		q.Sentence(texts.Say("Only for the way between the two brokers. The high watermark may move one fetch later: the partition leader learns from it what the follower has."))
		q.brokerSettings(0, "replica.fetch.wait.max.ms", "replica.fetch.max.bytes", "replica.lag.time.max.ms")
		q.FollowUp(texts.Say("high watermark {0}", itoa(p.v.HighWatermark)), Question("hw", p.String()))
		q.FollowUp(texts.Say("broker {0}", who), Question("broker", who))
	}
	q.FollowUp(texts.Say("partition {0}", p.String()), Question("partition", p.String()))
}

// nearlyEqual reports whether two times differ by at most 1 ms. The tolerance is needed because times from the
// page's animation are only that precise.
func nearlyEqual(a, b protocol.Time) bool { return a-b <= 1 && b-a <= 1 }

// clientName returns the name of the consumer or producer that receives or sends a message in transit.
func clientName(f *sim.Flight) string {
	switch {
	case f.Consumer != nil:
		return f.Consumer.Name
	case f.Producer != nil:
		return f.Producer.Name
	}
	return ""
}

// putTravelTime writes when a message was sent and when it arrives.
func (q *query) putTravelTime(sent, due protocol.Time) {
	if left := due - q.w.Now(); left > 0 {
		q.Formula(texts.Say("left at {0} + {1} ms on the way = {2}: {3} ms from now", moment(sent), itoa(due-sent), moment(due), itoa(left)))
	} else {
		q.Formula(texts.Say("left at {0} + {1} ms on the way = {2}", moment(sent), itoa(due-sent), moment(due)))
	}
}

// describeFlight describes the records in transit between a client and a broker.
func (q *query) describeFlight(p place, f *sim.Flight) {
	records, broker := itoa(f.Records), itoa(f.Broker)
	if f.Consumer != nil {
		q.Sentence(texts.Say("Records: {0}, from offset {1} on. Broker {2} sent them to {3} in answer to a fetch.", records, itoa(f.Offset), broker, f.Consumer.Name))
	} else {
		q.Sentence(texts.Say("Records: {0}, in a batch that {1} sent to broker {2}. They have no offset yet: the partition leader gives it.", records, clientName(f), broker))
		if f.Broker != p.v.Leader {
			q.Sentence(texts.Say("Broker {0} does not lead the partition any more: it will refuse the batch, and the producer asks anew who does and sends again.", broker))
		}
	}
	if f.Key != nil {
		q.Fact(texts.Say("key"), displayText(f.Key))
	}
}

// explainProduce explains when the broker acknowledges a batch in transit, and which script line produced the
// batch.
func (q *query) explainProduce(p place, who string) {
	q.Heading(texts.Say("What does it wait for?"))
	by := q.w.Producer(who)
	acks := int16(-1)
	if by != nil {
		acks = by.Config().Acks
	}
	switch acks {
	case 0:
		q.Sentence(texts.Say("Only for the way. With acks=0 the producer waits for no answer: if the batch is lost, it never knows."))
	case 1:
		q.Sentence(texts.Say("Only for the way. With acks=1 the partition leader answers as soon as it has the batch, before any follower does."))
	default:
		isr := 0
		for _, r := range q.e.Replicas(p.id, p.Partition, nil) {
			if r.InSync {
				isr++
			}
		}
		q.Sentence(texts.Say("For the way, and then for the ISR: with acks=all the partition leader answers when all replicas in the ISR have the batch, {0} now.", itoa(isr)))
		q.topicSettings(p.Topic, "min.insync.replicas")
	}
	if by != nil {
		q.producerSettings(by, "acks", "linger.ms", "batch.size", "max.in.flight.requests.per.connection", "request.timeout.ms")
		q.FollowUp(texts.Say("producer {0}", who), Question("producer", who))
	}
	q.explainOrigin(q.streamLine(who, q.w.Now()))
}

// explainFetch explains what a consumer does with a fetch response after it arrives.
func (q *query) explainFetch(p place, who string) {
	q.Heading(texts.Say("What does it wait for?"))
	q.Sentence(texts.Say("Only for the way. Then the consumer holds the records, and each poll gives its application max.poll.records of them at most."))
	c := q.w.Consumer(who)
	if c == nil {
		return
	}
	q.consumerSettings(c, "fetch.min.bytes", "fetch.max.wait.ms", "max.partition.fetch.bytes", "max.poll.records", "isolation.level")
	q.FollowUp(texts.Say("member {0}", who), Question("member", c.Group, who))
	q.FollowUp(texts.Say("{0} in {1}", c.Group, p.String()), Question("place", c.Group, p.String()))
	if h := q.findLine(nil, who); h != nil {
		q.Heading(texts.Say("How did it come to this?"))
		q.chain(h)
	}
}
