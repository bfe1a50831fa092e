package conformance

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"sync"
	"testing"

	"github.com/twmb/franz-go/pkg/kmsg"

	"partita/web/live/host"
	"partita/web/site/page"
	"partita/web/test/testkit"
)

// This file compares Apache Kafka and Partita on clusters of three brokers. One broker stops gracefully and
// restarts, partitions are reassigned, and leaders are elected.

// trio is a cluster of three brokers, with the ids firstBroker to firstBroker+2.
type trio struct {
	*target
	stop, start func(id int32) error
}

const clusterPrefix = "cluster: "

// filterDifferences returns the known differences for clusters of several brokers if cluster is true, and all
// other differences if it is false.
func filterDifferences(all []page.Difference, cluster bool) []page.Difference {
	return slices.DeleteFunc(slices.Clone(all), func(d page.Difference) bool { return strings.HasPrefix(d.What, clusterPrefix) != cluster })
}

// trios allows only one three-broker Apache Kafka cluster at a time, because more than three Kafka processes start
// too slowly.
var trios sync.Mutex

// apacheTrio starts three Apache Kafka brokers, each of which is also a controller.
func apacheTrio(t *testing.T) *trio {
	trios.Lock()
	t.Cleanup(trios.Unlock)
	ctx := timeoutContext(t)
	var ports, controls [3]int
	var voters []string
	for i := range ports {
		var err error
		if ports[i], err = testkit.ReservePort(); err == nil {
			controls[i], err = testkit.ReservePort()
		}
		if err != nil {
			t.Fatal(err)
		}
		voters = append(voters, fmt.Sprintf("%d@127.0.0.1:%d", firstBroker+i, controls[i]))
	}
	var brokers [3]*apache
	var errs [3]error
	var wait sync.WaitGroup
	for i := range brokers {
		wait.Go(func() {
			brokers[i], errs[i] = newApache(ctx, firstBroker+i, ports[i], 0, controls[i], strings.Join(voters, ","), settings)
			if errs[i] == nil {
				errs[i] = brokers[i].serve(ctx)
				t.Cleanup(func() { brokers[i].stop() })
			}
		})
	}
	wait.Wait()
	if err := errors.Join(errs[:]...); err != nil {
		t.Fatal(err)
	}
	for _, b := range brokers {
		if err := b.wait(ctx); err != nil {
			t.Fatal(err)
		}
	}
	return &trio{&target{name: nameApache, addr: brokers[0].addr},
		func(id int32) error { return brokers[id-firstBroker].shutDown() },
		func(id int32) error { return brokers[id-firstBroker].serve(context.Background()) }}
}

// partitaTrio starts a Partita room with three brokers.
func partitaTrio(t *testing.T) *trio {
	p, err := startPartitaOf(3)
	if err != nil {
		t.Fatal(err)
	}
	run := func(line string) error {
		h, err := p.rooms.Visit(host.MainCode)
		if err != nil {
			return err
		}
		results, err := h.Script(line)
		if err == nil && results[0].Error != "" {
			err = errors.New(results[0].Error)
		}
		return err
	}
	return &trio{p, func(id int32) error { return run(fmt.Sprint("broker stop ", id)) }, func(id int32) error { return run(fmt.Sprint("broker start ", id)) }}
}

// TestSameCluster runs the same scenario on three Apache Kafka brokers and on three Partita brokers, and compares
// the results.
func TestSameCluster(t *testing.T) {
	t.Parallel()
	trios := []*trio{apacheTrio(t), partitaTrio(t)}
	seen := make([]map[string]string, len(trios))
	var wait sync.WaitGroup
	for i, c := range trios {
		wait.Go(func() {
			p := newPlay(t, c.target, "cluster")
			cluster(p, c)
			seen[i] = p.seen
		})
	}
	wait.Wait()
	compareObservations(t, seen[0], seen[1], filterDifferences(page.Differences(), true))
	t.Logf("%d things seen at Apache Kafka", len(seen[0]))
}

