package rebalance

import (
	"strconv"

	"partita/engine/base/texts"
	"partita/engine/kafka/protocol"
)

// This file keeps the history of a group in a real cluster. A client of that cluster can only ask for the members,
// their partitions and the committed offsets. So its records have no steps, and each time is that of the poll that
// first saw a change.

// Poll is the state of a group in a real cluster at one time.
type Poll struct {
	At          protocol.Time
	Protocol    Protocol
	Rebalancing bool // the group is neither Stable nor Empty
	Members     []PolledMember
	Topic       string            // the one topic of the history
	Partitions  []PolledPartition // all partitions of the topic, by number
}

// PolledMember is a member in a Poll.
type PolledMember struct {
	ID, Name string // Kafka's member id, and the name for users
	Kind     Kind
}

// PolledPartition is a partition in a Poll.
type PolledPartition struct {
	Owner             string          // Kafka's member id; empty: none
	Before, Committed protocol.Offset // the committed offset at the previous poll and now; -1: none, or not known
}

// Observe adds what has changed since the previous poll. The first poll adds no record. A history takes either polls
// or requests, never both.
func (h *History) Observe(poll *Poll) {
	c, first := pollCluster{poll}, !h.Polled
	if first {
		h.Polled, h.memberIDs, h.consumerAt = true, map[string]protocol.MemberID{}, map[string]int{}
	}
	h.observeMembers(c)
	if poll.Rebalancing && h.open() == nil {
		h.begin(c, Cause{Kind: Other, At: poll.At})
	}
	// A classic group shows no owners while it rebalances.
	hidden := poll.Rebalancing && poll.Protocol != Incremental
	owned := map[protocol.MemberID][]Key{}
	const topic protocol.TopicID = 1
	h.AddTopic(topic, poll.Topic, len(poll.Partitions))
	for i, seen := range poll.Partitions {
		k := Key{topic, protocol.Partition(i)}
		p, owner := h.Partition(k), h.memberIDs[seen.Owner]
		if hidden {
			owner = p.holder
		}
		h.observeCommit(c, k, p, &seen, owner)
		h.observeOwner(c, k, p, &seen, owner)
		owned[owner] = append(owned[owner], k)
	}
	for i := range h.members {
		h.own(&h.members[i], owned[h.members[i].id])
	}
	if r := h.open(); r != nil {
		r.Rebalanced, r.Protocol = true, poll.Protocol
		if !poll.Rebalancing {
			h.end(r, poll.At)
		}
	}
	if first {
		h.forgetRecords()
	}
}

// forgetRecords drops the record of the first poll, which has seen no change.
func (h *History) forgetRecords() {
	h.Records = nil
	for i := range h.Topics {
		for j := range h.Topics[i].Partitions {
			h.Topics[i].Partitions[j].record = 0
		}
	}
}

func (h *History) observeMembers(c pollCluster) {
	present := make(map[string]bool, len(c.Members))
	for _, m := range c.Members {
		present[m.ID] = true
	}
	for i := len(h.members) - 1; i >= 0; i-- {
		if m := &h.members[i]; !present[m.name] {
			h.begin(c, Cause{Kind: Vanished, Reader: m.reader, At: c.At})
			who := h.Consumer(m.reader.Name)
			who.State, who.Since = Gone, c.At
			h.remove(m, c.At)
		}
	}
	for _, m := range c.Members {
		if h.memberIDs[m.ID] != 0 {
			continue
		}
		h.polledMembers++
		name := h.freeName(texts.ClientName(m.Name), h.polledMembers)
		who := h.Consumer(name)
		if who == nil {
			who = h.addConsumer(c.At, name, m.Kind)
		}
		who.State, who.Since, who.Member, who.Members = Running, c.At, h.polledMembers, 1
		h.begin(c, Cause{Kind: Joined, Reader: who.Reader, At: c.At})
		h.insertMember(who.Member, m.ID, who)
	}
}

// freeName returns a name that no member has. Real clients often share one client id.
func (h *History) freeName(name string, member protocol.MemberID) string {
	const tries = 20
	free := name
	for n := 2; n < tries; n++ {
		if who := h.Consumer(free); who == nil || who.Members == 0 {
			return free
		}
		free = name + " " + strconv.Itoa(n)
	}
	return name + " #" + strconv.Itoa(int(member))
}

// observeCommit counts newly committed offsets for the partition's last reader. If the partition has a new owner as
// well, either may have committed them, and they count for nobody.
func (h *History) observeCommit(c pollCluster, k Key, p *Partition, seen *PolledPartition, owner protocol.MemberID) {
	switch {
	case seen.Before < 0 || seen.Committed < 0:
	case seen.Committed < seen.Before:
		h.Truncated(k, seen.Committed)
	case seen.Committed > seen.Before && p.last != nil && (owner == 0 || h.ReaderOf(owner) == p.last):
		h.addRun(c, k, p, Run{seen.Before, seen.Committed, p.last})
	}
}

// observeOwner notes a new owner. The offset at which it began is known only if no commit came between the two polls.
func (h *History) observeOwner(c pollCluster, k Key, p *Partition, seen *PolledPartition, owner protocol.MemberID) {
	if owner == p.holder {
		return
	}
	if h.open() == nil {
		h.begin(c, Cause{Kind: Other, At: c.At})
	}
	h.release(k, p, c.At)
	if owner != 0 {
		if x := h.resume(c.At, h.member(owner), k, p); seen.Before == seen.Committed {
			x.Offset = seen.Committed
		}
	}
}

// polledReceipt is Receipt for a real cluster. It claims nothing about pauses and repeats.
func (h *History) polledReceipt(r *Record) (title, detail string) {
	title = texts.Say("The group rebalances.")
	if r.Done {
		title, detail = h.outcome(r)
	}
	return sentences(r.CauseText(), title), sentences(detail,
		texts.Say("Partita polls this cluster for owners and committed offsets, and sees no requests. So it cannot tell why a member went, how long partitions paused, or what was processed twice."))
}

// pollCluster is a poll as a Cluster. It knows no timeouts and no records.
type pollCluster struct{ *Poll }

func (c pollCluster) Now() protocol.Time                                { return c.At }
func (c pollCluster) Group(string) (bool, Protocol)                     { return !c.Rebalancing, c.Protocol }
func (pollCluster) IsShown(int32) bool                                  { return false }
func (pollCluster) Settings(string, protocol.MemberID) Settings         { return Settings{} }
func (pollCluster) Offsets(string, Key) (_, _ protocol.Offset)          { return -1, -1 }
func (pollCluster) Records(Key, protocol.Offset, protocol.Offset) int64 { return 0 }
