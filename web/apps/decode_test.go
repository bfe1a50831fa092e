package apps

import (
	"encoding/json"
	"slices"
	"testing"

	"partita/engine/kafka/assignor"
	"partita/engine/kafka/batch"
	"partita/engine/kafka/wire"
)

// ints encodes big-endian int32 values.
func ints(values ...int) (b []byte) {
	for _, v := range values {
		b = batch.AppendUint32(b, uint32(v))
	}
	return b
}

// TestOlderStreamsVersions checks the layouts that the recordings lack: older versions, and a named topology.
func TestOlderStreamsVersions(t *testing.T) {
	process, endpoint := ints(0, 0, 0, 7), wire.AppendBytes(nil, []byte("host:80"))
	for version, data := range map[int][]byte{
		2: slices.Concat(ints(2), process, ints(1, 0, 3, 0), endpoint),
		6: slices.Concat(ints(6, 6), process, ints(0, 1, 0, 3), endpoint),
		7: slices.Concat(ints(7, 7), process, endpoint, ints(0)),
	} {
		s, ok := decodeStreamsSubscription((&assignor.Subscription{UserData: data}).Append(nil, 1))
		if !ok || s.endpoint != "host:80" || s.process[31] != '7' {
			t.Errorf("subscription version %d: got %+v, %v", version, s, ok)
		}
	}
	// The tasks follow the sorted topics, whatever the order in the assignment.
	partitions := []assignor.TopicPartitions{{Topic: "b", Partitions: []int32{2}}, {Topic: "a", Partitions: []int32{2}}}
	for _, c := range []struct {
		data []byte
		want []taskInput
	}{
		{ints(1, 2, 5, 2, 0, 2, 0), []taskInput{{Task{"5", 2}, "a"}, {Task{"0", 2}, "b"}}},
		{ints(9, 9, 2, 5, 2, 0, 2, 0), []taskInput{{Task{"5", 2}, "a"}, {Task{"0", 2}, "b"}}},
		{ints(11, 11, 2, 5, 2, 2, 'x'<<16|'y', 0, 2, 0, 0), []taskInput{{Task{"xy__5", 2}, "a"}, {Task{"0", 2}, "b"}}},
		{ints(11, 11, 1, 5, 2, 0, 0), nil}, // fewer tasks than partitions
	} {
		a, ok := decodeStreamsAssignment((&assignor.Assignment{Partitions: partitions, UserData: c.data}).Append(nil, 1))
		if ok != (c.want != nil) || !slices.Equal(a.inputs, c.want) {
			t.Errorf("assignment %x: got %v, %v, want %v", c.data, a.inputs, ok, c.want)
		}
	}
}

// FuzzMember puts any bytes into a member of a recorded group, for one observation. The tracker must not panic, and
// its answer must stay valid and small.
func FuzzMember(f *testing.F) {
	var bases [][]byte
	for i, name := range []string{"streams", "connect"} {
		recording := readRecording(f, name)
		c := recording[len(recording)/2]
		text, _ := json.Marshal(c)
		bases = append(bases, text)
		for _, m := range c.Groups[0].Members {
			f.Add(uint8(i), m.Client, m.Subscription, m.Assignment)
		}
	}
	f.Fuzz(func(t *testing.T, base uint8, client string, subscription, assignment []byte) {
		var tracker Tracker
		for step := range int64(4) {
			c := &Cluster{}
			if err := json.Unmarshal(bases[int(base)%len(bases)], c); err != nil {
				t.Fatal(err)
			}
			switch c.At += 1000 * step; step {
			case 1:
				m := &c.Groups[0].Members[0]
				m.Client, m.Subscription, m.Assignment = client, subscription, assignment
			case 2:
				c.Groups[0].Members = c.Groups[0].Members[1:]
			}
			if answer := tracker.Update(c).Answer(Question); !json.Valid([]byte(answer)) || len(answer) > 2<<20 {
				t.Fatalf("step %d: the answer has %d bytes: %.200s", step, len(answer), answer)
			}
		}
	})
}