// placed lists the scenario's topics, with the replicas of each partition. The first replica is the preferred
// leader.
var placed = []struct {
	name     string
	replicas [][]int32
	minimum  string // min.insync.replicas
}{
	{"cluster.a", [][]int32{{101, 102, 103}, {102, 103, 101}, {103, 101, 102}}, "2"},
	{"cluster.all", [][]int32{{101, 102, 103}}, "3"},
	{"cluster.single", [][]int32{{102}, {101}}, "1"},
}

func cluster(p *play, c *trio) {
	p.until("three brokers", func() bool {
		a, err := p.request(anyVersion, kmsg.NewPtrMetadataRequest())
		return err == nil && len(a.(*kmsg.MetadataResponse).Brokers) == 3
	})
	for _, t := range placed {
		topic := newTopic(t.name, -1, -1, "retention.ms=-1", "min.insync.replicas="+t.minimum)
		for i, ids := range t.replicas {
			topic.ReplicaAssignment = append(topic.ReplicaAssignment, kmsg.CreateTopicsRequestTopicReplicaAssignment{Partition: int32(i), Replicas: ids})
		}
		p.create("create", false, topic)
	}
	p.seePartitionStates("at first", "isr=[101 102 103] offline=[]")
	for _, t := range placed[:2] {
		p.until("leads "+t.name, func() bool { return p.leadsHere(t.name) })
	}
	record := batchOf([]rec{{key: []byte("k"), value: []byte("v")}}, nil)
	p.produce("all are in sync", "cluster.all", record)
	p.produce("two are enough", "cluster.a", record)
	// A broker does not forward a fetch to the leader, as the lesson "listeners" states.
	p.read("what another leads", "cluster.single", 0)
	p.elect("not needed", "cluster.a", 0, 0)
	p.seeReassignments("none is moving")

	if err := c.stop(102); err != nil {
		p.Error(err)
		return
	}
	p.seePartitionStates("one has stopped", "isr=[101 103] offline=[102]")
	p.placeWithoutOne()
	p.produce("one is missing", "cluster.all", record)
	p.produce("enough are left", "cluster.a", record)
	p.elect("preferred is gone", "cluster.a", 1, 0)
	p.elect("unclean, not needed", "cluster.a", 1, 1)
	p.elect("unclean, nobody is left", "cluster.single", 0, 1)
	p.reassign("to who is gone", "cluster.single", 1, 101, 102)
	p.seeReassignments("waiting for who is gone")
	p.reassign("cancelled", "cluster.single", 1)
	p.reassign("cancelled again", "cluster.single", 1)
	p.reassign("to a broker that is none", "cluster.a", 0, 101, 109)
	p.reassign("to nobody", "cluster.a", 0, []int32{}...)
	p.reassign("to one twice", "cluster.a", 0, 101, 101)
	p.reassign("to fewer, which must not be", "cluster.a", 0, 101)
	p.reassign("unknown partition", "cluster.a", 7, 101)
	p.reassign("unknown topic", "cluster.none", 0, 101)
	p.seeReassignments("none any more")

	if err := c.start(102); err != nil {
		p.Error(err)
		return
	}
	p.seePartitionStates("it is back", "isr=[101 102 103] offline=[]")
	p.produce("all are in sync again", "cluster.all", record)
	p.elect("preferred", "cluster.a", 1, 0)
	p.until("preferred", func() bool { return strings.Contains(p.partitionStates(), "cluster.a-1 leader=102") })
	p.seePartitionStates("preferred leads", "")
	p.reassign("move", "cluster.a", 2, 101, 103)
	p.until("moved", func() bool {
		_, state, _ := strings.Cut(p.partitionStates(), "cluster.a-2 leader=103 ")
		state, _, _ = strings.Cut(state, "; ")
		return strings.Contains(state, "replicas=[101 103]") && p.activeReassignments() == "NONE"
	})
	p.seePartitionStates("moved", "")
	p.reassign("move away from the leader", "cluster.a", 0, 102, 103)
	p.until("moved again", func() bool {
		return strings.Contains(p.partitionStates(), "cluster.a-0 leader=102") && p.activeReassignments() == "NONE"
	})
	p.seePartitionStates("moved again", "")
	for epoch := int32(-1); epoch < 4; epoch++ {
		q := kmsg.NewPtrOffsetForLeaderEpochRequest()
		part := kmsg.NewOffsetForLeaderEpochRequestTopicPartition()
		part.LeaderEpoch, part.CurrentLeaderEpoch = epoch, -1
		q.ReplicaID, q.Topics = -1, []kmsg.OffsetForLeaderEpochRequestTopic{{Topic: "cluster.all", Partitions: []kmsg.OffsetForLeaderEpochRequestTopicPartition{part}}}
		p.do(fmt.Sprint("end of epoch ", epoch), q)
	}
}

