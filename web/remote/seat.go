package remote

import (
	"context"
	"errors"
	"fmt"
	"math"
	"reflect"
	"slices"
	"sync"

	"github.com/twmb/franz-go/pkg/kerr"
	"github.com/twmb/franz-go/pkg/kgo"
	"github.com/twmb/franz-go/pkg/kmsg"

	"partita/engine/protocol"
)

// SeatMark is the suffix of every seat's client id. It shows other users of the cluster that a member belongs to
// Partita.
const SeatMark = "@partita"

// Seat connects a browser tab's consumer to a group on a real cluster. The consumer sends the same engine commands
// as in a simulation. Seat translates each command to one Kafka request, and the response to a reply. So the real
// coordinator manages the membership, and evicts a consumer that stops sending heartbeats.
//
// A Seat is restricted to one group and a list of topics. It does not forward commands about anything else.
type Seat struct {
	client *kgo.Client
	shown  *Shown
	group  string
	topics []string // a topic's number is its index here plus 1

	mu      sync.Mutex // a tab's commands run concurrently
	ids     [][16]byte // topic ids, parallel to topics; zero until metadata arrives
	brokers []int32    // broker ids; a broker's number is its index here plus 1
	member  string     // member id in the group
	fetches int        // number of Fetch requests so far
	modern  bool       // the member uses the KIP-848 protocol
	static  string     // group.instance.id; empty for a dynamic member
}

type seatTopic struct {
	name string
	id   [16]byte
}

// Seat creates the connection for the named consumer, restricted to the given group and topics.
func (c *Cluster) Seat(name, group string, topics []string) (*Seat, error) {
	o := c.opts
	o.ClientID, o.Only = name+SeatMark, Consuming
	opts, err := o.clientOptions()
	if err != nil {
		return nil, err
	}
	client, err := kgo.NewClient(opts...)
	if err != nil {
		return nil, fmt.Errorf("a seat's connection: %w", err)
	}
	return &Seat{client: client, shown: c.Shown(), group: group, topics: slices.Clone(topics), ids: make([][16]byte, len(topics))}, nil
}

// Close closes the connection. The member stays in its group until its session times out, unless it has left
// before.
func (s *Seat) Close() { s.client.Close() }

// Leave removes the member from its group, unless the member is static or has already left.
func (s *Seat) Leave(ctx context.Context) {
	s.mu.Lock()
	member, modern, static := s.member, s.modern, s.static
	s.member = ""
	s.mu.Unlock()
	switch {
	case member == "" || static != "":
	case modern:
		s.Ask(ctx, 0, &protocol.ConsumerGroupHeartbeat{Group: s.group, Member: member, Epoch: -1, RebalanceTimeoutMs: -1})
	default:
		s.Ask(ctx, 0, &protocol.LeaveGroup{Group: s.group, Members: []protocol.LeavingMember{{Member: member, Reason: "the tab was closed"}}})
	}
}

// Ask sends a command to the broker with the given number and waits for the reply. If broker is 0, the client
// library chooses the broker. The reply has Kafka's error code, or NetworkException if no response arrived.
func (s *Seat) Ask(ctx context.Context, broker int32, cmd protocol.Command) *protocol.Reply {
	r := &protocol.Reply{Offset: -1, At: -1}
	var err error
	switch c := cmd.(type) {
	case *protocol.Metadata:
		err = s.metadata(ctx, c, r)
	case *protocol.FindCoordinator:
		err = s.coordinator(ctx, c, r)
	case *protocol.JoinGroup:
		err = s.join(ctx, broker, c, r)
	case *protocol.SyncGroup:
		err = s.sync(ctx, broker, c, r)
	case *protocol.Heartbeat:
		err = s.heartbeat(ctx, broker, c, r)
	case *protocol.ConsumerGroupHeartbeat:
		err = s.groupHeartbeat(ctx, broker, c, r)
	case *protocol.LeaveGroup:
		err = s.leave(ctx, broker, c, r)
	case *protocol.OffsetFetch:
		err = s.fetchCommitted(ctx, broker, c, r)
	case *protocol.OffsetCommit:
		err = s.commit(ctx, broker, c, r)
	case *protocol.ListOffsets:
		err = s.listOffsets(ctx, broker, c, r)
	case *protocol.OffsetForLeaderEpoch:
		err = s.epochEnd(ctx, broker, c, r)
	case *protocol.Fetch:
		err = s.fetch(ctx, broker, c, r)
	default:
		r.Code = protocol.UnsupportedVersion
	}
	if err != nil {
		r.Code, r.Body = codeOf(err), nil
	}
	return r
}

// errOutOfScope is the error for a command about a group or topic that this seat may not use.
var errOutOfScope = kerr.GroupAuthorizationFailed

