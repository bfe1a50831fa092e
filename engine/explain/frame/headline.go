package frame

import (
	"strconv"
	"strings"

	"partita/engine/base/lists"
	"partita/engine/base/texts"
	"partita/engine/explain/diagnosis"
	"partita/engine/kafka/protocol"
	"partita/engine/sim/history"
	"partita/engine/sim/ledger"
	"partita/engine/sim/rebalance"
	"partita/engine/sim/timeline"
)

// The headline is computed from the world's history and its current state, so a seek to the same time always gives
// the same headline. One headline can summarize several related events.

// headlineMs is how long an important event stays in the headline before a newer, less important event can replace
// it.
const headlineMs = 2500

// oldMs is how long a past event can stay in the headline, in wall-clock milliseconds.
const oldMs = 40_000

// lossMs is how long an event about lost records stays in the headline before a less important event can replace
// it.
const lossMs = 15_000

// maxHeadlineEvents is the maximum number of recent events that are searched for a headline.
const maxHeadlineEvents = 200

// Priorities of events for the headline, from low to high. An event with priority 0 is not shown.
const (
	priorityNote uint8 = 1 + iota
	priorityShared
	priorityHarm
)

// ShowWelcome hides all earlier events from the headline. The headline then shows the welcome message until the
// next event. Call it before a user first sees a simulation.
func (b *Builder) ShowWelcome() {
	b.begun = b.world.Now()
	if list := b.world.History.Entries; len(list) > 0 {
		b.seen = list[len(list)-1].Seq
	}
}

// setEventHeadline sets the headline to the most important recent event. It ignores events that are older than the
// parameter since, except for events about lost, duplicated or reordered records.
func (b *Builder) setEventHeadline(f *Frame, since protocol.Time) {
	if text, tone := timeline.Of(b.world).LastStep(); f.Paused && text != "" {
		f.Headline = Headline{Seq: b.world.Steps(), Tone: tone, Text: text}
		return
	}
	list := b.world.History.Entries
	n := len(list) - 1
	for n >= 0 && list[n].What == history.ByLine && (strings.HasPrefix(list[n].Text, "goal ") || strings.HasPrefix(list[n].Text, "picture")) {
		n-- // Skip script lines that only set a goal or change the picture: they have no effect to report.
	}
	if f.Paused && n >= 0 && list[n].What == history.ByLine && list[n].Event.At == b.world.Now() && list[n].Seq > max(b.seen, b.theirs) {
		f.Headline = Headline{Seq: list[n].Seq, Tone: history.TonePlain, Text: b.pausedText()}
		return
	}
	best, priority, newest := -1, uint8(0), int64(-1)
	// Show a user's record only if no other users watch the room. What it has replaced does not come back after it.
	if n := len(b.sentRecord); n > 0 && b.sentRecord[n-1].at <= b.world.Now() && !(f.Live && f.Viewers > 1) {
		if newest = int64(b.sentRecord[n-1].at); len(f.Answers) > 0 {
			priority = priorityShared
		}
	}
	for i := len(list) - 1; i >= max(0, len(list)-maxHeadlineEvents); i-- {
		h := &list[i]
		at := int64(h.Event.At)
		if newest >= 0 && newest-at > lossMs || b.world.Now() >= b.begun && h.Seq <= b.seen {
			break
		}
		if newest >= 0 && newest-at > headlineMs && (h.What != history.Breached || h.Verdict != ledger.Lost) {
			continue
		}
		if h.Event.At < since && h.What != history.Breached {
			continue
		}
		if w := b.headlinePriority(f, h); w > priority && !isOver(h, list[i+1:]) {
			best, priority, newest = i, w, max(newest, at)
		}
	}
	switch {
	case best >= 0 && int64(b.world.Now()-list[best].Event.At) > oldMs*max(1000, int64(f.Speed))/1000:
		f.Headline = Headline{} // The event is too old.
	case best >= 0:
		h := &list[best]
		f.Headline = Headline{Seq: h.Seq}
		if h.Note != 0 {
			f.Headline.Why = "note " + itoa(h.Note)
		}
		if h.What == history.Breached {
			f.Headline.Cause = causeText(b.world.History.ViolationOf(h))
			b.markOutOfView(f, h)
		}
		f.Headline.Tone, f.Headline.Text = b.headlineOf(f, h, list[:best])
	case priority > 0:
		last := &b.sentRecord[len(b.sentRecord)-1]
		f.Headline = Headline{Seq: int64(last.offset) + 1, Tone: history.ToneGood, Text: sentRecordHeadline(f), Why: b.sentRecordQuestion(last)}
	default:
		f.Headline = Headline{}
	}
}

