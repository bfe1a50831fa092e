package api

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"partita/engine/base/texts"
	"partita/engine/cluster"
	"partita/engine/explain/diagnosis"
	"partita/engine/group"
	"partita/engine/kafka/protocol"
	"partita/engine/sim"
	"partita/web/live/class"
)

// Room is the JSON view of a live room.
type Room struct {
	Code string `json:"code"`
	Time int64  `json:"time"` // the room's clock, in Unix milliseconds
	// Trouble says why the room does not run normally: its clock is behind, or its memory is full. It is omitted
	// if the room runs normally.
	Trouble string `json:"trouble,omitempty"`
	Diagnosis
	Topics map[string]Topic `json:"topics"`
	Groups map[string]Group `json:"groups"`
	// Class is the state of the room's current lesson. It has only the parts that the requester is allowed to see.
	// It is omitted if no lesson is running.
	Class *class.View `json:"class,omitempty"`
}

// Topics holds a room's topics by name, including the internal topics.
type Topics struct {
	Topics map[string]Topic `json:"topics"`
}

// Topic is the JSON view of a topic.
type Topic struct {
	Name       string      `json:"name"`
	Internal   bool        `json:"internal"`
	Partitions []Partition `json:"partitions"`
}

// Partition is the JSON view of one partition of a topic.
type Partition struct {
	Partition        int32 `json:"partition"`
	Leader           int32 `json:"leader"` // broker id
	LeaderEpoch      int32 `json:"leaderEpoch"`
	LogStartOffset   int64 `json:"logStartOffset"`
	HighWatermark    int64 `json:"highWatermark"`
	LastStableOffset int64 `json:"lastStableOffset"`
	EndOffset        int64 `json:"endOffset"`
	Bytes            int64 `json:"bytes"`
}

// Group is the JSON view of a consumer group. Partitions lists every partition that has an owner or a committed
// offset, sorted by topic and partition.
//
// Names chosen by clients appear in their display form (texts.Name), so very long names are shortened. The URL of a
// group accepts the shortened name.
type Group struct {
	Name         string     `json:"name"`
	State        string     `json:"state"`
	Generation   int32      `json:"generation"`
	ProtocolType string     `json:"protocolType"`
	Protocol     string     `json:"protocol"`
	Leader       *string    `json:"leader"` // member id of the group leader
	Members      []Member   `json:"members"`
	Partitions   []Standing `json:"partitions"`
	// Cut is true if Members and Partitions were left empty because the response would be too large. The group's
	// own URL returns them.
	Cut bool `json:"cut,omitempty"`
}

// Member is one member of a group. Members are listed in the order in which they joined.
type Member struct {
	ID         string           `json:"id"`
	ClientID   string           `json:"clientId"`
	InstanceID *string          `json:"instanceId"` // null for a dynamic member
	Host       string           `json:"host"`
	Assignment []TopicPartition `json:"assignment"`
}

// TopicPartition names one partition.
type TopicPartition struct {
	Topic     string `json:"topic"`
	Partition int32  `json:"partition"`
}

// Standing is a group's position in one partition: its committed offset, its lag and the owning member.
type Standing struct {
	TopicPartition
	CommittedOffset *int64  `json:"committedOffset"` // null if no offset is committed
	EndOffset       int64   `json:"endOffset"`       // the high watermark, which consumers see as the end
	Lag             int64   `json:"lag"`             // see cluster.PartitionView.Lag
	Owner           *string `json:"owner"`           // member id; null if the partition is not assigned
}

// viewRoom returns the JSON view of a room. Groups include their members and partitions until the limit of
// maxRows rows is reached. The second result is false if the room has more than maxRows groups.
func viewRoom(code string, w *sim.World) (view Room, whole bool) {
	e := w.Engine()
	view = Room{Code: code, Time: int64(w.Now()), Diagnosis: viewDiagnosis(diagnosis.Of(w)), Topics: viewTopics(e), Groups: map[string]Group{}}
	left := maxRows
	e.Groups(func(g group.View) bool {
		group := viewGroup(w, g, &left)
		view.Groups[group.Name] = group
		return len(view.Groups) <= maxRows
	})
	return view, len(view.Groups) <= maxRows
}

