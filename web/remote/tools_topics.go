package remote

import (
	"cmp"
	"context"
	"errors"
	"maps"
	"slices"
	"strconv"
	"strings"

	"github.com/twmb/franz-go/pkg/kerr"
	"github.com/twmb/franz-go/pkg/kmsg"

	"partita/engine/protocol"
	"partita/engine/setting"
	"partita/engine/tools"
)

// This file sends the requests of Kafka's tools about brokers, topics and settings.

func (t *ToolCluster) askMetadata(to brokerOf, cmd *protocol.Metadata) (*kmsg.MetadataResponse, error) {
	q := kmsg.NewPtrMetadataRequest() // by default, this request does not auto-create topics
	if !cmd.All {
		q.Topics = []kmsg.MetadataRequestTopic{}
		for _, name := range cmd.Names {
			q.Topics = append(q.Topics, kmsg.MetadataRequestTopic{Topic: &name})
		}
	}
	a, err := q.RequestWith(t.ctx, to)
	if err == nil {
		for _, b := range a.Brokers {
			t.noteAddress(b.NodeID, b.Host, b.Port)
		}
	}
	return a, err
}

func (t *ToolCluster) describeCluster(to brokerOf) (protocol.Body, error) {
	a, err := t.askMetadata(to, &protocol.Metadata{})
	if err != nil {
		return nil, err
	}
	body := &protocol.DescribeClusterReply{Controller: a.ControllerID}
	for _, b := range a.Brokers {
		body.Brokers = append(body.Brokers, protocol.BrokerMetadata{ID: b.NodeID, Rack: stringOrEmpty(b.Rack)})
	}
	slices.SortFunc(body.Brokers, func(a, b protocol.BrokerMetadata) int { return cmp.Compare(a.ID, b.ID) })
	return body, nil
}

func (t *ToolCluster) describeTopics(to brokerOf, cmd *protocol.Metadata, withELR bool) (protocol.Body, error) {
	a, err := t.askMetadata(to, cmd)
	if err != nil {
		return nil, err
	}
	found := map[string]protocol.TopicMetadata{}
	for _, in := range a.Topics {
		name := stringOrEmpty(in.Topic)
		topic := protocol.TopicMetadata{Code: protocol.Code(in.ErrorCode), Name: name, Topic: t.number(name, in.TopicID), Internal: in.IsInternal,
			Partitions: make([]protocol.PartitionMetadata, len(in.Partitions))}
		for _, p := range in.Partitions {
			topic.Partitions[p.Partition] = protocol.PartitionMetadata{Code: protocol.Code(p.ErrorCode), Leader: p.Leader, LeaderEpoch: p.LeaderEpoch,
				Replicas: p.Replicas, ISR: p.ISR, UnknownELR: true}
		}
		found[name] = topic
	}
	if withELR {
		t.addELR(to, found)
	}
	body, names := &protocol.MetadataReply{Controller: a.ControllerID}, cmd.Names
	if cmd.All {
		names = slices.Sorted(maps.Keys(found))
	}
	for _, name := range names {
		topic, ok := found[name]
		if !ok {
			return nil, errIncomplete
		}
		body.Topics = append(body.Topics, topic)
	}
	return body, nil
}

// addELR adds the eligible leader replicas (KIP-966) to topics, using paginated requests. They stay unknown if the
// broker does not provide them.
func (t *ToolCluster) addELR(to brokerOf, topics map[string]protocol.TopicMetadata) {
	q := kmsg.NewPtrDescribeTopicPartitionsRequest()
	for _, name := range slices.Sorted(maps.Keys(topics)) {
		q.Topics = append(q.Topics, kmsg.DescribeTopicPartitionsRequestTopic{Topic: name})
	}
	for {
		a, err := q.RequestWith(t.ctx, to)
		if err != nil {
			return
		}
		learnt := false
		for _, in := range a.Topics {
			parts := topics[stringOrEmpty(in.Topic)].Partitions
			for _, p := range in.Partitions {
				if int(p.Partition) < len(parts) && parts[p.Partition].UnknownELR {
					part := &parts[p.Partition]
					// Overwrite these fields too, so that a partition's line of output comes from one response.
					part.Leader, part.Replicas, part.ISR = p.LeaderID, p.Replicas, p.ISR
					part.ELR, part.LastELR, part.UnknownELR, learnt = p.EligibleLeaderReplicas, p.LastKnownELR, false, true
				}
			}
		}
		if a.NextCursor == nil || !learnt {
			return
		}
		q.Cursor = &kmsg.DescribeTopicPartitionsRequestCursor{Topic: a.NextCursor.Topic, Partition: a.NextCursor.Partition}
	}
}

