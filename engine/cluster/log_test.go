package cluster

import (
	"bytes"
	"strconv"
	"testing"

	"partita/engine/kafka/batch"
	"partita/engine/kafka/protocol"
)

const client = protocol.Session(7)

// records returns a batch with one record per value. The timestamps start at the given time and are 1 ms apart.
func records(at int64, values ...string) []byte {
	var b batch.Builder
	b.Reset(nil)
	for i, v := range values {
		b.Add(at+int64(i), []byte("k"), []byte(v), nil)
	}
	return b.Finish()
}

// request applies a command and returns its reply. It fails the test unless there is exactly one reply.
func request(t *testing.T, e *Engine, at protocol.Time, cmd protocol.Command) protocol.Reply {
	t.Helper()
	replies := replies(e, at, cmd)
	if len(replies) != 1 {
		t.Fatalf("%T: got %d replies, want 1", cmd, len(replies))
	}
	return replies[0]
}

func replies(e *Engine, at protocol.Time, cmd protocol.Command) []protocol.Reply {
	e.Apply(at, client, 1, cmd)
	return drain(e)
}

func drain(e *Engine) []protocol.Reply {
	got := append([]protocol.Reply(nil), e.Ready().Replies...)
	e.Advance()
	return got
}

func newTopic(t *testing.T, partitions int32, config ...protocol.ConfigEntry) (*Engine, protocol.TopicID) {
	t.Helper()
	e := New(Config{Seed: 1})
	r := request(t, e, 0, &protocol.CreateTopic{Name: "orders", Partitions: partitions, ReplicationFactor: 1, Config: config})
	if r.Code != protocol.None {
		t.Fatalf("CreateTopic failed with %v", r.Code)
	}
	return e, r.Body.(*protocol.CreateTopicReply).Topic
}

func TestCreateTopicRefusals(t *testing.T) {
	e, _ := newTopic(t, 1)
	for _, c := range []struct {
		cmd  protocol.CreateTopic
		want protocol.Code
	}{
		{protocol.CreateTopic{Name: "orders", Partitions: 1}, protocol.TopicAlreadyExists},
		{protocol.CreateTopic{Name: "<script>", Partitions: 1}, protocol.InvalidTopic},
		{protocol.CreateTopic{Name: "", Partitions: 1}, protocol.InvalidTopic},
		{protocol.CreateTopic{Name: "..", Partitions: 1}, protocol.InvalidTopic},
		{protocol.CreateTopic{Name: protocol.OffsetsTopic, Partitions: 1}, protocol.TopicAlreadyExists},
		{protocol.CreateTopic{Name: "t", Partitions: 0}, protocol.InvalidPartitions},
		{protocol.CreateTopic{Name: "t", Partitions: protocol.MaxPartitions + 1}, protocol.InvalidPartitions},
		{protocol.CreateTopic{Name: "t", Partitions: 1, ReplicationFactor: 3}, protocol.InvalidReplicationFactor},
		{protocol.CreateTopic{Name: "t", Partitions: 1, Config: []protocol.ConfigEntry{{Name: "no.such", Value: "1"}}}, protocol.InvalidConfig},
		{protocol.CreateTopic{Name: "t", Partitions: 1, Config: []protocol.ConfigEntry{{Name: "retention.ms", Value: "soon"}}}, protocol.InvalidConfig},
		{protocol.CreateTopic{Name: "t", Partitions: -1}, protocol.None},
	} {
		if got := request(t, e, 0, &c.cmd).Code; got != c.want {
			t.Errorf("CreateTopic %+v: got %v, want %v", c.cmd, got, c.want)
		}
	}
}

func TestProduceAssignsOffsetsAndStampsThem(t *testing.T) {
	e, id := newTopic(t, 2)
	for i, want := range []protocol.Offset{0, 2, 4} {
		r := request(t, e, protocol.Time(i), &protocol.Produce{Topic: id, Partition: 1, Acks: -1, Batch: records(10, "a", "b")})
		if r.Code != protocol.None || r.Offset != want || r.At != -1 {
			t.Fatalf("produce %d: got %+v, want offset %d", i, r, want)
		}
	}
	view, _ := e.Partition(id, 1)
	if view.LogStart != 0 || view.LogEnd != 6 || view.HighWatermark != 6 {
		t.Fatalf("got partition %+v, want log start 0, log end 6 and high watermark 6", view)
	}
	got, code := e.Read(id, 1, 2, 1)
	if code != protocol.None {
		t.Fatal(code)
	}
	h, err := batch.Check(got)
	if err != nil || h.BaseOffset != 2 || h.LastOffset() != 3 || h.LeaderEpoch != 0 {
		t.Fatalf("the stored batch has header %+v and error %v, want offsets 2 to 3 in leader epoch 0", h, err)
	}
}

