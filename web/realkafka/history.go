package realkafka

import (
	"strings"
	"time"

	"partita/engine/base/texts"
	"partita/engine/explain/frame"
	"partita/engine/kafka/protocol"
	"partita/engine/sim/rebalance"
)

// maxHistoryGap is the longest time between two descriptions of the group in one history. After a longer time the
// history begins again, because whole rebalances may have passed unseen.
const maxHistoryGap = 20 * time.Second

// history is what the polls have seen of the group's rebalances.
type history struct {
	rebalance.History
	observed time.Time    // when the group was last described
	noted    int32        // the number of the newest rebalance that has a note
	notes    []frame.Note // one for each finished rebalance, the newest last
	lastNote int64
}

// observe adds the changes between two snapshots. The first snapshot has no predecessor, so last is nil.
func (h *history) observe(topic string, last, next *snapshot) {
	if last != nil && last.group == next.group {
		return // the coordinator did not answer
	}
	if next.at.Sub(h.observed) > maxHistoryGap {
		h.History, h.noted, last = rebalance.History{Group: next.group.name}, 0, nil
	}
	h.observed = next.at
	h.Observe(pollOf(topic, last, next))
	if r := h.Last(); r != nil && r.Done && r.Number != h.noted {
		title, _ := h.Receipt(r)
		h.noted = r.Number
		h.lastNote++
		h.notes = append(h.notes, frame.Note{Seq: h.lastNote, At: next.at.UnixMilli(), Text: title})
		h.notes = h.notes[max(0, len(h.notes)-frame.MaxNotes):]
	}
}

// pollOf converts a snapshot for package rebalance. The previous snapshot, last, may be nil.
func pollOf(topic string, last, next *snapshot) *rebalance.Poll {
	g := next.group
	poll := &rebalance.Poll{At: protocol.Time(next.at.UnixMilli()), Rebalancing: g.isRebalancing(), Topic: topic,
		Protocol: rebalance.ProtocolOf(g.kind == frame.KindClassic, g.assignor)}
	for i, name := range g.memberNames() {
		member := rebalance.PolledMember{ID: g.members[i].id, Name: name, Kind: rebalance.Client}
		if g.members[i].isTab() {
			member.Kind = rebalance.Tab
		}
		poll.Members = append(poll.Members, member)
	}
	for i, owner := range next.owners(topic) {
		p := rebalance.PolledPartition{Before: unknown, Committed: protocol.Offset(next.partitions[i].committed)}
		if owner != unknown {
			p.Owner = g.members[owner].id
		}
		if last != nil && i < len(last.partitions) {
			p.Before = protocol.Offset(last.partitions[i].committed)
		}
		poll.Partitions = append(poll.Partitions, p)
	}
	return poll
}

// owners returns the owner of each partition of the topic, as an index into the group's members, or unknown.
func (s *snapshot) owners(topic string) []int {
	owners := make([]int, len(s.partitions))
	for i := range owners {
		owners[i] = unknown
	}
	for i, m := range s.group.members {
		for p := range m.assigned[topic] {
			if p >= 0 && int(p) < len(owners) {
				owners[p] = i
			}
		}
	}
	return owners
}

func (m *groupMember) isTab() bool { return strings.HasSuffix(m.clientID, tabSuffix) }

// memberNames returns the names of the members for users. A name is the client id. If several members have the same
// client id, the end of the member id follows.
func (g *group) memberNames() (names []string) {
	count := map[string]int{}
	for _, m := range g.members {
		count[m.clientID]++
	}
	for _, m := range g.members {
		name := strings.TrimSuffix(m.clientID, tabSuffix)
		if count[m.clientID] > 1 {
			name += "…" + m.id[max(0, len(m.id)-4):]
		}
		names = append(names, texts.Name(name))
	}
	return names
}
