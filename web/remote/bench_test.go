package remote

import (
	"errors"
	"io"
	"net"
	"strconv"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/twmb/franz-go/pkg/kerr"
	"github.com/twmb/franz-go/pkg/kfake"
	"github.com/twmb/franz-go/pkg/kmsg"
)

// TestBenchNewTopic checks that the benchmark waits until the partitions of a new topic have leaders.
func TestBenchNewTopic(t *testing.T) {
	t.Parallel()
	broker, err := kfake.NewCluster(kfake.NumBrokers(1))
	if err != nil {
		t.Fatal(err)
	}
	defer broker.Close()
	var asked atomic.Int32
	broker.ControlKey(int16(kmsg.ListOffsets), func(q kmsg.Request) (kmsg.Response, error, bool) {
		broker.KeepControl()
		if asked.Add(1) > 3 {
			return nil, nil, false
		}
		request := q.(*kmsg.ListOffsetsRequest)
		answer := request.ResponseKind().(*kmsg.ListOffsetsResponse)
		for _, topic := range request.Topics {
			one := kmsg.NewListOffsetsResponseTopic()
			one.Topic = topic.Topic
			for _, part := range topic.Partitions {
				p := kmsg.NewListOffsetsResponseTopicPartition()
				p.Partition, p.ErrorCode = part.Partition, kerr.LeaderNotAvailable.Code
				one.Partitions = append(one.Partitions, p)
			}
			answer.Topics = append(answer.Topics, one)
		}
		return answer, nil, true
	})
	var out strings.Builder
	b := Bench{Topic: "new", Partitions: 2, Records: 50, Size: 10, Acks: "all"}
	if err := b.Run(t.Context(), Options{Servers: broker.ListenAddrs(), Timeout: 10 * time.Second}, &out); err != nil || !strings.Contains(out.String(), "consumed") {
		t.Errorf("Run returned error %v, want no error and a \"consumed\" row; output:\n%s", err, out.String())
	}
	if asked.Load() <= 3 {
		t.Error("ListOffsets was not retried after LEADER_NOT_AVAILABLE")
	}
}

// TestBenchSlowBrokers checks that the benchmark retries while a broker reports the new topic as unknown.
func TestBenchSlowBrokers(t *testing.T) {
	t.Parallel()
	broker, err := kfake.NewCluster(kfake.NumBrokers(1))
	if err != nil {
		t.Fatal(err)
	}
	defer broker.Close()
	var made atomic.Bool
	var denied atomic.Int32
	broker.ControlKey(int16(kmsg.ListOffsets), func(kmsg.Request) (kmsg.Response, error, bool) {
		made.Store(true)
		return nil, nil, false
	})
	broker.ControlKey(int16(kmsg.Metadata), func(q kmsg.Request) (kmsg.Response, error, bool) {
		broker.KeepControl()
		request := q.(*kmsg.MetadataRequest)
		if !made.Load() || len(request.Topics) != 1 || denied.Add(1) > 7 {
			return nil, nil, false
		}
		answer := request.ResponseKind().(*kmsg.MetadataResponse)
		host, port, _ := net.SplitHostPort(broker.ListenAddrs()[0])
		number, _ := strconv.Atoi(port)
		one := kmsg.NewMetadataResponseBroker()
		one.Host, one.Port = host, int32(number)
		answer.Brokers = append(answer.Brokers, one)
		topic := kmsg.NewMetadataResponseTopic()
		topic.Topic, topic.ErrorCode = request.Topics[0].Topic, kerr.UnknownTopicOrPartition.Code
		answer.Topics = append(answer.Topics, topic)
		return answer, nil, true
	})
	var out strings.Builder
	b := Bench{Topic: "new", Partitions: 2, Records: 50, Size: 10, Acks: "all"}
	if err := b.Run(t.Context(), Options{Servers: broker.ListenAddrs(), Timeout: 10 * time.Second}, &out); err != nil || !strings.Contains(out.String(), "consumed") {
		t.Errorf("Run returned error %v, want no error and a \"consumed\" row; output:\n%s", err, out.String())
	}
	if denied.Load() <= 7 {
		t.Error("Metadata was not retried after UNKNOWN_TOPIC_OR_PARTITION")
	}
}

// TestBenchLostRecords checks that the benchmark fails if records cannot be consumed, and reports how many
// arrived.
func TestBenchLostRecords(t *testing.T) {
	t.Parallel()
	broker, err := kfake.NewCluster(kfake.NumBrokers(1))
	if err != nil {
		t.Fatal(err)
	}
	defer broker.Close()
	broker.ControlKey(int16(kmsg.Fetch), func(kmsg.Request) (kmsg.Response, error, bool) {
		broker.KeepControl()
		return nil, errors.New("the connection is lost"), true
	})
	b := Bench{Topic: "new", Partitions: 1, Records: 5, Size: 10, Acks: "all"}
	// The timeout also limits the steps that must succeed.
	err = b.Run(t.Context(), Options{Servers: broker.ListenAddrs(), Timeout: 4 * time.Second}, io.Discard)
	if err == nil || !strings.Contains(err.Error(), "0 of 5 records came back") {
		t.Error(err)
	}
}
