package conformance

import (
	"fmt"
	"slices"
	"strings"

	"github.com/twmb/franz-go/pkg/kmsg"

	"partita/engine/console/table"
	"partita/engine/kafka/protocol"
	"partita/web/monitor/client"
)

func init() {
	addAct("streams", streamsTasks)
	addAct("streams-static", streamsStaticMembers)
	addAct("streams-kinds", streamsAndOtherKinds)
}

type (
	streamsBeat = kmsg.StreamsGroupHeartbeatRequest
	subtopology = kmsg.StreamsGroupHeartbeatRequestTopologySubtopology
	copartition = kmsg.StreamsGroupHeartbeatRequestTopologySubtopologyCopartitionGroup
)

// streamThread is a member of a streams group that sends raw heartbeats. Like Kafka Streams, it reports the tasks
// of the last response as its own.
type streamThread struct {
	*play
	group, id, process string
	instance           *string
	topology           []subtopology
	epoch              int32
	endpointEpoch      int32
	active, standby    []kmsg.TaskIDs
	rejoins            bool // after an error, the next heartbeat is a join
}

// newThread returns a member that has not joined yet. The first letter of its id is its process id.
func (p *play) newThread(group, id string, topology ...subtopology) *streamThread {
	p.aliasOf("member", id) // the alias must not depend on the order of members in a response
	return &streamThread{play: p, group: group, id: id, process: id[:1], topology: topology}
}

// nextBeat returns the member's next heartbeat, which is a join if the member's epoch is 0.
func (m *streamThread) nextBeat() *streamsBeat {
	q := kmsg.NewPtrStreamsGroupHeartbeatRequest()
	q.Group, q.MemberID, q.MemberEpoch, q.InstanceID, q.EndpointInformationEpoch = m.group, m.id, m.epoch, m.instance, m.endpointEpoch
	q.RebalanceTimeoutMillis, q.ActiveTasks, q.StandbyTasks, q.WarmupTasks = -1, []kmsg.TaskIDs{}, []kmsg.TaskIDs{}, []kmsg.TaskIDs{}
	if m.epoch == 0 {
		q.RebalanceTimeoutMillis, q.ProcessID = 60_000, &m.process
		q.Topology = &kmsg.StreamsGroupHeartbeatRequestTopology{Epoch: 1, Subtopologies: m.topology}
	} else {
		q.ActiveTasks, q.StandbyTasks = append(q.ActiveTasks, m.active...), append(q.StandbyTasks, m.standby...)
	}
	return q
}

// beat sends the member's next heartbeat with the given changes, and saves the response for comparison.
func (m *streamThread) beat(step string, changes ...func(q *streamsBeat)) {
	q := m.nextBeat()
	for _, change := range changes {
		change(q)
	}
	a, err := m.request(anyVersion, q)
	if err != nil {
		m.observe(step, errorText(err))
		return
	}
	r := a.(*kmsg.StreamsGroupHeartbeatResponse)
	m.observe(step, streamsResponseText(r))
	if r.ErrorCode != 0 {
		if m.rejoins {
			m.epoch = 0
		}
		return
	}
	m.epoch, m.endpointEpoch = max(0, r.MemberEpoch), r.EndpointInformationEpoch
	if r.ActiveTasks != nil {
		m.active, m.standby = r.ActiveTasks, r.StandbyTasks
	}
}

func atEpoch(epoch int32) func(q *streamsBeat) {
	return func(q *streamsBeat) { q.MemberEpoch, q.Topology = epoch, nil }
}

