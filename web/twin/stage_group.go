package twin

import (
	"maps"
	"math"
	"slices"
	"strconv"
	"strings"
	"time"

	"partita/engine/diagnosis"
	"partita/engine/sim"
	"partita/web/remote"
)

// This file writes the groups of a twin, and causes the trouble of a group.

const (
	backlogMost = 6000 // the largest lag of a twin, in its own records
	// assumedMembers is the largest number of consumers that the twin gives to a group without members.
	assumedMembers = 3
	// assumedLoad is the share of its time that a consumer needs for the incoming records, if that is not known.
	assumedLoad = 0.25
	// batchMs is how long the records of one poll take in the twin. It is the default of auto.commit.interval.ms.
	batchMs = 5000
)

// reader is a consumer of the twin.
type reader struct {
	group     string
	member    string // the name of the real member that the consumer stands for; empty if the group has no members
	processMs int64  // the time for one record of the twin
}

// backlog returns the lag of the cause's group in the selected partitions, in real records.
func (s *stage) backlog() (lag int64) {
	for _, p := range s.progressOf(s.groups[0]) {
		lag += p.Lag()
	}
	return lag
}

// writeGroup adds the consumers of a group. They keep up with their topics until prepareGroupFault changes them.
func (s *stage) writeGroup(g *diagnosis.Group) {
	described, progress := s.Groups[g.Name], s.progressOf(g)
	var topics []string
	var parts []*part
	for i := range progress {
		topics, parts = append(topics, progress[i].Topic), append(parts, s.find(progress[i].TopicPartition))
	}
	topics = slices.Compact(topics)
	members := s.membersOf(g)
	if len(members) == 0 {
		members = slices.Repeat([]int{-1}, min(assumedMembers, len(parts)))
	}
	perSecond := max(assumedRate, sumRates(parts)/float64(s.scale)) / float64(min(len(members), len(parts))) / assumedLoad
	for _, i := range members {
		r := &reader{group: g.Name, processMs: max(1, int64(1000/perSecond))}
		m := seenMember{client: "c", topics: topics}
		if i >= 0 {
			r.member, m.instance = g.Members[i].Name, plainName(described.Members[i].Instance)
		}
		settings := r.speedSettings()
		if described.Kind != remote.Share {
			settings = append(settings, "commit=after", "auto.offset.reset=earliest")
		}
		if s.Cause.Kind == diagnosis.Behind {
			// A real member that is stuck has stayed in its group, so the stuck consumer of the twin must stay too.
			settings = append(settings, "max.poll.interval.ms=1h")
		}
		if s.Cause.Kind == diagnosis.OpenTxn {
			settings = append(settings, "isolation.level=read_committed")
		}
		if m.instance != "" { // shortened ids could be equal
			m.instance += "-" + strconv.Itoa(i)
		}
		s.consumers[s.w.writeMember(&seenGroup{name: g.Name, kind: described.Kind, assignor: described.Assignor}, &m, settings...)] = r
	}
	s.assume(sim.Say("the settings and the code of the consumers of {0}", g.Name))
}

// speedSettings returns the script settings for a consumer's processing time and batch size.
func (r *reader) speedSettings() []string {
	return []string{"process=" + strconv.FormatInt(r.processMs, 10) + "ms", "max.poll.records=" + strconv.FormatInt(min(500, max(1, batchMs/r.processMs)), 10)}
}

func (s *stage) consumerNames() []string { return slices.Sorted(maps.Keys(s.consumers)) }

// forEach writes the line "COMMAND NAME" for each name.
func (s *stage) forEach(command string, names []string) {
	for _, name := range names {
		s.w.writeLine(command, name)
	}
}

