package shell

import (
	"partita/engine/script/cmdline"

	_ "embed"
	"errors"
	"runtime"
	"slices"
	"strings"
	"testing"
)

//go:embed testdata/bash.txt
var transcript string

var roomy = Limits{Kept: 1 << 16, Pipe: 1 << 16, Work: 10_000_000, Commands: 4}

// run runs a line in a terminal that has one program, "tool". That program prints the line that would repeat it.
func run(s *Shell, line string) (output string, sequel cmdline.Sequel, err error) {
	sequel, err = s.Run(line, &Terminal{Limits: roomy,
		Print: func(line string) bool { output += line + "\n"; return true },
		Run: func(c *Command) error {
			switch {
			case c.Args[0] != "tool":
				return ErrUnknown
			case slices.Contains(c.Args, "fail"):
				return errors.New("the tool failed")
			case slices.Contains(c.Args, "flood"):
				for c.Print("a line") {
				}
			}
			c.Print(c.String())
			return nil
		}})
	return output, sequel, err
}

// TestSingle checks which lines a guest of a server can run.
func TestSingle(t *testing.T) {
	for line, allowed := range map[string]bool{
		`tool --a 'b | $c' "d"`: true, "tool;": true, "$ tool \\\n --a": true, "tool <<'^D'\n$a\n^D": true, "tool <<< a": true, "tool < /dev/null": true,

		"tool | tool": false, "tool; tool": false, "tool && tool": false, "tool $A": false, `tool "$(tool)"`: false, "tool {1..9}": false,
		"A=a": false, "PID=7 tool": false, "PID=7 A=a": false, "export A=a": false, "PID=$(tool) tool": false, "for a in tool; do tool; done": false,
		"tool > a": false, "tool < a": false, ">a": false, "tool <<< $(tool)": false, "tool <<E\n$(tool)\nE": false,
		"sort <<< a": false, "PID=7 so'r't <<< a": false, "watch tool": false,
	} {
		ran := 0
		_, err := new(Shell).Run(line, &Terminal{Limits: Limits{Single: true, Work: 1e6, Commands: 9}, Run: func(*Command) error { ran++; return nil }})
		if allowed && (ran != 1 || err != nil) || !allowed && (ran != 0 || err != errNotSingle) {
			t.Errorf("%q ran %d commands with the error %v; allowed: %t", line, ran, err, allowed)
		}
	}
}

// TestWorkBoundsMemory checks that lines which multiply their arguments allocate little more than their count of work.
func TestWorkBoundsMemory(t *testing.T) {
	words := "A='" + strings.Repeat("a ", 9000) + "'; "
	for _, line := range []string{
		"echo a | sort" + strings.Repeat(" -k1", 200) + " -" + strings.Repeat("r", 5000),
		"Q='" + strings.Repeat(`\a`, 9000) + `'; watch "cat <<$Q$Q$Q$Q"`,
		words + "tool" + strings.Repeat(" $A", 121),
		words + "for i in $A; do tool $A; done",
	} {
		var before, after runtime.MemStats
		runtime.ReadMemStats(&before)
		_, _, err := run(&Shell{}, line)
		runtime.ReadMemStats(&after)
		if bytes := after.TotalAlloc - before.TotalAlloc; err == nil || bytes > 4*uint64(roomy.Work) {
			t.Errorf("%.70s allocated %d MB with the error %v, want a refusal within %d MB", line, bytes>>20, err, 4*roomy.Work>>20)
		}
	}
}

// TestTranscript checks that the shell prints what bash has printed.
func TestTranscript(t *testing.T) {
	var s Shell
	for _, entry := range strings.Split(transcript, "\n$ ")[1:] {
		line, end := CutLine(entry+"\n", func(string) bool { return true })
		want := strings.TrimSpace(entry[min(end, len(entry)):])
		if got, _, err := run(&s, line); strings.TrimSpace(got) != want || err != nil {
			t.Errorf("%s\nprinted:\n%s\nerror: %v\nbash prints:\n%s", line, got, err, want)
		}
	}
}

