package frame

import (
	"slices"
	"strconv"

	"partita/engine/base/texts"
	"partita/engine/kafka/protocol"
	"partita/engine/sim"
)

// refusalMs is how long a refusal is shown. It is a little longer than the default of retry.backoff.max.ms.
const refusalMs = 1500

func (b *Builder) buildProducers(f *Frame) {
	f.Producers = f.Producers[:0]
	for _, p := range b.world.Producers() {
		f.Producers = extend(f.Producers)
		out := &f.Producers[len(f.Producers)-1]
		gen, view := p.Generator(), p.View()
		*out = Producer{Name: p.Name, Topic: gen.Topic, Lines: append(out.Lines[:0], keysLine(&gen), "acks="+acksText(p.Config().Acks)),
			Rate: int32(gen.Rate), Sent: p.Sent(), Failed: p.Failed(), Paused: p.Paused(), ProducerID: -1,
			Acks: int32(p.Config().Acks), Queued: view.Queued, InFlight: view.InFlight, Refusal: b.refusalOf(p)}
		if view.ProducerID >= 0 {
			out.ProducerID, out.Epoch = view.ProducerID, int32(view.Epoch)
			out.TransactionalID = p.Config().TransactionalID
			if out.TransactionalID != "" {
				out.Txn = view.State.String()
			}
		}
		if p.State() == sim.Frozen {
			out.State = MemberFrozen
		}
	}
}

// refusalOf returns Producer.Refusal.
func (b *Builder) refusalOf(p *sim.Producer) string {
	if v := p.View(); v.Queued+v.InFlight > 0 && v.Retry.Code == protocol.NotEnoughReplicas && b.world.Now()-v.Retry.At <= refusalMs {
		return v.Retry.Code.String()
	}
	return ""
}

// buildChoices notes to which partition each producer has given a recent record.
func (b *Builder) buildChoices(f *Frame) {
	f.Choices = f.Choices[:0]
	add := func(index uint16, p *sim.Producer) {
		c := p.View().Choice
		if index == ByHand && b.world.Mask != nil {
			c.Of, c.Key = 0, "" // the record may be one of the hidden ones
		}
		if log := b.logIndex(f, slices.Index(b.topicAt, c.Topic), c.Partition); log >= 0 {
			f.Choices = append(f.Choices, Choice{Producer: index, Log: uint16(log), AgeMs: int64(b.world.Now() - c.At), Of: c.Of, Key: CellText([]byte(c.Key)),
				Refusal: b.refusalOf(p)})
		}
	}
	for i, p := range b.world.Producers() {
		add(uint16(i), p)
	}
	if p := b.world.Console(); p != nil {
		add(ByHand, p)
	}
}

func keysLine(gen *sim.Generator) string {
	if gen.Stem != "" {
		return texts.Say("key {0}", gen.Stem+"*")
	}
	switch keys := gen.Keys; len(keys) {
	case 0:
		return texts.Say("no key")
	case 1:
		return texts.Say("key {0}", keys[0])
	default:
		return texts.Say("key {0} … {1}", keys[0], keys[len(keys)-1])
	}
}

func acksText(acks int16) string {
	if acks < 0 {
		return "all"
	}
	return strconv.Itoa(int(acks))
}

// maxFlights is the maximum number of record batches that a frame shows in flight.
const maxFlights = 500

func (b *Builder) buildFlights(f *Frame) {
	f.Flights = f.Flights[:0]
	now := b.world.Now()
	add := func(fl *sim.Flight) {
		if len(f.Flights) == maxFlights || fl.Arrives <= fl.Sent {
			return
		}
		for ti, id := range b.topicAt {
			if id == fl.Topic {
				if log := b.logIndex(f, ti, fl.Partition); log >= 0 {
					b.addFlight(f, fl, log, now)
				}
			}
		}
	}
	b.world.Flights(add)
	b.world.ProduceReplies(add)
}

func (b *Builder) addFlight(f *Frame, fl *sim.Flight, log int, now protocol.Time) {
	progress := int64(now-fl.Sent) * 65535 / int64(fl.Arrives-fl.Sent)
	out := Flight{Log: uint16(log), Producer: ByHand, Progress: uint16(max(0, min(progress, 65535))),
		Records: uint16(min(fl.Records, 65535)), Cell: NewCell(fl.Key, fl.Value), Broker: fl.Broker, Lasts: uint32(fl.Arrives - fl.Sent)}
	if b.world.Mask != nil {
		out.Cell = Cell{Kind: CellUnknown} // the record may be one of the hidden ones
	}
	if fl.IsReply {
		if out.Kind, out.Cell = FlightReply, (Cell{Kind: CellCommit}); fl.Code != protocol.None {
			out.Cell.Kind = CellAbort
		}
	}
	if fl.Consumer == nil {
		for i, p := range b.world.Producers() {
			if p == fl.Producer {
				out.Producer = uint16(i)
			}
		}
		f.Flights = append(f.Flights, out)
		return
	}
	out.Kind = FlightFetch
	for gi := range f.Groups {
		for mi := range f.Groups[gi].Members {
			if f.Groups[gi].Name == fl.Consumer.Group && f.Groups[gi].Members[mi].Name == fl.Consumer.Name {
				out.Group, out.Member = uint16(gi), uint16(mi)
				f.Flights = append(f.Flights, out)
				return
			}
		}
	}
}
