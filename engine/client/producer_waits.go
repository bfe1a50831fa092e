package client

import (
	"partita/engine/base/lists"
	"partita/engine/kafka/protocol"
)

// WaitKind says what a producer's records wait for.
type WaitKind uint8

// The values of WaitKind. Records of the kinds before ForRetry have never been sent.
const (
	ForMetadata WaitKind = iota // the producer does not know the topic or the partition yet
	ForLinger                   // the batch is open, and linger.ms has not passed
	ForBroker                   // the batch is ready, but the producer cannot send to its leader now
	ForRetry                    // the batch has failed, and will be sent again
	ForReply                    // the batch is in flight
)

// Wait counts the unacknowledged records of one topic that wait for the same thing.
type Wait struct {
	protocol.TopicPartition // the partition of the first batch; 0 for ForMetadata
	For                     WaitKind
	Records                 int64
	Until                   protocol.Time // for ForLinger: when the first batch is sent
}

// Waits returns what the producer's unacknowledged records wait for at the given time.
func (p *Producer) Waits(now protocol.Time) (list []Wait) {
	add := func(t *producerTopic, part protocol.Partition, kind WaitKind, records int64, until protocol.Time) {
		if i := lists.Index(len(list), func(i int) bool { return list[i].Topic == t.name && list[i].For == kind }); i >= 0 {
			list[i].Records += records
		} else if records > 0 {
			list = append(list, Wait{protocol.TopicPartition{Topic: t.name, Partition: part}, kind, records, until})
		}
	}
	for _, t := range p.topics {
		add(t, 0, ForMetadata, int64(len(t.early)), 0)
		for _, i := range t.busy {
			for _, b := range t.parts[i].queue {
				kind, until := ForBroker, b.created.Plus(protocol.Time(p.cfg.LingerMs))
				if b.attempts > 0 {
					kind = ForRetry
				} else if b.open && !p.flushing && p.state != Committing && until > now {
					kind = ForLinger
				}
				add(t, i, kind, b.records, until)
			}
		}
	}
	for _, b := range p.sent {
		add(b.topic, b.part, ForReply, b.records, 0)
	}
	return list
}
