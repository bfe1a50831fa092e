package compare

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"partita/engine/base/lists"
	"partita/engine/base/texts"
	"partita/engine/explain/stage"
	"partita/engine/group"
	"partita/engine/kafka/protocol"
	"partita/engine/script"
	"partita/engine/sim"
	"partita/engine/sim/rebalance"
)

// Limits of a copy. They bound the work of a run, and three ribbons with more rows would not fit on a screen.
const (
	usualMembers  = 3 // a smaller group gets this many members, unless the user chooses a number
	maxPartitions = 12
	maxDownMs     = 60_000 // for which a member is away before it comes back
)

// Kafka's defaults, which the simulated consumers and brokers have too.
const (
	classicHeartbeatMs = 3_000   // heartbeat.interval.ms
	modernHeartbeatMs  = 5_000   // group.consumer.heartbeat.interval.ms
	sessionMs          = 45_000  // session.timeout.ms and group.consumer.session.timeout.ms
	pollIntervalMs     = 300_000 // max.poll.interval.ms
)

// latencyMs is the one-way latency of the copy, as within a data centre.
const latencyMs = 1

// event is what happens to the subject of a scenario.
type event uint8

const (
	joins event = iota
	closes
	crashes
	freezes
	stopsPolling
)

// scenario is all that a comparison takes from a room and its user. Names stay out of the scripts, so a name cannot
// change a run.
type scenario struct {
	choice  stage.CompareChoice          // its Event is RealEvent only if no other value means the same
	labels  [stage.CrashEvent + 1]string // see stage.Comparison.Events
	members []*rebalance.Reader          // including the subject
	subject int                          // index into members
	event   event
	downMs  int64 // the subject restarts or thaws after this time; 0: never
	static  bool  // the subject has a group.instance.id

	rows   []string // the names of the partitions
	owners []int    // for each partition, the index of its owner before the event; -1: not known

	hasShortTimes bool // the room's group has a shorter session timeout than the copy
}

// plainCauses has the cause that each stage.CompareEvent but the first stands for.
var plainCauses = [...]rebalance.CauseKind{stage.JoinEvent: rebalance.Joined, stage.CloseEvent: rebalance.Left, stage.CrashEvent: rebalance.Crash}

// newScenario describes the event of a record, with the user's changes.
func newScenario(w *sim.World, h *rebalance.History, r *rebalance.Record, choice stage.CompareChoice) (*scenario, error) {
	cause := r.MemberCause()
	if cause == nil {
		return nil, texts.Refusal(texts.Say("No member came or went in this rebalance, so it cannot be played again. Close a consumer, and then compare."))
	}
	if cause.Kind == rebalance.Woke { // For the group, the return of a zombie is a join.
		cause = &rebalance.Cause{Kind: rebalance.Joined, Reader: cause.Reader}
	}
	s := &scenario{choice: choice}
	s.labels[stage.RealEvent] = (&rebalance.Cause{Kind: cause.Kind, Reader: cause.Reader}).Label() // The copy changes no setting at a restart.
	for e := stage.JoinEvent; e <= stage.CrashEvent; e++ {
		plain := &rebalance.Cause{Kind: plainCauses[e], Reader: cause.Reader}
		s.labels[e] = plain.Label()
		switch isStaticClose := cause.Kind == rebalance.Left && cause.TimeoutMs > 0; {
		case cause.Kind != plain.Kind:
		case isStaticClose:
			s.labels[stage.RealEvent] = texts.Say("{0} closed as a static member", cause.Reader.Name)
		default:
			s.labels[stage.RealEvent] = ""
			s.choice.Event = cmp.Or(choice.Event, e)
		}
	}
	if s.choice.Event != stage.RealEvent {
		cause = &rebalance.Cause{Kind: plainCauses[s.choice.Event], Reader: cause.Reader}
	}
	s.setEvent(r, cause)
	s.setMembers(h, r, cause.Reader)
	s.setPartitions(h, r)
	if len(s.rows) == 0 {
		return nil, texts.Refusal(texts.Say("This group has no partitions, so the protocols cannot be compared."))
	}
	g, _ := w.Engine().Group(h.Group)
	s.hasShortTimes = lists.Has(w.Engine().Members(g.ID, nil), func(m group.MemberView) bool { return m.SessionTimeoutMs < sessionMs })
	return s, nil
}

