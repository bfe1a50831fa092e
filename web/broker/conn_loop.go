package broker

import (
	"bufio"
	"encoding/binary"
	"errors"
	"fmt"
	"io"
	"runtime/debug"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"github.com/twmb/franz-go/pkg/kmsg"
)

// turns coordinates the two roles on a connection: reading requests and answering them. At most one goroutine has
// each role.
//
// Normally one goroutine reads a request, answers it and reads the next. This avoids a handover between
// goroutines, which costs more CPU time than most responses. If an answer has to wait, a second goroutine takes
// over reading. It queues further requests and detects when the client disconnects.
type turns struct {
	mu        sync.Mutex
	free      sync.Cond  // signaled when the queue has space, memory is released, or the connection ends
	ahead     []*request // requests that wait to be answered; empty while no goroutine is answering
	held      int        // total size of the large requests that are read or being read, in bytes
	answering bool
	over      bool
	stalled   bool  // the reader has given up waiting; see waitForResponder
	err       error // why the connection ended

	hungUp       atomic.Bool // the client has closed the connection, but its queued requests are still served
	awaitsEngine atomic.Bool // the answering goroutine waits for a reply, for example to a JoinGroup

	buffer  *bufio.Reader // used only by the goroutine that reads
	reading chan struct{} // passes the reader role to the goroutine that receives from it
	reads   bool          // the answering goroutine is also the reader; only that goroutine uses this field
	helped  bool          // the second goroutine has started; only the answering goroutine uses this field
	work    sync.WaitGroup
}

// run serves the connection until it ends. The error describes the client's protocol violation. A normal
// disconnect is not an error.
func (c *conn) run() error {
	c.free.L, c.reading = &c.mu, make(chan struct{}, 1)
	c.reading <- struct{}{}
	c.serve()
	c.work.Wait()
	c.answers.SetSize(0)
	return c.err
}

// serve is the main loop of a connection's goroutine. Each time the goroutine gets the reader role, it reads and
// answers requests.
func (c *conn) serve() {
	var err error
	defer func() {
		if cause := recover(); cause != nil {
			err = fmt.Errorf("a bug in Partita: %v\n%s", cause, debug.Stack())
		}
		c.fail(err)
	}()
	for err == nil {
		select {
		case <-c.reading:
			err = c.readAndAnswer()
		case <-c.gone:
			return
		}
	}
}

// fail closes the connection and records err. It also releases the queued requests, because the reader may be
// waiting for their memory.
func (c *conn) fail(err error) {
	c.end()
	c.mu.Lock()
	if !errors.Is(err, errGone) {
		c.err = errors.Join(c.err, err)
	}
	ahead := c.ahead
	c.over, c.ahead = true, nil
	c.free.Broadcast()
	c.mu.Unlock()
	for _, q := range ahead {
		c.release(q)
	}
}

// readAndAnswer reads requests and answers them, or queues them if the other goroutine is answering. It returns
// when it has handed over the reader role and has answered all queued requests.
func (c *conn) readAndAnswer() error {
	for {
		q, err := c.read()
		if err != nil {
			c.flushIfIdle()
			c.discardIfStalled()
			c.finishQueued(err)
			return err
		}
		mine, err := c.queueOrAnswer(q)
		if err != nil {
			c.release(q)
			c.discardIfStalled()
			return err
		}
		if !mine {
			continue
		}
		reads := true
		for c.reads = true; q != nil; q = c.nextQueued() {
			if err := c.respond(q); err != nil {
				return err
			}
			reads = c.reads // copy now: after nextQueued, the other goroutine may own c.reads
		}
		if !reads && c.isStalled() {
			return errGone
		}
		if !reads {
			return nil
		}
	}
}

// queueOrAnswer queues q if another goroutine is answering. Otherwise it returns true, and the caller must answer
// q. It blocks while the queue is full.
func (c *conn) queueOrAnswer(q *request) (mine bool, err error) {
	c.mu.Lock()
	defer c.mu.Unlock()
	for c.answering && len(c.ahead) == maxQueuedRequests && !c.over && !c.stalled {
		c.waitForResponder()
	}
	switch {
	case c.over, c.stalled:
		return false, errGone
	case c.answering:
		c.ahead = append(c.ahead, q)
		return false, nil
	}
	c.answering = true
	return true, nil
}

// waitForResponder blocks the reader until the answering goroutine makes progress. The caller must hold c.mu.
//
// A disconnect arrives behind the client's unread requests, so the reader cannot see it during this wait. The
// reader therefore gives up if the engine's reply takes longer than limits.stall. A throttled or frozen client has
// until the idle timeout, because only a presenter can cause those waits.
func (c *conn) waitForResponder() {
	limits, began := &c.server.limits, time.Now()
	wake := time.AfterFunc(limits.stall, func() {
		c.mu.Lock()
		defer c.mu.Unlock()
		c.free.Broadcast()
	})
	defer wake.Stop()
	c.free.Wait()
	c.stalled = c.answering && time.Since(began) >= limits.stall &&
		(c.awaitsEngine.Load() || time.Since(time.Unix(0, c.lastReadAt.Load())) >= limits.idle)
}

