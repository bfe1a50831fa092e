package cluster

import (
	"fmt"
	"maps"
	"reflect"
	"slices"
	"strconv"
	"strings"
	"testing"

	"partita/engine/base/regex"
	"partita/engine/group"
	"partita/engine/kafka/assignor"
	"partita/engine/kafka/batch"
	"partita/engine/kafka/protocol"
)

// mixer turns fuzz input bytes into commands of every kind. Most commands are valid, because the mixer looks up
// the current ids and epochs in the engine.
type mixer struct {
	t           *testing.T
	e           *Engine
	in          []byte
	now         protocol.Time
	tok         protocol.Token
	asked       map[protocol.Token]string  // the names of the commands that wait for a reply
	drawn       map[string]int             // optional: the number of commands sent, by kind
	done        map[string]int             // optional: the number of successful commands, by kind
	bodies      map[[2]string]reflect.Type // optional: the reply body types, keyed by command name and body name
	given       []string                   // the newest member ids that JoinGroup replies have given out
	shareEpochs map[string]int32           // the next share session epoch of each member
	last        []string                   // the most recent commands, printed when a check fails
}

// mixerConfig returns the cluster configuration that the first four input bytes select.
func mixerConfig(in []byte) Config {
	b := append(slices.Clone(in[:min(4, len(in))]), 0, 0, 0, 0)
	cfg := Config{Regex: regex.Matcher, Seed: uint64(b[3]), Brokers: []int{1, 2, 3, 3, 4}[b[0]%5], LatencyMs: int64(b[1]%4) * 7, Racks: []string{"a", "b"}}
	if b[1] >= 192 {
		cfg.Controllers = 3
	}
	factor := strconv.Itoa(min(cfg.Brokers, int(b[2]%3)+1))
	for _, s := range [...]string{"offsets.topic.num.partitions=2", "transaction.state.log.num.partitions=2", "share.coordinator.state.topic.num.partitions=2",
		"offsets.topic.replication.factor=" + factor, "transaction.state.log.replication.factor=" + factor, "share.coordinator.state.topic.replication.factor=" + factor,
		"group.max.size=4", "group.consumer.max.size=4", "log.retention.check.interval.ms=20000", "group.initial.rebalance.delay.ms=500",
		"transactional.id.expiration.ms=400000", "transaction.remove.expired.transaction.cleanup.interval.ms=60000",
		"producer.id.expiration.ms=200000", "producer.id.expiration.check.interval.ms=20000",
		"replica.selector.class=org.apache.kafka.common.replica.RackAwareReplicaSelector"} {
		name, value, _ := strings.Cut(s, "=")
		cfg.Defaults = append(cfg.Defaults, protocol.ConfigEntry{Name: name, Value: value})
	}
	return cfg
}

func newMixer(t *testing.T, in []byte) *mixer {
	m := &mixer{t: t, in: in, asked: map[protocol.Token]string{}, e: New(mixerConfig(in))}
	m.in = in[min(4, len(in)):]
	return m
}

func (m *mixer) byte() int {
	if len(m.in) == 0 {
		return 0
	}
	b := m.in[0]
	m.in = m.in[1:]
	return int(b)
}

// pick returns one of the words, selected by the next input byte.
func (m *mixer) pick(words ...string) string { return words[m.byte()%len(words)] }

// begin creates the topic and the share group setting that most commands need.
func (m *mixer) begin() {
	m.do(0, &protocol.CreateTopic{Name: "orders", Partitions: 2, ReplicationFactor: int16(min(3, len(m.e.cluster.brokers))),
		Config: []protocol.ConfigEntry{{Name: "internal.segment.bytes", Value: "400"}}})
	m.do(0, &protocol.AlterGroupConfig{Group: "s", Entries: []protocol.ConfigEntry{{Name: "share.auto.offset.reset", Value: "earliest"}}})
}

// run executes steps until the input is used up or the given number of steps is reached.
func (m *mixer) run(steps int) {
	for ; steps > 0 && len(m.in) > 0; steps-- {
		m.step()
	}
}

func (m *mixer) step() {
	switch b := m.byte(); {
	case b < 30:
		m.tick(m.now + protocol.Time(m.byte()*m.byte()/10))
	case b < 60:
		if at, ok := m.e.Deadline(); ok {
			m.tick(max(m.now, at))
		}
	case b < 64:
		m.healAll()
	default:
		one := mixerKinds[m.byte()%len(mixerKinds)]
		to := int32(0)
		if b := m.byte(); b%4 == 0 {
			to = m.broker()
		} else if p := m.partition(); p != nil && b%4 == 1 {
			to = p.leader()
		}
		m.do(max(to, 0), one.draw(m))
	}
}

