package conformance

import (
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"sync"
	"testing"

	"partita/engine/room"
	"partita/engine/room/full"
	"partita/web/site/page"
)

// theProgram builds the program partita once, and returns its path.
var theProgram = sync.OnceValues(func() (string, error) {
	dir, err := os.MkdirTemp("", "partita-program")
	if err != nil {
		return "", err
	}
	addFinalCleanup(func() { os.RemoveAll(dir) })
	path := filepath.Join(dir, "partita")
	if text, err := exec.Command("go", "build", "-ldflags=-s -w", "-o", path, "partita/cmd/partita").CombinedOutput(); err != nil {
		return "", fmt.Errorf("%w\n%s", err, text)
	}
	return path, nil
})

// must fails the test if err is not nil.
func must(t testing.TB, err error) {
	if t.Helper(); err != nil {
		t.Fatal(err)
	}
}

// exampleCommand compiles an example if its language needs that, and returns the command line that runs its test.
func exampleCommand(t *testing.T, e page.SampleTest) []string {
	dir := t.TempDir()
	file := filepath.Join(dir, e.File)
	must(t, os.WriteFile(file, []byte(e.Code), 0o600))
	switch e.Language {
	case "Java":
		kafka, err := classpath()
		junit, missing := installedJars("junit", filepath.Join("testdata", "junit", "jars.sha256"), installHint)
		must(t, errors.Join(err, missing))
		path := kafka + string(os.PathListSeparator) + junit
		path += string(os.PathListSeparator) + compileWith(t, path, file)
		return javaWith(t.Context(), path, "org.junit.platform.console.ConsoleLauncher", "execute", "--select-class=OrdersTest", "--include-engine=junit-jupiter", "--fail-if-no-tests").Args
	case "Go":
		if text, err := exec.Command("go", "test", "-c", "-vet=off", "-o", file+".test", file).CombinedOutput(); err != nil {
			t.Fatalf("%v\n%s", err, text)
		}
		return []string{file + ".test"}
	case "Python":
		cache, _ := os.UserCacheDir()
		found, _ := filepath.Glob(filepath.Join(cache, "partita", "confluent-kafka-2.*"))
		if len(found) == 0 {
			t.Fatal("librdkafka is not installed: run make install-clients")
		}
		return []string{"env", "PYTHONPATH=" + found[len(found)-1], "/usr/bin/python3", "-m", "unittest", "discover", dir}
	case "Node":
		modules, err := filepath.Abs("../../ui/node_modules")
		must(t, errors.Join(err, os.Symlink(modules, filepath.Join(dir, "node_modules"))))
		return []string{"node", "--test", file}
	}
	t.Fatalf("no command runs an example in %s. Add a case to exampleCommand", e.Language)
	return nil
}

// runExample runs an example in a new folder. The example's "partita" is a script that adds the given flags. It
// returns the saved runs, the example's output and its error.
func runExample(t *testing.T, command []string, flags string) (runs []string, output []byte, err error) {
	program, err := theProgram()
	must(t, err)
	dir := t.TempDir()
	must(t, os.WriteFile(filepath.Join(dir, "script"), []byte("#!/bin/sh\nexec '"+program+`' "$@" `+flags+"\n"), 0o600))
	// A child process makes the copy. A file that this process writes can still be open in a forked child (ETXTBSY).
	must(t, exec.Command("install", filepath.Join(dir, "script"), filepath.Join(dir, "partita")).Run())
	cmd := exec.CommandContext(timeoutContext(t), command[0], command[1:]...)
	cmd.Dir, cmd.Env = dir, append(os.Environ(), "PATH="+dir+string(os.PathListSeparator)+os.Getenv("PATH"))
	output, err = cmd.CombinedOutput()
	runs, _ = filepath.Glob(filepath.Join(dir, "*.partita"))
	return runs, output, err
}

// TestExamples runs the examples of the page /docs/testing. Each must pass. Each must fail at a cluster that refuses its
// record, and must then save a run in which the playground finds the example's fault. Each must fail if its
// fault never fires.
func TestExamples(t *testing.T) {
	t.Parallel()
	for _, e := range page.SampleTests() {
		t.Run(e.Language, func(t *testing.T) {
			t.Parallel()
			command := exampleCommand(t, e)
			if runs, output, err := runExample(t, command, ""); err != nil || len(runs) > 0 {
				t.Fatalf("%s: got %v and the saved runs %q, want it to pass and save nothing\n%s", e.File, err, runs, output)
			}
			misspelt := e
			misspelt.Code = strings.Replace(e.Code, "link drop shop", "link drop shob", 1)
			if _, output, err := runExample(t, exampleCommand(t, misspelt), ""); err == nil || !strings.Contains(string(output), "never fired") {
				t.Errorf("%s: got %v with a fault for another client, want it to fail because of that fault\n%s", e.File, err, output)
			}
			runs, output, err := runExample(t, command, "--config message.max.bytes=1")
			if err == nil || len(runs) != 1 {
				t.Fatalf("%s: got %v and the saved runs %q, want it to fail and save one run\n%s", e.File, err, runs, output)
			}
			text, err := os.ReadFile(runs[0])
			must(t, err)
			replay, err := room.New(room.Config{Features: full.Features(), Code: "playground", Script: string(text)})
			must(t, err)
			if result := replay.Script(0, "expect topic orders partitions=3 records=0")[0]; result.Error != "" {
				t.Errorf("the saved run: %s", result.Error)
			}
			if !strings.Contains(string(text), " 101 Produce true\n") {
				t.Errorf("the saved run has no lost response. Check the client id in %s", e.File)
			}
		})
	}
}
