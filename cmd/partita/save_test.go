package main

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
)

// TestSaveIsCheckedFirst checks that a file which cannot be saved is reported before the run, and that --save does
// not replace the script.
func TestSaveIsCheckedFirst(t *testing.T) {
	script := writeFile(t, "show topics\n")
	for file, want := range map[string]string{filepath.Join(t.TempDir(), "no", "run"): "cannot write into the folder", t.TempDir(): "is a folder", script: "would replace the script"} {
		for _, args := range [][]string{{"run", script}, {"serve", "--test", "--faults", script}} {
			if printed, err := output(t, append(args, "--save", file)...); err == nil || !strings.Contains(err.Error(), want) || printed != "" {
				t.Errorf("%v --save %s printed %q with the error %v, want only an error with %q", args, file, printed, err, want)
			}
		}
	}
}

// TestReplaceFileNeverWritesInPlace checks that the old content stays whole until the new content is complete. A
// second link to the old file shows that.
func TestReplaceFileNeverWritesInPlace(t *testing.T) {
	file := writeFile(t, scriptSignature)
	if err := os.Link(file, file+".old"); err != nil {
		t.Fatal(err)
	}
	if err := replaceFile(file, []byte("new")); err != nil {
		t.Fatal(err)
	}
	now, _ := os.ReadFile(file)
	old, _ := os.ReadFile(file + ".old")
	info, _ := os.Stat(file)
	if all, _ := os.ReadDir(filepath.Dir(file)); string(now) != "new" || string(old) != scriptSignature || len(all) != 2 || info.Mode().Perm() != 0o600 {
		t.Errorf("got the new file %q with the mode %v, the old file %q, and the folder %v", now, info.Mode(), old, all)
	}
}

// TestUnfiredFaultFailsServer checks that a server for tests ends with an error if one of its faults did nothing.
func TestUnfiredFaultFailsServer(t *testing.T) {
	for flag, want := range map[string]string{"--faults": ":1: This line never ran", "--room-script": "never fired: link drop shop Produce"} {
		if err := serveForTest(t, flag, writeFile(t, "link drop shop Produce\n")).stop(); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: the server ended with %v, want an error with %q", flag, err, want)
		}
	}
}
