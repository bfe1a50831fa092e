package broker

import (
	"testing"
	"time"

	"github.com/twmb/franz-go/pkg/kmsg"

	"partita/engine/kafka/batch"
	"partita/engine/kafka/protocol"
)

// describe returns the values of all settings of a resource. It asks with an empty list of keys, not with null.
func (r *raw) describe(kind kmsg.ConfigResourceType, name string) map[string]string {
	q := &kmsg.DescribeConfigsRequest{Version: 4, Resources: []kmsg.DescribeConfigsRequestResource{{ResourceType: kind, ResourceName: name, ConfigNames: []string{}}}}
	values := map[string]string{}
	for _, c := range roundTrip(r, q, kmsg.NewPtrDescribeConfigsResponse()).Resources[0].Configs {
		values[c.Name] = text(c.Value)
	}
	return values
}

// TestBrokerDescribesItself checks the settings from which clients learn a broker's id, address and folder.
func TestBrokerDescribesItself(t *testing.T) {
	r := startOf(t, 2).dialTo(102)
	values := r.describe(kmsg.ConfigResourceTypeBroker, "102")
	address := "PLAINTEXT://" + r.RemoteAddr().String()
	for name, want := range map[string]string{"node.id": "102", "broker.id": "102", "log.dirs": protocol.DefaultLogDir, "advertised.listeners": address, "listeners": address} {
		if values[name] != want {
			t.Errorf("%s is %q, want %q", name, values[name], want)
		}
	}
}

// TestFractionsAreKept checks that a setting and a quota take a double, and give it back as Kafka does.
func TestFractionsAreKept(t *testing.T) {
	p := start(t)
	p.topic("ratio min.cleanable.dirty.ratio=1e-4")
	r := p.dial()
	if got := r.describe(kmsg.ConfigResourceTypeTopic, "ratio")["min.cleanable.dirty.ratio"]; got != "1.0E-4" {
		t.Errorf("min.cleanable.dirty.ratio is %q, want 1.0E-4", got)
	}
	for _, value := range []float64{0.5, 12.345, 200} {
		q := &kmsg.AlterClientQuotasRequest{Entries: []kmsg.AlterClientQuotasRequestEntry{{
			Entity: []kmsg.AlterClientQuotasRequestEntryEntity{{Type: "client-id", Name: kmsg.StringPtr("other")}},
			Ops:    []kmsg.AlterClientQuotasRequestEntryOp{{Key: "request_percentage", Value: value}}}}}
		if code := roundTrip(r, q, kmsg.NewPtrAlterClientQuotasResponse()).Entries[0].ErrorCode; code != 0 {
			t.Fatalf("request_percentage=%v: %v", value, protocol.Code(code))
		}
		if got := roundTrip(r, &kmsg.DescribeClientQuotasRequest{}, kmsg.NewPtrDescribeClientQuotasResponse()).Entries[0].Values[0].Value; got != value {
			t.Errorf("request_percentage is %v, want %v", got, value)
		}
	}
}

// TestBatchLargerThanTheSegmentsOfARoom checks that only a topic's own segment.bytes limits a batch in a live room.
func TestBatchLargerThanTheSegmentsOfARoom(t *testing.T) {
	p := start(t)
	var b batch.Builder
	b.Reset(nil)
	b.Add(time.Now().UnixMilli(), nil, make([]byte, 5<<20), nil)
	large := b.Finish()
	for _, c := range []struct {
		topic, settings string
		want            protocol.Code
	}{
		{"plain", "", protocol.MessageTooLarge},
		{"large", "max.message.bytes=10485760", protocol.None},
		{"short", "max.message.bytes=10485760 segment.bytes=1048576", protocol.RecordListTooLarge},
	} {
		p.topic(c.topic + " " + c.settings)
		if got := protocol.Code(produceRaw(p.dial(), 9, c.topic, large).ErrorCode); got != c.want {
			t.Errorf("%s: got %v, want %v", c.topic, got, c.want)
		}
	}
}
