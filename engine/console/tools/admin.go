package tools

import "partita/engine/kafka/protocol"

// Admin queries a cluster like Java's AdminClient: each request goes to the responsible leader or coordinator, so
// Admin sees only that broker's view. Admin caches topic metadata and coordinators, so create a new Admin for each
// command. Its errors are of type *Error.
type Admin struct {
	cluster Cluster
	// The bootstrap broker. It receives the requests that any broker can answer.
	first        int32
	known        map[string]*protocol.TopicMetadata
	coordinators map[protocol.FindCoordinator]int32
	// If true, no request is allowed to create an internal topic. See findCoordinator.
	createsNone bool
}

// NewAdmin connects to any reachable broker. Errors come from Cluster.Connect.
func NewAdmin(cluster Cluster) (*Admin, error) {
	first, err := cluster.Connect()
	return &Admin{cluster: cluster, first: first, known: map[string]*protocol.TopicMetadata{}, coordinators: map[protocol.FindCoordinator]int32{}}, err
}

// Bootstrap returns the broker that answered first.
func (a *Admin) Bootstrap() int32 { return a.first }

func (a *Admin) request(broker int32, cmd protocol.Command) protocol.Reply {
	calls := []Call{{Broker: broker, Command: cmd}}
	a.cluster.Ask(calls)
	return calls[0].Reply
}

// Brokers returns the live brokers, sorted by id.
func (a *Admin) Brokers() ([]protocol.BrokerMetadata, error) {
	reply := a.request(a.first, &protocol.DescribeCluster{})
	if body, ok := reply.Body.(*protocol.DescribeClusterReply); ok {
		return body.Brokers, nil
	}
	return nil, failure(reply.Code, reply.Reason)
}

// askAll sends a command to every live broker.
func (a *Admin) askAll(cmd protocol.Command) ([]Call, error) {
	brokers, err := a.Brokers()
	calls := make([]Call, len(brokers))
	for i := range brokers {
		calls[i] = Call{Broker: brokers[i].ID, Command: cmd}
	}
	a.cluster.Ask(calls)
	return calls, err
}

// Topics returns the metadata of the named topics, in the given order. If names is nil, it returns all topics,
// sorted by name. A topic that does not exist or is not visible to the client has an error code.
func (a *Admin) Topics(names []string) ([]protocol.TopicMetadata, error) {
	return a.metadata(names, false)
}

func (a *Admin) metadata(names []string, full bool) ([]protocol.TopicMetadata, error) {
	calls := []Call{{Broker: a.first, Command: &protocol.Metadata{All: names == nil, Names: names}, Full: full}}
	a.cluster.Ask(calls)
	body, ok := calls[0].Reply.Body.(*protocol.MetadataReply)
	if !ok {
		return nil, failure(calls[0].Reply.Code, calls[0].Reply.Reason)
	}
	for i := range body.Topics {
		a.known[body.Topics[i].Name] = &body.Topics[i]
	}
	return body.Topics, nil
}

// loadTopics fetches the metadata of the named topics that are not in the cache yet. It sends at most one request.
func (a *Admin) loadTopics(names ...string) error {
	var missing []string
	for _, name := range names {
		if a.known[name] == nil {
			a.known[name] = &protocol.TopicMetadata{Name: name, Code: protocol.UnknownTopicOrPartition}
			missing = append(missing, name)
		}
	}
	if missing == nil {
		return nil
	}
	_, err := a.Topics(missing)
	if err != nil {
		for _, name := range missing {
			a.known[name].Code = Code(err)
		}
	}
	return err
}

// Leader returns the numeric id of a partition's topic and the partition's leader. If the partition has no leader,
// the error has the code LeaderNotAvailable.
func (a *Admin) Leader(at protocol.TopicPartition) (topic protocol.TopicID, leader int32, err error) {
	if err := a.loadTopics(at.Topic); err != nil {
		return 0, -1, err
	}
	switch t := a.known[at.Topic]; {
	case t.Code != protocol.None:
		return 0, -1, failure(t.Code, "")
	case at.Partition < 0 || int(at.Partition) >= len(t.Partitions):
		return 0, -1, failure(protocol.UnknownTopicOrPartition, "")
	case t.Partitions[at.Partition].Leader < 0:
		return 0, -1, failure(protocol.LeaderNotAvailable, "")
	default:
		return t.Topic, t.Partitions[at.Partition].Leader, nil
	}
}

// Offset is the result of ListOffsets for one partition.
type Offset struct {
	// The offset, or -1 if Err is set or all records are older than the timestamp.
	Offset protocol.Offset
	Err    error // why the partition could not be read
}

// Offsets sends ListOffsets to the leader of each partition and returns the results. The timestamp is in Unix
// milliseconds, or protocol.TimestampEarliest or protocol.TimestampLatest (the high watermark).
func (a *Admin) Offsets(parts []protocol.TopicPartition, timestamp int64) []Offset {
	list, names := make([]Offset, len(parts)), make([]string, len(parts))
	for i := range parts {
		names[i] = parts[i].Topic
	}
	for {
		// Ignore the error here. The calls to a.Leader below report it for each partition.
		_ = a.loadTopics(names...)
		var calls []Call
		var index []int
		for i, at := range parts {
			topic, leader, err := a.Leader(at)
			if list[i] = (Offset{-1, err}); err == nil {
				calls, index = append(calls, Call{Broker: leader, Command: &protocol.ListOffsets{Topic: topic, Partition: at.Partition, Timestamp: timestamp}}), append(index, i)
			}
		}
		a.cluster.Ask(calls)
		moved := false
		for n, i := range index {
			reply := &calls[n].Reply
			if list[i].Err = failure(reply.Code, reply.Reason); list[i].Err == nil {
				list[i].Offset = reply.Offset
			}
			switch reply.Code {
			case protocol.NotLeaderOrFollower, protocol.LeaderNotAvailable, protocol.OffsetNotAvailable, protocol.UnknownTopicOrPartition:
				moved = true
			}
		}
		if !moved || !a.cluster.Wait() {
			return list
		}
		clear(a.known)
	}
}

// Settings holds the settings of one topic.
type Settings struct {
	Entries []protocol.DescribedConfig // all settings, including defaults
	Err     error                      // why the settings could not be read
}

// Settings returns the settings of each topic.
func (a *Admin) Settings(topics []string) []Settings {
	calls, list := make([]Call, len(topics)), make([]Settings, len(topics))
	for i, name := range topics {
		calls[i] = Call{Broker: a.first, Command: &protocol.DescribeConfigs{Topic: name}}
	}
	a.cluster.Ask(calls)
	for i := range calls {
		reply := &calls[i].Reply
		if body, ok := reply.Body.(*protocol.DescribeConfigsReply); ok {
			list[i].Entries = body.Entries
		}
		list[i].Err = failure(reply.Code, reply.Reason)
	}
	return list
}
