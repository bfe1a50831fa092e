package host

import (
	"sync"
	"time"
)

// LogLimiter keeps what strangers cause again and again from filling the log: it is said once a second.
type LogLimiter struct {
	mu     sync.Mutex
	unsaid int
	said   time.Time
}

// Now tells whether something may be logged, and how often it was not since the last time.
func (s *LogLimiter) Now() (unsaid int, may bool) {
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