func TestProduceRefusals(t *testing.T) {
	e, id := newTopic(t, 1, protocol.ConfigEntry{Name: "max.message.bytes", Value: "200"})
	good := records(0, "a")
	cut := good[:len(good)-1]
	for name, c := range map[string]struct {
		cmd  protocol.Produce
		want protocol.Code
	}{
		"no such topic":     {protocol.Produce{Topic: 99, Acks: 1, Batch: good}, protocol.UnknownTopicOrPartition},
		"no such partition": {protocol.Produce{Topic: id, Partition: 1, Acks: 1, Batch: good}, protocol.UnknownTopicOrPartition},
		"negative":          {protocol.Produce{Topic: id, Partition: -1, Acks: 1, Batch: good}, protocol.UnknownTopicOrPartition},
		"acks":              {protocol.Produce{Topic: id, Acks: 2, Batch: good}, protocol.InvalidRequiredAcks},
		"too large":         {protocol.Produce{Topic: id, Acks: 1, Batch: records(0, string(make([]byte, 200)))}, protocol.MessageTooLarge},
		"cut short":         {protocol.Produce{Topic: id, Acks: 1, Batch: cut}, protocol.CorruptMessage},
		"two batches":       {protocol.Produce{Topic: id, Acks: 1, Batch: append(records(0, "a"), good...)}, protocol.CorruptMessage},
		"empty":             {protocol.Produce{Topic: id, Acks: 1}, protocol.CorruptMessage},
	} {
		if got := request(t, e, 0, &c.cmd).Code; got != c.want {
			t.Errorf("%s: got %v, want %v", name, got, c.want)
		}
	}
	if view, _ := e.Partition(id, 0); view.LogEnd != 0 {
		t.Errorf("a rejected batch was appended to the partition: %+v", view)
	}
}

func TestAcksZeroHasNoReply(t *testing.T) {
	e, id := newTopic(t, 1)
	if got := replies(e, 0, &protocol.Produce{Topic: id, Batch: records(0, "a")}); len(got) != 0 {
		t.Fatalf("a Produce with acks=0 got the replies %+v, want none", got)
	}
	if view, _ := e.Partition(id, 0); view.LogEnd != 1 {
		t.Fatalf("the record with acks=0 was not appended to the partition: %+v", view)
	}
}

func TestLogAppendTime(t *testing.T) {
	e, id := newTopic(t, 1, protocol.ConfigEntry{Name: "message.timestamp.type", Value: "LogAppendTime"})
	r := request(t, e, 500, &protocol.Produce{Topic: id, Acks: 1, Batch: records(3, "a", "b")})
	if r.At != 500 {
		t.Fatalf("got append time %d, want 500", r.At)
	}
	got, _ := e.Read(id, 0, 0, 1)
	if h, err := batch.Check(got); err != nil || !h.IsLogAppendTime() || h.MaxTimestamp != 500 {
		t.Fatalf("the stored batch has header %+v and error %v, want LogAppendTime and MaxTimestamp 500", h, err)
	}
}

func TestListOffsets(t *testing.T) {
	e, id := newTopic(t, 1)
	request(t, e, 0, &protocol.Produce{Topic: id, Acks: 1, Batch: records(100, "a", "b", "c")}) // timestamps 100, 101, 102
	request(t, e, 0, &protocol.Produce{Topic: id, Acks: 1, Batch: records(50, "d", "e")})       // out-of-order timestamps 50, 51
	request(t, e, 0, &protocol.Produce{Topic: id, Acks: 1, Batch: records(200, "f")})
	for _, c := range []struct {
		at     int64
		offset protocol.Offset
		time   protocol.Time
	}{
		{protocol.TimestampEarliest, 0, -1}, {protocol.TimestampLatest, 6, -1}, {protocol.TimestampMax, 5, 200},
		{0, 0, 100}, {101, 1, 101}, {103, 5, 200}, {200, 5, 200}, {201, -1, -1},
	} {
		r := request(t, e, 0, &protocol.ListOffsets{Topic: id, Timestamp: c.at})
		if r.Offset != c.offset || r.At != c.time || r.Code != protocol.None {
			t.Errorf("ListOffsets for timestamp %d: got offset %d and time %d, want %d and %d", c.at, r.Offset, r.At, c.offset, c.time)
		}
	}
}