// pausedText returns the headline for a command that has no effect until the user resumes time.
func (b *Builder) pausedText() string {
	if timeline.Of(b.world).Branched() {
		return texts.Say("Time is paused. When it runs again, this run takes another way from here. The earlier way is kept.")
	}
	return texts.Say("Done. Time is paused: you see the effect when it runs again.")
}

// headlinePriority returns the priority of an event for the headline, or 0 to hide the event. An event about a problem that
// still exists gets 0, because the list of current problems already shows it.
func (b *Builder) headlinePriority(f *Frame, h *history.Entry) uint8 {
	switch {
	case b.isSuperseded(h):
		return 0
	case h.What == history.SendError && (h.Event.Code == protocol.UnknownTopicOrPartition || h.Event.Code == protocol.NotLeaderOrFollower):
		// A topic deletion or a leader change caused this error. Give the error the same priority as a leader
		// change.
		return priorityShared
	case h.Event.Topic != 0 && h.Setting != ledger.TopicDeleted && b.world.Engine().TopicName(h.Event.Topic) == "":
		return 0 // The topic has been deleted since.
	case h.What == history.Breached && b.world.History.ViolationOf(h) == nil:
		return 0 // The records have been processed since, or the entry for this problem was dropped.
	case h.What == history.Breached && b.hasStoppedProcessing(h):
		return 0
	case h.What == history.Breached && !b.world.History.ViolationOf(h).Harmless:
		return priorityHarm
	case h.What == history.Breached:
		return priorityShared
	case h.What == history.Healed:
		return priorityShared
	case h.What == history.ByCluster:
		switch h.Event.Kind {
		case protocol.KindAssigned, protocol.KindMemberStable, protocol.KindGroupEmpty:
			i := lists.Index(len(f.Groups), func(i int) bool { return f.Groups[i].Name == h.Group })
			if i >= 0 && (f.Groups[i].State == "Stable" || f.Groups[i].State == "Empty") {
				return priorityShared
			}
			return 0
		case protocol.KindDeadLetter, protocol.KindShareArchived:
			if h.Event.Kind == protocol.KindShareArchived && h.Event.Epoch != 0 {
				return 0 // A dead-letter event follows and is shown instead.
			}
			return priorityHarm
		case protocol.KindPartitionsCreated:
			return priorityShared
		case protocol.KindLeaderChanged:
			part, _ := b.world.Engine().Partition(h.Event.Topic, h.Event.Partition)
			if to := int32(h.Event.End); to < 0 || to != part.Leader || h.Event.End == h.Event.Offset {
				return 0 // The partition has no leader, has a newer leader by now, or kept its leader.
			}
			return priorityShared
		case protocol.KindReassignment:
			return priorityShared
		case protocol.KindLinkChanged:
			if h.Event.Aux != 0 {
				return 0 // The list of current problems shows a cut link.
			}
		case protocol.KindBrokerChanged:
			switch protocol.BrokerChange(h.Event.Epoch) {
			case protocol.BrokerUnfenced:
				return priorityShared
			case protocol.BrokerAdded:
				if held, _ := replicasOf(f, int32(h.Event.Aux)); held > 0 {
					return 0 // It is no longer empty.
				}
				return priorityShared
			case protocol.BrokerSlowed:
				if h.Event.Offset >= diagnosis.SlowMs {
					return 0
				}
			default:
				return 0 // The list of current problems shows this broker's problem while it lasts.
			}
		}
	}
	if h.Note == 0 || h.Tone < history.ToneWarn {
		return 0
	}
	return priorityNote
}

// replicasOf returns how many replicas of the partitions in view a broker has, and how many of them are in sync.
func replicasOf(f *Frame, broker int32) (held, synced int) {
	for i := range f.Logs {
		for _, r := range f.Logs[i].Replicas {
			if r.Broker == broker && r.InSync {
				held, synced = held+1, synced+1
			} else if r.Broker == broker {
				held++
			}
		}
	}
	return held, synced
}

func isDown(f *Frame, broker int32) bool {
	return lists.Any(len(f.Brokers), func(i int) bool { return f.Brokers[i].ID == broker && !f.Brokers[i].Up })
}

