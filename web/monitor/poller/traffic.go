package poller

import (
	"cmp"
	"context"
	"slices"
	"time"

	"partita/engine/explain/diagnosis"
	"partita/engine/explain/frame"
	"partita/engine/kafka/protocol"
	"partita/web/monitor/client"
)

// maxUnread limits the partitions without a group whose offsets a survey reads to find traffic.
const maxUnread = 1000

// maxNamePairs limits the pairs of topic names that a survey compares.
const maxNamePairs = 1_000_000

// topicTraffic is what surveys have found out about the use of one topic.
type topicTraffic struct {
	frame.Traffic
	complete bool      // the offsets of all partitions were read
	first    time.Time // when a survey first read the topic's offsets
	grew     time.Time // when a survey last found a higher offset; zero: never
}

// measureTraffic returns the traffic of the topics that the survey's groups read. If no group has members, it also
// reads the offsets of other topics, because only their producers can then have traffic. The same holds for a topic
// with almost the name of a group's topic. A topic whose offsets cannot be read keeps its earlier traffic.
func (plan *surveyPlan) measureTraffic(ctx context.Context, s *survey) map[string]topicTraffic {
	read := map[string]bool{}
	for _, g := range s.groups {
		for _, at := range g.partitions {
			read[at.Topic] = read[at.Topic] || g.State != "Empty" && g.State != "Dead"
		}
	}
	unread := plan.unreadLogs(read)
	plan.readOffsets(ctx, client.HighWatermark, unread, func(log *surveyedLog, offset int64) { log.end = offset })
	offsets, failed, parts := map[string]int64{}, map[string]bool{}, map[string]int{}
	for _, logs := range []map[protocol.TopicPartition]*surveyedLog{s.logs, unread} {
		for at, log := range logs {
			offsets[at.Topic] += max(0, log.end)
			parts[at.Topic]++
			failed[at.Topic] = failed[at.Topic] || log.err != nil
		}
	}
	all := make(map[string]topicTraffic, len(offsets))
	for name, sum := range offsets {
		t, known := plan.before.trafficOf(name)
		if known && failed[name] {
			sum = t.Offsets
		} else if known && sum > t.Offsets {
			t.grew = s.at
		}
		t.first, t.complete = cmp.Or(t.first, s.at), !failed[name] && parts[name] == len(plan.metadata.topic(name).Partitions)
		t.Traffic = frame.Traffic{Written: s.at.Sub(t.grew) < frame.RecentMs*time.Millisecond, Read: read[name], Offsets: sum}
		all[name] = t
	}
	return all
}

// unreadLogs returns the partitions of the topics that no group reads. If a group with members reads a topic, it
// returns only topics with a similar name. The map read has an entry for each topic of a group, which is true if that group has members.
func (plan *surveyPlan) unreadLogs(read map[string]bool) map[protocol.TopicPartition]*surveyedLog {
	logs := map[protocol.TopicPartition]*surveyedLog{}
	var busy []string
	for name, hasMembers := range read {
		if hasMembers {
			busy = append(busy, name)
		}
	}
	if len(busy)*len(plan.metadata.topics) > maxNamePairs {
		return nil
	}
	for _, t := range plan.metadata.topics {
		if _, isRead := read[t.Name]; isRead || t.Internal || len(logs)+len(t.Partitions) > maxUnread ||
			busy != nil && !slices.ContainsFunc(busy, func(name string) bool { return diagnosis.AreSimilar(name, t.Name) }) {
			continue
		}
		for p := range t.Partitions {
			logs[protocol.TopicPartition{Topic: t.Name, Partition: protocol.Partition(p)}] = &surveyedLog{}
		}
	}
	return logs
}

// trafficOf returns a topic's traffic, and reports whether the survey has measured it. s can be nil.
func (s *survey) trafficOf(topic string) (t topicTraffic, known bool) {
	if s != nil {
		t, known = s.traffic[topic]
	}
	return t, known
}

// byTraffic returns the named topics with the busiest first. Topics of equal rank keep their order.
func (p *snapshot) byTraffic(names []string) []string {
	names = slices.Clone(names)
	slices.SortStableFunc(names, func(a, b string) int { return p.traffic[b].Rank(true) - p.traffic[a].Rank(true) })
	return names
}

// busiestTopics returns the topics to show if the viewer has selected nothing: the busiest topic, with the other
// topics of a group that reads it. Among equally busy topics, the topic of a group is preferred.
func (p *snapshot) busiestTopics() []string {
	best, rank := []string(nil), -1
	consider := func(names []string) {
		for _, name := range names {
			if t := p.topic(name); t != nil && len(t.Partitions) > 0 && !t.Internal && !p.appTopics.Folded[name] && p.traffic[name].Rank(true) > rank {
				best, rank = names, p.traffic[name].Rank(true)
			}
		}
	}
	for _, group := range p.known {
		consider(p.reads[group])
	}
	for i := range p.topics {
		consider([]string{p.topics[i].Name})
	}
	return p.topicsThatFit(p.arrangeForApps(p.byTraffic(best)))
}

// countPartitions returns the number of partitions in all topics that are not internal.
func (p *snapshot) countPartitions() (n int) {
	for i := range p.topics {
		if !p.topics[i].Internal {
			n += len(p.topics[i].Partitions)
		}
	}
	return n
}
