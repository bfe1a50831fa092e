package cluster

import (
	"slices"

	"partita/engine/base/lists"
	"partita/engine/kafka/protocol"
)

// BrokerView describes the current state of a broker.
type BrokerView struct {
	ID         int32
	Rack       string
	State      BrokerState
	Fenced     bool // the controller considers the broker dead
	Heard      bool // its heartbeats reach the active controller
	Controller bool
	SlowMs     int64
	DiskFull   bool
	Cut        []int32 // the brokers that this broker cannot send to
}

// Quorum is the state of the controller quorum. The voters are the dedicated controllers, or else the initial brokers.
type Quorum struct {
	Leader int32 // the active controller, or -1 for none
	Epoch  int32
	Voters []Voter // all voters, with the leader first
	// Observers lists the brokers that are not voters. They only read the metadata log.
	Observers []Voter
}

// observerSessionMs is how long the active controller lists an observer that does not fetch. Kafka's LeaderState
// has the same constant.
const observerSessionMs = 300_000

// Voter is a voter or an observer of the controller quorum.
type Voter struct {
	ID  int32
	End int64 // the end of the voter's metadata log; -1 in a cluster of one broker, which needs no such log
}

// Quorum returns the active controller and how far each broker has replicated the metadata log.
func (e *Engine) Quorum() Quorum {
	q := Quorum{Leader: e.cluster.controller, Epoch: e.cluster.controllerEpoch}
	for i := range e.cluster.dedicated {
		q.Voters = append(q.Voters, Voter{firstController + i, int64(e.metadataSeq())})
	}
	for i := range e.cluster.brokers {
		b := &e.cluster.brokers[i]
		switch v := (Voter{b.id, int64(b.applied)}); {
		case e.cluster.dedicated > 0 || i >= e.cluster.voters:
			if b.isRunning() || e.k.Now-b.heard < observerSessionMs {
				q.Observers = append(q.Observers, v)
			}
		case len(e.cluster.brokers) == 1:
			q.Voters = []Voter{{b.id, -1}}
		case b.id == q.Leader:
			v.End = int64(e.metadataSeq())
			q.Voters = lists.InsertAt(q.Voters, 0, v)
		default:
			q.Voters = append(q.Voters, v)
		}
	}
	return q
}

// Brokers appends a view of each broker to dst, sorted by id.
func (e *Engine) Brokers(dst []BrokerView) []BrokerView {
	for i := range e.cluster.brokers {
		b := &e.cluster.brokers[i]
		v := BrokerView{ID: b.id, Rack: b.rack, State: b.state, Fenced: b.fenced, Heard: e.getsHeartbeats(b), Controller: b.id == e.cluster.controller, SlowMs: int64(b.slow), DiskFull: b.diskFull}
		for j := range e.cluster.brokers {
			if o := &e.cluster.brokers[j]; o != b && b.cut&o.bit() != 0 {
				v.Cut = append(v.Cut, o.id)
			}
		}
		dst = append(dst, v)
	}
	return dst
}

// ReplicaView describes the current state of a replica, as the replica's broker sees it.
type ReplicaView struct {
	Broker   int32
	LEO      protocol.Offset
	HW       protocol.Offset
	LogStart protocol.Offset
	Leader   bool
	InSync   bool // the replica is in the ISR
	Eligible bool // the replica is an eligible leader replica: it can become the leader when the ISR is empty
	Awaited  bool // the partition has no leader and waits for this replica to return
	Online   bool // the replica's broker is up
	Adding   bool // a running reassignment is adding this replica
	Removing bool
	Diverged protocol.Offset // the first offset at which this log differs from the leader's log, or -1
	// These fields describe the fetch response that is in flight to this replica. From is the sending broker, and
	// Coming is the number of records. Sent and Due are the times of sending and of arrival.
	From      int32
	Coming    int64
	Sent, Due protocol.Time
}

// Replicas appends a view of each replica of a partition to dst, in the order of the assignment. The preferred
// leader is first.
func (e *Engine) Replicas(id protocol.TopicID, index protocol.Partition, dst []ReplicaView) []ReplicaView {
	p := e.partitionAt(id, index)
	if p == nil {
		return dst
	}
	if p.rep == nil {
		return append(dst, ReplicaView{Broker: p.home, LEO: p.End, HW: p.End, LogStart: p.Start,
			Leader: true, InSync: true, Online: true, Diverged: -1})
	}
	reg := p.rep.reg()
	awaited := e.awaitedBrokers(reg)
	for _, broker := range reg.replicas {
		v := ReplicaView{Broker: broker, Leader: reg.leader == broker, InSync: slices.Contains(reg.isr, broker),
			Eligible: slices.Contains(reg.elr, broker), Awaited: slices.Contains(awaited, broker),
			Online: e.brokerAt(broker).isUp(), Adding: slices.Contains(reg.adding, broker),
			Removing: slices.Contains(reg.removing, broker), Diverged: -1}
		if r := p.rep.at(broker); r != nil {
			v.LEO, v.HW, v.LogStart = r.leo, r.hw, r.start
			if r.tail != nil && r.leo > r.tail.Start {
				v.Diverged = r.tail.Start
			}
			if f := &r.fetch; f.state == fetchAnswer && f.end > r.leo && !v.Leader {
				v.From, v.Coming, v.Sent, v.Due = f.to, int64(f.end-r.leo), f.sent, f.due
			}
		}
		dst = append(dst, v)
	}
	return dst
}
