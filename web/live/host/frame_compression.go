package host

import (
	"bytes"
	"compress/flate"
	"encoding/binary"
	"sync"

	"partita/engine/room"
)

// Limits for frame compression.
const (
	// maxRecentFrames is the number of recent frames that are cached for each viewport. A viewer with high latency can
	// be several frames behind the other viewers.
	maxRecentFrames = 8
	// maxViewports is the maximum number of viewports whose frames are cached.
	maxViewports = 32
	// partBytes is the approximate size of the parts into which a frame is split. Each part is compressed with the
	// same part of the previous frame as its dictionary. Splitting is needed because DEFLATE can refer back only
	// 32 KB, and the frame for a class of 200 is larger.
	partBytes = 12 << 10
	// maxParts is the maximum number of parts. A larger frame is compressed without reference to the previous
	// frame.
	maxParts = 255
)

// packer compresses frames (room.FromPacked) for the viewers that support it. Each frame is compressed as a delta
// against the last frame that the viewer received.
type packer struct {
	out    bytes.Buffer
	recent map[viewport][]picture // recent frames of each viewport, oldest first
	round  map[change][]byte      // cache of compressed frames for this round of publishing
	count  uint64
}

// writers is a pool of compressors that all rooms share. Each compressor holds about 1 MB and is needed only while
// a frame is compressed.
var writers = sync.Pool{New: func() any {
	w, _ := flate.NewWriter(nil, flate.DefaultCompression) // only an invalid level is an error
	return w
}}

// picture is a frame that was sent to viewers, with its id.
type picture struct {
	id     uint64
	packet []byte
}

// change is the cache key of a compressed frame: the viewport and the id of the base frame, or 0 for no base.
type change struct {
	view viewport
	base uint64
}

// pack compresses a frame for one viewer. The parameter base is the id of the last frame that this viewer
// received. pack returns the compressed packet and the id of the new frame.
func (p *packer) pack(view viewport, packet []byte, base uint64) ([]byte, uint64) {
	list := p.recent[view]
	if len(list) == 0 || &list[len(list)-1].packet[0] != &packet[0] { // the frame is not in the list yet
		if p.recent == nil || len(p.recent) >= maxViewports && list == nil {
			p.recent = map[viewport][]picture{}
		}
		p.count++
		if list = append(list, picture{p.count, packet}); len(list) > maxRecentFrames {
			list = append(list[:0], list[1:]...)
		}
		p.recent[view] = list
	}
	id, before := list[len(list)-1].id, []byte(nil)
	for _, old := range list[:len(list)-1] {
		if old.id == base && len(old.packet)/partBytes < maxParts {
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
		packed = p.compress(packet, before)
		p.round[change{view, base}] = packed
	}
	return packed, id
}

// compress compresses a packet. The second argument is the receiver's previous frame, which serves as the
// dictionary. If it is nil, no dictionary is used.
func (p *packer) compress(packet, before []byte) []byte {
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
