package config

import (
	"math"
	"strings"

	"partita/engine/base/lists"
)

// Many group settings of the brokers have a minimum and a maximum that are broker settings too, such as
// group.consumer.min.session.timeout.ms. These bounds hold for the brokers' value and for the value of each group.

// limit is the default of a bound, and the range in which that bound can be set.
type limit struct{ value, min, max int64 }

var (
	heartbeatLimits = [2]limit{{5_000, 1, math.MaxInt32}, {15_000, 1, math.MaxInt32}}
	sessionLimits   = [2]limit{{45_000, 1, math.MaxInt32}, {60_000, 1, math.MaxInt32}}
	assignLimits    = [2]limit{{0, 0, math.MaxInt32}, {15_000, 0, math.MaxInt32}}
)

// bounds lists the settings that have a minimum and a maximum, in the order in which Kafka checks them
// (GroupCoordinatorConfig and ShareGroupConfig). Each session timeout follows its heartbeat interval.
var bounds = [...]struct {
	of     OfBroker
	limits [2]limit
}{
	{ConsumerHeartbeat, heartbeatLimits}, {ConsumerSession, sessionLimits}, {ConsumerAssignMs, assignLimits},
	{ShareHeartbeat, heartbeatLimits}, {ShareSession, sessionLimits}, {ShareAssignMs, assignLimits},
	{ShareDeliveries, [2]limit{{2, 2, 5}, {10, 5, 25}}},
	{ShareLocks, [2]limit{{100, 100, 2000}, {4000, 2000, 10_000}}},
	{ShareLockMs, [2]limit{{15_000, 1000, 30_000}, {60_000, 30_000, 3_600_000}}},
}

// init adds the rules of the bounds. The name of a bound has "min." or "max." after the kind of group.
func init() {
	for i, b := range bounds {
		kind, rest, _ := strings.Cut(strings.TrimPrefix(brokerRules[b.of].name, "group."), ".")
		for j, word := range [...]string{".min.", ".max."} {
			l := b.limits[j]
			brokerRules[int(firstBound)+2*i+j] = rule{name: "group." + kind + word + rest, value: l.value, min: l.min, max: l.max}
		}
	}
}

// boundsOf returns the settings that hold the minimum and the maximum of s. ok is false if s has no such pair.
func boundsOf(s OfBroker) (low, high OfBroker, ok bool) {
	i := lists.Index(len(bounds), func(i int) bool { return bounds[i].of == s })
	low = firstBound + OfBroker(2*i)
	return low, low + 1, i >= 0
}

// widenBounds moves each bound that has its default so far that it includes the brokers' value. Kafka refuses to
// start instead. But short timeouts are what makes a rebalance watchable, and scripts in links and courses set them.
func (c *Brokers) widenBounds() {
	for _, b := range bounds {
		low, high, _ := boundsOf(b.of)
		for _, s := range [...]OfBroker{low, high} {
			if v := c.Value[b.of]; c.source[s] == DefaultConfig && (s == low && v < c.Value[s] || s == high && v > c.Value[s]) {
				c.SetStatic(s, v, false)
				c.Value[s] = v
			}
		}
	}
}

// isSessionTimeout reports whether s is the session timeout of a kind of group.
func isSessionTimeout(s OfBroker) bool {
	return s == ConsumerSession || s == ShareSession
}

// conflict returns the message with which a Kafka broker refuses to start if its group settings contradict each
// other, and otherwise "".
func (c *Brokers) conflict() string {
	const atLeast, atMost = " must be greater than or equal to ", " must be less than or equal to "
	v, name := &c.Value, func(s OfBroker) string { return brokerRules[s].name }
	for i := range bounds {
		s := bounds[i].of
		switch low, high, _ := boundsOf(s); {
		case v[high] < v[low]:
			return name(high) + atLeast + name(low)
		case v[s] < v[low]:
			return name(s) + atLeast + name(low)
		case v[s] > v[high] && (s == ShareDeliveries || s == ShareLocks || s == ShareLockMs):
			return name(high) + atLeast + name(s)
		case v[s] > v[high]:
			return name(s) + atMost + name(high)
		case isSessionTimeout(s) && v[bounds[i-1].of] >= v[s]:
			return name(bounds[i-1].of) + " must be less than " + name(s)
		}
	}
	return ""
}
