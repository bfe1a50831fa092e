package client

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"github.com/twmb/franz-go/pkg/kmsg"

	"partita/engine/console/tools"
	"partita/engine/kafka/config"
	"partita/engine/kafka/protocol"
)

// This file sends the requests of Kafka's tools about the settings of topics, brokers and groups.

// configResource returns the topic, broker or group that a call is about. entries holds the changes, if any.
func configResource(call *tools.Call) (kind kmsg.ConfigResourceType, name string, entries []protocol.ConfigEntry) {
	var broker int32
	switch cmd := call.Command.(type) {
	case *protocol.DescribeConfigs:
		return kmsg.ConfigResourceTypeTopic, cmd.Topic, nil
	case *protocol.AlterConfig:
		return kmsg.ConfigResourceTypeTopic, cmd.Topic, cmd.Entries
	case *protocol.DescribeGroupConfig:
		return kmsg.ConfigResourceTypeGroupConfig, cmd.Group, nil
	case *protocol.AlterGroupConfig:
		return kmsg.ConfigResourceTypeGroupConfig, cmd.Group, cmd.Entries
	case *protocol.DescribeBrokerConfigs:
		broker = cmd.Broker
	case *protocol.AlterBrokerConfig:
		broker, entries = cmd.Broker, cmd.Entries
	}
	if !call.Defaults {
		name = strconv.Itoa(int(broker))
	}
	return kmsg.ConfigResourceTypeBroker, name, entries
}

// describeConfigs describes the settings of topics, or of one broker or group.
func (t *ToolCluster) describeConfigs(to brokerOf, batch []*tools.Call) error {
	q := kmsg.NewPtrDescribeConfigsRequest()
	for _, call := range batch {
		kind, name, _ := configResource(call)
		q.Resources, q.IncludeSynonyms = append(q.Resources, kmsg.DescribeConfigsRequestResource{ResourceType: kind, ResourceName: name}), q.IncludeSynonyms || call.Full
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

// NullValue is what Kafka's tools print for a setting that is unset or sensitive.
const NullValue = "null"

// describedConfigs returns the settings sorted by name, and the synonyms of each setting.
func describedConfigs(configs []kmsg.DescribeConfigsResponseResourceConfig) (protocol.Body, [][]config.Synonym) {
	value := func(v *string) string { return *cmp.Or(v, kmsg.StringPtr(NullValue)) }
	source := func(s kmsg.ConfigSource) config.Source {
		if s < 0 || config.Source(s) > config.DynamicGroup { // a source that package config does not define
			return 0
		}
		return config.Source(s)
	}
	slices.SortFunc(configs, func(a, b kmsg.DescribeConfigsResponseResourceConfig) int { return strings.Compare(a.Name, b.Name) })
	body, synonyms := &protocol.DescribeConfigsReply{}, make([][]config.Synonym, len(configs))
	for i, c := range configs {
		body.Entries = append(body.Entries, protocol.DescribedConfig{Name: c.Name, Value: value(c.Value), Source: source(c.Source), Sensitive: c.IsSensitive})
		for _, s := range c.ConfigSynonyms {
			synonyms[i] = append(synonyms[i], config.Synonym{Name: s.Name, Value: value(s.Value), Source: source(s.Source)})
		}
	}
	return body, synonyms
}

// alterConfigs changes the settings of one topic, broker or group.
func (t *ToolCluster) alterConfigs(call *tools.Call) error {
	kind, name, entries := configResource(call)
	resource := kmsg.IncrementalAlterConfigsRequestResource{ResourceType: kind, ResourceName: name}
	for _, e := range entries {
		config := kmsg.IncrementalAlterConfigsRequestResourceConfig{Name: e.Name, Op: kmsg.IncrementalAlterConfigOpSet, Value: &e.Value}
		if e.Unset {
			config.Op, config.Value = kmsg.IncrementalAlterConfigOpDelete, nil
		}
		resource.Configs = append(resource.Configs, config)
	}
	q := &kmsg.IncrementalAlterConfigsRequest{Resources: []kmsg.IncrementalAlterConfigsRequestResource{resource}, ValidateOnly: t.ValidateOnly}
	send := func(to kmsg.Requestor) error {
		a, err := q.RequestWith(t.ctx, to)
		if err != nil || len(a.Resources) != 1 {
			return cmp.Or(err, errIncomplete)
		}
		return codeError(a.Resources[0].ErrorCode, a.Resources[0].ErrorMessage)
	}
	if cmd, ok := call.Command.(*protocol.AlterBrokerConfig); ok && !call.Defaults {
		call.Broker = cmd.Broker // only a broker itself can validate its settings
		return send(brokerOf{t, cmd.Broker})
	}
	return t.sendToController(send)
}

// GroupsWithSettings returns the names of the groups that have settings of their own (KIP-1142), sorted.
func (t *ToolCluster) GroupsWithSettings() (names []string, err error) {
	q := &kmsg.ListConfigResourcesRequest{ResourceTypes: []int8{int8(kmsg.ConfigResourceTypeGroupConfig)}}
	a, err := q.RequestWith(t.ctx, brokerOf{t, t.first})
	if err != nil {
		return nil, t.toolError(err)
	}
	for _, r := range a.ConfigResources {
		if a.Version > 0 { // version 0 lists only resources of client metrics
			names = append(names, r.Name)
		}
	}
	slices.Sort(names)
	return names, codeError(a.ErrorCode, nil)
}
