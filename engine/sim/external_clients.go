package sim

import (
	"slices"

	"partita/engine/base/lists"
	"partita/engine/group"
	"partita/engine/kafka/protocol"
	"partita/engine/sim/history"
	"partita/engine/sim/rebalance"
)

// FrozenClient is an external client that a user has frozen with "member freeze". Its process keeps running, but the
// brokers do not answer its requests until the freeze ends, so its session times out. If the client is a browser
// tab, the tab also stops running (see package room).
type FrozenClient struct {
	Group  string
	Member string // the member id
	Name   string // the client id
	Host   string
	Tab    bool

	sessions []protocol.Session // the connections that are known to belong to this client
}

// FrozenClients returns the frozen external clients. The slice is valid until the world changes.
func (w *World) FrozenClients() []FrozenClient { return w.frozenClients }

// BlocksRequest reports whether a request must wait because its client is frozen. The client is identified by the
// session or by the member id, which is empty if the request has none.
func (w *World) BlocksRequest(s protocol.Session, member string) bool {
	for i := range w.frozenClients {
		if o := &w.frozenClients[i]; o.Member == member || slices.Contains(o.sessions, s) {
			return true
		}
	}
	return false
}

// FreezeExternalClient freezes the external client of a member, with all its connections. Another member may have the
// same client id and host. In that case it freezes only the connection on which the member joined, and the
// requests with this member id. A tab has a single connection, and its room identifies the tab by that connection.
func (w *World) FreezeExternalClient(group string, m *group.MemberView) {
	o := FrozenClient{Group: group, Member: m.Name, Name: w.Ledger.MemberName(m.ID), Host: m.Host, Tab: m.Session < protocol.WireSessions, sessions: []protocol.Session{m.Session}}
	if !o.Tab && !w.hasTwin(m) {
		o.sessions = w.engine.SessionsLike(m.Session)
	}
	w.frozenClients = append(w.frozenClients, o)
	w.noteTabState(&o, rebalance.Frozen)
	w.History.NoteProcess(&history.MemberFreezes, o.Name, group)
	w.notifyFaultsChanged()
}

// noteTabState tells the group's history about a frozen tab. The process of a real client does not stop.
func (w *World) noteTabState(o *FrozenClient, state rebalance.State) {
	if o.Tab {
		w.Ledger.NoteStop(o.Group, o.Name, state)
	}
}

// hasTwin reports whether another member has the same client id and host as m.
func (w *World) hasTwin(m *group.MemberView) (found bool) {
	var members []group.MemberView
	w.engine.Groups(func(g group.View) bool {
		members = w.engine.Members(g.ID, members[:0])
		for i := range members {
			n := &members[i]
			found = found || n.Name != m.Name && n.ClientID == m.ClientID && n.Host == m.Host
		}
		return !found
	})
	return found
}

// ThawExternalClient resumes the client at index i of FrozenClients. Its blocked requests are then answered.
func (w *World) ThawExternalClient(i int) {
	o := w.frozenClients[i]
	w.frozenClients = lists.RemoveAt(w.frozenClients, i)
	w.noteTabState(&o, rebalance.Running)
	w.History.NoteProcess(&history.ClientThaws, o.Name, o.Group)
	w.notifyFaultsChanged()
}

// ForgetFrozenClient removes a frozen client from the list after it has crashed or was closed.
func (w *World) ForgetFrozenClient(member string) {
	w.frozenClients = lists.RemoveFunc(w.frozenClients, func(o FrozenClient) bool { return o.Member == member })
	w.notifyFaultsChanged()
}

// kafkaClient holds the network faults of a real Kafka client, identified by its client id. The client uses TCP, so
// packets are never duplicated or reordered, and a lost packet breaks the connection.
type kafkaClient struct {
	client  string
	frozen  bool // the brokers do not answer the client, as if its process were frozen
	network *network
}

