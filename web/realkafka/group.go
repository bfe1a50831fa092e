package realkafka

import (
	"cmp"
	"context"
	"errors"

	"github.com/twmb/franz-go/pkg/kadm"
	"github.com/twmb/franz-go/pkg/kerr"
	"github.com/twmb/franz-go/pkg/kgo"
	"github.com/twmb/franz-go/pkg/kmsg"
	"github.com/twmb/franz-go/pkg/kversion"

	"partita/engine/explain/frame"
)

// unknown stands for an offset, an epoch or a broker that is missing or not known, as in Kafka's protocol.
const unknown = -1

// maxOffset is the largest offset that Partita takes from a client. JavaScript's numbers are exact up to this value.
const maxOffset = 1 << 53

// group describes a group of any kind.
type group struct {
	name        string
	kind        frame.GroupKind
	state       string // Kafka's name, such as Stable
	assignor    string
	epoch       int32 // unknown in a classic group, whose coordinator does not tell the generation
	coordinator int32
	members     []groupMember
}

type groupMember struct {
	id, clientID, instance, rack string
	epoch                        int32 // unknown in a classic group
	topics                       []string
	regex                        string
	// No broker checks the assignment of a classic group, so it can name partitions that do not exist.
	assigned kadm.TopicsSet
}

func (g *group) isRebalancing() bool {
	switch g.state {
	case "PreparingRebalance", "CompletingRebalance", "Assigning", "Reconciling":
		return true
	}
	return false
}

// admin is kadm's client, which also describes a consumer group whose protocol is not known.
type admin struct {
	*kadm.Client
	hasKIP848 bool // the cluster has the API ConsumerGroupDescribe
}

// connectAdmin checks that a broker answers the client, and returns an admin that uses the client.
func connectAdmin(ctx context.Context, client *kgo.Client) (*admin, error) {
	if err := client.Ping(ctx); err != nil {
		return nil, err
	}
	request := kmsg.NewPtrApiVersionsRequest()
	request.ClientSoftwareName, request.ClientSoftwareVersion = "partita", "1"
	versions, err := request.RequestWith(ctx, client)
	if err != nil {
		return nil, err
	}
	return &admin{kadm.NewClient(client), kversion.FromApiVersionsResponse(versions).HasKey(int16(kmsg.ConsumerGroupDescribe))}, nil
}

// describeGroup describes a consumer group. A group that does not exist is described as empty.
func (a *admin) describeGroup(ctx context.Context, name string) (*group, error) {
	described, err := a.DescribeGroups(ctx, name)
	classic := described[name]
	err = cmp.Or(err, classic.Err)
	switch {
	case err == nil && classic.State != "Dead": // before Kafka 4.0, a missing group is Dead (KIP-1043)
		return classicGroup(&classic), nil
	case err != nil && !errors.Is(err, kerr.GroupIDNotFound):
		return nil, err
	}
	empty := &group{name: name, kind: frame.KindClassic, state: "Empty", epoch: unknown, coordinator: classic.Coordinator.NodeID}
	if !a.hasKIP848 {
		return empty, nil
	}
	consumers, err := a.DescribeConsumerGroups(ctx, name)
	consumer := consumers[name]
	err = cmp.Or(err, consumer.Err)
	switch {
	case errors.Is(err, kerr.GroupIDNotFound), errors.Is(err, kerr.UnsupportedVersion):
		return empty, nil
	case err != nil:
		return nil, err
	}
	return consumerGroup(&consumer), nil
}

func classicGroup(from *kadm.DescribedGroup) *group {
	g := &group{name: from.Group, kind: frame.KindClassic, state: from.State, assignor: from.Protocol, epoch: unknown,
		coordinator: from.Coordinator.NodeID}
	for _, m := range from.Members {
		member := groupMember{id: m.MemberID, clientID: m.ClientID, instance: stringOrEmpty(m.InstanceID), epoch: unknown}
		if subscription, ok := m.Join.AsConsumer(); ok {
			member.topics, member.rack = subscription.Topics, stringOrEmpty(subscription.Rack)
		}
		if assignment, ok := m.Assigned.AsConsumer(); ok {
			for _, t := range assignment.Topics {
				member.assigned.Add(t.Topic, t.Partitions...)
			}
		}
		g.members = append(g.members, member)
	}
	return g
}

func consumerGroup(from *kadm.DescribedConsumerGroup) *group {
	g := &group{name: from.Group, kind: frame.KindConsumer, state: from.State, assignor: from.AssignorName, epoch: from.Epoch,
		coordinator: from.Coordinator.NodeID}
	for _, m := range from.Members {
		g.members = append(g.members, groupMember{id: m.MemberID, clientID: m.ClientID, instance: stringOrEmpty(m.InstanceID),
			rack: stringOrEmpty(m.RackID), epoch: m.MemberEpoch, topics: m.SubscribedTopics, regex: stringOrEmpty(m.SubscribedTopicRegex),
			assigned: m.Assignment})
	}
	return g
}

// describeShareGroup describes a share group (KIP-932), without its assignment.
func (a *admin) describeShareGroup(ctx context.Context, name string) (*group, error) {
	described, err := a.DescribeShareGroups(ctx, name)
	from := described[name]
	if err := cmp.Or(err, from.Err); err != nil {
		return nil, err
	}
	g := &group{name: name, kind: frame.KindShare, state: from.GroupState}
	for _, m := range from.Members {
		g.members = append(g.members, groupMember{id: m.MemberID, clientID: m.ClientID, rack: stringOrEmpty(m.RackID), topics: m.SubscribedTopicNames})
	}
	return g, nil
}

// committedOffsets returns a group's committed offsets in all topics. A group that does not exist has none.
func (a *admin) committedOffsets(ctx context.Context, name string) (kadm.OffsetResponses, error) {
	offsets, err := a.FetchOffsets(ctx, name)
	if errors.Is(err, kerr.GroupIDNotFound) {
		return nil, nil
	}
	offsets.DeleteFunc(func(o kadm.OffsetResponse) bool { return o.Err != nil || o.At < 0 })
	return offsets, err
}

// stringOrEmpty converts a nullable string of Kafka's protocol: null becomes "".
func stringOrEmpty(s *string) string {
	if s == nil {
		return ""
	}
	return *s
}

// nilIfEmpty is the reverse of stringOrEmpty.
func nilIfEmpty(s string) *string {
	if s == "" {
		return nil
	}
	return &s
}
