package scene

import (
	"strconv"
	"strings"

	"partita/engine/lists"
	"partita/engine/protocol"
	"partita/engine/sim"
	"partita/engine/trouble"
)

// The headline is told from what the world remembers of its past and from how things are, so
// it is the same whenever one comes back to an instant. It sums up what belongs together,
// however many events that took.

// headlineMs is how long something weightier keeps its place before what came after it.
const headlineMs = 2500

// oldMs is after how long a thing that is over is no news any more, at the speed of a clock on a wall.
const oldMs = 40_000

// lossMs is for how long lost records are told before what came after them, in ms.
const lossMs = 15_000

// headlinesMost bounds how far back a headline is looked for, in things that happened.
const headlinesMost = 200

// Weights of what happened; 0 is nothing to tell.
const (
	weightNote uint8 = 1 + iota
	weightShared
	weightHarm
)

// Begin makes the headline the welcome until something else happens: for a run that nobody
// has seen yet.
func (b *Builder) Begin() {
	b.begun = b.world.Now()
	if list := b.world.Happenings(); len(list) > 0 {
		b.seen = list[len(list)-1].Seq
	}
}

// news makes the headline what happened last, from an instant on; what was lost stays lost.
func (b *Builder) news(f *Frame, since protocol.Time) {
	list := b.world.Happenings()
	n := len(list) - 1
	for n >= 0 && list[n].What == sim.ByLine && strings.HasPrefix(list[n].Text, "goal ") {
		n-- // nothing comes of a goal
	}
	if f.Paused && n >= 0 && list[n].What == sim.ByLine && list[n].Event.At == b.world.Now() && list[n].Seq > max(b.seen, b.theirs) {
		f.Headline = Headline{Seq: list[n].Seq, Tone: sim.TonePlain, Text: b.stands()}
		return
	}
	best, weight, newest := -1, uint8(0), int64(-1)
	if len(f.Answers) > 0 && !(f.Live && f.Viewers > 1) { // it is one person's record, and others look, too
		weight, newest = weightShared, int64(b.landed[len(b.landed)-1].at)
	}
	for i := len(list) - 1; i >= max(0, len(list)-headlinesMost); i-- {
		h := &list[i]
		at := int64(h.Event.At)
		if newest >= 0 && newest-at > lossMs || b.world.Now() >= b.begun && h.Seq <= b.seen {
			break
		}
		if newest >= 0 && newest-at > headlineMs && (h.What != sim.Breached || h.Verdict != sim.Lost) {
			continue
		}
		if h.Event.At < since && h.What != sim.Breached {
			continue
		}
		if w := b.weigh(f, h); w > weight {
			best, weight, newest = i, w, max(newest, at)
		}
	}
	switch {
	case best >= 0 && int64(b.world.Now()-list[best].Event.At) > oldMs*max(1000, int64(f.Speed))/1000:
		f.Headline = Headline{} // it is over
	case best >= 0:
		h := &list[best]
		f.Headline = Headline{Seq: h.Seq}
		if h.Note != 0 {
			f.Headline.Why = "note " + itoa(h.Note)
		}
		if h.What == sim.Breached {
			f.Headline.Instead, f.Headline.Cause = sim.SaferSettings(h.Setting), cause(h)
			b.outOfSight(f, h)
		}
		f.Headline.Tone, f.Headline.Text = b.headlineOf(f, h, list[:best])
	case weight > 0:
		last := &b.landed[len(b.landed)-1]
		f.Headline = Headline{Seq: int64(last.offset) + 1, Tone: sim.ToneGood, Text: own(f), Why: b.whyOwn(last)}
	default:
		f.Headline = Headline{}
	}
}

// stands answers a line of which nothing can come before time goes on.
func (b *Builder) stands() string {
	if b.world.Branched() {
		return sim.Say("The clock stands still. Press play: this run goes another way from here, and the way that it went is kept.")
	}
	return sim.Say("Done. Time is paused: press Play to see the effect.")
}

