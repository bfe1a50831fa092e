package socket

import "time"

// Limits and timeouts of a socket. A socket that exceeds them is closed with a reason.
const (
	// maxQueuedBytes limits the bytes that are queued for a slow client. One packet of any size can go over the
	// limit, because a fetch response can contain one large record batch.
	maxQueuedBytes = 1 << 20
	// maxReusedBuffer is the size in bytes of the largest buffer that is reused for later packets.
	maxReusedBuffer = 16 << 10
	// writeTimeout limits how long one write can block when the client does not read.
	writeTimeout = 10 * time.Second
	// The server sends a ping every pingInterval. It closes a socket after pongTimeout without a pong or a packet.
	// This detects clients that disappeared without closing the socket.
	pingInterval = 20 * time.Second
	pongTimeout  = 45 * time.Second
	// goodbyeTimeout is how long a closing socket waits for the client's close frame.
	goodbyeTimeout = 2 * time.Second
	// handshakeTimeout limits the time for writing the response to the WebSocket upgrade request.
	handshakeTimeout = 10 * time.Second
)
