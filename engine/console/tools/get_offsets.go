package tools

import (
	"math"
	"slices"
	"strconv"
	"strings"

	"partita/engine/base/lists"
	"partita/engine/base/texts"
	"partita/engine/kafka/protocol"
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
	for i, found := range c.listOffsets(list, at) {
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
	at, err := strconv.ParseInt(text, 10, 64)
	if err != nil || at < 0 {
		r.fail(texts.Say("--time {0} is not supported. Choose from: {1}", texts.Excerpt(text), "latest, earliest, max-timestamp"))
	}
	return at
}

// selectedPartitions returns the partitions selected by --topic and --partitions, or by --topic-partitions.
// Without these options, it returns all partitions.
func (o *options) selectedPartitions(r *runner, c *admin) (list []protocol.TopicPartition) {
	rules := o.parseRules(r)
	for _, t := range c.topics() {
		if t.Internal && o.has("exclude-internal-topics") {
			continue
		}
		own := lists.RemoveFunc(slices.Clone(rules), func(rule partitionRule) bool { return rule.topic != "" && !r.matchesPattern(rule.topic, t.Name) })
		for p := range int64(len(t.Partitions)) {
			if lists.Has(own, func(rule partitionRule) bool { return rule.from <= p && p < rule.to }) {
				list = append(list, protocol.TopicPartition{Topic: t.Name, Partition: protocol.Partition(p)})
			}
		}
	}
	protocol.SortPartitions(list)
	return list
}

// partitionRule selects the partitions in [from, to) of the topics that match a regular expression.
type partitionRule struct {
	topic    string // empty matches every topic
	from, to int64
}

// maxRules limits the rules of one command, because each rule is compared with each topic.
const maxRules = 1000

// parseRules parses the comma-separated rules of --topic-partitions, or of --topic with --partitions. Example rules
// are "orders", "orders:1", "orders:0-2" (2 is excluded), "orders:1-" and ":0".
func (o *options) parseRules(r *runner) (rules []partitionRule) {
	text, _ := o.get("topic-partitions")
	topic, _ := o.get("topic")
	oneTopic := o.has("topic") || o.has("partitions")
	if oneTopic && o.has("topic-partitions") {
		r.fail("Error occurred: --topic-partitions cannot be used with --topic or --partitions")
		return nil
	} else if oneTopic {
		text, _ = o.get("partitions")
	}
	if strings.Count(text, ",") >= maxRules {
		r.fail(texts.Say("This line is too much work for the console. Ask for less."))
		return nil
	}
	for parts := range strings.SplitSeq(text, ",") {
		rule := partitionRule{topic, 0, math.MaxInt32}
		if !oneTopic {
			rule.topic, parts, _ = strings.Cut(parts, ":")
		}
		first, last, isRange := strings.Cut(parts, "-")
		if first != "" {
			rule.from = r.parseNumber("a partition", first, 0, math.MaxInt32)
		}
		if last != "" {
			rule.to = r.parseNumber("a partition", last, 0, math.MaxInt32)
		} else if first != "" && !isRange {
			rule.to = rule.from + 1
		}
		rules = append(rules, rule)
	}
	return rules
}
