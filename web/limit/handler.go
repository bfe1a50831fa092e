package limit

import (
	"bufio"
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"io"
	"net"
	"net/http"
	"strings"
	"sync"
	"time"

	"partita/engine/room"
)

// Maximum sizes of HTTP bodies, in bytes.
const (
	maxBody          = 4 << 10
	maxTrustedScript = 1 << 20
)

// HTTP handlers take turns. After maxTurn, a handler becomes overdue: it keeps running, but the next handler can
// start. Such a handler probably waits for a busy room. At most maxOverdue handlers can be
// overdue, and one address can have a quarter of them.
const (
	maxTurn    = 250 * time.Millisecond
	maxOverdue = 32
)

// RoomHandlers is how many HTTP handlers can serve one room at the same time. It is less than the overdue handlers of
// one address, so the requests for a stuck room leave turns for all other requests.
const RoomHandlers = maxOverdue / 8

// bodyLimit returns the maximum size of a request's body. Only a script can be larger than a small form.
func bodyLimit(r *http.Request, g Guest) int {
	switch {
	case !strings.HasSuffix(r.URL.Path, "/script"):
		return maxBody
	case g.Trusted:
		return maxTrustedScript
	}
	return maxParticipantScript
}

// Handler wraps the handler next with the door's limits. The callback "who" identifies the sender of a request.
//
// The body is read into memory and its size is checked first. So the wrapped handler can read the body without
// blocking or failing. The wrapped handler waits for its turn in a Queue, and keeps the turn until it starts to
// write. A large response counts against Budgets.AnswerMemory while it is written.
//
// queueOf returns the queue of the room that a request is for, or nil. The request waits there first. queueOf can be
// nil.
func (d *Door) Handler(next http.Handler, who func(*http.Request) room.Visitor, queueOf func(*http.Request) *Queue) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		visitor := who(r)
		g, control := GuestOf(&visitor), http.NewResponseController(w)
		closed := settleHeader(r)
		var body []byte
		if r.ContentLength != 0 {
			account := d.OpenAccount(g, func(error) { control.SetReadDeadline(time.Now()) })
			defer account.Close()
			var err error
			if body, err = account.readBody(r, bodyLimit(r, g), closed); err != nil {
				d.refuse(w, r, err)
				return
			}
			r.Body = io.NopCloser(bytes.NewReader(body))
		}
		leaveRoom := func() {}
		if queueOf != nil {
			if queue := queueOf(r); queue != nil {
				leaveRoom = sync.OnceFunc(queue.Enter(g, len(body)).Leave)
			}
		}
		defer leaveRoom()
		turn := d.handlers.Enter(g, len(body))
		leave := sync.OnceFunc(turn.Leave)
		defer leave()
		if !d.pages.Wait(r.Context().Done()) {
			return
		}
		// A handler that has begun to write is not overdue, however long its client takes to read.
		finish := sync.OnceFunc(d.leaveIfOverdue(g, leave))
		defer finish()
		unread := d.pages.Track(func() { control.SetWriteDeadline(time.Now()) })
		leaveAll := func() { finish(); leave(); leaveRoom() }
		pause := func() { leaveAll(); control.SetWriteDeadline(time.Now().Add(answerTimeout)) }
		next.ServeHTTP(&response{w, leaveAll, unread}, r.WithContext(context.WithValue(r.Context(), pauseKey{}, pause)))
	})
}

// pauseKey is the context key of the function that prepares a request for Pause.
type pauseKey struct{}

// Pause waits for a duration, or returns the error of ctx. If ctx belongs to a request of Handler, the request's turn
// ends, and the time limit for its answer begins again. So a waiting request delays no other request. Only requests of
// trusted guests are allowed to pause.
func Pause(ctx context.Context, d time.Duration) error {
	if prepare, ok := ctx.Value(pauseKey{}).(func()); ok {
		prepare()
	}
	select {
	case <-time.After(d):
		return nil
	case <-ctx.Done():
		return ctx.Err()
	}
}

// leaveIfOverdue ends a handler's turn after maxTurn by calling the function leave, unless too many handlers are
// already overdue. The caller must call finish when the handler has written or returned.
func (d *Door) leaveIfOverdue(g Guest, leave func()) (finish func()) {
	finished := make(chan struct{})
	timer := time.AfterFunc(maxTurn, func() {
		if release, err := d.overdue.Acquire(g); err == nil {
			leave()
			<-finished
			release()
		}
	})
	return func() { timer.Stop(); close(finished) }
}

// readBody reads a request's body, up to the given limit in bytes. It reserves memory only for bytes that have
// arrived.
func (a *Account) readBody(r *http.Request, limit int, closed <-chan struct{}) (body []byte, err error) {
	for r.ContentLength <= int64(limit) && len(body) <= limit {
		if err == io.EOF {
			return body, nil
		}
		if body, err = a.growIfFull(body, limit, closed); err != nil {
			return nil, err
		}
		var n int
		n, err = r.Body.Read(body[len(body):cap(body)])
		body = body[:len(body)+n]
		a.Received(n)
		if err != nil && err != io.EOF {
			if a.isEvicted() {
				return nil, ErrMemory
			}
			return nil, errors.New("the body ended too early")
		}
	}
	return nil, &TooLargeError{limit}
}

// refuse responds with the reason why a body was not admitted. The response is JSON if the body was JSON.
func (d *Door) refuse(w http.ResponseWriter, r *http.Request, why error) {
	status := http.StatusBadRequest
	if _, large := errors.AsType[*TooLargeError](why); large {
		status = http.StatusRequestEntityTooLarge
		d.CountRefusal("large requests")
	} else if IsTemporary(why) {
		status = http.StatusServiceUnavailable
	}
	w.Header().Set("Connection", "close")
	if !strings.HasPrefix(r.Header.Get("Content-Type"), "application/json") {
		http.Error(w, why.Error(), status)
		return
	}
	w.Header().Set("Content-Type", "application/json")
	w.Header().Set("Cache-Control", "no-store")
	w.WriteHeader(status)
	json.NewEncoder(w).Encode(map[string]string{"error": why.Error()})
}

// response is an http.ResponseWriter that ends the handler's turn in the Queue before it writes, because a write
// can block on a slow client.
type response struct {
	http.ResponseWriter
	leaveTurn func()
	unread    *Answer
}

func (w *response) Write(p []byte) (int, error) {
	w.unread.SetSize(len(p))
	defer w.unread.SetSize(0)
	w.leaveTurn()
	return w.ResponseWriter.Write(p)
}

// Hijack implements http.Hijacker, for the upgrade to WebSocket.
func (w *response) Hijack() (net.Conn, *bufio.ReadWriter, error) {
	w.leaveTurn()
	return http.NewResponseController(w.ResponseWriter).Hijack()
}

// Unwrap gives http.ResponseController access to the original writer.
func (w *response) Unwrap() http.ResponseWriter { return w.ResponseWriter }
