package watch

import (
	"context"
	"sync"
	"time"

	"partita/engine/protocol"
	"partita/engine/table"
	"partita/web/remote"
)

// groupOffsets holds the committed offsets of all groups, independent of the viewers' selections.
type groupOffsets struct {
	groups    []remote.Listed
	committed map[string]map[protocol.TopicPartition]int64
	ends      map[protocol.TopicPartition]int64 // the known high watermarks of the partitions that the groups read
}

// stepMost is the timeout for each step of fetchGroupOffsets.
const stepMost = 4 * time.Second

// fetchGroupOffsets fetches the committed offsets of all groups and the high watermarks of their partitions. It
// fetches the high watermarks first. Otherwise records written between the two requests would count as lag of a
// group that keeps up.
func (p *snapshot) fetchGroupOffsets(ctx context.Context, cluster *remote.Cluster) (all groupOffsets) {
	read := map[protocol.TopicPartition]bool{}
	for _, topics := range p.reads {
		for _, name := range topics {
			if t := p.topic(name); t != nil {
				for i := range t.Partitions {
					read[protocol.TopicPartition{Topic: name, Partition: protocol.Partition(i)}] = true
				}
			}
		}
	}
	all.ends = p.fetchOffsets(ctx, cluster, remote.HighWatermark, read)

	step, cancel := context.WithTimeout(ctx, stepMost)
	// Ignore the error: if one coordinator does not respond, still use the groups of the others.
	all.groups, _ = cluster.Groups(step)
	cancel()
	step, cancel = context.WithTimeout(ctx, stepMost)
	all.committed, _ = cluster.Committed(step, all.groups)
	cancel()
	news := map[protocol.TopicPartition]bool{} // partitions of new groups, not yet in the snapshot
	for _, of := range all.committed {
		for at := range of {
			if !read[at] {
				news[at] = true
			}
		}
	}
	for at, end := range p.fetchOffsets(ctx, cluster, remote.HighWatermark, news) {
		all.ends[at] = end
	}
	return all
}

// fetchOffsets asks the partition leaders for the offset that place selects, such as the high watermark. The
// result omits partitions for which no offset was returned.
func (p *snapshot) fetchOffsets(ctx context.Context, cluster *remote.Cluster, place remote.Place, parts map[protocol.TopicPartition]bool) map[protocol.TopicPartition]int64 {
	leads := map[int32][]protocol.TopicPartition{}
	for at := range parts {
		if t := p.topic(at.Topic); t != nil && int(at.Partition) < len(t.Partitions) && t.Partitions[at.Partition].HasLiveLeader(p.brokers) {
			leader := t.Partitions[at.Partition].Leader
			leads[leader] = append(leads[leader], at)
		}
	}
	ctx, cancel := context.WithTimeout(ctx, stepMost)
	defer cancel()
	found := map[protocol.TopicPartition]int64{}
	var mu sync.Mutex
	var all remote.Goroutines
	for broker, parts := range leads {
		table.Sort(parts) // sort by topic, so that the request lists each topic once
		all.Go(func() {
			offsets, _, _ := cluster.Offsets(ctx, broker, place, parts)
			mu.Lock()
			defer mu.Unlock()
			for i := range offsets {
				if offsets[i] >= 0 {
					found[parts[i]] = offsets[i]
				}
			}
		})
	}
	all.Wait()
	return found
}
