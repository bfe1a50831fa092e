package rebalance

import (
	"slices"

	"partita/engine/base/texts"
	"partita/engine/kafka/protocol"
)

// A zombie is a consumer that is no member any more, and does not know it yet. A frozen consumer becomes one when it
// goes on after its session has timed out. A slow consumer is one while it finishes its last poll. A member
// whose threads still work on a partition that has moved is listed in the same way.

// Zombie says what one such consumer did during or after a rebalance.
type Zombie struct {
	Reader  *Reader
	Records int64 // records that it processed without owning them; unknown for a real client
	Keys    []Key // their partitions, sorted; at most MaxRows; never changed in place
	// Code is the error with which the coordinator refused its commit, or else its heartbeat. It is None until then.
	Code      protocol.Code
	Committed bool // the refused request was a commit
	Overslept bool // its max.poll.interval.ms had passed too, so its own client ended the membership
	Rejoined  bool
}

func (r *Record) zombie(reader *Reader) *Zombie {
	if i := slices.IndexFunc(r.Zombies, func(z Zombie) bool { return z.Reader == reader }); i >= 0 {
		return &r.Zombies[i]
	}
	return nil
}

// ensureZombie returns the entry of a reader. If the list is full, the result is in no list.
func (r *Record) ensureZombie(reader *Reader) *Zombie {
	if r.zombie(reader) == nil && len(r.Zombies) < maxCauses {
		r.Zombies = append(r.Zombies, Zombie{Reader: reader})
	}
	if z := r.zombie(reader); z != nil {
		return z
	}
	return &Zombie{}
}

// wake notes that a consumer runs again after the coordinator has removed its member.
func (h *History) wake(c Cluster, who *Consumer) {
	who.State, who.Since = Zombified, c.Now()
	*h.begin(c, Cause{Kind: Woke, Reader: who.Reader, At: c.Now()}).ensureZombie(who.Reader) = Zombie{Reader: who.Reader}
	h.addStep(c, Step{Kind: StepWoke, Reader: who.Reader})
}

// awaitsZombie reports whether a record has only a zombie so far, which will soon join again.
func (h *History) awaitsZombie(r *Record) bool {
	return !r.Rebalanced && slices.ContainsFunc(r.Zombies, func(z Zombie) bool { return h.stateOf(z.Reader) == Zombified })
}

// oversleep notes that a zombie's client has found its poll timeout expired. It then sends no commit or heartbeat.
func (h *History) oversleep(c Cluster, who *Consumer) {
	who.State = Zombified
	if z := h.Last().zombie(who.Reader); z != nil && z.Code == protocol.None && !z.Overslept {
		z.Overslept = true
		h.addStep(c, Step{Kind: StepWoke, Reader: who.Reader, State: Slow})
	}
}

// isRemoved reports whether a timeout has ended a consumer's membership, while its process may still run.
func (who *Consumer) isRemoved() bool {
	return who.Members == 0 && (who.State == Zombified || who.State == Slow || who.State == Silent || who.State == Frozen)
}

// addStaleRun adds records that a consumer has processed after it lost their partition.
func (h *History) addStaleRun(c Cluster, who *Consumer, k Key, p *Partition, run Run) {
	if who.isRemoved() && (who.State == Frozen || who.State == Silent) { // A tab reports its records before its state.
		h.wake(c, who)
	}
	r := h.Last()
	z, records := r.ensureZombie(run.Reader), c.Records(k, run.First, run.End)
	z.Records, z.Keys = z.Records+records, withKey(z.Keys, k)
	x := h.repeatsOf(r, k, p)
	// The zombie cannot commit, so the owner also processes each record that the group has not committed.
	if committed, _ := c.Offsets(h.Group, k); committed >= 0 {
		r.addRepeats(c, x, []Run{{max(run.First, committed), run.End, run.Reader}})
	}
	h.addRun(c, k, p, run)
	h.addStaleStep(c, k, run)
}

// addStaleStep adds the step of such a run. Runs that follow each other are one step.
func (h *History) addStaleStep(c Cluster, k Key, run Run) {
	r, records := h.open(), c.Records(k, run.First, run.End)
	if r == nil {
		return
	}
	if n := len(r.Steps) - 1; n >= 0 && r.Steps[n].Kind == StepStale && r.Steps[n].Reader == run.Reader {
		s := &r.Steps[n]
		s.Keys = withKey(s.Keys, k)
		s.Records, s.KeyCount, s.Rows = s.Records+records, len(s.Keys), h.rows(c)
		return
	}
	h.addStep(c, Step{Kind: StepStale, Reader: run.Reader, Keys: []Key{k}, Records: records})
}

