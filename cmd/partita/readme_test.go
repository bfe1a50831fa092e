package main

import (
	"bytes"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"partita/engine/sim"
	"partita/web/live/host"
)

var (
	shellBlock = regexp.MustCompile("(?s)```sh\n(.*?)```")
	inText     = regexp.MustCompile("(?:^|[^`])`((?:make|partita|go run|go test) [^`]+)`")
	shellWord  = regexp.MustCompile(`(?:'[^']*'|"[^"]*"|[^\s'"])+`)
	quote      = strings.NewReplacer("'", "", `"`, "")
	comment    = regexp.MustCompile(`(?m)(^|\s)#.*$`)
	assignment = regexp.MustCompile(`^[A-Z_]+=`)
	figure     = regexp.MustCompile("(?s)```partita[^\n]*\n(.*?)```|<pre>\n(.*?)</pre>|```text\n(topic create .*?)```")
)

// documentedCommands returns the command lines in a Markdown file: first those in shell blocks, then those in
// inline code. Each line is split into words as a shell would split it.
func documentedCommands(t *testing.T, page string) (blocks, sentences [][]string) {
	text := readDocument(t, page)
	split := func(line string) (words []string) {
		for _, w := range shellWord.FindAllString(line, -1) {
			words = append(words, quote.Replace(w))
		}
		for len(words) > 0 && assignment.MatchString(words[0]) {
			words = words[1:]
		}
		if i := slices.IndexFunc(words, func(w string) bool { return w == ">" || w == "|" }); i >= 0 { // drop redirections and pipes
			words = words[:i]
		}
		return words
	}
	for _, b := range shellBlock.FindAllStringSubmatch(text, -1) {
		for line := range strings.Lines(strings.ReplaceAll(comment.ReplaceAllString(b[1], ""), "\\\n", " ")) {
			if words := split(line); len(words) > 0 {
				blocks = append(blocks, words)
			}
		}
	}
	for _, m := range inText.FindAllStringSubmatch(text, -1) {
		sentences = append(sentences, split(strings.ReplaceAll(m[1], "\n", " ")))
	}
	return blocks, sentences
}

// checkCommandLine checks, without running the command, that the command exists and accepts the flags and
// arguments.
func checkCommandLine(args []string) error {
	p := program{in: strings.NewReader(""), out: io.Discard, errors: io.Discard}
	root := p.commands()
	root.InitDefaultCompletionCmd(args...)
	cmd, rest, err := root.Find(args)
	if err != nil {
		return err
	}
	cmd.InitDefaultHelpFlag()
	if err := cmd.ParseFlags(rest); err != nil {
		return err
	}
	if help, _ := cmd.Flags().GetBool("help"); help {
		return nil
	}
	if err := cmd.ValidateArgs(cmd.Flags().Args()); err != nil {
		return err
	}
	return checkFlagDependencies(cmd)
}

// checkMakeArgs checks that the Makefile declares the given targets and variables.
func checkMakeArgs(words []string) error {
	text, err := os.ReadFile("../../Makefile")
	if err != nil {
		return err
	}
	for _, w := range words {
		declared := "\n" + w + ":"
		if name, _, variable := strings.Cut(w, "="); variable {
			declared = "\n" + name + " ?="
		}
		if !bytes.Contains(text, []byte(declared)) {
			return fmt.Errorf("the Makefile has no %s", w)
		}
	}
	return nil
}

// manual is the folder of the manual, from the project's root.
const manual = "web/site/docs/"

// documents returns the Markdown files whose commands, links and paths are tested.
func documents(t *testing.T) []string {
	chapters, err := fs.Glob(os.DirFS("../.."), manual+"*.md")
	if err != nil || len(chapters) == 0 {
		t.Fatalf("found no chapters in %s (error: %v)", manual, err)
	}
	return append(chapters, "README.md", "CONTRIBUTING.md", "OPERATING.md")
}

