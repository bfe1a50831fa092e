package conformance

import (
	"strings"

	"github.com/twmb/franz-go/pkg/kmsg"
)

func init() {
	addAct("streams-invalid", invalidStreamsRequests)
	addAct("streams-topology", streamsTopologies)
	addAct("streams-threads", func(p *play) { p.randomStreamsBeats("a1", "a2") })
	addAct("streams-processes", func(p *play) { p.randomStreamsBeats("a1", "b1") })
}

// invalidStreamsRequests sends heartbeats and settings that a streams group refuses.
func invalidStreamsRequests(p *play) {
	p.assignAtOnce(p.act)
	p.topicForCoordinator(p.act, 2)
	m := p.newThread(p.act, "a1", subtopology{SubtopologyID: "0", SourceTopics: []string{p.act}})
	withSubtopology := func(s subtopology) func(q *streamsBeat) {
		return func(q *streamsBeat) { q.Topology.Subtopologies = []subtopology{s} }
	}
	task := []kmsg.TaskIDs{{SubtopologyID: "0", Partitions: []int32{0}}}
	m.beat("a heartbeat for an unknown group", atEpoch(3))
	m.beat("a leave from an unknown group", atEpoch(-1))
	m.beat("no group", func(q *streamsBeat) { q.Group = "" })
	m.beat("no member id", func(q *streamsBeat) { q.MemberID = " " })
	m.beat("empty instance", func(q *streamsBeat) { q.InstanceID = new(string) })
	m.beat("empty rack", func(q *streamsBeat) { q.RackID = new(string) })
	m.beat("no rebalance timeout", func(q *streamsBeat) { q.RebalanceTimeoutMillis = -1 })
	m.beat("joins with an active task", func(q *streamsBeat) { q.ActiveTasks = task })
	m.beat("joins with a standby task", func(q *streamsBeat) { q.StandbyTasks = task })
	m.beat("joins with a warm-up task", func(q *streamsBeat) { q.WarmupTasks = task })
	m.beat("joins without a list", func(q *streamsBeat) { q.StandbyTasks = nil })
	m.beat("joins without lists", func(q *streamsBeat) { q.ActiveTasks, q.StandbyTasks, q.WarmupTasks = nil, nil, nil })
	m.beat("no topology", atEpoch(0))
	m.beat("epoch -2 without an instance", atEpoch(-2))
	m.beat("epoch -3", atEpoch(-3))
	m.beat("a regular expression", withSubtopology(subtopology{SourceTopicRegex: []string{".*"}}))
	m.beat("an internal topic of Kafka", withSubtopology(subtopology{SourceTopics: []string{"__consumer_offsets", "__transaction_state"}}))
	m.beat("an invalid topic name", withSubtopology(subtopology{SourceTopics: []string{"a b"}, RepartitionSinkTopics: []string{".."}}))
	m.beat("a changelog with partitions", withSubtopology(subtopology{StateChangelogTopics: []kmsg.TopicInfo{{Topic: "c", NumPartitions: 2}}}))
	m.beat("no source", withSubtopology(subtopology{SubtopologyID: "0"}))
	m.beat("a repartition topic without a writer", withSubtopology(subtopology{RepartitionSourceTopics: []kmsg.TopicInfo{{Topic: "r"}}}))
	m.beat("a loop", withSubtopology(subtopology{RepartitionSourceTopics: []kmsg.TopicInfo{{Topic: "r"}}, RepartitionSinkTopics: []string{"r"}}))
	m.beat("malformed: one id twice", func(q *streamsBeat) { q.Topology.Subtopologies = []subtopology{m.topology[0], m.topology[0]} })
	m.beat("malformed: an index out of range", withSubtopology(subtopology{SourceTopics: []string{p.act}, CopartitionGroups: []copartition{{SourceTopics: []int16{1}}}}))
	m.beat("malformed: one tag twice", func(q *streamsBeat) { q.ClientTags = make([]kmsg.StreamsGroupHeartbeatRequestClientTag, 2) })
	p.describeStreams("no refused join has made the group", p.act)

	join := m.nextBeat()
	m.beat("joins")
	m.beat("a topology after the join", func(q *streamsBeat) { q.Topology = join.Topology })
	m.beat("one list of tasks is null", func(q *streamsBeat) { q.WarmupTasks = nil })
	m.beat("an unknown subtopology", func(q *streamsBeat) { q.StandbyTasks = []kmsg.TaskIDs{{SubtopologyID: "7"}} })
	m.beat("an unknown task", func(q *streamsBeat) { q.ActiveTasks = []kmsg.TaskIDs{{SubtopologyID: "0", Partitions: []int32{2}}} })
	m.beat("one task offset twice", func(q *streamsBeat) { q.TaskOffsets = []kmsg.TaskOffset{{SubtopologyID: "0"}, {SubtopologyID: "0"}} })
	m.beat("an unknown member", func(q *streamsBeat) { q.MemberID = "z9" })
	other := p.newThread(p.act, "b1", subtopology{SubtopologyID: "1", SourceTopics: []string{p.act}})
	other.beat("another topology")
	other.beat("a newer topology", func(q *streamsBeat) { q.Topology.Epoch = 2 })
	other.beat("an older topology", func(q *streamsBeat) { q.Topology.Epoch = 0 })

	for _, entry := range []string{"num.standby.replicas=3", "num.standby.replicas=-1", "session.timeout.ms=1000", "heartbeat.interval.ms=20000",
		"assignment.interval.ms=20000", "initial.rebalance.delay.ms=-1", "assignor.name=fair", "assignor.name=sticky",
		"rack.aware.assignment.tags=a, a", "rack.aware.assignment.tags=a,,b"} {
		p.alter(entry, kmsg.ConfigResourceTypeGroupConfig, p.act, kmsg.IncrementalAlterConfigOpSet, "streams."+entry)
	}
}