// weigh says how much a thing that happened matters to somebody who looks; 0 is nothing. What is
// still wrong is told as trouble, for as long as it lasts.
func (b *Builder) weigh(f *Frame, h *sim.Happening) uint8 {
	switch {
	case h.What == sim.SendError && (h.Event.Code == protocol.UnknownTopicOrPartition || h.Event.Code == protocol.NotLeaderOrFollower):
		return weightShared // it comes of a topic that is deleted, or of a leader that has changed: that is the older news
	case h.Event.Topic != 0 && b.world.Engine().TopicName(h.Event.Topic) == "":
		return 0 // it is deleted since
	case h.What == sim.Breached:
		return weightHarm
	case h.What == sim.Crash || h.What == sim.Freeze:
		if stopped(f, h.Who) {
			return 0
		}
	case h.What == sim.ByCluster:
		switch h.Event.Kind {
		case protocol.KindAssigned, protocol.KindMemberStable, protocol.KindGroupEmpty:
			i := lists.Index(len(f.Groups), func(i int) bool { return f.Groups[i].Name == h.Group })
			if i >= 0 && (f.Groups[i].State == "Stable" || f.Groups[i].State == "Empty") {
				return weightShared
			}
			return 0
		case protocol.KindDeadLetter, protocol.KindShareArchived:
			if h.Event.Kind == protocol.KindShareArchived && h.Event.Epoch != 0 {
				return 0 // a dead letter follows
			}
			return weightHarm
		case protocol.KindPartitionsCreated:
			return weightShared
		case protocol.KindLeaderChanged:
			if h.Event.End < 0 || h.Event.End == h.Event.Offset { // the same one goes on, in another epoch
				return 0
			}
			return weightShared
		case protocol.KindReassignment:
			return weightShared
		case protocol.KindLinkChanged:
			if h.Event.Aux != 0 {
				return 0 // a trouble, too
			}
		case protocol.KindBrokerChanged:
			switch protocol.BrokerChange(h.Event.Epoch) {
			case protocol.BrokerUnfenced:
				return weightShared
			case protocol.BrokerSlowed:
				if h.Event.Offset >= trouble.SlowMs {
					return 0
				}
			default:
				return 0 // what is wrong with it is a trouble, and told for as long as it lasts
			}
		}
	}
	if h.Note == 0 || h.Tone < sim.ToneWarn {
		return 0
	}
	return weightNote
}

func isDown(f *Frame, broker int32) bool {
	return lists.Any(len(f.Brokers), func(i int) bool { return f.Brokers[i].ID == broker && !f.Brokers[i].Up })
}

// tell makes a headline of one thing that happened; before is what came before it.
func (b *Builder) headlineOf(f *Frame, h *sim.Happening, before []sim.Happening) (tone sim.Tone, text string) {
	switch {
	case h.What == sim.Breached:
		return sim.ToneBad, b.harm(f, h)
	case h.What == sim.ByCluster:
		switch h.Event.Kind {
		case protocol.KindAssigned, protocol.KindMemberStable, protocol.KindGroupEmpty:
			return b.shared(f, h, before)
		case protocol.KindRebalance:
			switch last := changed(h.Group, before, 1); {
			case last.came != "":
				return sim.ToneWarn, sim.Say("{0} joins {1}. Rebalance: the partitions are dealt out again.", last.came, h.Group)
			case last.went != "":
				return sim.ToneWarn, sim.Say("{0} is gone from {1}. Rebalance: the partitions are dealt out again.", last.went, h.Group)
			}
		case protocol.KindLeaderChanged:
			return b.leaderChanged(f, h, before)
		case protocol.KindPartitionsCreated:
			return sim.TonePlain, b.grown(h)
		case protocol.KindISRChanged:
			if out := int32(-h.Event.Aux); out > 0 && !isDown(f, out) {
				return sim.ToneWarn, sim.Say("Broker {0} is too far behind: {1} does not wait for it any more. It is out of the ISR.", itoa(int64(out)), b.partition(f, h.Event.Topic, h.Event.Partition))
			}
		case protocol.KindBrokerChanged:
			switch name := itoa(h.Event.Aux); protocol.BrokerChange(h.Event.Epoch) {
			case protocol.BrokerUnfenced:
				return sim.ToneGood, sim.Say("Broker {0} is back. It catches up first, and is in sync when it has every record.", name)
			}
		}
	}
	text, tone = b.world.Told(h)
	return tone, text
}

