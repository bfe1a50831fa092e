package main

import (
	"bytes"
	"errors"
	"fmt"
	"go/format"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
)

// sourceFiles returns the project's files with one of the given endings, as git sees them:
// committed or new, but not ignored.
func sourceFiles(endings ...string) ([]string, error) {
	text, err := exec.Command("git", "ls-files", "-z", "--cached", "--others", "--exclude-standard").Output()
	if err != nil {
		return nil, fmt.Errorf("git ls-files: %w", err)
	}
	var list []string
	for _, name := range strings.Split(strings.TrimRight(string(text), "\x00"), "\x00") {
		if _, err := os.Stat(name); errors.Is(err, fs.ErrNotExist) {
			continue // removed, and the removal not committed yet
		}
		for _, ending := range endings {
			if strings.HasSuffix(name, ending) {
				list = append(list, name)
				break
			}
		}
	}
	return list, nil
}

// command runs a program and returns what it said as the error when it fails.
func command(env []string, name string, args ...string) error {
	cmd := exec.Command(name, args...)
	cmd.Env = append(os.Environ(), env...)
	if text, err := cmd.CombinedOutput(); err != nil {
		return fmt.Errorf("%s %s: %w\n%s", name, strings.Join(args, " "), err, text)
	}
	return nil
}

// site does what make build does.
func site() tally { return built() }

// packed does the same and packs the site: pages are tried as they are published.
func packed() tally {
	t := built("-pack")
	if t.failed == 0 {
		t.add(goTest(os.Environ(), []string{"-tags=packed", "-run=Budget|Anywhere"}, []string{"./cmd/bundle"}))
	}
	return t
}

// installNPMTools installs the npm packages that checks and tests use. make run leaves them out.
func installNPMTools() error { return command(nil, "go", "run", "./cmd/bundle", "-tools") }

// built builds the site, with these flags, and the program.
func built(flags ...string) tally {
	if err := installNPMTools(); err != nil {
		return result(err)
	}
	cmd := exec.Command("go", append([]string{"run", "./cmd/bundle"}, flags...)...)
	cmd.Stdout, cmd.Stderr = os.Stdout, os.Stderr
	t := result(cmd.Run())
	t.add(result(command(nil, "go", "build", "-o", "bin/partita", "./cmd/partita")))
	return t
}

// typeCheck checks each TypeScript project: pages and workers see different globals, and
// tests see Node's.
func typeCheck() tally {
	if err := installNPMTools(); err != nil {
		return result(err)
	}
	var total tally
	for _, project := range []string{"tsconfig.json", "tsconfig.worker.json", "tsconfig.test.json"} {
		total.add(result(command(nil, "web/ui/node_modules/.bin/tsc", "--noEmit", "-p", "web/ui/"+project)))
	}
	return total
}

// style holds TypeScript and CSS to web/ui/biome.jsonc.
func style() tally {
	if err := installNPMTools(); err != nil {
		return result(err)
	}
	return result(command(nil, "npm", "--prefix=web/ui", "run", "--silent", "lint"))
}

func formatting() tally { return result(formatted()) }

func formatted() error {
	files, err := sourceFiles(".go")
	if err != nil {
		return err
	}
	var wrong []string
	for _, name := range files {
		if strings.HasSuffix(name, "_templ.go") {
			continue // as the generator wrote it
		}
		have, err := os.ReadFile(name)
		if err != nil {
			return err
		}
		want, err := format.Source(have)
		if err != nil {
			return fmt.Errorf("%s: %w", name, err)
		}
		if !bytes.Equal(have, want) {
			wrong = append(wrong, name)
		}
	}
	if len(wrong) > 0 {
		return fmt.Errorf("not formatted (make fmt):\n  %s", strings.Join(wrong, "\n  "))
	}
	return nil
}

// tags are those of tests that a plain go test leaves out. Each is named after what it needs.
const tags = "bench,browsers,clients,hosts,packed,siege,slowhosts,swarm"

func vet() tally {
	t := result(command(nil, "go", "vet", "-tags="+tags, "./..."))
	t.add(result(command([]string{"GOOS=js", "GOARCH=wasm"}, "go", "vet", "./engine/...", "./wasm/...")))
	return t
}

// uiTests runs web/ui's *.test.ts with Node's own test runner.
func uiTests() tally {
	dir, err := os.MkdirTemp("", "partita-ui")
	if err != nil {
		return result(err)
	}
	defer os.RemoveAll(dir)
	if err := command(nil, "go", "run", "./cmd/bundle", "-tests", dir); err != nil {
		return result(err)
	}
	files, err := filepath.Glob(filepath.Join(dir, "*.mjs"))
	if err != nil {
		return result(err)
	}
	text, err := exec.Command("node", append([]string{"--test", "--test-reporter=tap"}, files...)...).CombinedOutput()
	var t tally
	for _, line := range strings.Split(string(text), "\n") {
		fmt.Sscanf(line, "# pass %d", &t.passed)
		fmt.Sscanf(line, "# fail %d", &t.failed)
		fmt.Sscanf(line, "# skipped %d", &t.skipped)
	}
	if err != nil || t.passed == 0 {
		if failures := failedIn(string(text)); failures != "" {
			text = []byte(failures)
		}
		fmt.Printf("%s", text)
		t.failed = max(t.failed, 1)
	}
	return t
}

// failedIn gives what Node says of tests that failed, without those that passed.
func failedIn(tap string) string {
	var failed strings.Builder
	told := false
	for line := range strings.Lines(tap) {
		switch word := strings.TrimSpace(line); {
		case strings.HasPrefix(word, "not ok "):
			told = true
		case strings.HasPrefix(word, "ok "), strings.HasPrefix(word, "# "):
			told = false
		}
		if told {
			failed.WriteString(line)
		}
	}
	return failed.String()
}
