package broker

import (
	"reflect"
	"regexp"
	"strings"
	"testing"

	"github.com/twmb/franz-go/pkg/kgo"
	"github.com/twmb/franz-go/pkg/kmsg"

	"partita/engine/kafka/protocol"
)

// refusals counts the authorization errors in all ErrorCode fields of a response, at any depth.
func refusals(v reflect.Value) (n int) {
	switch v.Kind() {
	case reflect.Pointer, reflect.Interface:
		if !v.IsNil() {
			n = refusals(v.Elem())
		}
	case reflect.Struct:
		for i := range v.NumField() {
			if v.Type().Field(i).Name != "ErrorCode" {
				n += refusals(v.Field(i))
				continue
			}
			switch protocol.Code(v.Field(i).Int()) {
			case protocol.TopicAuthorizationFailed, protocol.GroupAuthorizationFailed, protocol.ClusterAuthorizationFailed:
				n++
			}
		}
	case reflect.Slice:
		for i := range v.Len() {
			n += refusals(v.Index(i))
		}
	}
	return n
}

// internal matches output lines about internal topics, which brokers create for the first group or transaction.
var internal = regexp.MustCompile(`\n__.*`)

// TestGuestsAdministerNothing sends a request of every API as a normal user, about an existing topic, broker and
// group. It checks that administrative requests are rejected and that the cluster does not change.
func TestGuestsAdministerNothing(t *testing.T) {
	p := startWith(t, 3, Config{Users: map[string]string{"main": "m", "main/ann": "a"}, Super: []string{"main"}},
		protocol.ConfigEntry{Name: "authorizer.class.name", Value: "StandardAuthorizer"},
		protocol.ConfigEntry{Name: "super.users", Value: "User:main"},
		protocol.ConfigEntry{Name: "allow.everyone.if.no.acl.found", Value: "false"})
	p.topic("jobs partitions=2")
	stands := func() string {
		t.Helper()
		results, err := p.main().Script("show topics\nshow config jobs\nshow config orders\nshow acls\nshow quotas\nshow brokers\nshow replicas jobs\nshow broker 102\nexpect group billing")
		if err != nil {
			t.Fatal(err)
		}
		text := ""
		for _, r := range results {
			text += r.Text + "\n" + strings.Join(strings.Fields(internal.ReplaceAllString(r.Output, "")), " ") + r.Error + "\n"
		}
		return text
	}
	ann := p.clientAs("main/ann", kgo.RequestRetries(0))
	before, refused := stands(), ""
	ask := func(q kmsg.Request) {
		t.Helper()
		name := kmsg.NameForKey(q.Key())
		a, err := ann.Request(within(t), q)
		if now := stands(); now != before {
			t.Fatalf("a normal user changed the cluster with %s (error: %v). Before:\n%s\nAfter:\n%s", name, err, before, now)
		}
		if err == nil && refusals(reflect.ValueOf(a)) > 0 && !strings.Contains(refused, name+" ") {
			refused += name + " "
		}
	}
	for _, api := range apis {
		if api == nil || api.key == 17 || api.key == 36 { // skip the SASL APIs, which only set up a connection
			continue
		}
		for _, thing := range []struct {
			name string
			kind kmsg.ConfigResourceType
		}{{"jobs", kmsg.ConfigResourceTypeTopic}, {"new", kmsg.ConfigResourceTypeTopic}, {"102", kmsg.ConfigResourceTypeBroker}, {"billing", kmsg.ConfigResourceTypeGroupConfig}} {
			q := kmsg.RequestForKey(api.key)
			fillWithName(reflect.ValueOf(q).Elem(), thing.name, int8(thing.kind), 1)
			q.SetVersion(api.max)
			ask(q)
		}
	}
	one, word := "1", "ann"
	for _, q := range []kmsg.Request{ // these requests need real values, not only names
		&kmsg.CreateTopicsRequest{Topics: []kmsg.CreateTopicsRequestTopic{{Topic: "new", NumPartitions: 1, ReplicationFactor: 1}}},
		&kmsg.IncrementalAlterConfigsRequest{Resources: []kmsg.IncrementalAlterConfigsRequestResource{{ResourceType: kmsg.ConfigResourceTypeTopic, ResourceName: "jobs",
			Configs: []kmsg.IncrementalAlterConfigsRequestResourceConfig{{Name: "retention.ms", Value: &one}}}}},
		&kmsg.AlterClientQuotasRequest{Entries: []kmsg.AlterClientQuotasRequestEntry{{
			Entity: []kmsg.AlterClientQuotasRequestEntryEntity{{Type: "client-id", Name: &word}}, Ops: []kmsg.AlterClientQuotasRequestEntryOp{{Key: "producer_byte_rate", Value: 1}}}}},
	} {
		ask(q)
	}
	for _, name := range []string{"CreateTopics", "DeleteTopics", "CreatePartitions", "AlterConfigs", "IncrementalAlterConfigs", "DeleteRecords", "DeleteGroups", "OffsetDelete", "CreateACLs", "DeleteACLs", "AlterClientQuotas", "ElectLeaders", "AlterPartitionAssignments"} {
		if !strings.Contains(refused, name+" ") {
			t.Errorf("%s did not fail with an authorization error; only these APIs did: %s", name, refused)
		}
	}
}