// stopped reports whether a member that has partitions stopped without a word.
func stopped(f *Frame, name string) bool {
	return lists.Any(len(f.Groups), func(i int) bool {
		members := f.Groups[i].Members
		return lists.Any(len(members), func(i int) bool {
			m := &members[i]
			return m.Name == name && (m.State == MemberCrashed || m.State == MemberFrozen) && len(m.Chips) > 0
		})
	})
}

// shared tells who came or went, and how the partitions are shared since.
func (b *Builder) shared(f *Frame, h *sim.Happening, before []sim.Happening) (tone sim.Tone, text string) {
	i := lists.Index(len(f.Groups), func(i int) bool { return f.Groups[i].Name == h.Group })
	g := &f.Groups[i]
	last := changed(h.Group, before, 2) // what came before the last rebalance is old news
	switch {
	case g.State == "Empty" && last.left:
		return sim.ToneWarn, sim.Say("{0} left {1}, and nobody reads for it now. Its committed offsets stay.", last.went, g.Name)
	case g.State == "Empty":
		return sim.TonePlain, sim.Say("{0} has no members now. Its committed offsets stay.", g.Name)
	case last.came != "":
		return sim.ToneGood, sim.Say("{0} joined {1}: {2}.", last.came, g.Name, b.shares(g))
	case last.silent && lists.Any(len(g.Members), func(i int) bool { return g.Members[i].Name == last.went && g.Members[i].State != MemberGone }):
		return sim.ToneGood, sim.Say("The session of the old {0} is over. The new one has taken its place: {1}.", last.went, b.shares(g))
	case last.silent:
		return sim.ToneWarn, sim.Say("{0} was silent for too long, and its session is over: {1}.", last.went, b.shares(g))
	case last.left:
		return sim.ToneWarn, sim.Say("{0} left {1}: {2}.", last.went, g.Name, b.shares(g))
	case last.went != "":
		return sim.ToneWarn, sim.Say("{0} is no longer in {1}: {2}.", last.went, g.Name, b.shares(g))
	}
	return sim.TonePlain, sim.Say("{0} shares its partitions anew: {1}.", g.Name, b.shares(g))
}

// change is who came into a group or went last: it said so, or was silent until its session ended.
type change struct {
	came, went   string
	left, silent bool
}

// changed finds the last change of a group, so many rebalances back at most.
func changed(group string, before []sim.Happening, rebalances int) change {
	for j := len(before) - 1; j >= max(0, len(before)-headlinesMost) && rebalances > 0; j-- {
		o := &before[j]
		if o.What != sim.ByCluster || o.Group != group {
			continue
		}
		switch o.Event.Kind {
		case protocol.KindGeneration, protocol.KindTargetAssigned:
			rebalances--
		case protocol.KindMemberJoined:
			return change{came: o.Who}
		case protocol.KindMemberLeft, protocol.KindMemberRemoved:
			left := o.Event.Kind == protocol.KindMemberLeft
			return change{went: o.Who, left: left, silent: !left && protocol.Removal(o.Event.Aux) == protocol.RemovedSessionTimeout}
		}
	}
	return change{}
}

// leaderChanged tells who leads partitions now, and in whose place.
func (b *Builder) leaderChanged(f *Frame, h *sim.Happening, before []sim.Happening) (tone sim.Tone, text string) {
	from, to := int32(h.Event.Offset), int32(h.Event.End)
	parts := b.partition(f, h.Event.Topic, h.Event.Partition)
	for j := len(before) - 1; j >= 0 && before[j].Event.At == h.Event.At; j-- { // all that changed at once
		if o := &before[j].Event; before[j].What == sim.ByCluster && o.Kind == h.Event.Kind && o.End == h.Event.End {
			parts = listed(b.partition(f, o.Topic, o.Partition), parts)
		}
	}
	if isDown(f, from) {
		return sim.ToneWarn, sim.Say("Broker {0} now leads {1}, in place of broker {2}.", itoa(int64(to)), parts, itoa(int64(from)))
	}
	return sim.TonePlain, sim.Say("Broker {0} now leads {1}.", itoa(int64(to)), parts)
}

