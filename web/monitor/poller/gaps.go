package poller

import (
	"errors"
	"maps"
	"slices"

	"partita/engine/base/texts"
	"partita/engine/explain/diagnosis"
	"partita/engine/kafka/protocol"
	"partita/web/monitor/client"
)

// gap is a part of the cluster that could not be read. With a gap, the diagnosis cannot report the cluster as
// healthy.
type gap struct {
	kind         gapKind
	text, advice string // phrases; text continues the words "Cannot tell:"
}

// gapKind is the reason for a gap. A snapshot has at most one gap of each kind.
type gapKind uint8

const (
	gapNotYet      gapKind = iota // the first responses have not arrived
	gapTopics                     // Kafka may hide topics
	gapGroups                     // Kafka may hide groups
	gapPermissions                // the user's permissions could not be checked
	gapDenied                     // the user is not allowed to describe some listed groups
	gapTopic                      // the metadata of a topic has an error
	gapList                       // a broker did not list its groups
	gapGroup                      // a group could not be read
	gapOffsets                    // the offsets of a partition could not be read
	gapPosition                   // a group has no commit in a partition with records
	gapController                 // the request for the controller timed out, perhaps only because of a failover
	gapResponse                   // a response was invalid
)

// hasGap reports whether the snapshot has a gap of one of the given kinds.
func (p *snapshot) hasGap(kinds ...gapKind) bool {
	return slices.ContainsFunc(p.gaps, func(g gap) bool { return slices.Contains(kinds, g.kind) })
}

// findGaps returns the gaps in a snapshot. s is the present survey, or nil if none has finished recently.
func (p *poller) findGaps(next *snapshot, s *survey) (list []gap) {
	add := func(kind gapKind, text, advice string) { list = append(list, gap{kind, text, advice}) }
	if next.hidden.Topics {
		add(gapTopics, texts.Say("Kafka may be hiding topics from this user."), texts.Say("Allow the user to Describe all topics."))
	}
	if next.hidden.Groups {
		add(gapGroups, texts.Say("Kafka may be hiding groups from this user."), texts.Say("Allow the user to Describe the cluster and all groups."))
	}
	if p.headless && !next.headless {
		add(gapController, texts.Say("the controller has not answered yet."), texts.Say("After a failover, brokers can wait 30 s for the old controller."))
	}
	if next.unread != nil {
		add(gapResponse, texts.Say("Partita could not read the cluster."), texts.Say("Partita keeps asking. The server's log has the details."))
	}
	if i := slices.IndexFunc(next.topics, func(t client.Topic) bool { return t.Err != nil }); i >= 0 {
		add(gapTopic, texts.Say("topic {0} could not be read.", texts.Name(next.topics[i].Name)), p.reason(next.topics[i].Err))
	}
	answered := true // every broker has answered a ping and a request for its groups, or is known to be silent
	var unlisted []int32
	for _, b := range next.brokers {
		at := p.peers[b.ID]
		if answered = answered && (at.silent || at.hasListed && len(at.pongs) > 0); at.listErr != nil && !at.silent {
			unlisted = append(unlisted, b.ID)
		}
	}
	if unlisted != nil {
		add(gapList, texts.Say("the groups of broker {0} could not be listed.", number(unlisted[0])), p.reason(p.peers[unlisted[0]].listErr))
	}
	// Once a survey has covered all groups, do not report a new group or broker as unread. The next survey starts
	// at once and reads it.
	p.surveyor.covered = s != nil && (p.surveyor.covered || answered && p.whole.hasFinishedOnce() &&
		!slices.ContainsFunc(next.progress, func(g groupProgress) bool { return s.groups[g.Group] == nil && p.listed[g.Group].gone.IsZero() }))
	if !p.surveyor.covered {
		add(gapNotYet, texts.Say("the cluster has not been read completely yet."), "")
	}
	if s != nil {
		list = slices.Concat(list, p.findSurveyGaps(next, s), p.surveyor.tracker.findUnknownPositions(next, s))
	}
	return list
}

