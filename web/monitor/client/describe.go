package client

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"strings"
	"time"

	"github.com/twmb/franz-go/pkg/kerr"
	"github.com/twmb/franz-go/pkg/kmsg"

	"partita/engine/console/tools"
	"partita/engine/kafka/protocol"
)

// The files describe*.go build the requests that read a cluster, and read their responses. Each such function takes
// the receiver of its request. Kafka's tools pass one broker (tools.go). The methods of Cluster, which the poller calls,
// mostly pass the client library, which splits a request among the responsible brokers and merges their responses.

// Unknown is the value of an offset or broker id that is not known.
const Unknown = -1

// Topic is a topic as described in a Metadata response.
type Topic struct {
	Name       string
	ID         [16]byte
	Internal   bool
	Partitions []Partition // indexed by partition number
	Err        error       // why the topic could not be described
}

// Partition is one partition of a topic.
type Partition struct {
	Leader, Epoch    int32   // Leader is Unknown if the partition has no leader
	Replicas, InSync []int32 // the preferred leader first
	Offline          []int32 // replicas whose brokers are down
}

// Metadata lists the brokers and topics of a cluster. Any broker can provide it.
type Metadata struct {
	Brokers []protocol.BrokerMetadata // live brokers only
	Topics  []Topic                   // sorted by name
}

// racks returns the rack of each live broker, by id.
func (m *Metadata) racks() map[int32]string {
	all := map[int32]string{}
	for _, b := range m.Brokers {
		all[b.ID] = b.Rack
	}
	return all
}

// Metadata fetches metadata for the named topics. If names is nil, it fetches all topics, which can be slow for
// thousands of topics. The result took is the response time of the broker that answered.
func (c *Cluster) Metadata(ctx context.Context, names []string) (m Metadata, took time.Duration, err error) {
	return askAnyBroker(ctx, c, func(ctx context.Context, to kmsg.Requestor) (Metadata, error) { return metadata(ctx, to, names) })
}

// askMetadata requests the metadata of the named topics, or of all topics if names is nil. It creates no topic.
func askMetadata(ctx context.Context, to kmsg.Requestor, names []string) (*kmsg.MetadataResponse, error) {
	q := kmsg.NewPtrMetadataRequest()
	if names != nil {
		q.Topics = []kmsg.MetadataRequestTopic{}
	}
	for _, name := range names {
		q.Topics = append(q.Topics, kmsg.MetadataRequestTopic{Topic: &name})
	}
	return q.RequestWith(ctx, to)
}

// liveBrokers returns the brokers of a Metadata response, sorted by id.
func liveBrokers(a *kmsg.MetadataResponse) (list []protocol.BrokerMetadata) {
	for _, b := range a.Brokers {
		list = append(list, protocol.BrokerMetadata{ID: b.NodeID, Rack: stringOrEmpty(b.Rack)})
	}
	slices.SortFunc(list, func(a, b protocol.BrokerMetadata) int { return cmp.Compare(a.ID, b.ID) })
	return list
}

func metadata(ctx context.Context, to kmsg.Requestor, names []string) (m Metadata, err error) {
	a, err := askMetadata(ctx, to, names)
	if err != nil {
		return m, err
	}
	m.Brokers = liveBrokers(a)
	for _, t := range a.Topics {
		topic := Topic{Name: stringOrEmpty(t.Topic), ID: t.TopicID, Internal: t.IsInternal, Err: kerr.ErrorForCode(t.ErrorCode), Partitions: make([]Partition, len(t.Partitions))}
		for _, p := range t.Partitions {
			topic.Partitions[p.Partition] = Partition{Leader: p.Leader, Epoch: p.LeaderEpoch, Replicas: p.Replicas, InSync: p.ISR, Offline: p.OfflineReplicas}
		}
		m.Topics = append(m.Topics, topic)
	}
	slices.SortFunc(m.Topics, func(a, b Topic) int { return strings.Compare(a.Name, b.Name) })
	return m, nil
}

// ErrNoController means that the request for the controller timed out, so the cluster is assumed to have none.
var ErrNoController = errors.New("no controller answers")

// Controller returns the id of the leader of the controller quorum. Brokers forward this request to the
// controller, so a timeout means that the cluster has no controller. Redpanda rejects the request.
func (c *Cluster) Controller(ctx context.Context) (int32, error) {
	id, _, err := askAnyBroker(ctx, c, func(ctx context.Context, to kmsg.Requestor) (int32, error) {
		a, err := describeQuorum(ctx, to)
		if err != nil {
			return Unknown, libraryError(err)
		}
		return a.Topics[0].Partitions[0].LeaderID, nil
	})
	if errors.Is(err, kerr.RequestTimedOut) || errors.Is(err, context.DeadlineExceeded) {
		err = ErrNoController
	}
	return id, err
}

// forwardedRequest wraps a request that a broker forwards to the controller, which can take long. Kafka handles
// the requests of a connection in order, so a missing controller would block all later requests to that broker.
// The wrapper makes the client library use its separate connection for requests that have a timeout.
type forwardedRequest struct{ kmsg.Request }