// listReassignments lists the reassignments in progress. The broker forwards this request to the controller. The
// request has its own timeout, so that a missing controller does not mark the broker as unresponsive.
func (t *ToolCluster) listReassignments(to brokerOf) (protocol.Body, error) {
	ctx, stop := context.WithTimeout(t.ctx, min(anyMost, t.c.opts.Timeout))
	defer stop()
	all, err := fetchReassignments(ctx, t.c.client.Broker(int(to.id)))
	if errors.Is(err, kerr.NotController) {
		all, err = fetchReassignments(ctx, t.c.client)
	}
	body := &protocol.ListReassignmentsReply{}
	for at, m := range all {
		body.Partitions = append(body.Partitions, protocol.OngoingReassignment{Topic: at.Topic, Partition: at.Partition, Replicas: m.Replicas, Adding: m.Adding, Removing: m.Removing})
	}
	return body, err
}

func (t *ToolCluster) listOffsets(to brokerOf, timestamp int64, batch []*tools.Call) error {
	parts := make([]protocol.TopicPartition, len(batch))
	for i, call := range batch {
		cmd := call.Command.(*protocol.ListOffsets)
		parts[i] = protocol.TopicPartition{Topic: t.TopicName(cmd.Topic), Partition: cmd.Partition}
	}
	offsets, refused, err := listOffsets(t.ctx, to, Place{at: timestamp}, parts)
	for i := 0; i < len(batch) && err == nil; i++ {
		if batch[i].Reply = (protocol.Reply{Offset: protocol.Offset(offsets[i])}); refused[i] != nil {
			batch[i].Reply = t.errorReply(to.id, refused[i])
		}
	}
	return err
}

// describeConfigs describes the settings of topics, or of one broker.
func (t *ToolCluster) describeConfigs(to brokerOf, batch []*tools.Call) error {
	q := kmsg.NewPtrDescribeConfigsRequest()
	for _, call := range batch {
		r := kmsg.DescribeConfigsRequestResource{ResourceType: kmsg.ConfigResourceTypeBroker, ResourceName: strconv.Itoa(int(to.id))}
		if cmd, ok := call.Command.(*protocol.DescribeConfigs); ok {
			r.ResourceType, r.ResourceName = kmsg.ConfigResourceTypeTopic, cmd.Topic
		}
		q.Resources, q.IncludeSynonyms = append(q.Resources, r), q.IncludeSynonyms || call.Full
	}
	a, err := q.RequestWith(t.ctx, to)
	if err != nil {
		return err
	}
	found := map[string]*kmsg.DescribeConfigsResponseResource{}
	for i := range a.Resources {
		found[a.Resources[i].ResourceName] = &a.Resources[i]
	}
	for i, call := range batch {
		switch r := found[q.Resources[i].ResourceName]; {
		case r == nil:
			call.Reply = t.errorReply(to.id, errIncomplete)
		case r.ErrorCode != 0:
			call.Reply = t.errorReply(to.id, codeError(r.ErrorCode, r.ErrorMessage))
		default:
			call.Reply.Body, call.Synonyms = describedConfigs(r.Configs)
		}
	}
	return nil
}

// nullValue is what Kafka's tools print for a setting that is unset or sensitive.
const nullValue = "null"

// describedConfigs returns the settings sorted by name, and the synonyms of each setting.
func describedConfigs(configs []kmsg.DescribeConfigsResponseResourceConfig) (protocol.Body, [][]setting.Synonym) {
	value := func(v *string) string { return *cmp.Or(v, kmsg.StringPtr(nullValue)) }
	source := func(s kmsg.ConfigSource) setting.Source {
		if s < 0 || setting.Source(s) > setting.DynamicGroup { // a source that package setting does not define
			return 0
		}
		return setting.Source(s)
	}
	slices.SortFunc(configs, func(a, b kmsg.DescribeConfigsResponseResourceConfig) int { return strings.Compare(a.Name, b.Name) })
	body, synonyms := &protocol.DescribeConfigsReply{}, make([][]setting.Synonym, len(configs))
	for i, c := range configs {
		body.Entries = append(body.Entries, protocol.DescribedConfig{Name: c.Name, Value: value(c.Value), Source: source(c.Source), Sensitive: c.IsSensitive})
		for _, s := range c.ConfigSynonyms {
			synonyms[i] = append(synonyms[i], setting.Synonym{Name: s.Name, Value: value(s.Value), Source: source(s.Source)})
		}
	}
	return body, synonyms
}

// sendToController calls send with the broker that Connect found, which forwards the request to the controller
// (KIP-590). On NOT_CONTROLLER, it retries and lets the client library find the controller.
func (t *ToolCluster) sendToController(send func(to kmsg.Requestor) error) error {
	err := send(brokerOf{t, t.first})
	if tools.Code(err) == protocol.NotController {
		return send(t.c.client)
	}
	return err
}

