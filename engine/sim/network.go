package sim

import (
	"math/rand/v2"

	"partita/engine/protocol"
)

// Faults is what befalls packets on a network: in thousandths of them, and milliseconds.
type Faults struct {
	Drop      int64 // lost: TCP gave up, and the request or reply never comes
	Duplicate int64 // comes twice
	Reorder   int64 // comes later than what was sent after it
	Delay     int64 // comes DelayMs later, and holds up what comes behind it
	DelayMs   int64
	JitterMs  int64 // every packet takes up to so much longer
}

// Directions of a network, from the client's side.
const (
	Out = iota // requests
	In         // replies
)

// network is all that lies between one client and the brokers. It stays when the
// client's process is replaced by a new one.
type network struct {
	latency protocol.Time
	skew    protocol.Time // the client's wall clock minus the world's
	user    string        // its principal; empty: nobody said
	faults  [2]Faults     // by direction, of ways not used yet
	cut     [2]bool       // likewise
	ways    []way
	chosen  []RequestFault
	chance  rand.PCG
	turn    uint8 // of the brokers that it may ask
}

// way is the part of a network that leads to one broker.
type way struct {
	broker int32
	last   [2]protocol.Time // when the last packet arrives: no packet overtakes another
	cut    [2]bool
	faults [2]Faults
}

func (w *World) newNetwork() *network {
	w.networks++
	c := &network{latency: w.latency}
	c.chance.Seed(w.cfg.Seed, w.networks<<32)
	return c
}

// way gives the index of the way to a broker, made when missing.
func (c *network) way(broker int32) int {
	for i := range c.ways {
		if c.ways[i].broker == broker {
			return i
		}
	}
	c.ways = append(c.ways, way{broker: broker, cut: c.cut, faults: c.faults})
	return len(c.ways) - 1
}

// each calls do for the way to one broker, or, for 0, for all there are and will be.
func (c *network) each(broker int32, do func(f *[2]Faults, cut *[2]bool)) {
	if broker == 0 {
		do(&c.faults, &c.cut)
	} else {
		c.way(broker)
	}
	for i := range c.ways {
		if y := &c.ways[i]; broker == 0 || y.broker == broker {
			do(&y.faults, &y.cut)
		}
	}
}

// happens decides by chance, thousandths of all times.
func (c *network) happens(thousandths int64) bool {
	return thousandths > 0 && c.below(1000) < thousandths
}

// below draws from 0 to n-1.
func (c *network) below(n int64) int64 { return int64(c.chance.Uint64() % uint64(n)) }

func (c *network) severed(broker int32) bool {
	for i := range c.ways {
		if y := &c.ways[i]; y.broker == broker && y.cut != [2]bool{} {
			return true
		}
	}
	return c.cut != [2]bool{}
}