// TestOperatingPage checks that the systemd unit in OPERATING.md has a valid command line, and that the limits in
// that file match the defaults in the code.
func TestOperatingPage(t *testing.T) {
	text, err := os.ReadFile("../../OPERATING.md")
	if err != nil {
		t.Fatal(err)
	}
	starts := regexp.MustCompile(`(?m)^ExecStart=\S*partita (.*)$`).FindSubmatch(text)
	if starts == nil {
		t.Fatal("OPERATING.md has no ExecStart line that starts partita. Restore the systemd unit there")
	}
	if err := checkCommandLine(strings.Fields(string(starts[1]))); err != nil {
		t.Error(err)
	}
	usual := host.Usual
	for _, figure := range []string{
		fmt.Sprintf("%d MiB a room, %d GiB for all", usual.RoomMemory>>20, usual.ServerMemory>>30),
		fmt.Sprintf("%d and %d from one address, %d from all", usual.AddressConnections, usual.AddressPageConnections, usual.Connections),
		fmt.Sprintf("takes at most %d GB", (usual.Memory()+1e9-1)/1e9),
	} {
		if !bytes.Contains(text, []byte(figure)) {
			t.Errorf("OPERATING.md does not contain %s. Update it to match the limits in web/live/host/limits.go and web/limit/guest_limits.go", figure)
		}
	}
}

// TestPrintedCommands checks the command lines in the documentation. It runs "partita run" and "partita export" in
// shell blocks. Of other partita commands it validates the flags and arguments. For a make command it checks that
// the targets exist, and for a go command that it selects tests. Other programs are not checked.
func TestPrintedCommands(t *testing.T) {
	ran := 0
	for _, page := range documents(t) {
		blocks, sentences := documentedCommands(t, page)
		for i, words := range slices.Concat(blocks, sentences) {
			line := strings.Join(words, " ")
			var err error
			switch name := strings.TrimPrefix(words[0], "./bin/"); {
			case name == "make":
				err = checkMakeArgs(words[1:])
			case name == "go":
				err = checkGoCommand(words[1:])
			case name != "partita":
				continue
			default:
				args := words[1:]
				if at := slices.Index(args, "<"); at >= 0 {
					args = args[:at]
				}
				err = checkCommandLine(args)
				if err != nil || i >= len(blocks) || args[0] != "run" && args[0] != "export" {
					break
				}
				ran++
				if args[0] == "run" {
					file := "../../" + args[1]
					if strings.HasSuffix(file, ".partita") { // replace the example file with a real saved run
						file = saveRunWith(t, 1)
					}
					_, err = output(t, "run", file)
					break
				}
				shown := []string{"../../engine/script/testdata/cooperative.txt"} // replace the example file names with real paths
				if args[3] == "--lesson" {
					shown = args[3:]
				}
				_, err = output(t, slices.Concat([]string{"export", args[1], filepath.Join(t.TempDir(), "one")}, shown)...)
			}
			if err != nil {
				t.Errorf("%s: the command %s fails: %v. Fix the command in that file", page, line, err)
			}
		}
	}
	if ran == 0 {
		t.Error("found no runnable partita command in the documentation. Check the pattern shellBlock")
	}
}

// TestFigures checks that the scripts of the figures in the project's documentation run without errors.
func TestFigures(t *testing.T) {
	for page, minimum := range map[string]int{manual + "figures.md": 2, "web/site/page/text/article.md": 8, "web/site/page/text/errors/groups.md": 10, "web/site/page/text/errors/sending.md": 5} {
		figures := figure.FindAllStringSubmatch(readDocument(t, page), -1)
		if len(figures) < minimum {
			t.Errorf("%s has only %d figures. If figures were removed on purpose, lower the minimum in this test", page, len(figures))
		}
		for _, f := range figures {
			script := f[1] + f[2] + f[3]
			if _, err := host.Play(script, sim.Limits{}); err != nil {
				t.Errorf("%s: a figure fails with %v. Fix its script:\n%s", page, err, script)
			}
		}
	}
}