// Timeout makes the client library use its connection for requests that have a timeout.
func (forwardedRequest) Timeout() int32 { return int32(anyBrokerTimeout.Milliseconds()) }

// describeQuorum requests the state of the controller quorum. The response has exactly one partition if err is nil.
func describeQuorum(ctx context.Context, to kmsg.Requestor) (*kmsg.DescribeQuorumResponse, error) {
	q := &kmsg.DescribeQuorumRequest{Topics: []kmsg.DescribeQuorumRequestTopic{{Topic: "__cluster_metadata", Partitions: []kmsg.DescribeQuorumRequestTopicPartition{{}}}}}
	answer, err := to.Request(ctx, forwardedRequest{q})
	if err != nil {
		return nil, err
	}
	a := answer.(*kmsg.DescribeQuorumResponse)
	if a.ErrorCode != 0 || len(a.Topics) != 1 || len(a.Topics[0].Partitions) != 1 {
		return nil, cmp.Or(codeError(a.ErrorCode, a.ErrorMessage), errIncomplete)
	}
	return a, nil
}

func versionsRequest() *kmsg.ApiVersionsRequest {
	q := kmsg.NewPtrApiVersionsRequest()
	q.ClientSoftwareName, q.ClientSoftwareVersion = "partita", "1"
	return q
}

// Ping sends a small request (ApiVersions) to a broker and returns the response time.
func (c *Cluster) Ping(ctx context.Context, broker int32) (took time.Duration, err error) {
	began := time.Now()
	_, err = c.client.Broker(int(broker)).RetriableRequest(ctx, versionsRequest())
	return time.Since(began), err
}

// Place selects which offset of a partition a ListOffsets request returns.
type Place struct {
	// read the broker's own replica, even on a follower (KIP-392's debugging replica id)
	own       bool
	committed bool
	at        int64
}

// Since selects the first record with a timestamp at or after t. If no such record exists, the offset is Unknown.
func Since(t time.Time) Place { return Place{at: t.UnixMilli()} }

// The predefined places in a log.
var (
	LogStart      = Place{at: -2}
	HighWatermark = Place{at: -1}
	LastStable    = Place{at: -1, committed: true}
	OwnLogEnd     = Place{at: -1, own: true} // not supported by Redpanda
)

// Offsets asks a broker for one offset in each partition. The parameter place selects which offset. A partition
// that fails has the offset Unknown and an entry in errs. If the whole request fails, every partition gets that
// error.
func (c *Cluster) Offsets(ctx context.Context, broker int32, place Place, parts []protocol.TopicPartition) (offsets []int64, errs []error) {
	offsets, errs, err := listOffsets(ctx, c.client.Broker(int(broker)), place, parts)
	if err != nil {
		return offsets, slices.Repeat([]error{err}, len(parts))
	}
	for i := range errs {
		errs[i] = libraryError(errs[i])
	}
	return offsets, errs
}

// listOffsets sends one ListOffsets request. For each partition it returns an offset, or Unknown and an error.
func listOffsets(ctx context.Context, to kmsg.Requestor, place Place, parts []protocol.TopicPartition) (offsets []int64, refused []error, err error) {
	offsets = slices.Repeat([]int64{Unknown}, len(parts))
	q := kmsg.NewPtrListOffsetsRequest()
	if place.own {
		q.ReplicaID = -2
	}
	if place.committed {
		q.IsolationLevel = 1
	}
	index := make(map[protocol.TopicPartition]int, len(parts))
	for i, at := range parts {
		index[at] = i
		if i == 0 || parts[i-1].Topic != at.Topic {
			q.Topics = append(q.Topics, kmsg.ListOffsetsRequestTopic{Topic: at.Topic})
		}
		p := kmsg.NewListOffsetsRequestTopicPartition()
		p.Partition, p.Timestamp = int32(at.Partition), place.at
		t := &q.Topics[len(q.Topics)-1]
		t.Partitions = append(t.Partitions, p)
	}
	answer, err := to.Request(ctx, q)
	if err != nil {
		return offsets, nil, err
	}
	refused = make([]error, len(parts))
	for _, t := range answer.(*kmsg.ListOffsetsResponse).Topics {
		for _, p := range t.Partitions {
			if i, ok := index[protocol.TopicPartition{Topic: t.Topic, Partition: protocol.Partition(p.Partition)}]; ok {
				offsets[i] = p.Offset
				delete(index, parts[i])
				if refused[i] = codeError(p.ErrorCode, nil); refused[i] != nil {
					offsets[i] = Unknown
				}
			}
		}
	}
	for _, i := range index {
		refused[i] = errors.New("the answer to ListOffsets leaves out a partition")
	}
	return offsets, refused, nil
}

// stringOrEmpty returns *s, or "" if s is nil.
func stringOrEmpty(s *string) string {
	if s == nil {
		return ""
	}
	return *s
}

// libraryError converts a *tools.Error to the client library's error for the same code. It returns other errors as
// they are.
func libraryError(err error) error {
	if e, ok := errors.AsType[*tools.Error](err); ok {
		return kerr.ErrorForCode(int16(e.Code))
	}
	return err
}
