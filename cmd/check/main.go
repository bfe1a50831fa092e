// Command check summarizes the logs of the Makefile's test steps:
//
//	go run ./cmd/check bin/check/types.log bin/check/go.log
//
// It prints the failures of each step, and then the line "N passed, N failed". It fails if a test failed or was
// skipped, if a step did not finish, or if no test ran.
//
// The tests of this package enforce the project's coding rules.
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
	// goTotals matches gotestsum's summary line, which counts subtests and their parents.
	goTotals = regexp.MustCompile(`(?m)^DONE (\d+) tests(?:, (\d+) skipped)?(?:, (\d+) failures?)?`)
	// nodeTotals matches the summary lines of Node's test runner and of fuzz.sh.
	nodeTotals = regexp.MustCompile(`(?m)^[ℹ#] (?:pass (\d+)|(?:skipped|todo) (\d+)|(?:fail|cancelled) (\d+))$`)
	// succeeded matches the last line that the Makefile logs for a successful step.
	succeeded = regexp.MustCompile(`== \S+: exit 0 after \d+ s\n$`)
	// firstFailure matches the line where gotestsum, Node or fuzz.sh starts to list failures.
	firstFailure = regexp.MustCompile(`(?m)^(=== (Skipped|Failed|Errors|FAIL:)|✖ failing tests:)`)
)

// count returns the tally of one step's log.
func count(log string) (t tally) {
	number := func(s string) int { n, _ := strconv.Atoi(s); return n } // returns 0 if the regexp group is empty
	goRuns, nodeLines := goTotals.FindAllStringSubmatch(log, -1), nodeTotals.FindAllStringSubmatch(log, -1)
	for _, m := range goRuns {
		all, skipped, failed := number(m[1]), number(m[2]), number(m[3])
		// gotestsum counts a build error as a failure but not as a test, so the difference can be negative.
		t.passed += max(0, all-skipped-failed)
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

// excerptLines is the maximum number of lines that the summary copies from the log of a failed step.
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

// summarize prints the failures and the totals of all logs, and returns the totals.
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