// prepareGroupFault stops the producers and the affected consumers, and writes the records that make the real lag.
func (s *stage) prepareGroupFault() error {
	g := s.groups[0]
	s.forEach("producer pause", slices.Sorted(maps.Keys(s.producers)))
	s.w.writeLine("advance 6s") // the consumers reach the end and commit
	var transaction []string
	switch s.Cause.Kind {
	case diagnosis.Unread:
		s.forEach("consumer crash", s.consumerNames())
		s.advanceUntil(func() bool {
			return !slices.ContainsFunc(s.observeGroup().Members, func(m diagnosis.Member) bool { return m.ID != "" })
		})
		s.assume(sim.Say("how many consumers {0} had, and why they stopped: the twin has {1}", g.Name, strconv.Itoa(len(s.consumers))))
	case diagnosis.OpenTxn:
		transaction = s.transactionSettings()
	case diagnosis.Waiting:
		s.blockRebalance()
	case diagnosis.Behind:
		if err := s.copyPaces(); err != nil {
			return err
		}
	}
	s.writeBacklog(transaction)
	return nil
}

// observeGroup returns the state of the cause's group in the twin.
func (s *stage) observeGroup() *diagnosis.Group {
	facts := s.observe()
	if i := slices.IndexFunc(facts.Groups, func(g diagnosis.Group) bool { return g.Name == s.groups[0].Name }); i >= 0 {
		return &facts.Groups[i]
	}
	return &diagnosis.Group{}
}

// copyPaces makes each consumer as slow as the real owner of its partition with the largest lag. A consumer hangs
// if that owner does not commit.
func (s *stage) copyPaces() error {
	g, twin := s.groups[0], s.observeGroup()
	stalled := slices.DeleteFunc(s.progressOf(g), func(p diagnosis.Progress) bool {
		return p.Owner < 0 || !slices.Contains(s.Cause.Partitions, p.TopicPartition)
	})
	slices.SortStableFunc(stalled, func(a, b diagnosis.Progress) int { return int(b.Lag() - a.Lag()) })
	done := map[string]bool{}
	var hung []string
	for _, p := range stalled {
		i := slices.IndexFunc(twin.Progress, func(own diagnosis.Progress) bool { return own.TopicPartition == s.find(p.TopicPartition).inTwin })
		if i < 0 || twin.Progress[i].Owner < 0 || done[twin.Members[twin.Progress[i].Owner].Name] {
			continue
		}
		name, member := twin.Members[twin.Progress[i].Owner].Name, &g.Members[p.Owner]
		r, pace := s.consumers[name], s.Paces[member.ID]
		done[name], r.member = true, member.Name
		watched := sim.Span(0)
		if pace != nil {
			watched = sim.Span(max(0, s.now().Sub(pace.Since).Milliseconds()))
		}
		switch speed, known := pace.speed(s.now()); {
		case !known:
			return sim.Refusal(sim.Say("{0} has committed only once in {1}, so its speed is not known yet. Watch the cluster for longer.", member.Name, watched))
		case speed == 0:
			hung = append(hung, name)
			s.assume(sim.Say("why {0} has not committed in {1}: it hangs in the twin, but a record that fails or a long batch looks the same", member.Name, watched))
		default:
			r.processMs = max(1, int64(math.Round(1000*float64(s.scale)/speed)))
			s.w.writeLine(append([]string{"consumer set", name}, r.speedSettings()...)...)
			s.assume(sim.Say("what limits your consumers: the twin takes their speed from their commits, and lets each work alone"))
		}
	}
	s.w.writeLine("advance 12s") // a changed setting restarts a consumer, and the group rebalances
	s.forEach("consumer stop", hung)
	s.hung = len(hung) > 0
	return nil
}

// blockRebalance lets one consumer hang, and restarts another consumer so that a rebalance waits for the first.
func (s *stage) blockRebalance() {
	var suspects []string
	for _, m := range s.Cause.Members {
		suspects = append(suspects, m.Name)
	}
	names := s.consumerNames()
	if len(suspects) == 0 || len(names) < 2 {
		return
	}
	s.consumers[names[0]].member, s.hung = strings.Join(suspects, " / "), true
	s.w.writeLine("consumer stop", names[0])
	s.w.writeLine("consumer leave", names[1])
	s.w.writeLine("advance 1s")
	s.w.writeLine("consumer restart", names[1])
	s.assume(sim.Say("why the rebalance waits, and for how long: one member hangs in the twin, and max.poll.interval.ms is 5 min"))
}

