package trouble

import (
	"slices"

	"partita/engine/protocol"
	"partita/engine/sim"
)

// Affected holds the partitions that have the same problem, and the brokers involved.
type Affected struct {
	Parts   []protocol.TopicPartition
	Brokers []int32
	Since   protocol.Time
	// If true, the problem began before Since: it already existed when monitoring started.
	Longer bool
}

// Add adds a partition and the brokers involved. Since becomes the earliest time passed to Add.
func (h *Affected) Add(tp protocol.TopicPartition, since protocol.Time, brokers ...int32) {
	if len(h.Parts) == 0 || since < h.Since {
		h.Since = since
	}
	h.Parts = append(h.Parts, tp)
	for _, id := range brokers {
		if !slices.Contains(h.Brokers, id) {
			h.Brokers = append(h.Brokers, id)
		}
	}
}

// List sorts the broker ids and formats them for a sentence: "102, 103".
func (h *Affected) List() string {
	slices.Sort(h.Brokers)
	text := ""
	for i, id := range h.Brokers {
		if i > 0 {
			text += ", "
		}
		text += itoa(int64(id))
	}
	return text
}

// first returns the id of the first broker, for use in Trouble.Why. It returns "" if Brokers is empty.
func (h *Affected) first() string {
	if len(h.Brokers) == 0 {
		return ""
	}
	return itoa(int64(h.Brokers[0]))
}

// SlowMs is the response time, in milliseconds, at or above which a broker counts as slow.
const SlowMs = 500

// Cluster holds the problems of brokers and partitions. Finder fills it in for a simulated cluster. For a real
// cluster, the caller fills it in from the brokers' responses.
type Cluster struct {
	// True if the cluster has several topics. Messages then include the topic in partition names.
	Several bool

	// Partitions without a leader, and the stopped brokers that can lead them after a restart.
	Gone Affected
	// True if a leaderless partition has no eligible replica, so it needs an unclean election.
	NoHeir      bool
	Led         Affected // partitions whose leader does not respond
	UnderMinISR Affected // partitions that reject acks=all, and their stopped brokers
	Down        Affected // brokers that are not running
	Cut         Affected // brokers that cannot reach all other brokers
	Slow        Affected // brokers that need at least SlowMs for each response
	Late        Affected // partitions with a running replica that is out of sync
	Moving      Affected // partitions being reassigned, and the brokers still copying

	InSync, MinISR int64 // ISR size and required size of a partition in UnderMinISR
	Missing        int   // the number of partitions with a replica on a stopped broker
	Full           int32 // a broker that is down because its disk is full, or 0
	Apart          int32 // the broker that is at one end of every cut link, or 0
}