func (c *conn) isStalled() bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.stalled
}

// discardIfStalled discards the input of a stalled connection until the connection ends, so that a disconnect is
// noticed at once. A client that stays gets the responses to the queued requests. The connection then closes, and
// the client sends the discarded requests again.
func (c *conn) discardIfStalled() {
	if c.isStalled() {
		c.net.SetReadDeadline(time.Now().Add(c.server.limits.idle))
		io.CopyN(io.Discard, c.buffer, maxRequestBytes)
	}
}

// finishQueued runs after a read has failed with err. If the client has closed the connection, it waits until the
// queued requests are served. Kafka reads a request only after it has answered the previous one, so it also serves a
// LeaveGroup that a closing client wrote behind a waiting JoinGroup. The wait ends after the idle timeout, and is
// skipped if no queued request can change the cluster.
func (c *conn) finishQueued(err error) {
	select {
	case <-c.gone: // the server has closed the connection
		return
	default:
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	if !errors.Is(err, errGone) || c.stalled || !slices.ContainsFunc(c.ahead, (*request).canChangeCluster) {
		return
	}
	c.hungUp.Store(true)
	timeout := time.AfterFunc(c.server.limits.idle, c.end)
	defer timeout.Stop()
	for c.answering && !c.over {
		c.free.Wait()
	}
}

// canChangeCluster reports whether a request matters even if nobody reads its response.
func (q *request) canChangeCluster() bool {
	switch kmsg.Key(q.key) {
	case kmsg.Fetch, kmsg.Metadata, kmsg.OffsetFetch, kmsg.FindCoordinator, kmsg.Heartbeat, kmsg.ApiVersions, kmsg.OffsetForLeaderEpoch:
		return false
	}
	name := kmsg.NameForKey(q.key)
	return !strings.Contains(name, "Describe") && !strings.HasPrefix(name, "List")
}

// reserveLarge waits until a large request of size bytes fits within maxUnansweredBytes, and adds the size to c.held. It
// returns false if the connection has ended or is stalled.
func (c *conn) reserveLarge(size int) bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	for c.held > 0 && c.held+size > maxUnansweredBytes && !c.over && !c.stalled {
		c.waitForResponder()
	}
	c.held += size
	return !c.over && !c.stalled
}

// releaseClaim returns a request's memory to the budgets of the server and the connection.
func (c *conn) releaseClaim(q *request) {
	c.account.Release(q.claimed)
	if q.size <= maxPreAuthBytes {
		return
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	c.held -= q.size
	c.free.Signal()
}

// nextQueued removes and returns the oldest queued request. If the queue is empty, it returns nil and the caller
// gives up the answering role.
func (c *conn) nextQueued() *request {
	c.mu.Lock()
	defer c.mu.Unlock()
	if len(c.ahead) == 0 {
		c.answering = false
		c.free.Broadcast()
		return nil
	}
	q := c.ahead[0]
	copy(c.ahead, c.ahead[1:])
	c.ahead[len(c.ahead)-1] = nil
	c.ahead = c.ahead[:len(c.ahead)-1]
	c.free.Signal()
	return q
}

// flushIfIdle writes the buffered responses after a read has failed. It does nothing if another goroutine is
// answering.
func (c *conn) flushIfIdle() {
	c.mu.Lock()
	answering := c.answering
	c.mu.Unlock()
	if !answering {
		c.flush()
	}
}

// hasNextRequest reports whether another complete request has already arrived. If so, buffered responses can wait
// and be written together with its response.
func (c *conn) hasNextRequest() bool {
	if c.reads {
		n := c.buffer.Buffered()
		if n < 4 {
			return false
		}
		head, _ := c.buffer.Peek(4)
		return n-4 >= int(binary.BigEndian.Uint32(head))
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	return len(c.ahead) > 0
}

// handOverReading passes the reader role to the second goroutine, and starts that goroutine if needed. The
// answering goroutine calls it before it blocks.
func (c *conn) handOverReading() {
	if !c.reads {
		return
	}
	c.reads = false
	c.reading <- struct{}{}
	if !c.helped {
		c.helped = true
		c.work.Go(c.serve)
	}
}

// sleep pauses the answering goroutine while the other goroutine reads. It returns false if the connection ends
// first.
func (c *conn) sleep(wait time.Duration) bool {
	c.handOverReading()
	timer := time.NewTimer(wait)
	defer timer.Stop()
	select {
	case <-timer.C:
		return true
	case <-c.gone:
		return false
	}
}

// respond answers one request. It flushes the buffered responses unless another request is ready and the buffer is
// small.
func (c *conn) respond(q *request) error {
	throttle, err := c.answer(q)
	c.release(q)
	if err != nil {
		return err
	}
	c.dropScratch()
	if throttle == 0 && c.out.pendingBytes() <= maxKeptBufferBytes && c.hasNextRequest() {
		return nil
	}
	if err := c.flush(); err != nil {
		return err
	}
	if throttle > 0 { // mute the connection for the throttle time (KIP-219)
		c.sleep(throttle)
	}
	return nil
}
