package frame

import (
	"partita/engine/base/lists"
	"partita/engine/client"
	"partita/engine/cluster"
	"partita/engine/explain/diagnosis"
	"partita/engine/group"
	"partita/engine/kafka/protocol"
	"partita/engine/sim"
	"partita/engine/sim/history"
	"partita/engine/sim/picture"
	"partita/engine/sim/rebalance"
)

// Builder builds the frames of one world. It stores the event sentences (notes). It also caches the decoded record
// cells, so that the cost of a frame does not depend on the length of the logs.
type Builder struct {
	// IgnoresSent is true while records that are sent by hand are an author's, and not the viewer's own.
	IgnoresSent bool

	// Open decompresses record batches, or returns them unchanged if it cannot. If Open is nil, compressed records
	// are shown as gaps.
	Open func(batches []byte) []byte

	world *sim.World
	tapes []tape
	notes []Note
	noted int64

	view     client.ConsumerView
	members  []group.MemberView
	offsets  []protocol.FetchedOffset
	groups   []group.View
	brokers  []cluster.BrokerView
	replicas []cluster.ReplicaView
	reading  []reading
	working  []working
	topics   []rankedTopic      // in the order of Frame.Topics
	ranks    map[string]int     // see emptyRanks
	topicAt  []protocol.TopicID // the id of each topic in Frame.Topics
	groupAt  []protocol.GroupID // the id of each group in Frame.Groups

	observer diagnosis.Observer
	cluster  *diagnosis.Cluster // the cluster state that is diagnosed for the current frame
	report   diagnosis.Report

	sentRecord []sentRecord  // the newest records that a user sent
	begun      protocol.Time // the time of the last ShowWelcome call
	seen       int64         // sequence number of the last history event before the ShowWelcome call
	theirs     int64         // sequence number of the last history event in a lesson's setup
	asks       protocol.Time // when the lesson's setup ended and its question began
}

// Tabs gives a Builder information about external clients that are browser tabs.
type Tabs interface {
	// Tab returns a tab's name. It returns false if the session is not a tab or has ended.
	Tab(s protocol.Session) (name string, ok bool)
	// Muted reports whether a presenter has forbidden the tab's user to send records.
	Muted(s protocol.Session) bool
	// TabPosition returns a tab's position in a partition, or -1 if it is not known.
	TabPosition(s protocol.Session, topic protocol.TopicID, p protocol.Partition) protocol.Offset
}

// Viewport selects the part of a world that a frame shows.
type Viewport struct {
	Cells int    // maximum number of record cells per log; a frame has at most 64
	Topic string // the only topic to show; empty: all topics that are not internal
	Tabs  Tabs   // nil if no client is a browser tab
}

// NewBuilder returns a Builder for a world.
func NewBuilder(w *sim.World) *Builder { return &Builder{world: w} }

// Clear drops the cached record cells and forgets which records users have sent. Call it after the world was
// cleared.
func (b *Builder) Clear() { b.tapes, b.sentRecord = b.tapes[:0], b.sentRecord[:0] }

// ClearNotes drops all event sentences (notes). The numbering of new notes does not restart.
func (b *Builder) ClearNotes() { b.notes = nil }

// Kept is the part of a Builder's state that cannot be derived from the world: the newest event sentences (notes)
// and the records that users sent. A timeline stores a Kept with each snapshot of the world.
type Kept struct {
	notes      []Note
	noted      int64
	sentRecord []sentRecord
}

// Snapshot returns a copy of the Builder's own state, for Restore.
func (b *Builder) Snapshot() Kept {
	return Kept{append(b.notes[:0:0], b.notes...), b.noted, append(b.sentRecord[:0:0], b.sentRecord...)}
}

// Restore resets the Builder to a snapshot. The caller must restore the world to the same point.
func (b *Builder) Restore(k Kept) {
	b.Clear()
	b.notes, b.noted = append(b.notes[:0], k.notes...), k.noted
	b.sentRecord = append(b.sentRecord[:0], k.sentRecord...)
}

// Note adds an event sentence (a note) to all later frames. The returned pointer is valid until the next call.
func (b *Builder) Note(at protocol.Time, tone history.Tone, text string) *Note {
	if len(b.notes) == MaxNotes {
		b.notes = append(b.notes[:0], b.notes[1:]...)
	}
	b.noted++
	b.notes = append(b.notes, Note{Seq: b.noted, At: int64(at), Tone: tone, Text: text})
	return &b.notes[len(b.notes)-1]
}

