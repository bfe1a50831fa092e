package room

import (
	"errors"
	"math/rand/v2"

	"partita/engine/protocol"
	"partita/engine/sim"
)

// TabsGroup is the consumer group that a tab joins when it takes a seat, and TabsTopic the
// topic that it reads.
const (
	TabsGroup = "tabs"
	TabsTopic = "orders"

	// TabsPartitions is how many that topic has at first.
	TabsPartitions = 6
)

const (
	// liveLatencyMs is the one-way latency of simulated clients in a live room: enough to see
	// records fly. That between its brokers is brokerLatencyMs.
	liveLatencyMs, brokerLatencyMs = 150, 1
	// warmUp is how long a room's brokers have been at work before it opens, in
	// milliseconds: they hear of topics and elect coordinators.
	warmUp = 2000
)

// liveBroker is what a live room's broker sets apart from Kafka's defaults: a topic
// that says nothing else keeps 8 MiB a partition, so that a producer may run for days in little
// memory (see also engine.Config.Live). A class does not wait 45 s for a session.
var liveBroker = []protocol.ConfigEntry{
	{Name: "log.retention.bytes", Value: "8388608"},
	{Name: "log.segment.bytes", Value: "1048576"},
	{Name: "offsets.topic.segment.bytes", Value: "1048576"},
	{Name: "transaction.state.log.segment.bytes", Value: "1048576"},
	{Name: "share.coordinator.state.topic.segment.bytes", Value: "1048576"},
	// As for tabs (NewSeat): who comes or goes is seen soon.
	{Name: "group.consumer.session.timeout.ms", Value: "10000"},
	{Name: "group.consumer.heartbeat.interval.ms", Value: "500"},
	{Name: "group.share.session.timeout.ms", Value: "10000"},
	{Name: "group.share.heartbeat.interval.ms", Value: "500"},
}

// liveID returns the sim.Config.LiveID of a room with a seed and a start time. It is never 0.
func liveID(seed uint64, start protocol.Time) uint32 {
	return max(1, uint32(rand.NewPCG(seed, uint64(start)).Uint64()))
}

// NewLive makes a live room as it is at first, on a server and in the tabs of a browser: with
// the topic and the group of the tabs. config.Script runs after the topic is there, and
// config.Broker comes on top of what live rooms set.
func NewLive(config Config) (*Room, error) { return newLive(config, nil) }

// newLive is NewLive for a room that somebody may prepare, who then makes the topic.
func newLive(config Config, prepare func(r *Room, now protocol.Time) error) (*Room, error) {
	now := config.Start
	config.Live, config.Start = true, now-warmUp
	config.LatencyMs, config.Cluster.LatencyMs = liveLatencyMs, brokerLatencyMs
	config.Broker = append(liveBroker[:len(liveBroker):len(liveBroker)], config.Broker...)
	if prepare == nil {
		config.Script = tabsTopic(&config) + config.Script
	}
	r, err := New(config)
	if err == nil && prepare != nil {
		err = prepare(r, now-warmUp/2) // the brokers are there by then
	}
	if err != nil {
		return nil, err
	}
	return r, r.openGroup(now)
}

// tabsTopic is the line that makes the topic of the tabs.
func tabsTopic(config *Config) string {
	replicas := min(3, max(1, config.Cluster.Brokers))
	return "topic create " + TabsTopic + " partitions=" + itoa(TabsPartitions) + " replication=" + itoa(int32(replicas)) + "\n"
}

// openGroup makes the tabs' group, so that it is there to see before anybody joins: as in
// Kafka, a group without members is one that has committed offsets.
func (r *Room) openGroup(now protocol.Time) error {
	r.submit(0, sim.AdminSession, 0, &protocol.FindCoordinator{Key: TabsGroup}) // the brokers make its topic
	r.Advance(now, 0)
	topic, _ := r.world.Engine().Topic(TabsTopic)
	if _, there := r.world.Engine().Group(TabsGroup); there || topic.Partitions == 0 {
		return nil // somebody has prepared it otherwise
	}
	commit := &protocol.OffsetCommit{Group: TabsGroup, Generation: -1}
	for p := range protocol.Partition(topic.Partitions) {
		commit.Offsets = append(commit.Offsets, protocol.CommitOffset{Topic: TabsTopic, Partition: p, LeaderEpoch: -1})
	}
	r.submit(0, sim.AdminSession, 0, commit)
	if _, there := r.world.Engine().Group(TabsGroup); !there {
		return errors.New("group " + TabsGroup + " could not be made")
	}
	return nil
}
