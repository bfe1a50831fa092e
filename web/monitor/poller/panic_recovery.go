package poller

import (
	"context"
	"errors"
	"time"

	"partita/engine/explain/frame"
	"partita/web/monitor/client"
)

// A cluster's responses must not crash the server. Package client rejects invalid responses. If the room panics
// anyway, only the current task ends: a poll, a frame, a question, or a tab's request. Every goroutine of the room
// runs inside the method guard, or passes its panic to a guarded goroutine (job, client.Goroutines). Code that can
// panic must release its lock with defer.

// unreadFor is how long the page shows that a response could not be read. It exceeds maxCooldown, so the message
// stays visible while an infrequent request keeps getting an invalid response.
const unreadFor = 15 * time.Second

// guard calls a function, and returns its panic as an error.
func (r *Room) guard(do func()) error {
	if p := client.Try(do); p != nil {
		r.logPanic(p)
		return p
	}
	return nil
}

// guardText is like guard, for a function that returns a text and an error.
func (r *Room) guardText(do func() (string, error)) (text string, err error) {
	if panicked := r.guard(func() { text, err = do() }); panicked != nil {
		return "", panicked
	}
	return text, err
}

// logPanic logs only the first panic at each line of code, because the same response can cause it every second.
func (r *Room) logPanic(p *client.Panic) {
	if _, logged := r.panics.LoadOrStore(p.Place, true); !logged {
		r.log.Error("the room has panicked, and goes on", "panic", p.Value, "stack", string(p.Stack))
	}
}

// logFailure logs why the new snapshot is incomplete, unless the previous poll had already failed. The caller
// holds mu.
func (r *Room) logFailure(next *snapshot) {
	switch p, panicked := errors.AsType[*client.Panic](next.unread); {
	case panicked:
		r.logPanic(p)
	case next.unread != nil && (r.picture == nil || r.picture.unread == nil):
		r.log.Warn("an answer of the cluster was refused", "error", next.unread)
	case next.unread == nil && next.trouble != "" && (r.picture == nil || r.picture.trouble == ""):
		r.log.Warn("the cluster does not answer", "error", next.trouble)
	}
}

// round polls the cluster once and publishes the snapshot, unless ctx is done. It returns the poller for the next
// round. After a panic it returns a new poller, because the old poller's state may be inconsistent.
func (r *Room) round(ctx context.Context, p *poller, wishes []string) *poller {
	panicked := r.guard(func() {
		next := p.poll(ctx, wishes)
		if p.unsettled = next.trouble == "" && !p.settled(next); ctx.Err() == nil {
			r.publish(next)
		}
	})
	if panicked == nil {
		return p
	}
	now := time.Now()
	fresh := &poller{cluster: p.cluster, config: p.config, first: p.first, hour: p.hour, unread: panicked, unreadAt: now}
	// If publishing panics too, the event history may be the cause, so retry without it.
	if r.guard(func() { r.publish(fresh.failedSnapshot(r.newest(), panicked, now)) }) != nil {
		fresh.hour = hour{every: p.config.Every}
		_ = r.guard(func() { r.publish(fresh.failedSnapshot(nil, panicked, now)) })
	}
	return fresh
}

// recentReadError returns the error of the last unreadable response, or nil if that error is older than unreadFor.
// The parameter failure is the error of the current poll.
func (p *poller) recentReadError(failure error) error {
	select {
	case err := <-p.cluster.Unreadable():
		p.unread, p.unreadAt = err, time.Now()
	default:
		if errors.Is(failure, client.ErrUnreadable) {
			p.unread, p.unreadAt = failure, time.Now()
		}
	}
	if time.Since(p.unreadAt) > unreadFor {
		p.unread = nil
	}
	return p.unread
}

// drawSafely calls draw. If draw panics, it returns a frame that shows only the error. The caller holds mu.
func (r *Room) drawSafely(v view) (f *frame.Frame) {
	panicked := r.guard(func() { f = r.draw(v) })
	if panicked == nil {
		return f
	}
	empty := &snapshot{at: r.picture.time(), controller: client.Unknown, trouble: panicked.Error(), unread: panicked}
	empty.diagnoseFailure()
	f = empty.frame("", 1)
	f.Room, f.Viewers, f.LastNote = Code, int32(len(r.sessions)), r.told
	empty.showDiagnosis(f)
	return f
}