// streamsResponseText formats all fields of a response. It sorts the lists that Kafka fills from hash maps, and
// keeps null lists distinct from empty lists.
func streamsResponseText(r *kmsg.StreamsGroupHeartbeatResponse) string {
	if r.ErrorCode != 0 {
		return codeName(r.ErrorCode) + " " + errorMessageText(r.ErrorMessage)
	}
	text := fmt.Sprintf("%s epoch=%d intervals=%d,%d lag=%d,%d describe=%t endpoints=%d", r.MemberID, r.MemberEpoch, r.HeartbeatIntervalMillis,
		r.TaskOffsetIntervalMillis, r.AcceptableRecoveryLagLegacy, r.AcceptableRecoveryLag, r.TopologyDescriptionRequired, r.EndpointInformationEpoch)
	for _, tasks := range [][]kmsg.TaskIDs{r.ActiveTasks, r.StandbyTasks, r.WarmupTasks} {
		text += " " + sortedText(tasks, func(t kmsg.TaskIDs) string { return fmt.Sprint(t.SubtopologyID, t.Partitions) })
	}
	text += " " + sortedText(r.PartitionsByUserEndpoint, func(e kmsg.StreamsGroupHeartbeatResponsePartitionsByUserEndpoint) string {
		var parts []string
		for _, t := range e.ActivePartitions {
			parts = append(parts, fmt.Sprint("active ", t.Topic, t.Partitions))
		}
		for _, t := range e.StandbyPartitions {
			parts = append(parts, fmt.Sprint("standby ", t.Topic, t.Partitions))
		}
		slices.Sort(parts)
		return fmt.Sprint(e.UserEndpoint.Host, ":", e.UserEndpoint.Port, parts)
	})
	if r.Status == nil {
		return text + " status=null"
	}
	for _, s := range r.Status {
		text += fmt.Sprintf(" status %d: %s", s.StatusCode, s.StatusDetail)
	}
	return text
}

func sortedText[T any](list []T, format func(T) string) string {
	if list == nil {
		return "null"
	}
	var parts []string
	for _, element := range list {
		parts = append(parts, format(element))
	}
	slices.Sort(parts)
	return "{" + strings.Join(parts, " ") + "}"
}

// assignAtOnce turns off the delays of a streams group, and applies further settings of the form name=value.
// Create a topic with topicForCoordinator afterwards: the coordinator knows the settings once it knows that topic.
func (p *play) assignAtOnce(group string, more ...string) {
	for _, entry := range append(more, "streams.initial.rebalance.delay.ms=0", "streams.assignment.interval.ms=0") {
		name, value, _ := strings.Cut(entry, "=")
		p.configure(group, name, value)
	}
}

// topicForCoordinator creates a topic and waits until the group coordinator knows it.
func (p *play) topicForCoordinator(name string, partitions int32) {
	p.topic(name, partitions)
	p.waitUntilAssignable(name)
}

func (p *play) describeStreams(step string, groups ...string) {
	p.do(step, &kmsg.StreamsGroupDescribeRequest{Groups: groups, IncludeAuthorizedOperations: true, IncludeTopologyDescription: true})
}

// streamsTasks follows an application from its first heartbeat to its shutdown. The application repartitions its
// input and counts it in a store.
func streamsTasks(p *play) {
	const group, changelog, repartition = "streams", "streams-counts-changelog", "streams-by-key-repartition"
	compacted := []kmsg.TopicInfoConfig{{Key: "cleanup.policy", Value: "compact"}}
	topology := []subtopology{
		{SubtopologyID: "0", SourceTopics: []string{"streams"}, RepartitionSinkTopics: []string{repartition}},
		{SubtopologyID: "1", RepartitionSourceTopics: []kmsg.TopicInfo{{Topic: repartition, ReplicationFactor: -1}},
			StateChangelogTopics: []kmsg.TopicInfo{{Topic: changelog, Configs: compacted}}},
	}
	p.assignAtOnce(group, "streams.num.standby.replicas=1")
	p.topicForCoordinator(repartition, 4) // with one missing topic, the order of names in a status does not matter
	a, b := p.newThread(group, "a1", topology...), p.newThread(group, "b1", topology...)
	a.beat("a joins without the source")
	p.describeStreams("not ready", group)
	p.topicForCoordinator("streams", 4)
	a.beat("the changelog is missing")
	p.waitUntilAssignable(changelog)
	p.describe("the changelog", kmsg.ConfigResourceTypeTopic, changelog, "cleanup.policy")
	a.beat("a gets all tasks", func(q *streamsBeat) {
		q.UserEndpoint = &kmsg.StreamsGroupHeartbeatRequestUserEndpoint{Host: "a", Port: 8080}
	})
	a.beat("nothing changes")
	first := a.epoch

	b.beat("b joins", func(q *streamsBeat) {
		q.UserEndpoint = &kmsg.StreamsGroupHeartbeatRequestUserEndpoint{Host: "b", Port: 65000}
		q.RackID, q.ClientTags = kmsg.StringPtr("rack"), []kmsg.StreamsGroupHeartbeatRequestClientTag{{Key: "zone", Value: "1"}}
	})
	all := a.active
	a.beat("a must revoke")
	p.describeStreams("reconciling", group)
	a.beat("a has not revoked yet", func(q *streamsBeat) { q.ActiveTasks = all })
	a.beat("a reports nothing", func(q *streamsBeat) { q.ActiveTasks, q.StandbyTasks, q.WarmupTasks = nil, nil, nil })
	b.beat("b waits")
	a.beat("a has revoked")
	a.beat("a lost the response", atEpoch(first))
	a.beat("a lost the response and owns too much", atEpoch(first), func(q *streamsBeat) { q.ActiveTasks = all })
	a.beat("a is from the future", atEpoch(99))
	b.beat("b gets its tasks")
	a.beat("a reports its state", func(q *streamsBeat) {
		q.TaskOffsets = []kmsg.TaskOffset{{SubtopologyID: "1", Partition: 1, Offset: 7}, {SubtopologyID: "1", Partition: 0, Offset: 5}}
		q.TaskEndOffsets = []kmsg.TaskOffset{{SubtopologyID: "1", Partition: 0, Offset: 9}}
	})
	p.describeStreams("stable", group)
	p.watchStreams(group)
	p.streamsCommits(a, first)

	b.beat("b leaves", atEpoch(-1))
	a.beat("the standbys of a become active")
	b.beat("b joins again")
	b.beat("b asks for a shutdown", func(q *streamsBeat) { q.ShutdownApplication = true })
	a.beat("a is told to shut down")
	a.beat("a leaves", atEpoch(-1))
	b.beat("b leaves too", atEpoch(-1))
	p.describeStreams("empty", group)
	a.beat("the shutdown is forgotten")
}

