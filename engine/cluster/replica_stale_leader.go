package cluster

import "partita/engine/kafka/commitlog"

// A late leader is a replica that was replaced as leader but has not received that change yet. It keeps its new
// records outside the partition's log, in its tail, and has its own producer state. Every other replica has a
// prefix of the partition's log, and uses the partition's producer state.

// producersOf returns the producer state of replica r. r is nil for a partition without replication state.
func (p *partition) producersOf(r *replica) *commitlog.Producers {
	if r != nil && r.producers != nil {
		return r.producers
	}
	return &p.producers
}

// rebuildProducers builds a replica's producer state from its own log, as Kafka's ProducerStateManager does when a
// log is loaded.
func (p *partition) rebuildProducers(r *replica) { r.producers = p.replayProducers(r) }

func (p *partition) replayProducers(r *replica) *commitlog.Producers {
	known := &commitlog.Producers{}
	known.Replay(&p.Log, r.sharedEnd())
	if r.tail != nil {
		known.Replay(r.tail, r.leo)
	}
	return known
}

// swappedLog saves the partition's main replica, log, epoch and producer state between swapInLog and swapBackLog.
type swappedLog struct {
	main      *replica
	log       commitlog.Log
	epoch     int32
	producers commitlog.Producers
}

// swapInLog temporarily replaces the partition's log with the log of r, a replaced leader that still acts as
// leader. swapBackLog undoes this.
func (p *partition) swapInLog(r *replica) (was swappedLog) {
	was = swappedLog{p.rep.main, p.Log, p.epoch, p.producers}
	p.rep.main, p.epoch, p.producers, p.rep.late = r, r.epoch, *r.producers, true
	p.Log = commitlog.Log{Start: r.leo, End: r.leo, Cleaned: r.leo}
	if r.tail != nil {
		p.Log = *r.tail
	}
	return was
}

func (p *partition) swapBackLog(r *replica, was swappedLog) {
	*r.producers = p.producers
	if own := p.Log; own.End > own.Start {
		r.tail, r.leo = &own, own.End
	}
	p.rep.late = false
	p.rep.main, p.Log, p.epoch, p.producers = was.main, was.log, was.epoch, was.producers
}
