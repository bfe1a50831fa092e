package watch

import (
	"cmp"
	"slices"
	"strconv"
	"strings"
	"time"

	"partita/engine/protocol"
	"partita/engine/sim"
	"partita/engine/trouble"
	"partita/web/remote"
)

// Bounds of what is in view of one viewer: the stage draws no more, and nobody can read more.
const (
	partitionsMost = 64
	cellsMost      = 256
	groupsMost     = 8
	membersMost    = 100 // of a group; the others are counted
)

// picture is the cluster as one look found it. It does not change afterwards.
type picture struct {
	at         time.Time // when it was finished
	listed     time.Time // when all topics were last asked for
	lived      []int32   // the brokers that lived then
	tried      time.Time // when one tried in vain to make a newer one; zero: it is the newest
	brokers    []remote.Broker
	silent     []int32   // brokers that are there by the others' word, and do not answer
	slow       []int32   // brokers that take long for each answer
	headless   bool      // no controller answers
	ruled      time.Time // when that was last so
	controller int32
	topics     []remote.Topic      // all that this user may see, by name
	known      []string            // names of all groups
	reads      map[string][]string // the topics that each of them reads or has read
	places     map[protocol.TopicPartition]*place
	groups     map[string]*group // that read something in view
	blind      bool              // there may be groups that this user does not see
	hidden     []string          // what this user may not see, for people
	trouble    string            // why the cluster could not be asked; the rest is older then
	unread     error             // why an answer could not be read lately: it was false, or Partita panicked

	moving map[protocol.TopicPartition]remote.Moving // reassignments under way
	least  map[string]int                            // min.insync.replicas of topics that lack replicas
	stuck  []stuck                                   // groups in a rebalance, the longest first
	behind []trouble.Trouble                         // groups that records wait for, by name
	since  [kinds]began                              // of each kind of trouble with brokers and partitions

	troubles []trouble.Trouble // what is wrong, the gravest first
	hurt     outside           // brokers and partitions, also those that are trouble only if it lasts

	unheard map[string]bool // groups whose coordinator does not answer, by the names that people read
	hour    Hour            // what happened lately
}

// time is until when something is known, if only that nobody answers.
func (p *picture) time() time.Time {
	if p.tried.IsZero() {
		return p.at
	}
	return p.tried
}

// place is where the log of a partition in view stands; remote.Unknown for what is not known.
type place struct {
	start, stable, high int64
	stands              []stand         // of the high watermark, the newest last
	ends                map[int32]int64 // of each replica's own log, by broker
	open                []remote.Open
	tape                tape // of records, if they are read
}

// stand is an offset and when a broker told it.
type stand struct {
	at     time.Time
	offset int64
}

// standsMost is how many are remembered: more than lie between two looks at a group.
const standsMost = 16

// when gives the high watermark at a time, or the first that is known after it: remote.Unknown for none.
// A group's offsets and a log's end come from different brokers at different moments, and a lag is only
// true of one moment.
func (to *place) when(at time.Time) int64 {
	high := int64(remote.Unknown)
	for i := range to.stands {
		if i == 0 || !to.stands[i].at.After(at) {
			high = to.stands[i].offset
		}
	}
	return high
}

// group is a group, and where it stands.
type group struct {
	remote.Group
	committed map[protocol.TopicPartition]int64
	asked     time.Time                         // when the coordinator was asked for these
	eras      []era                             // who owned what, oldest first
	settled   map[protocol.TopicPartition]owner // after its last rebalance
}

// era is a time in which each partition had one owner.
type era struct {
	epoch  int32     // of the group; below 0 one that counts down, since nobody tells it
	at     time.Time // when it was first seen
	owners map[protocol.TopicPartition]owner
}

// topic finds a topic by name; nil when there is none.
func (p *picture) topic(name string) *remote.Topic {
	i, ok := slices.BinarySearchFunc(p.topics, name, func(t remote.Topic, name string) int { return cmp.Compare(t.Name, name) })
	if !ok {
		return nil
	}
	return &p.topics[i]
}

// groupWish begins the wish for what a group reads; no topic's name has a space.
const groupWish = "group "

// brokerWish begins the wish for what a broker has replicas of.
const brokerWish = "broker "

// subject gives the topics that a viewer sees: the one that is asked for, those that a group reads
// ("group billing"), those of which a broker has replicas ("broker 3"), or without a wish the first that somebody reads.
func (p *picture) subject(wish string) (topics []string) {
	if name, ok := strings.CutPrefix(wish, groupWish); ok {
		return p.fitting(p.reads[name])
	}
	if text, ok := strings.CutPrefix(wish, brokerWish); ok {
		id, _ := strconv.Atoi(text)
		return p.fitting(p.on(int32(id)))
	}
	if p.topic(wish) != nil {
		return p.fitting([]string{wish})
	}
	for _, name := range p.known {
		if list := p.fitting(p.reads[name]); len(list) > 0 {
			return list
		}
	}
	for i := range p.topics {
		if !p.topics[i].Internal && len(p.topics[i].Partitions) > 0 {
			return []string{p.topics[i].Name}
		}
	}
	return nil
}

// on names the topics of which a broker has replicas, Kafka's own last.
func (p *picture) on(broker int32) (names []string) {
	var own []string
	for i := range p.topics {
		t := &p.topics[i]
		switch has := slices.ContainsFunc(t.Partitions, func(part remote.Partition) bool { return slices.Contains(part.Replicas, broker) }); {
		case has && t.Internal:
			own = append(own, t.Name)
		case has:
			names = append(names, t.Name)
		}
	}
	return append(names, own...)
}

// view gives the topics that somebody sees.
func (p *picture) view(wishes []string) (view []string) {
	for _, wish := range wishes {
		for _, name := range p.subject(wish) {
			if !slices.Contains(view, name) {
				view = append(view, name)
			}
		}
	}
	return view
}

// fitting leaves out topics that are gone, and those that have no room on the stage beside others.
func (p *picture) fitting(names []string) (list []string) {
	room := partitionsMost
	for _, name := range names {
		t := p.topic(name)
		if t == nil || len(t.Partitions) == 0 || len(list) > 0 && len(t.Partitions) > room {
			continue
		}
		list, room = append(list, name), room-len(t.Partitions)
	}
	return list
}

// parts lists the partitions of topics, of each as many as a stage has.
func (p *picture) parts(topics []string) (list []protocol.TopicPartition) {
	for _, name := range topics {
		if t := p.topic(name); t != nil {
			for i := range min(len(t.Partitions), partitionsMost) {
				list = append(list, protocol.TopicPartition{Topic: name, Partition: protocol.Partition(i)})
			}
		}
	}
	return list
}

// owner is a member that has a partition.
type owner struct{ id, name string }

// owners says who has which partition now.
func owners(g *remote.Group) map[protocol.TopicPartition]owner {
	all := map[protocol.TopicPartition]owner{}
	for i := range g.Members {
		m := &g.Members[i]
		for _, at := range m.Now {
			all[at] = owner{m.ID, nameOf(g, i)}
		}
	}
	return all
}

// nameOf is what a member is called: its client id, and where others of the group have the same,
// the end of its member id.
func nameOf(g *remote.Group, i int) string {
	m := &g.Members[i]
	name := strings.TrimSuffix(m.Client, remote.SeatMark)
	for j := range g.Members {
		if j != i && g.Members[j].Client == m.Client {
			name += "…" + m.ID[max(0, len(m.ID)-4):]
			break
		}
	}
	return sim.Name(name)
}