func codeOf(err error) protocol.Code {
	var code *kerr.Error
	if errors.As(err, &code) {
		return protocol.Code(code.Code)
	}
	return protocol.NetworkException
}

// request sends q to the broker with the given number; for 0, the client library chooses. It rejects impossible
// partition numbers. The broker would echo them, so a tab could make the room report that the cluster sends
// invalid responses.
func (s *Seat) request(ctx context.Context, broker int32, q kmsg.Request) (kmsg.Response, error) {
	if checkNumbers(reflect.ValueOf(q), "", limit{}) != nil {
		return nil, kerr.InvalidRequest
	}
	s.mu.Lock()
	id := int32(Unknown)
	if broker > 0 && int(broker) <= len(s.brokers) {
		id = s.brokers[broker-1]
	}
	s.mu.Unlock()
	if id == Unknown {
		return s.client.Request(ctx, q)
	}
	return s.client.Broker(int(id)).Request(ctx, q)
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

// topicNumber returns the number of a topic, given its name or id. It returns 0 if the seat may not read the
// topic.
func (s *Seat) topicNumber(name string, id [16]byte) protocol.TopicID {
	if name != "" {
		return protocol.TopicID(slices.Index(s.topics, name) + 1)
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	return protocol.TopicID(slices.Index(s.ids, id) + 1)
}

func (s *Seat) topic(number protocol.TopicID) (t seatTopic, ok bool) {
	if number < 1 || int(number) > len(s.topics) {
		return t, false
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	return seatTopic{s.topics[number-1], s.ids[number-1]}, true
}

func (s *Seat) metadata(ctx context.Context, c *protocol.Metadata, r *protocol.Reply) error {
	q := kmsg.NewPtrMetadataRequest()
	q.Topics = []kmsg.MetadataRequestTopic{}
	for _, name := range s.topics {
		if c.All || slices.Contains(c.Names, name) {
			topic := kmsg.NewMetadataRequestTopic()
			topic.Topic = kmsg.StringPtr(name)
			q.Topics = append(q.Topics, topic)
		}
	}
	a, err := q.RequestWith(ctx, s.client)
	if err != nil {
		return err
	}
	body := &protocol.MetadataReply{Controller: Unknown}
	for _, b := range a.Brokers {
		body.Brokers = append(body.Brokers, protocol.BrokerMetadata{ID: s.brokerNumber(b.NodeID), Rack: stringOrEmpty(b.Rack)})
	}
	found := map[string]protocol.TopicMetadata{}
	for _, t := range a.Topics {
		number := s.topicNumber(stringOrEmpty(t.Topic), t.TopicID)
		if number == 0 {
			continue
		}
		s.mu.Lock()
		s.ids[number-1] = t.TopicID
		s.mu.Unlock()
		topic := protocol.TopicMetadata{Code: protocol.Code(t.ErrorCode), Name: stringOrEmpty(t.Topic), Topic: number, Internal: t.IsInternal, Partitions: make([]protocol.PartitionMetadata, len(t.Partitions))}
		for _, p := range t.Partitions {
			topic.Partitions[p.Partition] = protocol.PartitionMetadata{Code: protocol.Code(p.ErrorCode), Leader: s.brokerNumber(p.Leader), LeaderEpoch: p.LeaderEpoch,
				Replicas: s.brokerNumbers(p.Replicas), ISR: s.brokerNumbers(p.ISR), UnknownELR: true} // Metadata responses have no ELR
		}
		found[topic.Name] = topic
	}
	for _, name := range c.Names { // keep the order of the request
		t, ok := found[name]
		if !ok {
			t = protocol.TopicMetadata{Code: protocol.TopicAuthorizationFailed, Name: name}
		}
		body.Topics = append(body.Topics, t)
	}
	r.Body = body
	return nil
}

func (s *Seat) brokerNumbers(ids []int32) (list []int32) {
	for _, id := range ids {
		list = append(list, s.brokerNumber(id))
	}
	return list
}

func (s *Seat) coordinator(ctx context.Context, c *protocol.FindCoordinator, r *protocol.Reply) error {
	if c.Key != s.group || c.Transactional {
		return errOutOfScope
	}
	q := kmsg.NewPtrFindCoordinatorRequest()
	q.CoordinatorKey, q.CoordinatorKeys = s.group, []string{s.group}
	a, err := q.RequestWith(ctx, s.client)
	if err != nil {
		return err
	}
	id, code := a.NodeID, a.ErrorCode
	if len(a.Coordinators) == 1 {
		id, code = a.Coordinators[0].NodeID, a.Coordinators[0].ErrorCode
	}
	r.Code, r.Body = protocol.Code(code), &protocol.FindCoordinatorReply{Broker: s.brokerNumber(id)}
	return nil
}