func (s *scenario) setEvent(r *rebalance.Record, cause *rebalance.Cause) {
	switch cause.Kind {
	case rebalance.Joined:
		return
	case rebalance.Left:
		s.event, s.static = closes, cause.TimeoutMs > 0
	case rebalance.Freeze:
		s.event = freezes
	case rebalance.TooSlow:
		s.event, s.static = stopsPolling, cause.TimeoutMs > 0
	default:
		s.event = crashes
	}
	if cause.Kind == rebalance.Restarted {
		s.downMs = 1
	}
	for i := range r.Steps {
		switch step := &r.Steps[i]; {
		case step.Reader != cause.Reader:
		case cause.Kind == rebalance.Restarted && step.State == rebalance.Closed:
			s.event = closes
		case cause.Kind == rebalance.Freeze && step.Kind == rebalance.StepResumed, cause.Kind == rebalance.Restarted && step.New:
			s.downMs, s.static = min(max(1, int64(step.At-r.Began)), maxDownMs), step.Kind == rebalance.StepReplace
		}
	}
}

// setMembers takes the members of the rebalance. It leaves some out or invents more, to reach the chosen number.
func (s *scenario) setMembers(h *rebalance.History, r *rebalance.Record, subject *rebalance.Reader) {
	s.members = []*rebalance.Reader{subject}
	for _, reader := range r.Readers {
		if reader != subject {
			s.members = append(s.members, reader)
		}
	}
	n := cmp.Or(int(s.choice.Members), min(max(len(s.members), usualMembers), stage.MaxCompared))
	s.members = s.members[:min(n, len(s.members))]
	for name := range strings.SplitSeq(script.FriendlyNamesText, ",") {
		if len(s.members) == n {
			break
		}
		if lists.Has(s.members, func(m *rebalance.Reader) bool { return m.Name == name }) {
			continue
		}
		added := &rebalance.Reader{Name: name, Kind: rebalance.Simulated, Color: h.ColorOf(name)}
		for lists.Has(s.members, func(m *rebalance.Reader) bool { return m.Color == added.Color }) {
			added.Color = added.Color%rebalance.Colors + 1
		}
		s.members = append(s.members, added)
	}
	// The range assignor orders members by their ids, which begin with their names.
	lists.SortBy(len(s.members), func(i, j int) bool { return s.members[i].Name < s.members[j].Name },
		func(i, j int) { s.members[i], s.members[j] = s.members[j], s.members[i] })
	s.subject = slices.Index(s.members, subject)
}

func (s *scenario) setPartitions(h *rebalance.History, r *rebalance.Record) {
	for i := range h.Topics {
		t := &h.Topics[i]
		for j := range t.Partitions {
			if len(s.rows) == maxPartitions {
				return
			}
			name := strconv.Itoa(j)
			if len(h.Topics) > 1 {
				name = protocol.TopicPartition{Topic: t.Name, Partition: protocol.Partition(j)}.String()
			}
			s.rows, s.owners = append(s.rows, name), append(s.owners, slices.Index(s.members, readerAt(t.Partitions[j].Spans, r.Began-1)))
		}
	}
}

// readerAt returns the reader of a partition at a time, or nil.
func readerAt(spans []rebalance.Span, at protocol.Time) (reader *rebalance.Reader) {
	for i := 0; i < len(spans) && spans[i].At <= at; i++ {
		reader = spans[i].Reader
	}
	return reader
}

// heartbeatMs returns the heartbeat interval under a protocol.
func (s *scenario) heartbeatMs(p rebalance.Protocol) int64 {
	if p == rebalance.Incremental {
		return cmp.Or(s.choice.HeartbeatMs(), modernHeartbeatMs)
	}
	return cmp.Or(s.choice.HeartbeatMs(), classicHeartbeatMs)
}

// startsWith reports whether a member is in the group before the event.
func (s *scenario) startsWith(member int) bool { return member != s.subject || s.event != joins }

// busyMember returns the index of the member that CompareChoice.Busy means.
func (s *scenario) busyMember() int {
	if last := len(s.members) - 1; last != s.subject {
		return last
	}
	return s.subject - 1
}

// startOwners returns the owner of each partition at the start of every run. That is the room's assignment, if it is
// as even as the assignors make it. Otherwise each member gets a range of partitions.
func (s *scenario) startOwners() []int {
	var present []int
	for i := range s.members {
		if s.startsWith(i) {
			present = append(present, i)
		}
	}
	share, extra := len(s.rows)/len(present), len(s.rows)%len(present)
	var even []int
	owned, fits := 0, true
	for i, m := range present {
		n := share
		if i < extra {
			n++
		}
		even = append(even, slices.Repeat([]int{m}, n)...)
		has := count(s.owners, m)
		owned, fits = owned+has, fits && has >= share && has <= share+1
	}
	if fits && owned == len(s.rows) {
		return s.owners
	}
	return even
}

func count(list []int, value int) (n int) {
	for _, v := range list {
		if v == value {
			n++
		}
	}
	return n
}
