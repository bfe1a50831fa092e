package rebalance

import (
	"slices"

	"partita/engine/base/lists"
	"partita/engine/base/texts"
)

// maxTakers is the number of new readers that the title of a receipt names.
const maxTakers = 2

// Receipt returns two phrases about a record. The title has the cause, and who took which partition from which
// offset. The detail says what was processed twice or never, and how long partitions had no reader and why. While
// the record is open, the phrases say what the group waits for.
func (h *History) Receipt(r *Record) (title, detail string) {
	if h.Polled {
		return h.polledReceipt(r)
	}
	stale, refusal := h.zombieReceipt(r)
	if !r.Done {
		title, detail = h.progress(r, stale+refusal != "")
		return sentences(r.CauseText(), stale, title), sentences(refusal, detail)
	}
	title, more := h.outcome(r)
	repeats, pauses := h.repeats(r), h.pauses(r)
	if r.Causes[0].Kind == Woke && len(r.Causes) == 1 {
		if r.Again() == 0 {
			repeats = ""
		}
		return sentences(r.CauseText(), stale), sentences(repeats, refusal, h.earlierRepeats(r), r.idleText())
	}
	migrants, _ := r.migrants()
	if progress, meaning := r.migrationReceipt(); meaning != "" && len(migrants) == len(r.Causes) {
		if r.Again() == 0 {
			repeats = ""
		}
		if r.isSwitch() {
			pauses = ""
		}
		return sentences(r.CauseText(), progress), sentences(meaning, r.idleText(), repeats, pauses)
	}
	if r.Causes[0].Change == NowStatic {
		return r.CauseText(), sentences(texts.Say("The coordinator did not know its group.instance.id yet, so the group rebalanced. Its next restart needs no rebalance."), title, more, repeats)
	}
	why := r.Causes[0].point(r)
	if r.Members == 0 || !r.Rebalanced || len(r.Idle) > 0 { // A projector may show only the first sentence, so the point comes first.
		why, more = sentences(why, more), ""
	}
	return sentences(r.CauseText(), title), sentences(why, repeats, stale, refusal, pauses, more)
}

// point returns what an audience must know about the first cause of a finished record, or "".
func (c *Cause) point(r *Record) string {
	switch {
	case c.Kind == TooSlow && c.SlowMs > 0:
		return texts.Say("{0} had kept its partitions for {1} without a poll (max.poll.interval.ms).", c.Reader.Name, Duration(int64(c.SlowMs)))
	case c.Kind == Joined && c.SlowMs > 0:
		return texts.Say("{0} had been too slow. If its next poll is late too, all this repeats.", c.Reader.Name)
	case c.Kind == Restarted && c.Change == NoChange && !c.isStatic && r.Rebalanced && len(r.Causes) == 1:
		return texts.Say("{0} is no static member, so its restart made the group rebalance.", c.Reader.Name)
	}
	return ""
}

// Takers returns the readers that took a partition over. A consumer that has just joined comes first.
func (r *Record) Takers() (takers []*Reader) {
	seen := map[*Reader]bool{}
	for i := range r.Handovers {
		if x := &r.Handovers[i]; x.Moved() && !seen[x.To] {
			seen[x.To], takers = true, append(takers, x.To)
			if n := len(takers) - 1; r.causeOf(x.To) != nil && r.causeOf(takers[0]) == nil {
				takers[0], takers[n] = takers[n], takers[0]
			}
		}
	}
	return takers
}

