package group

import (
	"math"
	"slices"

	"partita/engine/kafka/batch"
	"partita/engine/kafka/commitlog"
	"partita/engine/kafka/config"
	"partita/engine/kafka/protocol"
)

// fakeCluster is a Cluster without brokers. Each partition is one log, and a record is replicated as soon as it is
// appended, unless the test sets the field lagging. Every request is allowed, and no quota applies.
type fakeCluster struct {
	co      *Coordinator
	topics  []*fakeTopic // indexed by topic id; the entry of a deleted topic is nil
	version uint64

	lagging     bool          // high watermarks move only in replicate
	writes      []*Write      // the writes that wait for replicate
	appendError protocol.Code // the result of every Append, if it is not None
}

type fakeTopic struct {
	name       string
	config     config.Topic
	partitions []*fakePartition
}

type fakePartition struct {
	commitlog.Log
	producers commitlog.Producers
	hw        protocol.Offset
	epoch     int32
}

func (f *fakeCluster) Topic(name string) Topic {
	id := slices.IndexFunc(f.topics, func(t *fakeTopic) bool { return t != nil && t.name == name })
	return f.TopicByID(protocol.TopicID(max(id, 0)))
}

func (f *fakeCluster) TopicByID(id protocol.TopicID) Topic {
	if int(id) >= len(f.topics) || f.topics[id] == nil {
		return Topic{}
	}
	return Topic{ID: id, Name: f.topics[id].name, Partitions: protocol.Partition(len(f.topics[id].partitions))}
}

func (f *fakeCluster) MetadataVersion() uint64       { return f.version }
func (f *fakeCluster) NextTopicID() protocol.TopicID { return protocol.TopicID(len(f.topics)) }

func (f *fakeCluster) CreateTopic(c *protocol.CreateTopic, _ protocol.Session) (protocol.Code, string) {
	defaults := f.co.settings.TopicDefaults()
	cfg, wrong := defaults.With(c.Config, defaults)
	if wrong != "" {
		return protocol.InvalidConfig, wrong
	}
	f.topics = append(f.topics, &fakeTopic{name: c.Name, config: cfg})
	f.grow(c.Name, max(1, c.Partitions))
	return protocol.None, ""
}

func (f *fakeCluster) grow(name string, count int32) {
	for t := f.topics[f.Topic(name).ID]; len(t.partitions) < int(count); f.version++ {
		t.partitions = append(t.partitions, &fakePartition{})
	}
}

func (f *fakeCluster) RefuseShareState() bool { return false }

func (f *fakeCluster) CreateInternalTopic(name string) protocol.TopicID {
	f.CreateTopic(&protocol.CreateTopic{Name: name}, 0)
	return f.Topic(name).ID
}

func (f *fakeCluster) partition(id PartitionID) *fakePartition {
	if !f.TopicByID(id.Topic()).has(id.Index()) {
		return nil
	}
	return f.topics[id.Topic()].partitions[id.Index()]
}

func (f *fakeCluster) Partition(id PartitionID) Partition {
	p := f.partition(id)
	if p == nil {
		return Partition{}
	}
	return Partition{ID: id, Log: &p.Log, Producers: &p.producers, Config: &f.topics[id.Topic()].config, HighWatermark: p.hw,
		LeaderEpoch: p.epoch, Leader: protocol.FirstBroker, Leading: true, Serving: true, Confirmed: true}
}

func (f *fakeCluster) Append(from protocol.Session, id PartitionID, bytes []byte, h *batch.Header) (protocol.Offset, protocol.Code) {
	if f.appendError != protocol.None {
		return -1, f.appendError
	}
	p := f.partition(id)
	base := p.End
	stored, _, _ := p.Append(bytes, h, p.epoch, &f.topics[id.Topic()].config, int64(f.co.k.Wall()), false, nil)
	if h.ProducerID >= 0 {
		p.producers.Update(h, stored, base, -1)
	}
	f.co.k.Emit(protocol.Event{Kind: protocol.KindAppended, Session: from, Topic: id.Topic(), Bytes: stored})
	if !f.lagging {
		p.hw = p.End
		f.co.WakeShareFetches(id.Topic(), id.Index())
	}
	return base, protocol.None
}

func (f *fakeCluster) AwaitReplication(_ PartitionID, w *Write) {
	if f.lagging {
		f.writes = append(f.writes, w)
	} else {
		f.co.FinishWrite(w, protocol.None)
	}
}

// replicate moves the high watermark of a partition to its end, and ends the lag.
func (f *fakeCluster) replicate(id PartitionID) {
	writes := f.writes
	f.lagging, f.writes, f.partition(id).hw = false, nil, f.partition(id).End
	for _, w := range writes {
		f.co.FinishWrite(w, protocol.None)
	}
	f.co.HighWatermarkMoved(id)
}

// elect gives a partition of an internal topic a new leader, which has only the replicated records.
func (f *fakeCluster) elect(id PartitionID) {
	p := f.partition(id)
	f.lagging, f.writes = false, nil
	f.co.Unload(id, protocol.NotCoordinator)
	replicated := commitlog.Log{Start: p.Start}
	replicated.AppendRange(&p.Log, p.Start, p.hw)
	p.Log = replicated
	p.epoch++
	f.co.Load(id)
}

func (f *fakeCluster) CheckLeader(_ int32, id PartitionID) protocol.Code {
	if f.partition(id) == nil {
		return protocol.UnknownTopicOrPartition
	}
	return protocol.None
}

func (f *fakeCluster) Fetch(_ int32, part protocol.FetchPart, _, _ bool) (read protocol.FetchedPart) {
	if p := f.partition(PartitionIDOf(part.Topic, part.Partition)); part.Offset < p.hw {
		read.Records, _ = p.Read(part.Offset, p.hw, int64(part.MaxBytes))
	}
	return read
}

func (f *fakeCluster) Produce(id PartitionID, bytes []byte) protocol.Code {
	h, _ := batch.Parse(bytes)
	_, code := f.Append(0, id, bytes, &h)
	return code
}

func (f *fakeCluster) DeleteRecords(id PartitionID, before protocol.Offset) {
	f.partition(id).Start = before
}

func (f *fakeCluster) SendReply(_ int32, r protocol.Reply) { *f.co.k.NextReply() = r }

func (*fakeCluster) Authorize(protocol.Session, string, string, string, bool) protocol.Code {
	return protocol.None
}
func (*fakeCluster) AddPartitionToTxn(protocol.Request, PartitionID, *Producer) protocol.Code {
	return protocol.None
}
func (*fakeCluster) CheckCoordinator(int32, string) protocol.Code { return protocol.None }
func (*fakeCluster) Watch(PartitionID, int32)                     {}
func (*fakeCluster) FetchLimits(_ protocol.Request, minBytes, maxBytes int32) (int32, int32) {
	return minBytes, maxBytes
}
func (*fakeCluster) AdmitFetch(protocol.Request) (int64, int32)              { return math.MaxInt32, 0 }
func (*fakeCluster) RecordFetch(protocol.Request, *protocol.ShareFetchReply) {}
func (*fakeCluster) CanReach(_, _ int32) bool                                { return true }
func (*fakeCluster) IsPaused(int32) bool                                     { return false }
