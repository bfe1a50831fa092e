package client_test

import (
	"fmt"
	"reflect"
	"slices"
	"strconv"
	"strings"
	"testing"

	"partita/engine/client"
	"partita/engine/cluster"
	"partita/engine/kafka/batch"
	"partita/engine/kafka/protocol"
	"partita/engine/room/codec"
)

// world runs a cluster and its clients in virtual time. Requests and replies are copied, as if sent through a
// socket, and each is delayed by latency.
type world struct {
	t       testing.TB
	e       *cluster.Engine
	now     protocol.Time
	latency protocol.Time
	seen    func(broker int32, cmd protocol.Command)
	flights []flight // messages in flight, ordered by arrival time and then by send order
	members []*member
	topics  map[string]protocol.TopicID
	lose    func(m *member, cmd protocol.Command) (request, reply bool)

	calls      int
	rebalances int            // number of KindGeneration events
	anyValue   bool           // skip the check that each record's value equals its offset
	removed    []string       // the reason for each removal of a member
	times      map[string]int // how often each record was processed
}

type flight struct {
	at      protocol.Time
	to      *member // the receiver of a reply; nil for a request
	session protocol.Session
	token   protocol.Token
	broker  int32
	cmd     protocol.Command
	reply   protocol.Reply
}

// copyCommand returns a command as the broker would receive it from a socket. It encodes and decodes a consumer's
// command, copies a Produce, and returns transaction commands unchanged.
func copyCommand(cmd protocol.Command) protocol.Command {
	switch c := cmd.(type) {
	case *protocol.Produce:
		copied := *c
		copied.Batch = slices.Clone(c.Batch)
		return &copied
	case *protocol.InitProducerID, *protocol.TxnOffsetCommit, *protocol.EndTxn:
		return cmd
	}
	got, err := codec.DecodeCommand(codec.AppendCommand(nil, cmd))
	if err != nil {
		panic(err)
	}
	return got
}

func copyReply(r *protocol.Reply) protocol.Reply {
	switch r.Body.(type) {
	case *protocol.InitProducerIDReply, *protocol.EndTxnReply:
		return *r
	}
	got, err := codec.DecodeReply(codec.AppendReply(nil, r))
	if err != nil {
		panic(err)
	}
	return got
}

// machine is the interface that Consumer and Producer share.
type machine interface {
	Tick(now protocol.Time)
	Reply(now protocol.Time, r *protocol.Reply)
	Deadline() (protocol.Time, bool)
	Requests() []client.Request
	Sent()
	Facts() []client.Fact
	ClearFacts()
}

// cloned returns a clone of a consumer or producer.
func cloned(m machine) machine {
	switch m := m.(type) {
	case *client.Consumer:
		return m.Clone()
	case *client.Producer:
		return m.Clone()
	}
	panic("no clone")
}

// member is one client process, most often a consumer.
type member struct {
	name    string
	c       *client.Consumer
	p       *client.Producer
	machine machine
	acked   map[string]int // a producer's number of acknowledged records, by partition
	session protocol.Session
	crashed bool
	frozen  bool
	facts   []string
	did     map[client.FactKind]int
	log     []string // the processed records, as topic-partition@offset
	values  []string // the values of the processed records
	lost    map[protocol.Token]bool
	view    client.ConsumerView
}

func newWorld(t testing.TB) *world {
	return &world{t: t, topics: map[string]protocol.TopicID{}, times: map[string]int{},
		e: cluster.New(cluster.Config{Seed: 1, Defaults: []protocol.ConfigEntry{{Name: "group.initial.rebalance.delay.ms", Value: "0"}}})}
}

// topic creates a topic.
func (w *world) topic(name string, partitions int32) {
	w.t.Helper()
	r := w.do(&protocol.CreateTopic{Name: name, Partitions: partitions, ReplicationFactor: -1})
	w.topics[name] = r.Body.(*protocol.CreateTopicReply).Topic
}

