package engine

import (
	"slices"
	"strconv"

	"partita/engine/lists"
	"partita/engine/protocol"
)

// arrangedBrokers lists the brokers that are not fenced, so that neighbours are in different racks as far as
// possible (Kafka's AdminUtils): the first of each rack, the second of each, and so on. If all brokers are
// fenced, it lists them all.
func (e *Engine) arrangedBrokers() (ids []int32, racks int) {
	var usable []*broker
	some := lists.Any(len(e.cluster.brokers), func(i int) bool { return !e.cluster.brokers[i].fenced })
	for i := range e.cluster.brokers {
		if b := &e.cluster.brokers[i]; !b.fenced || !some {
			usable = append(usable, b)
		}
	}
	var names []string
	for _, b := range usable {
		if !slices.Contains(names, b.rack) {
			names = append(names, b.rack)
		}
	}
	lists.SortStrings(names)
	for round := 0; len(ids) < len(usable); round++ {
		for _, rack := range names {
			n := 0
			for _, b := range usable {
				if b.rack != rack {
					continue
				}
				if n == round {
					ids = append(ids, b.id)
				}
				n++
			}
		}
	}
	return ids, len(names)
}

// placeReplicas chooses the brokers of partition p of a topic. Leaders go round, and the followers of each
// next round are shifted by one more, so that no two brokers share all of their partitions. Kafka draws the
// broker that begins; here it is the next one with each topic.
//
// The racks get equal shares of the replicas. A fenced broker gets a replica only when its rack has no
// other broker for it (StripedReplicaPlacer). Fenced brokers stand last, since the order decides which broker leads next.
func (e *Engine) placeReplicas(t protocol.TopicID, p protocol.Partition, factor int) []int32 {
	ids, racks := e.arrangedBrokers()
	n := len(ids)
	first, shift := (int(t)-1+int(p))%n, int(p)/n*racks
	var candidates []int32
	for k := range n - 1 {
		candidates = append(candidates, ids[(first+1+(shift+k)%(n-1))%n])
	}
	for i := range e.cluster.brokers {
		if id := e.cluster.brokers[i].id; !slices.Contains(ids, id) {
			candidates = append(candidates, id)
		}
	}
	running, fenced := append(make([]int32, 0, factor), ids[first]), []int32(nil)
	for len(running)+len(fenced) < factor {
		best, fewest := 0, factor
		for i, id := range candidates {
			if have := e.countInRack(running, id) + e.countInRack(fenced, id); have < fewest {
				best, fewest = i, have
			}
		}
		if id := candidates[best]; slices.Contains(ids, id) {
			running = append(running, id)
		} else {
			fenced = append(fenced, id)
		}
		candidates = lists.RemoveAt(candidates, best)
	}
	slices.Sort(fenced)
	return append(running, fenced...)
}

// countInRack returns how many of the brokers ids are in the rack of another broker.
func (e *Engine) countInRack(ids []int32, other int32) (n int) {
	for _, id := range ids {
		if e.brokerAt(id).rack == e.brokerAt(other).rack {
			n++
		}
	}
	return n
}

// wrongReplicas says in Kafka's words what speaks against an assignment that somebody made by hand: each
// broker has to exist, and to stand there once.
func (e *Engine) wrongReplicas(ids []int32) string {
	const begin = "The manual partition assignment includes "
	if len(ids) == 0 {
		return begin + "an empty replica list."
	}
	for i, id := range ids {
		switch {
		case e.brokerAt(id) == nil:
			return begin + "broker " + strconv.Itoa(int(id)) + ", but no such broker is registered."
		case slices.Contains(ids[:i], id):
			return begin + "the broker " + strconv.Itoa(int(id)) + " more than once."
		}
	}
	return ""
}

// wrongPlaces does the same for an assignment of n new partitions with factor replicas each. The first of
// them has the index first. A nil assignment is right.
func (e *Engine) wrongPlaces(places [][]int32, first, n, factor int) string {
	if places != nil && len(places) != n {
		return "Attempted to add " + strconv.Itoa(n) + " additional partition(s), but only " + strconv.Itoa(len(places)) + " assignment(s) were specified."
	}
	for i, ids := range places {
		if wrong := e.wrongReplicas(ids); wrong != "" {
			return wrong
		}
		if len(ids) != factor {
			return "The manual partition assignment includes a partition with " + strconv.Itoa(len(ids)) +
				" replica(s), but this is not consistent with previous partitions, which have " + strconv.Itoa(factor) + " replica(s)."
		}
		if len(e.filter(ids)) == 0 {
			return "All brokers specified in the manual partition assignment for partition " + strconv.Itoa(first+i) + " are fenced or in controlled shutdown."
		}
	}
	return ""
}