// findSurveyGaps returns a gap for each kind of request that failed in a survey.
func (p *poller) findSurveyGaps(next *snapshot, s *survey) (list []gap) {
	if s.hiddenErr != nil {
		list = append(list, gap{gapPermissions, texts.Say("the permissions of this user could not be checked."), p.reason(s.hiddenErr)})
	}
	var denied, failed []string
	for i := range next.progress {
		switch g := s.groups[next.progress[i].Group]; {
		case g == nil || g.err == nil:
		case client.IsAuthorizationError(g.err):
			denied = append(denied, g.Group)
		default:
			failed = append(failed, g.Group)
		}
	}
	if denied != nil {
		list = append(list, gap{gapDenied, texts.Say("this user is not allowed to see {0}.", groupList(denied)), texts.Say("Allow the user to Describe the cluster and all groups.")})
	}
	if failed != nil {
		list = append(list, gap{gapGroup, texts.Say("the members and commits of {0} could not be read.", groupList(failed)), p.reason(s.groups[failed[0]].err)})
	}
	// A partition that still has no working leader is reported as a cause.
	parts := slices.DeleteFunc(slices.Collect(maps.Keys(s.logs)), func(at protocol.TopicPartition) bool {
		part := next.partition(at)
		return s.logs[at].err == nil || part == nil || !next.hasWorkingLeader(part)
	})
	if protocol.SortPartitions(parts); len(parts) > 0 {
		list = append(list, gap{gapOffsets, texts.Say("the offsets of {0} could not be read.", diagnosis.PartitionList(parts, true)), p.reason(s.logs[parts[0]].err)})
	}
	return list
}

// findUnknownPositions returns a gap if a group owns a partition with records but has no commit there. Kafka does
// not reveal a consumer's position. So a consumer that is stuck at its first record looks the same as a consumer
// that started at the end of the log. A new consumer gets a grace period (commitsWithin) for its first commit.
func (t *progressTracker) findUnknownPositions(next *snapshot, s *survey) []gap {
	var groups []string
	var parts []protocol.TopicPartition
	for i := range next.progress {
		g := &next.progress[i]
		for j := range g.partitions {
			one := &g.partitions[j]
			state, ok := t.uncommitted[groupPartition{g.Group, one.TopicPartition}]
			old := state.end > int64(one.Start) && (state.old || s.at.Sub(state.since) >= commitsWithin)
			waited := one.Waiting && s.at.UnixMilli()-int64(one.WaitingSince.At) >= commitsWithin.Milliseconds()
			// Skip a partition whose records have waited for StalledMs, because package diagnosis already reports it
			// as a problem.
			stalled := one.Waiting && one.Lag() >= diagnosis.MinWaitingLag && next.at.UnixMilli()-int64(one.WaitingSince.At) >= diagnosis.StalledMs
			if ok && one.End > one.Start && (old || waited) && !stalled {
				groups, parts = append(groups, g.Group), append(parts, one.TopicPartition)
			}
		}
	}
	if groups == nil {
		return nil
	}
	protocol.SortPartitions(parts)
	return []gap{{gapPosition, texts.Say("{0} has no commit for the records in {1}.", groupList(slices.Compact(groups)), diagnosis.PartitionList(slices.Compact(parts), true)),
		texts.Say("A consumer is stuck before its first commit, or it started after these records. Check its log.")}}
}

// reason returns a phrase that explains a failed request.
func (p *poller) reason(err error) string {
	if errors.Is(err, errNoBroker) || client.IsNoResponse(err) && !errors.Is(err, client.ErrUnreadable) {
		return texts.Say("No broker answered the request.")
	}
	return texts.Say("The reason: {0}", p.cluster.Explain(err).Error())
}

// groupList returns a phrase with the name of a single group, or with the first name and the number of the others.
func groupList(names []string) string {
	if len(names) == 1 {
		return texts.Say("group {0}", texts.Name(names[0]))
	}
	return texts.Say("group {0} (and {1} more)", texts.Name(names[0]), number(int32(len(names)-1)))
}