// do applies a command directly to the cluster and returns the reply. It fails the test on an error code.
func (w *world) do(cmd protocol.Command) protocol.Reply {
	w.t.Helper()
	w.e.Apply(w.now, 1, 999, cmd)
	var answer protocol.Reply
	for _, r := range w.e.Ready().Replies {
		if r.To == 1 {
			answer = r
		}
	}
	w.handle()
	if answer.Code != protocol.None {
		w.t.Fatalf("%T failed with %v", cmd, answer.Code)
	}
	return answer
}

// produce writes a batch of n records to a partition. Each record's value is its offset.
func (w *world) produce(topic string, p protocol.Partition, n int) {
	w.t.Helper()
	view, _ := w.e.Partition(w.topics[topic], p)
	var b batch.Builder
	b.Reset(nil)
	for i := range n {
		b.Add(int64(w.now), []byte("k"), strconv.AppendInt(nil, int64(view.LogEnd)+int64(i), 10), nil)
	}
	w.do(&protocol.Produce{Topic: w.topics[topic], Partition: p, Acks: -1, Batch: b.Finish()})
}

// settings returns the consumer config that most tests use, changed by the given name=value pairs.
func settings(pairs ...string) client.ConsumerConfig {
	cfg := client.DefaultConsumerConfig()
	cfg.GroupID, cfg.Topics, cfg.AutoOffsetReset = "g", []string{"orders"}, "earliest"
	for _, pair := range pairs {
		name, value, _ := strings.Cut(pair, "=")
		if name == "topics" {
			cfg.Topics = strings.Split(value, ",")
		} else if err := cfg.Set(name, value); err != nil {
			panic(err)
		}
	}
	return cfg
}

// start starts a consumer process with the given name=value settings.
func (w *world) start(name string, pairs ...string) *member {
	cfg := settings(pairs...)
	cfg.ClientID = name
	c := client.NewConsumer(cfg)
	m := w.join(name, c)
	m.c = c
	return m
}

// join adds a consumer or producer to the world.
func (w *world) join(name string, machine machine) *member {
	m := &member{name: name, machine: machine, session: protocol.Session(10 + len(w.members)),
		did: map[client.FactKind]int{}, lost: map[protocol.Token]bool{}, acked: map[string]int{}}
	w.members = append(w.members, m)
	w.collectOutput(m)
	return m
}

// startProducer starts a producer process.
func (w *world) startProducer(name string, pairs ...string) *member {
	cfg := client.DefaultProducerConfig()
	cfg.ClientID = name
	for _, pair := range pairs {
		key, value, _ := strings.Cut(pair, "=")
		if err := cfg.Set(key, value); err != nil {
			panic(err)
		}
	}
	p := client.NewProducer(cfg, 1)
	m := w.join(name, p)
	m.p = p
	return m
}

func (w *world) crash(m *member) {
	m.crashed = true
	w.disconnectSession(m.session)
}

func (w *world) disconnectSession(session protocol.Session) {
	w.e.Apply(w.now, session, 0, &protocol.Disconnect{})
	w.handle()
}

// collectOutput records a client's facts and sends its pending requests.
func (w *world) collectOutput(m *member) {
	for _, f := range m.machine.Facts() {
		m.did[f.Kind]++
		tp := protocol.TopicPartition{Topic: f.Topic, Partition: f.Partition}.String()
		switch f.Kind {
		case client.FactProcessed:
			record := tp + "@" + strconv.Itoa(int(f.Offset))
			m.values = append(m.values, string(f.Value))
			if !w.anyValue && f.Value != nil && string(f.Value) != strconv.Itoa(int(f.Offset)) {
				w.t.Errorf("%s: record %s has the value %q, want its offset", m.name, record, f.Value)
			}
			w.times[record]++
			m.log = append(m.log, record)
		case client.FactSent:
			m.acked[tp] += int(f.End - f.Offset)
		case client.FactPolled, client.FactCommitted:
		default:
			m.facts = append(m.facts, fmt.Sprintf("%d %s %v %s %d", f.At, factNames[f.Kind], f.Code, tp, f.Offset))
		}
	}
	m.machine.ClearFacts()
	for _, r := range m.machine.Requests() {
		loseRequest := false
		if w.lose != nil {
			loseRequest, m.lost[r.Token] = w.lose(m, r.Command)
		}
		if !loseRequest {
			w.addFlight(flight{at: w.now + w.latency, session: m.session, token: r.Token, broker: r.Broker, cmd: copyCommand(r.Command)})
		}
	}
	m.machine.Sent()
}

