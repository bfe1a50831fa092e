package pollertest

import (
	"context"
	"errors"
	"slices"
	"testing"
	"time"

	"github.com/twmb/franz-go/pkg/kadm"
	"github.com/twmb/franz-go/pkg/kerr"
	"github.com/twmb/franz-go/pkg/kgo"
	"github.com/twmb/franz-go/pkg/kmsg"
)

// Cluster drives a cluster with the brokers 101 to 103 through Kafka's protocol. It works on the topic orders,
// which has two partitions, and on the group billing. Broker 101 leads partition 0, and partition 1 stays empty.
// The end of the test undoes every change except Kill.
type Cluster struct {
	T       *testing.T
	Options []kgo.Opt // the client options for connecting as a super user
	Watcher string    // the principal of the watching user, such as "User:ann"
	Kill    func(brokers ...int32)

	client *kgo.Client
	admin  *kadm.Client
}

// Prepare connects to the cluster, creates the topic, and gives the watching user the permission to describe the
// cluster and all topics and groups. If final is true, the end of the test undoes nothing.
func (c *Cluster) Prepare(final bool) {
	c.client = c.connect()
	c.admin = kadm.NewClient(c.client)
	c.createTopic()
	c.createACLs(literal().Clusters().Topics("*").Groups("*").Allow(c.Watcher).AllowHosts("*"))
	if !final {
		c.T.Cleanup(func() {
			c.retry("the group is deleted", func(ctx context.Context) error {
				if _, err := c.admin.DeleteGroup(ctx, "billing"); !errors.Is(err, kerr.GroupIDNotFound) {
					return err
				}
				return nil
			})
			c.deleteTopic()
		})
	}
}

// retry repeats a request until it succeeds, because brokers learn about changes with a delay.
func (c *Cluster) retry(what string, request func(ctx context.Context) error) {
	c.T.Helper()
	last := ""
	Until(c.T, what, func() bool {
		ctx, cancel := context.WithTimeout(context.Background(), WaitTimeout)
		defer cancel()
		err := request(ctx)
		if err != nil && err.Error() != last {
			last = err.Error()
			c.T.Logf("waiting until %s: %v", what, err)
		}
		return err == nil
	})
}

func (c *Cluster) connect(more ...kgo.Opt) *kgo.Client {
	client, err := kgo.NewClient(slices.Concat(c.Options, more, []kgo.Opt{kgo.ClientID("worker"), kgo.MetadataMinAge(50 * time.Millisecond),
		kgo.RecordPartitioner(kgo.ManualPartitioner()), kgo.DefaultProduceTopic("orders")})...)
	if err != nil {
		c.T.Fatal(err)
	}
	c.T.Cleanup(client.Close)
	return client
}

// Produce writes n records to partition 0, with timestamps of the given age.
func (c *Cluster) Produce(n int, age time.Duration) { c.produce(c.connect(), n, age) }

func (c *Cluster) produce(client *kgo.Client, n int, age time.Duration) {
	records := make([]*kgo.Record, n)
	for i := range records {
		records[i] = &kgo.Record{Value: []byte("order"), Timestamp: time.Now().Add(-age)}
	}
	if err := client.ProduceSync(c.T.Context(), records...).FirstErr(); err != nil {
		c.T.Fatal(err)
	}
	c.retry("the records are replicated", func(ctx context.Context) error {
		ends, err := c.admin.ListEndOffsets(ctx, "orders")
		if end, _ := ends.Lookup("orders", 0); err == nil && end.Offset <= records[n-1].Offset {
			return errors.New("the high watermark is still below them")
		}
		return err
	})
}

// OpenTransaction writes n records of the given age to partition 0 in a transaction, and leaves it open.
func (c *Cluster) OpenTransaction(n int, age time.Duration) {
	client := c.connect(kgo.TransactionalID("sink"), kgo.TransactionTimeout(10*time.Minute))
	if err := client.BeginTransaction(); err != nil {
		c.T.Fatal(err)
	}
	c.produce(client, n, age)
	c.T.Cleanup(func() {
		c.retry("the transaction is aborted", func(ctx context.Context) error { return client.EndTransaction(ctx, kgo.TryAbort) })
	})
}

// Commit commits an offset in partition 0 for the group, which must have no members.
func (c *Cluster) Commit(offset int64) {
	var offsets kadm.Offsets
	offsets.AddOffset("orders", 0, offset, -1)
	c.retry("the offset is committed", func(ctx context.Context) error {
		return kadm.NewClient(c.connect()).CommitAllOffsets(ctx, "billing", offsets) // a new client knows the present topic id
	})
}

// Join adds a member called worker to the group. The member owns both partitions, and never commits.
func (c *Cluster) Join() {
	c.connect(kgo.ConsumerGroup("billing"), kgo.ConsumeTopics("orders"), kgo.DisableAutoCommit())
	c.retry("the group is stable", func(ctx context.Context) error {
		groups, err := c.admin.DescribeGroups(ctx, "billing")
		if state := groups["billing"].State; err == nil && state != "Stable" {
			return errors.New("its state is " + state)
		}
		return err
	})
}

