package room

import (
	"slices"
	"strconv"

	"partita/engine/base/texts"
	"partita/engine/kafka/protocol"
	"partita/engine/sim/rebalance"
)

// A tab's consumer does not know why its group rebalanced, or who read a partition before. The room tells it from
// the group's history, in the answer to the question "members".

// maxToldPartitions is the number of partitions whose earlier reader the room names in one answer.
const maxToldPartitions = 16

// tabStory returns the lines that follow the number of members in the answer to a tab:
//
//	the cause that hinders the consumer; may be empty
//	the consumer's colour, followed by "+" while its story has not ended
//	the story of the newest rebalance; empty if the tab has been told it
//	for each partition that the tab took over: topic id, partition, and first offset, end and colour of the
//	records before
func (r *Room) tabStory(s *session, group string) string {
	text := "\n" + r.recentReport().Hindrance(group, s.name)
	h := r.world.Ledger.GroupHistory(group)
	if h == nil || h.Consumer(s.name) == nil {
		return text
	}
	me, last := h.Consumer(s.name).Reader, h.Last()
	text += "\n" + itoa(int32(me.Color))
	if last == nil || s.told == (told{me, last.Number, last.Ended}) {
		return text
	}
	var taken, given, paused, lent []rebalance.Handover
	for _, x := range last.SortedHandovers() {
		switch {
		case x.To == me && x.From != me:
			taken = append(taken, x)
		case x.To == me && x.UnreadMs == 0: // only a zombie has touched it
		case x.To == me:
			paused = append(paused, x)
		case x.From == me:
			given = append(given, x)
		case x.Via == me:
			lent = append(lent, x)
		}
	}
	switch {
	case last.Done:
		s.told = told{me, last.Number, last.Ended}
	case len(taken)+len(given)+len(paused) == 0:
		return text // The rebalance has not touched this tab yet.
	default:
		return text + "+\n" + texts.Say("{0} {1}", causeFor(last, me), texts.Say("The group rebalances."))
	}
	effect := effectText(h, taken, given, paused)
	if len(lent) > 0 && len(taken)+len(given) == 0 {
		effect = texts.Say("You read {0} in between.", h.Partitions(keysOf(lent), 0))
	}
	if !last.Rebalanced && last.Causes[0].Kind == rebalance.Restarted && last.Causes[0].Reader == me {
		effect = texts.Say("You are a static member, so you have your partitions again, without a rebalance.")
	}
	text += "\n" + texts.Say("{0} {1}", causeFor(last, me), effect)
	for _, x := range taken[:min(len(taken), maxToldPartitions)] {
		text += earlierRun(h, &x)
	}
	return text
}

// told identifies the rebalance whose story a tab has got.
type told struct {
	reader *rebalance.Reader
	number int32
	ended  protocol.Time // a record goes on if a consumer that has just left comes back
}

// causeFor returns the cause of a rebalance in the words for one consumer.
func causeFor(r *rebalance.Record, me *rebalance.Reader) string {
	if len(r.Causes) > 1 || r.Causes[0].Reader != me {
		return r.CauseText()
	}
	switch r.Causes[0].Kind {
	case rebalance.Woke:
		return texts.Say("You came back as a zombie.")
	case rebalance.Joined:
		return texts.Say("You joined the group.")
	case rebalance.Restarted:
		return texts.Say("Your consumer restarted.")
	}
	return r.CauseText()
}

func keysOf(list []rebalance.Handover) (keys []rebalance.Key) {
	for i := range list {
		keys = append(keys, list[i].Key)
	}
	return keys
}

// effectText says what a finished rebalance did to one consumer.
func effectText(h *rebalance.History, taken, given, paused []rebalance.Handover) string {
	keys := func(list []rebalance.Handover) string { return h.Partitions(keysOf(list), 0) }
	var again, unreadMs int64
	var offsets []string
	for i := range taken {
		if again += taken[i].Again; taken[i].Asked && taken[i].Offset >= 0 {
			offsets = append(offsets, strconv.FormatInt(int64(taken[i].Offset), 10))
		}
	}
	for i := range paused {
		unreadMs = max(unreadMs, paused[i].UnreadMs)
	}
	var text string
	switch {
	case len(taken) == 1 && len(offsets) == 1 && taken[0].From != nil:
		text = texts.Say("You took over {0} from {1}, at offset {2}.", keys(taken), taken[0].From.Name, offsets[0])
	case len(taken) > 1 && len(taken) <= maxNamedPartitions && len(offsets) == len(taken):
		text = texts.Say("You took over {0}, at offsets {1}.", keys(taken), listText(offsets))
	case len(taken) > 0:
		text = texts.Say("You took over {0}.", keys(taken))
	case len(given) > 0:
		return texts.Say("You no longer read {0}.", keys(given))
	case len(paused) > 0:
		return texts.Say("You kept your partitions, after a pause of {0}.", rebalance.Duration(unreadMs))
	default:
		return texts.Say("Nothing changed for you.")
	}
	if again > 0 {
		text = texts.Say("{0} {1}", text, texts.Count(again, "You repeat {0} record that was not committed.", "You repeat {0} records that were not committed."))
	}
	return text
}

// earlierRun returns the line that says who processed the records just before a hand-over, or "" if that is not known.
func earlierRun(h *rebalance.History, x *rebalance.Handover) string {
	p := h.Partition(x.Key)
	if p == nil {
		return ""
	}
	for _, run := range slices.Backward(p.Runs(nil)) {
		if run.First < x.Offset && x.Offset <= run.End && run.Reader != nil {
			line := []byte{'\n'}
			for _, n := range [...]int64{int64(x.Topic), int64(x.Partition), int64(run.First), int64(x.Offset)} {
				line = append(strconv.AppendInt(line, n, 10), ' ')
			}
			return string(append(line, '0'+run.Reader.Color))
		}
	}
	return ""
}