// TestRefusals checks that the shell ignores nothing: each of these lines fails with an explanation.
func TestRefusals(t *testing.T) {
	for line, want := range map[string]string{
		"tool | jq .":                    "no command jq. Besides Kafka's tools, it has: grep",
		"tool | awk 1":                   "no command awk",
		"tool | grep -r x":               "grep -r is not supported here. Choose from: -i -v",
		"tool | grep --color x":          "grep --color is not supported",
		`tool | grep '\bx'`:              "not a supported regular expression",
		"tool | head -n x":               "whole number",
		"tool | sort -h":                 "sort -h is not supported",
		"tool | sort -k2h":               "whole number",
		"grep x":                         "needs input",
		"cat nothing":                    "No file is called nothing",
		"tool $NOTHING":                  "NOTHING is not set",
		"tool ${A:-b}":                   "does not understand ${A",
		"tool $?":                        "does not understand $?",
		"tool `tool`":                    "does not understand `",
		"tool $((1+1))":                  "does not understand $((",
		"tool &":                         "does not understand &",
		"(tool)":                         "does not understand (",
		"tool >":                         "does not understand >",
		"tool | | tool":                  "does not understand |",
		"while true; do tool; done":      "no command",
		"KAFKA_OPTS=x tool":              "do not read the variable KAFKA_OPTS",
		"watch tool | grep x":            "watch does not support",
		"tool fail | wc -l":              "the tool failed",
		"echo $(tool fail)":              "the tool failed",
		"tool flood | wc -l":             "at most 64 kB",
		"tool flood | head -n 99999":     "at most 64 kB",
		"tool; tool; tool; tool; tool":   "at most 4 commands",
		"tool flood > /dev/null":         "too much work",
		"tool {1..10001}":                "at most 10000 arguments",
		"A=$(seq 9999); tool \"$A$A$A\"": "with 128 kB in all",
		"tool | sort -" + strings.Repeat("r", 65): "at most 64 options",
		"seq 2000000000": "too much work",
		"for i in {1..99}; do echo >$i; done; seq 9999 > big": "Free space with rm",
		"A=a; for i in {1..99}; do A=$A$A; done":              "Free space with rm",
		strings.Repeat("$(echo ", 99):                         "nested too deeply",
	} {
		if output, _, err := run(&Shell{}, line); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%.60s printed %.60q with the error %v, want an error that contains %q", line, output, err, want)
		}
	}
}

func TestSequels(t *testing.T) {
	for line, want := range map[string]cmdline.Sequel{
		`tool \`:                    {Kind: cmdline.Unfinished, Text: `tool \`},
		"tool 'a":                   {Kind: cmdline.Unfinished, Text: "tool 'a"},
		"tool |":                    {Kind: cmdline.Unfinished, Text: "tool |"},
		"tool &&":                   {Kind: cmdline.Unfinished, Text: "tool &&"},
		"cat <<EOF\na":              {Kind: cmdline.Unfinished, Text: "cat <<EOF\na"},
		"for a in b; do":            {Kind: cmdline.Unfinished, Text: "for a in b; do"},
		"watch -n 5 'tool | wc -l'": {Kind: cmdline.Repeating, Text: "5000 tool | wc -l"},
		"tool flood | head -1":      {},
	} {
		if _, got, err := run(&Shell{}, line); got != want || (err != nil) != (want.Kind == cmdline.Unfinished) {
			t.Errorf("%q has the sequel %+v and the error %v, want %+v", line, got, err, want)
		}
	}
}

func TestSplitLinesKeepsLineNumbers(t *testing.T) {
	got := splitLines("send it's \\\n  b\n# a \\\necho 'a\nb' \\ \r\n c\necho )\nsend a\\\nlast", 99, IsLine)
	want := []string{"send it's   b", "", `# a \`, "echo 'a\nb' \\ \r\n c", "", "", "echo )", `send a\`, "last"}
	if !slices.Equal(got, want) {
		t.Errorf("got the lines %q, want %q", got, want)
	}
}

// FuzzShell checks that no line panics or runs without end, and that Command.String repeats a command.
func FuzzShell(f *testing.F) {
	for _, entry := range strings.Split(transcript, "\n$ ") {
		f.Add(strings.ReplaceAll(entry, " lag", " <<< 'a 1'"))
	}
	f.Fuzz(func(t *testing.T, text string) {
		var s Shell
		for _, line := range splitLines(text, 20, func(string) bool { return true }) {
			_, _, _ = run(&s, line)
		}
		c := Command{Args: []string{"tool", "x" + text}, Input: text + "\n", HasInput: true}
		if got, _, err := run(&s, c.String()); got != c.String()+"\n" || strings.Contains(c.String(), "\n") {
			t.Errorf("%q ran as %q with the error %v", c.String(), got, err)
		}
	})
}

func splitLines(text string, limit int, isShell func(line string) bool) []string {
	return cmdline.Split(text, limit, func(text string) (string, int) { return CutLine(text, isShell) })
}
