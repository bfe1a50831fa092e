package conformance

import (
	"io/fs"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"partita/web/test/testkit"
)

// byForm lists command lines whose output has times and speeds, so that only its form can be compared. They run in
// order. # is replaced as in the list "everywhere", and SEGMENT by the first segment of the topic form-#.
var byForm = []string{
	"kafka-producer-perf-test --topic form-# --num-records 1 --record-size 10 --throughput -1 --command-property acks=all",
	"kafka-consumer-perf-test --topic form-# --num-records 1 --group form-#",
	"kafka-dump-log --files SEGMENT --deep-iteration",
}

// measuredText matches numbers and paths. The decimals of a number are part of its form.
var measuredText = regexp.MustCompile(`/\S+/|Infinity|\d+(\.\d+)?`)

func formOf(output string) string {
	return measuredText.ReplaceAllStringFunc(strings.Join(strings.Fields(output), " "), func(text string) string {
		if text == "Infinity" { // a speed over 0 ms
			return "N####"
		} else if _, decimals, _ := strings.Cut(text, "."); text[0] != '/' {
			return "N" + strings.Repeat("#", len(decimals))
		}
		return "FOLDER/"
	})
}

// TestToolsByForm compares the performance tests and kafka-dump-log with Kafka's tools.
func TestToolsByForm(t *testing.T) {
	t.Parallel()
	a, err := theWorker()
	if err != nil {
		t.Fatal(err)
	}
	apache := &target{name: nameApache, addr: a.addr}
	segment := func(letter string) (found string) {
		_ = filepath.WalkDir(a.dir, func(path string, _ fs.DirEntry, _ error) error { // other tests delete files meanwhile
			if strings.HasSuffix(path, "/form-"+letter+"-0/00000000000000000000.log") {
				found = path
			}
			return nil
		})
		return found
	}
	play := func(letter string, run func(string) string) (forms []string) {
		run("kafka-topics --create --topic form-" + letter + " --partitions 1")
		testkit.Until(t, "the topic has a leader", func() bool { return strings.Contains(run("kafka-get-offsets --topic form-"+letter), ":0:0") })
		file := segment(letter)
		if letter == "s" {
			file = "/logs/form-s-0/*.log"
		}
		for _, line := range byForm {
			output, _, _ := strings.Cut(run(strings.NewReplacer("#", letter, "SEGMENT", file).Replace(line)), "Note: the times are simulated")
			forms = append(forms, formOf(output))
		}
		return forms
	}
	want, got := play("k", kafkasTools(t, apache)), play("s", simulatedTools(t))
	for i, line := range byForm {
		if got[i] != want[i] {
			t.Errorf("%s\n-- Kafka's tool:\n%s\n-- Partita's tool:\n%s", line, want[i], got[i])
		}
	}
}
