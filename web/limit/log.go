package limit

import (
	"fmt"
	"log"
	"log/slog"
	"maps"
	"strings"
	"sync"
	"time"
)

// maxLogValue is the maximum size of a text in a warning, in bytes. It leaves room for a stack trace.
const maxLogValue = 4 << 10

// refusalLog counts refusals for the metrics, and limits the warnings that guests can cause.
type refusalLog struct {
	log *slog.Logger

	mu       sync.Mutex
	refusals map[string]int64
	warnings map[string]warning // keyed by message
}

// warning holds the rate limit state of one log message.
type warning struct {
	loggedAt   time.Time
	suppressed int
}

// CountRefusal counts one refusal for the metrics. kind must be a short constant text.
func (j *refusalLog) CountRefusal(kind string) {
	j.mu.Lock()
	defer j.mu.Unlock()
	if j.refusals == nil {
		j.refusals = map[string]int64{}
	}
	j.refusals[kind]++
}

// Refusals returns the number of refusals since the start, by kind.
func (j *refusalLog) Refusals() map[string]int64 {
	j.mu.Lock()
	defer j.mu.Unlock()
	return maps.Clone(j.refusals)
}

// Warn logs a warning about a guest's address, with the reason. It logs each message at most once a second, with
// the number of suppressed repeats. message must be a constant text.
func (j *refusalLog) Warn(message, from string, why any) {
	if suppressed, ok := j.allowWarning(message); ok {
		text := fmt.Sprint(why)
		j.log.Warn(message, "from", from, "why", text[:min(len(text), maxLogValue)], "others before", suppressed)
	}
}

func (j *refusalLog) allowWarning(message string) (suppressed int, ok bool) {
	j.mu.Lock()
	defer j.mu.Unlock()
	if j.warnings == nil {
		j.warnings = map[string]warning{}
	}
	last, now := j.warnings[message], time.Now()
	if now.Sub(last.loggedAt) < time.Second {
		j.warnings[message] = warning{last.loggedAt, last.suppressed + 1}
		return 0, false
	}
	j.warnings[message] = warning{loggedAt: now}
	return last.suppressed, true
}

// errorLog returns a logger for http.Server.ErrorLog, which writes a line for every failed TLS handshake.
func (j *refusalLog) errorLog() *log.Logger { return log.New(errorWriter{j}, "", 0) }

type errorWriter struct{ *refusalLog }

func (w errorWriter) Write(line []byte) (int, error) {
	w.Warn("an HTTP connection failed", "", strings.TrimSpace(string(line)))
	return len(line), nil
}
