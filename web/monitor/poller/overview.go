package poller

import (
	"cmp"
	"encoding/json"
	"slices"
	"strings"

	"partita/engine/base/texts"
	"partita/engine/explain/diagnosis"
	"partita/engine/kafka/protocol"
	"partita/web/monitor/client"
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
	Partly          bool             `json:"partly"` // a part of the cluster could not be read, so a count of 0 proves nothing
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
	down := []int32{}
	for _, b := range p.facts.Brokers {
		if b.State == diagnosis.BrokerDown {
			down = append(down, b.ID)
		}
	}
	var leaderless, lacking, moving []protocol.TopicPartition
	for at, part := range p.allPartitions() {
		reassignment, moves := p.moving[at]
		if !part.HasLiveLeader(p.brokers) {
			leaderless = append(leaderless, at)
		}
		if part.IsUnderReplicated(reassignment) {
			lacking = append(lacking, at)
		}
		if moves {
			moving = append(moving, at)
		}
	}
	partly := p.trouble != "" || len(p.silent) > 0 || p.hasGap(gapTopics, gapTopic)
	text, err := json.Marshal(overview{down, summarizePartitions(leaderless), summarizePartitions(lacking), summarizePartitions(moving), partly})
	return string(text), err
}

// groupLag is the total lag of a group over all partitions that it reads.
type groupLag struct {
	Name   string   `json:"name"`
	State  string   `json:"state"`  // empty if the group could not be read
	Lag    *int64   `json:"lag"`    // sum over the partitions with a known lag; null if no lag is known
	Partly bool     `json:"partly"` // the lag of some partitions is unknown
	Topics []string `json:"topics"`
}

// lagList lists the lag of all groups, the largest first.
type lagList struct {
	Count  int        `json:"count"`
	Groups []groupLag `json:"groups"`
	Partly bool       `json:"partly"` // the cluster may have more groups
}

// lagList returns the lag of all groups as JSON. It uses only the snapshot and sends no requests.
func (p *snapshot) lagList() (string, error) {
	groups := []groupLag{}
	for i := range p.progress {
		groups = append(groups, p.progress[i].lag(p.hidden.Topics))
	}
	slices.SortFunc(groups, func(a, b groupLag) int {
		return cmp.Or(cmp.Compare(b.sortKey(), a.sortKey()), strings.Compare(a.Name, b.Name))
	})
	partly := p.trouble != "" || len(p.silent) > 0 || p.hasGap(gapNotYet, gapGroups, gapList)
	text, err := json.Marshal(lagList{len(groups), groups[:min(len(groups), groupsListed)], partly})
	return string(text), err
}

// sortKey returns the group's lag, or a negative value if the lag is unknown, so that such a group sorts last.
func (g *groupLag) sortKey() int64 {
	if g.Lag == nil {
		return client.Unknown
	}
	return *g.Lag
}

// lag returns the group's row in the list of lags. If topics are hidden, the group may lag in these too.
func (g *groupProgress) lag(topicsHidden bool) groupLag {
	row := groupLag{Name: texts.Name(g.Group), Topics: []string{}, Partly: topicsHidden}
	if g.read {
		row.State = g.State
	}
	total := int64(0)
	for i := range g.partitions {
		part := &g.partitions[i]
		if len(row.Topics) < topicsListed && !slices.Contains(row.Topics, part.Topic) {
			row.Topics = append(row.Topics, part.Topic)
		}
		if part.HasLag() {
			total += part.Lag()
			row.Lag = &total
		} else {
			row.Partly = true
		}
	}
	return row
}
