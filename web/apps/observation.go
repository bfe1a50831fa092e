package apps

import (
	"slices"
	"strings"

	"partita/engine/explain/diagnosis"
	"partita/engine/kafka/protocol"
)

// Limits on one observation. An observer leaves out the groups beyond a limit.
const (
	maxGroups      = 128
	maxMembers     = 512       // members of all groups together
	maxCommits     = 8192      // committed offsets, and assigned partitions, of all groups together
	maxMemberBytes = 2 << 20   // subscriptions and assignments of all members together
	maxWrites      = 8192      // entries of Cluster.Writes
	maxTasks       = 2048      // tasks of one application, standbys included
	maxApps        = 24        // applications in one cluster
	maxParts       = 24        // sub-topologies or connectors of one application
	maxTopics      = 64        // topics of one application
	unknown        = int64(-1) // an offset, a time or a rate that is not known
)

// Cluster is one observation of a cluster.
type Cluster struct {
	At int64 // Unix ms
	// Watched is true for a real cluster. Its producers, heartbeats and session timeouts are not visible.
	Watched bool
	Topics  map[string][]Log // the partitions of every topic
	Groups  []Group          // the groups that may belong to an application; see Tracker.Select
	// Writes lists the records that were appended since the previous observation. Counted is true if the list is
	// complete. Otherwise rates are derived from offsets, which include transaction markers.
	Writes  []Write
	Counted bool
	Causes  []diagnosis.Cause `json:"-"` // the diagnosis of the whole cluster
}

// Log holds the log start offset, the last stable offset and the high watermark of a partition. An offset that
// was not read is -1.
type Log struct{ Start, Stable, End int64 }

// Write counts the records that one client appended to a topic.
type Write struct {
	Client, Topic string
	Partition     int32
	Records       int64
}

// Group is one group with its members.
type Group struct {
	Name         string
	ProtocolType string // "consumer", "connect" or "streams"
	Protocol     string // the assignor of a classic group; may be empty during a rebalance
	Stable       bool   // every member has its final assignment
	Members      []Member
	Commits      []Commit
	Topology     []Subtopology // set only with group.protocol=streams (KIP-1071)
}

// Commit is a committed offset.
type Commit struct {
	protocol.TopicPartition
	Offset int64
}

// Member is one member of a group.
type Member struct {
	ID, Client, Host string
	Partitions       []protocol.TopicPartition // the assigned partitions; if nil, they are decoded from Assignment
	// The bytes of JoinGroup and SyncGroup. They are set only in a classic group.
	Subscription, Assignment []byte

	// The following fields are set only in a streams group.
	Process, Endpoint string
	Active, Standby   []Task

	// The following fields are 0 in a real cluster.
	SessionMs int64 // session.timeout.ms
	Expires   int64 // when the session times out, in Unix ms
	// SilentSince is the time since which the member has missed its heartbeats or has had no connection, in Unix
	// ms. It is 0 for a member that is alive.
	SilentSince int64
}

// Task is a task of Kafka Streams or Kafka Connect.
type Task struct {
	Part  string // the id of the sub-topology, or the name of the connector
	Index int32  // the partition number, or the number of the connector's task
}

// Names that the clients of Apache Kafka use.
const (
	streamsAssignor = "stream"   // StreamsPartitionAssignor.name
	streamsType     = "streams"  // the protocol type of KIP-1071
	connectType     = "connect"  // WorkerCoordinator.protocolType
	sinkGroupPrefix = "connect-" // SinkUtils.consumerGroupId
)

// isStreams reports whether the group is known to belong to Kafka Streams.
func (g *Group) isStreams() bool {
	return g.ProtocolType == streamsType || g.Protocol == streamsAssignor
}

// mayBelong reports whether the name or the protocols of a group link it to an application. A group with retry topics
// has no such sign until the tracker follows it.
func (t *Tracker) mayBelong(g *Group) bool {
	return g.isStreams() || g.ProtocolType == connectType || strings.HasPrefix(g.Name, sinkGroupPrefix) || t.groups[g.Name]
}

// Select returns the groups that an observation needs, up to the limits of an observation. It is for an observer that
// has already read all groups.
func (t *Tracker) Select(groups []Group, topics map[string][]Log) (list []Group) {
	retried := map[string]bool{}
	for topic := range topics {
		if parent := retryParent(topic); parent != "" {
			retried[topic], retried[parent] = true, true
		}
	}
	members, commits, bytes := 0, 0, 0
	for _, g := range groups {
		isRetrier, size := slices.ContainsFunc(g.Commits, func(c Commit) bool { return retried[c.Topic] }), 0
		for i := range g.Members {
			m := &g.Members[i]
			isRetrier = isRetrier || slices.ContainsFunc(m.Partitions, func(at protocol.TopicPartition) bool { return retried[at.Topic] })
			size += len(m.Subscription) + len(m.Assignment)
		}
		fits := len(list) < maxGroups && members+len(g.Members) <= maxMembers && commits+len(g.Commits) <= maxCommits && bytes+size <= maxMemberBytes
		if fits && (isRetrier || t.mayBelong(&g)) {
			list, members, commits, bytes = append(list, g), members+len(g.Members), commits+len(g.Commits), bytes+size
		}
	}
	return list
}

// group returns the named group, or nil.
func (c *Cluster) group(name string) *Group {
	for i := range c.Groups {
		if c.Groups[i].Name == name {
			return &c.Groups[i]
		}
	}
	return nil
}

// size returns the number of offsets in the log, or -1 if that number is not known. Compaction and transaction
// markers make the number of records smaller.
func (l Log) size() int64 {
	if l.End < 0 {
		return unknown
	}
	return l.End - min(max(0, l.Start), l.End)
}
