package rebalance

import (
	"slices"

	"partita/engine/base/lists"
	"partita/engine/base/texts"
)

// Moment is one step of a replay: one request, or several of one kind that belong together.
type Moment struct {
	Steps  []Step // never empty
	Title  string // a phrase that says what happens
	Detail string // a phrase that says why, or what follows
}

// Last returns the last step of a moment. Its rows are the state after the moment.
func (m *Moment) Last() *Step { return &m.Steps[len(m.Steps)-1] }

// maxTold is the number of members up to which each member's requests are a moment of their own.
const maxTold = 3

// Replay returns the moments of a record, in order.
func (h *History) Replay(r *Record) (moments []Moment) {
	for i := range r.Steps {
		s := &r.Steps[i]
		if n := len(moments) - 1; n >= 0 && r.belongsTo(&moments[n], s) {
			moments[n].Steps = append(moments[n].Steps, *s)
		} else {
			moments = append(moments, Moment{Steps: []Step{*s}})
		}
	}
	for i := range moments {
		moments[i].Title, moments[i].Detail = h.describe(r, &moments[i])
	}
	if idle := r.idleText(); idle != "" && len(moments) > 0 && r.Rebalanced {
		last := &moments[len(moments)-1]
		last.Title, last.Detail = sentences(last.Title, idle), h.idleReason(r)
	}
	return moments
}

// belongsTo reports whether a step belongs to the moment before it.
func (r *Record) belongsTo(m *Moment, s *Step) bool {
	first, crowd := m.Steps[0].Kind, len(r.Readers) > maxTold+1
	switch s.Kind {
	case StepSync, StepAssigned:
		return first == StepSync
	case StepOffsets:
		return first == StepOffsets
	case StepTold:
		return first == StepTold || crowd && first == StepJoin && !m.Steps[0].New
	case StepJoin:
		return first == StepJoin && s.New == m.Steps[0].New
	case StepLeave:
		return first == StepLeave
	}
	return false
}

// actors returns the names of a moment's members, and the partitions that its steps name.
func (h *History) actors(m *Moment) (who, parts string) {
	var readers []*Reader
	var keys []Key
	more, moreKeys := 0, 0
	for i := range m.Steps {
		s := &m.Steps[i]
		if s.Kind == StepTold && m.Steps[0].Kind == StepJoin {
			continue // the member joins in a later step
		}
		more += s.More
		if keys, moreKeys = append(keys, s.Keys...), moreKeys+s.KeyCount-len(s.Keys); s.Reader != nil && !slices.Contains(readers, s.Reader) {
			readers = append(readers, s.Reader)
		}
	}
	if sortKeys(keys); len(keys) > 0 {
		parts = h.Partitions(keys, moreKeys)
	}
	return names(readers, more), parts
}

// describe returns the sentences of a moment. They are in the past tense, which has one form for one member and for
// several.
func (h *History) describe(r *Record, m *Moment) (title, detail string) {
	s := m.Last()
	for i := len(m.Steps) - 1; s.Kind == StepTold && m.Steps[0].Kind == StepJoin; i-- {
		s = &m.Steps[i]
	}
	who, parts := h.actors(m)
	switch s.Kind {
	case StepStopped, StepResumed, StepRemoved, StepLeave, StepReplace:
		return r.describeChange(s, who, parts)
	case StepWoke:
		if s.State == Slow {
			return oversleptText(s.Reader), texts.Say("The coordinator would have refused the commit too, with UNKNOWN_MEMBER_ID.")
		}
		return texts.Say("{0} went on.", who), texts.Say("The group had removed it and moved its partitions, but it did not know that.")
	case StepStale:
		return h.staleText(s.Reader, s.Records, s.Keys), texts.Say("Nothing stops a zombie from processing records. Kafka can only refuse its commit.")
	case StepRefused:
		if detail = texts.Say("Its member id is no longer valid. It must join as a new member."); s.Committed {
			detail = texts.Say("So a zombie cannot overwrite the offsets of the new reader.")
		}
		return refusalText(s.Reader, s.Code, s.Committed), detail
	case StepTold:
		return texts.Say("{0} learned of the rebalance.", who), texts.Say("The coordinator cannot call a member. It can only answer the member's next heartbeat, with REBALANCE_IN_PROGRESS.")
	case StepJoin:
		return r.describeJoin(m, s, who, parts)
	case StepGeneration:
		return texts.Say("All members had joined. The coordinator made {0} the group leader.", who),
			texts.Say("Generation {0} began. A generation is one list of members, and requests from an older generation are refused.", number(s.Generation))
	case StepSync, StepAssigned:
		return h.describePlan(r, m)
	case StepTarget:
		detail = texts.Say("No member has to join again. Each member learns its part from the reply to its next heartbeat.")
		if r.Mix.IsMixed() {
			detail = texts.Say("A classic member must join again to learn its part, but it waits for no other member.")
		}
		return texts.Say("The coordinator computed a new plan, for epoch {0}.", number(s.Generation)), detail
	case StepRevoke:
		return texts.Say("The coordinator asked {0} to give up {1}.", who, parts), texts.Say("A partition gets its new reader only after the old reader has let go.")
	case StepRevoked:
		return texts.Say("{0} gave up {1}, and said so in a heartbeat.", who, parts), sentences(s.commitText(), texts.Say("It kept reading its other partitions."))
	}
	return texts.Say("{0} asked for the committed offsets, and began to read {1}.", who, parts), texts.Say("The committed offset belongs to the group. It is the only thing that a new reader learns from the old one.")
}

