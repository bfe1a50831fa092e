package cluster

import (
	"strings"

	"partita/engine/kafka/config"
	"partita/engine/kafka/protocol"
	"partita/engine/kernel"
)

// autoCreateMs is the delay until an auto-created topic appears in Metadata replies. Some clients send two
// Metadata requests in a row and rely on this delay. If kafka-go sees the topic at once, it assumes that the topic
// existed before.
const autoCreateMs = 50

// metricName returns the name of a topic in Kafka's metrics.
func metricName(topic string) string { return strings.ReplaceAll(topic, ".", "_") }

// makeTopic creates a topic. The parameter placed, if set, holds the replicas of each partition. Otherwise the
// given replication factor applies, capped at the number of brokers.
func (e *Engine) makeTopic(from protocol.Session, name string, partitions int32, factor int64, placed [][]int32, config config.Topic, internal bool) *topic {
	t := &topic{id: protocol.TopicID(len(e.topics.byID)), name: name, metricName: metricName(name), internal: internal, config: config}
	e.topics.serial++
	e.topics.byID = append(e.topics.byID, t)
	e.topics.byName[name] = t.id
	ev := protocol.Event{Kind: protocol.KindTopicCreated, Session: from, Topic: t.id, Aux: int64(partitions), Bytes: []byte(name)}
	if e.topics.asked {
		ev.Epoch, t.told = 1, e.k.Now.Plus(autoCreateMs)
	}
	e.k.Emit(ev)
	for i := range placed {
		e.growTopic(t, int32(i)+1, 0, placed[i])
	}
	e.growTopic(t, partitions, int(min(max(factor, 1), int64(len(e.cluster.brokers)))), nil)
	for i := 0; t.id == 1 && i < len(e.cluster.brokers); i++ {
		e.watchLogsOf(e.cluster.brokers[i].id)
	}
	return t
}

// growTopic adds partitions until the topic has the given total. Each new partition gets the given replicas. If
// that list is nil, the replicas are placed automatically, with the given replication factor.
func (e *Engine) growTopic(t *topic, partitions int32, factor int, replicas []int32) {
	for int32(len(t.partitions)) < partitions {
		p := &partition{topic: t, index: protocol.Partition(len(t.partitions)), home: protocol.FirstBroker}
		t.partitions = append(t.partitions, p)
		switch {
		case replicas != nil:
			e.assignReplicas(p, append(replicas[:0:0], replicas...))
		case len(e.cluster.brokers) > 1 || !e.cluster.brokers[0].isUp():
			e.assignReplicas(p, e.placeReplicas(t.id, p.index, factor))
		}
		e.applyLeaderDefaults(p)
	}
}

// watchLogsOf sets the retention timers and the log cleaner timer of a broker, if the cluster ever had a topic.
func (e *Engine) watchLogsOf(broker int32) {
	if len(e.topics.byID) > 1 {
		e.startRetention(broker)
		e.watchCleaner(broker)
	}
}

// The delay of the first retention check, and the interval of the size checks, in milliseconds. Both apply only
// with Config.Live.
const (
	firstRetentionMs = 30_000 // Kafka's log.initial.task.delay.ms
	sizeRetentionMs  = 10_000
)

// startRetention sets the retention timers of a broker that has started.
func (e *Engine) startRetention(broker int32) {
	first := e.ms(config.LogRetentionCheckMs)
	if e.live {
		first = min(first, firstRetentionMs)
		e.watchRetention(broker, timerSizeRetention, sizeRetentionMs)
	}
	e.watchRetention(broker, timerLogRetention, first)
}

func (e *Engine) watchRetention(broker int32, kind kernel.TimerKind, after protocol.Time) {
	e.k.Timers.Set(kernel.Timer{At: e.k.Now.Plus(after), Kind: kind, Owner: uint32(broker), Epoch: e.brokerAt(broker).epoch})
}

// watchCleaner sets the timer for the next round of a broker's log cleaner. Any earlier cleaner timer becomes
// stale, because a change of settings restarts the cleaner (LogCleaner.reconfigure).
func (e *Engine) watchCleaner(broker int32) {
	backoff, _ := e.settings.At(broker, config.LogCleanerBackoffMs)
	b := e.brokerAt(broker)
	b.cleanings++
	e.k.Timers.Set(kernel.Timer{At: e.k.Now.Plus(protocol.Time(max(minCleanerBackoffMs, backoff))), Kind: timerLogCleaner, Owner: uint32(broker), Epoch: b.cleanings})
}
