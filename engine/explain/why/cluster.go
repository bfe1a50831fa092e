package why

import (
	"slices"

	"partita/engine/base/texts"
	"partita/engine/client"
	"partita/engine/cluster"
	"partita/engine/kafka/protocol"
	"partita/engine/sim/history"
)

func (q *query) explainTopic(name string) {
	t, ok := q.e.Topic(name)
	if !ok {
		q.bad = texts.Say("The {0} {1} does not exist now.", texts.Say("topic"), name)
		return
	}
	q.Title(texts.Say("topic {0}", name))
	q.Fact(texts.Say("partitions"), itoa(t.Partitions))
	q.Fact(texts.Say("replicas"), itoa(len(q.e.Replicas(t.ID, 0, nil))))
	list := q.e.TopicConfigs(name)
	for i := range list {
		if c := &list[i]; !c.Default {
			q.put(settingLine, c.Name, c.Value, c.Kafka, "topic "+name)
		}
	}
	q.explainLog(q.waits.Places(name))
	for p := range min(t.Partitions, 12) {
		at := protocol.TopicPartition{Topic: name, Partition: protocol.Partition(p)}.String()
		q.FollowUp(at, Question("partition", at))
	}
	if h := q.last(nil, func(o *history.Entry) bool {
		return o.What == history.ByCluster && o.Event.Topic == t.ID && (o.Event.Kind == protocol.KindTopicCreated || o.Event.Kind == protocol.KindPartitionsCreated || o.Event.Kind == protocol.KindConfigAltered)
	}); h != nil {
		q.Heading(texts.Say("How did it come to this?"))
		q.chain(h)
	}
}

func (q *query) explainProducer(name string) {
	p := q.w.Producer(name)
	if p == nil {
		q.explainOtherProducer(name)
		return
	}
	cfg := p.Config()
	q.Title(texts.Say("producer {0}", texts.Name(name)))
	q.Fact(texts.Say("sent"), itoa(p.Sent()))
	if p.Failed() > 0 {
		q.Fact(texts.Say("given up"), itoa(p.Failed()))
	}
	q.explainUnwritten("", name)
	q.Heading(texts.Say("When does a record count as written?"))
	switch cfg.Acks {
	case 0:
		q.Sentence(texts.Say("acks=0: as soon as it is sent. Nobody answers, so what is lost is lost without a word."))
	case 1:
		q.Sentence(texts.Say("acks=1: as soon as the partition leader has it. If that broker fails before a follower has fetched it, it is lost."))
	default:
		q.Sentence(texts.Say("acks=all: as soon as every replica in the ISR has it, and the ISR must have min.insync.replicas of them."))
		q.topicSettings(p.Generator().Topic, "min.insync.replicas")
	}
	if cfg.Idempotent() {
		q.Sentence(texts.Say("It is idempotent: each batch carries a producer id, an epoch and a sequence number, so a broker writes it once and in order, however often it is sent."))
	} else {
		q.Sentence(texts.Say("It is not idempotent: a batch that is sent again may be in the log twice, or after a later one."))
	}
	q.producerSettings(p, "acks", "enable.idempotence", "max.in.flight.requests.per.connection", "retries", "delivery.timeout.ms", "linger.ms", "batch.size", "transactional.id")
	v := p.View()
	if cfg.TransactionalID != "" {
		q.Fact(texts.Say("transaction"), v.State.String())
	}
	if v.State == client.InTransaction {
		q.Sentence(texts.Say("Its transaction is open. Consumers with isolation.level=read_committed get its records only after the commit."))
		q.producerSettings(p, "transaction.timeout.ms")
	}
	if h := newer(q.last(nil, func(o *history.Entry) bool { return o.Who == name && o.What != history.ByLine }), q.findLine(nil, name)); h != nil {
		q.Heading(texts.Say("How did it come to this?"))
		q.chain(h)
	}
}

// explainOtherProducer explains a producer that has ended, that belongs to the console, or that is a real client.
func (q *query) explainOtherProducer(name string) {
	q.Title(texts.Say("producer {0}", texts.Name(name)))
	if slices.Contains(q.e.ClientIDsFrom(protocol.WireSessions), name) {
		q.Sentence(unseenBuffer)
	} else if q.explainUnwritten("", name); len(q.lines) == 1 || name == "" {
		q.bad = texts.Say("The {0} {1} does not exist now.", texts.Say("producer"), name)
	}
}

