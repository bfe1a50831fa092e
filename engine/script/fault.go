package script

// Fault is a script line that injects a fault, together with the lines that end the fault.
type Fault struct{ Line, Ends string }

// Faults lists the faults of brokers, network links and consumers, using broker 102 and consumer c1 as examples.
// The randomized tests (the swarm) use this table to break and repair brokers. Tests check that each fault has an
// effect, that the "why" command explains it, and that the swarm injects it.
var Faults = [...]Fault{
	{"broker crash 102", "broker start 102"},
	{"broker crash 102 unsynced", "broker start 102"},
	{"broker stop 102", "broker start 102"},
	{"broker pause 102", "broker resume 102"},
	{"broker slow 102 500ms", "broker slow 102 0"},
	{"broker disk-full 102", "broker disk-free 102\nbroker start 102"},

	{"link cut 102 101", "link heal 102 101"},
	{"link drop c1 10%", "link drop c1 0%"},
	{"link duplicate c1 10%", "link duplicate c1 0%"},
	{"link reorder c1 10%", "link reorder c1 0%"},
	{"link delay c1 10% by=5s", "link delay c1 0%"},
	{"link jitter c1 20ms", "link jitter c1 0"},

	{"consumer crash c1", "consumer restart c1"},
	{"consumer leave c1", "consumer restart c1"},
	{"consumer freeze c1", "consumer thaw c1"},
	{"consumer stop c1", "consumer poll c1"},
}