// watchStreams checks the members of a group as the page of a real cluster reads them.
func (p *play) watchStreams(group string) {
	c, err := client.Dial(timeoutContext(p.T), client.Options{Servers: []string{p.at.addr}, Timeout: testTimeout})
	if err != nil {
		p.Error(err)
		return
	}
	defer c.Close()
	groups, err := c.Describe(timeoutContext(p.T), []protocol.ListedGroup{{Group: group, Type: client.Streams}})
	if err != nil || len(groups) != 1 {
		p.Errorf("describing %s at %s returned %v, %v; want one group", group, p.at.name, groups, err)
		return
	}
	p.observe("the watched members", sortedText(groups[0].Members, func(m table.Member) string { return fmt.Sprint(m.ID, m.Now, m.Next) }))
}

// streamsCommits commits and fetches offsets for a member that has had partition 0 since the given epoch, and has
// given up partition 3.
func (p *play) streamsCommits(m *streamThread, since int32) {
	givenUp := func(q *kmsg.OffsetCommitRequest) { q.Topics[0].Partitions[0].Partition = 3 }
	p.commit("commit", m.group, m.id, m.epoch, 0)
	p.commit("commit with the epoch of the task", m.group, m.id, since, 0)
	p.commit("commit with an epoch before the task", m.group, m.id, since-1, 0)
	p.commit("commit of a revoked task with an old epoch", m.group, m.id, since, 0, givenUp)
	p.commit("commit of a revoked task", m.group, m.id, m.epoch, 0, givenUp)
	p.commit("commit with a future epoch", m.group, m.id, m.epoch+1, 0)
	p.commit("commit of an unknown member", m.group, "z9", m.epoch, 0)
	p.commit("commit from outside", m.group, "", -1, 0)
	p.fetchOffsetsAs("offsets", m.group, m.id, m.epoch)
	p.fetchOffsetsAs("offsets with an old epoch", m.group, m.id, since)
	p.fetchOffsetsAs("offsets of an unknown member", m.group, "z9", m.epoch)
	p.do("delete a subscribed offset", &kmsg.OffsetDeleteRequest{Group: m.group,
		Topics: []kmsg.OffsetDeleteRequestTopic{{Topic: m.group, Partitions: []kmsg.OffsetDeleteRequestTopicPartition{{}}}}})
}

