package broker

import (
	"encoding/binary"
	"io"
	"net"
	"strconv"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/twmb/franz-go/pkg/kadm"
	"github.com/twmb/franz-go/pkg/kgo"
	"github.com/twmb/franz-go/pkg/kmsg"

	"partita/engine/cluster"
	"partita/engine/kafka/protocol"
	"partita/web/live/host"
)

// pipe connects to the server through net.Pipe. The channel ended is closed when the server has finished with the
// connection.
func pipe(t testing.TB, s *Server) (r *raw, ended chan struct{}) {
	ours, theirs := net.Pipe()
	ended = make(chan struct{})
	go func() { s.ServeConn(theirs, protocol.FirstBroker); close(ended) }()
	ours.SetDeadline(time.Now().Add(testTimeout))
	t.Cleanup(func() { ours.Close() })
	return &raw{t: t, Conn: ours}, ended
}

// waitForEnd waits until the channel ended is closed, and fails the test after a timeout. The parameter "what"
// describes the connection in the failure message.
func waitForEnd(t *testing.T, what string, ended chan struct{}) {
	t.Helper()
	select {
	case <-ended:
	case <-time.After(testTimeout):
		t.Fatal(what, " is served on")
	}
}

// TestSlowConnections checks that the server closes a connection that is silent, sends a request byte by byte, or
// does not read its responses. A normal connection stays open.
func TestSlowConnections(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s, _ := pipes(t)
		s.limits = limits{idle: 200 * time.Millisecond, frame: 200 * time.Millisecond, write: 200 * time.Millisecond, stall: usual.stall}
		_, silent := pipe(t, s)
		waitForEnd(t, "a silent connection", silent)

		slow, slowEnded := pipe(t, s)
		go func() {
			for _, b := range bytesOf(produceOf(1), 1) {
				if _, err := slow.Write([]byte{b}); err != nil {
					return
				}
				select {
				case <-slowEnded:
				case <-time.After(20 * time.Millisecond):
				}
			}
		}()
		waitForEnd(t, "a connection that sends a byte at a time", slowEnded)

		deaf, deafEnded := pipe(t, s) // a pipe has no buffer, so an unread response blocks the write
		deaf.send(kmsg.NewPtrApiVersionsRequest())
		waitForEnd(t, "a connection that does not read", deafEnded)

		good, goodEnded := pipe(t, s)
		for range 20 {
			if a := roundTrip(good, kmsg.NewPtrApiVersionsRequest(), kmsg.NewPtrApiVersionsResponse()); len(a.ApiKeys) == 0 {
				t.Error("ApiVersions returned no APIs")
			}
			select {
			case <-goodEnded:
				t.Fatal("the server closed a well-behaved connection")
			case <-time.After(20 * time.Millisecond):
			}
		}
	})
}

// TestLargeRequests checks that a request over 100 MiB, or over 2 MiB without records, closes only its own
// connection. A Produce of 10 MiB is accepted.
func TestLargeRequests(t *testing.T) {
	p := start(t)
	p.topic("large partitions=1 max.message.bytes=20000000 segment.bytes=20000000")
	good := p.dial()
	roundTrip(good, kmsg.NewPtrApiVersionsRequest(), kmsg.NewPtrApiVersionsResponse())
	for _, size := range []int{maxRequestBytes + 1, 1<<31 - 1, -1} {
		r := p.dial()
		r.Write(binary.BigEndian.AppendUint32(nil, uint32(size)))
		if _, err := r.Read(make([]byte, 1)); err != io.EOF && !strings.Contains(err.Error(), "reset") {
			t.Errorf("after announcing a request of %d bytes: got %v, want the connection to be closed", size, err)
		}
	}
	q := kmsg.NewPtrMetadataRequest()
	q.Topics = []kmsg.MetadataRequestTopic{{Topic: kmsg.StringPtr(strings.Repeat("x", 30_000))}}
	for len(q.Topics) < 100 {
		q.Topics = append(q.Topics, q.Topics[0])
	}
	r := p.dial()
	r.Write(bytesOf(q, 1))
	if err := r.readResponse(1, kmsg.NewPtrMetadataResponse()); err == nil {
		t.Error("a Metadata request of 3 MB was answered, want the connection to be closed")
	}
	c := p.franz(kgo.DefaultProduceTopic("large"), kgo.ProducerBatchMaxBytes(20<<20), kgo.ProducerBatchCompression(kgo.NoCompression()), kgo.ConsumeTopics("large"), kgo.FetchMaxPartitionBytes(20<<20))
	if err := c.ProduceSync(within(t), &kgo.Record{Value: make([]byte, 10<<20)}).FirstErr(); err != nil {
		t.Error(err)
	}
	if got := pollRecords(t, c, 1); len(got[0].Value) != 10<<20 {
		t.Errorf("the consumed record has %d bytes, want 10 MiB", len(got[0].Value))
	}
	roundTrip(good, kmsg.NewPtrApiVersionsRequest(), kmsg.NewPtrApiVersionsResponse())
}

// TestMostTopics checks that a room cannot exceed the server's limits for topics and partitions, with any API. The
// error message states the limit and its flag.
func TestMostTopics(t *testing.T) {
	p := start(t)
	admin := kadm.NewClient(p.franz())
	refused := func(what string, code int16, why *string, want string) {
		t.Helper()
		if code != int16(protocol.PolicyViolation) || !strings.Contains(text(why), want) {
			t.Errorf("%s: got code %d and %q, want POLICY_VIOLATION with the limit in the message", what, code, text(why))
		}
	}
	create := func(names []string, partitions int32) *kmsg.CreateTopicsResponse {
		q := kmsg.NewPtrCreateTopicsRequest()
		for _, name := range names {
			topic := kmsg.NewCreateTopicsRequestTopic()
			topic.Topic, topic.NumPartitions, topic.ReplicationFactor = name, partitions, 1
			q.Topics = append(q.Topics, topic)
		}
		a, err := q.RequestWith(within(t), p.franz())
		if err != nil {
			t.Fatal(err)
		}
		return a
	}
	large := create([]string{"large"}, protocol.MaxPartitions)
	refused("10,006 partitions", large.Topics[0].ErrorCode, large.Topics[0].ErrorMessage, "10006. "+cluster.RaiseLimit+"--max-partitions")
	grown, err := admin.CreatePartitions(within(t), protocol.MaxPartitions, host.TabsTopic)
	if err != nil || grown.Error() == nil {
		t.Errorf("growing the room to 10,006 partitions: got %v, %v, want an error", err, grown)
	}
	var names []string
	for i := range host.Usual.Topics {
		names = append(names, "t"+strconv.Itoa(i))
	}
	for i, made := range create(names, 1).Topics {
		if i < host.Usual.Topics-1 && made.ErrorCode != 0 {
			t.Errorf("creating topic %s within the limit failed with code %d: %q", made.Topic, made.ErrorCode, text(made.ErrorMessage))
		} else if i == host.Usual.Topics-1 {
			refused("topic 1001", made.ErrorCode, made.ErrorMessage, "at most 1000 topics here. "+cluster.RaiseLimit+"--max-topics")
		}
	}
	meta, err := admin.Metadata(within(t), "made-by-asking")
	if err != nil || meta.Topics["made-by-asking"].Err == nil {
		t.Errorf("a Metadata request for a 1001st topic: got %v, %+v, want an error for the topic", err, meta.Topics)
	}
}
