package apps

import (
	"encoding/hex"
	"slices"
	"strconv"

	"partita/engine/base/texts"
	"partita/engine/kafka/assignor"
	"partita/engine/kafka/protocol"
	"partita/engine/kafka/wire"
)

// This file decodes the bytes that the members of Kafka Streams and Kafka Connect exchange through their group. Each
// decoder reads only the first fields, which newer versions have always kept. It refuses more than maxTasks
// tasks or partitions, and names longer than texts.MaxNameBytes.

// streamsSubscription holds the needed fields of Kafka Streams' SubscriptionInfo.
type streamsSubscription struct {
	topics   []string
	process  string // the process id, as 32 hexadecimal digits
	endpoint string // application.server; may be empty
}

// decodeStreamsSubscription decodes the JoinGroup metadata of a stream thread (SubscriptionInfoData.json).
func decodeStreamsSubscription(b []byte) (s streamsSubscription, ok bool) {
	outer, err := assignor.ParseSubscription(b)
	r := wire.Reader{Rest: outer.UserData}
	version := r.Int32()
	if version >= 3 {
		r.Int32() // the latest supported version
	}
	s.topics, s.process = outer.Topics, hex.EncodeToString(r.Next(16))
	if version <= 6 {
		r.Next(8 * r.Count(8)) // the previous active tasks
		r.Next(8 * r.Count(8)) // the previous standby tasks
	}
	if version >= 2 {
		s.endpoint = string(r.Bytes())
	}
	return s, err == nil && !r.Bad && version >= 1
}

// streamsAssignment holds the needed fields of Kafka Streams' AssignmentInfo.
type streamsAssignment struct {
	active, standby []Task
	inputs          []taskInput
}

// taskInput says that a task reads a partition of a topic.
type taskInput struct {
	task  Task
	topic string
}

// decodeStreamsAssignment decodes the SyncGroup assignment of a stream thread. AssignmentInfo lists one active task
// for each assigned partition, in the order of topics and partitions (StreamsPartitionAssignor.onAssignment).
func decodeStreamsAssignment(b []byte) (a streamsAssignment, ok bool) {
	outer, err := assignor.ParseAssignment(b)
	partitions, fits := flattenPartitions(outer.Partitions)
	r := wire.Reader{Rest: outer.UserData}
	version := r.Int32()
	if version >= 3 {
		r.Int32() // the version that all members support
	}
	if r.Count(8) != len(partitions) || err != nil || !fits || version < 1 {
		return a, false
	}
	for _, at := range partitions {
		task := readTaskID(&r, version)
		a.active, a.inputs = append(a.active, task), append(a.inputs, taskInput{task, at.Topic})
	}
	for n := readCount(&r, 12, maxTasks); n > 0 && !r.Bad; n-- {
		task := readTaskID(&r, version)
		a.standby = append(a.standby, task)
		for n := readCount(&r, 6, maxTasks-len(a.inputs)); n > 0 && !r.Bad; n-- {
			a.inputs = append(a.inputs, taskInput{task, r.Text()})
			r.Int32() // the partition, which equals the task's number
		}
	}
	a.active, a.standby = sortTasks(a.active), sortTasks(a.standby)
	return a, !r.Bad
}

// readTaskID reads a task id (ConsumerProtocolUtils). Since version 10 the id ends with the name of a named
// topology, in UTF-16. Such a name becomes a prefix of the sub-topology's id, as in Kafka's TaskId.toString.
func readTaskID(r *wire.Reader, version int32) Task {
	subtopology, partition := r.Int32(), r.Int32()
	r.Bad = r.Bad || subtopology < 0 || partition < 0
	var name []rune
	if version >= 10 {
		for n := readCount(r, 2, texts.MaxNameBytes); n > 0; n-- {
			name = append(name, rune(uint16(r.Int16())))
		}
	}
	if name != nil {
		name = append(name, '_', '_')
	}
	return Task{string(name) + strconv.Itoa(int(subtopology)), partition}
}

// readCount reads the length of an array whose elements have at least size bytes. A length above most is malformed.
func readCount(r *wire.Reader, size, maximum int) int {
	if n := r.Count(size); n <= maximum {
		return n
	}
	r.Bad = true
	return 0
}

// flattenPartitions returns the partitions of an assignment, sorted by topic and number. It reports whether the
// assignment is within the limits.
func flattenPartitions(topics []assignor.TopicPartitions) (list []protocol.TopicPartition, fits bool) {
	for _, t := range topics {
		if len(list)+len(t.Partitions) > maxTasks || len(t.Topic) > texts.MaxNameBytes {
			return nil, false
		}
		for _, p := range t.Partitions {
			list = append(list, protocol.TopicPartition{Topic: t.Topic, Partition: protocol.Partition(p)})
		}
	}
	protocol.SortPartitions(list)
	return list, true
}

// connectorItself is the Task.Index of the connector, which a worker runs beside the connector's tasks
// (ConnectProtocol.CONNECTOR_TASK).
const connectorItself = -1

// workerState is the work that a worker of Kafka Connect runs after a rebalance.
type workerState struct {
	url   string // the address of the worker's REST API
	tasks []Task
	// delayMs is how long the group leader still waits for a lost worker (scheduled.rebalance.max.delay.ms). It
	// counts from the rebalance.
	delayMs int64
}

// decodeWorker decodes the subscription and the assignment of a worker. Since version 1, an assignment lists only
// the changes (KIP-415), and the subscription lists the work that the worker ran before.
func decodeWorker(subscription, assignment []byte) (w workerState, ok bool) {
	r := wire.Reader{Rest: subscription}
	version := r.Int16()
	w.url = r.Text()
	r.Int64() // the offset in the config topic
	var before connectAssignment
	if version >= 1 && len(r.Rest) > 0 {
		if b := r.Bytes(); len(b) > 0 {
			before, _ = decodeConnectAssignment(b)
		}
	}
	change, ok := decodeConnectAssignment(assignment)
	revoked := map[Task]bool{}
	for _, task := range change.revoked {
		revoked[task] = true
	}
	kept := slices.DeleteFunc(before.assigned, func(task Task) bool { return revoked[task] })
	w.tasks, w.delayMs = sortTasks(append(kept, change.assigned...)), change.delayMs
	return w, ok && !r.Bad
}

type connectAssignment struct {
	assigned, revoked []Task
	delayMs           int64
}

// decodeConnectAssignment decodes an assignment of ConnectProtocol or IncrementalCooperativeConnectProtocol.
func decodeConnectAssignment(b []byte) (a connectAssignment, ok bool) {
	r := wire.Reader{Rest: b}
	version := r.Int16()
	r.Int16() // the error code
	r.Text()  // the leader's member id
	r.Text()  // the leader's URL
	r.Int64() // the offset in the config topic
	a.assigned = readConnectTasks(&r)
	if version >= 1 {
		a.revoked = readConnectTasks(&r)
		a.delayMs = int64(max(0, r.Int32()))
	}
	if r.Bad || version < 0 {
		return connectAssignment{}, false
	}
	return a, true
}

func readConnectTasks(r *wire.Reader) (list []Task) {
	for n := r.Count(6); n > 0 && !r.Bad; n-- {
		connector := r.Text()
		r.Bad = r.Bad || len(connector) > texts.MaxNameBytes
		for n := readCount(r, 4, maxTasks-len(list)); n > 0; n-- {
			list = append(list, Task{connector, max(connectorItself, r.Int32())})
		}
	}
	return list
}