// streamsStaticMembers restarts a static member, which must keep its tasks without a rebalance.
func streamsStaticMembers(p *play) {
	p.assignAtOnce(p.act, "streams.rack.aware.assignment.tags=zone,cluster")
	p.topicForCoordinator(p.act, 2)
	static := func(id string) *streamThread {
		m := p.newThread(p.act, id, subtopology{SubtopologyID: "0", SourceTopics: []string{p.act}})
		m.instance = kmsg.StringPtr("one")
		return m
	}
	first, second, moved := static("a1"), static("a2"), static("b1")
	first.beat("joins")
	first.beat("gets a tag", func(q *streamsBeat) {
		q.ClientTags = []kmsg.StreamsGroupHeartbeatRequestClientTag{{Key: "zone", Value: "1"}}
	})
	second.beat("the instance id is in use")
	second.beat("the instance id is fenced", atEpoch(first.epoch))
	first.beat("an unknown instance id", func(q *streamsBeat) { q.InstanceID = kmsg.StringPtr("two") })
	first.beat("leaves for a while", atEpoch(-2))
	p.describeStreams("away", p.act)
	second.beat("returns with another member id", func(q *streamsBeat) { q.RebalanceTimeoutMillis = 30_000 })
	p.commit("commit with an old epoch", p.act, second.id, 1, 0)
	second.beat("leaves again", atEpoch(-2))
	second.beat("returns with the same member id")
	second.beat("leaves a third time", atEpoch(-2))
	moved.beat("returns in another process")
	p.describeStreams("back", p.act)
	moved.beat("leaves for ever", atEpoch(-1))
}

// streamsAndOtherKinds sends the requests of other kinds of groups to a streams group, and converts empty groups.
func streamsAndOtherKinds(p *play) {
	p.configure(p.act, "streams.initial.rebalance.delay.ms", "600000")
	p.topicForCoordinator(p.act, 1)
	m := p.newThread(p.act, "a1", subtopology{SubtopologyID: "0", SourceTopics: []string{p.act}})
	listed := func(step string, states ...string) {
		a, err := p.request(anyVersion, &kmsg.ListGroupsRequest{StatesFilter: states})
		if err != nil {
			p.observe(step, errorText(err))
			return
		}
		groups := slices.DeleteFunc(a.(*kmsg.ListGroupsResponse).Groups, func(g kmsg.ListGroupsResponseGroup) bool {
			return !strings.HasPrefix(g.Group, p.act+"-") && g.Group != p.act
		})
		p.observe(step, sortedText(groups, func(g kmsg.ListGroupsResponseGroup) string {
			return fmt.Sprint(g.Group, " ", g.ProtocolType, " ", g.GroupState, " ", g.GroupType)
		}))
	}
	p.commit("a commit makes a classic group", p.act, "", -1, 0)
	p.describeStreams("a classic group", p.act)
	m.beat("a heartbeat for a classic group", atEpoch(1))
	m.beat("the join converts the group")
	p.fetchOffsets("the offsets stay", p.act)
	p.newThread(p.act+"-waiting", "a1", subtopology{SubtopologyID: "0", SourceTopics: []string{"streams-none"}}).beat("another group is not ready")
	listed("list")
	listed("list by Kafka's name of the state", "NotReady")
	listed("list by the filter's name of the state", "not_ready")

	p.joinClassic("a classic join", p.act, "", "range")
	p.observeAssignment("a consumer's join", p.joinHeartbeat("c1", p.act))
	p.do("a classic heartbeat", &kmsg.HeartbeatRequest{Group: p.act, MemberID: m.id, Generation: m.epoch})
	p.do("a classic leave", &kmsg.LeaveGroupRequest{Group: p.act, Members: []kmsg.LeaveGroupRequestMember{{MemberID: m.id}}})
	p.do("describe as a classic group", &kmsg.DescribeGroupsRequest{Groups: []string{p.act}})
	p.do("describe as a consumer group", &kmsg.ConsumerGroupDescribeRequest{Groups: []string{p.act}})
	p.do("delete a group with members", &kmsg.DeleteGroupsRequest{Groups: []string{p.act}})
	p.do("send a description", &kmsg.StreamsGroupTopologyDescriptionUpdateRequest{Group: p.act, MemberID: m.id, TopologyEpoch: 1})
	m.beat("leaves", atEpoch(-1))
	p.observeAssignment("a consumer's join to the empty group", p.joinHeartbeat("c1", p.act))
	p.joinClassic("a classic join converts the empty group", p.act, "", "range")
	m.beat("a join to a classic group with members")
	p.describeStreams("unknown groups", "streams-none", "")
}