// outcome says who took which partitions, and who got none. The result more is about what does not fit into the title.
func (h *History) outcome(r *Record) (title, more string) {
	takers := r.Takers()
	switch {
	case r.Members == 0:
		return texts.Say("Nobody reads now."), texts.Say("The committed offsets stay, so the next member goes on from there.")
	case len(takers) > 0 && r.Members > 1 && (r.Switched || len(r.Causes) > maxTakers):
		title = texts.Say("{0} share {1}.", texts.Count(int64(r.Members), "{0} member", "{0} members"), texts.Count(int64(h.partitions), "{0} partition", "{0} partitions"))
	case len(takers) > 0:
		title, more = h.takeovers(r, takers)
	case !r.Rebalanced:
		return r.calmOutcome()
	default:
		title = h.unmovedOutcome(r)
	}
	switch idle, why := r.idleText(), h.idleReason(r); {
	case idle == "":
		return title, more
	case r.Causes[0].Kind == Joined:
		if len(r.Causes) > maxTakers {
			title = "" // It would count the members again.
		}
		return idle, sentences(why, title, more)
	default:
		return title, sentences(more, idle)
	}
}

// unmovedOutcome is the outcome of a rebalance after which each partition has the reader that it had before.
func (h *History) unmovedOutcome(r *Record) string {
	var readers []*Reader
	var keys []Key
	for _, x := range r.SortedHandovers() {
		if x.Via == nil {
			continue
		}
		if keys = append(keys, x.Key); !slices.Contains(readers, x.Via) {
			readers = append(readers, x.Via)
		}
	}
	if len(keys) == 0 {
		return texts.Say("No partition moved.")
	}
	return texts.Say("{0} read {1} in between.", names(readers, 0), h.Partitions(keys, 0))
}

// calmOutcome is the outcome of a record without a rebalance.
func (r *Record) calmOutcome() (title, more string) {
	switch {
	case len(r.Causes) == 1 && r.Causes[0].Kind == Freeze:
		return texts.Say("It went on before its session timed out."), texts.Say("The coordinator noticed nothing, and the group did not rebalance.")
	case len(r.Causes) == 1 && r.Causes[0].Kind == Restarted && len(r.Idle) == 0:
		return texts.Say("It has its partitions again, without a rebalance."), texts.Say("It is a static member: the coordinator knows it by its group.instance.id.")
	}
	return texts.Say("The group did not rebalance."), ""
}

// takeovers names the first readers that took partitions over, and counts the other partitions that moved.
func (h *History) takeovers(r *Record, takers []*Reader) (title, more string) {
	named := 0
	for _, taker := range takers[:min(len(takers), maxTakers)] {
		text, n := h.TookText(r, taker)
		title, named = sentences(title, text), named+n
	}
	others := -named
	for i := range r.Handovers {
		if r.Handovers[i].Moved() {
			others++
		}
	}
	if others > 0 {
		more = texts.Count(int64(others), "{0} more partition moved.", "{0} more partitions moved.")
	}
	if r.Protocol == Eager && r.Causes[0].Kind != Joined && r.Causes[0].Kind != Woke && lists.Any(len(r.Handovers), func(i int) bool {
		return r.Handovers[i].Moved() && r.Handovers[i].From != nil && r.causeOf(r.Handovers[i].From) == nil
	}) {
		more = sentences(more, texts.Say("The assignor divided all partitions anew."))
	}
	return title, more
}

// idleText names the members without a partition. It is empty if the record has none.
func (r *Record) idleText() string {
	const maxNamed = 3
	switch n := len(r.Idle) + r.MoreIdle; {
	case n == 0:
		return ""
	case n == 1 && r.MoreIdle == 0:
		return texts.Say("{0} stays idle.", r.Idle[0].Name)
	case n > maxNamed:
		return texts.Say("{0} stay idle.", texts.Count(int64(n), "{0} member", "{0} members"))
	}
	return texts.Say("{0} stay idle.", names(r.Idle, r.MoreIdle))
}

// idleReason says why members are idle.
func (h *History) idleReason(r *Record) string {
	if r.Members <= h.partitions {
		return texts.Say("A member gets only partitions of the topics that it reads, as the assignor divides them.")
	}
	return texts.Say("A partition has one reader in a group, and this group has {0} for {1}.",
		texts.Count(int64(r.Members), "{0} member", "{0} members"), texts.Count(int64(h.partitions), "{0} partition", "{0} partitions"))
}

