package limit

import (
	"slices"
	"testing"
	"testing/synctest"
	"time"
)

// TestGuessing checks that the delay grows with each wrong password for one user at one address. Other addresses,
// other users and correct long passwords must not be delayed. A user who has logged in from the address before
// must get only a short delay.
func TestGuessing(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		// The seed of the hash is random. Choose a seed that gives each pair of this test its own slot.
		var g *LoginThrottle
		for slots := map[*guess]bool{}; len(slots) < 6; {
			g = newLoginThrottle(250*time.Millisecond, 30*time.Second)
			slots = map[*guess]bool{g.slot("home", "ann"): true}
			for _, user := range []string{"ann", "ben", "carl", "eve", "nobody"} {
				slots[g.slot("school", user)] = true
			}
		}
		try := func(address, user string, long, right bool) (waited time.Duration) {
			t.Helper()
			start := time.Now()
			ok, wait := g.Check(address, user, long, func() bool { return right })
			for wait > 0 {
				time.Sleep(wait)
				ok, wait = g.Check(address, user, long, func() bool { return right })
			}
			if ok != right {
				t.Errorf("user %s at %s: Check returned %v, want %v", user, address, ok, right)
			}
			return time.Since(start)
		}
		const short, long = false, true
		ms := func(list ...time.Duration) []time.Duration {
			for i := range list {
				list[i] *= time.Millisecond
			}
			return list
		}
		try("school", "ben", short, true)
		slower := ms(0, 250, 500, 1000, 2000, 4000, 8000, 16000, 30000, 30000)
		for _, c := range []struct {
			user string
			long bool
			want []time.Duration
		}{{"ann", short, slower}, {"eve", long, slower}, {"nobody", short, slower}, {"ben", short, ms(0, 10, 10, 10)}} {
			var delays []time.Duration
			for range c.want {
				delays = append(delays, try("school", c.user, c.long, false))
			}
			if !slices.Equal(delays, c.want) {
				t.Errorf("%s: delays %v, want %v", c.user, delays, c.want)
			}
		}
		try("school", "ann", short, false)
		for _, c := range []struct {
			address, user string
			long          bool
			want          time.Duration
		}{
			{"school", "eve", long, 0}, {"home", "ann", short, 0}, {"school", "carl", short, 0},
			{"school", "ann", short, 30 * time.Second}, {"school", "ben", short, 0},
		} {
			if waited := try(c.address, c.user, c.long, true); waited != c.want {
				t.Errorf("user %s with the correct password at %s waited %v, want %v", c.user, c.address, waited, c.want)
			}
		}
	})
}
