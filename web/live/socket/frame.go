package socket

import (
	"encoding/binary"
	"unicode/utf8"

	"github.com/gorilla/websocket"
)

// Constants for WebSocket frames (RFC 6455, section 5.2). A server does not mask its frames, and this server never
// fragments them.
const (
	final             = 0x80
	maxHeaderSize     = 10
	maxControlPayload = 125 // maximum payload bytes of a control frame (section 5.5)
)

// appendHeader appends the header of a WebSocket frame whose payload has size bytes.
func appendHeader(dst []byte, opcode byte, size int) []byte {
	dst = append(dst, final|opcode)
	switch {
	case size < 126:
		return append(dst, byte(size))
	case size < 1<<16:
		return binary.BigEndian.AppendUint16(append(dst, 126), uint16(size))
	}
	return binary.BigEndian.AppendUint64(append(dst, 127), uint64(size))
}

// appendFrame appends a WebSocket frame: the header and the payload.
func appendFrame(dst []byte, opcode byte, payload []byte) []byte {
	return append(appendHeader(dst, opcode, len(payload)), payload...)
}

// appendClose appends a WebSocket close frame. It truncates a reason that does not fit.
func appendClose(dst []byte, code int, reason string) []byte {
	for len(reason) > maxControlPayload-2 || !utf8.ValidString(reason) {
		reason = reason[:min(len(reason)-1, maxControlPayload-2)]
	}
	dst = appendHeader(dst, websocket.CloseMessage, 2+len(reason))
	return append(binary.BigEndian.AppendUint16(dst, uint16(code)), reason...)
}
