package frame_test

import (
	"testing"

	"partita/engine/explain/frame"
)

// rebalanced starts a group with two consumers, lets a third consumer join, and returns the group.
func rebalanced(t *testing.T, strategy string) frame.Group {
	const settings = " group=billing topics=orders process=20ms auto.offset.reset=earliest session.timeout.ms=6000 heartbeat.interval.ms=1000 partition.assignment.strategy="
	s := newStage(t, `topic create orders partitions=6
link latency=100ms
consumer add c1`+settings+strategy+`
consumer add c2`+settings+strategy+`
advance 20s
consumer add c3`+settings+strategy+`
advance 20s`)
	return s.f.Groups[0]
}

// pausedAndMoved counts the paused and the moved partitions, and sums the pause times. It looks only at the epochs
// after the given epoch.
func pausedAndMoved(g frame.Group, from int32) (paused, moved int, ms int32) {
	for _, era := range g.Eras {
		if era.Epoch <= from {
			continue
		}
		for _, c := range era.Cells {
			if c.Moved {
				moved++
			}
			if c.Paused > 0 {
				paused++
				ms += c.Paused
			}
		}
	}
	return paused, moved, ms
}

// TestEagerPausesAllCooperativeWhatMoves checks that a third member pauses all six partitions in an eager
// rebalance, but only the two moved partitions in a cooperative rebalance.
func TestEagerPausesAllCooperativeWhatMoves(t *testing.T) {
	eager := rebalanced(t, "roundrobin")
	paused, moved, ms := pausedAndMoved(eager, eager.Generation-1)
	if paused != 6 || moved == 0 || ms < 6*200 {
		t.Errorf("eager: got %d paused and %d moved partitions, want 6 paused and some moved: %+v", paused, moved, eager.Eras)
	}
	cooperative := rebalanced(t, "cooperative-sticky")
	paused, moved, ms = pausedAndMoved(cooperative, cooperative.Generation-2)
	if paused != 2 || moved != 2 || ms < 2*200 {
		t.Errorf("cooperative: got %d paused and %d moved partitions, want 2 and 2: %+v", paused, moved, cooperative.Eras)
	}
}

// TestACrashPausesUntilTheNextOwner checks that a crashed member's partition counts as paused until another member
// receives it. Until then, the pause time of the current generation must keep growing.
func TestACrashPausesUntilTheNextOwner(t *testing.T) {
	const settings = " group=billing topics=orders process=20ms auto.offset.reset=earliest session.timeout.ms=6000 heartbeat.interval.ms=1000 partition.assignment.strategy=cooperative-sticky"
	s := newStage(t, "topic create orders partitions=2\nconsumer add c1"+settings+"\nconsumer add c2"+settings+"\nadvance 12s")
	at := func(p uint16) (c frame.EraCell) {
		eras := s.f.Groups[0].Eras
		for _, c = range eras[len(eras)-1].Cells {
			if c.Log == p {
				return c
			}
		}
		t.Fatalf("partition %d is not in the newest era: %+v", p, eras)
		return c
	}
	lost := uint16(0)
	if at(1).Owner == "c2" {
		lost = 1
	}
	before := at(lost).Paused
	s.run("consumer crash c2\nadvance 3s")
	if c := at(lost); c.Owner != "c2" || c.Paused != before+3000 {
		t.Errorf("3 s after the crash: got %+v, want owner c2 and a pause of %d + 3000 ms", c, before)
	}
	if c := at(1 - lost); c.Owner != "c1" {
		t.Errorf("the other partition: got %+v, want owner c1", c)
	}
	s.run("advance 10s")
	c := at(lost)
	if c.Owner != "c1" || !c.Moved || c.Paused < 5000 || c.Paused > 10000 {
		t.Errorf("after the session timeout: got %+v, want a move to c1 after a pause of 5 to 10 s", c)
	}
	paused := c.Paused
	s.run("advance 5s")
	if at(lost).Paused != paused {
		t.Errorf("the pause changed from %d ms to %d ms while the partition was read, want no change", paused, at(lost).Paused)
	}
}

// TestClocksThatRanOut checks that a removed member shows which timeout expired: the session timeout or
// max.poll.interval.ms.
func TestClocksThatRanOut(t *testing.T) {
	s := newStage(t, `topic create orders partitions=2
consumer add c1 group=billing topics=orders session.timeout.ms=6000
consumer add c2 group=audit topics=orders session.timeout.ms=6000 max.poll.interval.ms=10000
advance 5s
consumer freeze c1
consumer stop c2
advance 14s`)
	if m := s.member("billing", "c1"); m.RanOut != frame.ClockSession {
		t.Errorf("frozen consumer: got %+v, want RanOut = ClockSession", m)
	}
	if m := s.member("audit", "c2"); m.RanOut != frame.ClockPoll {
		t.Errorf("consumer that stopped polling: got %+v, want RanOut = ClockPoll", m)
	}
}

// TestCommittedTransactionsAreRanges checks that the range of a committed transaction extends from its first
// record through its commit marker.
func TestCommittedTransactionsAreRanges(t *testing.T) {
	s := newStage(t, `topic create orders partitions=1
producer add p1 topic=orders rate=0/s transactional.id=t1
settle
producer begin p1
producer send p1 a
producer send p1 b
advance 1s
producer commit p1
advance 1s
producer begin p1
producer send p1 c
advance 1s`)
	ranges := s.f.Logs[0].Ranges
	if len(ranges) != 2 || ranges[0].Kind != frame.RangeOpen || ranges[1].Kind != frame.RangeCommitted ||
		ranges[1].First != 0 || ranges[1].End != 3 || ranges[0].First != 3 {
		t.Errorf("got the ranges %+v, want an open and a committed transaction", ranges)
	}
	if topic := s.f.Topics[0]; topic.Replicas != 1 || topic.MinISR != 1 {
		t.Errorf("got the topic %+v, want 1 replica and a minimum ISR of 1", topic)
	}
}