func (s *Step) commitText() string {
	if s.Committed {
		return texts.Say("The offsets were committed first.")
	}
	return ""
}

// describeChange describes a consumer that stops, leaves or comes back.
func (r *Record) describeChange(s *Step, who, parts string) (title, detail string) {
	unread := ""
	if parts != "" {
		unread = texts.Say("Nobody reads {0}.", parts)
	}
	switch {
	case s.Kind == StepResumed:
		return texts.Say("{0} went on.", who), texts.Say("Its session had not timed out, so it still had its partitions.")
	case s.Kind == StepReplace && !r.Rebalanced:
		return texts.Say("{0} came back with the same group.instance.id.", who), texts.Say("The coordinator gave it the place of its former process. The group did not rebalance.")
	case s.Kind == StepReplace:
		return texts.Say("{0} came back with the same group.instance.id.", who), texts.Say("The coordinator gave it the place of its former process.")
	case s.Kind == StepStopped:
		cause := Cause{Kind: Left, Reader: s.Reader}
		if known := r.causeOf(s.Reader); known != nil {
			cause.TimeoutMs = known.TimeoutMs
		}
		switch s.State {
		case Crashed:
			cause.Kind = Crash
		case Frozen:
			cause.Kind = Freeze
		case Slow:
			cause.Kind = TooSlow
		}
		if cause.TimeoutMs > 0 {
			detail = cause.waitText()
		}
		return sentences(texts.Say("{0}.", cause.Label()), unread), detail
	case s.Kind == StepRemoved && s.State == Silent:
		return texts.Say("The session of {0} timed out, and the coordinator removed it.", who), texts.Say("No heartbeat had arrived. A broker cannot tell a crash from a freeze or a broken network.")
	case s.Kind == StepRemoved:
		return texts.Say("The coordinator removed {0}.", who), texts.Say("The member had not done its part of the rebalance in time.")
	case s.State == Slow:
		return sentences(texts.Say("{0} did not poll in time, and left the group.", who), unread), texts.Say("Its heartbeat thread left for it, because max.poll.interval.ms had passed.")
	}
	if detail = s.commitText(); lists.Has(s.Rows, func(row Row) bool { return row.Reader != nil }) {
		detail = sentences(detail, texts.Say("The other members had not learned of the leave yet."))
	}
	return sentences(texts.Say("{0} left the group.", who), unread), detail
}

// readsNothing reports whether the member of a step reads no partition after that step.
func readsNothing(s Step) bool {
	return !lists.Has(s.Rows, func(row Row) bool { return row.Reader == s.Reader })
}

func (r *Record) describeJoin(m *Moment, s *Step, who, parts string) (title, detail string) {
	switch cause := r.causeOf(s.Reader); {
	case s.New && cause != nil && cause.Change == NewProtocol:
		title, detail = texts.Say("{0} asked to join the group, with {1}.", who, s.Protocol.Name()), r.migrationText()
	case s.New:
		title, detail = texts.Say("{0} asked to join the group.", who), texts.Say("A new member has no partitions, so the group must share them out again.")
	case s.Protocol == Eager && parts != "":
		title, detail = texts.Say("{0} gave up {1}, and joined again.", who, parts), sentences(s.commitText(), s.Protocol.Explained())
	case parts != "":
		title, detail = texts.Say("{0} gave up {1}, and joined again.", who, parts), texts.Say("Round 2 hands out the partitions that are free now. An automatic commit covers only the partitions that a member keeps.")
	case s.Protocol == Eager || lists.Has(m.Steps, readsNothing):
		title = texts.Say("{0} joined again.", who)
	default:
		title, detail = texts.Say("{0} joined again, and kept reading.", who), s.Protocol.Explained()
	}
	if s.Missing != nil && (s.Members-s.Joined == 1 || s.State != Running) {
		title = sentences(title, texts.Say("The coordinator waited for {0}.", s.Missing.Name))
	}
	if s.Missing != nil && s.State != Running {
		detail = sentences(needsAllText(), texts.Say("{0} had stopped, so the others had to wait for it.", s.Missing.Name))
	}
	return title, detail
}

