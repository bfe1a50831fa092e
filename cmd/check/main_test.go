package main

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
)

const (
	exit0 = "== step: exit 0 after 3 s\n"
	exit2 = "== step: exit 2 after 3 s\n"
)

func TestCount(t *testing.T) {
	for name, c := range map[string]struct {
		log  string
		want tally
	}{
		"Go tests pass":            {"DONE 12 tests in 1.0s\n" + exit0, tally{passed: 12}},
		"two runs of Go tests":     {"DONE 12 tests in 1.0s\nDONE 1 tests in 1.0s\n" + exit0, tally{passed: 13}},
		"Go tests fail and skip":   {"DONE 12 tests, 1 skipped, 2 failures in 1.0s\n" + exit2, tally{9, 2, 1}},
		"a package does not build": {"DONE 0 tests, 1 failure, 2 errors in 1.0s\n" + exit2, tally{failed: 1}},
		"no test is selected":      {"DONE 0 tests in 1.0s\n" + exit0, tally{failed: 1}},
		"Node's tests":             {"ℹ tests 9\nℹ pass 5\nℹ fail 1\nℹ cancelled 1\nℹ skipped 1\nℹ todo 1\n" + exit2, tally{5, 2, 2}},
		"fuzzers":                  {"# pass 14\n# fail 0\n" + exit0, tally{passed: 14}},
		"a check passes":           {exit0, tally{passed: 1}},
		"a tool is missing":        {"make: tsc: No such file or directory\n" + exit2, tally{failed: 1}},
		"a later command fails":    {"DONE 12 tests in 1.0s\n" + exit2, tally{passed: 12, failed: 1}},
		"the step was killed":      {"DONE 12 tests in 1.0s\n", tally{passed: 12, failed: 1}},
	} {
		if got := count(c.log); got != c.want {
			t.Errorf("%s: got %v, want %v", name, got, c.want)
		}
	}
}

func TestSummarize(t *testing.T) {
	dir := t.TempDir()
	write := func(name, log string) string {
		path := filepath.Join(dir, name)
		if err := os.WriteFile(path, []byte(log), 0o644); err != nil {
			t.Fatal(err)
		}
		return path
	}
	good := write("good", "DONE 2 tests in 1s\n"+exit0)
	bad := write("bad", "=== Failed\n=== FAIL: a TestB\n  got 1, want 2\n"+strings.Repeat("more\n", 500)+"DONE 2 tests, 1 failure in 1s\n"+exit2)
	for _, c := range []struct {
		logs           []string
		green          bool
		shows, closing string
	}{
		{[]string{good, good}, true, "", "4 passed, 0 failed"},
		{[]string{bad, good}, false, "got 1, want 2", "3 passed, 1 failed"},
		{[]string{good, filepath.Join(dir, "absent")}, false, "did not run", "2 passed, 1 failed"},
		{[]string{write("skip", "=== Skipped\nno file\nDONE 2 tests, 1 skipped in 1s\n"+exit0)}, false, "no file", "1 passed, 0 failed, 1 skipped"},
		{nil, false, "", "0 passed, 0 failed"},
	} {
		var out strings.Builder
		green := summarize(&out, c.logs).green()
		if text := "\n" + out.String(); green != c.green || !strings.Contains(text, c.shows) || !strings.HasSuffix(text, "\n"+c.closing+"\n") {
			t.Errorf("want green=%v, %q and the last line %q; got green=%v and%s", c.green, c.shows, c.closing, green, text)
		}
	}
}
