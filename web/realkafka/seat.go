package realkafka

import (
	"context"
	"errors"
	"math"
	"slices"
	"sync"

	"github.com/twmb/franz-go/pkg/kerr"
	"github.com/twmb/franz-go/pkg/kgo"
	"github.com/twmb/franz-go/pkg/kmsg"

	"partita/engine/kafka/protocol"
)

// tabSuffix ends the client id of every tab. It shows other users of the cluster that a member belongs to Partita.
const tabSuffix = "@partita"

// topicNumber is the number by which a tab knows the demo's topic.
const topicNumber protocol.TopicID = 1

// Rates of the tabs' requests, per second. Each allows a burst of two seconds. Group requests and reads are counted
// separately, so that fetches cannot delay a heartbeat. With 200 busy tabs, a request waits for about 0.8 s, which is
// far below the session timeout.
const (
	tabGroupRate = 10
	tabReadRate  = 20
	allGroupRate = 250
	allReadRate  = 250
)

// The rate of new seats per second, because each seat opens connections and logs in. The burst is enough for all
// students of a class.
const (
	arrivalRate  = 20
	arrivalBurst = 200
)

// seat sends the requests of one browser tab. The tab sends the same engine commands as in a simulation. The real
// coordinator manages the membership, and removes a tab that stops sending heartbeats.
//
// A tab is not trusted, so a seat never forwards a command. It builds each request itself, and chooses the broker,
// names, ids, sizes and timeouts. It takes only numbers and choices from the command, such as an offset or an
// assignor. No reply depends on another topic, so a tab cannot tell whether such a topic exists.
type seat struct {
	room         *Room
	topic, group string
	member       *member
	client       *kgo.Client

	mu      sync.Mutex // a tab's commands run concurrently
	brokers []int32    // real broker ids; the tab knows each broker by its index here plus 1
	fetches int        // the number of Fetch requests so far
}

// newSeat returns a seat with its own connections, and with the tab's name in the client id. It waits if too many
// seats were created recently.
func (r *Room) newSeat(ctx context.Context, name string, m *member) (*seat, error) {
	if err := r.arrivals.Wait(ctx); err != nil {
		return nil, err
	}
	client, err := r.config.newClient(seatRequests, kgo.ClientID(name+tabSuffix))
	if err != nil {
		r.log.Warn("a tab got no seat", "error", err)
		return nil, errors.New("the server cannot connect to its cluster")
	}
	return &seat{room: r, topic: r.config.Topic, group: r.config.Group, member: m, client: client}, nil
}

// ask executes a tab's command and waits for the reply. The reply has Kafka's error code, or NetworkException if no
// response arrived. It never has a broker's error message, which could name another topic.
func (s *seat) ask(ctx context.Context, cmd protocol.Command) *protocol.Reply {
	r := &protocol.Reply{Offset: -1, At: -1}
	var err error
	switch c := cmd.(type) {
	case *protocol.Metadata:
		err = s.metadata(c, r)
	case *protocol.FindCoordinator:
		err = s.coordinator(c, r)
	case *protocol.JoinGroup:
		err = s.join(ctx, c, r)
	case *protocol.SyncGroup:
		err = s.sync(ctx, c, r)
	case *protocol.Heartbeat:
		err = s.heartbeat(ctx, c, r)
	case *protocol.ConsumerGroupHeartbeat:
		err = s.groupHeartbeat(ctx, c, r)
	case *protocol.LeaveGroup:
		err = s.leave(ctx, c, r)
	case *protocol.OffsetFetch:
		err = s.fetchCommitted(ctx, c, r)
	case *protocol.OffsetCommit:
		err = s.commit(ctx, c, r)
	case *protocol.ListOffsets:
		err = s.listOffsets(ctx, c, r)
	case *protocol.OffsetForLeaderEpoch:
		err = s.epochEnd(ctx, c, r)
	case *protocol.Fetch:
		err = s.fetch(ctx, c, r)
	default:
		r.Code = protocol.UnsupportedVersion
	}
	if err != nil {
		r.Code, r.Body = codeOf(err), nil
	}
	return r
}

func codeOf(err error) protocol.Code {
	if code, ok := errors.AsType[*kerr.Error](err); ok {
		return protocol.Code(code.Code)
	}
	return protocol.NetworkException
}

// askCoordinator sends q to the group's coordinator, as soon as the member's rate allows it.
func (s *seat) askCoordinator(ctx context.Context, q kmsg.Request) (kmsg.Response, error) {
	if err := s.member.groupLimit.Wait(ctx); err != nil {
		return nil, err
	}
	return s.client.Broker(int(s.room.latest.Load().group.coordinator)).Request(ctx, q)
}

