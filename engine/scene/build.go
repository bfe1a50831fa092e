package scene

import (
	"partita/engine"
	"partita/engine/client"
	"partita/engine/protocol"
	"partita/engine/sim"
	"partita/engine/trouble"
)

// Builder makes frames of one world. It remembers the cells that it has decoded and
// the notes, so that a frame costs little however long the logs are.
type Builder struct {
	// Open gives compressed record batches without their codec, or as they are; nil: they
	// stay closed, and their records are gaps.
	Open func(batches []byte) []byte

	world *sim.World
	tapes []tape
	notes []Note
	noted int64

	view     client.ConsumerView
	members  []engine.MemberView
	offsets  []protocol.FetchedOffset
	groups   []engine.GroupView
	brokers  []engine.BrokerView
	replicas []engine.ReplicaView
	reading  []reading
	topicAt  []protocol.TopicID // by index into Frame.Topics
	groupAt  []protocol.GroupID // by index into Frame.Groups

	trouble trouble.Finder

	landed []landed      // records that a person sent
	begun  protocol.Time // when somebody began to look
	seen   int64         // Seq of what had happened until then
	theirs int64         // Seq of the last line that came from a lesson
	asks   protocol.Time // when that was: it asks what comes then
}

// Tabs tells a Builder about clients from outside that are browser tabs.
type Tabs interface {
	// Tab gives a tab's name; false when the session is no tab, or gone.
	Tab(s protocol.Session) (name string, ok bool)
	// Muted tells whether the records of the person there are refused.
	Muted(s protocol.Session) bool
	// TabPosition is where a tab stands in a partition, -1 if that is not known.
	TabPosition(s protocol.Session, topic protocol.TopicID, p protocol.Partition) protocol.Offset
}

// Viewport is what a viewer can see.
type Viewport struct {
	Cells int    // at most so many cells a log
	Topic string // its logs only; empty: every topic that is not internal
	Tabs  Tabs   // nil: there are none
}

// logsMost bounds the logs of one frame; topics that do not fit are left out of
// view, and the first one is cut.
const logsMost = 64

// NewBuilder makes a Builder for a world.
func NewBuilder(w *sim.World) *Builder { return &Builder{world: w} }

// Clear forgets what belonged to a world that was cleared.
func (b *Builder) Clear() { b.tapes, b.landed = b.tapes[:0], b.landed[:0] }

// Kept is what a Builder has that the world does not: the newest notes, and what it told
// of them. A timeline keeps
// it with each state of the world.
type Kept struct {
	notes  []Note
	noted  int64
	landed []landed
}

// Kept captures it.
func (b *Builder) Kept() Kept {
	return Kept{append(b.notes[:0:0], b.notes...), b.noted, append(b.landed[:0:0], b.landed...)}
}

// Restore takes back what was kept, for a world that was restored too.
func (b *Builder) Restore(k Kept) {
	b.Clear()
	b.notes, b.noted = append(b.notes[:0], k.notes...), k.noted
	b.landed = append(b.landed[:0], k.landed...)
}

// Note adds a sentence to the frames from now on. The result is lent.
func (b *Builder) Note(at protocol.Time, tone sim.Tone, text string) *Note {
	if len(b.notes) == NotesMost {
		b.notes = append(b.notes[:0], b.notes[1:]...)
	}
	b.noted++
	b.notes = append(b.notes, Note{Seq: b.noted, At: int64(at), Tone: tone, Text: text})
	return &b.notes[len(b.notes)-1]
}

// Build fills a frame; what it points to is lent until the next Build. Room, Live,
// Paused, Speed, Viewers and Tabs are the caller's.
func (b *Builder) Build(f *Frame, v Viewport) {
	w := b.world
	f.Time = int64(w.Now())
	b.buildBrokers(f)
	b.buildTopics(f, v)
	b.buildProducers(f)
	more := b.buildGroups(f, v)
	b.buildFlights(f)
	b.replicaFlights(f)
	b.buildShares(f)
	b.buildMisread(f)
	b.buildBreaches(f)
	b.buildLedger(f)
	b.buildExchanges(f)
	f.Fit(more)
	f.SanitizeNames()
	f.Notes, f.LastNote = b.notes, b.noted
	b.answers(f)
	b.key(f)
	b.headline(f, b.troubles(f))
	if f.Goals = f.Goals[:0]; len(b.world.Goals()) > 0 {
		b.goals(f)
	}
	f.Metrics, f.Well = f.Metrics[:0], int64(w.Well())
	for _, m := range w.Metrics() {
		f.Metrics = append(f.Metrics, Metric{m.Name, m.Of, m.Rate, m.Values})
	}
}

