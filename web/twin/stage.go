package twin

import (
	"math"
	"slices"
	"strconv"
	"strings"

	"partita/engine/diagnosis"
	"partita/engine/protocol"
	"partita/engine/setting"
	"partita/engine/sim"
)

// This file writes the script that causes a real cluster's trouble in a simulation.

const (
	// rateMost is the highest total rate of a twin, in records per second. In the twin of a busier cluster, one
	// record stands for several.
	rateMost = 40
	// assumedRate is the rate of a topic whose rate is not known, in records per second of the twin.
	assumedRate = 1
	// keysMost is the approximate number of keys of one producer. The keys divide a topic's rate among its partitions.
	keysMost = 240
	// settleMostS is how many seconds a twin may run until it has the replicas and the trouble of the real cluster.
	settleMostS = 90
	// lineWorkMost limits the work of one script line, because unusual broker settings can make time expensive.
	lineWorkMost = 500_000
)

// stage is a twin that is being built.
type stage struct {
	*cut
	details
	w         *writer
	scale     int64              // one record of the twin stands for this many real records
	producers map[string]string  // the topic of each producer
	consumers map[string]*reader // the consumers, by name
	unknown   []string           // phrases: the facts that the twin had to assume
	shortened []string           // phrases: how the twin was made smaller
	guessed   bool               // a rate is assumed, so no count of records holds for the real cluster
	partial   bool               // the twin has only a part of the lag
	hung      bool               // a consumer hangs
}

// newStage writes and runs the script of a twin.
func newStage(c *cut, d details) (*stage, error) {
	s := &stage{cut: c, details: d, w: newWriter(c.picture(&d)), producers: map[string]string{}, consumers: map[string]*reader{}}
	s.w.run.MaxWork = lineWorkMost
	s.completeRates()
	s.chooseScale()
	if s.config == nil {
		s.assume(sim.Say("the settings of the brokers, which this user is not allowed to read"))
	}
	s.w.writeCluster()
	s.w.writeTopics()
	s.writeProducers()
	for _, g := range s.groups {
		s.writeGroup(g)
	}
	s.w.writeLine("advance 12s") // the groups form and commit
	s.writeCoordinators()
	if !s.isAboutBrokers() {
		if err := s.prepareGroupFault(); err != nil {
			return nil, err
		}
	}
	s.writeBrokerFaults()
	if !s.isAboutBrokers() {
		s.finishGroupFault()
	}
	if s.w.refusal != nil {
		return nil, sim.Refusal(sim.Say("Partita could not build a twin of this cluster: {0}", s.w.refusal.Error()))
	}
	return s, nil
}

// picture returns the selected brokers and topics in the form that the writer needs.
func (c *cut) picture(d *details) *picture {
	p := &picture{at: c.now().UTC(), servers: d.server, config: d.config}
	for _, id := range c.brokers {
		b := protocol.BrokerMetadata{ID: id}
		for _, live := range c.Brokers {
			if live.ID == id {
				b.Rack = live.Rack
			}
		}
		p.brokers = append(p.brokers, b)
	}
	for _, name := range c.topics {
		topic := seenTopic{name: name, config: d.topicConfig[name]}
		for _, one := range c.partsOf(name) {
			topic.partitions = append(topic.partitions, seenPartition{replicas: one.leaderFirst()})
		}
		p.topics = append(p.topics, topic)
	}
	return p
}

// leaderFirst returns the replicas in an order that makes the real leader the first leader in the twin.
func (p *part) leaderFirst() []int32 {
	list := slices.Clone(p.meta.Replicas)
	if i := slices.Index(list, p.meta.Leader); i > 0 {
		list = slices.Insert(slices.Delete(list, i, i+1), 0, p.meta.Leader)
	}
	return list
}

// assume adds a phrase to the list of facts that the twin cannot know.
func (s *stage) assume(phrase string) {
	if !slices.Contains(s.unknown, phrase) {
		s.unknown = append(s.unknown, phrase)
	}
}

// completeRates gives each partition that could not be measured the average rate of its topic's other partitions.
func (s *stage) completeRates() {
	for _, topic := range s.topics {
		parts := s.partsOf(topic)
		measured := slices.DeleteFunc(slices.Clone(parts), func(p *part) bool { return p.rate < 0 })
		for _, p := range parts {
			if p.rate < 0 && len(measured) > 0 {
				p.rate = sumRates(measured) / float64(len(measured))
			}
		}
		if s.topicConfig[topic] == nil {
			s.assume(sim.Say("the settings of {0}, which this user is not allowed to read", topic))
		}
	}
}

// sumRates returns the total of the known rates, in real records per second.
func sumRates(parts []*part) (rate float64) {
	for _, p := range parts {
		rate += max(0, p.rate)
	}
	return rate
}

// chooseScale sets the number of real records that one record of the twin stands for.
func (s *stage) chooseScale() {
	rate := sumRates(s.parts)
	scale := rate / rateMost
	if !s.isAboutBrokers() { // scale a large lag down too, as long as a record a second is left
		scale = max(scale, min(float64(s.backlog())/backlogMost, math.Floor(rate)))
	}
	s.scale = max(1, int64(math.Ceil(scale)))
}

