package host

import (
	"errors"
	"net/netip"
	"strings"
	"sync"

	"partita/engine/room"
)

// Why a connection is not taken.
var (
	ErrFull  = errors.New("this server has as many connections open as it takes: try again later")
	ErrCrowd = errors.New("as many connections are open from your address as this server takes from one: close some tabs or clients")
)

// purse is whose part of a budget somebody takes from. Every budget that is counted by people is
// there twice, once for presenters: whatever guests use up, from whichever address, leaves
// presenters theirs. It costs nothing, for who has the key has no need to attack.
type purse struct {
	home      string // all who come from there share it
	presenter bool
}

func purseOf(who *room.Visitor) purse {
	return purse{addressKey(who.Host), who.Standing == room.Presenter}
}

// addressKey is what counts as one address. Of IPv6 that is a network of 64 bits: one customer, or one
// machine, has at least as many.
func addressKey(address string) string {
	address = strings.TrimPrefix(address, "/")
	if ip, err := netip.ParseAddr(address); err == nil && ip.Unmap().Is6() {
		network, _ := ip.WithZone("").Prefix(64)
		return network.String()
	}
	return address
}

// places count what is open at one time.
type places struct {
	most, each  int    // in all, and by address
	kind        string // for refusals
	full, crowd error  // why there is none

	mu   sync.Mutex
	all  map[bool]int // by purse.presenter
	from map[purse]int
}

// take gives a visitor a place. leave is to be called once. Who has no address is the server's own,
// or has a password, and counts among all only.
func (p *places) take(rs *Rooms, who *room.Visitor) (leave func(), err error) {
	p.mu.Lock()
	defer p.mu.Unlock()
	mine := purseOf(who)
	switch {
	case p.all[mine.presenter] >= p.most:
		rs.Refused(p.kind)
		return nil, p.full
	case mine.home != "" && p.from[mine] >= p.each:
		rs.Refused(p.kind + " of one address")
		return nil, p.crowd
	}
	if p.from == nil {
		p.all, p.from = map[bool]int{}, map[purse]int{}
	}
	p.all[mine.presenter]++
	p.from[mine]++
	return func() { p.leave(mine) }, nil
}

func (p *places) leave(mine purse) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.all[mine.presenter]--
	if p.from[mine]--; p.from[mine] == 0 {
		delete(p.from, mine)
	}
}

// free tells whether there is a place for somebody, if not too many are from his address.
func (p *places) free(who *room.Visitor) bool {
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.all[who.Standing == room.Presenter] < p.most
}

// taken is how many are taken.
func (p *places) taken() int {
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.all[false] + p.all[true]
}

// Admit counts one connection of a page's socket or a Kafka client against Limits.Connections
// and Limits.AddressConnections. leave is to be called once, when the connection has ended.
// Errors: ErrFull, ErrCrowd.
func (rs *Rooms) Admit(who *room.Visitor) (leave func(), err error) { return rs.sockets.take(rs, who) }
