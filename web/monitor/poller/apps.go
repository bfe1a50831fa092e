package poller

import (
	"context"
	"maps"
	"slices"
	"strings"

	"partita/engine/kafka/protocol"
	"partita/web/apps"
	"partita/web/monitor/client"
)

// This file passes each survey to package apps, which infers the cluster's applications.

// maxDrawnPartitions limits the partitions whose offsets a survey reads only for the pictures of applications.
const maxDrawnPartitions = 2000

// appsOfCluster follows the applications of the cluster.
type appsOfCluster struct {
	tracker  apps.Tracker
	report   *apps.Report
	observed *survey // the survey behind the report
}

// appsSurvey is the part of a survey that only the applications need. A failure here is no gap in the diagnosis.
type appsSurvey struct {
	workers []client.Group                           // the groups of Kafka Connect
	logs    map[protocol.TopicPartition]*surveyedLog // changelogs and other partitions that no group reads
}

// workerGroups returns the groups of Kafka Connect whose coordinators respond.
func (p *poller) workerGroups(next *snapshot) (list []protocol.ListedGroup) {
	for id, b := range p.peers {
		for _, g := range b.workers {
			if !slices.Contains(next.silent, id) && !p.config.Ignored.Match(g.Group) {
				list = append(list, g)
			}
		}
	}
	return list
}

// surveyApps reads the workers of Kafka Connect, and the offsets that the pictures need beyond the survey s.
func (plan *surveyPlan) surveyApps(ctx context.Context, s *survey) (a appsSurvey) {
	a.logs = map[protocol.TopicPartition]*surveyedLog{}
	for _, name := range plan.drawn {
		t := plan.metadata.topic(name)
		for p := 0; t != nil && p < len(t.Partitions) && len(a.logs) < maxDrawnPartitions; p++ {
			if at := (protocol.TopicPartition{Topic: name, Partition: protocol.Partition(p)}); s.logs[at] == nil || s.logs[at].start == client.Unknown {
				a.logs[at] = &surveyedLog{start: client.Unknown, stable: client.Unknown, end: client.Unknown}
			}
		}
	}
	plan.readOffsets(ctx, client.LogStart, a.logs, func(log *surveyedLog, offset int64) { log.start = offset })
	plan.readOffsets(ctx, client.HighWatermark, a.logs, func(log *surveyedLog, offset int64) { log.end = offset })
	ctx, cancel := context.WithTimeout(ctx, stepTimeout)
	defer cancel()
	a.workers, _ = plan.cluster.Describe(ctx, plan.workers) // a group that is missing drops out of the picture
	return a
}

// updateApps sets the applications of the snapshot next, which must have its diagnosis.
func (p *poller) updateApps(next *snapshot) {
	s, a := p.surveyor.last, &p.apps
	if s == nil || next.at.Sub(s.at) > surveyValid {
		return
	}
	if s != a.observed {
		c := &apps.Cluster{At: s.at.UnixMilli(), Watched: true, Topics: s.offsets(next.topics), Causes: next.report.Causes}
		c.Groups = a.tracker.Select(s.appGroups(), c.Topics)
		a.report, a.observed = a.tracker.Update(c), s
	}
	next.apps = a.report
}

// offsets returns the offsets of all topics, as far as the survey has read them.
func (s *survey) offsets(topics []client.Topic) map[string][]apps.Log {
	all := make(map[string][]apps.Log, len(topics))
	for _, t := range topics {
		for p := 0; p < len(t.Partitions) && !t.Internal; p++ {
			at := protocol.TopicPartition{Topic: t.Name, Partition: protocol.Partition(p)}
			log := apps.Log{Start: client.Unknown, Stable: client.Unknown, End: client.Unknown}
			if read := s.apps.logs[at]; read != nil {
				log.Start, log.End = read.start, read.end
			}
			if read := s.logs[at]; read != nil { // this high watermark fits the commits
				log = apps.Log{Start: max(log.Start, read.start), Stable: read.stable, End: read.end}
			}
			all[t.Name] = append(all[t.Name], log)
		}
	}
	return all
}

// appGroups returns the groups that the survey could describe.
func (s *survey) appGroups() (list []apps.Group) {
	for _, name := range slices.Sorted(maps.Keys(s.groups)) {
		if g := s.groups[name]; g.described != nil && g.Type != client.Share {
			group := appGroup(g.described, "consumer")
			for at, offset := range g.commits.Offsets {
				group.Commits = append(group.Commits, apps.Commit{TopicPartition: at, Offset: offset})
			}
			list = append(list, group)
		}
	}
	for i := range s.apps.workers {
		if g := &s.apps.workers[i]; g.Err == nil {
			list = append(list, appGroup(g, "connect"))
		}
	}
	return list
}

func appGroup(in *client.Group, protocolType string) apps.Group {
	g := apps.Group{Name: in.Name, ProtocolType: protocolType, Protocol: in.Assignor, Stable: in.State == "Stable"}
	for _, m := range in.Members {
		g.Members = append(g.Members, apps.Member{ID: m.ID, Client: m.Client, Host: strings.TrimPrefix(m.Host, "/"), Partitions: m.Now,
			Subscription: m.Subscription, Assignment: m.Assignment})
	}
	if in.Streams != nil {
		g.AddDescription(in.Streams)
	}
	return g
}

// arrangeForApps removes the internal topics of applications from a list of topics, and adds the topics that stand
// beside the others.
func (p *snapshot) arrangeForApps(topics []string) []string {
	a := &p.appTopics
	topics = slices.DeleteFunc(topics, func(name string) bool { return a.Folded[name] })
	for _, retry := range slices.Sorted(maps.Keys(a.Beside)) {
		if parent := a.Beside[retry]; slices.Contains(topics, retry) && !slices.Contains(topics, parent) {
			topics = append(topics, parent)
		}
	}
	for _, retry := range slices.Sorted(maps.Keys(a.Beside)) {
		if slices.Contains(topics, a.Beside[retry]) && !slices.Contains(topics, retry) {
			topics = append(topics, retry)
		}
	}
	places := a.Places(topics)
	slices.SortStableFunc(topics, func(x, y string) int { return places[x] - places[y] })
	return topics
}
