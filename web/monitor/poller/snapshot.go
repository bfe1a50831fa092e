package poller

import (
	"cmp"
	"slices"
	"strconv"
	"strings"
	"time"

	"partita/engine/base/texts"
	"partita/engine/explain/diagnosis"
	"partita/engine/explain/frame"
	"partita/engine/kafka/protocol"
	"partita/engine/sim/rebalance"
	"partita/web/apps"
	"partita/web/monitor/client"
)

// Limits on the data that one viewer sees. The stage does not draw more, and more would be unreadable.
const (
	maxPartitions = frame.MaxLogs
	maxCells      = 256
	maxGroups     = 8
	maxMembers    = 100 // per group; further members are only counted
)

// snapshot is the state of the cluster that one poll found. It is immutable after the poll.
type snapshot struct {
	at         time.Time // when the poll finished
	listed     time.Time // when the metadata of all topics was last requested
	lived      []int32   // the live brokers in the last metadata response for all topics
	tried      time.Time // when a later poll last failed; zero if none has failed
	brokers    []protocol.BrokerMetadata
	silent     []int32                 // brokers that are in the metadata but do not respond
	slow       map[int32]time.Duration // the ping response time of each slow broker
	headless   bool                    // no controller responds
	controller int32
	topics     []client.Topic      // all topics that the Kafka user may see, sorted by name
	known      []string            // names of all groups
	reads      map[string][]string // for each group, the topics that it reads or has read
	places     map[protocol.TopicPartition]*logState
	groups     map[string]*group // the groups that read a topic that a viewer sees
	denied     []string          // the resources in view that the Kafka user is not allowed to see, as phrases
	trouble    string            // why the poll failed; if set, the other fields are from an earlier poll
	unread     error             // a recent error from an invalid response or a panic in Partita

	moving  map[protocol.TopicPartition]protocol.OngoingReassignment // reassignments in progress
	minISRs map[string]int                                           // min.insync.replicas of under-replicated topics

	hidden     client.Filtered         // the lists that Kafka may shorten for this user
	progress   []groupProgress         // all groups that are not ignored, sorted by name
	traffic    map[string]topicTraffic // by topic name; see measureTraffic
	surveyed   map[string]topicTraffic // like traffic, but from the same survey as the field progress
	troubled   []string                // the topics of the previous poll's most severe cause; see troubledTopics
	apps       *apps.Report
	appTopics  frame.Apps        // the applications when the poll chose the topics in view
	gaps       []gap             // the parts of the cluster that could not be read
	startTimes startTimes        // when each present state began
	facts      diagnosis.Cluster // the input of the diagnosis
	report     diagnosis.Report
	hour       Hour // the events of the last hour
}

// time returns the time of the latest poll, whether that poll succeeded or failed.
func (p *snapshot) time() time.Time {
	if p.tried.IsZero() {
		return p.at
	}
	return p.tried
}

// logState holds the offsets of a partition that a viewer sees. An unknown offset is client.Unknown.
type logState struct {
	start, stable, high int64
	stands              []offsetSample  // recent high watermarks, the newest last
	ends                map[int32]int64 // log end offset of each replica, by broker id
	open                []client.Open
	tape                tape // the newest records, if reading records is enabled
}

// offsetSample is an offset and the time at which a broker reported it.
type offsetSample struct {
	at     time.Time
	offset int64
}

// maxSamples is how many high watermark samples are kept per partition. It is more than the number of samples that
// are taken between two polls of the same group.
const maxSamples = 16

// highWatermarkAfter returns the first high watermark that was sampled at or after the given time. If all samples
// are older, it returns the newest. Without samples it returns client.Unknown.
//
// A lag needs a high watermark from just after the commit was read, as in kafka-consumer-groups. An older high
// watermark can be below the commit, and a much newer one makes the lag too large.
func (to *logState) highWatermarkAfter(at time.Time) int64 {
	high := int64(client.Unknown)
	for _, sample := range to.stands {
		if high = sample.offset; !sample.at.Before(at) {
			break
		}
	}
	return high
}

// group is a group's description, with its committed offsets and its assignment history.
type group struct {
	client.Group
	committed client.Commits
	asked     time.Time // when the committed offsets were received
	history   rebalance.History
	settled   map[protocol.TopicPartition]owner // the assignment after the last completed rebalance
}

// topic returns the topic with the given name, or nil if it does not exist.
func (p *snapshot) topic(name string) *client.Topic {
	i, ok := slices.BinarySearchFunc(p.topics, name, func(t client.Topic, name string) int { return cmp.Compare(t.Name, name) })
	if !ok {
		return nil
	}
	return &p.topics[i]
}