// JoinMissingTopic adds a member called worker, which subscribes to a nonexistent topic. It sends the protocol
// requests itself, because the client library would wait for the topic.
func (c *Cluster) JoinMissingTopic() {
	subscription := kmsg.ConsumerMemberMetadata{Topics: []string{"missing"}}
	join := kmsg.NewPtrJoinGroupRequest()
	join.Group, join.ProtocolType, join.SessionTimeoutMillis, join.RebalanceTimeoutMillis = "billing", "consumer", 60_000, 60_000
	join.Protocols = []kmsg.JoinGroupRequestProtocol{{Name: "range", Metadata: subscription.AppendTo(nil)}}
	c.retry("the member has joined", func(ctx context.Context) error {
		joined, err := join.RequestWith(ctx, c.client)
		if err != nil {
			return err
		}
		if join.MemberID = joined.MemberID; joined.ErrorCode != 0 {
			return kerr.ErrorForCode(joined.ErrorCode)
		}
		sync := kmsg.NewPtrSyncGroupRequest()
		sync.Group, sync.MemberID, sync.Generation = join.Group, joined.MemberID, joined.Generation
		sync.ProtocolType, sync.Protocol = joined.ProtocolType, joined.Protocol
		sync.GroupAssignment = []kmsg.SyncGroupRequestGroupAssignment{{MemberID: joined.MemberID, MemberAssignment: new(kmsg.ConsumerMemberAssignment).AppendTo(nil)}}
		synced, err := sync.RequestWith(ctx, c.client)
		if err != nil {
			return err
		}
		return kerr.ErrorForCode(synced.ErrorCode)
	})
	c.T.Cleanup(func() {
		leave := kmsg.NewPtrLeaveGroupRequest()
		leave.Group, leave.Members = join.Group, []kmsg.LeaveGroupRequestMember{{MemberID: join.MemberID}}
		c.retry("the member has left", func(ctx context.Context) error {
			_, err := leave.RequestWith(ctx, c.client)
			return err
		})
	})
}

// RecreateTopic deletes the topic and creates it again.
func (c *Cluster) RecreateTopic() {
	c.deleteTopic()
	c.createTopic()
}

func (c *Cluster) createTopic() {
	topic := kmsg.NewCreateTopicsRequestTopic()
	topic.Topic, topic.NumPartitions, topic.ReplicationFactor = "orders", -1, -1
	topic.ReplicaAssignment = []kmsg.CreateTopicsRequestTopicReplicaAssignment{{Partition: 0, Replicas: []int32{101, 102, 103}}, {Partition: 1, Replicas: []int32{102, 103, 101}}}
	create := kmsg.NewPtrCreateTopicsRequest()
	create.Topics = append(create.Topics, topic)
	c.retry("the topic is created", func(ctx context.Context) error {
		a, err := create.RequestWith(ctx, c.client)
		if err != nil {
			return err
		}
		return kerr.ErrorForCode(a.Topics[0].ErrorCode)
	})
	c.awaitTopic(nil)
}

func (c *Cluster) deleteTopic() {
	c.retry("the topic is deleted", func(ctx context.Context) error {
		_, err := c.admin.DeleteTopic(ctx, "orders")
		return err
	})
	c.awaitTopic(kerr.UnknownTopicOrPartition)
}

// awaitTopic waits until every broker describes the topic with the given error.
func (c *Cluster) awaitTopic(want error) {
	q := kmsg.NewPtrMetadataRequest()
	q.Topics = []kmsg.MetadataRequestTopic{{Topic: kmsg.StringPtr("orders")}}
	for id := 101; id <= 103; id++ {
		c.retry("all brokers know of the change", func(ctx context.Context) error {
			a, err := q.RequestWith(ctx, c.client.Broker(id))
			if err == nil && !errors.Is(kerr.ErrorForCode(a.Topics[0].ErrorCode), want) {
				return errors.New("a broker has old metadata")
			}
			return err
		})
	}
}

// Grant creates the ACLs for the operation Describe, and for further operations.
func (c *Cluster) Grant(acls *kadm.ACLBuilder, more ...kadm.ACLOperation) {
	c.createACLs(acls, more...)
	c.T.Cleanup(func() { c.Revoke(acls, more...) })
}

func (c *Cluster) createACLs(acls *kadm.ACLBuilder, more ...kadm.ACLOperation) {
	c.retry("the ACLs are created", func(ctx context.Context) error {
		results, err := c.admin.CreateACLs(ctx, acls.Operations(append(more, kadm.OpDescribe)...))
		for i := range results {
			err = errors.Join(err, results[i].Err)
		}
		return err
	})
}

// Revoke deletes the ACLs that Grant creates. The next call of Prepare restores the usual ACLs.
func (c *Cluster) Revoke(acls *kadm.ACLBuilder, more ...kadm.ACLOperation) {
	c.retry("the ACLs are deleted", func(ctx context.Context) error {
		results, err := c.admin.DeleteACLs(ctx, acls.Operations(append(more, kadm.OpDescribe)...))
		for i := range results {
			err = errors.Join(err, results[i].Err)
		}
		return err
	})
}
