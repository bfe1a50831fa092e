package conformance

import (
	"fmt"
	"strings"

	"github.com/twmb/franz-go/pkg/kmsg"
)

func init() {
	addAct("sharedeliveries", shareDeliveries)
	addAct("sharerefusals", shareRefusals)
	addAct("sharestarts", shareStarts)
}

// Acknowledgement types in a ShareAcknowledge request.
const (
	accept  = 1
	release = 2
)

// sharer is a member of a share group, with its own connection. The group subscribes to one topic, which has the
// same name as the group.
type sharer struct {
	*play
	group, name        string
	topic              [16]byte
	memberEpoch, epoch int32 // the member epoch and the share session epoch
	ask                kmsg.ShareFetchRequest
}

// newSharer returns a share group member that fetches one record at a time. The member has not joined the group
// yet.
func (p *play) newSharer(group, name string) *sharer {
	s := &sharer{play: newPlay(p.T, p.at, p.act), group: group, name: name}
	s.seen, s.steps = p.seen, p.steps
	s.ask.MaxWaitMillis, s.ask.MinBytes, s.ask.MaxBytes, s.ask.MaxRecords, s.ask.BatchSize = 200, 1, 1<<20, 1, 1
	p.Cleanup(func() {
		if s.wire != nil {
			s.wire.Close()
		}
	})
	return s
}

// join sends heartbeats until the member is assigned n partitions of the topic. It looks up the topic id first,
// because the topic may have been recreated.
func (s *sharer) join(n int) *sharer {
	s.topic = s.topicID(s.group)
	s.until(s.group+" assigns", func() bool {
		q := kmsg.NewPtrShareGroupHeartbeatRequest()
		q.GroupID, q.MemberID, q.MemberEpoch, q.SubscribedTopicNames = s.group, s.name, s.memberEpoch, []string{s.group}
		a, err := s.request(anyVersion, q)
		if err != nil || a.(*kmsg.ShareGroupHeartbeatResponse).ErrorCode != 0 {
			return false
		}
		r := a.(*kmsg.ShareGroupHeartbeatResponse)
		s.memberEpoch = r.MemberEpoch
		return r.Assignment != nil && len(r.Assignment.TopicPartitions) == 1 && r.Assignment.TopicPartitions[0].TopicID == s.topic &&
			len(r.Assignment.TopicPartitions[0].Partitions) == n
	})
	return s
}

func (s *sharer) leave() {
	s.request(anyVersion, &kmsg.ShareGroupHeartbeatRequest{GroupID: s.group, MemberID: s.name, MemberEpoch: -1})
	s.memberEpoch, s.epoch = 0, 0
}

// delivery is the offset and the delivery count of an acquired record.
type delivery struct {
	offset int64
	count  int16
}

// fetch sends one ShareFetch for a partition and returns the acquired records.
func (s *sharer) fetch(partition int32) (got []delivery) {
	q := s.ask
	q.GroupID, q.MemberID, q.ShareSessionEpoch = &s.group, &s.name, s.epoch
	q.Topics = []kmsg.ShareFetchRequestTopic{{TopicID: s.topic, Partitions: []kmsg.ShareFetchRequestTopicPartition{{Partition: partition}}}}
	a, err := s.request(anyVersion, &q)
	if err != nil || a.(*kmsg.ShareFetchResponse).ErrorCode != 0 {
		s.Error(s.group, err, a)
		return nil
	}
	s.epoch++
	for _, t := range a.(*kmsg.ShareFetchResponse).Topics {
		for _, run := range t.Partitions[0].AcquiredRecords {
			for o := run.FirstOffset; o <= run.LastOffset; o++ {
				got = append(got, delivery{o, run.DeliveryCount})
			}
		}
	}
	return got
}

// fetchUntilRecords fetches from partition 0 until it acquires records, and returns them.
func (s *sharer) fetchUntilRecords() (got []delivery) {
	s.until(s.group+" delivers", func() bool {
		got = s.fetch(0)
		return len(got) > 0
	})
	return got
}

