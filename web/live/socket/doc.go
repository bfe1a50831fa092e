// Package socket connects WebSocket clients to live rooms.
//
// Each socket has one reader goroutine and one writer goroutine. The reader passes packets to the room. The writer
// sends all packets that the room has queued in one system call. This package writes the WebSocket frame headers
// itself, so that a packet for many viewers is encoded once and never copied. The WebSocket library does only the
// handshake and the reading.
//
// This package does not compress packets. A picture is one or two kilobytes, and compressing it for each socket
// costs more than sending it. In a room with many viewers, package host compresses each picture once for all
// viewers that received the same earlier pictures.
package socket
