package tools

import (
	"math"
	"strings"

	"partita/engine/ascii"
	"partita/engine/protocol"
	"partita/engine/sim"
	"partita/engine/table"
)

// toolGetOffsets implements kafka-get-offsets.
func toolGetOffsets(r *runner, o *options) {
	at := int64(protocol.TimestampLatest)
	if text, ok := o.get("time"); ok {
		at = r.offsetTime(text)
	}
	c := r.admin()
	list := o.selectedPartitions(r, c)
	if r.err == nil && len(list) == 0 {
		r.fail("Error occurred: Could not match any topic-partitions with the specified filters")
	}
	if r.err != nil {
		return
	}
	for i, found := range c.Offsets(list, at) {
		if name := list[i].Topic + ":" + itoa(int64(list[i].Partition)); found.Err != nil {
			r.warn("Skip getting offsets for topic-partition " + list[i].String() + " due to error: " + found.Err.Error())
		} else if found.Offset >= 0 {
			r.say(name + ":" + itoa(int64(found.Offset)))
		}
	}
}

// offsetTime parses the value of --time: a keyword such as "latest", its numeric form such as -1, or a timestamp
// in ms.
func (r *runner) offsetTime(text string) int64 {
	switch text {
	case "latest", "-1":
		return protocol.TimestampLatest
	case "earliest", "-2":
		return protocol.TimestampEarliest
	case "max-timestamp", "-3":
		return protocol.TimestampMax
	}
	at, err := ascii.ParseInt(text, 64)
	if err != nil || at < 0 {
		r.fail(sim.Say("--time {0} is not supported. Choose from: {1}", clip(text), "latest, earliest, max-timestamp"))
	}
	return at
}

// selectedPartitions returns the partitions selected by --topic and --partitions, or by --topic-partitions.
// Without these options, it returns all partitions.
func (o *options) selectedPartitions(r *runner, c *admin) (list []protocol.TopicPartition) {
	rules, _ := o.get("topic-partitions")
	if topic, ok := o.get("topic"); ok {
		parts, _ := o.get("partitions")
		rules = topic + ":" + strings.ReplaceAll(parts, ",", ","+topic+":")
	}
	for _, t := range c.topics() {
		for p := range t.Partitions {
			if !(t.Internal && o.has("exclude-internal-topics")) && r.matches(rules, t.Name, int64(p)) {
				list = append(list, protocol.TopicPartition{Topic: t.Name, Partition: protocol.Partition(p)})
			}
		}
	}
	table.Sort(list)
	return list
}

// matches reports whether any of the comma-separated rules selects a partition. Example rules are "orders",
// "orders:1", "orders:0-2" (2 is excluded), "orders:1-" and ":0". The topic part is a regular expression.
func (r *runner) matches(rules, topic string, partition int64) bool {
	for _, rule := range strings.Split(rules, ",") {
		name, parts, _ := strings.Cut(rule, ":")
		first, last, isRange := strings.Cut(parts, "-")
		from, to := int64(0), int64(math.MaxInt32)
		if first != "" {
			from = r.parseNumber("a partition", first, 0, math.MaxInt32)
		}
		if last != "" {
			to = r.parseNumber("a partition", last, 0, math.MaxInt32)
		} else if first != "" && !isRange {
			to = from + 1
		}
		if (name == "" || r.matchesPattern(name, topic)) && from <= partition && partition < to {
			return true
		}
	}
	return false
}