// TookText says which partitions a reader took, and from which offsets. It also returns their number.
func (h *History) TookText(r *Record, taker *Reader) (text string, n int) {
	const maxOffsets = 3
	var keys []Key
	var offsets []string
	for _, x := range r.SortedHandovers() {
		if x.Moved() && x.To == taker {
			if keys = append(keys, x.Key); x.Offset >= 0 {
				offsets = append(offsets, number(x.Offset))
			}
		}
	}
	switch parts := h.Partitions(keys, 0); {
	case len(keys) == 0:
	case len(offsets) < len(keys) || len(keys) > maxOffsets:
		text = texts.Say("{0} took {1}.", taker.Name, parts)
	case len(keys) == 1:
		text = texts.Say("{0} took {1} from offset {2}.", taker.Name, parts, offsets[0])
	default:
		text = texts.Say("{0} took {1} from offsets {2}.", taker.Name, parts, list(offsets, 0))
	}
	return text, len(keys)
}

// repeats says which records are processed twice or never. It says nothing if no reader began at an offset of
// another process.
func (h *History) repeats(r *Record) string {
	var missed int64
	var by *Handover // the hand-over with the most missed records
	known, handed := true, false
	for i := range r.Handovers {
		x := &r.Handovers[i]
		if x.From == nil || x.To == nil || !x.Asked || !x.Moved() && x.Again+x.Missed == 0 && r.causeOf(x.From) == nil {
			continue
		}
		missed, handed, known = missed+x.Missed, true, known && x.From.Kind != Client
		if x.Offset < 0 {
			return texts.Say("The group had no committed offset, so auto.offset.reset decided where to start.")
		}
		if by == nil || x.Missed > by.Missed {
			by = x
		}
	}
	switch again, records := r.Again(), texts.Count(missed, "{0} record", "{0} records"); {
	case again > 0 && again >= missed:
		return sentences(r.againText(), r.uncoveredText())
	case missed > 0 && (h.stateOf(by.From) == Frozen || h.stateOf(by.From) == Slow): // It may still process them.
		return texts.Say("{0} had committed more than it had processed, so the new readers skip {1}.", by.From.Name, records)
	case missed > 0:
		return texts.Say("{0} had committed more than it had processed, so the group never processes {1}.", by.From.Name, records)
	case !handed || r.hasRepeats:
		return ""
	case !known:
		return sentences(texts.Say("No record was fetched again."), texts.Say("A broker cannot see what a real client has processed."))
	}
	return texts.Say("All was committed, so no record was processed twice.")
}

// againText says how many records are repeated, and whose work they were.
func (r *Record) againText() string {
	readers, records := r.repeaters(), texts.Count(r.Again(), "{0} record", "{0} records")
	switch {
	case lists.Has(readers, func(reader *Reader) bool { return reader.Kind == Client }) && len(readers) > 1:
		return texts.Say("{0} had read more than they had committed, so the group fetches {1} again.", names(readers, 0), records)
	case readers[0].Kind == Client:
		return texts.Say("{0} had fetched more than it had committed, so the group fetches {1} again.", readers[0].Name, records)
	case lists.Has(r.Zombies, func(z Zombie) bool { return z.Records > 0 }):
		if c := &r.Causes[0]; c.Kind == Woke && c.TimedOut == 0 { // Otherwise the record has the takeover too.
			return texts.Say("Because of that, the group processes {0} twice.", records)
		}
		return texts.Say("The group processes {0} twice.", records)
	case len(readers) > 1:
		return texts.Say("{0} had processed more than they had committed, so the group processes {1} twice.", names(readers, 0), records)
	}
	return texts.Say("{0} had processed more than it had committed, so the group processes {1} twice.", readers[0].Name, records)
}

