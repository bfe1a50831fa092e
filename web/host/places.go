package host

import (
	"errors"
	"net/netip"
	"strings"
	"sync"

	"partita/engine/room"
)

// Errors for a refused connection.
var (
	ErrFull  = errors.New("this server has as many connections open as it takes: try again later")
	ErrCrowd = errors.New("as many connections are open from your address as this server takes from one: close some tabs or clients")
)

// budgetKey identifies the budget that a visitor uses. Presenters have separate budgets, so participants cannot
// lock them out from any address. This adds no risk, because a user with the presenter key has no reason to attack
// the server.
type budgetKey struct {
	home      string // the address (see addressKey) or browser that shares the budget
	presenter bool
}

func budgetKeyOf(who *room.Visitor) budgetKey {
	return budgetKey{addressKey(who.Host), who.Standing == room.Presenter}
}

// addressKey returns the key under which an address is counted. For IPv6 the key is the /64 network, because one
// customer or machine has at least that many addresses.
func addressKey(address string) string {
	address = strings.TrimPrefix(address, "/")
	if ip, err := netip.ParseAddr(address); err == nil && ip.Unmap().Is6() {
		network, _ := ip.WithZone("").Prefix(64)
		return network.String()
	}
	return address
}

// places limits how many rooms or connections are open at the same time, in total and for each address.
type places struct {
	most, each  int    // the total limit and the limit for one address
	kind        string // name of the resource in the refusal metrics
	full, crowd error  // errors for the total limit and for the address limit

	mu   sync.Mutex
	all  map[bool]int // total counts: true for presenters, false for others
	from map[budgetKey]int
}

// acquire reserves a slot for a visitor. The caller must call leave exactly once to release it. Only the total
// limit applies to a visitor without an address, which is the server itself or an authenticated client.
func (p *places) acquire(rs *Rooms, who *room.Visitor) (leave func(), err error) {
	p.mu.Lock()
	defer p.mu.Unlock()
	mine := budgetKeyOf(who)
	switch {
	case p.all[mine.presenter] >= p.most:
		rs.CountRefusal(p.kind)
		return nil, p.full
	case mine.home != "" && p.from[mine] >= p.each:
		rs.CountRefusal(p.kind + " of one address")
		return nil, p.crowd
	}
	if p.from == nil {
		p.all, p.from = map[bool]int{}, map[budgetKey]int{}
	}
	p.all[mine.presenter]++
	p.from[mine]++
	return func() { p.release(mine) }, nil
}

func (p *places) release(mine budgetKey) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.all[mine.presenter]--
	if p.from[mine]--; p.from[mine] == 0 {
		delete(p.from, mine)
	}
}

// hasFreeSlot reports whether the total limit allows another slot for the visitor. It does not check the limit for
// the address.
func (p *places) hasFreeSlot(who *room.Visitor) bool {
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.all[who.Standing == room.Presenter] < p.most
}

// count returns the number of slots in use.
func (p *places) count() int {
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.all[false] + p.all[true]
}

// Admit counts a WebSocket or Kafka client connection against Limits.Connections and Limits.AddressConnections.
// The caller must call leave exactly once, when the connection has ended. The error is ErrFull or ErrCrowd.
func (rs *Rooms) Admit(who *room.Visitor) (leave func(), err error) {
	return rs.sockets.acquire(rs, who)
}
