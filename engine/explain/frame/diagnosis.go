package frame

import (
	"slices"

	"partita/engine/base/lists"
	"partita/engine/base/texts"
	"partita/engine/explain/diagnosis"
	"partita/engine/kafka/protocol"
	"partita/engine/sim/history"
	"partita/engine/sim/ledger"
)

// Report returns the diagnosis that the last built frame shows.
func (b *Builder) Report() *diagnosis.Report { return &b.report }

// buildTroubles diagnoses the world and adds the result to a frame. While a lesson's question is open, the frame
// has no outlook, because the outlook could give the answer away.
func (b *Builder) buildTroubles(f *Frame) {
	f.showDiagnosis(&b.report)
	if b.theirs > 0 && b.asks == b.world.Now() {
		for i := range f.Troubles {
			f.Troubles[i].Outlook = ""
		}
	}
}

// showDiagnosis adds the problems (causes) of a diagnosis report to the frame, and marks the affected partitions
// and clients. The frame must already have its time, logs and groups.
func (f *Frame) showDiagnosis(r *diagnosis.Report) {
	f.Troubles = f.Troubles[:0]
	for i := range r.Causes {
		c := &r.Causes[i]
		if i < MaxTroubles {
			f.Troubles = append(f.Troubles, Trouble{Since: int64(c.Since), Text: c.Text, Follows: c.Follows,
				Outlook: c.Outlook, Harms: c.Kind.Harms(), View: viewOf(c.Kind)})
		}
		for j := range c.Effects {
			f.markLogs(&c.Effects[j])
		}
		for _, ref := range c.Members {
			f.markMember(c, &ref)
		}
		for j := range f.Producers {
			if p := &f.Producers[j]; p.Problem == "" && slices.Contains(c.Producers, p.Name) {
				p.Problem = c.Label
			}
		}
	}
	f.markBlockedMembers(r)
}

// viewOf returns the view of the stage that shows a kind of cause best.
func viewOf(k diagnosis.Kind) string {
	if k <= diagnosis.Late || k == diagnosis.Moving {
		return "brokers"
	}
	return "topic"
}

// markBlockedMembers finds the members that have no partition with a working leader. It changes their status from
// "reading" or "caught up" to "waiting for a partition leader".
func (f *Frame) markBlockedMembers(r *diagnosis.Report) {
	leaderless := map[protocol.TopicPartition]bool{}
	for i := range r.Causes {
		for _, e := range r.Causes[i].Effects {
			for j := 0; e.Kind == diagnosis.Leaderless && j < len(e.Partitions); j++ {
				leaderless[e.Partitions[j]] = true
			}
		}
	}
	readable := func(c Chip) bool {
		return !leaderless[protocol.TopicPartition{Topic: f.Topics[c.Topic].Name, Partition: protocol.Partition(c.Partition)}]
	}
	for g := 0; len(leaderless) > 0 && g < len(f.Groups); g++ {
		for i := range f.Groups[g].Members {
			m := &f.Groups[g].Members[i]
			if (m.Status == statusReading || m.Status == statusCaughtUp) && len(m.Chips) > 0 && !lists.Has(m.Chips, readable) {
				m.Status = texts.Say("waiting for a partition leader")
			}
		}
	}
}

// markLogs shows the label of a problem's effect next to each affected partition. A partition keeps its label if
// that label is from a more severe effect.
func (f *Frame) markLogs(e *diagnosis.Effect) {
	for i := range f.Logs {
		s := &f.Logs[i]
		if e.Label != "" && s.Problem == "" &&
			slices.Contains(e.Partitions, protocol.TopicPartition{Topic: f.Topics[s.Topic].Name, Partition: protocol.Partition(s.Partition)}) {
			s.Problem = e.Label
		}
	}
}