// healAll clears all faults of brokers and links. It sends the commands as the cluster itself, so that ACLs cannot
// deny them.
func (m *mixer) healAll() {
	m.applyAsCluster(&protocol.HealLink{})
	for i := range m.e.cluster.brokers {
		m.applyAsCluster(&protocol.ResumeBroker{Broker: m.e.cluster.brokers[i].id})
	}
	m.tick(m.now + 5_000) // let controlled shutdowns finish
	for i := range m.e.cluster.brokers {
		m.applyAsCluster(&protocol.FillDisk{Broker: m.e.cluster.brokers[i].id})
		m.applyAsCluster(&protocol.StartBroker{Broker: m.e.cluster.brokers[i].id})
		m.applyAsCluster(&protocol.SlowBroker{Broker: m.e.cluster.brokers[i].id, DelayMs: 0})
	}
	m.tick(m.now + 20_000)
}

func (m *mixer) applyAsCluster(cmd protocol.Command) {
	m.e.Apply(m.now, 0, 0, cmd)
	m.after()
}

func (m *mixer) tick(to protocol.Time) {
	m.now = to
	m.e.Tick(to)
	m.after()
}

func (m *mixer) do(to int32, cmd protocol.Command) {
	m.tok++
	if p, ok := cmd.(*protocol.Produce); !ok || p.Acks != 0 {
		m.asked[m.tok] = typeName(cmd)
	}
	if m.drawn != nil {
		m.drawn[typeName(cmd)]++
	}
	m.e.Tick(m.now) // fire the due timers first, so that they are checked separately
	m.after()
	m.last = append(m.last[max(0, len(m.last)-20):], fmt.Sprintf("%d: to %d %s %+v", m.now, to, typeName(cmd), cmd))
	from := protocol.Session(1 + int(m.tok)%3)
	m.e.ApplyTo(m.now, to, from, m.tok, cmd)
	if _, ok := cmd.(*protocol.Disconnect); ok {
		clear(m.asked) // the requests of a disconnected session get no replies
	}
	m.after()
}

// after consumes the engine's replies, and checks the invariants and the memory accounting.
func (m *mixer) after() {
	for _, r := range m.e.Ready().Replies {
		if kind := m.asked[r.Token]; m.done != nil && r.Code == protocol.None {
			m.done[kind]++
		}
		if m.bodies != nil && r.Body != nil && m.asked[r.Token] != "" {
			m.bodies[[2]string{m.asked[r.Token], typeName(r.Body)}] = reflect.TypeOf(r.Body).Elem()
		}
		if joined, ok := r.Body.(*protocol.JoinGroupReply); ok && r.Code == protocol.MemberIDRequired {
			m.given = append(slices.Clone(m.given[max(0, len(m.given)-8):]), joined.Member)
		}
		if r.Code == protocol.ShareSessionNotFound || r.Code == protocol.InvalidShareSessionEpoch {
			clear(m.shareEpochs)
		}
		delete(m.asked, r.Token)
	}
	m.e.Advance()
	err := m.e.Check()
	if was, now := m.e.k.Memory, m.e.MeasureMemory(plenty); err == nil && was.Max > 0 && now > was.Held+was.Since+unannounced {
		err = fmt.Errorf("%d bytes have come since %d were counted, and %d were announced", now-was.Held, was.Held, was.Since)
	}
	if err != nil {
		m.t.Fatalf("a check failed at time %d: %v. The last commands were:\n%s", m.now, err, strings.Join(m.last, "\n"))
	}
}

// The constant plenty is a memory limit that no test reaches. The constant unannounced is the tolerance, in bytes,
// for the engine's estimate of its growth.
const plenty, unannounced = 1 << 50, 100

// copy returns a mixer that sends the same remaining commands to engine e.
func (m *mixer) copy(e *Engine) *mixer {
	c := *m
	c.e, c.asked, c.shareEpochs = e, maps.Clone(m.asked), maps.Clone(m.shareEpochs)
	return &c
}

func (m *mixer) broker() int32 {
	return protocol.FirstBroker + int32(m.byte()%len(m.e.cluster.brokers))
}

func (m *mixer) topic() string { return m.pick("orders", "orders", "other", "none") }

func (m *mixer) tp() protocol.TopicPartition {
	return protocol.TopicPartition{Topic: m.topic(), Partition: protocol.Partition(m.byte() % 3)}
}

