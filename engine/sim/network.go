package sim

import (
	"math/rand/v2"

	"partita/engine/base/lists"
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
	local   bool          // the client runs beside the brokers
	skew    protocol.Time // the client's wall clock minus the world's
	user    string        // the client's principal; empty if not set
	faults  [2]Faults     // per direction, the faults that each new route to a broker starts with
	cut     [2]bool       // per direction, whether each new route to a broker starts as cut
	routes  []route
	chosen  []RequestFault
	chance  rand.PCG
	turn    uint8         // round-robin position for pickBroker
	since   protocol.Time // when the first of the current faults and cuts began
}

// route is the route from a client to one broker.
type route struct {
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

// localMs is the longest one-way latency of a local client, such as a console consumer. Scripts choose a longer latency
// so that flights can be seen, and a join would then take many seconds.
const localMs = 10

func (c *network) setLatency(latency protocol.Time) {
	if c.latency = latency; c.local {
		c.latency = min(latency, localMs)
	}
}

// copyHost gives a new network the identity and the faults of another network. The two networks stay separate,
// because the old process may still send while the new process runs.
func (c *network) copyHost(o *network) {
	c.skew, c.user, c.local, c.faults, c.cut, c.since = o.skew, o.user, o.local, o.faults, o.cut, o.since
	for _, y := range o.routes {
		c.routes = append(c.routes, route{broker: y.broker, cut: y.cut, faults: y.faults})
	}
}

// route returns the index of the route to a broker, and creates the route if needed.
func (c *network) route(broker int32) int {
	for i := range c.routes {
		if c.routes[i].broker == broker {
			return i
		}
	}
	c.routes = append(c.routes, route{broker: broker, cut: c.cut, faults: c.faults})
	return len(c.routes) - 1
}

// happens returns true with the given probability, in thousandths.
func (c *network) happens(thousandths int64) bool {
	return thousandths > 0 && c.randomBelow(1000) < thousandths
}

// randomBelow returns a random number from 0 to n-1.
func (c *network) randomBelow(n int64) int64 { return int64(c.chance.Uint64() % uint64(n)) }

func (c *network) isCutFrom(broker int32) bool {
	for i := range c.routes {
		if y := &c.routes[i]; y.broker == broker && y.cut != [2]bool{} {
			return true
		}
	}
	return c.cut != [2]bool{}
}

// ClientHost is the address from which all simulated clients connect.
const ClientHost = "127.0.0.1"

// Anonymous is the principal of a client that does not log in.
const Anonymous = "User:ANONYMOUS"

// principal returns the user as which the client logs in.
func (c *network) principal() string {
	if c.user == "" {
		return Anonymous
	}
	return c.user
}

// isHealthy reports whether the client's network has no faults and is not disconnected anywhere.
func (c *network) isHealthy() bool {
	return c.faults == [2]Faults{} && c.cut == [2]bool{} &&
		!lists.Any(len(c.routes), func(i int) bool { return c.routes[i].faults != [2]Faults{} || c.routes[i].cut != [2]bool{} })
}

// change calls the function do for the selected directions of the route to one broker. For broker 0 it calls the
// function for all routes, and for the defaults of future routes.
func (c *network) change(now protocol.Time, broker int32, out, in bool, do func(f *Faults, cut *bool)) {
	if c.isHealthy() {
		c.since = now
	}
	if broker != 0 {
		c.route(broker)
	}
	for direction, selected := range [...]bool{Out: out, In: in} {
		if selected && broker == 0 {
			do(&c.faults[direction], &c.cut[direction])
		}
		for i := range c.routes {
			if y := &c.routes[i]; selected && (broker == 0 || y.broker == broker) {
				do(&y.faults[direction], &y.cut[direction])
			}
		}
	}
}
