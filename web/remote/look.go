package remote

import (
	"context"
	"errors"
	"math"
	"slices"
	"strings"
	"time"

	"github.com/twmb/franz-go/pkg/kadm"
	"github.com/twmb/franz-go/pkg/kerr"
	"github.com/twmb/franz-go/pkg/kmsg"

	"partita/engine/protocol"
	"partita/engine/table"
	"partita/engine/tools"
)

// Unknown stands for an offset or a broker that cannot be known.
const Unknown = -1

// Broker is a broker that lives.
type Broker struct {
	ID   int32
	Rack string
}

// Topic is a topic as its brokers tell it to others.
type Topic struct {
	Name       string
	ID         [16]byte
	Internal   bool
	Partitions []Partition // by number
	Err        error       // why nothing more is known of it
}

// Partition is one partition of a topic.
type Partition struct {
	Leader, Epoch    int32   // Unknown: nobody leads it
	Replicas, InSync []int32 // the preferred leader first
	Offline          []int32 // replicas whose brokers are down
}

// Metadata is what any broker knows of all.
type Metadata struct {
	Brokers []Broker // that live
	Topics  []Topic  // by name
}

// Metadata asks about topics by name; without names about all, which may take long for thousands. took
// is how long the broker took that answered.
func (c *Cluster) Metadata(ctx context.Context, names []string) (m Metadata, took time.Duration, err error) {
	return anyBroker(ctx, c, func(ctx context.Context, to kmsg.Requestor) (Metadata, error) { return metadata(ctx, to, names) })
}

func metadata(ctx context.Context, to kmsg.Requestor, names []string) (m Metadata, err error) {
	q := kmsg.NewPtrMetadataRequest() // which makes no topic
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
		m.Brokers = append(m.Brokers, Broker{b.NodeID, text(b.Rack)})
	}
	slices.SortFunc(m.Brokers, func(a, b Broker) int { return int(a.ID) - int(b.ID) })
	for _, t := range a.Topics {
		topic := Topic{Name: text(t.Topic), ID: t.TopicID, Internal: t.IsInternal, Err: kerr.ErrorForCode(t.ErrorCode), Partitions: make([]Partition, len(t.Partitions))}
		for _, p := range t.Partitions {
			topic.Partitions[p.Partition] = Partition{Leader: p.Leader, Epoch: p.LeaderEpoch, Replicas: p.Replicas, InSync: p.ISR, Offline: p.OfflineReplicas}
		}
		m.Topics = append(m.Topics, topic)
	}
	slices.SortFunc(m.Topics, func(a, b Topic) int { return strings.Compare(a.Name, b.Name) })
	return m, nil
}

// ErrNoController is why nobody says who the controller is: there is none.
var ErrNoController = errors.New("no controller answers")

// Controller gives the broker that leads the controllers' quorum. A broker asks the controller itself for that,
// so where no broker has an answer in time there is none. Redpanda refuses the question.
func (c *Cluster) Controller(ctx context.Context) (int32, error) {
	id, _, err := anyBroker(ctx, c, controller)
	if errors.Is(err, kerr.RequestTimedOut) || errors.Is(err, context.DeadlineExceeded) {
		err = ErrNoController
	}
	return id, err
}

// passedOn is a request that a broker passes on to the controller, for which it may wait long. Kafka answers the
// requests of a connection one after the other, so this one goes the way of those that have a timeout: else
// whoever asks for the controller where there is none has silenced the broker.
type passedOn struct{ kmsg.Request }

// Timeout tells the client to take that way.
func (passedOn) Timeout() int32 { return int32(anyMost.Milliseconds()) }

func controller(ctx context.Context, to kmsg.Requestor) (int32, error) {
	q := kmsg.NewPtrDescribeQuorumRequest()
	t, p := kmsg.NewDescribeQuorumRequestTopic(), kmsg.NewDescribeQuorumRequestTopicPartition()
	t.Topic = "__cluster_metadata"
	t.Partitions = append(t.Partitions, p)
	q.Topics = append(q.Topics, t)
	answer, err := to.Request(ctx, passedOn{q})
	if err != nil {
		return Unknown, err
	}
	a := answer.(*kmsg.DescribeQuorumResponse)
	if err = kerr.ErrorForCode(a.ErrorCode); err != nil || len(a.Topics) != 1 || len(a.Topics[0].Partitions) != 1 {
		return Unknown, err
	}
	return a.Topics[0].Partitions[0].LeaderID, nil
}

