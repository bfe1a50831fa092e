package frame_test

import (
	"testing"

	"partita/engine/base/texts"
	"partita/engine/script"
)

// harmlessFaults lists the faults that cause no lasting harm, each with the reason. The diagnosis must report
// every other fault as a problem.
var harmlessFaults = map[string]string{
	"link duplicate c1 10%": "requests that come twice have their effect once",
	"link reorder c1 10%":   "a request that is overtaken is a little later",
	"link jitter c1 20ms":   "nobody notices 20 ms",
	"consumer leave c1":     "the others have its partitions at once",
}

// TestFaultsAreTroubles checks that every fault in script.Faults appears in Frame.Troubles within a minute, unless
// it is listed in harmlessFaults.
func TestFaultsAreTroubles(t *testing.T) {
	for _, fault := range script.Faults {
		s := newStage(t, `cluster brokers=3 latency=2ms
topic create orders partitions=3 replication=3
producer add p1 topic=orders rate=6/s keys=truck-10..truck-15 acks=all
consumer add c1 group=billing topics=orders group.protocol=consumer
consumer add c2 group=billing topics=orders group.protocol=consumer
advance 20s`)
		if len(s.f.Troubles) != 0 {
			t.Fatalf("got the troubles %+v, want none", s.f.Troubles)
		}
		s.run(fault.Line)
		for range 60 {
			if len(s.f.Troubles) == 0 {
				s.run("advance 1s")
			}
		}
		why, known := harmlessFaults[fault.Line]
		switch told := len(s.f.Troubles) > 0; {
		case told && known:
			t.Errorf("%s is now reported as %q. Remove it from harmlessFaults in this file", fault.Line, texts.Plain(s.f.Troubles[0].Text))
		case !told && why == "":
			t.Errorf("%s: no trouble was reported within a minute. Report the fault in engine/explain/diagnosis, or add it with a reason to harmlessFaults in this file", fault.Line)
		}
	}
}
