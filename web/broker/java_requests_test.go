package broker

import (
	"testing"

	"github.com/twmb/franz-go/pkg/kmsg"
)

// TestAsJavaAsks checks requests as the Java clients send them: with empty strings and empty lists where other
// clients send null.
func TestAsJavaAsks(t *testing.T) {
	p := start(t)
	p.topic("t partitions=2")
	c, none := p.franz(), ""
	ask := func(q kmsg.Request) kmsg.Response {
		t.Helper()
		a, err := c.Request(within(t), q)
		if err != nil {
			t.Fatal(err)
		}
		return a
	}

	name := "t"
	q := kmsg.NewPtrMetadataRequest()
	q.Topics = []kmsg.MetadataRequestTopic{{Topic: &name}}
	id := ask(q).(*kmsg.MetadataResponse).Topics[0].TopicID
	q = kmsg.NewPtrMetadataRequest()
	q.Topics = []kmsg.MetadataRequestTopic{{Topic: &none, TopicID: id}} // as sent by a consumer that subscribes by pattern
	if got := ask(q).(*kmsg.MetadataResponse).Topics[0]; text(got.Topic) != "t" || len(got.Partitions) != 2 || got.TopicID != id {
		t.Errorf("Metadata by topic id with an empty name: got %+v, want topic t with 2 partitions", got)
	}

	up := kmsg.NewPtrAlterUserSCRAMCredentialsRequest()
	up.Upsertions = []kmsg.AlterUserSCRAMCredentialsRequestUpsertion{{Name: "ann", Mechanism: int8(scram256), Iterations: 4096, Salt: []byte("salt"), SaltedPassword: []byte("password")}}
	ask(up)
	who := kmsg.NewPtrDescribeUserSCRAMCredentialsRequest()
	who.Users = []kmsg.DescribeUserSCRAMCredentialsRequestUser{} // an empty list means all users
	if got := ask(who).(*kmsg.DescribeUserSCRAMCredentialsResponse).Results; len(got) != 1 || got[0].User != "ann" {
		t.Errorf("got SCRAM users %+v, want only ann", got)
	}
}

// TestWhyNoMember checks the error messages of a rejected ConsumerGroupHeartbeat, because consumers show these
// messages to their users.
func TestWhyNoMember(t *testing.T) {
	p := start(t)
	p.topic("t partitions=2")
	c := p.franz()
	join := func(member, instance, assignor, pattern string) *kmsg.ConsumerGroupHeartbeatResponse {
		q := kmsg.NewPtrConsumerGroupHeartbeatRequest()
		q.Group, q.MemberID, q.RebalanceTimeoutMillis, q.Topics = "g", member, 1000, []kmsg.ConsumerGroupHeartbeatRequestTopic{}
		q.InstanceID, q.ServerAssignor, q.SubscribedTopicRegex = orNull(instance), orNull(assignor), &pattern
		a, err := c.Request(within(t), q)
		if err != nil {
			t.Fatal(err)
		}
		return a.(*kmsg.ConsumerGroupHeartbeatResponse)
	}
	for _, s := range []struct{ member, instance, assignor, pattern, wrong string }{
		{"a", "one", "", "t", ""},
		{"b", "one", "", "t", "Static member b with instance id one cannot join the group because the instance id is owned by a member."},
		{"c", "", "odd", "t", "ServerAssignor odd is not supported. Supported assignors: uniform, range."},
		{"c", "", "", "(", "SubscribedTopicRegex `(` is not a valid regular expression: missing closing )."},
	} {
		if a := join(s.member, s.instance, s.assignor, s.pattern); text(a.ErrorMessage) != s.wrong || a.ErrorCode == 0 != (s.wrong == "") {
			t.Errorf("joining with %+v: got code %d and the message %s", s, a.ErrorCode, text(a.ErrorMessage))
		}
	}
}
