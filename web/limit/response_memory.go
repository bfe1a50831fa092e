package limit

import (
	"sync"
	"sync/atomic"
	"time"
)

const (
	// answerFree is the size in bytes up to which a response does not count against the memory limit. The
	// connection limit already bounds the memory of such small responses.
	answerFree = 32 << 10
	// answerPatience is how long a connection can safely hold a large response. After that time, the server can
	// close the connection to free memory for waiting responses.
	answerPatience = time.Second
)

// Answers limits the memory of responses that are being built or that wait for a slow reader
// (Budgets.AnswerMemory).
//
// Callers check Full before they build a response. If the limit is reached, a caller either rejects the request or
// calls Wait. Wait closes the connections that have held memory the longest.
type Answers struct {
	maximum int64
	held    atomic.Int64

	mu   sync.Mutex
	by   map[*Answer]struct{} // the connections that currently hold memory
	free chan struct{}        // closed and replaced whenever a connection releases memory
}

// newAnswers returns an Answers with the given limit in bytes.
func newAnswers(maximum int64) *Answers {
	return &Answers{maximum: max(maximum, 1), by: map[*Answer]struct{}{}, free: make(chan struct{})}
}

// Answer tracks the memory that the responses of one connection use.
type Answer struct {
	all   *Answers
	size  int64
	since time.Time // when size last changed from zero to non-zero
	stop  func()
	ended bool // whether evictSlowest has closed the connection
}

// Track starts to count the response memory of a connection. The stop function must close the connection, and is
// allowed to block.
func (a *Answers) Track(stop func()) *Answer { return &Answer{all: a, stop: stop} }

// SetSize sets the total number of bytes that the connection's responses use now. It never waits for memory. It
// must not be called concurrently for the same connection.
func (h *Answer) SetSize(bytes int) {
	size := int64(bytes)
	if size <= answerFree {
		size = 0
	}
	if size == h.size {
		return
	}
	a := h.all
	a.mu.Lock()
	defer a.mu.Unlock()
	if h.size == 0 {
		h.since = time.Now()
		a.by[h] = struct{}{}
	} else if size == 0 {
		delete(a.by, h)
	}
	less := size < h.size
	a.held.Add(size - h.size)
	if h.size = size; less {
		close(a.free)
		a.free = make(chan struct{})
	}
}

// Full reports whether responses have reached the memory limit. Callers should not start a large response while it
// is true.
func (a *Answers) Full() bool { return a.held.Load() >= a.maximum }

// Wait blocks until responses use less memory than the limit. It returns false if the given channel is closed
// first.
func (a *Answers) Wait(gone <-chan struct{}) bool {
	for a.Full() {
		a.mu.Lock()
		a.evictSlowest()
		free := a.free
		a.mu.Unlock()
		if !a.Full() {
			break
		}
		again := time.NewTimer(answerPatience)
		select {
		case <-free:
		case <-again.C:
		case <-gone:
			again.Stop()
			return false
		}
		again.Stop()
	}
	return true
}

// evictSlowest closes connections until enough memory will be freed to get below the limit. It starts with the
// connection that has held memory the longest. The caller must hold a.mu.
func (a *Answers) evictSlowest() {
	left := a.held.Load()
	for h := range a.by {
		if h.ended {
			left -= h.size
		}
	}
	for now := time.Now(); left >= a.maximum; {
		var oldest *Answer
		for h := range a.by {
			if !h.ended && now.Sub(h.since) >= answerPatience && (oldest == nil || h.since.Before(oldest.since)) {
				oldest = h
			}
		}
		if oldest == nil {
			return
		}
		oldest.ended = true
		left -= oldest.size
		go oldest.stop()
	}
}