// partition returns partition 0 or 1 of the topic orders, or nil if it does not exist.
func (m *mixer) partition() *partition {
	tp := protocol.TopicPartition{Topic: "orders", Partition: protocol.Partition(m.byte() % 2)}
	return m.e.partitionNamed(tp.Topic, tp.Partition)
}

func (m *mixer) id(topic string) protocol.TopicID { return m.e.topics.byName[topic] }

func (m *mixer) replicas() []int32 {
	return m.e.placeReplicas(protocol.TopicID(m.byte()+1), 0, 1+m.byte()%len(m.e.cluster.brokers))
}

// producer returns a transactional id and its current state. Sometimes it returns a stale epoch.
func (m *mixer) producer() (name string, x txn) {
	name = m.pick("ta", "tb")
	x.producer, x.epoch = -1, -1
	if there := m.e.txnNamed(name); there != nil {
		x = *there
	}
	if m.byte() > 240 {
		x.epoch--
	}
	return name, x
}

func (m *mixer) produce() protocol.Command {
	c := &protocol.Produce{Topic: m.id(m.topic()), Partition: protocol.Partition(m.byte() % 2), Acks: int16(m.byte()%3 - 1), TimeoutMs: int32(m.byte() * 20),
		Version: int16(m.byte() % 2 * 3)}
	kind, key := m.byte(), []byte{byte('a' + m.byte()%5)}
	var b batch.Builder
	b.Reset(nil)
	if kind%3 > 0 {
		c.Version = 0
		id, epoch := int64(kind%4+900), int16(0)
		if kind%3 == 2 {
			name, x := m.producer()
			c.TransactionalID, id, epoch = name, x.producer, x.epoch
			b.Header.Attributes |= batch.Transactional
		}
		b.Header.ProducerID, b.Header.ProducerEpoch, b.Header.BaseSequence = id, epoch, 0
		if p := m.e.partitionAt(c.Topic, c.Partition); p != nil {
			if one := p.producers.Lookup(id); one != nil && one.Epoch == epoch {
				b.Header.BaseSequence = batch.AddSequence(one.LastSequence(), 1)
			}
		}
	}
	for i := range 1 + kind%3 {
		value := []byte("value " + strconv.Itoa(m.byte()))
		if kind > 200 {
			value = nil
		}
		b.Add(int64(m.now)+int64(i), key, value, nil)
	}
	c.Batch = b.Finish()
	return c
}

func (m *mixer) offsets() (list []protocol.CommitOffset) {
	for range m.byte() % 3 {
		tp := m.tp()
		o := protocol.CommitOffset{Topic: tp.Topic, Partition: tp.Partition, LeaderEpoch: -1}
		if p := m.e.partitionNamed(tp.Topic, tp.Partition); p != nil {
			o.Offset = min(p.highWatermark(), protocol.Offset(m.byte()))
		}
		list = append(list, o)
	}
	return list
}

// member returns a random member of a group, which can be pending. Sometimes it returns an empty member id, as a new
// client would send.
func (m *mixer) member(name string) (id, instance string, generation int32) {
	g, _ := m.e.Group(name)
	members := m.e.Members(g.ID, nil)
	for _, id := range m.given {
		if known, _ := m.e.MemberIDsOf(name, id, ""); known != "" {
			members = append(members, group.MemberView{Name: id})
		}
	}
	if len(members) == 0 || m.byte()%8 == 0 {
		return "", "", -1
	}
	one := members[m.byte()%len(members)]
	if g.Kind != protocol.GroupClassic {
		return one.Name, one.Instance, one.Epoch
	}
	return one.Name, one.Instance, g.Generation
}

func (m *mixer) topics() []string {
	return [][]string{{"orders"}, {"orders", "other"}, {"other"}, {}}[m.byte()%4]
}

func (m *mixer) join() protocol.Command {
	c := &protocol.JoinGroup{Group: m.pick("g", "h", "k"), ClientID: "c", ProtocolType: "consumer", SessionTimeoutMs: int32(6000 + m.byte()*100),
		RebalanceTimeoutMs: int32(m.byte() * 100), Version: int16(m.byte() % 2 * 3)}
	c.Member, c.Instance, _ = m.member(c.Group)
	if c.Member == "" && m.byte()%3 == 0 {
		c.Instance = m.pick("one", "two")
	}
	s := assignor.Subscription{Topics: m.topics(), Generation: -1}
	c.Protocols = []protocol.JoinProtocol{{Name: "range", Metadata: s.Append(nil, 1)}}
	return c
}