// withKey returns a sorted copy of a list with one more key. It returns the list itself if that has the key or is full.
func withKey(keys []Key, k Key) []Key {
	if len(keys) == MaxRows || slices.Contains(keys, k) {
		return keys
	}
	keys = append(slices.Clone(keys), k)
	sortKeys(keys)
	return keys
}

// ExpelledID returns the history's own copy of Kafka's member id, if a timeout has removed that member and its consumer
// has not joined since. Otherwise it returns "".
func (h *History) ExpelledID(id string) string {
	if who := h.Consumer(h.expelled[id]); who != nil {
		return who.expelledID
	}
	return ""
}

// setExpelled stores the member id that a consumer has lost through a timeout. An empty id forgets it.
func (h *History) setExpelled(who *Consumer, id string) {
	delete(h.expelled, who.expelledID)
	if who.expelledID = id; id != "" {
		h.expelled[id] = who.Name
	}
}

// Refused notes that the coordinator has refused a commit or a heartbeat of an expelled member. This is the only sign
// that a real client is a zombie.
func (h *History) Refused(c Cluster, id string, code protocol.Code, isCommit bool) {
	who := h.Consumer(h.expelled[id])
	if who != nil && who.State == Silent {
		h.wake(c, who)
	}
	if who == nil || who.State != Zombified {
		return
	}
	if z := h.Last().zombie(who.Reader); z != nil && !z.Overslept && (z.Code == protocol.None || isCommit && !z.Committed) {
		z.Code, z.Committed = code, isCommit
		h.addStep(c, Step{Kind: StepRefused, Reader: who.Reader, Code: code, Committed: isCommit})
	}
}

// staleText says which records a consumer processed without owning them.
func (h *History) staleText(reader *Reader, records int64, keys []Key) string {
	return texts.Say("{0} processed {1} of {2}, which it no longer owned.", reader.Name, texts.Count(records, "{0} record", "{0} records"), h.Partitions(keys, 0))
}

// refusalText says how a zombie learned that it is no member.
func refusalText(reader *Reader, code protocol.Code, isCommit bool) string {
	if isCommit {
		return texts.Say("The coordinator refused the commit of {0} with {1}.", reader.Name, code.String())
	}
	return texts.Say("The coordinator refused the heartbeat of {0} with {1}.", reader.Name, code.String())
}

// zombieReceipt says what the zombies of a record did. The title has their work, and the detail has its end.
func (h *History) zombieReceipt(r *Record) (title, detail string) {
	for i := range r.Zombies {
		z := &r.Zombies[i]
		switch {
		case z.Records > 0:
			title = sentences(title, h.staleText(z.Reader, z.Records, z.Keys))
		case z.Rejoined && z.Reader.Kind != Client:
			title = sentences(title, texts.Say("{0} had no record in hand.", z.Reader.Name))
		}
		detail = sentences(detail, h.endText(r, z))
	}
	return title, detail
}

// earlierRepeats says how many records were repeated when the group took over from the zombie that began a record.
func (h *History) earlierRepeats(r *Record) string {
	before := h.Record(r.Number - 1)
	if before == nil || before.Again() == 0 || before.causeOf(r.Causes[0].Reader) == nil {
		return ""
	}
	return texts.Say("The takeover before had already repeated {0}.", texts.Count(before.Again(), "{0} record", "{0} records"))
}

// endText says how far a zombie has come on its way back into the group.
func (h *History) endText(r *Record, z *Zombie) (text string) {
	switch {
	case z.Overslept:
		text = oversleptText(z.Reader)
	case z.Committed:
		text = refusalText(z.Reader, z.Code, true)
	case z.Code != protocol.None:
		text = sentences(refusalText(z.Reader, z.Code, false), texts.Say("So it could not commit."))
	case !r.Done && h.stateOf(z.Reader) == Zombified:
		return texts.Say("{0} does not know yet that the group has removed it.", z.Reader.Name)
	default:
		return ""
	}
	if z.Rejoined {
		text = sentences(text, texts.Say("Then it joined again."))
	}
	if z.Reader.Kind == Client {
		text = sentences(text, texts.Say("A broker cannot see what a real client has processed."))
	}
	return text
}

func oversleptText(reader *Reader) string {
	return texts.Say("{0} had also exceeded max.poll.interval.ms, so its own client refused to commit.", reader.Name)
}