// unknownID stands in commands for a transactional id that the user is not allowed to see.
const unknownID = "TRANSACTIONAL_ID"

// transactionSettings returns the settings of a producer whose transaction times out when the real transaction does.
func (s *stage) transactionSettings() []string {
	const timeoutMost = 15 * time.Minute // the default of transaction.max.timeout.ms
	id, left := sim.Name(s.transactionalID), min(timeoutMost, max(0, s.txnTimeout.Sub(s.now()))+diagnosis.PatienceMs*time.Millisecond+10*time.Second)
	if id == "" {
		id, left = unknownID, timeoutMost
		s.assume(sim.Say("the transaction's id and timeout: kafka-transactions list shows them, and find-hanging shows a transaction that has none"))
	}
	s.assume(sim.Say("whether the producer of the transaction still runs: it has crashed in the twin"))
	return []string{formatSetting("transactional.id", id), "transaction.timeout.ms=" + strconv.FormatInt(left.Milliseconds(), 10)}
}

// writeBacklog writes as many records to each partition as the group's real lag there. If transaction has the
// settings of a transactional producer, that producer first opens a transaction in the cause's partitions.
func (s *stage) writeBacklog(transaction []string) {
	perRecord := max(float64(s.scale), float64(s.backlog())/backlogMost)
	if perRecord > float64(s.scale) {
		s.partial = true
		s.shortened = append(s.shortened, sim.Say("The twin has a lag of {0} instead of {1}.", strconv.FormatInt(backlogMost*s.scale, 10), strconv.FormatInt(s.backlog(), 10)))
	}
	if transaction != nil {
		s.writeOpenTransaction(transaction)
	}
	var fillers []string
	for _, p := range s.progressOf(s.groups[0]) {
		if one := s.find(p.TopicPartition); p.Lag() > 0 {
			name := s.w.uniqueName("backlog")
			key := keysFor(int(one.inTwin.Partition), len(s.partsOf(p.Topic)), 8)
			records := max(math.Round(float64(p.Lag())/perRecord), float64(min(p.Lag(), diagnosis.WaitingLeast)))
			s.w.writeLine("producer add", name, "topic="+p.Topic, rateSetting(records), "keys="+strings.Join(key, ","))
			fillers = append(fillers, name)
		}
	}
	s.w.writeLine("advance 1s")
	s.forEach("producer pause", fillers)
	s.w.writeLine("advance 1s")
	s.forEach("producer remove", fillers)
}

// writeOpenTransaction leaves a transaction open in the cause's partitions of one topic.
func (s *stage) writeOpenTransaction(settings []string) {
	held := slices.DeleteFunc(slices.Clone(s.parts), func(p *part) bool { return !slices.Contains(s.Cause.Partitions, p.TopicPartition) })
	if len(held) == 0 {
		return
	}
	name, topic := s.w.uniqueName("transactional"), held[0].Topic
	s.w.writeLine(append([]string{"producer add", name, "topic=" + topic, "rate=0"}, settings...)...)
	s.w.writeLine("advance 3s")
	s.w.writeLine("producer begin", name)
	for _, p := range held {
		if p.Topic == topic {
			s.w.writeLine("producer send", name, "open", "partition="+strconv.Itoa(int(p.inTwin.Partition)))
		}
	}
	s.w.writeLine("advance 1s")
	s.w.writeLine("producer crash", name)
}

// finishGroupFault starts the producers again, and runs the twin until its diagnosis has the trouble.
func (s *stage) finishGroupFault() {
	s.forEach("producer resume", slices.Sorted(maps.Keys(s.producers)))
	s.advanceUntil(func() bool { return s.findCause() >= 0 })
}