// groupWish is the prefix of a viewer's selection that means "the topics that this group reads". It cannot clash
// with a topic name, because topic names have no spaces.
const groupWish = "group "

// brokerWish is the prefix of a viewer's selection that means "the topics with replicas on this broker".
const brokerWish = "broker "

// selectedTopics returns the topics to show for a viewer's selection (wish):
//   - a topic name selects that topic
//   - "group billing" selects the topics that the group reads
//   - "broker 3" selects the topics with replicas on the broker
//   - anything else selects the topics of the most severe trouble, or else the topics with the most traffic
func (p *snapshot) selectedTopics(wish string) (topics []string) {
	if name, ok := strings.CutPrefix(wish, groupWish); ok {
		return p.topicsThatFit(p.byTraffic(p.reads[name]))
	}
	if text, ok := strings.CutPrefix(wish, brokerWish); ok {
		id, _ := strconv.Atoi(text)
		return p.topicsThatFit(p.topicsOnBroker(int32(id)))
	}
	if p.topic(wish) != nil {
		return p.topicsThatFit([]string{wish})
	}
	if topics = p.topicsThatFit(p.troubled); topics != nil {
		return topics
	}
	return p.busiestTopics()
}

// troubledTopics returns the topics that show the most severe cause, if that cause harms and lies in a group.
func (p *snapshot) troubledTopics() (names []string) {
	if len(p.report.Causes) == 0 {
		return nil
	}
	c := &p.report.Causes[0]
	if !c.Kind.Harms() || c.Kind < diagnosis.Disconnected || len(c.Groups) == 0 {
		return nil
	}
	for _, at := range c.Partitions {
		names = append(names, at.Topic)
	}
	if names = slices.Compact(names); names == nil {
		names = slices.Clone(p.reads[c.Groups[0]])
	}
	if c.Topic != "" {
		names = append(names, c.Topic)
	}
	return names
}

// topicsOnBroker returns the topics that have a replica on the broker, internal topics last.
func (p *snapshot) topicsOnBroker(broker int32) (names []string) {
	var own []string
	for i := range p.topics {
		t := &p.topics[i]
		switch has := slices.ContainsFunc(t.Partitions, func(part client.Partition) bool { return slices.Contains(part.Replicas, broker) }); {
		case has && t.Internal:
			own = append(own, t.Name)
		case has:
			names = append(names, t.Name)
		}
	}
	return append(names, own...)
}

// topicsInView returns the topics to show for all the given viewer selections, without duplicates.
func (p *snapshot) topicsInView(wishes []string) (topicsInView []string) {
	for _, wish := range wishes {
		for _, name := range p.selectedTopics(wish) {
			if !slices.Contains(topicsInView, name) {
				topicsInView = append(topicsInView, name)
			}
		}
	}
	return topicsInView
}

// topicsThatFit returns those of the named topics that exist and fit on the stage: at most maxPartitions
// partitions in total. The first existing topic is always included, whatever its size.
func (p *snapshot) topicsThatFit(names []string) (list []string) {
	room := maxPartitions
	for _, name := range names {
		t := p.topic(name)
		if t == nil || len(t.Partitions) == 0 || len(list) > 0 && len(t.Partitions) > room {
			continue
		}
		list, room = append(list, name), room-len(t.Partitions)
	}
	return list
}

// parts returns the partitions of the given topics, at most maxPartitions per topic.
func (p *snapshot) parts(topics []string) (list []protocol.TopicPartition) {
	for _, name := range topics {
		if t := p.topic(name); t != nil {
			for i := range min(len(t.Partitions), maxPartitions) {
				list = append(list, protocol.TopicPartition{Topic: name, Partition: protocol.Partition(i)})
			}
		}
	}
	return list
}

// owner is the group member to which a partition is assigned.
type owner struct{ id, name string }

// owners returns the current owner of each assigned partition of a group.
func owners(g *client.Group) map[protocol.TopicPartition]owner {
	all := map[protocol.TopicPartition]owner{}
	for i := range g.Members {
		m := &g.Members[i]
		for _, at := range m.Now {
			all[at] = owner{m.ID, nameOf(g, i)}
		}
	}
	return all
}

// nameOf returns the display name of member i, which is its client id. If another member has the same client id,
// the end of the member id is appended.
func nameOf(g *client.Group, i int) string {
	m := &g.Members[i]
	name := strings.TrimSuffix(m.Client, client.SeatMark)
	for j := range g.Members {
		if j != i && g.Members[j].Client == m.Client {
			name += "…" + m.ID[max(0, len(m.ID)-4):]
			break
		}
	}
	return texts.Name(name)
}