// Troubles appends a Trouble to list for each problem in c, and returns the list.
func (c *Cluster) Troubles(list []Trouble) []Trouble {
	add := func(kind Kind, h *Affected, why, text, ends string) {
		if len(h.Parts) > 0 {
			list = append(list, Trouble{Kind: kind, Since: h.Since, Longer: h.Longer, Text: text, Ends: ends, Why: why})
		}
	}
	of := func(h *Affected) string {
		if len(h.Parts) == 0 {
			return ""
		}
		return "partition " + h.Parts[0].String()
	}
	add(Leaderless, &c.Gone, of(&c.Gone), sim.Say("Nobody can write to or read {0}: there is no partition leader.", Places(c.Gone.Parts, c.Several)), c.leaderlessAdvice())
	add(Leaderless, &c.Led, of(&c.Led), c.LeadersSilent(&c.Led),
		sim.Say("The controller notices when heartbeats are missing. Then a replica that is in sync leads."))
	ends := sim.Say("It ends when another replica has caught up.")
	if len(c.UnderMinISR.Brokers) > 0 {
		ends = sim.Say("It ends when one of these brokers is back: {0}.", c.UnderMinISR.List())
	}
	add(UnderMinISR, &c.UnderMinISR, of(&c.UnderMinISR), sim.Say("Producers with acks=all cannot write to {0}: {1} in sync, and min.insync.replicas is {2}.", Places(c.UnderMinISR.Parts, c.Several), sim.Count(c.InSync, "{0} replica", "{0} replicas"), itoa(c.MinISR)), ends)
	if len(c.Down.Brokers) > 0 {
		said, ends := c.describeDown()
		add(Down, &c.Down, "broker "+itoa(int64(c.Down.Brokers[0])), said, ends)
	}
	who := c.Cut.first()
	text := sim.Say("The network between brokers {0} is cut.", c.Cut.List())
	if c.Apart != 0 {
		who = itoa(int64(c.Apart))
		text = sim.Say("Broker {0} is cut off from the other brokers.", itoa(int64(c.Apart)))
	}
	add(Cut, &c.Cut, "broker "+who, text, sim.Say("Records that have not reached every replica in sync cannot be read, and writes with acks=all wait. Repair the network."))
	text = sim.Say("Broker {0} is slow: each answer takes more than half a second.", c.Slow.List())
	if len(c.Slow.Brokers) > 1 {
		text = sim.Say("Brokers {0} are slow: each answer takes more than half a second.", c.Slow.List())
	}
	add(Slow, &c.Slow, "broker "+c.Slow.first(), text,
		sim.Say("Whoever writes or reads there waits. Look at its load, its disk and the network."))
	text = sim.Say("Broker {0} is too far behind in {1}: it is out of the ISR.", c.Late.List(), Places(c.Late.Parts, c.Several))
	if len(c.Late.Brokers) > 1 {
		text = sim.Say("Brokers {0} are too far behind in {1}: they are out of the ISR.", c.Late.List(), Places(c.Late.Parts, c.Several))
	}
	add(Late, &c.Late, of(&c.Late), text,
		sim.Say("It is in sync again when it has every record. If it does not get closer, its disk or its network is too slow."))
	text = sim.Say("A reassignment moves {0}.", Places(c.Moving.Parts, c.Several))
	switch {
	case len(c.Moving.Brokers) > 1:
		text = sim.Say("A reassignment moves {0}: brokers {1} copy the records.", Places(c.Moving.Parts, c.Several), c.Moving.List())
	case len(c.Moving.Brokers) == 1:
		text = sim.Say("A reassignment moves {0}: broker {1} copies the records.", Places(c.Moving.Parts, c.Several), c.Moving.List())
	}
	add(Moving, &c.Moving, of(&c.Moving), text, sim.Say("It ends when the new replica has every record. Until then the old ones stay."))
	return list
}

// LeadersSilent returns the message for partitions whose leaders do not respond.
func (c *Cluster) LeadersSilent(h *Affected) string {
	if len(h.Brokers) > 1 {
		return sim.Say("Nobody can write to or read {0}: the partition leaders, brokers {1}, do not answer.", Places(h.Parts, c.Several), h.List())
	}
	return sim.Say("Nobody can write to or read {0}: the partition leader, broker {1}, does not answer.", Places(h.Parts, c.Several), h.List())
}

// leaderlessAdvice returns the advice on how leaderless partitions can get a leader again.
func (c *Cluster) leaderlessAdvice() string {
	switch {
	case len(c.Gone.Brokers) == 1:
		return sim.Say("Start broker {0}: only a replica that surely has every committed record may lead.", c.Gone.List())
	case len(c.Gone.Brokers) > 1:
		return sim.Say("Start these brokers: {0}. Only a replica that surely has every committed record may lead.", c.Gone.List())
	case c.NoHeir:
		return sim.Say("No replica surely has every committed record. Choose one yourself: {0}.", "elect unclean "+c.Gone.Parts[0].String())
	}
	return sim.Say("It ends when a replica that has all records is back.")
}

// describeDown returns the message and the advice for brokers that are down. The advice also counts the partitions
// that are missing replicas.
func (c *Cluster) describeDown() (text, ends string) {
	text, ends = sim.Say("Broker {0} is down.", c.Down.List()), sim.Say("Start it again: it catches up by itself.")
	if len(c.Down.Brokers) > 1 {
		text, ends = sim.Say("Brokers {0} are down.", c.Down.List()), sim.Say("Start them again: they catch up by themselves.")
	}
	if c.Full != 0 {
		ends = sim.Say("The disk of broker {0} is full: make room there, then start it again.", itoa(int64(c.Full)))
	}
	if c.Missing > 0 {
		ends = sim.Say("Meanwhile there are fewer replicas of {0}. {1}", sim.Count(int64(c.Missing), "{0} partition", "{0} partitions"), ends)
	}
	return text, ends
}