var factNames = map[client.FactKind]string{
	client.FactAssigned: "assigned", client.FactRevoked: "revoked", client.FactLost: "lost", client.FactCommitFailed: "commit failed",
	client.FactOffsetReset: "reset", client.FactPollTimeout: "poll timeout", client.FactJoined: "joined",
	client.FactRejoining: "rejoining", client.FactFatal: "fatal", client.FactAcknowledged: "acknowledged",
}

func (w *world) addFlight(f flight) {
	i := len(w.flights)
	for i > 0 && w.flights[i-1].at > f.at {
		i--
	}
	w.flights = slices.Insert(w.flights, i, f)
}

// handle records the cluster's events and puts its replies in flight.
func (w *world) handle() {
	ready := w.e.Ready()
	for i := range ready.Events {
		switch ev := &ready.Events[i]; ev.Kind {
		case protocol.KindGeneration:
			w.rebalances++
		case protocol.KindMemberRemoved:
			w.removed = append(w.removed, fmt.Sprint(ev.Aux))
		}
	}
	for i := range ready.Replies {
		r := &ready.Replies[i]
		for _, m := range w.members {
			if m.session == r.To && !m.crashed && !m.lost[r.Token] {
				w.addFlight(flight{at: w.now + w.latency, to: m, reply: copyReply(r)})
			}
		}
	}
	w.e.Advance()
}

// run advances virtual time to the given time and runs everything that is due on the way.
func (w *world) run(to protocol.Time) {
	w.t.Helper()
	for steps := 0; ; steps++ {
		if steps > 3_000_000 {
			w.t.Fatalf("virtual time is stuck at %d after 3 million steps", w.now)
		}
		at, m := w.next()
		if at > to {
			break
		}
		w.now = max(w.now, at)
		switch {
		case m != nil:
			w.call(m, func(c machine) { c.Tick(w.now) })
		case len(w.flights) > 0 && w.flights[0].at <= at:
			w.deliverFlight()
		default:
			w.e.Tick(w.now)
			w.handle()
		}
	}
	w.now = to
}

// next returns the time of the next simulation step. If that step is a Tick of a client, it also returns the
// client. At equal times the cluster goes first, then messages in flight, then clients.
func (w *world) next() (at protocol.Time, who *member) {
	at = 1 << 62
	if d, ok := w.e.Deadline(); ok {
		at = max(d, w.now)
	}
	if len(w.flights) > 0 && w.flights[0].at < at {
		at = w.flights[0].at
	}
	for _, m := range w.members {
		if d, ok := m.machine.Deadline(); ok && !m.crashed && !m.frozen && max(d, w.now) < at {
			at, who = max(d, w.now), m
		}
	}
	return at, who
}

func (w *world) deliverFlight() {
	f := w.flights[0]
	w.flights = slices.Delete(w.flights, 0, 1)
	if f.to == nil {
		cmd := f.cmd
		if w.seen != nil {
			w.seen(f.broker, cmd)
		}
		w.e.ApplyTo(w.now, f.broker, f.session, f.token, cmd)
		w.handle()
		return
	}
	if f.to.crashed {
		return
	}
	if f.to.frozen {
		w.t.Fatal("a frozen member received a reply, which this test world does not support")
	}
	r := f.reply
	w.call(f.to, func(c machine) { c.Reply(w.now, &r) })
}

