package limit

import (
	"hash/maphash"
	"sync"
	"time"
)

// MinSecretLength is the length, in characters, from which a key or password counts as too long to guess.
const MinSecretLength = 16

// Parameters of the delay after wrong passwords.
const (
	// guessSlots is the size of the hash table that tracks (address, user) pairs. Pairs can collide.
	guessSlots = 1 << 14
	// guessMemory is how long wrong passwords are remembered after the last delay has ended.
	guessMemory = 10 * time.Minute
	// neighbourDelay is the delay after a wrong password if the user has logged in from the same address before.
	neighbourDelay = 10 * time.Millisecond
)

// LoginThrottle slows down password guessing without locking out legitimate users:
//
//   - A correct password of MinSecretLength or more characters is always accepted at once, because it is too long to
//     guess. The presenter key is always that long, so wrong keys are not even counted.
//   - A shorter password could be guessed, so each wrong attempt delays the next check, and the delay grows. The
//     delay applies to one user at one address. Other users and other addresses are not affected.
//   - If the user has logged in from an address before, wrong attempts from that address cause only a short delay.
//     A whole school can share one address.
//
// The delay does not reveal whether the user exists, or how long the user's password is.
type LoginThrottle struct {
	first, maximum time.Duration
	seed           maphash.Seed

	mu sync.Mutex
	// The slots are indexed by a hash of address and user. A collision only causes some extra delays.
	slots [guessSlots]guess
}

type guess struct {
	wrong int       // wrong passwords since the last correct password
	until time.Time // earliest time for the next password check
	known bool      // whether the user has logged in from this address
}

// NewLoginThrottle returns a password throttle with the delays of the door's budgets.
func (d *Door) NewLoginThrottle() *LoginThrottle {
	return newLoginThrottle(d.budgets.WrongPassword, d.budgets.MaxWrongPasswordDelay)
}

func newLoginThrottle(first, maximum time.Duration) *LoginThrottle {
	return &LoginThrottle{first: first, maximum: maximum, seed: maphash.MakeSeed()}
}

// slot returns the entry for a user at an address.
func (g *LoginThrottle) slot(address, user string) *guess {
	return &g.slots[maphash.Comparable(g.seed, [2]string{addressKey(address), user})%guessSlots]
}

// Check verifies a password with the callback right. If the attempt is throttled, it returns how long the caller
// must wait before it tries again. The parameter long must be true if the user's real password has at least
// MinSecretLength characters.
func (g *LoginThrottle) Check(address, user string, long bool, right func() bool) (ok bool, wait time.Duration) {
	if long && right() {
		return true, 0
	}
	g.mu.Lock()
	defer g.mu.Unlock()
	now := time.Now()
	at := g.slot(address, user)
	if wait = at.until.Sub(now); wait > 0 {
		return false, wait
	}
	if !long && right() {
		*at = guess{known: true}
		return true, 0
	}
	if now.Sub(at.until) > guessMemory {
		at.wrong = 0
	}
	delay := neighbourDelay
	if !at.known {
		delay = min(g.first<<min(at.wrong, 20), g.maximum)
	}
	at.wrong++
	at.until = now.Add(delay)
	return false, 0
}
