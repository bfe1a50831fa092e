package client

import (
	"context"
	"errors"
	"slices"
	"strings"
	"time"

	"github.com/twmb/franz-go/pkg/kadm"
	"github.com/twmb/franz-go/pkg/kerr"
	"github.com/twmb/franz-go/pkg/kmsg"

	"partita/engine/console/table"
	"partita/engine/console/tools"
	"partita/engine/kafka/protocol"
)

// Unknown is the value of an offset or broker id that is not known.
const Unknown = -1

// Broker is a live broker.
type Broker struct {
	ID   int32
	Rack string
}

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
	Brokers []Broker // live brokers only
	Topics  []Topic  // sorted by name
}

// Metadata fetches metadata for the named topics. If names is nil, it fetches all topics, which can be slow for
// thousands of topics. The result took is the response time of the broker that answered.
func (c *Cluster) Metadata(ctx context.Context, names []string) (m Metadata, took time.Duration, err error) {
	return askAnyBroker(ctx, c, func(ctx context.Context, to kmsg.Requestor) (Metadata, error) { return metadata(ctx, to, names) })
}

func metadata(ctx context.Context, to kmsg.Requestor, names []string) (m Metadata, err error) {
	q := kmsg.NewPtrMetadataRequest() // by default, this request does not auto-create topics
	if names != nil {
		q.Topics = []kmsg.MetadataRequestTopic{}
	}
	for _, name := range names {
		t := kmsg.NewMetadataRequestTopic()
		t.Topic = kmsg.StringPtr(name)
		q.Topics = append(q.Topics, t)
	}
	a, err := q.RequestWith(ctx, to)
	if err != nil {
		return m, err
	}
	for _, b := range a.Brokers {
		m.Brokers = append(m.Brokers, Broker{b.NodeID, stringOrEmpty(b.Rack)})
	}
	slices.SortFunc(m.Brokers, func(a, b Broker) int { return int(a.ID) - int(b.ID) })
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
	id, _, err := askAnyBroker(ctx, c, controller)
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

func controller(ctx context.Context, to kmsg.Requestor) (int32, error) {
	q := kmsg.NewPtrDescribeQuorumRequest()
	t, p := kmsg.NewDescribeQuorumRequestTopic(), kmsg.NewDescribeQuorumRequestTopicPartition()
	t.Topic = "__cluster_metadata"
	t.Partitions = append(t.Partitions, p)
	q.Topics = append(q.Topics, t)
	answer, err := to.Request(ctx, forwardedRequest{q})
	if err != nil {
		return Unknown, err
	}
	a := answer.(*kmsg.DescribeQuorumResponse)
	if err = kerr.ErrorForCode(a.ErrorCode); err != nil || len(a.Topics) != 1 || len(a.Topics[0].Partitions) != 1 {
		return Unknown, err
	}
	return a.Topics[0].Partitions[0].LeaderID, nil
}

// Ping sends a small request (ApiVersions) to a broker and returns the response time.
func (c *Cluster) Ping(ctx context.Context, broker int32) (took time.Duration, err error) {
	q := kmsg.NewPtrApiVersionsRequest()
	q.ClientSoftwareName, q.ClientSoftwareVersion = "partita", "1"
	began := time.Now()
	_, err = c.client.Broker(int(broker)).RetriableRequest(ctx, q)
	return time.Since(began), err
}

// Place selects which offset of a partition a ListOffsets request returns.
type Place struct {
	// read the broker's own replica, even on a follower (KIP-392's debugging replica id)
	own       bool
	committed bool
	at        int64
	// return the record's timestamp in Unix ms instead of its offset
	timestamp bool
}

// Since selects the first record with a timestamp at or after t. If no such record exists, the offset is Unknown.
func Since(t time.Time) Place { return Place{at: t.UnixMilli()} }

// TimeSince is like Since, but selects the record's timestamp in Unix milliseconds instead of its offset.
func TimeSince(t time.Time) Place { return Place{at: t.UnixMilli(), timestamp: true} }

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
		if code, ok := errors.AsType[*tools.Error](errs[i]); ok {
			errs[i] = kerr.ErrorForCode(int16(code.Code))
		}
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
		if n := len(q.Topics); n == 0 || q.Topics[n-1].Topic != at.Topic {
			t := kmsg.NewListOffsetsRequestTopic()
			t.Topic = at.Topic
			q.Topics = append(q.Topics, t)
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
				if offsets[i] = p.Offset; place.timestamp {
					offsets[i] = p.Timestamp
				}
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

// The group types, as Kafka names them.
const (
	Classic  = "Classic"
	Consumer = "Consumer"
	Share    = "Share"
	Streams  = "Streams" // KIP-1071
)

// Listed is one entry of a ListGroups response.
type Listed struct {
	Name, State string
	Kind        string // Classic, Consumer, Share or Streams
}

// Groups returns the cluster's groups that read topics, sorted by name. If a coordinator does not
// respond, its groups are missing and err is set.
func (c *Cluster) Groups(ctx context.Context) (list []Listed, err error) {
	for _, shard := range c.client.RequestSharded(ctx, kmsg.NewPtrListGroupsRequest()) {
		some, _, refused := parseListedGroups(shard.Resp, shard.Err)
		list, err = append(list, some...), errors.Join(err, refused)
	}
	sortListed(list)
	return list, err
}

// GroupsOf is like Groups, but returns only the groups that one broker coordinates. The second result lists the
// groups of Kafka Connect's workers, which read no topics.
func (c *Cluster) GroupsOf(ctx context.Context, broker int32) (list, workers []Listed, err error) {
	list, workers, err = parseListedGroups(c.client.Broker(int(broker)).Request(ctx, kmsg.NewPtrListGroupsRequest()))
	sortListed(list)
	return list, workers, err
}

func sortListed(list []Listed) {
	slices.SortFunc(list, func(a, b Listed) int { return strings.Compare(a.Name, b.Name) })
}

// parseListedGroups returns the groups that read topics and the groups of Kafka Connect's workers from one broker's
// ListGroups response. It omits other groups.
func parseListedGroups(answer kmsg.Response, failed error) (list, workers []Listed, err error) {
	if failed != nil {
		return nil, nil, failed
	}
	a := answer.(*kmsg.ListGroupsResponse)
	for _, g := range a.Groups {
		switch g.ProtocolType {
		case "", "consumer", "share", "streams":
			kind := Classic // brokers before Kafka 3.8 have only classic groups
			for _, other := range []string{Consumer, Share, Streams} {
				if strings.EqualFold(g.GroupType, other) {
					kind = other
				}
			}
			list = append(list, Listed{g.Group, g.GroupState, kind})
		case "connect":
			workers = append(workers, Listed{g.Group, g.GroupState, Classic})
		}
	}
	return list, workers, kerr.ErrorForCode(a.ErrorCode)
}

// Group is a group with its members.
type Group struct {
	*table.Group
	Kind string
	Err  error // why the group could not be described
	// Exchanged holds the bytes that each member of a classic group has exchanged with its group leader, in the order of
	// Members.
	Exchanged []Exchanged
}

// Describe returns the state and members of the listed groups, using the right API for each group type.
func (c *Cluster) Describe(ctx context.Context, list []Listed) (groups []Group, err error) {
	names := map[string][]string{}
	for _, g := range list {
		names[g.Kind] = append(names[g.Kind], g.Name)
	}
	seen := make(map[string]*table.Group, len(list))
	wrong, exchanged := map[string]error{}, map[string][]Exchanged{}
	if of := names[Classic]; of != nil {
		all, failed := c.admin.DescribeGroups(ctx, of...)
		err = errors.Join(err, failed)
		for name := range all {
			in := all[name]
			seen[name], wrong[name], exchanged[name] = classicGroup(&in), in.Err, exchangedBytes(&in)
		}
	}
	if of := names[Consumer]; of != nil {
		all, failed := c.admin.DescribeConsumerGroups(ctx, of...)
		err = errors.Join(err, failed)
		for name := range all {
			in := all[name]
			seen[name], wrong[name] = modernGroup(&in), in.Err
		}
	}
	if of := names[Share]; of != nil {
		all, failed := c.admin.DescribeShareGroups(ctx, of...)
		err = errors.Join(err, failed)
		for name := range all {
			in := all[name]
			seen[name], wrong[name] = shareGroup(&in), in.Err
		}
	}
	if of := names[Streams]; of != nil {
		err = errors.Join(err, c.describeStreams(ctx, of, func(g *table.Group, refused error) { seen[g.Name], wrong[g.Name] = g, refused }))
	}
	for _, g := range list {
		if seen[g.Name] != nil {
			groups = append(groups, Group{seen[g.Name], g.Kind, wrong[g.Name], exchanged[g.Name]})
		}
	}
	return groups, err
}

// Open is a transaction that is open in a partition.
type Open struct {
	At       protocol.TopicPartition
	First    int64
	Producer int64 // producer id
}

// Transactions returns the open transactions in the given partitions.
func (c *Cluster) Transactions(ctx context.Context, parts []protocol.TopicPartition) (open []Open, err error) {
	topics := kadm.TopicsSet{}
	for _, at := range parts {
		topics.Add(at.Topic, int32(at.Partition))
	}
	described, err := c.admin.DescribeProducers(ctx, topics)
	described.EachProducer(func(p kadm.DescribedProducer) {
		if p.CurrentTxnStartOffset >= 0 {
			open = append(open, Open{protocol.TopicPartition{Topic: p.Topic, Partition: protocol.Partition(p.Partition)}, p.CurrentTxnStartOffset, p.ProducerID})
		}
	})
	return open, err
}
