package watch

import (
	"context"
	"sync"
	"time"

	"partita/engine/protocol"
	"partita/engine/table"
	"partita/web/remote"
)

// standings is how far all groups have read, whoever looks at what.
type standings struct {
	groups    []remote.Listed
	committed map[string]map[protocol.TopicPartition]int64
	ends      map[protocol.TopicPartition]int64 // high watermarks of what they read, where they are known
}

// stepMost is how long brokers may take for each of the questions about standings.
const stepMost = 4 * time.Second

// standings asks for them. The ends of logs are asked for first: a log grows meanwhile, and who keeps up is
// not behind.
func (p *picture) standings(ctx context.Context, cluster *remote.Cluster) (all standings) {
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
	all.ends = p.offsets(ctx, cluster, remote.HighWatermark, read)

	step, cancel := context.WithTimeout(ctx, stepMost)
	all.groups, _ = cluster.Groups(step) // a coordinator that is silent is no reason to hide the others
	cancel()
	step, cancel = context.WithTimeout(ctx, stepMost)
	all.committed, _ = cluster.Committed(step, all.groups)
	cancel()
	news := map[protocol.TopicPartition]bool{} // of groups that have just come
	for _, of := range all.committed {
		for at := range of {
			if !read[at] {
				news[at] = true
			}
		}
	}
	for at, end := range p.offsets(ctx, cluster, remote.HighWatermark, news) {
		all.ends[at] = end
	}
	return all
}

// offsets asks each leader for a place in its logs. What nobody tells is left out.
func (p *picture) offsets(ctx context.Context, cluster *remote.Cluster, place remote.Place, parts map[protocol.TopicPartition]bool) map[protocol.TopicPartition]int64 {
	leads := map[int32][]protocol.TopicPartition{}
	for at := range parts {
		if t := p.topic(at.Topic); t != nil && int(at.Partition) < len(t.Partitions) && t.Partitions[at.Partition].Led(p.brokers) {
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
		table.Sort(parts) // a request has each topic once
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