func (m *mixer) sync() protocol.Command {
	c := &protocol.SyncGroup{Group: m.pick("g", "h", "k")}
	c.Member, c.Instance, c.Generation = m.member(c.Group)
	g, _ := m.e.Group(c.Group)
	if g.Kind != protocol.GroupClassic {
		return c
	}
	for i, one := range m.e.Members(g.ID, nil) { // assign one partition to each member
		if one.ID == g.Leader && m.byte()%2 == 0 {
			c.Member, c.Instance = one.Name, one.Instance
		}
		a := assignor.Assignment{Partitions: []assignor.TopicPartitions{{Topic: "orders", Partitions: []int32{int32(i)}}}}
		c.Assignments = append(c.Assignments, protocol.MemberAssignment{Member: one.Name, Bytes: a.Append(nil, 1)})
	}
	return c
}

// beat returns the member id, epoch and owned partitions for a heartbeat to a consumer or share group. Sometimes
// the epoch is wrong or means that the member leaves.
func (m *mixer) beat(groupName string) (name string, epoch int32, owned []protocol.OwnedTopic) {
	name = m.pick("a", "b", "c")
	members := m.e.Members(m.e.GroupID(groupName), nil)
	i := slices.IndexFunc(members, func(one group.MemberView) bool { return one.Name == name })
	if i < 0 {
		return name, 0, nil
	}
	switch b := m.byte(); {
	case b < 10:
		return name, -1, nil
	case b < 20:
		return name, -2, nil
	case b < 30:
		return name, int32(b) - 25, nil
	}
	assignment, _ := assignor.ParseAssignment(members[i].Assignment)
	return name, members[i].Epoch, ownedTopics(numbered(m.e, assignment.Partitions))
}

func (m *mixer) consumerBeat() protocol.Command {
	c := &protocol.ConsumerGroupHeartbeat{Group: m.pick("k", "g"), RebalanceTimeoutMs: -1}
	name, epoch, owned := m.beat(c.Group)
	c.Member, c.Epoch = name, epoch
	switch b := m.byte(); {
	case epoch == 0:
		c.RebalanceTimeoutMs, c.Subscribed, c.Topics, c.Owns = int32(b*100), true, m.topics(), true
	case b%4 == 0:
		c.Subscribed, c.Topics = true, m.topics()
	default:
		c.Owns, c.Owned = b%2 == 0, owned
	}
	if c.Member == "c" {
		c.Instance = "static"
	}
	return c
}

func (m *mixer) shareBeat() protocol.Command {
	c := &protocol.ShareGroupHeartbeat{Group: "s"}
	c.Member, c.Epoch, _ = m.beat("s")
	if c.Epoch == 0 || m.byte()%4 == 0 {
		c.Topics = m.topics()
	}
	return c
}

// typeName returns the name of the type that v points to.
func typeName(v any) string { return reflect.TypeOf(v).Elem().Name() }

// shareSession returns a member and the next epoch of its share session. The epoch is 0 if the member must open a
// session. Sometimes it is -1, which closes the session.
func (m *mixer) shareSession(opens bool) (member string, epoch int32) {
	if m.shareEpochs == nil {
		m.shareEpochs = map[string]int32{}
	}
	member = m.pick("a", "b", "c")
	if open := slices.Sorted(maps.Keys(m.shareEpochs)); len(open) > 0 && m.byte()%6 > 0 {
		member = open[m.byte()%len(open)]
	} else if members := m.e.Members(m.e.GroupID("s"), nil); len(members) > 0 && m.byte()%6 > 0 {
		member = members[m.byte()%len(members)].Name
	}
	if epoch = m.shareEpochs[member]; epoch > 0 && m.byte() < 15 {
		delete(m.shareEpochs, member)
		return member, -1
	}
	if epoch > 0 || opens {
		m.shareEpochs[member]++
	}
	return member, epoch
}

func (m *mixer) sharePart(acks bool) protocol.SharePart {
	part := protocol.SharePart{Topic: m.id("orders"), Partition: protocol.Partition(m.byte() % 2)}
	for _, sp := range m.e.SharePartitions(m.e.GroupID("s"), nil) {
		if !acks || sp.Topic != part.Topic || sp.Partition != part.Partition {
			continue
		}
		for _, run := range sp.Runs {
			for o := run.First; o < run.End && run.State == group.ShareAcquired && len(part.Acks) < 3; o++ {
				part.Acks = append(part.Acks, protocol.ShareAck{First: o, Last: o, Types: []protocol.AckType{protocol.AckType(m.byte()%3 + 1)}})
			}
		}
	}
	return part
}
