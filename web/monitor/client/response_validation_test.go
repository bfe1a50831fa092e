package client

import (
	"encoding/binary"
	"errors"
	"io"
	"math"
	"net"
	"strings"
	"testing"

	"github.com/twmb/franz-go/pkg/kmsg"

	"partita/engine/kafka/batch"
)

// replayConn is a fake connection that returns prepared bytes from Read.
type replayConn struct {
	net.Conn
	io.Reader
}

func (r replayConn) Read(p []byte) (int, error) { return r.Reader.Read(p) }

// throughGate reads body through a gate as the response to a version 4 request, and returns the gate's error.
func throughGate(key kmsg.Key, body []byte) error {
	frame := binary.BigEndian.AppendUint32(binary.BigEndian.AppendUint32(nil, uint32(4+len(body))), 1)
	g := &gate{Conn: replayConn{Reader: strings.NewReader(string(append(frame, body...)))}}
	g.addPending(1, requestKind{key, 4})
	_, err := io.ReadAll(g)
	return err
}

// TestAnswersAreChecked checks that each validation rule rejects an impossible response, and that unusual but
// valid values pass.
func TestAnswersAreChecked(t *testing.T) {
	t.Parallel()
	type partitions = []kmsg.MetadataResponseTopicPartition
	topic := func(parts partitions) kmsg.Response {
		return &kmsg.MetadataResponse{Topics: []kmsg.MetadataResponseTopic{{Partitions: parts}}}
	}
	fetched := func(p kmsg.FetchResponseTopicPartition) kmsg.Response {
		return &kmsg.FetchResponse{Topics: []kmsg.FetchResponseTopic{{Partitions: []kmsg.FetchResponseTopicPartition{p}}}}
	}
	records := func(h batch.Header) kmsg.Response {
		b := h.Append(nil)
		batch.Seal(b)
		return fetched(kmsg.FetchResponseTopicPartition{RecordBatches: b})
	}
	committed := func(p kmsg.OffsetFetchResponseTopicPartition) kmsg.Response {
		return &kmsg.OffsetFetchResponse{Topics: []kmsg.OffsetFetchResponseTopic{{Partitions: []kmsg.OffsetFetchResponseTopicPartition{p}}}}
	}
	for _, c := range []struct {
		answer kmsg.Response
		want   string // substring of the expected error; empty if the response is valid
	}{
		{topic(partitions{{Partition: 1, Leader: -1}, {Partition: 0}}), ""},
		{topic(partitions{{Partition: 1}}), "not numbered"},
		{topic(partitions{{}, {}}), "not numbered"},
		{topic(partitions{{Replicas: []int32{1, 2, 1}}}), "two replicas"},
		{topic(partitions{{ISR: []int32{1, math.MinInt32}}}), "ISR is -2147483648"},
		{&kmsg.MetadataResponse{Brokers: []kmsg.MetadataResponseBroker{{NodeID: 1}, {NodeID: 1}}}, "listed twice"},
		{&kmsg.MetadataResponse{ThrottleMillis: math.MaxInt32}, "ThrottleMillis"},
		{fetched(kmsg.FetchResponseTopicPartition{HighWatermark: math.MaxInt64}), "HighWatermark"},
		{records(batch.Header{LastOffsetDelta: 5}), ""}, // the log cleaner has removed all records
		{records(batch.Header{BaseOffset: -5}), "from offset -5"},
		{records(batch.Header{Count: math.MaxInt32}), "has 2147483647 records"},
		{committed(kmsg.OffsetFetchResponseTopicPartition{Offset: math.MaxInt64}), ""}, // a client can commit any offset
		{committed(kmsg.OffsetFetchResponseTopicPartition{Partition: -1}), "Partition is -1"},
	} {
		c.answer.SetVersion(4)
		err := throughGate(kmsg.Key(c.answer.Key()), c.answer.AppendTo(nil))
		if c.want == "" && err != nil || c.want != "" && !(errors.Is(err, ErrUnreadable) && strings.Contains(err.Error(), c.want)) {
			t.Errorf("%+v: the error is %v, want %q", c.answer, err, c.want)
		}
	}
	// A ListGroups response that has no groups but claims 4 billion tagged fields.
	if err := throughGate(kmsg.ListGroups, []byte("\x00\x00\x00\x00\x00\x00\x00\x01\xff\xff\xff\xff\x0f")); !errors.Is(err, ErrUnreadable) {
		t.Errorf("response with a false count of tagged fields: got error %v, want ErrUnreadable", err)
	}
}
