package tools

import (
	"slices"
	"strings"

	"partita/engine/base/lists"
	"partita/engine/kafka/protocol"
)

// generateMoves implements kafka-reassign-partitions --generate. Kafka's tool begins each topic at a random broker.
// This one continues where the previous topic has ended, so that the same cluster always gets the same proposal.
func (r *runner) generateMoves(o *options) {
	var topics []string
	for _, object := range r.readJSONList(o, "topics-to-move-json-file", "topics") {
		if topic := object.field("topic"); topic.kind == jsonString {
			topics = append(topics, topic.text)
		} else {
			r.fail(`The JSON needs "topics", as in {"version":1,"topics":[{"topic":"orders"}]}`)
		}
	}
	given := len(topics)
	if topics = lists.SortUnique(topics); len(topics) < given {
		r.fail("List of topics to reassign contains duplicate entries")
	}
	c := r.admin()
	racks := c.brokersByRack(o)
	var now, proposed []string
	for _, topic := range topics {
		for _, at := range c.requirePartitions(topic, -1) {
			now = append(now, moveJSON(at, c.replicas(at)))
			proposed = append(proposed, moveJSON(at, c.stripe(racks, len(proposed), len(c.topic(topic).Partitions[0].Replicas))))
		}
	}
	if r.err == nil {
		r.printLines([]string{"Current partition replica assignment", movesJSON(now), "", "Proposed partition reassignment configuration", movesJSON(proposed)})
	}
}

// brokersByRack returns the brokers of --broker-list, with one list for each rack.
func (c *admin) brokersByRack(o *options) (racks [][]int32) {
	if o.require(c.r, "broker-list"); c.r.err != nil {
		return nil
	}
	selected := c.selectedBrokers(o)
	var names []string
	for _, b := range c.brokers() {
		if o.has("disable-rack-aware") {
			b.Rack = ""
		}
		if !slices.Contains(selected, b.ID) {
			continue
		} else if !slices.Contains(names, b.Rack) {
			names, racks = append(names, b.Rack), append(racks, nil)
		}
		i := slices.Index(names, b.Rack)
		racks[i] = append(racks[i], b.ID)
	}
	if len(names) > 1 && slices.Contains(names, "") {
		c.r.fail("Not all brokers have rack information. Add --disable-rack-aware in command line to make replica assignment without rack information.")
	}
	return racks
}

// stripe returns the replicas of the n-th partition. It takes one broker from each rack in turn, and begins each
// partition at the next rack (Kafka's class StripedReplicaPlacer).
func (c *admin) stripe(racks [][]int32, n, factor int) (replicas []int32) {
	for round, before := 0, -1; len(replicas) > before; round++ {
		before = len(replicas)
		for i := range racks {
			if rack := racks[(n+i)%len(racks)]; round < len(rack) && len(replicas) < factor {
				replicas = append(replicas, rack[(n/len(racks)+round)%len(rack)])
			}
		}
	}
	if len(replicas) < factor {
		c.r.fail("The target replication factor of " + itoa(int64(factor)) + " cannot be reached because only " + itoa(int64(len(replicas))) + " broker(s) are registered.")
	}
	return replicas
}

// moveJSON returns the JSON object for the replicas of one partition.
func moveJSON(at protocol.TopicPartition, replicas []int32) string {
	return `{"topic":"` + at.Topic + `","partition":` + itoa(int64(at.Partition)) + `,"replicas":[` + ids(replicas) +
		`],"log_dirs":[` + strings.TrimPrefix(strings.Repeat(`,"any"`, len(replicas)), ",") + `]}`
}

func movesJSON(objects []string) string {
	return `{"version":1,"partitions":[` + strings.Join(objects, ",") + "]}"
}
