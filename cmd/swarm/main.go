// Command swarm plays the random runs of package simtest, for maintainers. A seed decides the cluster, settings,
// clients, load and faults. Every invariant is checked throughout. At the end all faults are repaired, and the
// cluster must settle. The command fails if an invariant was broken.
//
//	go run ./cmd/swarm --seed 7               prints the notable events of one seed, and its digest
//	go run ./cmd/swarm --seed 7 --script      prints a script that "partita run" plays with the same checks
//	go run ./cmd/swarm --seed 1 --seeds 2000  plays many seeds, and names each seed that fails
package main

import (
	"flag"
	"fmt"
	"maps"
	"os"
	"runtime/debug"
	"slices"

	"partita/engine/kafka/protocol"
	"partita/engine/simtest"
)

func main() {
	seed := flag.Uint64("seed", 1, "the seed, or the first of --seeds")
	seeds := flag.Uint64("seeds", 0, "play `n` seeds and print their totals")
	script := flag.Bool("script", false, "print the run as a script")
	flag.Parse()
	var err error
	if *seeds > 0 {
		err = swarm(*seed, *seeds)
	} else {
		err = trace(*seed, *script)
	}
	if err != nil {
		fmt.Fprintln(os.Stderr, "swarm:", err)
		os.Exit(1)
	}
}

// trace plays one seed, and prints either its script or its notable events.
func trace(seed uint64, script bool) error {
	o := simtest.Options{Keep: script}
	if !script {
		o.Note = func(at protocol.Time, text string) { fmt.Printf("%7d.%03d %s\n", at/1000, at%1000, text) }
	}
	r := simtest.Run(seed, o)
	for _, line := range r.Script {
		fmt.Println(line)
	}
	if !script {
		fmt.Printf("seed %d: %d steps, %d events, %d records, digest %016x\n", seed, r.Steps, r.Events, r.Records, r.Digest)
	}
	return r.Err
}

// swarm runs random simulations with consecutive seeds. It prints each seed that violates an invariant, and then a
// summary.
func swarm(from, seeds uint64) error {
	debug.SetGCPercent(1000) // collect garbage less often: each seed discards a whole simulation
	var steps, events, records, broken int64
	excused := map[string]int64{}
	var err error
	for seed := from; seed-from < seeds; seed++ {
		r := simtest.Run(seed, simtest.Options{})
		steps, events, records = steps+r.Steps, events+r.Events, records+r.Records
		for setting, n := range r.Excused {
			excused[setting] += n
		}
		if r.Err != nil {
			broken++
			fmt.Printf("seed %d: %v\n", seed, r.Err)
			err = fmt.Errorf("to see the last run that failed, use: go run ./cmd/swarm --seed %d", seed)
		}
	}
	for _, setting := range slices.Sorted(maps.Keys(excused)) {
		who := setting
		if who == "" {
			who = "a client that is gone" // the client was removed, so its setting is unknown
		}
		fmt.Printf("%8d times something was lost, doubled or out of order, as %s permits\n", excused[setting], who)
	}
	found := "nothing broken"
	if err != nil {
		found = fmt.Sprint(broken, " broken")
	}
	fmt.Printf("%d seeds from %d: %d steps, %d events, %d records: %s\n", seeds, from, steps, events, records, found)
	return err
}