// placeWithoutOne creates topics while broker 102 is stopped. Kafka orders the running brokers randomly, so only
// the position of broker 102 in the replica list is compared.
func (p *play) placeWithoutOne() {
	byHand := newTopic("cluster.nowhere", -1, -1)
	byHand.ReplicaAssignment = []kmsg.CreateTopicsRequestTopicReplicaAssignment{{Partition: 0, Replicas: []int32{101}}, {Partition: 1, Replicas: []int32{102}}}
	p.create("create on the stopped broker", false, byHand)
	for factor := int16(2); factor <= 4; factor++ {
		name := fmt.Sprint("cluster.placed", factor)
		p.create("create without one", false, newTopic(name, 3, factor))
		q := kmsg.NewPtrMetadataRequest()
		q.Topics = []kmsg.MetadataRequestTopic{{Topic: &name}}
		var parts []kmsg.MetadataResponseTopicPartition
		p.until(name, func() bool {
			if a, err := p.request(anyVersion, q); err == nil {
				parts = a.(*kmsg.MetadataResponse).Topics[0].Partitions
			}
			return len(parts) == 3 || factor == 4
		})
		for _, part := range parts {
			slices.Sort(part.ISR)
			p.observe(name, fmt.Sprint("102 at index ", slices.Index(part.Replicas, 102), ", isr=", part.ISR))
		}
	}
}

// partitionStates returns the leader, replicas and ISR of every partition of the scenario's topics, as text.
func (p *play) partitionStates() string {
	q := kmsg.NewPtrDescribeTopicPartitionsRequest()
	q.ResponsePartitionLimit = 100
	for _, t := range placed {
		q.Topics = append(q.Topics, kmsg.DescribeTopicPartitionsRequestTopic{Topic: t.name})
	}
	a, err := p.request(anyVersion, q)
	if err != nil {
		return errorText(err)
	}
	var lines []string
	for _, t := range a.(*kmsg.DescribeTopicPartitionsResponse).Topics {
		for _, part := range t.Partitions {
			slices.Sort(part.ISR)
			lines = append(lines, fmt.Sprint(*t.Topic, "-", part.Partition, " leader=", part.LeaderID, " epoch=", part.LeaderEpoch, " replicas=", part.Replicas,
				" isr=", part.ISR, " offline=", part.OfflineReplicas, " eligible=", part.EligibleLeaderReplicas, " last=", part.LastKnownELR, " ", codeName(part.ErrorCode)))
		}
	}
	return joinSorted(lines)
}

