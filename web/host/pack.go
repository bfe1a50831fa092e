package host

import (
	"bytes"
	"compress/flate"
	"encoding/binary"
	"sync"

	"partita/engine/room"
)

// Bounds of packing frames.
const (
	// recentMost is how many frames of a viewport are remembered: one that comes from far away
	// asks again when others have seen the next ones.
	recentMost = 8
	// viewportsMost bounds the viewports whose frames are remembered.
	viewportsMost = 32
	// partBytes is about how long a part of a frame is that refers to the one before. DEFLATE refers
	// 32 KB back, and the frame of a class of 200 is longer.
	partBytes = 12 << 10
	// partsMost bounds how many there are: a frame that needs more stands alone.
	partsMost = 255
)

// packer packs frames for viewers that can unpack them (room.FromPacked), each as what it
// adds to the last frame that the viewer has.
type packer struct {
	out    bytes.Buffer
	recent map[viewport][]picture // the newest last
	round  map[change][]byte      // of the round of publishing that is on
	count  uint64
}

// writers are shared by all rooms, because each holds about 1 MB and is needed only during squeeze.
var writers = sync.Pool{New: func() any {
	w, _ := flate.NewWriter(nil, flate.DefaultCompression) // only an invalid level is an error
	return w
}}

// picture is a frame that was shown.
type picture struct {
	id     uint64
	packet []byte
}

// change is a frame as it follows another; base 0 is none.
type change struct {
	view viewport
	base uint64
}

// pack gives the packet of a frame for a viewer whose last one was base, and the frame's id.
func (p *packer) pack(view viewport, packet []byte, base uint64) ([]byte, uint64) {
	list := p.recent[view]
	if len(list) == 0 || &list[len(list)-1].packet[0] != &packet[0] { // the first of this round
		if p.recent == nil || len(p.recent) >= viewportsMost && list == nil {
			p.recent = map[viewport][]picture{}
		}
		p.count++
		if list = append(list, picture{p.count, packet}); len(list) > recentMost {
			list = append(list[:0], list[1:]...)
		}
		p.recent[view] = list
	}
	id, before := list[len(list)-1].id, []byte(nil)
	for _, old := range list[:len(list)-1] {
		if old.id == base && len(old.packet)/partBytes < partsMost {
			before = old.packet
		}
	}
	if before == nil {
		base = 0
	}
	packed := p.round[change{view, base}]
	if packed == nil {
		if p.round == nil {
			p.round = map[change][]byte{}
		}
		packed = p.squeeze(packet, before)
		p.round[change{view, base}] = packed
	}
	return packed, id
}

// squeeze compresses a packet behind another one, which the other end has.
func (p *packer) squeeze(packet, before []byte) []byte {
	p.out.Reset()
	writer := writers.Get().(*flate.Writer)
	defer writers.Put(writer)
	writer.Reset(&p.out)
	if before == nil {
		writer.Write(packet)
		writer.Close()
		return append([]byte{room.FromPacked, 0}, p.out.Bytes()...)
	}
	parts := len(before)/partBytes + 1
	packed := []byte{room.FromPacked, byte(parts)}
	for i := range parts {
		writer.Write(room.Part(before, i, parts))
		writer.Flush()
		p.out.Reset()
		writer.Write(room.Part(packet, i, parts))
		writer.Flush()
		packed = append(binary.LittleEndian.AppendUint32(packed, uint32(p.out.Len())), p.out.Bytes()...)
	}
	return packed
}