// call applies the function do to a client. On every fifth call it first applies the function to a clone, and
// checks that both have the same requests and events afterwards.
func (w *world) call(m *member, do func(c machine)) {
	w.calls++
	if w.calls%5 == 0 {
		clone := cloned(m.machine)
		do(clone)
		do(m.machine)
		if !reflect.DeepEqual(clone.Requests(), m.machine.Requests()) || !reflect.DeepEqual(clone.Facts(), m.machine.Facts()) {
			w.t.Errorf("at %d ms, %s and its clone have different requests or facts; requests of each:\n%+v\n%+v", w.now, m.name, m.machine.Requests(), clone.Requests())
		}
	} else {
		do(m.machine)
	}
	w.collectOutput(m)
}

// see returns the member's current view.
func (m *member) see() *client.ConsumerView {
	m.c.View(&m.view)
	return &m.view
}

// owns returns the member's assigned partitions as text, such as "orders-0 orders-1".
func (m *member) owns() string {
	var list []string
	for _, p := range m.see().Partitions {
		list = append(list, protocol.TopicPartition{Topic: p.Topic, Partition: p.Partition}.String())
	}
	return strings.Join(list, " ")
}

// wantPartitionCounts checks how many partitions each running consumer owns, and that every partition has exactly
// one owner.
func (w *world) wantPartitionCounts(total int, want ...int) {
	w.t.Helper()
	var got []int
	owners := map[string]string{}
	for _, m := range w.members {
		if m.c == nil {
			continue
		}
		v := m.see()
		if m.crashed || v.State == client.Closed || v.State == client.Failed || v.State == client.Fenced {
			continue
		}
		if v.State != client.Stable {
			w.t.Errorf("%s is in state %d at %d ms, want Stable", m.name, v.State, w.now)
		}
		got = append(got, len(v.Partitions))
		for _, tp := range strings.Fields(m.owns()) {
			if other := owners[tp]; other != "" {
				w.t.Errorf("%s is assigned to both %s and %s", tp, other, m.name)
			}
			owners[tp] = m.name
		}
	}
	slices.Sort(got)
	slices.Sort(want)
	if !slices.Equal(got, want) || len(owners) != total {
		w.t.Errorf("at %d ms: got %d assigned partitions with counts %v per member, want %d with counts %v", w.now, len(owners), got, total, want)
	}
}

// group returns the coordinator's description of a group.
func (w *world) group(name string) protocol.DescribedGroup {
	r := w.do(&protocol.DescribeGroups{Groups: []string{name}})
	return r.Body.(*protocol.DescribeGroupsReply).Groups[0]
}

// committedAt returns the offset that group "g" has committed for a partition.
func (w *world) committedAt(topic string, p protocol.Partition) protocol.Offset {
	r := w.do(&protocol.OffsetFetch{Group: "g", Partitions: []protocol.TopicPartition{{Topic: topic, Partition: p}}})
	return r.Body.(*protocol.OffsetFetchReply).Offsets[0].Offset
}

// count checks how many of a partition's first n records were never processed, and how many were processed more
// than once.
func (w *world) count(topic string, p protocol.Partition, n, never, again int) {
	w.t.Helper()
	gotNever, gotAgain := 0, 0
	for o := range n {
		switch times := w.times[fmt.Sprintf("%s-%d@%d", topic, p, o)]; {
		case times == 0:
			gotNever++
		case times > 1:
			gotAgain++
		}
	}
	if gotNever != never || gotAgain != again {
		w.t.Errorf("of %d records of %s-%d, %d were never processed and %d more than once; want %d and %d", n, topic, p, gotNever, gotAgain, never, again)
	}
}

// has checks that the member's recorded events contain the given text.
func (m *member) has(t testing.TB, text string) {
	t.Helper()
	if !strings.Contains(strings.Join(m.facts, "\n"), text) {
		t.Errorf("%s has no fact that contains %q; its facts:\n%s", m.name, text, strings.Join(m.facts, "\n"))
	}
}
