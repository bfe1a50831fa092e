package engine

import (
	"slices"

	"partita/engine/protocol"
	"partita/engine/setting"
)

// leadership is what a replica knows as the partition's leader.
type leadership struct {
	isr       []int32         // as the controller has acknowledged it
	version   int32           // partition epoch of that
	proposed  []int32         // the ISR that it has asked the controller for; nil: none
	start     protocol.Offset // where its leader epoch begins
	followers []follower
	delayed   []delayedProduce // by end
	wakes     protocol.Time    // when a timer looks for those that have waited too long; 0: none does
	watching  bool             // a timer looks for lagging followers
}

// follower is a follower as the partition leader sees it: what its fetches told
// (Kafka's ReplicaState).
type follower struct {
	broker    int32
	leo       protocol.Offset // it has everything before; -1: not heard of yet
	caughtUp  protocol.Time   // when it last had everything
	fetched   protocol.Time   // its last fetch
	leaderEnd protocol.Offset // the leader's log end offset then
}

// lead makes a replica the partition's leader.
func (e *Engine) lead(p *partition, r *replica, reg *registration) {
	r.fetch = replicaFetch{serial: r.fetch.serial + 1}
	goesOn := r.lead != nil && r == p.rep.main
	if reg.epoch > p.epoch { // else another was chosen since, and this one is late
		p.takeOver(r)
		p.epoch = reg.epoch
		e.localize(p)
	} else if r != p.rep.main && r.producers == nil {
		p.learnProducers(r)
	}
	if r == p.rep.main {
		r.start = max(r.start, p.Start)
		r.hw = max(r.hw, r.start)
	}
	r.epochs = r.epochs.Assign(reg.epoch, r.leo)
	e.emit(protocol.Event{Kind: protocol.KindLeading, Topic: p.topic.id, Partition: p.index, Epoch: reg.epoch, Offset: r.hw, End: r.leo, Aux: int64(r.broker)})
	was := r.lead
	r.lead = &leadership{start: r.leo}
	if was != nil {
		r.lead.delayed, r.lead.wakes = was.delayed, was.wakes
	}
	e.relead(p, r, reg)
	for i := range r.lead.followers {
		f := &r.lead.followers[i]
		if slices.Contains(reg.isr, f.broker) {
			f.caughtUp = e.now
		}
	}
	e.watchISR(p, r)
	e.leaderCame(p, r, goesOn)
}

// relead takes over a registration of the same leader epoch.
func (e *Engine) relead(p *partition, r *replica, reg *registration) {
	l := r.lead
	l.isr, l.version, l.proposed = reg.isr, reg.version, nil
	var followers []follower
	for _, id := range reg.replicas {
		if id == r.broker {
			continue
		}
		f := follower{broker: id, leo: -1, caughtUp: protocol.Never, fetched: protocol.Never, leaderEnd: -1}
		if old := l.follower(id); old != nil {
			f = *old
		} else if o := p.rep.at(id); o != nil && o.fetch.state == fetchDelayed && o.fetch.to == r.broker && o.fetch.epoch == r.epoch {
			// It has asked before this broker heard that it is a follower, as after a pause. Its
			// fetch is not sent again while nothing is new.
			f.leo, f.fetched, f.leaderEnd = o.fetch.offset, e.now, r.leo
			if f.leo >= r.leo {
				f.caughtUp = e.now
			}
		}
		followers = append(followers, f)
	}
	l.followers = followers
	e.advance(p, r)
	e.expandISR(p, r)
	e.watchISR(p, r)
}

func (l *leadership) follower(broker int32) *follower {
	for i := range l.followers {
		if l.followers[i].broker == broker {
			return &l.followers[i]
		}
	}
	return nil
}

// caught: the follower has everything, or had not long ago (replica.lag.time.max.ms).
func (e *Engine) caught(f *follower, r *replica) bool {
	return f.leo == r.leo || e.now-f.caughtUp <= e.ms(setting.ReplicaLagMaxMs)
}

// appended follows an append to a replicated log.
func (e *Engine) appended(p *partition) {
	if p.rep.late {
		return // produceLate goes on when the partition has its own log again
	}
	r := p.rep.main
	r.leo = p.End
	e.spread(p, r)
}

// spread tells the followers of what the leader r has appended.
func (e *Engine) spread(p *partition, r *replica) {
	for _, o := range p.rep.replicas {
		if o.fetch.state == fetchDelayed && o.fetch.to == r.broker {
			if f := r.lead.follower(o.broker); f != nil {
				f.caughtUp = e.now // until now it had everything
			}
			e.answerFollower(p, r, o)
		}
	}
	e.advance(p, r)
	e.watchISR(p, r)
}

