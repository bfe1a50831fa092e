package rebalance

import (
	"strconv"
	"strings"

	"partita/engine/base/texts"
	"partita/engine/kafka/protocol"
)

// The functions of this file return phrases: see texts.Say.

// maxListed is the number of names or numbers that a sentence lists.
const maxListed = 6

func number[T ~int | ~int32 | ~int64](n T) string { return strconv.FormatInt(int64(n), 10) }

// Duration returns a time such as "80 ms", "1.4 s" or "45 s".
func Duration(ms int64) string {
	switch tenths := (ms + 50) / 100; {
	case ms < 95:
		return texts.Say("{0} ms", number(ms))
	case tenths < 100 && tenths%10 != 0:
		return texts.Say("{0} s", number(tenths/10)+"."+number(tenths%10))
	}
	return texts.Span((ms + 500) / 1000 * 1000)
}

// list returns "a, b and c". The parameter more is the number of further items.
func list(items []string, more int) string {
	if len(items) > maxListed {
		items, more = items[:maxListed-1], more+len(items)-maxListed+1
	}
	switch n := len(items); {
	case more > 0:
		return texts.Say("{0} and {1} more", strings.Join(items, ", "), number(more))
	case n < 2:
		return strings.Join(items, "")
	default:
		return texts.Say("{0} and {1}", strings.Join(items[:n-1], ", "), items[n-1])
	}
}

func names(readers []*Reader, more int) string {
	items := make([]string, len(readers))
	for i, r := range readers {
		items[i] = r.Name
	}
	return list(items, more)
}

// Partitions returns "partition 2", "partitions 2 and 3", or "orders-2" if the group reads several topics. The
// keys are sorted. The parameter more is the number of further partitions.
func (h *History) Partitions(keys []Key, more int) string {
	items := make([]string, len(keys))
	for i, k := range keys {
		items[i] = number(k.Partition)
		if at, found := h.findTopic(k.Topic); found && len(h.Topics) > 1 {
			items[i] = protocol.TopicPartition{Topic: h.Topics[at].Name, Partition: k.Partition}.String()
		}
	}
	switch n := len(keys) + more; {
	case n > 3 && more == 0 && len(h.Topics) == 1 && int(keys[n-1].Partition-keys[0].Partition) == n-1:
		return texts.Say("partitions {0} to {1}", items[0], items[n-1])
	case n > maxListed:
		return texts.Count(int64(n), "{0} partition", "{0} partitions")
	case len(h.Topics) > 1:
		return list(items, 0)
	case n == 1:
		return texts.Say("partition {0}", items[0])
	}
	return texts.Say("partitions {0}", list(items, 0))
}

// sentences joins sentences, and leaves out the empty ones.
func sentences(all ...string) (text string) {
	for _, s := range all {
		if text != "" && s != "" {
			text = texts.Say("{0} {1}", text, s)
		} else if s != "" {
			text = s
		}
	}
	return text
}

// Name returns the name of a protocol for users.
func (p Protocol) Name() string {
	return [...]string{texts.Say("Eager"), texts.Say("Cooperative"), "KIP-848"}[p]
}

// Meaning returns one sentence that explains a protocol to a newcomer.
func (p Protocol) Meaning() string {
	switch p {
	case Eager:
		return texts.Say("In a rebalance, every member gives up all its partitions and waits for the new plan.")
	case Cooperative:
		return texts.Say("In a rebalance, members give up only the partitions that move, and keep reading the others.")
	}
	return texts.Say("The coordinator moves single partitions through heartbeats, and no member waits for the whole group.")
}

// Explained returns the name of a protocol with its meaning.
func (p Protocol) Explained() string { return texts.Say("{0}: {1}", p.Name(), p.Meaning()) }
