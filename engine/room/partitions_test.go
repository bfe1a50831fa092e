package room_test

import (
	"strconv"
	"testing"

	"partita/engine/kafka/protocol"
	"partita/engine/room"
	"partita/engine/room/codec"
)

// TestRequestsDoNotGrowWithPartitions checks that a consumer sends one request per broker, not one per partition.
// Each response causes a poll, which visits all partitions. One request per partition would therefore make the
// cost quadratic.
func TestRequestsDoNotGrowWithPartitions(t *testing.T) {
	const one = "consumer add c1 group=g topics=t,u auto.offset.reset=earliest "
	for _, c := range []struct{ name, setup, work string }{
		{"classic", "", one + "\nadvance 6s"},
		{"KIP-848", "", one + "group.protocol=consumer\nadvance 6s"},
		{"new leaders", one + "\nproducer add p1 topic=t rate=1000/s keys=k1..k999\nadvance 1s\nproducer pause p1\nadvance 6s", "broker crash 102\nadvance 14s"},
		{"deleted topic", one + "\nadvance 6s", "topic delete u\nadvance 3s"},
	} {
		var steps [2]int64
		for i, partitions := range []int{12, 96} {
			r, run := grow(t, "topic create u partitions=# replication=2\n"+c.setup, c.work, partitions)
			steps[i] = -r.World().Steps()
			run()
			steps[i] += r.World().Steps()
			for _, p := range r.World().Consumer("c1").View().Partitions {
				if p.Position < 0 {
					t.Fatalf("%s: %s-%d has no position", c.name, p.Topic, p.Partition)
				}
			}
		}
		if steps[1] > steps[0]+steps[0]/4 {
			t.Errorf("%s: got %d steps with 12 partitions and %d with 96, want at most a quarter more", c.name, steps[0], steps[1])
		}
	}
}

// TestTabAsksForEachPartitionOnce checks that one packet cannot make the room search the same log thousands of
// times.
func TestTabAsksForEachPartitionOnce(t *testing.T) {
	h := newHall(t)
	c := h.takeSeat("")
	h.run(100)
	for _, cmd := range []protocol.Command{
		&protocol.ListOffsets{Parts: make([]protocol.AskedPart, 2)},
		&protocol.OffsetForLeaderEpoch{Parts: make([]protocol.AskedPart, 1100)},
		&protocol.Fetch{Parts: make([]protocol.FetchPart, 1100)},
	} {
		packet := codec.AppendCommand(append([]byte{room.ToCommand}, make([]byte, 9)...), cmd)
		if err := h.r.Receive(h.now, c.session, packet); err == nil {
			t.Errorf("%T with repeated partitions was accepted, want an error", cmd)
		}
	}
}

// TestSeatReadsManyPartitions checks that a tab can fetch all partitions of a large topic in one request.
func TestSeatReadsManyPartitions(t *testing.T) {
	const last = 1199
	h := newHall(t)
	h.must("topic create wide partitions="+strconv.Itoa(last+1), "send wide v key=k partition="+strconv.Itoa(last))
	c := h.takeSeat("topics=wide")
	h.run(1000)
	if topic, _ := h.r.World().Engine().Topic("wide"); h.r.TabPosition(c.session, topic.ID, last) != protocol.Offset(1) {
		t.Error("the seat has not read the last partition")
	}
}
