package cluster

import "partita/engine/kafka/protocol"

// mixerKinds lists a generator for each kind of command. Commands that many others depend on are listed several
// times, so that they are chosen more often.
var mixerKinds = []struct {
	name string
	draw func(m *mixer) protocol.Command
}{
	{"Produce", (*mixer).produce},
	{"Produce", (*mixer).produce},
	{"Produce", (*mixer).produce},
	{"JoinGroup", (*mixer).join},
	{"JoinGroup", (*mixer).join},
	{"SyncGroup", (*mixer).sync},
	{"SyncGroup", (*mixer).sync},
	{"ConsumerGroupHeartbeat", (*mixer).consumerBeat},
	{"ConsumerGroupHeartbeat", (*mixer).consumerBeat},
	{"ShareGroupHeartbeat", (*mixer).shareBeat},
	{"CreateTopic", func(m *mixer) protocol.Command {
		c := &protocol.CreateTopic{Name: m.pick("orders", "other"), Partitions: int32(m.byte()%3 + 1), ReplicationFactor: int16(m.byte()%4 - 1)}
		if m.byte()%4 == 0 {
			c.Replicas, c.Partitions, c.ReplicationFactor = [][]int32{m.replicas()}, -1, -1
		}
		c.Config = []protocol.ConfigEntry{{Name: "internal.segment.bytes", Value: "300"}, {Name: "min.insync.replicas", Value: m.pick("1", "2")}}
		return c
	}},
	{"DeleteTopic", func(m *mixer) protocol.Command {
		return &protocol.DeleteTopic{Name: m.pick("other", "other", "orders")}
	}},
	{"CreatePartitions", func(m *mixer) protocol.Command {
		return &protocol.CreatePartitions{Name: m.topic(), Count: int32(m.byte() % 5)}
	}},
	{"AlterConfig", func(m *mixer) protocol.Command {
		entry := []protocol.ConfigEntry{{Name: "retention.ms", Value: "9000"}, {Name: "retention.bytes", Value: "900"}, {Name: "cleanup.policy", Value: "compact"},
			{Name: "cleanup.policy", Unset: true}, {Name: "unclean.leader.election.enable", Value: "true"}, {Name: "message.timestamp.type", Value: "LogAppendTime"},
			{Name: "min.insync.replicas", Value: "2"}, {Name: "nonsense", Value: "1"}}[m.byte()%8]
		return &protocol.AlterConfig{Topic: m.topic(), Entries: []protocol.ConfigEntry{entry, {Name: "delete.retention.ms", Value: "5000"}}}
	}},
	{"DescribeConfigs", func(m *mixer) protocol.Command { return &protocol.DescribeConfigs{Topic: m.topic()} }},
	{"Metadata", func(m *mixer) protocol.Command {
		return &protocol.Metadata{All: m.byte()%2 == 0, Names: []string{m.topic()}, Create: m.byte()%4 == 0}
	}},
	{"Fetch", func(m *mixer) protocol.Command {
		b := m.byte()
		part := protocol.FetchPart{Topic: m.id(m.topic()), Partition: protocol.Partition(b % 2), Offset: protocol.Offset(b % 20), MaxBytes: int32(m.byte() * 10), CheckEpoch: b%3 == 0, LeaderEpoch: int32(b % 4)}
		return &protocol.Fetch{Parts: []protocol.FetchPart{part}, MinBytes: int32(m.byte()), MaxBytes: int32(m.byte() * 20), MaxWaitMs: int32(m.byte() * 10), Committed: b%2 == 0, Rack: m.pick("", "a", "b")}
	}},
	{"ListOffsets", func(m *mixer) protocol.Command {
		c := &protocol.ListOffsets{Topic: m.id(m.topic()), Partition: protocol.Partition(m.byte() % 2), Timestamp: int64(m.byte()%8 - 3)}
		b := m.byte()
		c.Committed, c.As = b%2 == 0, protocol.Asker(b/2%3)
		return c
	}},
	{"Heartbeat", func(m *mixer) protocol.Command {
		c := &protocol.Heartbeat{Group: m.pick("g", "h", "k")}
		c.Member, c.Instance, c.Generation = m.member(c.Group)
		return c
	}},
	{"LeaveGroup", func(m *mixer) protocol.Command {
		c := &protocol.LeaveGroup{Group: m.pick("g", "h", "k")}
		one := protocol.LeavingMember{}
		one.Member, one.Instance, _ = m.member(c.Group)
		c.Members = []protocol.LeavingMember{one}
		return c
	}},
	{"OffsetCommit", func(m *mixer) protocol.Command {
		c := &protocol.OffsetCommit{Group: m.pick("g", "h", "k", "alone"), Generation: -1, Offsets: m.offsets()}
		c.Member, c.Instance, c.Generation = m.member(c.Group)
		return c
	}},
	{"OffsetFetch", func(m *mixer) protocol.Command {
		return &protocol.OffsetFetch{Group: m.pick("g", "h", "k"), All: m.byte()%2 == 0, Partitions: []protocol.TopicPartition{m.tp()}, RequireStable: m.byte()%2 == 0}
	}},
	{"DescribeGroups", func(m *mixer) protocol.Command {
		return &protocol.DescribeGroups{Groups: []string{"g", m.pick("h", "none")}}
	}},
	{"ListGroups", func(m *mixer) protocol.Command {
		return &protocol.ListGroups{Types: [][]string{nil, {"Share"}}[m.byte()%2]}
	}},
	{"DeleteGroups", func(m *mixer) protocol.Command {
		return &protocol.DeleteGroups{Groups: []string{m.pick("g", "h", "k", "s", "alone")}}
	}},
	{"Disconnect", func(m *mixer) protocol.Command { return &protocol.Disconnect{} }},
	{"FindCoordinator", func(m *mixer) protocol.Command {
		return &protocol.FindCoordinator{Key: m.pick("g", "h", "ta"), Transactional: m.byte()%2 == 0}
	}},
	{"InitProducerID", func(m *mixer) protocol.Command {
		c := &protocol.InitProducerID{TimeoutMs: int32(m.byte()*200 + 1), ProducerID: -1, Epoch: -1}
		if b := m.byte(); b%4 > 0 {
			name, x := m.producer()
			c.TransactionalID, c.Transactional = name, true
			if b%4 == 1 {
				c.ProducerID, c.Epoch = x.producer, x.epoch
			}
		}
		return c
	}},
	{"AddPartitionsToTxn", func(m *mixer) protocol.Command {
		name, x := m.producer()
		return &protocol.AddPartitionsToTxn{TransactionalID: name, ProducerID: x.producer, Epoch: x.epoch, Partitions: []protocol.TopicPartition{m.tp()}, VerifyOnly: m.byte() > 200}
	}},
	{"AddOffsetsToTxn", func(m *mixer) protocol.Command {
		name, x := m.producer()
		return &protocol.AddOffsetsToTxn{TransactionalID: name, ProducerID: x.producer, Epoch: x.epoch, Group: m.pick("g", "alone")}
	}},
	{"EndTxn", func(m *mixer) protocol.Command {
		name, x := m.producer()
		return &protocol.EndTxn{TransactionalID: name, ProducerID: x.producer, Epoch: x.epoch, Commit: m.byte()%3 > 0, Version: int16(m.byte() % 2 * 3)}
	}},
	{"TxnOffsetCommit", func(m *mixer) protocol.Command {
		name, x := m.producer()
		return &protocol.TxnOffsetCommit{TransactionalID: name, ProducerID: x.producer, Epoch: x.epoch, Group: m.pick("g", "alone"), Generation: -1, Offsets: m.offsets()}
	}},
	{"DescribeProducers", func(m *mixer) protocol.Command {
		return &protocol.DescribeProducers{Topic: m.id(m.topic()), Partition: protocol.Partition(m.byte() % 2)}
	}},
	{"DescribeTransactions", func(m *mixer) protocol.Command {
		return &protocol.DescribeTransactions{TransactionalIDs: []string{m.pick("ta", "none")}}
	}},
	{"ListTransactions", func(m *mixer) protocol.Command { return &protocol.ListTransactions{OlderThanMs: int64(m.byte())} }},
	{"ConsumerGroupDescribe", func(m *mixer) protocol.Command {
		return &protocol.ConsumerGroupDescribe{Groups: []string{m.pick("k", "g")}}
	}},
	{"AlterGroupConfig", func(m *mixer) protocol.Command {
		entry := []protocol.ConfigEntry{{Name: "share.auto.offset.reset", Value: "earliest"}, {Name: "share.isolation.level", Value: "read_committed"},
			{Name: "consumer.session.timeout.ms", Value: "50000"}, {Name: "share.isolation.level", Unset: true}, {Name: "nonsense"},
			{Name: "share.delivery.count.limit", Value: "2"}, {Name: "share.delivery.count.limit", Value: "10"},
			{Name: "errors.deadletterqueue.topic.name", Value: m.tp().Topic}, {Name: "errors.deadletterqueue.topic.name", Value: "dlq.s"}}[m.byte()%9]
		return &protocol.AlterGroupConfig{Group: m.pick("s", "k"), Entries: []protocol.ConfigEntry{entry}}
	}},
	{"DescribeGroupConfig", func(m *mixer) protocol.Command { return &protocol.DescribeGroupConfig{Group: "s"} }},
	{"ShareFetch", func(m *mixer) protocol.Command {
		c := &protocol.ShareFetch{Group: "s", MaxWaitMs: int32(m.byte() * 10), MinBytes: int32(m.byte()), MaxBytes: 1000, MaxRecords: int32(m.byte() % 8)}
		c.Member, c.SessionEpoch = m.shareSession(true)
		c.Parts = []protocol.SharePart{m.sharePart(c.SessionEpoch != 0)}
		return c
	}},
	{"ShareAcknowledge", func(m *mixer) protocol.Command {
		c := &protocol.ShareAcknowledge{Group: "s"}
		c.Member, c.SessionEpoch = m.shareSession(false)
		c.Parts = []protocol.SharePart{m.sharePart(true)}
		return c
	}},
	{"AlterShareOffsets", func(m *mixer) protocol.Command {
		tp := m.tp()
		return &protocol.AlterShareOffsets{Group: m.pick("s", "g", "s2"), Offsets: []protocol.CommitOffset{{Topic: tp.Topic, Partition: tp.Partition, Offset: protocol.Offset(m.byte()%30) - 1}}}
	}},
	{"DeleteShareOffsets", func(m *mixer) protocol.Command {
		return &protocol.DeleteShareOffsets{Group: m.pick("s", "g"), Topics: []string{m.tp().Topic}}
	}},
	{"DescribeShareOffsets", func(m *mixer) protocol.Command { return &protocol.DescribeShareOffsets{Group: m.pick("s", "g")} }},
	{"ShareGroupDescribe", func(m *mixer) protocol.Command { return &protocol.ShareGroupDescribe{Groups: []string{"s"}} }},
	{"ElectLeaders", func(m *mixer) protocol.Command {
		return &protocol.ElectLeaders{Unclean: m.byte() > 200, Partitions: [][]protocol.TopicPartition{nil, {m.tp()}}[m.byte()%2]}
	}},
	{"AlterReassignments", func(m *mixer) protocol.Command {
		r := protocol.Reassignment{Topic: m.topic(), Partition: protocol.Partition(m.byte() % 2), Replicas: m.replicas()}
		if m.byte()%5 == 0 {
			r.Replicas = nil
		}
		return &protocol.AlterReassignments{Partitions: []protocol.Reassignment{r}}
	}},
	{"ListReassignments", func(m *mixer) protocol.Command { return &protocol.ListReassignments{} }},
	{"OffsetForLeaderEpoch", func(m *mixer) protocol.Command {
		return &protocol.OffsetForLeaderEpoch{Topic: m.id(m.topic()), Partition: protocol.Partition(m.byte() % 2), Epoch: int32(m.byte() % 4)}
	}},
	{"DescribeCluster", func(m *mixer) protocol.Command {
		if m.tok%2 == 1 {
			return &protocol.DescribeLogDirs{}
		}
		return &protocol.DescribeCluster{}
	}},
	{"AlterBrokerConfig", func(m *mixer) protocol.Command {
		c := &protocol.AlterBrokerConfig{Static: true}
		entry := []protocol.ConfigEntry{{Name: "log.retention.ms", Value: "50000"}, {Name: "log.retention.ms", Unset: true}, {Name: "min.insync.replicas", Value: "2"},
			{Name: "log.segment.bytes", Value: "1048576"}, {Name: "authorizer.class.name", Value: "StandardAuthorizer"}, {Name: "super.users", Value: "User:a;User:b"},
			{Name: "authorizer.class.name", Value: ""}, {Name: "offsets.retention.minutes", Value: "1"}}[m.byte()%8]
		if m.byte()%2 == 0 {
			c.Static, entry = false, []protocol.ConfigEntry{{Name: "log.retention.ms", Value: "60000"}, {Name: "log.retention.ms", Unset: true},
				{Name: "min.insync.replicas", Value: "1"}, {Name: "log.cleaner.backoff.ms", Value: "5000"}}[m.byte()%4]
			if m.byte()%2 == 0 {
				c.Broker = m.broker()
			}
		}
		c.Entries = []protocol.ConfigEntry{entry}
		return c
	}},
	{"DescribeBrokerConfigs", func(m *mixer) protocol.Command { return &protocol.DescribeBrokerConfigs{Broker: m.broker()} }},
	{"CrashBroker", func(m *mixer) protocol.Command {
		return &protocol.CrashBroker{Broker: m.broker(), LoseUnsynced: m.byte()%3 == 0}
	}},
	{"AddBroker", func(m *mixer) protocol.Command { return &protocol.AddBroker{Rack: m.pick("", "a", "z")} }},
	{"StopBroker", func(m *mixer) protocol.Command { return &protocol.StopBroker{Broker: m.broker()} }},
	{"StartBroker", func(m *mixer) protocol.Command { return &protocol.StartBroker{Broker: m.broker()} }},
	{"StartBroker", func(m *mixer) protocol.Command { return &protocol.StartBroker{Broker: m.broker()} }},
	{"PauseBroker", func(m *mixer) protocol.Command { return &protocol.PauseBroker{Broker: m.broker()} }},
	{"ResumeBroker", func(m *mixer) protocol.Command { return &protocol.ResumeBroker{Broker: m.broker()} }},
	{"ResumeBroker", func(m *mixer) protocol.Command { return &protocol.ResumeBroker{Broker: m.broker()} }},
	{"SlowBroker", func(m *mixer) protocol.Command {
		return &protocol.SlowBroker{Broker: m.broker(), DelayMs: int64(m.byte() % 4 * 50)}
	}},
	{"FillDisk", func(m *mixer) protocol.Command { return &protocol.FillDisk{Broker: m.broker(), Full: m.byte()%2 == 0} }},
	{"CutLink", func(m *mixer) protocol.Command { return &protocol.CutLink{From: m.broker(), To: m.broker()} }},
	{"HealLink", func(m *mixer) protocol.Command { return &protocol.HealLink{} }},
	{"DeleteRecords", func(m *mixer) protocol.Command {
		return &protocol.DeleteRecords{Topic: m.id(m.topic()), Partition: protocol.Partition(m.byte() % 2), Before: protocol.Offset(m.byte()%8 - 1)}
	}},
	{"OffsetDelete", func(m *mixer) protocol.Command {
		return &protocol.OffsetDelete{Group: m.pick("g", "h", "alone"), Partitions: []protocol.TopicPartition{m.tp()}}
	}},
	{"Authenticate", func(m *mixer) protocol.Command {
		return &protocol.Authenticate{Principal: m.pick("User:a", "User:b", "User:c"), Host: "h", ClientID: "c"}
	}},
	{"CreateACLs", func(m *mixer) protocol.Command {
		return &protocol.CreateACLs{Rules: []protocol.ACL{{Resource: m.pick(protocol.OnTopic, protocol.OnGroup), Name: m.pick("o", "orders", "with space"), Pattern: m.pick(protocol.Literal, protocol.Prefixed), Principal: m.pick("User:c", "User:CN=C, O=D"), Host: m.pick("*", "h"), Operation: m.pick(protocol.OpRead, protocol.OpAll, protocol.OpWrite), Permission: m.pick(protocol.Allow, protocol.Allow, protocol.Deny)}}}
	}},
	{"DeleteACLs", func(m *mixer) protocol.Command {
		return &protocol.DeleteACLs{Filters: []protocol.ACL{{Principal: m.pick("User:c", "User:CN=C, O=D")}}}
	}},
	{"DescribeACLs", func(m *mixer) protocol.Command { return &protocol.DescribeACLs{} }},
	{"AlterQuotas", func(m *mixer) protocol.Command {
		return &protocol.AlterQuotas{Entries: []protocol.Quota{{User: m.pick("", "a", "user b", defaultEntity), ClientID: m.pick("", "c", defaultEntity), Key: m.pick(produceRate, consumeRate, requestShare), Value: int64(m.byte()*20 + 1), Remove: m.byte()%2 == 0}}}
	}},
	{"DescribeQuotas", func(m *mixer) protocol.Command { return &protocol.DescribeQuotas{} }},
}