// headlineOf returns the tone and the text of the headline for an event. The parameter before holds the earlier
// events.
func (b *Builder) headlineOf(f *Frame, h *history.Entry, before []history.Entry) (tone history.Tone, text string) {
	switch {
	case h.What == history.Breached && b.world.History.ViolationOf(h).Harmless:
		records, where := b.countHarmed(f, h)
		return history.TonePlain, texts.Say("{0} starts after the {1} in {2}, and reads only new records.", h.Group, texts.Count(records, "{0} record", "{0} records"), where)
	case h.What == history.Breached:
		text = b.withTotal(f, h, b.harmText(f, h))
		// In a live room nobody can go back in time, so a consequence must not replace its cause.
		if r := b.takeover(h); r != nil && f.Live && h.Verdict == ledger.Duplicated {
			text = texts.Say("{0} {1}", r.CauseText(), text)
		}
		return history.ToneBad, text
	case h.What == history.ByCluster:
		switch h.Event.Kind {
		case protocol.KindAssigned, protocol.KindMemberStable, protocol.KindGroupEmpty:
			return b.assignmentHeadline(f, h)
		case protocol.KindRebalance:
			if r := b.recordOf(h); r != nil && r.MemberCause() != nil {
				return history.ToneWarn, texts.Say("{0} Rebalance: the partitions are dealt out again.", r.CauseText())
			}
		case protocol.KindLeaderChanged:
			return b.leaderHeadline(f, h, before)
		case protocol.KindPartitionsCreated:
			return history.TonePlain, b.newPartitionsText(h)
		case protocol.KindISRChanged:
			if out := int32(-h.Event.Aux); out > 0 && !isDown(f, out) {
				return history.ToneWarn, texts.Say("Broker {0} is too far behind: {1} does not wait for it any more. It is out of the ISR.", itoa(int64(out)), b.partition(f, h.Event.Topic, h.Event.Partition))
			}
		case protocol.KindBrokerChanged:
			switch name := itoa(h.Event.Aux); protocol.BrokerChange(h.Event.Epoch) {
			case protocol.BrokerUnfenced:
				if held, synced := replicasOf(f, int32(h.Event.Aux)); held > 0 && synced == held {
					return history.ToneGood, texts.Say("Broker {0} is back, and all its replicas are in sync again.", name)
				}
				return history.ToneGood, texts.Say("Broker {0} is back. Each of its replicas is in sync once it has caught up.", name)
			}
		}
	}
	text, tone = b.world.History.SentenceFor(h)
	return tone, text
}

// recordOf returns the newest rebalance of an event's group that had begun at the event, or nil. A share group has no
// records.
func (b *Builder) recordOf(h *history.Entry) *rebalance.Record {
	if history := b.world.Ledger.GroupHistory(h.Group); history != nil {
		for i := len(history.Records) - 1; i >= 0; i-- {
			if history.Records[i].Began <= h.Event.At {
				return &history.Records[i]
			}
		}
	}
	return nil
}

// takeover is like recordOf, if other members took over from a member that had gone, and if the event is not much
// later. Otherwise it returns nil.
func (b *Builder) takeover(h *history.Entry) *rebalance.Record {
	r := b.recordOf(h)
	if r == nil || r.Done && h.Event.At-r.Ended > lossMs || r.Causes[0].Kind == rebalance.Joined || len(r.Takers()) == 0 {
		return nil
	}
	return r
}

// assignmentHeadline returns the headline that says which member joined or left a group, and how the partitions
// are distributed now.
func (b *Builder) assignmentHeadline(f *Frame, h *history.Entry) (tone history.Tone, text string) {
	g := &f.Groups[lists.Index(len(f.Groups), func(i int) bool { return f.Groups[i].Name == h.Group })]
	if text = texts.Say("{0} shares its partitions anew: {1}.", g.Name, b.distributionText(g)); g.State == "Empty" {
		text = texts.Say("{0} has no members now. Its committed offsets stay.", g.Name)
	}
	switch r := b.recordOf(h); {
	case r == nil || r.MemberCause() == nil:
		return history.TonePlain, text
	case r.Done && b.takeover(h) != nil:
		text, _ = b.world.Ledger.GroupHistory(h.Group).Receipt(r)
		return history.ToneWarn, text
	case r.MemberCause().Kind == rebalance.Joined && g.State != "Empty":
		return history.ToneGood, texts.Say("{0} joined {1}: {2}.", r.MemberCause().Reader.Name, g.Name, b.distributionText(g))
	default:
		return history.ToneWarn, texts.Say("{0} {1}", r.CauseText(), text)
	}
}

// leaderHeadline returns the headline that names the new leader of one or more partitions. It also names the old
// leader if that broker is down.
func (b *Builder) leaderHeadline(f *Frame, h *history.Entry, before []history.Entry) (tone history.Tone, text string) {
	from, to := int32(h.Event.Offset), int32(h.Event.End)
	parts := b.partition(f, h.Event.Topic, h.Event.Partition)
	// Include all partitions that moved to this broker at the same time.
	for j := len(before) - 1; j >= 0 && before[j].Event.At == h.Event.At; j-- {
		if o := &before[j].Event; before[j].What == history.ByCluster && o.Kind == h.Event.Kind && o.End == h.Event.End {
			parts = appendToList(b.partition(f, o.Topic, o.Partition), parts)
		}
	}
	if isDown(f, from) {
		return history.ToneWarn, texts.Say("Broker {0} now leads {1}, in place of broker {2}.", itoa(int64(to)), parts, itoa(int64(from)))
	}
	return history.TonePlain, texts.Say("Broker {0} now leads {1}.", itoa(int64(to)), parts)
}

