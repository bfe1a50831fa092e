package main

import (
	"encoding/binary"
	"errors"
	"fmt"
	"slices"
)

// Section ids. A WebAssembly module is an eight-byte header followed by sections, each with an id, a length and a
// body (WebAssembly core specification 2.0, chapter 5).
const (
	wasmCustom    = 0
	wasmImport    = 2
	wasmMemory    = 5
	wasmCode      = 10
	wasmData      = 11
	wasmDataCount = 12
)

var errWasm = errors.New("the file is not a WebAssembly module built by Go")

// section is one section of a WebAssembly module. Its body shares memory with the module.
type section struct {
	id   byte
	body []byte
}

// wasmReader decodes values from a WebAssembly module. After the first error it returns zero values.
type wasmReader struct {
	rest []byte
	bad  bool
}

func (r *wasmReader) number() int {
	v, n := binary.Uvarint(r.rest)
	if n <= 0 || v > 1<<32 {
		r.bad, r.rest = true, nil
		return 0
	}
	r.rest = r.rest[n:]
	return int(v)
}

// address reads a constant expression: i32.const n, end. Addresses are never negative.
func (r *wasmReader) address() int {
	if r.byte() != 0x41 {
		r.bad = true
	}
	v, shift := 0, 0
	for {
		b := r.byte()
		v |= int(b&0x7f) << shift
		if shift += 7; b < 0x80 || r.bad {
			break
		}
	}
	if r.byte() != 0x0b {
		r.bad = true
	}
	return v
}

func (r *wasmReader) byte() byte {
	if b := r.bytes(1); len(b) == 1 {
		return b[0]
	}
	return 0
}

func (r *wasmReader) bytes(n int) []byte {
	if n > len(r.rest) {
		r.bad, r.rest = true, nil
		return nil
	}
	b := r.rest[:n]
	r.rest = r.rest[n:]
	return b
}

// sections splits a WebAssembly module into its sections.
func sections(module []byte) ([]section, error) {
	r := wasmReader{rest: module}
	if string(r.bytes(8)) != "\x00asm\x01\x00\x00\x00" {
		return nil, errWasm
	}
	var all []section
	for len(r.rest) > 0 {
		id := r.byte()
		all = append(all, section{id, r.bytes(r.number())})
	}
	if r.bad {
		return nil, errWasm
	}
	return all, nil
}

// maxPages is the maximum of an engine's memory, in pages of 64 KiB: 1 GiB. See also maxHeap in wasm/port.
const maxPages = 1 << 14

// limitMemory returns the module with a maximum for its memory, so that no script can fill the reader's machine. Go's
// linker has no flag for that maximum.
func limitMemory(module []byte) ([]byte, error) {
	all, err := sections(module)
	if err != nil {
		return nil, err
	}
	i := slices.IndexFunc(all, func(s section) bool { return s.id == wasmMemory })
	if i < 0 {
		return nil, errWasm
	}
	const withMaximum = 1
	r := wasmReader{rest: all[i].body}
	count, flags, pages := r.number(), r.number(), r.number()
	if r.bad || count != 1 || flags > withMaximum || pages > maxPages {
		return nil, errWasm
	}
	all[i].body = binary.AppendUvarint(binary.AppendUvarint([]byte{1, withMaximum}, uint64(pages)), maxPages)
	out := slices.Clone(module[:8])
	for _, s := range all {
		out = s.appendTo(out)
	}
	return out, nil
}

func (s section) appendTo(module []byte) []byte {
	return append(binary.AppendUvarint(append(module, s.id), uint64(len(s.body))), s.body...)
}

// piece is a WebAssembly data segment: bytes that are copied into linear memory before the program starts.
type piece struct {
	at   int
	data []byte
}

// widestGap is the largest gap between two data segments, in bytes, that is filled with zeros to join them.
const widestGap = 4096

// pack returns a WebAssembly module that behaves the same but compresses better. It removes the custom sections,
// such as function names, and joins the data segments. It does not change code, and relies only on the WebAssembly
// standard.
//
// Go's linker omits every run of eight zeros. That splits the data into about 40,000 segments, each with an
// address and a length. After brotli, the zeros take almost no space, but the addresses make up 9 % of the module.
func pack(module []byte) ([]byte, error) {
	all, err := sections(module)
	if err != nil {
		return nil, err
	}
	out := append([]byte(nil), module[:8]...)
	for _, s := range all {
		switch s.id {
		case wasmCustom:
			continue
		case wasmDataCount:
			return nil, errors.New("the module's code may refer to pieces of data by number, so the pieces cannot be joined")
		case wasmData:
			pieces, err := readPieces(s.body)
			if err != nil {
				return nil, err
			}
			s.body = appendPieces(nil, joinPieces(pieces))
		}
		out = s.appendTo(out)
	}
	return out, nil
}

func readPieces(body []byte) ([]piece, error) {
	r := wasmReader{rest: body}
	pieces := make([]piece, r.number())
	for i := range pieces {
		if kind := r.number(); kind != 0 {
			return nil, fmt.Errorf("%w: data of kind %d", errWasm, kind)
		}
		pieces[i].at = r.address()
		pieces[i].data = r.bytes(r.number())
	}
	if r.bad || len(r.rest) > 0 {
		return nil, errWasm
	}
	return pieces, nil
}

// joinPieces sorts data segments by address and joins neighbouring segments. It fills the gaps with zeros,
// which is safe because linear memory starts as zeros.
func joinPieces(pieces []piece) []piece {
	slices.SortFunc(pieces, func(a, b piece) int { return a.at - b.at })
	var joined []piece
	for _, p := range pieces {
		if n := len(joined); n > 0 {
			last := &joined[n-1]
			if gap := p.at - last.at - len(last.data); gap >= 0 && gap <= widestGap {
				last.data = append(append(last.data, make([]byte, gap)...), p.data...)
				continue
			}
		}
		joined = append(joined, piece{p.at, slices.Clone(p.data)})
	}
	return joined
}

func appendPieces(out []byte, pieces []piece) []byte {
	out = binary.AppendUvarint(out, uint64(len(pieces)))
	for _, p := range pieces {
		out = append(appendSigned(append(out, 0, 0x41), p.at), 0x0b)
		out = binary.AppendUvarint(out, uint64(len(p.data)))
		out = append(out, p.data...)
	}
	return out
}

// appendSigned appends a number that is not negative as signed LEB128.
func appendSigned(out []byte, v int) []byte {
	for ; v >= 0x40; v >>= 7 { // bit 6 of the last byte is the sign
		out = append(out, byte(v&0x7f)|0x80)
	}
	return append(out, byte(v))
}