// acknowledge acknowledges records of partition 0. The function parameter "how" chooses the acknowledgement type
// for each record.
func (s *sharer) acknowledge(records []delivery, how func(delivery) int8) {
	a, err := s.request(anyVersion, s.acknowledgement(records, how))
	if r, _ := a.(*kmsg.ShareAcknowledgeResponse); err != nil || r.ErrorCode != 0 || r.Topics[0].Partitions[0].ErrorCode != 0 {
		s.Error(s.group, err, a)
	}
}

// acknowledgement returns a ShareAcknowledge request for the records, and increments the session epoch.
func (s *sharer) acknowledgement(records []delivery, how func(delivery) int8) kmsg.Request {
	var part kmsg.ShareAcknowledgeRequestTopicPartition
	for _, d := range records {
		part.AcknowledgementBatches = append(part.AcknowledgementBatches, kmsg.ShareAcknowledgeRequestTopicPartitionAcknowledgementBatch{
			FirstOffset: d.offset, LastOffset: d.offset, AcknowledgeTypes: []int8{how(d)}})
	}
	q := kmsg.NewPtrShareAcknowledgeRequest()
	q.GroupID, q.MemberID, q.ShareSessionEpoch = &s.group, &s.name, s.epoch
	q.Topics = []kmsg.ShareAcknowledgeRequestTopic{{TopicID: s.topic, Partitions: []kmsg.ShareAcknowledgeRequestTopicPartition{part}}}
	s.epoch++
	return q
}

// configure sets one setting of a group and waits until the broker uses it.
func (p *play) configure(group, key, value string) {
	p.alter("configure", kmsg.ConfigResourceTypeGroupConfig, group, kmsg.IncrementalAlterConfigOpSet, key+"="+value)
	p.waitForConfig(kmsg.ConfigResourceTypeGroupConfig, group, key, value)
}

// put writes one batch of n records. The response is not compared.
func (p *play) put(topic string, partition int32, n int) {
	q := kmsg.NewPtrProduceRequest()
	q.Acks, q.TimeoutMillis = -1, 5000
	q.Topics = []kmsg.ProduceRequestTopic{{Topic: topic, Partitions: []kmsg.ProduceRequestTopicPartition{{Partition: partition, Records: batchOf(recs(make([]string, n)...), nil)}}}}
	if a, err := p.request(12, q); err != nil || a.(*kmsg.ProduceResponse).Topics[0].Partitions[0].ErrorCode != 0 {
		p.Error(topic, err, a)
	}
}

// shareDeliveries accepts or releases records at random until all are accepted or archived. For the comparison, it
// saves which records each fetch acquires.
func shareDeliveries(p *play) {
	for i, c := range []struct {
		limit                 int16
		batches               []int
		maxRecords, batchSize int32
		mode                  int8 // ShareAcquireMode; 1 means record_limit
		accepted              int  // percentage of deliveries that the member accepts
	}{
		{5, []int{15}, 500, 500, 0, 0},
		{2, []int{4, 3}, 500, 500, 0, 0},
		{3, []int{4, 3}, 500, 500, 0, 0},
		{10, []int{9, 9}, 500, 500, 0, 10},
		{4, []int{5, 1, 7, 4}, 6, 6, 0, 20},
		{6, []int{3, 3, 3, 3, 5}, 12, 4, 0, 15},
		{5, []int{10, 6}, 4, 4, 1, 0},
		{7, []int{2, 11, 3}, 7, 2, 1, 15},
	} {
		name, left := fmt.Sprint(p.act, ".", i), 0
		p.topic(name, 1)
		for _, n := range c.batches {
			p.put(name, 0, n)
			left += n
		}
		p.configure(name, "share.auto.offset.reset", "earliest")
		p.configure(name, "share.delivery.count.limit", fmt.Sprint(c.limit))
		s := p.newSharer(name, "AAAAAAAAAAAAAAAAAAAAAQ").join(1)
		s.ask.MaxRecords, s.ask.BatchSize, s.ask.ShareAcquireMode = c.maxRecords, c.batchSize, c.mode
		var fetches []string
		for left > 0 {
			got := s.fetchUntilRecords()
			if len(got) == 0 {
				break
			}
			fetches = append(fetches, fmt.Sprint(got))
			s.acknowledge(got, func(d delivery) int8 {
				if s.rand.IntN(100) < c.accepted {
					left--
					return accept
				}
				if d.count == c.limit {
					left--
				}
				return release
			})
		}
		p.observe(name, strings.Join(fetches, " "))
		s.leave()
	}
}