// newPartitionsText returns the headline for new partitions of a topic, including how long consumers can take to
// discover them.
func (b *Builder) newPartitionsText(h *history.Entry) string {
	topic := b.world.Engine().TopicName(h.Event.Topic)
	text := texts.Say("{0} has {1} now.", topic, texts.Count(h.Event.Aux, "{0} partition", "{0} partitions"))
	for _, c := range b.world.Consumers() {
		if cfg := c.Config(); cfg.Subscribes(topic) {
			return texts.Say("{0} {1}", text, texts.Say("{0} asks for metadata every {1}: until then nobody reads what is new.", c.Group, duration(cfg.MetadataMaxAgeMs)))
		}
	}
	return text
}

// distributionText returns text that says how a group's partitions are distributed over its members.
func (b *Builder) distributionText(g *Group) string {
	minimum, maximum, all, members := 1<<30, 0, 0, 0
	idle, one := "", ""
	for i := range g.Members {
		m := &g.Members[i]
		if m.State == MemberGone || m.State == MemberJoining {
			continue
		}
		n := len(m.Chips)
		members, all, minimum, maximum = members+1, all+n, min(minimum, n), max(maximum, n)
		if one = m.Name; n == 0 {
			idle = m.Name
		}
	}
	switch {
	case members == 0:
		return texts.Say("nobody reads")
	case members == 1 && all == 0:
		return texts.Say("{0} has no partition to read yet", one)
	case members == 1:
		return texts.Say("{0} reads {1}", one, texts.Count(int64(all), "{0} partition", "{0} partitions"))
	case g.Kind == KindShare && all > partitionsOf(g):
		return texts.Say("{0} members take turns at the records of {1}", itoa(int64(members)), texts.Count(int64(partitionsOf(g)), "{0} partition", "{0} partitions"))
	case all == 0:
		return texts.Say("there is nothing to read")
	case idle != "":
		return texts.Say("{0} has nothing to read", idle)
	case minimum == maximum && maximum == 1:
		return texts.Say("each member now has one partition")
	case minimum == maximum:
		return texts.Say("each member now has {0}", texts.Count(int64(maximum), "{0} partition", "{0} partitions"))
	}
	return texts.Say("each member now has {0} to {1}", itoa(int64(minimum)), texts.Count(int64(maximum), "{0} partition", "{0} partitions"))
}

// partitionsOf returns the number of distinct partitions that are assigned to a group's members.
func partitionsOf(g *Group) int {
	var seen []Chip
	for i := range g.Members {
		for _, c := range g.Members[i].Chips {
			if !lists.Any(len(seen), func(j int) bool { return seen[j].Topic == c.Topic && seen[j].Partition == c.Partition }) {
				seen = append(seen, c)
			}
		}
	}
	return len(seen)
}

// partition returns the name of a partition for use in a headline.
func (b *Builder) partition(f *Frame, id protocol.TopicID, p protocol.Partition) string {
	if topic := b.topicIndex(b.world.Engine().TopicName(id), f); topic >= 0 {
		return partitionName(f, topic, int(p))
	}
	return protocol.TopicPartition{Topic: b.world.Engine().TopicName(id), Partition: p}.String()
}

func logName(f *Frame, log int) string {
	return partitionName(f, int(f.Logs[log].Topic), int(f.Logs[log].Partition))
}

// partitionName returns "orders-0" if several topics are in view, and "partition 0" otherwise.
func partitionName(f *Frame, topic, partition int) string {
	shown := 0
	for i := range f.Topics {
		if f.Topics[i].InView {
			shown++
		}
	}
	if shown > 1 && topic < len(f.Topics) {
		return f.Topics[topic].Name + "-" + strconv.Itoa(partition)
	}
	return texts.Say("partition {0}", strconv.Itoa(partition))
}

// appendToList appends a partition's name to a list for display. "partition 0" and "partition 1" become
// "partitions 0, 1".
func appendToList(list, one string) string {
	if list == "" {
		return one
	}
	if all, numbers := texts.Plain(list), texts.Plain(one); strings.HasPrefix(all, "partition") && strings.HasPrefix(numbers, "partition") {
		return texts.Say("partitions {0}", all[strings.IndexByte(all, ' ')+1:]+", "+numbers[strings.IndexByte(numbers, ' ')+1:])
	}
	return texts.Say("{0}, {1}", list, one)
}

// duration formats milliseconds as whole minutes if possible, and otherwise as seconds, rounded up.
func duration(ms int64) string {
	if ms%60_000 == 0 {
		return texts.Say("{0} min", itoa(ms/60_000))
	}
	return texts.Say("{0} s", itoa((ms+999)/1000))
}

func itoa(n int64) string { return strconv.FormatInt(n, 10) }