func (q *query) explainBroker(id int32) {
	var b *cluster.BrokerView
	brokers := q.e.Brokers(nil)
	for i := range brokers {
		if brokers[i].ID == id {
			b = &brokers[i]
		}
	}
	if b == nil {
		q.bad = texts.Say("The {0} {1} does not exist now.", texts.Say("broker"), itoa(id))
		return
	}
	q.Title(texts.Say("broker {0}", itoa(id)))
	if b.State == cluster.BrokerDown {
		q.explainTakeover(q.last(nil, func(h *history.Entry) bool { return isStop(h) && h.Group == "" && h.Event.Aux == int64(id) }))
	}
	q.Heading(texts.Say("What is it now, and why?"))
	switch {
	case b.DiskFull:
		q.Sentence(texts.Say("Its disk is full. Kafka ends when it cannot write, and does not start until the disk has free space."))
	case b.State == cluster.BrokerDown:
		q.Sentence(texts.Say("Its process is not running."))
	case b.Fenced:
		q.Sentence(texts.Say("It runs, and the controller has not heard of it for broker.session.timeout.ms: it is fenced, leads nothing and is in no ISR."))
	case b.State == cluster.BrokerSuspended:
		q.Sentence(texts.Say("Its process gets no time: what is sent to it waits."))
	case b.SlowMs > 0:
		q.Sentence(texts.Say("It runs, and everything takes it {0} ms longer.", itoa(b.SlowMs)))
	case b.Controller:
		q.Sentence(texts.Say("It runs, and it is the active controller: it chooses partition leaders and keeps the ISRs."))
	default:
		q.Sentence(texts.Say("It runs, and the controller hears its heartbeats."))
	}
	leads, follows, out := 0, 0, 0
	q.e.Topics(func(t cluster.TopicView) bool {
		for p := range protocol.Partition(t.Partitions) {
			for _, r := range q.e.Replicas(t.ID, p, nil) {
				switch {
				case t.Internal || r.Broker != id:
				case r.Leader:
					leads++
				case r.InSync:
					follows++
				default:
					out++
				}
			}
		}
		return true
	})
	q.Formula(texts.Say("leads {0}, follows {1} in sync, {2} out of sync", itoa(leads), itoa(follows), itoa(out)))
	if len(brokers) > 1 {
		q.brokerSettings(id, "broker.session.timeout.ms", "broker.heartbeat.interval.ms", "replica.lag.time.max.ms", "auto.leader.rebalance.enable")
	}
	if h := q.last(nil, func(o *history.Entry) bool {
		return o.What == history.ByCluster && o.Event.Kind == protocol.KindBrokerChanged && o.Event.Aux == int64(id)
	}); h != nil {
		q.Heading(texts.Say("How did it come to this?"))
		q.chain(h)
	}
}

// explainNote explains the event that sentence number n describes. The event sentences shown to the user are
// numbered.
func (q *query) explainNote(n int64) {
	h := q.last(nil, func(o *history.Entry) bool { return o.Note == n })
	if h == nil {
		q.bad = texts.Say("this happened before what is remembered")
		return
	}
	q.Title(texts.Say("What led to this?"))
	before := len(q.lines)
	if q.explainTakeover(q.findStop(h)); len(q.lines) > before {
		q.Heading(texts.Say("How did it come to this?"))
	}
	q.chain(h)
	q.putRelated(h)
}

// putRelated writes the settings that are relevant to an event, and suggests follow-up questions.
func (q *query) putRelated(h *history.Entry) {
	ev := &h.Event
	name := q.e.TopicName(ev.Topic)
	switch {
	case h.What == history.Breached:
		if b := q.w.History.ViolationOf(h); b != nil {
			q.explainViolationSetting(b)
		}
	case h.What == history.ByCluster && ev.Kind == protocol.KindMemberRemoved || h.What == history.ByClient:
		if c := q.w.Consumer(h.Who); c != nil {
			q.consumerSettings(c, "session.timeout.ms", "heartbeat.interval.ms", "max.poll.interval.ms", "auto.offset.reset")
		}
	case ev.Kind == protocol.KindEligibleChanged:
		q.topicSettings(name, "min.insync.replicas")
	case ev.Kind == protocol.KindISRChanged, ev.Kind == protocol.KindBrokerChanged:
		q.brokerSettings(0, "replica.lag.time.max.ms", "broker.session.timeout.ms")
	case ev.Kind == protocol.KindLeaderChanged:
		q.topicSettings(name, "unclean.leader.election.enable")
	case ev.Kind == protocol.KindLogStartMoved:
		q.topicSettings(name, "retention.ms", "retention.bytes", "segment.ms")
	case ev.Kind == protocol.KindLogCleaned:
		q.topicSettings(name, "cleanup.policy", "min.cleanable.dirty.ratio")
	case ev.Kind == protocol.KindRebalance, ev.Kind == protocol.KindGeneration:
		q.brokerSettings(0, "group.initial.rebalance.delay.ms")
	}
	if name != "" && h.What != history.ByCluster || ev.Kind == protocol.KindLeaderChanged || ev.Kind == protocol.KindISRChanged || ev.Kind == protocol.KindEligibleChanged {
		at := q.partitionName(ev.Topic, ev.Partition)
		q.FollowUp(at, Question("partition", at))
	}
	if h.Group != "" {
		if _, ok := q.e.Group(h.Group); ok {
			q.FollowUp(texts.Say("group {0}", texts.Name(h.Group)), Question("group", h.Group))
			if h.Who != "" {
				q.FollowUp(texts.Say("member {0}", h.Who), Question("member", h.Group, h.Who))
			}
		}
	}
}
