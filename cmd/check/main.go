// Command check adds up the logs of the Makefile's test steps:
//
//	go run ./cmd/check bin/check/types.log bin/check/go.log
//
// It repeats the failures of each step, and its last line is "N passed, N failed". It fails if a test
// failed or was skipped, if a step did not reach its end, or if no test ran.
//
// The tests of this package hold the project to its own rules.
package main

import (
	"fmt"
	"io"
	"os"
	"regexp"
	"strconv"
	"strings"
)

// tally counts tests. A step that has no tests, such as go vet, counts as one test.
type tally struct{ passed, failed, skipped int }

func (t tally) String() string {
	s := fmt.Sprintf("%d passed, %d failed", t.passed, t.failed)
	if t.skipped > 0 {
		s += fmt.Sprintf(", %d skipped", t.skipped)
	}
	return s
}

func (t tally) green() bool { return t.passed > 0 && t.failed == 0 && t.skipped == 0 }

var (
	// goTotals is gotestsum's last line. It counts subtests and their parents.
	goTotals = regexp.MustCompile(`(?m)^DONE (\d+) tests(?:, (\d+) skipped)?(?:, (\d+) failures?)?`)
	// nodeTotals are the last lines of Node's test runner and of fuzz.sh.
	nodeTotals = regexp.MustCompile(`(?m)^[ℹ#] (?:pass (\d+)|(?:skipped|todo) (\d+)|(?:fail|cancelled) (\d+))$`)
	// succeeded is the Makefile's last line for a step whose commands all succeeded.
	succeeded = regexp.MustCompile(`== \S+: exit 0 after \d+ s\n$`)
	// firstFailure is where gotestsum, Node and fuzz.sh begin to list failures.
	firstFailure = regexp.MustCompile(`(?m)^(=== (Skipped|Failed|Errors|FAIL:)|✖ failing tests:)`)
)

// count returns the tally of one step's log.
func count(log string) (t tally) {
	number := func(s string) int { n, _ := strconv.Atoi(s); return n } // 0 for a part that is absent
	goRuns, nodeLines := goTotals.FindAllStringSubmatch(log, -1), nodeTotals.FindAllStringSubmatch(log, -1)
	for _, m := range goRuns {
		all, skipped, failed := number(m[1]), number(m[2]), number(m[3])
		t.passed += max(0, all-skipped-failed) // a package that does not build is a failure without a test
		t.skipped += skipped
		t.failed += failed
	}
	for _, m := range nodeLines {
		t.passed += number(m[1])
		t.skipped += number(m[2])
		t.failed += number(m[3])
	}
	switch {
	case !succeeded.MatchString(log):
		t.failed = max(t.failed, 1)
	case len(goRuns)+len(nodeLines) == 0:
		t.passed = 1
	case t == tally{}:
		t.failed = 1 // the step selected no test
	}
	return t
}

// excerptLines is how many lines of a failed step's log the summary repeats at most.
const excerptLines = 80

// excerpt returns the list of failures in a log, or the end of a log that has no such list.
func excerpt(log string) string {
	if at := firstFailure.FindStringIndex(log); at != nil {
		lines := strings.SplitAfter(log[at[0]:], "\n")
		return strings.Join(lines[:min(len(lines), excerptLines)], "")
	}
	lines := strings.SplitAfter(log, "\n")
	return strings.Join(lines[max(0, len(lines)-excerptLines):], "")
}

// summarize writes the failures and the closing line, and returns the sum of all logs.
func summarize(w io.Writer, paths []string) (total tally) {
	for _, path := range paths {
		data, err := os.ReadFile(path)
		if err != nil {
			data = fmt.Appendf(nil, "The step did not run: %v. \"make steps\" lists the steps and says how to run one.\n", err)
		}
		t := count(string(data))
		if !t.green() {
			fmt.Fprintf(w, "\n== FAILED: %s (%v)\n%s", path, t, excerpt(string(data)))
		}
		total = tally{total.passed + t.passed, total.failed + t.failed, total.skipped + t.skipped}
	}
	fmt.Fprintln(w, total)
	return total
}

func main() {
	if !summarize(os.Stdout, os.Args[1:]).green() {
		os.Exit(1)
	}
}
