package host

import (
	"bytes"
	"compress/flate"
	"encoding/binary"
	"fmt"
	"io"
	"testing"
	"testing/synctest"
	"time"

	"partita/engine/room"
)

// unpackFrame does what a page does with a packed frame.
func unpackFrame(t testing.TB, packet, before []byte) []byte {
	t.Helper()
	if packet[0] != room.FromPacked {
		return packet
	}
	stream, parts := packet[2:], int(packet[1])
	if parts == 0 {
		frame, err := io.ReadAll(flate.NewReader(bytes.NewReader(stream)))
		if err != nil {
			t.Fatal(err)
		}
		return frame
	}
	var whole []byte
	for i := range parts {
		old, size := room.Part(before, i, parts), binary.LittleEndian.Uint32(stream)
		whole = append(binary.LittleEndian.AppendUint16(append(whole, 0), uint16(len(old))), byte(^len(old)), byte(^len(old)>>8)) // a stored block
		whole = append(append(whole, old...), stream[4:4+size]...)
		stream = stream[4+size:]
	}
	all, err := io.ReadAll(flate.NewReader(bytes.NewReader(append(whole, 3, 0)))) // the end of the stream
	if err != nil {
		t.Fatal(err)
	}
	frame := make([]byte, len(all)-len(before))
	for i := range parts {
		all = all[len(room.Part(before, i, parts)):]
		all = all[copy(room.Part(frame, i, parts), all):]
	}
	return frame
}

// crowd opens a room with so many seats and viewers that pull whenever they got a frame.
func crowd(t testing.TB, h *Host, seats, viewers int) []*guestPeer {
	for i := range seats {
		if results, err := h.Script(fmt.Sprintf("consumer add s%d topics=orders group=tabs", i)); err != nil || results[0].Error != "" {
			t.Fatal(err, results)
		}
	}
	list := make([]*guestPeer, viewers)
	for i := range list {
		p := &guestPeer{h: h}
		p.s, _ = h.Open(p, room.Visitor{Host: "/test"})
		h.Receive(p.s, []byte{room.ToHello, room.Version, room.RoleViewer, 0})
		h.Receive(p.s, []byte{room.ToUnpack})
		list[i] = p
	}
	return list
}

// TestPackedFrames: viewers get frames as what they add to the last one that each
// of them has, also those who ask late, and what they unpack is what others get unpacked.
func TestPackedFrames(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		rooms, _ := open(t)
		h := visit(t, rooms, "main")
		h.Script("producer add p1 topic=orders rate=50/s keys=k1..k9")
		list := crowd(t, h, 10, 12)
		plain := enter(t, h, room.RoleViewer)
		frames := make([][]byte, len(list))
		same := 0
		for round := range 40 {
			plain.pull(t)
			for i, p := range list {
				if i > 0 || round%3 == 0 {
					p.pull(t)
				}
			}
			time.Sleep(frameInterval)
			synctest.Wait()
			want, at := plain.frames[len(plain.frames)-1], plain.times[len(plain.times)-1]
			for i, p := range list {
				if len(p.frames) == 0 {
					continue
				}
				frames[i] = unpackFrame(t, p.frames[len(p.frames)-1], frames[i])
				if p.frames = nil; !p.times[len(p.times)-1].Equal(at) {
					continue // it asked a moment later, and got the next one
				}
				if same++; !bytes.Equal(frames[i], want) {
					t.Fatalf("round %d: viewer %d unpacks another frame than others get", round, i)
				}
			}
		}
		if same < 100 {
			t.Errorf("only %d frames were compared", same)
		}
	})
}

// TestCrowdTraffic: what 200 viewers of a room with 200 seats take, in bytes a second.
func TestCrowdTraffic(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		rooms, _ := open(t)
		h := visit(t, rooms, "main")
		h.Script("producer add p1 topic=orders rate=50/s keys=k1..k9")
		list := crowd(t, h, 200, 200)
		time.Sleep(10 * time.Second)
		const seconds = 5
		sent, frames := 0, 0
		for began := time.Now(); time.Since(began) < seconds*time.Second; {
			for _, p := range list {
				p.pull(t)
			}
			time.Sleep(frameInterval)
			synctest.Wait()
			for _, p := range list {
				for _, f := range p.frames {
					sent, frames = sent+len(f), frames+1
				}
				p.frames = nil
			}
		}
		t.Logf("%.1f MB/s, %d frames a second for each, of %d bytes", float64(sent)/seconds/1e6, frames/seconds/len(list), sent/frames)
		if sent/seconds > 10_000_000 {
			t.Errorf("200 viewers take %d bytes a second, more than 10 MB", sent/seconds)
		}
	})
}