// grown tells of new partitions, and how long it may take until they are read.
func (b *Builder) grown(h *sim.Happening) string {
	topic := b.world.Engine().TopicName(h.Event.Topic)
	text := sim.Say("{0} has {1} now.", topic, sim.Count(h.Event.Aux, "partition"))
	for _, c := range b.world.Consumers() {
		if cfg := c.Config(); cfg.Subscribes(topic) {
			return sim.Say("{0} {1}", text, sim.Say("{0} asks for metadata every {1}: until then nobody reads what is new.", c.Group, duration(cfg.MetadataMaxAgeMs)))
		}
	}
	return text
}

// shares says how a group's partitions are spread over its members.
func (b *Builder) shares(g *Group) string {
	least, most, all, members := 1<<30, 0, 0, 0
	idle, one, missing := "", "", ""
	for i := range g.Members {
		m := &g.Members[i]
		if m.State == MemberGone || m.State == MemberJoining {
			continue
		}
		n := len(m.Chips)
		members, all, least, most = members+1, all+n, min(least, n), max(most, n)
		if one = m.Name; n == 0 {
			idle, missing = m.Name, b.missingTopic(m)
		}
	}
	switch {
	case members == 0:
		return sim.Say("nobody reads")
	case members == 1 && all == 0:
		return sim.Say("{0} has no partition to read yet", one)
	case members == 1:
		return sim.Say("{0} reads {1}", one, sim.Count(int64(all), "partition"))
	case g.Kind == KindShare && all > partitionsOf(g):
		return sim.Say("{0} members take turns at the records of {1}", itoa(int64(members)), sim.Count(int64(partitionsOf(g)), "partition"))
	case missing != "":
		return sim.Say("{0} has nothing to read: there is no topic {1}", idle, missing)
	case all == 0:
		return sim.Say("there is nothing to read")
	case idle != "" && all < members:
		return sim.Say("{0} has nothing to read: {1}, {2}", idle, sim.Count(int64(all), "partition"), sim.Count(int64(members), "member"))
	case idle != "":
		return sim.Say("{0} has nothing to read", idle)
	case least == most && most == 1:
		return sim.Say("each member now has one partition")
	case least == most:
		return sim.Say("each member now has {0}", sim.Count(int64(most), "partition"))
	}
	return sim.Say("each member now has {0} to {1}", itoa(int64(least)), sim.Count(int64(most), "partition"))
}

// partitionsOf counts those that somebody in a group reads, each once.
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

// partition is one as a headline says it.
func (b *Builder) partition(f *Frame, id protocol.TopicID, p protocol.Partition) string {
	if topic := b.topicIndex(b.world.Engine().TopicName(id), f); topic >= 0 {
		return partitionName(f, topic, int(p))
	}
	return protocol.TopicPartition{Topic: b.world.Engine().TopicName(id), Partition: p}.String()
}

func logName(f *Frame, log int) string {
	return partitionName(f, int(f.Logs[log].Topic), int(f.Logs[log].Partition))
}

// partitionName has the topic only where there are several in view.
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
	return sim.Say("partition {0}", strconv.Itoa(partition))
}

// listed appends to a list that people read: partition 0, then partitions 0, 1.
func listed(list, one string) string {
	if list == "" {
		return one
	}
	if all, numbers := sim.Plain(list), sim.Plain(one); strings.HasPrefix(all, "partition") && strings.HasPrefix(numbers, "partition") {
		return sim.Say("partitions {0}", all[strings.IndexByte(all, ' ')+1:]+", "+numbers[strings.IndexByte(numbers, ' ')+1:])
	}
	return sim.Say("{0}, {1}", list, one)
}

// duration is a setting in ms as people say it.
func duration(ms int64) string {
	if ms%60_000 == 0 {
		return sim.Say("{0} min", itoa(ms/60_000))
	}
	return sim.Say("{0} s", itoa((ms+999)/1000))
}

func itoa(n int64) string { return strconv.FormatInt(n, 10) }
