package host

import (
	"sync"
	"time"
)

// LogLimiter limits a log message to one a second, so that remote users cannot flood the log.
type LogLimiter struct {
	mu     sync.Mutex
	unsaid int
	said   time.Time
}

// Allow reports whether the message can be logged now. If so, it also returns how many messages were suppressed
// since the last logged message.
func (s *LogLimiter) Allow() (unsaid int, may bool) {
	s.mu.Lock()
	defer s.mu.Unlock()
	now := time.Now()
	if now.Sub(s.said) < time.Second {
		s.unsaid++
		return 0, false
	}
	unsaid, s.unsaid, s.said = s.unsaid, 0, now
	return unsaid, true
}