// shareRefusals acknowledges records that the member has not acquired or has already accepted.
func shareRefusals(p *play) {
	p.topic(p.act, 1)
	p.put(p.act, 0, 2)
	p.configure(p.act, "share.auto.offset.reset", "earliest")
	s := p.newSharer(p.act, "AAAAAAAAAAAAAAAAAAAAAQ").join(1)
	got := s.fetchUntilRecords()
	refused := func(step string, offset int64) {
		a, err := s.request(anyVersion, s.acknowledgement([]delivery{{offset: offset}}, func(delivery) int8 { return accept }))
		if err != nil {
			p.observe(step, errorText(err))
			return
		}
		part := a.(*kmsg.ShareAcknowledgeResponse).Topics[0].Partitions[0]
		p.observe(step, codeName(part.ErrorCode))
		p.observe(step+", leader", part.CurrentLeader.LeaderID)
	}
	refused("behind the records in flight", 5)
	s.acknowledge(got[1:], func(delivery) int8 { return accept })
	refused("accepted before", 1)
	s.acknowledge(got[:1], func(delivery) int8 { return accept })
	refused("no record in flight", 5)
	s.leave()
}

// shareStarts tests at which offset a share group starts to read a partition that it has not used before. The
// partition already has a record when the group coordinator first sees the partition.
func shareStarts(p *play) {
	grow := func(s *sharer) {
		p.request(anyVersion, &kmsg.CreatePartitionsRequest{TimeoutMillis: 10_000, Topics: []kmsg.CreatePartitionsRequestTopic{{Topic: s.group, Count: 2}}})
		p.until("two partitions", func() bool { return p.hasLeaders(s.group, 2) && p.leaderIsReady(s.group, 2) })
	}
	for _, c := range []struct {
		name   string
		before func(s *sharer) // setup; must leave the topic with two partitions
	}{
		{"unknown", grow},
		{"member", func(s *sharer) { grow(s.join(1)) }},
		{"empty", func(s *sharer) { s.join(1).leave(); grow(s) }},
		{"duration", func(s *sharer) { p.configure(s.group, "share.auto.offset.reset", "by_duration:PT1H"); grow(s.join(1)) }},
		{"altered", func(s *sharer) {
			grow(s)
			p.do("alter", &kmsg.AlterShareGroupOffsetsRequest{GroupID: s.group, Topics: []kmsg.AlterShareGroupOffsetsRequestTopic{{
				Topic: s.group, Partitions: []kmsg.AlterShareGroupOffsetsRequestTopicPartition{{}}}}})
		}},
		{"forgotten", func(s *sharer) {
			s.join(1).leave()
			p.do("forget", &kmsg.DeleteShareGroupOffsetsRequest{GroupID: s.group, Topics: []kmsg.DeleteShareGroupOffsetsRequestTopic{{Topic: s.group}}})
			grow(s)
		}},
		{"deleted", func(s *sharer) {
			s.join(1)
			p.request(anyVersion, &kmsg.DeleteTopicsRequest{TimeoutMillis: 10_000, Topics: []kmsg.DeleteTopicsRequestTopic{{Topic: &s.group}}})
			p.topic(s.group, 2)
		}},
	} {
		s := p.newSharer(p.act+"."+c.name, "AAAAAAAAAAAAAAAAAAAAAQ")
		p.topic(s.group, 1)
		c.before(s)
		p.put(s.group, 1, 1)
		s.join(2)
		p.do(c.name+", offsets", &kmsg.DescribeShareGroupOffsetsRequest{Groups: []kmsg.DescribeShareGroupOffsetsRequestGroup{{GroupID: s.group,
			Topics: []kmsg.DescribeShareGroupOffsetsRequestGroupTopic{{Topic: s.group, Partitions: []int32{1}}}}}})
		p.until(c.name+" delivers", func() bool {
			p.put(s.group, 1, 1)
			got := s.fetch(1)
			if len(got) > 0 {
				p.observe(c.name+" begins at 0", got[0].offset == 0)
			}
			return len(got) > 0
		})
		s.leave()
	}
}