func viewTopics(e *cluster.Engine) map[string]Topic {
	topics := map[string]Topic{}
	e.Topics(func(t cluster.TopicView) bool {
		topic := Topic{Name: t.Name, Internal: t.Internal, Partitions: make([]Partition, t.Partitions)}
		for i := range topic.Partitions {
			p, _ := e.Partition(t.ID, protocol.Partition(i))
			topic.Partitions[i] = Partition{
				Partition: int32(i), Leader: p.Leader, LeaderEpoch: p.LeaderEpoch,
				LogStartOffset: int64(p.LogStart), HighWatermark: int64(p.HighWatermark),
				LastStableOffset: int64(p.LastStable), EndOffset: int64(p.LogEnd), Bytes: p.Bytes,
			}
		}
		topics[t.Name] = topic
		return true
	})
	return topics
}

// viewGroup returns a group as kafka-consumer-groups --describe shows it. During a rebalance, members still have
// their previous assignment, and a classic group has no assignor.
//
// It subtracts the group's rows from *left. If too few rows are left, it returns a view with Cut set.
func viewGroup(w *sim.World, g group.View, left *int) Group {
	view := briefGroup(w, g)
	owners := map[TopicPartition]string{}
	for _, m := range w.Engine().Members(g.ID, nil) {
		member := Member{ID: texts.Name(m.Name), ClientID: texts.Name(m.ClientID), InstanceID: optional(m.Instance), Host: m.Host, Assignment: []TopicPartition{}}
		for _, topic := range w.Ledger.Assigned(m.Assignment) {
			if *left -= len(topic.Partitions); *left < 0 {
				return cutGroup(w, g)
			}
			for _, p := range topic.Partitions {
				at := TopicPartition{topic.Topic, p}
				member.Assignment = append(member.Assignment, at)
				owners[at] = m.Name
			}
		}
		if *left--; *left < 0 {
			return cutGroup(w, g)
		}
		view.Members = append(view.Members, member)
	}
	view.Partitions = standings(w, g.ID, owners)
	if *left -= len(view.Partitions); *left < 0 {
		return cutGroup(w, g)
	}
	return view
}

func cutGroup(w *sim.World, g group.View) Group {
	view := briefGroup(w, g)
	view.Cut = true
	return view
}

// briefGroup returns the view of a group without its members and partitions.
func briefGroup(w *sim.World, g group.View) Group {
	view := Group{
		Name: texts.Name(g.Name), State: g.State.String(), Generation: g.Generation, ProtocolType: texts.Name(g.ProtocolType),
		Members: []Member{}, Partitions: []Standing{},
	}
	if g.State == protocol.GroupStable || g.Kind != protocol.GroupClassic {
		view.Protocol = texts.Name(g.Protocol)
	}
	if g.Leader != 0 {
		view.Leader = optional(w.Engine().MemberName(g.Leader))
	}
	return view
}

// standings returns the group's position in each partition that has an owner or a committed offset. It skips
// partitions of deleted topics.
func standings(w *sim.World, g protocol.GroupID, owners map[TopicPartition]string) []Standing {
	e := w.Engine()
	committed := map[TopicPartition]int64{}
	for _, o := range e.Offsets(g, nil) {
		committed[TopicPartition{o.Topic, int32(o.Partition)}] = int64(o.Offset)
	}
	all := slices.Collect(maps.Keys(owners))
	for at := range committed {
		if _, owned := owners[at]; !owned {
			all = append(all, at)
		}
	}
	slices.SortFunc(all, func(a, b TopicPartition) int {
		return cmp.Or(strings.Compare(a.Topic, b.Topic), cmp.Compare(a.Partition, b.Partition))
	})
	list := []Standing{}
	for _, at := range all {
		topic, _ := e.Topic(at.Topic)
		p, ok := e.Partition(topic.ID, protocol.Partition(at.Partition))
		if !ok {
			continue
		}
		s := Standing{TopicPartition: at, EndOffset: int64(p.HighWatermark), Owner: optional(owners[at])}
		from := protocol.Offset(-1)
		if offset, ok := committed[at]; ok {
			s.CommittedOffset, from = &offset, protocol.Offset(offset)
		}
		s.Lag = w.Ledger.Lag(w.Ledger.GroupName(g), topic.ID, protocol.Partition(at.Partition), from)
		list = append(list, s)
	}
	return list
}

// optional returns a pointer to the display form of name, or nil (JSON null) if name is empty.
func optional(name string) *string {
	if name == "" {
		return nil
	}
	name = texts.Name(name)
	return &name
}