func (b *Builder) goals(f *Frame) {
	list := b.world.Goals()
	for i := range list {
		f.Goals = append(f.Goals, Goal{list[i].Says, int64(list[i].Reached), b.world.Lacks(&list[i])})
	}
}

func (b *Builder) buildTopics(f *Frame, v Viewport) {
	e := b.world.Engine()
	f.Topics, f.Logs, b.topicAt = f.Topics[:0], f.Logs[:0], b.topicAt[:0]
	e.Topics(func(t engine.TopicView) bool {
		if t.Internal && t.Name != v.Topic {
			return true
		}
		topic := Topic{Name: t.Name, Partitions: t.Partitions}
		b.replicas = e.Replicas(t.ID, 0, b.replicas[:0])
		topic.Replicas, topic.MinISR = int32(len(b.replicas)), int32(t.MinISR)
		topic.InView = v.Topic == "" && len(f.Logs)+int(t.Partitions) <= logsMost || v.Topic == t.Name ||
			v.Topic == "" && len(f.Logs) == 0
		for p := range protocol.Partition(t.Partitions) {
			part, _ := e.Partition(t.ID, p)
			topic.Records += int64(part.LogEnd - part.LogStart)
			if topic.InView && len(f.Logs) < logsMost {
				b.log(f, t.ID, p, &part, v.Cells)
			}
		}
		f.Topics = append(f.Topics, topic)
		b.topicAt = append(b.topicAt, t.ID)
		return true
	})
}

func (b *Builder) log(f *Frame, id protocol.TopicID, p protocol.Partition, part *engine.PartitionView, cells int) {
	f.Logs = extend(f.Logs)
	s := &f.Logs[len(f.Logs)-1]
	first := max(part.LogStart, part.LogEnd-protocol.Offset(cells))
	*s = Log{
		Topic: uint16(len(f.Topics)), Partition: uint16(p), Leader: part.Leader, LeaderEpoch: part.LeaderEpoch, Led: b.formerLeader(id, p),
		LogStart: int64(part.LogStart), HW: int64(part.HighWatermark), LSO: int64(part.LastStable),
		LEO: int64(part.LogEnd), First: int64(first), Cells: s.Cells[:0],
		Replicas: s.Replicas[:0], Ranges: s.Ranges[:0],
	}
	b.buildReplicas(s, id, p)
	b.ranges(s, id, p)
	t := b.tapeOf(id, p)
	t.follow(b.world.Engine(), part, first, b.Open)
	for _, c := range t.done {
		if c.end > first {
			s.Ranges = append(s.Ranges, Range{Kind: RangeCommitted, First: int64(c.first), End: int64(c.end), Member: -1})
		}
	}
	for o := first; o < part.LogEnd; o++ {
		s.Cells = append(s.Cells, t.at(o))
	}
}

// extend makes room for one more element and keeps what the element held before, so
// that its slices are used again.
func extend[T any](list []T) []T {
	if len(list) < cap(list) {
		return list[:len(list)+1]
	}
	var zero T
	return append(list, zero)
}

func (b *Builder) topicIndex(name string, f *Frame) int {
	for i := range f.Topics {
		if f.Topics[i].Name == name {
			return i
		}
	}
	return -1
}

// logIndex finds the log of a partition, -1 when it is not in view.
func (b *Builder) logIndex(f *Frame, topic int, p protocol.Partition) int {
	if topic < 0 || p < 0 || !f.Topics[topic].InView {
		return -1
	}
	for i := range f.Logs {
		if int(f.Logs[i].Topic) == topic {
			if i += int(p); i < len(f.Logs) && int(f.Logs[i].Topic) == topic {
				return i
			}
			return -1
		}
	}
	return -1
}