// streamsTopologies lets one group join for each topology, and compares the statuses and the internal topics.
func streamsTopologies(p *play) {
	const two, three = "streams-two", "streams-three"
	info := func(name string, partitions int32) []kmsg.TopicInfo {
		return []kmsg.TopicInfo{{Topic: name, NumPartitions: partitions}}
	}
	writer := func(id, source, sink string) subtopology {
		return subtopology{SubtopologyID: id, SourceTopics: []string{source}, RepartitionSinkTopics: []string{sink}}
	}
	joinWithSource := []copartition{{SourceTopics: []int16{0}, RepartitionSourceTopics: []int16{0}}}
	cases := []struct {
		name     string
		creates  string // the internal topic that the coordinator creates
		topology []subtopology
	}{
		{"missing", "", []subtopology{{SourceTopics: []string{"streams-e", "streams-d", two, "streams-c", "streams-b", "streams-a"}}}},
		{"unequal", "", []subtopology{{SourceTopics: []string{two, three}, CopartitionGroups: []copartition{{SourceTopics: []int16{0, 1}}}}}},
		{"merge", "streams-merge-log", []subtopology{{SourceTopics: []string{two, three}, StateChangelogTopics: info("streams-merge-log", 0)}}},
		{"existing", "", []subtopology{{SourceTopics: []string{two}, StateChangelogTopics: info(three, 0)}}},
		{"table", "", []subtopology{{SourceTopics: []string{two}, StateChangelogTopics: info(two, 0)}}},
		{"join", "streams-join-r", []subtopology{writer("0", three, "streams-join-r"),
			{SubtopologyID: "1", SourceTopics: []string{two}, RepartitionSourceTopics: info("streams-join-r", 0), CopartitionGroups: joinWithSource}}},
		{"fixed", "streams-fixed-r", []subtopology{writer("0", two, "streams-fixed-r"), {SubtopologyID: "1", RepartitionSourceTopics: info("streams-fixed-r", 5)}}},
		{"conflict", "", []subtopology{writer("0", three, "streams-conflict-r"),
			{SubtopologyID: "1", SourceTopics: []string{two}, RepartitionSourceTopics: info("streams-conflict-r", 5), CopartitionGroups: joinWithSource}}},
		{"replicas", "", []subtopology{{SourceTopics: []string{two}, StateChangelogTopics: []kmsg.TopicInfo{{Topic: "streams-replicas-log", ReplicationFactor: 3}}}}},
	}
	for _, c := range cases {
		p.assignAtOnce(p.act + "-" + c.name)
	}
	p.topic(two, 2)
	p.topicForCoordinator(three, 3)
	var m *streamThread
	for _, c := range cases {
		m = p.newThread(p.act+"-"+c.name, "a1", c.topology...)
		m.beat(c.name)
		if c.creates != "" {
			p.waitUntilAssignable(c.creates)
			m.beat(c.name + ", with its topic")
			p.describeStreams(c.name+", described", m.group)
		}
	}
	// The last group's topic cannot be created. Kafka reports that when the controller has answered.
	var text string
	p.until("the failure is reported", func() bool {
		a, err := p.request(anyVersion, m.nextBeat())
		if err == nil {
			text = streamsResponseText(a.(*kmsg.StreamsGroupHeartbeatResponse))
		}
		return strings.Contains(text, "Creation failed")
	})
	p.observe("the failure", text)
}

// randomStreamsBeats lets two members send heartbeats in a random order. Some responses are lost, some revocations
// are late, and the second member leaves and returns. The first member stays, so the assignor has no ties to break.
func (p *play) randomStreamsBeats(first, second string) {
	changelog := p.act + "-changelog"
	p.assignAtOnce(p.act, "streams.num.standby.replicas=1")
	p.topic(changelog, 4)
	p.topic(p.act+"-stateless", 2)
	p.topicForCoordinator(p.act, 4)
	topology := []subtopology{{SubtopologyID: "0", SourceTopics: []string{p.act + "-stateless"}},
		{SubtopologyID: "1", SourceTopics: []string{p.act}, StateChangelogTopics: []kmsg.TopicInfo{{Topic: changelog}}}}
	members := []*streamThread{p.newThread(p.act, first, topology...), p.newThread(p.act, second, topology...)}
	members[0].rejoins, members[1].rejoins = true, true
	members[0].beat("the first member joins")
	for range 150 {
		m := members[p.rand.IntN(2)]
		switch n := p.rand.IntN(10); {
		case m.epoch == 0:
			m.beat("joins")
		case n == 0 && m.id == second:
			m.beat("leaves", atEpoch(-1))
		case n == 1:
			before := *m
			m.beat("loses the response")
			*m = before
		case n == 2:
			m.beat("reports nothing", func(q *streamsBeat) { q.ActiveTasks, q.StandbyTasks, q.WarmupTasks = nil, nil, nil })
		default:
			m.beat("reports its tasks")
		}
	}
	p.describeStreams("in the end", p.act)
}