// Build fills f. The slices in f are valid until the next Build. The caller must set Room, Live, Paused, Speed,
// Viewers and Tabs.
func (b *Builder) Build(f *Frame, v Viewport) {
	w := b.world
	f.Time, f.Picture = int64(w.Now()), w.Picture
	b.cluster = b.observer.Observe(w)
	b.cluster.Live = f.Live
	b.report = diagnosis.Diagnose(b.cluster)
	b.buildBrokers(f)
	b.buildTopics(f, v)
	b.buildProducers(f)
	b.buildChoices(f)
	more := b.buildGroups(f, v)
	b.buildFlights(f)
	b.addReplicaFlights(f)
	b.buildShares(f)
	b.buildMisprocessed(f)
	b.buildViolations(f)
	b.buildLedger(f)
	f.Fit(more)
	f.AddColors(w.Ledger.GroupHistory)
	f.SanitizeNames()
	f.Notes, f.LastNote = b.notes, b.noted
	b.buildTerminals(f)
	b.buildAnswers(f)
	b.buildTroubles(f)
	b.buildHeadline(f)
	if f.Goals = f.Goals[:0]; len(b.world.Goals.List) > 0 {
		b.buildGoals(f)
	}
	f.Metrics, f.Well = f.Metrics[:0], int64(w.Goals.RecoveredSince())
	for _, m := range w.Metrics.List {
		f.Metrics = append(f.Metrics, Metric{m.Name, m.Of, m.Rate, m.Values})
	}
}

func (b *Builder) buildGoals(f *Frame) {
	list := b.world.Goals.List
	for i := range list {
		f.Goals = append(f.Goals, Goal{list[i].Says, int64(list[i].Reached), b.world.Goals.MissingFor(&list[i])})
	}
}

func (b *Builder) buildTopics(f *Frame, v Viewport) {
	e := b.world.Engine()
	f.Topics, f.Logs, b.topicAt = f.Topics[:0], f.Logs[:0], b.topicAt[:0]
	f.Partitions = 0
	for _, t := range b.orderTopics(f, v) {
		b.replicas = e.Replicas(t.ID, 0, b.replicas[:0])
		topic := Topic{ID: t.ID, Compacted: t.Compacted, Name: t.Name, Partitions: t.Partitions, Records: t.records, Replicas: int32(len(b.replicas)), MinISR: int32(t.MinISR)}
		topic.InView = v.Topic == t.Name || v.Topic == "" && (len(f.Logs) == 0 || len(f.Logs)+int(t.Partitions) <= MaxLogs)
		for p := protocol.Partition(0); topic.InView && int32(p) < t.Partitions && len(f.Logs) < MaxLogs; p++ {
			part, _ := e.Partition(t.ID, p)
			b.addLog(f, t.ID, p, &part, min(v.Cells, tapeCells))
			if (t.Compacted || f.Picture.Shown.Has(picture.Segments)) && len(f.Logs) <= rebalance.MaxRows {
				bases := e.Segments(t.ID, p)
				f.Logs[len(f.Logs)-1].Segments = bases[max(0, len(bases)-tapeCells):]
			}
		}
		f.Topics, f.Partitions = append(f.Topics, topic), f.Partitions+t.Partitions
		b.topicAt = append(b.topicAt, t.ID)
	}
}

func (b *Builder) addLog(f *Frame, id protocol.TopicID, p protocol.Partition, part *cluster.PartitionView, cells int) {
	f.Logs = extend(f.Logs)
	s := &f.Logs[len(f.Logs)-1]
	first := max(part.LogStart, part.LogEnd-protocol.Offset(cells))
	*s = Log{
		Topic: uint16(len(f.Topics)), Partition: uint16(p), Leader: part.Leader, LeaderEpoch: part.LeaderEpoch, Led: b.formerLeader(id, p),
		LogStart: int64(part.LogStart), HW: int64(part.HighWatermark), LSO: int64(part.LastStable),
		LEO: int64(part.LogEnd), First: int64(first), Cells: s.Cells[:0], Cleaned: int64(part.Cleaned),
		Replicas: s.Replicas[:0], Ranges: s.Ranges[:0],
	}
	b.buildReplicas(s, id, p)
	b.addRanges(s, id, p)
	t := b.tapeOf(id, p)
	t.update(b.world.Engine(), part, first, b.readable)
	for _, c := range t.done {
		if c.end > first {
			s.Ranges = append(s.Ranges, Range{Kind: RangeCommitted, First: int64(c.first), End: int64(c.end), Member: -1})
		}
	}
	for o := first; o < part.LogEnd; o++ {
		s.Cells = append(s.Cells, t.at(o))
	}
}

// extend grows a slice by one element. If capacity is left, the element keeps its old contents, so that its slices
// can be reused.
func extend[T any](list []T) []T {
	if len(list) < cap(list) {
		return list[:len(list)+1]
	}
	var zero T
	return append(list, zero)
}

func (b *Builder) topicIndex(name string, f *Frame) int {
	return lists.Index(len(f.Topics), func(i int) bool { return f.Topics[i].Name == name })
}

// logIndex returns the index of a partition in f.Logs, or -1 if the partition is not in view.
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
