package sim

import (
	"partita/engine/lists"
	"partita/engine/protocol"
)

// What people do to the network of a client, which they call by its name.

// networkOf finds the network of a client by its name, nil when there is none.
func (w *World) networkOf(name string) *network {
	if c := w.Consumer(name); c != nil {
		return c.network
	}
	if p := w.Producer(name); p != nil {
		return p.network
	}
	if at := w.outsideWire(name); at != nil {
		return at.network
	}
	return nil
}

// SetFaults changes what befalls packets between a client and a broker, or all brokers
// for 0, in some directions. It reports false when there is no such client.
func (w *World) SetFaults(client string, broker int32, out, in bool, set func(f *Faults)) bool {
	c := w.networkOf(client)
	if c != nil {
		c.each(broker, func(f *[2]Faults, _ *[2]bool) {
			if out {
				set(&f[Out])
			}
			if in {
				set(&f[In])
			}
		})
		w.frozenChanged()
	}
	return c != nil
}

// Cut breaks the network between a client and a broker, or all brokers for 0, in some
// directions, or mends it. It reports false when there is no such client.
func (w *World) Cut(client string, broker int32, out, in, cut bool) bool {
	c := w.networkOf(client)
	if c == nil {
		return false
	}
	c.each(broker, func(_ *[2]Faults, now *[2]bool) {
		if out {
			now[Out] = cut
		}
		if in {
			now[In] = cut
		}
	})
	w.stirred = true
	w.frozenChanged()
	return true
}

// Choose decides on the next requests of a client, in the place of what was decided of them
// before. It reports false when there is no such client.
func (w *World) Choose(client string, next RequestFault) bool {
	c := w.networkOf(client)
	if c == nil {
		return false
	}
	c.chosen = lists.RemoveFunc(c.chosen, func(o RequestFault) bool {
		o.DelayMs, o.Times = next.DelayMs, next.Times
		return o == next
	})
	if next.Times > 0 {
		c.chosen = append(c.chosen, next)
	}
	w.frozenChanged()
	return true
}

// Mend takes all faults and cuts away from every client's network.
func (w *World) Mend() {
	mend := func(c *network) {
		c.chosen = nil
		c.each(0, func(f *[2]Faults, cut *[2]bool) { *f, *cut = [2]Faults{}, [2]bool{} })
	}
	w.eachNetwork(func(_ string, c *network) { mend(c) })
	w.frozenChanged()
	w.stirred = true
}

// Severed reports whether something is cut between a broker and some client.
func (w *World) Severed(broker int32) (severed bool) {
	w.eachNetwork(func(_ string, c *network) { severed = severed || c.severed(broker) })
	return severed
}

// SetSkew sets a client's wall clock ahead of the world's, or behind it. That changes the
// timestamps of its records, and never how long it waits. It reports false when there is no
// such client.
func (w *World) SetSkew(client string, ms int64) bool {
	if w.Outside(client) {
		return false
	}
	c := w.networkOf(client)
	if c != nil {
		c.skew = protocol.Time(ms)
		for _, l := range w.links {
			if l != nil && l.network == c {
				l.machine.SetClock(w.date.Plus(c.skew))
			}
		}
	}
	return c != nil
}

// SetUser says who a client is: its connections, and those of its next processes. It
// reports false when there is no such client.
func (w *World) SetUser(client, principal string) bool {
	if w.Outside(client) {
		return false
	}
	c := w.networkOf(client)
	if c == nil {
		return false
	}
	c.user = principal
	for _, l := range w.links {
		if l != nil && l.network == c && l.open {
			w.authenticate(l)
		}
	}
	return true
}

// Fault is one fault or cut of a network, as it is now, for people.
type Fault struct {
	Client string
	Broker int32 // 0: all that were not named
	Cut    [2]bool
	Faults [2]Faults
	Chosen RequestFault // then that is all
}

// FaultsNow lists the networks that are not as they should be.
func (w *World) FaultsNow() (list []Fault) {
	w.eachNetwork(func(name string, c *network) {
		for i := -1; i < len(c.ways); i++ {
			f := Fault{Client: name, Cut: c.cut, Faults: c.faults}
			if i >= 0 {
				f.Broker, f.Cut, f.Faults = c.ways[i].broker, c.ways[i].cut, c.ways[i].faults
			}
			if f.Cut != [2]bool{} || f.Faults != [2]Faults{} {
				list = append(list, f)
			}
		}
		for _, k := range c.chosen {
			if k.session == 0 {
				list = append(list, Fault{Client: name, Chosen: k})
			}
		}
	})
	return list
}
