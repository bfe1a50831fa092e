package client

import "partita/engine/kafka/protocol"

// clock is a client's wall clock, which can be skewed. It is used for record timestamps and for offset resets by
// duration. Timeouts do not use it: they use the monotonic time that the caller passes in.
type clock struct{ ahead protocol.Time }

// SetClock sets the skew of the wall clock in milliseconds, relative to the time that the caller passes in. A
// negative value makes the clock late.
func (c *clock) SetClock(ahead protocol.Time) { c.ahead = ahead }

// Wall returns the wall clock time at now. The result is never before 1970, because Kafka's producer rejects
// negative timestamps.
func (c *clock) Wall(now protocol.Time) protocol.Time { return max(0, now.Plus(c.ahead)) }
