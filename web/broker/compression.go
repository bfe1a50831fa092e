package broker

import (
	"bytes"
	"encoding/binary"
	"errors"
	"io"
	"sync"

	"github.com/klauspost/compress/gzip"
	"github.com/klauspost/compress/snappy"
	"github.com/klauspost/compress/zstd"
	"github.com/pierrec/lz4/v4"

	"partita/engine/kafka/batch"
)

// maxDecompressedBytes is the maximum decompressed size of one batch's records, in bytes. The limit is needed because a
// small batch can expand to a huge size.
const maxDecompressedBytes = 16 << 20

var (
	errOpened = errors.New("the records take more than 16 MiB when they are decompressed")
	errSnappy = errors.New("the snappy framing is broken")
)

// xerial is the header of the framing format of Java's snappy library, which Kafka clients use. It consists of a
// magic word, the format version and the oldest compatible version.
var xerial = []byte{0x82, 'S', 'N', 'A', 'P', 'P', 'Y', 0, 0, 0, 0, 1, 0, 0, 0, 1}

const xerialMagic = 8 // length of the magic word at the start of xerial

// zstdReader returns the shared zstd decoder, which starts no goroutines.
var zstdReader = sync.OnceValue(func() *zstd.Decoder {
	d, err := zstd.NewReader(nil, zstd.WithDecoderConcurrency(1), zstd.WithDecoderMaxMemory(maxDecompressedBytes))
	if err != nil {
		panic(err)
	}
	return d
})

// decompress decompresses data with the codec and appends the result to dst.
func decompress(dst []byte, codec batch.Codec, data []byte) ([]byte, error) {
	switch codec {
	case batch.None:
		return append(dst, data...), nil
	case batch.Gzip:
		r, err := gzip.NewReader(bytes.NewReader(data))
		if err != nil {
			return nil, err
		}
		return appendLimited(dst, r)
	case batch.Snappy:
		return decodeSnappy(dst, data)
	case batch.LZ4:
		return appendLimited(dst, lz4.NewReader(bytes.NewReader(data)))
	case batch.Zstd:
		var header zstd.Header
		if err := header.Decode(data); err != nil {
			return nil, err
		}
		if header.HasFCS && header.FrameContentSize > maxDecompressedBytes {
			return nil, errOpened
		}
		return zstdReader().DecodeAll(data, dst)
	}
	return nil, batch.ErrCodec
}

func appendLimited(dst []byte, r io.Reader) ([]byte, error) {
	start := len(dst)
	b := bytes.NewBuffer(dst)
	_, err := io.Copy(b, io.LimitReader(r, maxDecompressedBytes+1))
	if err == nil && b.Len()-start > maxDecompressedBytes {
		err = errOpened
	}
	return b.Bytes(), err
}

// decodeSnappy decompresses data and appends the result to dst. It accepts raw snappy and Java's xerial framing.
func decodeSnappy(dst, data []byte) ([]byte, error) {
	if len(data) < len(xerial) || !bytes.Equal(data[:xerialMagic], xerial[:xerialMagic]) {
		return decodeSnappyBlock(dst, data)
	}
	var err error
	for data = data[len(xerial):]; len(data) > 0 && err == nil; {
		if len(data) < 4 {
			return nil, errSnappy
		}
		size := binary.BigEndian.Uint32(data)
		data = data[4:]
		if uint64(size) > uint64(len(data)) {
			return nil, errSnappy
		}
		if len(dst) > maxDecompressedBytes {
			break
		}
		dst, err = decodeSnappyBlock(dst, data[:size])
		data = data[size:]
	}
	if len(dst) > maxDecompressedBytes {
		return nil, errOpened
	}
	return dst, err
}

func decodeSnappyBlock(dst, block []byte) ([]byte, error) {
	size, err := snappy.DecodedLen(block)
	if err != nil {
		return nil, err
	}
	if size > maxDecompressedBytes {
		return nil, errOpened
	}
	opened, err := snappy.Decode(nil, block)
	return append(dst, opened...), err
}

// Open returns an uncompressed copy of a compressed record batch. It returns b itself if the batch is not
// compressed or cannot be decompressed.
func Open(b []byte) []byte {
	h, err := batch.Parse(b)
	if err != nil || h.Codec() == batch.None {
		return b
	}
	b = b[:h.Size()]
	opened, err := decompress(append([]byte(nil), b[:batch.HeaderSize]...), h.Codec(), b[batch.HeaderSize:])
	if err != nil {
		return b
	}
	batch.SealDecompressed(opened)
	return opened
}

// OpenAll decompresses all record batches from a fetch. If no batch is compressed, it returns records without
// copying.
func OpenAll(records []byte) []byte {
	compressed := false
	for rest := records; ; {
		h, err := batch.Parse(rest)
		if err != nil {
			break
		}
		compressed = compressed || h.Codec() != batch.None
		rest = rest[h.Size():]
	}
	if !compressed {
		return records
	}
	var all []byte
	for rest := records; ; {
		h, err := batch.Parse(rest)
		if err != nil {
			return all
		}
		all = append(all, Open(rest[:h.Size()])...)
		rest = rest[h.Size():]
	}
}
