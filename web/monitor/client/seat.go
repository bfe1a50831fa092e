package client

import (
	"context"
	"errors"
	"fmt"
	"math"
	"slices"
	"sync"

	"github.com/twmb/franz-go/pkg/kerr"
	"github.com/twmb/franz-go/pkg/kgo"
	"github.com/twmb/franz-go/pkg/kmsg"

	"partita/engine/kafka/protocol"
)

// SeatMark is the suffix of the client id of every tab's consumer. It shows other users of the cluster that a
// member belongs to Partita.
const SeatMark = "@partita"

// Seat is the consumer of a real cluster that acts for one browser tab. The tab sends the same engine commands as
// in a simulation. The real coordinator manages the membership, and evicts a tab that stops sending heartbeats.
//
// A tab is not trusted, so Seat never forwards a command. It builds each request itself, and chooses the broker,
// names, ids, sizes and timeouts. It takes only numbers and choices from the command, such as an offset or an
// assignor. No reply depends on a topic outside the allowed topics (SeatScope), so a tab cannot tell whether such
// a topic exists.
type Seat struct {
	scope  *SeatScope
	member *Member
	client *kgo.Client

	mu      sync.Mutex // a tab's commands run concurrently
	brokers []int32    // real broker ids; the tab knows each broker by its index here plus 1
	fetches int        // number of Fetch requests so far
}

type seatTopic struct {
	name string
	id   [16]byte
}

// Seat creates the connection for a member, with the tab's name in the client id. It waits if too many such
// connections were created recently.
func (sc *SeatScope) Seat(ctx context.Context, name string, member *Member) (*Seat, error) {
	if err := sc.arrivals.Wait(ctx); err != nil {
		return nil, err
	}
	o := sc.cluster.opts
	o.ClientID, o.Only = name+SeatMark, Consuming
	opts, err := o.clientOptions()
	if err != nil {
		return nil, err
	}
	client, err := kgo.NewClient(opts...)
	if err != nil {
		return nil, fmt.Errorf("a seat's connection: %w", err)
	}
	return &Seat{scope: sc, member: member, client: client}, nil
}

// Close closes the connection. The member stays in its group until its session times out, unless it has left
// before.
func (s *Seat) Close() { s.client.Close() }

// Ask executes a tab's command and waits for the reply. The reply has Kafka's error code, or NetworkException if no
// response arrived. It never has a broker's error message, which could name another topic.
func (s *Seat) Ask(ctx context.Context, cmd protocol.Command) *protocol.Reply {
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
	var code *kerr.Error
	if errors.As(err, &code) {
		return protocol.Code(code.Code)
	}
	return protocol.NetworkException
}

// askCoordinator sends q to the group's coordinator, as soon as the member's rate allows it.
func (s *Seat) askCoordinator(ctx context.Context, q kmsg.Request) (kmsg.Response, error) {
	if err := s.member.groupLimit.Wait(ctx); err != nil {
		return nil, err
	}
	id, err := s.scope.coordinator.latest(s.scope.loadCoordinator)
	if err != nil {
		return nil, err
	}
	return s.client.Broker(int(id)).Request(ctx, q)
}

// askLeader sends q to the leader of the first selected partition, as soon as the member's rate allows it. A tab
// puts only partitions with the same leader into one command.
func (s *Seat) askLeader(ctx context.Context, sel *selection, q kmsg.Request) (kmsg.Response, error) {
	if err := s.member.readLimit.Wait(ctx); err != nil {
		return nil, err
	}
	first := sel.parts[0]
	leader := first.Partitions[first.index].Leader
	if leader == Unknown {
		return nil, kerr.LeaderNotAvailable
	}
	return s.client.Broker(int(leader)).Request(ctx, q)
}

// brokerNumber maps a broker id to a small number, because a packet has only one byte for the broker.
func (s *Seat) brokerNumber(id int32) int32 {
	if id < 0 {
		return Unknown
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	i := slices.Index(s.brokers, id)
	if i < 0 && len(s.brokers) == math.MaxUint8 {
		return Unknown
	} else if i < 0 {
		i, s.brokers = len(s.brokers), append(s.brokers, id)
	}
	return int32(i + 1)
}

func (s *Seat) brokerNumbers(ids []int32) (list []int32) {
	for _, id := range ids {
		list = append(list, s.brokerNumber(id))
	}
	return list
}

// maxUnknownNames limits the topic names in a tab's Metadata command. The command may have this many names in
// addition to the allowed topics.
const maxUnknownNames = 100

// metadata answers a tab's Metadata command from the metadata cache that all tabs share. Every topic that tabs are
// not allowed to read gets the same error.
func (s *Seat) metadata(c *protocol.Metadata, r *protocol.Reply) error {
	names := c.Names
	if c.All {
		names = s.scope.topics
	}
	if len(names) > len(s.scope.topics)+maxUnknownNames {
		return kerr.InvalidRequest
	}
	layout, err := s.scope.layout.Get(s.scope.loadLayout)
	if err != nil {
		return err
	}
	body := &protocol.MetadataReply{Controller: Unknown}
	for _, b := range layout.Brokers {
		body.Brokers = append(body.Brokers, protocol.BrokerMetadata{ID: s.brokerNumber(b.ID)})
	}
	for i, name := range names {
		if slices.Contains(names[:i], name) {
			continue
		}
		topic := protocol.TopicMetadata{Code: protocol.TopicAuthorizationFailed, Name: name}
		if number := s.scope.number(name); number > 0 {
			topic = s.topicMetadata(number, &layout.Topics[number-1])
		}
		body.Topics = append(body.Topics, topic)
	}
	r.Body = body
	return nil
}

func (s *Seat) topicMetadata(number protocol.TopicID, t *Topic) protocol.TopicMetadata {
	topic := protocol.TopicMetadata{Name: t.Name, Topic: number, Internal: t.Internal}
	if t.Err != nil {
		topic.Code = codeOf(t.Err)
	}
	for _, p := range t.Partitions {
		part := protocol.PartitionMetadata{Leader: s.brokerNumber(p.Leader), LeaderEpoch: p.Epoch,
			Replicas: s.brokerNumbers(p.Replicas), ISR: s.brokerNumbers(p.InSync), UnknownELR: true} // Metadata responses have no ELR
		if p.Leader == Unknown {
			part.Code = protocol.LeaderNotAvailable
		}
		topic.Partitions = append(topic.Partitions, part)
	}
	return topic
}

// coordinator answers a tab's FindCoordinator command from the cache that all tabs share.
func (s *Seat) coordinator(c *protocol.FindCoordinator, r *protocol.Reply) error {
	if c.Key != s.scope.group || c.Transactional {
		return kerr.GroupAuthorizationFailed
	}
	id, err := s.scope.coordinator.Get(s.scope.loadCoordinator)
	r.Body = &protocol.FindCoordinatorReply{Broker: s.brokerNumber(id)}
	return err
}
