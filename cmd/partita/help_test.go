package main

import (
	"io"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/spf13/cobra"
)

func TestHelpGroupsTheCommands(t *testing.T) {
	want := regexp.MustCompile(`Serve and publish:\n  serve .*\n  export .*\n\nSimulate:\n  run .*\n  lesson .*\n  import `)
	for _, args := range [][]string{{"--help"}, {"help"}} {
		if help, err := output(t, args...); err != nil || !want.MatchString(help) {
			t.Errorf("partita %v: got the error %v, or other groups:\n%s", args, err, help)
		}
	}
}

// TestEveryCommandHasExamples checks that the help of each command shows an example, and that the program accepts the
// command line of each example.
func TestEveryCommandHasExamples(t *testing.T) {
	example := regexp.MustCompile(`(?m)^  (?:.*\| )?partita (.*?)(?:  .*| > .*)?$`)
	var check func(cmd *cobra.Command)
	check = func(cmd *cobra.Command) {
		help, _ := output(t, append(strings.Fields(path(cmd)), "--help")...)
		_, examples, _ := strings.Cut(help, "\nExamples:\n")
		examples, _, _ = strings.Cut(examples, "\n\n")
		lines := example.FindAllStringSubmatch(examples, -1)
		if len(lines) != strings.Count(examples, "\n")+1 {
			t.Errorf("%s: want examples that are indented by two spaces, got:\n%s", cmd.CommandPath(), examples)
		}
		for _, line := range lines {
			words := shellWord.FindAllString(line[1], -1)
			if err := checkCommandLine(words); err != nil {
				t.Errorf("the example %s fails: %v", line[0], err)
			}
		}
		for _, sub := range cmd.Commands() {
			check(sub)
		}
	}
	check((&program{out: io.Discard, errors: io.Discard}).commands())
}

func TestServeHelpBeginsWithCommonFlags(t *testing.T) {
	help, _ := output(t, "serve", "--help")
	var listed []string
	for _, m := range regexp.MustCompile(`(?m)^ {6}--([a-z-]+)`).FindAllStringSubmatch(help, -1) {
		if slices.Contains(listed, m[1]) {
			t.Errorf("--%s is listed twice", m[1])
		}
		listed = append(listed, m[1])
	}
	if want := "addr kafka brokers config test "; !strings.HasPrefix(strings.Join(listed, " "), want) {
		t.Errorf("got the flags %v, want %s first", listed, want)
	}
}
