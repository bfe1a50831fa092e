package conformance

import (
	"os"
	"os/exec"
	"strings"
	"testing"

	"partita/engine/console/shell"
)

// TestShellIsBash checks that bash prints the transcript against which engine/console/shell is tested.
func TestShellIsBash(t *testing.T) {
	transcript, err := os.ReadFile("../../../engine/console/shell/testdata/bash.txt")
	if err != nil {
		t.Fatal(err)
	}
	var lines, want string
	for _, entry := range strings.Split(strings.TrimSuffix(string(transcript), "\n"), "\n$ ")[1:] {
		line, end := shell.CutLine(entry+"\n", func(string) bool { return true })
		lines, want = lines+line+"\n", want+(entry + "\n")[end+1:]
	}
	cmd := exec.CommandContext(timeoutContext(t), "bash", "-c", lines)
	cmd.Dir, cmd.Env = t.TempDir(), append(cmd.Environ(), "LC_ALL=C")
	if got, _ := cmd.CombinedOutput(); string(got) != want {
		t.Errorf("bash prints this. Correct engine/console/shell/testdata/bash.txt, and then the shell:\n%s", got)
	}
}