// describePlan describes SyncGroup requests and their replies, or the reply to a heartbeat that assigns partitions.
func (h *History) describePlan(r *Record, m *Moment) (title, detail string) {
	const maxNamed = maxListed
	parts, named := "", 0
	for i := range m.Steps {
		switch s := &m.Steps[i]; {
		case s.Kind == StepSync && s.Leader:
			title = texts.Say("{0} sent the plan, and each member got its part.", s.Reader.Name)
		case s.Kind == StepSync || named == maxNamed:
		case s.KeyCount > 0:
			parts, named = sentences(parts, texts.Say("{0} got {1}.", s.Reader.Name, h.Partitions(s.Keys, s.KeyCount-len(s.Keys)))), named+1
		default:
			parts, named = sentences(parts, texts.Say("{0} got no partition.", s.Reader.Name)), named+1
		}
	}
	if r.Protocol == Cooperative && len(r.Causes) == 1 && lists.Any(len(r.Steps), func(i int) bool { return r.Steps[i].Kind == StepGeneration && r.Steps[i].At > m.Last().At }) {
		detail = texts.Say("A partition that must move is in nobody's part yet. Its old reader has to give it up first.")
	}
	switch who, _ := h.actors(m); {
	case title != "":
		return title, sentences(texts.Say("The group leader computes the plan, and not the coordinator."), parts, detail)
	case parts == "" && r.Protocol == Incremental:
		return texts.Say("{0} asked for the plan.", who), ""
	case parts == "":
		return texts.Say("{0} asked for the plan.", who), texts.Say("The group leader computes the plan, and not the coordinator.")
	case m.Steps[0].Kind == StepAssigned && m.Steps[0].Protocol == Incremental:
		return parts, texts.Say("The coordinator names a partition in the reply to a heartbeat, as soon as the partition is free.")
	}
	return parts, sentences(texts.Say("Each member asks for its part of the plan with SyncGroup."), detail)
}

// Request returns the name of a step's request or reply, for a label at its arrow.
func (h *History) Request(s *Step) string {
	name := ""
	switch modern := s.Protocol == Incremental; {
	case s.Kind == StepStopped || s.Kind == StepResumed:
		return [...]string{Running: texts.Say("goes on"), Frozen: texts.Say("frozen"), Crashed: texts.Say("crashed"), Closed: texts.Say("closed"), Slow: texts.Say("too slow"), Silent: ""}[s.State]
	case s.Kind == StepRemoved:
		return texts.Say("timed out")
	case s.Kind == StepWoke && s.State == Slow:
		return texts.Say("too slow")
	case s.Kind == StepWoke:
		return texts.Say("goes on")
	case s.Kind == StepStale:
		return texts.Say("processes {0}", texts.Count(s.Records, "{0} record", "{0} records"))
	case s.Kind == StepRefused && s.Committed:
		return texts.Say("{0} → {1}", "OffsetCommit", s.Code.String())
	case s.Kind == StepRefused:
		return texts.Say("{0} → {1}", "Heartbeat", s.Code.String())
	case s.Kind == StepTold:
		return texts.Say("Heartbeat → rebalance")
	case s.Kind == StepGeneration:
		return texts.Say("generation {0}", number(s.Generation))
	case s.Kind == StepTarget:
		return texts.Say("epoch {0}", number(s.Generation))
	case s.Kind == StepOffsets:
		return "OffsetFetch"
	case s.Kind == StepSync:
		return "SyncGroup"
	case s.Kind == StepAssigned && s.KeyCount == 0:
		return texts.Say("no partition")
	case s.Kind == StepAssigned:
		return h.Partitions(s.Keys, s.KeyCount-len(s.Keys))
	case s.Kind == StepRevoke:
		return texts.Say("Heartbeat → give up")
	case s.Kind == StepRevoked:
		name = texts.Say("Heartbeat: done")
	case s.Kind == StepLeave && modern:
		name = texts.Say("Heartbeat: leave")
	case s.Kind == StepLeave:
		name = "LeaveGroup"
	case modern:
		name = texts.Say("Heartbeat: join")
	default:
		name = "JoinGroup"
	}
	if s.Committed {
		return texts.Say("commit, {0}", name)
	}
	return name
}
