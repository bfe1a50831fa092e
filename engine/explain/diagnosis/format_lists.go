package diagnosis

import (
	"strconv"
	"strings"

	"partita/engine/base/texts"
	"partita/engine/kafka/protocol"
)

// maxNames is the maximum number of partitions or members that a sentence lists. A longer list becomes a count.
const maxNames = 3

// partitionList returns a phrase such as "partitions 0, 2". If the cluster has several topics, or a partition belongs
// to an internal topic, it includes the topics: "orders-0, places-1".
func (x *examination) partitionList(list []protocol.TopicPartition) string {
	if len(list) > maxNames {
		return texts.Count(int64(len(list)), "{0} partition", "{0} partitions")
	}
	var names, numbers []string
	withTopic := x.several
	for _, tp := range list {
		names, numbers = append(names, tp.String()), append(numbers, itoa(tp.Partition))
		withTopic = withTopic || strings.HasPrefix(tp.Topic, "__")
	}
	switch {
	case withTopic:
		return strings.Join(names, ", ")
	case len(list) == 1:
		return texts.Say("partition {0}", numbers[0])
	}
	return texts.Say("partitions {0}", strings.Join(numbers, ", "))
}

// BrokerList returns broker ids as text, such as "102, 103".
func BrokerList(ids []int32) string {
	var names []string
	for _, id := range ids {
		names = append(names, itoa(id))
	}
	return strings.Join(names, ", ")
}

// brokerPhrase returns a phrase such as "broker 102" or "brokers 102, 103".
func brokerPhrase(ids []int32) string {
	return byNumber(len(ids), texts.Say("broker {0}", BrokerList(ids)), texts.Say("brokers {0}", BrokerList(ids)))
}

// memberList returns the names of members, such as "c1, c2", or their count if the list is long.
func memberList(members []*Member) string {
	var names []string
	for _, m := range members {
		// The old and the new process of a consumer have the same name.
		if names = appendOnce(names, m.Name); len(names) > maxNames {
			return texts.Count(int64(len(members)), "{0} member", "{0} members")
		}
	}
	return strings.Join(names, ", ")
}

func countRecords(n int64) string { return texts.Count(n, "{0} record", "{0} records") }

// byNumber returns singular if n is 1, and plural otherwise.
func byNumber(n int, singular, plural string) string {
	if n == 1 {
		return singular
	}
	return plural
}

// timeLeft returns a phrase for the time that remains until a deadline.
func (x *examination) timeLeft(until protocol.Time) string {
	return texts.Span(max(0, int64(until-x.Now)))
}

// word quotes a name if necessary, so that it is a single argument in a script line or a "why" command.
func word(name string) string {
	if name == "" || strings.ContainsAny(name, " \t\"=#\\|;&>$") {
		return texts.DoubleQuote(name)
	}
	return name
}

func itoa[T ~int | ~int32 | ~int64](n T) string { return strconv.FormatInt(int64(n), 10) }
