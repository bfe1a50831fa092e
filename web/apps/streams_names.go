package apps

import (
	"fmt"
	"strconv"
	"strings"

	"partita/engine/base/texts"
)

// This file reads the names that Kafka Streams gives to its internal topics.

type topicKind uint8

const (
	userTopic topicKind = iota
	repartitionTopic
	changelogTopic
)

// parseInternal returns the kind of a topic, and the name of an internal topic without its prefix and suffix
// (InternalTopologyBuilder.decorateTopic). The two topics of a foreign-key join count as repartition topics.
func (s *streams) parseInternal(topic string) (name string, kind topicKind) {
	rest, ok := strings.CutPrefix(topic, s.id+"-")
	if !ok {
		return topic, userTopic
	}
	if name, ok = strings.CutSuffix(rest, "-changelog"); ok {
		return name, changelogTopic
	}
	if name, ok = strings.CutSuffix(rest, "-repartition"); ok {
		return name, repartitionTopic
	}
	if name, ok = strings.CutSuffix(rest, "-topic"); ok && strings.Contains(strings.ToLower(name), "subscription-re") {
		return name, repartitionTopic
	}
	return topic, userTopic
}

// relatedInput returns the input topic whose reader writes an internal topic, if the rules for names say so. Otherwise
// it returns "" or a topic that the application does not read.
func (s *streams) relatedInput(topic string) string {
	name, kind := s.parseInternal(topic)
	lower := strings.ToLower(name)
	switch table, _, isGenerated := strings.Cut(name, "-STATE-STORE-"); {
	case kind == userTopic:
		return ""
	// The two sides of a foreign-key join write to each other, and the right side stores the subscriptions (KIP-213).
	case strings.Contains(lower, "subscription-registration"):
		return s.inputOfJoin(name, "subscription-response")
	case strings.Contains(lower, "subscription-response"), strings.Contains(lower, "subscription-st"):
		return s.inputOfJoin(name, "subscription-registration")
	case kind != changelogTopic:
		return ""
	case isGenerated && s.inputs[table] != "": // a table's store begins with the table's topic (StreamsBuilder.table)
		return table
	}
	return s.id + "-" + name + "-repartition" // an aggregation names this topic after its store
}

// inputOfJoin returns the input with the given role in the same foreign-key join as an internal topic. It returns ""
// unless exactly one input has the role and the name of the join.
func (s *streams) inputOfJoin(name, role string) (found string) {
	join, _, _ := strings.Cut(strings.ToLower(name), "subscription-")
	for input := range s.inputs {
		if other, _ := s.parseInternal(input); strings.HasPrefix(strings.ToLower(other), join+role) {
			if found != "" {
				return ""
			}
			found = input
		}
	}
	return found
}

// shortenGenerated returns the name of a store or a repartition topic for display. It shortens a generated name such as
// KSTREAM-AGGREGATE-STATE-STORE-0000000013 to AGGREGATE-13.
func shortenGenerated(name string) string {
	if n := generatedNumber(name); n >= 0 {
		name = strings.NewReplacer("KSTREAM-", "", "KTABLE-", "", "STATE-STORE-", "", "SUBSCRIPTION-", "", "-store", "", fmt.Sprintf("%010d", n), itoa(n)).Replace(name)
	}
	return texts.Name(name)
}

// generatedNumber returns the number in a generated name such as KSTREAM-JOINTHIS-0000000014-store, or -1.
func generatedNumber(name string) int {
	for word := range strings.SplitSeq(name, "-") {
		if n, err := strconv.Atoi(word); err == nil && len(word) == 10 {
			return n
		}
	}
	return -1
}
