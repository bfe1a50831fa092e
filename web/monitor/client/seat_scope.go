package client

import (
	"context"
	"slices"

	"github.com/twmb/franz-go/pkg/kerr"
	"github.com/twmb/franz-go/pkg/kmsg"

	"partita/engine/kafka/protocol"
	"partita/web/limit"
)

// Rate limits for the requests of the tabs' consumers, per second. Each limit allows a burst of two seconds' worth
// of requests. Group requests and reads are counted separately, so that fetches cannot delay a heartbeat. With 200
// busy tabs, a request waits for about 0.8 s, which is far below the session timeout.
const (
	tabGroupRate = 10
	tabReadRate  = 20
	allGroupRate = 250
	allReadRate  = 250
)

// Rate limit for creating a tab's consumer, because each new consumer opens connections and logs in. The burst is
// enough for all students of a class to join at once.
const (
	arrivalRate  = 20
	arrivalBurst = 200
)

// SeatScope is the part of a cluster that the tabs' consumers (seats) may use: one group and a list of topics. It
// holds the state that all seats share.
type SeatScope struct {
	cluster *Cluster
	group   string
	topics  []string // the allowed topics; tabs know each topic by its index here plus 1

	arrivals, groupLimit, readLimit *limit.Limiter

	layout      Cached[Metadata] // cached metadata of the allowed topics, in the same order
	coordinator Cached[int32]
}

// SeatScope returns a scope that allows the tabs' consumers to read the given topics in the given group.
func (c *Cluster) SeatScope(group string, topics []string) *SeatScope {
	return &SeatScope{
		cluster: c, group: group, topics: slices.Compact(slices.Sorted(slices.Values(topics))),
		arrivals:   limit.NewLimiter(arrivalRate, arrivalBurst, nil),
		groupLimit: limit.NewLimiter(allGroupRate, 2*allGroupRate, nil),
		readLimit:  limit.NewLimiter(allReadRate, 2*allReadRate, nil),
	}
}

// loadLayout fetches the metadata of the scope's topics. A topic that the response leaves out gets an error.
func (sc *SeatScope) loadLayout() (Metadata, error) {
	m, _, err := sc.cluster.Metadata(context.Background(), append([]string{}, sc.topics...))
	layout := Metadata{Brokers: m.Brokers}
	for _, name := range sc.topics {
		topic := Topic{Name: name, Err: kerr.UnknownTopicOrPartition}
		if i := slices.IndexFunc(m.Topics, func(t Topic) bool { return t.Name == name }); i >= 0 {
			topic = m.Topics[i]
		}
		layout.Topics = append(layout.Topics, topic)
	}
	return layout, err
}

// loadCoordinator fetches the broker id of the group's coordinator.
func (sc *SeatScope) loadCoordinator() (int32, error) {
	id, _, err := askAnyBroker(context.Background(), sc.cluster, func(ctx context.Context, to kmsg.Requestor) (int32, error) {
		a, err := (&kmsg.FindCoordinatorRequest{CoordinatorKey: sc.group, CoordinatorKeys: []string{sc.group}}).RequestWith(ctx, to)
		switch {
		case err != nil:
			return Unknown, err
		case len(a.Coordinators) == 1: // version 4 and later return a list
			return a.Coordinators[0].NodeID, kerr.ErrorForCode(a.Coordinators[0].ErrorCode)
		}
		return a.NodeID, kerr.ErrorForCode(a.ErrorCode)
	})
	return id, err
}

// number returns the number by which tabs know a topic, or 0 if the topic is not allowed.
func (sc *SeatScope) number(name string) protocol.TopicID {
	return protocol.TopicID(slices.Index(sc.topics, name) + 1)
}

// topicsAmong returns the topics of the scope that occur in names.
func (sc *SeatScope) topicsAmong(names []string) []string {
	return slices.DeleteFunc(append([]string{}, sc.topics...), func(topic string) bool { return !slices.Contains(names, topic) })
}

// seatPartition is an existing partition of a topic in the scope.
type seatPartition struct {
	*Topic
	index int32
}

// selection holds the checked partitions of one command, in the command's order.
type selection struct {
	parts     []seatPartition
	positions map[protocol.TopicPartition]int // index in parts
	layout    Metadata
}

// selectPartitions validates the n partitions of a command. The function "at" returns partition i. Each partition
// must belong to an allowed topic, must exist, and must appear only once. So the allowed topics limit the size of
// every request.
func (sc *SeatScope) selectPartitions(n int, at func(i int) (protocol.TopicID, protocol.Partition)) (*selection, error) {
	if n == 0 { // an OffsetFetch without partitions would ask for all topics
		return nil, kerr.InvalidRequest
	}
	layout, err := sc.layout.latest(sc.loadLayout)
	if err != nil {
		return nil, err
	}
	sel := &selection{positions: map[protocol.TopicPartition]int{}, layout: layout}
	for i := range n {
		number, partition := at(i)
		if number < 1 || int(number) > len(layout.Topics) {
			return nil, kerr.TopicAuthorizationFailed
		}
		topic := &layout.Topics[number-1]
		key := protocol.TopicPartition{Topic: topic.Name, Partition: partition}
		if _, repeated := sel.positions[key]; repeated {
			return nil, kerr.InvalidRequest
		} else if partition < 0 || int(partition) >= len(topic.Partitions) {
			return nil, kerr.UnknownTopicOrPartition
		}
		sel.parts, sel.positions[key] = append(sel.parts, seatPartition{topic, int32(partition)}), i
	}
	return sel, nil
}

// position returns the index in sel.parts of a partition in a response. A response names a topic by name or by id.
func (sel *selection) position(topic string, id [16]byte, partition int32) (i int, ok bool) {
	if number := topicWithID(sel.layout, id); topic == "" && number > 0 {
		topic = sel.layout.Topics[number-1].Name
	}
	i, ok = sel.positions[protocol.TopicPartition{Topic: topic, Partition: protocol.Partition(partition)}]
	return i, ok
}

// topicWithID returns the number by which tabs know the topic with the given id, or 0 if the topic is not allowed.
func topicWithID(layout Metadata, id [16]byte) protocol.TopicID {
	return protocol.TopicID(slices.IndexFunc(layout.Topics, func(t Topic) bool { return t.ID == id }) + 1)
}
