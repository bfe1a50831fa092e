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

// unpackFrame decompresses a frame in the same way as the page does. The last argument is the previous frame.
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
		whole = append(binary.LittleEndian.AppendUint16(append(whole, 0), uint16(len(old))), byte(^len(old)), byte(^len(old)>>8)) // header of an uncompressed DEFLATE block
		whole = append(append(whole, old...), stream[4:4+size]...)
		stream = stream[4+size:]
	}
	all, err := io.ReadAll(flate.NewReader(bytes.NewReader(append(whole, 3, 0)))) // the bytes 3, 0 are an empty final DEFLATE block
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

// crowd adds the given numbers of consumers and viewers to a room, and returns the viewers. The viewers accept
// compressed frames.
func crowd(t testing.TB, h *Host, seats, viewers int) []*guestPeer {
	for i := range seats {
		if results, err := h.Script(fmt.Sprintf("consumer add s%d topics=orders group=billing", i)); err != nil || results[0].Error != "" {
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

// TestPackedFrames checks that delta-compressed frames decompress to the same bytes as uncompressed frames. One
// viewer requests frames less often, so its deltas refer to an older frame.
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
			want, at := plain.received().frames[len(plain.received().frames)-1], plain.received().times[len(plain.received().times)-1]
			for i, p := range list {
				if len(p.received().frames) == 0 {
					continue
				}
				frames[i] = unpackFrame(t, p.received().frames[len(p.received().frames)-1], frames[i])
				if p.clearFrames(); !p.received().times[len(p.received().times)-1].Equal(at) {
					continue // this viewer got a later frame, so the two cannot be compared
				}
				if same++; !bytes.Equal(frames[i], want) {
					t.Fatalf("round %d: the decompressed frame of viewer %d differs from the uncompressed frame", round, i)
				}
			}
		}
		if same < 100 {
			t.Errorf("only %d frames were compared, want at least 100", same)
		}
	})
}

// TestCrowdTraffic checks that a room with 200 consumers sends at most 10 MB a second to its 200 viewers.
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
				for _, f := range p.received().frames {
					sent, frames = sent+len(f), frames+1
				}
				p.clearFrames()
			}
		}
		t.Logf("%.1f MB/s, %d frames a second for each, of %d bytes", float64(sent)/seconds/1e6, frames/seconds/len(list), sent/frames)
		if sent/seconds > 10_000_000 {
			t.Errorf("200 viewers get %d bytes a second, want at most 10 MB; make frames smaller or improve the compression in frame_compression.go", sent/seconds)
		}
	})
}
