package watch

import (
	"context"
	"errors"
	"time"

	"partita/engine/scene"
	"partita/web/remote"
)

// A cluster's answers must not stop the server. Package remote refuses false answers. If the room panics all the
// same, only that piece of work ends: a look, a frame, a question, or a request of a seat. Every goroutine of the
// room runs under guard, or hands its panic to one that does (job, remote.Goroutines). Code that can panic must
// release its lock with defer.

// unreadFor is how long the page says that an answer could not be read. It exceeds backlogEvery, so the sentence
// stays while the answer to a rare question stays false.
const unreadFor = 15 * time.Second

// guard calls a function, and returns its panic as an error.
func (r *Room) guard(do func()) error {
	if p := remote.Try(do); p != nil {
		r.logPanic(p)
		return p
	}
	return nil
}

// guardText is guard for a function that returns an answer.
func (r *Room) guardText(do func() (string, error)) (text string, err error) {
	if panicked := r.guard(func() { text, err = do() }); panicked != nil {
		return "", panicked
	}
	return text, err
}

// logPanic logs the first panic of each line of code: the same answer may cause it every second.
func (r *Room) logPanic(p *remote.Panic) {
	if _, logged := r.panics.LoadOrStore(p.Place, true); !logged {
		r.log.Error("the room has panicked, and goes on", "panic", p.Value, "stack", string(p.Stack))
	}
}

// logFailure logs why a picture is not whole, when the picture before it was. The caller holds mu.
func (r *Room) logFailure(next *picture) {
	switch p, panicked := errors.AsType[*remote.Panic](next.unread); {
	case panicked:
		r.logPanic(p)
	case next.unread != nil && (r.picture == nil || r.picture.unread == nil):
		r.log.Warn("an answer of the cluster was refused", "error", next.unread)
	case next.unread == nil && next.trouble != "" && (r.picture == nil || r.picture.trouble == ""):
		r.log.Warn("the cluster does not answer", "error", next.trouble)
	}
}

// round looks at the cluster once and publishes the picture, unless ctx has ended. It returns the poller for the
// next round. After a panic that is a new poller, because the state of the old one may be half changed.
func (r *Room) round(ctx context.Context, p *poller, wishes []string) *poller {
	panicked := r.guard(func() {
		next := p.look(ctx, wishes)
		if p.unsettled = next.trouble == "" && !p.settled(next); ctx.Err() == nil {
			r.publish(next)
		}
	})
	if panicked == nil {
		return p
	}
	now := time.Now()
	fresh := &poller{cluster: p.cluster, config: p.config, first: p.first, hour: p.hour, unread: panicked, unreadAt: now}
	if r.guard(func() { r.publish(fresh.failed(r.lastWhole(), panicked, now)) }) != nil { // the list of the last hour may be the cause
		fresh.hour = hour{every: p.config.Every}
		_ = r.guard(func() { r.publish(fresh.failed(nil, panicked, now)) })
	}
	return fresh
}

// lastWhole returns the newest picture without the trouble that a failed look has put in front; nil if there is none.
func (r *Room) lastWhole() *picture {
	last := r.newest()
	if last == nil || last.trouble == "" {
		return last
	}
	whole := *last
	whole.troubles = whole.troubles[1:]
	return &whole
}

// unreadLately returns why an answer could not be read within unreadFor, or nil. failure is the error of this look.
func (p *poller) unreadLately(failure error) error {
	select {
	case err := <-p.cluster.Unreadable():
		p.unread, p.unreadAt = err, time.Now()
	default:
		if errors.Is(failure, remote.ErrUnreadable) {
			p.unread, p.unreadAt = failure, time.Now()
		}
	}
	if time.Since(p.unreadAt) > unreadFor {
		p.unread = nil
	}
	return p.unread
}

// drawSafely is draw. After a panic it returns a frame that has only the reason. The caller holds mu.
func (r *Room) drawSafely(v view) (f *scene.Frame) {
	panicked := r.guard(func() { f = r.draw(v) })
	if panicked == nil {
		return f
	}
	empty := &picture{at: r.picture.time(), controller: remote.Unknown, trouble: panicked.Error(), unread: panicked}
	empty.unreachable()
	f = empty.frame("", 1)
	f.Room, f.Viewers, f.LastNote = Code, int32(len(r.sessions)), r.told
	empty.wrong(f)
	return f
}
