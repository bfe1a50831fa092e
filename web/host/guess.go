package host

import (
	"hash/maphash"
	"sync"
	"time"
)

// SecretLeast is how many characters a key or a password has that nobody guesses.
const SecretLeast = 16

// Bounds of slowing down who guesses passwords.
const (
	// guessSlots is how many pairs of an address and a user are told apart, roughly.
	guessSlots = 1 << 14
	// guessMemory is how long a wrong password counts after the delay that it caused.
	guessMemory = 10 * time.Minute
	// neighbourDelay is what a wrong password costs where the user has been let in before.
	neighbourDelay = 10 * time.Millisecond
)

// Guesses slow down who guesses passwords, and not who has one:
//
//   - Who shows a right one of SecretLeast characters or more is let in at once, whatever others
//     try: nobody guesses that many. The presenters' key is always so long, so it is not even
//     counted how often somebody was wrong.
//   - A shorter one could be guessed, so after a wrong one the next is looked at later, longer with
//     each. That holds for one user at one address: nobody elsewhere makes him wait, and nobody
//     there who gets other users' wrong.
//   - Where he has been let in before, neighbours at the same address (a school has one) delay him
//     by moments only.
//
// How long a wrong one waits does not tell whether there is such a user, nor how long his is.
type Guesses struct {
	first, most time.Duration
	seed        maphash.Seed

	mu    sync.Mutex
	slots [guessSlots]guess // by address and user. What shares one waits a little too often
}

type guess struct {
	wrong int       // passwords, since the right one
	until time.Time // when the next is looked at
	known bool      // the right one has come
}

// Guesses begins to count wrong passwords by the server's budgets.
func (rs *Rooms) Guesses() *Guesses {
	return newGuesses(rs.limits.WrongPassword, rs.limits.WrongPasswordMost)
}

func newGuesses(first, most time.Duration) *Guesses {
	return &Guesses{first: first, most: most, seed: maphash.MakeSeed()}
}

// Look has a password looked at, or says how long that has to wait. long tells that the user's own
// has SecretLeast characters or more.
func (g *Guesses) Look(address, user string, long bool, right func() bool) (ok bool, wait time.Duration) {
	if long && right() {
		return true, 0
	}
	g.mu.Lock()
	defer g.mu.Unlock()
	now := time.Now()
	at := &g.slots[maphash.Comparable(g.seed, [2]string{addressKey(address), user})%guessSlots]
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
		delay = min(g.first<<min(at.wrong, 20), g.most)
	}
	at.wrong++
	at.until = now.Add(delay)
	return false, 0
}
