package watch

import (
	"cmp"
	"context"
	"encoding/json"
	"maps"
	"slices"
	"strings"
	"sync"
	"time"

	"partita/engine/protocol"
	"partita/engine/sim"
	"partita/web/remote"
)

// Limits on the lists in the cluster overview. Entries beyond a limit are only counted.
const (
	topicsListed     = 20
	partitionsListed = 8 // per topic
	groupsListed     = 500
)

// overview summarizes the health of brokers and partitions for an on-call engineer.
type overview struct {
	Down            []int32          `json:"down"` // broker ids
	Leaderless      partitionSummary `json:"leaderless"`
	UnderReplicated partitionSummary `json:"underReplicated"`
	Moving          partitionSummary `json:"moving"` // partitions that are being reassigned
}

// partitionSummary counts a set of partitions and lists the first few, grouped by topic.
type partitionSummary struct {
	Count  int            `json:"count"`
	Topics []topicSummary `json:"topics"`
}

type topicSummary struct {
	Topic      string  `json:"topic"`
	Count      int     `json:"count"`
	Partitions []int32 `json:"partitions"` // at most partitionsListed entries
}

// summarizePartitions groups partitions by topic. The input must be sorted by topic.
func summarizePartitions(parts []protocol.TopicPartition) partitionSummary {
	p := partitionSummary{Count: len(parts), Topics: []topicSummary{}}
	for _, at := range parts {
		n := len(p.Topics)
		if n == 0 || p.Topics[n-1].Topic != at.Topic {
			if n == topicsListed {
				break
			}
			p.Topics = append(p.Topics, topicSummary{Topic: at.Topic})
			n++
		}
		one := &p.Topics[n-1]
		if one.Count++; one.Count <= partitionsListed {
			one.Partitions = append(one.Partitions, int32(at.Partition))
		}
	}
	return p
}

// overview returns the cluster overview as JSON. It uses only the snapshot and sends no requests.
func (p *snapshot) overview() (string, error) {
	c := p.findProblems()
	var lacking []protocol.TopicPartition
	for i := range p.topics {
		for j := range p.topics[i].Partitions {
			at := protocol.TopicPartition{Topic: p.topics[i].Name, Partition: protocol.Partition(j)}
			if p.topics[i].Partitions[j].IsUnderReplicated(p.moving[at]) {
				lacking = append(lacking, at)
			}
		}
	}
	slices.Sort(c.Down.Brokers)
	text, err := json.Marshal(overview{append([]int32{}, c.Down.Brokers...), summarizePartitions(c.Gone.Parts), summarizePartitions(lacking), summarizePartitions(c.Moving.Parts)})
	return string(text), err
}

// groupLag is the total lag of a group over all partitions that it reads.
type groupLag struct {
	Name   string   `json:"name"`
	State  string   `json:"state"`  // empty if the group's coordinator does not respond
	Lag    *int64   `json:"lag"`    // sum over the partitions with a known lag; null if there are none
	Partly bool     `json:"partly"` // the lag of some partitions is unknown
	Topics []string `json:"topics"`
}

// survey lists the lag of all groups, the largest first.
type survey struct {
	Count  int        `json:"count"`
	Groups []groupLag `json:"groups"`
}

// surveyCache holds the latest survey for all viewers, so that more viewers add no load to the cluster.
type surveyCache struct {
	mu   sync.Mutex
	last string
	due  time.Time
}

// surveyEvery is the minimum time for which a survey is cached.
const surveyEvery = 5 * time.Second

// lags returns the lag of all groups as JSON. It queries the cluster only if the cached survey has expired.
func (r *Room) lags(ctx context.Context) (string, error) {
	r.surveys.mu.Lock()
	defer r.surveys.mu.Unlock()
	if ctx.Err() != nil {
		return "", ctx.Err()
	}
	if time.Now().Before(r.surveys.due) {
		return r.surveys.last, nil
	}
	began := time.Now()
	text, err := json.Marshal(r.newest().survey(ctx, r.cluster))
	r.surveys.last, r.surveys.due = string(text), time.Now().Add(max(surveyEvery, cooldown(time.Since(began))))
	return r.surveys.last, err
}

// survey fetches the offsets of all groups from the cluster and computes their lag.
func (p *snapshot) survey(ctx context.Context, cluster *remote.Cluster) survey {
	all := p.fetchGroupOffsets(ctx, cluster)
	s := survey{Groups: []groupLag{}}
	told := map[string]bool{}
	for _, g := range all.groups {
		told[g.Name] = true
	}
	for _, name := range p.known {
		if !told[name] {
			all.groups = append(all.groups, remote.Listed{Name: name})
		}
	}
	for _, g := range all.groups {
		s.Groups = append(s.Groups, lagOf(g, all.committed[g.Name], all.ends))
	}
	slices.SortFunc(s.Groups, func(a, b groupLag) int {
		return cmp.Or(cmp.Compare(b.sortKey(), a.sortKey()), strings.Compare(a.Name, b.Name))
	})
	s.Count, s.Groups = len(s.Groups), s.Groups[:min(len(s.Groups), groupsListed)]
	return s
}

// sortKey returns the group's lag, or a negative value if the lag is unknown, so that such a group sorts last.
func (g *groupLag) sortKey() int64 {
	if g.Lag == nil {
		return remote.Unknown
	}
	return *g.Lag
}

func lagOf(g remote.Listed, committed, ends map[protocol.TopicPartition]int64) groupLag {
	row, lag, known := groupLag{Name: sim.Name(g.Name), State: g.State, Topics: []string{}}, int64(0), false
	topics := map[string]bool{}
	for at, offset := range committed {
		topics[at.Topic] = true
		if end, ok := ends[at]; ok {
			lag, known = lag+max(0, end-offset), true
		} else {
			row.Partly = true
		}
	}
	if known {
		row.Lag = &lag
	}
	names := slices.Sorted(maps.Keys(topics))
	row.Topics = append(row.Topics, names[:min(len(names), topicsListed)]...)
	return row
}
