package recording

import (
	"bytes"
	"encoding/hex"

	"partita/engine/kafka/batch"
	"partita/engine/kafka/protocol"
	"partita/engine/room/codec"
)

// maxDecompressedBytes is the maximum size of all records that AddDecompressed adds, in bytes. Hexadecimal digits double that size,
// and the playground opens files of at most 32 MB.
const maxDecompressedBytes = 7 << 20

// AddDecompressed returns the chunks of a recording's file with the decompressed records of each compressed batch added.
// The playground has no codecs, so it could not show those records otherwise. The function open decompresses one
// batch. Batches beyond maxDecompressedBytes stay compressed.
func AddDecompressed(pieces [][]byte, open func(batch []byte) []byte) (file [][]byte) {
	left := maxDecompressedBytes
	for _, piece := range pieces {
		copied, end := 0, 0
		for line := range bytes.Lines(piece) {
			if end += len(line); left <= 0 {
				break
			}
			records := openEntry(line, open)
			if left -= len(records); len(records) > 0 && left >= 0 {
				file = append(file, piece[copied:end], append(hex.AppendEncode([]byte("0 ~"), records), '\n'))
				copied = end
			}
		}
		file = append(file, piece[copied:])
	}
	return file
}

// openEntry returns the decompressed records of an entry that produces a compressed batch. It returns nil for any
// other entry.
func openEntry(line []byte, open func(batch []byte) []byte) []byte {
	if _, entry, _ := bytes.Cut(line, []byte(" ")); !bytes.HasPrefix(entry, []byte("!")) {
		return nil
	}
	raw, _ := hex.AppendDecode(nil, bytes.TrimSpace(line[bytes.LastIndexByte(line, ' '):]))
	cmd, _ := codec.DecodeRecorded(raw)
	produce, ok := cmd.(*protocol.Produce)
	if !ok || !isCompressed(produce.Batch) {
		return nil
	}
	if opened := open(produce.Batch); len(opened) > batch.HeaderSize && !isCompressed(opened) {
		return opened[batch.HeaderSize:]
	}
	return nil
}

func isCompressed(bytes []byte) bool {
	h, err := batch.Parse(bytes)
	return err == nil && h.Codec() != batch.None
}
