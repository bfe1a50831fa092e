package broker

import (
	"testing"

	"github.com/twmb/franz-go/pkg/kmsg"
)

// TestReasons checks that error responses have the same error messages as in Kafka.
func TestReasons(t *testing.T) {
	p := startOf(t, 3)
	p.topic("t partitions=2")
	c := p.franz()
	ask := func(q kmsg.Request) kmsg.Response {
		t.Helper()
		a, err := c.Request(within(t), q)
		if err != nil {
			t.Fatal(err)
		}
		return a
	}
	says := func(want string, got *string) {
		t.Helper()
		if text(got) != want {
			t.Errorf("got the error message %q, want %q", text(got), want)
		}
	}
	const group, broker = kmsg.ConfigResourceTypeGroupConfig, kmsg.ConfigResourceTypeBroker
	for _, s := range []struct {
		kind                   kmsg.ConfigResourceType
		of, name, value, wrong string
	}{
		{group, "g", "consumer.session.timeout.ms", "500", "consumer.session.timeout.ms must be in the range 4000 to 60000 inclusive."},
		{group, "g", "consumer.session.timeout.ms", "x", "Invalid value x for configuration consumer.session.timeout.ms: Not a number of type INT"},
		{group, "g", "colour", "red", "Unknown group config name: colour"},
		{group, "", "consumer.session.timeout.ms", "50000", "Default group resources are not allowed."},
		{broker, "first", "log.retention.ms", "5", "Unable to parse broker name as a base 10 number."},
		{kmsg.ConfigResourceTypeTopic, "t", "retention.ms", "-5", "Invalid value -5 for configuration retention.ms: Value must be at least -1"},
	} {
		q := kmsg.NewPtrIncrementalAlterConfigsRequest()
		q.Resources = []kmsg.IncrementalAlterConfigsRequestResource{{ResourceType: s.kind, ResourceName: s.of,
			Configs: []kmsg.IncrementalAlterConfigsRequestResourceConfig{{Name: s.name, Value: &s.value}}}}
		says(s.wrong, ask(q).(*kmsg.IncrementalAlterConfigsResponse).Resources[0].ErrorMessage)
	}
	for _, s := range []struct {
		count    int32
		replicas [][]int32
		wrong    string
	}{
		{2, nil, "Topic already has 2 partition(s)."},
		{3, [][]int32{{999}}, "The manual partition assignment includes broker 999, but no such broker is registered."},
		{4, [][]int32{{101}}, "Attempted to add 2 additional partition(s), but only 1 assignment(s) were specified."},
	} {
		q := kmsg.NewPtrCreatePartitionsRequest()
		q.Topics = []kmsg.CreatePartitionsRequestTopic{{Topic: "t", Count: s.count}}
		for _, ids := range s.replicas {
			q.Topics[0].Assignment = append(q.Topics[0].Assignment, kmsg.CreatePartitionsRequestTopicAssignment{Replicas: ids})
		}
		says(s.wrong, ask(q).(*kmsg.CreatePartitionsResponse).Topics[0].ErrorMessage)
	}
	for _, s := range []struct {
		topic     string
		partition int32
		wrong     string
	}{
		{"t", 0, "Leader election not needed for topic partition."}, {"t", 9, "No such partition as t-9"}, {"none", 0, "No such topic as none"},
	} {
		q := kmsg.NewPtrElectLeadersRequest()
		q.Topics = []kmsg.ElectLeadersRequestTopic{{Topic: s.topic, Partitions: []int32{s.partition}}}
		says(s.wrong, ask(q).(*kmsg.ElectLeadersResponse).Topics[0].Partitions[0].ErrorMessage)
	}
	for _, s := range []struct {
		topic    string
		replicas []int32
		wrong    string
	}{
		// This cancels a reassignment that does not exist. Kafka sends only the error code, without a message.
		{"t", nil, ""},
		{"t", []int32{102, 102}, "The manual partition assignment includes the broker 102 more than once."},
		{"none", []int32{101}, "Unable to find a topic named none."},
		{"t", []int32{102}, ""},
	} {
		q := kmsg.NewPtrAlterPartitionAssignmentsRequest()
		q.Topics = []kmsg.AlterPartitionAssignmentsRequestTopic{{Topic: s.topic, Partitions: []kmsg.AlterPartitionAssignmentsRequestTopicPartition{{Replicas: s.replicas}}}}
		says(s.wrong, ask(q).(*kmsg.AlterPartitionAssignmentsResponse).Topics[0].Partitions[0].ErrorMessage)
	}
	for _, s := range []struct {
		kind, key string
		value     float64
		wrong     string
	}{
		{"user", "colour", 5, "Invalid configuration key colour"},
		{"user", "producer_byte_rate", -5, "Quota producer_byte_rate must be greater than 0"},
		{"cat", "producer_byte_rate", 5, "Unhandled client quota entity type: cat"},
	} {
		name := "ann"
		q := kmsg.NewPtrAlterClientQuotasRequest()
		q.Entries = []kmsg.AlterClientQuotasRequestEntry{{Entity: []kmsg.AlterClientQuotasRequestEntryEntity{{Type: s.kind, Name: &name}},
			Ops: []kmsg.AlterClientQuotasRequestEntryOp{{Key: s.key, Value: s.value}}}}
		says(s.wrong, ask(q).(*kmsg.AlterClientQuotasResponse).Entries[0].ErrorMessage)
	}
}
