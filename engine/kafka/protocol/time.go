package protocol

// Time is virtual time in milliseconds. A server uses Unix milliseconds, and a simulation starts at 0. Use Plus to
// add times, because it cannot overflow.
type Time int64

const (
	// Forever is later than any real time. A timer set to Forever never fires.
	Forever Time = 1 << 61

	// Never is earlier than any real time.
	Never Time = -1 << 61
)

// Plus returns t plus ms, capped at Forever. The cap keeps a huge value from a setting or request from overflowing
// into the past.
func (t Time) Plus(ms Time) Time {
	if t >= Forever || ms >= Forever-t {
		return Forever
	}
	return max(t, Never) + max(ms, Never)
}

// Times returns t multiplied by n, capped at Forever. t and n must not be negative.
func (t Time) Times(n int64) Time {
	if n > 0 && t >= Forever/Time(n) {
		return Forever
	}
	return t * Time(n)
}
