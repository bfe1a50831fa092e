package tools

import "partita/engine/protocol"

// Admin learns about a cluster as Java's AdminClient does: it asks each broker for what that broker is in
// charge of, so it never knows more than those brokers. It keeps what it has learnt of topics and
// coordinators, so it serves one command. Its errors are of type *Error.
type Admin struct {
	cluster      Cluster
	first        int32 // the broker that is asked what any broker knows
	known        map[string]*protocol.TopicMetadata
	coordinators map[protocol.FindCoordinator]int32
	createsNone  bool // no request may create an internal topic: see findCoordinator
}

// NewAdmin connects to a broker that answers. The error is that of Cluster.Connect.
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

// Brokers returns the brokers that are alive, by id.
func (a *Admin) Brokers() ([]protocol.BrokerMetadata, error) {
	reply := a.request(a.first, &protocol.DescribeCluster{})
	if body, ok := reply.Body.(*protocol.DescribeClusterReply); ok {
		return body.Brokers, nil
	}
	return nil, failure(reply.Code, reply.Reason)
}

// askAll sends a command to every broker that is alive.
func (a *Admin) askAll(cmd protocol.Command) ([]Call, error) {
	brokers, err := a.Brokers()
	calls := make([]Call, len(brokers))
	for i := range brokers {
		calls[i] = Call{Broker: brokers[i].ID, Command: cmd}
	}
	a.cluster.Ask(calls)
	return calls, err
}

// Topics describes the topics with some names, in that order. For nil it describes all topics, by name.
// A topic that does not exist or cannot be seen has a code.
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

// learn asks in one request about those topics that are not known yet.
func (a *Admin) learn(names ...string) error {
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

// Leader returns the number of a partition's topic and the partition's leader. The code of the error is
// LeaderNotAvailable for a partition without a leader.
func (a *Admin) Leader(at protocol.TopicPartition) (topic protocol.TopicID, leader int32, err error) {
	if err := a.learn(at.Topic); err != nil {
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

// Offset is a place in the log of one partition.
type Offset struct {
	Offset protocol.Offset // -1 with Err, and where no record is as late as the timestamp
	Err    error           // why the partition could not be read
}

// Offsets returns for each partition what its leader answers to ListOffsets. The timestamp is in Unix
// milliseconds, or protocol.TimestampEarliest or protocol.TimestampLatest (the high watermark).
func (a *Admin) Offsets(parts []protocol.TopicPartition, timestamp int64) []Offset {
	list, names := make([]Offset, len(parts)), make([]string, len(parts))
	for i := range parts {
		names[i] = parts[i].Topic
	}
	for {
		_ = a.learn(names...) // Leader returns the code for each partition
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

// Settings are the settings of one topic.
type Settings struct {
	Entries []protocol.DescribedConfig // all settings, also those with their default
	Err     error                      // why they could not be read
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
