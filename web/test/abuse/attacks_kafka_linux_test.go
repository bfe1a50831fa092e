//go:build siege

package abuse

import (
	"context"
	"fmt"
	"math"
	"strings"
	"time"

	"github.com/gorilla/websocket"
	"github.com/twmb/franz-go/pkg/kgo"
	"github.com/twmb/franz-go/pkg/kmsg"

	"partita/engine/room"
)

// parked sends a Fetch whose MinBytes can never be reached, and then large Produce requests on the same
// connection.
func parked(e *enemy, n int) error {
	w, err := e.login(e.ctx, "waits", password)
	if err != nil {
		return nil // the server may refuse connections under load
	}
	e.keepOpen(w)
	part := kmsg.NewFetchRequestTopicPartition()
	part.PartitionMaxBytes = math.MaxInt32
	fetch := kmsg.NewPtrFetchRequest()
	fetch.Version, fetch.MaxWaitMillis, fetch.MinBytes, fetch.MaxBytes = 11, math.MaxInt32, math.MaxInt32, math.MaxInt32
	fetch.Topics = []kmsg.FetchRequestTopic{{Topic: "orders", Partitions: []kmsg.FetchRequestTopicPartition{part}}}
	w.SetDeadline(time.Now().Add(time.Second))
	w.send(fetch)
	produce := kmsg.NewPtrProduceRequest()
	produce.Version, produce.Acks, produce.TimeoutMillis = 8, -1, math.MaxInt32
	produce.Topics = []kmsg.ProduceRequestTopic{{Topic: "orders", Partitions: []kmsg.ProduceRequestTopicPartition{{Records: make([]byte, 8<<20)}}}}
	for range 8 {
		if w.send(produce) != nil {
			break
		}
	}
	return nil
}

// bombs produces 16 KB batches that decompress to 16 MB. It then requests a frame (display snapshot) of the room
// that holds them.
func bombs(e *enemy, n int) error {
	client, err := e.client("bombs", kgo.ProducerBatchCompression(kgo.GzipCompression()), kgo.ProducerBatchMaxBytes(20<<20), kgo.BrokerMaxWriteBytes(64<<20), kgo.RecordDeliveryTimeout(10*time.Second))
	if err != nil {
		return err
	}
	defer client.Close()
	client.ProduceSync(e.ctx, &kgo.Record{Value: make([]byte, 16<<20)})
	if conn, err := e.watch("bombs", ""); err == nil {
		awaitFrame(conn)
		conn.Close()
	}
	return nil
}

// names gives clients, members, tabs and topics a hostile name that contains control characters and HTML.
func names(e *enemy, n int) error {
	client, err := e.client("names", kgo.ClientID(evil), kgo.ConsumerGroup("g"+evil), kgo.InstanceID(evil), kgo.ConsumeTopics("orders"))
	if err != nil {
		return err
	}
	defer client.Close()
	client.ProduceSync(e.ctx, &kgo.Record{Key: []byte(evil), Value: []byte(evil)})
	ctx, cancel := context.WithTimeout(e.ctx, time.Second)
	defer cancel()
	client.PollFetches(ctx)
	e.runScript("names", "topic create "+evil, "producer add "+evil+" topic=orders", "consumer add c group="+evil+" topics=orders")
	if conn, err := e.watch("names", evil); err == nil {
		conn.WriteMessage(websocket.BinaryMessage, append([]byte{room.ToScript, 0, 0, 0, 0}, "send orders "+evil...))
		e.keepOpen(conn.NetConn())
	}
	return nil
}

// partitions tries to create thousands of topics, some with millions of partitions.
func partitions(e *enemy, n int) error {
	client, err := e.client("many")
	if err != nil {
		return err
	}
	defer client.Close()
	create := kmsg.NewPtrCreateTopicsRequest()
	create.TimeoutMillis = 10_000
	for i := range 1000 {
		topic := kmsg.NewCreateTopicsRequestTopic()
		topic.Topic, topic.ReplicationFactor = fmt.Sprintf("many-%d-%d", n, i), 1
		topic.NumPartitions = []int32{1, 1000, 3_000_000, math.MaxInt32}[i%4]
		create.Topics = append(create.Topics, topic)
	}
	answer, err := create.RequestWith(e.ctx, client)
	if err != nil {
		return nil // the server was too busy; the honest visitors' checks cover that
	}
	for i, topic := range answer.Topics {
		if size := create.Topics[i].NumPartitions; size >= 3_000_000 && topic.ErrorCode == 0 && strings.HasPrefix(topic.Topic, "many-") {
			return fmt.Errorf("there is a topic with %d partitions", size)
		}
	}
	more := kmsg.NewPtrCreatePartitionsRequest()
	more.Topics = []kmsg.CreatePartitionsRequestTopic{{Topic: "orders", Count: math.MaxInt32}}
	if answer, err := more.RequestWith(e.ctx, client); err == nil && answer.Topics[0].ErrorCode == 0 {
		return fmt.Errorf("orders has %d partitions", math.MaxInt32)
	}
	return nil
}