// followed takes in what a follower's fetch says: that it has everything before offset.
func (e *Engine) followed(p *partition, r *replica, broker int32, offset protocol.Offset) {
	f := r.lead.follower(broker)
	if f == nil {
		return
	}
	switch {
	case offset >= r.leo:
		f.caughtUp = e.now
	case offset >= f.leaderEnd:
		f.caughtUp = max(f.caughtUp, f.fetched)
	}
	f.leo, f.fetched, f.leaderEnd = offset, e.now, r.leo
	e.expandISR(p, r)
	e.advance(p, r)
	e.watchISR(p, r) // the controller may not be there to be asked
}

// mayJoin: the follower fetches, and has all that is committed, and all that was there
// when this leader epoch began.
func (e *Engine) mayJoin(p *partition, r *replica, f *follower) bool {
	if o := p.rep.at(f.broker); f.fetched != e.now && (o == nil || o.fetch.state != fetchDelayed || o.fetch.to != r.broker) {
		return false
	}
	return !slices.Contains(r.lead.isr, f.broker) && f.leo >= r.hw && f.leo >= r.lead.start && e.active(f.broker)
}

func (e *Engine) expandISR(p *partition, r *replica) {
	l := r.lead
	next := l.isr
	for i := range l.followers {
		if f := &l.followers[i]; e.mayJoin(p, r, f) {
			next = append(next[:len(next):len(next)], f.broker)
		}
	}
	e.askISR(p, r, next)
}

// shrinkISR asks to take out who has not caught up for replica.lag.time.max.ms.
func (e *Engine) shrinkISR(p *partition, r *replica) {
	l := r.lead
	next := make([]int32, 0, len(l.isr))
	for _, id := range l.isr {
		if f := l.follower(id); f == nil || e.caught(f, r) {
			next = append(next, id)
		}
	}
	e.askISR(p, r, next)
}

// askISR sends AlterPartition to the controller, one at a time.
func (e *Engine) askISR(p *partition, r *replica, next []int32) {
	if l := r.lead; l.proposed == nil && len(next) != len(l.isr) && e.cluster.controller >= 0 && e.reaches(r.broker, e.cluster.controller) {
		l.proposed = next
		e.timers.set(timer{at: e.now.Plus(e.delay(r.broker, e.cluster.controller)), kind: timerAlterISR,
			owner: uint32(p.topic.id), key: p.key(r.broker), epoch: uint64(uint32(r.epoch))})
	}
}

// alterISR is the controller's part: it refuses what rests on old knowledge. The leader
// learns the answer from the metadata.
func (e *Engine) alterISR(p *partition, r *replica) {
	l, reg := r.lead, p.rep.reg()
	if e.cluster.controller < 0 || !e.reaches(r.broker, e.cluster.controller) || reg.leader != r.broker ||
		reg.epoch != r.epoch || reg.version != l.version || !e.allActive(l.proposed) {
		l.proposed = nil
		e.watchISR(p, r)
		return
	}
	next := *reg
	next.isr = l.proposed
	e.completeReassignment(p, &next)
	e.elect(p, &next, protocol.ElectedClean)
}

func (e *Engine) allActive(ids []int32) bool {
	for _, id := range ids {
		if !e.active(id) {
			return false
		}
	}
	return true
}

// watchISR sets a timer when some follower is behind: no follower, no timer. Kafka looks
// every half of replica.lag.time.max.ms, counted from the start of the broker.
func (e *Engine) watchISR(p *partition, r *replica) {
	l := r.lead
	if l.watching {
		return
	}
	for i := range l.followers {
		f := &l.followers[i]
		if in := slices.Contains(l.isr, f.broker); in && f.leo != r.leo || !in && e.mayJoin(p, r, f) {
			l.watching = true
			period := max(e.ms(setting.ReplicaLagMaxMs)/2, 1)
			since := e.brokerAt(r.broker).since
			e.timers.set(timer{at: e.now.Plus(period) - (e.now-since)%period, kind: timerISR, owner: uint32(p.topic.id), key: p.key(r.broker)})
			return
		}
	}
}

// advance moves the leader's high watermark to what every member of the ISR has, and
// followers that are about to join it. Below min.insync.replicas it stays where it is
// (KIP-966).
func (e *Engine) advance(p *partition, r *replica) {
	l := r.lead
	hw := r.leo
	if p.belowMinISR(l) {
		return
	}
	for i := range l.followers {
		f := &l.followers[i]
		if slices.Contains(l.isr, f.broker) || slices.Contains(l.proposed, f.broker) ||
			e.caught(f, r) && e.active(f.broker) {
			hw = min(hw, f.leo)
		}
	}
	if hw <= r.hw {
		return
	}
	was, stable := r.hw, p.lastStable()
	r.hw = hw
	e.emit(protocol.Event{Kind: protocol.KindHighWatermarkMoved, Topic: p.topic.id, Partition: p.index, Epoch: r.epoch, Offset: was, End: hw, Aux: int64(r.broker)})
	e.watermarkMoved(p, r, stable, was)
	for _, o := range p.rep.replicas {
		if o.fetch.state == fetchDelayed && o.fetch.to == r.broker {
			e.newsTimer(p, o)
		}
	}
}
