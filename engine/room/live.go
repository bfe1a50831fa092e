package room

import (
	"errors"
	"math/rand/v2"

	"partita/engine/kafka/protocol"
)

// TabsGroup is the consumer group that a browser tab joins when it becomes a consumer. TabsTopic is the topic that
// the tab reads.
const (
	TabsGroup = "billing"
	TabsTopic = "orders"

	// TabsPartitions is the initial number of partitions of TabsTopic.
	TabsPartitions = 6
)

const (
	// One-way latencies in a live room. liveLatencyMs applies to simulated clients, and is long enough to see
	// records move on the stage. brokerLatencyMs applies between brokers.
	liveLatencyMs, brokerLatencyMs = 150, 1
	// warmUp is how long the brokers run before a room opens, in milliseconds. They need this time to receive
	// topic metadata and to elect coordinators.
	warmUp = 2000
)

// liveBroker holds the broker settings of a live room that differ from Kafka's defaults. By default a partition
// retains 8 MiB, so that a producer can run for days in little memory (see also cluster.Config.Live). Session
// timeouts are short, so that a class does not have to wait 45 s.
var liveBroker = []protocol.ConfigEntry{
	{Name: "log.retention.bytes", Value: "8388608"},
	{Name: "log.segment.bytes", Value: "1048576"},
	{Name: "offsets.topic.segment.bytes", Value: "1048576"},
	{Name: "transaction.state.log.segment.bytes", Value: "1048576"},
	{Name: "share.coordinator.state.topic.segment.bytes", Value: "1048576"},
	// Short timeouts, as in NewSeat, so that users soon see a member join or leave.
	{Name: "group.consumer.session.timeout.ms", Value: "10000"},
	{Name: "group.consumer.heartbeat.interval.ms", Value: "500"},
	{Name: "group.share.session.timeout.ms", Value: "10000"},
	{Name: "group.share.heartbeat.interval.ms", Value: "500"},
}

// bareBroker replaces liveBroker in a room with Config.Bare. The server.properties that comes with Kafka has the same
// setting, so that the first consumer of a test does not wait 3 s.
var bareBroker = []protocol.ConfigEntry{{Name: "group.initial.rebalance.delay.ms", Value: "0"}}

// LiveSettings returns all startup settings of the brokers in a live room with the given Config.Bare and
// Config.Broker.
func LiveSettings(bare bool, own []protocol.ConfigEntry) []protocol.ConfigEntry {
	defaults := liveBroker
	if bare {
		defaults = bareBroker
	}
	return append(defaults[:len(defaults):len(defaults)], own...)
}

// liveID returns the sim.Config.LiveID of a room with a seed and a start time. It is never 0.
func liveID(seed uint64, start protocol.Time) uint32 {
	return max(1, uint32(rand.NewPCG(seed, uint64(start)).Uint64()))
}

// NewLive creates a live room with TabsTopic and TabsGroup. Both the server and the browser use it. config.Script
// runs after the topic is created, and config.Broker overrides the settings in liveBroker.
func NewLive(config Config) (*Room, error) {
	r, err := newLive(config, nil)
	if err == nil && !config.Bare {
		topic, _ := r.world.Engine().Topic(TabsTopic)
		r.placeholder = topic.ID
	}
	return r, err
}

// newLive implements NewLive. If prepare is not nil, newLive calls it during the warm-up, and prepare must create
// TabsTopic.
func newLive(config Config, prepare func(r *Room, now protocol.Time) error) (*Room, error) {
	now := config.Start
	config.Live, config.Start = true, now-warmUp
	config.latencyMs, config.Cluster.LatencyMs = liveLatencyMs, brokerLatencyMs
	config.Broker = LiveSettings(config.Bare, config.Broker)
	if prepare == nil && !config.Bare {
		config.Script = tabsTopic(&config) + "\n" + config.Script
	}
	r, err := New(config)
	if err == nil && prepare != nil {
		err = prepare(r, now-warmUp/2) // The brokers are up by this time.
	}
	if err != nil {
		return nil, err
	}
	if config.Bare {
		r.Advance(now, 0)
		return r, nil
	}
	return r, r.openGroup(now)
}

// tabsTopic returns the script line that creates TabsTopic.
func tabsTopic(config *Config) string {
	replicas := min(3, max(1, config.Cluster.Brokers))
	return "topic create " + TabsTopic + " partitions=" + itoa(TabsPartitions) + " replication=" + itoa(int32(replicas))
}

// openGroup creates TabsGroup, so that the group is visible before the first tab joins. It commits offsets
// because, as in Kafka, a group without members exists only if it has committed offsets.
func (r *Room) openGroup(now protocol.Time) error {
	r.submit(0, protocol.AdminSession, 0, &protocol.FindCoordinator{Key: TabsGroup}) // creates __consumer_offsets
	r.Advance(now, 0)
	if !r.world.Engine().CanHaveGroups() {
		return nil // The room opens, and its diagnosis names the setting.
	}
	topic, _ := r.world.Engine().Topic(r.order.topics[0])
	if _, there := r.world.Engine().Group(TabsGroup); there || topic.Partitions == 0 {
		return nil // The room's script has created the group or deleted the topic.
	}
	commit := &protocol.OffsetCommit{Group: TabsGroup, Generation: -1}
	for p := range protocol.Partition(topic.Partitions) {
		commit.Offsets = append(commit.Offsets, protocol.CommitOffset{Topic: topic.Name, Partition: p, LeaderEpoch: -1})
	}
	r.submit(0, protocol.AdminSession, 0, commit)
	if _, there := r.world.Engine().Group(TabsGroup); !there {
		return errors.New("group " + TabsGroup + " could not be created")
	}
	return nil
}