// Ping asks a broker for next to nothing, and says how long the answer took.
func (c *Cluster) Ping(ctx context.Context, broker int32) (took time.Duration, err error) {
	q := kmsg.NewPtrApiVersionsRequest()
	q.ClientSoftwareName, q.ClientSoftwareVersion = "partita", "1"
	began := time.Now()
	_, err = c.client.Broker(int(broker)).RetriableRequest(ctx, q)
	return time.Since(began), err
}

// describe is the bit of Kafka's AclOperation.DESCRIBE among the operations that one may do.
const describe = 1 << 8

// SeesGroups tells whether this user is told of every group. Kafka leaves out of a list what he may
// not describe, without a word (KIP-430 tells what he may).
func (c *Cluster) SeesGroups(ctx context.Context) (bool, error) {
	sees, _, err := anyBroker(ctx, c, func(ctx context.Context, to kmsg.Requestor) (bool, error) {
		q := kmsg.NewPtrDescribeClusterRequest()
		q.IncludeClusterAuthorizedOperations = true
		a, err := q.RequestWith(ctx, to)
		if err == nil {
			err = kerr.ErrorForCode(a.ErrorCode)
		}
		return err == nil && (a.ClusterAuthorizedOperations == math.MinInt32 || a.ClusterAuthorizedOperations&describe != 0), err
	})
	return sees, err
}

// Place says which offset of a partition is asked for.
type Place struct {
	own       bool // of the very broker, whether or not it leads: KIP-392's debugging replica
	committed bool
	at        int64
}

// Since is the first record that is no older than a time; where there is none, no offset is known.
func Since(t time.Time) Place { return Place{at: t.UnixMilli()} }

// The places of a log.
var (
	LogStart      = Place{at: -2}
	HighWatermark = Place{at: -1}
	LastStable    = Place{at: -1, committed: true}
	OwnLogEnd     = Place{at: -1, own: true} // Redpanda does not tell it
)

// Offsets asks a broker for a place in the logs of partitions, and gives an offset for each of
// them, or Unknown. refused is the first reason why one is, if there is any.
func (c *Cluster) Offsets(ctx context.Context, broker int32, place Place, parts []protocol.TopicPartition) (offsets []int64, refused, err error) {
	offsets, each, err := listOffsets(ctx, c.client.Broker(int(broker)), place, parts)
	for _, e := range each {
		if code, ok := errors.AsType[*tools.Error](e); ok {
			e = kerr.ErrorForCode(int16(code.Code))
		}
		refused = errors.Join(refused, e)
	}
	return offsets, refused, err
}

