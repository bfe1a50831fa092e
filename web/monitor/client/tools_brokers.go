package client

import (
	"cmp"
	"net"
	"slices"
	"strconv"
	"strings"

	"github.com/twmb/franz-go/pkg/kmsg"

	"partita/engine/console/tools"
	"partita/engine/kafka/protocol"
)

// This file sends the requests of Kafka's tools about brokers and controllers.

func (t *ToolCluster) describeCluster(to brokerOf) (protocol.Body, error) {
	a, err := t.askMetadata(to, &protocol.Metadata{})
	if err != nil {
		return nil, err
	}
	return &protocol.DescribeClusterReply{Controller: a.ControllerID, Brokers: liveBrokers(a)}, nil
}

func (t *ToolCluster) describeLogDirs(to brokerOf) (protocol.Body, error) {
	a, err := kmsg.NewPtrDescribeLogDirsRequest().RequestWith(t.ctx, to) // no topic list means all topics
	if err != nil {
		return nil, err
	}
	body := &protocol.DescribeLogDirsReply{}
	for _, in := range a.Dirs {
		dir := protocol.LogDir{Path: in.Dir, Code: protocol.Code(in.ErrorCode)}
		for _, topic := range in.Topics {
			number := t.number(topic.Topic, [16]byte{})
			for _, p := range topic.Partitions {
				dir.Replicas = append(dir.Replicas, protocol.HeldReplica{Topic: number, Partition: protocol.Partition(p.Partition), Bytes: p.Size, Lag: p.OffsetLag, Future: p.IsFuture})
			}
		}
		slices.SortFunc(dir.Replicas, func(a, b protocol.HeldReplica) int {
			return cmp.Or(strings.Compare(t.TopicName(a.Topic), t.TopicName(b.Topic)), cmp.Compare(a.Partition, b.Partition))
		})
		body.Dirs = append(body.Dirs, dir)
	}
	return body, codeError(a.ErrorCode, nil)
}

// askVersions requests the APIs and the features of a broker. Its error is a *tools.Error.
func (t *ToolCluster) askVersions(broker int32) (*kmsg.ApiVersionsResponse, error) {
	answer, err := brokerOf{t, broker}.Request(t.ctx, cappedRequest{versionsRequest(), featuresVersion})
	if err != nil {
		reply := t.errorReply(broker, err)
		return nil, &tools.Error{Code: reply.Code, Reason: reply.Reason}
	}
	return answer.(*kmsg.ApiVersionsResponse), nil
}

// Features returns the features of the bootstrap broker, sorted by name, and the epoch of their levels or -1.
func (t *ToolCluster) Features() (list []protocol.Feature, epoch int64, err error) {
	a, err := t.askVersions(t.first)
	if err != nil {
		return nil, Unknown, err
	}
	levels := map[string]int16{}
	for _, f := range a.FinalizedFeatures {
		levels[f.Name] = f.MaxVersionLevel
	}
	for _, f := range a.SupportedFeatures {
		list = append(list, protocol.Feature{Name: f.Name, Min: f.MinVersion, Max: f.MaxVersion, Level: levels[f.Name]})
	}
	slices.SortFunc(list, func(a, b protocol.Feature) int { return strings.Compare(a.Name, b.Name) })
	return list, a.FinalizedFeaturesEpoch, codeError(a.ErrorCode, nil)
}

// APIs returns the APIs that a broker accepts, sorted by key.
func (t *ToolCluster) APIs(broker int32) (list []tools.API, err error) {
	a, err := t.askVersions(broker)
	if err != nil {
		return nil, err
	}
	for _, api := range a.ApiKeys {
		list = append(list, tools.API{Key: api.ApiKey, Min: api.MinVersion, Max: api.MaxVersion})
	}
	slices.SortFunc(list, func(a, b tools.API) int { return cmp.Compare(a.Key, b.Key) })
	return list, codeError(a.ErrorCode, nil)
}

// fencedVersion is the first version of DescribeCluster that can list fenced brokers (KIP-1073).
const fencedVersion = 2

// Endpoints returns the cluster's id and its brokers, sorted by id.
func (t *ToolCluster) Endpoints(fenced bool) (id string, list []tools.Endpoint, err error) {
	q := kmsg.NewPtrDescribeClusterRequest()
	q.IncludeFencedBrokers = fenced
	a, err := q.RequestWith(t.ctx, brokerOf{t, t.first})
	if err != nil {
		return "", nil, t.toolError(err)
	} else if fenced && a.Version < fencedVersion {
		return "", nil, &tools.Error{Code: protocol.UnsupportedVersion, Reason: "Brokers before Kafka 4.0 cannot list fenced brokers."}
	}
	for _, b := range a.Brokers {
		t.noteAddress(b.NodeID, b.Host, b.Port)
		list = append(list, tools.Endpoint{ID: b.NodeID, Rack: stringOrEmpty(b.Rack), Fenced: b.IsFenced})
	}
	slices.SortFunc(list, func(a, b tools.Endpoint) int { return cmp.Compare(a.ID, b.ID) })
	return a.ClusterID, list, codeError(a.ErrorCode, a.ErrorMessage)
}

// featuresVersion is the first version of ApiVersions that lists all features. Later versions expect the ids of
// the cluster and the broker.
const featuresVersion = 4

// Quorum returns the state of the controller quorum.
func (t *ToolCluster) Quorum() (quorum tools.Quorum, err error) {
	to := brokerOf{t, t.first}
	cluster, err := t.askMetadata(to, &protocol.Metadata{})
	if err != nil {
		return quorum, t.toolError(err)
	}
	a, err := describeQuorum(t.ctx, to)
	if err != nil {
		return quorum, t.toolError(err)
	}
	in := &a.Topics[0].Partitions[0]
	return tools.Quorum{ClusterID: stringOrEmpty(cluster.ClusterID), Leader: in.LeaderID, Epoch: in.LeaderEpoch, HighWatermark: in.HighWatermark,
		Voters: quorumReplicas(in.CurrentVoters, a.Nodes), Observers: quorumReplicas(in.Observers, a.Nodes)}, codeError(in.ErrorCode, in.ErrorMessage)
}

func quorumReplicas(states []kmsg.DescribeQuorumResponseTopicPartitionReplicaState, nodes []kmsg.DescribeQuorumResponseNode) (list []tools.QuorumReplica) {
	endpoints := map[int32][]string{}
	for _, node := range nodes {
		for _, l := range node.Listeners {
			endpoints[node.NodeID] = append(endpoints[node.NodeID], l.Name+"://"+net.JoinHostPort(l.Host, strconv.Itoa(int(l.Port))))
		}
	}
	for _, s := range states {
		list = append(list, tools.QuorumReplica{ID: s.ReplicaID, Directory: s.ReplicaDirectoryID, End: s.LogEndOffset,
			LastFetch: s.LastFetchTimestamp, LastCaughtUp: s.LastCaughtUpTimestamp, Endpoints: endpoints[s.ReplicaID]})
	}
	return list
}