// seePartitionStates waits until the partition states stop changing, and records them for the comparison. Four of
// the partitions have three replicas. If want is not empty, it also waits until the state of each of these four
// contains that text.
func (p *play) seePartitionStates(step, want string) {
	last, all := "", 0
	for _, t := range placed {
		all += len(t.replicas)
	}
	p.until(step, func() bool {
		before := last
		last = p.partitionStates()
		return last == before && strings.Count(last, "leader=") == all && (want == "" || strings.Count(last, want) == 4)
	})
	for line := range strings.SplitSeq(last, "; ") {
		name, state, _ := strings.Cut(line, " ")
		p.observe(step+" "+name, state)
	}
	for _, t := range placed {
		q := kmsg.NewPtrMetadataRequest()
		q.Topics = []kmsg.MetadataRequestTopic{{Topic: &t.name}}
		a, err := p.request(anyVersion, q)
		if err != nil || len(a.(*kmsg.MetadataResponse).Topics) != 1 {
			p.observe(step+" metadata "+t.name, errorText(err))
			continue
		}
		for _, part := range a.(*kmsg.MetadataResponse).Topics[0].Partitions {
			slices.Sort(part.ISR)
			p.observe(fmt.Sprint(step, " metadata ", t.name, "-", part.Partition), fmt.Sprint(codeName(part.ErrorCode), " leader=", part.Leader, " epoch=", part.LeaderEpoch,
				" isr=", part.ISR, " offline=", part.OfflineReplicas))
		}
	}
}

// leadsHere reports whether the connected broker already acts as the leader of the topic's partition 0.
func (p *play) leadsHere(topic string) bool {
	q := kmsg.NewPtrListOffsetsRequest()
	part := kmsg.NewListOffsetsRequestTopicPartition()
	part.Timestamp, part.CurrentLeaderEpoch = -1, -1
	q.ReplicaID, q.Topics = -1, []kmsg.ListOffsetsRequestTopic{{Topic: topic, Partitions: []kmsg.ListOffsetsRequestTopicPartition{part}}}
	a, err := p.request(anyVersion, q)
	return err == nil && a.(*kmsg.ListOffsetsResponse).Topics[0].Partitions[0].ErrorCode == 0
}

// elect requests a leader election. kind is 0 for a preferred election and 1 for an unclean election.
func (p *play) elect(step, topic string, partition int32, kind int8) {
	q := kmsg.NewPtrElectLeadersRequest()
	q.ElectionType, q.TimeoutMillis = kind, 10_000
	q.Topics = []kmsg.ElectLeadersRequestTopic{{Topic: topic, Partitions: []int32{partition}}}
	p.do(step, q)
}

// reassign moves a partition to the given replicas. If replicas is nil, it cancels the partition's reassignment.
func (p *play) reassign(step, topic string, partition int32, replicas ...int32) {
	q := kmsg.NewPtrAlterPartitionAssignmentsRequest()
	q.TimeoutMillis, q.AllowReplicationFactorChange = 10_000, !strings.Contains(step, "must not")
	q.Topics = []kmsg.AlterPartitionAssignmentsRequestTopic{{Topic: topic, Partitions: []kmsg.AlterPartitionAssignmentsRequestTopicPartition{{Partition: partition, Replicas: replicas}}}}
	p.do(step, q)
}

// activeReassignments returns the error code of ListPartitionReassignments and the reassignments in progress, as
// text.
func (p *play) activeReassignments() string {
	q := kmsg.NewPtrListPartitionReassignmentsRequest()
	q.TimeoutMillis = 10_000
	r, err := p.request(anyVersion, q)
	if err != nil {
		return errorText(err)
	}
	a := r.(*kmsg.ListPartitionReassignmentsResponse)
	lines := []string{codeName(a.ErrorCode)}
	for _, t := range a.Topics {
		for _, part := range t.Partitions {
			lines = append(lines, fmt.Sprint(t.Topic, "-", part.Partition, " replicas=", part.Replicas, " adding=", part.AddingReplicas, " removing=", part.RemovingReplicas))
		}
	}
	return strings.Join(lines, " ")
}

// seeReassignments records the reassignments in progress for the comparison.
func (p *play) seeReassignments(step string) { p.observe(step, p.activeReassignments()) }
