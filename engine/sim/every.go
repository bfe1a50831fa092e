package sim

import (
	"strconv"

	"partita/engine/protocol"
)

// keyInTurn returns the key of a producer's n-th record. The keys rotate so that every partition of the topic gets
// records. They are generated again when partitions are added.
func (w *World) keyInTurn(g *Generator, n int64) string {
	t, _ := w.engine.Topic(g.Topic)
	if count := max(1, int(t.Partitions)); len(g.Keys) != keysEach*count {
		g.Keys = keysOf(g.Stem, count)
	}
	return g.Keys[n%int64(len(g.Keys))]
}

// keysEach is the number of generated keys per partition. With two keys, the user sees that a partition can hold
// several keys.
const keysEach = 2

// keysOf returns keysEach keys for each partition. It tries stem1, stem2, … in order, and gives each partition the
// first keys that Kafka's default partitioner maps to it. Key i of the result belongs to partition i % partitions.
func keysOf(stem string, partitions int) []string {
	keys := make([]string, keysEach*partitions)
	for n, left := 1, len(keys); left > 0; n++ {
		key := stem + strconv.Itoa(n)
		for at := int(protocol.PartitionForKey([]byte(key), int32(partitions))); at < len(keys); at += partitions {
			if keys[at] == "" {
				keys[at] = key
				left--
				break
			}
		}
	}
	return keys
}