// askLeader sends q to the leader of the first selected partition, as soon as the member's rate allows it. A tab
// puts only partitions with the same leader into one command.
func (s *seat) askLeader(ctx context.Context, sel *selection, q kmsg.Request) (kmsg.Response, error) {
	if err := s.member.readLimit.Wait(ctx); err != nil {
		return nil, err
	}
	leader := sel.parts[0].Leader
	if leader == unknown {
		return nil, kerr.LeaderNotAvailable
	}
	return s.client.Broker(int(leader)).Request(ctx, q)
}

// brokerNumber maps a broker id to a small number, because a packet has only one byte for the broker.
func (s *seat) brokerNumber(id int32) int32 {
	s.mu.Lock()
	defer s.mu.Unlock()
	if i := slices.Index(s.brokers, id); i >= 0 {
		return int32(i + 1)
	}
	if id < 0 || len(s.brokers) == math.MaxUint8 {
		return unknown
	}
	s.brokers = append(s.brokers, id)
	return int32(len(s.brokers))
}

func (s *seat) brokerNumbers(ids []int32) (list []int32) {
	for _, id := range ids {
		list = append(list, s.brokerNumber(id))
	}
	return list
}

// maxMetadataNames limits the topic names in a tab's Metadata command.
const maxMetadataNames = 100

// metadata answers a tab's Metadata command from the latest snapshot. All other topics get the same error.
func (s *seat) metadata(c *protocol.Metadata, r *protocol.Reply) error {
	names := c.Names
	if c.All {
		names = []string{s.topic}
	}
	if len(names) > maxMetadataNames {
		return kerr.InvalidRequest
	}
	latest := s.room.latest.Load()
	body := &protocol.MetadataReply{Controller: unknown}
	for _, b := range latest.brokers {
		body.Brokers = append(body.Brokers, protocol.BrokerMetadata{ID: s.brokerNumber(b.NodeID)})
	}
	for i, name := range names {
		switch {
		case slices.Contains(names[:i], name):
		case name == s.topic:
			body.Topics = append(body.Topics, s.topicMetadata(latest))
		default:
			body.Topics = append(body.Topics, protocol.TopicMetadata{Code: protocol.TopicAuthorizationFailed, Name: name})
		}
	}
	r.Body = body
	return nil
}

func (s *seat) topicMetadata(latest *snapshot) protocol.TopicMetadata {
	topic := protocol.TopicMetadata{Name: s.topic, Topic: topicNumber}
	for _, p := range latest.partitions {
		part := protocol.PartitionMetadata{Leader: s.brokerNumber(p.Leader), LeaderEpoch: p.LeaderEpoch,
			Replicas: s.brokerNumbers(p.Replicas), ISR: s.brokerNumbers(p.ISR)}
		if p.Leader == unknown {
			part.Code = protocol.LeaderNotAvailable
		}
		topic.Partitions = append(topic.Partitions, part)
	}
	return topic
}

// coordinator answers a tab's FindCoordinator command from the latest snapshot.
func (s *seat) coordinator(c *protocol.FindCoordinator, r *protocol.Reply) error {
	if c.Key != s.group || c.Transactional {
		return kerr.GroupAuthorizationFailed
	}
	r.Body = &protocol.FindCoordinatorReply{Broker: s.brokerNumber(s.room.latest.Load().group.coordinator)}
	return nil
}

// ownTopicAmong returns a list with the demo's topic if that is among the names, and otherwise an empty list.
func (s *seat) ownTopicAmong(names []string) []string {
	if slices.Contains(names, s.topic) {
		return []string{s.topic}
	}
	return []string{}
}

// selection holds the checked partitions of one command, in the command's order.
type selection struct {
	topicID   [16]byte
	parts     []*partition
	positions map[int32]int // the index in parts, by the number of the partition
}

// selectPartitions checks the n partitions of a command. The function at returns partition i, and whether it is of
// the demo's topic. Each partition must exist, and must appear only once. So the topic limits the size of every request.
func (s *seat) selectPartitions(n int, at func(i int) (p protocol.Partition, isOwnTopic bool)) (*selection, error) {
	if n == 0 { // an OffsetFetch without partitions would ask for all topics
		return nil, kerr.InvalidRequest
	}
	latest := s.room.latest.Load()
	sel := &selection{topicID: latest.topicID, positions: map[int32]int{}}
	for i := range n {
		p, isOwnTopic := at(i)
		_, repeated := sel.positions[int32(p)]
		switch {
		case !isOwnTopic:
			return nil, kerr.TopicAuthorizationFailed
		case repeated:
			return nil, kerr.InvalidRequest
		case p < 0 || int(p) >= len(latest.partitions):
			return nil, kerr.UnknownTopicOrPartition
		}
		sel.parts = append(sel.parts, &latest.partitions[p])
		sel.positions[int32(p)] = i
	}
	return sel, nil
}
