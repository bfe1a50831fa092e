package main

import (
	"encoding/json"
	"maps"
	"slices"
	"unicode/utf8"

	"partita/engine/console/table"
	"partita/engine/console/tools"
	"partita/engine/kafka/config"
	"partita/engine/kafka/protocol"
)

// These types are the output of --format json, one object per line. The field names match the rooms' JSON API
// (package api). An unknown value is null.

type jsonTopic struct {
	Name              string `json:"name"`
	Internal          bool   `json:"internal"`
	PartitionCount    int    `json:"partitionCount"`
	ReplicationFactor int    `json:"replicationFactor"`
}

type jsonTopicDetails struct {
	jsonTopic
	ID         string            `json:"id"`
	Configs    map[string]string `json:"configs"` // only the configs that are set on the topic itself
	Partitions []jsonPartition   `json:"partitions"`
}

type jsonPartition struct {
	Partition int     `json:"partition"`
	Leader    *int32  `json:"leader"` // broker id; null if the partition has no leader
	Replicas  []int32 `json:"replicas"`
	ISR       []int32 `json:"isr"`
	Adding    []int32 `json:"addingReplicas,omitempty"`
	Removing  []int32 `json:"removingReplicas,omitempty"`
}

type jsonListedGroup struct {
	Name  string `json:"name"`
	State string `json:"state"`
}

type jsonGroup struct {
	jsonListedGroup
	Assignor    string            `json:"assignor"`
	Coordinator int32             `json:"coordinator"` // broker id
	Lag         int64             `json:"lag"`         // sum over the partitions whose lag is known
	Members     []jsonMember      `json:"members"`
	Partitions  []jsonGroupOffset `json:"partitions"`
}

type jsonMember struct {
	ID         string               `json:"id"`
	ClientID   string               `json:"clientId"`
	InstanceID *string              `json:"instanceId"`
	Host       string               `json:"host"`
	Assignment []jsonTopicPartition `json:"assignment"`
}

type jsonTopicPartition struct {
	Topic     string `json:"topic"`
	Partition int32  `json:"partition"`
}

type jsonGroupOffset struct {
	jsonTopicPartition
	Committed *int64  `json:"committedOffset"`
	End       *int64  `json:"endOffset"`
	Lag       *int64  `json:"lag"`
	Owner     *string `json:"owner"` // member id
}

// nilIfNegative returns a pointer to n, or nil if n is negative.
func nilIfNegative[N int32 | int64](n N) *N {
	if n < 0 {
		return nil
	}
	return &n
}

// printJSON makes the console print each topic or group as a JSON object. If the parameter whole is false, it
// prints only the summary fields.
func printJSON(c *tools.Console, whole bool) {
	print := func(object any) {
		line, _ := json.Marshal(object) // marshalling these types cannot fail
		c.Print(string(line))
	}
	c.OnTopic = func(t *tools.Topic) {
		if j := topicJSON(t); whole {
			print(j)
		} else {
			print(j.jsonTopic)
		}
	}
	c.OnGroup = func(g *table.Group, offsets map[protocol.TopicPartition]table.Offset) {
		if j := groupJSON(g, offsets); whole {
			print(j)
		} else {
			print(j.jsonListedGroup)
		}
	}
}

func topicJSON(t *tools.Topic) jsonTopicDetails {
	j := jsonTopicDetails{jsonTopic{t.Name, t.Internal, len(t.Partitions), t.ReplicationFactor(0)}, t.ID, map[string]string{}, []jsonPartition{}}
	for _, s := range t.Settings {
		if s.Source == config.DynamicTopic {
			j.Configs[s.Name] = s.Value
		}
	}
	for i, p := range t.Partitions {
		j.Partitions = append(j.Partitions, jsonPartition{i, nilIfNegative(p.Leader), nonNil(p.Replicas), nonNil(p.ISR), t.Moving(i).Adding, t.Moving(i).Removing})
	}
	return j
}

// nonNil returns a non-nil copy of list, so that an empty list is encoded as [] and not as null.
func nonNil[T any](list []T) []T { return append([]T{}, list...) }

func groupJSON(g *table.Group, offsets map[protocol.TopicPartition]table.Offset) jsonGroup {
	j := jsonGroup{jsonListedGroup: jsonListedGroup{g.Name, g.State}, Assignor: g.Assignor, Coordinator: g.Coordinator, Members: []jsonMember{}, Partitions: []jsonGroupOffset{}}
	owners := map[protocol.TopicPartition]*string{}
	for i := range g.Members {
		m := &g.Members[i]
		one := jsonMember{ID: m.ID, ClientID: m.Client, Host: m.Host, Assignment: []jsonTopicPartition{}}
		if m.Instance != "" {
			one.InstanceID = &m.Instance
		}
		for _, at := range m.Now {
			owners[at] = &m.ID
			one.Assignment = append(one.Assignment, jsonTopicPartition{at.Topic, int32(at.Partition)})
		}
		j.Members = append(j.Members, one)
	}
	places := slices.Collect(maps.Keys(offsets))
	protocol.SortPartitions(places)
	for _, at := range places {
		o := offsets[at]
		one := jsonGroupOffset{jsonTopicPartition{at.Topic, int32(at.Partition)}, nilIfNegative(o.Committed), nilIfNegative(o.End), nil, owners[at]}
		if o.Committed >= 0 && o.End >= 0 {
			lag := o.End - o.Committed
			one.Lag, j.Lag = &lag, j.Lag+lag
		}
		j.Partitions = append(j.Partitions, one)
	}
	return j
}

type jsonRecord struct {
	jsonTopicPartition
	Offset    int64          `json:"offset"`
	Timestamp int64          `json:"timestamp"`
	Key       any            `json:"key"`
	Value     any            `json:"value"`
	Headers   map[string]any `json:"headers,omitempty"`
}

// appendRecordJSON appends a record as one line of JSON.
func appendRecordJSON(dst []byte, r *tools.Record) []byte {
	j := jsonRecord{jsonTopicPartition{r.Topic, int32(r.Partition)}, r.Offset, r.Timestamp, bytesJSON(r.Key), bytesJSON(r.Value), map[string]any{}}
	for _, h := range r.Headers {
		j.Headers[string(h.Key)] = bytesJSON(h.Value)
	}
	line, _ := json.Marshal(j) // marshalling this type cannot fail
	return append(append(dst, line...), '\n')
}

// bytesJSON returns the JSON value for a key or value: null, a string, or {"base64": "…"} if b is not valid UTF-8.
func bytesJSON(b []byte) any {
	switch {
	case b == nil:
		return nil
	case utf8.Valid(b):
		return string(b)
	}
	return map[string][]byte{"base64": b}
}