// writeProducers adds a producer for each topic that gets records. If no topic does, each topic gets a producer, so
// that a trial shows whether writes succeed.
func (s *stage) writeProducers() {
	idle := sumRates(s.parts) == 0
	for _, topic := range s.topics {
		parts := s.partsOf(topic)
		rate := sumRates(parts) / float64(s.scale)
		if parts[0].rate < 0 || idle && s.isAboutBrokers() {
			rate, s.guessed = assumedRate, true
			s.assume(sim.Say("how many records {0} would get: the twin writes one a second", topic))
		}
		if rate > 0 {
			name := s.w.uniqueName("to-" + topic)
			s.producers[name] = topic
			s.w.writeLine("producer add", name, "topic="+topic, "acks=all", rateSetting(rate), "keys="+weightedKeys(parts))
		}
	}
	if s.isAboutBrokers() {
		s.assume(sim.Say("the settings of your producers: the twin uses acks=all and gives up after 2 min"))
	}
}

func rateSetting(perSecond float64) string {
	return "rate=" + strconv.FormatFloat(max(perSecond, 0.001), 'f', 3, 64) + "/s"
}

// weightedKeys returns a list of keys in which each partition of a topic has a share that matches its rate.
func weightedKeys(parts []*part) string {
	total := sumRates(parts)
	var keys []string
	for i, p := range parts {
		share := 1 / float64(len(parts))
		if total > 0 {
			share = p.rate / total
		}
		keys = append(keys, keysFor(i, len(parts), int(math.Ceil(share*keysMost)))...)
	}
	return strings.Join(keys, ",")
}

// keysFor returns n keys that Kafka's default partitioner sends to one partition of a topic.
func keysFor(partition, partitions, n int) (keys []string) {
	for i := 0; len(keys) < n; i++ {
		if key := "k" + strconv.Itoa(i); int(protocol.PartitionForKey([]byte(key), int32(partitions))) == partition {
			keys = append(keys, key)
		}
	}
	return keys
}

// writeCoordinators gives each group's partition of __consumer_offsets its real replicas and leader.
func (s *stage) writeCoordinators() {
	offsets, exists := s.w.run.World.Engine().Topic(protocol.OffsetsTopic)
	if !exists {
		return
	}
	for _, c := range s.topicConfig[protocol.OffsetsTopic] {
		if c.Name == "min.insync.replicas" && c.Source != setting.DefaultConfig {
			s.w.writeLine("topic config", protocol.OffsetsTopic, formatSetting(c.Name, c.Value))
		}
	}
	for i, p := range s.coordinators {
		if p == nil {
			continue
		}
		p.inTwin = protocol.TopicPartition{Topic: p.Topic, Partition: protocol.Partition(protocol.CoordinatorPartition(s.groups[i].Name, offsets.Partitions))}
		var ids []string
		for _, id := range p.leaderFirst() {
			ids = append(ids, s.twinID(id))
		}
		s.w.writeLine("reassign", p.inTwin.String(), strings.Join(ids, ","))
		s.w.writeLine("advance 2s")
	}
	s.w.writeLine("elect preferred")
	s.w.writeLine("advance 4s")
}

func (s *stage) twinID(broker int32) string { return strconv.Itoa(int(s.w.ids[broker])) }

// writeBrokerFaults crashes, freezes and slows down the brokers that are faulty in the real cluster.
func (s *stage) writeBrokerFaults() {
	var down []diagnosis.Broker
	for _, id := range s.brokers {
		if b := s.broker(id); b.State == diagnosis.BrokerDown {
			down = append(down, b)
		}
	}
	slices.SortStableFunc(down, func(a, b diagnosis.Broker) int { return int(a.Since.At - b.Since.At) })
	for _, b := range down {
		s.w.writeLine("broker crash", s.twinID(b.ID))
		s.advanceUntil(func() bool { return !s.isInAnyISR(s.w.ids[b.ID]) })
		s.assume(sim.Say("why broker {0} is down: a crashed, a frozen and a cut-off broker look the same", strconv.Itoa(int(b.ID))))
	}
	for _, id := range s.brokers {
		switch b := s.broker(id); {
		case b.State == diagnosis.BrokerSilent:
			s.w.writeLine("broker pause", s.twinID(id))
			s.assume(sim.Say("why broker {0} does not answer: it is frozen in the twin", strconv.Itoa(int(id))))
		case b.DelayMs > 0:
			s.w.writeLine("broker slow", s.twinID(id), strconv.FormatInt(b.DelayMs, 10)+"ms")
			s.assume(sim.Say("why broker {0} is slow: it stays slow in the twin, also after a restart", strconv.Itoa(int(id))))
		}
	}
	s.w.writeLine("advance 2s")
}

// isInAnyISR reports whether a broker of the twin still leads a selected partition or is in its ISR.
func (s *stage) isInAnyISR(id int32) bool {
	return slices.ContainsFunc(slices.Concat(s.parts, s.coordinators), func(p *part) bool {
		if p == nil {
			return false
		}
		leader, inSync := s.replicasInTwin(p)
		return leader >= 0 && slices.Contains(inSync, id)
	})
}

// replicasInTwin returns the leader and the ISR of a partition in the twin, as broker ids of the twin.
func (s *stage) replicasInTwin(p *part) (leader int32, inSync []int32) {
	e := s.w.run.World.Engine()
	topic, _ := e.Topic(p.Topic)
	view, _ := e.Partition(topic.ID, p.inTwin.Partition)
	for _, r := range e.Replicas(topic.ID, p.inTwin.Partition, nil) {
		if r.InSync {
			inSync = append(inSync, r.Broker)
		}
	}
	return view.Leader, inSync
}

// advanceUntil runs the twin until a condition holds, for at most settleMostS seconds.
func (s *stage) advanceUntil(holds func() bool) {
	for seconds := 0; seconds < settleMostS && !holds(); seconds += 2 {
		s.w.writeLine("advance 2s")
	}
}