// markMember shows the label of a diagnosed problem on a member's card. If the group is waiting for that member,
// it also starts the countdown.
func (f *Frame) markMember(c *diagnosis.Cause, ref *diagnosis.MemberRef) {
	group, id, name := texts.Name(ref.Group), texts.Name(ref.ID), texts.Name(ref.Name)
	g := slices.IndexFunc(f.Groups, func(g Group) bool { return g.Name == group })
	if g < 0 {
		return
	}
	for i := range f.Groups[g].Members {
		m := &f.Groups[g].Members[i]
		if m.ID != id || id == "" && m.Name != name {
			continue
		}
		if m.Problem == "" && c.Label != "" {
			if m.Problem = c.Label; m.State == MemberActive {
				m.Status = c.Label // replaces the usual status, such as "reading" or "caught up"
			}
		}
		if total := min(int64(ref.Until-ref.From), 1<<31-1); ref.Until > 0 && total > 0 {
			m.Awaited = Countdown{Left: int32(max(0, min(int64(ref.Until)-f.Time, total))), Total: int32(total)}
		}
	}
}

// leadWith makes a diagnosed problem the headline. The previous headline moves to the line below it
// (Headline.News).
func (f *Frame) leadWith(c *diagnosis.Cause) {
	f.Headline = Headline{Seq: int64(c.Since) + 1, Tone: c.Tone, Text: c.Text, Why: c.Why, News: f.Headline.Text}
}

// buildHeadline sets the headline of an otherwise complete frame. The priority order is: a diagnosed problem, a
// recent event, the welcome message. An event about lost or duplicated records comes before a problem that does not
// stop any work. See yieldsToEvent for the only other exception.
func (b *Builder) buildHeadline(f *Frame) {
	if len(b.report.Causes) == 0 {
		b.setEventHeadline(f, 0)
		return
	}
	c := &b.report.Causes[0]
	if b.setEventHeadline(f, c.Since); c.Tone == history.ToneBad || f.Headline.Tone != history.ToneBad && !b.yieldsToEvent(c, f.Headline.Seq) {
		f.leadWith(c)
	}
}

// yieldsToEvent reports whether a cause leaves the headline to a fresh event. A group that was left or that has
// skipped records stays so for long, and must not hide what the user does meanwhile.
func (b *Builder) yieldsToEvent(c *diagnosis.Cause, seq int64) bool {
	h := b.world.History.Entry(seq)
	return (c.Kind == diagnosis.Unread || c.Kind == diagnosis.Missed) && h != nil && h.Event.At-c.Since > lossMs && b.world.Now()-h.Event.At < lossMs
}

// isSuperseded reports whether a currently diagnosed problem already covers the subject of an event. Such an event
// is not shown, because it would repeat or contradict the diagnosis.
func (b *Builder) isSuperseded(h *history.Entry) bool {
	ev := &h.Event
	tp := protocol.TopicPartition{Topic: b.world.Engine().TopicName(ev.Topic), Partition: ev.Partition}
	for i := range b.report.Causes {
		c := &b.report.Causes[i]
		superseded := false
		switch {
		case h.What == history.Breached: // the diagnosis LongBatch already explains repeated or late records
			superseded = slices.Contains(c.Groups, h.Group) && (c.Kind == diagnosis.LongBatch && h.Verdict != ledger.Lost ||
				c.Kind == diagnosis.Missed && h.Verdict == ledger.Skipped)
		case h.What == history.SendError:
			superseded = c.Kind == diagnosis.Rejected && slices.Contains(c.Producers, h.Who)
		case h.Group != "":
			superseded = c.Tone == history.ToneBad && h.What == history.ByCluster || slices.Contains(c.Groups, h.Group) && (c.Tone == history.ToneBad || len(c.Members) > 0)
		case ev.Kind == protocol.KindThrottled:
			superseded = c.Kind == diagnosis.Throttled
		case ev.Kind == protocol.KindBrokerChanged:
			superseded = slices.Contains(c.Brokers, int32(ev.Aux)) || c.Has(diagnosis.Leaderless)
		case ev.Kind == protocol.KindControllerMoved:
			superseded = c.Tone == history.ToneBad
		case ev.Topic != 0:
			// Still show a new leader if the partition's only problem is a missing replica.
			superseded = slices.Contains(c.Partitions, tp) || lists.Has(c.Effects, func(e diagnosis.Effect) bool {
				return (e.Kind != diagnosis.Late || ev.Kind != protocol.KindLeaderChanged) && slices.Contains(e.Partitions, tp)
			})
		}
		if superseded {
			return true
		}
	}
	return false
}
