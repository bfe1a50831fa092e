// Command check runs the tests of the project and counts them.
//
//	go run ./cmd/check                # make test: what needs only Go, Node with npm, git and make
//	go run ./cmd/check change         # what a change must pass; it installs what a Debian machine lacks
//	go run ./cmd/check all            # make test-all: that, and what takes longest
//	go run ./cmd/check types vet      # the named steps only
//
// Steps that only compute run aside: beside those that mostly wait, with the processor time
// that these leave.
// It says which steps it left out. Its last line is "N passed, N failed", and it fails when
// anything failed or nothing ran.
package main

import (
	"flag"
	"fmt"
	"os"
	"slices"
	"strings"
)

// tally counts tests. A parent whose subtests ran is not counted beside them.
type tally struct{ passed, failed, skipped int }

func (t *tally) add(u tally) {
	t.passed += u.passed
	t.failed += u.failed
	t.skipped += u.skipped
}

// String is the closing line.
func (t tally) String() string {
	s := fmt.Sprintf("%d passed, %d failed", t.passed, t.failed)
	if t.skipped > 0 {
		s += fmt.Sprintf(", %d skipped", t.skipped)
	}
	return s
}

// result is the tally of a check that either holds or does not. It prints why not.
func result(err error) tally {
	if err != nil {
		fmt.Println(strings.TrimRight(err.Error(), "\n"))
		return tally{failed: 1}
	}
	return tally{passed: 1}
}

// step is one part of a run.
type step struct {
	name string
	what string
	run  func() tally
	when when
	of   runs
}

// runs says which runs a step is part of.
type runs int

const (
	both runs = iota
	// testOnly is for what the other runs have another step for, which does the same and more.
	testOnly
	// changeAndAll is for what takes long, or more than the README names: a browser, Java, other
	// clients, a C compiler, a network.
	changeAndAll
	// allOnly is for what takes too long for each change.
	allOnly
)

// when says what else may run at the time of a step.
type when int

const (
	inTurn when = iota
	// aside is for steps that only compute: they run one after another beside those that
	// come after them, which wait for clients' clocks and for pages, and only use what those leave.
	aside
)

// steps in the order in which they begin: what is quick and tells most comes first, beside what takes
// long and needs nothing but the engine.
var steps = []step{
	{"wasm", "the engine's tests as WebAssembly", wasmTests, aside, changeAndAll},
	{"swarm", "500 seeds that try to break the cluster, and bugs that they must find", swarmTests, aside, changeAndAll},
	{"browser", "a Chromium for the end-to-end tests", browser, inTurn, changeAndAll},
	{"clients", "Kafka clients for the tests of the wire protocol", clients, inTurn, changeAndAll},
	{"tools", "tools of authors, in whose pages figures are tried", tools, inTurn, changeAndAll},
	{"site", "the site and the program are built", site, inTurn, testOnly},
	{"packed", "the site is built as it is published, within its size budgets", packed, inTurn, changeAndAll},
	{"types", "TypeScript types", typeCheck, inTurn, both},
	{"style", "TypeScript and CSS as Biome formats and wants them", style, inTurn, both},
	{"format", "gofmt", formatting, inTurn, both},
	{"templ", "generated pages are up to date", generated, inTurn, both},
	{"twice", "what repeats Go's definitions, the frame's above all, is up to date", repeated, inTurn, both},
	{"vet", "go vet, native and WASM", vet, inTurn, both},
	{"ui", "TypeScript tests", uiTests, aside, both},
	{"newest", "the site is built with the newest released Go", newestGo, aside, changeAndAll},
	{"next", "lessons and figures with Kafka 5.0's protocol for groups", nextDefault, aside, changeAndAll},
	{"fuzz", "every fuzzer for a few seconds", fuzzTests, aside, changeAndAll},
	{"go", "Go tests", goTests, inTurn, testOnly},
	{"bare", "Go tests, with no program in reach but what the README names", bareTests, inTurn, changeAndAll},
	{"race", "live rooms under the race detector, with real Kafka clients", raceTests, inTurn, changeAndAll},
	{"siege", "a server that is attacked on all its ports, with honest visitors beside", siegeTests, inTurn, changeAndAll},
	{"referee", "Apache Kafka's tools and the same work at Apache Kafka", refereeTests, inTurn, changeAndAll},
	{"smoke", "the pages in Firefox and WebKit", smokeTests, inTurn, changeAndAll},
	{"e2e", "end to end, in a browser", e2eTests, inTurn, changeAndAll},
	{"slow-hosts", "figures in pages of Docusaurus, Slidev and Quarto, which take minutes to install", slowHosts, inTurn, allOnly},
}

func main() {
	flag.Usage = func() {
		fmt.Fprintln(os.Stderr, "usage: go run ./cmd/check [change | all | step ...]")
		for _, s := range steps {
			fmt.Fprintf(os.Stderr, "  %-10s %s\n", s.name, s.what)
		}
	}
	flag.Parse()
	chosen, err := choose(flag.Args())
	if err != nil {
		fmt.Fprintln(os.Stderr, "check:", err)
		flag.Usage()
		os.Exit(2)
	}
	total := runAll(os.Stdout, chosen, apart)
	if total.passed+total.failed == 0 {
		fmt.Println("no test ran")
		total.failed = 1
	}
	fmt.Print(leftOut(flag.Args()))
	fmt.Println(total)
	if total.failed > 0 {
		os.Exit(1)
	}
}

// choose returns the named steps in their own order: those of make test for no names, those of
// a longer run for its name.
func choose(names []string) ([]step, error) {
	var chosen []step
	for _, s := range steps {
		if slices.Contains(names, s.name) || s.in(names) {
			chosen = append(chosen, s)
		}
	}
	for _, name := range names {
		if !isRun(names) && !slices.ContainsFunc(steps, func(s step) bool { return s.name == name }) {
			return nil, fmt.Errorf("no step is called %q", name)
		}
	}
	return chosen, nil
}

// in tells whether a step is part of a run: of make test, or of the one that is named.
func (s step) in(names []string) bool {
	switch {
	case len(names) == 0:
		return s.of == both || s.of == testOnly
	case !isRun(names):
		return false
	}
	return s.of == both || s.of == changeAndAll || s.of == allOnly && names[0] == "all"
}

func isRun(names []string) bool {
	return len(names) == 1 && (names[0] == "change" || names[0] == "all")
}

// leftOut says what a run did not run, and how to run it. Who names steps knows.
func leftOut(names []string) string {
	if len(names) > 0 && !isRun(names) {
		return ""
	}
	var b strings.Builder
	for _, s := range steps {
		if s.of != testOnly && !s.in(names) {
			fmt.Fprintf(&b, "  %-10s %s\n", s.name, s.what)
		}
	}
	said := ""
	if b.Len() > 0 {
		said = "Not run, as it takes long or needs more than Go, Node, git and make:\n" + b.String() +
			"make test-all runs all of it, and installs what a Debian machine lacks; go run ./cmd/check NAME runs one.\n"
	}
	if len(names) > 0 {
		said += "Run by hand only: benchmarks (make bench, make bench-wire), more seeds (make swarm), an hour's attacks (make soak), and pages in every size, light and language (go test ./web/e2e).\n"
	}
	return said
}