func TestRetentionMovesTheLogStart(t *testing.T) {
	e, id := newTopic(t, 1, protocol.ConfigEntry{Name: "internal.segment.bytes", Value: "200"}, protocol.ConfigEntry{Name: "retention.bytes", Value: "300"})
	for i := range 10 {
		request(t, e, protocol.Time(i), &protocol.Produce{Topic: id, Acks: 1, Batch: records(int64(i), strconv.Itoa(i))})
	}
	before, _ := e.Partition(id, 0)
	e.Tick(300_000)
	view, _ := e.Partition(id, 0)
	if view.LogStart == 0 || view.LogEnd != 10 || view.Bytes >= before.Bytes || view.Bytes < 300 {
		t.Fatalf("got partition %+v after retention and %+v before, want a later log start and a smaller log of at least 300 bytes", view, before)
	}
	last := e.Ready().Events[len(e.Ready().Events)-1]
	if last.Kind != protocol.KindLogStartMoved || last.Offset != 0 || last.End != view.LogStart {
		t.Fatalf("the last event is %+v, want KindLogStartMoved from 0 to the new log start", last)
	}
	e.Advance()
	r := request(t, e, 300_001, &protocol.Fetch{Parts: []protocol.FetchPart{{Topic: id, Offset: 0, MaxBytes: 1000}}, MaxBytes: 1000})
	if got := r.Body.(*protocol.FetchReply).Parts[0]; got.Code != protocol.OffsetOutOfRange || got.LogStartOffset != view.LogStart {
		t.Fatalf("a fetch below the log start got %+v, want OffsetOutOfRange with the log start offset", got)
	}
}

func TestReadersKeepWhatTheyWereLent(t *testing.T) {
	e, id := newTopic(t, 1)
	request(t, e, 0, &protocol.Produce{Topic: id, Acks: 1, Batch: records(0, "first")})
	lent, _ := e.Read(id, 0, 0, 1000)
	want := bytes.Clone(lent)
	for range 2000 {
		request(t, e, 0, &protocol.Produce{Topic: id, Acks: 1, Batch: records(0, "more")})
	}
	if !bytes.Equal(lent, want) {
		t.Fatal("later appends modified the bytes that Read returned")
	}
}

func TestTimestampLimits(t *testing.T) {
	e, id := newTopic(t, 1, protocol.ConfigEntry{Name: "message.timestamp.before.max.ms", Value: "1000"}, protocol.ConfigEntry{Name: "message.timestamp.after.max.ms", Value: "500"})
	for _, c := range []struct {
		at   int64
		want protocol.Code
	}{{9_000, protocol.None}, {8_999, protocol.InvalidTimestamp}, {10_499, protocol.None}, {10_500, protocol.InvalidTimestamp}, {-1, protocol.None}} {
		b := batch.Builder{}
		b.Reset(nil)
		b.Add(c.at, nil, []byte("v"), nil)
		if c.at >= 0 { // add a second, later record: the limits apply to every record
			b.Add(c.at+1, nil, []byte("v"), nil)
		}
		if r := request(t, e, 10_000, &protocol.Produce{Topic: id, Acks: 1, Batch: b.Finish()}); r.Code != c.want {
			t.Errorf("a record with timestamp %d, produced at time 10000: got %v, want %v", c.at, r.Code, c.want)
		}
	}
	request(t, e, 10_000, &protocol.AlterConfig{Topic: "orders", Entries: []protocol.ConfigEntry{{Name: "message.timestamp.type", Value: "LogAppendTime"}}})
	if r := request(t, e, 10_000, &protocol.Produce{Topic: id, Acks: 1, Batch: records(1, "v")}); r.Code != protocol.None {
		t.Errorf("an old timestamp with LogAppendTime: got %v, want no error", r.Code)
	}
}

func TestCompactedTopicsWantKeys(t *testing.T) {
	e, id := newTopic(t, 1, protocol.ConfigEntry{Name: "cleanup.policy", Value: "compact"})
	var b batch.Builder
	b.Reset(nil)
	b.Add(1, []byte("k"), []byte("v"), nil)
	b.Add(1, nil, []byte("v"), nil)
	if r := request(t, e, 0, &protocol.Produce{Topic: id, Acks: 1, Batch: b.Finish()}); r.Code != protocol.InvalidRecord {
		t.Errorf("a record without a key: got %v, want InvalidRecord", r.Code)
	}
	if r := request(t, e, 0, &protocol.Produce{Topic: id, Acks: 1, Batch: records(1, "v")}); r.Code != protocol.None {
		t.Errorf("records with keys: got %v, want no error", r.Code)
	}
}