// uncoveredText explains repeats without a crash. Java's ConsumerCoordinator commits before each JoinGroup, and a
// cooperative member learns only afterwards which partitions it must give up.
func (r *Record) uncoveredText() string {
	for _, reader := range r.repeaters() {
		gaveUp := func(s Step) bool {
			return s.Kind == StepJoin && s.Reader == reader && s.Protocol == Cooperative && s.KeyCount > 0
		}
		if r.causeOf(reader) == nil && lists.Has(r.Steps, gaveUp) {
			return texts.Say("A cooperative member reads on after its automatic commit, so it should commit again in onPartitionsRevoked.")
		}
	}
	return ""
}

// Unread returns how many partitions had no reader, their longest pause, and the sum of their pauses, in ms.
func (r *Record) Unread() (partitions int, longestMs, sumMs int64) {
	for i := range r.Handovers {
		if ms := r.Handovers[i].UnreadMs; ms > 0 {
			partitions, longestMs, sumMs = partitions+1, max(longestMs, ms), sumMs+ms
		}
	}
	return partitions, longestMs, sumMs
}

// pauses says how long partitions had no reader, and why.
func (h *History) pauses(r *Record) string {
	n, longest, _ := r.Unread()
	if n == 0 || r.Members == 0 || r.Number > 1 && h.Record(r.Number-1) != nil && h.Record(r.Number-1).Members == 0 {
		return "" // after an empty group, the pause is not that of a rebalance
	}
	stayed := int64(0) // the longest short pause of a partition that did not move
	for _, x := range r.Handovers {
		if !x.Moved() && !isAbout(x.UnreadMs, longest) {
			stayed = max(stayed, x.UnreadMs)
		}
	}
	var keys []Key // the partitions that waited long, or that moved and waited clearly longer than those that stayed
	shortest, others := longest, int64(0)
	for _, x := range r.SortedHandovers() {
		if isAbout(x.UnreadMs, longest) || x.Moved() && x.UnreadMs > min(2*stayed, (stayed+longest)/2) {
			keys, shortest = append(keys, x.Key), min(shortest, x.UnreadMs)
		} else {
			others = max(others, x.UnreadMs)
		}
	}
	parts, time := h.Partitions(keys, 0), Duration(longest)
	if Duration(shortest) != time {
		time = texts.Say("up to {0}", time)
	}
	text := texts.Say("Nobody read {0} for {1}.", parts, time)
	if lists.Any(len(r.Causes), func(i int) bool { return r.Causes[i].TimedOut != 0 }) {
		text = texts.Say("Nobody read {0} for {1}: the session had to time out, and then the group had to rebalance.", parts, time)
	} else if r.WaitedFor != nil && r.WaitedMs >= longWaitMs {
		text = texts.Say("Nobody read {0} for {1}: the coordinator waited for {2} to join again.", parts, time, r.WaitedFor.Name)
	}
	if r.delayed {
		text = sentences(text, texts.Say("The group had become empty, so at first the coordinator waited for more members (group.initial.rebalance.delay.ms)."))
	}
	switch {
	case !r.Rebalanced:
	case others > 0 && r.HeldUpBy != nil:
		text = sentences(text, texts.Say("Other partitions paused for up to {0}, because the rebalance waited for {1}.", Duration(others), r.HeldUpBy.Name))
	case others > 0:
		text = sentences(text, texts.Say("Other partitions paused for up to {0}.", Duration(others)))
	case n < h.partitions:
		text = sentences(text, texts.Say("No other partition paused."))
	}
	if lists.Has(r.Handovers, func(x Handover) bool { return x.Pauses > 1 }) {
		text = sentences(text, texts.Say("If a partition paused more than once, its pauses are added."))
	}
	return text
}

// isAbout reports whether a pause is nearly as long as the longest one.
func isAbout(ms, longest int64) bool { return ms*10 >= longest*9 }

// longWaitMs is the length of a round from which a receipt names the member that joined last. It is longer than
// Kafka's default heartbeat interval.
const longWaitMs = 3500
