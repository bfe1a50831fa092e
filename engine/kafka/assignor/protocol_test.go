package assignor

import (
	"encoding/hex"
	"reflect"
	"testing"

	"partita/engine/kafka/wire"
)

// TestConsumerProtocolBytes checks the encoding against bytes written by hand from Kafka's
// ConsumerProtocolSubscription.json, ConsumerProtocolAssignment.json and StickyAssignor.java.
func TestConsumerProtocolBytes(t *testing.T) {
	owned := []TopicPartitions{{"a", []int32{0, 2}}}
	sub := Subscription{Topics: []string{"a", "bc"}, UserData: []byte{7}, Owned: owned, Generation: 5, Rack: "r1"}
	const (
		topics    = "00000002" + "000161" + "00026263" + "00000001" + "07"
		partition = "00000001" + "000161" + "00000002" + "00000000" + "00000002"
	)
	for version, want := range []string{
		"0000" + topics,
		"0001" + topics + partition,
		"0002" + topics + partition + "00000005",
		"0003" + topics + partition + "00000005" + "00027231",
	} {
		got := sub.Append(nil, int16(version))
		if hex.EncodeToString(got) != want {
			t.Errorf("encoded subscription version %d: got %x, want %s", version, got, want)
		}
		back, err := ParseSubscription(got)
		expect := sub
		if version < 3 {
			expect.Rack = ""
		}
		if version < 2 {
			expect.Generation = -1
		}
		if version < 1 {
			expect.Owned = nil
		}
		if err != nil || !reflect.DeepEqual(back, expect) {
			t.Errorf("subscription version %d does not round-trip: got %+v, %v", version, back, err)
		}
		for cut := range got {
			if _, err := ParseSubscription(got[:cut]); err != wire.ErrMalformed {
				t.Errorf("subscription version %d truncated to %d bytes: got %v, want ErrMalformed", version, cut, err)
			}
		}
	}
	empty := Subscription{Generation: -1}
	if got := empty.Append(nil, 3); hex.EncodeToString(got) != "0003"+"00000000"+"ffffffff"+"00000000"+"ffffffff"+"ffff" {
		t.Errorf("wrong encoding of an empty subscription: got %x", got)
	} else if back, err := ParseSubscription(got); err != nil || !reflect.DeepEqual(back, empty) {
		t.Errorf("an empty subscription does not round-trip: got %+v, %v", back, err)
	}
	a := Assignment{Partitions: owned, UserData: []byte{}}
	if got := a.Append(nil, 1); hex.EncodeToString(got) != "0001"+partition+"00000000" {
		t.Errorf("wrong encoding of an assignment: got %x", got)
	} else if back, err := ParseAssignment(got); err != nil || !reflect.DeepEqual(back, a) {
		t.Errorf("an assignment does not round-trip: got %+v, %v", back, err)
	}
	if back, err := ParseAssignment(nil); err != nil || back.Partitions != nil {
		t.Errorf("ParseAssignment(nil): got %+v, %v; want an empty assignment", back, err)
	}
	v1 := AppendStickyUserData(nil, owned, 9)
	if hex.EncodeToString(v1) != partition+"00000009" {
		t.Errorf("wrong encoding of sticky user data: got %x", v1)
	}
	for b, want := range map[string]int32{string(v1): 9, string(v1[:len(v1)-4]): -1} {
		if back, generation, err := ParseStickyUserData([]byte(b)); err != nil || generation != want || !reflect.DeepEqual(back, owned) {
			t.Errorf("sticky user data does not round-trip: got %+v, generation %d, error %v", back, generation, err)
		}
	}
	if _, _, err := ParseStickyUserData(v1[:len(v1)-5]); err != wire.ErrMalformed {
		t.Error("truncated sticky user data: want ErrMalformed, got", err)
	}
}

func TestConsumerProtocolNewer(t *testing.T) {
	s := Subscription{Topics: []string{"a"}, Generation: 3, Rack: "r"}
	b := append(s.Append(nil, 3), 1, 2, 3) // unknown fields of a future version
	b[1] = 9
	if back, err := ParseSubscription(b); err != nil || !reflect.DeepEqual(back, s) {
		t.Errorf("subscription of a future version: got %+v, %v; want the known fields and no error", back, err)
	}
	b[0] = 0x80
	if _, err := ParseSubscription(b); err != wire.ErrMalformed {
		t.Error("subscription with a negative version: want ErrMalformed, got", err)
	}
}

// FuzzConsumerProtocol parses arbitrary bytes as a subscription, an assignment and sticky user data. No parser may
// panic, and every parsed value must survive a round trip.
func FuzzConsumerProtocol(f *testing.F) {
	s := Subscription{Topics: []string{"a", "b"}, UserData: []byte{1}, Owned: []TopicPartitions{{"a", []int32{1}}}, Generation: 4, Rack: "r"}
	for version := range ProtocolVersion + 1 {
		f.Add(s.Append(nil, version))
	}
	a := Assignment{Partitions: s.Owned}
	f.Add(a.Append(nil, 0))
	f.Add(AppendStickyUserData(nil, s.Owned, 4))
	f.Add([]byte{0, 3, 0x7f, 255, 255, 255})
	f.Add([]byte{0, 0, 0, 0, 0, 1, 0, 0, 0x7f, 255, 255, 255})
	f.Fuzz(func(t *testing.T, b []byte) {
		if s, err := ParseSubscription(b); err == nil {
			back, err := ParseSubscription(s.Append(nil, ProtocolVersion))
			if err != nil || !reflect.DeepEqual(back, s) {
				t.Errorf("subscription %+v became %+v after a round trip, error %v", s, back, err)
			}
		}
		if a, err := ParseAssignment(b); err == nil {
			back, err := ParseAssignment(a.Append(nil, ProtocolVersion))
			if err != nil || !reflect.DeepEqual(back, a) {
				t.Errorf("assignment %+v became %+v after a round trip, error %v", a, back, err)
			}
		}
		if owned, generation, err := ParseStickyUserData(b); err == nil {
			back, again, err := ParseStickyUserData(AppendStickyUserData(nil, owned, generation))
			if err != nil || again != generation || !reflect.DeepEqual(back, owned) {
				t.Errorf("user data %+v became %+v after a round trip, error %v", owned, back, err)
			}
		}
	})
}
