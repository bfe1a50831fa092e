package engine

import (
	"maps"

	"partita/engine/protocol"
	"partita/engine/size"
)

// txns is what the transaction coordinators know, and have written to TransactionsTopic, and
// who gets a producer id. What a partition knows of its producers is the partition's own.
type txns struct {
	byID     []*txn // nil when forgotten
	byName   map[string]uint32
	topic    protocol.TopicID // TransactionsTopic, 0 until first needed
	delayed  []delayedTxnCommand
	expiring bool // a timer will look for transactional ids to forget

	nextProducerID    int64 // the first id that was not given out
	expiringProducers bool  // a timer will look for producers to forget
	tally             tally // of byID
}

func newTxns(cfg *Config) txns {
	return txns{byName: map[string]uint32{}, nextProducerID: cfg.FirstProducerID}
}

func (t *txns) unshare() {
	t.byID = each(t.byID, func(x *txn) *txn {
		if x == nil {
			return nil
		}
		one := *x
		one.partitions, one.markers, one.written = append(x.partitions[:0:0], x.partitions...), append(x.markers[:0:0], x.markers...), append(x.written[:0:0], x.written...)
		return &one
	})
	t.byName, t.delayed, t.tally = maps.Clone(t.byName), append(t.delayed[:0:0], t.delayed...), tally{}
}

// holdsAt is what the transactional id of that number takes, 0 when it is forgotten. What a
// transaction needs while it ends is counted with its partitions.
func (t *txns) holdsAt(id int) int64 {
	if x := t.byID[id]; x != nil {
		return size.Txn + int64(len(x.name)) + 3*size.List(x.partitions)
	}
	return 0
}

func (t *txns) holds() int64 {
	bytes := size.List(t.byID) + t.tally.sum(len(t.byID), t.holdsAt)
	for i := range t.delayed {
		bytes += sizeOf(t.delayed[i].cmd)
	}
	return bytes
}
