package limit

import "sync"

// Places limits how many rooms, connections or seats exist at the same time, in total and for each address.
type Places struct {
	door                *Door
	limit, addressLimit int
	full, crowd         Limit // the total limit and the limit per address, for the metrics and the log
	errFull, errCrowd   error // errors for the total limit and for the limit per address

	mu        sync.Mutex
	total     map[bool]int // keyed by Guest.Presenter
	byAddress map[Guest]int
}

// Acquire reserves a place for a guest. The caller must call the returned function exactly once to release the
// place. For a guest without an address, only the total limit applies.
func (p *Places) Acquire(g Guest) (leave func(), err error) {
	p.mu.Lock()
	defer p.mu.Unlock()
	key := g.atAddress()
	switch {
	case p.total[key.Presenter] >= p.limit:
		p.door.RefuseAt(p.full)
		return nil, p.errFull
	case key.Address != "" && p.byAddress[key] >= p.addressLimit:
		p.door.RefuseAt(p.crowd)
		return nil, p.errCrowd
	}
	if p.byAddress == nil {
		p.total, p.byAddress = map[bool]int{}, map[Guest]int{}
	}
	p.total[key.Presenter]++
	p.byAddress[key]++
	return func() { p.release(key) }, nil
}

func (p *Places) release(key Guest) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.total[key.Presenter]--
	if p.byAddress[key]--; p.byAddress[key] == 0 {
		delete(p.byAddress, key)
	}
}

// HasFree reports whether the total limit allows another place for the guest. It does not check the limit for the
// address.
func (p *Places) HasFree(g Guest) bool {
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.total[g.Presenter] < p.limit
}

// Count returns the number of places in use.
func (p *Places) Count() int {
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.total[false] + p.total[true]
}