// IsOutsideClient reports whether the client id belongs to a real Kafka client and to no simulated client. See
// Config.AnyClient for clients that are not connected.
func (w *World) IsOutsideClient(client string) bool {
	return w.Consumer(client) == nil && w.Producer(client) == nil &&
		(w.cfg.AnyClient || w.findKafkaClient(client) != nil || slices.Contains(w.engine.ClientIDsFrom(protocol.WireSessions), client))
}

func (w *World) findKafkaClient(client string) *kafkaClient {
	if i := lists.Index(len(w.kafkaClients), func(i int) bool { return w.kafkaClients[i].client == client }); i >= 0 {
		return &w.kafkaClients[i]
	}
	return nil
}

// ensureKafkaClient returns the network fault state of a real Kafka client, and creates that state if needed. It returns
// nil if no such client exists.
func (w *World) ensureKafkaClient(client string) *kafkaClient {
	if at := w.findKafkaClient(client); at != nil || !w.IsOutsideClient(client) {
		return at
	}
	w.kafkaClients = append(w.kafkaClients, kafkaClient{client: client, network: w.newNetwork()})
	return &w.kafkaClients[len(w.kafkaClients)-1]
}

// FreezeOutside freezes or resumes a real Kafka client, with all its current and future connections. It returns
// false if no such client exists, or if the client is already in that state.
func (w *World) FreezeOutside(client string, frozen bool) bool {
	at := w.ensureKafkaClient(client)
	if at == nil || at.frozen == frozen {
		return false
	}
	if at.frozen = frozen; frozen {
		w.Unfired.add(client, RequestFault{})
		w.History.NoteProcess(&history.ClientFreezes, client, "")
	} else {
		w.History.NoteProcess(&history.ClientThaws, client, "")
	}
	w.notifyFaultsChanged()
	return true
}

// HasOutsideFaults reports whether any external client is frozen or has network faults. If so, the server must
// call DecideFault for each request and response.
func (w *World) HasOutsideFaults() bool {
	return len(w.frozenClients) > 0 || lists.Any(len(w.kafkaClients), func(i int) bool {
		c := w.kafkaClients[i].network
		return w.kafkaClients[i].frozen || len(c.chosen) > 0 || !c.isHealthy()
	})
}

// PacketFault is the fault to apply to one request or response of an external client.
type PacketFault struct {
	// If true, hold the packet back until the client is unfrozen or its network is connected again.
	Held    bool
	Lost    bool  // drop the packet and close its connection
	DelayMs int64 // deliver the packet this much later
	// If true, the fault was meant for this type of request. The world has then reported and counted the fault.
	Chosen bool
}

// DecideFault returns the network fault to apply to a request. If the parameter answer is true, it returns the fault for the
// response instead. The parameter request names the request type, and member is the member id in the request, or "".
func (w *World) DecideFault(s protocol.Session, member string, broker int32, request string, answer bool) (f PacketFault) {
	if w.BlocksRequest(s, member) {
		return PacketFault{Held: true}
	}
	at := w.findKafkaClient(w.engine.ClientID(s))
	if at == nil {
		return f
	}
	c, direction := at.network, Out
	if answer {
		direction = In
	}
	y := &c.routes[c.route(broker)]
	if at.frozen || y.cut[direction] {
		w.Unfired.remove(at.client, RequestFault{})
		return PacketFault{Held: true}
	}
	for i := range c.chosen {
		k := c.chosen[i]
		if k.Request != request || k.Answer != answer || k.Broker != 0 && k.Broker != broker {
			continue
		}
		if c.chosen[i].Times--; k.Times == 1 {
			c.chosen = lists.RemoveAt(c.chosen, i)
		}
		w.reportRequestFault(&k, at.client)
		return PacketFault{Lost: k.DelayMs == 0, DelayMs: k.DelayMs, Chosen: true}
	}
	faults := &y.faults[direction]
	if f.Lost = c.happens(faults.Drop); faults.JitterMs > 0 {
		f.DelayMs = c.randomBelow(faults.JitterMs + 1)
	}
	if c.happens(faults.Delay) {
		f.DelayMs += faults.DelayMs
	}
	if f != (PacketFault{}) {
		w.Unfired.remove(at.client, RequestFault{})
	}
	return f
}
