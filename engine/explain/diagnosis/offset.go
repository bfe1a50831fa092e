package diagnosis

import (
	"slices"

	"partita/engine/base/lists"
	"partita/engine/base/texts"
	"partita/engine/kafka/protocol"
	"partita/engine/sim/ledger"
)

// This file finds committed offsets that are in the wrong place.

// examineOffsets finds committed offsets beyond the end of the log, for example after a topic was created again.
func (g *groupExam) examineOffsets() {
	ahead := g.unexplained(func(p *Progress) bool {
		end := p.End + protocol.Offset(p.Unreadable)
		return p.End >= 0 && p.Committed > end && (p.Processed < 0 || p.Processed > end)
	})
	if len(ahead) == 0 {
		return
	}
	g.explain(ahead)
	p := ahead[0]
	c := g.addCause(&Cause{Kind: Ahead, Since: p.AheadSince, Partitions: namesOf(ahead),
		Text: texts.Say("{0} has committed offset {1} of {2}, but the log ends at {3}.", g.Name, itoa(p.Committed), p.TopicPartition.String(), itoa(p.End))})
	c.addEffect(Effect{Kind: Ahead, Group: g.Name, Partitions: c.Partitions, Label: texts.Say("offset beyond the end"),
		Text: texts.Say("The group may skip records in {0}, and its lag there means nothing.", g.partitionList(c.Partitions))})
	var lines []string
	for _, p := range ahead {
		c.Since = min(c.Since, p.AheadSince)
		lines = append(lines, "group reset "+word(g.Name)+" "+p.TopicPartition.String()+" earliest")
	}
	g.offerReset(c, lines)
}

// A group can skip records on purpose, and an observer cannot know the intent. So a skip is reported only if it is
// recent and large. A new group that skips the older records is reported at any size, but only if the ledger counts
// that as harm (see ledger.Ledger.FirstStart).
const (
	missedMs  = 10 * 60_000
	minMissed = 10
)

// examineMissed finds records that a group has skipped because its offsets were missing, reset or expired. It
// reports only records that are still in the log.
func (g *groupExam) examineMissed() {
	var list []*Progress
	var records int64
	atStart := false
	for i := range g.Progress {
		p := &g.Progress[i]
		if p.Missed.Records > 0 && !g.lasted(p.Missed.At, missedMs) && (p.Committed > p.Missed.First || p.Committed < 0 && p.Owner >= 0) {
			list, records, atStart = append(list, p), records+p.Missed.Records, atStart || p.Missed.AtStart
		}
	}
	if records < minMissed && !atStart {
		return
	}
	c := g.addCause(&Cause{Kind: Missed, Since: list[0].Missed.At, Partitions: namesOf(list),
		Text: texts.Say("{0} has skipped {1} of {2}.", g.Name, countRecords(records), g.partitionList(namesOf(list)))})
	c.addEffect(Effect{Kind: Missed, Group: g.Name, Partitions: c.Partitions, Text: texts.Say("They are still in the log, but the lag does not count them.")})
	if setting := ledger.StartsAtLatest; atStart {
		if g.Share {
			setting = ledger.ShareStart + "=latest"
		}
		c.Outlook = texts.Say("The group was new there, and started after them. That is Kafka's default: {0}.", setting)
	}
	var lines []string
	for _, p := range list {
		c.Since = min(c.Since, p.Missed.At)
		lines = append(lines, "group reset "+word(g.Name)+" "+p.TopicPartition.String()+" "+itoa(p.Missed.First))
	}
	g.offerReset(c, lines)
}

// offerReset offers a remedy that resets offsets. The coordinator accepts a reset only for a group without
// members, so the remedy closes the consumers first. No remedy is added if closing them would take time or is
// impossible.
func (g *groupExam) offerReset(c *Cause, resets []string) {
	members := g.membersWhere(func(m *Member) bool { return m.ID != "" || m.State == MemberRunning })
	if len(members) > 0 {
		resets = slices.Concat(consumerLines("leave", members, ""), []string{"advance 5s"}, resets, consumerLines("restart", members, ""))
	}
	if lists.Has(members, func(m *Member) bool { // a static member stays in the group after it closes
		return g.Live || m.App == nil || m.App.Static || m.State != MemberRunning || g.blamed[m] || g.orphaned
	}) {
		resets = nil
	}
	c.offer(texts.Say("Reset the offsets"), resets...)
}
