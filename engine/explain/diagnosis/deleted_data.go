package diagnosis

import (
	"strings"

	"partita/engine/base/lists"
	"partita/engine/base/texts"
	"partita/engine/kafka/protocol"
	"partita/engine/sim/history"
)

// This file finds records and topics that were deleted while clients still needed them.

// keepMs is the retention.ms that a remedy sets to save unread records: one day.
const keepMs = 86_400_000

// deletedAhead returns the number of records that were deleted beyond the committed offset of a real client. A
// simulated consumer's losses are counted exactly, and Kafka Streams deletes the records of its own topics itself.
func (g *groupExam) deletedAhead(p *Progress) int64 {
	if m := g.owner(p); m == nil || m.App != nil || p.Committed < 0 || strings.HasPrefix(p.Topic, g.Name+"-") {
		return 0
	}
	return int64(max(0, p.Start-p.Committed))
}

// isLosing reports whether a running member has lost records of a partition to retention, and is about to lose more.
func (g *groupExam) isLosing(p *Progress) bool {
	if m := g.owner(p); m == nil || m.State != MemberRunning || p.Lag() < minMissed {
		return false
	}
	unread := min(p.Lag(), int64(p.End-p.Processed))
	return g.deletedAhead(p) >= minMissed || p.Deleted.Records > 0 && g.topic(p.Topic).Trims && (p.Growing || 2*unread >= int64(p.End-p.Start))
}

// examineDeleted reports a group that loses records to retention. The reason for the group's lag stays a cause of its
// own, because a longer retention ends only the loss.
func (g *groupExam) examineDeleted() {
	losing := g.unexplained(g.isLosing)
	if len(losing) == 0 {
		return
	}
	c := g.addCause(&Cause{Kind: Deleted, Tone: history.ToneBad, Since: losing[0].WaitingSince, Partitions: namesOf(losing),
		Text: texts.Say("{0} is losing records: they are deleted before it reads them.", g.Name)})
	var records int64
	for i := range g.Progress {
		p := &g.Progress[i]
		if records += p.Deleted.Records + g.deletedAhead(p); p.Deleted.Records > 0 {
			c.Since = min(c.Since, p.Deleted.Since)
		}
	}
	c.addEffect(Effect{Kind: Deleted, Group: g.Name, Partitions: c.Partitions, Text: g.describeDeleted(records)})
	if t := g.topic(losing[0].Topic); t != nil && t.RetentionMs > 0 && !t.LimitsBytes {
		c.Outlook = texts.Say("{0} keeps a record for {1} (retention.ms).", t.Name, texts.Span(t.RetentionMs))
	}
	g.offerRetention(c)
}

func (g *groupExam) describeDeleted(records int64) string {
	return texts.Say("Retention or an admin has deleted {0} that {1} still had to read.", countRecords(records), g.Name)
}

func (g *groupExam) offerRetention(c *Cause) {
	c.offer(texts.Say("Keep records for a day"), g.retentionLines()...)
}

// retentionLines returns the lines that keep the group's unread records for a day, in topics that can delete them
// sooner.
func (g *groupExam) retentionLines() (lines []string) {
	for _, t := range g.Topics {
		settings := ""
		if t.RetentionMs > 0 && t.RetentionMs < keepMs {
			settings = " retention.ms=" + itoa(keepMs)
		}
		if t.LimitsBytes {
			settings += " retention.bytes=-1"
		}
		if settings != "" && g.reads(t.Name) {
			lines = append(lines, "topic config "+t.Name+settings)
		}
	}
	return lines
}

// examineRecreated reports the topics that the cluster has recently created again by itself. Such a topic is a
// problem for a minute, or for longer if it has fewer partitions than the deleted topic.
func (x *examination) examineRecreated() {
	for i := range x.Topics {
		t := &x.Topics[i]
		if t.Replaced == 0 || x.lasted(t.Created, missedMs) || t.Partitions >= t.Replaced && x.lasted(t.Created, 60_000) {
			continue
		}
		c := x.add(&Cause{Kind: Recreated, Since: t.Created, Topic: t.Name, Partitions: []protocol.TopicPartition{{Topic: t.Name}}, Why: "partition " + t.Name + "-0",
			Text:    texts.Say("The topic {0} was deleted, and the cluster has created it again.", t.Name),
			Outlook: texts.Say("A client asked for it, and auto.create.topics.enable is true.")})
		for j := range x.Groups {
			if lists.Has(x.Groups[j].Progress, func(p Progress) bool { return p.Topic == t.Name }) {
				c.Groups = append(c.Groups, x.Groups[j].Name)
			}
		}
		c.addEffect(Effect{Kind: Recreated, Text: texts.Say("The old records, settings and committed offsets are gone.")})
		if t.Partitions < t.Replaced {
			c.addEffect(Effect{Kind: Recreated, Text: texts.Say("It has {0} instead of {1}.", texts.Count(int64(t.Partitions), "{0} partition", "{0} partitions"), itoa(t.Replaced))})
			c.offer(texts.Say("Add partitions"), "topic partitions "+t.Name+" "+itoa(t.Replaced))
		}
	}
}
