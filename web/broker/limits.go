package broker

import (
	"errors"
	"time"
)

// Limits for requests from untrusted clients. The values are Kafka's defaults where Kafka has such a limit.
const (
	// maxRequestBytes is the maximum size of a request, in bytes (socket.request.max.bytes).
	maxRequestBytes = 100 << 20
	// maxNonProduceBytes is the maximum size of any request other than Produce, in bytes. The limit is low because decoding
	// can need far more memory than the request's size.
	maxNonProduceBytes = 2 << 20
	// maxChunkBytes is the maximum number of bytes read from a large request between two updates of its progress.
	maxChunkBytes = 128 << 10
	// maxPreAuthBytes is the maximum size of a request before authentication, in bytes. After authentication, larger
	// requests are allowed, but count against the limit maxUnansweredBytes.
	maxPreAuthBytes = 64 << 10
	// maxUnansweredBytes is the maximum total size of one connection's unanswered large requests, in bytes. A single request
	// can exceed it.
	maxUnansweredBytes = 32 << 20
	// fewPartitions is the most partitions that a Produce or Fetch can have and still skip the room's request
	// queue. A connection keeps its scratch buffers only up to this number of partitions.
	fewPartitions = 128
	// maxQueuedRequests is how many requests a connection queues while an earlier request is being answered.
	maxQueuedRequests = 8
	// maxPreallocatedBytes is a request size in bytes. Up to this size, the whole buffer is allocated before the data
	// arrives. The size is enough for a typical Produce with batches for several partitions.
	// limit.Budgets.RequestMemory limits the total of these buffers.
	maxPreallocatedBytes = 8 << 20
	// firstBytes is the initial buffer size for a request above maxPreallocatedBytes. The buffer starts small because the
	// client may never send the announced bytes.
	firstBytes = 1 << 20
	// readBytes is the size of a connection's read buffer.
	readBytes = 16 << 10
	// minFrameBytes is the minimum capacity of a reusable request buffer, in bytes.
	minFrameBytes = 2 << 10
	// maxPooledBytes is the maximum capacity of a request buffer that is kept for reuse, in bytes.
	maxPooledBytes = 1 << 20
	// maxKeptBufferBytes is the maximum size of a buffer for responses that is kept for reuse, in bytes.
	maxKeptBufferBytes = 128 << 10
	// maxFetchBytes is the maximum size of the records in one Fetch response, in bytes (fetch.max.bytes).
	maxFetchBytes = 55 << 20
	// maxShareFetchBytes is the maximum size of the records in one ShareFetch response, in bytes. It is lower than
	// maxFetchBytes because these records are copied into the response.
	maxShareFetchBytes = 8 << 20
)

// limits holds the timeouts for slow connections.
type limits struct {
	idle  time.Duration // maximum time without a request (connections.max.idle.ms)
	frame time.Duration // maximum time for the rest of a request to arrive after its length
	write time.Duration // timeout for one write to the client
	stall time.Duration // maximum time that a full request queue waits for a reply of the engine
}

var usual = limits{idle: 10 * time.Minute, frame: 30 * time.Second, write: 30 * time.Second, stall: 10 * time.Second}

// Errors that close a connection.
var (
	errLarge      = errors.New("the request is larger than this server takes")
	errParts      = errors.New("the request names more things at once than this server answers")
	errShort      = errors.New("the request has fewer bytes than its header needs")
	errLength     = errors.New("a length in the request is more than its bytes, or more than a string can have")
	errLongString = errors.New("the response has a string of more than 32,767 bytes, which no client can read")
	errUnknown    = errors.New("the request is of an API or a version that is not served")
	errGone       = errors.New("the client is gone")
	errStranger   = errors.New("the client has not authenticated")
)
