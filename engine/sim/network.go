package sim

import (
	"math/rand/v2"

	"partita/engine/kafka/protocol"
)

// Faults configures the packet faults of a network. Probabilities are in thousandths, and times in milliseconds.
type Faults struct {
	Drop      int64 // probability that TCP gives up and the packet never arrives
	Duplicate int64 // probability that a packet arrives twice
	Reorder   int64 // probability that a packet arrives after later packets
	Delay     int64 // probability that a packet is delayed by DelayMs, which holds up later packets
	DelayMs   int64
	JitterMs  int64 // maximum random delay added to every packet
}

// Directions of a network, from the client's side.
const (
	Out = iota // from the client to the broker: requests
	In         // from the broker to the client: responses
)

// network holds the latency, faults and identity of one client's connection to the brokers. It survives a restart
// of the client's process.
type network struct {
	latency protocol.Time
	skew    protocol.Time // the client's wall clock minus the world's
	user    string        // the client's principal; empty if not set
	faults  [2]Faults     // per direction, the faults that each new route to a broker starts with
	cut     [2]bool       // per direction, whether each new route to a broker starts as cut
	ways    []way
	chosen  []RequestFault
	chance  rand.PCG
	turn    uint8         // round-robin position for pickBroker
	since   protocol.Time // when the first of the current faults and cuts began
}

// way is the route from a client to one broker.
type way struct {
	broker int32
	last   [2]protocol.Time // arrival time of the last packet per direction; keeps packets in order
	cut    [2]bool
	faults [2]Faults
}

func (w *World) newNetwork() *network {
	w.networks++
	c := &network{latency: w.latency}
	c.chance.Seed(w.cfg.Seed, w.networks<<32)
	return c
}

// copyHost gives a new network the identity and the faults of another network. The two networks stay separate,
// because the old process may still send while the new process runs.
func (c *network) copyHost(o *network) {
	c.skew, c.user, c.faults, c.cut, c.since = o.skew, o.user, o.faults, o.cut, o.since
	for _, y := range o.ways {
		c.ways = append(c.ways, way{broker: y.broker, cut: y.cut, faults: y.faults})
	}
}

// way returns the index of the route (way) to a broker, and creates the route if needed.
func (c *network) way(broker int32) int {
	for i := range c.ways {
		if c.ways[i].broker == broker {
			return i
		}
	}
	c.ways = append(c.ways, way{broker: broker, cut: c.cut, faults: c.faults})
	return len(c.ways) - 1
}

// each calls the function do for the route to one broker. For broker 0 it calls the function for all routes, and
// for the defaults of future routes.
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

// happens returns true with the given probability, in thousandths.
func (c *network) happens(thousandths int64) bool {
	return thousandths > 0 && c.randomBelow(1000) < thousandths
}

// randomBelow returns a random number from 0 to n-1.
func (c *network) randomBelow(n int64) int64 { return int64(c.chance.Uint64() % uint64(n)) }

func (c *network) isCutFrom(broker int32) bool {
	for i := range c.ways {
		if y := &c.ways[i]; y.broker == broker && y.cut != [2]bool{} {
			return true
		}
	}
	return c.cut != [2]bool{}
}