func (t *ToolCluster) timeoutMillis() int32 { return int32(t.c.opts.Timeout.Milliseconds()) }

func (t *ToolCluster) createTopic(cmd *protocol.CreateTopic) error {
	topic := kmsg.CreateTopicsRequestTopic{Topic: cmd.Name, NumPartitions: cmd.Partitions, ReplicationFactor: cmd.ReplicationFactor}
	for p, replicas := range cmd.Replicas {
		topic.ReplicaAssignment = append(topic.ReplicaAssignment, kmsg.CreateTopicsRequestTopicReplicaAssignment{Partition: int32(p), Replicas: replicas})
	}
	for _, e := range cmd.Config {
		topic.Configs = append(topic.Configs, kmsg.CreateTopicsRequestTopicConfig{Name: e.Name, Value: &e.Value})
	}
	q := &kmsg.CreateTopicsRequest{Topics: []kmsg.CreateTopicsRequestTopic{topic}, TimeoutMillis: t.timeoutMillis(), ValidateOnly: t.ValidateOnly}
	return t.sendToController(func(to kmsg.Requestor) error {
		a, err := q.RequestWith(t.ctx, to)
		if err != nil || len(a.Topics) != 1 {
			return cmp.Or(err, errIncomplete)
		}
		return codeError(a.Topics[0].ErrorCode, a.Topics[0].ErrorMessage)
	})
}

func (t *ToolCluster) deleteTopic(cmd *protocol.DeleteTopic) error {
	if t.ValidateOnly { // DeleteTopics has no validate-only mode
		return nil
	}
	q := &kmsg.DeleteTopicsRequest{TopicNames: []string{cmd.Name}, Topics: []kmsg.DeleteTopicsRequestTopic{{Topic: &cmd.Name}}, TimeoutMillis: t.timeoutMillis()}
	return t.sendToController(func(to kmsg.Requestor) error {
		a, err := q.RequestWith(t.ctx, to)
		if err != nil || len(a.Topics) != 1 {
			return cmp.Or(err, errIncomplete)
		}
		return codeError(a.Topics[0].ErrorCode, a.Topics[0].ErrorMessage)
	})
}

func (t *ToolCluster) createPartitions(cmd *protocol.CreatePartitions) error {
	topic := kmsg.CreatePartitionsRequestTopic{Topic: cmd.Name, Count: cmd.Count}
	// Send an assignment only if the command has one. Kafka rejects an empty list, and chooses the replicas itself
	// for null.
	if cmd.Replicas != nil {
		topic.Assignment = []kmsg.CreatePartitionsRequestTopicAssignment{}
	}
	for _, replicas := range cmd.Replicas {
		topic.Assignment = append(topic.Assignment, kmsg.CreatePartitionsRequestTopicAssignment{Replicas: replicas})
	}
	q := &kmsg.CreatePartitionsRequest{Topics: []kmsg.CreatePartitionsRequestTopic{topic}, TimeoutMillis: t.timeoutMillis(), ValidateOnly: t.ValidateOnly}
	return t.sendToController(func(to kmsg.Requestor) error {
		a, err := q.RequestWith(t.ctx, to)
		if err != nil || len(a.Topics) != 1 {
			return cmp.Or(err, errIncomplete)
		}
		return codeError(a.Topics[0].ErrorCode, a.Topics[0].ErrorMessage)
	})
}

func (t *ToolCluster) alterConfig(cmd *protocol.AlterConfig) error {
	resource := kmsg.IncrementalAlterConfigsRequestResource{ResourceType: kmsg.ConfigResourceTypeTopic, ResourceName: cmd.Topic}
	for _, e := range cmd.Entries {
		config := kmsg.IncrementalAlterConfigsRequestResourceConfig{Name: e.Name, Op: kmsg.IncrementalAlterConfigOpSet, Value: &e.Value}
		if e.Unset {
			config.Op, config.Value = kmsg.IncrementalAlterConfigOpDelete, nil
		}
		resource.Configs = append(resource.Configs, config)
	}
	q := &kmsg.IncrementalAlterConfigsRequest{Resources: []kmsg.IncrementalAlterConfigsRequestResource{resource}, ValidateOnly: t.ValidateOnly}
	return t.sendToController(func(to kmsg.Requestor) error {
		a, err := q.RequestWith(t.ctx, to)
		if err != nil || len(a.Resources) != 1 {
			return cmp.Or(err, errIncomplete)
		}
		return codeError(a.Resources[0].ErrorCode, a.Resources[0].ErrorMessage)
	})
}
