package cluster

import (
	"strconv"
	"testing"

	"partita/engine/kafka/protocol"
)

func TestDeleteRecords(t *testing.T) {
	e, id := newTopic(t, 1, protocol.ConfigEntry{Name: "internal.segment.bytes", Value: "200"})
	for i := range 10 {
		request(t, e, protocol.Time(i), &protocol.Produce{Topic: id, Acks: 1, Batch: records(int64(i), strconv.Itoa(i))})
	}
	for _, c := range []struct {
		before protocol.Offset
		code   protocol.Code
		start  protocol.Offset
	}{{11, protocol.OffsetOutOfRange, 0}, {-2, protocol.OffsetOutOfRange, 0}, {5, protocol.None, 5}, {3, protocol.None, 5}, {-1, protocol.None, 10}} {
		r := request(t, e, 10, &protocol.DeleteRecords{Topic: id, Before: c.before})
		if view, _ := e.Partition(id, 0); r.Code != c.code || view.LogStart != c.start || c.code == protocol.None && r.Offset != c.start {
			t.Errorf("DeleteRecords before %d: got %v, offset %d and log start %d; want %v and log start %d", c.before, r.Code, r.Offset, view.LogStart, c.code, c.start)
		}
		if err := e.Check(); err != nil {
			t.Fatal(err)
		}
	}
	before, _ := e.Partition(id, 0)
	many := request(t, e, 20, &protocol.Produce{Topic: id, Acks: 1, Batch: records(100, "a", "b", "c")})
	request(t, e, 20, &protocol.DeleteRecords{Topic: id, Before: many.Offset + 1})
	if r := request(t, e, 20, &protocol.ListOffsets{Topic: id, Timestamp: 1}); r.Offset != many.Offset+1 || r.At != 101 {
		t.Errorf("ListOffsets by time returned offset %d and timestamp %d, want the record at the log start with timestamp 101", r.Offset, r.At)
	}
	e.Tick(300_000)
	if after, _ := e.Partition(id, 0); after.Bytes >= before.Bytes || after.Bytes == 0 {
		t.Errorf("the log has %d bytes and had %d, want the segments below the log start deleted and the active segment kept", after.Bytes, before.Bytes)
	}
	e.Advance()
	request(t, e, 300_000, &protocol.AlterConfig{Topic: "orders", Entries: []protocol.ConfigEntry{{Name: "cleanup.policy", Value: "compact"}}})
	if r := request(t, e, 300_000, &protocol.DeleteRecords{Topic: id, Before: -1}); r.Code != protocol.PolicyViolation {
		t.Errorf("DeleteRecords on a compacted topic returned %v, want PolicyViolation", r.Code)
	}
}
