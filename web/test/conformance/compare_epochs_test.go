package conformance

import (
	"fmt"

	"github.com/twmb/franz-go/pkg/kmsg"
)

func init() { addAct("epochs", olderEpochs) }

// olderEpochs tests offset commits with older member epochs (KIP-1251). It commits with each epoch while a member
// revokes partitions, gets them back, and is replaced by another static member.
func olderEpochs(p *play) {
	p.topic("epochs", 4)
	id := p.topicID("epochs")
	p.waitUntilAssignable("epochs")
	x := &txn{play: p, name: "epochs", end: 5}
	x.begin("producer")
	join := func(member, instance string) {
		q := p.joinHeartbeat(member, "epochs")
		q.ServerAssignor, q.InstanceID = kmsg.StringPtr("range"), &instance
		p.observeAssignment(member+" joins", q)
	}
	join("m1", "a")
	join("m2", "b")
	p.observeAssignment("m1 is to give half up", p.heartbeatOwning("m1", 2, id, 0, 1, 2, 3))
	x.commitEach("while it revokes", "m1", id)
	p.observeAssignment("m1 has given half up", p.heartbeatOwning("m1", 2, id, 0, 1))
	x.commitEach("with half", "m1", id)
	p.observeAssignment("m2 leaves", p.heartbeatRequest("m2", -1))
	p.observeAssignment("m1 has all again", p.heartbeatOwning("m1", 3, id, 0, 1))
	x.commitEach("with all again", "m1", id)
	p.commit("one old and one new partition", "epochs", "m1", 3, 7, func(q *kmsg.OffsetCommitRequest) {
		newer := q.Topics[0].Partitions[0]
		newer.Partition = 3
		q.Topics[0].Partitions = append(q.Topics[0].Partitions, newer)
	})
	away := p.heartbeatRequest("m1", -2)
	away.InstanceID = kmsg.StringPtr("a")
	p.observeAssignment("m1 is away", away)
	join("m3", "a")
	x.commitEach("in the place of m1", "m3", id)
	for _, version := range []int16{5, 6} {
		p.observe(fmt.Sprint("a group that does not exist, version ", version), x.commitInTxn(version, "epochs.none", "m3", 4, id, 0))
	}
}

// commitEach commits offsets for the first and the last partition with member epochs 1 to 5, and saves the error
// codes for comparison. It uses OffsetCommit, and TxnOffsetCommit in versions 5 and 6.
func (x *txn) commitEach(step, member string, topic [16]byte) {
	for epoch := int32(1); epoch <= 5; epoch++ {
		for _, partition := range []int32{0, 3} {
			step := fmt.Sprint(step, ", epoch ", epoch, ", partition ", partition)
			x.commit(step, x.act, member, epoch, 1, func(q *kmsg.OffsetCommitRequest) { q.Topics[0].Partitions[0].Partition = partition })
			x.observe(step+", in a transaction", x.commitInTxn(5, x.act, member, epoch, topic, partition)+" "+x.commitInTxn(6, x.act, member, epoch, topic, partition))
		}
	}
}

// commitInTxn commits an offset for the scenario's topic in the open transaction. It returns the name of the error
// code.
func (x *txn) commitInTxn(version int16, group, member string, epoch int32, topic [16]byte, partition int32) (code string) {
	q, part := kmsg.NewPtrTxnOffsetCommitRequest(), kmsg.NewTxnOffsetCommitRequestTopicPartition()
	q.TransactionalID, q.ProducerID, q.ProducerEpoch = x.name, x.id, x.epoch
	q.Group, q.MemberID, q.Generation, part.Partition = group, member, epoch, partition
	q.Topics = []kmsg.TxnOffsetCommitRequestTopic{{Topic: x.act, TopicID: topic, Partitions: []kmsg.TxnOffsetCommitRequestTopicPartition{part}}}
	x.until("a commit in a transaction", func() bool {
		a, err := x.request(version, q)
		if err != nil {
			code = errorText(err)
			return true
		}
		n := a.(*kmsg.TxnOffsetCommitResponse).Topics[0].Partitions[0].ErrorCode
		code = codeName(n)
		return code != "CONCURRENT_TRANSACTIONS" && !coordinatorNotReady(n)
	})
	return code
}
