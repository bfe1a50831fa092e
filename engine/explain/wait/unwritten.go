package wait

import (
	"partita/engine/base/lists"
	"partita/engine/base/texts"
	"partita/engine/client"
	"partita/engine/kafka/batch"
	"partita/engine/kafka/protocol"
	"partita/engine/sim"
)

// Unwritten returns the reasons why records of simulated producers are not in the log, or not acknowledged. An empty
// topic or producer stands for all.
func (f *Finder) Unwritten(topic, producer string) []Reason {
	return append(f.buffered(topic, producer), f.dropped(topic, producer)...)
}

// buffered returns the reasons for the records that producers still have.
func (f *Finder) buffered(topic, producer string) (list []Reason) {
	for _, p := range f.World.SendingProducers() {
		if producer != "" && p.Name != producer {
			continue
		}
		for _, w := range p.Waits() {
			if topic == "" || w.Topic == topic {
				reason := f.unsent(p, &w)
				reason.Producer, reason.Topic = p, w.Topic
				list = append(list, reason)
			}
		}
	}
	return list
}

// dropped returns the reasons for the records that will never be written.
func (f *Finder) dropped(topic, producer string) (list []Reason) {
	for _, p := range f.World.SendingProducers() {
		if p.Failed() > 0 && (producer == "" || p.Name == producer) && (topic == "" || p.FailedTopic() == topic) {
			list = append(list, Reason{Text: texts.Say("{0} has given up on {1}. The last error was {2}.", p.Name, countRecords(p.Failed()), p.LastFailure().String()),
				Producer: p, Topic: p.FailedTopic(), Settings: settingsOfError(p.LastFailure())})
		}
	}
	for _, u := range f.World.Ledger.Unsent() {
		if (topic == "" || u.Topic == topic) && (producer == "" || u.Producer == producer) {
			list = append(list, because(u.Sentence()).with(texts.Say("send() only puts a record into the buffer, where it waits for linger.ms. flush() and close() send the buffer.")))
		}
	}
	return list
}

func (f *Finder) unsent(p *sim.Producer, w *client.Wait) Reason {
	records, at := countRecords(w.Records), f.Place(w.Topic, w.Partition)
	switch retry := p.View().Retry; {
	case p.State() == sim.Frozen:
		return because(texts.Say("{0} is frozen.", p.Name))
	case w.For == client.ForMetadata:
		return because(texts.Say("{0} holds {1} until it gets the metadata of {2}. The topic and the partition must exist.", p.Name, records, w.Topic), "auto.create.topics.enable", "delivery.timeout.ms")
	case w.For == client.ForLinger:
		reason := because(texts.Say("{0} holds {1} for {2} in its buffer, until linger.ms has passed or the batch reaches batch.size.", p.Name, records, w.Topic), "linger.ms", "batch.size")
		reason.Routine = p.Config().LingerMs <= client.DefaultProducerConfig().LingerMs
		return reason.with(texts.Say("The wait ends in {0}.", texts.Span(f.msUntil(w.Until))))
	case w.For == client.ForRetry:
		return because(texts.Say("{0} got the error {1}, and sends {2} again until delivery.timeout.ms has passed.", p.Name, retry.Code.String(), records), settingsOfError(retry.Code)...)
	case w.For == client.ForBroker:
		return because(texts.Say("{0} holds {1} until the leader of {2} can take another request.", p.Name, records, at.String()), "max.in.flight.requests.per.connection", "delivery.timeout.ms")
	case p.Config().Acks < 0 && at.HighWatermark < at.LogEnd:
		return routine(texts.Say("{0} has sent {1}. With acks=all, the leader of {2} answers only when every replica in the ISR has the batch.", p.Name, records, at.String()), "acks", "min.insync.replicas", "replica.lag.time.max.ms")
	}
	return routine(texts.Say("{0} has sent {1}, and waits for the answer of the leader of {2}.", p.Name, records, at.String()), "acks", "request.timeout.ms")
}

// settingsOfError returns the settings that decide whether a write fails with an error.
func settingsOfError(code protocol.Code) []string {
	switch code {
	case protocol.MessageTooLarge:
		return []string{"max.message.bytes"}
	case protocol.NotEnoughReplicas, protocol.NotEnoughReplicasAfterAppend:
		return []string{"acks", "min.insync.replicas", "delivery.timeout.ms"}
	}
	return []string{"retries", "delivery.timeout.ms"}
}

// Uneven returns the reason why a topic has both empty partitions and partitions with records, or no reason.
func (f *Finder) Uneven(topic string) Reason {
	places := f.Places(topic)
	full := lists.Index(len(places), func(i int) bool { return places[i].LogEnd > 0 })
	if full < 0 || !lists.Has(places, func(at Place) bool { return at.LogEnd == 0 }) {
		return Reason{}
	}
	return f.placement(places[full])
}

// placement says how producers choose the partition for records like the newest record of a partition.
func (f *Finder) placement(at Place) (reason Reason) {
	h, _ := f.lastBatch(at)
	f.eachRecord(at, protocol.Offset(h.BaseOffset), func(o protocol.Offset, r *batch.Record) bool {
		reason = because(texts.Say("Records with the same key go to the same partition, unless the producer names a partition. So a few keys can leave partitions empty."), "partitioner.class")
		if r.Key == nil {
			reason = because(texts.Say("Without a key or a named partition, the sticky partitioner of Java's producer stays with one partition until batch.size bytes have gone there."), "partitioner.class", "batch.size")
		}
		life, _ := f.World.Ledger.Delivery(at.ID, at.Partition, o)
		reason.Producer = f.World.Producer(life.Producer)
		return false
	})
	return reason
}

func countRecords(n int64) string { return texts.Count(n, "{0} record", "{0} records") }
