package cluster

import (
	"partita/engine/kafka/assignor"
	"partita/engine/kafka/protocol"

	"partita/engine/base/lists"
)

// place packs a topic id and a partition index into one number, so that a set of partitions can be a sorted slice.
type place uint64

func placeOf(t protocol.TopicID, p protocol.Partition) place { return place(t)<<32 | place(uint32(p)) }

func (x place) topic() protocol.TopicID       { return protocol.TopicID(x >> 32) }
func (x place) partition() protocol.Partition { return protocol.Partition(uint32(x)) }

// filterPlaces returns the elements of list a that are also in list b. If the last parameter is false, it returns
// the elements that are not in b. Both lists must be sorted.
func filterPlaces(a, b []place, in bool) (out []place) {
	for _, x := range a {
		for len(b) > 0 && b[0] < x {
			b = b[1:]
		}
		if (len(b) > 0 && b[0] == x) == in {
			out = append(out, x)
		}
	}
	return out
}

// joinPlaces returns the sorted union of a and b, which must be disjoint.
//
//go:noinline
func joinPlaces(a, b []place) []place {
	if len(b) == 0 {
		return a
	}
	out := append(append(make([]place, 0, len(a)+len(b)), a...), b...)
	sortPlaces(out)
	return out
}

//go:noinline
func sortPlaces(list []place) {
	lists.SortBy(len(list), func(i, j int) bool { return list[i] < list[j] }, func(i, j int) { list[i], list[j] = list[j], list[i] })
}

// placesOf converts the partitions that a client reports as owned to a sorted list of places.
//
//go:noinline
func placesOf(owned []protocol.OwnedTopic) (out []place) {
	for _, o := range owned {
		for _, p := range o.Partitions {
			out = append(out, placeOf(o.Topic, p))
		}
	}
	sortPlaces(out)
	return out
}

// ownedTopics converts a sorted list of partitions to the protocol's format, which is grouped by topic.
func ownedTopics(list []place) (out []protocol.OwnedTopic) {
	for _, x := range list {
		if n := len(out); n == 0 || out[n-1].Topic != x.topic() {
			out = append(out, protocol.OwnedTopic{Topic: x.topic()})
		}
		last := &out[len(out)-1]
		last.Partitions = append(last.Partitions, x.partition())
	}
	return out
}

// namedPlaces converts a list of partitions to the format that assignors use. It omits deleted topics.
func (e *Engine) namedPlaces(list []place) (out []assignor.TopicPartitions) {
	for i, x := range list {
		if i == 0 || list[i-1].topic() != x.topic() {
			out = append(out, assignor.TopicPartitions{Topic: e.TopicName(x.topic())})
		}
		last := &out[len(out)-1]
		last.Partitions = append(last.Partitions, int32(x.partition()))
	}
	n := 0
	for _, tp := range out {
		if tp.Topic != "" {
			out[n] = tp
			n++
		}
	}
	return out[:n]
}

// placesNamed converts partitions from the format of assignors to a sorted list of type place. It omits unknown
// topics.
func (e *Engine) placesNamed(list []assignor.TopicPartitions) (out []place) {
	for _, tp := range list {
		id := e.topicID(tp.Topic)
		for _, p := range tp.Partitions {
			if id != 0 {
				out = append(out, placeOf(id, protocol.Partition(p)))
			}
		}
	}
	sortPlaces(out)
	return out
}

// assignmentOf encodes a list of partitions as an assignment of the classic consumer protocol. Classic clients and
// the engine's views read this format.
func (e *Engine) assignmentOf(list []place) []byte {
	a := assignor.Assignment{Partitions: e.namedPlaces(list)}
	return a.Append(nil, 1)
}