// listOffsets returns for each partition an offset, or Unknown and the reason.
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
				offsets[i] = p.Offset
				delete(index, parts[i])
				if refused[i] = refusal(p.ErrorCode, nil); refused[i] != nil {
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

// Kinds of group, as Kafka names them.
const (
	Classic  = "Classic"
	Consumer = "Consumer"
	Share    = "Share"
)

// Listed is a group by name.
type Listed struct {
	Name, State string
	Kind        string // Classic, Consumer or Share
}

// Groups lists the groups of the cluster in order, those of consumers only. Groups whose
// coordinator does not answer are missing, and err says so.
func (c *Cluster) Groups(ctx context.Context) (list []Listed, err error) {
	for _, shard := range c.client.RequestSharded(ctx, kmsg.NewPtrListGroupsRequest()) {
		some, refused := listed(shard.Resp, shard.Err)
		list, err = append(list, some...), errors.Join(err, refused)
	}
	sortListed(list)
	return list, err
}

// GroupsOf lists the groups that a broker coordinates, as Groups does.
func (c *Cluster) GroupsOf(ctx context.Context, broker int32) (list []Listed, err error) {
	list, err = listed(c.client.Broker(int(broker)).Request(ctx, kmsg.NewPtrListGroupsRequest()))
	sortListed(list)
	return list, err
}

func sortListed(list []Listed) {
	slices.SortFunc(list, func(a, b Listed) int { return strings.Compare(a.Name, b.Name) })
}

// listed reads one coordinator's answer.
func listed(answer kmsg.Response, failed error) (list []Listed, err error) {
	if failed != nil {
		return nil, failed
	}
	a := answer.(*kmsg.ListGroupsResponse)
	for _, g := range a.Groups {
		switch g.ProtocolType {
		case "", "consumer", "share":
			kind := Classic // brokers before 3.8 know no other
			for _, other := range []string{Consumer, Share} {
				if strings.EqualFold(g.GroupType, other) {
					kind = other
				}
			}
			list = append(list, Listed{g.Group, g.GroupState, kind})
		}
	}
	return list, kerr.ErrorForCode(a.ErrorCode)
}

// Group is a group with its members.
type Group struct {
	*table.Group
	Kind string
	Err  error // why nothing more is known of it
}

// Describe asks about groups by what they are called and what they are.
func (c *Cluster) Describe(ctx context.Context, list []Listed) (groups []Group, err error) {
	names := map[string][]string{}
	for _, g := range list {
		names[g.Kind] = append(names[g.Kind], g.Name)
	}
	seen := make(map[string]*table.Group, len(list))
	wrong := map[string]error{}
	if of := names[Classic]; of != nil {
		all, failed := c.admin.DescribeGroups(ctx, of...)
		err = errors.Join(err, failed)
		for name := range all {
			in := all[name]
			seen[name], wrong[name] = classicGroup(&in), in.Err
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
	for _, g := range list {
		if seen[g.Name] != nil {
			groups = append(groups, Group{seen[g.Name], g.Kind, wrong[g.Name]})
		}
	}
	return groups, err
}

// Everything stands for the end of a log, wherever that is: a group has read all.
const Everything = math.MaxInt64

// Committed gives how far groups have read, by group and partition. Share groups have no such
// offsets, but a start: everything before it is settled. Kafka 4.4 moves it some time after that, so where it
// says that nothing is left to read the group has read Everything.
func (c *Cluster) Committed(ctx context.Context, list []Listed) (all map[string]map[protocol.TopicPartition]int64, err error) {
	all = make(map[string]map[protocol.TopicPartition]int64, len(list))
	var names, shares []string
	for _, g := range list {
		all[g.Name] = map[protocol.TopicPartition]int64{}
		if g.Kind == Share {
			shares = append(shares, g.Name)
		} else {
			names = append(names, g.Name)
		}
	}
	if names != nil {
		for name, of := range c.admin.FetchManyOffsets(ctx, names...) {
			if of.Err != nil {
				err = errors.Join(err, of.Err)
			}
			of.Fetched.Each(func(o kadm.OffsetResponse) {
				if o.Err == nil && o.At >= 0 && all[name] != nil { // an answer can name a group that was not asked for
					all[name][protocol.TopicPartition{Topic: o.Topic, Partition: protocol.Partition(o.Partition)}] = o.At
				}
			})
		}
	}
	if shares != nil {
		described, failed := c.admin.DescribeShareGroupOffsets(ctx, shares...)
		err = errors.Join(err, failed)
		for name, of := range described {
			err = errors.Join(err, of.Err)
			for topic, parts := range of.Offsets {
				for p, o := range parts {
					at := protocol.TopicPartition{Topic: topic, Partition: protocol.Partition(p)}
					switch {
					case o.Err != nil || o.StartOffset < 0 || all[name] == nil:
					case o.Lag == 0:
						all[name][at] = Everything
					default:
						all[name][at] = o.StartOffset
					}
				}
			}
		}
	}
	return all, err
}

// Open is a transaction that is open in a partition.
type Open struct {
	At       protocol.TopicPartition
	First    int64
	Producer int64 // its id
}

// Transactions gives those that are open in partitions.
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
